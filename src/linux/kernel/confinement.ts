/**
 * Restrictions on a process and its children other than cgroups and namespaces: resource limits
 * (`kernel/sys.c: prlimit`), seccomp, no_new_privs, and the OOM score adjustment.
 */
import type { Errno, Syscall } from './syscalls.ts';

/** The resource name used by `ulimit` and Docker. */
export type ResourceName = keyof typeof RESOURCES;

/** Soft and hard limit; Infinity is "unlimited". */
export type ResourceLimit = readonly [number, number];

/** For each blocked system call, the errno it returns, or whether the caller is killed. */
export type Refusals = Readonly<Partial<Record<Syscall['call'], Errno | 'KILL'>>>;

export interface Confinement {
  /** Resource limits (rlimits) that override the node's defaults. */
  readonly limits: Readonly<Partial<Record<ResourceName, ResourceLimit>>>;
  readonly noNewPrivileges: boolean;
  /** A seccomp filter is installed. */
  readonly filtered: boolean;
  /** The system calls that a custom seccomp profile blocks, in addition to the default restrictions. */
  readonly refused?: Refusals;
  readonly oomScoreAdjust: number;
  /** The process is in a container's time namespace, whose clocks have no offset. */
  readonly hasTimeNamespace?: boolean;
}

export const UNCONFINED: Confinement = Object.freeze({
  limits: Object.freeze({}),
  noNewPrivileges: false,
  filtered: false,
  oomScoreAdjust: 0,
});

/**
 * The resource limits, in the order of /proc/PID/limits. Each has its label in that file, its unit, and its
 * defaults for a login session.
 */
const RESOURCES = Object.freeze({
  cpu: ['Max cpu time', 'seconds', Infinity, Infinity],
  fsize: ['Max file size', 'bytes', Infinity, Infinity],
  data: ['Max data size', 'bytes', Infinity, Infinity],
  stack: ['Max stack size', 'bytes', 8_388_608, Infinity],
  core: ['Max core file size', 'bytes', 0, Infinity],
  rss: ['Max resident set', 'bytes', Infinity, Infinity],
  nproc: ['Max processes', 'processes', Infinity, Infinity],
  nofile: ['Max open files', 'files', 1024, 1_048_576],
  memlock: ['Max locked memory', 'bytes', 8_388_608, 8_388_608],
  as: ['Max address space', 'bytes', Infinity, Infinity],
  locks: ['Max file locks', 'locks', Infinity, Infinity],
  sigpending: ['Max pending signals', 'signals', 94_045, 94_045],
  msgqueue: ['Max msgqueue size', 'bytes', 819_200, 819_200],
  nice: ['Max nice priority', '', 0, 0],
  rtprio: ['Max realtime priority', '', 0, 0],
  rttime: ['Max realtime timeout', 'us', Infinity, Infinity],
} as const);

/** Whether exceeding a resource's limit has an effect here. */
export const isEnforced = (resource: string): boolean =>
  /^(cpu|fsize|nofile|nproc)$/.test(resource);

export function limitOf({ limits }: Confinement, resource: ResourceName): ResourceLimit {
  const [, , soft, hard] = RESOURCES[resource];
  return limits[resource] ?? [soft, hard];
}

/** Text of /proc/PID/limits (`fs/proc/base.c: proc_pid_limits`). */
export function limitsText(confinement: Confinement): string {
  const row = (name: string, soft: string, hard: string, unit: string) =>
    `${name.padEnd(25)} ${soft.padEnd(20)} ${hard.padEnd(20)} ${unit.padEnd(10)}\n`;
  const value = (limit: number) => (limit === Infinity ? 'unlimited' : String(limit));
  const lines = Object.entries(RESOURCES).map(([key, [name, unit]]) => {
    const [soft, hard] = limitOf(confinement, key as ResourceName);
    return row(name, value(soft), value(hard), unit);
  });
  return row('Limit', 'Soft Limit', 'Hard Limit', 'Units') + lines.join('');
}
