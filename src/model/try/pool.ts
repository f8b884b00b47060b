/** A pool with one worker for each cluster. In Node.js, call `installWorkers` first. */
import { createHost } from '../../host/create.ts';
import { scenarioWith } from '../../sim/loop/scenario.ts';
import type { StackPlan } from '../stack/plan.ts';
import type { Pool } from './report.ts';

const MIB = 2 ** 20;

/** The number of workers that fit into `memoryBytes`. Each holds a whole cluster and its snapshots. */
export function workersFor(
  { cluster, services }: StackPlan,
  cores: number,
  memoryBytes: number,
): number {
  const tasks = services.reduce(
    (sum, { spec }) =>
      sum + (spec.Mode.Global ? cluster.nodes : (spec.Mode.Replicated?.Replicas ?? 1)),
    0,
  );
  const workerBytes = (220 + 15 * cluster.nodes + 4 * tasks) * MIB;
  return Math.max(1, Math.min(cores, Math.floor(memoryBytes / workerBytes)));
}

export const workerPool = (size: number, kind: 'pool' | 'inline' = 'pool'): Pool => ({
  size,
  async open(scenario) {
    const options = { paused: true, workers: 1, skipsSnapshots: true, skipsTraceHash: true };
    const host = createHost(kind, { ...scenarioWith(scenario), ...options });
    // A worker that has ended never answers the step in progress.
    let interrupt: ((error: Error) => void) | undefined;
    let ending: Error | undefined;
    const end = (message: string) => {
      ending = new Error(message);
      interrupt?.(ending);
      host.kill();
    };
    host.onFailure(end);
    await host.start();
    const sandbox = await host.sandbox();
    return {
      step: (step) =>
        new Promise((resolve, reject) => {
          interrupt = reject;
          if (ending) reject(ending);
          else sandbox.step(step).then(resolve, reject);
        }),
      // untranslated: an internal error
      close: () => Promise.resolve(end('the cluster was closed')),
    };
  },
});
