/** Reading of the settings in focus on a host. Nothing is read while none is the subject. */
import type { ContainerDetails, InheritedConfig } from '../../api/index.ts';
import type { SwarmRecords } from '../cluster/facts.ts';
import type { HostReader } from './details.ts';
import { isOneOff, isRemoved, type Details, type HostModel } from './objects.ts';
import { containerSettings, type Setting } from './settings.ts';
import { isNamedIn, type Focus, type Topic } from './topics.ts';

export interface HostSettings {
  /** The topics that were read. */
  readonly topics: readonly Topic[];
  /** By container ID. */
  readonly containers: Readonly<Record<string, readonly Setting[]>>;
  /** The UID that owns a bind mount's source, by path. */
  readonly owners: Readonly<Record<string, number>>;
}

export const NO_SETTINGS: HostSettings = { topics: [], containers: {}, owners: {} };

const MAX_CONTAINERS = 3;

/** The IDs of the containers whose settings are drawn. Others of the same image are there for comparison. */
export function containersInFocus({ containers, subjects }: HostModel, focus: Focus): string[] {
  if (focus.topics.length === 0) return [];
  const all = containers.filter((c) => c.imageId !== undefined && (!isRemoved(c) || isOneOff(c)));
  const named = all.filter((c) => subjects.includes(c.key) || isOneOff(c) || isNamedIn(focus, c));
  const isUnnamed = named.length === 0 && focus.names.length === 0;
  const alike = all.filter((c) => isUnnamed || named.some(({ imageId }) => imageId === c.imageId));
  return (alike.length <= MAX_CONTAINERS ? alike : named.slice(-MAX_CONTAINERS)).map(
    ({ id }) => id,
  );
}

export async function readSettings(
  { json }: HostReader,
  topics: readonly Topic[],
  ids: readonly string[],
  removed: Details['removed'],
  swarm: SwarmRecords | undefined,
): Promise<HostSettings> {
  const containers: Record<string, Setting[]> = {};
  const owners: Record<string, number> = {};
  for (const id of ids) {
    const found = removed[id] ?? (await json<ContainerDetails>(`/v1.41/containers/${id}/json`));
    if (!found) continue;
    const image = topics.includes('variables')
      ? await json<{ Config?: InheritedConfig }>(`/v1.41/images/${found.Image}/json`)
      : undefined;
    const taskId = found.Config.Labels?.['com.docker.swarm.task.id'];
    const task = swarm?.tasks.find(({ ID }) => ID === taskId);
    containers[id] = containerSettings(topics, found, image?.Config?.Env, task?.Spec);
    for (const { Type, Source } of topics.includes('user') ? found.Mounts : []) {
      const path = `/xray/files?stat=1&path=${encodeURIComponent(Source)}`;
      const stat = Type === 'bind' ? await json<{ uid: number }>(path) : undefined;
      if (stat) owners[Source] = stat.uid;
    }
  }
  return { topics, containers, owners };
}

/** A reading of other topics is out of date, and may show what must now be hidden. */
export function withSettings(model: HostModel, read: HostSettings, { topics }: Focus): HostModel {
  if (topics.length === 0 || read.topics.join() !== topics.join()) return model;
  return {
    ...model,
    containers: model.containers.map((each) =>
      isRemoved(each) && !isOneOff(each) ? each : { ...each, settings: read.containers[each.id] },
    ),
    mounts: model.mounts.map((mount) => ({ ...mount, owner: read.owners[mount.name] })),
  };
}
