/**
 * A node's tasks (swarmkit `agent/worker.go`). The worker creates a task manager for each assigned task,
 * persists the tasks, and stops and removes those that are no longer assigned. It doesn't know whether the
 * agent has a session: without one, everything keeps running as last assigned.
 */
import type { AssignmentChange, LogSubscription } from '../dispatcher/protocol.ts';
import type { AgentContext, TaskStorage } from '../leader.ts';
import type { ExecutorEvent, ExecutorFile, ExecutorFiles } from '../seams.ts';
import type { StoredConfig, StoredSecret, StoredTask } from '../store/index.ts';
import { LogFollowers, type LogPublisher } from './log-followers.ts';
import { TaskManager, type TaskOwner } from './task-manager.ts';
import { NoStorage } from './task-storage.ts';

/** Receives each status that must be reported to the manager. */
export interface StatusListener {
  taskStatusChanged(task: StoredTask): void;
}

export class Worker implements TaskOwner {
  private readonly context: AgentContext;
  private readonly listener: StatusListener;
  private readonly managers = new Map<string, TaskManager>();
  /** Tasks that are no longer assigned, whose containers are being removed. */
  private readonly closing = new Map<string, TaskManager>();
  private secrets = new Map<string, StoredSecret>();
  private configs = new Map<string, StoredConfig>();
  readonly logs: LogFollowers;
  private readonly storage: TaskStorage;

  constructor(context: AgentContext, listener: StatusListener, publisher: LogPublisher) {
    this.context = context;
    this.listener = listener;
    this.storage = context.storage ?? new NoStorage();
    this.logs = new LogFollowers(context.executor, publisher);
  }

  /** Restores the tasks from before the daemon stopped. */
  load(): void {
    const found = new Map(this.context.executor.adopt().map((entry) => [entry.taskId, entry]));
    for (const task of this.storage.load()) {
      const manager = new TaskManager(this.context, this, task);
      this.managers.set(task.ID, manager);
    }
    for (const manager of Array.from(this.managers.values()))
      manager.adopt(found.get(manager.task.ID));
  }

  /** Applies the node's complete set of assignments. */
  assign(changes: readonly AssignmentChange[]): void {
    this.secrets = new Map();
    this.configs = new Map();
    const assigned = new Set<string>();
    for (const { item } of changes) if (item.kind === 'task') assigned.add(item.id);
    this.update(changes);
    for (const id of Array.from(this.managers.keys())) if (!assigned.has(id)) this.release(id);
  }

  /** Applies incremental changes to the assignments. */
  update(changes: readonly AssignmentChange[]): void {
    for (const change of changes) this.updateFile(change);
    for (const { action, item } of changes) {
      if (item.kind !== 'task') continue;
      if (action === 'remove') this.release(item.id);
      else if (item.task) this.take(item.task);
    }
  }

  subscribe(subscription: LogSubscription): void {
    this.logs.open(subscription, this.tasks());
  }

  tasks(): StoredTask[] {
    return [...this.managers.values()].map((manager) => manager.task);
  }

  onExecutor(event: ExecutorEvent): void {
    if (event.kind === 'log' || event.kind === 'log-end') return this.logs.onExecutor(event);
    const manager = this.managers.get(event.taskId) ?? this.closing.get(event.taskId);
    manager?.onExecutor(event);
  }

  // --- callbacks from the task managers (`TaskOwner`)
  taskStatusChanged(task: StoredTask): void {
    if (!this.managers.has(task.ID)) return;
    this.storage.put(task);
    this.listener.taskStatusChanged(task);
    this.logs.taskChanged(task);
  }

  filesFor(task: StoredTask): ExecutorFiles {
    const secrets: ExecutorFile[] = [];
    const configs: ExecutorFile[] = [];
    for (const { SecretID: id } of task.Spec.ContainerSpec?.Secrets ?? []) {
      const secret = this.secrets.get(id ?? '');
      if (secret) secrets.push(fileOf(secret));
    }
    for (const { ConfigID: id } of task.Spec.ContainerSpec?.Configs ?? []) {
      const config = this.configs.get(id ?? '');
      if (config) configs.push(fileOf(config));
    }
    return { secrets, configs };
  }

  taskClosed(taskId: string): void {
    this.closing.delete(taskId);
  }

  private take(task: StoredTask): void {
    const known = this.managers.get(task.ID);
    if (known) {
      known.update(task);
      this.storage.put(known.task);
      return;
    }
    const manager = new TaskManager(this.context, this, task);
    this.managers.set(task.ID, manager);
    this.storage.put(task);
    // A task that has started is new to the agent only if the node has lost its task database.
    if (!manager.started) return manager.start();
    manager.adopt(this.context.executor.adopt().find(({ taskId }) => taskId === task.ID));
  }

  private release(taskId: string): void {
    const manager = this.managers.get(taskId);
    if (!manager) return;
    this.managers.delete(taskId);
    this.storage.remove(taskId);
    this.closing.set(taskId, manager);
    manager.close();
  }

  private updateFile({ action, item }: AssignmentChange): void {
    if (item.kind === 'secret') {
      if (action === 'update' && item.secret) this.secrets.set(item.id, item.secret);
      else this.secrets.delete(item.id);
    } else if (item.kind === 'config') {
      if (action === 'update' && item.config) this.configs.set(item.id, item.config);
      else this.configs.delete(item.id);
    }
  }
}

function fileOf({ ID: id, Spec }: StoredSecret | StoredConfig): ExecutorFile {
  return {
    id,
    name: Spec.Name,
    data: Spec.Data ?? '',
    isTemplate: Spec.Templating !== undefined,
  };
}
