/** git merge, cherry-pick and revert. Models git 2.39 `builtin/merge.c`, `sequencer.c`. */
import { sys, type Sys } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';
import { refuseLoss } from './branching.ts';
import { countLines, modeLines, statText, withRenames } from './changes.ts';
import { filesOf, printCommitSummary } from './committing.ts';
import { mergeBase } from './history.ts';
import { readIndex, stagedAs, writeIndex, type Index } from './index-file.ts';
import { subjectOf } from './log-format.ts';
import { mergeFiles, type Merged } from './merging.ts';
import { readCommit, writeCommit, writeTree, type Files } from './objects.ts';
import { paintFor } from './paint.ts';
import { personNow } from './people.ts';
import {
  currentBranch,
  error,
  fatal,
  headOf,
  moveHead,
  openRepository,
  writeRef,
  type Repository,
} from './repository.ts';
import { resolveRevision } from './revisions.ts';
import { changesOf, endangered, replaceFiles } from './work-tree.ts';

export function* runMerge(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands } = yield* tool.options(
    {
      short: 'm:q',
      long: {
        message: '=m',
        quiet: 'q',
        abort: 'abort',
        'no-ff': 'no-ff',
        'ff-only': 'ff-only',
        'no-edit': 'no-edit',
        edit: 'edit',
        'allow-unrelated-histories': 'unrelated',
      },
    },
    args,
  );
  const repo = yield* openRepository(tool);
  const head = yield* headOf(repo);
  if (flags.has('abort')) {
    if (!(yield* sys.exists(`${repo.gitDir}/MERGE_HEAD`)))
      return yield* fatal(tool, 'There is no merge to abort (MERGE_HEAD missing).');
    const index = yield* readIndex(repo);
    const fresh = yield* replaceFiles(repo, new Map(), index, yield* filesOf(repo, head!));
    yield* writeIndex(repo, fresh);
    for (const name of ['MERGE_HEAD', 'MERGE_MSG']) yield* sys.unlink(`${repo.gitDir}/${name}`);
    return 0;
  }
  const [name = ''] = operands;
  const other = yield* resolveRevision(repo, name);
  if (other === undefined) {
    yield* tool.say(`merge: ${name} - not something we can merge\n`);
    return 1;
  }
  const title = name.startsWith('origin/')
    ? `remote-tracking branch '${name}'`
    : `branch '${name}'`;
  const branch = yield* currentBranch(repo);
  const into = branch === 'master' || branch === 'main' ? '' : ` into ${branch ?? 'HEAD'}`;
  const message = values.get('m') ?? `Merge ${title}${into}`;
  return yield* joinCommit(repo, { other, name, message, flags });
}

export interface Joining {
  readonly other: string;
  readonly name: string;
  readonly message: string;
  readonly flags: ReadonlySet<string>;
}

function* printChanges(repo: Repository, from: Files, to: Files): Sys<void> {
  const changes = withRenames(changesOf(from, to));
  yield* repo.tool.print(statText(yield* countLines(repo, changes), yield* paintFor()));
  yield* repo.tool.print(modeLines(changes));
}

/** Merges another line of history into the checked-out branch. */
export function* joinCommit(repo: Repository, joining: Joining): Sys<number> {
  const { other, name, message, flags } = joining;
  const { tool } = repo;
  const head = yield* headOf(repo);
  const theirs = yield* filesOf(repo, other);
  const ours = head === undefined ? new Map() : yield* filesOf(repo, head);
  const index = yield* readIndex(repo);
  const base = head === undefined ? undefined : yield* mergeBase(repo, head, other);
  if (base === other) {
    yield* tool.print('Already up to date.\n');
    return 0;
  }
  if (base === head && !flags.has('no-ff')) {
    if (head !== undefined)
      yield* tool.print(`Updating ${head.slice(0, 7)}..${other.slice(0, 7)}\n`);
    yield* refuseLoss(repo, yield* endangered(repo, index, ours, theirs), 'merge');
    yield* writeIndex(repo, yield* replaceFiles(repo, index, ours, theirs));
    yield* moveHead(repo, other, `merge ${name}: Fast-forward`);
    if (head !== undefined) {
      yield* tool.print('Fast-forward\n');
      yield* printChanges(repo, ours, theirs);
    }
    return 0;
  }
  if (flags.has('ff-only')) return yield* fatal(tool, 'Not possible to fast-forward, aborting.');
  if (base === undefined && !flags.has('unrelated'))
    return yield* fatal(tool, 'refusing to merge unrelated histories');
  const common = base === undefined ? new Map() : yield* filesOf(repo, base);
  const merged = yield* mergeFiles(repo, [common, ours, theirs], ['HEAD', name]);
  yield* refuseLoss(repo, yield* endangered(repo, index, ours, merged.files), 'merge');
  yield* takeMerged(repo, index, ours, merged);
  if (merged.told.length > 0) yield* tool.print(`${merged.told.join('\n')}\n`);
  if (merged.conflicts.size > 0) {
    yield* writeRef(repo, 'MERGE_HEAD', other);
    yield* writeRef(repo, 'MERGE_MSG', message);
    yield* tool.print('Automatic merge failed; fix conflicts and then commit the result.\n');
    return 1;
  }
  const author = yield* personNow(repo, 'AUTHOR');
  const tree = yield* writeTree(repo, merged.files);
  const parents = [head!, other];
  const id = yield* writeCommit(repo, {
    tree,
    parents,
    author,
    committer: author,
    message: `${message}\n`,
  });
  yield* moveHead(repo, id, `merge ${name}: Merge made by the 'ort' strategy.`);
  yield* tool.print("Merge made by the 'ort' strategy.\n");
  yield* printChanges(repo, ours, merged.files);
  return 0;
}

function* takeMerged(repo: Repository, index: Index, ours: Files, merged: Merged): Sys<void> {
  const next = yield* replaceFiles(repo, index, ours, merged.files);
  for (const [path, sides] of merged.conflicts)
    next.set(path, { ...stagedAs(merged.files.get(path)!), sides });
  yield* writeIndex(repo, next);
}

/** Cherry-picks or reverts one commit. */
export function* runPick(tool: Context, args: readonly string[]): Sys<number> {
  const isRevert = tool.args.includes('revert');
  const { operands } = yield* tool.options(
    { short: 'ne', long: { 'no-edit': 'no-edit', edit: 'e', 'no-commit': 'n' } },
    args,
  );
  const repo = yield* openRepository(tool);
  for (const word of operands) {
    const id = yield* resolveRevision(repo, word);
    if (id === undefined) return yield* fatal(tool, `bad revision '${word}'`);
    const commit = yield* readCommit(repo, id);
    if (commit.parents.length > 1) {
      yield* tool.say(`error: commit ${id} is a merge but no -m option was given.\n`);
      return yield* fatal(tool, `${isRevert ? 'revert' : 'cherry-pick'} failed`);
    }
    const before =
      commit.parents[0] === undefined ? new Map() : yield* filesOf(repo, commit.parents[0]);
    const after = yield* filesOf(repo, id);
    const head = yield* headOf(repo);
    const ours = yield* filesOf(repo, head!);
    const short = `${id.slice(0, 7)} (${subjectOf(commit.message)})`;
    const [base, theirs] = isRevert ? [after, before] : [before, after];
    const names = ['HEAD', isRevert ? `parent of ${short}` : short] as const;
    const merged = yield* mergeFiles(repo, [base, ours, theirs], names);
    const index = yield* readIndex(repo);
    yield* refuseLoss(repo, yield* endangered(repo, index, ours, merged.files), 'merge');
    yield* takeMerged(repo, index, ours, merged);
    const undone = `Revert "${subjectOf(commit.message)}"\n\nThis reverts commit ${id}.\n`;
    const message = isRevert ? undone : commit.message;
    if (merged.conflicts.size > 0) {
      yield* writeRef(repo, 'MERGE_MSG', message.trimEnd());
      yield* tool.print(`${merged.told.join('\n')}\n`);
      const verb = isRevert ? 'revert' : 'apply';
      return yield* error(
        tool,
        `could not ${verb} ${id.slice(0, 7)}... ${subjectOf(commit.message)}`,
      );
    }
    const committer = yield* personNow(repo, 'COMMITTER');
    const made = yield* writeCommit(repo, {
      tree: yield* writeTree(repo, merged.files),
      parents: [head!],
      author: isRevert ? committer : commit.author,
      committer,
      message,
    });
    yield* moveHead(repo, made, `${isRevert ? 'revert' : 'cherry-pick'}: ${subjectOf(message)}`);
    yield* printCommitSummary(repo, made);
  }
  return 0;
}
