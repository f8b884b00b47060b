/**
 * Resolution of `service:NAME` in a service's settings to the container it refers to
 * (resolveServiceReferences).
 */
import type { ServiceConfig } from '../index.ts';
import { CliError } from '../../errors.ts';
import { byName, type Container } from './containers.ts';

type Observed = ReadonlyMap<string, readonly Container[]>;

function firstOf(observed: Observed, name: string, what: string): string {
  const [first] = (observed.get(name) ?? []).toSorted(byName);
  if (!first) throw new CliError(`cannot share ${what} with service ${name}: container missing`);
  return first.Id;
}

const NAMESPACES = { network_mode: 'network', ipc: 'IPC', pid: 'PID' } as const;

/** The services whose volumes a service mounts with `volumes_from`. */
export const volumeDonors = ({ volumes_from = [] }: ServiceConfig): string[] =>
  volumes_from.filter((text) => !text.startsWith('container:')).map((text) => text.split(':')[0]!);

/** The services whose namespaces or volumes a service shares. */
export const donors = (service: ServiceConfig): string[] => [
  ...[service.network_mode, service.ipc, service.pid].flatMap(
    (mode = '') => /^service:(.*)$/.exec(mode)?.[1] ?? [],
  ),
  ...volumeDonors(service),
];

export function withReferences(service: ServiceConfig, observed: Observed): ServiceConfig {
  const changed: { -readonly [K in keyof ServiceConfig]: ServiceConfig[K] } = { ...service };
  for (const key of ['network_mode', 'ipc', 'pid'] as const) {
    const name = /^service:(.*)$/.exec(service[key] ?? '')?.[1];
    if (name) changed[key] = `container:${firstOf(observed, name, `${NAMESPACES[key]} namespace`)}`;
  }
  if (service.volumes_from)
    changed.volumes_from = service.volumes_from.map((text) => {
      const [kind = '', container = ''] = text.split(':');
      return kind === 'container' ? container : firstOf(observed, kind, 'volume');
    });
  return changed;
}
