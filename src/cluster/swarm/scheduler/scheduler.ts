/**
 * The scheduler, which assigns tasks to nodes (swarmkit `manager/scheduler/scheduler.go`). It waits until the
 * store has had no commits for 50 ms, but no longer than 1 s, and then schedules all pending tasks in groups by
 * service and spec. Groups are handled in arrival order, whereas swarmkit's order is random. Ties
 * between nodes are broken randomly.
 */
import {
  MILLISECOND_US,
  SECOND_US,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';
import type { PlacementXray, TaskRecord } from '../../../api/index.ts';
import type { LeaderComponent, ManagerContext } from '../leader.ts';
import {
  ASSIGNED,
  COMPLETE,
  PENDING,
  RUNNING,
  SHUTDOWN,
  stateRank,
} from '../orchestrator/task-state.ts';
import { OwnedBatch, type BatchWriter } from '../orchestrator/writing.ts';
import type {
  RpcError,
  StoredNode,
  StoredTask,
  StoreEvent,
  StoreListener,
  WriteView,
} from '../store/index.ts';
import { Pipeline, placementOf } from './filters.ts';
import { NodeInfo } from './node-info.ts';
import { Placement, type Placer } from './placement.ts';

const DEBOUNCE_GAP_US = 50 * MILLISECOND_US;
const MAX_LATENCY_US = SECOND_US;

/** A scheduling decision for a task, not yet written to the store. */
interface Decision {
  readonly task: StoredTask;
  readonly preassigned: boolean;
}

export class Scheduler implements LeaderComponent, StoreListener, Wakeable, Placer, BatchWriter {
  private readonly context: ManagerContext;
  readonly name = 'scheduler';
  private readonly nodes = new Map<string, NodeInfo>();
  /** Tasks that hold resources or wait for a node. */
  private readonly allTasks = new Map<string, StoredTask>();
  private readonly unassigned = new Map<string, StoredTask>();
  /** Tasks created for a specific node (global services), including those past Pending. */
  private readonly preassigned = new Set<string>();
  private readonly pendingPreassigned = new Map<string, StoredTask>();
  private tickRequired = false;
  private debounceStart = 0;
  private timer: TimerHandle | undefined;
  private decisions: Decision[] = [];
  /**
   * True while a batch of scheduling decisions is being written to the store. The next round waits for that
   * write.
   */
  private applying = false;
  private scheduleAgain = false;

  constructor(context: ManagerContext) {
    this.context = context;
  }

  start(): void {
    const { store } = this.context;
    store.listen(this);
    for (const node of store.all('node')) this.nodes.set(node.ID, new NodeInfo(node));
    for (const task of store.all('task')) this.loadTask(task);
    this.tickRequired = true;
    this.schedule();
  }

  stop(): void {
    this.context.store.unlisten(this);
    this.context.runtime.cancelTimer(this.timer);
  }

  onStoreEvents(events: readonly StoreEvent[]): void {
    for (const event of events) {
      if (event.table === 'task') {
        if (event.op === 'remove')
          this.tickRequired = this.forgetTask(event.object) || this.tickRequired;
        else if (this.takeTask(event.object, event.op === 'create')) this.tickRequired = true;
      } else if (event.table === 'node') {
        if (event.op === 'remove') this.nodes.delete(event.object.ID);
        else {
          this.takeNode(event.object);
          this.tickRequired = true;
        }
      }
    }
    this.debounce();
  }

  explainTask(id: string): PlacementXray | undefined {
    const task = this.unassigned.get(id) ?? this.pendingPreassigned.get(id);
    if (task) return placementOf(task, [...this.nodes.values()]);
    const dropped = this.allTasks.get(id);
    if (dropped?.Status.State !== 'pending' || stateRank(dropped.DesiredState) > RUNNING)
      return undefined;
    return { ...placementOf(dropped, [...this.nodes.values()]), isDropped: true };
  }

  wake(): void {
    this.timer = undefined;
    this.schedule();
  }

  // --- assigning a task to a node (Placer interface)
  place(task: StoredTask, node: NodeInfo): void {
    const assigned: StoredTask = {
      ...task,
      NodeID: node.node.ID,
      Status: {
        State: 'assigned',
        Timestamp: this.context.clock.timestamp(),
        Message: 'scheduler assigned task to node',
        PortStatus: {},
      },
    };
    this.allTasks.set(task.ID, assigned);
    node.addTask(assigned);
    this.decisions.push({ task: assigned, preassigned: false });
  }

  // --- batched store writes (BatchWriter interface)
  planBatch(_tag: string, _tx: WriteView, data: unknown): readonly unknown[] {
    return data as readonly Decision[];
  }

  writeItem(_tag: string, tx: WriteView, item: unknown): void {
    const decision = item as Decision;
    const { task } = decision;
    const current = tx.get('task', task.ID);
    if (!current) {
      this.forgetTask(task);
      return;
    }
    const { State, Message, Err } = task.Status;
    if (
      current.Status.State === State &&
      current.Status.Message === Message &&
      (current.Status.Err ?? '') === (Err ?? '')
    ) {
      return;
    }
    if (stateRank(current.Status.State) < ASSIGNED && !tx.update('task', task)) {
      if (State === 'assigned') this.pendingPreassigned.delete(task.ID);
      this.report(task);
      return;
    }
    // The task changed after the decision was made.
    this.undo(decision, current);
  }

  batchWritten(_tag: string, data: unknown, error: RpcError | undefined): void {
    this.applying = false;
    if (error) {
      for (const decision of data as readonly Decision[]) {
        const current = this.context.store.get('task', decision.task.ID);
        if (current?.Status.State === 'pending') this.undo(decision, current);
      }
    }
    if (!this.scheduleAgain) return;
    this.scheduleAgain = false;
    this.schedule();
  }

  /** Takes back a decision that wasn't stored, so that the next round schedules the task's current version. */
  private undo({ task, preassigned }: Decision, current: StoredTask): void {
    if (task.Status.State === 'assigned') this.nodes.get(task.NodeID ?? '')?.removeTask(task);
    this.allTasks.set(task.ID, current);
    if (!preassigned) this.unassigned.set(task.ID, current);
    else if (current.Status.State === 'pending') this.pendingPreassigned.set(task.ID, current);
    this.tickRequired = true;
  }

  private report(task: StoredTask): void {
    const { State, Message, Err } = task.Status;
    const record: TaskRecord = {
      kind: 'task',
      task: task.ID,
      service: task.ServiceAnnotations.Name,
      state: State,
      text: Err || Message,
    };
    this.context.runtime.report(record);
  }

  // --- store events
  private debounce(): void {
    const { runtime } = this.context;
    if (this.timer === undefined) this.debounceStart = runtime.now;
    else {
      runtime.cancelTimer(this.timer);
      if (runtime.now - this.debounceStart > MAX_LATENCY_US) {
        this.timer = undefined;
        this.schedule();
        return;
      }
    }
    this.timer = runtime.setTimer(DEBOUNCE_GAP_US, this, 'debounce');
  }

  private loadTask(task: StoredTask): void {
    const rank = stateRank(task.Status.State);
    if (rank < PENDING || rank > RUNNING) return;
    // Skip a task that was never assigned and is no longer wanted.
    if (rank === PENDING && stateRank(task.DesiredState) > COMPLETE) return;
    this.takeTask(task, true);
  }

  /** Handles a new or changed task. Returns true if pending tasks may need another scheduling round. */
  private takeTask(task: StoredTask, isNew: boolean): boolean {
    const rank = stateRank(task.Status.State);
    if (rank < PENDING) return false;
    const old = isNew ? undefined : this.allTasks.get(task.ID);
    if (rank > RUNNING) return !isNew && this.taskEnded(task, old);
    if (!task.NodeID || rank === PENDING) {
      if (old) this.forgetTask(old);
      this.allTasks.set(task.ID, task);
      if (!task.NodeID) {
        this.unassigned.set(task.ID, task);
        return true;
      }
      // A task that was created for a specific node does not count as running there until the scheduler
      // confirms that the node can run it.
      this.preassigned.add(task.ID);
      this.pendingPreassigned.set(task.ID, task);
      return false;
    }
    this.allTasks.set(task.ID, task);
    this.nodes.get(task.NodeID)?.addTask(task);
    return false;
  }

  private taskEnded(task: StoredTask, old: StoredTask | undefined): boolean {
    if (!old) return false;
    const { State } = task.Status;
    if (State !== old.Status.State && (State === 'failed' || State === 'rejected'))
      if (!this.preassigned.has(task.ID))
        this.nodes.get(task.NodeID ?? '')?.taskFailed(task, this.context.runtime.now);
    this.forgetTask(old);
    return true;
  }

  /** Removes a task. Returns true if that frees capacity on a node. */
  private forgetTask(task: StoredTask): boolean {
    this.allTasks.delete(task.ID);
    this.preassigned.delete(task.ID);
    this.pendingPreassigned.delete(task.ID);
    this.unassigned.delete(task.ID);
    return this.nodes.get(task.NodeID ?? '')?.removeTask(task) ?? false;
  }

  private takeNode(node: StoredNode): void {
    const info = this.nodes.get(node.ID);
    if (info) info.updateNode(node);
    else this.nodes.set(node.ID, new NodeInfo(node));
  }

  // --- scheduling
  private schedule(): void {
    if (this.applying) {
      this.scheduleAgain = true;
      return;
    }
    this.decisions = [];
    for (const task of Array.from(this.pendingPreassigned.values())) this.confirmPreassigned(task);
    if (this.tickRequired) {
      this.tickRequired = false;
      this.scheduleUnassigned();
    }
    if (this.decisions.length === 0) return;
    const decisions = this.decisions;
    this.decisions = [];
    this.applying = true;
    this.context.store.batch(new OwnedBatch('tasks scheduled', this, 'apply', decisions));
  }

  private confirmPreassigned(task: StoredTask): void {
    const info = this.nodes.get(task.NodeID ?? '');
    if (!info) return;
    const pipeline = new Pipeline(task);
    const fits = pipeline.process(info);
    const Timestamp = this.context.clock.timestamp();
    const decided: StoredTask = {
      ...task,
      Status: fits
        ? {
            State: 'assigned',
            Timestamp,
            Message: 'scheduler confirmed task can run on preassigned node',
            PortStatus: {},
          }
        : { ...task.Status, Timestamp, Err: pipeline.explain() },
    };
    this.allTasks.set(task.ID, decided);
    if (fits) info.addTask(decided);
    this.decisions.push({ task: decided, preassigned: true });
  }

  private scheduleUnassigned(): void {
    const groups = new Map<string, StoredTask[]>();
    for (const task of this.unassigned.values()) {
      if (task.NodeID) continue;
      const version = task.SpecVersion?.Index;
      const key = version === undefined ? task.ID : `${task.ServiceID ?? ''}/${version}`;
      const group = groups.get(key);
      if (group) group.push(task);
      else groups.set(key, [task]);
    }
    this.unassigned.clear();
    for (const group of groups.values()) this.scheduleGroup(group);
  }

  private scheduleGroup(tasks: StoredTask[]): void {
    const { runtime } = this.context;
    // Tasks that were created together are interchangeable. Among others, such as an update's task and a new
    // replica, swarmkit's random order decides which one gets the last free place.
    const group = tasks.every(({ CreatedAt }) => CreatedAt === tasks[0]!.CreatedAt)
      ? tasks.sort((a, b) => (a.Slot ?? 0) - (b.Slot ?? 0))
      : runtime.random('task-order').shuffle(tasks);
    const pipeline = new Pipeline(group[0]!);
    const nodes = runtime.random('node-ties').shuffle([...this.nodes.values()]);
    new Placement(group, pipeline, this, runtime.now).run(nodes);
    if (group.length > 0) this.noSuitableNode(group, pipeline.explain());
  }

  /**
   * Leaves a group's unplaced tasks in the Pending state, with the reason as their error, until a node
   * changes.
   */
  private noSuitableNode(group: readonly StoredTask[], explanation: string): void {
    for (const task of group) {
      const service = this.context.store.get('service', task.ServiceID ?? '');
      if (!service) continue;
      let { Status } = task;
      const Timestamp = this.context.clock.timestamp();
      let waits = false;
      if (task.SpecVersion && service.SpecVersion.Index > task.SpecVersion.Index) {
        // The task is from an older service spec, so stop trying to place it. If its desired state is Shutdown
        // or later, mark it as shut down here, because it has no node that could report that.
        if (Status.State === 'pending' && stateRank(task.DesiredState) >= SHUTDOWN)
          Status = { ...Status, State: 'shutdown', Err: '' };
      } else {
        const Err = explanation === '' ? 'no suitable node' : `no suitable node (${explanation})`;
        Status = { ...Status, Err };
        waits = true;
      }
      const decided: StoredTask = { ...task, Status: { ...Status, Timestamp } };
      if (waits) this.unassigned.set(task.ID, decided);
      this.allTasks.set(task.ID, decided);
      this.decisions.push({ task: decided, preassigned: false });
    }
  }
}
