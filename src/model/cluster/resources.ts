/** Overlay networks, secrets and configs, with their users. */
import type { Service } from '../../api/index.ts';
import type { ClusterModel, SwarmRecords } from './facts.ts';
import { oldestFirst } from './services.ts';

export interface ResourceFacts {
  readonly type: 'network' | 'secret' | 'config';
  readonly name: string;
  /** The IDs of the services that use it. */
  readonly services: readonly string[];
  /** The running standalone containers that are attached to a network. */
  readonly containers: readonly string[];
}

export function resourcesOf({ swarms, services, detailed }: ClusterModel): ResourceFacts[] {
  const users = (uses: (spec: Service['Spec']) => boolean | undefined) =>
    services.filter(({ record }) => uses(record.Spec)).map(({ id }) => id);
  return swarms.flatMap(({ records }, swarm) => {
    if (!records) return [];
    const standalone = detailed
      .flatMap((node) => (node.swarm === swarm ? node.otherContainers : []))
      .filter(({ taskId, state }) => taskId === undefined && state === 'running');
    const networks = oldestFirst(records.networks)
      .filter(({ Spec, DriverState }) => !Spec.Ingress && DriverState.Name === 'overlay')
      .map(({ ID, Spec: { Name } }): ResourceFacts => ({
        type: 'network',
        name: Name,
        services: users(({ TaskTemplate, Networks }) =>
          (TaskTemplate.Networks ?? Networks)?.some(({ Target }) => Target === ID),
        ),
        containers: standalone
          .filter(({ record }) => record.NetworkSettings?.Networks?.[Name])
          .map(({ name }) => name),
      }));
    const files = (type: 'secret' | 'config') =>
      oldestFirst<SwarmRecords['secrets'][number]>(records[`${type}s`]).map(({ ID, Spec }) => ({
        type,
        name: Spec.Name,
        services: users(({ TaskTemplate }) => {
          const { Secrets = [], Configs = [] } = TaskTemplate.ContainerSpec ?? {};
          return [...Secrets, ...Configs].some((file) => (file.SecretID ?? file.ConfigID) === ID);
        }),
        containers: [],
      }));
    return [...networks, ...files('secret'), ...files('config')];
  });
}
