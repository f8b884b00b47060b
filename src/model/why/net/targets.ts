/** Servers that a client can't reach: stopped, moved, or on another network. */
import { because, cause, fixBy, link } from '../finding.ts';
import { projectOf } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { addOpenNetwork, shareNetwork } from './fixes.ts';
import {
  about,
  isNamed,
  isOnHostNetwork,
  networksOf,
  nodeNetworks,
  peersOf,
  sandboxesOf,
  sharedNetworks,
  type Peer,
  type Request,
} from './peers.ts';

/** A container that wasn't running at the time of a request. */
export async function stoppedServer(request: Request, server: Peer): Answer {
  return firstOf([startedLater, wasStopped], request, server);
}

const isFirstRun = ({ State, RestartCount }: Peer) =>
  State.Status === 'running' && RestartCount === 0;

/** The container runs, and first started after the request. */
const startedLater = rule('server started later', ({ at }: Request, server: Peer) => {
  const { label, runs } = server;
  if (!isFirstRun(server) || runs.length === 0 || runs.some(({ since }) => since <= at))
    return undefined;
  return cause(about(server, 'logs', { kind: 'target-started-later', server: label }));
});

/** The container had no network namespace at the time of the request. */
const wasStopped = rule(
  'server was not running',
  async ({ q, probe }: Request, server: Peer): Answer => {
    const { node, name, label, Id } = server;
    const stopped = about(server, 'state', { kind: 'target-stopped', server: label });
    const start = cause(stopped, fixBy(probe, node, `docker start ${name}`));
    return because(
      start,
      isFirstRun(server) ? undefined : await q.explain({ type: 'container', name: Id, node }),
    );
  },
);

/** A container without any network that leads outside. */
export async function sealed(request: Request, peer: Peer | undefined): Answer {
  if (!peer || peer.HostConfig.NetworkMode.startsWith('container:')) return undefined;
  return firstOf([noNetwork, internalNetwork], request, peer);
}

/** The container is attached to no network. */
const noNetwork = rule('container without a network', (_: Request, peer: Peer) =>
  networksOf(peer).length === 0
    ? cause(about(peer, 'networks', { kind: 'no-network', container: peer.label }))
    : undefined,
);

/** All of the container's networks are internal. */
const internalNetwork = rule(
  'only internal networks',
  async ({ q, probe }: Request, peer: Peer) => {
    const { node, label: container } = peer;
    const [network] = networksOf(peer);
    const isInternal = (name: string) =>
      nodeNetworks(q, node).some(({ Name, Internal }) => Name === name && Internal);
    if (!network || !networksOf(peer).every(isInternal)) return undefined;
    const shows = `docker network inspect -f '{{.Internal}}' ${network}`;
    return cause(
      link({ kind: 'internal-network', container, network }, node, shows),
      await addOpenNetwork({ q, probe }, peer),
    );
  },
);

/** Two containers that share no network. */
export async function separated(request: Request, client: Peer, server: Peer): Answer {
  const onHost = [client, server].find(isOnHostNetwork);
  if (onHost) return hostNetworkNames(onHost);
  const bare = [client, server].find((peer) => networksOf(peer).length === 0);
  return bare ? sealed(request, bare) : differentNetworks(request, client, server);
}

/** One of the two containers is on the host's network. */
const hostNetworkNames = rule('one end on the host network', (peer: Peer) =>
  cause(about(peer, 'networks', { kind: 'host-network-names', container: peer.label })),
);

/** Both containers have networks, but none in common. */
const differentNetworks = rule(
  'no network in common',
  async (request: Request, client: Peer, server: Peer): Answer => {
    const apart = about(server, 'networks', {
      kind: 'different-networks',
      client: client.label,
      server: server.label,
      own: networksOf(client),
      theirs: networksOf(server),
    });
    return because(
      cause(apart, await shareNetwork(request, client, server)),
      differentProjects(client, server),
    );
  },
);

/** The two containers belong to different Compose projects. */
const differentProjects = rule('two Compose projects', (client: Peer, server: Peer) => {
  const own = projectOf(client)?.name;
  const theirs = projectOf(server)?.name;
  if (!own || !theirs || own === theirs) return undefined;
  return cause(link({ kind: 'different-projects', own, theirs }, client.node, 'docker network ls'));
});

/** The client dialed a name at an address that its container had in an earlier run. */
export const staleAddress = rule('client kept an old address', async (request: Request): Answer => {
  const { client, dial, probe } = request;
  if (!client || dial.host === client.Config.Hostname) return undefined;
  const named = (await peersOf(request, dial.node)).filter(
    (peer) => isNamed(peer, dial.host) && sharedNetworks(client, peer).length > 0,
  );
  const [server] = named;
  if (!server || named.some(({ sandbox }) => sandbox?.addresses.includes(dial.address)))
    return undefined;
  if (!server.wasRunning) return stoppedServer(request, server);
  const address =
    server.NetworkSettings.Networks[sharedNetworks(client, server)[0] ?? '']?.IPAddress;
  const runs = await sandboxesOf(request.q, dial.node);
  if (
    !address ||
    !runs.some((run) => run.name === server.name && run.addresses.includes(dial.address))
  )
    return undefined;
  return cause(
    about(server, 'networks', {
      kind: 'stale-address',
      client: client.label,
      server: server.label,
      old: dial.address,
      address,
    }),
    fixBy(probe, client.node, `docker restart ${client.name}`),
  );
});

/** A packet that never reached the container with this address. */
export async function unreachedAddress(request: Request, node: string, address: string): Answer {
  const { client } = request;
  const peers = await peersOf(request, node);
  const holder = peers.find(({ sandbox }) => sandbox?.addresses.includes(address));
  if (holder)
    return client && !isOnHostNetwork(client) && sharedNetworks(client, holder).length === 0
      ? separated(request, client, holder)
      : undefined;
  const former = peers.find(
    ({ runs, wasRunning }) => !wasRunning && runs.at(-1)?.addresses.includes(address),
  );
  return former && stoppedServer(request, former);
}
