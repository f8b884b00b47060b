/**
 * A manually driven cluster on the caller's thread, with no wall clock and no promises. Tests, the conformance
 * runners, the fuzzer and the benchmark use it to advance time, type into terminals, run command lines and read
 * the nodes' state. The page's cluster uses the same simulation loop, but follows the wall clock.
 */
import { assert, encodeUtf8 } from '../../lib/base/index.ts';
import type {
  ApiRequest,
  MachineConfig,
  Machine,
  MachineFault,
  NodeScreen,
} from '../../api/index.ts';
import type { RequestReport } from '../../api/index.ts';
import { createMachine as createRealMachine } from '../../sim/node/index.ts';
import { scenarioWith, LocalCluster, type Computer } from '../../sim/loop/index.ts';
import type { Flight, SavedRun, Scenario } from '../../sim/loop/index.ts';
import type {
  ApiExchange,
  ApiHandlers,
  ClusterReport,
  XrayEvent,
} from '../protocol/cluster-host.ts';
import { ApiCollector, type CollectedResponse } from '../client/api-collector.ts';
import { Copy } from '../copies/copy.ts';
import { LocalFleet } from '../fleet/fleet.ts';
import { computeHere } from '../node/beside.ts';
import { reportOf } from '../updates/node-states.ts';
import { FleetSandbox } from '../copies/sandbox.ts';
import type { Sandbox } from '../protocol/sandbox-data.ts';
import type { SourceSnapshot } from '../sources/snapshots.ts';
import { Sessions, type ExecRun, type TypedTerminal } from './sessions.ts';

export interface InlineOptions extends Partial<Scenario> {
  /** Creates each node. The default creates a full simulated node. */
  readonly createMachine?: (config: MachineConfig) => Machine;
  /** Runs the jobs that nodes hand to the host, such as hashing. By default, they run on the current thread. */
  readonly compute?: Computer;
  readonly snapshots?: readonly SourceSnapshot[];
}

export interface ExecOptions {
  readonly stdin?: string;
  readonly tty?: { readonly cols: number; readonly rows: number };
  /** Timeout in virtual time; defaults to two minutes. */
  readonly timeoutUs?: number;
}

export interface ExecResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  readonly startedAt: number;
  readonly endedAt: number;
}

const DEFAULT_LIMIT_US = 120_000_000;
/** Exit code of a command that was killed because it timed out. */
const TIMED_OUT = 124;
/** Time that a killed command is given to exit. */
const KILL_PATIENCE_US = 1_000_000;

export class InlineCluster {
  private readonly options: InlineOptions;
  private local: LocalCluster;
  private sessions = new Sessions();
  private lastId = 0;

  constructor(options: InlineOptions) {
    this.options = options;
    const {
      createMachine = createRealMachine,
      snapshots,
      compute = (job: unknown) => computeHere(job, snapshots),
      ...change
    } = options;
    const scenario = scenarioWith(change);
    this.local = new LocalCluster(scenario, createMachine, compute);
    this.runTo(0);
    this.runUntil(() => !this.local.loop.forming(), Infinity);
  }

  /** Replays a saved run to its end. */
  static replay(run: SavedRun, options: InlineOptions): InlineCluster {
    const cluster = new InlineCluster({ ...options, ...run.scenario });
    cluster.local.loop.load(run);
    cluster.runTo(run.until);
    return cluster;
  }

  // --- time

  get now(): number {
    return this.local.now;
  }

  get nodes(): readonly string[] {
    return this.local.loop.nodes.map((node) => node.config.name);
  }

  /** Runs all events before virtual time `at`, then processes the inputs scheduled for exactly that time. */
  runTo(at: number): void {
    while (this.local.advance(at)) this.pump();
    this.pump();
  }

  runFor(us: number): void {
    this.runTo(this.now + us);
  }

  /** Runs until the condition holds, checking after each simulation window; returns false on timeout. */
  runUntil(condition: () => boolean, limitUs = DEFAULT_LIMIT_US): boolean {
    const limit = this.now + limitUs;
    for (;;) {
      if (condition()) return true;
      if (!this.local.advance(limit)) {
        this.pump();
        return condition();
      }
      this.pump();
    }
  }

  /** Runs one event; returns false if no more events are scheduled. */
  stepEvent(): boolean {
    const stepped = this.local.stepEvent();
    this.pump();
    return stepped;
  }

  // --- running command lines

  /** Starts `sh -c COMMAND` at the current time without waiting for it. */
  startExec(node: string, command: string, options: ExecOptions = {}): ExecRun {
    const exec = this.newId('x');
    const { stdin = '', tty } = options;
    const run: ExecRun = {
      exec,
      node,
      startedAt: this.local.loop.edge(),
      stdout: '',
      stderr: '',
      pieces: [],
      exitCode: undefined,
      endedAt: undefined,
    };
    this.sessions.execs.set(exec, run);
    const input = { kind: 'exec', exec, command, stdin, ...(tty ? { tty } : {}) } as const;
    this.local.loop.give(node, input);
    this.settle();
    return run;
  }

  /**
   * Runs a command line to completion. On timeout, the command is killed and exits with code 124, as with
   * `timeout`.
   */
  exec(node: string, command: string, options: ExecOptions = {}): ExecResult {
    const run = this.startExec(node, command, options);
    const ended = () => run.exitCode !== undefined;
    const inTime = this.runUntil(ended, options.timeoutUs);
    if (!inTime) {
      this.killExec(run);
      this.runUntil(ended, KILL_PATIENCE_US);
    }
    // Forget the finished command, because its stored output may be large.
    this.sessions.execs.delete(run.exec);
    return result(run, inTime ? run.exitCode! : TIMED_OUT);
  }

  /** Sends SIGKILL to a running command line. */
  killExec({ node, exec }: ExecRun): void {
    this.local.loop.give(node, { kind: 'exec-kill', exec });
    this.settle();
  }

  /**
   * Finds a started command by its ID, so that a clone of the cluster can get its own copy of that command's
   * state.
   */
  execRun(exec: string): ExecRun | undefined {
    return this.sessions.execs.get(exec);
  }

  // --- terminals

  openTerminal(node: string, cols = 80, rows = 24): TypedTerminal {
    const terminal: TypedTerminal = {
      terminal: this.newId('t'),
      node,
      text: '',
      closed: false,
    };
    this.sessions.terminals.set(terminal.terminal, terminal);
    const { terminal: id } = terminal;
    this.local.loop.give(node, { kind: 'terminal-open', terminal: id, cols, rows });
    this.settle();
    return terminal;
  }

  /** Types into a terminal at the current virtual time. */
  type(to: TypedTerminal, data: string): void {
    const { terminal, node } = to;
    this.local.loop.give(node, { kind: 'terminal-data', terminal, data });
    this.settle();
  }

  resize(of: TypedTerminal, cols: number, rows: number): void {
    const { terminal, node } = of;
    this.local.loop.give(node, { kind: 'terminal-resize', terminal, cols, rows });
    this.settle();
  }

  closeTerminal(which: TypedTerminal): void {
    const { terminal, node } = which;
    this.local.loop.give(node, { kind: 'terminal-close', terminal });
    this.settle();
  }

  /** Finds a terminal by ID, so that a cloned cluster can use its own copy of the terminal. */
  terminal(id: string): TypedTerminal | undefined {
    return this.sessions.terminals.get(id);
  }

  // --- the Engine API

  openApi(node: string, request: ApiRequest, handlers: ApiHandlers): ApiExchange {
    const call = this.newId('a');
    const { loop } = this.local;
    this.sessions.calls.set(call, handlers);
    loop.give(node, { kind: 'api-request', call, request });
    this.settle();
    const tell = (input: Parameters<typeof loop.give>[1]) => {
      this.local.loop.give(node, input);
      this.settle();
    };
    return {
      send: (data) => tell({ kind: 'api-data', call, data }),
      closeInput: () => tell({ kind: 'api-close-input', call }),
      hangUp: () => tell({ kind: 'api-hang-up', call }),
    };
  }

  /** Runs one request to completion; returns undefined on timeout. */
  requestApi(
    node: string,
    request: ApiRequest,
    limitUs = DEFAULT_LIMIT_US,
  ): CollectedResponse | undefined {
    const collector = new ApiCollector();
    const exchange = this.openApi(node, request, collector);
    if (!this.runUntil(() => collector.ended, limitUs)) exchange.hangUp();
    return collector.ended ? collector.response() : undefined;
  }

  /** GETs a JSON document, for conditions and checks. */
  getJson(node: string, path: string): unknown {
    const response = this.requestApi(node, {
      method: 'GET',
      path,
      headers: {},
      body: encodeUtf8(''),
    });
    return response && response.status < 300 ? JSON.parse(response.text()) : undefined;
  }

  // --- fault injection

  /** Runs one chaos command at the current time. */
  chaos(line: string): { readonly text: string; readonly exitCode: number } {
    const { loop } = this.local;
    const id = loop.giveChaos(line);
    this.settle();
    const answer = loop.takeAnswers().find((entry) => entry.id === id);
    assert(answer, 'a chaos line is answered at once');
    return answer;
  }

  /** Cuts or restores power, kills every process, or gracefully stops or starts the daemon. */
  power(node: string, what: 'off' | 'on' | 'kill' | 'stop' | 'start'): void {
    const inputs = {
      off: { kind: 'power-off' },
      on: { kind: 'boot' },
      kill: { kind: 'power-off', keepsLink: true },
      stop: { kind: 'shutdown', keepsLink: true },
      start: { kind: 'boot' },
    } as const;
    this.local.loop.give(node, inputs[what]);
    this.settle();
  }

  addInterface(node: string, name: string, address: string): void {
    this.local.loop.give(node, { kind: 'add-interface', name, address });
    this.settle();
  }

  /** The files of a node that has lost its power lose the writes that weren't synced. */
  loseUnsynced(node: string): void {
    this.local.loop.give(node, { kind: 'lose-unsynced' });
    this.settle();
  }

  fault(node: string, fault: MachineFault): void {
    this.local.loop.give(node, { kind: 'fault', fault });
    this.settle();
  }

  writeFile(node: string, path: string, data: string | Uint8Array, mode = 0o644): void {
    const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
    this.local.loop.give(node, { kind: 'write-file', path, data: bytes, mode });
    this.settle();
  }

  addNode(): string {
    const name = this.local.loop.addNode();
    this.settle();
    return name;
  }

  removeNode(node: string): void {
    this.local.loop.removeNode(node);
    this.settle();
  }

  // --- reading the cluster's state

  screen(node: string): NodeScreen {
    return this.local.observe(node);
  }

  machine(node: string): Machine {
    return this.local.machine(node);
  }

  /** The results of `chaos traffic` so far. */
  requests(): RequestReport | undefined {
    return this.local.loop.clients.report();
  }

  /** The input of `modelOf`. `followed` are requests of `chaos traffic`, as in the `request:ID` topics. */
  report({ withCalls = false, followed = [] as readonly string[] } = {}): ClusterReport {
    const read = (node: string) => {
      if (!withCalls) return this.screen(node);
      const { calls, callLog } = this.machine(node).observe(['calls', 'call-log']);
      return calls && callLog ? { ...this.screen(node), calls, callLog } : this.screen(node);
    };
    const screens = Object.fromEntries(this.nodes.map((node) => [node, read(node)]));
    const { loop } = this.local;
    const report = reportOf(loop, screens);
    if (!withCalls) return report;
    return {
      ...report,
      inFlight: loop.clients.inFlight(followed),
      linkHolds: loop.lan.holds.read(),
    };
  }

  /** The traces of the latest commands, oldest first. */
  commands() {
    return this.local.loop.commands.all();
  }

  notices() {
    return this.local.loop.notices.all;
  }

  /** Returns the internal events (X-ray records) that nodes have reported since the last call. */
  takeXray(): XrayEvent[] {
    return this.sessions.takeXray();
  }

  /** Messages on the LAN since the last call; only the newest if there are many. */
  takeFlights(): readonly Flight[] {
    return this.local.loop.lan.traffic.take().flights;
  }

  /** Messages sent on the LAN since the run began. */
  messagesSent(): number {
    const total = this.local.loop.lan.traffic.total();
    return Object.values(total).reduce((sum, count) => sum + count, 0);
  }

  traceHash(): string {
    return this.local.traceHash();
  }

  save(): SavedRun {
    return this.local.loop.save();
  }

  /**
   * Creates an independent copy that continues identically. Look up its programs and terminals by ID. API
   * exchanges in progress lose their handlers.
   */
  clone(): InlineCluster {
    const copy = Object.create(InlineCluster.prototype) as InlineCluster;
    Object.assign(copy, {
      options: this.options,
      local: this.local.clone(),
      sessions: this.sessions.clone(),
      lastId: this.lastId,
    });
    return copy;
  }

  /** A copy in which the rest of the run that is being replayed never happens. */
  fork(): InlineCluster {
    const copy = this.clone();
    copy.local.loop.log.takeAhead(Infinity);
    return copy;
  }

  sandbox(): Sandbox {
    return new FleetSandbox(new Copy(this.local.loop, LocalFleet.copying(this.local)));
  }

  // --- private helpers

  private newId(prefix: string): string {
    return `${prefix}${++this.lastId}`;
  }

  /** Processes the inputs that are queued for the current virtual time. */
  private settle(): void {
    this.runTo(this.local.loop.edge());
  }

  private pump(): void {
    for (const exported of this.local.loop.takeExported()) this.sessions.deliver(exported);
  }
}

function result(run: ExecRun, exitCode: number): ExecResult {
  const { stdout, stderr, startedAt, endedAt = startedAt } = run;
  return { stdout, stderr, exitCode, startedAt, endedAt };
}
