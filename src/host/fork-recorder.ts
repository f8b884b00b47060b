/** The recording of one side of a what-if: its timed actions are played, and its state is sampled at regular intervals. */
import type { SimulationLoop } from '../sim/loop';
import type { ClusterReport } from './cluster-host';
import { FRAME_US, type ForkNews, type ForkRecording, type ForkRequest } from './fork-data';
import type { ForkDriver } from './fork-driver';
import { reportOf } from './node-states';
import { applyPatch, diff, type Patch } from './patch';

export class ForkRecorder {
  private readonly reports: ClusterReport[] = [];
  private readonly unsent: (Patch | undefined)[] = [];

  constructor(
    private readonly loop: SimulationLoop,
    private readonly driver: ForkDriver,
  ) {}

  /** The frames since the last call. The commands are copied, because those still running will change. */
  news(id: number): ForkNews {
    const { commands, builds } = this.driver;
    return {
      id,
      changes: this.unsent.splice(0),
      commands: commands.map((command) => ({ ...command })),
      builds: [...builds],
    };
  }

  /** Resolves to an error message if an action can't be played. Copying the cluster started at `startMs`. */
  async record(
    { actions, from, to }: ForkRequest,
    startMs: number,
  ): Promise<ForkRecording | string> {
    const { loop, driver, reports } = this;
    // Only the requested actions should run in the copy. Drop any inputs that are still scheduled after a
    // rewind, and stop any failure demo.
    loop.log.takeAhead(Infinity);
    loop.giveChaos('demo stop');
    await driver.screens();
    const forkMs = performance.now() - startMs;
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
        this.unsent.push(change);
      }
      for (const action of actions.filter((each) => each.at === at)) {
        const problem = await driver.play(action);
        if (problem) return problem;
      }
    }
    return { reports, commands: driver.commands, builds: driver.builds, forkMs };
  }
}
