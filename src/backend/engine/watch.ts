/**
 * Keeps a node's screen up to date: asks its engine again when an event says that something happened, and now
 * and then besides; a manager for its tasks every second, for these change without events. What may hang while
 * a swarm has no leader is asked apart from what never does.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { request, type ClientRequest } from 'node:http';
import { createInterface } from 'node:readline';
import { jsonRequest, type NodeScreen, type SystemInfo } from '../../api';
import { logFault } from '../faults';
import { DETACHED, endProgram } from '../cluster/command';
import { ask } from './exchange';
import { membersOf, readGossipLine, type GossipState } from './gossip-log';
import { readRaftLine, type RaftState } from './raft-log';
import { NO_ANSWERS, screenOf, type Answers, type Cluster } from './screen';

/** Between two rounds of questions without an event. */
const ROUND_MS = 1000;
/** For `/info` an engine starts programs: asked every second, ninety idle ones keep a processor busy. */
const CALM_MS = 5000;
/** What an event tells of may go on for so long. */
const LIVELY_MS = 2500;
/** After an event, so that a flood of them is one round. */
const SOON_MS = 120;
const ANSWER_MS = 4000;
const LINE_MAX = 4000;
/** Lines of its log that tell of Raft and of gossip. */
const TELLING = 'module=raft|memberlist|gossip cluster|change state Node';

type Lane = 'engine' | 'swarm';

/** A machine whose engine is watched. */
export interface Watched {
  readonly plan: { readonly name: string; readonly address: string };
  readonly power: 'on' | 'off';
  readonly socket: string;
  /** The command that runs a program in it; without one, its engine's log cannot be read. */
  inside?(command: readonly string[]): readonly string[];
}

export class EngineWatch {
  raft: RaftState | undefined;
  /** Its engine did not answer the last time. */
  silent = false;
  private answers: Answers = NO_ANSWERS;
  private gossip: GossipState = new Map();
  private readonly timers = new Map<Lane, NodeJS.Timeout>();
  private readonly asking = new Set<Lane>();
  private newsAt = 0;
  private readonly askedAt = { engine: -Infinity, swarm: -Infinity };
  private events: ClientRequest | undefined;
  private log: ChildProcess | undefined;
  private running = false;

  /** `changed` is called after each change of what is known. */
  constructor(
    private readonly machine: Watched,
    private readonly changed: () => void,
  ) {}

  /** What its engine last said of itself. */
  get info(): SystemInfo | undefined {
    return this.answers.info;
  }

  /** The swarm's records, if it is a manager. */
  get cluster(): Cluster | undefined {
    return this.info?.Swarm.ControlAvailable ? this.answers.cluster : undefined;
  }

  /** Ids of the overlay networks that its engine has. */
  get overlays(): string[] {
    const found = this.answers.networks.filter(({ Driver }) => Driver === 'overlay');
    return this.nodeId === '' ? [] : found.map(({ Id }) => Id);
  }

  /** Swarm's id of the node; '' while it is in none. */
  get nodeId(): string {
    return this.answers.info?.Swarm.NodeID ?? '';
  }

  start(): void {
    if (this.running) return;
    this.running = true;
    this.raft = undefined;
    this.gossip = new Map();
    this.follow();
    this.listen();
    this.askSoon(0);
  }

  stop(): void {
    this.running = false;
    for (const timer of this.timers.values()) clearTimeout(timer);
    this.events?.destroy();
    if (this.log?.pid !== undefined) endProgram(this.log.pid);
    this.changed();
  }

  screen(raftIds: ReadonlyMap<string, string>): NodeScreen {
    const { plan, power } = this.machine;
    const { answers, raft } = this;
    const gossip = this.gossip.size > 0 ? membersOf(this.gossip, Date.now()) : undefined;
    return screenOf({ ...plan, power, answers, raft, raftIds, gossip });
  }

  private askSoon(delayMs: number): void {
    this.newsAt = performance.now();
    for (const lane of ['engine', 'swarm'] as const) this.schedule(lane, delayMs);
  }

  private schedule(lane: Lane, delayMs: number): void {
    if (this.asking.has(lane) || !this.running) return;
    clearTimeout(this.timers.get(lane));
    this.timers.set(
      lane,
      setTimeout(() => void this.round(lane), delayMs),
    );
  }

  private async round(lane: Lane): Promise<void> {
    this.asking.add(lane);
    try {
      const found = await this.askDue(lane);
      if (!this.running) return;
      this.answers = { ...this.answers, ...found };
      this.changed();
    } catch (error) {
      // An engine of another version may answer what we cannot read.
      logFault(`engine of ${this.machine.plan.name}`, error);
    } finally {
      this.asking.delete(lane);
    }
    this.schedule(lane, ROUND_MS);
  }

  private async askDue(lane: Lane): Promise<Partial<Answers>> {
    const now = performance.now();
    const askedAt = this.askedAt[lane];
    if (this.silent || askedAt < this.newsAt + LIVELY_MS || now - askedAt >= CALM_MS) {
      this.askedAt[lane] = now;
      return lane === 'engine' ? this.askEngine() : this.askSwarm();
    }
    const { cluster } = this;
    if (lane === 'engine' || !cluster) return {};
    const [nodes, tasks] = await Promise.all([
      this.get<Cluster['nodes']>('/nodes'),
      this.get<Cluster['tasks']>('/tasks'),
    ]);
    return nodes && tasks ? { cluster: { ...cluster, nodes, tasks } } : {};
  }

  private async askEngine(): Promise<Partial<Answers>> {
    const [containers, images] = await Promise.all([
      this.get<Answers['containers']>('/containers/json?all=1'),
      this.get<Answers['images']>('/images/json'),
    ]);
    return { ...(containers ? { containers } : {}), ...(images ? { images } : {}) };
  }

  private async askSwarm(): Promise<Partial<Answers>> {
    const [info, networks] = await Promise.all([
      this.get<SystemInfo>('/info'),
      this.get<Answers['networks']>('/networks'),
    ]);
    this.silent = info === undefined;
    const cluster = info?.Swarm.ControlAvailable ? await this.askManager() : undefined;
    return {
      ...(info ? { info: shownOf(info) } : {}),
      ...(networks ? { networks } : {}),
      ...(cluster ? { cluster } : {}),
    };
  }

  /** The store as this manager answers it; undefined while there is no leader to ask. */
  private async askManager(): Promise<Cluster | undefined> {
    const [nodes, services, tasks, networks, secrets, configs] = await Promise.all([
      this.get<Cluster['nodes']>('/nodes'),
      this.get<Cluster['services']>('/services'),
      this.get<Cluster['tasks']>('/tasks'),
      this.get<Cluster['networks']>('/networks?filters={"scope":["swarm"]}'),
      this.get<Cluster['secrets']>('/secrets'),
      this.get<Cluster['configs']>('/configs'),
    ]);
    if (!nodes || !services || !tasks) return undefined;
    return {
      nodes,
      services,
      tasks,
      networks: networks ?? [],
      secrets: secrets ?? [],
      configs: configs ?? [],
    };
  }

  private async get<T>(path: string): Promise<T | undefined> {
    const call = jsonRequest('GET', encodeURI(path));
    const { status, body } = await ask(this.machine.socket, call, ANSWER_MS);
    return status === 200 ? (JSON.parse(Buffer.from(body).toString()) as T) : undefined;
  }

  /** Any event means that something is new. */
  private listen(): void {
    const { socket: socketPath } = this.machine;
    const events = request({ socketPath, path: '/events' }, (answer) => {
      answer.on('data', () => this.askSoon(SOON_MS));
      answer.on('error', () => undefined);
    });
    events.on('error', () => undefined);
    events.end();
    this.events = events;
  }

  private follow(): void {
    const find = `tail -n +1 -F /var/log/dockerd.log | grep --line-buffered -E "${TELLING}"`;
    const command = this.machine.inside?.(['sh', '-c', find]);
    if (!command) return;
    const log = spawn(command[0]!, command.slice(1), {
      stdio: ['ignore', 'pipe', 'ignore'],
      ...DETACHED,
    });
    log.on('error', (error) => logFault('log of an engine', error));
    createInterface({ input: log.stdout }).on('line', (line) => {
      if (line.length > LINE_MAX) return;
      const { raft, gossip } = this;
      this.raft = readRaftLine(raft, line);
      this.gossip = readGossipLine(gossip, line);
      if (this.raft === raft && this.gossip === gossip) return;
      this.askSoon(SOON_MS);
      this.changed();
    });
    this.log = log;
  }
}

/** The fields that the page shows; others change all the time. */
function shownOf(info: SystemInfo): SystemInfo {
  const { ID, Name, ServerVersion, NCPU, MemTotal, Containers, ContainersRunning, Images } = info;
  const { Swarm } = info;
  return { ID, Name, ServerVersion, NCPU, MemTotal, Containers, ContainersRunning, Images, Swarm };
}
