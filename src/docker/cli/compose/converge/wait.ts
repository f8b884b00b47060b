/**
 * Waiting for dependencies to be running, healthy or completed (pkg/compose/convergence.go,
 * waitDependencies).
 */
import { rejection } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceDependency } from '../index.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { warn } from '../../invocation.ts';
import { done, failed, warning, working, type Event } from '../../progress/index.ts';
import { isOf, isOneOff, lineOf, type Container } from './containers.ts';
import { serviceNamed } from './order.ts';
import { scaleOf } from '../index.ts';
import type { Session } from './session.ts';

export type Condition = ServiceDependency['condition'] | 'running_or_healthy';

interface Dependency {
  readonly condition: Condition;
  readonly required: boolean;
}

interface Inspected {
  readonly Name: string;
  readonly Config: { readonly Healthcheck?: object | null };
  readonly State: {
    readonly Status: string;
    readonly ExitCode: number;
    readonly Health?: { readonly Status: string } | null;
  };
}

const TICK_US = 500_000;

/** Services that are disabled or have no containers are not waited for. */
function isWaitedFor(project: Project, name: string, condition: Condition): boolean {
  if (condition === 'service_started') return false;
  if (!project.services[name] && project.disabledServices[name]) return false;
  const service = serviceNamed(project, name);
  return scaleOf(service) > 0 && !service.provider;
}

/**
 * Waits for the dependencies. Returns true if the timeout (in seconds, 0 for none) expired before they were
 * ready.
 */
export function* waitForAll(
  session: Session,
  project: Project,
  dependent: string,
  dependencies: readonly (readonly [string, Dependency])[],
  containers: readonly Container[],
  timeout: number,
): Sys<boolean> {
  const { failsFast } = session.compose;
  const group = session.group(failsFast);
  const startUs = (yield* sys.clock()).monotonicUs;
  const endUs = timeout > 0 ? startUs + timeout * 1e6 : Infinity;
  let isLate = false;
  for (const [name, dependency] of dependencies) {
    if (!isWaitedFor(project, name, dependency.condition)) continue;
    const awaited = containers.filter(isOf([name])).filter((c) => !isOneOff(c));
    yield* tell(session, awaited, (id) => working(id, 'Waiting'));
    if (awaited.length === 0) {
      const what = `${dependent} is missing dependency ${name}`;
      if (dependency.required) throw new CliError(what);
      yield* warn(what);
      continue;
    }
    group.go(
      (function* () {
        for (;;) {
          yield* sys.sleep(TICK_US);
          if ((yield* sys.clock()).monotonicUs >= endUs) {
            isLate = true;
            if (dependency.condition === 'service_healthy' && !failsFast)
              yield* tell(session, awaited, (id) => failed(id));
            return;
          }
          if (yield* isReached(session, name, dependency, awaited)) return;
        }
      })(),
    );
  }
  yield* group.wait();
  return isLate;
}

function* tell(
  session: Session,
  containers: readonly Container[],
  event: (id: string) => Event,
): Sys<void> {
  for (const container of containers) yield* session.event(event(lineOf(container)));
}

function* isReached(
  session: Session,
  name: string,
  { condition, required }: Dependency,
  awaited: readonly Container[],
): Sys<boolean> {
  if (condition === 'service_completed_successfully')
    return yield* isCompleted(session, name, required, awaited);
  const mayJustRun = condition === 'running_or_healthy';
  const state = yield* healthOf(awaited, mayJustRun);
  if (typeof state === 'boolean') {
    if (state) yield* tell(session, awaited, (id) => done(id, 'Healthy'));
    return state;
  }
  if (!required) {
    const what = mayJustRun ? 'is not running or is unhealthy' : 'failed to start';
    const why = `optional dependency "${name}" ${what}`;
    yield* tell(session, awaited, (id) => warning(id, `Skipped: ${why}`));
    yield* warn(`${why}: ${state.message}`);
    return true;
  }
  if (state.evidence) yield* sys.evidence(state.evidence);
  if (mayJustRun) throw state;
  yield* tell(session, awaited, (id) => failed(id, 'Error', `dependency ${name} failed to start`));
  throw new CliError(`dependency failed to start: ${state.message}`);
}

function* isCompleted(
  session: Session,
  name: string,
  required: boolean,
  awaited: readonly Container[],
): Sys<boolean> {
  for (const { Id } of awaited) {
    const { State } = yield* get<Inspected>(`/containers/${Id}/json`);
    if (State.Status !== 'exited') continue;
    if (State.ExitCode === 0) {
      yield* tell(session, awaited, (id) => done(id, 'Exited'));
      return true;
    }
    const what = `"${name}" didn't complete successfully: exit ${State.ExitCode}`;
    if (!required) {
      const why = `optional dependency ${what}`;
      yield* tell(session, awaited, (id) => warning(id, `Skipped: ${why}`));
      yield* warn(why);
      return true;
    }
    yield* tell(session, awaited, (id) => failed(id, `service ${what}`));
    yield* sys.evidence(rejection('dependency-failed', Id));
    throw new CliError(`service ${what}`);
  }
  return false;
}

/** Whether the containers are healthy; an error if they can no longer become healthy. */
function* healthOf(containers: readonly Container[], mayJustRun: boolean): Sys<boolean | CliError> {
  for (const { Id } of containers) {
    const { Name, Config, State } = yield* get<Inspected>(`/containers/${Id}/json`);
    const container = `container ${Name.slice(1)}`;
    if (State.Status === 'exited')
      return new CliError(`${container} exited (${State.ExitCode})`).because(
        rejection('dependency-failed', Id),
      );
    if (!Config.Healthcheck && mayJustRun) return State.Status === 'running';
    const health = State.Health?.Status;
    if (health === undefined)
      return new CliError(`${container} has no healthcheck configured`).because(
        rejection('no-health-check', Name.slice(1)),
      );
    if (health === 'starting') return false;
    if (health === 'unhealthy')
      return new CliError(`${container} is unhealthy`).because(rejection('dependency-failed', Id));
    if (health !== 'healthy')
      return new CliError(`${container} had unexpected health status "${health}"`);
  }
  return true;
}
