/**
 * The page's side of a cluster. Turns `ClusterHost` calls into messages and dispatches incoming messages to
 * their handlers. It is the same for clusters on this thread, in workers and on real engines; only the
 * connection differs.
 */
import type { ApiRequest, LookAnswer, Protocol } from '../../api/index.ts';
import { ApiCollector } from './api-collector.ts';
import type {
  ApiExchange,
  ApiHandlers,
  ApiResponse,
  Capabilities,
  ClusterReport,
  ClusterUpdate,
  HostTerminal,
  RunPart,
  Speed,
  TerminalHandlers,
  SeekHandlers,
  SeekWay,
  SentAction,
  Topic,
} from '../protocol/cluster-host.ts';
import type { Connect, Connection } from '../protocol/connection.ts';
import type { ForkRecording, ForkRequest, ForkWatch } from '../protocol/fork-data.ts';
import { ForkWatches } from './fork-watches.ts';
import { canFork } from '../older/forks.ts';
import {
  ATTEMPT_US,
  type ClusterControl,
  type ClusterPlan,
  type FromCluster,
  type ToCluster,
} from '../protocol/messages.ts';
import { FIRST, MissingBuild, CURRENT_BUILD, WITH_FIXED_TOPICS, buildOf } from '../older/builds.ts';
import { missingPackIn, type MissingPack } from '../packs/missing-pack.ts';
import { printedPack } from '../older/printed-pack.ts';
import { applyPatch } from '../protocol/patch.ts';
import { parseRun } from '../../sim/loop/saved-run.ts';
import type { Ask } from '../sources/questions.ts';
import type { BackgroundCopy, Sandbox } from '../protocol/sandbox-data.ts';
import { Subscribers } from './subscribers.ts';
import { grown, type TerminalText } from '../protocol/terminal-log.ts';
import type {
  AttemptRequest,
  ExecAnswer,
  ExecRequest,
  SimulatedHost,
} from '../protocol/sim-host.ts';
import { english } from '../../lib/base/index.ts';

const SIMULATED: Capabilities = {
  pacing: true,
  rewind: true,
  xray: true,
  own: true,
  change: true,
  refuses: {},
};

/** The label of a logged download, in every simulator build. */
const ANSWER_LABEL = 'answer of the host';
/** Older builds end a dry run after 4 s of wall time. A second try is faster, because its code is loaded. */
const OLDER_TRIES = 2;
/** The builds that were released before what-ifs. */
const WITHOUT_FORKS: readonly (string | undefined)[] = [FIRST, '9da35908783a'];

export class MessageHost implements SimulatedHost {
  private plan: ClusterPlan;
  private readonly connect: Connect;
  public can: Capabilities;
  /** Connects to another release's simulator build. Undefined if this host can't switch builds. */
  private readonly connectTo: ((build: string) => Connect) | undefined;
  private connection: Connection | undefined;
  private readonly terminals = new Map<string, TerminalHandlers>();
  /** Terminals of a loaded run that the page has not opened yet, with their contents. */
  private readonly unopened = new Map<string, TerminalText>();
  private readonly calls = new Map<string, ApiHandlers>();
  private readonly subscribers = new Subscribers();
  private readonly seekHandlers = new Set<SeekHandlers>();
  private readonly sentListeners = new Set<(action: SentAction) => void>();
  private readonly failureListeners = new Set<(message: string) => void>();
  private readonly noticeListeners = new Set<(text: string, offline: boolean) => void>();
  private failure: string | undefined;
  private outgoing: ToCluster[] = [];
  private lastCall = 0;
  /** The saved run that was loaded, until new input branches it. */
  private loaded: string | undefined;
  private readonly forks = new ForkWatches();
  private drawn: Parameters<SimulatedHost['paceBy']>[0] = () => Promise.resolve();
  copyHeardMs = -Infinity;
  pendingLooks = 0;
  fetchOutside: Ask = () => Promise.resolve(undefined);
  onOutput?: (terminal: string, text: string) => void;

  constructor(
    plan: ClusterPlan,
    connect: Connect,
    can: Capabilities = SIMULATED,
    connectTo?: (build: string) => Connect,
  ) {
    this.plan = plan;
    this.connect = connect;
    this.can = can;
    this.connectTo = connectTo;
  }

  paceBy(drawn: MessageHost['drawn']): void {
    this.drawn = drawn;
    this.plan = { ...this.plan, awaitsDrawing: true };
  }

  async start(): Promise<void> {
    const { connection, broken } = await this.reach(this.connect);
    this.askForTopics();
    this.connection = connection;
    const started = connection.control.start(this.plan);
    this.send();
    const refuses = await Promise.race([started, broken]);
    if (refuses) this.can = { ...this.can, refuses };
  }

  /**
   * Connects to a cluster. The returned `broken` promise rejects if the connection fails, but only a failure
   * of the active connection fails this host.
   */
  private async reach(connect: Connect) {
    // The callbacks read the connection from this object, because a backend may send messages before `connect`
    // has returned.
    const made: { connection?: Connection } = {};
    const isInUse = () => made.connection === this.connection;
    let rejectBroken: (error: Error) => void;
    const broken = new Promise<never>((_resolve, reject) => (rejectBroken = reject));
    broken.catch(() => undefined);
    const connection = await connect(
      (batch) => isInUse() && this.receive(batch),
      (message) => {
        if (isInUse()) this.fail(message);
        rejectBroken(new Error(message));
      },
    );
    made.connection = connection;
    return { connection, broken };
  }

  /**
   * Replaces this cluster with one that runs on another release's build of the simulator. The old cluster
   * keeps running until the new one is ready.
   */
  private async changeBuild(build: string, connect: Connect): Promise<void> {
    const { speed, paused } = this.subscribers.last?.clock ?? this.plan;
    const plan = {
      ...this.plan,
      machines: build,
      speed,
      paused,
      awaitsRun: true,
      topics: undefined,
    };
    // Older simulator builds can't delay startup until a run is loaded, so give them just one node in the
    // meantime.
    const scenario = { ...plan.scenario, nodes: 1 };
    const { connection, broken } = await this.reach(connect);
    await Promise.race([connection.control.start({ ...plan, scenario }), broken]);
    void this.connection?.control.stop();
    this.connection?.close();
    Object.assign(this, { connection, plan, failure: undefined });
    this.subscribers.forgetScreens();
    this.askForTopics();
    // The new cluster's messages were ignored until now, and one of them may have been `draw`.
    this.outgoing.push({ kind: 'drawn' });
    this.send();
  }

  async stop(): Promise<void> {
    const { connection } = this;
    this.connection = undefined;
    if (!connection) return;
    if (this.failure === undefined) await connection.control.stop();
    connection.close();
  }

  kill(): void {
    this.connection?.close();
    this.connection = undefined;
  }

  subscribe(listener: (update: ClusterUpdate) => void, topics?: readonly Topic[]): () => void {
    const remove = this.subscribers.add(listener, topics);
    this.askForTopics();
    return () => {
      remove();
      this.askForTopics();
    };
  }

  /** Tells the simulator which topics the subscribers now want. */
  private askForTopics(): void {
    const { topics } = this.subscribers;
    const isFixed = !this.can.pacing || WITH_FIXED_TOPICS.includes(this.plan.machines);
    if (isFixed || topics.join() === this.plan.topics?.join()) return;
    this.plan = { ...this.plan, topics };
    if (this.failure === undefined) void this.connection?.control.watch(topics);
  }

  onFailure(listener: (message: string) => void): () => void {
    this.failureListeners.add(listener);
    if (this.failure !== undefined) listener(this.failure);
    return () => this.failureListeners.delete(listener);
  }

  onNotice(listener: (text: string, offline: boolean) => void): () => void {
    this.noticeListeners.add(listener);
    return () => this.noticeListeners.delete(listener);
  }

  openTerminal(node: string, cols: number, rows: number, handlers: TerminalHandlers): HostTerminal {
    // A terminal's ID is its node and lowest free number (`node1.2`), so that the IDs in a saved run match
    // those in any page that loads the run.
    let number = 1;
    while (this.terminals.has(`${node}.${number}`)) number++;
    const terminal = `${node}.${number}`;
    this.terminals.set(terminal, handlers);
    const known = this.unopened.get(terminal);
    this.unopened.delete(terminal);
    const { purpose } = handlers;
    // A terminal of a loaded run keeps its recorded size, until its user asks for another.
    if (known) queueMicrotask(() => handlers.rewound?.(known.text, known.state, known.size));
    else
      this.post({ kind: 'terminal-open', node, terminal, cols, rows, ...(purpose && { purpose }) });
    return {
      id: terminal,
      write: (data) => {
        const input = { kind: 'terminal-data', terminal, data } as const;
        this.post({ ...input, node });
        this.noteSent({ kind: 'input', node, input });
      },
      resize: (width, height) =>
        this.post({ kind: 'terminal-resize', node, terminal, cols: width, rows: height }),
      close: () => this.post({ kind: 'terminal-close', node, terminal }),
    };
  }

  hasUnopened(node: string): boolean {
    return [...this.unopened.keys()].some((terminal) => terminal.startsWith(`${node}.`));
  }

  openApi(node: string, request: ApiRequest, handlers: ApiHandlers): ApiExchange {
    const call = `a${++this.lastCall}`;
    this.calls.set(call, handlers);
    this.post({ kind: 'api-request', node, call, request });
    return {
      send: (data) => this.post({ kind: 'api-data', node, call, data }),
      closeInput: () => this.post({ kind: 'api-close-input', node, call }),
      hangUp: () => {
        this.calls.delete(call);
        this.post({ kind: 'api-hang-up', node, call });
      },
    };
  }

  requestApi(node: string, request: ApiRequest): Promise<ApiResponse> {
    return new Promise((resolve) => {
      this.openApi(node, request, new ApiCollector(resolve));
    });
  }

  look(node: string, request: ApiRequest): Promise<LookAnswer> {
    const answer = this.control.look(node, request);
    this.pendingLooks++;
    return answer.finally(() => this.pendingLooks--);
  }

  chaos(line: string): Promise<{ readonly text: string; readonly exitCode: number }> {
    const answer = this.control.chaos(line);
    this.noteSent({ kind: 'chaos', line });
    return answer;
  }

  addNode(): Promise<string> {
    return this.control.addNode();
  }

  removeNode(node: string): Promise<void> {
    return this.control.removeNode(node);
  }

  setSpeed(speed: Speed): void {
    if (this.can.pacing) void this.control.setSpeed(speed);
  }

  pause(): void {
    if (this.can.pacing) void this.control.setPaused(true);
  }

  resume(): void {
    if (this.can.pacing) void this.control.setPaused(false);
  }

  stepEvent(): void {
    if (this.can.pacing) void this.control.stepEvent();
  }

  async stepToMessage(wanted: Protocol | 'append'): Promise<boolean> {
    return this.can.pacing && !this.isOlder && this.control.stepToMessage(wanted);
  }

  exec(request: ExecRequest): Promise<ExecAnswer> {
    return this.control.exec(request);
  }

  async attempt(request: AttemptRequest): Promise<ExecAnswer> {
    const { timeoutUs = ATTEMPT_US } = request;
    for (let tries = 1; ; tries++) {
      const answer = await this.control.attempt(request);
      const { exitCode, startedAt, endedAt, stdout, stderr } = answer;
      const missingPack = this.isOlder && exitCode !== 0 && printedPack(stdout + stderr);
      if (missingPack) return { ...answer, missingPack };
      if (!this.isOlder || exitCode !== undefined || endedAt >= startedAt + timeoutUs)
        return answer;
      if (tries === OLDER_TRIES) return { ...answer, isCutShort: true };
    }
  }

  async fork(request: ForkRequest, watch: ForkWatch = {}): Promise<ForkRecording | string> {
    if (WITHOUT_FORKS.includes(this.plan.machines))
      return english`This run uses a simulator version from before what-ifs existed.`;
    if (!canFork(this.plan.machines, request))
      return english`This run uses an earlier simulator version, whose what-ifs have only commands, faults and timed waits.`;
    return this.forks.run(this.control, request, watch);
  }

  async sandbox(): Promise<Sandbox> {
    const { control } = this;
    await control.openSandbox();
    let report: ClusterReport;
    return {
      async step(step) {
        const { change, ...state } = await control.stepSandbox(step);
        report = state.report ?? (change ? (applyPatch(report, change) as ClusterReport) : report);
        return { ...state, report };
      },
      close: () => control.closeSandbox(),
    };
  }

  async background(signal?: AbortSignal): Promise<BackgroundCopy> {
    const { control } = this;
    const copy = await control.openBackground();
    const close = () => control.closeBackground(copy);
    if (signal?.aborted) await close();
    signal?.addEventListener('abort', () => void close().catch(() => undefined));
    return {
      step: (step) => control.stepBackground(copy, step).finally(() => signal?.throwIfAborted()),
      close,
    };
  }

  refresh(): Promise<void> {
    return this.control.resend();
  }

  runTo(at: number): Promise<void> {
    return this.control.runTo(at);
  }

  writeFile(node: string, path: string, data: Uint8Array, mode: number): Promise<void> {
    const written = this.control.writeFile(node, path, data, mode);
    this.noteSent({ kind: 'input', node, input: { kind: 'write-file', path, data, mode } });
    return written;
  }

  clock(): ReturnType<ClusterControl['clock']> {
    return this.control.clock();
  }

  traceHash(): Promise<string> {
    return this.control.traceHash();
  }

  saveRun(): Promise<string> {
    return this.control.save();
  }

  saveRest(known: number, lastId: number): Promise<RunPart> {
    // Send queued messages first, so that the saved run includes input that was typed a moment ago.
    this.send();
    return this.control.saveRest(known, lastId);
  }

  seek(at: number, way?: SeekWay): Promise<boolean> {
    return this.control.seek(at, way);
  }

  async loadRun(run: string, at?: number): Promise<boolean> {
    const build = buildOf(run);
    try {
      if (build !== undefined && build !== this.plan.machines && this.connectTo)
        await this.changeBuild(build, this.connectTo(build));
    } catch (error) {
      if (!(error instanceof MissingBuild)) {
        // Another try may work, so a stored run must not move to the current build.
        const text = english`This run’s simulator version couldn’t be loaded. Check your connection, and reload the page.`;
        for (const listener of this.noticeListeners) listener(text, false);
        throw error;
      }
      for (const { missingBuild } of this.seekHandlers) missingBuild?.(error.build, run, at);
      // The nodes may be delaying their boot until a saved run is loaded. This run's simulator build is
      // missing, so load an empty run to let them start.
      return this.control.load('');
    }
    this.loaded = run;
    return this.control.load(run, at);
  }

  async missingPack(): Promise<(MissingPack & { readonly isAfterEnd: boolean }) | undefined> {
    const { loaded } = this;
    if (loaded === undefined) return undefined;
    const { inputs } = (await this.control.saveRest(0, 0)).run;
    const saved = missingPackIn(inputs, 0) && loaded === this.loaded && parseRun(loaded);
    if (!saved) return undefined;
    const missing = missingPackIn(
      inputs,
      saved.inputs.reduce((last, { id }) => Math.max(last, id), 0),
    );
    return missing && { ...missing, isAfterEnd: missing.at > saved.until };
  }

  private async reportMissingPack(): Promise<void> {
    if (![...this.seekHandlers].some(({ noPack }) => noPack)) return;
    // A cluster that can't answer has stopped, or reports its own failure.
    const missing = await this.missingPack().catch(() => undefined);
    if (missing && !missing.isAfterEnd)
      for (const { noPack } of this.seekHandlers) noPack?.(missing);
  }

  /** Whether the cluster uses an earlier release's simulator build, because a saved run requires that build. */
  get isOlder(): boolean {
    return this.plan.machines !== undefined && this.plan.machines !== CURRENT_BUILD;
  }

  onSeek(handlers: SeekHandlers): () => void {
    this.seekHandlers.add(handlers);
    return () => this.seekHandlers.delete(handlers);
  }

  onSent(listener: (action: SentAction) => void): () => void {
    this.sentListeners.add(listener);
    return () => this.sentListeners.delete(listener);
  }

  private noteSent(action: SentAction): void {
    for (const listener of this.sentListeners) listener(action);
  }

  private get control(): ClusterControl {
    if (!this.connection) throw new Error('the cluster has not been started');
    return this.connection.control;
  }

  /** Messages posted during one iteration of the event loop are sent as one batch. */
  private post(message: ToCluster): void {
    this.outgoing.push(message);
    if (this.outgoing.length === 1) queueMicrotask(() => this.send());
  }

  private send(): void {
    const { connection, outgoing } = this;
    if (!connection || outgoing.length === 0) return;
    this.outgoing = [];
    connection.post(outgoing);
  }

  private receive(batch: readonly FromCluster[]): void {
    const arrivedMs = performance.now();
    for (const message of batch) {
      switch (message.kind) {
        case 'terminal':
          void this.print(message.terminal, message.data);
          break;
        case 'terminal-closed':
          // Keep the closed terminal registered, because seeking back to an earlier time makes it open again.
          this.terminals.get(message.terminal)?.closed();
          break;
        case 'edit':
          this.terminals.get(message.terminal)?.edit?.(message.path, message.isPrinted === true);
          break;
        case 'fetch':
          void this.fetchOutside(message.job).then((answer) =>
            this.post({ kind: 'fetched', fetch: message.fetch, answer }),
          );
          break;
        case 'api-head':
          this.calls.get(message.call)?.head(message.head);
          break;
        case 'api-data':
          this.calls.get(message.call)?.data(message.data);
          break;
        case 'api-end':
          this.calls.get(message.call)?.end();
          this.calls.delete(message.call);
          break;
        case 'update':
          if (!this.subscribers.take(message.update)) void this.connection?.control.resend();
          if (message.update.inputs.some(({ label }) => label === ANSWER_LABEL))
            void this.reportMissingPack();
          break;
        case 'draw':
          void this.drawn(arrivedMs).then(() => this.post({ kind: 'drawn' }));
          break;
        case 'notice':
          for (const listener of this.noticeListeners) listener(message.text, !!message.offline);
          break;
        case 'rewound':
          this.rewind(message.at);
          break;
        case 'seek-progress':
          for (const { progressed } of this.seekHandlers) progressed?.(message.at);
          break;
        case 'arrived':
          this.lastCall = Math.max(this.lastCall, message.lastCall);
          this.showTerminals(message.terminals);
          void this.reportMissingPack();
          break;
        case 'way-left':
          this.loaded = undefined;
          for (const { branched } of this.seekHandlers) branched?.(message.run, message.at);
          break;
        case 'strayed':
          for (const { strayed } of this.seekHandlers) strayed?.(message.at);
          break;
        case 'copy-progress':
          this.copyHeardMs = performance.now();
          this.forks.hear(message.elapsedUs, message.fork);
          break;
        case 'failure':
          this.fail(message.message);
      }
    }
  }

  /**
   * Handles a rewind. API calls in progress are ended, because they belong to a time that has now been
   * undone.
   */
  private rewind(at: number): void {
    for (const call of this.calls.values()) call.end();
    this.calls.clear();
    this.subscribers.forgetInputs();
    for (const { rewound } of this.seekHandlers) rewound?.(at);
  }

  private async print(terminal: string, data: string): Promise<void> {
    this.onOutput?.(terminal, data);
    const handlers = this.terminals.get(terminal);
    const known = this.unopened.get(terminal);
    if (handlers) await handlers.data(data);
    else if (known) {
      this.unopened.set(terminal, { ...known, text: grown(known.text, data), state: 'open' });
    }
    const node = terminal.slice(0, terminal.lastIndexOf('.'));
    this.post({ kind: 'terminal-drawn', node, terminal, length: data.length });
  }

  private showTerminals(texts: readonly TerminalText[]): void {
    const known = new Map(texts.map((text) => [text.terminal, text]));
    this.unopened.clear();
    for (const text of texts) {
      if (!this.terminals.has(text.terminal)) this.unopened.set(text.terminal, text);
    }
    const opened = [...this.terminals];
    // Free the terminal IDs that this run doesn't use, so that a reopened terminal gets the same ID as it
    // would after a page reload.
    for (const [terminal] of opened) if (!known.has(terminal)) this.terminals.delete(terminal);
    for (const [terminal, handlers] of opened) {
      const shown = known.get(terminal) ?? { terminal, text: '', state: 'never' };
      handlers.rewound?.(shown.text, shown.state, shown.size);
    }
  }

  private fail(message: string): void {
    if (this.failure !== undefined) return;
    this.failure = message;
    for (const listener of this.failureListeners) listener(message);
  }
}
