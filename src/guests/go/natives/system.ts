/** Of `os`: files, the environment, the process. */
import {
  allowedCpus,
  errnoText,
  SysError,
  openFlagsOf,
  sys,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../../interpreter/ignored.ts';
import type { Native } from '../native.ts';
import { Exit } from '../exit.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { sliceOf } from '../values.ts';
import type { Vm } from '../vm.ts';

/** The C library's sentence, as Go writes it. */
export const sentence = (error: SysError): string => {
  const text = errnoText(error.errno);
  return text.charAt(0).toLowerCase() + text.slice(1);
};

/** Makes a call that signals may interrupt. */
export function* patient<T>(vm: Vm, make: () => Sys<T>): Sys<T | SysError> {
  for (;;) {
    const result = yield* sys.attempt(make());
    if (!(result instanceof SysError) || result.errno !== 'EINTR') return result;
    vm.signalled = true;
    yield* vm.takeSignals();
  }
}

function* change(vm: Vm, what: string, name: string, other: string, mode: number): Sys<string> {
  const path = fromBytes(name);
  const calls: Readonly<Record<string, () => Sys<unknown>>> = {
    mkdir: () => sys.mkdir(path, mode),
    rename: () => sys.rename(path, fromBytes(other)),
    chdir: () => sys.chdir(path),
    chmod: () => sys.chmod(path, mode),
  };
  if (what === 'remove') {
    const first = yield* patient(vm, () => sys.unlink(path));
    if (!(first instanceof SysError)) return '';
    const second = yield* patient(vm, () => sys.rmdir(path));
    if (!(second instanceof SysError)) return '';
    return sentence(second.errno === 'ENOTDIR' ? first : second);
  }
  const result = yield* patient(vm, calls[what]!);
  return result instanceof SysError ? sentence(result) : '';
}

function environment(vm: Vm): Map<string, string> {
  let known = vm.held.get('environment') as Map<string, string> | undefined;
  if (!known) {
    known = new Map(Object.entries(vm.environment).map(([k, v]) => [toBytes(k), toBytes(v)]));
    vm.held.set('environment', known);
  }
  return known;
}

function* ask(vm: Vm, what: string): Sys<string> {
  if (what === 'cwd') return toBytes(yield* sys.getcwd());
  if (what === 'hostname') return (yield* sys.uname()).nodename;
  const path = yield* sys.attempt(sys.readlink('/proc/self/exe'));
  return path instanceof SysError ? vm.argv[0]! : toBytes(path);
}

function* numCpu(): Sys<number> {
  return (yield* allowedCpus()).length;
}

export const SYSTEM: Readonly<Record<string, Native>> = {
  'runtime.NumCPU': { waits: numCpu },
  'runtime.maxProcs': {
    *waits(vm: Vm) {
      const wanted = vm.environment['GOMAXPROCS'] ?? '';
      return /^[1-9]\d*$/.test(wanted) ? Number(wanted) : yield* numCpu();
    },
  },
  'os.args': { plain: (vm: Vm) => sliceOf(vm.argv.map(toBytes)) },
  'os.exit': {
    plain: (_vm: Vm, code: number) => {
      throw new Exit(code & 255);
    },
  },
  'internal/ignored.report': {
    waits: (_vm: Vm, subject: string, what: string) => reportIgnored(subject, fromBytes(what)),
  },
  'internal/refusal.Note': {
    *waits(_vm: Vm, message: string) {
      yield* sys.recordNotSimulated(`go: ${fromBytes(message)}`);
      return message;
    },
  },
  'os.seek': {
    *waits(vm: Vm, fd: number, offset: number, whence: number) {
      const from = (['set', 'cur', 'end'] as const)[whence] ?? 'set';
      const result = yield* patient(vm, () => sys.lseek(fd, offset, from));
      return result instanceof SysError ? [0, sentence(result)] : [result, ''];
    },
  },
  'os.fsync': {
    *waits(vm: Vm, fd: number) {
      const result = yield* patient(vm, () => sys.fsync(fd));
      return result instanceof SysError ? sentence(result) : '';
    },
  },
  'os.open': {
    *waits(vm: Vm, name: string, flag: number, perm: number) {
      const flags = openFlagsOf(flag);
      const result = yield* patient(vm, () => sys.open(fromBytes(name), flags, perm));
      return result instanceof SysError ? [-1, sentence(result)] : [result, ''];
    },
  },
  'os.stat': {
    *waits(vm: Vm, name: string, follow: boolean) {
      const path = fromBytes(name);
      const found = yield* patient(vm, () => (follow ? sys.stat(path) : sys.lstat(path)));
      if (found instanceof SysError) return [0, 0, '', 0, sentence(found)];
      return [found.size, found.mode, found.type, found.mtimeUs, ''];
    },
  },
  'os.list': {
    *waits(vm: Vm, name: string) {
      const found = yield* patient(vm, () => sys.readdir(fromBytes(name)));
      if (found instanceof SysError) return [sliceOf([]), sentence(found)];
      return [sliceOf(found.map((each) => toBytes(each.name)).sort()), ''];
    },
  },
  'os.random': { plain: (vm: Vm) => vm.chance() >>> 0 },
  'os.change': { waits: change },
  'os.ask': { waits: ask },
  'os.Getpid': { waits: () => sys.getpid() },
  'os.Getppid': { waits: () => sys.getppid() },
  'os.Getuid': {
    *waits() {
      return (yield* sys.getuid()).uid;
    },
  },
  'os.Getgid': {
    *waits() {
      return (yield* sys.getuid()).gid;
    },
  },
  'os.getenv': {
    plain: (vm: Vm, name: string) => {
      const value = environment(vm).get(name);
      return [value ?? '', value !== undefined];
    },
  },
  'os.setenv': {
    plain: (vm: Vm, name: string, value: string, set: boolean) => {
      if (set) environment(vm).set(name, value);
      else environment(vm).delete(name);
    },
  },
  'os.Environ': {
    plain: (vm: Vm) => sliceOf([...environment(vm)].map(([name, value]) => `${name}=${value}`)),
  },
};
