/**
 * Dependency ordering: dependent services run in sequence, independent ones concurrently
 * (pkg/compose/dependencies.go).
 */
import { rejection } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { CliError } from '../../errors.ts';
import type { Session } from './session.ts';

type Services = Readonly<Record<string, ServiceConfig>>;

/** Maps each service to the services it depends on. */
export function edgesOf({ services, disabledServices }: Project): Map<string, readonly string[]> {
  const edges = new Map<string, readonly string[]>();
  for (const [name, { depends_on = {} }] of Object.entries(services)) {
    const wanted = Object.entries(depends_on).flatMap(([other, { required }]) => {
      if (services[other]) return [other];
      if (!required) return [];
      const disabled = disabledServices[other];
      if (!disabled) throw new CliError(`could not find ${other}: not found`);
      const profiles = (disabled.profiles ?? []).join(' ');
      throw new CliError(
        `service ${other} is required by ${name} but is disabled. Can be enabled by profiles [${profiles}]`,
      );
    });
    edges.set(name, wanted);
  }
  refuseCycles(edges);
  return edges;
}

function refuseCycles(edges: ReadonlyMap<string, readonly string[]>): void {
  const finished = new Set<string>();
  for (const start of edges.keys()) {
    const path = [{ name: start, next: 0 }];
    while (path.length > 0 && !finished.has(start)) {
      const top = path[path.length - 1]!;
      const other = edges.get(top.name)![top.next++];
      if (other === undefined) {
        finished.add(top.name);
        path.pop();
        continue;
      }
      if (path.some(({ name }) => name === other)) {
        const names = [...path.map(({ name }) => name), other];
        throw new CliError(`cycle found: ${names.join(' -> ')}`);
      }
      if (!finished.has(other)) path.push({ name: other, next: 0 });
    }
  }
}

function reversed(edges: ReadonlyMap<string, readonly string[]>): Map<string, string[]> {
  const turned = new Map<string, string[]>([...edges.keys()].map((name) => [name, []]));
  for (const [name, others] of edges) for (const other of others) turned.get(other)!.push(name);
  return turned;
}

type Visit = (service: string) => Sys<unknown>;

/**
 * Visits each service as soon as the services that `before` lists for it are done. The first error aborts the
 * traversal.
 */
function* visitAll(
  session: Session,
  before: ReadonlyMap<string, readonly string[]>,
  visit: Visit,
): Sys<void> {
  const finished = new Set<string>();
  const begun = new Set<string>();
  const group = session.group();
  const begin = () => {
    for (const [name, others] of before) {
      if (begun.has(name) || !others.every((other) => finished.has(other))) continue;
      begun.add(name);
      group.go(one(name));
    }
  };
  function* one(name: string): Sys<void> {
    yield* visit(name);
    finished.add(name);
    begin();
  }
  begin();
  yield* group.wait();
}

export function* inOrder(session: Session, project: Project, visit: Visit): Sys<void> {
  yield* visitAll(session, edgesOf(project), visit);
}

/**
 * Visits services in reverse dependency order. If `roots` is given, visits only those services and their
 * dependents.
 */
export function* inReverseOrder(
  session: Session,
  project: Project,
  visit: Visit,
  roots: readonly string[] = [],
): Sys<void> {
  const dependents = reversed(edgesOf(project));
  const wanted = new Set(roots.length > 0 ? roots : dependents.keys());
  for (const name of wanted) for (const other of dependents.get(name) ?? []) wanted.add(other);
  yield* visitAll(session, dependents, function* (name) {
    if (wanted.has(name)) yield* visit(name);
  });
}

/** Selects only these services, without their dependencies (`types.IgnoreDependencies`). */
export function onlyServices(project: Project, names: readonly string[]): Project {
  if (names.length === 0) return project;
  return withServices(project, (name) => names.includes(name));
}

/** Selects these services and all their dependents (`types.IncludeDependents`). */
export function withDependents(project: Project, names: readonly string[]): Project {
  const dependents = reversed(edgesOf(project));
  const wanted = new Set(names);
  for (const name of wanted) for (const other of dependents.get(name) ?? []) wanted.add(other);
  return withServices(project, (name) => wanted.has(name));
}

/** Disables the unwanted services and drops dependencies on them. */
function withServices(project: Project, isWanted: (name: string) => boolean): Project {
  const services: Record<string, ServiceConfig> = {};
  const disabled: Record<string, ServiceConfig> = { ...project.disabledServices };
  for (const [name, service] of Object.entries(project.services)) {
    if (!isWanted(name)) disabled[name] = service;
    else
      services[name] = {
        ...service,
        ...(service.depends_on ? { depends_on: only(service.depends_on, isWanted) } : {}),
      };
  }
  return { ...project, services, disabledServices: disabled };
}

const only = <T>(record: Readonly<Record<string, T>>, isWanted: (key: string) => boolean) =>
  Object.fromEntries(Object.entries(record).filter(([key]) => isWanted(key)));

export function mapServices(
  project: Project,
  change: (service: ServiceConfig) => ServiceConfig,
): Project {
  const services: Services = Object.fromEntries(
    Object.entries(project.services).map(([name, service]) => [name, change(service)]),
  );
  return { ...project, services };
}

/** Returns the named service, or throws if the project does not have it. */
export function serviceNamed(project: Project, name: string): ServiceConfig {
  const service = project.services[name];
  if (service) return service;
  const why = project.disabledServices[name] ? 'disabled' : 'not found';
  throw new CliError(`no such service: ${name}: ${why}`);
}

/** Throws "no such service: NAME" for an unknown service. Used where real Compose prints just that message. */
export function checkServices({ services }: Project, names: readonly string[]): void {
  const other = names.find((name) => !services[name]);
  if (other !== undefined)
    throw new CliError(`no such service: ${other}`).because(rejection('no-service', other));
}

export function scaled(service: ServiceConfig, scale: number): ServiceConfig {
  const { deploy } = service;
  return { ...service, scale, ...(deploy ? { deploy: { ...deploy, replicas: scale } } : {}) };
}
