/** Sockets and names for Node's library. A connection is waited for: the loop stands still until then. */
import { SysError, sys, type SocketAddress } from '../../../linux/kernel';
import { Fault } from '../fault';
import { arrayOf } from '../iteration';
import { natives } from '../realm';
import type { Value } from '../values';
import { networkFault } from './failures';

const parts = ({ address, port }: SocketAddress): Value[] => [address, port];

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
    /** fd, peer's address and port, own address and port */
    *accept(vm, _self, [fd]) {
      const { fd: made, peer, local } = yield* vm.wait(() => sys.accept(Number(fd)));
      return arrayOf(vm, [made, ...parts(peer), ...parts(local)]);
    },
    *connect(vm, _self, [host, port]) {
      const address = String(host as string);
      const result = yield* sys.attempt(vm.wait(() => sys.connect(address, Number(port))));
      if (!(result instanceof SysError)) return result;
      throw networkFault(vm, result.errno, 'connect', address, Number(port));
    },
    *keepalive(_vm, _self, [fd, isOn, ms]) {
      yield* sys.attempt(
        sys.keepalive(Number(fd), isOn ? { time: Math.floor(Number(ms) / 1000) } : undefined),
      );
      return undefined;
    },
    *shutdown(vm, _self, [fd]) {
      yield* sys.attempt(vm.wait(() => sys.shutdown(Number(fd))));
      return undefined;
    },
    *resolve(vm, _self, [name]) {
      const hostname = String(name as string);
      const result = yield* sys.attempt(vm.wait(() => sys.resolve(hostname)));
      if (result instanceof SysError) {
        const code = result.errno === 'ENOTFOUND' ? 'ENOTFOUND' : 'EAI_AGAIN';
        throw new Fault(
          'Error',
          `getaddrinfo ${code} ${hostname}`,
          undefined,
          {
            errno: code === 'ENOTFOUND' ? -3008 : -3001,
            code,
            syscall: 'getaddrinfo',
            hostname,
          },
          ['GetAddrInfoReqWrap.onlookup [as oncomplete] (node:dns:108:26)'],
        );
      }
      return arrayOf(vm, [...result.addresses]);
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
