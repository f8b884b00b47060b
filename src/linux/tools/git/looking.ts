/**
 * git log, show, diff, reflog, rev-parse, ls-files and commands like blame. Models git 2.39 `builtin/log.c`,
 * `diff.c`.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { escapeRegExp } from '../../shell/index.ts';
import { statOrNone } from '../files/paths.ts';
import type { Context, OptionSpec } from '../tool.ts';
import {
  countLines,
  modeLines,
  objectsOf,
  printPatch,
  statText,
  withRenames,
  type Content,
} from './changes.ts';
import { filesOf, placesOf } from './committing.ts';
import { Graph } from './graph.ts';
import { listCommits, mergeBase } from './history.ts';
import { readIndex } from './index-file.ts';
import { commitText, type Look } from './log-format.ts';
import { readBlob, readCommit, readObject, type Commit, type Files } from './objects.ts';
import { paintFor, type Paint } from './paint.ts';
import {
  currentBranch,
  fatal,
  headOf,
  openRepository,
  readRef,
  refsBelow,
  type Repository,
} from './repository.ts';
import { commitNamed, moves, resolveRevision } from './revisions.ts';
import { changesOf, contentOf, filesNow, isChosen, lookAt, type Change } from './work-tree.ts';

/** Returns the ref decorations shown in parentheses after each commit. */
function* namesOf(repo: Repository): Sys<Map<string, string[]>> {
  const names = new Map<string, string[]>();
  const add = (id: string | undefined, name: string) => {
    if (id !== undefined) names.set(id, [...(names.get(id) ?? []), name]);
  };
  const head = yield* headOf(repo);
  const branch = yield* currentBranch(repo);
  add(head, branch === undefined ? 'HEAD' : `HEAD -> ${branch}`);
  for (const tag of yield* refsBelow(repo, 'refs/tags')) {
    const id = yield* readRef(repo, `refs/tags/${tag}`);
    add(id && (yield* readCommit(repo, id)).id, `tag: ${tag}`);
  }
  for (const name of yield* refsBelow(repo, 'refs/remotes'))
    add(yield* readRef(repo, `refs/remotes/${name}`), name);
  for (const name of yield* refsBelow(repo, 'refs/heads'))
    if (name !== branch) add(yield* readRef(repo, `refs/heads/${name}`), name);
  return names;
}

const LOG: OptionSpec = {
  short: 'n:pSGi',
  long: {
    oneline: 'oneline',
    graph: 'graph',
    all: 'all',
    decorate: '?decorate',
    stat: 'stat',
    patch: 'p',
    format: '=format',
    pretty: '?format',
    reverse: 'reverse',
    'max-count': '=n',
    author: '=author',
    grep: '=grep',
    date: '=date',
    merges: 'merges',
    'no-merges': 'no-merges',
    'name-only': 'name-only',
    'name-status': 'name-status',
    'abbrev-commit': 'abbrev',
    'no-pager': 'no-pager',
    'no-patch': 's',
    'no-decorate': 'no-decorate',
    follow: 'follow',
  },
};

/** `-3` means `-n 3`. An unknown option exits with git's own error message. */
function* logOptions(tool: Context, args: readonly string[]) {
  const known = Object.keys(LOG.long!);
  const wrong = args.find(
    (arg) => /^--\w/.test(arg) && !known.includes(/^--([\w-]+)/.exec(arg)![1]!),
  );
  if (wrong !== undefined) yield* fatal(tool, `unrecognized argument: ${wrong}`);
  const cut = args.indexOf('--');
  const before = (cut < 0 ? args : args.slice(0, cut)).map((arg) =>
    arg.replace(/^-(\d+)$/, '-n$1'),
  );
  const options = yield* tool.options(LOG, before);
  return { ...options, paths: cut < 0 ? [] : args.slice(cut + 1) };
}

function* lookFor(repo: Repository, flags: ReadonlySet<string>, date: string): Sys<Look> {
  const names = yield* namesOf(repo);
  const isTerminal = yield* sys.isatty(1);
  return {
    paint: yield* paintFor(),
    now: Math.floor((yield* sys.clock()).unixUs / 1e6),
    date,
    names: (id) => names.get(id) ?? [],
    shows: (flags.has('decorate') || isTerminal) && !flags.has('no-decorate'),
  };
}

export function* runLog(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands, paths } = yield* logOptions(tool, args);
  const repo = yield* openRepository(tool);
  const starts: string[] = [];
  const hidden: string[] = [];
  const words: string[] = [...paths];
  for (const word of operands) {
    const [, from, to] = /^(.*?)\.\.\.?(.*)$/.exec(word) ?? [];
    if (from !== undefined) {
      hidden.push(yield* commitNamed(repo, from || 'HEAD'));
      starts.push(yield* commitNamed(repo, to || 'HEAD'));
    } else if ((yield* resolveRevision(repo, word)) === undefined && (yield* statOrNone(word)))
      words.push(word);
    else starts.push(yield* commitNamed(repo, word));
  }
  if (flags.has('all'))
    for (const folder of ['refs/heads', 'refs/remotes', 'refs/tags'])
      for (const name of yield* refsBelow(repo, folder))
        starts.push((yield* readCommit(repo, (yield* readRef(repo, `${folder}/${name}`))!)).id);
  if (starts.length === 0) {
    const head = yield* headOf(repo);
    const branch = (yield* currentBranch(repo)) ?? 'HEAD';
    if (head === undefined)
      return yield* fatal(tool, `your current branch '${branch}' does not have any commits yet`);
    starts.push(head);
  }
  const all = yield* listCommits(repo, [...new Set(starts)], hidden, flags.has('graph'));
  const chosen = yield* chosenCommits(repo, all, {
    flags,
    values,
    places: yield* placesOf(repo, words),
  });
  const count = Number(values.get('n') ?? Infinity);
  const shown = chosen.slice(0, count);
  if (flags.has('reverse')) shown.reverse();
  yield* printCommits(repo, shown, flags, values);
  return 0;
}

interface Choice {
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly places: readonly string[];
}

function* chosenCommits(repo: Repository, all: readonly Commit[], choice: Choice): Sys<Commit[]> {
  const { flags, values, places } = choice;
  const pattern = (name: string) =>
    new RegExp(escapeRegExp(values.get(name) ?? ''), flags.has('i') ? 'i' : '');
  const author = pattern('author');
  const words = pattern('grep');
  const chosen: Commit[] = [];
  for (const commit of all) {
    if (!author.test(commit.author) || !words.test(commit.message)) continue;
    if (flags.has('no-merges') && commit.parents.length > 1) continue;
    if (flags.has('merges') && commit.parents.length < 2) continue;
    if (places.length > 0) {
      if (commit.parents.length > 1) continue;
      const changes = yield* changesIn(repo, commit);
      if (!changes.some(({ path }) => isChosen(path, places))) continue;
    }
    chosen.push(commit);
  }
  return chosen;
}

function* changesIn(repo: Repository, commit: Commit): Sys<Change[]> {
  const [parent] = commit.parents;
  const before = parent === undefined ? new Map() : yield* filesOf(repo, parent);
  return changesOf(before, yield* filesOf(repo, commit.id));
}

function* printCommits(
  repo: Repository,
  commits: readonly Commit[],
  flags: ReadonlySet<string>,
  values: ReadonlyMap<string, string>,
): Sys<void> {
  const { tool } = repo;
  const look = yield* lookFor(repo, flags, values.get('date') ?? 'default');
  const given = (values.get('format') || 'medium').replace(/^format:/, '');
  const style = flags.has('oneline') ? 'oneline' : given.replace(/^tformat:/, '');
  const isLong = ['medium', 'short', 'full', 'fuller'].includes(style);
  const graph = flags.has('graph') ? new Graph() : undefined;
  const paint = yield* paintFor();
  for (const [i, commit] of commits.entries()) {
    const isLast = i === commits.length - 1;
    const lines = commitText(commit, style, look).split('\n');
    if (isLong && !isLast && !hasChanges(flags)) lines.push('');
    const rows = graph?.rows(commit) ?? [];
    for (const [k, line] of lines.entries()) {
      const beside = graph ? (rows.shift() ?? graph.between) : '';
      yield* tool.print(`${`${beside}${line}`.replace(/ +$/, k === 0 && !graph ? '$&' : '')}\n`);
    }
    for (const row of rows) yield* tool.print(`${row}\n`);
    if (!hasChanges(flags) || commit.parents.length > 1) continue;
    if (isLong) yield* tool.print('\n');
    yield* printChanges(repo, yield* changesIn(repo, commit), flags, paint);
    if (isLong && !isLast) yield* tool.print('\n');
  }
}

const hasChanges = (flags: ReadonlySet<string>) =>
  ['p', 'stat', 'name-only', 'name-status'].some((flag) => flags.has(flag));

/** Prints changes in the requested format, or as a patch by default. */
function* printChanges(
  repo: Repository,
  plain: readonly Change[],
  flags: ReadonlySet<string>,
  paint: Paint,
  after: Content = objectsOf(repo),
): Sys<void> {
  const { tool } = repo;
  const changes = withRenames(plain);
  if (flags.has('name-only')) yield* tool.print(changes.map(({ path }) => `${path}\n`).join(''));
  else if (flags.has('name-status'))
    yield* tool.print(
      changes
        .map(({ path, from, to, old }) =>
          old === undefined
            ? `${from ? (to ? 'M' : 'D') : 'A'}\t${path}\n`
            : `R100\t${old}\t${path}\n`,
        )
        .join(''),
    );
  else if (flags.has('stat')) {
    yield* tool.print(statText(yield* countLines(repo, changes, after), paint));
    if (flags.has('summary')) yield* tool.print(modeLines(changes));
  } else yield* printPatch(repo, changes, paint, 3, after);
}

export function* runShow(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands } = yield* logOptions(tool, args);
  const repo = yield* openRepository(tool);
  for (const word of operands.length === 0 ? ['HEAD'] : operands) {
    const [, commit, path] = /^([^:]*):(.*)$/.exec(word) ?? [];
    if (path !== undefined) {
      const files: Files =
        commit === ''
          ? yield* readIndex(repo)
          : yield* filesOf(repo, yield* commitNamed(repo, commit!));
      const entry = files.get(path);
      if (!entry) return yield* fatal(tool, `path '${path}' does not exist in '${commit!}'`);
      yield* tool.print(yield* readBlob(repo, entry.id));
      continue;
    }
    const id = yield* commitNamed(repo, word);
    const { type, body } = yield* readObject(repo, id);
    if (type === 'tag') {
      const [, name = '', who = '', text = ''] =
        /\ntag (.*)\ntagger (.*)\n\n([^]*)$/.exec(decodeUtf8(body)) ?? [];
      const [, tagger, seconds] = /^(.*>) (\d+)/.exec(who) ?? [];
      const date = commitText(
        { ...(yield* readCommit(repo, id)), author: `x <x> ${seconds!} +0000` },
        '%ad',
        yield* lookFor(repo, flags, 'default'),
      );
      yield* tool.print(`tag ${name}\nTagger: ${tagger!}\nDate:   ${date}\n\n${text}\n`);
    }
    const shown = flags.has('s') || hasChanges(flags) ? flags : new Set([...flags, 'p']);
    yield* printCommits(repo, [yield* readCommit(repo, id)], shown, values);
  }
  return 0;
}

export function* runDiff(tool: Context, args: readonly string[]): Sys<number> {
  const cut = args.indexOf('--');
  const { flags, operands } = yield* tool.options(
    {
      short: 'pqw',
      long: {
        cached: 'cached',
        staged: 'cached',
        stat: 'stat',
        'name-only': 'name-only',
        'name-status': 'name-status',
        'exit-code': 'exit',
        quiet: 'q',
        summary: 'summary',
      },
    },
    cut < 0 ? args : args.slice(0, cut),
  );
  const repo = yield* openRepository(tool);
  const commits: string[] = [];
  const words = cut < 0 ? [] : args.slice(cut + 1);
  for (const word of operands) {
    const [, from, dots, to] = /^(.*?)(\.\.\.?)(.*)$/.exec(word) ?? [];
    if (from !== undefined) {
      const ends = [
        yield* commitNamed(repo, from || 'HEAD'),
        yield* commitNamed(repo, to || 'HEAD'),
      ] as const;
      const base = dots === '...' ? yield* mergeBase(repo, ...ends) : undefined;
      commits.push(base ?? ends[0], ends[1]);
      continue;
    }
    const id = yield* resolveRevision(repo, word);
    if (id !== undefined) commits.push(id);
    else if (yield* statOrNone(word, false)) words.push(word);
    else yield* commitNamed(repo, word);
  }
  const index = yield* readIndex(repo);
  const head = yield* headOf(repo);
  const first = commits[0] ?? (flags.has('cached') ? head : undefined);
  const before: Files =
    first === undefined ? (flags.has('cached') ? new Map() : index) : yield* filesOf(repo, first);
  const isHere = commits.length < 2 && !flags.has('cached');
  const after: Files = isHere
    ? yield* filesNow(repo, index)
    : commits[1]
      ? yield* filesOf(repo, commits[1])
      : index;
  const places = yield* placesOf(repo, words);
  const changes = changesOf(before, after).filter(({ path }) => isChosen(path, places));
  const read: Content = isHere ? (path) => contentOf(repo, path, index.get(path)) : objectsOf(repo);
  if (!flags.has('q')) yield* printChanges(repo, changes, flags, yield* paintFor(), read);
  return changes.length > 0 && (flags.has('exit') || flags.has('q')) ? 1 : 0;
}

export function* runReflog(tool: Context): Sys<number> {
  const repo = yield* openRepository(tool);
  const paint = yield* paintFor();
  for (const [i, { after, why }] of (yield* moves(repo)).reverse().entries())
    yield* tool.print(`${paint('yellow', after.slice(0, 7))} HEAD@{${i}}: ${why}\n`);
  return 0;
}

export function* runRevParse(tool: Context, args: readonly string[]): Sys<number> {
  const repo = yield* openRepository(tool);
  let isShort = false;
  let isName = false;
  for (const arg of args) {
    if (arg.startsWith('--short')) isShort = true;
    else if (arg === '--abbrev-ref') isName = true;
    else if (arg === '--show-toplevel') yield* tool.print(`${repo.top}\n`);
    else if (arg === '--git-dir')
      yield* tool.print(`${(yield* sys.getcwd()) === repo.top ? '.git' : repo.gitDir}\n`);
    else if (arg === '--is-inside-work-tree') yield* tool.print('true\n');
    else if (arg === '--verify' || arg === '-q') continue;
    else if (arg.startsWith('-')) return yield* tool.notSimulated(`rev-parse ${arg}`);
    else {
      const id = yield* resolveRevision(repo, arg);
      if (id === undefined) {
        yield* tool.print(`${arg}\n`);
        yield* commitNamed(repo, arg);
      }
      const name = isName
        ? ((yield* currentBranch(repo)) ?? 'HEAD')
        : isShort
          ? id!.slice(0, 7)
          : id!;
      yield* tool.print(`${name}\n`);
    }
  }
  return 0;
}

export function* runLsFiles(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, operands } = yield* tool.options(
    { short: 'smdoc', long: { stage: 's', modified: 'm', cached: 'c' } },
    args,
  );
  const repo = yield* openRepository(tool);
  const places = yield* placesOf(repo, operands);
  for (const [path, entry] of yield* readIndex(repo)) {
    if (!isChosen(path, places)) continue;
    if (flags.has('m') && (yield* lookAt(repo, path, entry))?.id === entry.id) continue;
    yield* tool.print(flags.has('s') ? `${entry.mode} ${entry.id} 0\t${path}\n` : `${path}\n`);
  }
  return 0;
}

/** Prints `v1`, or `v1-2-gabc1234` for two commits after that tag. */
export function* runDescribe(tool: Context, args: readonly string[]): Sys<number> {
  const repo = yield* openRepository(tool);
  const id = yield* commitNamed(repo, args.find((arg) => !arg.startsWith('-')) ?? 'HEAD');
  const tags = new Map<string, string>();
  for (const tag of yield* refsBelow(repo, 'refs/tags')) {
    const at = (yield* readRef(repo, `refs/tags/${tag}`))!;
    const isNote = (yield* readObject(repo, at)).type === 'tag';
    if (isNote || args.includes('--tags')) tags.set((yield* readCommit(repo, at)).id, tag);
  }
  const all = yield* listCommits(repo, [id], [], false);
  const at = all.findIndex((commit) => tags.has(commit.id));
  if (at < 0 && args.includes('--always')) yield* tool.print(`${id.slice(0, 7)}\n`);
  else if (at < 0) return yield* fatal(tool, 'No names found, cannot describe anything.');
  else
    yield* tool.print(`${tags.get(all[at]!.id)!}${at === 0 ? '' : `-${at}-g${id.slice(0, 7)}`}\n`);
  return 0;
}
