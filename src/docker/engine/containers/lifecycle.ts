/**
 * Container lifecycle: start, stop, kill, restart, pause, remove, and exit handling (moby `daemon/start.go`,
 * `stop.go`, `kill.go`, `monitor.go`, `delete.go`, `restartmanager`). The constants hold the time that
 * dockerd, containerd and runc take.
 */
import {
  DISCONNECTS_BEFORE_DEATH,
  RUNNING_CONTAINER_STAYS,
  STARTS_TOGETHER,
  releaseOf,
  withWording,
  DIE_EVENT_HAS_DURATION,
  KILL_NAMES_CONTAINER,
} from '../../../api/versions/index.ts';
import {
  MILLISECOND_US,
  SECOND_US,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';
import { recordEvidence, type ApiError, type TimerPurpose } from '../../../api/index.ts';
import type { Signal } from '../../../linux/kernel/index.ts';
import type { Completion, EngineCore } from '../core.ts';
import { haveServersAnswered, unmountVolumes } from './volume-use.ts';
import { endBackground } from '../background.ts';
import { setHealthMonitor, stopHealthMonitor, type HealthMonitor } from './health.ts';
import type { Container, ExitWaiter } from './container.ts';
import { isLaunchFailure, launch, networkFailure } from './launch.ts'; // deferred
import { recordEnd, recordExit, recordRemoval, recordStopTimeout } from './evidence.ts'; // deferred
import { logQuota } from './log.ts'; // deferred
import { LogFiles, removeContainerFolder, writeLogFile } from './log-file.ts';
import { delayOfRestart, forgetRestarts, wantsRestart } from './restart-policy.ts';
import { parseSignal } from './signal-names.ts';
import type { Stdio, StdioOwner } from './stdio.ts';
import { mountRootfs, unmountRootfs } from '../containerd/rootfs.ts'; // deferred

/** Default time from the request to the running process: network, mounts, shim, runc. */
const START_US = 400 * MILLISECOND_US;
/** Start requests within this time of the first one count as simultaneous. */
const BATCH_US = 200 * MILLISECOND_US;
/**
 * Time from the start of the container's process to the API response: runc exits, containerd reports the
 * start, and dockerd writes the container's state to disk.
 */
const ANSWER_US = 20 * MILLISECOND_US;
/** Extra time that a failed container start takes, while the daemon rolls it back. */
const FAILED_START_US = 600 * MILLISECOND_US;
/** Time from process exit until the daemon has cleaned up. */
const CLEANUP_US = 40 * MILLISECOND_US;
const REMOVE_US = 45 * MILLISECOND_US;
/**
 * Minimum delay between the stop signal and SIGKILL, so that with `-t 0` a fast process can still exit on its
 * own.
 */
const KILL_AFTER_US = 15 * MILLISECOND_US;
/** Default grace period for stop (`defaultStopTimeout`). */
export const STOP_TIMEOUT_SECONDS = 10;

/** The standard streams of a container's main process. */
class MainStdio implements StdioOwner {
  private readonly lifecycle: Lifecycle;
  readonly container: Container;
  exitCode = 0;
  constructor(lifecycle: Lifecycle, container: Container) {
    this.lifecycle = lifecycle;
    this.container = container;
  }
  streamOutput(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    this.lifecycle.output(this.container, stream, data);
  }
  processEnded(exitCode: number): void {
    this.exitCode = exitCode;
  }
  streamsEnded(): void {
    this.lifecycle.ended(this.container, this.exitCode);
  }
}

export class Lifecycle implements Wakeable {
  readonly core: EngineCore;
  readonly stdios = new Map<string, Stdio>();
  /** The daemon is shutting down, so restart policies do not apply. */
  shuttingDown = false;
  /** The time at which the last of the container starts in progress will finish. */
  private startingUntil = 0;
  private batchOpenUntil = 0;
  monitor!: HealthMonitor;

  private readonly logFiles: LogFiles;

  constructor(core: EngineCore) {
    this.core = core;
    this.logFiles = new LogFiles(core);
  }

  // --- start

  private get startUs(): number {
    return this.core.changedStartUs ?? this.core.containerStartUs ?? START_US;
  }

  start(container: Container, completion: Completion | undefined): void {
    const refusal = refuseStart(container);
    if (refusal) return completion?.done(refusal);
    container.starting = true;
    forgetRestarts(container);
    const { runtime } = this.core;
    // Queue container starts one after another, because starting is CPU-bound. Standalone containers that are
    // requested together start as one batch, because Compose services without depends_on expect to find each
    // other.
    const isTask = container.config.Labels?.['com.docker.swarm.task.id'] !== undefined;
    if (isTask || !this.core.inRelease(STARTS_TOGETHER) || runtime.now >= this.batchOpenUntil) {
      this.startingUntil = Math.max(this.startingUntil, runtime.now) + this.startUs;
      this.batchOpenUntil = isTask ? 0 : runtime.now + Math.min(BATCH_US, this.startUs);
    }
    const waitUs = this.startingUntil - runtime.now;
    runtime.setTimer(waitUs, this, 'start', { container, completion });
  }

  wake(tag: string, data: unknown): void {
    const { container, completion, error } = data as {
      container: Container;
      completion: Completion | undefined;
      error?: ApiError;
    };
    if (this.shuttingDown && ['start', 'restart', 'attached'].includes(tag))
      container.starting = false;
    else if (tag === 'start')
      this.core.networks.findAndAttachNetworks(
        container.id,
        new NetworkWaiter(this, container, completion),
      );
    else if (tag === 'attached') this.networksAttached(container, completion);
    else if (tag === 'started') completion?.done(error);
    else if (tag === 'restart') this.restartByPolicy(container);
    else if (tag === 'cleanup') this.cleanUp(container);
    else this.removeNow(container, completion);
  }

  describeTimer(tag: string, data: unknown): TimerPurpose | undefined {
    const { id, restarting, removing } = (data as { container: Container }).container;
    const restarts = tag === 'restart' && restarting && !removing && !this.shuttingDown;
    return restarts ? { kind: 'restart', about: id } : undefined;
  }

  /** Called when the swarm has allocated the container's addresses, or failed to. */
  networksAttached(
    container: Container,
    completion: Completion | undefined,
    refusal?: ApiError,
  ): void {
    const { networks, runtime } = this.core;
    const waitUs = refusal ? 0 : networks.waitForNetworks(container.id);
    if (waitUs > 0) {
      runtime.setTimer(waitUs, this, 'attached', { container, completion });
      return;
    }
    const waiter = new NetworkWaiter(this, container, completion);
    if (!refusal && !haveServersAnswered(this.core, container, waiter)) return;
    const error = this.startNow(container, refusal);
    const answerUs = error ? FAILED_START_US : ANSWER_US;
    runtime.setTimer(answerUs, this, 'started', { container, completion, error });
  }

  private startNow(container: Container, refusal?: ApiError): ApiError | undefined {
    container.starting = false;
    if (container.removing) return undefined;
    container.hostConfig.Runtime ??= 'runc';
    const owner = new MainStdio(this, container);
    const result = refusal
      ? { error: networkFailure(this.core, refusal), exitCode: 128 }
      : launch(this.core, container, owner);
    if (isLaunchFailure(result)) {
      container.error = withWording(releaseOf(this.core.engineVersion), result.error).message;
      container.exitCode = result.exitCode;
      const fact = { kind: 'start-failed', reason: result.error.evidence } as const;
      recordEvidence(this.core.runtime, fact, { container: container.id });
      container.restarting = false;
      recordEnd(this.core, container);
      this.core.networks.stopContainer(container.id);
      if (container.hostConfig.AutoRemove) this.removeNow(container, undefined);
      return result.error;
    }
    container.error = '';
    container.exitCode = 0;
    container.oomKilled = false;
    container.restarting = false;
    container.running = result.running;
    mountRootfs(this.core, container);
    container.startedAt = this.core.unixUs;
    this.stdios.set(container.id, result.stdio);
    for (const bytes of container.heldInput.splice(0)) result.stdio.type(bytes);
    if (container.inputEnded) result.stdio.endInput();
    this.core.containerEvent(container, 'start');
    setHealthMonitor(this, container);
    return undefined;
  }

  output(container: Container, stream: 'stdout' | 'stderr', data: Uint8Array): void {
    const room = logQuota(this.core.disk.containers.size);
    container.log.append(stream, data, this.core.unixUs, room);
    this.logFiles.note(container);
    for (const attachment of Array.from(container.attachments)) attachment.output(stream, data);
  }

  // --- process exit

  ended(container: Container, exitCode: number): void {
    const { core } = this;
    const { running } = container;
    if (!running) return;
    container.exitCode = exitCode;
    container.finishedAt = core.unixUs;
    container.oomKilled = running.cgroup.oomKills > 0;
    recordExit(core, container, this.shuttingDown);
    // Kill every process left in the container's cgroup, as runc does. In a shared PID namespace, they would
    // otherwise outlive the main process.
    for (const { globalPid } of Array.from(running.cgroup.members))
      core.kernel.signal(globalPid, 'KILL');
    core.runtime.setTimer(CLEANUP_US, this, 'cleanup', { container, completion: undefined });
  }

  private cleanUp(container: Container): void {
    const { core } = this;
    const { running } = container;
    if (!running) return;
    const ranUs = core.runtime.now - running.startedAt;
    endBackground(core.kernel, running.shimPid);
    container.running = undefined;
    unmountRootfs(core, container);
    container.paused = false;
    running.cgroup.remove();
    this.stdios.delete(container.id);
    stopHealthMonitor(this, container);
    if (container.health) container.health.Status = 'unhealthy';
    for (const exec of container.execs.values()) exec.containerEnded();
    const isTidiedFirst = core.inRelease(DISCONNECTS_BEFORE_DEATH);
    if (!isTidiedFirst) this.sayDied(container, ranUs);
    core.networks.stopContainer(container.id);
    unmountVolumes(core, container);
    container.log.close(core.unixUs);
    writeLogFile(core, container);
    for (const attachment of Array.from(container.attachments)) attachment.end();
    container.attachments.clear();
    if (this.shouldRestart(container)) this.planRestart(container, ranUs);
    for (const waiter of Array.from(container.exitWaiters)) waiter.containerExited(container);
    if (isTidiedFirst) this.sayDied(container, ranUs);
    if (container.hostConfig.AutoRemove && !container.restarting)
      this.removeNow(container, undefined);
  }

  private sayDied(container: Container, ranUs: number): void {
    const { core } = this;
    core.containerEvent(container, 'die', {
      ...(core.inRelease(DIE_EVENT_HAS_DURATION)
        ? { execDuration: String(Math.trunc(ranUs / SECOND_US)) }
        : {}),
      exitCode: String(container.exitCode),
    });
  }

  private shouldRestart(container: Container): boolean {
    if (this.shuttingDown || container.removing || container.restartCanceled) return false;
    return wantsRestart(container);
  }

  private planRestart(container: Container, ranUs: number): void {
    container.restarting = true;
    const data = { container, completion: undefined };
    // A slower host also restarts containers more slowly.
    const waitUs = delayOfRestart(container, ranUs) + Math.max(0, this.startUs - START_US);
    container.restartTimer = this.core.runtime.setTimer(waitUs, this, 'restart', data);
  }

  private restartByPolicy(container: Container): void {
    if (!container.restarting || container.removing) return;
    this.core.networks.findAndAttachNetworks(
      container.id,
      new NetworkWaiter(this, container, undefined),
    );
  }

  private cancelRestart(container: Container): void {
    if (!container.restarting) return;
    container.restarting = false;
    this.core.runtime.cancelTimer(container.restartTimer);
  }

  // --- kill and stop

  /** `POST /containers/X/kill`. With SIGKILL, it completes once the container is dead. */
  kill(container: Container, text: string, shown: string, completion: Completion): void {
    const signal = text === '' ? parseSignal('KILL')! : parseSignal(text);
    const refuse = (status: number, reason: string) =>
      completion.done({ status, message: `Cannot kill container: ${shown}: ${reason}` });
    if (!signal) {
      const message = `Invalid signal: ${text}`;
      if (this.core.inRelease(KILL_NAMES_CONTAINER)) return refuse(400, message);
      return completion.done({ status: 400, message });
    }
    if (signal.name === undefined)
      return refuse(500, `The linux daemon does not support signal ${signal.number}`);
    if (!container.isRunning && !container.restarting)
      return refuse(409, `Container ${container.id} is not running`);
    this.signal(container, signal.name, signal.number);
    if (signal.name !== 'KILL' || !container.isRunning) return completion.done(undefined);
    container.exitWaiters.add(new KillWaiter(completion));
  }

  /** Sends a signal to the main process, as `docker kill` and `stop` do. */
  signal(container: Container, name: Signal, number: number): void {
    const { core } = this;
    const stop = container.config.StopSignal;
    const isStop = stop === undefined || name === 'KILL' || parseSignal(stop)?.name === name;
    const unpause = isStop && container.paused;
    container.restartCanceled ||= isStop;
    if (!this.shuttingDown) container.hasBeenManuallyStopped = true;
    if (container.restarting) return this.cancelRestart(container);
    if (!container.running) return;
    core.kernel.signal(container.running.pid, name);
    if (unpause) this.thaw(container);
    core.containerEvent(container, 'kill', { signal: String(number) });
  }

  /**
   * Sends the signal `by` (by default, the container's stop signal), then SIGKILL after the grace period.
   * Calls back once the container has stopped.
   */
  stop(
    container: Container,
    seconds: number | undefined,
    completion: Completion,
    by = container.config.StopSignal ?? 'TERM',
  ): void {
    if (container.restarting) {
      container.hasBeenManuallyStopped = true;
      this.cancelRestart(container);
      this.core.containerEvent(container, 'stop');
      return completion.done(undefined);
    }
    if (!container.isRunning) return completion.done({ status: 304, message: '' });
    const grace = seconds ?? container.config.StopTimeout ?? STOP_TIMEOUT_SECONDS;
    const stopping = new Stopping(this, container, completion);
    container.exitWaiters.add(stopping);
    const signal = parseSignal(by) ?? parseSignal('TERM')!;
    this.signal(container, signal.name ?? 'TERM', signal.number);
    const graceUs = Math.max(grace * SECOND_US, KILL_AFTER_US);
    if (grace >= 0)
      stopping.timer = this.core.runtime.setTimer(graceUs, stopping, 'grace', [
        signal.name ?? 'TERM',
        grace,
      ]);
  }

  restart(
    container: Container,
    seconds: number | undefined,
    completion: Completion,
    by?: string,
  ): void {
    const next = new Restarting(this, container, completion);
    if (container.isRunning || container.restarting) this.stop(container, seconds, next, by);
    else next.done(undefined);
  }

  // --- pause

  pause(container: Container): ApiError | undefined {
    const { id } = container;
    const refuse = (state: string) => ({ status: 409, message: `Container ${id} is ${state}` });
    if (container.restarting) return refuse('restarting, wait until the container is running');
    if (!container.running) return refuse('not running');
    if (container.paused) return refuse('already paused');
    container.paused = true;
    this.core.kernel.freeze(container.running.cgroup);
    stopHealthMonitor(this, container);
    this.core.containerEvent(container, 'pause');
    return undefined;
  }

  unpause(container: Container): ApiError | undefined {
    if (!container.paused)
      return { status: 500, message: `Container ${container.id} is not paused` };
    this.thaw(container);
    return undefined;
  }

  private thaw(container: Container): void {
    container.paused = false;
    if (container.running) this.core.kernel.thaw(container.running.cgroup);
    this.core.containerEvent(container, 'unpause');
    setHealthMonitor(this, container);
  }

  // --- remove

  remove(container: Container, force: boolean, volumes: boolean, completion: Completion): void {
    if ((container.isRunning || container.restarting) && !force) {
      const state = container.stateText;
      const words = this.core.inRelease(RUNNING_CONTAINER_STAYS);
      const message = words(container.name, container.id, state);
      return completion.done({ status: 409, message });
    }
    container.removeVolumes = volumes;
    if (container.isRunning) {
      container.removing = true;
      const removal = new Removal(this, container, completion);
      container.exitWaiters.add(removal);
      this.signal(container, 'KILL', 9);
      return;
    }
    this.cancelRestart(container);
    this.removeSoon(container, completion);
  }

  removeSoon(container: Container, completion: Completion | undefined): void {
    container.removing = true;
    this.core.runtime.setTimer(REMOVE_US, this, 'remove', { container, completion });
  }

  removeNow(container: Container, completion: Completion | undefined): void {
    const { core } = this;
    if (!core.disk.containers.has(container.id)) return completion?.done(undefined);
    container.removing = true;
    recordRemoval(core, container);
    core.networks.removeContainer(container.id);
    container.fs.release();
    core.disk.containers.delete(container.id);
    removeContainerFolder(core, container.id);
    if (container.removeVolumes || container.hostConfig.AutoRemove)
      for (const mount of container.mounts)
        if (mount.anonymous && volumeUsers(core, mount.source).length === 0)
          core.volumes.remove(mount.source, [], true);
    core.containerEvent(container, 'destroy');
    for (const waiter of Array.from(container.exitWaiters)) waiter.containerRemoved(container);
    container.exitWaiters.clear();
    completion?.done(undefined);
  }

  // --- daemon startup and shutdown

  /** Applies restart policies at daemon startup. */
  boot(): void {
    this.shuttingDown = false;
    for (const container of this.core.disk.containers.values()) {
      container.restarting = false;
      if (container.startedAt !== undefined && wantsRestart(container))
        this.start(container, undefined);
    }
  }
}

function refuseStart(container: Container): ApiError | undefined {
  if (container.paused)
    return { status: 409, message: 'cannot start a paused container, try unpause instead' };
  if (container.isRunning || container.starting) return { status: 304, message: '' };
  if (container.removing)
    return { status: 409, message: 'container is marked for removal and cannot be started' };
  return undefined;
}

/** IDs of the containers that have a volume mounted. */
export function volumeUsers(core: EngineCore, name: string): string[] {
  return [...core.disk.containers.values()]
    .filter((c) => c.mounts.some((mount) => mount.kind === 'volume' && mount.source === name))
    .map((c) => c.id);
}

/** Continues a container's start once its addresses on swarm networks have been allocated. */
class NetworkWaiter implements Completion {
  private readonly lifecycle: Lifecycle;
  private readonly container: Container;
  private readonly completion: Completion | undefined;

  constructor(lifecycle: Lifecycle, container: Container, completion: Completion | undefined) {
    this.lifecycle = lifecycle;
    this.container = container;
    this.completion = completion;
  }
  done(refusal: ApiError | undefined): void {
    this.lifecycle.networksAttached(this.container, this.completion, refusal);
  }
}

class KillWaiter implements ExitWaiter {
  private readonly completion: Completion;

  constructor(completion: Completion) {
    this.completion = completion;
  }
  containerExited(container: Container): void {
    container.exitWaiters.delete(this);
    this.completion.done(undefined);
  }
  containerRemoved(): void {
    this.completion.done(undefined);
  }
}

class Stopping implements ExitWaiter, Wakeable {
  private readonly lifecycle: Lifecycle;
  private readonly container: Container;
  private readonly completion: Completion;
  timer: TimerHandle | undefined;
  constructor(lifecycle: Lifecycle, container: Container, completion: Completion) {
    this.lifecycle = lifecycle;
    this.container = container;
    this.completion = completion;
  }
  wake(_tag: string, data: unknown): void {
    recordStopTimeout(this.lifecycle.core, this.container, ...(data as [Signal, number]));
    if (this.container.isRunning) this.lifecycle.signal(this.container, 'KILL', 9);
  }
  describeTimer(): TimerPurpose {
    return { kind: 'stop-grace', about: this.container.id };
  }
  containerExited(container: Container): void {
    const { core } = this.lifecycle;
    container.exitWaiters.delete(this);
    core.runtime.cancelTimer(this.timer);
    core.containerEvent(container, 'stop');
    this.completion.done(undefined);
  }
  containerRemoved(): void {
    this.lifecycle.core.runtime.cancelTimer(this.timer);
    this.completion.done(undefined);
  }
}

/** Starts a container again once it has stopped. */
class Restarting implements Completion {
  private readonly lifecycle: Lifecycle;
  private readonly container: Container;
  private readonly completion: Completion;
  private started = false;
  constructor(lifecycle: Lifecycle, container: Container, completion: Completion) {
    this.lifecycle = lifecycle;
    this.container = container;
    this.completion = completion;
  }
  done(error: ApiError | undefined): void {
    if (this.started || (error && error.status !== 304)) {
      if (!error) this.lifecycle.core.containerEvent(this.container, 'restart');
      return this.completion.done(error);
    }
    this.started = true;
    this.lifecycle.start(this.container, this);
  }
}

/** Removes a container once it has been killed. */
class Removal implements ExitWaiter {
  private readonly lifecycle: Lifecycle;
  private readonly container: Container;
  private readonly completion: Completion;

  constructor(lifecycle: Lifecycle, container: Container, completion: Completion) {
    this.lifecycle = lifecycle;
    this.container = container;
    this.completion = completion;
  }
  containerExited(container: Container): void {
    container.exitWaiters.delete(this);
    this.lifecycle.removeSoon(this.container, this.completion);
  }
  containerRemoved(): void {
    this.completion.done(undefined);
  }
}
