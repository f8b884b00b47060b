/** Network system calls. Each is passed to the network stack along with the caller's namespace. */
import type { Dial } from '../../api/index.ts';
import { decodeUtf8, english } from '../../lib/base/index.ts';
import { attempt } from './attempt.ts';
import { capable, requireCapability } from './capabilities.ts';
import { Description } from './descriptors.ts';
import { close } from './file-calls.ts';
import { find } from './files/walk.ts';
import type { Kernel } from './kernel.ts';
import { walkerOf } from './lifecycle.ts';
import type { NetworkCalls, NetworkNamespace, PendingCall, SocketOwner } from './network-calls.ts';
import { CaptureSocket } from './net/capture.ts'; // deferred
import { ListenSocket } from './net/listen-socket.ts'; // deferred
import { StreamSocket } from './net/stream-socket.ts'; // deferred
import type { OpenFile } from './open-file.ts';
import { make } from './path-calls.ts';
import { PendingFile } from './pending-file.ts'; // deferred
import type { Process } from './process.ts';
import { SysError, type Accepted, type NetInfo, type Resolved, type Syscall } from './syscalls.ts';
import { originOf } from './strands.ts';
import { UnixListener, UnixSocket } from './unix-socket.ts';
import { waitOn } from './waiting.ts';
import { isRequester } from './commands.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

/** Maximum size of a file that the resolver reads. */
const FILE_BYTES_MAX = 65536;

function stackOf(kernel: Kernel, process: Process): [NetworkCalls, NetworkNamespace] {
  const { net } = process.namespaces;
  if (!kernel.network || !net) throw new SysError('ENETUNREACH');
  return [kernel.network, net];
}

function ownerOf(process: Process): SocketOwner {
  const { container, session } = process.witness;
  return {
    pid: process.globalPid,
    program: process.comm,
    container,
    session,
    isByCommand: isRequester(process),
  };
}

function addSocket(process: Process, file: OpenFile): number {
  return process.descriptors.add(new Description(file, true, true));
}

/** Starts a network operation on the system call's first attempt, then blocks until its result is ready. */
function awaitResult<R>(process: Process, begin: () => PendingCall<R>): { done: R } | symbol {
  process.progress.pending ??= begin();
  const pending = process.progress.pending as PendingCall<R>;
  const result = pending.result();
  if (result === undefined) return waitOn(process, pending.waitQueue);
  process.progress.pending = undefined;
  return { done: result };
}

export function connect(kernel: Kernel, process: Process, call: Call<'connect'>): unknown {
  const { address, port, protocol, timeoutUs } = call;
  if (protocol === 'unix') return addSocket(process, connectUnix(kernel, process, address));
  const [stack, namespace] = stackOf(kernel, process);
  // Linux connects to the loopback address if the destination is unspecified.
  const request = {
    address: address === '0.0.0.0' ? '127.0.0.1' : address,
    port,
    protocol,
    timeoutUs,
    origin: originOf(process),
  };
  const begin = () => stack.connect(namespace, request, ownerOf(process));
  if (protocol === 'tcp') process.group.session.isUnconnected = true;
  if (call.noWait) return addSocket(process, new PendingFile(call, begin(), kernel.nextInode()));
  const state = awaitResult(process, begin);
  return typeof state === 'symbol' ? state : connected(process, call, state.done);
}

function connected(process: Process, call: Call<'connect'>, socket: OpenFile): number {
  if (call.protocol === 'tcp') process.group.session.isUnconnected = false;
  return addSocket(process, socket);
}

export function finish(kernel: Kernel, process: Process, { fd }: Call<'finish'>): unknown {
  const { file } = process.descriptors.get(fd);
  if (!(file instanceof PendingFile)) throw new SysError('EINVAL');
  const outcome = attempt(() => file.take());
  if (outcome === undefined) throw new SysError('EAGAIN');
  close(kernel, process, { call: 'close', fd });
  if (outcome instanceof SysError) throw outcome;
  const { started } = file;
  if (started.call === 'connect') return connected(process, started, outcome as OpenFile);
  return started.call === 'resolve' ? resolved(process, started, outcome as Resolved) : undefined;
}

export function reset(_kernel: Kernel, process: Process, call: Call<'reset'>): void {
  const { file } = process.descriptors.get(call.fd);
  if (file instanceof StreamSocket) file.resetsOnClose = true;
}

export function addresses(_kernel: Kernel, process: Process, call: Call<'addresses'>): unknown {
  const { file } = process.descriptors.get(call.fd);
  if (file instanceof ListenSocket)
    return {
      local: { address: file.address, port: file.port },
      peer: { address: '0.0.0.0', port: 0 },
    };
  if (!(file instanceof StreamSocket)) throw new SysError('ENOTCONN');
  return { local: { ...file.local }, peer: { ...file.peer } };
}

/** The most Unix sockets that a node remembers as missing. */
const MAX_MISSING_SOCKETS = 32;

function connectUnix(kernel: Kernel, process: Process, path: string): OpenFile {
  const { container } = process.cgroup;
  const dial = { node: kernel.runtime.name, container, host: path, address: '', port: 0 };
  const isSame = (other: Dial) => other.container === container && other.host === path;
  const found = attempt(() => find(walkerOf(process), path));
  if (found instanceof SysError) {
    if (found.errno !== 'ENOENT') throw found;
    const others = kernel.missingSockets?.filter((other) => !isSame(other)) ?? [];
    kernel.missingSockets = [...others, dial].slice(-MAX_MISSING_SOCKETS);
    kernel.witness(process, { kind: 'request-failed', dial, outcome: 'no-socket' });
    throw found;
  }
  const listener = kernel.unixListeners.get(found.inode);
  if (!listener) throw new SysError('ECONNREFUSED');
  if (kernel.missingSockets?.some(isSame)) {
    kernel.missingSockets = kernel.missingSockets.filter((other) => !isSame(other));
    kernel.witness(process, { kind: 'request-recovered', dial });
  }
  return listener.connect(kernel.nextInode());
}

function bindUnix(kernel: Kernel, process: Process, path: string): OpenFile {
  make(process, path, 'socket', 0o777);
  const { unixListeners } = kernel;
  for (const [inode, { closed }] of unixListeners) if (closed) unixListeners.delete(inode);
  const listener = new UnixListener(kernel.nextInode());
  unixListeners.set(find(walkerOf(process), path).inode, listener);
  return listener;
}

export function socketpair(kernel: Kernel, process: Process): readonly [number, number] {
  const [one, other] = UnixSocket.pair(kernel.nextInode());
  kernel.nextInode();
  return [addSocket(process, one), addSocket(process, other)];
}

export function listen(kernel: Kernel, process: Process, call: Call<'listen'>): number {
  const { address, port, protocol, backlog } = call;
  if (protocol === 'unix') return addSocket(process, bindUnix(kernel, process, address));
  const [stack, namespace] = stackOf(kernel, process);
  const first = Number(namespace.settings.get('net/ipv4/ip_unprivileged_port_start') ?? 1024);
  if (port > 0 && port < first && !capable(process.credentials, 'NET_BIND_SERVICE'))
    kernel.runtime.notice(
      'privileged ports',
      english`On a real host, a process without NET_BIND_SERVICE gets "Permission denied" for a port below ${first}.`,
    );
  const owner = { ...ownerOf(process), meter: process.cgroup.meter };
  return addSocket(process, stack.listen(namespace, address, port, protocol, owner, backlog));
}

export function accept(_kernel: Kernel, process: Process, call: Call<'accept'>): unknown {
  const { file } = process.descriptors.get(call.fd);
  if (!file.accept) throw new SysError('EINVAL');
  const accepted = file.accept();
  if (!accepted && call.noWait) throw new SysError('EAGAIN');
  if (!accepted) return waitOn(process, file.waitQueue);
  process.isServer = true;
  const { peer, local } = accepted;
  const fd = addSocket(process, accepted.file);
  const answer: Accepted = accepted.file.readiness().read
    ? { fd, peer, local, isReadable: true }
    : { fd, peer, local };
  return answer;
}

export function shutdown(_kernel: Kernel, process: Process, call: Call<'shutdown'>): void {
  const { file } = process.descriptors.get(call.fd);
  if (!file.shutdown) throw new SysError('ENOTSUP');
  file.shutdown();
}

export function resolve(kernel: Kernel, process: Process, call: Call<'resolve'>): unknown {
  const [stack, namespace] = stackOf(kernel, process);
  const { name, type, query } = call;
  if (isForAddress(call)) process.group.session.unresolved = name;
  const begin = () => {
    const hostsFile = query ? '' : textOf(process, '/etc/hosts');
    const resolvConf = textOf(process, '/etc/resolv.conf');
    const request = { name, type, hostsFile, resolvConf, query, origin: originOf(process) };
    return stack.resolve(namespace, request, ownerOf(process));
  };
  if (call.noWait) return addSocket(process, new PendingFile(call, begin(), kernel.nextInode()));
  const state = awaitResult(process, begin);
  return typeof state === 'symbol' ? state : resolved(process, call, state.done);
}

const isForAddress = ({ type }: Call<'resolve'>) => type === 'host' || type === 'A';

function resolved(process: Process, call: Call<'resolve'>, answer: Resolved): Resolved {
  if (isForAddress(call) && answer.addresses.length > 0)
    process.group.session.unresolved = undefined;
  return answer;
}

/** A file's text, or '' if it does not exist. */
function textOf(process: Process, path: string): string {
  const text = attempt(() => {
    const { inode } = find(walkerOf(process), path);
    if (inode.type !== 'file') return '';
    const data = inode.fs.openInode(inode, false);
    return decodeUtf8(data.fs.read(data, 0, FILE_BYTES_MAX));
  });
  return text instanceof SysError ? '' : text;
}

export function ping(kernel: Kernel, process: Process, call: Call<'ping'>): unknown {
  // Root pings through a raw socket, which needs NET_RAW. Other users get an unprivileged ICMP socket, which
  // Docker allows for all groups (`ping_group_range`).
  if (process.credentials.uid === 0) requireCapability(process.credentials, 'NET_RAW');
  const [stack, namespace] = stackOf(kernel, process);
  const { address, bytes, ttl, timeoutUs, dontFragment, seq } = call;
  const echo = seq === undefined ? undefined : { id: process.globalPid, seq: seq % 65536 };
  const request = { address, bytes, ttl, timeoutUs, dontFragment, echo };
  const state = awaitResult(process, () => stack.ping(namespace, request, ownerOf(process)));
  return typeof state === 'symbol' ? state : state.done;
}

export function netinfo(kernel: Kernel, process: Process): NetInfo {
  const [stack, namespace] = stackOf(kernel, process);
  return stack.netinfo(namespace);
}

export function netfilter(kernel: Kernel, process: Process): unknown {
  const [stack, namespace] = stackOf(kernel, process);
  return stack.filterChains(namespace);
}

export function netflows(kernel: Kernel, process: Process): unknown {
  requireCapability(process.credentials, 'NET_ADMIN');
  const [stack, namespace] = stackOf(kernel, process);
  return stack.flows(namespace);
}

export function capture(kernel: Kernel, process: Process, call: Call<'capture'>): number {
  requireCapability(process.credentials, 'NET_RAW');
  const [stack, namespace] = stackOf(kernel, process);
  return addSocket(process, stack.capture(namespace, call.request));
}

export function captured(kernel: Kernel, process: Process, call: Call<'captured'>): unknown {
  const { file } = process.descriptors.get(call.fd);
  if (!(file instanceof CaptureSocket)) throw new SysError('EINVAL');
  if (file.queue.length === 0) return waitOn(process, file.waitQueue);
  const epochUs = kernel.wallClock.now() - kernel.runtime.now;
  const sightings = file.queue.splice(0).map((one) => ({ ...one, atUs: epochUs + one.atUs }));
  return { sightings, dropped: file.dropped };
}

export function netconfig(kernel: Kernel, process: Process, call: Call<'netconfig'>): void {
  requireCapability(process.credentials, 'NET_ADMIN');
  const [stack, namespace] = stackOf(kernel, process);
  stack.configure(namespace, call.change);
}

export function keepalive(_kernel: Kernel, process: Process, call: Call<'keepalive'>): void {
  process.descriptors.get(call.fd).file.setKeepalive?.(call.options);
}
