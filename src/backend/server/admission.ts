/**
 * The admission policy, which decides whether one more cluster may start. Overloaded engines miss heartbeats, so
 * it is better for one student to wait than for everyone's lab to fail.
 */
import { clustersFor } from '../host-limits.ts';
import { PRESSURE_LIMIT, type Cpu } from './cpu-pressure.ts';

/**
 * A running cluster's demand for CPU time. Only that of a `working` cluster shows in the measured pressure. A
 * `quiet` one has its page open and can get busy at any moment, and an `unattended` one has no page.
 */
export type Activity = 'starting' | 'quiet' | 'working' | 'unattended';

/** The reason that the next cluster has to wait. */
export type Hold = 'sessions' | 'cpu' | 'starts';

export interface Demand {
  readonly clusters: readonly Activity[];
  /** The value of `--sessions`. */
  readonly limit: number;
  /** Undefined if the nodes run on other hosts. */
  readonly cpu: Cpu | undefined;
}

/** These clusters start at any pressure, so that other programs on the host can't lock a class out. */
const GUARANTEED_PER_CORE = 4;
/** This many unattended clusters use as much CPU time as one student. */
const UNATTENDED_PER_STUDENT = 5;
const REMOTE_STARTS = 4;
/** The backend has one thread, so more cores don't allow more starts than this. */
const MAX_STARTS = 8;

export function startsAtOnce(cpu: Cpu | undefined): number {
  return cpu ? Math.min(cpu.cores, MAX_STARTS) : REMOTE_STARTS;
}

export function holdOf({ clusters, limit, cpu }: Demand): Hold | undefined {
  if (clusters.length >= limit) return 'sessions';
  if (cpu && !hasRoom(clusters, cpu)) return 'cpu';
  return count(clusters, 'starting') >= startsAtOnce(cpu) ? 'starts' : undefined;
}

function hasRoom(clusters: readonly Activity[], { cores, pressure }: Cpu): boolean {
  const unattended = count(clusters, 'unattended');
  const students = clusters.length - unattended + unattended / UNATTENDED_PER_STUDENT;
  if (students < cores * GUARANTEED_PER_CORE) return true;
  if (pressure >= PRESSURE_LIMIT) return false;
  const planned = clustersFor(cores);
  if (students < planned) return true;
  // Beyond the planned size, the headroom must cover the new cluster and all others that have yet to get busy.
  const unmeasured = 1 + count(clusters, 'starting') + count(clusters, 'quiet');
  return unmeasured / planned <= 1 - pressure / PRESSURE_LIMIT;
}

function count(clusters: readonly Activity[], activity: Activity): number {
  return clusters.filter((each) => each === activity).length;
}
