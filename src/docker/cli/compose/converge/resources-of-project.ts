/**
 * Reconstruction of a project without a Compose file from its containers, networks and volumes
 * (projectFromName).
 */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig, ServiceDependency } from '../index.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import {
  isOneOff,
  nameOf,
  projectContainers,
  projectFilter,
  type Container,
} from './containers.ts';
import { LABEL } from './labels.ts';
import { listNetworks } from './networks.ts';

const NO_PROJECT = {
  services: {},
  networks: {},
  volumes: {},
  secrets: {},
  configs: {},
  models: {},
  workingDir: '',
  composeFiles: [],
  environment: {},
  disabledServices: {},
  profiles: [],
} satisfies Omit<Project, 'name'>;

function dependenciesOf(label: string): Record<string, ServiceDependency> {
  const parts = label === '' ? [] : label.split(',');
  return Object.fromEntries(
    parts.map((part) => {
      const [name = '', condition = 'service_started', restart = 'true'] = part.split(':');
      const dependency = { condition, restart: restart === 'true', required: true };
      return [name, dependency as ServiceDependency];
    }),
  );
}

function fromContainers(name: string, containers: readonly Container[]): Project {
  const services: Record<string, ServiceConfig> = {};
  for (const container of containers) {
    const service = container.Labels[LABEL.service] ?? nameOf(container);
    const known = services[service];
    const depends = dependenciesOf(container.Labels[LABEL.dependsOn] ?? '');
    services[service] = known
      ? { ...known, scale: known.scale! + 1 }
      : { name: service, image: container.Image, depends_on: depends, scale: 1 };
  }
  return { ...NO_PROJECT, name, services };
}

/** Reconstructs a project from its containers. Throws if the project has none. */
export function* projectFromContainers(name: string): Sys<Project> {
  const containers = yield* projectContainers(name, { all: true });
  if (containers.length === 0)
    throw new CliError(`no container found for project "${name}": not found`);
  return fromContainers(name, containers);
}

export function* resourcesOfProject(name: string): Sys<Project> {
  const containers = yield* projectContainers(name, { all: true, oneOff: 'include' });
  const project = fromContainers(
    name,
    containers.filter((c) => !isOneOff(c)),
  );
  const services = Object.fromEntries(
    Object.entries(project.services).map(([key, service]) => {
      const depends = Object.entries(service.depends_on ?? {}).map(
        ([other, dependency]) => [other, { ...dependency, required: false }] as const,
      );
      return [key, { ...service, depends_on: Object.fromEntries(depends) }];
    }),
  );
  type Labelled = {
    readonly Name: string;
    readonly Labels: Readonly<Record<string, string>> | null;
  };
  const filters = [projectFilter(name)];
  const { Volumes } = yield* get<{ Volumes: Labelled[] | null }>('/volumes', {
    query: { filters: encodeFilters(filters) },
  });
  const byKey = (found: readonly Labelled[], label: string) =>
    Object.fromEntries(found.map((one) => [one.Labels?.[label] ?? '', { name: one.Name }]));
  const networks = byKey(yield* listNetworks(filters), LABEL.network);
  return { ...project, services, networks, volumes: byKey(Volumes ?? [], LABEL.volume) };
}
