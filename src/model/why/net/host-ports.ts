/** Requests to a closed port of a host. */
import type { Listening } from '../../../api/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { because, cause, link } from '../finding.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { blockedGossip, withoutTasks } from '../swarm/mesh.ts';
import { managerOf, nodeOutage } from '../swarm/nodes.ts';
import type { ClosedPort } from './container-ports.ts';
import { publish, rerun } from './fixes.ts';
import {
  NOT_HTTP,
  about,
  exposes,
  isLoopback,
  isOnHostNetwork,
  listensOn,
  mappingsOf,
  peersOf,
  remoteTasks,
  serviceOf,
  type Peer,
  type Request,
} from './peers.ts';
import { sealed, stoppedServer } from './targets.ts';
import { bracketed, joinHostPort } from './values.ts';

/** A request to a host's port on which nothing listened. */
interface Closed extends Request, Pick<ClosedPort, 'port' | 'listening'> {
  readonly node: string;
  readonly peers: readonly Peer[];
  /** The container that publishes the port, or would if it ran. */
  readonly owner: Peer | undefined;
}

export async function closedOnHost(request: Request, node: string, stop: ClosedPort): Answer {
  const { q, probe } = request;
  const { port, listening } = stop;
  const peers = await peersOf(request, node);
  const owner = peers.find(
    (peer) => innerOf(peer, port) !== undefined && (peer.wasRunning || !serviceOf(q, peer)),
  );
  const closed = { ...request, node, port, listening, peers, owner };
  const service = q.model.services.find(({ ports }) => ports.includes(port));
  const same = listening.find((each) => each.port === port);
  // Something has the port, but on another address.
  if (same && !service) {
    if (stop.address === '::1') return hostIpv4Only(closed, same);
    return owner?.wasRunning && !isOnHostNetwork(owner)
      ? publishedOnAddress(closed, owner, same)
      : hostLoopback(node, same);
  }
  const facts = nodeNamed(q.model, node);
  const outage = !facts?.engine && nodeOutage(q, node, probe);
  if (outage) return outage;
  if (service && facts?.role === 'standalone') return outsideSwarm(node);
  if (service)
    return (await blockedGossip(request, node, service)) ?? withoutTasks(request, service);
  return (
    udpService(closed) ?? (owner?.wasRunning ? ignoredMapping(closed, owner) : closedPort(closed))
  );
}

const innerOf = (peer: Peer, port: number) =>
  mappingsOf(peer).find(({ outer }) => outer === port)?.inner;

/** The client dialed `::1`, and the host's socket has an IPv4 address. */
const hostIpv4Only = rule(
  'host socket only for IPv4',
  ({ node, dial }: Closed, { program }: Listening) =>
    cause(link({ kind: 'ipv4-only', program, host: dial.host }, node, 'ss -ltnp')),
);

/** A program on the host listens on the port, but only on a loopback address. */
const hostLoopback = rule(
  'host socket on loopback',
  (node: string, { program, address, port }: Listening) => {
    if (!isLoopback(address)) return undefined;
    return cause(
      link(
        { kind: 'loopback-only', server: node, program, address: bracketed(address), port },
        node,
        'ss -ltnp',
      ),
    );
  },
);

/** A running container publishes the port, but on another of the host's addresses. */
const publishedOnAddress = rule(
  'published on one address',
  async (closed: Closed, owner: Peer, { address, port }: Listening) => {
    const inner = innerOf(owner, port) ?? port;
    return cause(
      about(owner, 'ports', { kind: 'published-on-address', address, port }),
      await publish(closed, owner, port, inner, `${joinHostPort(address, port)}:${inner}`),
    );
  },
);

/** A service publishes the port, but the host isn't in the swarm. */
const outsideSwarm = rule('mesh port outside the swarm', (node: string) =>
  cause(link({ kind: 'not-in-swarm', node }, node, 'docker info')),
);

/** A service publishes the port in the routing mesh, but for UDP. */
const udpService = rule('service port only for UDP', ({ q, port }: Closed) => {
  const udp = q.model.services.find(({ record }) =>
    record.Endpoint?.Ports?.some(
      (each) =>
        each.PublishedPort === port && each.Protocol === 'udp' && each.PublishMode !== 'host',
    ),
  )?.name;
  if (!udp) return undefined;
  return cause(
    link({ kind: 'published-as-udp', server: udp, port }, managerOf(q), 'docker service ls'),
  );
});

/** A mapping of a running container that opened no TCP port. */
async function ignoredMapping(closed: Closed, owner: Peer): Answer {
  if (isOnHostNetwork(owner)) return hostNetworkPorts(closed, owner);
  return udpMapping(closed, owner) ?? sealed(closed, owner);
}

/** The container is on the host's network, which ignores its mapping to another port. */
const hostNetworkPorts = rule(
  'mapping on the host network',
  async (closed: Closed, owner: Peer) => {
    if (mappingsOf(owner).some(({ inner }) => inner === closed.port)) return undefined;
    return cause(
      about(owner, 'ports', { kind: 'host-network-ports', server: owner.label }),
      await rerun(closed, owner, { drop: (flag) => flag === '--network' }),
    );
  },
);

/** The container publishes the port, but not for TCP. */
const udpMapping = rule('container port only for UDP', ({ port }: Closed, owner: Peer) =>
  mappingsOf(owner).some(({ outer, isTcp }) => outer === port && isTcp)
    ? undefined
    : cause(about(owner, 'ports', { kind: 'published-as-udp', server: owner.label, port })),
);

/** No running container and no service publishes the port. */
const closedPort = rule('nothing published on the port', async (closed: Closed): Answer => {
  const { node, port, listening, peers, owner } = closed;
  const ports = [
    ...new Set(
      listening.filter(({ program }) => program === 'docker-proxy').map((each) => each.port),
    ),
  ];
  const symptom = link({ kind: 'port-closed', node, port, ports }, node, 'docker ps');
  // A stopped container that once had the port matters less than one that the user started since.
  const candidates = peers.filter(
    (peer) =>
      !owner ||
      (peer.Created > owner.Created &&
        peer.State.StartedAt > owner.State.FinishedAt &&
        peer.Image === owner.Image),
  );
  const misplaced = await misplacedPort(closed, candidates);
  if (!misplaced && owner) return stoppedServer(closed, owner);
  // The sole container is only a guess, so it is last.
  const found = misplaced ?? (await firstOf([onOtherNode, ofRemoteTask, soleContainer], closed));
  return found ? because(symptom, found) : cause(symptom);
});

/** A container on another node publishes the port. */
const onOtherNode = rule('published on another node', ({ q, node, port }: Closed): Answer =>
  firstFor(q.model.detailed, ({ name, engine }) => {
    const server = engine?.containers.find((each) =>
      each.ports.some(({ PublicPort }) => PublicPort === port),
    )?.name;
    if (name === node || !server) return undefined;
    return cause(link({ kind: 'published-on-node', server, node: name, port }, name, 'docker ps'));
  }),
);

async function ofRemoteTask(closed: Closed): Answer {
  const { q, node } = closed;
  if (nodeNamed(q.model, node)?.membership !== 'active') return undefined;
  return misplacedPort(closed, await remoteTasks(closed, node));
}

/** Without a matching port, only a host's sole container can have been meant. */
async function soleContainer(closed: Closed): Answer {
  const {
    q,
    peers: [only, other],
    listening,
  } = closed;
  const socket = only?.sandbox?.listening.find(({ program }) => !NOT_HTTP.has(program));
  if (!only || !socket || other) return undefined;
  const hasPorts =
    listening.some(({ program }) => program === 'docker-proxy') || serviceOf(q, only)?.ports.length;
  return hasPorts ? undefined : unpublished(closed, only, socket.port);
}

/** The index of a `-p` for the port in a container's command, or -1. */
const latePublish = ({ Config }: Peer, port: number) =>
  (Config.Cmd ?? []).findIndex(
    (word, i, words) => ['-p', '--publish'].includes(word) && words[i + 1]?.startsWith(`${port}:`),
  );

/** A container that has the port, but not as a port of the host. */
async function misplacedPort(closed: Closed, peers: readonly Peer[]): Answer {
  const { port } = closed;
  const hasPort = (each: Peer) =>
    listensOn(each, port) || mappingsOf(each).some(({ inner }) => inner === port);
  // Of several attempts at the port, the user means the latest.
  const [latest] = peers
    .filter((each) => latePublish(each, port) >= 0 || (each.wasRunning && hasPort(each)))
    .sort((a, b) => Date.parse(b.Created) - Date.parse(a.Created));
  const peer =
    latest ??
    peers.find((each) => listensOn(each, port)) ??
    peers.find((each) => each.sandbox && exposes(each, port));
  if (!peer) return undefined;
  return (
    (await firstOf([publishAfterImage, otherHostPort], closed, peer)) ??
    unpublished(closed, peer, port)
  );
}

/** The container's command has a `-p` for the port, so the flag came after the image. */
const publishAfterImage = rule('-p after the image name', async (closed: Closed, peer: Peer) => {
  const words = peer.Config.Cmd ?? [];
  const at = latePublish(peer, closed.port);
  if (at < 0) return undefined;
  return cause(
    about(peer, 'state', { kind: 'publish-after-image', server: peer.label }),
    await rerun(closed, peer, {
      add: [['-p', words[at + 1] ?? '']],
      command: words.toSpliced(at, 2),
    }),
  );
});

/** The container or its service publishes the port under another number. */
const otherHostPort = rule('published under another port', async (closed: Closed, peer: Peer) => {
  const { q, port } = closed;
  const server = peer.label;
  const inMesh = serviceOf(q, peer)?.record.Endpoint?.Ports?.find(
    ({ TargetPort }) => TargetPort === port,
  )?.PublishedPort;
  const mapping = inMesh
    ? { outer: inMesh, isRandom: false }
    : mappingsOf(peer).find(({ inner }) => inner === port);
  if (!mapping) return undefined;
  const { outer, isRandom } = mapping;
  if (listensOn(peer, outer) && !listensOn(peer, port))
    return cause(
      about(peer, 'ports', { kind: 'ports-swapped', server, outer, inner: port }),
      await publish(closed, peer, port, outer, `${outer}:${port}`),
    );
  return cause(
    about(peer, 'ports', { kind: 'published-elsewhere', server, inner: port, outer, isRandom }),
    isRandom ? await publish(closed, peer, port, port, String(port)) : [],
  );
});

/** The container has no mapping for a port that it listens on or exposes. */
const unpublished = rule(
  'port never published',
  async (closed: Closed, peer: Peer, port: number) => {
    const server = peer.label;
    if (peer.Config.Labels?.['com.docker.compose.oneoff'] === 'True')
      return cause(about(peer, 'ports', { kind: 'run-publishes-nothing', server }));
    return cause(
      about(peer, 'state', { kind: 'not-published', server, port, isExposed: exposes(peer, port) }),
      await publish(closed, peer, closed.port, port),
    );
  },
);
