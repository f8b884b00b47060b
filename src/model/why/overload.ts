/** Overload: servers that work, but get more requests than they can answer. */
import { isOverloaded, type ContainerLoad, type Dial, type LoadLimit } from '../../api';
import { SECOND_US } from '../../lib/base';
import type { ServiceFacts } from '../cluster/facts';
import { nodeNamed } from '../cluster/find';
import { because, cause, follow, link, open, type Finding } from './finding';
import { shortName } from './host/site';
import type { Inquiry, Inspected } from './inquiry';
import type { LoadFact } from './load-words';
import { mappingsOf, serviceOf } from './net/peers';
import { overloadFixes, type Server } from './overload-fixes';
import { managerOf } from './swarm/nodes';

/** The engine records a lasting overload every few seconds. */
const RECORDED_WITHIN_US = 6 * SECOND_US;
/** Retries matter once they add this much. */
const RETRY_FACTOR = 1.2;
/** A container that uses this many CPUs is worth naming as a neighbor. */
const NEIGHBOR_CPUS = 0.5;
const STATS = 'docker stats --no-stream';

type Reading = Record<'node' | 'id', string> & {
  readonly loads: Readonly<Record<string, ContainerLoad>>;
};

/** The overloaded containers now or, from the evidence, at an earlier time. */
async function overloadedServers(q: Inquiry, at: number | undefined): Promise<Server[]> {
  const readings: Reading[] = [];
  for (const node of q.nodes) {
    if (at === undefined) {
      const ids = (nodeNamed(q.model, node)?.engine?.containers ?? []).map(({ id }) => id);
      const loads = Object.fromEntries(
        Object.entries(q.model.load.containers).filter(([id]) => ids.includes(id)),
      );
      for (const [id, load] of Object.entries(loads))
        if (load.requests?.isBehind && isOverloaded(load)) readings.push({ node, id, loads });
      continue;
    }
    const near = (await q.evidenceOf(node, 'overloaded'))
      .filter((each) => each.firstAt < at + RECORDED_WITHIN_US && at < each.at + RECORDED_WITHIN_US)
      .sort((a, b) => Math.abs(b.at - at) - Math.abs(a.at - at));
    const nearest = new Map(near.map(({ container, fact }) => [container!, fact.loads]));
    for (const [id, loads] of nearest) readings.push({ node, id, loads });
  }
  const servers = await Promise.all(readings.map((reading) => serverOf(q, reading)));
  return servers
    .filter((server) => server !== undefined)
    .sort((a, b) => b.requests.waiting - a.requests.waiting);
}

async function serverOf(q: Inquiry, { node, id, loads }: Reading): Promise<Server | undefined> {
  const container = await q.container(node, id);
  if (!container) return undefined;
  const load = loads[id]!;
  const [otherId, other] =
    Object.entries(loads)
      .filter(([each, { cpus }]) => each !== id && cpus >= NEIGHBOR_CPUS)
      .sort(([, a], [, b]) => b.cpus - a.cpus)[0] ?? [];
  const rival =
    load.limit === 'quota' || load.limit === 'thread'
      ? undefined
      : await q.container(node, otherId);
  const service = serviceOf(q, container);
  const isNeighbor = rival && (!service || serviceOf(q, rival) !== service);
  return {
    container,
    service,
    load,
    requests: load.requests!,
    neighbor: isNeighbor ? { container: rival, cpus: other!.cpus } : undefined,
  };
}

/** Explains the overload of the first server that matches, together with the other tasks of its service. */
export async function overloadOf(
  q: Inquiry,
  at: number | undefined,
  matches: (container: Inspected, service: ServiceFacts | undefined) => unknown,
): Promise<Finding | undefined> {
  const all = await overloadedServers(q, at);
  const first = all.find(({ container, service }) => matches(container, service));
  if (!first) return undefined;
  const { service, container } = first;
  const group = [
    first,
    ...all.filter((each) => each !== first && service && each.service === service),
  ];
  const sum = (field: 'arriving' | 'answered' | 'wasted') =>
    Math.round(group.reduce((total, { requests }) => total + requests[field], 0));
  const name = group.length > 1 ? service!.name : shortName(container);
  const fact = {
    kind: 'overloaded',
    name,
    tasks: group.length,
    arriving: sum('arriving'),
    answered: sum('answered'),
    wasted: sum('wasted'),
  } as const;
  const type = group.length > 1 ? 'service' : 'container';
  const symptom = { ...link(fact, container.node, STATS, { type, name }), at };
  const backend = first.load.limit ? undefined : await calledBy(q, all, first);
  if (backend) {
    const waits = {
      kind: 'waits-for-backend',
      name: shortName(container),
      backend: shortName(backend),
    } as const;
    const behind = await overloadOf(q, at, ({ Id }) => Id === backend.Id);
    return because({ ...symptom, fact: waits }, behind);
  }
  const limits = limitLinks(first);
  const retries = retriesTo(q, first, at);
  const further = [
    ...(retries ? [link(retries, container.node, 'chaos traffic')] : []),
    ...(at === undefined && service && service.running < service.desired
      ? [short(q, service)]
      : []),
  ];
  const found = further.reduce(
    (chain, each) => follow(chain.links, 'and', cause(each)),
    because(symptom, limits),
  );
  const factor = retries ? retries.attempts / retries.rate : 1;
  return { ...found, fixes: overloadFixes(q, group, factor) };
}

/** A server at a CPU limit that gets its requests from `caller`, or from another task of its service. */
async function calledBy(q: Inquiry, all: readonly Server[], { container, service }: Server) {
  const ids = [container.Id, ...(service?.tasks.map((task) => task.container?.id) ?? [])];
  for (const { container: other, load } of all) {
    const entries = await q.evidenceOf(other.node, 'overloaded');
    const caller = entries.findLast((each) => each.container === other.Id)?.fact.caller;
    if (load.limit && caller && ids.includes(caller)) return other;
  }
  return undefined;
}

const short = (q: Inquiry, { name, running, desired }: ServiceFacts) =>
  link(
    { kind: 'service-short', service: name, running, desired },
    managerOf(q),
    'docker service ls',
  );

function limitLinks({ container, load, neighbor }: Server): Finding {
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
  const about = { type: 'container', name, node } as const;
  if (!load.limit) return open(link({ kind: 'too-few-workers', name }, node, STATS, about));
  const [fact, command] = LIMITS[load.limit];
  const limit = cause(link(fact, node, command, about));
  if (!neighbor) return limit;
  const other = shortName(neighbor.container);
  const percent = Math.round(100 * neighbor.cpus);
  const noisy = { kind: 'noisy-neighbor', name: other, node, percent } as const;
  return because(limit, cause(link(noisy, node, STATS, { ...about, name: other })));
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

/** The overload of the server that a client dialed, by name, by address or by a published port. */
export function overloadBehind(q: Inquiry, dial: Dial, at: number): Promise<Finding | undefined> {
  const isHost =
    q.model.nodes.some(({ address }) => address === dial.address) ||
    (!dial.container && dial.address.startsWith('127.'));
  return overloadOf(q, at, (container, service) => {
    if (isHost) return publishes(container, service, dial.port);
    const own = Object.values(container.NetworkSettings.Networks).map(({ IPAddress }) => IPAddress);
    const virtual = service?.record.Endpoint?.VirtualIPs?.map(({ Addr }) => Addr?.split('/')[0]);
    // Bridge networks of different nodes share their addresses.
    const isInReach = service !== undefined || container.node === dial.node;
    return isInReach && [...own, ...(virtual ?? [])].includes(dial.address);
  });
}

/** A health check that failed because it waited among the requests of an overloaded server. */
export async function queuedProbe(
  q: Inquiry,
  { Id, node }: Inspected,
  at: number,
): Promise<Finding | undefined> {
  const own = (await overloadedServers(q, at)).find(({ container }) => container.Id === Id);
  if (!own) return undefined;
  const name = shortName(own.container);
  const fact = { kind: 'probe-queued', name, waiting: own.requests.waiting } as const;
  const queued = link(fact, node, STATS, { type: 'container', name, node });
  return because(queued, await overloadOf(q, at, (container) => container.Id === Id));
}
