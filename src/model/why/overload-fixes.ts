/** Candidate fixes for an overload: more capacity, a limit for a neighbor, or a pause of the clients. */
import type { ContainerLoad, RequestLoad } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ServiceFacts } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import type { Fix, NodeCommand } from './chain.ts';
import type { Inquiry, Inspected } from './inquiry.ts';
import { serviceOf } from './net/peers.ts';
import { managerOf } from './swarm/nodes.ts';

/** An overloaded container. */
export interface Server {
  readonly container: Inspected;
  readonly service: ServiceFacts | undefined;
  readonly load: ContainerLoad;
  readonly requests: RequestLoad;
  /** The busiest container of another kind that competes for its CPUs. */
  readonly neighbor: { readonly container: Inspected; readonly cpus: number } | undefined;
}

/** A queue only empties if the capacity exceeds the demand. */
const HEADROOM = 1.3;
const MAX_GROWTH = 6;
/** Replicas add capacity only on a node with this many idle CPUs. */
const SPARE_CPUS = 0.25;
const NEIGHBOR_CPUS = 0.25;

/** `retryFactor` is the number of attempts for each request. */
export function overloadFixes(
  q: Inquiry,
  group: readonly [Server, ...Server[]],
  retryFactor: number,
): Fix[] {
  const { container, service, load, neighbor } = group[0];
  const { node } = container;
  const sum = (of: (requests: RequestLoad) => number) =>
    group.reduce((total, { requests }) => total + of(requests), 0);
  const capacity = sum(({ answered, wasted }) => answered + wasted);
  const demand = sum(({ arriving }) => arriving) / retryFactor;
  const needed = HEADROOM * Math.max(1, demand / capacity || 1);
  const growth = Math.min(MAX_GROWTH / 2, needed);
  const growths = [growth, 2 * growth];
  const cpus = nodeNamed(q.model, node)?.engine?.info.NCPU ?? 1;

  const changes: NodeCommand[][] = [];
  const add = (on: string, ...lines: string[]) =>
    changes.push(lines.map((command) => ({ node: on, command })));
  const limit = (target: Inspected, value: number) => {
    const owner = serviceOf(q, target);
    if (owner) add(managerOf(q), `docker service update -d --limit-cpu ${value} ${owner.name}`);
    else if (target.HostConfig.CpuQuota) {
      const quota = Math.round(value * (target.HostConfig.CpuPeriod || 100_000));
      add(target.node, `docker update --cpu-quota ${quota} ${target.name}`);
    } else add(target.node, `docker update --cpus ${value} ${target.name}`);
  };

  if (!service && load.limit === 'cpuset')
    add(node, `docker update --cpuset-cpus 0-${cpus - 1} ${container.name}`);
  if (neighbor) limit(neighbor.container, NEIGHBOR_CPUS);
  if (!service && neighbor)
    add(
      node,
      `docker update --cpu-shares ${8 * (neighbor.container.HostConfig.CpuShares || 1024)} ${container.name}`,
    );
  const report = q.model.requests?.report;
  // Retries alone keep this overload going, so it ends once the queue has been empty.
  if (retryFactor > 1 && demand < capacity && report && (report.targets?.length ?? 1) === 1) {
    const seconds = sum(({ waiting }) => waiting) / capacity + (report.timeoutUs ?? 0) / SECOND_US;
    add(
      node,
      'chaos traffic stop',
      `sleep ${Math.ceil(2 * seconds)}`,
      `chaos traffic rate ${report.rate}`,
    );
  }
  // Under a limit that is far too low, more replicas can't even start in time.
  const isStarved = load.limit === 'quota' && needed > growth;
  if (service?.mode === 'replicated' && hasSpareCpu(q) && !isStarved)
    for (const factor of growths)
      add(
        managerOf(q),
        `docker service scale -d ${service.name}=${Math.ceil(factor * service.desired)}`,
      );
  const { quotaCpus = 0 } = load;
  const quotas = (isStarved ? [2 * needed, Infinity] : growths).map((factor) =>
    Math.min(cpus, Math.ceil(20 * factor * quotaCpus) / 20),
  );
  if (load.limit === 'quota')
    for (const value of new Set(quotas)) if (value > quotaCpus) limit(container, value);

  // This never fails, so a fix is offered only with the test of the user's own symptom.
  const probe = { node, command: 'docker stats --no-stream' };
  return changes.map((commands) => ({ edits: [], commands, probe }));
}

function hasSpareCpu({ model: { nodes, load } }: Inquiry): boolean {
  return nodes.some(({ engine, record, isDown }) => {
    if (!engine || isDown || record?.Spec.Availability !== 'active') return false;
    const used = engine.containers.reduce(
      (sum, { id }) => sum + (load.containers[id]?.cpus ?? 0),
      0,
    );
    return engine.info.NCPU - used >= SPARE_CPUS;
  });
}
