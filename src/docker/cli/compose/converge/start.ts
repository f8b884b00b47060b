/**
 * Startup of services' containers. Each service starts once its dependencies meet their conditions
 * (pkg/compose/start.go).
 */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { done, working } from '../../progress/index.ts';
import { injectFiles } from './files.ts';
import { runHooks, type HookLog } from './hooks.ts';
import {
  isOf,
  lineOf,
  listContainers,
  numberOf,
  projectFilter,
  type Container,
} from './containers.ts';
import { LABEL } from './labels.ts';
import { inOrder } from './order.ts';
import { scaleOf } from '../index.ts';
import type { Session } from './session.ts';
import { waitForAll, type Condition } from './wait.ts';
import { runPreStart } from './pre-start.ts';

export interface StartOptions {
  /** Wait until all services are running or healthy. */
  readonly wait?: boolean;
  /** How long to wait for the services to be running or healthy, in seconds. */
  readonly waitTimeout?: number;
  readonly log?: HookLog | undefined;
}

export function* startServices(
  session: Session,
  project: Project,
  options: StartOptions = {},
): Sys<void> {
  const { wait, waitTimeout = 0, log } = options;
  const filters = [projectFilter(project.name), ['label', `${LABEL.oneOff}=False`] as const];
  const containers = yield* listContainers(filters, true);
  yield* inOrder(session, project, (name) =>
    startService(session, project, project.services[name]!, containers, waitTimeout, log),
  );
  if (!wait) return;
  const wanted = Object.keys(project.services).map(
    (name) => [name, { condition: conditionFor(project, name), required: true }] as const,
  );
  const isLate = yield* waitForAll(session, project, project.name, wanted, containers, waitTimeout);
  if (isLate) throw new CliError(`application not healthy after ${durationText(waitTimeout)}`);
}

/**
 * Returns the condition that `--wait` waits for. If another service depends on this one completing successfully,
 * wait for that. Otherwise wait until it is running or healthy.
 */
function conditionFor({ services }: Project, name: string): Condition {
  const isJob = Object.values(services).some(
    ({ depends_on = {} }) => depends_on[name]?.condition === 'service_completed_successfully',
  );
  return isJob ? 'service_completed_successfully' : 'running_or_healthy';
}

/** Formats a duration as Go does: `1m30s`. */
function durationText(seconds: number): string {
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor((seconds % 3600) / 60);
  return `${hours > 0 ? `${hours}h` : ''}${seconds >= 60 ? `${minutes}m` : ''}${seconds % 60}s`;
}

function* startService(
  session: Session,
  project: Project,
  service: ServiceConfig,
  containers: readonly Container[],
  waitTimeout: number,
  log: HookLog | undefined,
): Sys<void> {
  if (service.deploy?.replicas === 0) return;
  const wanted = Object.entries(service.depends_on ?? {});
  if (yield* waitForAll(session, project, service.name, wanted, containers, waitTimeout))
    throw new CliError('timeout waiting for dependencies');
  if (containers.length === 0) {
    if (scaleOf(service) === 0) return;
    throw new CliError(`service "${service.name}" has no container to start`);
  }
  const replicas = containers.filter(isOf([service.name]));
  const [first] = replicas.toSorted((a, b) => numberOf(a) - numberOf(b));
  if (service.pre_start && first && replicas.every(({ State }) => State !== 'running'))
    yield* runPreStart(session, project, service, first, log);
  for (const container of replicas) {
    if (container.State === 'running') continue;
    yield* injectFiles('secret', project, service, container.Id);
    yield* injectFiles('config', project, service, container.Id);
    yield* session.event(working(lineOf(container), 'Starting'));
    yield* post(`/containers/${container.Id}/start`);
    yield* runHooks(session, container, service, service.post_start, log);
    yield* session.event(done(lineOf(container), 'Started'));
  }
}
