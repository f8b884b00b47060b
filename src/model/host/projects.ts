/** Compose projects on a host: dependencies, waiting services, and services without a container. */
import type { ContainerSummary } from '../../api/index.ts';
import {
  PROJECT_LABEL,
  locationsOf,
  viewOf,
  type ProjectView,
  type ServiceView,
} from './compose-project.ts';
import type { Dependency, HostContainer } from './objects.ts';

/** A service's first container, or its outline. */
const keyOf = ({ name, members: [first] }: ServiceView) =>
  first ? `container:${first.id}` : `service:${name}`;

function needsOf(project: ProjectView, service: ServiceView, isUnstarted: boolean): Dependency[] {
  return service.needs.map(({ service: name, gate }) => {
    const tone = gate?.tone === 'broken' || project.isWorking ? gate?.tone : undefined;
    const on = keyOf(project.services.find((each) => each.name === name)!);
    return { on, service: name, tone: isUnstarted ? tone : undefined };
  });
}

function withNeeds(container: HostContainer, needs: readonly Dependency[]): HostContainer {
  const need = needs.find(({ tone }) => tone === 'broken') ?? needs.find(({ tone }) => tone);
  if (!need?.tone) return { ...container, needs };
  const state = { kind: need.tone === 'broken' ? 'blocked' : 'waiting', on: need.service } as const;
  return { ...container, needs, tone: need.tone, state };
}

function outlineOf(project: ProjectView, service: ServiceView): HostContainer {
  const { name, image } = service;
  const outline: HostContainer = {
    key: keyOf(service),
    id: name,
    name,
    label: name,
    group: `project:${project.name}`,
    kind: 'service',
    tone: 'stopped',
    state: { kind: 'absent' },
    imageId: undefined,
    image,
    command: '',
    networks: [],
    needs: [],
  };
  return withNeeds(outline, needsOf(project, service, project.isWorking));
}

/** `shown` is the Compose panel's project, which also knows the services that exist only in the files. */
export function withProjects(
  containers: readonly HostContainer[],
  summaries: readonly ContainerSummary[],
  idleProjects: readonly string[],
  shown: ProjectView | undefined,
): HostContainer[] {
  const ownOf = (name: string) => summaries.filter(({ Labels }) => Labels[PROJECT_LABEL] === name);
  const projects = locationsOf(summaries)
    .filter(({ name }) => name !== shown?.name)
    .map((at) => viewOf(at, ownOf(at.name), [], undefined, !idleProjects.includes(at.name)));
  // The panel reads the node separately, so its containers may be out of date.
  if (shown) projects.push(viewOf(shown, ownOf(shown.name), [], shown.xray));
  const services = projects.flatMap((project) =>
    project.services.map((service) => ({ project, service })),
  );
  const existing = containers.map((container) => {
    const found = services.find(({ service }) =>
      service.members.some(({ id }) => id === container.id),
    );
    if (!found) return container;
    const { project, service } = found;
    const label = service.members.length === 1 ? service.name : container.label;
    return withNeeds(
      { ...container, label },
      needsOf(project, service, container.state.kind === 'created'),
    );
  });
  const absent = services.filter(({ service }) => service.members.length === 0);
  return [...existing, ...absent.map(({ project, service }) => outlineOf(project, service))];
}
