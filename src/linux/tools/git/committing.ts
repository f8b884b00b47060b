/** git add, rm, mv, commit, reset, restore and stash. Models the matching files in git 2.39 `builtin/*.c`. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { statOrNone } from '../files/paths.ts';
import { findProgram } from '../system/running.ts';
import { ToolExit, type Context, type OptionSpec } from '../tool.ts';
import { countLines, modeLines, totalOf, withRenames } from './changes.ts';
import { readIndex, stagedAs, writeIndex, type Index } from './index-file.ts';
import { readCommit, readTree, writeCommit, writeTree, type Files } from './objects.ts';
import { personNow } from './people.ts';
import {
  currentBranch,
  error,
  fatal,
  headOf,
  moveHead,
  openRepository,
  type Repository,
} from './repository.ts';
import { commitNamed } from './revisions.ts';
import { headFiles, printStatus, statusOf } from './status.ts';
import {
  changesOf,
  displace,
  findFiles,
  isChosen,
  pathInside,
  place,
  replaceFiles,
  store,
} from './work-tree.ts';

const shortId = (id: string) => id.slice(0, 7);

export function* placesOf(repo: Repository, words: readonly string[]): Sys<string[]> {
  const places: string[] = [];
  for (const word of words) places.push(yield* pathInside(repo, word));
  return places;
}

export function* runAdd(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, operands } = yield* tool.options(
    {
      short: 'Aufnv',
      long: { all: 'A', update: 'u', force: 'f', 'dry-run': 'n', verbose: 'v', renormalize: 'eol' },
    },
    args,
  );
  const repo = yield* openRepository(tool);
  if (operands.length === 0 && !flags.has('A') && !flags.has('u')) {
    yield* tool.say(
      "Nothing specified, nothing added.\nhint: Maybe you wanted to say 'git add .'?\n" +
        'hint: Turn this message off by running\nhint: "git config advice.addEmptyPathspec false"\n',
    );
    return 0;
  }
  const index = yield* readIndex(repo);
  const found = yield* findFiles(repo, index);
  const { ignored } = found;
  const files = [...found.files];
  const places = yield* placesOf(repo, operands);
  const known = [...index.keys()];
  for (const [i, at] of places.entries()) {
    if ([...files, ...known].some((path) => isChosen(path, [at]))) continue;
    if (at === '' || (yield* statOrNone(`${repo.top}/${at}`))?.type === 'dir') continue;
    const isHidden = ignored.some((path) => isChosen(at, [path.replace(/\/$/, '')]));
    if (isHidden && flags.has('f')) files.push(at);
    else if (!isHidden)
      return yield* fatal(tool, `pathspec '${operands[i]!}' did not match any files`);
    else {
      yield* tool.say(
        `The following paths are ignored by one of your .gitignore files:\n${at}\n` +
          'hint: Use -f if you really want to add them.\nhint: Turn this message off by running\n' +
          'hint: "git config advice.addIgnoredFile false"\n',
      );
      return 1;
    }
  }
  const isKnownOnly = flags.has('u') || flags.has('eol');
  yield* stage(repo, index, isKnownOnly ? known : [...files, ...known], places, flags.has('eol'));
  yield* writeIndex(repo, index);
  return 0;
}

/** Stages files in their current state, or removes deleted ones from the index. */
function* stage(
  repo: Repository,
  index: Index,
  files: readonly string[],
  places: readonly string[],
  renormalizes = false,
): Sys<void> {
  for (const path of new Set(files)) {
    if (!isChosen(path, places)) continue;
    const entry = yield* store(repo, path, renormalizes ? undefined : index.get(path));
    if (entry) index.set(path, entry);
    else index.delete(path);
  }
}

export function* runRm(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, operands } = yield* tool.options(
    { short: 'rfqn', long: { cached: 'cached', force: 'f', quiet: 'q' } },
    args,
  );
  const repo = yield* openRepository(tool);
  const index = yield* readIndex(repo);
  const places = yield* placesOf(repo, operands);
  for (const [i, at] of places.entries()) {
    const fits = [...index.keys()].filter((path) => isChosen(path, [at]));
    if (fits.length === 0)
      return yield* fatal(tool, `pathspec '${operands[i]!}' did not match any files`);
    if (!index.has(at) && !flags.has('r'))
      return yield* fatal(tool, `not removing '${operands[i]!}' recursively without -r`);
    for (const path of fits) {
      index.delete(path);
      if (!flags.has('cached')) yield* displace(repo, path);
      if (!flags.has('q')) yield* tool.print(`rm '${path}'\n`);
    }
  }
  yield* writeIndex(repo, index);
  return 0;
}

export function* runMv(tool: Context, args: readonly string[]): Sys<number> {
  const { operands } = yield* tool.options({ short: 'fkv', long: { force: 'f' } }, args);
  const repo = yield* openRepository(tool);
  const index = yield* readIndex(repo);
  const places = yield* placesOf(repo, operands);
  const to = places.pop() ?? '';
  const isFolder = (yield* statOrNone(`${repo.top}/${to}`))?.type === 'dir';
  for (const from of places) {
    const target = isFolder ? `${to}/${from.replace(/^.*\//, '')}` : to;
    const moved = [...index].filter(([path]) => isChosen(path, [from]));
    if (moved.length === 0)
      return yield* fatal(tool, `bad source, source=${from}, destination=${target}`);
    const failed = yield* sys.attempt(sys.rename(`${repo.top}/${from}`, `${repo.top}/${target}`));
    if (failed instanceof SysError)
      return yield* fatal(tool, `renaming '${from}' failed: No such file or directory`);
    for (const [path, entry] of moved) {
      index.delete(path);
      index.set(target + path.slice(from.length), entry);
    }
  }
  yield* writeIndex(repo, index);
  return 0;
}

const COMMIT: OptionSpec = {
  short: 'm:F:aqsvn',
  long: {
    message: '=m',
    file: '=F',
    all: 'a',
    quiet: 'q',
    amend: 'amend',
    'allow-empty': 'empty',
    'no-edit': 'no-edit',
    signoff: 's',
    'no-verify': 'n',
    author: '=author',
  },
};

export function* runCommit(tool: Context, args: readonly string[]): Sys<number> {
  if (args.at(-1) === '-m' || args.at(-1) === '-am') {
    yield* tool.say("error: switch `m' requires a value\n");
    return 129;
  }
  const { flags, values, all, operands } = yield* tool.options(COMMIT, args);
  const repo = yield* openRepository(tool);
  const index = yield* readIndex(repo);
  if (flags.has('a')) yield* stage(repo, index, [...index.keys()], []);
  if (operands.length > 0)
    yield* stage(repo, index, [...index.keys()], yield* placesOf(repo, operands));
  yield* writeIndex(repo, index);
  const open = [...index].filter(([, { sides }]) => sides).map(([path]) => `U\t${path}\n`);
  if (open.length > 0) {
    yield* tool.say(
      'error: Committing is not possible because you have unmerged files.\n' +
        "hint: Fix them up in the work tree, and then use 'git add/rm <file>'\n" +
        'hint: as appropriate to mark resolution and make a commit.\n' +
        'fatal: Exiting because of an unresolved conflict.\n',
    );
    yield* tool.print(open.join(''));
    return 128;
  }
  const head = yield* headOf(repo);
  const old = flags.has('amend') && head !== undefined ? yield* readCommit(repo, head) : undefined;
  const merged = yield* sys.attempt(sys.readText(`${repo.gitDir}/MERGE_HEAD`));
  const others = merged instanceof SysError ? [] : merged.trim().split('\n');
  const before = yield* headFiles(repo);
  const isEmpty = changesOf(before, index).length === 0 && others.length === 0;
  if (isEmpty && !old && !flags.has('empty')) {
    yield* printStatus(repo);
    return 1;
  }
  const author = old?.author ?? (yield* personNow(repo, 'AUTHOR'));
  const words = all.flatMap(([name, value]) => (name === 'm' ? [value!] : []));
  const draft = yield* sys.attempt(sys.readText(`${repo.gitDir}/MERGE_MSG`));
  const start = old?.message ?? (draft instanceof SysError ? '' : draft);
  let message = words.join('\n\n');
  if (values.has('F')) message = yield* sys.readText(values.get('F')!);
  else if (words.length === 0)
    message = flags.has('no-edit') ? start : yield* writtenMessage(repo, start);
  message = message.trim();
  if (message === '') {
    yield* tool.say('Aborting commit due to empty commit message.\n');
    return 1;
  }
  const parents = old ? old.parents : [...(head === undefined ? [] : [head]), ...others];
  const id = yield* writeCommit(repo, {
    tree: yield* writeTree(repo, index),
    parents,
    author,
    committer: yield* personNow(repo, 'COMMITTER'),
    message: `${message}\n`,
  });
  const kind = old
    ? ' (amend)'
    : parents.length === 0
      ? ' (initial)'
      : others.length > 0
        ? ' (merge)'
        : '';
  yield* moveHead(repo, id, `commit${kind}: ${message.split('\n')[0]!}`);
  for (const name of ['MERGE_HEAD', 'MERGE_MSG'])
    yield* sys.attempt(sys.unlink(`${repo.gitDir}/${name}`), 'ENOENT');
  if (!flags.has('q')) yield* printCommitSummary(repo, id);
  return 0;
}

/** Gets the commit message from the editor. */
function* writtenMessage(repo: Repository, start: string): Sys<string> {
  const { tool } = repo;
  const path = `${repo.gitDir}/COMMIT_EDITMSG`;
  const branch = (yield* currentBranch(repo)) ?? 'HEAD';
  yield* sys.writeFile(
    path,
    `${start}\n# Please enter the commit message for your changes. Lines starting\n` +
      "# with '#' will be ignored, and an empty message aborts the commit.\n" +
      `#\n# On branch ${branch}\n`,
  );
  const { env } = tool;
  const editor = env['GIT_EDITOR'] ?? env['VISUAL'] ?? env['EDITOR'] ?? 'vi';
  const shell = (yield* findProgram(env, 'sh')) ?? '/bin/sh';
  const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
  const argv = ['sh', '-c', `${editor} "$@"`, editor, path];
  const pid = yield* sys.spawn({ path: shell, argv, env, fds });
  const { exitCode } = yield* sys.waitpid(pid);
  if (exitCode !== 0) {
    yield* tool.say(
      `error: There was a problem with the editor '${editor}'.\n` +
        'Please supply the message using either -m or -F option.\n',
    );
    throw new ToolExit(1);
  }
  return (yield* sys.readText(path)).replace(/^#.*\n?/gm, '');
}

/** Prints the summary of a new commit. */
export function* printCommitSummary(repo: Repository, id: string): Sys<void> {
  const commit = yield* readCommit(repo, id);
  const [parent] = commit.parents;
  const before = parent === undefined ? new Map() : yield* filesOf(repo, parent);
  const changes = withRenames(changesOf(before, yield* readTree(repo, commit.tree)));
  const branch = (yield* currentBranch(repo)) ?? 'detached HEAD';
  const root = parent === undefined ? ' (root-commit)' : '';
  const subject = commit.message
    .split(/\n\s*\n/)[0]!
    .trim()
    .replaceAll('\n', ' ');
  yield* repo.tool.print(`[${branch}${root} ${shortId(id)}] ${subject}\n`);
  if (commit.parents.length > 1 || changes.length === 0) return;
  yield* repo.tool.print(totalOf(yield* countLines(repo, changes)) + modeLines(changes));
}

export function* filesOf(repo: Repository, id: string): Sys<Files> {
  return yield* readTree(repo, (yield* readCommit(repo, id)).tree);
}

export function* runReset(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, operands } = yield* tool.options(
    { short: 'q', long: { hard: 'hard', soft: 'soft', mixed: 'mixed', quiet: 'q' } },
    args.filter((arg) => arg !== '--'),
  );
  const repo = yield* openRepository(tool);
  const index = yield* readIndex(repo);
  const head = yield* headOf(repo);
  const [first, ...rest] = operands;
  const isPath = first !== undefined && (yield* statOrNone(first)) !== undefined;
  const target = first === undefined || isPath ? head : yield* commitNamed(repo, first);
  const to = target === undefined ? new Map() : yield* filesOf(repo, target);
  const paths = yield* placesOf(repo, isPath ? operands : rest);
  if (paths.length > 0) yield* unstage(repo, index, to, paths);
  else {
    if (flags.has('hard')) {
      const from = new Map([...(yield* headFiles(repo)), ...index]);
      const fresh = yield* replaceFiles(repo, new Map(), from, to);
      yield* writeIndex(repo, fresh);
    } else if (!flags.has('soft')) yield* unstage(repo, index, to, []);
    if (target !== undefined && target !== head)
      yield* moveHead(repo, target, `reset: moving to ${first!}`);
    for (const name of ['MERGE_HEAD', 'MERGE_MSG'])
      yield* sys.attempt(sys.unlink(`${repo.gitDir}/${name}`), 'ENOENT');
  }
  if (flags.has('hard')) {
    const { message } = yield* readCommit(repo, target!);
    yield* tool.print(`HEAD is now at ${shortId(target!)} ${message.split('\n')[0]!}\n`);
    return 0;
  }
  if (flags.has('q') || flags.has('soft')) return 0;
  const { changed } = yield* statusOf(repo);
  if (changed.length > 0) yield* tool.print('Unstaged changes after reset:\n');
  for (const change of changed) yield* tool.print(`${change.to ? 'M' : 'D'}\t${change.path}\n`);
  return 0;
}

/** Resets the index entries for these paths to those of a commit. */
function* unstage(repo: Repository, index: Index, to: Files, paths: readonly string[]): Sys<void> {
  for (const path of new Set([...index.keys(), ...to.keys()])) {
    if (!isChosen(path, paths)) continue;
    const entry = to.get(path);
    if (!entry) index.delete(path);
    else if (index.get(path)?.id !== entry.id || index.get(path)?.sides)
      index.set(path, stagedAs(entry));
  }
  yield* writeIndex(repo, index);
}

export function* runRestore(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands } = yield* tool.options(
    { short: 'SWs:', long: { staged: 'S', worktree: 'W', source: '=s' } },
    args,
  );
  const repo = yield* openRepository(tool);
  const index = yield* readIndex(repo);
  if (operands.length === 0) return yield* fatal(tool, 'you must specify path(s) to restore');
  const source = values.get('s');
  const commit = source ?? (flags.has('S') ? 'HEAD' : undefined);
  const from =
    commit === undefined ? index : yield* filesOf(repo, yield* commitNamed(repo, commit));
  const paths = yield* placesOf(repo, operands);
  const isHere = !flags.has('S') || flags.has('W');
  yield* restorePaths(repo, {
    index,
    from,
    paths,
    words: operands,
    isHere,
    isStaged: flags.has('S'),
  });
  return 0;
}

export interface Restoring {
  readonly index: Index;
  readonly from: Files;
  readonly paths: readonly string[];
  readonly words: readonly string[];
  readonly isHere: boolean;
  readonly isStaged: boolean;
}

/** Restores files from the index or a commit, and returns the number of files restored. */
export function* restorePaths(repo: Repository, what: Restoring): Sys<number> {
  const { index, from, paths, words, isHere, isStaged } = what;
  let count = 0;
  for (const [i, at] of paths.entries())
    if (![...from.keys(), ...index.keys()].some((path) => isChosen(path, [at])))
      yield* error(repo.tool, `pathspec '${words[i]!}' did not match any file(s) known to git`);
  if (isHere)
    for (const [path, entry] of from) {
      if (!isChosen(path, paths)) continue;
      const placed = yield* place(repo, path, entry);
      if (index.get(path)?.id === entry.id || isStaged) index.set(path, placed);
      count++;
    }
  if (isStaged) yield* unstage(repo, index, from, paths);
  else yield* writeIndex(repo, index);
  return count;
}
