/**
 * The queue of task status updates for the manager (swarmkit `agent/reporter.go`). It keeps the latest status
 * of each task and resends it until a manager accepts it. Only one call is in flight at a time; swarmkit
 * sends each task's status in a separate call, one after another.
 */
import type { TaskStatus } from '../../../api/index.ts';
import type { StatusUpdate } from '../dispatcher/protocol.ts';
import { stateRank } from '../orchestrator/task-state.ts';

export class StatusReporter {
  private readonly waiting = new Map<string, TaskStatus>();
  private inFlight: readonly StatusUpdate[] = [];
  private call = 0;

  add(taskId: string, status: TaskStatus): void {
    const known = this.waiting.get(taskId);
    if (known && stateRank(known.State) > stateRank(status.State)) return;
    this.waiting.set(taskId, status);
  }

  /** The next call to make, or undefined if nothing is queued or a call is in flight. */
  next(): { readonly call: number; readonly updates: readonly StatusUpdate[] } | undefined {
    if (this.inFlight.length > 0 || this.waiting.size === 0) return undefined;
    this.inFlight = [...this.waiting].map(([taskId, status]) => ({ taskId, status }));
    this.waiting.clear();
    return { call: ++this.call, updates: this.inFlight };
  }

  /** Records that the manager accepted the task status updates sent in the request numbered `call`. */
  taken(call: number): void {
    if (call === this.call) this.inFlight = [];
  }

  /** Called when the session ends. In-flight updates are resent in the next session. */
  sessionEnded(): void {
    for (const { taskId, status } of this.inFlight)
      if (!this.waiting.has(taskId)) this.waiting.set(taskId, status);
    this.inFlight = [];
  }
}
