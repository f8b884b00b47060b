/**
 * The runner, which keeps a cluster in step with the wall clock and streams its output to the page. It sleeps
 * until the next event is due.
 *
 * Nodes run in windows, which are short spans of virtual time. External input is queued until the current
 * window ends. It is then stamped with the cluster's current time, logged, and processed immediately, even
 * while paused.
 */
import { withStack } from '../../lib/base/index.ts';
import {
  SimulationLoop,
  type ChaosAnswer,
  type Exported,
  type Plan,
} from '../../sim/loop/index.ts';
import { Execs } from './execs.ts';
import { needsOneThread, type Eventually, type Fleet } from '../fleet/fleet.ts';
import { FlowControl } from '../updates/flow-control.ts';
import { History } from './history.ts';
import type { KnownRun } from './known-run.ts';
import type { ClusterPlan, FromCluster } from '../protocol/messages.ts';
import { Pacer } from './pacer.ts';
import { RunChecksums } from './run-checksums.ts';
import { TaskTurn } from '../platform/task-turn.ts';
import { TerminalLog } from '../protocol/terminal-log.ts';
import type { UpdateGate } from '../updates/update-gate.ts';
import { UpdateMaker } from '../updates/update-maker.ts';

/** Wall time after which the simulation yields to the event loop, so that pending messages are handled. */
const SLICE_MS = 10;
/** The same while input is waiting. */
const HURRIED_SLICE_MS = 2;
/**
 * The number of nodes per window on one thread. A window can't be interrupted, so a keystroke would otherwise wait
 * while hundreds of containers start.
 */
const WINDOW_NODES = 4;
/**
 * Wall time between yields to the event loop while a swarm is being formed. It can be long, because the only
 * message to handle then is a request to cancel.
 */
const FORMING_SLICE_MS = 200;
/** Maximum duration of a host timer; setTimeout can't handle Infinity. */
const MAX_REST_MS = 60_000;
/** Wall time between two reports of a seek's progress. */
const PROGRESS_MS = 300;
/** The limit on the work of `stepUntil`, for a large or busy cluster. */
const MAX_STEP_INSTANTS = 20_000;

/** An operation to run between two simulation windows, while no node is running. */
type Operation = () => Eventually<void>;

export class Runner {
  private readonly gate: UpdateGate;
  plan!: ClusterPlan;
  fleet!: Fleet;
  pacer!: Pacer;
  history!: History;
  readonly flowControl = new FlowControl();
  readonly execs = new Execs();
  readonly chaosWaiting = new Map<number, (answer: ChaosAnswer) => void>();
  readonly turn = new TaskTurn();
  wake: (() => void) | undefined;
  stopped = false;

  // Seeking to another time replaces the following fields (seeker.ts).
  loop!: SimulationLoop;
  updates!: UpdateMaker;
  terminals = new TerminalLog();
  marks = new RunChecksums();
  outgoing: FromCluster[] = [];
  /** The recorded future of the run. Set after seeking back, until the run catches up with it or branches. */
  known: KnownRun | undefined;
  /** True during a seek. The page gets only its progress until the cluster reaches the target time. */
  isSeeking = false;
  /**
   * ID of the newest input of a loaded or rewound run. `edit` requests caused by inputs up to this one are
   * replays, so they are not sent to the page again.
   */
  lastLoaded = 0;

  private operations: Operation[] = [];

  constructor(gate: UpdateGate) {
    this.gate = gate;
  }

  send(batch: readonly FromCluster[]): void {
    this.gate.pass(batch);
  }

  /** Whether the cluster waits for the page to draw. Waiting doesn't affect the run. */
  private get isHeld(): boolean {
    return this.flowControl.isFull || this.gate.isFull;
  }

  prepare(plan: ClusterPlan, fleet: Fleet): void {
    this.plan = plan;
    this.gate.isOn = plan.awaitsDrawing === true;
    this.use(fleet);
    this.loop = new SimulationLoop(plan.scenario);
    this.updates = new UpdateMaker(this.loop, fleet, plan.topics);
    this.pacer = new Pacer(performance.now(), plan.speed, plan.paused);
  }

  use(fleet: Fleet): void {
    this.fleet = fleet;
    this.history = new History(fleet);
  }

  /** Starts the nodes and the clock. */
  async begin(): Promise<void> {
    // The time spent booting doesn't count toward the next snapshot, since a seek can always replay from the
    // start of the run.
    await this.form();
    await this.runWindows(0, Infinity);
    // If the page opened a terminal during boot, show its prompt before sending the first update of the
    // nodes' state.
    await this.performAll();
    this.flush();
    this.pacer.anchor(performance.now(), this.loop.now);
    await this.sendUpdate();
    void this.runLoop();
  }

  /** Forms the scenario's swarm, if it has one, at full speed. Inputs wait until the swarm is ready. */
  async form(): Promise<void> {
    const isFormed = () => !this.loop.forming();
    while (!this.stopped && !isFormed()) {
      await this.runWindows(Infinity, performance.now() + FORMING_SLICE_MS, isFormed);
      if (this.updateWait() <= 0) await this.sendUpdate();
      await this.turn.yield();
    }
  }

  stop(): void {
    this.stopped = true;
    this.wake?.();
    this.turn.close();
    this.fleet?.stop();
  }

  /** Goes on after waiting for the page, without making up the time. */
  resume(): void {
    this.pacer.anchor(performance.now(), this.loop.now);
    this.wake?.();
  }

  /** Runs an operation between two simulation windows, then processes the inputs that it produced. */
  perform(operation: Operation): Promise<void> {
    return new Promise((resolve) => {
      this.operations.push(async () => {
        await operation();
        resolve();
      });
      this.wake?.();
    });
  }

  /** Runs a job while no node is running. The clock doesn't catch up on the wall time that the job took. */
  async aside<T>(job: () => Promise<T>): Promise<T> {
    let answer: T | undefined;
    await this.perform(async () => {
      answer = await job();
      this.pacer.anchor(performance.now(), this.loop.now);
    });
    return answer!;
  }

  async runLoop(): Promise<void> {
    try {
      while (!this.stopped) {
        const caughtUp = await this.catchUp();
        // Accept input between a full slice and an update, so that a keystroke never waits for both.
        if (!caughtUp && this.operations.length === 0 && this.updateWait() <= 0)
          await this.turn.yield();
        if (this.stopped) return;
        await this.performAll();
        this.execs.expire(this.loop.now);
        this.flush();
        this.considerSnapshot();
        if (this.updateWait() <= 0) await this.sendUpdate();
        if (caughtUp) await this.rest();
        else await this.turn.yield();
      }
    } catch (error) {
      this.fail(error);
    }
  }

  /**
   * Advances to the virtual time that matches wall time; returns false if that takes longer than one slice.
   */
  private async catchUp(): Promise<boolean> {
    const { pacer, loop } = this;
    if (!pacer.running) return true;
    const nowMs = performance.now();
    const target = pacer.target(nowMs, loop.now);
    const { version } = loop.lan.network;
    const stops = () => this.isHeld || loop.lan.network.version !== version;
    const sliceMs = this.operations.length > 0 ? HURRIED_SLICE_MS : SLICE_MS;
    const reached = this.isHeld || (await this.advance(target, nowMs + sliceMs, stops));
    if (!this.isHeld) return reached && target !== Infinity;
    // Don't try to make up the wall time that passed while the simulation waited for the page.
    pacer.anchor(performance.now(), loop.now);
    return true;
  }

  private considerSnapshot(): void {
    if (!this.plan.skipsSnapshots) this.history.consider(this.loop, this.terminals, this.isSeeking);
  }

  private async performAll(): Promise<void> {
    while (this.operations.length > 0) {
      const operations = this.operations;
      this.operations = [];
      for (const operation of operations) await operation();
      await this.settle();
    }
  }

  /** Applies the inputs that are due, and finishes an instant that has begun. */
  async settle(): Promise<void> {
    await this.advance(this.loop.edge(), Infinity);
  }

  /** Runs at full speed until a time is reached or a condition holds. */
  async rush(until: number, done: () => boolean): Promise<void> {
    const { reportsAtStops } = this.plan;
    await this.settle();
    let reportedMs = performance.now();
    while (!this.stopped && !done()) {
      let isHeld = false;
      const ends = () => done() || (isHeld = this.isHeld);
      const reached = await this.advance(until, performance.now() + SLICE_MS, ends);
      // Take snapshots while a saved run replays. Otherwise, each rewind would replay the run from the start.
      if (this.known) this.considerSnapshot();
      if (!reportsAtStops || this.flowControl.isFull) this.flush();
      if (!reportsAtStops && this.updateWait() <= 0) await this.sendUpdate();
      if (reached && !isHeld) break;
      if (this.isSeeking && performance.now() - reportedMs >= PROGRESS_MS) {
        reportedMs = performance.now();
        this.send([{ kind: 'seek-progress', at: this.loop.now }]);
      }
      await (this.isHeld ? this.woken() : this.turn.yield());
    }
    this.pacer.anchor(performance.now(), this.loop.now);
    if (!reportsAtStops || this.stopped) return;
    this.flush();
    await this.sendUpdate();
  }

  /** Runs one instant at a time, so that a message that makes the condition hold is still in flight. */
  async stepUntil(done: () => boolean, limitUs: number): Promise<void> {
    const { loop } = this;
    const until = loop.now + limitUs;
    for (let i = 0; i < MAX_STEP_INSTANTS && loop.now < until && !done(); i++)
      await this.advance(Math.min(until, Math.max(loop.now, loop.nextEventAt()) + 1), Infinity);
    await this.sendUpdate();
  }

  /**
   * Runs one simulation window after another; returns true once all events before `limit` have run or `done`
   * returns true.
   */
  private async advance(limit: number, deadlineMs: number, done?: () => boolean): Promise<boolean> {
    const startedMs = performance.now();
    const reached = await this.runWindows(limit, deadlineMs, done);
    this.history.spend(performance.now() - startedMs);
    return reached;
  }

  private async runWindows(limit: number, deadlineMs: number, done?: () => boolean) {
    const isLive = this.pacer.running && needsOneThread(this.loop.scenario);
    while (!this.stopped) {
      const plan = this.loop.plan(limit, isLive ? WINDOW_NODES : Infinity);
      if (!plan) return true;
      const pending = this.carryOut(plan);
      if (pending) await pending;
      if (done?.()) return true;
      if (performance.now() >= deadlineMs) return false;
    }
    return true;
  }

  carryOut(plan: Plan): Promise<void> | undefined {
    if (plan.add) this.fleet.add(plan.add.index, plan.add.config);
    const results = plan.work.length === 0 ? [] : this.fleet.run(plan.work);
    if (results instanceof Promise || plan.remove !== undefined) {
      return this.carryOutLate(plan, results);
    }
    this.loop.commit(plan, results);
    this.route();
    return undefined;
  }

  private async carryOutLate(plan: Plan, pending: ReturnType<Fleet['run']>): Promise<void> {
    const results = await pending;
    if (plan.remove !== undefined) {
      this.loop.keepDigest(await this.fleet.remove(plan.remove));
    }
    this.loop.commit(plan, results);
    this.route();
  }

  private route(): void {
    for (const exported of this.loop.takeExported()) this.routeOne(exported);
    for (const answer of this.loop.takeAnswers()) {
      this.chaosWaiting.get(answer.id)?.(answer);
      this.chaosWaiting.delete(answer.id);
    }
  }

  private routeOne({ at, node, output }: Exported): void {
    switch (output.kind) {
      case 'exec-output':
      case 'exec-exit':
        this.execs.take(at, output);
        return;
      case 'xray':
        this.updates.addXray({ at, node, cause: output.cause, record: output.record });
        return;
      case 'terminal':
        this.marks.pass(at, this.terminals);
        this.terminals.print(at, output.terminal, output.data);
        if (this.isSeeking) return;
        this.flowControl.give(output.terminal, output.data.length);
        this.outgoing.push(output);
        return;
      case 'edit':
        if (!this.isSeeking && output.cause > this.lastLoaded) this.outgoing.push(output);
        return;
      case 'terminal-closed':
        this.terminals.close(output.terminal);
        if (!this.isSeeking) this.outgoing.push(output);
        return;
      default:
        this.outgoing.push(output);
    }
  }

  private flush(): void {
    if (this.outgoing.length === 0) return;
    const batch = this.outgoing;
    this.outgoing = [];
    this.send(batch);
  }

  private updateWait(): number {
    if (this.gate.isFull || this.isSeeking) return Infinity;
    return this.updates.waitMs(performance.now(), this.pacer.state(this.loop.now));
  }

  async sendUpdate(): Promise<void> {
    const clock = this.pacer.state(this.loop.now);
    if (this.known?.isOver()) this.known = undefined;
    const update = await this.updates.make(performance.now(), clock);
    this.send([{ kind: 'update', update: { ...update, knownUntil: this.known?.until } }]);
  }

  /** Resolves when a message arrives. */
  private woken(): Promise<void> {
    return new Promise((resolve) => {
      this.wake = () => {
        this.wake = undefined;
        resolve();
      };
    });
  }

  /** Sleeps until the next simulation event or page update is due, or until a message arrives. */
  private rest(): Promise<void> {
    if (this.stopped || this.operations.length > 0) return Promise.resolve();
    const eventMs = this.isHeld
      ? Infinity
      : this.pacer.waitMs(this.loop.nextEventAt(), performance.now());
    const restMs = Math.min(MAX_REST_MS, this.updateWait(), eventMs);
    return new Promise((resolve) => {
      const end = () => {
        clearTimeout(timer);
        this.wake = undefined;
        resolve();
      };
      const timer = setTimeout(end, Math.ceil(restMs));
      this.wake = end;
    });
  }

  private fail(error: unknown): void {
    if (this.stopped) return;
    const { scenario, now } = this.loop;
    const message = `seed ${scenario.seed}, at ${now} us: ${withStack(error)}`;
    this.send([{ kind: 'failure', message }]);
    this.stop();
  }
}
