/**
 * Reasons a container no longer matches its service's configuration (docker/compose:
 * pkg/compose/convergence.go, mustRecreate).
 */
import type { Divergence } from '../../../../api/index.ts';
import { serviceHash, type ServiceConfig } from '../index.ts';
import type { Container } from './containers.ts';
import { LABEL } from './labels.ts';

/**
 * The existing resources that a service's container should be using: the image ID, and the networks and
 * volumes, indexed by their keys in the Compose file.
 */
export interface Present {
  readonly image: string | undefined;
  readonly networks: Readonly<Record<string, string>>;
  readonly volumes: Readonly<Record<string, string>>;
}

export function divergence(
  service: ServiceConfig,
  actual: Container,
  { image, networks, volumes }: Present,
): Divergence | undefined {
  if (actual.Labels[LABEL.configHash] !== serviceHash(service)) return 'settings';
  if (actual.Labels[LABEL.image] !== image) return 'image';
  const connected = Object.values(actual.NetworkSettings.Networks) as { NetworkID?: string }[];
  const lacksNetwork = Object.keys(service.networks ?? {}).some((key) => {
    const id = networks[key];
    return id !== 'swarm' && !connected.some(({ NetworkID }) => NetworkID === id);
  });
  if (actual.State === 'running' && lacksNetwork) return 'network';
  const lacksVolume = (service.volumes ?? []).some(
    ({ type, source }) =>
      type === 'volume' &&
      source &&
      !actual.Mounts.some(({ Type, Name }) => Type === 'volume' && Name === volumes[source]),
  );
  return lacksVolume ? 'volume' : undefined;
}
