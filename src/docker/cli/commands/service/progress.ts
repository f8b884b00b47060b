/**
 * Service convergence watcher (docker/cli: cli/command/service/progress/progress.go). Polls every 200 ms,
 * draws a line per task, then waits for the monitor period to verify that the service is stable.
 */
import { CONVERGED } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Node, Service, Task } from '../../../../api/index.ts';
import { encodeFilters, getFrozen } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { MessageDisplay, type Message } from '../../message-display.ts';
import { newUpdater, type Screen, type Updater } from './progress-updaters.ts';

const POLL_US = 200_000;
const MONITOR_DEFAULT_NS = 5e9;

/** Rollback state, derived from the service's update status. */
interface Rollback {
  active: boolean;
  /** The rollback status message, which is printed after "Service converged". */
  message: Message | undefined;
}

class NoDisplay implements Screen {
  *show(): Sys<void> {}
}

/** State carried from one poll to the next. */
interface Watch {
  readonly screen: Screen;
  readonly name: string;
  readonly rollback: Rollback;
  updater: Updater | undefined;
  converged: boolean;
  convergedAtUs: number | undefined;
  monitorUs: number;
}

/** Shows a service's progress until it converges. `name` identifies the service in the "converged" message. */
export function* waitOnService(id: string, quiet: boolean, name = id): Sys<void> {
  const screen = quiet ? new NoDisplay() : yield* MessageDisplay.onStdout();
  const before = yield* sys.sigaction('INT', 'catch');
  try {
    yield* watch(id, screen, name);
  } finally {
    yield* sys.sigaction('INT', before);
  }
}

function* watch(id: string, screen: Screen, name: string): Sys<void> {
  let w: Watch = {
    screen,
    name,
    rollback: { active: false, message: undefined },
    updater: undefined,
    converged: false,
    convergedAtUs: undefined,
    monitorUs: MONITOR_DEFAULT_NS / 1000,
  };
  // `sys.turn` saves this loop's state for simulation snapshots, under a key that must be unique. The key
  // includes the time, because one `docker service scale` command may watch the same service twice.
  const loop = `progress ${id} ${(yield* sys.clock()).monotonicUs}`;
  for (;;) {
    w = yield* sys.turn(loop, w);
    if (yield* poll(id, w)) return;
    if (!(yield* pause())) continue;
    if (!w.converged) {
      yield* w.screen.show({ status: 'Operation continuing in background.' });
      yield* w.screen.show({ status: `Use \`docker service ps ${id}\` to check progress.` });
    }
    return;
  }
}

/** Polls once and draws. Returns true when there is nothing more to watch. */
function* poll(id: string, w: Watch): Sys<boolean> {
  const { screen, rollback } = w;
  const service = yield* getFrozen<Service>(`/services/${id}`, {
    query: { insertDefaults: false },
  });
  const monitor = service.Spec.UpdateConfig?.Monitor;
  if (monitor) w.monitorUs = monitor / 1000;
  w.updater ??= newUpdater(service, screen);
  if (yield* readStatus(service, w.converged, rollback, screen)) return true;
  const now = (yield* sys.clock()).monotonicUs;
  if (w.converged && now - w.convergedAtUs! >= w.monitorUs) {
    const status = inRelease(CONVERGED)(w.name);
    yield* screen.show({ id: 'verify', status, progress: NO_PROGRESS });
    if (rollback.message) yield* screen.show(rollback.message);
    return true;
  }
  const filters = encodeFilters([
    ['service', id],
    ['_up-to-date', 'true'],
  ]);
  const tasks = yield* getFrozen<Task[]>('/tasks', { query: { filters } });
  const nodes = yield* getFrozen<Node[]>('/nodes');
  const active = new Set(
    nodes.filter((node) => node.Status.State !== 'down').map((node) => node.ID),
  );
  w.converged = yield* w.updater.update(service, tasks, active, rollback.active);
  if (!w.converged) {
    if (w.convergedAtUs !== undefined)
      yield* screen.show({ id: 'verify', status: 'Detected task failure', progress: NO_PROGRESS });
    w.convergedAtUs = undefined;
    return false;
  }
  if (service.JobStatus) {
    yield* screen.show({ status: 'job complete' });
    return true;
  }
  const at = (yield* sys.clock()).monotonicUs;
  w.convergedAtUs ??= at;
  // Subtract a microsecond, because virtual time hasn't advanced yet on the first poll after convergence.
  // Otherwise rounding would start a 5 s countdown at 6.
  const wait = w.monitorUs - (at - w.convergedAtUs) - 1;
  if (wait >= 0) {
    const seconds = Math.trunc(wait / 1e6) + 1;
    const status = `Waiting ${seconds} seconds to verify that tasks are stable...`;
    yield* screen.show({ id: 'verify', status, progress: NO_PROGRESS });
  }
  return false;
}

export const NO_PROGRESS = Object.freeze({ current: 0, total: 0 });

/** Waits for the next poll. Returns true on ^C. */
function* pause(): Sys<boolean> {
  yield* sys.attempt(sys.sleep(POLL_US), 'EINTR');
  return (yield* sys.sigpending()).includes('INT');
}

/**
 * Checks the service's update status. Returns true when there is nothing more to watch, and throws if the
 * update is paused.
 */
function* readStatus(
  service: Service,
  converged: boolean,
  rollback: Rollback,
  screen: Screen,
): Sys<boolean> {
  const status = service.UpdateStatus;
  switch (status?.State) {
    case 'updating':
      rollback.active = false;
      break;
    case 'completed':
      if (!converged) return true;
      break;
    case 'paused':
      throw new CliError(`service update paused: ${status.Message}`);
    case 'rollback_started':
      if (!rollback.active && status.Message !== '')
        yield* screen.show({ id: 'rollback', status: status.Message, progress: NO_PROGRESS });
      rollback.active = true;
      break;
    case 'rollback_paused':
      throw new CliError(`service rollback paused: ${status.Message}`);
    case 'rollback_completed':
      if (!converged) rollback.message = { id: 'rollback', status: status.Message };
      rollback.active = true;
      break;
  }
  return false;
}
