/** The command count of a challenge's solution. */
import { useEffect, useState } from 'react';
import type { Lab } from '../../../labs/index.ts';

/** Built-in challenges aren't played in the learner's browser. A test plays them, and compares these counts. */
export const BUILT_IN_COUNTS: ReadonlyMap<string, number> = new Map([
  ['11-port-taken', 3],
  ['12-restarts-for-ever', 2],
  ['13-another-name', 2],
  ['14-after-the-restart', 1],
  ['15-front-door', 1],
  ['16-one-letter', 1],
  ['17-three-and-three', 1],
  ['18-one-on-each', 2],
  ['19-no-room', 1],
  ['20-secret-word', 2],
  ['21-sick-service', 1],
  ['22-half-an-update', 1],
  ['23-cut-off', 1],
  ['24-dead-leader', 3],
  ['25-lost-majority', 2],
  ['autoscaler', 15],
  ['diverging-replicas', 4],
  ['leaked-key', 2],
  ['quick-rebuild', 2],
  ['shrink-an-image', 1],
]);

/** Undefined while the solution is being played, or if it can't be. */
export function useSolutionCount(lab: Lab, isForeign: boolean): number | undefined {
  const known = isForeign ? undefined : BUILT_IN_COUNTS.get(lab.id);
  const [played, setPlayed] = useState<{ lab: Lab; count: number | undefined }>();
  useEffect(() => {
    if (known !== undefined || lab.steps.every(({ solution }) => solution.length === 0))
      return undefined;
    const abort = new AbortController();
    import('./count.ts')
      .then(async ({ countInWorker }) =>
        setPlayed({ lab, count: await countInWorker(lab, abort.signal) }),
      )
      // The challenge works without the count.
      .catch(() => undefined);
    return () => abort.abort();
  }, [lab, known]);
  return known ?? (played?.lab === lab ? played.count : undefined);
}
