/** The module socket over the simulated network: TCP, IPv4. */
import { wordTable } from '../../../lib/base';
import { SysError, sys, type Sys, errnoText } from '../../../linux/kernel';
import { toFloat } from '../arithmetic';
import { natives } from '../builtins';
import { NATIVE_MODULES } from '../importing';
import { osError } from '../os-error';
import { asIndex } from '../text';
import {
  builtInType,
  define,
  exceptionType,
  makeException,
  raised,
  typeError,
  typeOf,
} from '../classes';
import { PyObject, PyTuple, Raised, tuple, type Names, type Native, type Value } from '../values';
import type { Vm } from '../vm';
import { MAKERS } from '../calling';
import { fileOn } from './files';

const SOCKET = builtInType('socket');
const GAIERROR = builtInType('gaierror', exceptionType('OSError'));
GAIERROR.module = 'socket';
const number = (self: Value | undefined, name: string) =>
  (self as PyObject).names.get(name) as number | undefined;

function fdOf(self: Value | undefined): number {
  const fd = number(self, '$fd');
  if (fd === undefined) throw new Raised(osError('EBADF'));
  return fd;
}

export function* lookUp(vm: Vm, host: string): Sys<string> {
  if (host === '') return '0.0.0.0';
  if (/^\d+\.\d+\.\d+\.\d+$/.test(host)) return host;
  const result = yield* sys.attemptExcept(
    vm.wait(() => sys.resolve(host)),
    'EINTR',
  );
  if (result instanceof SysError) {
    const code = result.errno === 'EAI_AGAIN' ? -3 : -2;
    const reason = errnoText(code === -3 ? 'EAI_AGAIN' : 'ENOTFOUND');
    const made = makeException(GAIERROR, code, reason);
    made.names.set('errno', code);
    made.names.set('strerror', reason);
    made.names.set('filename', null);
    // The libc of Alpine has words of its own.
    throw new Raised(made);
  }
  const { addresses } = result;
  return addresses[0] ?? host;
}

function addressOf(v: Value | undefined): readonly [string, number] {
  if (!(v instanceof PyTuple))
    throw typeError(`AF_INET address must be tuple, not ${typeOf(v ?? null).name}`);
  return [String(v.items[0] as string), asIndex(v.items[1]!)!];
}

function made(fd: number, local: Value, peer: Value): PyObject {
  const socket = new PyObject(SOCKET);
  socket.names.set('$fd', fd);
  socket.names.set('$local', local);
  socket.names.set('$peer', peer);
  return socket;
}

const TIMED_OUT = 'timed out';
function* readable(vm: Vm, self: Value): Sys<void> {
  const seconds = (self as PyObject).names.get('$timeout');
  const timeout = seconds === undefined ? undefined : toFloat(seconds);
  if (timeout === undefined) return;
  const fd = fdOf(self);
  const ready = yield* vm.wait(() => sys.poll([{ fd, read: true }], Math.round(timeout * 1e6)));
  if (ready.length === 0) throw raised('TimeoutError', TIMED_OUT);
}

/** Applies SO_KEEPALIVE, TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT once the socket is open. */
function* applyKeepalive(self: Value | undefined): Sys<void> {
  const option = (level: number, name: number) => number(self, `$option ${level} ${name}`);
  const fd = number(self, '$fd');
  if (fd === undefined || option(1, 9) === undefined) return;
  const [time = 0, intvl = 0, probes = 0] = [4, 5, 6].map((name) => option(6, name));
  yield* sys.keepalive(fd, option(1, 9) ? { time, intvl, probes } : undefined);
}

function* connect(vm: Vm, [self, to]: readonly Value[]): Sys<Value> {
  const [host, port] = addressOf(to);
  const address = yield* lookUp(vm, host);
  const timeout = toFloat((self as PyObject).names.get('$timeout') ?? null);
  const fd = yield* vm.wait(() =>
    sys.connect(address, port, timeout === undefined ? undefined : Math.round(timeout * 1e6)),
  );
  (self as PyObject).names.set('$fd', fd);
  (self as PyObject).names.set('$peer', tuple(address, port));
  yield* applyKeepalive(self);
  return null;
}

const METHODS: Record<string, Native> = wordTable({
  *bind(_vm, [self, address]) {
    (self as PyObject).names.set('$bound', address!);
    return null;
  },
  *listen(vm, [self, given]) {
    const backlog = given === undefined ? 128 : Math.max(0, asIndex(given) ?? 0);
    const [host, port] = addressOf((self as PyObject).names.get('$bound') ?? tuple('', 0));
    const address = yield* lookUp(vm, host);
    const fd = yield* vm.wait(() => sys.listen(address, port, 'tcp', backlog));
    (self as PyObject).names.set('$fd', fd);
    yield* applyKeepalive(self);
    return null;
  },
  *setsockopt(_vm, [self, ...args]) {
    const [level = 0, name = 0, value = 0] = args.map((each) => asIndex(each));
    (self as PyObject).names.set(`$option ${level} ${name}`, value);
    yield* applyKeepalive(self);
    return null;
  },
  *accept(vm, [self]) {
    const noWait = number(self, '$timeout') === 0;
    if (!noWait) yield* readable(vm, self!);
    const { fd, peer, local } = yield* vm.wait(() => sys.accept(fdOf(self), noWait));
    const from = tuple(peer.address, peer.port);
    return tuple(made(fd, tuple(local.address, local.port), from), from);
  },
  connect,
  /** For the database clients. Other uses of AF_UNIX aren't simulated. */
  *_connect_unix(vm, [self, path]) {
    if (typeof path !== 'string') throw typeError('a socket path must be str');
    (self as PyObject).names.set('$fd', yield* vm.wait(() => sys.connectUnix(path)));
    return null;
  },
  *recv(vm, [self, count]) {
    yield* readable(vm, self!);
    return yield* vm.wait(() => sys.read(fdOf(self), asIndex(count!)!));
  },
  *send(vm, [self, data]) {
    const bytes = bytesOf(data);
    yield* vm.wait(() => sys.write(fdOf(self), bytes));
    return bytes.length;
  },
  *sendall(vm, [self, data]) {
    const bytes = bytesOf(data);
    yield* vm.wait(() => sys.write(fdOf(self), bytes));
    return null;
  },
  *close(_vm, [self]) {
    const fd = number(self, '$fd');
    if (fd !== undefined) yield* sys.close(fd);
    (self as PyObject).names.delete('$fd');
    return null;
  },
  *shutdown(vm, [self]) {
    yield* vm.wait(() => sys.shutdown(fdOf(self)));
    return null;
  },
});
METHODS['connect_ex'] = function* (vm, [self, to]) {
  const failed = yield* sys.attemptExcept(connect(vm, [self!, to!]), 'EINTR');
  return failed instanceof SysError ? osError(failed.errno).names.get('errno')! : 0;
};
METHODS['makefile'] = function* (vm, [self, mode = 'r']) {
  return fileOn(vm, yield* sys.dup(fdOf(self)), fdOf(self), mode as string);
};
METHODS['__exit__'] = METHODS['close']!;

function bytesOf(v: Value | undefined): Uint8Array {
  if (v instanceof Uint8Array) return v;
  throw typeError(`a bytes-like object is required, not '${typeOf(v ?? null).name}'`);
}

define(
  SOCKET,
  {
    __enter__: (_vm, [self]) => self!,
    setblocking: () => null,
    settimeout: (_vm, [self, seconds]) => {
      const { names } = self as PyObject;
      if (seconds === null) names.delete('$timeout');
      else names.set('$timeout', seconds!);
      return null;
    },
    gettimeout: (_vm, [self]) => (self as PyObject).names.get('$timeout') ?? null,
    fileno: (_vm, [self]) => number(self, '$fd') ?? -1,
    getpeername: (_vm, [self]) => (self as PyObject).names.get('$peer') ?? tuple('', 0),
    getsockname: (_vm, [self]) =>
      (self as PyObject).names.get('$local') ??
      (self as PyObject).names.get('$bound') ??
      tuple('0.0.0.0', 0),
  },
  METHODS,
);

function socketModule(vm: Vm): Names {
  MAKERS.set(SOCKET, MAKER);
  return new Map<string, Value>([
    ['AF_INET', 2],
    ['AF_INET6', 10],
    ['SOCK_STREAM', 1],
    ['SOCK_DGRAM', 2],
    ['SOL_SOCKET', 1],
    ['SO_REUSEADDR', 2],
    ['SO_REUSEPORT', 15],
    ['SHUT_RDWR', 2],
    ['SHUT_WR', 1],
    ['IPPROTO_TCP', 6],
    ['TCP_NODELAY', 1],
    ['SOL_TCP', 6],
    ['SO_KEEPALIVE', 9],
    ['TCP_KEEPIDLE', 4],
    ['TCP_KEEPINTVL', 5],
    ['TCP_KEEPCNT', 6],
    ['socket', SOCKET],
    ['gaierror', GAIERROR],
    ['error', vm.builtins.get('OSError')!],
    ['timeout', vm.builtins.get('TimeoutError')!],
    ...natives(
      {},
      {
        *gethostname() {
          return (yield* sys.uname()).nodename;
        },
        *getfqdn() {
          return (yield* sys.uname()).nodename;
        },
        *gethostbyname(own, [name]) {
          return yield* lookUp(own, name as string);
        },
        *create_connection(own, [to, timeout]) {
          const socket = new PyObject(SOCKET);
          if (timeout !== undefined && timeout !== null) socket.names.set('$timeout', timeout);
          yield* own.call(SOCKET.names.get('connect')!, [socket, to!]);
          return socket;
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
  run: (_vm: Vm, [, kind]: readonly Value[]) => {
    if (kind === 2) throw raised('OSError', 'not simulated: UDP in Python');
    return new PyObject(SOCKET);
  },
  works: false,
});
NATIVE_MODULES.set('socket', socketModule);
