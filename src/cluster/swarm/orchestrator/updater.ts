/**
 * A rolling update of one service (swarmkit `manager/orchestrator/update/updater.go`). Slots are updated in
 * parallel by update workers (`Worker`, unrelated to worker nodes), which are state machines that replace
 * swarmkit's goroutines. Each takes a slot, replaces its task, waits for the new task to run, and then waits for
 * the update delay. Failures of new tasks are counted until the monitor period after the last slot ends. As in
 * swarmkit, failures that occur while the last slots are being updated are queued, and handled when that period
 * starts.
 */
import type { TimerPurpose } from '../../../api/index.ts';
import { SECOND_US, type TimerHandle, type Wakeable } from '../../../lib/base/index.ts';
import type { ManagerContext } from '../leader.ts';
import type { RpcError, StoredService, StoredTask, WriteView } from '../store/index.ts';
import { rpcError } from '../store/index.ts';
import type { DelayListener, RestartSupervisor } from './restart-supervisor.ts';
import { RUNNING, stateRank } from './task-state.ts';
import { isTaskDirty, makeTask } from './tasks.ts';
import { isRollback, updatePlan, type UpdatePlan } from './update-config.ts';
import { writeStatus, type StatusChange } from './update-status.ts';
import { OwnedTransaction, type Writer } from './writing.ts';

/** The tasks of one replica: those with the same slot number or, in a global service, on the same node. */
export type Slot = readonly StoredTask[];

interface Worker {
  readonly index: number;
  slot: Slot;
  step: 'idle' | 'writing' | 'stopping-old' | 'starting-new' | 'delaying';
  /**
   * ID of the new task that this update worker is waiting for; '' if the worker only changes the desired
   * state of an existing task.
   */
  newTaskId: string;
  /**
   * The outcome of starting the replacement task, such as 'running' or 'failed'; '' while it is still
   * starting.
   */
  arrived: string;
}

/** Notified when an update ends. */
export interface UpdaterOwner {
  updateEnded(updater: Updater): void;
}

export class Updater implements DelayListener, Wakeable, Writer {
  private readonly context: ManagerContext;
  private readonly restarts: RestartSupervisor;
  readonly service: StoredService;
  private readonly owner: UpdaterOwner;
  private readonly plan: UpdatePlan;
  private readonly workers: Worker[] = [];
  private queue: Slot[] = [];
  private dirtyCount = 0;
  private phase: 'feeding' | 'draining' | 'monitoring' | 'ended' = 'feeding';
  /** Set when the update is canceled or its failure action is triggered. The update then never completes. */
  private stopped = false;
  /** Tasks created by this update, and when each was first seen running (-1: not yet). */
  private readonly updatedTasks = new Map<string, number>();
  private readonly failedTasks = new Set<string>();
  private heldFailures: string[] = [];
  private monitorUs: number;
  private monitorTimer: TimerHandle | undefined;

  constructor(
    context: ManagerContext,
    restarts: RestartSupervisor,
    service: StoredService,
    owner: UpdaterOwner,
  ) {
    this.context = context;
    this.restarts = restarts;
    this.service = service;
    this.owner = owner;
    this.plan = updatePlan(service);
    this.monitorUs = this.plan.monitorUs;
  }

  run(slots: readonly Slot[]): void {
    const state = this.service.UpdateStatus?.State;
    if (state === 'paused' || state === 'rollback_paused') return this.end();
    this.queue = slots.filter((slot) => slot.length > 1 || this.isDirty(slot[0]!));
    this.dirtyCount = this.queue.length;
    if (this.dirtyCount === 0) {
      if (state === 'updating' || state === 'rollback_started') this.complete();
      return this.end();
    }
    // The workers wait for the status write, so the reconciliation that it triggers sees none of their tasks.
    if (this.service.UpdateStatus) this.startWorkers();
    else
      this.writeStatus({
        kind: 'start',
        serviceId: this.service.ID,
        at: this.context.clock.timestamp(),
      });
  }

  private startWorkers(): void {
    const count = this.plan.parallelism === 0 ? this.dirtyCount : this.plan.parallelism;
    for (let index = 0; index < Math.min(count, this.dirtyCount); index++)
      this.workers.push({ index, slot: [], step: 'idle', newTaskId: '', arrived: '' });
    for (const worker of this.workers) this.takeSlot(worker);
  }

  /** Cancels this update because another replaces it. Nothing more is written. */
  cancel(): void {
    this.stopped = true;
    this.context.runtime.cancelTimer(this.monitorTimer);
    this.end();
  }

  /** Called when a task of the service changes. */
  onTaskUpdate(task: StoredTask): void {
    if (this.phase === 'ended') return;
    const rank = stateRank(task.Status.State);
    if (rank < RUNNING) return;
    if (rank > RUNNING && this.plan.failureAction !== 'continue') {
      if (this.phase === 'draining') this.heldFailures.push(task.ID);
      else this.handleFailure(task.ID);
    }
    const worker = this.workers.find((candidate) => candidate.newTaskId === task.ID);
    if (!worker || worker.step === 'delaying' || worker.step === 'idle') return;
    if (worker.arrived === '') worker.arrived = task.Status.State;
    if (worker.step === 'starting-new') this.newTaskArrived(worker);
  }

  delayOver(newTaskId: string): void {
    const worker = this.workers.find((candidate) => candidate.newTaskId === newTaskId);
    if (this.phase === 'ended' || worker?.step !== 'stopping-old') return;
    if (!this.updatedTasks.has(newTaskId)) return this.slotDone(worker);
    worker.step = 'starting-new';
    if (worker.arrived !== '') this.newTaskArrived(worker);
  }

  wake(tag: string, data: unknown): void {
    if (this.phase === 'ended') return;
    if (tag === 'monitor') {
      if (!this.stopped) this.complete();
      this.end();
    } else this.takeSlot(this.workers[data as number]!);
  }

  describeTimer(tag: string): TimerPurpose | undefined {
    if (this.phase === 'ended' || this.stopped) return undefined;
    return { kind: tag === 'monitor' ? 'update-monitor' : 'update-delay', about: this.service.ID };
  }

  write(tag: string, tx: WriteView, data: unknown): RpcError | undefined {
    if (tag === 'status') return writeStatus(tx, data as StatusChange);
    const worker = this.workers[data as number]!;
    if (this.phase === 'ended') return undefined;
    if (tag === 'remove-old') {
      this.removeOldTasks(tx, worker.slot);
      return undefined;
    }
    const existing = this.cleanTask(worker.slot);
    return existing ? this.useExisting(tx, worker, existing) : this.replace(tx, worker);
  }

  written(tag: string, data: unknown, error: RpcError | undefined): void {
    if (this.phase === 'ended') return;
    if (tag === 'status') {
      if ((data as StatusChange).kind === 'start') this.startWorkers();
      return;
    }
    const worker = this.workers[data as number]!;
    if (tag === 'remove-old') return this.slotDone(worker);
    if (error || worker.newTaskId === '') this.slotDone(worker);
  }

  // --- update workers, each of which updates one slot at a time
  private takeSlot(worker: Worker): void {
    worker.step = 'idle';
    worker.newTaskId = '';
    worker.arrived = '';
    const slot = this.phase === 'feeding' ? this.queue.shift() : undefined;
    if (slot) {
      worker.slot = slot;
      worker.step = 'writing';
      this.context.store.update(
        new OwnedTransaction(
          `update of service ${this.service.Spec.Name ?? ''}`,
          this,
          'slot',
          worker.index,
        ),
      );
    }
    if (this.phase === 'feeding' && this.queue.length === 0) this.phase = 'draining';
    if (this.phase === 'draining' && this.workers.every((other) => other.step === 'idle'))
      this.allSlotsDone();
  }

  private slotDone(worker: Worker): void {
    if (this.plan.delayUs === 0) return this.takeSlot(worker);
    worker.step = 'delaying';
    this.context.runtime.setTimer(this.plan.delayUs, this, 'delay', worker.index);
  }

  private newTaskArrived(worker: Worker): void {
    this.updatedTasks.set(worker.newTaskId, this.context.runtime.now);
    if (!this.plan.startFirst || worker.arrived !== 'running') return this.slotDone(worker);
    worker.step = 'writing';
    this.context.store.update(
      new OwnedTransaction('old task stopped', this, 'remove-old', worker.index),
    );
  }

  /** The slot's up-to-date task, preferring one whose desired state is Running. */
  private cleanTask(slot: Slot): StoredTask | undefined {
    const clean = slot.filter((task) => !this.isDirty(task));
    return (
      clean.find((task) => task.DesiredState === 'running') ??
      clean.findLast((task) => stateRank(task.DesiredState) < RUNNING)
    );
  }

  private replace(tx: WriteView, worker: Worker): RpcError | undefined {
    if (!tx.get('service', this.service.ID)) return rpcError('Unknown', 'service was deleted');
    const first = worker.slot[0]!;
    const nodeId = this.service.Spec.Mode.Global ? (first.NodeID ?? '') : '';
    const made = makeTask(this.context, this.service, first.Slot ?? 0, nodeId);
    const error = tx.create('task', { ...made, DesiredState: 'ready' });
    if (error) return error;
    let old: StoredTask | undefined;
    if (!this.plan.startFirst) {
      const removed = this.removeOldTasks(tx, worker.slot);
      if (removed.failed && !removed.task) return rpcError('Unknown', 'task was already shut down');
      old = removed.task;
    }
    worker.newTaskId = made.ID;
    worker.step = 'stopping-old';
    this.updatedTasks.set(made.ID, -1);
    this.restarts.delayStart(old, made.ID, 0, !this.plan.startFirst, this);
    return undefined;
  }

  private useExisting(tx: WriteView, worker: Worker, existing: StoredTask): undefined {
    const { task, failed } = this.removeOldTasks(
      tx,
      worker.slot.filter((other) => other !== existing),
    );
    if ((failed && !task) || existing.DesiredState === 'running') return undefined;
    worker.newTaskId = existing.ID;
    worker.step = 'stopping-old';
    this.restarts.delayStart(task, existing.ID, 0, true, this);
    return undefined;
  }

  /**
   * Sets the desired state of the slot's tasks to Shutdown. Returns one of the tasks that were changed, and
   * whether the change failed for any task.
   */
  private removeOldTasks(
    tx: WriteView,
    slot: Slot,
  ): { readonly task: StoredTask | undefined; readonly failed: boolean } {
    let task: StoredTask | undefined;
    let failed = false;
    for (const original of slot) {
      if (stateRank(original.DesiredState) > RUNNING) continue;
      const current = tx.get('task', original.ID);
      if (!current || stateRank(current.DesiredState) > RUNNING) {
        failed = true;
        continue;
      }
      if (tx.update('task', { ...current, DesiredState: 'shutdown' })) failed = true;
      else task = current;
    }
    return { task, failed };
  }

  private isDirty(task: StoredTask): boolean {
    return isTaskDirty(this.service, task, this.context.store.get('node', task.NodeID ?? ''));
  }

  // --- failures and completion
  private allSlotsDone(): void {
    if (this.stopped) return this.end();
    this.phase = 'monitoring';
    // Failures in the last batch were queued during the update delay, and must still count.
    if (this.plan.delayUs >= this.monitorUs) this.monitorUs = this.plan.delayUs + SECOND_US;
    this.monitorTimer = this.context.runtime.setTimer(this.monitorUs, this, 'monitor');
    const held = this.heldFailures;
    this.heldFailures = [];
    for (const id of held) if (this.phase === 'monitoring') this.handleFailure(id);
  }

  private handleFailure(taskId: string): void {
    if (!this.failureTriggersAction(taskId)) return;
    this.queue = [];
    if (this.phase === 'monitoring') {
      this.context.runtime.cancelTimer(this.monitorTimer);
      if (!this.stopped) this.complete();
      this.end();
    } else {
      this.phase = 'draining';
      if (this.workers.every((worker) => worker.step === 'idle')) this.allSlotsDone();
    }
  }

  /**
   * Counts the failure of a task created by this update. Returns true if that exceeds the failure threshold.
   */
  private failureTriggersAction(taskId: string): boolean {
    const startedAt = this.updatedTasks.get(taskId);
    if (startedAt === undefined || this.failedTasks.has(taskId)) return false;
    if (startedAt >= 0 && this.context.runtime.now - startedAt > this.monitorUs) return false;
    this.failedTasks.add(taskId);
    // The failure ratio and its limit are both 32-bit floats in swarmkit.
    const ratio = Math.fround(this.failedTasks.size / this.dirtyCount);
    if (ratio <= Math.fround(this.plan.maxFailureRatio)) return false;
    const serviceId = this.service.ID;
    const because = `due to failure or early termination of task ${taskId}`;
    if (this.plan.failureAction === 'pause') {
      this.stopped = true;
      this.writeStatus({ kind: 'pause', serviceId, message: `update paused ${because}` });
    } else if (isRollback(this.service)) {
      // A failed rollback is paused, not rolled back again. (Only the API can give a rollback the failure
      // action "rollback".) As in swarmkit, the updater isn't marked as stopped here, so when it finishes, it
      // overwrites the paused status with "completed".
      this.writeStatus({ kind: 'pause', serviceId, message: `rollback paused ${because}` });
    } else {
      this.stopped = true;
      this.writeStatus({ kind: 'rollback', serviceId, message: `update rolled back ${because}` });
    }
    return true;
  }

  private complete(): void {
    this.writeStatus({
      kind: 'complete',
      serviceId: this.service.ID,
      at: this.context.clock.timestamp(),
    });
  }

  private writeStatus(change: StatusChange): void {
    this.context.store.update(
      new OwnedTransaction(
        `update of service ${this.service.Spec.Name ?? ''}: ${change.kind}`,
        this,
        'status',
        change,
      ),
    );
  }

  private end(): void {
    if (this.phase === 'ended') return;
    this.phase = 'ended';
    this.owner.updateEnded(this);
  }
}
