/**
 * Runs swarm tasks on this node's engine; implements `Executor`, the interface between swarm/ and engine/. Models
 * moby `daemon/cluster/executor/container` (controller.go, adapter.go, container.go). The agent gets the result
 * of a call such as `start` as an event, and never before that call has returned.
 */
import { MILLISECOND_US, SECOND_US, type Runtime, type Wakeable } from '../../lib/base/index.ts';
import {
  recordEvidence,
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ApiError,
  type Network,
  type TaskState,
  type TimerPurpose,
} from '../../api/index.ts';
import {
  HOST_CONFLICT_STAGE,
  NETWORKING_FAILED,
  releaseOf,
  withWording,
  TASK_REPORTS_PULL_ERROR,
} from '../../api/versions/index.ts';
import { TemplateError } from '../../lib/go-compat/index.ts';
import {
  basicAuth,
  CONFLICT_HOST,
  CONFLICT_SHARED,
  decodeCredentials,
  createContainer,
  type Completion,
  type Container,
  type Engine,
  type ExitWaiter,
  type HealthListener,
  type Image,
  type PullWatcher,
} from '../../docker/engine/index.ts'; // deferred
import type {
  Executor,
  ExecutorEvent,
  ExecutorFiles,
  ExecutorListener,
  LogOptions,
  StoredTask,
} from '../../cluster/swarm/index.ts';
import { taskName } from '../../cluster/swarm/index.ts'; // deferred
import { attempt, SysError } from '../../linux/kernel/index.ts';
import type { ContainerAttachments } from './attachments.ts';
import { isStandIn } from './swarm-networks.ts';
import { TaskLogs } from './task-logs.ts';
import { missingFile, mountError, taskContainer, taskFiles, TASK_LABEL } from './task-container.ts'; // deferred

/** Time to create a new container's records and layer. */
const CREATE_US = 60 * MILLISECOND_US;
const SOON_US = MILLISECOND_US;
/** The wait between withdrawing the DNS record and sending SIGTERM (moby's `defaultGossipConvergeDelay`). */
const CONVERGE_US = 2 * SECOND_US;
const GRACE_NS = 10 * SECOND_US * 1000;
/** How long a task waits for its node's overlay addresses (moby's `waitNodeAttachmentsTimeout`). */
const ADDRESS_TIMEOUT_US = 30 * SECOND_US;
const ADDRESS_POLL_US = 100 * MILLISECOND_US;
const NO_NODE_ADDRESS = 'node is missing network attachments, ip addresses may be exhausted';
const IMAGE_ID = /^sha256:[\da-f]{64}$/;
const UNHEALTHY = 'dockerexec: unhealthy container';

/** One task that has, or will have, a container. */
interface TaskRun {
  task: StoredTask;
  readonly files: ExecutorFiles;
  /** Set if a secret or config of the task no longer exists. */
  readonly fileError?: string | undefined;
  containerId: string;
  /** A stop was requested, so the task ends as `stopped`, not `exited`. */
  stopping: boolean;
  started: boolean;
  /**
   * The reason the task is being stopped when no stop was requested, such as a failed health check; otherwise
   * ''.
   */
  cause: string;
  /** When to stop waiting for the node's overlay addresses. */
  addressDeadline?: number;
  pull?: TaskPull;
}

export class TaskExecutor implements Executor, Wakeable, ExitWaiter, HealthListener {
  private readonly runtime: Runtime;
  readonly engine: Engine;
  /** The node's hostname, for templates. */
  private readonly hostname: string;
  /** The agent, which receives all task events. */
  listener: ExecutorListener | undefined;
  /** Attachment tasks, which only hold an address for a standalone container. */
  attachments: ContainerAttachments | undefined;
  private readonly runs = new Map<string, TaskRun>();
  private readonly logs = new TaskLogs(this);

  constructor(runtime: Runtime, engine: Engine, hostname: string) {
    this.runtime = runtime;
    this.engine = engine;
    this.hostname = hostname;
    engine.lifecycle.monitor.listener = this;
  }

  // --- prepare

  prepare(task: StoredTask, files: ExecutorFiles): void {
    const run: TaskRun = {
      task,
      files,
      fileError: missingFile(task, files),
      containerId: '',
      stopping: false,
      started: false,
      cause: '',
    };
    this.runs.set(task.ID, run);
    const error = mountError(task.Spec.ContainerSpec?.Mounts ?? []);
    if (error === undefined) this.awaitNodeAddresses(run);
    else
      this.emit({ kind: 'failed', taskId: task.ID, error, message: 'resolving controller failed' });
  }

  /**
   * Waits until this node has its own address on each of the task's overlay networks, then prepares the
   * container. The node gets no address if the subnet is full.
   */
  private awaitNodeAddresses(run: TaskRun): void {
    if (run.stopping) return;
    const { task } = run;
    const { overlays } = this.engine.core.networks;
    const isMissing = overlaysOf(task).some(
      ({ ID, DriverState }) => DriverState.Name === 'overlay' && !overlays.hasNodeAddress(ID),
    );
    if (!isMissing) return this.prepareContainer(run);
    run.addressDeadline ??= this.runtime.now + ADDRESS_TIMEOUT_US;
    if (this.runtime.now >= run.addressDeadline) return this.fail(task.ID, NO_NODE_ADDRESS);
    this.runtime.setTimer(ADDRESS_POLL_US, this, 'addresses', task.ID);
  }

  private prepareContainer(run: TaskRun): void {
    const { task } = run;
    const overlap = this.addNetworks(task);
    if (overlap) return this.fail(task.ID, this.messageOf(overlap));
    const { ContainerID } = task.Spec.NetworkAttachmentSpec ?? {};
    if (ContainerID !== undefined)
      return this.emit({ kind: 'prepared', taskId: task.ID, containerId: ContainerID });
    const text = task.Spec.ContainerSpec?.Image ?? '';
    const reference = parseReference(text);
    const known = this.engine.core.disk.images.find(text);
    const auth = basicAuth(decodeCredentials(task.Spec.ContainerSpec?.RegistryAuth ?? ''));
    // A tag is pulled for every task, even if the node has it, because the tag may have moved.
    if (
      isReferenceError(reference) ||
      IMAGE_ID.test(text) ||
      (reference.digest && !isApiError(known))
    )
      this.runtime.setTimer(CREATE_US, this, 'create', task.ID);
    else {
      run.pull = new TaskPull(this, task.ID);
      this.engine.core.puller.pull(withDefaultTag(reference), run.pull, auth);
    }
  }

  private addNetworks(task: StoredTask): ApiError | undefined {
    for (const network of overlaysOf(task)) {
      const error = this.engine.core.networks.overlays.ensure(network);
      if (error) return error;
    }
    return undefined;
  }

  /**
   * Called when a task's image pull ends, successfully or not. A pull error is ignored, because the image may
   * already be on the node; if it isn't, creating the container fails.
   */
  pulled(taskId: string, result: Image | ApiError): void {
    if (isApiError(result)) {
      this.logError('pulling image failed', taskId, result.message);
      const { Image: image = '', RegistryAuth = '' } =
        this.runs.get(taskId)?.task.Spec.ContainerSpec ?? {};
      if (isApiError(this.engine.core.disk.images.find(image))) {
        recordEvidence(this.runtime, {
          kind: 'task-pull-failed',
          image,
          status: result.status,
          hasCredentials: Boolean(basicAuth(decodeCredentials(RegistryAuth))),
        });
        if (this.runs.has(taskId) && this.engine.core.inRelease(TASK_REPORTS_PULL_ERROR))
          return this.fail(taskId, this.messageOf(result));
      }
    }
    this.runtime.setTimer(CREATE_US, this, 'create', taskId);
  }

  wake(tag: string, data: unknown): void {
    if (tag === 'event') return this.listener?.onExecutor(data as ExecutorEvent);
    const run = this.runs.get(data as string);
    if (!run) return;
    if (tag === 'create') this.create(run);
    else if (tag === 'addresses') this.awaitNodeAddresses(run);
    else if (tag === 'stop') this.stop(run);
  }

  describeTimer(tag: string, data: unknown): TimerPurpose | undefined {
    const container = tag === 'stop' ? this.containerOf(data as string) : undefined;
    return container?.isRunning ? { kind: 'stop-delay', about: container.id } : undefined;
  }

  /** The configuration of the container to create, or an error. */
  private containerFor({ task, files }: TaskRun) {
    const conflict = hostConflict(task);
    if (conflict && this.engine.core.inRelease(HOST_CONFLICT_STAGE) === 'create')
      return this.messageOf(conflict);
    const isolation = task.Spec.ContainerSpec?.Isolation ?? 'default';
    if (isolation !== 'default') return `invalid isolation '${isolation}' on linux`;
    try {
      return { ...taskContainer(task, this.hostname), files: taskFiles(task, files) };
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      return error.message;
    }
  }

  private create(run: TaskRun): void {
    const { task } = run;
    if (run.stopping) return;
    const { core } = this.engine;
    const made = this.containerFor(run);
    if (typeof made === 'string') return this.fail(task.ID, made);
    const { request, options, files } = made;
    const existing = core.containerNamed(options.name);
    if (existing) {
      run.containerId = existing.id;
      return this.emit({ kind: 'prepared', taskId: task.ID, containerId: existing.id });
    }
    const created = createContainer(core, request, options);
    if (isApiError(created)) return this.fail(task.ID, this.messageOf(created));
    run.containerId = created.container.id;
    created.container.files = files;
    created.container.isJob = task.JobIteration !== undefined;
    created.container.ingressPorts =
      task.Endpoint?.Ports?.flatMap((port) => port.TargetPort ?? []) ?? [];
    this.emit({ kind: 'prepared', taskId: task.ID, containerId: created.container.id });
  }

  // --- start

  start(task: StoredTask): void {
    const taskId = task.ID;
    // The task may have been prepared before the daemon restarted.
    const run = this.runs.get(taskId) ?? this.adoptRun(task, false);
    if (run.task.Spec.NetworkAttachmentSpec) return this.startAttachment(run.task);
    const container = this.containerOf(taskId);
    if (!container) return this.fail(taskId, `No such container: ${taskName(task)}`);
    if (container.startedAt !== undefined) return this.watchStarted(run, container);
    const missing = this.missingBindSource(container) ?? run.fileError;
    if (missing) return this.fail(taskId, `starting container failed: ${missing}`);
    const conflict = hostConflict(task);
    if (conflict) {
      const message = this.engine.core.inRelease(NETWORKING_FAILED) + this.messageOf(conflict);
      return this.startEnded(taskId, { ...conflict, message });
    }
    // The shutdown of another task may have removed the networks since this one was prepared.
    const overlap = this.addNetworks(task);
    if (overlap) return this.fail(taskId, this.messageOf(overlap));
    container.exitWaiters.add(this);
    this.engine.lifecycle.start(container, new TaskStart(this, taskId));
  }

  /** A container that was started by hand isn't started again, and never joins the load balancer. */
  private watchStarted(run: TaskRun, container: Container): void {
    this.reportStarted(run, container);
    if (container.isRunning) container.exitWaiters.add(this);
    else this.containerExited(container);
  }

  private missingBindSource({ hostConfig }: Container): string | undefined {
    for (const { Type, Source = '' } of hostConfig.Mounts ?? [])
      if (
        Type === 'bind' &&
        attempt(() => this.engine.core.kernel.find(Source)) instanceof SysError
      )
        return `invalid bind mount source, source path not found: ${Source}`;
    return undefined;
  }

  private startAttachment(task: StoredTask): void {
    const containerId = task.Spec.NetworkAttachmentSpec?.ContainerID ?? '';
    this.attachments?.arrived(task);
    this.emit({ kind: 'started', taskId: task.ID, containerId, pid: 0, ports: [] });
  }

  /** Called when the engine has started the container or failed to. */
  startEnded(taskId: string, error: ApiError | undefined): void {
    const container = this.containerOf(taskId);
    const run = this.runs.get(taskId);
    if (!container || !run) return;
    if (run.stopping) return container.removing ? undefined : this.withdraw(run);
    if (error && isMissingNetwork(error)) {
      // The network was removed with the last local container that used it, so recreate it (controller.go,
      // Start).
      const overlap = this.addNetworks(run.task);
      if (overlap) return this.fail(taskId, this.messageOf(overlap));
      return this.engine.lifecycle.start(container, new TaskStart(this, taskId));
    }
    if (error && error.status !== 304) {
      container.exitWaiters.delete(this);
      return this.fail(taskId, `starting container failed: ${this.messageOf(error)}`);
    }
    if (container.healthCheck && container.health?.Status !== 'healthy') return;
    this.running(run, container);
  }

  private running(run: TaskRun, container: Container): void {
    if (run.started) return;
    this.engine.core.networks.activateService(container.id);
    this.reportStarted(run, container);
  }

  private reportStarted(run: TaskRun, container: Container): void {
    run.started = true;
    this.logs.containerStarted(run.task.ID, container);
    this.emit({
      kind: 'started',
      taskId: run.task.ID,
      containerId: container.id,
      pid: container.running?.pid ?? 0,
      ports: container.hostPorts,
    });
  }

  healthChanged(container: Container): void {
    const run = this.runOf(container);
    if (!run || run.stopping || run.cause !== '') return;
    if (container.health?.Status === 'healthy') this.running(run, container);
    else if (container.health?.Status === 'unhealthy') {
      run.cause = UNHEALTHY;
      this.withdraw(run);
    }
  }

  // --- exit and stop

  containerExited(container: Container): void {
    container.exitWaiters.delete(this);
    const run = this.runOf(container);
    if (run?.stopping && run.cause === '') {
      const { ID: task, ServiceID: service = '' } = run.task;
      recordEvidence(this.runtime, { kind: 'task-stopped', service, task });
    }
    if (!run || run.stopping) return;
    this.engine.core.networks.deactivateService(container.id);
    const { exitCode, error } = container;
    const cause = run.cause === '' ? error : run.cause;
    // The engine records no requested stop of a task, since most are Swarm's own. This one isn't.
    if (run.cause === '' && container.restartCanceled && !this.engine.lifecycle.shuttingDown) {
      const fact = { kind: 'container-exited', status: exitCode, by: 'request' } as const;
      recordEvidence(this.runtime, fact, { container: container.id });
    }
    this.emit({ kind: 'exited', taskId: run.task.ID, exitCode, error: cause });
  }

  containerRemoved(container: Container): void {
    const run = this.runOf(container);
    if (!run || run.stopping) return;
    const { exitCode } = container;
    this.emit({ kind: 'exited', taskId: run.task.ID, exitCode, error: '' });
  }

  shutdown(task: StoredTask): void {
    const run = this.runs.get(task.ID) ?? this.adoptRun(task, true);
    run.stopping = true;
    if (run.pull) this.engine.core.puller.cancel(run.pull);
    // If the container is still starting, defer the stop to `startEnded`. In Docker, the start holds the
    // container's lock.
    if (!this.containerOf(task.ID)?.starting) this.withdraw(run);
  }

  /** Takes the task out of DNS and the load balancer, and stops it once gossip has had time to spread that. */
  private withdraw({ task }: TaskRun): void {
    const container = this.containerOf(task.ID);
    if (container?.isRunning) this.engine.core.networks.deactivateService(container.id);
    this.runtime.setTimer(hasServiceBinding(task) ? CONVERGE_US : 0, this, 'stop', task.ID);
  }

  private stop(run: TaskRun): void {
    const container = this.containerOf(run.task.ID);
    if (!container?.isRunning) return this.stopped(run.task.ID);
    const completion = new TaskStop(this, run.task.ID);
    this.engine.lifecycle.stop(container, graceSeconds(run.task), completion);
  }

  stopped(taskId: string): void {
    this.removeNetworks(taskId);
    // An unhealthy container is reported as exited instead.
    if (!this.runs.get(taskId)?.stopping) return;
    const exitCode = this.containerOf(taskId)?.exitCode ?? 0;
    this.emit({ kind: 'stopped', taskId, exitCode });
  }

  terminate(taskId: string): void {
    const container = this.containerOf(taskId);
    if (container?.isRunning) this.engine.lifecycle.signal(container, 'KILL', 9);
  }

  remove(taskId: string): void {
    const container = this.containerOf(taskId);
    const run = this.runs.get(taskId);
    if (run) run.stopping = true;
    if (!container) return this.removed(taskId);
    container.exitWaiters.delete(this);
    this.engine.lifecycle.remove(container, true, true, new TaskRemoval(this, taskId));
  }

  removed(taskId: string): void {
    this.removeNetworks(taskId);
    this.runs.delete(taskId);
    this.emit({ kind: 'removed', taskId });
  }

  /** Removes the task's overlay networks from this node, unless other containers use them. */
  private removeNetworks(taskId: string): void {
    const run = this.runs.get(taskId);
    for (const { ID } of run ? overlaysOf(run.task) : [])
      this.engine.core.networks.overlays.sweep(ID);
  }

  // --- after a daemon restart

  adopt(): { taskId: string; state: TaskState; exitCode: number }[] {
    const found: { taskId: string; state: TaskState; exitCode: number }[] = [];
    for (const container of this.engine.core.disk.containers.values()) {
      const taskId = container.config.Labels?.[TASK_LABEL];
      if (taskId === undefined) continue;
      const { exitCode, isRunning } = container;
      const ended = exitCode === 0 ? 'complete' : 'failed';
      const state = isRunning ? 'running' : container.startedAt === undefined ? 'ready' : ended;
      found.push({ taskId, state, exitCode });
    }
    return found;
  }

  private adoptRun(task: StoredTask, started: boolean): TaskRun {
    const files = { secrets: [], configs: [] };
    const containerId = this.containerOf(task.ID)?.id ?? '';
    const run = { task, files, containerId, stopping: false, started, cause: '' };
    this.runs.set(task.ID, run);
    return run;
  }

  // --- logs

  followLogs(taskId: string, subscription: string, options: LogOptions): void {
    this.logs.follow(taskId, subscription, options);
  }

  stopLogs(subscription: string): void {
    this.logs.stop(subscription);
  }

  // --- helpers

  containerOf(taskId: string): Container | undefined {
    const { containers } = this.engine.core.disk;
    const known = containers.get(this.runs.get(taskId)?.containerId ?? '');
    if (known) return known;
    for (const container of containers.values())
      if (container.config.Labels?.[TASK_LABEL] === taskId) return container;
    return undefined;
  }

  private runOf(container: Container): TaskRun | undefined {
    return this.runs.get(container.config.Labels?.[TASK_LABEL] ?? '');
  }

  private logError(message: string, taskId: string, error: string): void {
    const ids = { 'service.id': this.runs.get(taskId)?.task.ServiceID ?? '', 'task.id': taskId };
    this.runtime.log('error', message, { error, module: 'node/agent/taskmanager', ...ids });
  }

  /** An engine error in the wording of this node's Docker version. */
  private messageOf(error: ApiError): string {
    return withWording(releaseOf(this.engine.core.engineVersion), error).message;
  }

  private fail(taskId: string, error: string): void {
    this.emit({ kind: 'failed', taskId, error });
  }

  emit(event: ExecutorEvent): void {
    this.runtime.setTimer(SOON_US, this, 'event', event);
  }
}

/** The error for a task on both the host network and another network. The first network sets the network mode. */
function hostConflict(task: StoredTask): ApiError | undefined {
  const networks = task.NetworksAttachments ?? [];
  const at = networks.findIndex(({ Network: { Spec } }) => Spec.Name === 'host');
  if (at < 0 || networks.length === 1) return undefined;
  return at === 0 ? CONFLICT_SHARED : CONFLICT_HOST;
}

/** The networks that the node must create for a task; node-local networks already exist. */
function overlaysOf(task: StoredTask): Network[] {
  const networks = (task.NetworksAttachments ?? []).map(({ Network: network }) => network);
  return networks.filter((network) => !isStandIn(network));
}

/** True for a service's task on any network other than the default bridge. */
function hasServiceBinding({ Spec, NetworksAttachments = [] }: StoredTask): boolean {
  if (Spec.NetworkAttachmentSpec) return false;
  return NetworksAttachments.some(({ Network: network }) => network.Spec.Name !== 'bridge');
}

/** Matches libnetwork's `ErrNoSuchNetwork`, including with the prefix that Docker 28 adds. */
function isMissingNetwork({ status, message }: ApiError): boolean {
  return status === 404 && /(^|: )network \S+ not found$/.test(message);
}

function graceSeconds(task: StoredTask): number {
  const nanoseconds = task.Spec.ContainerSpec?.StopGracePeriod ?? GRACE_NS;
  return Math.trunc(nanoseconds / 1e9);
}

class TaskPull implements PullWatcher {
  private readonly executor: TaskExecutor;
  private readonly taskId: string;

  constructor(executor: TaskExecutor, taskId: string) {
    this.executor = executor;
    this.taskId = taskId;
  }
  pullLine(): void {}
  pullDone(result: Image | ApiError): void {
    this.executor.pulled(this.taskId, result);
  }
}

class TaskStart implements Completion {
  private readonly executor: TaskExecutor;
  private readonly taskId: string;

  constructor(executor: TaskExecutor, taskId: string) {
    this.executor = executor;
    this.taskId = taskId;
  }
  done(error: ApiError | undefined): void {
    this.executor.startEnded(this.taskId, error);
  }
}

class TaskStop implements Completion {
  private readonly executor: TaskExecutor;
  private readonly taskId: string;

  constructor(executor: TaskExecutor, taskId: string) {
    this.executor = executor;
    this.taskId = taskId;
  }
  done(): void {
    this.executor.stopped(this.taskId);
  }
}

class TaskRemoval implements Completion {
  private readonly executor: TaskExecutor;
  private readonly taskId: string;

  constructor(executor: TaskExecutor, taskId: string) {
    this.executor = executor;
    this.taskId = taskId;
  }
  done(): void {
    this.executor.removed(this.taskId);
  }
}
