/**
 * Cgroups as a single tree (cgroup v1 shows it once per controller): membership; memory, CPU and process
 * limits; freezing; and the counters behind `docker stats`.
 */
import { logarithm, memoized, power } from '../../lib/base/index.ts';
import type { LoadMeter } from './load-meter.ts';
import type { TreeNode } from './proc/generated-tree.ts';
import type { Process } from './process.ts';

export interface CgroupLimits {
  readonly memoryBytes?: number | undefined;
  readonly swapBytes?: number | undefined;
  /** Soft limit, below which no memory is reclaimed. */
  readonly memoryReservationBytes?: number | undefined;
  /** CPU time per period, in microseconds. */
  readonly cpuQuotaUs?: number | undefined;
  /** The period that the CPU quota applies to; defaults to `CPU_PERIOD_US`. */
  readonly cpuPeriodUs?: number;
  readonly cpuShares?: number;
  /** The CPUs that the cgroup may use, such as "0-1,3". */
  readonly cpuSet?: string;
  readonly pids?: number | undefined;
  readonly blockWeight?: number;
}

/** Docker's default cpu.cfs_period_us. */
export const CPU_PERIOD_US = 100_000;
/** The default cpu.shares of cgroup v1, and cpu.weight of cgroup v2. */
export const DEFAULT_SHARES = 1024;
export const DEFAULT_WEIGHT = 100;

/** runc maps shares to a weight along a curve through their minimums, defaults and maximums. */
const weightOf = memoized(64, (shares: number) => {
  const bits = logarithm(shares) / logarithm(2);
  return Math.ceil(power(10, (bits * bits + 125 * bits) / 612 - 7 / 34) - 1e-6);
});

const maskOf = memoized(64, (list: string) =>
  list.split(',').reduce((mask, range) => {
    const [first = 0n, last = first] = range.split('-').map(BigInt);
    return mask | ((2n << last) - (1n << first));
  }, 0n),
);

export const countCpus = (mask: bigint): number => mask.toString(2).replaceAll('0', '').length;

export class Cgroup {
  readonly name: string;
  readonly parent: Cgroup | undefined;
  readonly children = new Map<string, Cgroup>();
  /** Live processes directly in this cgroup. */
  readonly members = new Set<Process>();
  /** The number of its own processes that have exited, but aren't reaped yet. */
  zombies = 0;
  /** The memory of the files that its own processes wrote to a tmpfs. */
  tmpfsBytes = 0;
  limits: CgroupLimits = {};
  frozen = false;
  /** Total CPU time of all processes that ever ran in this cgroup or its descendants. */
  cpuUs = 0;
  /** Total time that those processes waited because others had the CPUs. */
  stalledUs = 0;
  /** The number of its own members in the run queue. */
  runnable = 0;
  oomKills = 0;
  oomListener: { noteOomKill(): void } | undefined;
  refusedForks = 0;
  readonly peaks = { memoryBytes: 0, pids: 0 };
  /** The ID of the container that this cgroup was created for. */
  container: string | undefined;
  /** Set on a container's own cgroup. */
  meter: LoadMeter | undefined;
  /** Whether that container is a RUN step of BuildKit. */
  isBuildStep = false;
  /** Its directory and files in cgroup v2, once they have been looked up. */
  inodes: Map<string, TreeNode<Cgroup>> | undefined;
  /**
   * The periods in which it ran under a CPU quota, those in which it used the quota up, and
   * its time spent waiting, summed over the CPUs.
   */
  readonly throttling = { periods: 0, throttled: 0, waitedUs: 0 };
  private isThrottled = false;
  private periodStart = 0;
  private usedInPeriodUs = 0;

  constructor(name: string, parent: Cgroup | undefined) {
    this.name = name;
    this.parent = parent;
  }

  /** The cgroup's path in the hierarchy, such as "/" or "/docker/4f...". */
  get path(): string {
    if (!this.parent) return '/';
    const above = this.parent.path;
    return above === '/' ? `/${this.name}` : `${above}/${this.name}`;
  }

  child(name: string): Cgroup {
    let child = this.children.get(name);
    if (!child) {
      child = new Cgroup(name, this);
      this.children.set(name, child);
    }
    return child;
  }

  descendant(names: readonly string[]): Cgroup {
    return names.reduce<Cgroup>((at, name) => at.child(name), this);
  }

  /** Removes the cgroup from the tree. Its members remain until they exit. */
  remove(): void {
    this.parent?.children.delete(this.name);
  }

  /** Whether this cgroup or an ancestor is frozen. */
  get isFrozen(): boolean {
    return this.frozen || (this.parent?.isFrozen ?? false);
  }

  /** Zombies count, because they keep their PIDs. */
  get processCount(): number {
    let count = this.members.size + this.zombies;
    for (const child of this.children.values()) count += child.processCount;
    return count;
  }

  get memoryBytes(): number {
    let bytes = this.tmpfsBytes;
    for (const member of this.members) bytes += member.memoryBytes;
    for (const child of this.children.values()) bytes += child.memoryBytes;
    return bytes;
  }

  /** The part of `memoryBytes` that is in tmpfs files. */
  get sharedBytes(): number {
    let bytes = this.tmpfsBytes;
    for (const child of this.children.values()) bytes += child.sharedBytes;
    return bytes;
  }

  private get runnableWithin(): number {
    let count = this.runnable;
    for (const child of this.children.values()) count += child.runnableWithin;
    return count;
  }

  /** The CPUs that the cgroup may use, such as "0-1". */
  cpuList(cpus: number): string {
    return this.limits.cpuSet ?? this.parent?.cpuList(cpus) ?? (cpus === 1 ? '0' : `0-${cpus - 1}`);
  }

  /** Called before a member exits. */
  notePeaks(): void {
    const { peaks, limits } = this;
    const bytes = Math.min(this.memoryBytes, limits.memoryBytes ?? Infinity);
    peaks.memoryBytes = Math.max(peaks.memoryBytes, bytes);
    peaks.pids = Math.max(peaks.pids, this.processCount);
  }

  /** True if one more process would exceed the limit of this cgroup or an ancestor. */
  refusesProcess(): boolean {
    const { pids } = this.limits;
    if (pids !== undefined && this.processCount >= pids) {
      this.refusedForks++;
      return true;
    }
    return this.parent?.refusesProcess() ?? false;
  }

  /** The CPUs of its cpuset as bits, if it has one. */
  get cpuMask(): bigint | undefined {
    const { cpuSet } = this.limits;
    return cpuSet === undefined ? this.parent?.cpuMask : maskOf(cpuSet);
  }

  get cpuShares(): number {
    return Math.min(Math.max(this.limits.cpuShares ?? DEFAULT_SHARES, 2), 262_144);
  }

  get cpuWeight(): number {
    return weightOf(this.cpuShares);
  }

  /** Counts CPU time that was used from `at` on, and the time that the process waited for a CPU meanwhile. */
  charge(at: number, us: number, stalledUs: number): void {
    this.cpuUs += us;
    this.stalledUs += stalledUs;
    this.meter?.addCpu(at, us, stalledUs);
    if (this.limits.cpuQuotaUs && at >= this.periodStart) this.usedInPeriodUs += us;
    this.parent?.charge(at, us, stalledUs);
  }

  /** The CPU time that its own quota and those of its ancestors still allow in their current periods. */
  quotaLeftUs(now: number): number {
    const above = this.parent?.quotaLeftUs(now) ?? Infinity;
    const { cpuQuotaUs: quota, cpuPeriodUs: period = CPU_PERIOD_US } = this.limits;
    if (!quota) return above;
    if (now >= this.periodStart + period) {
      this.periodStart = now - (now % period);
      // Time used beyond the quota carries over.
      this.usedInPeriodUs = Math.max(0, this.usedInPeriodUs - quota);
      this.isThrottled = false;
      this.throttling.periods++;
    }
    return Math.min(above, Math.max(0, quota - this.usedInPeriodUs));
  }

  /**
   * Throttles the cgroup if it has used up its quota. Returns the time until that changes, if its processes use
   * `cpus` of the node's CPUs.
   */
  throttle(now: number, cpus: number, nodeCpus: number): number {
    const { cpuQuotaUs = Infinity, cpuPeriodUs = CPU_PERIOD_US } = this.limits;
    const restUs = this.periodStart + cpuPeriodUs - now;
    const leftUs = cpuQuotaUs - this.usedInPeriodUs;
    if (leftUs > 0) return Math.min(restUs, leftUs / cpus);
    if (!this.isThrottled) {
      this.throttling.throttled++;
      const { cpuMask } = this;
      const allowed = cpuMask === undefined ? nodeCpus : countCpus(cpuMask);
      this.throttling.waitedUs += restUs * Math.min(allowed, this.runnableWithin);
    }
    this.isThrottled = true;
    return restUs;
  }
}

export function isWithin(cgroup: Cgroup, above: Cgroup): boolean {
  for (let at: Cgroup | undefined = cgroup; at; at = at.parent) if (at === above) return true;
  return false;
}
