/** System calls that wait for time or for readiness, and the clocks. */
import { checkMemory } from './oom.ts';
import type { Cgroup } from './cgroup.ts';
import { RegularFile } from './files/regular-file.ts';
import type { Kernel } from './kernel.ts';
import type { Process } from './process.ts';
import { SysError, type PollEntry, type Syscall } from './syscalls.ts';
import { BLOCKED, deadlineAfter } from './waiting.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

export function clock(kernel: Kernel, process: Process): unknown {
  const unixUs = kernel.wallClock.now();
  const monotonicUs = kernel.runtime.now - kernel.bootedAt;
  return { unixUs, monotonicUs, cpuUs: process.cpuUs };
}

export function sleep(kernel: Kernel, process: Process, call: Call<'sleep'>): unknown {
  if (!(call.us >= 0)) throw new SysError('EINVAL');
  const deadline = deadlineAfter(process, call.us);
  if (kernel.runtime.now >= deadline) return undefined;
  kernel.scheduler.setDeadline(process, deadline);
  return BLOCKED;
}

export function awaitchange(kernel: Kernel, process: Process, call: Call<'awaitchange'>): unknown {
  const files = call.fds
    .map((fd) => process.descriptors.get(fd).file)
    .filter((file) => file instanceof RegularFile);
  const deadline = deadlineAfter(process, call.us);
  if (kernel.runtime.now >= deadline || files.some((file) => file.hasChanged)) return undefined;
  kernel.scheduler.setDeadline(process, deadline);
  for (const file of files) {
    const queue = file.watch();
    if (queue) process.waitOn(queue);
  }
  return BLOCKED;
}

export function alarm(
  { runtime, scheduler }: Kernel,
  process: Process,
  call: Call<'alarm'>,
): number {
  const left = process.alarm ? Math.max(0, process.alarm.at - runtime.now) : 0;
  runtime.cancelTimer(process.alarm?.timer);
  process.alarm = undefined;
  if (call.us > 0)
    process.alarm = {
      at: runtime.now + call.us,
      timer: runtime.setTimer(call.us, scheduler, 'alarm', process),
    };
  return left;
}

export function work(kernel: Kernel, process: Process, call: Call<'work'>): boolean {
  process.memoryBytes = call.memoryBytes;
  let isOverLimit = false;
  for (let group: Cgroup | undefined = process.cgroup; group; group = group.parent) {
    const limit = group.limits.memoryBytes;
    if (limit === undefined || limit <= 0 || group.memoryBytes <= limit) continue;
    isOverLimit = true;
  }
  const hasGrown = call.hostBytes > process.hostBytes;
  process.hostBytes = call.hostBytes;
  if ((hasGrown || isOverLimit) && !process.oomKilled) checkMemory(kernel, process);
  process.interrupt = undefined;
  return process.caught.length > 0;
}

export function random(kernel: Kernel, _process: Process, call: Call<'random'>): Uint8Array {
  return kernel.runtime.random('getrandom').bytes(call.bytes);
}

export function poll(kernel: Kernel, process: Process, call: Call<'poll'>): unknown {
  const ready: PollEntry[] = [];
  for (const { fd, read, write } of call.entries) {
    const file = process.descriptors.find(fd)?.file;
    // A closed descriptor is ready immediately, as with POLLNVAL; the next call on it fails with EBADF.
    const state = file ? file.readiness() : { read: true, write: true };
    const canRead = read === true && state.read;
    const canWrite = write === true && state.write;
    if (!canRead && !canWrite) continue;
    ready.push({ fd, ...(canRead ? { read: true } : {}), ...(canWrite ? { write: true } : {}) });
  }
  if (ready.length > 0) return ready;
  if (call.timeoutUs !== undefined && call.timeoutUs >= 0) {
    const deadline = deadlineAfter(process, call.timeoutUs);
    if (kernel.runtime.now >= deadline) return ready;
    kernel.scheduler.setDeadline(process, deadline);
  }
  for (const { fd } of call.entries) process.waitOn(process.descriptors.get(fd).file.waitQueue);
  return BLOCKED;
}
