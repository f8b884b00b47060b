/** Servers that a client can't reach: stopped, moved, or on another network. */
import { because, cause, fixBy, follow, link, type Finding } from '../finding';
import { projectOf } from '../recreate';
import { addOpenNetwork, shareNetwork } from './fixes';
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
} from './peers';

export async function stoppedServer({ q, at, probe }: Request, server: Peer): Promise<Finding> {
  const { node, name, label, runs, State } = server;
  const failure = await q.explain({ type: 'container', name: server.Id, node });
  const isLate = runs.length > 0 && runs.every(({ since }) => since > at);
  if (isLate && State.Status === 'running' && server.RestartCount === 0)
    return cause(about(server, 'logs', { kind: 'target-started-later', server: label }));
  const stopped = about(server, 'state', { kind: 'target-stopped', server: label });
  const start = fixBy(probe, node, `docker start ${name}`);
  if (!failure || (State.Status === 'running' && server.RestartCount === 0))
    return cause(stopped, start);
  const finding = follow([stopped], 'because', failure);
  return { ...finding, fixes: [...finding.fixes, ...start] };
}

/** A container without any network that leads outside. */
export async function sealed(
  { q, probe }: Request,
  peer: Peer | undefined,
): Promise<Finding | undefined> {
  if (!peer || peer.HostConfig.NetworkMode.startsWith('container:')) return undefined;
  const { node, label: container } = peer;
  const [network] = networksOf(peer);
  if (!network) return cause(about(peer, 'networks', { kind: 'no-network', container }));
  const isInternal = (name: string) =>
    nodeNetworks(q, node).some(({ Name, Internal }) => Name === name && Internal);
  if (!networksOf(peer).every(isInternal)) return undefined;
  return cause(
    link(
      { kind: 'internal-network', container, network },
      node,
      `docker network inspect -f '{{.Internal}}' ${network}`,
    ),
    await addOpenNetwork({ q, probe }, peer),
  );
}

export async function separated(
  request: Request,
  client: Peer,
  server: Peer,
): Promise<Finding | undefined> {
  const onHost = [client, server].find(isOnHostNetwork);
  if (onHost)
    return cause(
      about(onHost, 'networks', { kind: 'host-network-names', container: onHost.label }),
    );
  const bare = [client, server].find((peer) => networksOf(peer).length === 0);
  if (bare) return sealed(request, bare);
  const fixes = await shareNetwork(request, client, server);
  const apart = about(server, 'networks', {
    kind: 'different-networks',
    client: client.label,
    server: server.label,
    own: networksOf(client),
    theirs: networksOf(server),
  });
  const [own, theirs] = [client, server].map((peer) => projectOf(peer)?.name);
  if (!own || !theirs || own === theirs) return cause(apart, fixes);
  return because(
    apart,
    cause(
      link({ kind: 'different-projects', own, theirs }, client.node, 'docker network ls'),
      fixes,
    ),
  );
}

/** A client that uses the address that a name had earlier. */
export async function staleAddress(request: Request): Promise<Finding | undefined> {
  const { client, dial, probe } = request;
  if (!client || dial.host === client.Config.Hostname) return undefined;
  const named = (await peersOf(request, dial.node)).filter(
    (peer) => isNamed(peer, dial.host) && sharedNetworks(client, peer).length > 0,
  );
  const [server] = named;
  if (!server || named.some(({ sandbox }) => sandbox?.addresses.includes(dial.address)))
    return undefined;
  if (!server.wasRunning) return stoppedServer(request, server);
  const address = server.NetworkSettings.Networks[sharedNetworks(client, server)[0]!]!.IPAddress;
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
}

/** A packet that never reached the container with this address. */
export async function unreachedAddress(
  request: Request,
  node: string,
  address: string,
): Promise<Finding | undefined> {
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
