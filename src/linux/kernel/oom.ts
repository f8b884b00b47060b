/** The OOM killer, for the limits of cgroups, of the node and of the simulator itself. */
import type { OverLimit } from '../../lib/base/index.ts';
import { isWithin, type Cgroup } from './cgroup.ts';
import { witness } from './evidence.ts';
import type { Kernel } from './kernel.ts';
import type { Process } from './process.ts';

/**
 * Limit on the real memory that all programs on a node may use for their data, so that it fits in a browser tab.
 */
const HOST_BYTES_MAX = 512 * 2 ** 20;
/** Ratio of virtual size to resident size, roughly as in small C programs. */
export const VIRTUAL_FACTOR = 4;

/**
 * Called after a process's memory use grows. Runs the OOM killer if a cgroup, the node or the simulator is out
 * of memory, and returns its victim.
 */
export function checkMemory(kernel: Kernel, process: Process): Process | undefined {
  for (let at: Cgroup | undefined = process.cgroup; at; at = at.parent) {
    const limit = at.limits.memoryBytes ?? (at.parent ? undefined : kernel.memoryBytes);
    if (limit === undefined || limit <= 0 || at.memoryBytes <= limit) continue;
    // Kill the process that has the highest score, like Linux's `oom_badness` (mm/oom_kill.c).
    const victim = biggestIn(
      kernel,
      at,
      (each) => each.memoryBytes + (each.confinement.oomScoreAdjust * limit) / 1000,
    );
    if (victim) oomKill(kernel, victim, at.parent !== undefined);
    return victim;
  }
  let hostBytes = 0;
  for (const each of kernel.namespaces.pid.processes.values())
    if (each.isAlive) hostBytes += each.hostBytes;
  if (hostBytes <= HOST_BYTES_MAX) return undefined;
  const victim = biggestIn(kernel, kernel.rootCgroup, (each) => each.hostBytes)!;
  const limit = 'not simulated: more than 512 MiB of program data on one node';
  reportLimit(kernel, victim, limit);
  oomKill(kernel, victim);
  return victim;
}

/** Terminates a process that tried to allocate a value larger than the simulator can hold. */
export function refuseAllocation(
  kernel: Kernel,
  process: Process,
  { bytes, message }: OverLimit,
): void {
  for (let at: Cgroup | undefined = process.cgroup; at; at = at.parent) {
    const limit = at.limits.memoryBytes ?? 0;
    if (limit <= 0 || at.memoryBytes + bytes <= limit) continue;
    countOomKill(process, true);
    return kernel.lifecycle.exit(process, { termSignal: 'KILL' });
  }
  reportLimit(kernel, process, message);
  kernel.lifecycle.exit(process, { exitCode: 125 });
}

/** Prints and records a limit of the simulator that a process has reached. */
function reportLimit(kernel: Kernel, process: Process, message: string): void {
  const text = `${process.comm}: ${message}`;
  kernel.witness(process, { kind: 'not-simulated', text });
  kernel.complain(process, `${text}\n`);
}

function biggestIn(
  kernel: Kernel,
  cgroup: Cgroup,
  size: (process: Process) => number,
): Process | undefined {
  let biggest: Process | undefined;
  for (const process of kernel.namespaces.pid.processes.values()) {
    if (!process.isAlive || !isWithin(process.cgroup, cgroup)) continue;
    if (!biggest || size(process) > size(biggest)) biggest = process;
  }
  return biggest;
}

function oomKill(kernel: Kernel, victim: Process, isLimited = false): void {
  countOomKill(victim, isLimited);
  victim.heldBytes = 0;
  victim.hostBytes = 0;
  kernel.signalling.send(victim, 'KILL');
}

/** OOM-kills all members of a cgroup, largest first. */
export function killForMemory(kernel: Kernel, cgroup: Cgroup): void {
  cgroup.oomKills++;
  cgroup.oomListener?.noteOomKill();
  const members = [...cgroup.members].sort((a, b) => b.memoryBytes - a.memoryBytes);
  for (const process of members) {
    process.oomKilled = true;
    logKill(process, true);
    kernel.signalling.send(process, 'KILL');
  }
}

/**
 * Counts an OOM kill in the victim's cgroup and its ancestors (except the root), because the daemon reads the
 * count from the container's cgroup.
 */
function countOomKill(victim: Process, isLimited: boolean): void {
  victim.oomKilled = true;
  witness(victim, { kind: 'oom-killed' });
  logKill(victim, isLimited);
  for (let at: Cgroup | undefined = victim.cgroup; at?.parent; at = at.parent) {
    at.oomKills++;
    at.oomListener?.noteOomKill();
  }
}

/** Logs the last line of Linux's OOM report. `isLimited` is true if a cgroup's limit caused the kill. */
function logKill(victim: Process, isLimited: boolean): void {
  const { kernel, globalPid, comm, memoryBytes, credentials, confinement } = victim;
  const kilobytes = Math.round(memoryBytes / 1024);
  // All of a simulated process's memory is anonymous, and a page table of 4 kB maps 2 MiB.
  const tables = 4 * (8 + Math.ceil(kilobytes / 2048));
  kernel.log.write(
    3,
    `${isLimited ? 'Memory cgroup out' : 'Out'} of memory: Killed process ${globalPid} (${comm}) ` +
      `total-vm:${kilobytes * VIRTUAL_FACTOR}kB, anon-rss:${kilobytes}kB, file-rss:0kB, shmem-rss:0kB, ` +
      `UID:${credentials.uid} pgtables:${tables}kB oom_score_adj:${confinement.oomScoreAdjust}`,
  );
}
