/** Of `os/exec` and of what is left of processes in `os`. */
import { signalOfNumber, SysError, sys, type Signal } from '../../../linux/kernel/index.ts';
import { fromBytes } from '../sources.ts';
import { itemsOf, type GoSlice } from '../values.ts';
import type { Native } from '../native.ts';
import type { Vm } from '../vm.ts';
import { patient, sentence } from './system.ts';

const NAMES: Readonly<Record<string, string>> = {
  KILL: 'killed',
  TERM: 'terminated',
  INT: 'interrupt',
  HUP: 'hangup',
  SEGV: 'segmentation fault',
  ABRT: 'aborted',
};

const words = (slice: GoSlice) => (itemsOf(slice) as string[]).map(fromBytes);

export const PROCESSES: Readonly<Record<string, Native>> = {
  'os/exec.pipe': { waits: () => sys.pipe() },
  'os/exec.spawn': {
    *waits(
      vm: Vm,
      path: string,
      args: GoSlice,
      environment: GoSlice,
      folder: string,
      ...fds: readonly number[]
    ) {
      const env = Object.fromEntries(
        words(environment).map((pair) => {
          const at = pair.indexOf('=');
          return [pair.slice(0, at), pair.slice(at + 1)];
        }),
      );
      const options = {
        path: fromBytes(path),
        argv: words(args),
        env,
        fds: fds.map((from, i) => [i, from] as const),
        ...(folder === '' ? {} : { cwd: fromBytes(folder) }),
      };
      const pid = yield* patient(vm, () => sys.spawn(options));
      return pid instanceof SysError ? [0, sentence(pid)] : [pid, ''];
    },
  },
  'os/exec.watch': { waits: (_vm: Vm, pid: number) => sys.watchChild(pid) },
  'os/exec.reap': {
    *waits(_vm: Vm, pid: number) {
      const found = yield* sys.attempt(sys.waitpidNow(pid));
      if (found === undefined) return [0, '', sentence(new SysError('EAGAIN'))];
      if (found instanceof SysError) return [-1, '', sentence(found)];
      const { exitCode, termSignal } = found;
      return [exitCode ?? -1, termSignal ? (NAMES[termSignal] ?? termSignal) : '', ''];
    },
  },
  'os.kill': {
    *waits(vm: Vm, pid: number, number: number) {
      const signal = number === 0 ? 0 : (signalOfNumber(number) as Signal);
      const result = yield* patient(vm, () => sys.kill(pid, signal));
      return result instanceof SysError ? sentence(result) : '';
    },
  },
};
