/**
 * dockerd's record of a container (moby `container/container.go`, `state.go`): data and simple queries. State
 * transitions are in lifecycle.ts. The record, logs and upper layer are on the node's disk and survive a
 * power loss; running processes do not.
 */
import type { TimerHandle } from '../../../lib/base/index.ts';
import type { ContainerState, HealthConfig, MountPoint } from '../../../api/index.ts';
import type {
  Cgroup,
  InputPipe,
  Namespaces,
  Terminal,
  TerminalRegistry,
} from '../../../linux/kernel/index.ts';
import { type ContainerConfig, type Image } from '../../content/index.ts';
import type { UnionFs } from '../files/union-fs.ts';
import type { StreamReader } from './attach.ts';
import type { HostConfig } from './host-config.ts';
import type { ContainerLog } from './log.ts';

/** A container's mount: the `MountPoint` that the API reports, and the source of the mounted files. */
export interface ContainerMount {
  readonly point: MountPoint;
  readonly kind: 'volume' | 'bind' | 'tmpfs' | 'image';
  /** tmpfs options or the bind mount's host path. */
  readonly source: string;
  /** The subpath of the volume or image to mount; '' mounts the whole volume or image. */
  readonly subpath?: string;
  /** For an image mount: the image's files, created for this mount. */
  readonly files?: UnionFs;
  readonly readOnly: boolean;
  /** Copy the image's contents at this path into the volume if it is empty. */
  readonly copyUp: boolean;
  /** Whether the volume is anonymous: created just for this container, and removed by `docker rm -v`. */
  readonly anonymous: boolean;
}

export interface HealthLogEntry {
  readonly Start: string;
  readonly End: string;
  readonly ExitCode: number;
  readonly Output: string;
}
export interface Health {
  Status: 'starting' | 'healthy' | 'unhealthy';
  FailingStreak: number;
  Log: HealthLogEntry[];
}

/** A task's secret or config, as a file in the container. */
export interface ContainerFile {
  readonly target: string;
  readonly data: Uint8Array;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

/** A port published in host mode, with the port number that the node chose for it. */
export interface HostPort {
  readonly target: number;
  readonly published: number;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
}

/** State that exists only while the container is running. */
export interface RunningPart {
  readonly pid: number;
  /** The container's containerd-shim, which is the parent of its main process. */
  readonly shimPid: number;
  readonly namespaces: Namespaces;
  /** The terminals in the container's /dev/pts. */
  readonly terminals: TerminalRegistry;
  readonly cgroup: Cgroup;
  readonly terminal: Terminal | undefined;
  readonly input: InputPipe | undefined;
  /** When the container started, in virtual time. */
  readonly startedAt: number;
}

/** The part of a `docker exec` process that its container needs. Implemented in `exec.ts`. */
export interface ContainerExec {
  readonly id: string;
  readonly running: boolean;
  /** True once the exec has been started. */
  readonly begun: boolean;
  /** Called when the container's main process has exited, which also kills the container's other processes. */
  containerEnded(): void;
}

/** A listener that is notified when a container exits. */
export interface ExitWaiter {
  /** Called when the container exits, or when it is certain that the container will never start. */
  containerExited(container: Container): void;
  containerRemoved(container: Container): void;
}

export class Container {
  readonly id: string;
  /** When the container was created, in Unix microseconds. */
  readonly createdAt: number;
  readonly path: string;
  readonly args: readonly string[];
  readonly config: ContainerConfig;
  public hostConfig: HostConfig;
  /** The image's ID (`sha256:...`); '' if the container has no image. */
  readonly imageId: string;
  readonly mounts: readonly ContainerMount[];
  readonly fs: UnionFs;
  readonly log: ContainerLog;
  /** The container's directory name in overlay2. */
  readonly layerId: string;
  /** The overlay2 directories of the image's layers. */
  readonly lowerFolders: readonly string[];
  name: string;
  /** Linked containers on the default network, with their aliases. */
  readonly links: { readonly child: Container; readonly alias: string }[] = [];
  paused = false;
  /** The container is waiting out its restart policy's delay. */
  restarting = false;
  exitCode = 0;
  error = '';
  oomKilled = false;
  /** When the container last started, in Unix microseconds. */
  startedAt: number | undefined;
  finishedAt: number | undefined;
  restartCount = 0;
  /**
   * True if the container was sent a signal through the API (`docker stop`, `docker kill`) since its last start.
   */
  hasBeenManuallyStopped = false;
  /** The container was sent its stop signal, so its restart policy no longer applies. */
  restartCanceled = false;
  /** The size of the most recently attached terminal. */
  consoleSize: { readonly rows: number; readonly cols: number } | undefined;
  /** The container has been started at least once, so its files in /var/lib/docker/containers exist. */
  hasBeenStarted = false;
  /**
   * True once the container's `hostname` file exists. It is the only file in /var/lib/docker/containers that
   * is not written until the network is set up.
   */
  hasHostname = false;
  /** True once a start has got as far as looking up the container's command. The log file exists from then on. */
  hasRunLog = false;
  /** Removal is in progress; a second remove is rejected. */
  removing = false;
  running: RunningPart | undefined;
  /**
   * ID of the simulator input, such as a typed command, that caused the container to be created. Used by the
   * UI.
   */
  cause = 0;
  /**
   * The Compose service settings from which this container was created, and those of the container that it
   * replaced. The UI compares them to show why the container was recreated.
   */
  settings: string | undefined;
  settingsBefore: string | undefined;
  /** A start is in progress. */
  starting = false;
  health: Health | undefined;
  healthTimer: TimerHandle | undefined;
  /** When the latest health check probe started, in Unix microseconds. */
  probeStartedAt = 0;
  /** Delay before the next restart by policy. */
  restartDelayUs = 0;
  restartTimer: TimerHandle | undefined;
  /** The secrets and configs that are mounted into the container. */
  files: readonly ContainerFile[] = [];
  /** The host ports that the container published during its current or most recent run. */
  hostPorts: readonly HostPort[] = [];
  /** The container ports that the routing mesh forwards to. */
  ingressPorts: readonly number[] = [];
  /** Whether the container runs a task of a replicated or global job. */
  isJob = false;
  /** Whether the container runs a step of the classic builder. */
  isBuildStep = false;
  /** Whether removing the container also removes its anonymous volumes. */
  removeVolumes = false;
  /** Input from attached clients, buffered until the container runs. */
  readonly heldInput: Uint8Array[] = [];
  inputEnded = false;
  readonly attachments = new Set<StreamReader>();
  readonly execs = new Map<string, ContainerExec>();
  readonly exitWaiters = new Set<ExitWaiter>();
  /**
   * The container whose hostname, hosts and resolv.conf files this container uses: itself, or the container
   * whose network it shares.
   */
  filesOf: string;
  /** The most recently generated /etc/hosts and /etc/resolv.conf; empty before the first start. */
  hostsText = '';
  resolvConfText = '';
  /**
   * Set with the containerd image store: the numbers of the writable, init and image snapshots, top first, and the
   * platform's image, which a rebuild can delete from the store.
   */
  snapshot: { readonly numbers: readonly number[]; readonly image: Image | undefined } | undefined;

  constructor(
    id: string,
    name: string,
    createdAt: number,
    path: string,
    args: readonly string[],
    config: ContainerConfig,
    hostConfig: HostConfig,
    imageId: string,
    mounts: readonly ContainerMount[],
    fs: UnionFs,
    log: ContainerLog,
    layerId: string,
    lowerFolders: readonly string[],
  ) {
    this.id = id;
    this.createdAt = createdAt;
    this.path = path;
    this.args = args;
    this.config = config;
    this.hostConfig = hostConfig;
    this.imageId = imageId;
    this.mounts = mounts;
    this.fs = fs;
    this.log = log;
    this.layerId = layerId;
    this.lowerFolders = lowerFolders;
    this.name = name;
    this.filesOf = id;
  }

  get isRunning(): boolean {
    return this.running !== undefined;
  }

  /** The value of the API's `State` field, like moby's `StateString`. */
  get stateText(): ContainerState {
    if (this.restarting) return 'restarting';
    if (this.isRunning) return this.paused ? 'paused' : 'running';
    if (this.removing) return 'removing';
    return this.startedAt === undefined ? 'created' : 'exited';
  }

  get healthCheck(): HealthConfig | undefined {
    const check = this.config.Healthcheck;
    const kind = check?.Test?.[0];
    return kind === undefined || kind === 'NONE' ? undefined : check;
  }

  get networkMode(): string {
    return this.hostConfig.NetworkMode;
  }

  /** Attributes for the container's events. */
  attributes(): Record<string, string> {
    return { ...this.config.Labels, image: this.config.Image, name: this.name };
  }
}
