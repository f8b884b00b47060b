/** A Compose project as the page shows it: what its containers tell, and what the files say where they can be read. */
import type {
  ContainerStateRecord,
  ContainerSummary,
  ProjectLocation,
  ProjectXray,
  ServiceNeed,
  ServicePreview,
} from '../../../api';
import { containerName } from '../../state/words';
import {
  gateOf,
  statusOf,
  type Gate,
  type Member,
  type ServiceFacts,
  type ServiceStatus,
} from './standing';

export interface Need extends ServiceNeed {
  readonly gate: Gate;
}

export interface ServiceView extends ServiceFacts {
  readonly image: string;
  readonly needs: readonly Need[];
  readonly standing: ServiceStatus;
  readonly preview: ServicePreview | undefined;
}

export interface ProjectView {
  readonly name: string;
  readonly folder: string;
  readonly services: readonly ServiceView[];
  /** A real engine does not tell of files. */
  readonly xray: ProjectXray | undefined;
}

const label = (name: string) => `com.docker.compose.${name}`;
const SERVICE = label('service');
const DEFAULT_RETRIES = 3;
const IDLE: Gate = { state: 'idle', text: '' };

export const projectFilter = (name: string): string =>
  encodeURIComponent(JSON.stringify({ label: [`${label('project')}=${name}`] }));

/** The projects that containers tell of. */
export function placesOf(containers: readonly ContainerSummary[]): ProjectLocation[] {
  const known = new Map<string, ProjectLocation>();
  for (const { Labels } of containers) {
    const name = Labels[label('project')];
    if (name === undefined) continue;
    const folder = Labels[label('project.working_dir')] ?? '';
    const count = (known.get(name)?.containers ?? 0) + 1;
    known.set(name, { name, folder, files: [], envFiles: [], containers: count });
  }
  return [...known.values()];
}

/** "db:service_healthy:false,cache:service_started:true" */
function needsIn(text = ''): ServiceNeed[] {
  const parts = text.split(',').filter((part) => part !== '');
  return parts.map((part) => {
    const [service = '', condition = 'service_started'] = part.split(':');
    return { service, condition: condition as ServiceNeed['condition'], required: true };
  });
}

function memberOf(container: ContainerSummary, record: ContainerStateRecord | undefined): Member {
  const { Id: id, Names, State, Ports } = container;
  const health = record?.State.Health;
  const retries = record?.Config.Healthcheck?.Retries;
  const ports = State === 'running' ? Ports.flatMap(({ PublicPort }) => PublicPort ?? []) : [];
  return {
    ...{ id, name: containerName(Names[0]), ports: [...new Set(ports)] },
    state: record?.State.Status ?? State,
    exitCode: record?.State.ExitCode ?? 0,
    health: health
      ? { status: health.Status, failed: health.FailingStreak, retries: retries || DEFAULT_RETRIES }
      : undefined,
  };
}

export function viewOf(
  place: Pick<ProjectLocation, 'name' | 'folder'>,
  containers: readonly ContainerSummary[],
  records: readonly ContainerStateRecord[],
  xray: ProjectXray | undefined,
): ProjectView {
  const own = containers.filter(({ Labels }) => Labels[label('oneoff')] !== 'True');
  const previews = xray?.services ?? [];
  const names = new Set([
    ...previews.map(({ name }) => name),
    ...own.map(({ Labels }) => Labels[SERVICE] ?? '').sort(),
  ]);
  const all = new Map<string, ServiceFacts & Pick<ServiceView, 'image' | 'preview'>>();
  for (const name of names) {
    const its = own.filter(({ Labels }) => Labels[SERVICE] === name);
    const preview = previews.find((service) => service.name === name);
    all.set(name, {
      name,
      image: its[0]?.Image ?? preview?.image ?? '',
      needs: preview?.needs ?? needsIn(its[0]?.Labels[label('depends_on')]),
      members: its.map((c) =>
        memberOf(
          c,
          records.find(({ Id }) => Id === c.Id),
        ),
      ),
      ...(preview?.fetches ? { fetches: preview.fetches } : {}),
      isGone: preview?.isGone ?? false,
      preview,
    });
  }
  // Whoever looks at a real engine sees no commands, and is not told that nobody starts anything.
  const isWorking = xray?.isWorking ?? true;
  const services = [...all.values()].map((service) => {
    const isIdle = service.members.length === 0 && !isWorking;
    const needs = service.needs.filter((need) => all.has(need.service));
    return {
      ...service,
      standing: statusOf(service, all, isWorking),
      needs: needs.map((need) => ({
        ...need,
        gate: isIdle ? IDLE : gateOf(need, all.get(need.service)),
      })),
    };
  });
  return { ...place, services, xray };
}
