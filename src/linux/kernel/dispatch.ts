/**
 * The system call table. A handler returns the call's result, returns `BLOCKED` if the process has to wait
 * (it is then called again on wakeup), or throws `SysError`.
 */
import { unreachable } from '../../lib/base/index.ts';
import * as files from './file-calls.ts';
import type { Kernel } from './kernel.ts';
import { syslog } from './kernel-log.ts';
import * as loops from './loop-calls.ts';
import { setns, unshare } from './namespace-calls.ts';
import * as outside from './outside-calls.ts';
import * as paths from './path-calls.ts';
import type { Process } from './process.ts';
import * as processes from './process-calls.ts';
import * as sockets from './socket-calls.ts';
import { SysError, type Errno, type Syscall } from './syscalls.ts';
import * as terminals from './terminal-calls.ts';
import * as time from './time-calls.ts';
import { ptrace, traced } from './tracing.ts';

type Handler<K extends Syscall['call']> = (
  kernel: Kernel,
  process: Process,
  call: Extract<Syscall, { call: K }>,
) => unknown;

/** The scheduler handles `record` and `evidence` itself, so that they take no time. */
type Dispatched = Exclude<Syscall['call'], 'record' | 'evidence'>;

const TABLE: { readonly [K in Dispatched]: Handler<K> } = {
  open: files.open,
  close: files.close,
  read: files.read,
  write: files.write,
  copy: loops.copy,
  readto: loops.readto,
  lseek: files.lseek,
  fallocate: files.fallocate,
  ftruncate: files.ftruncate,
  fsync: files.fsync,
  flock: files.flock,
  pipe: files.pipe,
  dup2: files.dup2,
  dup: files.dup,
  fstat: files.fstat,
  fds: files.fds,
  stat: paths.stat,
  statfs: paths.statfs,
  readdir: paths.readdir,
  mkdir: paths.mkdir,
  rmdir: paths.rmdir,
  unlink: paths.unlink,
  rename: paths.rename,
  link: paths.link,
  symlink: paths.symlink,
  readlink: paths.readlink,
  mknod: paths.mknod,
  chmod: paths.chmod,
  chown: paths.chown,
  utimes: paths.utimes,
  access: paths.access,
  chdir: paths.chdir,
  getcwd: paths.getcwd,
  umask: paths.umask,
  mount: paths.mount,
  umount: paths.umount,
  chroot: paths.chroot,
  isatty: terminals.isatty,
  tcgetattr: terminals.tcgetattr,
  tcsetattr: terminals.tcsetattr,
  setWinsize: terminals.setWinsize,
  winsize: terminals.winsize,
  openpty: terminals.openpty,
  resizepty: terminals.resizepty,
  setctty: terminals.setctty,
  tcsetpgrp: terminals.tcsetpgrp,
  memory: processes.memory,
  getpid: processes.getpid,
  getppid: processes.getppid,
  settitle: processes.settitle,
  getuid: processes.getuid,
  setuid: processes.setuid,
  prlimit: processes.prlimit,
  getpgid: processes.getpgid,
  setpgid: processes.setpgid,
  setsid: processes.setsid,
  spawn: processes.spawn,
  exec: processes.exec,
  waitpid: processes.waitpid,
  watchchild: processes.watchchild,
  kill: processes.kill,
  sigaction: processes.sigaction,
  sigpending: processes.sigpending,
  exit: processes.exit,
  setns,
  unshare,
  sethostname: processes.sethostname,
  uname: processes.uname,
  syslog,
  ptrace,
  traced,
  clock: time.clock,
  sleep: time.sleep,
  awaitchange: time.awaitchange,
  alarm: time.alarm,
  work: time.work,
  random: time.random,
  poll: time.poll,
  connect: sockets.connect,
  socketpair: sockets.socketpair,
  listen: sockets.listen,
  accept: sockets.accept,
  shutdown: sockets.shutdown,
  resolve: sockets.resolve,
  finish: sockets.finish,
  reset: sockets.reset,
  addresses: sockets.addresses,
  ping: sockets.ping,
  netinfo: sockets.netinfo,
  netfilter: sockets.netfilter,
  netflows: sockets.netflows,
  capture: sockets.capture,
  captured: sockets.captured,
  netconfig: sockets.netconfig,
  keepalive: sockets.keepalive,
  api: outside.api,
  apihead: outside.apihead,
  apis: outside.apis,
  chaos: outside.chaos,
  notice: outside.notice,
  offer: outside.offer,
  placeholder: outside.placeholder,
  runsApps: outside.runsApps,
  compute: outside.compute,
  edit: outside.edit,
  service: outside.service,
  checkpoint: outside.checkpoint,
  turn: outside.turn,
};

export function dispatch(kernel: Kernel, process: Process, request: Syscall): unknown {
  const handler = TABLE[request.call as Dispatched] as Handler<Syscall['call']> | undefined;
  if (!handler) return unreachable(request as never, 'system call');
  const refusal = process.confinement.refused?.[request.call];
  if (refusal !== undefined) refuse(kernel, process, refusal);
  return handler(kernel, process, request as never);
}

/** Applies a seccomp filter's action to a blocked call. */
function refuse(kernel: Kernel, process: Process, refusal: Errno | 'KILL'): void {
  if (refusal !== 'KILL') throw new SysError(refusal);
  kernel.signalling.send(process, 'SYS');
  throw new SysError('EPERM');
}
