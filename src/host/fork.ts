/**
 * Forks: the copies of a cluster that a what-if compares. Those that are requested together advance in step, and
 * send their frames after each turn.
 */
import { english } from '../lib/base';
import { Canceled, type CopySchedule } from './copy-schedule';
import { MAX_FORK_NODES as MAX_NODES, type ForkRecording, type ForkRequest } from './fork-data';
import { ForkDriver } from './fork-driver';
import { ForkRecorder } from './fork-recorder';
import type { FromCluster } from './messages';
import type { Runner } from './runner';

export class Forks {
  private cancellations = 0;

  constructor(
    private readonly runner: Runner,
    private readonly schedule: CopySchedule,
    private readonly send: (batch: readonly FromCluster[]) => void,
  ) {}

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
    const startUs = copy.loop.now;
    const driver = new ForkDriver(copy, request.actions);
    const recorder = new ForkRecorder(copy, driver);
    const afterTurn = () => {
      if (this.cancellations !== cancellations) throw new Canceled();
      const fork = recorder.news(request.id ?? 0);
      this.send([{ kind: 'copy-progress', elapsedUs: copy.loop.now - startUs, fork }]);
      return copy.loop.now - driver.start;
    };
    try {
      const recording = schedule.inTurns(copy, () => recorder.record(request, startMs), afterTurn);
      return (await recording) ?? 'This what-if was canceled.';
    } finally {
      void schedule.close(copy);
    }
  }
}
