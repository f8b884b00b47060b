/** System calls on processes: PIDs, groups, waiting, signals (`kernel/sys.c`, `exit.c`, `signal.c`). */
import { NOTICES } from '../../api/index.ts';
import { checkMemory } from './oom.ts';
import { requireCapability, withIdentity } from './capabilities.ts';
import { type ResourceLimit, isEnforced, limitOf } from './confinement.ts';
import { Description } from './descriptors.ts';
import type { Kernel } from './kernel.ts';
import type { PendingCall } from './network-calls.ts';
import { PendingFile } from './pending-file.ts'; // deferred
import { type Process, ProcessGroup, Session } from './process.ts';
import { requestOf, takeRequest } from './strands.ts';
import { SysError, type Identity, type Syscall, type WaitStatus } from './syscalls.ts';
import { UNAME } from './uname.ts';
import { WaitQueue } from './wait-queue.ts';
import { BLOCKED } from './waiting.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

export function getpid(_kernel: Kernel, process: Process): number {
  return process.pid.in(process.pid.namespace);
}

/** Accounts for pages that a program has allocated and written to (`mm/mmap.c`, `mm/oom_kill.c`). */
export function memory(kernel: Kernel, process: Process, call: Call<'memory'>): void {
  process.heldBytes = Math.max(0, call.bytes);
  process.hostBytes = call.hostBytes;
  checkMemory(kernel, process);
}

export function settitle(_kernel: Kernel, process: Process, call: Call<'settitle'>): void {
  process.argv = [call.title];
}

export function getppid(_kernel: Kernel, process: Process): number {
  return process.parent?.pid.in(process.pid.namespace) ?? 0;
}

/** getuid, getgid and getgroups. */
export function getuid(_kernel: Kernel, process: Process): Identity {
  const { uid, realUid, gid, groups = [] } = process.credentials;
  return { uid, gid, groups, ...(realUid === undefined ? {} : { realUid }) };
}

/** setgroups, setgid and setuid in one call, as used to drop root privileges. */
export function setuid(_kernel: Kernel, process: Process, call: Call<'setuid'>): void {
  process.credentials = withIdentity(process.credentials, call.identity);
}

/** The ceiling on any process's open file limit (Linux's `fs.nr_open`). */
const FILES_MAX = 1_048_576;

export function prlimit(kernel: Kernel, process: Process, call: Call<'prlimit'>): ResourceLimit {
  const { confinement } = process;
  const { resource, limit } = call;
  const before = limitOf(confinement, resource);
  if (!limit) return before;
  const [soft, hard] = limit;
  if (soft > hard) throw new SysError('EINVAL');
  if (resource === 'nofile' && hard > FILES_MAX) throw new SysError('EPERM');
  if (hard > before[1]) requireCapability(process.credentials, 'SYS_RESOURCE');
  // No core dumps are written, which meets any limit on their size.
  if (soft < before[0] && resource !== 'core' && !isEnforced(resource))
    kernel.runtime.notice(`ulimit ${resource}`, NOTICES.ulimit);
  const limits = { ...confinement.limits, [resource]: Object.freeze([soft, hard]) };
  process.confinement = Object.freeze({ ...confinement, limits: Object.freeze(limits) });
  return before;
}

export function getpgid(kernel: Kernel, process: Process, call: Call<'getpgid'>): number {
  const target = kernel.visibleProcess(process, call.pid);
  return target.group.id.in(process.pid.namespace);
}

export function setpgid(kernel: Kernel, process: Process, call: Call<'setpgid'>): void {
  const target = kernel.visibleProcess(process, call.pid);
  if (target !== process && target.parent !== process) throw new SysError('ESRCH');
  if (!target.isAlive) throw new SysError('ESRCH');
  if (target.session !== process.session || target.session.id === target.pid)
    throw new SysError('EPERM');
  const own = target.pid.in(process.pid.namespace);
  const pgid = call.pgid === 0 ? own : call.pgid;
  if (pgid < 0) throw new SysError('EINVAL');
  if (target.group.id.in(process.pid.namespace) === pgid) return;
  const group =
    pgid === own
      ? new ProcessGroup(target.pid, target.session)
      : kernel.lifecycle.findGroup(process, pgid);
  moveTo(target, group);
}

function moveTo(process: Process, group: ProcessGroup): void {
  const { group: before } = process;
  before.members.delete(process);
  if (before.members.size === 0) before.session.groups.delete(before);
  group.members.add(process);
  group.session.groups.add(group);
  process.group = group;
}

export function setsid(_kernel: Kernel, process: Process): number {
  if (process.group.id === process.pid) throw new SysError('EPERM');
  moveTo(process, new ProcessGroup(process.pid, new Session(process.pid)));
  return process.pid.in(process.pid.namespace);
}

export function spawn(kernel: Kernel, process: Process, call: Call<'spawn'>): number {
  const served = requestOf(process);
  const child = kernel.lifecycle.spawn(process, call.options);
  if (served) takeRequest(child, served, 0);
  return child.pid.in(process.pid.namespace);
}

export function exec(kernel: Kernel, process: Process, call: Call<'exec'>): void {
  kernel.lifecycle.exec(process, call.path, call.argv, call.env);
}

/** The exit of a child that `waitpid` could wait for. */
class ChildExit implements PendingCall<true> {
  private readonly parent: Process;
  private readonly pid: number;
  readonly waitQueue: WaitQueue;

  constructor(parent: Process, pid: number, waitQueue: WaitQueue) {
    this.parent = parent;
    this.pid = pid;
    this.waitQueue = waitQueue;
  }

  result(): true | undefined {
    const children = [...this.parent.children].filter((child) =>
      isAwaited(this.parent, child, this.pid),
    );
    return children.length === 0 || children.some(({ phase }) => phase === 'zombie') || undefined;
  }

  cancel(): void {}
}

export function watchchild(kernel: Kernel, process: Process, call: Call<'watchchild'>): number {
  const exit = new ChildExit(process, call.pid, (process.childWatchers ??= new WaitQueue()));
  const file = new PendingFile(call, exit, kernel.nextInode());
  return process.descriptors.add(new Description(file, true, false));
}

export function waitpid(kernel: Kernel, process: Process, call: Call<'waitpid'>): unknown {
  const children = [...process.children].filter((child) => isAwaited(process, child, call.pid));
  if (children.length === 0) throw new SysError('ECHILD');
  const namespace = process.pid.namespace;
  for (const child of children) {
    if (child.phase !== 'zombie') continue;
    const status: WaitStatus = { pid: child.pid.in(namespace), ...child.exitStatus };
    process.lead = child.lead;
    kernel.lifecycle.reap(child);
    if (process.interrupt === 'CHLD') process.interrupt = undefined;
    return status;
  }
  for (const child of children) {
    const { report } = child;
    if (!report || !call.untraced) continue;
    child.report = undefined;
    return { ...report, pid: child.pid.in(namespace) };
  }
  return call.nohang ? undefined : BLOCKED;
}

/** Matches waitpid's pid: -1 is any child, 0 the caller's group, below -1 that group, otherwise one process. */
function isAwaited(process: Process, child: Process, pid: number): boolean {
  const namespace = process.pid.namespace;
  if (pid === -1) return true;
  if (pid === 0) return child.group === process.group;
  if (pid < -1) return child.group.id.in(namespace) === -pid;
  return child.pid.in(namespace) === pid;
}

export function kill(kernel: Kernel, process: Process, call: Call<'kill'>): void {
  kernel.signalling.kill(process, call.pid, call.signal);
}

export function sigaction(_kernel: Kernel, process: Process, call: Call<'sigaction'>): string {
  const { signal, action } = call;
  if (signal === 'KILL' || signal === 'STOP') throw new SysError('EINVAL');
  const before = process.actions.get(signal) ?? 'default';
  process.inheritedIgnores.delete(signal);
  if (action === 'default') process.actions.delete(signal);
  else process.actions.set(signal, action);
  if (action !== 'catch') process.caught = process.caught.filter((caught) => caught !== signal);
  return before;
}

export function sigpending(_kernel: Kernel, process: Process): readonly string[] {
  const { caught } = process;
  process.caught = [];
  process.interrupt = undefined;
  return caught;
}

export function exit(kernel: Kernel, process: Process, call: Call<'exit'>): void {
  kernel.lifecycle.programEnded(process, call.code & 255);
}

/** Maximum hostname length (HOST_NAME_MAX). */
const HOSTNAME_MAX = 64;

export function sethostname(_kernel: Kernel, process: Process, call: Call<'sethostname'>): void {
  requireCapability(process.credentials, 'SYS_ADMIN');
  if (call.name.length > HOSTNAME_MAX) throw new SysError('EINVAL');
  process.namespaces.uts.hostname = call.name;
}

export function uname(_kernel: Kernel, process: Process): unknown {
  return { ...UNAME, nodename: process.namespaces.uts.hostname };
}
