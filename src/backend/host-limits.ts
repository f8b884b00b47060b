/**
 * Kernel limits of the host that matter only when a whole class of students runs clusters: the values that
 * the clusters need, and the command that raises each limit.
 */
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';

export interface HostLimits {
  /**
   * The maximum number of kernel keyring keys per user. Each container uses one key, and each cluster runs as
   * its own user.
   */
  readonly keys: number;
  /** The inotify limit, which applies to root and everything that root starts. */
  readonly watchers: number;
  /**
   * The conntrack limit. Each node may have this many connections, and all nodes share one table of that
   * size.
   */
  readonly connections: number;
  /** The maximum number of loop devices. Each node's disk uses one. */
  readonly loopDevices: number;
  readonly processes: number;
  readonly threads: number;
  readonly memoryBytes: number;
  readonly cores: number;
}

export interface ClassPlan {
  readonly clusters: number;
  /** Nodes per cluster, if the student adds none. */
  readonly machines: number;
  /** Whether a driver runs the nodes on Docker hosts, whose cores this check can't count. */
  readonly isRemote?: boolean;
}

/** Number of nodes in a typical lab. */
export const LAB_MACHINES = 3;
const KEYS = 200;
const LOOP_DEFAULT = 8;
/** inotify instances per node: enough for its engine, its shells and a dozen containers. */
const WATCHERS_EACH = 8;
const THREADS_EACH = 150;
/** Connections per node: enough for gossip, Raft, and two minutes of calling a service in a loop. */
const CONNECTIONS_EACH = 500;
const MEMORY_EACH = 100 * 2 ** 20;
/** Measured with `npm run real:load` (docs/operate/real-options.md). */
const STUDENTS_PER_CORE = 5;
/** The inotify instances and threads allowed for the host's own processes, on top of what the nodes need. */
const WATCHERS_OWN = 64;
const THREADS_OWN = 2000;

/** The clusters that a host is planned for: those of its students, and the teacher's. */
export const clustersFor = (cores: number): number => cores * STUDENTS_PER_CORE + 1;

export function hostLimits(): HostLimits {
  const read = (name: string) => {
    const text = existsSync(`/proc/sys/${name}`)
      ? readFileSync(`/proc/sys/${name}`, 'utf8')
      : 'max';
    return text.trim() === 'max' ? Infinity : Number(text);
  };
  return {
    keys: read('kernel/keys/maxkeys'),
    watchers: read('fs/inotify/max_user_instances'),
    connections: read('net/netfilter/nf_conntrack_max'),
    loopDevices: loopDevices(),
    processes: read('kernel/pid_max'),
    threads: read('kernel/threads-max'),
    memoryBytes: totalmem(),
    cores: availableParallelism(),
  };
}

/**
 * Returns the maximum number of loop devices. The `max_loop` module parameter is a limit only if it was set
 * explicitly; its default of 8 is not.
 */
function loopDevices(): number {
  const setting = '/sys/module/loop/parameters/max_loop';
  const most = existsSync(setting) ? Number(readFileSync(setting, 'utf8')) : 0;
  return most === 0 || most === LOOP_DEFAULT ? Infinity : most;
}

/** The kernel settings that are too low for a class of the given size. */
export function settingsFor(limits: HostLimits, { clusters, machines }: ClassPlan) {
  const all = clusters * machines;
  // The PID limit must cover threads, because each thread uses a PID.
  const threads = THREADS_OWN + all * THREADS_EACH;
  const wanted = [
    ['kernel keys per cluster', 'kernel.keys.maxkeys', limits.keys, KEYS],
    [
      'inotify instances',
      'fs.inotify.max_user_instances',
      limits.watchers,
      WATCHERS_OWN + all * WATCHERS_EACH,
    ],
    [
      'tracked connections',
      'net.netfilter.nf_conntrack_max',
      limits.connections,
      all * CONNECTIONS_EACH,
    ],
    ['Processes', 'kernel.pid_max', limits.processes, threads],
    ['Threads', 'kernel.threads-max', limits.threads, threads],
  ] as const;
  return wanted.flatMap(([what, setting, is, least]) =>
    is < least ? [{ what, setting, is, least }] : [],
  );
}

/** One sentence for each limit that a class of the given size would hit. */
export function adviceOn(limits: HostLimits, plan: ClassPlan): string[] {
  const { clusters, machines } = plan;
  const short = (what: string, is: number, least: number, remedy: string) =>
    `The limit on ${what} is ${is}, but ${clusters} clusters may need ${least}. To raise it: ${remedy}`;
  const advice = settingsFor(limits, plan).map(({ what, setting, is, least }) =>
    short(what, is, least, `sysctl -w ${setting}=${least}`),
  );
  const disks = clusters * machines;
  if (limits.loopDevices < disks)
    advice.push(
      short('loop devices', limits.loopDevices, disks, 'boot the kernel with loop.max_loop=0'),
    );
  const fit = Math.floor(limits.memoryBytes / MEMORY_EACH / machines);
  if (fit < clusters)
    advice.push(
      `This host has enough memory for about ${fit} clusters of ${machines} nodes. Use --sessions ${fit}`,
    );
  // One cluster is the teacher's.
  const cores = Math.ceil((clusters - 1) / STUDENTS_PER_CORE);
  if (!plan.isRemote && limits.cores < cores)
    advice.push(
      `${clusters} clusters need about ${cores} CPU cores, but this host has ${limits.cores}. ` +
        'Some students will have to wait for a cluster. ' +
        `Add cores, teach with the simulator, or use --sessions ${limits.cores * STUDENTS_PER_CORE}`,
    );
  return advice;
}
