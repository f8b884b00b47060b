/** Summaries of a cluster, for comparing a run that has a slip with the run that has none. */
import { isGeneratedName } from '../../api/index.ts';
import { clusterOf, type LabView } from '../../sim/conditions/index.ts';

/** The state of each container and service, by its name. */
export function statesOf(view: LabView): Map<string, string> {
  const containers = Object.values(view.screens).flatMap((screen) => screen.containers);
  return new Map([
    ...containers.map(({ Names, State }) => [Names[0]!.slice(1), State] as const),
    ...(clusterOf(view)?.services ?? []).map(({ Spec }) => [Spec.Name ?? '', 'running'] as const),
  ]);
}

const ID = /\b([\da-f]{64}|[\da-z]{25})\b/g;

/** JSON without IDs, and without the names that Docker makes up. */
export const withoutIds = (text: string): string =>
  text.replace(ID, '').replace(/(?<=")\/\w+(?=")/g, (name) => (isGeneratedName(name) ? '' : name));

/** The objects and their settings, without anything that depends on timing. Files aren't included. */
export function fingerprintOf(view: LabView): string {
  const { nodes = [], services = [], secrets = [], configs = [] } = clusterOf(view) ?? {};
  const local = Object.values(view.screens).flatMap((screen) =>
    [
      [screen.power, screen.info?.Swarm?.LocalNodeState, screen.raft?.role === 'leader'],
      ...screen.images.map(({ RepoTags }) => RepoTags).filter(() => services.length === 0),
      ...screen.networks.filter(({ Scope }) => Scope === 'local').map(({ Name }) => Name),
      ...screen.containers
        .filter(({ Labels }) => !('com.docker.swarm.task.id' in Labels))
        .map((c) => [
          c.Names,
          c.Image,
          c.State,
          c.Ports,
          c.Mounts,
          Object.keys(c.NetworkSettings.Networks ?? {}),
        ]),
    ].map((each) => [screen.name, each]),
  );
  const shared = [
    ...nodes.map(({ Description, Spec }) => [Description.Hostname, Spec]),
    ...[...services, ...secrets, ...configs].map(({ Spec }) => Spec),
    view.requests?.rate,
  ];
  return [...local, ...shared]
    .map((each) => withoutIds(JSON.stringify([each])))
    .sort()
    .join('\n');
}
