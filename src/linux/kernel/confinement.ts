/**
 * What a process and its children are held to besides control groups and namespaces: resource limits
 * (`kernel/sys.c: prlimit`), seccomp, no_new_privs, and its place in the queue of the OOM killer.
 */
import type { Errno, Syscall } from './syscalls';

/** Name as `ulimit` and Docker have it. */
export type ResourceName = keyof typeof RESOURCES;

/** Soft and hard; Infinity is "unlimited". */
export type ResourceLimit = readonly [number, number];

/** The error that a call gets, or the end of who makes it. */
export type Refusals = Readonly<Partial<Record<Syscall['call'], Errno | 'KILL'>>>;

export interface Confinement {
  /** What differs from the machine's own limits. */
  readonly limits: Readonly<Partial<Record<ResourceName, ResourceLimit>>>;
  readonly noNewPrivileges: boolean;
  /** A seccomp filter is installed. */
  readonly filtered: boolean;
  /** What it refuses besides. */
  readonly refused?: Refusals;
  readonly oomScoreAdjust: number;
}

export const UNCONFINED: Confinement = Object.freeze({
  limits: Object.freeze({}),
  noNewPrivileges: false,
  filtered: false,
  oomScoreAdjust: 0,
});

/** In the order of /proc/PID/limits: its name there, unit, and what who logs in has. */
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
