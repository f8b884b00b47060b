/** Stopping and removal of service containers, dependents first (pkg/compose/stop.go, down.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { post, remove } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { done, failed, working } from '../../progress/index.ts';
import { isOf, lineOf, projectContainers, type Container } from './containers.ts';
import { runHooks, type HookLog } from './hooks.ts';
import { inReverseOrder } from './order.ts';
import { runProvider } from './provider.ts';
import type { Session } from './session.ts';

export interface StopOptions {
  readonly services?: readonly string[];
  /** The stop timeout in seconds; defaults to the container's own stop timeout. */
  readonly timeout?: number | undefined;
  /** Receives the hooks' output. */
  readonly log?: HookLog | undefined;
}

const isGone = (error: unknown) =>
  error instanceof CliError && (error.status === 404 || error.status === 409);

export function* stopServices(
  session: Session,
  project: Project,
  { services = [], timeout, log }: StopOptions,
): Sys<void> {
  const containers = yield* projectContainers(project.name, { all: true });
  yield* inReverseOrder(session, project, function* (name) {
    if (services.length > 0 && !services.includes(name)) return;
    const service = project.services[name];
    if (service?.provider && session.compose.stopsProviders)
      yield* runProvider(session, project, service, 'stop');
    yield* session.together(containers.filter(isOf([name])), (container) =>
      stopContainer(session, container, service, timeout, log),
    );
  });
}

export function* stopContainer(
  session: Session,
  container: Container,
  service: ServiceConfig | undefined,
  timeout: number | undefined,
  log?: HookLog,
): Sys<void> {
  const line = lineOf(container);
  yield* session.event(working(line, 'Stopping'));
  try {
    yield* runHooks(session, container, service, service?.pre_stop, log);
  } catch (error) {
    if (isGone(error)) return;
    throw error;
  }
  try {
    yield* post(`/containers/${container.Id}/stop`, { query: { t: timeout } });
  } catch (error) {
    if (error instanceof CliError) yield* session.event(failed(line, 'Error while Stopping'));
    throw error;
  }
  yield* session.event(done(line, 'Stopped'));
}

export function* stopAndRemove(
  session: Session,
  container: Container,
  service: ServiceConfig | undefined,
  timeout: number | undefined,
  volumes: boolean,
): Sys<void> {
  const line = lineOf(container);
  try {
    yield* stopContainer(session, container, service, timeout);
  } catch (error) {
    if (!(error instanceof CliError && error.status === 404)) throw error;
    return yield* session.event(done(line, 'Removed'));
  }
  yield* session.event(working(line, 'Removing'));
  try {
    const query = { force: 1, v: volumes ? 1 : undefined };
    yield* remove(`/containers/${container.Id}`, { query });
  } catch (error) {
    if (!isGone(error)) {
      if (error instanceof CliError) yield* session.event(failed(line, 'Error while Removing'));
      throw error;
    }
  }
  yield* session.event(done(line, 'Removed'));
}
