/** Service selection: services of the enabled profiles, services named by a command, and their dependencies. */
import { rejection, shellPattern } from '../../../../api/index.ts';
import { compareText } from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import type { Project, ServiceConfig } from '../project.ts';

type Services = Project['services'];

const pick = <T>(all: Readonly<Record<string, T>>, isKept: (name: string, value: T) => boolean) =>
  Object.fromEntries(Object.entries(all).filter(([name, value]) => isKept(name, value)));

function isEnabled({ profiles: own = [] }: ServiceConfig, profiles: readonly string[]): boolean {
  return own.length === 0 || profiles.some((name) => name === '*' || own.includes(name));
}

export function withProfiles(project: Project, profiles: readonly string[]): Project {
  const all: Services = { ...project.services, ...project.disabledServices };
  return {
    ...project,
    profiles,
    services: pick(all, (_name, service) => isEnabled(service, profiles)),
    disabledServices: pick(all, (_name, service) => !isEnabled(service, profiles)),
  };
}

/** Naming a service enables its profiles. */
export function withServicesEnabled(project: Project, names: readonly string[]): Project {
  if (names.length === 0) return project;
  const profiles = [...project.profiles];
  for (const name of names)
    if (!Object.hasOwn(project.services, name) && Object.hasOwn(project.disabledServices, name))
      profiles.push(...(project.disabledServices[name]!.profiles ?? []));
  return withProfiles(project, profiles);
}

/**
 * Returns the services that match the glob patterns in `names`, plus their dependencies. Dependencies come
 * before the services that need them.
 */
export function servicesInOrder({ services }: Project, names: readonly string[]): ServiceConfig[] {
  const found = new Map<string, ServiceConfig>();
  const open = new Set<string>();
  const matching = (pattern: string) => {
    const expression = shellPattern(pattern);
    return Object.keys(services)
      .filter((name) => expression?.test(name))
      .toSorted(compareText);
  };
  // Use a loop instead of recursion, because a dependency chain can be as long as the number of services.
  const pending: (readonly [name: string, isLeft: boolean])[] = [];
  const wanted = names.length === 0 ? Object.keys(services).toSorted(compareText) : names;
  for (const pattern of wanted) {
    const own = matching(pattern);
    if (own.length === 0)
      throw new CliError(`no such service: ${pattern}`).because(rejection('no-service', pattern));
    pending.push(...own.toReversed().map((name) => [name, false] as const));
    for (let next = pending.pop(); next; next = pending.pop()) {
      const [name, isLeft] = next;
      const service = services[name]!;
      if (isLeft) found.set(name, service);
      if (open.has(name)) continue;
      open.add(name);
      pending.push([name, true]);
      const needs = Object.entries(service.depends_on ?? {}).toSorted(([a], [b]) =>
        compareText(b, a),
      );
      for (const [other, { required }] of needs) {
        if (Object.hasOwn(services, other)) pending.push([other, false]);
        else if (required) throw new CliError(`no such service: ${other}`);
      }
    }
  }
  return [...found.values()];
}

/** Selects the named services and their dependencies, and disables all other services. */
export function withSelectedServices(project: Project, names: readonly string[]): Project {
  if (names.length === 0) return project;
  const kept = new Set(servicesInOrder(project, names).map(({ name }) => name));
  const services = pick(project.services, (name) => kept.has(name));
  for (const [name, service] of Object.entries(services))
    if (service.depends_on)
      services[name] = {
        ...service,
        depends_on: pick(service.depends_on, (other) => kept.has(other)),
      };
  const others = pick(project.services, (name) => !kept.has(name));
  return { ...project, services, disabledServices: { ...project.disabledServices, ...others } };
}

/** Drops networks, volumes and other resources that no service uses. */
export function withoutUnusedResources(project: Project): Project {
  const services = Object.values(project.services);
  const used = (names: Iterable<string | undefined>) => {
    const set = new Set(names);
    return (name: string) => set.has(name);
  };
  const sources = (files: readonly { readonly source?: string }[] = []) =>
    files.map(({ source }) => source);
  return {
    ...project,
    networks: pick(
      project.networks,
      used(services.flatMap(({ networks }) => Object.keys(networks ?? {}))),
    ),
    volumes: pick(
      project.volumes,
      used(
        services.flatMap(({ volumes = [] }) =>
          sources(volumes.filter(({ type }) => type === 'volume')),
        ),
      ),
    ),
    secrets: pick(
      project.secrets,
      used(
        services.flatMap(({ secrets, build }) => [...sources(secrets), ...sources(build?.secrets)]),
      ),
    ),
    configs: pick(project.configs, used(services.flatMap(({ configs }) => sources(configs)))),
    models: pick(project.models, used(services.flatMap(({ models }) => Object.keys(models ?? {})))),
  };
}
