/** A Compose project's services, from its containers and, where they can be read, its files. */
import {
  type ContainerStateRecord,
  type ContainerSummary,
  type ProjectLocation,
  type ProjectXray,
  type ServiceNeed,
  type ServicePreview,
} from '../../api/index.ts';
import type { ContainerFacts } from '../cluster/facts.ts';
import { containerOf } from '../cluster/nodes.ts';
import {
  gateOf,
  statusOf,
  type Gate,
  type Member,
  type ComposeService,
  type ServiceStatus,
} from './compose-status.ts';
import type { Tone } from './objects.ts';

export interface Need extends ServiceNeed {
  /** Undefined if the condition is met, or nothing waits for it. */
  readonly gate: Gate | undefined;
}

export interface ServiceView extends ComposeService {
  readonly image: string;
  readonly needs: readonly Need[];
  readonly status: ServiceStatus;
  readonly preview: ServicePreview | undefined;
}

export interface ProjectView {
  readonly name: string;
  readonly folder: string;
  readonly services: readonly ServiceView[];
  /** Whether a Compose command is working on the project. */
  readonly isWorking: boolean;
  /** Undefined for real engines and runs of older releases. */
  readonly xray: ProjectXray | undefined;
}

const label = (name: string) => `com.docker.compose.${name}`;
export const PROJECT_LABEL = label('project');
const SERVICE = label('service');
const DEFAULT_RETRIES = 3;

/** The projects that the containers' labels name. */
export function locationsOf(containers: readonly ContainerSummary[]): ProjectLocation[] {
  const known = new Map<string, ProjectLocation>();
  for (const { Labels } of containers) {
    const name = Labels[PROJECT_LABEL];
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

/** Without `record`, the number of failed checks is unknown. */
function memberOf(container: ContainerSummary, record: ContainerStateRecord | undefined): Member {
  const facts = containerOf(container);
  const health = record?.State.Health;
  const status = health?.Status ?? facts.health;
  const retries = record?.Config.Healthcheck?.Retries || DEFAULT_RETRIES;
  return {
    id: facts.id,
    name: facts.name,
    isPlaceholder: facts.isPlaceholder,
    state: record?.State.Status ?? facts.state,
    exitCode: record?.State.ExitCode ?? facts.exitCode ?? 0,
    health:
      status === undefined ? undefined : { status, failed: health?.FailingStreak ?? 0, retries },
  };
}

/** A real engine doesn't say whether a command is running, so `isWorking` assumes that one is. */
export function viewOf(
  location: Pick<ProjectLocation, 'name' | 'folder'>,
  containers: readonly ContainerSummary[],
  records: readonly ContainerStateRecord[],
  xray: ProjectXray | undefined,
  isWorking = xray?.isWorking ?? true,
): ProjectView {
  const own = containers.filter(({ Labels }) => Labels[label('oneoff')] !== 'True');
  const previews = xray?.services ?? [];
  const names = new Set([
    ...previews.map(({ name }) => name),
    ...own.map(({ Labels }) => Labels[SERVICE] ?? '').sort(),
  ]);
  const all = new Map<string, ComposeService & Pick<ServiceView, 'image' | 'preview'>>();
  for (const name of names) {
    const ofService = own
      .filter(({ Labels }) => Labels[SERVICE] === name)
      .sort((a, b) => a.Created - b.Created);
    const [first] = ofService;
    const preview = previews.find((service) => service.name === name);
    all.set(name, {
      name,
      image: first?.Image ?? preview?.image ?? '',
      needs: preview?.needs ?? needsIn(first?.Labels[label('depends_on')]),
      members: ofService.map((c) =>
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
  const services = [...all.values()].map((service) => {
    const isIdle = service.members.length === 0 && !isWorking;
    const needs = service.needs.filter((need) => all.has(need.service));
    return {
      ...service,
      status: statusOf(service, all, isWorking),
      needs: needs.map((need) => ({
        ...need,
        gate: isIdle ? undefined : gateOf(need, all.get(need.service)),
      })),
    };
  });
  return { name: location.name, folder: location.folder, services, isWorking, xray };
}

/** The project with its containers in their present states. A reading can be seconds older than the picture. */
export function withPresentStates(
  project: ProjectView,
  { containers, records }: Pick<ProjectXray, 'containers' | 'records'>,
  present: readonly ContainerFacts[],
): ProjectView {
  const changed = present.filter(({ id, state, health }) =>
    project.services.some(({ members }) =>
      members.some(
        (old) =>
          old.id === id && (old.state !== state || (health && old.health?.status !== health)),
      ),
    ),
  );
  if (changed.length === 0) return project;
  const newer = (id: string) => changed.find((each) => each.id === id)?.record;
  return viewOf(
    project,
    containers.map((each) => newer(each.Id) ?? each),
    records.filter(({ Id }) => !newer(Id)),
    project.xray,
  );
}

export type ProjectStatus = { readonly tone: Tone } & (
  | { readonly kind: 'invalid' | 'never-started' | 'none-running' }
  | { readonly kind: 'some-running'; readonly running: number; readonly total: number }
  | { readonly kind: 'running-and-done'; readonly done: readonly string[] }
);

/** The status of the first service that has a problem, or else that of the whole project. */
export function summaryOf({
  name,
  services,
  xray,
}: ProjectView): (ProjectStatus | ServiceStatus) & { readonly name: string } {
  if (xray?.error !== undefined) return { name, tone: 'broken', kind: 'invalid' };
  const withTone = (tone: Tone) => services.filter(({ status }) => status.tone === tone);
  // A blocked service's status names both the failure and its consequence.
  const worst = (tone: Tone) =>
    withTone(tone).find(({ status }) => 'on' in status) ?? withTone(tone)[0];
  const problem = worst('broken') ?? worst('waiting');
  if (problem) return { ...problem.status, name: problem.name };
  if (services.every(({ members }) => members.length === 0))
    return { name, tone: 'stopped', kind: 'never-started' };
  const running = withTone('running').length;
  if (running === 0) return { name, tone: 'stopped', kind: 'none-running' };
  const done = services.filter(({ status }) => status.kind === 'completed').map((s) => s.name);
  if (running + done.length < services.length)
    return { name, tone: 'running', kind: 'some-running', running, total: services.length };
  if (done.length > 0) return { name, tone: 'running', kind: 'running-and-done', done };
  return { name, tone: 'running', kind: 'running' };
}
