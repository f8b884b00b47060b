/** Overload: servers that work, but get more requests than they can answer. */
import { isOverloaded, type ContainerLoad, type Dial, type LoadLimit } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ServiceFacts } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { because, cause, follow, link, type Finding } from './finding.ts';
import { shortName } from './host/site.ts';
import type { Inquiry, Inspected } from './inquiry.ts';
import type { LoadFact } from './load-words.ts';
import { mappingsOf, serviceOf } from './net/peers.ts';
import { overloadFixes, type Server } from './overload-fixes.ts';
import { rule, type Answer } from './rule.ts';
import { managerOf } from './swarm/nodes.ts';

/** The engine records a lasting overload every few seconds. */
const RECORDED_WITHIN_US = 6 * SECOND_US;
/** Retries matter once they add this much. */
const RETRY_FACTOR = 1.2;
/** A container that uses this many CPUs is worth naming as a neighbor. */
const NEIGHBOR_CPUS = 0.5;
const STATS = 'docker stats --no-stream';

/**
 * Explains the overload of the first server that matches, together with the other tasks of its service. Requests
 * also pile up in a server that waits for another, so it takes a CPU limit, or a request that waited in its queue.
 */
export async function overloadOf(
  q: Inquiry,
  at: number | undefined,
  matches: (container: Inspected, service: ServiceFacts | undefined) => unknown,
  hasQueued = false,
): Answer {
  const all = (await overloadedServers(q, at)).filter(({ load }) => hasQueued || load.limit);
  const server = all.find(({ container, service }) => matches(container, service));
  const others = all.filter(
    (each) => each !== server && each.service && each.service === server?.service,
  );
  return server && overloadedServer({ q, at, server, others });
}

/** The limit that holds a container back now, whether or not it has a queue. */
export async function shortOfCpu(q: Inquiry, { node, Id }: Inspected): Answer {
  const server = await serverOf(q, node, Id, loadsOn(q, node));
  const found = server && cpuLimit(server);
  return found && { ...found, fixes: overloadFixes(q, [server], 1) };
}

/** A fact about a container's load. */
export function loadLink(container: Inspected, fact: LoadFact, command = STATS) {
  const { node } = container;
  return link(fact, node, command, { type: 'container', name: shortName(container), node });
}

interface Overload {
  readonly q: Inquiry;
  /** Undefined for the present. */
  readonly at: number | undefined;
  readonly server: Server;
  /** The other overloaded tasks of its service. */
  readonly others: readonly Server[];
}

const subjectOf = ({ server: { container, service }, others }: Overload) =>
  service && others.length > 0
    ? ({ type: 'service', name: service.name } as const)
    : ({ type: 'container', name: shortName(container) } as const);

/** Requests arrive faster than the server answers them, and its queue lasts. */
const overloadedServer = rule('more requests than answers', (overload: Overload): Finding => {
  const { q, at, server, others } = overload;
  const group = [server, ...others] as const;
  const sum = (field: 'arriving' | 'answered' | 'wasted') =>
    Math.round(group.reduce((total, { requests }) => total + requests[field], 0));
  const about = subjectOf(overload);
  const fact = {
    kind: 'overloaded',
    name: about.name,
    tasks: group.length,
    arriving: sum('arriving'),
    answered: sum('answered'),
    wasted: sum('wasted'),
  } as const;
  const symptom = { ...link(fact, server.container.node, STATS, about), at };
  let found = because(symptom, cpuLimit(server) ?? busyWorkers(server));
  const retries = retriesTo(q, server, at);
  for (const further of [retries && retryingClients(server, retries), missingReplicas(overload)])
    if (further) found = follow(found.links, 'and', further);
  const factor = retries ? retries.attempts / retries.rate : 1;
  return { ...found, fixes: overloadFixes(q, group, factor) };
});

/** The kernel reports which limit holds the container back. */
const cpuLimit = rule('CPU limit reached', (server: Server) => {
  const { container, load } = server;
  if (!load.limit) return undefined;
  const { node } = container;
  const name = shortName(container);
  const setting = (field: string) =>
    `docker inspect -f '{{.HostConfig.${field}}}' ${container.name}`;
  const LIMITS: Record<LoadLimit, [LoadFact, string]> = {
    quota: [{ kind: 'cpu-quota-reached', name, cpus: load.quotaCpus ?? 0 }, STATS],
    cpuset: [{ kind: 'cpuset-full', name }, setting('CpusetCpus')],
    node: [{ kind: 'node-cpus-full', node }, 'top -bn1'],
    weight: [{ kind: 'few-cpu-shares', name, node }, setting('CpuShares')],
    thread: [{ kind: 'single-thread', name }, STATS],
  };
  const [fact, command] = LIMITS[load.limit];
  return because(cause(loadLink(container, fact, command)), busyNeighbor(server));
});

/** A container of another service uses much of the CPUs that the server competes for. */
const busyNeighbor = rule('neighbor takes the CPUs', ({ neighbor }: Server) => {
  if (!neighbor) return undefined;
  const { container, cpus } = neighbor;
  const place = { name: shortName(container), node: container.node };
  const percent = Math.round(100 * cpus);
  return cause(loadLink(container, { kind: 'noisy-neighbor', ...place, percent }));
});

/** The server's queue grows, although it reaches no CPU limit and waits for no other server. */
const busyWorkers = rule('queue without a limit', ({ container }: Server) =>
  cause(loadLink(container, { kind: 'too-few-workers', name: shortName(container) })),
);

/** `chaos traffic` makes clearly more attempts than it has requests. */
const retryingClients = rule('retries add to the load', ({ container }: Server, fact: LoadFact) =>
  cause(link(fact, container.node, 'chaos traffic')),
);

/** The service now runs fewer tasks than it should. That says nothing about an earlier overload. */
const missingReplicas = rule(
  'overload with tasks missing',
  ({ q, server: { service }, at }: Overload) => {
    if (at !== undefined || !service || service.running >= service.desired) return undefined;
    const { name, running, desired } = service;
    return cause(
      link(
        { kind: 'service-short', service: name, running, desired },
        managerOf(q),
        'docker service ls',
      ),
    );
  },
);

/** The container was overloaded when its health check failed. */
export const queuedProbe = rule(
  'health check in the queue',
  async (q: Inquiry, { Id }: Inspected, at: number): Answer => {
    const own = (await overloadedServers(q, at)).find(({ container }) => container.Id === Id);
    if (!own) return undefined;
    const name = shortName(own.container);
    const fact = { kind: 'probe-queued', name, waiting: own.requests.waiting } as const;
    const queued = loadLink(own.container, fact);
    return because(queued, await overloadOf(q, at, (container) => container.Id === Id));
  },
);

type Loads = Readonly<Record<string, ContainerLoad>>;

/** The overloaded containers now or, from the evidence, at an earlier time. The longest queue is first. */
async function overloadedServers(q: Inquiry, at: number | undefined): Promise<Server[]> {
  const servers: Server[] = [];
  for (const node of q.nodes)
    for (const [id, loads] of at === undefined
      ? presentLoads(loadsOn(q, node))
      : await pastLoads(q, node, at)) {
      const server = await serverOf(q, node, id, loads);
      if (server) servers.push(server);
    }
  return servers.sort((a, b) => b.requests.waiting - a.requests.waiting);
}

function loadsOn({ model }: Inquiry, node: string): Loads {
  const ids = (nodeNamed(model, node)?.engine?.containers ?? []).map(({ id }) => id);
  return Object.fromEntries(
    Object.entries(model.load.containers).filter(([id]) => ids.includes(id)),
  );
}

/** Each overloaded container's ID, with the loads of all containers on its node. */
const presentLoads = (loads: Loads) =>
  Object.entries(loads)
    .filter(([, load]) => load.requests?.isBehind && isOverloaded(load))
    .map(([id]) => [id, loads] as const);

async function pastLoads(q: Inquiry, node: string, at: number): Promise<Map<string, Loads>> {
  const near = (await q.evidenceOf(node, 'overloaded'))
    .filter((each) => each.firstAt < at + RECORDED_WITHIN_US && at < each.at + RECORDED_WITHIN_US)
    // The farthest is first, because the map keeps each container's last entry.
    .sort((a, b) => Math.abs(b.at - at) - Math.abs(a.at - at));
  return new Map(near.map(({ container = '', fact }) => [container, fact.loads]));
}

async function serverOf(
  q: Inquiry,
  node: string,
  id: string,
  loads: Loads,
): Promise<Server | undefined> {
  const container = await q.container(node, id);
  const load = loads[id];
  if (!container || !load?.requests) return undefined;
  const service = serviceOf(q, container);
  const server = { container, service, load, requests: load.requests, neighbor: undefined };
  const [busiest] = Object.entries(loads)
    .filter(([each, { cpus }]) => each !== id && cpus >= NEIGHBOR_CPUS)
    .sort(([, a], [, b]) => b.cpus - a.cpus);
  // These two limits would hold on an idle node too.
  if (!busiest || load.limit === 'quota' || load.limit === 'thread') return server;
  const [rivalId, { cpus }] = busiest;
  const rival = await q.container(node, rivalId);
  if (!rival || (service && serviceOf(q, rival) === service)) return server;
  return { ...server, neighbor: { container: rival, cpus } };
}

const publishes = (container: Inspected, service: ServiceFacts | undefined, port: number) =>
  service?.ports.includes(port) || mappingsOf(container).some(({ outer }) => outer === port);

/** The retries of `chaos traffic`, if it goes straight to the server. */
function retriesTo(q: Inquiry, { container, service }: Server, at = Infinity) {
  const whole = q.model.requests?.report;
  const report = whole?.targets
    ? whole.targets.find(({ target, port }) =>
        target.service ? target.service === service?.name : publishes(container, service, port),
      )
    : whole && publishes(container, service, whole.port) && whole;
  if (!report || !report.retries || report.rate === 0) return undefined;
  // The latest seconds lack the attempts that haven't ended.
  const span = Math.ceil((report.timeoutUs ?? 0) / SECOND_US) + 2;
  const seconds = report.seconds.filter(({ second }) => second * SECOND_US <= at).slice(-span);
  const attempts = Math.max(0, ...seconds.map((each) => each.attempts ?? 0));
  const { rate } = report;
  return attempts > RETRY_FACTOR * rate
    ? ({ kind: 'clients-retry', rate, attempts } as const)
    : undefined;
}

/** Whether a client's address leads to the container: its own, its service's, or a published port. */
export function isDialed(q: Inquiry, dial: Dial, container: Inspected): boolean {
  const service = serviceOf(q, container);
  const isHost =
    q.model.nodes.some(({ address }) => address === dial.address) ||
    (!dial.container && dial.address.startsWith('127.'));
  if (isHost) return publishes(container, service, dial.port);
  const own = Object.values(container.NetworkSettings.Networks).map(({ IPAddress }) => IPAddress);
  const virtual = service?.record.Endpoint?.VirtualIPs?.map(({ Addr }) => Addr?.split('/')[0]);
  // Bridge networks of different nodes share their addresses.
  const isInReach = service !== undefined || container.node === dial.node;
  return isInReach && [...own, ...(virtual ?? [])].includes(dial.address);
}
