/** Detection of a settled swarm. It goes by state, because real engines are slow on a busy host. */
import { isDeepStrictEqual } from 'node:util';
import type { Node, Service, Task } from '../../src/api/index.ts';
import { EXITING } from './settings.ts';

export interface Polled {
  /** Sends a GET request to the manager's Engine API. */
  get(path: string): Promise<unknown>;
  waitOneSecond(): Promise<void>;
}

/** How long a swarm with nothing in progress must stay unchanged. */
const QUIET_SECONDS = 3;
/** The same for an update that may be stuck. It exceeds the longest delay plus the monitor period. */
const STUCK_SECONDS = 27;
const LIMIT_SECONDS = 180;

const AT_REST = ['pending', 'complete', 'shutdown', 'failed', 'rejected', 'orphaned'];

function isChanging({ Status, DesiredState, Spec }: Task): boolean {
  if (DesiredState === 'ready') return true;
  if (Status.State !== 'running') return !AT_REST.includes(Status.State);
  const script = Spec.ContainerSpec?.Command?.at(-1);
  return DesiredState !== 'running' || EXITING.includes(`sh -c "${script}"`);
}

function isUpdating({ Spec, UpdateStatus }: Service, tasks: readonly Task[]): boolean {
  const state = UpdateStatus?.State ?? '';
  if (!state.endsWith('completed')) return state === 'updating' || state === 'rollback_started';
  // Swarm retries the tasks that a failed start-first update left behind, without changing the state.
  return tasks.some(
    (task) =>
      task.DesiredState === 'running' &&
      !isDeepStrictEqual(task.Spec.ContainerSpec, Spec.TaskTemplate.ContainerSpec),
  );
}

/**
 * Waits until `lostNodes` nodes are down and nothing changes anymore. Returns the seconds waited, or
 * undefined at the time limit.
 */
export async function settle(swarm: Polled, lostNodes: number): Promise<number | undefined> {
  let previous = '';
  let changedAt = 0;
  for (let seconds = 1; seconds <= LIMIT_SECONDS; seconds++) {
    await swarm.waitOneSecond();
    const [nodes, services, tasks] = (await Promise.all(
      ['/nodes', '/services', '/tasks'].map((path) => swarm.get(path)),
    )) as [Node[], Service[], Task[]];
    const down = nodes.filter(({ Status }) => Status.State !== 'ready').map(({ ID }) => ID);
    const updates = services.map(({ UpdateStatus }) => UpdateStatus?.State);
    const states = tasks.map((task) => `${task.ID} ${task.DesiredState} ${task.Status.State}`);
    const current = JSON.stringify([down.toSorted(), updates, states.toSorted()]);
    if (current !== previous || down.length !== lostNodes) changedAt = seconds;
    previous = current;
    const busy =
      services.some((service) => isUpdating(service, tasks)) ||
      tasks.some((task) => !down.includes(task.NodeID ?? '') && isChanging(task));
    if (seconds - changedAt >= (busy ? STUCK_SECONDS : QUIET_SECONDS)) return seconds;
  }
  return undefined;
}
