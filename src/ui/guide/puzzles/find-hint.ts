/** The search for a hint, in a worker that starts on first use. */
import { wrap } from 'comlink';
import type { hint, Hint, Puzzle } from '../../../sim/experiments/puzzles/index.ts';

function start() {
  const worker = new Worker(new URL('../../../../workers/hints.ts', import.meta.url), {
    type: 'module',
  });
  const failure = new Promise<never>((_, reject) => worker.addEventListener('error', reject));
  // The next request tries the download again.
  failure.catch(() => (searcher = undefined));
  return { search: wrap<typeof hint>(worker), failure };
}

let searcher: ReturnType<typeof start> | undefined;

/** Rejects if the worker can't be loaded. */
export function findHint(puzzle: Puzzle, moves: string): Promise<Hint | undefined> {
  const { search, failure } = (searcher ??= start());
  return Promise.race([search(puzzle, moves), failure]);
}
