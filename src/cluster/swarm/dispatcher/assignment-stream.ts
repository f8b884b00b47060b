/**
 * The assignment stream to one agent (swarmkit `manager/dispatcher/dispatcher.go`, Assignments). The complete
 * set is sent first. Later changes are sent in batches, 100 ms after the last change or as soon as 100
 * changes are pending.
 */
import { MILLISECOND_US, type TimerHandle, type Wakeable } from '../../../lib/base/index.ts';
import type { AgentRoute, ManagerContext } from '../leader.ts';
import type { StoredTask } from '../store/index.ts';
import { sendOnStream } from './agent-streams.ts';
import { AssignmentSet } from './assignment-set.ts';
import type { ManagerMessage } from './protocol.ts';

const BATCHING_WAIT_US = 100 * MILLISECOND_US;
const BATCH_LIMIT = 100;

export class AssignmentStream implements Wakeable {
  private readonly context: ManagerContext;
  readonly route: AgentRoute;
  readonly session: number;
  readonly sessionId: string;
  private readonly set = new AssignmentSet();
  private sequence = 0;
  private modifications = 0;
  private timer: TimerHandle | undefined;

  constructor(context: ManagerContext, route: AgentRoute, session: number, sessionId: string) {
    this.context = context;
    this.route = route;
    this.session = session;
    this.sessionId = sessionId;
  }

  /** Sends the node's complete set of assignments. */
  open(): void {
    for (const task of this.context.store.tasksOfNode(this.route.nodeId))
      this.set.addOrUpdate(this.context.store, task);
    this.send('complete');
  }

  close(): void {
    this.context.runtime.cancelTimer(this.timer);
    this.timer = undefined;
  }

  taskChanged(task: StoredTask): void {
    if (this.set.addOrUpdate(this.context.store, task)) this.modified();
  }

  taskRemoved(task: StoredTask): void {
    if (this.set.remove(task)) this.modified();
  }

  wake(): void {
    this.timer = undefined;
    this.send('incremental');
  }

  private modified(): void {
    this.modifications++;
    this.close();
    if (this.modifications >= BATCH_LIMIT) this.send('incremental');
    else this.timer = this.context.runtime.setTimer(BATCHING_WAIT_US, this, 'batch');
  }

  private send(type: 'complete' | 'incremental'): void {
    this.modifications = 0;
    const changes = this.set.take();
    const appliesTo = this.sequence++;
    const message: ManagerMessage = {
      kind: 'assignments',
      session: this.session,
      type,
      appliesTo,
      resultsIn: this.sequence,
      changes,
    };
    sendOnStream(this.context, this.route, 'assignments', message);
  }
}
