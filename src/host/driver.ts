/**
 * The driver, which runs a cluster against the wall clock: the simulation loop, its nodes, pacing, and the
 * streams to the page. It runs on the simulation loop's thread (a worker, or the page's thread for the inline
 * host) and sleeps until the next event is due.
 *
 * Nodes run in windows, which are short spans of virtual time. External input is queued until the current
 * window ends. It is then stamped with the cluster's current time, logged, and processed immediately, even
 * while paused.
 */
import { SimulationLoop, parseRun, serialiseRun } from '../sim/loop';
import type { ChaosAnswer, Exported, Plan, SavedRun } from '../sim/loop';
import type { ApiRequest, LookAnswer } from '../api';
import { NO_BYTES } from '../lib/base';
import { attempt } from './attempt';
import type { ClockState, RunPart, Speed, Topic } from './cluster-host';
import { ExecRecord, Execs } from './execs';
import type { Eventually, Fleet } from './fleet';
import { KnownRun, changesNothing, lastCallOf, sized, sizesOf, terminalsOf } from './known-run';
import type {
  ClusterControl,
  ClusterPlan,
  ExecAnswer,
  ExecRequest,
  FromCluster,
  ToCluster,
} from './messages';
import { Pacer } from './pacer';
import { History } from './history';
import { Questions, type Ask } from './questions';
import { RunChecksums } from './run-checksums';
import { TaskTurn } from './task-turn';
import { TerminalLog } from './terminal-log';
import { FlowControl } from './flow-control';
import { UpdateMaker } from './update-maker';
import { checkWritten } from './written-file';

/** Wall time after which the simulation yields to the event loop, so that pending messages are handled. */
const SLICE_MS = 10;
/** Maximum duration of a host timer; setTimeout can't handle Infinity. */
const MAX_REST_MS = 60_000;
/** The delay of updates to the page during a seek, when the page only needs to show the clock advancing. */
const SEEK_PAUSE_MS = 300;
const DEFAULT_EXEC_US = 120_000_000;

type TerminalOpening = Omit<Extract<ToCluster, { kind: 'terminal-open' }>, 'node'>;

/** An operation to run between two simulation windows, while no node is running. */
type Operation = () => Eventually<void>;

export class ClusterDriver implements ClusterControl {
  private plan!: ClusterPlan;
  private loop!: SimulationLoop;
  private fleet!: Fleet;
  private pacer!: Pacer;
  private updates!: UpdateMaker;
  private history!: History;
  private terminals = new TerminalLog();
  private marks = new RunChecksums();
  private readonly flowControl = new FlowControl();
  /** The recorded future of the run. Set after seeking back, until the run catches up with it or branches. */
  private known: KnownRun | undefined;
  /** True during a seek. Terminal output is shown only once the cluster reaches the target time. */
  private isSeeking = false;
  /** True if a seek paused the cluster, in which case it resumes on new input. */
  private goesOn = false;
  /**
   * ID of the newest input of a loaded or rewound run. `edit` requests caused by inputs up to this one are
   * replays, so they are not sent to the page again.
   */
  private lastLoaded = 0;
  private operations: Operation[] = [];
  private readonly execs = new Execs();
  private readonly chaosWaiting = new Map<number, (answer: ChaosAnswer) => void>();
  private outgoing: FromCluster[] = [];
  private wake: (() => void) | undefined;
  private stopped = false;
  private begun = false;
  /**
   * The number of messages received from the page, and the number of the last one to ignore because it
   * arrived before a run finished loading.
   */
  private received = 0;
  private outdated = 0;
  private readonly turn = new TaskTurn();
  private readonly questions = new Questions((fetch, job) =>
    this.send([{ kind: 'fetch', fetch, job }]),
  );

  constructor(
    private readonly makeFleet: (plan: ClusterPlan, ask: Ask) => Eventually<Fleet>,
    private readonly send: (batch: readonly FromCluster[]) => void,
  ) {}

  // --- control

  async start(plan: ClusterPlan): Promise<void> {
    this.plan = plan;
    this.fleet = await this.makeFleet(plan, this.questions.ask);
    this.history = new History(this.fleet);
    this.loop = new SimulationLoop(plan.scenario);
    this.updates = new UpdateMaker(this.loop, this.fleet, plan.topics);
    this.pacer = new Pacer(performance.now(), plan.speed, plan.paused);
    if (!plan.awaitsRun) await this.begin();
  }

  /** Starts the nodes and the clock. */
  private async begin(): Promise<void> {
    this.begun = true;
    // The time spent booting doesn't count toward the next snapshot, since a seek can always replay from the
    // start of the run.
    await this.runWindows(0, Infinity);
    // If the page opened a terminal during boot, show its prompt before sending the first update of the
    // nodes' state.
    await this.performAll();
    this.flush();
    this.pacer.anchor(performance.now(), this.loop.now);
    await this.sendUpdate();
    void this.runLoop();
  }

  stop(): Promise<void> {
    this.stopped = true;
    this.wake?.();
    this.turn.close();
    this.fleet?.stop();
    return Promise.resolve();
  }

  setSpeed(speed: Speed): Promise<void> {
    return this.perform(() => {
      this.pacer.setSpeed(speed, performance.now(), this.loop.now);
    });
  }

  setPaused(paused: boolean): Promise<void> {
    return this.perform(() => {
      this.goesOn = false;
      this.pacer.setPaused(paused, performance.now(), this.loop.now);
    });
  }

  stepEvent(): Promise<void> {
    return this.perform(async () => {
      const plan = this.loop.planSingle();
      if (plan) await this.carryOut(plan);
      this.pacer.anchor(performance.now(), this.loop.now);
    });
  }

  chaos(line: string): Promise<{ text: string; exitCode: number }> {
    return new Promise((resolve) => {
      void this.perform(() => {
        this.leaveKnownRun();
        this.chaosWaiting.set(this.loop.giveChaos(line), resolve);
      });
    });
  }

  async addNode(): Promise<string> {
    let name = '';
    await this.perform(() => {
      this.leaveKnownRun();
      name = this.loop.addNode();
    });
    return name;
  }

  removeNode(node: string): Promise<void> {
    return this.perform(() => {
      this.leaveKnownRun();
      this.loop.removeNode(node);
    });
  }

  async writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void> {
    await this.perform(() => {
      this.leaveKnownRun();
      this.loop.give(node, { kind: 'write-file', path, data, mode });
    });
    // A frozen node processes the input later, so there is nothing to check yet.
    if (this.loop.nodes.some(({ config, frozen }) => config.name === node && frozen)) return;
    await checkWritten((request) => this.look(node, request), path, data.length);
  }

  async look(node: string, request: ApiRequest): Promise<LookAnswer> {
    let answer: LookAnswer = { status: 0, headers: {}, body: NO_BYTES };
    await this.perform(async () => {
      const entry = this.loop.nodes.find(({ config }) => config.name === node);
      if (entry) answer = await this.fleet.look(entry.index, request, this.loop.now);
    });
    return answer;
  }

  watch(topics: readonly Topic[]): Promise<void> {
    return this.perform(() => {
      this.plan = { ...this.plan, topics };
      this.updates.watch(topics);
      return this.sendUpdate();
    });
  }

  resend(): Promise<void> {
    return this.perform(() => {
      this.updates.resend();
      return this.sendUpdate();
    });
  }

  runTo(at: number): Promise<void> {
    return this.perform(() => this.rush(at, () => false));
  }

  async exec(request: ExecRequest): Promise<ExecAnswer> {
    const { node, command, stdin = '', tty, timeoutUs = DEFAULT_EXEC_US } = request;
    let record: ExecRecord | undefined;
    await this.perform(async () => {
      this.leaveKnownRun();
      const startedAt = this.loop.edge();
      const made = new ExecRecord(startedAt, startedAt + timeoutUs);
      record = made;
      const exec = this.execs.add(made);
      const size = tty ? { tty } : {};
      this.loop.give(node, { kind: 'exec', exec, command, stdin, ...size });
      if (this.pacer.running) return;
      await this.rush(made.deadline, () => made.ended);
      made.end(this.loop.now, undefined);
    });
    return record!.answer;
  }

  async attempt(request: ExecRequest): Promise<ExecAnswer> {
    let answer: ExecAnswer | undefined;
    await this.perform(async () => {
      answer = await attempt(this.loop, this.fleet, request);
      this.pacer.anchor(performance.now(), this.loop.now);
    });
    return answer!;
  }

  async clock(): Promise<ClockState> {
    await this.perform(() => undefined);
    return this.pacer.state(this.loop.now);
  }

  async traceHash(): Promise<string> {
    let hash = '';
    await this.perform(async () => {
      hash = this.loop.traceHash(await this.fleet.digests());
    });
    return hash;
  }

  async save(): Promise<string> {
    // Serialize outside the simulation loop, so that a run too large for a string fails this call and not the
    // cluster.
    return serialiseRun((await this.saveRest(0, 0)).run);
  }

  async saveRest(known: number, lastId: number): Promise<RunPart> {
    let part: RunPart | undefined;
    await this.perform(() => {
      const run = this.savedRun();
      const from = run.inputs[known - 1]?.id === lastId ? known : 0;
      part = { from, run: { ...run, inputs: run.inputs.slice(from) } };
    });
    return part!;
  }

  seek(at: number): Promise<void> {
    return this.perform(async () => {
      if (at < this.loop.now) await this.goTo(this.wholeRun(), at);
      else await this.rush(at, () => false);
      this.stand();
    });
  }

  async load(text: string, at?: number): Promise<boolean> {
    const run = parseRun(text);
    if (!run) {
      if (!this.begun) await this.begin();
      return false;
    }
    const travel = async () => {
      await this.goTo(run, at ?? run.until);
      this.stand();
    };
    if (this.begun) await this.perform(travel);
    else {
      this.begun = true;
      await travel();
      // Ignore the page's messages so far. Terminals that it opened while the run was loading are either part
      // of the run, or are reopened once the page is notified.
      this.outdated = this.received;
      void this.runLoop();
    }
    return true;
  }

  // --- streams

  /** Receives the page's messages, in order. */
  receive(batch: readonly ToCluster[]): void {
    for (const message of batch) {
      if (message.kind === 'terminal-drawn') {
        this.flowControl.drawn(message.terminal, message.length);
        this.wake?.();
        continue;
      }
      if (message.kind === 'fetched') {
        this.questions.answer(message);
        continue;
      }
      if (message.kind === 'terminal-close') this.flowControl.forget(message.terminal);
      const { node, ...input } = message;
      const number = ++this.received;
      void this.perform(() => {
        if (number <= this.outdated) return;
        if (!changesNothing(message)) this.leaveKnownRun();
        // Resizing a terminal doesn't branch the run, but it does change the output.
        else if ('terminal' in message) this.marks.leave(this.loop.now, this.terminals);
        if (input.kind === 'terminal-data') this.marks.typed(input.data, this.loop.edge());
        this.loop.give(node, this.isOpen(input) ? { ...input, kind: 'terminal-resize' } : input);
      });
    }
  }

  // --- within

  /**
   * True if the page asks to open a terminal that the loaded run has already opened. This happens when the
   * page sends the request before it learns of that terminal.
   */
  private isOpen(input: Omit<ToCluster, 'node'>): input is TerminalOpening {
    const { kind, terminal } = input as TerminalOpening;
    return kind === 'terminal-open' && this.terminals.get(terminal).state === 'open';
  }

  /** Pauses the simulation after a seek, so that the user can inspect the cluster at that time. */
  private stand(): void {
    this.goesOn ||= this.pacer.running;
    this.pacer.setPaused(true, performance.now(), this.loop.now);
  }

  private savedRun(): SavedRun {
    const { loop, plan, terminals } = this;
    const marks = this.marks.at(loop.now, terminals);
    const { machines } = plan;
    return { ...loop.save(), ...(machines === undefined ? {} : { machines }), marks };
  }

  private wholeRun(): SavedRun {
    const run = this.savedRun();
    return { ...run, until: Math.max(run.until, this.known?.until ?? 0) };
  }

  /** Replays from the latest snapshot before the target time, or from the start. */
  private async goTo(run: SavedRun, at: number): Promise<void> {
    const newest = this.loop.log.newestId();
    const mark = this.history.restore(run, at);
    this.loop = mark?.loop ?? new SimulationLoop(run.scenario);
    const { loop } = this;
    loop.load({ ...run, inputs: run.inputs.slice(loop.given().length) });
    // Never reuse an input ID: the page still refers to inputs by ID, including those of timelines that were
    // abandoned after a rewind.
    loop.log.numberBeyond(newest);
    this.terminals = mark?.terminals ?? new TerminalLog();
    this.marks = new RunChecksums(run.marks, loop.now, (strayed) =>
      this.send([{ kind: 'strayed', at: strayed }]),
    );
    this.updates = new UpdateMaker(loop, this.fleet, this.plan.topics);
    this.known = new KnownRun(loop, run.until);
    this.lastLoaded = loop.log.newestId();
    this.execs.expire(loop.now, true);
    this.outgoing = [];
    this.flowControl.forget();
    this.send([{ kind: 'rewound', at: loop.now }]);
    this.isSeeking = true;
    await this.rush(at, () => false);
    this.isSeeking = false;
    this.marks.pass(loop.now, this.terminals);
    const sizes = sizesOf(run, at);
    const terminals = terminalsOf(run).map((terminal) =>
      sized(this.terminals.get(terminal), sizes),
    );
    this.send([{ kind: 'arrived', terminals, lastCall: lastCallOf(run) }]);
  }

  /**
   * Stops replaying the recorded run and discards its remaining inputs. Called when the user enters new input
   * after a rewind.
   */
  private leaveKnownRun(): void {
    const run = this.known?.leave(this.savedRun());
    this.known = undefined;
    this.marks.leave(this.loop.now, this.terminals);
    if (run !== undefined) this.send([{ kind: 'way-left', run, at: this.loop.now }]);
    if (this.goesOn) this.pacer.setPaused(false, performance.now(), this.loop.now);
    this.goesOn = false;
  }

  /** Runs an operation between two simulation windows, then processes the inputs that it produced. */
  private perform(operation: Operation): Promise<void> {
    return new Promise((resolve) => {
      this.operations.push(async () => {
        await operation();
        resolve();
      });
      this.wake?.();
    });
  }

  private async runLoop(): Promise<void> {
    try {
      while (!this.stopped) {
        const caughtUp = await this.catchUp();
        await this.performAll();
        this.history.consider(this.loop, this.terminals);
        this.execs.expire(this.loop.now);
        this.flush();
        if (this.updateWait() <= 0) await this.sendUpdate();
        if (caughtUp) await this.rest();
        else await this.turn.yield();
      }
    } catch (error) {
      this.fail(error);
    }
  }

  /**
   * Advances to the virtual time that matches wall time; returns false if that takes longer than `SLICE_MS`.
   */
  private async catchUp(): Promise<boolean> {
    const { pacer, loop } = this;
    if (!pacer.running) return true;
    const nowMs = performance.now();
    const target = pacer.target(nowMs, loop.now);
    const isHeld = () => this.flowControl.isFull;
    const reached = isHeld() || (await this.advance(target, nowMs + SLICE_MS, isHeld));
    if (!isHeld()) return reached && target !== Infinity;
    // Don't try to make up the wall time that passed while the simulation waited for terminals to draw their
    // output.
    pacer.anchor(performance.now(), loop.now);
    return true;
  }

  private async performAll(): Promise<void> {
    while (this.operations.length > 0) {
      const operations = this.operations;
      this.operations = [];
      for (const operation of operations) await operation();
      await this.advance(this.loop.edge(), Infinity);
    }
  }

  /** Runs at full speed until a time is reached or a condition holds. */
  private async rush(until: number, done: () => boolean): Promise<void> {
    await this.advance(this.loop.edge(), Infinity);
    while (!this.stopped && !done()) {
      let isHeld = false;
      const ends = () => done() || (isHeld = this.flowControl.isFull);
      const reached = await this.advance(until, performance.now() + SLICE_MS, ends);
      this.flush();
      if (this.updateWait() <= 0) await this.sendUpdate();
      if (reached && !isHeld) break;
      await (this.flowControl.isFull ? this.woken() : this.turn.yield());
    }
    this.pacer.anchor(performance.now(), this.loop.now);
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
    while (!this.stopped) {
      const plan = this.loop.plan(limit);
      if (!plan) return true;
      const pending = this.carryOut(plan);
      if (pending) await pending;
      if (done?.()) return true;
      if (performance.now() >= deadlineMs) return false;
    }
    return true;
  }

  private carryOut(plan: Plan): Promise<void> | undefined {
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
    const waitMs = this.updates.waitMs(performance.now(), this.pacer.state(this.loop.now));
    return this.isSeeking ? waitMs + SEEK_PAUSE_MS : waitMs;
  }

  private async sendUpdate(): Promise<void> {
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
    const eventMs = this.flowControl.isFull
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
    const why = error instanceof Error ? (error.stack ?? error.message) : String(error);
    const message = `seed ${scenario.seed}, at ${now} us: ${why}`;
    this.send([{ kind: 'failure', message }]);
    void this.stop();
  }
}
