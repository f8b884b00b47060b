/** Of `net` and `os/signal`: sockets, names, signals; and of `runtime` who called. */
import {
  NO_STRAND,
  onStrand,
  signalOfNumber,
  SysError,
  sys,
  type Signal,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { toBytes } from '../sources.ts';
import { typeText } from '../type-text.ts';
import { resetSignal } from '../signals.ts';
import type { Native } from '../native.ts';
import { WIDTH } from '../code.ts';
import { makeTrace } from '../trace.ts';
import { Closure, sliceOf, type Iface } from '../values.ts';
import type { Vm } from '../vm.ts';
import { patient, sentence } from './system.ts';

function* serverOf(): Sys<string> {
  const text = yield* sys.attempt(sys.readText('/etc/resolv.conf'));
  const found = text instanceof SysError ? undefined : /^nameserver\s+(\S+)/m.exec(text)?.[1];
  return `${found ?? '127.0.0.1'}:53`;
}

/** The frame so many calls above the one that asks. */
function callerAt(vm: Vm, skip: number) {
  const { frames } = vm.current;
  const frame = frames[frames.length - 1 - skip];
  if (!frame) return undefined;
  const at = frame.code.places[Math.max(0, frame.pc / WIDTH - 1)]!;
  return { name: frame.fn.name, place: vm.program.sources.place(at) };
}

/** Go turns on TCP keepalive by default. */
const KEEPALIVE = Object.freeze({ time: 15, intvl: 15 });

function* started(vm: Vm, start: () => Sys<number>): Sys<unknown> {
  const fd = yield* patient(vm, () => onStrand(vm.current.work.strand, start()));
  return fd instanceof SysError ? [-1, sentence(fd)] : [fd, ''];
}

export const NETWORK: Readonly<Record<string, Native>> = {
  'net.nameServer': { waits: serverOf },
  'net.startResolve': {
    waits: (vm: Vm, name: string) => started(vm, () => sys.startResolve(name)),
  },
  'net.finishResolve': {
    *waits(vm: Vm, fd: number) {
      const found = yield* patient(vm, () => sys.finishResolve(fd));
      if (found instanceof SysError)
        return [sliceOf([]), found.errno === 'ENOTFOUND' ? '' : sentence(found)];
      return [sliceOf(found.addresses.filter((each) => !each.includes(':'))), ''];
    },
  },
  'net.startConnect': {
    waits: (vm: Vm, address: string, port: number) =>
      started(vm, () => sys.startConnect(address, port)),
  },
  'net.finishConnect': {
    *waits(vm: Vm, pending: number, idleSeconds: number) {
      const fd = yield* patient(vm, () => sys.finishConnect(pending));
      if (fd instanceof SysError) return [-1, '', sentence(fd)];
      if (idleSeconds > 0) yield* sys.keepalive(fd, { ...KEEPALIVE, time: idleSeconds });
      const { local } = yield* sys.addresses(fd);
      return [fd, `${local.address}:${local.port}`, ''];
    },
  },
  'net.listen': {
    *waits(vm: Vm, address: string, given: number) {
      let port = given;
      for (let tries = 0; ; tries++) {
        if (given === 0) port = 32_768 + (vm.chance() % 28_000);
        const fd = yield* patient(vm, () =>
          sys.listen(address === '0.0.0.0' ? '::' : address, port),
        );
        if (!(fd instanceof SysError)) yield* sys.keepalive(fd, KEEPALIVE);
        if (!(fd instanceof SysError)) return [fd, port, ''];
        if (given !== 0 || tries > 20) return [-1, 0, sentence(fd)];
      }
    },
  },
  'net.accept': {
    *waits(vm: Vm, fd: number) {
      const found = yield* patient(vm, () => sys.accept(fd, true));
      if (found instanceof SysError) return [-1, '', '', sentence(found)];
      const { local, peer } = found;
      vm.accepted.set(found.fd, { strand: NO_STRAND });
      return [found.fd, `${local.address}:${local.port}`, `${peer.address}:${peer.port}`, ''];
    },
  },
  'os/signal.catch': {
    *waits(vm: Vm, number: number, how: number, deliver: Closure) {
      vm.onSignal = deliver;
      const signal = signalOfNumber(number) as Signal | undefined;
      if (!signal || signal === 'KILL' || signal === 'STOP') return;
      if (how === 1) vm.notified.add(signal);
      else vm.notified.delete(signal);
      if (how === 0) yield* resetSignal(signal);
      else yield* sys.sigaction(signal, how === 1 ? 'catch' : 'ignore');
    },
  },
  'runtime.caller': {
    plain: (vm: Vm, skip: number) => {
      const found = callerAt(vm, skip);
      if (!found) return ['', '', 0, false];
      return [found.name, toBytes(found.place.file.path), found.place.line, true];
    },
  },
  /** What a function is called: `main.main.func1`, `main.(*Shop).List-fm`. */
  'runtime.nameOf': {
    plain: (_vm: Vm, face: Iface | null) => {
      const fn = face?.value;
      return fn instanceof Closure ? `${fn.fn.name}${fn.self ? '-fm' : ''}` : '';
    },
  },
  'runtime.trace': { plain: (vm: Vm) => makeTrace(vm.program, vm.current, false) },
  'encoding/json.typeName': {
    plain: (_vm: Vm, face: Iface | null) => (face ? typeText(face.type) : 'nil'),
  },
  'math/rand.next': {
    plain: (vm: Vm) => (vm.chance() & 0x1fffff) * 2 ** 32 + vm.chance(),
  },
};
