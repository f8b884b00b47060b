/** Task events for the timeline. A real engine doesn't report them, so they are derived from the task lists. */
import type { NodeScreen, Task } from '../../api/index.ts';
import type { XrayEvent } from '../../host/index.ts';

export class TaskEvents {
  /** The newest record of each task; undefined before the first call. */
  private known: ReadonlyMap<string, Task> | undefined;

  /** Returns an event for each task whose state has changed since the last call. */
  since(screens: readonly NodeScreen[], at: number): XrayEvent[] {
    const before = this.known;
    const clusters = screens.flatMap(({ cluster }) => cluster ?? []);
    // If no manager responded, keep the previously known tasks and report no events.
    if (before && clusters.length === 0) return [];
    const latest = new Map<string, Task>();
    for (const task of clusters.flatMap(({ tasks }) => tasks)) {
      // Managers are polled at different times, so one may still list an older state.
      const other = latest.get(task.ID) ?? before?.get(task.ID) ?? task;
      latest.set(task.ID, other.Version.Index > task.Version.Index ? other : task);
    }
    this.known = latest;
    if (!before) return [];
    return [...latest.values()].flatMap(({ ID, NodeID, ServiceID, Status }) => {
      if (before.get(ID)?.Status.State === Status.State) return [];
      const node = screens.find(({ info }) => info?.Swarm.NodeID === NodeID)?.name;
      const service = clusters.flatMap((c) => c.services).find((each) => each.ID === ServiceID);
      // Skip a task if its service is unknown or its node isn't running. The simulator also reports task
      // states only from running nodes.
      if (!NodeID || node === undefined || !service) return [];
      const text = Status.Err || Status.Message;
      const record = { task: ID, service: service.Spec.Name ?? '', state: Status.State, text };
      return { at, node, cause: 0, record: { kind: 'task', ...record } as const };
    });
  }
}
