/**
 * One node's Docker engine, as used by the node/ module. It serves its part of the Engine API, reports its
 * state to the UI, boots and shuts down. Models dockerd's `daemon.Daemon` without the swarm part.
 */
import { MILLISECOND_US, type Runtime, type Wakeable } from '../../lib/base/index.ts';
import {
  recordEvidence,
  dispatch,
  isApiError,
  PLACEHOLDER_LABEL,
  type ApiCall,
  type ContainerSummary,
  type ImageReference,
  type ImageSummary,
  type MachineFault,
  type NetworkResource,
  type SystemInfo,
} from '../../api/index.ts';
import { killForMemory, type Kernel, type Process } from '../../linux/kernel/index.ts';
import { BUILD_ROUTES } from './build/classic/index.ts'; // deferred
import { BuildKit, SESSION_ROUTES } from './build/buildkit/index.ts'; // deferred
import { SourceBuilds } from './build/source-builds.ts'; // deferred
import type { ImagePreparer, ImageWaiter } from './images/pull.ts';
import { ARCHIVE_ROUTES } from './containers/archive-routes.ts'; // deferred
import type { Container } from './containers/container.ts';
import { endingOf } from './containers/evidence.ts';
import { Execs } from './containers/exec.ts';
import { HealthMonitor } from './containers/health.ts';
import { Lifecycle, STOP_TIMEOUT_SECONDS } from './containers/lifecycle.ts';
import { CONTAINER_ROUTES } from './containers/routes.ts';
import { STREAM_ROUTES } from './containers/stream-routes.ts'; // deferred
import { summarise } from './containers/view.ts';
import { EngineCore, type Completion, type EngineDisk, type EngineOptions } from './core.ts';
import { unmountRootfs } from './containerd/rootfs.ts'; // deferred
import { showStoreFiles } from './store-files.ts';
import { CopyUpReporter } from './files/copy-up-report.ts';
import { IMAGE_ARCHIVE_ROUTES } from './images/archive-routes.ts'; // deferred
import { IMAGE_ROUTES } from './images/routes.ts';
import { observedImage } from './images/view.ts';
import { systemInfo } from './system/info.ts';
import { SYSTEM_ROUTES } from './system/routes.ts';
import type { EngineParts } from './parts.ts';
import { PLUGIN_ROUTES } from './plugins/routes.ts'; // deferred
import { MANIFEST_ROUTES } from './registry/manifest-lists.ts'; // deferred
import { REGISTRY_ROUTES } from './registry/routes.ts'; // deferred
import { VOLUME_ROUTES } from './volumes/routes.ts';
import { describeContainer, replacedIn, rescue } from './placeholders/containers.ts'; // deferred

/**
 * Time that a container create request takes, which covers setting up the container's writable layer and
 * metadata.
 */
const CREATE_US = 35 * MILLISECOND_US;
/** Exit code of containers that were running when the node lost power. */
const LOST_EXIT_CODE = 255;

export interface EngineScreen {
  readonly info: SystemInfo;
  readonly containers: ContainerSummary[];
  readonly images: ImageSummary[];
  readonly networks: NetworkResource[];
}

interface Later {
  readonly call: ApiCall;
  readonly status: number;
  readonly value: unknown;
}

const isSuspended = ({ running }: Container) =>
  [...(running?.cgroup.members ?? [])].some(({ stopped }) => stopped);

export class Engine implements EngineParts, ImagePreparer, Wakeable {
  readonly core: EngineCore;
  readonly lifecycle: Lifecycle;
  readonly execs: Execs;
  private builder: BuildKit | undefined;
  private sourceBuilds: SourceBuilds | undefined;
  private hung: readonly Container[] = [];

  constructor(runtime: Runtime, kernel: Kernel, options: EngineOptions, disk: EngineDisk) {
    this.core = new EngineCore(runtime, kernel, options, disk);
    this.lifecycle = new Lifecycle(this.core);
    this.execs = new Execs(this.core);
    this.lifecycle.monitor = new HealthMonitor(this.lifecycle, this.execs);
    this.core.puller.preparer = this;
  }

  prepareImage(reference: ImageReference, waiter: ImageWaiter): boolean {
    if (this.lifecycle.shuttingDown) return false;
    return (this.sourceBuilds ??= new SourceBuilds(this.core)).prepareImage(reference, waiter);
  }

  get buildKit(): BuildKit {
    return (this.builder ??= new BuildKit(this.core));
  }

  /**
   * Handles an API call if it matches one of the engine's routes; the response may come later. For any other
   * call, returns false and leaves the call untouched.
   */
  handle(call: ApiCall): boolean {
    return (
      dispatch(CONTAINER_ROUTES, this, call) ||
      dispatch(IMAGE_ROUTES, this.core, call) ||
      dispatch(VOLUME_ROUTES, this.core, call) ||
      dispatch(SYSTEM_ROUTES, this.core, call) ||
      this.core.networks.handle(call) ||
      // Lazy-loaded routes are tried last, so that requests for other routes don't wait for the download.
      dispatch(ARCHIVE_ROUTES, this.core, call) ||
      dispatch(STREAM_ROUTES, this, call) ||
      dispatch(IMAGE_ARCHIVE_ROUTES, this.core, call) ||
      dispatch(REGISTRY_ROUTES, this.core, call) ||
      dispatch(MANIFEST_ROUTES, this.core, call) ||
      dispatch(BUILD_ROUTES, this, call) ||
      dispatch(SESSION_ROUTES, this, call) ||
      dispatch(PLUGIN_ROUTES, this.core, call)
    );
  }

  answerLater(call: ApiCall, status: number, value: unknown): void {
    this.core.runtime.setTimer(CREATE_US, this, 'answer', { call, status, value } satisfies Later);
  }

  wake(_tag: string, data: unknown): void {
    const { call, status, value } = data as Later;
    call.json(status, value);
  }

  /** Returns the engine's current state for the UI, without changing anything. */
  observe(): EngineScreen {
    const { core } = this;
    return {
      info: systemInfo(core),
      containers: this.containerSummaries(),
      images: [...core.disk.images.images.values()].map((i) => observedImage(core.disk.images, i)),
      networks: core.networks.list(),
    };
  }

  containerSummaries(): EngineScreen['containers'] {
    const { core } = this;
    return [...core.disk.containers.values()].map((container) => {
      const summary = { ...summarise(core, container, false), ...endingOf(container) };
      const app = replacedIn(container);
      return app
        ? { ...summary, Labels: { ...summary.Labels, [PLACEHOLDER_LABEL]: app.name } }
        : summary;
    });
  }

  rescue(process: Process, exitCode: number) {
    return rescue(this.core, process, exitCode);
  }

  describeContainer(process: Process) {
    return describeContainer(this.core, process);
  }

  /**
   * Returns values that the caller compares between calls to detect a change in the state that `observe`
   * reports. They don't change merely because time has passed.
   */
  revision(): unknown[] {
    const { events, disk, swarm } = this.core;
    return [
      events.latest,
      disk.containers.size,
      this.core.placeholdersStarted,
      disk.images.revision,
      JSON.stringify(swarm?.status()),
    ];
  }

  /** Starts the daemon from the state on its disk. Returns an error message if it can't start. */
  boot(): string | undefined {
    this.core.disk.mount(this.core.kernel);
    showStoreFiles(this.core.kernel, this.core.disk);
    this.forgetProcesses();
    const failure = this.core.networks.boot();
    if (failure === undefined) this.lifecycle.boot();
    else this.core.networks.shutdown();
    return failure;
  }

  /**
   * Resets the container state left from before the boot, since those processes and anything waiting on them
   * no longer exist.
   */
  private forgetProcesses(): void {
    for (const container of this.core.disk.containers.values()) {
      if (container.isRunning) {
        container.running = undefined;
        unmountRootfs(this.core, container);
        container.exitCode = LOST_EXIT_CODE;
        const fact = { kind: 'container-exited', status: LOST_EXIT_CODE, by: 'host' } as const;
        recordEvidence(this.core.runtime, fact, { container: container.id });
        container.finishedAt = this.core.unixUs;
      }
      container.paused = false;
      container.starting = false;
      container.removing = false;
      container.attachments.clear();
      container.exitWaiters.clear();
      container.execs.clear();
      const { kernel, runtime } = this.core;
      const watcher = new CopyUpReporter(runtime, container.id);
      container.fs.rebind(kernel.wallClock, kernel.disk, watcher);
    }
  }

  /** Handles faults that affect the engine. Returns false for other faults. */
  fault(fault: MachineFault): boolean {
    if (fault.kind === 'registry-down') {
      this.core.registry.down = fault.on;
      return true;
    }
    if (fault.kind === 'registry-limit') {
      this.core.registry.limited = fault.on;
      return true;
    }
    if (fault.kind === 'container-start') {
      this.core.changedStartUs = fault.us || undefined;
      return true;
    }
    if (fault.kind !== 'kill-container' && fault.kind !== 'hang-container') return false;
    const container = this.core.container(fault.container);
    if (isApiError(container) || !container.running) return true;
    const { kernel } = this.core;
    if (fault.kind === 'hang-container') {
      const { cgroup, namespaces } = container.running;
      this.hung = this.hung.filter((each) => each !== container && isSuspended(each));
      if (fault.on) this.hung = [...this.hung, container];
      for (const { globalPid } of cgroup.members)
        kernel.signal(globalPid, fault.on ? 'STOP' : 'CONT');
      cgroup.meter?.setStopped(kernel.runtime.now, fault.on);
      const network = namespaces.net && this.core.stack.namespaceOf(namespaces.net.id);
      if (network?.history) network.history.hungContainer = fault.on ? container.id : undefined;
    } else if (fault.oom) killForMemory(kernel, container.running.cgroup);
    else {
      const { pid } = container.running;
      recordEvidence(
        kernel.runtime,
        { kind: 'chaos-killed' },
        { container: container.id, session: pid },
      );
      kernel.signal(pid, 'KILL');
    }
    return true;
  }

  /** A hang also ends when its container is restarted or removed. */
  hungContainers(): string[] | undefined {
    if (this.hung.length === 0) return undefined;
    return this.hung.filter(isSuspended).map(({ name }) => name);
  }

  /** Shuts the daemon down gracefully: stops all containers, then calls back. */
  shutdown(completion: Completion): void {
    this.lifecycle.shuttingDown = true;
    this.sourceBuilds?.cancel();
    const running = [...this.core.disk.containers.values()].filter((c) => c.isRunning);
    const gathering = new Gathering(running.length, completion);
    for (const container of running)
      this.lifecycle.stop(container, STOP_TIMEOUT_SECONDS, gathering);
    this.core.events.shutdown();
    gathering.check();
  }
}

/** Calls back once a given number of operations have completed. */
class Gathering implements Completion {
  private left: number;
  private readonly completion: Completion;
  private told = false;
  constructor(left: number, completion: Completion) {
    this.left = left;
    this.completion = completion;
  }
  done(): void {
    this.left--;
    this.check();
  }
  check(): void {
    if (this.left > 0 || this.told) return;
    this.told = true;
    this.completion.done(undefined);
  }
}
