/**
 * The native half of the module socket: stream sockets over IPv4 and Unix paths.
 *
 * Knowingly different: a TCP socket gets its descriptor, and its port, when it listens or connects.
 */
import { NO_BYTES, concatBytes, wordTable } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys, errnoText } from '../../../linux/kernel/index.ts';
import { toFloat } from '../arithmetic.ts';
import { natives } from '../builtins.ts';
import { codecName } from '../encodings.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { osError } from '../os-error.ts';
import { asIndex } from '../text.ts';
import {
  builtInType,
  bytesOf,
  define,
  exceptionType,
  makeException,
  raised,
  typeError,
  typeOf,
  valueError,
} from '../classes.ts';
import {
  NotSimulated,
  PyByteArray,
  PyList,
  PyObject,
  PyTuple,
  Raised,
  float,
  tuple,
  type Keywords,
  type Names,
  type Native,
  type PyClass,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';
import { MAKERS } from '../calling.ts';
import { fileOn } from './files.ts';
import { Deadline, receive, send, sendAll, timedOut, timeoutOf } from './socket-waits.ts';

const CONSTANTS = {
  AF_UNSPEC: 0,
  AF_UNIX: 1,
  AF_INET: 2,
  AF_INET6: 10,
  SOCK_STREAM: 1,
  SOCK_DGRAM: 2,
  SOCK_RAW: 3,
  SOMAXCONN: 4096,
  SOL_SOCKET: 1,
  SO_REUSEADDR: 2,
  SO_ERROR: 4,
  SO_KEEPALIVE: 9,
  SO_LINGER: 13,
  SO_REUSEPORT: 15,
  SHUT_RD: 0,
  SHUT_WR: 1,
  SHUT_RDWR: 2,
  MSG_DONTWAIT: 64,
  MSG_WAITALL: 256,
  AI_PASSIVE: 1,
  IPPROTO_TCP: 6,
  SOL_TCP: 6,
  TCP_NODELAY: 1,
  TCP_KEEPIDLE: 4,
  TCP_KEEPINTVL: 5,
  TCP_KEEPCNT: 6,
} as const;
const { AF_INET, AF_UNIX, SOL_SOCKET, SOL_TCP, MSG_DONTWAIT, MSG_WAITALL } = CONSTANTS;
/** Options that set a time limit, which isn't simulated. */
const IGNORED_OPTIONS: Readonly<Record<string, string>> = wordTable({
  '1 20': 'SO_RCVTIMEO',
  '1 21': 'SO_SNDTIMEO',
  '6 18': 'TCP_USER_TIMEOUT',
});
/** Linux gives up a connection attempt after this long, whatever the socket's timeout. */
const CONNECT_SECONDS = 127;

const SOCKET = builtInType('socket');
const GAIERROR = builtInType('gaierror', exceptionType('OSError'));
GAIERROR.module = 'socket';

const number = (socket: PyObject, name: string) => socket.names.get(name) as number | undefined;
const option = (socket: PyObject, level: number, name: number) =>
  socket.names.get(`$option ${level} ${name}`);
const isUnix = (socket: PyObject) => socket.names.get('family') === AF_UNIX;
const errnoOf = (error: SysError) => osError(error.errno).names.get('errno')!;

function numbered(type: PyClass, errno: number, text: string): Raised {
  const error = makeException(type, errno, text);
  error.names.set('errno', errno);
  error.names.set('strerror', text);
  error.names.set('filename', null);
  return new Raised(error);
}

function newSocket(vm: Vm, family: Value, fd?: number): PyObject {
  const socket = new PyObject(SOCKET);
  socket.names.set('family', family);
  socket.names.set('type', CONSTANTS.SOCK_STREAM);
  socket.names.set('proto', 0);
  if (fd !== undefined) socket.names.set('$fd', fd);
  setTimeoutOf(socket, vm.held.get('socket timeout') as number | undefined);
  return socket;
}

function secondsOf(v: Value | undefined): number | undefined {
  if (v === undefined || v === null) return undefined;
  const seconds = toFloat(v);
  if (seconds === undefined)
    throw typeError(`'${typeOf(v).name}' object cannot be interpreted as an integer`);
  if (!(seconds >= 0)) throw valueError('Timeout value out of range');
  return seconds;
}

function setTimeoutOf(socket: PyObject, seconds: number | undefined): null {
  if (seconds === undefined) socket.names.delete('$timeout');
  else socket.names.set('$timeout', seconds);
  return null;
}

/** Ends a non-blocking connect if it is over. The socket keeps its descriptor number, which selectors hold. */
function* finishConnect(socket: PyObject): Sys<SysError | undefined> {
  if (!socket.names.has('$connecting')) return undefined;
  const fd = number(socket, '$fd')!;
  const copy = yield* sys.dup(fd);
  const result = yield* sys.attempt(sys.finishConnect(copy));
  if (result instanceof SysError && result.errno === 'EAGAIN') yield* sys.close(copy);
  else socket.names.delete('$connecting');
  if (result instanceof SysError) return result;
  yield* sys.dup2(result, fd);
  yield* sys.close(result);
  yield* applyOptions(socket);
  return undefined;
}

/** The descriptor to transfer data on. `unconnected` is the error if there is none yet. */
function* fdOf(vm: Vm, socket: PyObject, unconnected: SysError['errno']): Sys<number> {
  const fd = number(socket, '$fd');
  if (fd === undefined) throw new SysError(socket.names.has('$closed') ? 'EBADF' : unconnected);
  if (socket.names.has('$connecting'))
    yield* new Deadline(timeoutOf(socket)).call(vm, { fd, write: true }, function* (noWait) {
      if (!noWait) yield* sys.poll([{ fd, write: true }]);
      const error = yield* finishConnect(socket);
      if (error) throw error;
    });
  return fd;
}

function* lookUpAll(vm: Vm, host: string): Sys<readonly string[]> {
  if (host === '') return ['0.0.0.0'];
  if (/^\d+\.\d+\.\d+\.\d+$/.test(host)) return [host];
  const result = yield* sys.attemptExcept(
    vm.wait(() => sys.resolve(host)),
    'EINTR',
  );
  if (!(result instanceof SysError)) return result.addresses.length > 0 ? result.addresses : [host];
  const isTemporary = result.errno === 'EAI_AGAIN';
  throw numbered(
    GAIERROR,
    isTemporary ? -3 : -2,
    errnoText(isTemporary ? 'EAI_AGAIN' : 'ENOTFOUND'),
  );
}

function* lookUp(vm: Vm, host: string): Sys<string> {
  return (yield* lookUpAll(vm, host))[0]!;
}

function hostOf(v: Value | undefined): string {
  if (typeof v === 'string') return v;
  throw typeError(`str, bytes or bytearray expected, not ${typeOf(v ?? null).name}`);
}

function addressOf(call: string, v: Value | undefined): readonly [string, number] {
  if (!(v instanceof PyTuple))
    throw typeError(`${call}(): AF_INET address must be tuple, not ${typeOf(v ?? null).name}`);
  if (v.items.length < 2) throw typeError('AF_INET address must be a pair (host, port)');
  const port = asIndex(v.items[1]!);
  if (port === undefined)
    throw typeError(`'${typeOf(v.items[1]!).name}' object cannot be interpreted as an integer`);
  if (port < 0 || port > 65535) throw raised('OverflowError', `${call}(): port must be 0-65535.`);
  return [hostOf(v.items[0]), port];
}

function pathOf(v: Value | undefined): string {
  const path = typeof v === 'string' ? v : String.fromCharCode(...dataOf(v).subarray(0, 108));
  if (path.length > 107) throw raised('OSError', 'AF_UNIX path too long');
  if (path.startsWith('\0')) throw new NotSimulated('abstract Unix sockets in Python');
  return path;
}

function dataOf(v: Value | undefined): Uint8Array {
  const data = bytesOf(v ?? null);
  if (data) return data;
  throw typeError(`a bytes-like object is required, not '${typeOf(v ?? null).name}'`);
}

/** Applies SO_KEEPALIVE, TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT once the socket is open. */
function* applyOptions(socket: PyObject): Sys<void> {
  const fd = number(socket, '$fd');
  const isOn = option(socket, SOL_SOCKET, CONSTANTS.SO_KEEPALIVE);
  if (fd === undefined || isOn === undefined) return;
  const [time = 0, intvl = 0, probes = 0] = [4, 5, 6].map((name) =>
    asIndex(option(socket, SOL_TCP, name) ?? 0),
  );
  yield* sys.keepalive(fd, asIndex(isOn) ? { time, intvl, probes } : undefined);
}

/** Whether SO_LINGER holds a `struct linger` that is on, with a time of zero. */
function resetsOnClose(socket: PyObject): boolean {
  const linger = option(socket, SOL_SOCKET, CONSTANTS.SO_LINGER);
  if (!(linger instanceof Uint8Array)) return false;
  return linger.subarray(0, 4).some(Boolean) && !linger.subarray(4).some(Boolean);
}

const IN_PROGRESS = { 114: 'Operation already in progress', 115: 'Operation now in progress' };
const EISCONN = 106;

/** Returns 0, the number of an error that the kernel has no name for, or EAGAIN's for a timeout. */
function* connect(vm: Vm, socket: PyObject, to: Value | undefined): Sys<0 | 11 | 106 | 114 | 115> {
  if (socket.names.has('$closed')) throw new SysError('EBADF');
  if (socket.names.has('$connecting')) {
    const error = yield* finishConnect(socket);
    if (error && error.errno !== 'EAGAIN') throw error;
    return error ? 114 : 0;
  }
  if (socket.names.has('$fd')) return EISCONN;
  if (isUnix(socket)) {
    socket.names.set('$fd', yield* sys.connectUnix(pathOf(to)));
    socket.names.set('$peer', pathOf(to));
    return 0;
  }
  const [host, port] = addressOf('connect', to);
  const address = yield* lookUp(vm, host);
  const deadline = new Deadline(timeoutOf(socket));
  if (deadline.seconds === 0) {
    socket.names.set('$fd', yield* sys.startConnect(address, port));
    socket.names.set('$connecting', true);
    return 115;
  }
  const fd = yield* sys.attempt(
    vm.wait(function* () {
      return yield* sys.connect(address, port, yield* deadline.leftUs());
    }),
    'ETIMEDOUT',
  );
  if (fd instanceof SysError) {
    if ((deadline.seconds ?? Infinity) < CONNECT_SECONDS) return 11;
    throw fd;
  }
  socket.names.set('$fd', fd);
  yield* applyOptions(socket);
  return 0;
}

/** The timeout of one call, which MSG_DONTWAIT overrides. */
function timeoutWith(socket: PyObject, flags: Value | undefined): number | undefined {
  const bits = asIndex(flags ?? 0) ?? 0;
  if ((bits & ~(MSG_DONTWAIT | MSG_WAITALL)) !== 0)
    throw new NotSimulated(`the socket flags ${bits} in Python`);
  return timeoutOf(socket) ?? ((bits & MSG_DONTWAIT) === 0 ? undefined : 0);
}

function* recv(vm: Vm, socket: PyObject, [count, flags]: readonly Value[]): Sys<Uint8Array> {
  const most = asIndex(count ?? null);
  if (most === undefined) throw typeError('recv() takes an integer buffer size');
  if (most < 0) throw valueError('negative buffersize in recv');
  const fd = yield* fdOf(vm, socket, 'ENOTCONN');
  const seconds = timeoutWith(socket, flags);
  if (most === 0) return NO_BYTES;
  if (socket.names.has('$readShut')) {
    const rest = yield* sys.attempt(sys.readNow(fd, most), 'EAGAIN');
    return rest instanceof SysError ? NO_BYTES : rest;
  }
  let data = yield* receive(vm, fd, seconds, most);
  // A socket with a timeout is non-blocking for Linux, which then ignores MSG_WAITALL.
  const waitsForAll = seconds === undefined && ((asIndex(flags ?? 0) ?? 0) & MSG_WAITALL) !== 0;
  for (let part = data; waitsForAll && part.length > 0 && data.length < most;) {
    part = yield* receive(vm, fd, seconds, most - data.length);
    data = concatBytes([data, part]);
  }
  return data;
}

function* close(_vm: Vm, socket: PyObject): Sys<Value> {
  const fd = number(socket, '$fd');
  for (const name of ['$fd', '$connecting']) socket.names.delete(name);
  socket.names.set('$closed', true);
  if (fd === undefined) return null;
  if (resetsOnClose(socket)) yield* sys.reset(fd);
  yield* sys.close(fd);
  return null;
}

function* listen(vm: Vm, socket: PyObject, backlog: number): Sys<number> {
  const [host, port] = addressOf('bind', socket.names.get('$bound') ?? tuple('', 0));
  const address = yield* lookUp(vm, host);
  const fd = yield* sys.listen(address, port, 'tcp', backlog);
  const chosen = port === 0 ? (yield* sys.addresses(fd)).local.port : port;
  socket.names.set('$bound', tuple(address, chosen));
  return fd;
}

type Method = (vm: Vm, socket: PyObject, args: readonly Value[], named: Keywords) => Sys<Value>;
const METHODS: Record<string, Method> = wordTable({
  *bind(_vm, socket, [address]) {
    if (isUnix(socket)) {
      const fd = yield* sys.attempt(sys.listenUnix(pathOf(address)), 'EEXIST');
      if (fd instanceof SysError) throw new SysError('EADDRINUSE');
      socket.names.set('$fd', fd);
    } else addressOf('bind', address);
    socket.names.set('$bound', address!);
    return null;
  },
  *listen(vm, socket, [given]) {
    if (socket.names.has('$closed')) throw new SysError('EBADF');
    if (socket.names.has('$fd')) return null;
    if (isUnix(socket)) throw new SysError('EINVAL');
    const backlog = given === undefined ? 128 : Math.max(0, asIndex(given) ?? 0);
    socket.names.set('$fd', yield* listen(vm, socket, backlog));
    socket.names.set('$listens', true);
    yield* applyOptions(socket);
    return null;
  },
  *setsockopt(vm, socket, [level, name, value]) {
    const key = `${asIndex(level!)} ${asIndex(name!)}`;
    if (IGNORED_OPTIONS[key] !== undefined) vm.ignored.add('socket', IGNORED_OPTIONS[key]);
    socket.names.set(`$option ${key}`, asIndex(value!) ?? dataOf(value));
    yield* applyOptions(socket);
    return null;
  },
  *getsockopt(_vm, socket, [level, name]) {
    if (level !== SOL_SOCKET || name !== CONSTANTS.SO_ERROR)
      return option(socket, asIndex(level!)!, asIndex(name!)!) ?? 0;
    const error = yield* finishConnect(socket);
    return error && error.errno !== 'EAGAIN' ? errnoOf(error) : 0;
  },
  *accept(vm, socket) {
    const listener = yield* fdOf(vm, socket, 'EINVAL');
    const deadline = new Deadline(timeoutOf(socket));
    const { fd, peer, local } = yield* deadline.call(vm, { fd: listener, read: true }, (noWait) =>
      sys.accept(listener, noWait),
    );
    const accepted = newSocket(vm, socket.names.get('family')!, fd);
    const from = isUnix(socket) ? '' : tuple(peer.address, peer.port);
    const at = isUnix(socket) ? socket.names.get('$bound')! : tuple(local.address, local.port);
    accepted.names.set('$local', at);
    accepted.names.set('$peer', from);
    return tuple(accepted, from);
  },
  *connect(vm, socket, [to]) {
    const code = yield* connect(vm, socket, to);
    if (code === 0) return null;
    if (code === 11) throw timedOut();
    if (code === EISCONN)
      throw numbered(exceptionType('OSError'), code, 'Transport endpoint is already connected');
    throw numbered(exceptionType('BlockingIOError'), code, IN_PROGRESS[code]);
  },
  *connect_ex(vm, socket, [to]) {
    const code = yield* sys.attemptExcept(connect(vm, socket, to), 'EINTR');
    return code instanceof SysError ? errnoOf(code) : code;
  },
  recv,
  *recv_into(vm, socket, [into, count, flags]) {
    if (!(into instanceof PyByteArray))
      throw new NotSimulated('recv_into() with a buffer other than a bytearray');
    const most = Math.min(asIndex(count ?? 0) || Infinity, into.items.length);
    const data = yield* recv(vm, socket, [most, flags ?? 0]);
    data.forEach((byte, i) => (into.items[i] = byte));
    return data.length;
  },
  *send(vm, socket, [data, flags]) {
    const deadline = new Deadline(timeoutWith(socket, flags));
    return yield* send(vm, yield* fdOf(vm, socket, 'EPIPE'), deadline, dataOf(data));
  },
  *sendall(vm, socket, [data, flags]) {
    yield* sendAll(vm, yield* fdOf(vm, socket, 'EPIPE'), timeoutWith(socket, flags), dataOf(data));
    return null;
  },
  *makefile(vm, socket, [mode, buffering], named) {
    const fd = yield* fdOf(vm, socket, 'ENOTCONN');
    return fileOn(vm, yield* sys.dup(fd), fd, (mode ?? named.get('mode') ?? 'r') as string, {
      socket,
      encoding: codecName((named.get('encoding') ?? 'utf-8') as string),
      errors: (named.get('errors') ?? 'strict') as string,
      keepsEnds: (named.get('newline') ?? null) !== null,
      isUnbuffered: (buffering ?? named.get('buffering')) === 0,
    });
  },
  close,
  __exit__: close,
  *shutdown(vm, socket, [how]) {
    const fd = yield* fdOf(vm, socket, 'ENOTCONN');
    if (how !== CONSTANTS.SHUT_WR) socket.names.set('$readShut', true);
    if (how !== CONSTANTS.SHUT_RD) yield* sys.shutdown(fd);
    return null;
  },
  *getpeername(vm, socket) {
    if (yield* finishConnect(socket)) throw new SysError('ENOTCONN');
    const fd = yield* fdOf(vm, socket, 'ENOTCONN');
    if (socket.names.has('$peer')) return socket.names.get('$peer')!;
    if (socket.names.has('$listens')) throw new SysError('ENOTCONN');
    const { peer } = yield* sys.addresses(fd);
    return tuple(peer.address, peer.port);
  },
  *getsockname(vm, socket) {
    const { names } = socket;
    if (names.has('$closed')) throw new SysError('EBADF');
    if (isUnix(socket) || names.has('$local'))
      return names.get('$local') ?? names.get('$bound') ?? '';
    if (names.has('$fd') && !names.has('$listens')) {
      yield* finishConnect(socket);
      const ends = yield* sys.attempt(sys.addresses(number(socket, '$fd')!), 'ENOTCONN');
      if (!(ends instanceof SysError)) return tuple(ends.local.address, ends.local.port);
    }
    if (!names.has('$bound')) return tuple('0.0.0.0', 0);
    // Programs find a free port by binding to port 0.
    if (addressOf('bind', names.get('$bound'))[1] === 0)
      yield* sys.close(yield* listen(vm, socket, 0));
    const [host, port] = addressOf('bind', names.get('$bound'));
    return tuple(yield* lookUp(vm, host), port);
  },
});

const asSeconds = (seconds: number | undefined) => (seconds === undefined ? null : float(seconds));

define(
  SOCKET,
  {
    __enter__: (_vm, [self]) => self!,
    setblocking: (_vm, [self, flag]) =>
      setTimeoutOf(self as PyObject, asIndex(flag!) === 0 ? 0 : undefined),
    getblocking: (_vm, [self]) => timeoutOf(self as PyObject) !== 0,
    settimeout: (_vm, [self, seconds]) => setTimeoutOf(self as PyObject, secondsOf(seconds)),
    gettimeout: (_vm, [self]) => asSeconds(timeoutOf(self as PyObject)),
    fileno: (_vm, [self]) => number(self as PyObject, '$fd') ?? -1,
  },
  Object.fromEntries(
    Object.entries(METHODS).map(([name, method]): [string, Native] => [
      name,
      (vm, [self, ...args], named) => method(vm, self as PyObject, args, named),
    ]),
  ),
);

function socketModule(vm: Vm): Names {
  MAKERS.set(SOCKET, MAKER);
  return new Map<string, Value>([
    ...Object.entries(CONSTANTS),
    ...Object.entries(IGNORED_OPTIONS).map(([key, name]) => [name, Number(key.slice(2))] as const),
    ['socket', SOCKET],
    ['gaierror', GAIERROR],
    ['error', vm.builtins.get('OSError')!],
    ['timeout', vm.builtins.get('TimeoutError')!],
    ...natives(
      {
        getdefaulttimeout: (own) => asSeconds(own.held.get('socket timeout') as number | undefined),
        setdefaulttimeout: (own, [seconds]) => {
          own.held.set('socket timeout', secondsOf(seconds));
          return null;
        },
      },
      {
        *gethostname() {
          return (yield* sys.uname()).nodename;
        },
        *getfqdn() {
          return (yield* sys.uname()).nodename;
        },
        gethostbyname: (own, [name]) => lookUp(own, hostOf(name)),
        *gethostbyname_ex(own, [name]) {
          const addresses = yield* lookUpAll(own, hostOf(name));
          return tuple(name!, new PyList([]), new PyList([...addresses]));
        },
        *socketpair(own) {
          const ends = (yield* sys.socketpair()).map((fd) => newSocket(own, AF_UNIX, fd));
          for (const end of ends) end.names.set('$peer', '');
          return new PyTuple(ends);
        },
        *interfaces() {
          const { interfaces } = yield* sys.netinfo();
          return new PyTuple(
            interfaces
              .filter((each) => each.kind !== 'loopback')
              .flatMap((each) => each.addresses.map((address) => address.replace(/\/.*$/, ''))),
          );
        },
      },
    ),
  ]);
}
const MAKER = Object.freeze({
  run: (vm: Vm, [family, type, , fileno]: readonly Value[], named: Keywords) => {
    const kind = type ?? named.get('type');
    if (kind === CONSTANTS.SOCK_DGRAM) throw raised('OSError', 'not simulated: UDP in Python');
    if (kind === CONSTANTS.SOCK_RAW) throw new NotSimulated('raw sockets in Python');
    const fd = asIndex(fileno ?? named.get('fileno') ?? null);
    return newSocket(vm, family ?? named.get('family') ?? AF_INET, fd);
  },
  works: false,
});
NATIVE_MODULES.set('socket', socketModule);
