/** Checks that the given engines are reachable and belong to the same swarm. */
import type { SystemInfo } from '../../api/index.ts';
import { greet, type EngineAddress } from './address.ts';

/**
 * Returns each engine's system info. If any hosts cannot be used, throws an error that lists them, one per
 * line.
 */
export async function greetAll(addresses: readonly EngineAddress[]): Promise<SystemInfo[]> {
  const tried = await Promise.allSettled(addresses.map(greet));
  const wrong = tried.flatMap((each) =>
    each.status === 'rejected' ? [(each.reason as Error).message] : [],
  );
  if (wrong.length > 0) throw new Error(wrong.join('\n'));
  const infos = tried.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  const problem = errorAbout(addresses, infos);
  if (problem !== undefined) throw new Error(problem);
  return infos;
}

/** Returns an error message unless the responding engines form a single swarm that can be shown. */
export function errorAbout(
  addresses: readonly Pick<EngineAddress, 'name'>[],
  infos: readonly Pick<SystemInfo, 'Swarm'>[],
): string | undefined {
  const nameAt = (at: number) => addresses[at]!.name;
  const swarms = infos.map(({ Swarm }) => Swarm);
  const outside = swarms.findIndex(({ LocalNodeState }) => LocalNodeState !== 'active');
  if (outside >= 0) return `${nameAt(outside)}: this engine is not part of a swarm`;
  const twice = swarms.findIndex(({ NodeID }, at) =>
    swarms.slice(0, at).some((other) => other.NodeID === NodeID),
  );
  if (twice >= 0) return `${nameAt(twice)}: this engine is listed twice`;
  const managers = swarms.flatMap(({ Cluster }, at) => (Cluster ? [{ id: Cluster.ID, at }] : []));
  const [first] = managers;
  if (!first) return "Add a manager to --attach: workers can't list the nodes of their swarm";
  const other = managers.find(({ id }) => id !== first.id);
  if (other) return `${nameAt(other.at)} and ${nameAt(first.at)} are in different swarms`;
  const stranger = swarms.findIndex(
    ({ Cluster, RemoteManagers }) =>
      !Cluster &&
      !RemoteManagers?.some(({ NodeID }) =>
        swarms[first.at]!.RemoteManagers?.some((m) => m.NodeID === NodeID),
      ),
  );
  return stranger < 0
    ? undefined
    : `${nameAt(stranger)} and ${nameAt(first.at)} are in different swarms`;
}
