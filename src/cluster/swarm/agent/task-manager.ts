/**
 * Drives one task on its node toward its desired state (swarmkit `agent/task.go` and
 * `agent/exec/controller.go`, Do). When an update arrives, the operation in progress is canceled and retried
 * 1 s later (`ErrTaskRetry`), which is why a second passes before a running task is stopped. A command that
 * the executor has already started keeps going, and its result is used once that second is over.
 */
import { SECOND_US, type TimerHandle, type Wakeable } from '../../../lib/base/index.ts';
import type { PortConfig, TaskState, TaskStatus } from '../../../api/index.ts';
import { tasksEqualStable, deepEqual } from '../orchestrator/equality.ts';
import { COMPLETE, SHUTDOWN, STARTING, stateRank } from '../orchestrator/task-state.ts';
import type { AgentContext } from '../leader.ts';
import type { ExecutorEvent, ExecutorFiles } from '../seams.ts';
import type { StoredTask } from '../store/index.ts';
import { taskName } from '../template.ts';

const RETRY_US = SECOND_US;

type TaskEvent = Exclude<ExecutorEvent, { kind: 'log' | 'log-end' | 'removed' }>;

/** Callbacks through which a task manager reports status changes and gets its task's secrets and configs. */
export interface TaskOwner {
  taskStatusChanged(task: StoredTask): void;
  filesFor(task: StoredTask): ExecutorFiles;
  /** Called after `close`, once the task's container has ended. */
  taskClosed(taskId: string): void;
}

export class TaskManager implements Wakeable {
  private readonly context: AgentContext;
  private readonly owner: TaskOwner;
  /** The task. Its status is the one observed on this node, which may be newer than the manager's copy. */
  public task: StoredTask;
  /** The executor command that is still pending. */
  private operation: '' | 'prepare' | 'start' | 'wait' | 'shutdown' = '';
  /** The timer for retrying a canceled operation; undefined if no retry is pending. */
  private retryTimer: TimerHandle | undefined;
  /** The executor's result, if it arrived while the retry timer was pending. */
  private held: TaskEvent | undefined;
  private containerId = '';
  private pid = 0;
  private exitCode = 0;
  private ports: PortConfig[] = [];
  /** True if a container exists or is being created. */
  private hasContainer = false;
  private closing = false;

  constructor(context: AgentContext, owner: TaskOwner, task: StoredTask) {
    this.context = context;
    this.owner = owner;
    this.task = task;
    const container = task.Status.ContainerStatus;
    this.containerId = container?.ContainerID ?? '';
    this.pid = container?.PID ?? 0;
    this.hasContainer = stateRank(task.Status.State) > stateRank('accepted');
    this.ports = task.Status.PortStatus?.Ports ?? [];
  }

  get started(): boolean {
    return this.containerId !== '' && stateRank(this.task.Status.State) >= STARTING;
  }

  /** Starts managing the task, continuing from its current status. */
  start(): void {
    this.pump();
  }

  /** Updates the task to match its container's actual state after a daemon restart. */
  adopt(found: { readonly state: TaskState; readonly exitCode: number } | undefined): void {
    const rank = stateRank(this.task.Status.State);
    if (rank < STARTING || rank >= COMPLETE) return this.pump();
    if (found?.state === 'running') {
      if (this.task.Status.State !== 'running') this.transition('running', 'started');
      return this.pump();
    }
    if (found?.state === 'ready' || stateRank(this.task.DesiredState) >= SHUTDOWN)
      return this.pump();
    this.exitCode = found?.exitCode ?? 0;
    if (!found) this.fatal(`No such container: ${taskName(this.task)}`);
    else {
      this.transition('running', 'started');
      this.ended(found.exitCode, '');
    }
  }

  /** Applies the manager's new version of the task. */
  update(task: StoredTask): void {
    if (this.closing || tasksEqualStable(task, this.task)) return;
    if (stateRank(task.DesiredState) < stateRank(this.task.DesiredState)) return;
    this.task = { ...task, Status: this.task.Status };
    if (this.operation !== '' && !this.retryTimer) this.breakOff();
    else this.pump();
  }

  /** Stops and removes the container of a task that is no longer assigned. */
  close(): void {
    if (this.closing) return;
    this.closing = true;
    this.cancelRetry();
    if (!this.hasContainer) this.owner.taskClosed(this.task.ID);
    else if (this.operation !== 'shutdown' || this.held?.kind === 'stopped') {
      // Docker shuts a task down before removing it, even if the task has already ended.
      this.operation = 'shutdown';
      this.context.executor.shutdown(this.task);
    }
  }

  wake(): void {
    this.retryTimer = undefined;
    const { held } = this;
    this.held = undefined;
    if (!this.closing) this.pump(held);
  }

  onExecutor(event: TaskEvent | Extract<ExecutorEvent, { kind: 'removed' }>): void {
    if (event.kind === 'removed') {
      if (this.closing) this.owner.taskClosed(this.task.ID);
      return;
    }
    this.note(event);
    if (this.closing) {
      if (event.kind === 'stopped') this.context.executor.remove(this.task.ID);
    } else if (this.retryTimer) this.held = event;
    else if (this.operation !== '') this.finish(event);
  }

  private note(event: TaskEvent): void {
    if (event.kind === 'prepared') this.containerId = event.containerId;
    else if (event.kind === 'started') {
      this.containerId = event.containerId;
      this.pid = event.pid;
      // Docker lists a port once per binding: one for IPv4 and one for IPv6.
      this.ports = event.ports.flatMap(({ protocol, target, published }) => {
        const port: PortConfig = {
          Protocol: protocol,
          TargetPort: target,
          PublishedPort: published,
          PublishMode: 'host',
        };
        return [port, port];
      });
    } else if (event.kind === 'exited' || event.kind === 'stopped') {
      this.exitCode = event.exitCode;
      this.pid = 0;
      this.ports = [];
    }
  }

  private breakOff(): void {
    this.retryTimer = this.context.runtime.setTimer(RETRY_US, this, 'retry');
  }

  private cancelRetry(): void {
    this.context.runtime.cancelTimer(this.retryTimer);
    this.retryTimer = undefined;
  }

  /**
   * Advances the task through as many states as possible now. `result` is an executor result that arrived
   * while the retry timer was pending.
   */
  private pump(result?: TaskEvent): void {
    this.cancelRetry();
    const known = result ?? this.held;
    this.held = undefined;
    while (this.step(known));
  }

  /**
   * Advances the task by one state transition or one executor command. Returns true if the next step can
   * follow immediately.
   */
  private step(result: TaskEvent | undefined): boolean {
    const desired = stateRank(this.task.DesiredState);
    const state = this.task.Status.State;
    const rank = stateRank(state);
    if (desired >= SHUTDOWN) {
      if (rank >= COMPLETE) return false;
      return this.shutdown(result);
    }
    if (rank > desired) return false;
    if (state === 'preparing' || state === 'starting' || state === 'running')
      return this.command(state, result);
    if (rank >= desired) return false;
    if (state === 'new' || state === 'pending' || state === 'assigned')
      return this.transition('accepted', 'accepted');
    if (state === 'accepted') return this.transition('preparing', 'preparing');
    return state === 'ready' && this.transition('starting', 'starting');
  }

  /**
   * Tells the executor to prepare, start or wait for the task, depending on `state`. If that operation was
   * already requested, handles its result, if any.
   */
  private command(
    state: 'preparing' | 'starting' | 'running',
    result: TaskEvent | undefined,
  ): boolean {
    const { executor } = this.context;
    const wanted = state === 'preparing' ? 'prepare' : state === 'starting' ? 'start' : 'wait';
    if (this.operation === wanted) {
      if (result) this.finish(result);
      return false;
    }
    this.operation = wanted;
    if (wanted === 'prepare') {
      this.hasContainer = true;
      executor.prepare(this.task, this.owner.filesFor(this.task));
    } else if (wanted === 'start') executor.start(this.task);
    return false;
  }

  private shutdown(result: TaskEvent | undefined): boolean {
    if (!this.hasContainer) return this.transition('shutdown', 'shutdown');
    if (this.operation === 'shutdown') {
      if (result) this.finish(result);
      return false;
    }
    this.operation = 'shutdown';
    this.context.executor.shutdown(this.task);
    return false;
  }

  /** Handles the executor's result for the current command. */
  private finish(event: TaskEvent): void {
    const { operation } = this;
    if (event.kind === 'failed') {
      this.operation = '';
      this.fatal(event.error, event.message);
    } else if (operation === 'shutdown') {
      if (event.kind !== 'stopped') return;
      this.operation = '';
      this.transition('shutdown', 'shutdown');
    } else if (event.kind === 'exited' && operation !== 'prepare') {
      this.operation = '';
      // A container that exits with 0 before it is healthy counts as started.
      if (operation === 'start' && event.exitCode === 0) this.transition('running', 'started');
      this.ended(event.exitCode, event.error);
    } else if (event.kind === 'prepared' && operation === 'prepare') {
      this.operation = '';
      this.transition('ready', 'prepared');
    } else if (event.kind === 'started' && operation === 'start') {
      this.operation = '';
      this.transition('running', 'started');
    } else return;
    this.pump();
  }

  private ended(exitCode: number, cause: string): void {
    if (exitCode === 0) this.transition('complete', 'finished');
    else this.fatal(`task: non-zero exit (${exitCode})${cause === '' ? '' : `: ${cause}`}`);
  }

  /**
   * Reports a fatal error. The task becomes Rejected if it has not reached the Starting state yet, and Failed
   * otherwise.
   */
  private fatal(error: string, Message = this.task.Status.Message): void {
    const { Status } = this.task;
    const rejected = stateRank(Status.State) < STARTING;
    this.report({ ...Status, State: rejected ? 'rejected' : 'failed', Message, Err: error });
  }

  private transition(State: TaskState, Message: string): boolean {
    const { Err: _cleared, ...status } = this.task.Status;
    this.report({ ...status, State, Message });
    return true;
  }

  private report(status: TaskStatus): void {
    let made = status;
    if (stateRank(status.State) >= STARTING) {
      const { containerId: ContainerID, pid: PID, exitCode: ExitCode } = this;
      made = {
        ...made,
        ContainerStatus: { ContainerID, PID, ExitCode },
        PortStatus: this.ports.length > 0 ? { Ports: this.ports } : {},
      };
    }
    if (deepEqual(made, this.task.Status)) return;
    const Status = { ...made, Timestamp: this.context.clock.timestamp() };
    this.task = { ...this.task, Status };
    this.owner.taskStatusChanged(this.task);
  }
}
