/**
 * One user session's cluster: nodes on their own LAN, and a monitor for each node's engine. It supports the
 * same `chaos` commands as the simulator, applied to real nodes and links.
 */
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { jsonRequest, type ActiveFault, type ContainerSummary } from '../../api/index.ts';
import type { InFlightReport, NodeScreen, RequestReport } from '../../api/index.ts';
import type { LinkState, NodeState, Refusals } from '../../host/index.ts';
import {
  Chaos,
  DEFAULT_DISK_DELAY_US,
  Deliveries,
  Network,
  nodeAddress,
  nodeName,
  type ChaosEffect,
  type ChaosMemory,
  type Look,
} from '../../sim/loop/index.ts';
import type { ChaosAnswer, ConnectionTables, Talk } from '../engine/cluster.ts';
import { ask, getJson } from '../engine/exchange.ts';
import { isIdle } from '../engine/idleness.ts';
import { Hub, hubAfter, type HubState } from '../hub/hub.ts';
import type { Uplink } from '../online/uplink.ts';
import { RealTraffic } from '../traffic/traffic.ts';
import { ClusterNode } from './cluster-node.ts';
import type { Driver, SiteRecord } from './driver.ts';
import { HUB_PART, allotments } from './disk-share.ts';
import { BRIDGE_ADDRESS, type Lan } from './lan.ts';
import { NETEM_VERBS, filterRules, shapingLines } from './links.ts';
import { Machine, type MachineLimits, type MachineRecord } from './machine.ts';
import { leavingOf, type LeavingTask } from './mesh.ts';
import { PacketCounter } from './packets.ts';
import { PAGE_PORT, PageProxy } from './page-proxy.ts';

export interface ClusterPlan {
  /** The cluster's ID, used as the name of its folder and its cgroup. */
  readonly id: string;
  readonly folder: string;
  /** The folder with the node disk and images that every cluster starts from (seed.ts). */
  readonly seed: string;
  readonly limits: MachineLimits;
  readonly nodesMax: number;
  /** The cluster's quota on the host's disk for everything it writes; absent if usage isn't tracked. */
  readonly diskBytes?: number;
}

/** The data that a restarted backend needs to resume a cluster. */
export interface ClusterRecord {
  readonly plan: ClusterPlan;
  readonly site: SiteRecord;
  readonly lastNumber: number;
  readonly machines: readonly MachineRecord[];
  readonly links: ReturnType<Network['changed']>;
  readonly chaos: ChaosMemory;
  readonly hub: HubState;
}

/** The simulator's `chaos` subcommands that real nodes don't support, with the reasons. */
const IMPOSSIBLE: Refusals = {
  drop: `individual packets can't be dropped; use "loss" or "cut"`,
  block: 'there is no firewall in front of the nodes; run iptables on a node instead',
  unblock: 'there is no firewall in front of the nodes; run iptables on a node instead',
  mtu: `the network's MTU is fixed; run "ip link set eth0 mtu BYTES" on a node instead`,
  skew: "all nodes share the host's clock",
  oom: 'the kernel decides what to kill; run a container with a low --memory limit instead',
  campaign: 'the engines start their own elections; "crash" the leader instead',
  heartbeat: "a real engine's timers can't be fired",
  probe: "a real engine's timers can't be fired",
  'expire-suspicion': "a real engine's timers can't be fired",
  'election-timeout': "a running engine's election timeout can't be changed",
  fanout: "an engine's gossip fan-out can't be changed",
  placeholder: 'real engines run the real apps',
  app: 'real engines run the real apps',
  hang: 'run "docker kill --signal STOP CONTAINER" instead',
  'delay SERVICE': 'only the links between nodes can be delayed; name a node instead',
  'start-time': 'real containers take as long to start as they need',
  demo: 'failure demos need virtual time',
};
const NO_NETEM = `this host's kernel doesn't support netem; use "loss" or "cut"`;
const FILL =
  'rm -f /var/tmp/.full; fallocate -l "$(df --output=avail -B1 /var | tail -1)" /var/tmp/.full';
const KILL_MS = 10_000;
const LIST_MS = 3000;
const DISK_IS_FULL =
  "this cluster doesn't have enough disk space for another node; delete some files or images first";
const FULL_PART = 0.9;
/** The minimum disk space that a node needs for its Docker engine's own files. */
const MACHINE_BYTES = 100 * 2 ** 20;
/**
 * Reads the conntrack tables of the node and of the ingress sandbox, which receives traffic for published
 * ports.
 */
const READ_TABLES = `cat /proc/net/nf_conntrack
echo @
nsenter --net=/run/docker/netns/ingress_sbox cat /proc/net/nf_conntrack 2>/dev/null`;

export const tooManyNodes = (max: number): string =>
  `a cluster can have at most ${max} node${max === 1 ? '' : 's'}`;

export class ManagedCluster {
  private plan: ClusterPlan;
  private readonly driver: Driver;
  private readonly lan: Lan;
  private readonly uplink: Uplink | undefined;
  /** Incremented whenever the state that the page shows changes. */
  version = 0;
  private readonly members: ClusterNode[] = [];
  private readonly network = new Network(0);
  private readonly traffic = new RealTraffic({
    nodes: this.members,
    screens: () => this.screens(),
    connections: () => this.connections(),
    scriptCommand: (script) => this.lan.scriptCommand(script),
  });
  private readonly chaos = new Chaos(this.network, new Deliveries(), this.members, this.traffic);
  readonly hub: Hub;
  readonly pageProxy = new PageProxy();
  private readonly counter: PacketCounter;
  private names: { close(): void } | undefined;
  private leaving: readonly LeavingTask[] = [];
  private hubState: HubState = 'up';
  private lastNumber = 0;
  /** The number of changes to the cluster's nodes that are in progress. */
  private changing = 0;
  /** A cluster that was resumed counts as used. */
  private isUsed = true;
  private usedAt = 0;
  private resetting: Promise<void> | undefined;
  /** Called when the data needed to resume the cluster (its `ClusterRecord`) changes. */
  onChange: (() => void) | undefined;

  private constructor(plan: ClusterPlan, driver: Driver, lan: Lan, uplink: Uplink | undefined) {
    this.plan = plan;
    this.driver = driver;
    this.lan = lan;
    this.uplink = uplink;
    const seeds = new Set([driver.seed, plan.seed]);
    const hubBytes = plan.diskBytes && plan.diskBytes * HUB_PART;
    const hub = {
      maxBytes: hubBytes,
      folder: join(plan.folder, 'hub'),
      libraries: [...seeds].map((seed) => join(seed, 'hub')),
      identity: plan.seed,
      remote: uplink?.images,
    };
    this.hub = new Hub(hub, (port) => lan.listen(port));
    this.counter = new PacketCounter(lan);
  }

  static async create(plan: ClusterPlan, driver: Driver, nodes: number, uplink?: Uplink) {
    const managed = new ManagedCluster(plan, driver, await driver.openLan(plan.id), uplink);
    managed.isUsed = false;
    const machines = Array.from({ length: nodes }, () => managed.add());
    const parts = [managed.hub.become('up'), managed.startHttpServer(), ...machines];
    // Wait for all startup tasks even if one fails, so that cleanup doesn't run while something is still
    // being created.
    await Promise.allSettled(parts);
    await Promise.all(parts);
    return managed;
  }

  /**
   * Resumes a cluster that an earlier backend process left behind. Nodes that are still running keep running,
   * nodes that have stopped since then are powered on again, and broken links stay broken.
   */
  static async resume(record: ClusterRecord, driver: Driver, uplink?: Uplink) {
    const { plan, site, lastNumber, machines, links, chaos, hub } = record;
    const managed = new ManagedCluster(plan, driver, await driver.openLan(plan.id, site), uplink);
    managed.lastNumber = lastNumber;
    const stopped: ClusterNode[] = [];
    for (const left of machines) {
      const machine = new Machine(
        left.plan,
        driver.body(left.plan, managed.lan, left),
        uplink?.roots,
      );
      const runs = await machine.resume(left);
      const member = managed.nodeFor(machine);
      managed.members.push(member);
      managed.network.add(left.plan.name);
      if (runs) member.start();
      else if (left.process) stopped.push(member);
    }
    for (const { from, to, settings } of links) managed.network.change(from, to, settings);
    managed.chaos.recall(chaos);
    const parts = [managed.turnHub(hub), managed.startHttpServer(), managed.shareDisk()];
    parts.push(...stopped.map((member) => managed.change(() => managed.switchOn(member))));
    await Promise.allSettled(parts);
    await Promise.all(parts);
    await managed.breakLinks();
    return managed;
  }

  /** The record for resuming the cluster later; undefined while its nodes are being changed or its LAN is down. */
  get record(): ClusterRecord | undefined {
    const site = this.driver.siteOf(this.plan.id);
    const machines = this.members.map(({ machine }) => machine.record);
    if (!site || this.changing > 0) return undefined;
    return {
      plan: this.plan,
      site,
      lastNumber: this.lastNumber,
      machines,
      links: this.network.changed(),
      chaos: this.chaos.memory,
      hub: this.hubState,
    };
  }

  /** Detaches from the cluster and leaves it running. */
  leave(): void {
    for (const member of this.members) {
      member.stop();
      member.machine.leave();
    }
    this.traffic.stop();
    this.hub.close();
    this.uplink?.close();
    this.pageProxy.close();
    this.names?.close();
    this.names = undefined;
  }

  /** Shuts down all nodes gracefully. The disks are kept. */
  async halt(): Promise<void> {
    this.leave();
    const running = this.members.filter(({ power, frozen }) => power === 'on' && !frozen);
    await Promise.allSettled(running.map(({ machine }) => machine.stopEngine()));
    await this.driver.halt(this.plan.id);
  }

  private async switchOn(member: ClusterNode): Promise<void> {
    await member.machine.reboot();
    member.start();
    // Booting recreated the node's link to the LAN, so reapply the network faults.
    await this.breakLinks();
  }

  private nodeFor(machine: Machine): ClusterNode {
    const services = () => this.members.flatMap(({ watch }) => watch.cluster?.services ?? []);
    const meshKnowledge = () => ({ services: services(), leaving: this.leaving });
    const engines = () => this.members.map(({ watch }) => watch);
    return new ClusterNode(
      machine,
      () => this.noteNews(),
      () => this.hurryMeshes(),
      meshKnowledge,
      () => isIdle(engines(), this.usedAt, performance.now()),
    );
  }

  private noteNews(): void {
    this.version++;
    const before = this.leaving;
    this.leaving = this.members.flatMap(({ watch: { cluster } }) =>
      cluster ? leavingOf(cluster) : [],
    );
    if (this.leaving.some(({ id }) => !before.some((task) => task.id === id))) this.hurryMeshes();
  }

  private hurryMeshes(): void {
    for (const { mesh } of this.members) mesh.hurry();
  }

  get nodes(): readonly NodeState[] {
    return this.members.map(({ machine }) => {
      const { name, address } = machine.plan;
      const { power, frozen } = machine;
      return { name, address, power, frozen, faults: this.chaos.state.faults(name) };
    });
  }

  get links(): readonly LinkState[] {
    return this.network.pairs().map(([from, to]) => {
      const { cut, delayUs, lossPermille } = this.network.settings(from, to);
      return { from, to, cut, delayUs, lossPermille };
    });
  }

  get faults(): readonly ActiveFault[] {
    return this.chaos.state.active();
  }

  machine(name: string): Machine | undefined {
    return this.members.find(({ config }) => config.name === name)?.machine;
  }

  /** Connects to a port on one of the cluster's nodes, from the LAN. */
  dial(name: string, port: number): Duplex {
    const machine = this.machine(name);
    if (!machine) throw new Error(`no such node: ${name}`);
    return this.lan.dial(machine.plan.address, port);
  }

  screens(): NodeScreen[] {
    const raftIds = new Map<string, string>();
    for (const { watch } of this.members) {
      if (watch.raft && watch.nodeId !== '') raftIds.set(watch.nodeId, watch.raft.raftId);
    }
    return this.members.map(({ watch }) => watch.screen(raftIds));
  }

  add(): Promise<string> {
    return this.change(() => this.install());
  }

  private async install(): Promise<string> {
    if (this.members.length >= this.plan.nodesMax)
      throw new Error(tooManyNodes(this.plan.nodesMax));
    const number = ++this.lastNumber;
    const name = nodeName(number);
    const { id, folder, limits } = this.plan;
    const plan = {
      name,
      number,
      address: nodeAddress(number),
      limits,
      folder: join(folder, name),
      group: `${id}/${name}`,
    };
    const machine = new Machine(plan, this.driver.body(plan, this.lan), this.uplink?.roots);
    const member = this.nodeFor(machine);
    this.members.push(member);
    this.members.sort((a, b) => a.machine.plan.number - b.machine.plan.number);
    this.network.add(name);
    try {
      await machine.install(this.plan.seed);
      if ((await this.shareDisk()) < MACHINE_BYTES) throw new Error(DISK_IS_FULL);
      await machine.boot();
    } catch (error) {
      await this.remove(name).catch(() => undefined);
      throw error;
    }
    member.start();
    this.version++;
    return name;
  }

  /**
   * Sets the cluster's node and disk quotas. Existing nodes and data are kept, even if they exceed the new
   * quotas.
   */
  async allow(quota: Pick<ClusterPlan, 'nodesMax' | 'diskBytes'>): Promise<void> {
    const { nodesMax, diskBytes } = this.plan;
    if (this.changing > 0 || (quota.nodesMax === nodesMax && quota.diskBytes === diskBytes)) return;
    this.plan = { ...this.plan, ...quota };
    await this.change(() => this.shareDisk());
  }

  /** The space that the cluster's nodes use on the host's disk. */
  get diskBytes(): number {
    return this.members.reduce((sum, { machine }) => sum + machine.diskBytes, 0);
  }

  /** The nodes whose disks are nearly full. */
  get fullDisks(): { node: string; percent: number }[] {
    return this.members.flatMap(({ machine: { plan, diskPart } }) =>
      diskPart < FULL_PART ? [] : [{ node: plan.name, percent: Math.round(diskPart * 100) }],
    );
  }

  /** Divides the cluster's disk quota among its nodes. Returns the most recently added node's share, in bytes. */
  private async shareDisk(): Promise<number> {
    if (this.plan.diskBytes === undefined) return Infinity;
    const machines = this.members.map(({ machine }) => machine);
    const used = machines.map(({ diskBytes }) => diskBytes);
    const shares = allotments(this.plan.diskBytes * (1 - HUB_PART), used);
    await Promise.all(machines.map((machine, i) => machine.limitDisk(shares[i]!)));
    return shares.at(-1) ?? Infinity;
  }

  async remove(name: string): Promise<void> {
    const member = this.members.find(({ config }) => config.name === name);
    if (!member) throw new Error(`no such node: ${name}`);
    member.stop();
    this.members.splice(this.members.indexOf(member), 1);
    this.network.remove(name);
    this.chaos.state.conditions.delete(name);
    this.version++;
    await this.change(() => member.machine.destroy());
  }

  noteUse(): void {
    this.isUsed = true;
    this.usedAt = performance.now();
  }

  needsReset(nodes: number): boolean {
    return this.isUsed || this.members.length < Math.min(nodes, this.plan.nodesMax);
  }

  /** Replaces all nodes with ones from the newest seed, and ends all faults. The registry keeps its images. */
  reset(nodes: number): Promise<void> {
    this.resetting ??= this.change(async () => {
      this.traffic.stop();
      this.traffic.plan = undefined;
      await Promise.all(this.nodes.map(({ name }) => this.remove(name)));
      // Each seed has its own SSH keys and Hub certificate, so a cluster can switch only while it has no nodes.
      this.plan = { ...this.plan, seed: this.driver.seed };
      this.hub.useIdentity(this.plan.seed);
      await Promise.all([this.breakLinks(), this.turnHub('up')]);
      this.lastNumber = 0;
      const count = Math.min(nodes, this.plan.nodesMax);
      const added = Array.from({ length: count }, () => this.add());
      await Promise.allSettled(added);
      await Promise.all(added);
      this.isUsed = false;
    }).finally(() => (this.resetting = undefined));
    return this.resetting;
  }

  /** Runs one chaos command. Resolves once it has been applied. */
  break(line: string): Promise<ChaosAnswer> {
    return this.change(() => this.disturb(line));
  }

  /** The `chaos` subcommands that don't work on this cluster, with the reasons. */
  get refuses(): Refusals {
    const { netem, refuses } = this.driver;
    const slow = netem ? [] : NETEM_VERBS.map((verb) => [verb, NO_NETEM] as const);
    return { ...IMPOSSIBLE, ...refuses, ...Object.fromEntries(slow) };
  }

  private async disturb(line: string): Promise<ChaosAnswer> {
    const { text, exitCode, entries, isChange = false, targets } = await this.applyChaos(line);
    await this.breakLinks();
    const hub = hubAfter(entries);
    if (hub) await this.turnHub(hub);
    const byNode = new Map<string, ChaosEffect['entries'][number][]>();
    for (const entry of entries) byNode.set(entry.node, [...(byNode.get(entry.node) ?? []), entry]);
    await Promise.all(
      [...byNode.values()].map(async (steps) => {
        for (const step of steps) await this.carryOut(step);
      }),
    );
    this.version++;
    return { text, exitCode, isChange, ...(targets && { targets }) };
  }

  private async applyChaos(line: string): Promise<ChaosEffect> {
    const seen: (Look & { screens: NodeScreen[] })[] = [];
    for (;;) {
      const effect = this.chaos.apply(line, 0, { seen, refuses: this.refuses });
      if (!effect.needs) return effect;
      const screens = effect.needs.part === 'engine' ? await this.listAgain() : this.screens();
      seen.push({ ...effect.needs, screens });
    }
  }

  /** The screens with the containers of this instant. A monitor may not know one that has just started. */
  private listAgain(): Promise<NodeScreen[]> {
    const screens = this.screens().map(async (screen) => {
      const { power, frozen, socket } = this.machine(screen.name)!;
      if (power === 'off' || frozen) return screen;
      const listed = await getJson<ContainerSummary[]>(socket, '/containers/json?all=1', LIST_MS);
      return { ...screen, containers: listed ?? screen.containers };
    });
    return Promise.all(screens);
  }

  private async startHttpServer(): Promise<void> {
    const addressOf = (name: string) =>
      this.machine(name)?.plan.address ?? this.uplink?.addressOf(name);
    this.names = await this.lan.serveNames(addressOf);
    await this.uplink?.open(this.lan);
    this.pageProxy.open(await this.lan.listen(PAGE_PORT), `${BRIDGE_ADDRESS}/${PAGE_PORT}`);
  }

  private turnHub(state: HubState): Promise<void> {
    this.hubState = state;
    return this.hub.become(state);
  }

  /** Destroys the cluster, leaving nothing on the host. */
  async end(): Promise<void> {
    this.leave();
    await this.driver.clear(this.plan.id);
  }

  private async change<T>(work: () => Promise<T>): Promise<T> {
    this.changing++;
    this.usedAt = performance.now();
    try {
      return await work();
    } finally {
      this.changing--;
      if (this.changing === 0) this.onChange?.();
    }
  }

  private async carryOut({ node, input, control }: ChaosEffect['entries'][number]) {
    const member = this.members.find(({ config }) => config.name === node)!;
    const { machine } = member;
    if (control?.kind === 'freeze' || control?.kind === 'thaw') {
      await machine.freeze(control.kind === 'freeze');
    }
    if (control?.kind === 'disk') {
      const { delayUs } = control;
      await machine.slowDisk(delayUs === DEFAULT_DISK_DELAY_US ? 0 : delayUs);
    }
    if (input?.kind === 'power-off' || input?.kind === 'shutdown') {
      member.stop();
      await (input.kind === 'shutdown' ? machine.shutdown() : machine.powerOff());
    } else if (input?.kind === 'boot') {
      await this.switchOn(member);
    } else if (input?.kind === 'fault' && input.fault.kind === 'disk-full') {
      await machine.execute(['sh', '-c', input.fault.on ? FILL : 'rm -f /var/tmp/.full']);
    } else if (input?.kind === 'fault' && input.fault.kind === 'kill-container') {
      const path = `/containers/${encodeURIComponent(input.fault.container)}/kill`;
      await ask(machine.socket, jsonRequest('POST', path), KILL_MS);
    } else if (input?.kind === 'exec') {
      await machine.execute(['sh', '-c', input.command]);
    }
    this.version++;
  }

  requests(): RequestReport | undefined {
    return this.traffic.report();
  }

  inFlight(origin: number): InFlightReport | undefined {
    return this.traffic.inFlight(origin);
  }

  async packets(): Promise<readonly Talk[]> {
    const counts = await this.counter.read();
    const managers = new Set(this.screens().flatMap((s) => (s.cluster ? [s.name] : [])));
    const nameOf = (number: number) =>
      this.members.find(({ machine }) => machine.plan.number === number)?.config.name;
    return counts.flatMap(({ from: a, to: b, port, packets }) => {
      const from = nameOf(a);
      const to = nameOf(b);
      if (!from || !to) return [];
      return [{ from, to, port, packets, ofManagers: managers.has(from) && managers.has(to) }];
    });
  }

  async connections(): Promise<ReadonlyMap<string, ConnectionTables>> {
    const up = this.members.filter(({ power, frozen }) => power === 'on' && !frozen);
    const tables = up.map(async ({ machine, config: { name } }) => {
      const { stdout } = await machine.execute(['sh', '-c', READ_TABLES]);
      const [own = '', ingress = ''] = stdout.toString().split('@');
      return [name, { own, ingress }] as const;
    });
    return new Map(await Promise.all(tables));
  }

  /** Applies the configured link faults in the kernel. */
  private async breakLinks(): Promise<void> {
    const numberOf = (name: string) => this.machine(name)!.plan.number;
    const broken = this.network
      .changed()
      .map(({ from, to, settings }) => ({ from: numberOf(from), to: numberOf(to), settings }));
    await this.lan.change(['nft', '-f', '-'], filterRules(broken));
    if (!this.driver.netem) return;
    // Shape traffic only on bridge ports that still exist: running `reboot` in a node removes its link.
    const cables = await this.lan.change(['ip', '-oneline', 'link']);
    const running = this.members.filter(({ power }) => power === 'on');
    const ports = running
      .map(({ machine }) => machine.plan.number)
      .filter((number) => new RegExp(` port${number}[@:]`).test(cables));
    await this.lan.change(['tc', '-batch', '-'], shapingLines(broken, ports, nodeAddress));
  }
}
