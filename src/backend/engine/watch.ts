/**
 * Keeps the state that the page shows for a node up to date. It polls the engine after each event and
 * periodically, and polls a manager's tasks every second because they change without events. Swarm queries
 * can hang while there is no leader, so they are sent separately and don't hold up the other queries.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { request, type ClientRequest } from 'node:http';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import { CHECK_LABEL, type NodeScreen, type SystemInfo } from '../../api/index.ts';
import { logFault } from '../faults.ts';
import { DETACHED, endProgram } from '../cluster/command.ts';
import { getJson } from './exchange.ts';
import { membersOf, readGossipLine, type GossipState } from './gossip-log.ts';
import { IDLE_POLL_MS } from './idleness.ts';
import { readRaftLine, type RaftState } from './raft-log.ts';
import { UnhealthyTasks, ailingAmong } from './health-streaks.ts';
import { NO_ANSWERS, screenOf, swarmNetworkOf, type Answers, type Cluster } from './screen.ts';

/** The interval between polls when there are no events. */
const ROUND_MS = 1000;
/**
 * The polling interval for an idle engine. An engine spawns programs to answer `/info`, so polling ninety
 * idle engines every second would keep one CPU busy.
 */
const CALM_MS = 5000;
/** How long to keep polling frequently after an event, because more changes may follow. */
const LIVELY_MS = 2500;
/** The delay after an event, so that a burst of events triggers a single poll. */
const SOON_MS = 120;
const ANSWER_MS = 4000;
const LINE_MAX = 4000;
/** Matches the engine's log lines about Raft and gossip. */
const RELEVANT_LOG_LINES = 'module=raft|memberlist|gossip cluster|change state Node';
const ROUTING_EVENTS = /"Action":"(start|kill|die|health_status)/;

const LOG = '/var/log/dockerd.log';
/** The log outlives reboots. Lines from before the engine's last start would replay old elections as new. */
const FOLLOW_LOG = `start=$(grep -an 'msg="Starting up"' ${LOG} | tail -n 1 | cut -d: -f1)
tail -n +\${start:-1} -F ${LOG} | grep -a --line-buffered -E "${RELEVANT_LOG_LINES}"`;

type Lane = 'engine' | 'swarm';

/** A node whose engine is watched. */
export interface Watched {
  readonly plan: { readonly name: string; readonly address: string };
  readonly power: 'on' | 'off';
  readonly socket: string;
  /**
   * Wraps a command so that it runs inside the node. If this method is absent, the engine's log can't be
   * read.
   */
  inside?(command: readonly string[]): readonly string[];
}

export class EngineWatch {
  private readonly machine: Watched;
  private readonly changed: () => void;
  private readonly taskChanged: (() => void) | undefined;
  private readonly isIdle: (() => boolean) | undefined;
  raft: RaftState | undefined;
  /** True if the engine didn't respond to the last poll. */
  silent = false;
  newsAt = 0;
  private answers: Answers = NO_ANSWERS;
  private gossip: GossipState = new Map();
  private readonly unhealthy = new UnhealthyTasks();
  private readonly timers = new Map<Lane, NodeJS.Timeout>();
  private readonly asking = new Set<Lane>();
  private readonly askedAt = { engine: -Infinity, swarm: -Infinity };
  /** Undefined while the engine is stopped or restarts. */
  private events: ClientRequest | undefined;
  private retry: NodeJS.Timeout | undefined;
  private log: ChildProcess | undefined;
  private running = false;
  /** Whether the containers have been listed since the engine started. */
  private hasListed = false;

  /**
   * `changed` is called whenever a change in the engine's state is detected, and `taskChanged` as soon as
   * an event may affect load balancing. Polls are rare while `isIdle` returns true (idleness.ts).
   */
  constructor(
    machine: Watched,
    changed: () => void,
    taskChanged?: () => void,
    isIdle?: () => boolean,
  ) {
    this.machine = machine;
    this.changed = changed;
    this.taskChanged = taskChanged;
    this.isIdle = isIdle;
  }

  /** The engine's latest system info. */
  get info(): SystemInfo | undefined {
    return this.answers.info;
  }

  /** The swarm's records, if the node is a manager. */
  get cluster(): Cluster | undefined {
    return this.info?.Swarm.ControlAvailable ? this.answers.cluster : undefined;
  }

  /** IDs of the engine's overlay networks. */
  get overlays(): string[] {
    const found = this.answers.networks.filter(({ Driver }) => Driver === 'overlay');
    return this.nodeId === '' ? [] : found.map(({ Id }) => Id);
  }

  /** The swarm node ID; '' while the node isn't in a swarm. */
  get nodeId(): string {
    return this.answers.info?.Swarm.NodeID ?? '';
  }

  start(): void {
    if (this.running) return;
    this.running = true;
    // The last node list may still name this node as the leader.
    this.answers = NO_ANSWERS;
    this.hasListed = false;
    this.forgetSwarm();
    this.follow();
    this.listen();
    this.askSoon(0);
  }

  stop(): void {
    this.running = false;
    for (const timer of this.timers.values()) clearTimeout(timer);
    clearTimeout(this.retry);
    this.events?.destroy();
    if (this.log?.pid !== undefined) endProgram(this.log.pid);
    this.changed();
  }

  screen(raftIds: ReadonlyMap<string, string>): NodeScreen {
    const { plan, power } = this.machine;
    const { raft } = this;
    // A node that boots has power before its engine responds. Its containers from before are no longer running.
    const answers = this.running && this.hasListed ? this.answers : NO_ANSWERS;
    const gossip = this.gossip.size > 0 ? membersOf(this.gossip, Date.now()) : undefined;
    return screenOf({ ...plan, power, answers, raft, raftIds, gossip });
  }

  private forgetSwarm(): void {
    const { cluster: _cluster, ...rest } = this.answers;
    this.answers = rest;
    this.raft = undefined;
    this.gossip = new Map();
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
    const isRecent = performance.now() - this.askedAt[lane] < IDLE_POLL_MS;
    if (isRecent && !this.silent && this.isIdle?.()) return this.schedule(lane, ROUND_MS);
    this.asking.add(lane);
    const wasSilent = this.silent;
    try {
      const found = await this.askDue(lane);
      if (!this.running) return;
      const before = [this.answers, this.hasListed, wasSilent];
      if (this.nodeId !== '' && found.info?.Swarm.LocalNodeState === 'inactive') this.forgetSwarm();
      if (found.containers) this.hasListed = true;
      else if (lane === 'engine' && !this.events) this.hasListed = false;
      this.answers = { ...this.answers, ...found };
      if (!isDeepStrictEqual(before, [this.answers, this.hasListed, this.silent])) this.changed();
    } catch (error) {
      // An engine of another version may send a response that we can't parse.
      logFault(`engine on ${this.machine.plan.name}`, error);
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
    const shown = containers?.filter(({ Labels }) => !Labels?.[CHECK_LABEL]);
    const ailing = shown && (await ailingAmong(shown, (path) => this.get(path)));
    return {
      ...(shown && ailing ? { containers: this.unhealthy.mark(shown), ailing } : {}),
      ...(images ? { images } : {}),
    };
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

  /** Asks this manager for the swarm's state. Returns undefined while there is no leader. */
  private async askManager(): Promise<Cluster | undefined> {
    const [nodes, services, tasks, networks, secrets, configs] = await Promise.all([
      this.get<Cluster['nodes']>('/nodes'),
      this.get<Cluster['services']>('/services'),
      this.get<Cluster['tasks']>('/tasks'),
      this.get<Answers['networks']>('/networks?filters={"scope":["swarm"]}'),
      this.get<Cluster['secrets']>('/secrets'),
      this.get<Cluster['configs']>('/configs'),
    ]);
    if (!nodes || !services || !tasks) return undefined;
    return {
      nodes,
      services,
      tasks,
      networks: (networks ?? []).map(swarmNetworkOf),
      secrets: secrets ?? [],
      configs: configs ?? [],
    };
  }

  private get<T>(path: string): Promise<T | undefined> {
    return getJson(this.machine.socket, encodeURI(path), ANSWER_MS);
  }

  /** Any event triggers a new poll. */
  private listen(): void {
    const { socket: socketPath } = this.machine;
    const events = request({ socketPath, path: '/events' }, (answer) => {
      answer.on('data', (chunk: Buffer) => {
        this.askSoon(SOON_MS);
        if (this.unhealthy.read(chunk.toString())) {
          this.answers = {
            ...this.answers,
            containers: this.unhealthy.mark(this.answers.containers),
          };
          this.changed();
        }
        if (chunk.includes('com.docker.swarm.task.id') && ROUTING_EVENTS.test(chunk.toString()))
          this.taskChanged?.();
      });
      answer.on('error', () => undefined);
    });
    events.on('error', () => undefined);
    events.on('close', () => {
      if (!this.running || this.events !== events) return;
      this.events = undefined;
      this.askSoon(0);
      this.retry = setTimeout(() => this.listen(), ROUND_MS);
    });
    events.end();
    this.events = events;
  }

  private follow(): void {
    const command = this.machine.inside?.(['sh', '-c', FOLLOW_LOG]);
    if (!command) return;
    const log = spawn(command[0]!, command.slice(1), {
      stdio: ['ignore', 'pipe', 'ignore'],
      ...DETACHED,
    });
    log.on('error', (error) => logFault('engine log', error));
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

/** Keeps only the `/info` fields that the page shows, because the others change constantly. */
function shownOf(info: SystemInfo): SystemInfo {
  const { ID, Name, ServerVersion, NCPU, MemTotal, Containers, ContainersRunning, Images } = info;
  const { Swarm } = info;
  return { ID, Name, ServerVersion, NCPU, MemTotal, Containers, ContainersRunning, Images, Swarm };
}
