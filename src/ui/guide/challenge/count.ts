/** The number of commands in a challenge's solution, counted by playing it. */
import type { CommandTrace } from '../../../api/index.ts';
import { solutionOf, type Lab } from '../../../labs/index.ts';
import { verifyLab, type LabCluster } from '../../../labs/writing.ts';
import { commandFacts, countChanges } from '../../../model/index.ts';
import { readRun } from '../../state/run/read-run.ts';
import { PageMachines } from '../lab-editor/page-machines.ts';

/** Undefined if the solution doesn't solve the challenge. */
export async function countSolution(
  lab: Lab,
  cluster: LabCluster,
  traces: () => readonly CommandTrace[],
): Promise<number | undefined> {
  const start = traces().at(-1)?.id ?? 0;
  for await (const { failures } of verifyLab(lab, cluster))
    if (failures.length > 0) return undefined;
  const typed = traces()
    .map(commandFacts)
    .filter(({ id, isTyped }) => id > start && isTyped);
  return countChanges(typed) + solutionOf(lab).filter(({ kind }) => kind === 'chaos').length;
}

/** Plays the solution on a separate cluster. */
export async function countInWorker(lab: Lab, signal: AbortSignal): Promise<number | undefined> {
  const run = lab.run === undefined ? undefined : readRun(lab.run);
  if (typeof run === 'string' || signal.aborted) return undefined;
  const cluster = new PageMachines(lab);
  const stop = () => void cluster.stop().catch(() => undefined);
  signal.addEventListener('abort', stop);
  try {
    await cluster.start(run?.run);
    return await countSolution(lab, cluster, () => cluster.traces);
  } finally {
    signal.removeEventListener('abort', stop);
    stop();
  }
}
