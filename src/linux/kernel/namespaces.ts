/**
 * Namespaces as data, as seen by /proc/PID/ns, lsns, unshare and nsenter. A node's initial namespaces have
 * the inode numbers of Linux 5.x; new ones count up from 4026532000.
 *
 * The mount namespace is in files/mounts.ts; the network namespace is in net/.
 */
import { assert } from '../../lib/base/index.ts';
import type { Cgroup } from './cgroup.ts';
import type { MemoryFileSystem } from './files/memory.ts';
import type { MountNamespace } from './files/mounts.ts';
import type { NetworkNamespace } from './network-calls.ts';
import type { Process } from './process.ts';
import type { NamespaceKind } from './syscalls.ts';

/** Inode numbers of a node's initial namespaces (include/linux/proc_ns.h). */
export const FIRST_NAMESPACE: Readonly<Record<NamespaceKind, number>> = Object.freeze({
  ipc: 4026531839,
  uts: 4026531838,
  user: 4026531837,
  pid: 4026531836,
  cgroup: 4026531835,
  mnt: 4026531840,
  net: 4026531992,
});

/** pid_max on a 64-bit host with few CPUs. */
const PID_MAX = 32768;
/** PIDs wrap around to this value after pid_max (RESERVED_PIDS). */
const PID_RESTART = 300;

export class UtsNamespace {
  readonly id: number;
  public hostname: string;
  domainname = '(none)';
  constructor(id: number, hostname: string) {
    this.id = id;
    this.hostname = hostname;
  }
}

export class IpcNamespace {
  readonly id: number;
  /** The namespace's /proc/sys values, keyed by path such as "kernel/msgmax". */
  readonly settings = new Map<string, string>();
  /** The /dev/shm that the namespace's processes share. */
  sharedMemory: MemoryFileSystem | undefined;
  constructor(id: number) {
    this.id = id;
  }
}

export class UserNamespace {
  readonly id: number;

  constructor(id: number) {
    this.id = id;
  }
}

export class CgroupNamespace {
  readonly id: number;
  /** The cgroup that the namespace's processes see as '/'. */
  readonly root: Cgroup;

  constructor(id: number, root: Cgroup) {
    this.id = id;
    this.root = root;
  }
}

/** Allocates PIDs. A process has one PID in its own namespace and one in each ancestor. */
export class PidNamespace {
  readonly id: number;
  readonly parent: PidNamespace | undefined;
  readonly level: number;
  /** Processes by PID, including zombies. */
  readonly processes = new Map<number, Process>();
  private last = 0;

  constructor(id: number, parent: PidNamespace | undefined) {
    this.id = id;
    this.parent = parent;
    this.level = parent ? parent.level + 1 : 0;
  }

  /** The most recently allocated PID, for /proc/loadavg. */
  get lastAllocated(): number {
    return this.last;
  }

  /**
   * The namespace's PID 1. It adopts orphans, and when it exits, all other processes in the namespace are
   * killed.
   */
  get init(): Process | undefined {
    return this.processes.get(1);
  }

  /** Allocates the next free PID (alloc_pid). */
  allocate(isReserved: (number: number) => boolean): number {
    for (let tries = 0; tries <= PID_MAX; tries++) {
      this.last = this.last + 1 >= PID_MAX ? PID_RESTART : this.last + 1;
      if (!this.processes.has(this.last) && !isReserved(this.last)) return this.last;
    }
    assert(false, 'no free process number');
  }

  /** Continues PID allocation above `pid` (a booted host has already used some). */
  skipTo(pid: number): void {
    if (pid > this.last) this.last = pid;
  }
}

/** A process's PID in each namespace that can see it (`struct pid`). */
export class PidNumbers {
  /** The innermost PID namespace that the process belongs to. */
  readonly namespace: PidNamespace;
  /** PIDs by namespace level, starting with the node's root namespace. */
  readonly numbers: readonly number[];

  constructor(namespace: PidNamespace, numbers: readonly number[]) {
    this.namespace = namespace;
    this.numbers = numbers;
  }

  /** The PID in a namespace; 0 if the process is not visible there. */
  in(namespace: PidNamespace): number {
    let at: PidNamespace | undefined = this.namespace;
    while (at && at.level > namespace.level) at = at.parent;
    return at === namespace ? this.numbers[namespace.level]! : 0;
  }
}

export interface Namespaces {
  readonly mnt: MountNamespace;
  readonly pid: PidNamespace;
  readonly net: NetworkNamespace | undefined;
  readonly uts: UtsNamespace;
  readonly ipc: IpcNamespace;
  readonly user: UserNamespace;
  readonly cgroup: CgroupNamespace;
}
