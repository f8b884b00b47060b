/** git branch, checkout, switch and tag. Models the matching files in git 2.39 `builtin/*.c`. */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { ToolExit, type Context, type OptionSpec } from '../tool.ts';
import { filesOf, placesOf, restorePaths } from './committing.ts';
import { ancestors } from './history.ts';
import { readIndex, writeIndex } from './index-file.ts';
import { subjectOf } from './log-format.ts';
import { readCommit, writeObject } from './objects.ts';
import { paintFor } from './paint.ts';
import { personNow } from './people.ts';
import {
  configPath,
  currentBranch,
  error,
  fatal,
  headOf,
  noteMove,
  openRepository,
  readRef,
  refsBelow,
  writeConfig,
  writeRef,
  type Repository,
} from './repository.ts';
import { commitNamed, moves, resolveRevision } from './revisions.ts';
import { detachedAt, headFiles, upstreamText } from './status.ts';
import { endangered, replaceFiles } from './work-tree.ts';

const isName = (name: string) =>
  name !== '' && !/(^[-/.])|[\s~^:?*[\\]|\.\.|@\{|\/$|\.lock$|\/\/|\.$/.test(name);

export function* makeBranch(
  repo: Repository,
  name: string,
  at: string,
  isForced = false,
): Sys<void> {
  if (!isName(name)) yield* fatal(repo.tool, `'${name}' is not a valid branch name`);
  if (!isForced && (yield* readRef(repo, `refs/heads/${name}`)) !== undefined)
    yield* fatal(repo.tool, `a branch named '${name}' already exists`);
  yield* writeRef(repo, `refs/heads/${name}`, at);
}

function* listBranches(repo: Repository, flags: ReadonlySet<string>): Sys<number> {
  const { tool } = repo;
  const paint = yield* paintFor();
  const current = yield* currentBranch(repo);
  const local = flags.has('r') ? [] : yield* refsBelow(repo, 'refs/heads');
  const remote = flags.has('r') || flags.has('a') ? yield* refsBelow(repo, 'refs/remotes') : [];
  const prefix = flags.has('a') ? 'remotes/' : '';
  const rows: [string, string, string | undefined][] = [];
  if (current === undefined && !flags.has('r')) {
    const head = yield* headOf(repo);
    rows.push(['* ', `(HEAD detached at ${yield* detachedAt(repo, head!)})`, head]);
  }
  for (const name of local)
    rows.push([name === current ? '* ' : '  ', name, yield* readRef(repo, `refs/heads/${name}`)]);
  for (const name of remote)
    rows.push(['  ', prefix + name, yield* readRef(repo, `refs/remotes/${name}`)]);
  const width = Math.max(0, ...rows.map(([, name]) => name.length));
  for (const [mark, name, id] of rows) {
    const colour =
      mark === '* ' ? 'green' : name.includes('remotes/') || flags.has('r') ? 'red' : undefined;
    const shown = flags.has('v') ? name.padEnd(width) : name;
    let text = mark + (colour ? paint(colour, shown) : shown);
    if (flags.has('v') && id !== undefined)
      text += ` ${id.slice(0, 7)} ${subjectOf((yield* readCommit(repo, id)).message)}`;
    else if (name.endsWith('/HEAD'))
      text += ` -> ${name.replace(/^remotes\//, '').replace('HEAD', 'master')}`;
    yield* tool.print(`${text}\n`);
  }
  return 0;
}

export function* runBranch(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands } = yield* tool.options(
    {
      short: 'avrdDmMfu:',
      long: {
        all: 'a',
        remotes: 'r',
        delete: 'd',
        move: 'm',
        force: 'f',
        verbose: 'v',
        list: 'list',
        'show-current': 'current',
        'set-upstream-to': '=u',
      },
    },
    args,
  );
  const repo = yield* openRepository(tool);
  const current = yield* currentBranch(repo);
  if (flags.has('current')) {
    if (current !== undefined) yield* tool.print(`${current}\n`);
    return 0;
  }
  if (values.has('u')) return yield* follow(repo, operands[0] ?? current!, values.get('u')!);
  if (flags.has('d') || flags.has('D'))
    return yield* deleteBranches(repo, operands, flags.has('D') || flags.has('f'));
  if (flags.has('m') || flags.has('M')) return yield* renameBranch(repo, operands, flags.has('M'));
  if (operands.length === 0 || flags.has('list')) return yield* listBranches(repo, flags);
  const at = yield* resolveRevision(repo, operands[1] ?? 'HEAD');
  if (at === undefined)
    return yield* fatal(tool, `not a valid object name: '${operands[1] ?? current!}'`);
  yield* makeBranch(repo, operands[0]!, at, flags.has('f'));
  return 0;
}

function* follow(repo: Repository, branch: string, upstream: string, isQuiet = false): Sys<number> {
  const [remote = '', ...name] = upstream.split('/');
  if ((yield* readRef(repo, `refs/remotes/${upstream}`)) === undefined)
    return yield* fatal(repo.tool, `the requested upstream branch '${upstream}' does not exist`);
  yield* writeConfig(configPath(repo), `branch.${branch}.remote`, remote);
  yield* writeConfig(configPath(repo), `branch.${branch}.merge`, `refs/heads/${name.join('/')}`);
  if (!isQuiet) yield* repo.tool.print(`branch '${branch}' set up to track '${upstream}'.\n`);
  return 0;
}

function* deleteBranches(
  repo: Repository,
  names: readonly string[],
  isForced: boolean,
): Sys<number> {
  const { tool } = repo;
  const head = yield* headOf(repo);
  const merged = head === undefined ? new Map() : yield* ancestors(repo, head);
  for (const name of names) {
    const id = yield* readRef(repo, `refs/heads/${name}`);
    if (id === undefined) return yield* error(tool, `branch '${name}' not found.`);
    if (name === (yield* currentBranch(repo)))
      return yield* error(tool, `Cannot delete branch '${name}' checked out at '${repo.top}'`);
    if (!isForced && !merged.has(id))
      return yield* error(
        tool,
        `The branch '${name}' is not fully merged.\nIf you are sure you want to delete it, run 'git branch -D ${name}'.`,
      );
    yield* sys.unlink(`${repo.gitDir}/refs/heads/${name}`);
    yield* tool.print(`Deleted branch ${name} (was ${id.slice(0, 7)}).\n`);
  }
  return 0;
}

function* renameBranch(repo: Repository, names: readonly string[], isForced: boolean): Sys<number> {
  const current = yield* currentBranch(repo);
  const to = names.at(-1) ?? '';
  const from = names.length > 1 ? names[0]! : (current ?? '');
  const id = yield* readRef(repo, `refs/heads/${from}`);
  if (id !== undefined) {
    yield* makeBranch(repo, to, id, isForced || from === to);
    if (from !== to) yield* sys.unlink(`${repo.gitDir}/refs/heads/${from}`);
  } else if (from !== current)
    return yield* error(repo.tool, `refname refs/heads/${from} not found`);
  if (from === current) yield* writeRef(repo, 'HEAD', `ref: refs/heads/${to}`);
  return 0;
}

const MOVE: OptionSpec = {
  short: 'b:B:c:C:qfd',
  long: { create: '=c', quiet: 'q', force: 'f', detach: 'd', orphan: '=orphan', track: 't' },
};

const DETACHED = (name: string) => `Note: switching to '${name}'.

You are in 'detached HEAD' state. You can look around, make experimental
changes and commit them, and you can discard any commits you make in this
state without impacting any branches by switching back to a branch.

If you want to create a new branch to retain commits you create, you may
do so (now or later) by using -c with the switch command. Example:

  git switch -c <new-branch-name>

Or undo this operation with:

  git switch -

Turn off this advice by setting config variable advice.detachedHead to false

`;

/** Runs `git checkout` or `git switch`. */
export function* runCheckout(tool: Context, args: readonly string[]): Sys<number> {
  const isSwitch = tool.args.includes('switch') && !args.includes('--');
  const { flags, values, operands } = yield* tool.options(MOVE, args);
  const repo = yield* openRepository(tool);
  const made = ['b', 'B', 'c', 'C'].flatMap((flag) => values.get(flag) ?? [])[0];
  if (made !== undefined) {
    const at = yield* resolveRevision(repo, operands[0] ?? 'HEAD');
    if (at === undefined) {
      // There are no commits yet, so only the name of the unborn branch changes.
      if (operands.length > 0) return yield* fatal(tool, `invalid reference: ${operands[0]!}`);
      yield* writeRef(repo, 'HEAD', `ref: refs/heads/${made}`);
    } else {
      yield* makeBranch(repo, made, at, flags.has('B') || flags.has('C'));
      yield* goTo(repo, at, made, flags.has('f'));
    }
    if (!flags.has('q')) yield* tool.say(`Switched to a new branch '${made}'\n`);
    return 0;
  }
  const [name = 'HEAD', ...rest] = operands;
  const target = name === '-' ? yield* lastPlace(repo) : name;
  const isBranch = (yield* readRef(repo, `refs/heads/${target}`)) !== undefined;
  const commit = yield* resolveRevision(repo, target);
  const isPath = args.includes('--') || rest.length > 0 || (commit === undefined && !isSwitch);
  if (!isBranch && commit === undefined) {
    const remote = yield* readRef(repo, `refs/remotes/origin/${target}`);
    if (remote !== undefined) {
      yield* makeBranch(repo, target, remote);
      yield* follow(repo, target, `origin/${target}`, flags.has('q'));
      yield* goTo(repo, remote, target, flags.has('f'));
      if (!flags.has('q')) yield* tool.say(`Switched to a new branch '${target}'\n`);
      return 0;
    }
  }
  if (isPath) return yield* checkoutPaths(repo, operands, commit);
  if (commit === undefined) return yield* fatal(tool, `invalid reference: ${target}`);
  if (isSwitch && !isBranch && !flags.has('d'))
    return yield* fatal(
      tool,
      `a branch is expected, got ${(yield* readRef(repo, `refs/tags/${target}`)) ? 'tag' : 'commit'} '${target}'`,
    );
  return yield* moveTo(repo, { commit, target, isBranch, flags });
}

function* checkoutPaths(
  repo: Repository,
  operands: readonly string[],
  commit: string | undefined,
): Sys<number> {
  const index = yield* readIndex(repo);
  const words = commit === undefined ? operands : operands.slice(1);
  const from = commit === undefined ? index : yield* filesOf(repo, commit);
  const paths = yield* placesOf(repo, words);
  const isStaged = commit !== undefined;
  const count = yield* restorePaths(repo, { index, from, paths, words, isHere: true, isStaged });
  const source = commit === undefined ? 'the index' : commit.slice(0, 7);
  yield* repo.tool.say(`Updated ${count} path${count === 1 ? '' : 's'} from ${source}\n`);
  return 0;
}

interface Target {
  readonly commit: string;
  readonly target: string;
  readonly isBranch: boolean;
  readonly flags: ReadonlySet<string>;
}

function* moveTo(repo: Repository, { commit, target, isBranch, flags }: Target): Sys<number> {
  const { tool } = repo;
  const current = yield* currentBranch(repo);
  const before = yield* headOf(repo);
  const subject = function* (id: string): Sys<string> {
    return `${id.slice(0, 7)} ${subjectOf((yield* readCommit(repo, id)).message)}`;
  };
  yield* goTo(repo, commit, isBranch ? target : undefined, flags.has('f'), target);
  if (flags.has('q')) return 0;
  if (current === undefined && before !== undefined && before !== commit)
    yield* tool.say(`Previous HEAD position was ${yield* subject(before)}\n`);
  if (!isBranch) {
    const note = current === undefined ? '' : DETACHED(target);
    yield* tool.say(`${note}HEAD is now at ${yield* subject(commit)}\n`);
    return 0;
  }
  yield* tool.say(
    current === target ? `Already on '${target}'\n` : `Switched to branch '${target}'\n`,
  );
  yield* tool.print(yield* upstreamText(repo, target));
  return 0;
}

function* lastPlace(repo: Repository): Sys<string> {
  const last = (yield* moves(repo)).findLast(({ why }) => why.startsWith('checkout: '));
  const from = /moving from (\S+) to/.exec(last?.why ?? '')?.[1];
  return from ?? (yield* error(repo.tool, "pathspec '-' did not match any file(s) known to git"));
}

/** Checks out a commit's files and points HEAD at it. Aborts if local changes would be lost. */
function* goTo(
  repo: Repository,
  commit: string,
  branch: string | undefined,
  isForced: boolean,
  word = commit,
): Sys<void> {
  const before = yield* headOf(repo);
  const index = yield* readIndex(repo);
  const from = yield* headFiles(repo);
  const to = yield* filesOf(repo, commit);
  const lost = yield* endangered(repo, index, from, to);
  if (!isForced) yield* refuseLoss(repo, lost, 'checkout');
  yield* writeIndex(repo, yield* replaceFiles(repo, index, from, to));
  const old = (yield* currentBranch(repo)) ?? before ?? '';
  yield* writeRef(repo, 'HEAD', branch === undefined ? commit : `ref: refs/heads/${branch}`);
  yield* noteMove(repo, before, commit, `checkout: moving from ${old} to ${branch ?? word}`);
}

export function* refuseLoss(
  repo: Repository,
  { changed, untracked }: { changed: readonly string[]; untracked: readonly string[] },
  verb: 'checkout' | 'merge',
): Sys<void> {
  const before = verb === 'merge' ? 'merge' : 'switch branches';
  const list = (paths: readonly string[]) => paths.map((path) => `\t${path}\n`).join('');
  let text = '';
  if (changed.length > 0)
    text +=
      `error: Your local changes to the following files would be overwritten by ${verb}:\n${list(changed)}` +
      `Please commit your changes or stash them before you ${before}.\n`;
  if (untracked.length > 0)
    text +=
      `error: The following untracked working tree files would be overwritten by ${verb}:\n${list(untracked)}` +
      `Please move or remove them before you ${before}.\n`;
  if (text === '') return;
  yield* repo.tool.flush();
  yield* repo.tool.say(`${text}Aborting\n`);
  throw new ToolExit(1);
}

export function* runTag(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands } = yield* tool.options(
    {
      short: 'am:dlfn',
      long: { annotate: 'a', message: '=m', delete: 'd', list: 'l', force: 'f' },
    },
    args,
  );
  const repo = yield* openRepository(tool);
  const [name, at = 'HEAD'] = operands;
  if (name === undefined || flags.has('l')) {
    for (const tag of yield* refsBelow(repo, 'refs/tags')) yield* tool.print(`${tag}\n`);
    return 0;
  }
  const path = `refs/tags/${name}`;
  const known = yield* readRef(repo, path);
  if (flags.has('d')) {
    if (known === undefined) return yield* error(tool, `tag '${name}' not found.`);
    yield* sys.unlink(`${repo.gitDir}/${path}`);
    yield* tool.print(`Deleted tag '${name}' (was ${known.slice(0, 7)})\n`);
    return 0;
  }
  if (known !== undefined && !flags.has('f'))
    return yield* fatal(tool, `tag '${name}' already exists`);
  let id = yield* commitNamed(repo, at);
  if (flags.has('a') || values.has('m')) {
    const tagger = yield* personNow(repo, 'COMMITTER');
    const text = `object ${id}\ntype commit\ntag ${name}\ntagger ${tagger}\n\n${values.get('m') ?? ''}\n`;
    id = yield* writeObject(repo, 'tag', encodeUtf8(text));
  }
  yield* writeRef(repo, path, id);
  return 0;
}
