/**
 * One page's WebSocket connection: terminals, Engine API exchanges, calls, and state updates about ten times
 * a second. Several pages can view the same cluster.
 */
import { isDeepStrictEqual } from 'node:util';
import type { IPty } from '@lydell/node-pty';
import { toJson, english } from '../../lib/base/index.ts';
import type { InFlightReport, RequestReport } from '../../api/index.ts';
import {
  ScreenSource,
  FlowControl,
  TraceSource,
  UpdateGate,
  type ApiExchange,
  type FromBackend,
  type FromCluster,
  type LoggedInput,
  type TerminalPurpose,
  type ToCluster,
} from '../../host/index.ts';
import { CommandLog } from '../../sim/loop/index.ts';
import { openAtAnyEngine } from '../engine/api-version.ts';
import type { RealCluster } from '../engine/cluster.ts';
import { badRequest, json } from '../engine/exchange.ts';
import { lookAt, writeFile } from '../engine/look.ts';
import { TaskEvents } from '../engine/task-events.ts';
import { logFault, logged, messageOf } from '../faults.ts';
import { endProgram } from '../cluster/command.ts';
import { relativeTo } from '../traffic/traffic.ts';
import { BuiltInNotices } from './built-in-notices.ts';
import { readArguments, readMessage, type Subject, type Unreadable } from './messages.ts';
import { NO_TRAFFIC, PacketFlights } from './packet-flights.ts';
import { RequestWatch } from './request-watch.ts';
import { ShellMarks } from './shell-marks.ts';

/** The session interface that a page needs. */
export interface PageSession {
  /** Resolves to the cluster once it is ready. */
  cluster(nodes: number): Promise<RealCluster>;
  /** Records user activity. */
  touch(what: string): void;
  /** Milliseconds since the session started. */
  ageMs(): number;
}

/** The subset of the page's socket that is used here. */
export interface PageSocket {
  send(text: string): void;
  close(code: number, reason: string): void;
}

const UPDATE_MS = 100;
/** While nothing changes, the page is still sent the current time after this many update intervals. */
const IDLE_UPDATES = 10;
const TERMINALS_MAX = 40;
const EXCHANGES_MAX = 200;
/** The interval at which packet counters are read and nodes are polled for new network requests. */
const PACKETS_MS = 1000;

export class PageLink {
  private readonly socket: PageSocket;
  private readonly session: PageSession;
  private cluster: RealCluster | undefined;
  /** Messages that arrived before the cluster was ready. */
  private early: ToCluster[] = [];
  private readonly source = new ScreenSource();
  private readonly terminals = new Map<string, IPty>();
  /** Flow control: a terminal that prints faster than the page renders is paused. */
  private readonly flowControl = new FlowControl();
  private readonly gate = new UpdateGate((batch) => this.send({ batch }));
  private readonly exchanges = new Map<string, ApiExchange>();
  private inputs: LoggedInput[] = [];
  private lastInput = 0;
  private readonly commands = new CommandLog();
  private readonly traces = new TraceSource(this.commands);
  private readonly marks = new Map<string, ShellMarks>();
  /** The shells of an attached swarm, and of a cluster from an earlier release, report no commands. */
  private hasMarks = false;
  private version = -1;
  private idle = 0;
  private timer: NodeJS.Timeout | undefined;
  private packetTimer: NodeJS.Timeout | undefined;
  private requestTimer: NodeJS.Timeout | undefined;
  private isClosed = false;
  private started: Promise<RealCluster> | undefined;
  private readonly packets = new PacketFlights();
  private seen: ReturnType<PacketFlights['since']> | undefined;
  private readonly requests = new RequestWatch(this.commands, () => this.cluster!.screens());
  private readonly tasks = new TaskEvents();
  private readonly notices = new BuiltInNotices();
  /** The results of `chaos traffic` that the page already has. */
  private inFlight: InFlightReport | undefined;
  private report: RequestReport | undefined;
  /** The time at which the page's clock showed zero, in microseconds since the Unix epoch. */
  private origin: number | undefined;
  /** The shells in which the guide runs its scripts. */
  private readonly purposes = new Map<string, TerminalPurpose>();

  constructor(socket: PageSocket, session: PageSession) {
    this.socket = socket;
    this.session = session;
  }

  receive(text: string): void {
    const message = readMessage(text);
    if (!message) {
      this.socket.close(1008, english`The server received an invalid message`);
      return;
    }
    if ('batch' in message) for (const each of message.batch) this.attempt(each);
    else void this.answer(message.call, message.name, message.args);
  }

  /**
   * Handles a message from the page. A failure ends only the call or terminal that the message is about, not
   * the page's whole connection.
   */
  private attempt(message: ToCluster | Unreadable): void {
    if (message.kind === 'unreadable') return this.refuse(message.about, message.why);
    try {
      this.take(message);
    } catch (error) {
      if (message.kind !== 'fetched' && message.kind !== 'drawn')
        this.refuse(message, messageOf(error));
    }
  }

  private refuse(about: Subject, why: string): void {
    if ('terminal' in about) {
      const { terminal } = about;
      this.post({ kind: 'terminal', terminal, data: `\r\ndrydock: ${why}\r\n` });
      if (!this.terminals.has(terminal)) this.post({ kind: 'terminal-closed', terminal });
      return;
    }
    const { call } = about;
    const exchange = this.exchanges.get(call);
    exchange?.hangUp();
    this.exchanges.delete(call);
    if (!exchange) {
      const { status, headers, body: data } = badRequest(why);
      this.post({ kind: 'api-head', call, head: { status, headers, hijacked: false } });
      this.post({ kind: 'api-data', call, data });
    }
    this.post({ kind: 'api-end', call });
  }

  close(): void {
    clearInterval(this.timer);
    clearTimeout(this.packetTimer);
    clearTimeout(this.requestTimer);
    this.isClosed = true;
    for (const { pid } of this.terminals.values()) endProgram(pid, 'SIGHUP');
    for (const exchange of this.exchanges.values()) exchange.hangUp();
  }

  private send(message: FromBackend): void {
    this.socket.send(toJson(message));
  }

  private post(message: FromCluster): void {
    this.gate.pass([message]);
  }

  private async answer(call: number, name: string, args: readonly unknown[]): Promise<void> {
    try {
      const value = await this.call(name, args);
      this.send({ answer: call, ...(value === undefined ? {} : { value }) });
    } catch (error) {
      this.send({ answer: call, error: messageOf(error) });
    }
  }

  private async call(name: string, args: readonly unknown[]): Promise<unknown> {
    if (name === 'start') {
      const [{ scenario, awaitsDrawing }] = readArguments('start', args);
      if (this.started) throw new Error('the cluster has already been started');
      this.gate.isOn = awaitsDrawing;
      this.started = this.session.cluster(scenario.nodes);
      const cluster = await this.started;
      if (this.isClosed) throw new Error('the page has disconnected');
      this.cluster = cluster;
      this.timer = setInterval(() => this.update(), UPDATE_MS);
      this.lookAtPackets(cluster).catch(logged('packets'));
      this.pollRequestsIn(0);
      for (const message of this.early.splice(0)) this.attempt(message);
      return this.cluster.refuses;
    }
    // The guide may write a file while the nodes are still starting.
    if (!this.cluster && name !== 'stop') await this.started;
    const { cluster } = this;
    if (!cluster) throw new Error('the cluster has not been started');
    switch (name) {
      case 'stop':
        return undefined;
      case 'resend':
        this.source.forget();
        this.version = -1;
        this.report = undefined;
        return undefined;
      case 'chaos': {
        const [line] = readArguments('chaos', args);
        return this.breakBy(line);
      }
      case 'addNode': {
        const added = await cluster.add();
        this.note('', 'room', `add ${added}`);
        return added;
      }
      case 'removeNode': {
        const [node] = readArguments('removeNode', args);
        this.note('', 'room', `remove ${node}`);
        return cluster.remove(node);
      }
      case 'look': {
        const [node, request] = readArguments('look', args);
        if (request.path !== '/xray/pulls' || !cluster.hub)
          return lookAt(cluster.machine(node), request);
        const zeroUs = Date.now() * 1000 - this.nowUs();
        const { pulls } = cluster.hub;
        return json(
          200,
          pulls.map((pull) => ({ ...pull, at: pull.unixMs * 1000 - zeroUs })),
        );
      }
      case 'writeFile': {
        const [node, path, data, mode] = readArguments('writeFile', args);
        cluster.noteUse?.();
        return writeFile(cluster.machine(node), path, data, mode);
      }
      default:
        throw new Error('real engines run in real time: they cannot be paused, sped up or rewound');
    }
  }

  private async breakBy(line: string): Promise<{ text: string; exitCode: number }> {
    this.note('', 'chaos', `chaos ${line}`);
    const { id, at } = this.inputs.at(-1)!;
    const answer = await this.cluster!.break(line);
    this.commands.addChaos(id, at, line, answer);
    return { text: answer.text, exitCode: answer.exitCode };
  }

  private take(message: ToCluster): void {
    if (!this.cluster) {
      if (this.early.length >= EXCHANGES_MAX) throw new Error('the cluster is not ready yet');
      this.early.push(message);
      return;
    }
    switch (message.kind) {
      case 'terminal-open':
        return this.openTerminal(message);
      case 'terminal-data':
        this.noteKeys(message);
        return this.terminals.get(message.terminal)?.write(message.data);
      case 'terminal-resize':
        return this.resize(message);
      case 'terminal-close':
        return this.closeTerminal(message.terminal);
      case 'terminal-drawn':
        return this.goOn(message);
      case 'drawn':
        return this.gate.drawn();
      case 'api-request':
        return this.openExchange(message);
      case 'api-data':
        return this.exchanges.get(message.call)?.send(message.data);
      case 'api-close-input':
        return this.exchanges.get(message.call)?.closeInput();
      case 'api-hang-up':
        return this.exchanges.get(message.call)?.hangUp();
    }
  }

  private openTerminal({
    node,
    terminal,
    cols,
    rows,
    purpose,
  }: ToCluster & { kind: 'terminal-open' }): void {
    if (this.terminals.has(terminal)) throw new Error('this terminal is already open');
    const machine = this.cluster?.machine(node);
    const closed = () => this.post({ kind: 'terminal-closed', terminal });
    if (machine?.power !== 'on' || this.terminals.size >= TERMINALS_MAX) return closed();
    const way = this.cluster?.pageProxy?.admit({
      chaos: (line) => this.breakBy(line),
      edit: (path) => this.post({ kind: 'edit', terminal, path }),
    });
    const shell = machine.openTerminal(cols, rows, way?.variable);
    this.terminals.set(terminal, shell);
    if (purpose) this.purposes.set(terminal, purpose);
    if (way) this.marks.set(terminal, this.marksOf(node, way.variable, purpose));
    shell.onData((output) => {
      const data = this.marks.get(terminal)?.take(output) ?? output;
      if (data === '') return;
      this.post({ kind: 'terminal', terminal, data });
      this.flowControl.give(terminal, data.length);
      if (this.flowControl.isBehind(terminal)) shell.pause();
    });
    shell.onExit(() => {
      this.terminals.delete(terminal);
      this.marks.delete(terminal);
      this.purposes.delete(terminal);
      this.flowControl.forget(terminal);
      way?.leave();
      closed();
    });
  }

  private marksOf(node: string, variable: string, purpose?: TerminalPurpose): ShellMarks {
    return new ShellMarks(variable.slice(-12), (id, pid, event) => {
      this.hasMarks = true;
      if (purpose) return;
      const at = this.nowUs();
      this.commands.add(id, { at, node, pid, event });
      if (this.requests.noteEvent(node, id, at, event) && this.requestTimer) this.pollRequestsIn(0);
    });
  }

  private nowUs(): number {
    return this.session.ageMs() * 1000;
  }

  private resize({ terminal, cols, rows }: ToCluster & { kind: 'terminal-resize' }): void {
    try {
      this.terminals.get(terminal)?.resize(cols, rows);
    } catch {
      // Resizing fails if the shell has just exited. Ignore that, since the page is about to be notified of
      // the exit.
    }
  }

  private closeTerminal(terminal: string): void {
    const shell = this.terminals.get(terminal);
    if (shell) endProgram(shell.pid, 'SIGHUP');
  }

  private goOn({ terminal, length }: ToCluster & { kind: 'terminal-drawn' }): void {
    this.flowControl.drawn(terminal, length);
    if (!this.flowControl.isBehind(terminal)) this.terminals.get(terminal)?.resume();
  }

  private openExchange({ node, call, request }: ToCluster & { kind: 'api-request' }): void {
    if (this.exchanges.has(call)) throw new Error('this request is already in progress');
    const machine = this.cluster?.machine(node);
    const end = () => {
      this.exchanges.delete(call);
      this.post({ kind: 'api-end', call });
    };
    if (machine?.power !== 'on' || this.exchanges.size >= EXCHANGES_MAX) return end();
    const exchange = openAtAnyEngine(machine.socket, request, {
      head: (head) => this.post({ kind: 'api-head', call, head }),
      data: (data) => this.post({ kind: 'api-data', call, data }),
      end,
    });
    this.exchanges.set(call, exchange);
  }

  private noteKeys({ node, terminal, data }: ToCluster & { kind: 'terminal-data' }): void {
    const purpose = this.purposes.get(terminal);
    if (purpose === 'check') return this.requests.noteCheck(node, this.nowUs());
    if (purpose === 'setup') return this.noteSetup(node, data);
    this.note(node, data.includes('\r') ? 'return' : 'keys', `type ${JSON.stringify(data)}`);
    const marks = this.marks.get(terminal);
    if (marks && data.includes('\r')) marks.input = this.lastInput;
  }

  /** A setup isn't the user's command, but its trace keeps its effects out of the stories of earlier ones. */
  private noteSetup(node: string, data: string): void {
    const id = ++this.lastInput;
    const place = { at: this.nowUs(), node, pid: 0 };
    this.commands.add(id, { ...place, event: { kind: 'line', text: '', isExec: true } });
    this.commands.add(id, { ...place, event: { kind: 'attempt' } });
    this.commands.add(id, { ...place, event: { kind: 'line-end', status: 0, error: '' } });
    this.cluster!.noteUse?.();
    this.session.touch(`type ${JSON.stringify(data)}`);
  }

  /** Records a user action for the page's timeline. */
  private note(node: string, kind: LoggedInput['kind'], label: string): void {
    const at = this.nowUs();
    const input = { id: ++this.lastInput, at, kind, node, label };
    this.inputs.push(input);
    if (kind === 'return') this.requests.noteReturn(node, input.id, at);
    if (kind !== 'keys') this.cluster?.noteUse?.();
    this.session.touch(label);
  }

  private update(): void {
    try {
      // Real engines can't wait for the page, so the next update covers the gap.
      if (this.cluster && !this.gate.isFull) this.postUpdate(this.cluster);
    } catch (error) {
      logFault('update', error);
    }
  }

  private postUpdate(cluster: RealCluster): void {
    const { inputs } = this;
    const { flights = [], traffic = NO_TRAFFIC } = this.seen ?? {};
    const hops = this.requests.take();
    const commands = this.hasMarks ? this.traces.take(this.version < 0) : undefined;
    const news = inputs.length + flights.length + hops.length + (commands?.length ?? 0);
    const notices = this.notices.take(cluster.hub?.pulls);
    const same =
      this.version === cluster.version &&
      this.report === cluster.requests?.() &&
      news === 0 &&
      !notices;
    const inFlight = cluster.inFlight?.(this.originUs());
    if (same && isDeepStrictEqual(inFlight, this.inFlight) && ++this.idle < IDLE_UPDATES) return;
    this.inFlight = inFlight;
    this.idle = 0;
    this.version = cluster.version;
    this.inputs = [];
    this.seen = undefined;
    const screens = cluster.screens();
    const patches = screens.flatMap((screen) => this.source.patch(screen.name, screen) ?? []);
    const clock = { now: this.nowUs(), speed: 1, paused: false };
    const { nodes, links, faults } = cluster;
    const xray = [...hops, ...this.tasks.since(screens, clock.now)];
    const requests = this.takeReport(cluster);
    const rest = { inputs, flights, traffic, xray, requests, commands, knownUntil: undefined };
    this.post({
      kind: 'update',
      update: {
        clock,
        nodes,
        links,
        faults,
        patches,
        inFlight,
        notices: notices ?? 'unchanged',
        ...rest,
      },
    });
  }

  private takeReport(cluster: RealCluster): RequestReport | 'unchanged' | undefined {
    const before = this.report;
    this.report = cluster.requests?.();
    if (!this.report) return undefined;
    return this.report === before ? 'unchanged' : relativeTo(this.report, this.originUs());
  }

  private originUs(): number {
    return (this.origin ??= Math.round(Date.now() - this.session.ageMs()) * 1000);
  }

  /** Polls the traffic between nodes for as long as the page is connected and the LAN can be inspected. */
  private async lookAtPackets(cluster: RealCluster): Promise<void> {
    const talks = await cluster.packets?.().catch(() => undefined);
    if (!talks || this.isClosed) return;
    this.seen = this.packets.since(talks, this.nowUs(), cluster.links);
    this.packetTimer = setTimeout(
      () => void this.lookAtPackets(cluster).catch(logged('packets')),
      PACKETS_MS,
    );
  }

  /** `requestTimer` is undefined during a poll, so that polls don't overlap. */
  private pollRequestsIn(delayMs: number): void {
    clearTimeout(this.requestTimer);
    this.requestTimer = setTimeout(
      () => void this.pollRequests().catch(logged('requests')),
      delayMs,
    );
  }

  private async pollRequests(): Promise<void> {
    this.requestTimer = undefined;
    const at = this.nowUs();
    if (this.requests.isDue(at)) {
      // A poll fails if a node loses power in the middle of it.
      const tables = await this.cluster!.connections?.().catch(() => undefined);
      if (tables) this.requests.notePoll(tables, at);
    }
    if (!this.isClosed && this.cluster!.connections) this.pollRequestsIn(PACKETS_MS);
  }
}
