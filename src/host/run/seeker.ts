/** Seeking: restoring a snapshot, replaying the run from there, and branching on new input. */
import { SECOND_US } from '../../lib/base/index.ts';
import { SimulationLoop, type SavedRun } from '../../sim/loop/index.ts';
import { KnownRun, lastCallOf, sized, sizesOf, terminalsOf } from './known-run.ts';
import { RunChecksums } from './run-checksums.ts';
import type { Runner } from './runner.ts';
import type { SeekWay } from '../protocol/cluster-host.ts';
import { TerminalLog } from '../protocol/terminal-log.ts';
import { UpdateMaker } from '../updates/update-maker.ts';

/** A shorter step forward is simulated, which spares the page a redraw of its terminals. */
const MIN_SKIP_US = SECOND_US;

export class Seeker {
  private readonly runner: Runner;
  /** True if the cluster was running when a seek paused it. New input then resumes the cluster. */
  resumesOnInput = false;

  constructor(runner: Runner) {
    this.runner = runner;
  }

  /** Pauses the simulation after a seek, so that the user can inspect the cluster at that time. */
  pause(): void {
    this.resumesOnInput ||= this.runner.pacer.running;
    this.runner.pacer.setPaused(true, performance.now(), this.runner.loop.now);
  }

  savedRun(): SavedRun {
    const { loop, plan, terminals } = this.runner;
    const marks = this.runner.marks.at(loop.now, terminals);
    const { machines: build } = plan;
    return { ...loop.save(), ...(build === undefined ? {} : { machines: build }), marks };
  }

  private wholeRun(): SavedRun {
    const run = this.savedRun();
    return { ...run, until: Math.max(run.until, this.runner.known?.until ?? 0) };
  }

  /** Goes to another time of the current run. Returns whether it started from a snapshot, or from the start. */
  async seek(at: number, way: SeekWay): Promise<boolean> {
    const { loop, history } = this.runner;
    const canSkip = () => (history.latest(loop.save(), at)?.at ?? 0) >= loop.now + MIN_SKIP_US;
    if (at >= loop.now && (way === 'play' || !canSkip())) {
      await this.runner.rush(at, () => false);
      return false;
    }
    await this.leave();
    await this.goTo(this.wholeRun(), at);
    return true;
  }

  /** Keeps the cluster's present for a return. `goTo` must follow. */
  async leave(): Promise<void> {
    const { loop, history, plan, terminals } = this.runner;
    if (plan.skipsSnapshots || !history.isWorthKeeping(loop)) return;
    await this.runner.settle();
    // A return doesn't repeat the latest events, so the page needs them now.
    await this.runner.sendUpdate();
    history.keepLeft(loop, terminals);
  }

  /** Replays from the latest snapshot before the target time, or from the start. */
  async goTo(run: SavedRun, at: number): Promise<void> {
    const newest = this.runner.loop.log.newestId();
    const mark = this.runner.history.restore(run, at);
    this.runner.loop = mark?.loop ?? new SimulationLoop(run.scenario);
    const { loop } = this.runner;
    loop.load({ ...run, inputs: run.inputs.slice(loop.given().length) });
    // Never reuse an input ID: the page still refers to inputs by ID, including those of timelines that were
    // abandoned after a rewind.
    loop.log.numberBeyond(newest);
    this.runner.terminals = mark?.terminals ?? new TerminalLog();
    this.runner.marks = new RunChecksums(run.marks, loop.now, (strayed) =>
      this.runner.send([{ kind: 'strayed', at: strayed }]),
    );
    this.runner.updates = new UpdateMaker(loop, this.runner.fleet, this.runner.plan.topics);
    this.runner.known = new KnownRun(loop, run.until);
    this.runner.lastLoaded = loop.log.newestId();
    this.runner.execs.expire(loop.now, true);
    this.runner.outgoing = [];
    this.runner.flowControl.forget();
    this.runner.send([{ kind: 'rewound', at: loop.now }]);
    this.runner.isSeeking = true;
    await this.runner.form();
    await this.runner.rush(at, () => false);
    this.runner.isSeeking = false;
    loop.lan.traffic.repeat(loop.now);
    this.runner.marks.pass(loop.now, this.runner.terminals);
    const sizes = sizesOf(run, at);
    const terminals = terminalsOf(run).map((terminal) =>
      sized(this.runner.terminals.get(terminal), sizes),
    );
    this.runner.send([{ kind: 'arrived', terminals, lastCall: lastCallOf(run) }]);
  }

  /**
   * Stops replaying the recorded run and discards its remaining inputs. Called when the user enters new input
   * after a rewind.
   */
  branch(): void {
    const run = this.runner.known?.leave(this.savedRun());
    this.runner.known = undefined;
    this.runner.marks.leave(this.runner.loop.now, this.runner.terminals);
    if (run !== undefined) this.runner.send([{ kind: 'way-left', run, at: this.runner.loop.now }]);
    if (this.resumesOnInput)
      this.runner.pacer.setPaused(false, performance.now(), this.runner.loop.now);
    this.resumesOnInput = false;
  }
}
