/** `git status`. Models git 2.39 `wt-status.c`. */
import { wordTable } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { relativePath } from '../files/paths.ts';
import { withRenames, type Renamed } from './changes.ts';
import { countApart } from './history.ts';
import { readIndex, type Index, type Staged } from './index-file.ts';
import { readCommit, readTree, type Files } from './objects.ts';
import { paintFor, type Paint } from './paint.ts';
import { currentBranch, headOf, readRef, setting, type Repository } from './repository.ts';
import { moves } from './revisions.ts';
import { changesOf, filesNow, findFiles } from './work-tree.ts';

export interface Status {
  readonly staged: readonly Renamed[];
  readonly changed: readonly Renamed[];
  readonly unmerged: readonly (readonly [string, Staged])[];
  readonly untracked: readonly string[];
  readonly ignored: readonly string[];
}

export function* headFiles(repo: Repository): Sys<Files> {
  const head = yield* headOf(repo);
  if (head === undefined) return new Map();
  return yield* readTree(repo, (yield* readCommit(repo, head)).tree);
}

const settled = (index: Index): Files => new Map([...index].filter(([, entry]) => !entry.sides));

export function* statusOf(repo: Repository, isShort = true): Sys<Status> {
  const index = yield* readIndex(repo);
  const unmerged = [...index].filter(([, entry]) => entry.sides);
  const plain = settled(index) as Index;
  const head = new Map(yield* headFiles(repo));
  for (const [path] of unmerged) head.delete(path);
  const { files, ignored } = yield* findFiles(repo, index, isShort);
  return {
    staged: withRenames(changesOf(head, plain)),
    changed: changesOf(plain, yield* filesNow(repo, plain)),
    unmerged,
    untracked: files.filter((path) => !index.has(path)),
    ignored,
  };
}

const WORDS = {
  new: 'new file:   ',
  gone: 'deleted:    ',
  old: 'renamed:    ',
  other: 'modified:   ',
};

const wordOf = ({ from, to, old }: Renamed) =>
  old === undefined ? (from ? (to ? WORDS.other : WORDS.gone) : WORDS.new) : WORDS.old;

const BOTH: Readonly<Record<string, string>> = wordTable({
  '123': 'both modified:   ',
  '23': 'both added:      ',
  '12': 'deleted by them: ',
  '13': 'deleted by us:   ',
});
const sidesText = ({ sides = [] }: Staged) =>
  sides.flatMap((side, i) => (side ? [String(i + 1)] : [])).join('');

interface Shown {
  readonly path: (path: string) => string;
  readonly paint: Paint;
}

function section(title: string, hints: readonly string[], lines: readonly string[]): string {
  if (lines.length === 0) return '';
  const advice = hints.map((hint) => `  (${hint})\n`).join('');
  return `${title}\n${advice}${lines.map((line) => `\t${line}\n`).join('')}\n`;
}

function sections(status: Status, hasHead: boolean, isMerging: boolean, shown: Shown): string {
  const { path, paint } = shown;
  const text = (change: Renamed) =>
    wordOf(change) +
    (change.old === undefined ? '' : `${path(change.old)} -> `) +
    path(change.path);
  const unstage = hasHead ? 'git restore --staged <file>...' : 'git rm --cached <file>...';
  const hasGone = status.changed.some(({ to }) => !to);
  return (
    section(
      'Changes to be committed:',
      isMerging ? [] : [`use "${unstage}" to unstage`],
      status.staged.map((change) => paint('green', text(change))),
    ) +
    section(
      'Unmerged paths:',
      ['use "git add <file>..." to mark resolution'],
      status.unmerged.map(([name, entry]) =>
        paint('red', (BOTH[sidesText(entry)] ?? 'both modified:   ') + path(name)),
      ),
    ) +
    section(
      'Changes not staged for commit:',
      [
        `use "git add${hasGone ? '/rm' : ''} <file>..." to update what will be committed`,
        'use "git restore <file>..." to discard changes in working directory',
      ],
      status.changed.map((change) => paint('red', text(change))),
    ) +
    section(
      'Untracked files:',
      ['use "git add <file>..." to include in what will be committed'],
      status.untracked.map((name) => paint('red', path(name))),
    )
  );
}

const MERGING = {
  open: 'You have unmerged paths.\n  (fix conflicts and run "git commit")\n  (use "git merge --abort" to abort the merge)\n\n',
  fixed:
    'All conflicts fixed but you are still merging.\n  (use "git commit" to conclude merge)\n\n',
};

/** Describes how the branch compares with its upstream. */
export function* upstreamText(repo: Repository, branch: string): Sys<string> {
  const remote = yield* setting(repo.tool, `branch.${branch}.remote`, repo);
  const merge = yield* setting(repo.tool, `branch.${branch}.merge`, repo);
  if (remote === undefined || merge === undefined) return '';
  const name = `${remote}/${merge.replace(/^refs\/heads\//, '')}`;
  const theirs = yield* readRef(repo, `refs/remotes/${name}`);
  const ours = yield* readRef(repo, `refs/heads/${branch}`);
  if (theirs === undefined || ours === undefined) return '';
  const [ahead, behind] = yield* countApart(repo, ours, theirs);
  const commits = (count: number) => `${count} commit${count === 1 ? '' : 's'}`;
  if (ahead + behind === 0) return `Your branch is up to date with '${name}'.\n`;
  if (behind === 0)
    return `Your branch is ahead of '${name}' by ${commits(ahead)}.\n  (use "git push" to publish your local commits)\n`;
  if (ahead === 0)
    return `Your branch is behind '${name}' by ${commits(behind)}, and can be fast-forwarded.\n  (use "git pull" to update your local branch)\n`;
  return (
    `Your branch and '${name}' have diverged,\nand have ${ahead} and ${behind} different commits each, respectively.\n` +
    '  (use "git pull" to merge the remote branch into yours)\n'
  );
}

/** Names a detached HEAD by the ref it was checked out from. */
export function* detachedAt(repo: Repository, head: string): Sys<string> {
  const last = (yield* moves(repo)).findLast(({ why }) => why.startsWith('checkout: '));
  const name = / to (\S+)$/.exec(last?.why ?? '')?.[1] ?? head;
  return last?.after === head && !head.startsWith(name) ? name : head.slice(0, 7);
}

export function* printStatus(repo: Repository): Sys<Status> {
  const { tool } = repo;
  const paint = yield* paintFor();
  const status = yield* statusOf(repo);
  const branch = yield* currentBranch(repo);
  const head = yield* headOf(repo);
  if (branch === undefined)
    yield* tool.print(`${paint('red', 'HEAD detached at ')}${yield* detachedAt(repo, head!)}\n`);
  else yield* tool.print(`On branch ${branch}\n`);
  const upstream = branch === undefined ? '' : yield* upstreamText(repo, branch);
  if (upstream !== '') yield* tool.print(`${upstream}\n`);
  if (head === undefined) yield* tool.print('\nNo commits yet\n\n');
  const isMerging = yield* sys.exists(`${repo.gitDir}/MERGE_HEAD`);
  const { staged, changed, unmerged, untracked } = status;
  if (isMerging) yield* tool.print(unmerged.length > 0 ? MERGING.open : MERGING.fixed);
  const cwd = yield* sys.getcwd();
  const path = (name: string) =>
    relativePath(cwd, `${repo.top}/${name}`) + (name.endsWith('/') ? '/' : '');
  yield* tool.print(sections(status, head !== undefined, isMerging, { path, paint }));
  if (staged.length > 0 || (isMerging && unmerged.length === 0)) return status;
  if (changed.length + unmerged.length > 0)
    yield* tool.print('no changes added to commit (use "git add" and/or "git commit -a")\n');
  else if (untracked.length > 0)
    yield* tool.print(
      'nothing added to commit but untracked files present (use "git add" to track)\n',
    );
  else if (head === undefined)
    yield* tool.print('nothing to commit (create/copy files and use "git add" to track)\n');
  else yield* tool.print('nothing to commit, working tree clean\n');
  return status;
}

/** Short format, `XY path`: one letter for the index and one for the working tree. */
export function* printShort(repo: Repository, withBranch: boolean): Sys<void> {
  const { tool } = repo;
  const paint = yield* paintFor();
  const status = yield* statusOf(repo);
  if (withBranch)
    yield* tool.print(`## ${paint('green', (yield* currentBranch(repo)) ?? 'HEAD (no branch)')}\n`);
  const letter = ({ from, to, old }: Renamed) =>
    old === undefined ? (from ? (to ? 'M' : 'D') : 'A') : 'R';
  const lines = new Map<string, [string, string, string]>();
  for (const change of status.staged)
    lines.set(change.path, [
      letter(change),
      ' ',
      change.old === undefined ? '' : `${change.old} -> `,
    ]);
  for (const change of status.changed)
    lines.set(change.path, [
      lines.get(change.path)?.[0] ?? ' ',
      letter(change),
      lines.get(change.path)?.[2] ?? '',
    ]);
  for (const [path] of status.unmerged) lines.set(path, ['U', 'U', '']);
  for (const [path, [x, y, old]] of [...lines].sort(([a], [b]) => compareText(a, b)))
    yield* tool.print(`${paint('green', x)}${paint('red', y)} ${old}${path}\n`);
  for (const path of status.untracked) yield* tool.print(`${paint('red', '??')} ${path}\n`);
}
