/** The page's replays. Any submission without a result is due, so grading resumes when the page opens again. */
import { create } from 'zustand';
import { scoreOf, type Accepted, type GradeOptions } from '../../../labs/class/index.ts';
import { replayInto } from '../../../labs/gradebook/index.ts';
import { keptSubmission } from './book-db.ts';
import { book, refresh } from './book-store.ts';

/** `overtime` counts the submissions that reached the time limit, and are being replayed again without one. */
export const useReplays = create(() => ({ done: 0, total: 0, overtime: 0 }));

export const useIsReplaying = (): boolean => useReplays(({ total }) => total > 0);

const MAX_WORKERS = 4;

/** Batches are graded one after another, so that their workers don't add up. */
let queue = Promise.resolve();
/** Replays without a limit have their own queue, so that a run that never ends blocks no later drop. */
let overtimeQueue = Promise.resolve();
let stop = new AbortController();
const queued = new Set<string>();

/** Ends all replays. Their steps stay ungraded. */
export function stopReplays(): void {
  stop.abort();
  stop = new AbortController();
  queued.clear();
  useReplays.setState({ done: 0, total: 0, overtime: 0 });
}

export const replayPending = (): Promise<unknown> =>
  Promise.all(book.assignments().map(({ id }) => replay(id, book.pending(id))));

/** Queues the submissions. Resolves to false if this browser lacks one of them. */
export async function replay(
  of: string,
  checksums: ReadonlySet<string>,
  usesToday = false,
): Promise<boolean> {
  if (checksums.size === 0) return true;
  const kept = await Promise.all([...checksums].map(keptSubmission));
  const rules = book.rulesOf(of);
  const { signal } = stop;
  const files = kept.flatMap((file) =>
    file && !queued.has(rules + file.submission.checksum) ? file : [],
  );
  for (const { submission } of files) queued.add(rules + submission.checksum);
  useReplays.setState(({ total }) => ({ total: total + files.length }));
  let left = files.length;
  const onResult: GradeOptions['onResult'] = (result) => {
    if ('cells' in result && result.isOutOfTime && scoreOf(result.cells) === undefined)
      replayToEnd(of, result.source, usesToday);
    left--;
    advance(1);
  };
  const workers = Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 2);
  queue = queue.then(async () => {
    await replayInto(book, of, files, { workers, usesToday, signal, onResult });
    if (signal.aborted) return;
    for (const { submission } of files) queued.delete(rules + submission.checksum);
    // A removed assignment yields no results.
    if (left > 0) advance(left);
  });
  return !kept.includes(undefined);
}

function advance(count: number): void {
  const { done, total } = useReplays.getState();
  if (done + count < total) return useReplays.setState({ done: done + count });
  refresh();
  useReplays.setState({ done: 0, total: 0 });
}

function replayToEnd(of: string, file: Accepted, usesToday: boolean): void {
  const { signal } = stop;
  useReplays.setState(({ overtime }) => ({ overtime: overtime + 1 }));
  overtimeQueue = overtimeQueue.then(async () => {
    await replayInto(book, of, [file], {
      workers: 1,
      limitSeconds: Infinity,
      usesToday,
      signal,
      onResult: refresh,
    });
    if (!signal.aborted) useReplays.setState(({ overtime }) => ({ overtime: overtime - 1 }));
  });
}
