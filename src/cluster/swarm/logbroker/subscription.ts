/**
 * The leader's state for one reader of service or task logs (swarmkit `manager/logbroker/subscription.go`):
 * the nodes that it needs, which of them are done, and any errors.
 */
import type { LogSubscription } from '../dispatcher/protocol.ts';
import { RUNNING, stateRank } from '../orchestrator/task-state.ts';
import type { ReadView, StoredTask } from '../store/index.ts';

export class Subscription {
  readonly message: LogSubscription;
  /**
   * The nodes that have logs for the subscription. A node is removed once it has sent all its logs, unless
   * the client asked to follow them.
   */
  readonly nodes = new Set<string>();
  private readonly pendingTasks = new Set<string>();
  private readonly errors: string[] = [];

  constructor(message: LogSubscription) {
    this.message = message;
  }

  get follows(): boolean {
    return this.message.options.follow;
  }

  /**
   * Adds the nodes of the subscription's tasks that currently exist, since those nodes must send their logs.
   */
  match(view: ReadView): void {
    for (const id of this.message.taskIds) {
      const task = view.get('task', id);
      if (task) this.add(task);
    }
    for (const id of this.message.serviceIds)
      for (const task of view.tasksOfService(id))
        if (this.follows || stateRank(task.Status.State) >= RUNNING) this.add(task);
  }

  wants(task: StoredTask): boolean {
    return (
      this.message.taskIds.includes(task.ID) ||
      (task.ServiceID !== undefined && this.message.serviceIds.includes(task.ServiceID))
    );
  }

  /**
   * Adds a task to the subscription. Returns true if the task is on a node that the subscription didn't
   * include yet.
   */
  add(task: StoredTask): boolean {
    if (!task.NodeID) {
      this.pendingTasks.add(task.ID);
      return false;
    }
    this.pendingTasks.delete(task.ID);
    if (this.nodes.has(task.NodeID)) return false;
    this.nodes.add(task.NodeID);
    return true;
  }

  nodeDone(nodeId: string, error: string): void {
    if (error !== '') this.errors.push(error);
    if (!this.follows) this.nodes.delete(nodeId);
  }

  get complete(): boolean {
    return !this.follows && this.nodes.size === 0;
  }

  /** Returns the error message for the client that is reading the logs, or '' if all logs arrived. */
  error(): string {
    const reasons = [
      ...this.errors,
      ...[...this.pendingTasks].map((id) => `task ${id} has not been scheduled`),
    ];
    if (reasons.length === 0) return '';
    return (
      'warning: incomplete log stream. some logs could not be retrieved for the following reasons: ' +
      reasons.join(', ')
    );
  }
}
