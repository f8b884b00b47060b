/**
 * Forks: the copies of a cluster that a what-if compares. Those that are requested together advance in step, and
 * send their frames after each turn.
 */
import { english } from '../../lib/base/index.ts';
import { SimulationLoop, type SavedRun } from '../../sim/loop/index.ts';
import type { Copy } from './copy.ts';
import { Canceled, type CopySchedule } from './copy-schedule.ts';
import {
  MAX_FORK_NODES as MAX_NODES,
  type ForkRecording,
  type ForkRequest,
} from '../protocol/fork-data.ts';
import { ForkDriver } from './fork-driver.ts';
import { ForkRecorder } from './fork-recorder.ts';
import { ForkTypist } from './fork-typist.ts';
import type { FromCluster } from '../protocol/messages.ts';
import type { Runner } from '../run/runner.ts';

export class Forks {
  private readonly runner: Runner;
  private readonly schedule: CopySchedule;
  private readonly send: (batch: readonly FromCluster[]) => void;
  private cancellations = 0;

  constructor(
    runner: Runner,
    schedule: CopySchedule,
    send: (batch: readonly FromCluster[]) => void,
  ) {
    this.runner = runner;
    this.schedule = schedule;
    this.send = send;
  }

  cancel(): void {
    this.cancellations++;
  }

  /** Resolves to the whole recording, or to an error message. */
  async run(request: ForkRequest): Promise<ForkRecording | string> {
    const { runner, schedule, cancellations } = this;
    if (runner.loop.nodes.length > MAX_NODES)
      return english`A what-if can show at most ${MAX_NODES} nodes.`;
    const startMs = performance.now();
    const copy = await schedule.open();
    const { origin = copy.loop.now, actions, typed = [] } = request;
    let recorder: ForkRecorder | undefined;
    const record = async () => {
      const later = request.origin === undefined ? [] : await this.goBack(copy, origin);
      const driver = new ForkDriver(copy, actions);
      recorder = new ForkRecorder(copy, driver, new ForkTypist(copy, driver, typed, later));
      return recorder.record(request, startMs);
    };
    const afterTurn = () => {
      if (this.cancellations !== cancellations) throw new Canceled();
      const { now } = copy.loop;
      if (!recorder) return now - origin;
      const fork = recorder.news(request.id ?? 0);
      this.send([{ kind: 'copy-progress', elapsedUs: now - origin, fork }]);
      return now - recorder.driver.start;
    };
    try {
      return (await schedule.inTurns(copy, record, afterTurn)) ?? 'This what-if was canceled.';
    } finally {
      void schedule.close(copy);
    }
  }

  /**
   * Replays the run up to `origin` in the copy, from one of the cluster's snapshots. Returns the inputs left out.
   */
  private async goBack(copy: Copy, origin: number): Promise<SavedRun['inputs']> {
    const run = this.runner.loop.save();
    const snapshot = this.runner.history.latest(run, origin - 1);
    copy.restore(snapshot ?? { loop: new SimulationLoop(run.scenario) });
    const { log } = copy.loop;
    log.takeAhead(Infinity);
    log.load(run.inputs.slice(copy.loop.given().length).filter(({ at }) => at < origin));
    await copy.runTo(origin);
    return run.inputs.filter(({ at }) => at >= origin);
  }
}
