/** A service's volumes: those that are older than its spec, shared by its tasks, or left on another node. */
import type { ServiceFacts } from '../../cluster/facts.ts';
import { isEqual } from '../../cluster/share.ts';
import { cause, follow, hasFact, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule } from '../rule.ts';
import { managerOf } from '../swarm/nodes.ts';
import { lostVolume, strandedData } from '../swarm/surprises.ts';
import type { Suspect } from './change.ts';
import { OF_MOUNTS, type Kinds } from './kinds.ts';

const OF_VOLUME: Kinds = [...OF_MOUNTS, 'task-error', 'engine-error'];
const OF_DATA: Kinds = ['not-in-mount', 'table-missing', 'login-user', 'login-database'];

const mountsOf = ({ record }: ServiceFacts) => record.Spec.TaskTemplate.ContainerSpec?.Mounts ?? [];

/** The volume on the latest task's node has other options than the service gives it. */
export const oldVolumes = rule(
  'volume older than its options',
  async (q: Inquiry, service: ServiceFacts): Promise<Suspect[]> => {
    const node = service.history.findLast((task) => task.node)?.node;
    for (const { Type, Source: volume, VolumeOptions } of mountsOf(service)) {
      if (!node || Type !== 'volume' || !volume) continue;
      const wanted = VolumeOptions?.DriverConfig?.Options ?? {};
      const actual = await q.json<{ Options: object | null }>(node, `/volumes/${volume}`);
      // Without options of its own, a service is content with any volume of that name.
      if (!actual || Object.keys(wanted).length === 0 || isEqual(actual.Options ?? {}, wanted))
        continue;
      const shows = `docker volume inspect ${volume}`;
      const about = { type: 'volume', name: volume, node } as const;
      const bearsOn = ({ links }: Finding) =>
        links.some(
          ({ fact }) =>
            OF_VOLUME.includes(fact.kind) && Object.values(fact).join(' ').includes(volume),
        );
      return [
        {
          ...cause(link({ kind: 'volume-options-old', volume, node }, node, shows, about)),
          bearsOn,
        },
      ];
    }
    return [];
  },
);

export async function leftData(q: Inquiry, service: ServiceFacts): Promise<Suspect[]> {
  const stranded = await strandedData(q, service);
  const found = stranded ?? (await lostVolume(q, service));
  const bearsOn = (failure: Finding) =>
    stranded
      ? hasFact(failure, ...OF_DATA, 'task-stopped-with-node')
      : !failure.isCause && hasFact(failure, ...OF_DATA);
  return found ? [{ ...found, bearsOn }] : [];
}

/** A database refused its directory while another task on that node was running with the same mount. */
export const withSharedData = rule(
  'tasks share a data directory',
  (q: Inquiry, service: ServiceFacts, { links }: Finding) => {
    const index = links.findIndex(
      ({ fact }) => fact.kind === 'data-not-empty' || fact.kind === 'data-locked',
    );
    const { fact, about } = links[index] ?? {};
    const path = fact && 'subject' in fact ? String(fact.subject) : '';
    const source = mountsOf(service).find(
      ({ Target }) => Target && path.startsWith(Target),
    )?.Source;
    const failed = service.history.findLast(
      ({ name, phase }) => name === about?.name && phase === 'failed',
    );
    const node = failed?.node;
    const isInUse = service.history.some(
      (task) =>
        task.node === node &&
        task.phase === 'running' &&
        (task.name !== failed?.name || task.record.CreatedAt < failed.record.CreatedAt),
    );
    if (!source || !node || !isInUse) return undefined;
    const shared = { kind: 'data-shared', service: service.name, source, node } as const;
    return follow(
      links.slice(0, index),
      'because',
      cause(link(shared, managerOf(q), `docker service ps ${service.name}`)),
    );
  },
);
