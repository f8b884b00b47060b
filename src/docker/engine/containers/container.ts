/**
 * A container's record: what dockerd keeps of it (moby `container/container.go`, `state.go`). Data and
 * small questions; what happens to it is in lifecycle.ts. Its record, logs and upper layer are on the
 * machine's disk and survive a loss of power; what runs does not.
 */
import type { TimerHandle } from '../../../lib/base';
import type { ContainerState, HealthConfig, MountPoint } from '../../../api';
import type {
  Cgroup,
  InputPipe,
  Namespaces,
  Terminal,
  TerminalRegistry,
} from '../../../linux/kernel';
import type { ContainerConfig } from '../../content';
import type { UnionFs } from '../files/union-fs';
import type { StreamReader } from './attach';
import type { HostConfig } from './host-config';
import type { ContainerLog } from './log';

/** A mount that the container has: the API's record and what it stands for. */
export interface ContainerMount {
  readonly point: MountPoint;
  /** tmpfs options or the bind's path on the machine. */
  readonly kind: 'volume' | 'bind' | 'tmpfs' | 'image';
  readonly source: string;
  /** What is mounted of a volume or an image; '' is all of it. */
  readonly subpath?: string;
  /** Of an image: its files, made for this mount. */
  readonly files?: UnionFs;
  readonly readOnly: boolean;
  /** Copy what the image has at this place into the volume, if that is empty. */
  readonly copyUp: boolean;
  /** Made for this container alone, goes with `docker rm -v`. */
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

/** A secret or config of a task, as a file of the container. */
export interface ContainerFile {
  readonly target: string;
  readonly data: Uint8Array;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

/** A host-mode port with the number that the node chose. */
export interface HostPort {
  readonly target: number;
  readonly published: number;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
}

/** What exists only while it runs. */
export interface RunningPart {
  readonly pid: number;
  /** Its containerd-shim, parent of that process. */
  readonly shimPid: number;
  readonly namespaces: Namespaces;
  /** Those of its /dev/pts. */
  readonly terminals: TerminalRegistry;
  readonly cgroup: Cgroup;
  readonly terminal: Terminal | undefined;
  readonly input: InputPipe | undefined;
  /** Virtual time. */
  readonly startedAt: number;
}

/** A `docker exec` in it (`exec.ts`), as far as the container knows of it. */
export interface ContainerExec {
  readonly id: string;
  readonly running: boolean;
  /** It was started once. */
  readonly begun: boolean;
  /** The container's first process ended, and with it all others. */
  containerEnded(): void;
}

/** Somebody who waits for the container. */
export interface ExitWaiter {
  /** It ended (or will never start: see moby's `StateStatus` with an error). */
  containerExited(container: Container): void;
  containerRemoved(container: Container): void;
}

export class Container {
  name: string;
  /** Containers of the default network that it knows by another name. */
  readonly links: { readonly child: Container; readonly alias: string }[] = [];
  paused = false;
  /** Waits for its restart policy's delay. */
  restarting = false;
  exitCode = 0;
  error = '';
  oomKilled = false;
  /** Unix microseconds. */
  startedAt: number | undefined;
  finishedAt: number | undefined;
  restartCount = 0;
  /** Somebody sent it a signal since its last start. */
  hasBeenManuallyStopped = false;
  /** That was the one that stops it: no restart policy brings it back now. */
  restartCanceled = false;
  /** Of the terminal that attached last. */
  consoleSize: { readonly rows: number; readonly cols: number } | undefined;
  /** It was started once: its files in /var/lib/docker/containers are there. */
  hasBeenStarted = false;
  /** So is its `hostname`, the only one that needs a network first. */
  hasHostname = false;
  /** Its command was looked for once: the log file is there. */
  hasRunLog = false;
  /** Being removed; a second remove is refused. */
  removing = false;
  running: RunningPart | undefined;
  /** Outside input that led to its making, for the page. */
  cause = 0;
  /** What its client made it from, and the container before it, for the page. */
  settings: string | undefined;
  settingsBefore: string | undefined;
  /** A start is under way. */
  starting = false;
  health: Health | undefined;
  healthTimer: TimerHandle | undefined;
  /** Unix microseconds. */
  probeStartedAt = 0;
  /** Delay before the next restart by policy. */
  restartDelayUs = 0;
  restartTimer: TimerHandle | undefined;
  /** Secrets and configs. */
  files: readonly ContainerFile[] = [];
  /** Ports of the present or the last start. */
  hostPorts: readonly HostPort[] = [];
  /** Its anonymous volumes go with it. */
  removeVolumes = false;
  /** What attached clients typed before it ran. */
  readonly heldInput: Uint8Array[] = [];
  inputEnded = false;
  readonly attachments = new Set<StreamReader>();
  readonly execs = new Map<string, ContainerExec>();
  readonly exitWaiters = new Set<ExitWaiter>();
  /** Whose hostname, hosts and resolv.conf it has: its own, or those of whom it shares the network with. */
  filesOf: string;
  /** Text of /etc/hosts and /etc/resolv.conf as last made; undefined before the first start. */
  hostsText = '';
  resolvConfText = '';

  constructor(
    readonly id: string,
    name: string,
    /** Unix microseconds. */
    readonly createdAt: number,
    readonly path: string,
    readonly args: readonly string[],
    readonly config: ContainerConfig,
    public hostConfig: HostConfig,
    /** `sha256:...`, '' without an image. */
    readonly imageId: string,
    readonly mounts: readonly ContainerMount[],
    readonly fs: UnionFs,
    readonly log: ContainerLog,
    /** Folder name in overlay2. */
    readonly layerId: string,
    /** Folder of the image's top layer there. */
    readonly lowerFolders: readonly string[],
  ) {
    this.name = name;
    this.filesOf = id;
  }

  get isRunning(): boolean {
    return this.running !== undefined;
  }

  /** `StateString`: as the API's `State` says it. */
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

  /** Attributes of its events. */
  attributes(): Record<string, string> {
    return { ...this.config.Labels, image: this.config.Image, name: this.name };
  }
}
