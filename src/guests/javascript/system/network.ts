/** Sockets and names for Node's library. No call blocks: the event loop waits for the descriptors. */
import {
  NO_STRAND,
  onStrand,
  SysError,
  sys,
  type Errno,
  type SocketAddress,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { newBytes, toBytes } from '../builtins/bytes.ts';
import { Fault } from '../fault.ts';
import { arrayOf } from '../iteration.ts';
import { natives } from '../realm.ts';
import type { Value } from '../values.ts';
import { networkFault, streamFault } from './failures.ts';

const parts = ({ address, port }: SocketAddress): Value[] => [address, port];

/** The size of a socket's send buffer. */
const PIECE_BYTES = 65536;

/** The result of a call, or undefined if it would have blocked. */
function* unlessWaiting<T>(call: Sys<T>, fault: (errno: Errno) => Fault): Sys<T | undefined> {
  const result = yield* sys.attempt(call);
  if (!(result instanceof SysError)) return result;
  if (result.errno !== 'EAGAIN') throw fault(result.errno);
  return undefined;
}

function lookupFault(errno: Errno, hostname: string, isQuery: Value): Fault {
  const isUnknown = errno === 'ENOTFOUND';
  const code = isUnknown ? errno : isQuery ? 'ETIMEOUT' : 'EAI_AGAIN';
  const syscall = isQuery ? 'queryA' : 'getaddrinfo';
  return new Fault(
    'Error',
    `${syscall} ${code} ${hostname}`,
    undefined,
    { ...(isQuery ? {} : { errno: isUnknown ? -3008 : -3001 }), code, syscall, hostname },
    [
      isQuery
        ? 'QueryReqWrap.onresolve [as oncomplete] (node:internal/dns/callback_resolver:47:19)'
        : 'GetAddrInfoReqWrap.onlookup [as oncomplete] (node:dns:108:26)',
    ],
  );
}

export const NETWORK = natives(
  {},
  {
    *listen(vm, _self, [host, port, backlog]) {
      const address = String(host as string);
      const result = yield* sys.attempt(sys.listen(address, Number(port), 'tcp', Number(backlog)));
      if (!(result instanceof SysError)) return result;
      throw networkFault(
        vm,
        result.errno,
        'listen',
        address.replace('localhost', '127.0.0.1'),
        Number(port),
      );
    },
    *listenUnix(vm, _self, [path]) {
      const address = String(path as string);
      const result = yield* sys.attempt(sys.listenUnix(address));
      if (!(result instanceof SysError)) return result;
      const errno = result.errno === 'EEXIST' ? 'EADDRINUSE' : result.errno;
      throw networkFault(vm, errno, 'listen', address);
    },
    /** fd, peer's address and port, own address and port */
    *accept(vm, _self, [fd]) {
      const result = yield* sys.attempt(sys.accept(Number(fd), true), 'EAGAIN');
      if (result instanceof SysError) return undefined;
      return arrayOf(vm, [result.fd, ...parts(result.peer), ...parts(result.local)]);
    },
    *connectUnix(vm, _self, [path]) {
      const address = String(path as string);
      const result = yield* sys.attempt(sys.connectUnix(address));
      if (result instanceof SysError) throw networkFault(vm, result.errno, 'connect', address);
      return result;
    },
    *startConnect(vm, _self, [host, port]) {
      const address = String(host as string);
      const number = Number(port);
      return yield* unlessWaiting(onStrand(vm.strand, sys.startConnect(address, number)), (errno) =>
        networkFault(vm, errno, 'connect', address, number),
      );
    },
    /** fd, own address and port */
    *finishConnect(vm, _self, [pending, host, port]) {
      const fd = yield* unlessWaiting(sys.finishConnect(Number(pending)), (errno) =>
        networkFault(vm, errno, 'connect', String(host as string), Number(port)),
      );
      if (fd === undefined) return undefined;
      return arrayOf(vm, [fd, ...parts((yield* sys.addresses(fd)).local)]);
    },
    *receive(vm, _self, [fd]) {
      vm.strand = ++vm.strands;
      const read = vm.wait(() => onStrand(vm.strand, sys.readNow(Number(fd))));
      const bytes = yield* unlessWaiting(read, (errno) => streamFault(errno, 'read'));
      return bytes && newBytes(vm, bytes);
    },
    /** Writes from an offset, and returns how many bytes fit. */
    *send(vm, _self, [fd, data, offset]) {
      const bytes = toBytes(data).slice(Number(offset), Number(offset) + PIECE_BYTES);
      const strand = vm.isBatching ? NO_STRAND : vm.strand;
      const write = vm.wait(() => onStrand(strand, sys.writeNow(Number(fd), bytes)));
      return (yield* unlessWaiting(write, (errno) => streamFault(errno, 'write'))) ?? 0;
    },
    *keepalive(_vm, _self, [fd, isOn, ms]) {
      const time = Math.floor(Number(ms) / 1000);
      // libuv sets its own interval and count along with the time.
      const options = time > 0 ? { time, intvl: 1, probes: 10 } : {};
      yield* sys.attempt(sys.keepalive(Number(fd), isOn ? options : undefined));
      return undefined;
    },
    *shutdown(vm, _self, [fd]) {
      yield* sys.attempt(vm.wait(() => sys.shutdown(Number(fd))));
      return undefined;
    },
    *reset(_vm, _self, [fd]) {
      yield* sys.reset(Number(fd));
      return undefined;
    },
    /** A query goes to the name server, without a look at /etc/hosts. */
    *startResolve(vm, _self, [name, isQuery]) {
      const hostname = String(name as string);
      const lookup = onStrand(vm.strand, sys.startResolve(hostname, isQuery ? 'A' : 'host'));
      return yield* unlessWaiting(lookup, (errno) => lookupFault(errno, hostname, isQuery));
    },
    *finishResolve(vm, _self, [pending, name, isQuery]) {
      const fault = (errno: Errno) => lookupFault(errno, String(name as string), isQuery);
      const result = yield* unlessWaiting(sys.finishResolve(Number(pending)), fault);
      if (result?.addresses.length === 0) throw fault('ENOTFOUND');
      return result && arrayOf(vm, [...result.addresses]);
    },
    /** name, address with its prefix, MAC: of each interface that is up */
    *interfaces(vm) {
      const { interfaces } = yield* sys.netinfo();
      return arrayOf(
        vm,
        interfaces.flatMap(({ name, addresses, mac }) =>
          addresses.map((address) => arrayOf(vm, [name, address, mac])),
        ),
      );
    },
  },
);
