/**
 * The routing mesh. Engines load-balance a service's connections across its tasks with IPVS, which they
 * configure over netlink. No kernel allows that in a user namespace, so the backend sets up the load
 * balancing instead, in the engine's sandbox (network namespace) for each overlay network. The backend uses
 * IPVS if it works there, and nftables otherwise. Each node's rules follow what its own engine has learned
 * about tasks through gossip, even while the node is partitioned from the others.
 */
import { readFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { jsonRequest, type PortProtocol, type Service } from '../../api/index.ts';
import { ask } from '../engine/exchange.ts';
import { IDLE_POLL_MS } from '../engine/idleness.ts';
import type { Cluster } from '../engine/screen.ts';
import type { Machine } from './machine.ts';

/** A network as `docker network inspect --verbose` reports it. */
export interface MeshNetwork {
  readonly Id: string;
  readonly Ingress: boolean;
  /**
   * The network's endpoints, including that of its load balancer sandbox (a network namespace). Null on a manager
   * that runs no task in the network.
   */
  readonly Containers: Readonly<Record<string, { readonly EndpointID: string }>> | null;
  readonly Services?: Readonly<Record<string, MeshService>>;
}

interface MeshService {
  readonly VIP: string;
  /** The service's published ports, each in the form "Target: 80, Publish: 8080". */
  readonly Ports: readonly string[] | null;
  readonly Tasks: readonly { readonly Name: string; readonly EndpointIP: string }[];
}

/** The information about a node's engine that is needed to configure its routing mesh. */
export interface MeshKnowledge {
  /** IDs of the overlay networks on the node. */
  readonly networks: readonly string[];
  /**
   * Services as the managers report them. They are needed because a network's data doesn't say whether a port
   * is TCP or UDP.
   */
  readonly services: readonly Service[];
  readonly leaving: readonly LeavingTask[];
}

export interface LeavingTask {
  readonly id: string;
  /** When the task's node withdraws it from load balancing, in Unix milliseconds. */
  readonly at: number;
}

const LOOK_MS = 1000;
/** After a task changes, the engine is polled this often and for this long, while gossip spreads the news. */
const HURRIED_LOOK_MS = 100;
const HURRY_MS = 1500;
/** The dispatcher batches an order for 100 ms, and the agent acts on it when it retries, a second later. */
const WITHDRAWAL_MS = 1100;
const ANSWER_MS = 4000;
const SCRIPT = readFileSync(fileURLToPath(new URL('mesh.sh', import.meta.url)), 'utf8');
const IPVS = readFileSync(fileURLToPath(new URL('ipvs.pl', import.meta.url)), 'utf8');
const INGRESS = 'ingress_sbox';
/**
 * A script that tests whether IPVS, the kernel's load balancer, works on a node. It runs in a throwaway
 * network namespace, and prints "engine" if the node's Docker engine can configure IPVS (the node is in the
 * host's user namespace), or "ipvs" if the backend has to. It prints nothing if IPVS is unusable. For
 * example, older kernels let only the host set `vs/conntrack`, without which replies aren't routed back.
 */
const TRIAL = `echo 1 >/proc/sys/net/ipv4/vs/conntrack || exit
if grep -q ' 4294967295$' /proc/self/uid_map; then echo engine
else perl -e "$1" 167772162 && echo ipvs; fi`;
/**
 * The netfilter hooks for the backend's load-balancing rules. With IPVS, the priority lets these rules set
 * their firewall marks after the engine has set its own, and before IPVS reads them.
 */
const HOOKS = { ipvs: 'filter hook input priority 0', filter: 'nat hook prerouting priority -100' };
const ALL_PROTOCOLS: readonly PortProtocol[] = ['tcp', 'udp', 'sctp'];

/**
 * The name of a network's sandbox (its load balancer's network namespace), which is a file in Docker's
 * folder.
 */
export function sandboxOf({ Id, Ingress }: MeshNetwork): string {
  return Ingress ? INGRESS : `lb_${Id.slice(0, 9)}`;
}

export type MeshWay = 'ipvs' | 'filter';

/** One network's load-balancing configuration, which mesh.sh applies on the node. */
export interface MeshOrder {
  readonly sandbox: string;
  readonly addresses: string;
  readonly ports: string;
  readonly rules: string;
  /** The IPVS services for ipvs.pl to configure, each in the form MARK=ADDRESS,ADDRESS. */
  readonly spread: string;
}

/**
 * Builds the rules that balance the ingress network's published ports, and a service's virtual IP in any
 * other network, across the service's tasks. The tasks see the sandbox's own address as the source, as with
 * IPVS.
 */
export function meshOrder(
  network: MeshNetwork,
  services: readonly Service[],
  way: MeshWay = 'filter',
): MeshOrder {
  const addresses: string[] = [];
  const ports: string[] = [];
  const leads: string[] = [];
  const spread: string[] = [];
  for (const [name, { VIP, Ports, Tasks }] of Object.entries(network.Services ?? {})) {
    const tasks = Tasks.map(({ EndpointIP }) => EndpointIP).toSorted();
    if (!isIPv4(VIP) || tasks.length === 0) continue;
    const targets = tasks.map((address, i) => `${i} : ${address}`).join(', ');
    // The firewall mark for a service's packets is the service's virtual IP as a 32-bit number.
    const mark = VIP.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
    const lead =
      way === 'ipvs'
        ? `meta mark set ${mark}`
        : `dnat to numgen inc mod ${tasks.length} map { ${targets} }`;
    spread.push(`${mark}=${tasks.join(',')}`);
    addresses.push(VIP);
    if (!network.Ingress) leads.push(`ip daddr ${VIP} ${lead}`);
    for (const port of publishedOf(Ports ?? [])) {
      const protocols = protocolsOf(services, name, port);
      ports.push(...protocols.map((protocol) => `${protocol}:${port}`));
      leads.push(`meta l4proto { ${protocols.join(', ')} } th dport ${port} ${lead}`);
    }
  }
  const made = Object.values(network.Containers ?? {}).map(({ EndpointID }) => EndpointID);
  const rules = [
    // The endpoint IDs change when the sandbox is recreated and loses its rules. Including them here makes
    // the rules differ, so they are applied again.
    `# ${made.toSorted().join(' ')}`,
    'table ip drydock',
    'delete table ip drydock',
    'table ip drydock {',
    '  chain lead {',
    `    type ${HOOKS[way]}; policy accept;`,
    ...leads.toSorted().map((rule) => `    ${rule}`),
    '  }',
    '  chain hide {',
    '    type nat hook postrouting priority 100; policy accept;',
    `    ${way === 'ipvs' ? 'meta mark >= 0x1000000' : 'ct status dnat'} masquerade`,
    '  }',
    '}',
    '',
  ].join('\n');
  const sandbox = sandboxOf(network);
  return {
    sandbox,
    addresses: addresses.join(' '),
    ports: ports.join(' '),
    rules,
    spread: spread.toSorted().join(' '),
  };
}

/**
 * Lists the tasks that are being stopped. An engine stops sending connections to a task two seconds before
 * stopping it, but neither reports nor logs that, so the time is derived from a manager's task list. Tasks on
 * nodes that aren't Ready are excluded, because those nodes haven't received the order to stop.
 */
export function leavingOf({ tasks, nodes }: Pick<Cluster, 'tasks' | 'nodes'>): LeavingTask[] {
  const ready = nodes.flatMap(({ ID, Status }) => (Status.State === 'ready' ? [ID] : []));
  return tasks.flatMap(({ ID, NodeID = '', DesiredState, Status, UpdatedAt }) => {
    const isEnding = DesiredState === 'shutdown' || DesiredState === 'remove';
    return isEnding && Status.State === 'running' && ready.includes(NodeID)
      ? [{ id: ID, at: Date.parse(UpdatedAt) + WITHDRAWAL_MS }]
      : [];
  });
}

export function without(
  leaving: readonly LeavingTask[],
  network: MeshNetwork,
  now = Date.now(),
): MeshNetwork {
  const gone = leaving.filter(({ at }) => at <= now);
  const services = Object.entries(network.Services ?? {}).map(([name, service]) => {
    const Tasks = service.Tasks.filter(({ Name }) => !gone.some(({ id }) => Name.endsWith(id)));
    return [name, { ...service, Tasks }] as const;
  });
  return { ...network, Services: Object.fromEntries(services) };
}

function publishedOf(ports: readonly string[]): string[] {
  return [...new Set(ports.flatMap((text) => /Publish: ([1-9]\d*)/.exec(text)?.[1] ?? []))];
}

function protocolsOf(services: readonly Service[], name: string, port: string): PortProtocol[] {
  const ports = services.find(({ Spec }) => Spec.Name === name)?.Endpoint?.Ports ?? [];
  const found = ports.filter(({ PublishedPort }) => PublishedPort === Number(port));
  const named = found.map(({ Protocol = 'tcp' }) => Protocol);
  return named.length > 0 ? named : [...ALL_PROTOCOLS];
}

/** Keeps one node's load-balancing rules in sync with its engine's state. */
export class Mesh {
  private readonly machine: Machine;
  private readonly know: () => MeshKnowledge;
  private readonly isIdle: (() => boolean) | undefined;
  /** The load balancing rules currently installed on the node, by network. */
  private readonly applied = new Map<string, MeshOrder>();
  private timer: NodeJS.Timeout | undefined;
  private runs = 0;
  private hurriedUntil = 0;
  private lookedAt = 0;
  private way: MeshWay = 'filter';

  constructor(machine: Machine, know: () => MeshKnowledge, isIdle?: () => boolean) {
    this.machine = machine;
    this.know = know;
    this.isIdle = isIdle;
  }

  /** Starts keeping the node's load-balancing rules up to date. Call it after each boot of the node. */
  async start(): Promise<void> {
    this.stop();
    this.applied.clear();
    const run = this.runs;
    const { stdout } = await this.machine.execute([
      'unshare',
      '--net',
      'sh',
      '-c',
      TRIAL,
      'sh',
      IPVS,
    ]);
    const found = stdout.toString().trim();
    this.way = found === 'ipvs' ? found : 'filter';
    if (found !== 'engine') await this.follow(run);
  }

  stop(): void {
    this.runs++;
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  /** Polls now, and frequently for a while. */
  hurry(): void {
    this.hurriedUntil = performance.now() + HURRY_MS;
    if (!this.timer) return;
    clearTimeout(this.timer);
    void this.follow(this.runs);
  }

  private async follow(run: number): Promise<void> {
    if (run !== this.runs) return;
    this.timer = undefined;
    // Ignore errors, such as those from a node that is shutting down. The next poll tries again.
    if (!this.machine.frozen) await this.look().catch(() => undefined);
    const delay = performance.now() < this.hurriedUntil ? HURRIED_LOOK_MS : LOOK_MS;
    if (run === this.runs) this.timer = setTimeout(() => void this.follow(run), delay);
  }

  private async look(): Promise<void> {
    if (performance.now() - this.lookedAt < IDLE_POLL_MS && this.isIdle?.()) return;
    this.lookedAt = performance.now();
    const { networks, services, leaving } = this.know();
    for (const [id, { sandbox }] of this.applied) {
      if (networks.includes(id)) continue;
      this.applied.delete(id);
      await this.carryOut({ sandbox, addresses: '', ports: '', rules: '', spread: '' });
    }
    for (const id of networks) {
      const call = jsonRequest('GET', `/networks/${id}?verbose=true`);
      const { status, body } = await ask(this.machine.socket, call, ANSWER_MS);
      if (status !== 200) continue;
      const network = JSON.parse(Buffer.from(body).toString()) as MeshNetwork;
      const order = meshOrder(without(leaving, network), services, this.way);
      if (isDeepStrictEqual(this.applied.get(id), order)) continue;
      if (await this.carryOut(order)) this.applied.set(id, order);
    }
  }

  private async carryOut({
    sandbox,
    addresses,
    ports,
    rules,
    spread,
  }: MeshOrder): Promise<boolean> {
    const ipvs = this.way === 'ipvs' ? [IPVS, spread] : [];
    const command = ['sh', '-c', SCRIPT, 'mesh', sandbox, addresses, ports, ...ipvs];
    return (await this.machine.execute(command, { input: rules })).code === 0;
  }
}
