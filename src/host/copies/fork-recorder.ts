/**
 * The recording of one side of a what-if: its timed actions are played, and its state is sampled
 * at regular intervals.
 */
import type { LookAnswer } from '../../api/index.ts';
import { english } from '../../lib/base/index.ts';
import type { ClusterReport } from '../protocol/cluster-host.ts';
import type { Copy } from './copy.ts';
import {
  FRAME_US,
  type ForkNews,
  type ForkRecording,
  type ForkRequest,
} from '../protocol/fork-data.ts';
import type { ForkDriver } from './fork-driver.ts';
import type { ForkTypist } from './fork-typist.ts';
import { missingPackIn } from '../packs/missing-pack.ts';
import { reportOf } from '../updates/node-states.ts';
import { applyPatch, diff, type Patch } from '../protocol/patch.ts';

export class ForkRecorder {
  private readonly copy: Copy;
  readonly driver: ForkDriver;
  private readonly typist: ForkTypist;
  private readonly reports: ClusterReport[] = [];
  private readonly looks: LookAnswer[] = [];
  private readonly unsent: (Patch | undefined)[] = [];

  constructor(copy: Copy, driver: ForkDriver, typist: ForkTypist) {
    this.copy = copy;
    this.driver = driver;
    this.typist = typist;
  }

  /** The frames since the last call. */
  news(id: number): ForkNews {
    return { id, changes: this.unsent.splice(0), ...this.events() };
  }

  private events() {
    const { commands, start } = this.driver;
    const builds = this.copy.builds.map((event) => ({ ...event, at: event.at - start }));
    return { commands: [...commands], builds, looks: [...this.looks] };
  }

  /** Resolves to an error message if an action can't be played. Copying the cluster started at `startMs`. */
  async record(
    { actions, from, to, look }: ForkRequest,
    startMs: number,
  ): Promise<ForkRecording | string> {
    const { copy, driver, reports } = this;
    const { loop } = copy;
    const lastId = loop.log.newestId();
    // Only the requested actions should run in the copy.
    loop.giveChaos('demo stop');
    await copy.screens();
    const forkMs = performance.now() - startMs;
    const frameTimes = Array.from(
      { length: Math.floor((to - from) / FRAME_US) + 1 },
      (_, i) => from + i * FRAME_US,
    );
    for (const at of [...new Set([...frameTimes, ...actions.map((a) => a.at)])].sort(
      (a, b) => a - b,
    )) {
      await copy.runTo(driver.start + at);
      const missingPack = missingPackIn(loop.inputs(), lastId)?.pack;
      if (missingPack)
        return english`The pack ${missingPack} couldn’t be downloaded. See “Missing packs” in the manual.`;
      if (at === from) {
        loop.giveChaos('traffic reset');
        copy.builds.length = 0;
      }
      if (frameTimes.includes(at)) {
        await copy.runTo(loop.edge());
        if (look) this.looks.push(await copy.look(look.node, look.path));
        // Reports share their unchanged records, which are then copied to the page only once.
        const last = reports.at(-1);
        const change = diff(last, reportOf(loop, await copy.screens()));
        reports.push((change ? applyPatch(last, change) : last) as ClusterReport);
        this.unsent.push(change);
      }
      for (const action of actions.filter((each) => each.at === at)) {
        const problem = await driver.play(action);
        if (problem) return problem;
      }
      if (at >= from) await this.typist.goOn();
    }
    return { reports, ...this.events(), forkMs };
  }
}
