/**
 * Forks: the copies of a cluster that a what-if compares. Those that are requested together take turns on the
 * fleet, and send their frames after each turn.
 */
import { deepClone, english } from '../lib/base';
import { advanceCopy, type Advance } from './copy';
import type { ForkRecording, ForkRequest } from './fork-data';
import { ForkDriver } from './fork-driver';
import { ForkRecorder } from './fork-recorder';
import { ForkTurns } from './fork-turns';
import type { FromCluster } from './messages';
import type { Runner } from './runner';

/** The maximum number of nodes that fit in the drawing of a cluster. */
const MAX_NODES = 7;
/** The wall time of one turn on the fleet. */
const TURN_MS = 50;
/** The fleet's number for the first fork, far below those of background copies. */
const FIRST_MARK = -1_000_000_000;

class Canceled extends Error {}

export class Forks {
  private readonly turns: ForkTurns;
  private nextMark = FIRST_MARK;
  private cancellations = 0;

  constructor(
    private readonly runner: Runner,
    private readonly send: (batch: readonly FromCluster[]) => void,
  ) {
    this.turns = new ForkTurns(runner);
  }

  cancel(): void {
    this.cancellations++;
  }

  /** Resolves to the whole recording, or to an error message. */
  async run(request: ForkRequest): Promise<ForkRecording | string> {
    const { runner, cancellations } = this;
    let endTurn = await this.turns.take(-Infinity);
    if (runner.loop.nodes.length > MAX_NODES) {
      endTurn();
      return english`A what-if can show at most ${MAX_NODES} nodes.`;
    }
    const { fleet } = runner;
    const [mark, startUs] = [this.nextMark--, runner.loop.now];
    let turnMs = performance.now();
    const loop = deepClone(runner.loop);
    const advance: Advance = async (limit) => {
      if (performance.now() - turnMs >= TURN_MS) {
        const fork = recorder.news(request.id ?? 0);
        this.send([{ kind: 'copy-progress', elapsedUs: loop.now - startUs, fork }]);
        fleet.swap(mark);
        const next = this.turns.take(loop.now - driver.start);
        endTurn();
        endTurn = await next;
        fleet.swap(mark);
        turnMs = performance.now();
        // Loading a run may replace the fleet.
        if (runner.stopped || runner.fleet !== fleet || this.cancellations !== cancellations)
          throw new Canceled();
      }
      return advanceCopy(loop, fleet, limit);
    };
    const driver = new ForkDriver(loop, fleet, advance, request.actions);
    const recorder = new ForkRecorder(loop, driver);
    fleet.keep(mark);
    fleet.swap(mark);
    try {
      return await recorder.record(request, turnMs);
    } catch (error) {
      if (error instanceof Canceled) return 'This what-if was canceled.';
      throw error;
    } finally {
      fleet.swap(mark);
      fleet.forget(mark);
      endTurn();
    }
  }
}
