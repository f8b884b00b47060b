/**
 * git stash: changes set aside as commits. Models git 2.39 `builtin/stash.c`; untracked files are left in
 * place.
 */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';
import { filesOf } from './committing.ts';
import { readIndex, stagedAs, writeIndex } from './index-file.ts';
import { mergeFiles } from './merging.ts';
import { readCommit, writeCommit, writeTree } from './objects.ts';
import { personNow } from './people.ts';
import {
  currentBranch,
  error,
  fatal,
  headOf,
  openRepository,
  writeRef,
  type Repository,
} from './repository.ts';
import { headFiles, printStatus } from './status.ts';
import { changesOf, filesNow, replaceFiles, store } from './work-tree.ts';

const LIST = 'logs/refs/stash';

/** Reads the stash list: one `id title` line per stash, newest first. */
function* readList(repo: Repository): Sys<string[]> {
  const text = yield* sys.attempt(sys.readText(`${repo.gitDir}/${LIST}`));
  return text instanceof SysError ? [] : text.split('\n').filter((line) => line !== '');
}

export function* runStash(tool: Context, args: readonly string[]): Sys<number> {
  const repo = yield* openRepository(tool);
  const [command = 'push', which = '0'] = args;
  const list = yield* readList(repo);
  if (command === 'list') {
    for (const [i, line] of list.entries()) yield* tool.print(`stash@{${i}}: ${line.slice(41)}\n`);
    return 0;
  }
  if (command === 'clear') {
    yield* writeRef(repo, LIST, '');
    return 0;
  }
  if (/^(pop|apply|drop)$/.test(command)) {
    const number = Number(/\d+/.exec(which)?.[0] ?? 0);
    const id = list[number]?.slice(0, 40);
    if (id === undefined) {
      const why = `stash@{${number}} is not a valid reference`;
      return yield* error(tool, list.length === 0 ? 'No stash entries found.' : why);
    }
    if (command !== 'drop' && !(yield* unstash(repo, id))) return 1;
    if (command === 'apply') return 0;
    yield* writeRef(repo, LIST, list.filter((_, i) => i !== number).join('\n'));
    yield* tool.print(`Dropped refs/stash@{${number}} (${id})\n`);
    return 0;
  }
  if (!/^(push|save|-m)$/.test(command)) return yield* tool.notSimulated(`stash ${command}`);
  const at = args.indexOf('-m');
  return yield* putAside(repo, list, at < 0 ? undefined : args[at + 1]);
}

function* putAside(repo: Repository, list: readonly string[], said?: string): Sys<number> {
  const { tool } = repo;
  const head = yield* headOf(repo);
  if (head === undefined) return yield* fatal(tool, 'You do not have the initial commit yet', 1);
  const index = yield* readIndex(repo);
  const base = yield* headFiles(repo);
  const now = yield* filesNow(repo, index);
  if (changesOf(base, index).length + changesOf(index, now).length === 0) {
    yield* tool.print('No local changes to save\n');
    return 0;
  }
  for (const file of now.keys()) yield* store(repo, file, index.get(file));
  const subject = (yield* readCommit(repo, head)).message.split('\n')[0]!;
  const branch = (yield* currentBranch(repo)) ?? '(no branch)';
  const title =
    said === undefined
      ? `WIP on ${branch}: ${head.slice(0, 7)} ${subject}`
      : `On ${branch}: ${said}`;
  const author = yield* personNow(repo, 'AUTHOR');
  const tree = yield* writeTree(repo, now);
  const commit = { tree, parents: [head], author, committer: author, message: `${title}\n` };
  const id = yield* writeCommit(repo, commit);
  yield* writeRef(repo, LIST, [`${id} ${title}`, ...list].join('\n'));
  const all = new Map([...base, ...now]);
  yield* writeIndex(repo, yield* replaceFiles(repo, new Map(), all, base));
  yield* tool.print(`Saved working directory and index state ${title}\n`);
  return 0;
}

function* unstash(repo: Repository, id: string): Sys<boolean> {
  const { parents } = yield* readCommit(repo, id);
  const base = yield* filesOf(repo, parents[0]!);
  const ours = yield* headFiles(repo);
  const sides = [base, ours, yield* filesOf(repo, id)] as const;
  const { files, told, conflicts } = yield* mergeFiles(repo, sides, [
    'Updated upstream',
    'Stashed changes',
  ]);
  if (conflicts.size > 0) yield* repo.tool.print(`${told.join('\n')}\n`);
  const index = yield* readIndex(repo);
  yield* replaceFiles(repo, index, ours, files);
  for (const [path, entry] of files) if (!ours.has(path)) index.set(path, stagedAs(entry));
  yield* writeIndex(repo, index);
  yield* printStatus(repo);
  return conflicts.size === 0;
}
