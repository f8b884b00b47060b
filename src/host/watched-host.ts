/** A cluster that reports which simulator code and npm package archives its nodes load. */
import { scenarioWith, type Scenario } from '../sim/loop/index.ts';
import { MessageHost } from './client/message-host.ts';
import type { Ask } from './sources/questions.ts';
import type { SimulatedHost } from './protocol/sim-host.ts';
import { connectWorker } from './connections/worker-connection.ts';

/**
 * Creates a factory for clusters that report each load to `onRequest`, which also answers their other requests.
 * Each cluster starts paused, and runs in one worker.
 */
export const createWatchedHost =
  (onRequest: Ask) =>
  (change: Partial<Scenario>): SimulatedHost => {
    const scenario = scenarioWith(change);
    const host = new MessageHost(
      { scenario, speed: 1, paused: true, workers: 1, reportsLoads: true },
      connectWorker(
        () => new Worker(new URL('../../workers/cluster.ts', import.meta.url), { type: 'module' }),
      ),
    );
    host.fetchOutside = onRequest;
    return host;
  };
