/** The containers of a project, found by their labels (docker/compose: pkg/compose/containers.go). */
import { rejection, type ContainerSummary } from '../../../../api/index.ts';
import { compareText } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { LABEL } from './labels.ts';

export type Container = ContainerSummary;

/** Whether to include one-off containers created by `run`. */
export type OneOff = 'include' | 'exclude' | 'only';

export interface Wanted {
  readonly oneOff?: OneOff;
  /** Include containers that are not running. */
  readonly all?: boolean;
  readonly services?: readonly string[];
  readonly index?: number;
}

export const projectFilter = (project: string) => ['label', `${LABEL.project}=${project}`] as const;

function filtersOf(project: string, { oneOff = 'exclude', services = [], index = 0 }: Wanted) {
  const filters: (readonly [string, string])[] = [projectFilter(project)];
  if (services.length === 1) filters.push(['label', `${LABEL.service}=${services[0]!}`]);
  filters.push(['label', LABEL.configHash]);
  if (oneOff !== 'include')
    filters.push(['label', `${LABEL.oneOff}=${oneOff === 'only' ? 'True' : 'False'}`]);
  if (index > 0) filters.push(['label', `${LABEL.number}=${index}`]);
  return filters;
}

export function* listContainers(
  filters: readonly (readonly [string, string])[],
  all: boolean,
): Sys<Container[]> {
  return yield* get<Container[]>('/containers/json', {
    query: { all: all ? 1 : undefined, filters: encodeFilters(filters) },
  });
}

export function* projectContainers(project: string, wanted: Wanted): Sys<Container[]> {
  const found = yield* listContainers(filtersOf(project, wanted), wanted.all ?? false);
  const { services = [] } = wanted;
  return services.length > 1 ? found.filter(isOf(services)) : found;
}

/** Returns a service's container number `wanted.index`, or by default its lowest-numbered container. */
export function* oneContainer(project: string, service: string, wanted: Wanted): Sys<Container> {
  const found = yield* projectContainers(project, { ...wanted, services: [service] });
  if (found.length === 0) {
    const which = (wanted.index ?? 0) > 0 ? ` container #${wanted.index}` : '';
    throw new CliError(`service "${service}" is not running${which}`).because(
      rejection('service-down', service),
    );
  }
  const rank = (c: Container) => (isOneOff(c) ? Infinity : numberOf(c));
  return found.toSorted((a, b) => (rank(a) === rank(b) ? 0 : rank(a) - rank(b)))[0]!;
}

export const serviceOf = ({ Labels }: Container): string => Labels[LABEL.service] ?? '';
export const numberOf = ({ Labels }: Container): number => Number(Labels[LABEL.number] ?? 0);
export const isOneOff = ({ Labels }: Container): boolean => Labels[LABEL.oneOff] === 'True';
export const isOf = (services: readonly string[]) => (c: Container) =>
  services.includes(serviceOf(c));

/** The container's own name, not a link alias. */
export function nameOf({ Id, Names }: Pick<Container, 'Id' | 'Names'>): string {
  if (Names.length === 0) return Id.slice(0, 12);
  return (Names.find((name) => name.lastIndexOf('/') === 0) ?? Names[0]!).replace(/^\//, '');
}

/**
 * A container's name as shown in logs and progress output. The project prefix is removed from default names.
 */
export function shortName(c: Container, separator: string): string {
  return withoutProject(nameOf(c), c.Labels, separator);
}

export function withoutProject(
  name: string,
  labels: Readonly<Record<string, string>>,
  separator: string,
): string {
  const project = labels[LABEL.project] ?? '';
  const usual = [project, labels[LABEL.service] ?? '', labels[LABEL.number] ?? ''].join(separator);
  return name === usual ? name.slice(project.length + 1) : name;
}

export const byName = (a: Container, b: Container) => compareText(nameOf(a), nameOf(b));

/** Returns `Container NAME`, which identifies the container's line in the progress output. */
export const lineOf = (c: Container) => `Container ${nameOf(c)}`;
