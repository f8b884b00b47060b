/**
 * Request tracing from real kernels. Each node's connection tracking table (`/proc/net/nf_conntrack`) shows
 * who connected to which address and port, and who actually replied. It keeps closed connections for two
 * minutes, but doesn't record when each hop happened.
 */
import type { ContainerSummary, HopRecord, HopStep, NodeScreen } from '../../api/index.ts';
import { BRIDGE_ADDRESS } from '../cluster/lan.ts';
import type { ConnectionTables } from './cluster.ts';
import { shortNameOf } from './screen.ts';

/** One TCP connection as a node's kernel saw it. */
export interface Tracked {
  readonly from: string;
  readonly fromPort: number;
  readonly to: string;
  readonly port: number;
  /**
   * The address that replies. It differs from the destination if an iptables rule redirected the connection.
   */
  readonly answeredBy: string;
  readonly answeredPort: number;
  /** The connection's source address as the server sees it. */
  readonly seenFrom: string;
  readonly seenPort: number;
  readonly answered: boolean;
  readonly isOpen: boolean;
}

export interface FoundHop {
  readonly node: string;
  /** The node that the request came from. */
  readonly asker: string;
  readonly record: HopRecord;
}

const SERVICE_LABEL = 'com.docker.swarm.service.name';
/**
 * Unanswered connections to these ports aren't reported, because managers and gossip constantly try to reach
 * lost nodes.
 */
const SWARM_PORTS = new Set([2377, 7946]);
const TUPLE = String.raw`src=(\S+) dst=(\S+) sport=(\d+) dport=(\d+)`;
const LINE = new RegExp(String.raw`^ipv4 +2 tcp .*?${TUPLE}(.*?)${TUPLE}`);

export function readConnections(table: string): Tracked[] {
  return table.split('\n').flatMap((line): Tracked[] => {
    const [, from, to, fromPort, port, between, ...back] = LINE.exec(line) ?? [];
    if (from === undefined) return [];
    const [answeredBy, seenFrom, answeredPort, seenPort] = back;
    return [
      {
        from,
        to: to!,
        fromPort: Number(fromPort),
        port: Number(port),
        answeredBy: answeredBy!,
        answeredPort: Number(answeredPort),
        seenFrom: seenFrom!,
        seenPort: Number(seenPort),
        answered: !between!.includes('UNREPLIED'),
        isOpen: line.includes(' ESTABLISHED '),
      },
    ];
  });
}

/** Finds new connections by comparing successive polls of the nodes' connection tracking tables. */
export class RequestFinder {
  /**
   * The connections seen so far, by node. Connections that already exist at the first poll aren't reported as
   * new.
   */
  private readonly known = new Map<string, ReadonlySet<string>>();
  /** Connections that were new and still unanswered at the last poll. */
  private waiting: ReadonlySet<string> = new Set();

  find(tables: ReadonlyMap<string, ConnectionTables>, screens: readonly NodeScreen[]): FoundHop[] {
    const found: FoundHop[] = [];
    const waiting = new Set<string>();
    for (const screen of screens) {
      const table = tables.get(screen.name);
      if (table === undefined) continue;
      const before = this.known.get(screen.name);
      // Skip connections from the bridge's address, such as those of `chaos traffic`, which would crowd out
      // the user's own requests.
      const all = readConnections(table.own).filter(({ from }) => from !== BRIDGE_ADDRESS);
      this.known.set(screen.name, new Set(all.map(flowOf)));
      if (!before) continue;
      const fresh = all.filter((each) => !before.has(flowOf(each)));
      for (const each of fresh) if (!each.answered) waiting.add(flowOf(each));
      const waits = all.filter((each) => this.waiting.has(flowOf(each)));
      const ingress = fresh.length > 0 ? readConnections(table.ingress) : [];
      found.push(...fresh.flatMap((each) => new Way(each, screen, screens, fresh, ingress).hops()));
      found.push(...waits.flatMap((each) => silence(each, screen, screens)));
    }
    this.waiting = waiting;
    return found;
  }
}

function flowOf({ from, fromPort, to, port }: Tracked): string {
  return `${from}:${fromPort} ${to}:${port}`;
}

/**
 * Returns the network hops to show for a connection that this node opened to a cluster node, and that got
 * no reply.
 */
function silence(
  connection: Tracked,
  { name, address }: NodeScreen,
  screens: readonly NodeScreen[],
): FoundHop[] {
  const { from, to, port, answered } = connection;
  const isOurs = from === address && screens.some((screen) => screen.address === to);
  if (answered || !isOurs || SWARM_PORTS.has(port)) return [];
  const origin = { node: name, asker: name };
  const hop = { kind: 'hop', flow: flowOf(connection) } as const;
  return [
    { ...origin, record: { ...hop, step: 'connect', in: '', program: '', to, port } },
    { ...origin, record: { ...hop, step: 'timeout', in: '', to, port } },
  ];
}

function addressOf({ NetworkSettings: { Networks } }: ContainerSummary): string {
  return Object.values(Networks)[0]?.IPAddress ?? '';
}

function bridgeInto(container: ContainerSummary): HopStep {
  const [name, { NetworkID }] = Object.entries(container.NetworkSettings.Networks)[0]!;
  const bridge = name === 'bridge' ? 'docker0' : `br-${NetworkID.slice(0, 12)}`;
  const to = addressOf(container);
  const into = shortNameOf(container);
  return { step: 'bridge', bridge, to, into, container: container.Id };
}

function ingressOf({ NetworkSettings: { Networks }, State }: ContainerSummary): string {
  return State === 'running' ? (Networks['ingress']?.IPAddress ?? '') : '';
}

/** The path of one connection, as seen by the node that accepted it. */
class Way {
  private readonly connection: Tracked;
  private readonly screen: NodeScreen;
  private readonly screens: readonly NodeScreen[];
  /** All newly tracked connections on this node. */
  private readonly fresh: readonly Tracked[];
  /** The connections that the node's ingress sandbox tracks. */
  private readonly ingress: readonly Tracked[];

  constructor(
    connection: Tracked,
    screen: NodeScreen,
    screens: readonly NodeScreen[],
    fresh: readonly Tracked[],
    ingress: readonly Tracked[],
  ) {
    this.connection = connection;
    this.screen = screen;
    this.screens = screens;
    this.fresh = fresh;
    this.ingress = ingress;
  }

  hops(): FoundHop[] {
    const { to, port, answeredBy, answeredPort, answered } = this.connection;
    const direct = this.containerAt(to);
    if (direct) return this.isProxied(direct) ? [] : this.hopsFor([], direct, to, port);
    if (!this.isOwn(to) || !answered) return [];
    const served = this.screen.containers.find(({ Ports }) =>
      Ports.some((each) => each.Type === 'tcp' && each.PublicPort === port),
    );
    const isLed = answeredBy !== to;
    if (served) {
      const inside = served.Ports.find((each) => each.PublicPort === port)!.PrivatePort;
      const address = addressOf(served);
      const way = isLed
        ? ({ by: 'iptables', port, to: answeredBy, toPort: answeredPort } as const)
        : ({ by: 'docker-proxy', port, to: address, toPort: inside } as const);
      const published = { step: 'published-port', ...way } as const;
      if (isLed || this.reaches(served, inside))
        return this.hopsFor([published], served, address, inside);
      // docker-proxy accepts before it connects to the container, and the kernel forgets a refused connection.
      const refused = { step: 'refused', why: 'no-listener', to: address, port: inside } as const;
      const steps = [published, bridgeInto(served), refused];
      return this.connection.isOpen ? [] : this.hopsFor(steps, undefined, '', 0);
    }
    if (!isLed) return [];
    return this.throughMesh();
  }

  /**
   * Returns a connection's hops through the routing mesh. The node's ingress sandbox forwards the connection
   * to a task, which may be on any node.
   */
  private throughMesh(): FoundHop[] {
    const { port, answeredBy, seenFrom, seenPort } = this.connection;
    const mesh = { step: 'ingress-sandbox', in: answeredBy, port, mark: undefined } as const;
    const led = this.ingress.find(
      ({ from, fromPort, to }) => from === seenFrom && fromPort === seenPort && to === answeredBy,
    );
    const tasks = this.screens.flatMap(({ name, containers }) =>
      containers.map((container) => ({ name, container, at: ingressOf(container) })),
    );
    const task = tasks.find(({ at }) => at !== '' && at === led?.answeredBy);
    if (!task) return this.hopsFor([mesh], undefined, '', 0);
    const serviceOf = ({ Labels }: ContainerSummary) => Labels[SERVICE_LABEL] ?? '';
    const service = serviceOf(task.container);
    const of = tasks.filter(({ at, container }) => at && serviceOf(container) === service).length;
    const choice = { step: 'ipvs', service, to: task.at, of } as const;
    return this.hopsFor([mesh, choice], task.container, task.at, port, task.name);
  }

  private hopsFor(
    steps: readonly HopStep[],
    container: ContainerSummary | undefined,
    takenAt: string,
    takenPort: number,
    takenOn = this.screen.name,
  ): FoundHop[] {
    const { from, to, port } = this.connection;
    const flow = flowOf(this.connection);
    const asker = this.screens.find(({ address }) => address === from) ?? this.screen;
    const target = to.startsWith('127.') ? 'localhost' : to;
    const hop = (step: HopStep, node = this.screen.name): FoundHop => {
      return { node, asker: asker.name, record: { kind: 'hop', flow, ...step } };
    };
    const taken = container && {
      in: shortNameOf(container),
      container: container.Id,
      to: takenAt,
      port: takenPort,
      from: '',
    };
    const isRefused = steps.at(-1)?.step === 'refused';
    return [
      hop({ step: 'connect', in: '', program: '', to: target, port }, asker.name),
      ...steps.map((step) => hop(step)),
      ...(taken ? [hop({ step: 'accept', ...taken }, takenOn)] : []),
      ...(isRefused ? [] : [hop({ step: 'answer', in: from, to, port }, asker.name)]),
    ];
  }

  /** Whether the container has just answered a connection to this port. */
  private reaches({ Id }: ContainerSummary, port: number): boolean {
    return this.fresh.some(
      (other) => other.answered && other.port === port && this.containerAt(other.to)?.Id === Id,
    );
  }

  private containerAt(address: string): ContainerSummary | undefined {
    return this.screen.containers.find(({ NetworkSettings }) =>
      Object.values(NetworkSettings.Networks).some(({ IPAddress }) => IPAddress === address),
    );
  }

  private isOwn(address: string): boolean {
    const gateways = this.screen.containers.flatMap(({ NetworkSettings }) =>
      Object.values(NetworkSettings.Networks).map(({ Gateway }) => Gateway),
    );
    return (
      address.startsWith('127.') || address === this.screen.address || gateways.includes(address)
    );
  }

  /**
   * Whether docker-proxy opened this connection to the container, to relay a client's connection to a
   * published port.
   */
  private isProxied({ Ports }: ContainerSummary): boolean {
    const { port } = this.connection;
    return Ports.some(
      ({ PrivatePort, PublicPort }) =>
        PrivatePort === port &&
        this.fresh.some((other) => other.port === PublicPort && other.answeredBy === other.to),
    );
  }
}
