/**
 * The driver, which carries out the page's calls and messages. It runs on the simulation loop's thread (a
 * worker, or the page's thread for the inline host). runner.ts advances time, and seeker.ts rewinds it.
 */
import { parseRun, serializeRun } from '../../sim/loop/index.ts';
import { MAX_NODES, type ApiRequest, type LookAnswer, type Protocol } from '../../api/index.ts';
import { NO_BYTES, english } from '../../lib/base/index.ts';
import { attempt } from '../copies/attempt.ts';
import { BackgroundCopies } from '../copies/background.ts';
import type {
  ClockState,
  ClusterReport,
  RunPart,
  SeekWay,
  Speed,
  Topic,
} from '../protocol/cluster-host.ts';
import { CopySchedule } from '../copies/copy-schedule.ts';
import { ExecRecord } from '../run/execs.ts';
import { needsOneThread, type Eventually, type Fleet } from '../fleet/fleet.ts';
import { Forks } from '../copies/fork.ts';
import type { ForkRecording, ForkRequest } from '../protocol/fork-data.ts';
import { changesNothing } from '../run/known-run.ts';
import type {
  ClusterControl,
  ClusterPlan,
  AttemptRequest,
  ExecAnswer,
  ExecRequest,
  FromCluster,
  ToCluster,
} from '../protocol/messages.ts';
import { diff } from '../protocol/patch.ts';
import { Questions, type Ask } from '../sources/questions.ts';
import { Runner } from '../run/runner.ts';
import { FleetSandbox } from '../copies/sandbox.ts';
import type {
  BackgroundResult,
  BackgroundStep,
  Sandbox,
  SandboxStep,
  SentSandboxState,
} from '../protocol/sandbox-data.ts';
import { Seeker } from '../run/seeker.ts';
import { UpdateGate } from '../updates/update-gate.ts';
import { checkWritten } from './written-file.ts';

const DEFAULT_EXEC_US = 120_000_000;
/** How long a step waits: past Swarm's longest election timeout, or for a command to reach the leader. */
const MESSAGE_US = 30_000_000;
const APPEND_US = 200_000;

type TerminalOpening = Omit<Extract<ToCluster, { kind: 'terminal-open' }>, 'node'>;

interface OpenSandbox {
  readonly copy: Sandbox;
  readonly release: () => void;
  /** The report that the caller has. */
  report?: ClusterReport;
}

export class ClusterDriver implements ClusterControl {
  private readonly makeFleet: (plan: ClusterPlan, ask: Ask) => Eventually<Fleet>;
  private readonly send: (batch: readonly FromCluster[]) => void;
  private readonly gate: UpdateGate;
  private readonly runner: Runner;
  private readonly seeker: Seeker;
  private readonly copies: CopySchedule;
  private readonly background: BackgroundCopies;
  private readonly forks: Forks;
  private begun = false;
  /**
   * `received` counts the messages from the page. Messages numbered up to `outdated` are ignored, because
   * they arrived before a saved run finished loading.
   */
  private received = 0;
  private outdated = 0;
  private sandbox: OpenSandbox | undefined;
  private readonly questions = new Questions((fetch, job) =>
    this.send([{ kind: 'fetch', fetch, job }]),
  );
  /** Nobody asked for a background copy's work, so it never contacts a registry. No copy contacts GitHub. */
  private readonly ask: Ask = (job) => {
    if (this.background.isRunning && 'fetch' in job) return Promise.resolve(undefined);
    const isSnapshotOnly = 'source' in job && this.copies.isRunning;
    return this.questions.ask(isSnapshotOnly ? { ...job, isSnapshotOnly } : job);
  };

  constructor(
    makeFleet: (plan: ClusterPlan, ask: Ask) => Eventually<Fleet>,
    send: (batch: readonly FromCluster[]) => void,
  ) {
    this.makeFleet = makeFleet;
    this.send = send;
    this.gate = new UpdateGate(send);
    this.runner = new Runner(this.gate);
    this.seeker = new Seeker(this.runner);
    this.copies = new CopySchedule(this.runner);
    this.background = new BackgroundCopies(this.copies);
    this.forks = new Forks(this.runner, this.copies, send);
  }

  // --- control calls from the page

  async start(plan: ClusterPlan): Promise<void> {
    this.runner.prepare(plan, await this.makeFleet(plan, this.ask));
    if (!plan.awaitsRun) await this.begin();
  }

  private begin(): Promise<void> {
    this.begun = true;
    return this.runner.begin();
  }

  stop(): Promise<void> {
    this.runner.stop();
    return Promise.resolve();
  }

  setSpeed(speed: Speed): Promise<void> {
    return this.runner.perform(() => {
      this.runner.pacer.setSpeed(speed, performance.now(), this.runner.loop.now);
    });
  }

  setPaused(paused: boolean): Promise<void> {
    return this.runner.perform(() => {
      this.seeker.resumesOnInput = false;
      this.runner.pacer.setPaused(paused, performance.now(), this.runner.loop.now);
    });
  }

  stepEvent(): Promise<void> {
    return this.runner.perform(async () => {
      const plan = this.runner.loop.planSingle();
      if (plan) await this.runner.carryOut(plan);
      this.runner.pacer.anchor(performance.now(), this.runner.loop.now);
    });
  }

  stepToMessage(wanted: Protocol | 'append'): Promise<boolean> {
    void this.setPaused(true);
    return this.runner.aside(async () => {
      const { described } = this.runner.loop.lan.traffic;
      const before = described[wanted];
      const isSent = () => described[wanted] !== before;
      await this.runner.stepUntil(isSent, wanted === 'append' ? APPEND_US : MESSAGE_US);
      return isSent();
    });
  }

  chaos(line: string): Promise<{ text: string; exitCode: number }> {
    return new Promise((resolve) => {
      void this.runner.perform(() => {
        this.seeker.branch();
        this.runner.chaosWaiting.set(this.runner.loop.giveChaos(line), resolve);
      });
    });
  }

  async addNode(): Promise<string> {
    let name = '';
    await this.runner.perform(() => {
      if (this.runner.loop.isFull) return;
      this.seeker.branch();
      name = this.runner.loop.addNode();
    });
    if (name === '') throw new Error(english`A cluster can't have more than ${MAX_NODES} nodes.`);
    return name;
  }

  removeNode(node: string): Promise<void> {
    return this.runner.perform(() => {
      this.seeker.branch();
      this.runner.loop.removeNode(node);
    });
  }

  async writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void> {
    await this.runner.perform(() => {
      this.seeker.branch();
      this.runner.loop.give(node, { kind: 'write-file', path, data, mode });
    });
    // A frozen node writes the file only when it resumes, so the file can't be verified yet.
    if (this.runner.loop.nodes.some(({ config, frozen }) => config.name === node && frozen)) return;
    await checkWritten((request) => this.look(node, request), node, path, data);
  }

  async look(node: string, request: ApiRequest): Promise<LookAnswer> {
    let answer: LookAnswer = { status: 0, headers: {}, body: NO_BYTES };
    await this.runner.perform(async () => {
      const entry = this.runner.loop.nodes.find(({ config }) => config.name === node);
      if (entry) answer = await this.runner.fleet.look(entry.index, request, this.runner.loop.now);
    });
    return answer;
  }

  watch(topics: readonly Topic[]): Promise<void> {
    return this.runner.perform(() => {
      this.runner.plan = { ...this.runner.plan, topics };
      this.runner.updates.watch(topics);
      return this.runner.sendUpdate();
    });
  }

  resend(): Promise<void> {
    return this.runner.perform(() => {
      this.runner.updates.resend();
      return this.runner.sendUpdate();
    });
  }

  runTo(at: number): Promise<void> {
    return this.runner.perform(() => this.runner.rush(at, () => false));
  }

  async exec(request: ExecRequest): Promise<ExecAnswer> {
    const { node, command, stdin = '', tty, timeoutUs = DEFAULT_EXEC_US } = request;
    let record: ExecRecord | undefined;
    await this.runner.perform(async () => {
      this.seeker.branch();
      const startedAt = this.runner.loop.edge();
      const made = new ExecRecord(startedAt, startedAt + timeoutUs);
      record = made;
      const exec = this.runner.execs.add(made);
      const size = tty ? { tty } : {};
      this.runner.loop.give(node, { kind: 'exec', exec, command, stdin, ...size });
      if (this.runner.pacer.running) return;
      await this.runner.rush(made.deadline, () => made.ended);
      made.end(this.runner.loop.now, undefined);
    });
    return record!.answer;
  }

  attempt(request: AttemptRequest): Promise<ExecAnswer> {
    return this.copies.alone((copy) => {
      const { loop, turn } = this.runner;
      copy.pause = async () => {
        this.send([{ kind: 'copy-progress', elapsedUs: copy.loop.now - loop.now }]);
        await turn.yield();
        if (this.runner.stopped) throw new Error('the cluster has stopped');
      };
      return attempt(copy, request);
    });
  }

  fork(request: ForkRequest): Promise<ForkRecording | string> {
    return this.forks.run(request);
  }

  cancelForks(): Promise<void> {
    this.forks.cancel();
    return Promise.resolve();
  }

  openSandbox(): Promise<void> {
    return new Promise((opened) => {
      void this.copies.alone(async (copy) => {
        await new Promise<void>((release) => {
          this.sandbox = { copy: new FleetSandbox(copy), release };
          opened();
        });
      });
    });
  }

  async stepSandbox(step: SandboxStep): Promise<SentSandboxState> {
    this.send([{ kind: 'copy-progress', elapsedUs: 0 }]);
    const sandbox = this.sandbox!;
    const { report, ...state } = await sandbox.copy.step(step);
    const change = diff(sandbox.report, report);
    sandbox.report = report;
    return { ...state, change };
  }

  async closeSandbox(): Promise<void> {
    const { copy, release } = this.sandbox!;
    this.sandbox = undefined;
    await copy.close();
    release();
  }

  openBackground(): Promise<number> {
    return this.background.open();
  }

  stepBackground(copy: number, step: BackgroundStep): Promise<BackgroundResult> {
    return this.background.step(copy, step);
  }

  closeBackground(copy: number): Promise<void> {
    return this.background.close(copy);
  }

  async clock(): Promise<ClockState> {
    await this.runner.perform(() => undefined);
    return this.runner.pacer.state(this.runner.loop.now);
  }

  async traceHash(): Promise<string> {
    if (this.runner.plan.skipsTraceHash) throw new Error('this cluster keeps no trace hash');
    let hash = '';
    await this.runner.perform(async () => {
      hash = this.runner.loop.traceHash(await this.runner.fleet.digests());
    });
    return hash;
  }

  async save(): Promise<string> {
    // Serialize outside the simulation loop, so that a run too large for a string fails this call and not the
    // cluster.
    return serializeRun((await this.saveRest(0, 0)).run);
  }

  async saveRest(known: number, lastId: number): Promise<RunPart> {
    let part: RunPart | undefined;
    await this.runner.perform(() => {
      const run = this.seeker.savedRun();
      const from = run.inputs[known - 1]?.id === lastId ? known : 0;
      part = { from, run: { ...run, inputs: run.inputs.slice(from) } };
    });
    return part!;
  }

  async seek(at: number, way: SeekWay = 'skip'): Promise<boolean> {
    let isRestored = false;
    await this.runner.perform(async () => {
      isRestored = await this.seeker.seek(at, way);
      this.seeker.pause();
    });
    return isRestored;
  }

  async load(text: string, at?: number): Promise<boolean> {
    const run = parseRun(text);
    if (!run) {
      if (!this.begun) await this.begin();
      return false;
    }
    const travel = async () => {
      await this.seeker.leave();
      const { plan, fleet } = this.runner;
      if (needsOneThread(run.scenario) && plan.workers !== 1) {
        fleet.stop();
        this.runner.plan = { ...plan, workers: 1 };
        this.runner.use(await this.makeFleet(this.runner.plan, this.ask));
      }
      await this.seeker.goTo(run, at ?? run.until);
      this.seeker.pause();
    };
    if (this.begun) await this.runner.perform(travel);
    else {
      this.begun = true;
      await travel();
      // Ignore the messages that the page sent while the saved run was loading. No terminal is lost: each
      // one is either part of the run, or is reopened when the page learns that the run has loaded.
      this.outdated = this.received;
      void this.runner.runLoop();
    }
    return true;
  }

  // --- streamed messages: terminal input and API requests

  /** Receives the page's messages, in order. */
  receive(batch: readonly ToCluster[]): void {
    for (const message of batch) {
      if (message.kind === 'terminal-drawn') {
        this.runner.flowControl.drawn(message.terminal, message.length);
        this.runner.wake?.();
        continue;
      }
      if (message.kind === 'drawn') {
        const wasFull = this.gate.isFull;
        this.gate.drawn();
        if (wasFull) this.runner.resume();
        continue;
      }
      if (message.kind === 'fetched') {
        this.questions.answer(message);
        continue;
      }
      if (message.kind === 'terminal-close') this.runner.flowControl.forget(message.terminal);
      const { node, ...input } = message;
      const number = ++this.received;
      void this.runner.perform(() => {
        if (number <= this.outdated) return;
        if (!changesNothing(message)) this.seeker.branch();
        // Resizing a terminal doesn't start a new branch of the run, but it changes the terminal's output, so the
        // saved checksums of later output no longer apply.
        else if ('terminal' in message)
          this.runner.marks.leave(this.runner.loop.now, this.runner.terminals);
        if (input.kind === 'terminal-data')
          this.runner.marks.typed(input.data, this.runner.loop.edge());
        this.runner.loop.give(
          node,
          this.isOpen(input) ? { ...input, kind: 'terminal-resize' } : input,
        );
      });
    }
  }

  /**
   * True if the page asks to open a terminal that the loaded run has already opened. This happens when the
   * page sends the request before it learns of that terminal.
   */
  private isOpen(input: Omit<ToCluster, 'node'>): input is TerminalOpening {
    const { kind, terminal } = input as TerminalOpening;
    return kind === 'terminal-open' && this.runner.terminals.get(terminal).state === 'open';
  }
}
