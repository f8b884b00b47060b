/**
 * The processes that want a CPU, and the time that their work takes. Short work keeps the share of a CPU that it
 * starts with, and costs one timer. Longer work is a *job*, which follows changes in its share and stops while its
 * cgroup has used up its quota (CFS bandwidth control).
 */
import { SECOND_US, type TimerHandle, type Wakeable } from '../../lib/base/index.ts';
import type { Cgroup } from './cgroup.ts';
import { divideCpus } from './cpu-shares.ts';
import type { Kernel } from './kernel.ts';
import { LoadAverage } from './load-average.ts';
import type { Process } from './process.ts';

/** The longest time between two updates of the jobs' shares and CPU counters. */
const TICK_US = 10_000;
/** An update visits every job, so with more processes than this, longer work still counts as short. */
const CROWD = 16;

interface Job {
  /** The fraction of a CPU that it has had since the last update. */
  share: number;
  readonly cause: number;
}

export class RunQueue implements Wakeable {
  private readonly kernel: Kernel;
  private readonly cpus: number;
  readonly answersForItself = true;
  readonly load = new LoadAverage();
  private size = 0;
  /** The cgroups that have runnable processes. */
  private readonly groups: Cgroup[] = [];
  private shares: Map<Cgroup, number> | undefined;
  private sharedAt = 0;
  private readonly jobs = new Map<Process, Job>();
  private updatedAt = 0;
  private timer: TimerHandle | undefined;

  constructor(kernel: Kernel, cpus: number) {
    this.kernel = kernel;
    this.cpus = cpus;
  }

  /** Gives the process its next turn once it has had `costUs` of CPU time. */
  run(process: Process, costUs: number): void {
    const { runtime, scheduler } = this.kernel;
    const { now, cause } = runtime;
    if (process.queuedIn !== process.cgroup) this.enter(process);
    const quotaUs = process.cgroup.quotaLeftUs(now);
    const us = costUs > quotaUs ? Infinity : costUs && costUs / this.shareOf(process.cgroup);
    if (us <= TICK_US * Math.max(1, this.size / CROWD)) {
      process.owedUs = 0;
      process.timer = runtime.setTimer(Math.ceil(us), scheduler, 'turn', process);
      return this.account(process, now, costUs, us);
    }
    process.owedUs = costUs;
    process.timer = undefined;
    this.jobs.set(process, { share: 0, cause });
    if (quotaUs > 0 || !this.timer || process.cgroup.runnable <= CROWD) this.updateIn(0);
  }

  private enter(process: Process): void {
    this.leave(process);
    process.queuedIn = process.cgroup;
    if (process.cgroup.runnable++ === 0) {
      this.groups.push(process.cgroup);
      process.cgroup.meter?.setBusy(this.kernel.runtime.now, true);
    }
    this.size++;
    this.shares = undefined;
  }

  leave(process: Process): void {
    const { groups } = this;
    const group = process.queuedIn;
    if (!group) return;
    process.queuedIn = this.shares = undefined;
    this.size--;
    if (process.owedUs > 0) this.jobs.delete(process);
    if (--group.runnable > 0) return;
    group.meter?.setBusy(this.kernel.runtime.now, false);
    groups[groups.indexOf(group)] = groups.at(-1)!;
    groups.pop();
  }

  private shareOf(group: Cgroup): number {
    if (this.size === 1) return 1;
    if ((this.size <= this.cpus || this.groups.length === 1) && group.cpuMask === undefined)
      return Math.min(1, this.cpus / this.size);
    const { now } = this.kernel.runtime;
    // Shares also expire, because limits can change while the same processes run.
    if (!this.shares?.has(group) || now >= this.sharedAt + TICK_US) {
      const active = this.groups.filter((each) => each.quotaLeftUs(now) > 0);
      const runnable = active.map((each) => [each, each.runnable] as const);
      this.shares = divideCpus(runnable, this.cpus, this.kernel.cgroupVersion);
      this.sharedAt = now;
    }
    return this.shares.get(group)!;
  }

  /** Counts CPU time that took `elapsedUs` from `at`. RLIMIT_CPU signals the process for each second too many. */
  private account(process: Process, at: number, us: number, elapsedUs: number): void {
    process.cpuUs += us;
    process.cgroup.charge(at, us, elapsedUs - us);
    this.load.add(at, elapsedUs);
    const limit = process.confinement.limits.cpu;
    if (!limit) return;
    const second = Math.floor(process.cpuUs / SECOND_US);
    if (second >= limit[0] && process.cpuUs - us < second * SECOND_US)
      this.kernel.signalling.send(process, second >= limit[1] ? 'KILL' : 'XCPU');
  }

  private updateIn(us: number): void {
    const { runtime } = this.kernel;
    runtime.cancelTimer(this.timer);
    this.timer =
      this.jobs.size > 0 ? runtime.setRoutineTimer(Math.ceil(us), this, 'tick') : undefined;
  }

  wake(): void {
    for (const [process, job] of this.jobs) this.advance(process, job);
    this.updatedAt = this.kernel.runtime.now;
    this.shares = undefined;
    this.updateIn(this.assignShares());
  }

  private advance(process: Process, { share, cause }: Job): void {
    const { runtime, scheduler } = this.kernel;
    const elapsedUs = runtime.now - this.updatedAt;
    const before = Math.ceil(process.owedUs);
    process.owedUs = Math.max(0, process.owedUs - share * elapsedUs);
    runtime.cause = cause;
    // A stopped or frozen process takes the rest of its work along to its next turn.
    if (process.owedUs === 0 || process.isHeld || process.queuedIn !== process.cgroup) {
      this.jobs.delete(process);
      process.timer = runtime.setTimer(0, scheduler, 'turn', process);
    }
    if (share > 0)
      this.account(process, this.updatedAt, before - Math.ceil(process.owedUs), elapsedUs);
  }

  /** Returns the time until a job ends, a quota runs out or is renewed, or the next tick. */
  private assignShares(): number {
    const { now } = this.kernel.runtime;
    let us = TICK_US - (now % TICK_US);
    const demands = new Map<Cgroup, number>();
    for (const [{ cgroup, owedUs }, job] of this.jobs) {
      job.share = cgroup.quotaLeftUs(now) > 0 ? this.shareOf(cgroup) : 0;
      us = Math.min(us, owedUs / job.share);
      for (let at: Cgroup | undefined = cgroup; at; at = at.parent)
        if (at.limits.cpuQuotaUs) demands.set(at, (demands.get(at) ?? 0) + job.share);
    }
    for (const [group, cpus] of demands) us = Math.min(us, group.throttle(now, cpus, this.cpus));
    return us;
  }
}
