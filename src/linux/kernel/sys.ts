/**
 * The C library of simulated programs: one generator function for each system call, with its result
 * type. Programs use them as `const text = yield* sys.readFile(path)`.
 */
import { concatBytes, decodeUtf8, encodeUtf8, english, SECOND_US } from '../../lib/base/index.ts';
import type {
  ApiRequest,
  CommandEvent,
  EvidenceFact,
  PlaceholderContainer,
  ReplacedApp,
} from '../../api/index.ts';
import type { ResourceLimit, ResourceName } from './confinement.ts';
import { SysError } from './syscalls.ts';
import type { KernelMessage } from './kernel-log.ts';
import type { CaptureRequest, Sighting } from './net/capture.ts';
import type { FilterChain } from './net/filter-table.ts';
import type { NetFlows } from './net/flows.ts';
import type { KeepaliveOptions } from './net/keepalive.ts';
import type { NetworkChange } from './network-calls.ts';
import type * as T from './syscalls.ts';
import type { TraceEvent } from './tracing.ts';
import type * as Host from './host-services.ts';

function* call<R>(request: T.Syscall): T.Sys<R> {
  try {
    return (yield request) as R;
  } catch (error) {
    if (error instanceof SysError && 'path' in request)
      error.failed = { call: request.call, path: request.path };
    throw error;
  }
}

/** One system call, or a generator function that makes several and stops at the first failure. */
type Work<R> = T.Sys<R> | (() => T.Sys<R>);

/**
 * Makes a call that may fail, and returns its result or the `SysError` as a value. With `only`, other errnos
 * are still thrown. Any other exception, such as a simulator bug, propagates.
 *
 *     const stat = yield* sys.attempt(sys.stat(path));
 *     if (stat instanceof SysError) return yield* tool.warn(errnoText(stat.errno));
 *     yield* sys.attempt(sys.mkdir(path), 'EEXIST');
 */
export function* attempt<R>(work: Work<R>, ...only: readonly T.Errno[]): T.Sys<R | SysError> {
  try {
    return yield* begin(work);
  } catch (error) {
    if (!(error instanceof SysError)) throw error;
    if (only.length > 0 && !only.includes(error.errno)) throw error;
    return error;
  }
}
/**
 * Returns a system call's error as a value, like `attempt`, but still throws the errors in `thrown`. An
 * example is EINTR, when a signal must end the program.
 */
export function* attemptExcept<R>(
  work: Work<R>,
  ...thrown: readonly T.Errno[]
): T.Sys<R | SysError> {
  try {
    return yield* begin(work);
  } catch (error) {
    if (!(error instanceof SysError) || thrown.includes(error.errno)) throw error;
    return error;
  }
}
const begin = <R>(work: Work<R>) => (typeof work === 'function' ? work() : work);

// --- files
export const open = (path: string, flags: T.OpenFlags, mode = 0o666) =>
  call<number>({ call: 'open', path, flags, mode });
export const close = (fd: number) => call<void>({ call: 'close', fd });
/** Blocks until data is available. Returns an empty array at EOF. */
export const read = (fd: number, max = 65536) => call<Uint8Array>({ call: 'read', fd, max });
/** A `read` on a strand, for a server's hottest path. */
export const readOn = (strand: number, fd: number) =>
  call<Uint8Array>({ call: 'read', fd, max: 65536, strand });
/** Writes all the data, blocking while a pipe is full. */
export const write = (fd: number, data: string | Uint8Array) =>
  call<number>({ call: 'write', fd, data: typeof data === 'string' ? encodeUtf8(data) : data });
/** Reads what has arrived, or throws EAGAIN. */
export const readNow = (fd: number, max = 65536) =>
  call<Uint8Array>({ call: 'read', fd, max, noWait: true });
/** Writes what fits and returns its length, or throws EAGAIN. */
export const writeNow = (fd: number, data: Uint8Array) =>
  call<number>({ call: 'write', fd, data, noWait: true });
/**
 * A loop of `read` and `write` calls batched into one: copies at most `count` blocks of `size` bytes, and may
 * copy fewer. At EOF, the result has zero `blocks` and an empty `rest`.
 */
export const copy = (from: number, to: number, size: number, count: number) =>
  call<T.Copied>({ call: 'copy', from, to, size, count });
/**
 * Reads up to and including the byte `last`, but may return less. Acts like a loop of single-byte `read`
 * calls, so it never consumes input meant for other readers. Returns an empty array at EOF.
 */
export const readTo = (fd: number, last: number) => call<Uint8Array>({ call: 'readto', fd, last });
/**
 * Writes several buffers in one batch that is equivalent to a loop of `write` calls. `us` is the CPU time
 * that the program itself uses during that loop.
 */
export const writeParts = (fd: number, parts: readonly Uint8Array[], us = 0) =>
  call<number>({ call: 'write', fd, data: concatBytes(parts), parts, us });
export const lseek = (fd: number, offset: number, whence: 'set' | 'cur' | 'end') =>
  call<number>({ call: 'lseek', fd, offset, whence });
/** Reserves disk space for a file's first `size` bytes. */
export const fallocate = (fd: number, size: number) => call<void>({ call: 'fallocate', fd, size });
/** Without a descriptor, this is sync(2). */
export const fsync = (fd?: number) => call<void>({ call: 'fsync', fd });
export const ftruncate = (fd: number, size: number) => call<void>({ call: 'ftruncate', fd, size });
/**
 * Locks a file, or releases the lock if `kind` is omitted. Throws EAGAIN if a nonblocking call would have to
 * wait.
 */
export const flock = (fd: number, kind?: 'shared' | 'exclusive', nonblocking = false) =>
  call<void>({ call: 'flock', fd, nonblocking, ...(kind ? { kind } : {}) });
export const pipe = () => call<readonly [number, number]>({ call: 'pipe' });
/** Returns the two ends of one connection. */
export const socketpair = () => call<readonly [number, number]>({ call: 'socketpair' });
export const dup2 = (from: number, to: number) => call<number>({ call: 'dup2', from, to });
/** Duplicates a descriptor onto the lowest free one at or above `min`. */
export const dup = (from: number, min = 0) => call<number>({ call: 'dup', from, min });
export const stat = (path: string) => call<T.FileStat>({ call: 'stat', path, follow: true });
export const lstat = (path: string) => call<T.FileStat>({ call: 'stat', path, follow: false });
export const fstat = (fd: number) => call<T.FileStat>({ call: 'fstat', fd });
export const statfs = (path: string) =>
  call<{ type: string; source: string; mountPoint: string; totalBytes: number; freeBytes: number }>(
    {
      call: 'statfs',
      path,
    },
  );
export const readdir = (path: string) => call<readonly T.DirEntry[]>({ call: 'readdir', path });
export const mkdir = (path: string, mode = 0o777) => call<void>({ call: 'mkdir', path, mode });
export const rmdir = (path: string) => call<void>({ call: 'rmdir', path });
export const unlink = (path: string) => call<void>({ call: 'unlink', path });
export const rename = (from: string, to: string) => call<void>({ call: 'rename', from, to });
export const link = (from: string, to: string) => call<void>({ call: 'link', from, to });
export const symlink = (target: string, path: string) =>
  call<void>({ call: 'symlink', target, path });
export const readlink = (path: string) => call<string>({ call: 'readlink', path });
export const mkfifo = (path: string, mode = 0o666) =>
  call<void>({ call: 'mknod', path, type: 'fifo', mode });
/** Creates a character device. */
export const mkchar = (path: string, rdev: number, mode = 0o666) =>
  call<void>({ call: 'mknod', path, type: 'char', mode, rdev });
export const chmod = (path: string, mode: number) => call<void>({ call: 'chmod', path, mode });
export const chown = (path: string, uid: number, gid: number, follow = true) =>
  call<void>({ call: 'chown', path, uid, gid, follow });
export const utimes = (
  path: string,
  atimeUs: number,
  mtimeUs: number,
  follow = true,
  isNow = false,
) => call<void>({ call: 'utimes', path, atimeUs, mtimeUs, follow, isNow });
export const access = (
  path: string,
  want: { read?: boolean; write?: boolean; execute?: boolean },
) => call<void>({ call: 'access', path, ...want });
export const chdir = (path: string) => call<void>({ call: 'chdir', path });
export const getcwd = () => call<string>({ call: 'getcwd' });
/** Sets the umask and returns the previous one. */
export const umask = (mask: number) => call<number>({ call: 'umask', mask });
/**
 * Declares the memory the program holds beyond its base size (brk and mmap in one). If that exceeds the
 * cgroup's or the node's memory, a process is OOM-killed, possibly the caller.
 */
export const memory = (bytes: number, hostBytes = bytes) =>
  call<void>({ call: 'memory', bytes, hostBytes });
export const mount = (source: string, target: string, type: string, options: string) =>
  call<void>({ call: 'mount', source, target, type, options });
export const umount = (target: string) => call<void>({ call: 'umount', target });
export const chroot = (path: string) => call<void>({ call: 'chroot', path });
/** The open descriptors of the process. */
export const fds = () => call<readonly number[]>({ call: 'fds' });

/** A program that buffers input reports its memory use to the kernel in steps of this size. */
const HELD_STEP_BYTES = 2 ** 20;

/** How long a program may wait for the end of an input that the real one streams, before a notice says so. */
const PATIENCE_US = 2 * SECOND_US;

function* readToEnd(
  fd: number,
  { isHeld, isInput }: { isHeld: boolean; isInput: boolean },
): T.Sys<Uint8Array> {
  const parts: Uint8Array[] = [];
  let held = 0;
  let told = 0;
  let isWatched = isInput && !isHeld;
  let noticeAtUs: number | undefined;
  for (;;) {
    const part = yield* isWatched && held > 0 ? attempt(readNow(fd), 'EAGAIN') : read(fd);
    if (part instanceof SysError) {
      const { monotonicUs } = yield* clock();
      const leftUs = (noticeAtUs ??= monotonicUs + PATIENCE_US) - monotonicUs;
      isWatched = leftUs > 0 && (yield* poll([{ fd, read: true }], leftUs)).length > 0;
      if (!isWatched) yield* notice(undefined, WAITS_FOR_END);
      continue;
    }
    if (part.length === 0) return parts.length === 0 ? part : concatBytes(parts);
    parts.push(part);
    held += part.length;
    if (held < told + HELD_STEP_BYTES) continue;
    told = held;
    yield* memory(isHeld ? held : 0, held);
  }
}
const WAITS_FOR_END = english`Drydock waits for the end of the input, while the real program handles it as it arrives.`;

/**
 * Reads until EOF. Set `isHeld` if the real program does so too: the data then counts toward the caller's memory.
 * Otherwise it counts only toward the simulator's own limit, and waiting for standard input raises a notice.
 */
export const readAll = (fd: number, { isHeld = false } = {}) =>
  readToEnd(fd, { isHeld, isInput: fd === 0 });
/** Reads a whole file, as `readAll` reads standard input. */
export function* readFile(path: string, { isHeld = false } = {}): T.Sys<Uint8Array> {
  const fd = yield* open(path, { read: true });
  try {
    return yield* readToEnd(fd, { isHeld, isInput: true });
  } finally {
    yield* close(fd);
  }
}
/** Reads a whole file, or standard input for `-`. */
export const readInput = (path: string, { isHeld = false } = {}) =>
  path === '-' ? readAll(0, { isHeld }) : readFile(path, { isHeld });
export function* readText(path: string): T.Sys<string> {
  return decodeUtf8(yield* readFile(path));
}
/** True if the path exists. A dangling symlink counts only if links are not followed. */
export function* exists(path: string, follow = true): T.Sys<boolean> {
  return !((yield* attempt(follow ? stat(path) : lstat(path))) instanceof SysError);
}
/** `mkdir -p`: creates a directory and its missing parents. */
export function* makeDirectories(path: string, mode = 0o777): T.Sys<void> {
  if (path === '') return;
  // Try a single mkdir first, since the parent directory usually exists.
  const first = yield* attempt(mkdir(path, mode), 'EEXIST', 'ENOENT');
  if (!(first instanceof SysError) || first.errno === 'EEXIST') return;
  for (const { index } of `${path}/`.matchAll(/(?<=[^/])\//g))
    yield* attempt(mkdir(path.slice(0, index), mode), 'EEXIST');
}
/** Creates the missing directories above `path`. */
export const makeParents = (path: string, mode = 0o777): T.Sys<void> =>
  makeDirectories(path.slice(0, Math.max(0, path.lastIndexOf('/'))), mode);
/** `rm -rf`, stopping at the first error. Symbolic links are not followed, and a missing path is no error. */
export function* removeAll(path: string): T.Sys<void> {
  const top = yield* attempt(lstat(path), 'ENOENT');
  if (top instanceof SysError) return;
  if (top.type !== 'dir') return yield* unlink(path);
  const directories = [path];
  for (const directory of directories)
    for (const { name, type } of yield* readdir(directory))
      if (type === 'dir') directories.push(`${directory}/${name}`);
      else yield* unlink(`${directory}/${name}`);
  for (const directory of directories.reverse()) yield* rmdir(directory);
}
/** Creates or overwrites a file. */
export function* writeFile(path: string, data: string | Uint8Array, mode = 0o666): T.Sys<void> {
  const fd = yield* open(path, { write: true, create: true, truncate: true }, mode);
  yield* write(fd, data);
  yield* close(fd);
}

// --- terminal
export const isatty = (fd: number) => call<boolean>({ call: 'isatty', fd });
export const tcgetattr = (fd: number) => call<T.Termios>({ call: 'tcgetattr', fd });
export const tcsetattr = (fd: number, settings: T.Termios) =>
  call<void>({ call: 'tcsetattr', fd, settings });
export const setWinsize = (fd: number, cols: number, rows: number) =>
  call<void>({ call: 'setWinsize', fd, cols, rows });
export const winsize = (fd: number) =>
  call<{ cols: number; rows: number }>({ call: 'winsize', fd });
/** Opens a new pseudo-terminal and returns its [master, slave] descriptors. */
export const openpty = (cols: number, rows: number) =>
  call<readonly [number, number]>({ call: 'openpty', cols, rows });
export const resizepty = (master: number, cols: number, rows: number) =>
  call<void>({ call: 'resizepty', fd: master, cols, rows });
/** Makes a terminal the session's controlling terminal. */
export const setctty = (fd: number) => call<void>({ call: 'setctty', fd });
export const tcsetpgrp = (fd: number, pgid: number) => call<void>({ call: 'tcsetpgrp', fd, pgid });

// --- processes
export const getpid = () => call<number>({ call: 'getpid' });
export const getppid = () => call<number>({ call: 'getppid' });
/** Sets the title that `ps` shows in place of the command line. */
export const settitle = (title: string) => call<void>({ call: 'settitle', title });
/** Returns the previous soft and hard limits, and sets new ones if given. */
export const prlimit = (resource: ResourceName, limit?: ResourceLimit) =>
  call<ResourceLimit>({ call: 'prlimit', resource, limit });
export const getuid = () => call<T.Identity>({ call: 'getuid' });
export const setuid = (identity: T.Identity) => call<void>({ call: 'setuid', identity });
export const getpgid = (pid = 0) => call<number>({ call: 'getpgid', pid });
export const setpgid = (pid: number, pgid: number) => call<void>({ call: 'setpgid', pid, pgid });
export const setsid = () => call<number>({ call: 'setsid' });
/** Fork and exec in one call. Returns the child's PID, or throws the error that exec would fail with. */
export const spawn = (options: T.SpawnOptions) => call<number>({ call: 'spawn', options });
export const exec = (
  path: string,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
) => call<never>({ call: 'exec', path, argv, env });
export const waitpid = (pid: number, untraced = false) =>
  call<T.WaitStatus>({ call: 'waitpid', pid, nohang: false, untraced });
export const waitpidNow = (pid: number, untraced = false) =>
  call<T.WaitStatus | undefined>({ call: 'waitpid', pid, nohang: true, untraced });
/** Returns a descriptor that becomes readable when `waitpid(pid)` wouldn't block (pidfd_open). */
export const watchChild = (pid: number) => call<number>({ call: 'watchchild', pid });
export const kill = (pid: number, signal: T.Signal | 0) =>
  call<void>({ call: 'kill', pid, signal });
export const sigaction = (signal: T.Signal, action: 'default' | 'ignore' | 'catch') =>
  call<'default' | 'ignore' | 'catch'>({ call: 'sigaction', signal, action });
/** Consumes the pending caught signals, oldest first. */
export const sigpending = () => call<readonly T.Signal[]>({ call: 'sigpending' });
export const exit = (code: number) => call<never>({ call: 'exit', code });
export const setns = (target: number | string, kinds: readonly T.NamespaceKind[]) =>
  call<void>({ call: 'setns', target, kinds });
export const unshare = (kinds: readonly T.NamespaceKind[]) =>
  call<void>({ call: 'unshare', kinds });
export const sethostname = (name: string) => call<void>({ call: 'sethostname', name });
/** Starts tracing a process (PTRACE_SEIZE) and, with `follows`, its future children. */
export const ptrace = (pid: number, follows: boolean) =>
  call<void>({ call: 'ptrace', pid, follows });
/** Resumes the tracees until there are events to report. Throws ECHILD when none are left. */
export const traced = () => call<readonly TraceEvent[]>({ call: 'traced' });
/** Reads the kernel's messages after a sequence number. Requires CAP_SYSLOG (`kernel.dmesg_restrict`). */
export const syslog = (after: number, clears = false) =>
  call<readonly KernelMessage[]>({ call: 'syslog', after, clears });
export const uname = () =>
  call<{ sysname: string; nodename: string; release: string; version: string; machine: string }>({
    call: 'uname',
  });

// --- time and randomness
/** Unix time and time since boot, both in microseconds. */
export const clock = () =>
  call<{ unixUs: number; monotonicUs: number; cpuUs: number }>({ call: 'clock' });
/** Reads the process's own CPU time. */
export const cpuClock = () => call<{ cpuUs: number }>({ call: 'clock', isCpuTime: true });
export const sleep = (us: number) => call<void>({ call: 'sleep', us });
/** Sleeps, but wakes early if one of these files, already read to its end, grows or is truncated (inotify). */
export const awaitChange = (fds: readonly number[], us: number) =>
  call<void>({ call: 'awaitchange', fds, us });
/** Schedules SIGALRM after `us`, or cancels it if that is 0. Returns the time left on the previous alarm. */
export const alarm = (us: number) => call<number>({ call: 'alarm', us });
/**
 * Charges an interpreter's CPU time and declares its current memory use. Returns true if caught signals are
 * pending. The process is killed if it exceeds its cgroup's limit. For `effort`, see busy-loops.ts.
 */
export const work = (us: number, memoryBytes: number, hostBytes = 0, effort = 1) =>
  call<boolean>({ call: 'work', us, memoryBytes, hostBytes, effort });
export const random = (bytes: number) => call<Uint8Array>({ call: 'random', bytes });
/** Returns the descriptors that are ready; empty on timeout. */
export const poll = (entries: readonly T.PollEntry[], timeoutUs?: number) =>
  call<readonly T.PollEntry[]>({ call: 'poll', entries, timeoutUs });

// --- network
/** Connects a socket and returns its descriptor. Throws ECONNREFUSED, ETIMEDOUT, EHOSTUNREACH, ENETUNREACH. */
export const connect = (
  address: string,
  port: number,
  timeoutUs?: number,
  protocol: 'tcp' | 'udp' = 'tcp',
) =>
  call<number>({
    call: 'connect',
    address,
    port,
    protocol,
    ...(timeoutUs === undefined ? {} : { timeoutUs }),
  });
/**
 * Opens a listening socket. The address `::` gives one socket for both IPv6 and IPv4. `*` and `localhost` give
 * a pair of sockets, one for each address family.
 */
export const listen = (
  address: string,
  port: number,
  protocol: 'tcp' | 'udp' = 'tcp',
  backlog?: number,
) => call<number>({ call: 'listen', address, port, protocol, backlog });
/** With `noWait`, fails with EAGAIN if no connection is pending. */
export const accept = (fd: number, noWait = false) =>
  call<T.Accepted>({ call: 'accept', fd, noWait });
/** Closes the sending side. */
export const shutdown = (fd: number) => call<void>({ call: 'shutdown', fd });
/** Resolves a name through /etc/hosts and the namespace's resolver. Throws ENOTFOUND. */
export const resolve = (name: string, type: 'A' | 'AAAA' | 'PTR' | 'host' = 'host') =>
  call<T.Resolved>({ call: 'resolve', name, type });
/** Starts to connect, and returns a descriptor that becomes readable at the end. Closing it gives up. */
export const startConnect = (address: string, port: number, timeoutUs?: number) =>
  call<number>({ call: 'connect', address, port, protocol: 'tcp', timeoutUs, noWait: true });
/** Trades the descriptor of `startConnect` for the socket's. Throws as `connect` does, or EAGAIN if pending. */
export const finishConnect = (fd: number) => call<number>({ call: 'finish', fd });
/** Starts to resolve a name, and returns a descriptor like that of `startConnect`. */
export const startResolve = (name: string, type: 'A' | 'AAAA' | 'PTR' | 'host' = 'host') =>
  call<number>({ call: 'resolve', name, type, noWait: true });
export const finishResolve = (fd: number) => call<T.Resolved>({ call: 'finish', fd });
/** Makes the socket's close send a reset (SO_LINGER with a time of zero). */
export const reset = (fd: number) => call<void>({ call: 'reset', fd });
/** The two ends of a TCP or UDP connection, or a listener's own address. Throws ENOTCONN for any other file. */
export const addresses = (fd: number) =>
  call<{ local: T.SocketAddress; peer: T.SocketAddress }>({ call: 'addresses', fd });
/**
 * Round-trip time of one echo request in microseconds. Throws ETIMEDOUT, EHOSTUNREACH. Without `seq`, the request
 * stands for another kind of probe, so captures and conntrack don't show it.
 */
export const ping = (
  address: string,
  bytes: number,
  ttl: number,
  timeoutUs: number,
  dontFragment = false,
  seq?: number,
) =>
  call<{ roundTripUs: number; ttl: number; from: string; mtu?: number }>({
    call: 'ping',
    address,
    bytes,
    ttl,
    dontFragment,
    seq,
    timeoutUs,
  });
/** Creates a Unix stream socket that every user may connect to. Throws EEXIST if the path is taken. */
export const listenUnix = (path: string) =>
  call<number>({ call: 'listen', address: path, port: 0, protocol: 'unix' });
/** Connects to a Unix stream socket. Throws ENOENT, ECONNREFUSED. */
export const connectUnix = (path: string) =>
  call<number>({ call: 'connect', address: path, port: 0, protocol: 'unix' });
/** Turns on TCP keepalive, or turns it off without `options`. A listener passes it on to its connections. */
export const keepalive = (fd: number, options: KeepaliveOptions | undefined) =>
  call<void>({ call: 'keepalive', fd, options });
/** Changes the caller's network namespace. Requires CAP_NET_ADMIN. Throws ENXIO for an unknown link. */
export const netconfig = (change: NetworkChange) => call<void>({ call: 'netconfig', change });
/** The chains of the iptables filter table. */
export const netfilter = () => call<readonly FilterChain[]>({ call: 'netfilter' });
export const netinfo = () => call<T.NetInfo>({ call: 'netinfo' });
/** The connections that conntrack and IPVS know. Requires CAP_NET_ADMIN. */
export const netflows = () => call<NetFlows>({ call: 'netflows' });
/** Starts a packet capture and returns its descriptor. Requires CAP_NET_RAW. Throws ENODEV. */
export const capture = (request: CaptureRequest) => call<number>({ call: 'capture', request });
/** Waits for packets, with their Unix times. `dropped` counts all that the caller was too slow to take. */
export const captured = (fd: number) =>
  call<{ sightings: readonly Sighting[]; dropped: number }>({ call: 'captured', fd });

// --- simulator calls that Linux doesn't have
/**
 * Sends an Engine API request over /var/run/docker.sock and waits for the response's status and headers. With
 * `stream`, the sending side stays open after the request body. Throws ECONNREFUSED if no daemon is running.
 * `over` is the descriptor of a connection to use instead of that socket. The call consumes this descriptor.
 */
export const api = (request: ApiRequest, stream = false, over?: number) =>
  call<T.ApiOpened>({ call: 'api', request, stream, ...(over === undefined ? {} : { over }) });
/**
 * Sends an Engine API request without waiting: `status` is 0 if the response headers have not arrived yet.
 * The descriptor becomes readable once they have, and the `apihead` call returns them.
 */
export const apiSoon = (request: ApiRequest, stream = false) =>
  call<T.ApiOpened>({ call: 'api', request, stream, soon: true });
/**
 * Sends several Engine API requests concurrently, as a multithreaded client would. Returns when the status
 * and headers of all responses have arrived.
 */
export const apis = (requests: readonly ApiRequest[]) =>
  call<readonly T.ApiOpened[]>({ call: 'apis', requests });
export const chaos = (line: string) =>
  call<{ text: string; exitCode: number; more?: boolean }>({ call: 'chaos', line });
/** Adds an event to the trace of the user's command, if the process is part of one. */
export const record = (event: CommandEvent) => call<void>({ call: 'record', event });
/** Records why the program fails or refuses something. Takes no virtual time. */
export const evidence = (fact: EvidenceFact) => call<void>({ call: 'evidence', fact });
/** Records a "not simulated" message, which a script or a client may discard. */
export const recordNotSimulated = (message: string) =>
  evidence({ kind: 'not-simulated', text: message.trim() });
/** Records a "not simulated" message, and writes it to stderr. */
export function* sayNotSimulated(message: string): T.Sys<void> {
  yield* recordNotSimulated(message);
  yield* write(2, message);
}
/**
 * Reports an effect that isn't simulated (`Runtime.notice`). Without a subject, it names the program. Returns
 * whether the notice is new on this node.
 */
export const notice = (subject: string | undefined, text: string) =>
  call<boolean>({ call: 'notice', subject, text });
/** Returns whether the user allows a placeholder for an unknown package, and offers one in a notice if not. */
export const offerPackage = (subject: string) =>
  call<boolean>({
    call: 'offer',
    subject,
    reason: english`Drydock doesn't know this package, but the real registry may. Check the spelling.`,
  });
/** Labels the process as the placeholder for `app`, and describes its container, if it has one. */
export const placeholder = (app: ReplacedApp) =>
  call<PlaceholderContainer | 'refused' | undefined>({ call: 'placeholder', app });
/** Whether `chaos placeholder apps` is in effect. */
export const runsApps = () => call<boolean>({ call: 'runsApps' });
/** Runs a computation outside the simulation (api/machine.ts lists the jobs). No virtual time passes. */
export const compute = <T>(job: unknown) => call<T>({ call: 'compute', job });
/**
 * Opens a file in the editor of the web page that shows the terminal on descriptor 1. Returns false if no
 * page shows that terminal.
 */
export const edit = (path: string) => call<boolean>({ call: 'edit', path });
export const service = (request: Host.ServiceRequest) =>
  call<Host.ServiceState>({ call: 'service', request });
export const adjustClock = (request: Host.ClockRequest) =>
  call<Host.ClockState>({ call: 'service', request: { action: 'clock', ...request } });
/** Reads the systemd journal's entries after a sequence number. */
export const readJournal = (after: number) =>
  call<readonly Host.JournalLine[]>({ call: 'service', request: { action: 'journal', after } });
/**
 * Saves `state`, which must be plain data, and clears the process's journal (the system call results that are
 * replayed to clone it). A clone then restarts the program with `start.resume = state`. If `program` is given, a
 * clone starts in that module-level function instead, such as a server's main loop without its startup code.
 */
export const checkpoint = (state: unknown, program?: T.Program) =>
  call<void>({ call: 'checkpoint', state, program });
/** A `checkpoint` that saves nothing, because a replay is cheaper than a copy. It takes the same virtual time. */
export const skipCheckpoint = () => call<void>({ call: 'checkpoint', isSkipped: true });
/**
 * Marks one iteration of a long loop: discards the system call results recorded for cloning since the loop's
 * first iteration, and returns the state to continue with. `state` holds everything the loop changes. `key`
 * identifies the loop and must differ each time the program enters it. `us` is the CPU time the program
 * itself spent on the iterations.
 */
export const turn = <T>(key: string, state: T, us = 0) => call<T>({ call: 'turn', key, state, us });
