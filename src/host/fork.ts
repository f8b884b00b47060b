/**
 * One side of a what-if, which compares two copies of a cluster. Runs timed actions in one copy, and records
 * its state at regular intervals.
 */
import { english } from '../lib/base';
import type { ClusterReport } from './cluster-host';
import { withCopy, type Original } from './copy';
import { FRAME_US, type ForkRecording, type ForkRequest } from './fork-data';
import { ForkDriver } from './fork-driver';
import { reportOf } from './node-states';
import { applyPatch, diff } from './patch';

/** The maximum number of nodes that fit in the drawing of a cluster. */
const MAX_NODES = 7;

/**
 * Runs the actions in a copy of the cluster, and returns the recorded states and command results, or an error
 * message.
 */
export async function fork(
  original: Original,
  { actions, from, to }: ForkRequest,
): Promise<ForkRecording | string> {
  const { fleet } = original;
  if (original.loop.nodes.length > MAX_NODES)
    return english`A what-if can show at most ${MAX_NODES} nodes.`;
  const startMs = performance.now();
  return withCopy(original, async (loop, advance) => {
    const driver = new ForkDriver(loop, fleet, advance, actions);
    // Only the requested actions should run in the copy. Drop any inputs that are still scheduled after a
    // rewind, and stop any failure demo.
    loop.log.takeAhead(Infinity);
    loop.giveChaos('demo stop');
    await driver.screens();
    const forkMs = performance.now() - startMs;
    const reports: ClusterReport[] = [];
    const frameTimes = Array.from(
      { length: Math.floor((to - from) / FRAME_US) + 1 },
      (_, i) => from + i * FRAME_US,
    );
    for (const at of [...new Set([...frameTimes, ...actions.map((a) => a.at)])].sort(
      (a, b) => a - b,
    )) {
      await driver.runTo(driver.start + at);
      if (at === from) {
        loop.giveChaos('traffic reset');
        driver.builds.length = 0;
      }
      if (frameTimes.includes(at)) {
        await driver.runTo(loop.edge());
        // Reports share their unchanged records, which are then copied to the page only once.
        const last = reports.at(-1);
        const change = diff(last, reportOf(loop, await driver.screens()));
        reports.push((change ? applyPatch(last, change) : last) as ClusterReport);
      }
      for (const action of actions.filter((each) => each.at === at)) {
        const problem = await driver.play(action);
        if (problem) return problem;
      }
    }
    return { reports, commands: driver.commands, builds: driver.builds, forkMs };
  });
}
