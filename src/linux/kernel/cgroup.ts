/**
 * Cgroups as a single tree (cgroup v1 shows it once per controller): membership; memory, CPU and process
 * limits; freezing; and the counters behind `docker stats`.
 */
import type { TreeNode } from './proc/generated-tree';
import type { Process } from './process';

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

export class Cgroup {
  readonly children = new Map<string, Cgroup>();
  /** Live processes directly in this cgroup. */
  readonly members = new Set<Process>();
  limits: CgroupLimits = {};
  frozen = false;
  /** Total CPU time of all processes that ever ran in this cgroup or its descendants. */
  cpuUs = 0;
  oomKills = 0;
  refusedForks = 0;
  readonly peaks = { memoryBytes: 0, pids: 0 };
  /** The ID of the container that this cgroup was created for. */
  container: string | undefined;
  /** Whether that container is a RUN step of BuildKit. */
  isBuildStep = false;
  /** Its directory and files in cgroup v2, once they have been looked up. */
  inodes: Map<string, TreeNode<Cgroup>> | undefined;
  /**
   * The periods in which it ran under a CPU quota, those in which it used the quota up, and
   * its time spent waiting.
   */
  readonly throttling = { periods: 0, throttled: 0, waitedUs: 0 };
  private periodStart = 0;
  private usedInPeriodUs = 0;

  constructor(
    readonly name: string,
    readonly parent: Cgroup | undefined,
  ) {}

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

  get processCount(): number {
    let count = this.members.size;
    for (const child of this.children.values()) count += child.processCount;
    return count;
  }

  get memoryBytes(): number {
    let bytes = 0;
    for (const member of this.members) bytes += member.memoryBytes;
    for (const child of this.children.values()) bytes += child.memoryBytes;
    return bytes;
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

  /**
   * Charges `costUs` of CPU time at `at` and returns the earliest completion time. That is later than `at +
   * costUs` if a quota is exhausted, which throttles the work until the next period.
   */
  charge(at: number, costUs: number): number {
    this.cpuUs += costUs;
    const end = this.throttle(at, costUs);
    return this.parent ? Math.max(end, this.parent.charge(at, costUs)) : end;
  }

  private throttle(at: number, costUs: number): number {
    const { cpuQuotaUs: quota, cpuPeriodUs: period = CPU_PERIOD_US } = this.limits;
    if (quota === undefined || quota <= 0) return at + costUs;
    if (at >= this.periodStart + period) {
      const start = at - (at % period);
      // The cgroup's processes share one quota, so CPU time used beyond it carries over to later periods.
      // Subtract one quota for each period that has elapsed.
      const paidUs = ((start - this.periodStart) / period) * quota;
      const usedUs = this.usedInPeriodUs;
      this.usedInPeriodUs = Math.max(0, usedUs - Math.ceil(paidUs));
      const periods = Math.ceil(Math.min(paidUs, usedUs) / quota);
      const throttled = Math.floor(Math.min(paidUs, usedUs) / quota);
      this.throttling.periods += periods;
      this.throttling.throttled += throttled;
      this.throttling.waitedUs += throttled * Math.max(0, period - quota);
      this.periodStart = start;
    }
    this.usedInPeriodUs += costUs;
    if (this.usedInPeriodUs <= quota) return at + costUs;
    const over = this.usedInPeriodUs - quota;
    const periods = Math.ceil(over / quota);
    return this.periodStart + periods * period + (over - (periods - 1) * quota);
  }
}

export function isWithin(cgroup: Cgroup, above: Cgroup): boolean {
  for (let at: Cgroup | undefined = cgroup; at; at = at.parent) if (at === above) return true;
  return false;
}
