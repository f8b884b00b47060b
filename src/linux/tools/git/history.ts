/** Commits and their ancestors. Models git 2.39 `revision.c`, `commit-reach.c`. */
import type { Sys } from '../../kernel/index.ts';
import { readCommit, type Commit } from './objects.ts';
import type { Repository } from './repository.ts';

/** Extracts the Unix time from `Name <mail> seconds zone`. */
export const secondsOf = (person: string): number => Number(/> (\d+)/.exec(person)?.[1] ?? 0);

/** Collects a commit and all its ancestors. */
export function* ancestors(repo: Repository, id: string): Sys<Map<string, Commit>> {
  const seen = new Map<string, Commit>();
  const open = [id];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (seen.has(next)) continue;
    const commit = yield* readCommit(repo, next);
    seen.set(next, commit);
    open.push(...commit.parents);
  }
  return seen;
}

/** Counts the commits unique to each side (ahead and behind). */
export function* countApart(repo: Repository, a: string, b: string): Sys<[number, number]> {
  if (a === b) return [0, 0];
  const left = yield* ancestors(repo, a);
  const right = yield* ancestors(repo, b);
  const alone = (own: ReadonlyMap<string, unknown>, other: ReadonlyMap<string, unknown>) =>
    [...own.keys()].filter((id) => !other.has(id)).length;
  return [alone(left, right), alone(right, left)];
}

/** Finds the newest common ancestor that is not an ancestor of another common ancestor. */
export function* mergeBase(repo: Repository, a: string, b: string): Sys<string | undefined> {
  const left = yield* ancestors(repo, a);
  const right = yield* ancestors(repo, b);
  const common = new Map([...left].filter(([id]) => right.has(id)));
  const older = new Set([...common.values()].flatMap(({ parents }) => parents));
  const best = [...common.values()].filter(({ id }) => !older.has(id));
  best.sort((x, y) => secondsOf(y.committer) - secondsOf(x.committer));
  return best[0]?.id;
}

/** Lists commits newest first. With `isTopological`, no commit comes before any of its descendants. */
export function* listCommits(
  repo: Repository,
  starts: readonly string[],
  hidden: readonly string[],
  isTopological: boolean,
): Sys<Commit[]> {
  const without = new Set<string>();
  for (const id of hidden)
    for (const each of (yield* ancestors(repo, id)).keys()) without.add(each);
  const all = new Map<string, Commit>();
  for (const id of starts)
    for (const [each, commit] of yield* ancestors(repo, id)) all.set(each, commit);
  for (const id of without) all.delete(id);
  const children = new Map<string, number>();
  for (const { parents } of all.values())
    for (const parent of parents) children.set(parent, (children.get(parent) ?? 0) + 1);
  const open = starts.filter((id) => all.has(id) && (!isTopological || !children.get(id)));
  const listed: Commit[] = [];
  const seen = new Set(open);
  while (open.length > 0) {
    let at = 0;
    const dateOf = (i: number) => secondsOf(all.get(open[i]!)!.committer);
    // In topological order (`git log --graph`), keep each branch's commits together instead of mixing them by
    // date.
    if (isTopological) at = newest(open, dateOf, true);
    else at = newest(open, dateOf, false);
    const commit = all.get(open.splice(at, 1)[0]!)!;
    listed.push(commit);
    for (const parent of commit.parents) {
      const left = (children.get(parent) ?? 1) - 1;
      children.set(parent, left);
      if (!all.has(parent) || seen.has(parent) || (isTopological && left > 0)) continue;
      seen.add(parent);
      open.push(parent);
    }
  }
  return listed;
}

function newest(open: readonly string[], dateOf: (i: number) => number, isLast: boolean): number {
  if (isLast) return open.length - 1;
  let at = 0;
  for (let i = 1; i < open.length; i++) if (dateOf(i) > dateOf(at)) at = i;
  return at;
}
