/** Names that don't resolve. */
import type { ServiceFacts } from '../../cluster/facts.ts';
import { cause, fixBy, link } from '../finding.ts';
import { projectOf } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { linesOf, yamlKey } from '../settings.ts';
import { blockedGossip, withoutTasks } from '../swarm/mesh.ts';
import { addHostAlias, redirect, shareNetwork } from './fixes.ts';
import { attachmentsOf, nodeName, serviceNames, taskName } from './overlays.ts';
import {
  about,
  hasDns,
  isBuildStep,
  isNamed,
  networksOf,
  peerOf,
  peersOf,
  serviceOf,
  sharedNetworks,
  type Peer,
  type Request,
} from './peers.ts';
import { sealed, separated, stoppedServer } from './targets.ts';

/** The most names that are tried in place of an unknown one. */
const MAX_TRIED = 3;

/** A failed lookup, with everything on its node that has the name. */
interface Lookup extends Request {
  readonly name: string;
  /** The node's containers, without tasks. */
  readonly peers: readonly Peer[];
  readonly named: readonly Peer[];
  readonly services: readonly ServiceFacts[];
}

export async function unresolvedName(request: Request): Answer {
  const { q, dial, at } = request;
  const { node, host: name } = dial;
  // A container in another one's network namespace has that one's DNS.
  const lender = /^container:(.+)/.exec(request.client?.HostConfig.NetworkMode ?? '')?.[1];
  const client = lender ? await peerOf(q, node, lender, at) : request.client;
  const malformed = malformedName(request, client);
  if (malformed) return malformed;
  const peers = (await peersOf(request, node)).filter((peer) => !serviceOf(q, peer));
  const named = peers.filter((peer) => isNamed(peer, name));
  const services = q.model.services.filter((each) =>
    serviceNames(each).includes(name.replace(/^tasks\./, '')),
  );
  const lookup = { ...request, name, peers, named, services };
  if (!client) return dial.container ? nameInBuild(lookup) : nameFromHost(lookup);
  if (networksOf(client).length === 0) return sealed(request, client);
  if (name === 'host.docker.internal') return noHostAlias(request, client);
  // DNS prefers a container on a shared network to a service, and knows no other container.
  const neighbor = named.find((peer) => isNeighbor(client, peer));
  if (neighbor) return neighbor.wasRunning ? undefined : stoppedServer(request, neighbor);
  const reachable = services.find((each) => sharesOverlay(request, client, each));
  if (reachable)
    return (
      (await blockedGossip(request, client.node, reachable)) ?? withoutTasks(request, reachable)
    );
  if (services[0]) return noSharedOverlay(request, client, services[0].name);
  if (named[0]) return firstOf([defaultBridge, separated], request, client, named[0]);
  return absentName(lookup, client);
}

/** A name that no service, and no container on the client's node, has. */
async function absentName(lookup: Lookup, client: Peer): Answer {
  const { q, name, at } = lookup;
  const elsewhere = q.model.detailed.find(({ engine }) =>
    engine?.containers.some((each) => each.name === name),
  );
  const remote = elsewhere && (await peerOf(q, elsewhere.name, name, at));
  if (remote)
    return (
      otherHost(lookup, client, remote) ??
      (remote.wasRunning
        ? blockedGossip(lookup, lookup.dial.node, remote)
        : stoppedServer(lookup, remote))
    );
  const unlisted = await firstOf([nodeName, taskName], lookup);
  if (unlisted) return unlisted;
  // A name with a dot may be one on the internet.
  return name.includes('.')
    ? sealed(lookup, client)
    : firstOf([notStarted, unknownName], lookup, client);
}

/** The name has a character that no hostname can have. */
const malformedName = rule(
  'not a hostname',
  ({ dial: { node, host: name } }: Request, client: Peer | undefined) => {
    if (!/[^\w.-]/.test(name)) return undefined;
    return cause(
      link(
        { kind: 'name-malformed', name },
        node,
        client ? `docker inspect ${client.name}` : 'history',
      ),
    );
  },
);

/** A build step looked up a name without a dot. */
const nameInBuild = rule('container name in a build', async (lookup: Lookup) => {
  const { name, dial } = lookup;
  if (name.includes('.') || !(await isBuildStep(lookup))) return undefined;
  return cause(link({ kind: 'name-in-build', name }, dial.node, 'docker network ls'));
});

/** A program on the host looked up the name of a container or a service. */
const nameFromHost = rule('container name on the host', ({ name, dial, named, services }: Lookup) =>
  named.length + services.length > 0
    ? cause(link({ kind: 'name-from-host', name }, dial.node, 'docker ps'))
    : undefined,
);

/** The name is Docker Desktop's alias of the host. */
const noHostAlias = rule('host alias not set', async (request: Request, client: Peer) => {
  const shows = `docker inspect -f '{{.HostConfig.ExtraHosts}}' ${client.name}`;
  return cause(
    link({ kind: 'no-host-alias' }, request.dial.node, shows),
    await addHostAlias(request, client),
  );
});

/** The service with that name is on none of the client's networks. */
const noSharedOverlay = rule(
  'service on another overlay',
  ({ q, probe }: Request, client: Peer, service: string) => {
    const manager = q.model.leader ?? client.node;
    const network = networksOf(client).find(hasDns);
    return cause(
      link(
        { kind: 'no-shared-overlay', client: client.label, service },
        manager,
        `docker service inspect --pretty ${service}`,
      ),
      network
        ? fixBy(probe, manager, `docker service update -d --network-add ${network} ${service}`)
        : [],
    );
  },
);

/** The only network that the two containers share is the default bridge, which has no DNS. */
const defaultBridge = rule(
  'name on the default bridge',
  async (request: Request, client: Peer, server: Peer) => {
    if (!sharedNetworks(client, server).includes('bridge')) return undefined;
    const stray = networksOf(client).some(hasDns) ? server : client;
    return cause(
      about(stray, 'networks', { kind: 'default-bridge', client: stray.label }),
      await shareNetwork(request, client, server),
    );
  },
);

/** The container with that name is on another node, and shares no overlay network with the client. */
const otherHost = rule(
  'container on another host',
  ({ q, name }: Lookup, client: Peer, remote: Peer) => {
    const hasOverlay = q.model.records?.networks.some(
      ({ Spec }) => hasDns(Spec.Name) && sharedNetworks(client, remote).includes(Spec.Name),
    );
    if (hasOverlay) return undefined;
    return cause(
      about(remote, 'networks', { kind: 'different-hosts', server: name, node: remote.node }),
    );
  },
);

/** The client's Compose file has a service of that name, which has no container. */
const notStarted = rule(
  'Compose service not started',
  async ({ q, name, dial: { node } }: Lookup, client: Peer): Answer => {
    const project = projectOf(client);
    if (!project) return undefined;
    return firstFor(
      project.files,
      async (path) =>
        yamlKey(await linesOf(q, node, path), ['services', name]) &&
        cause(link({ kind: 'service-not-started', name }, node, `${project.command} ps -a`)),
    );
  },
);

/** Nothing in the cluster has the name. */
const unknownName = rule('nothing has the name', async (lookup: Lookup, client: Peer) => {
  const { q, name, dial, peers } = lookup;
  const neighbors = peers.filter(
    (peer) => peer.Id !== client.Id && peer.wasRunning && isNeighbor(client, peer),
  );
  const services = q.model.services.filter((each) => sharesOverlay(lookup, client, each));
  const known = [
    ...new Set([...neighbors.map(({ label }) => label), ...services.map((each) => each.name)]),
  ];
  const fixes = await Promise.all(
    known.slice(0, MAX_TRIED).map((host) => redirect(lookup, { host })),
  );
  const shows = `docker network inspect ${networksOf(client).join(' ')}`;
  return cause(
    link({ kind: 'name-unknown', name, client: client.label, known }, dial.node, shows),
    fixes.flat(),
  );
});

const isNeighbor = (client: Peer, peer: Peer) => sharedNetworks(client, peer).some(hasDns);

const overlaysOf = ({ q }: Request, service: ServiceFacts) =>
  attachmentsOf(service)
    .flatMap(
      ({ Target }) => q.model.records?.networks.find(({ ID }) => ID === Target)?.Spec.Name ?? [],
    )
    .filter(hasDns);

const sharesOverlay = (request: Request, client: Peer, service: ServiceFacts) =>
  overlaysOf(request, service).some((name) => networksOf(client).includes(name));
