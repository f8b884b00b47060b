/** The modules sys, os and os.path, time, signal, and the files of `open()`. */
import { tracebackText } from '../traceback.ts';
import { printTo } from '../output.ts';
import { getAttribute } from '../attributes.ts';
import { checkBuffer, wordTable } from '../../../lib/base/index.ts';
import {
  allowedCpus,
  onlineCpus,
  SysError,
  signalNumber,
  sys,
  type Signal,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { rowsOf } from '../../servers/gosu.ts';
import { toFloat } from '../arithmetic.ts';
import { natives } from '../builtins.ts';
import { settle, NATIVE_MODULES, SOURCE_MODULES } from '../importing.ts';
import { getItem, namesDict } from '../keys.ts';
import { environmentOf, makeEnviron } from './environ.ts';
import { osError } from '../os-error.ts';
import { pathText } from '../paths.ts';
import { STREAM, fileOn } from './files.ts';
import { OBJECT, TUPLE, plain, typeError, typeOf, valueError } from '../classes.ts';
import { repr, asIndex } from '../text.ts';
import {
  PyClass,
  PyDict,
  PyList,
  PyModule,
  PyObject,
  PyTuple,
  Raised,
  float,
  tuple,
  type Names,
  type Native,
  type Value,
} from '../values.ts';
import { strftime } from './strftime.ts';
import { lineOf, type Vm } from '../vm.ts';
import { traceObjects, frameOf } from '../trace-objects.ts';

/** A failed call as the OSError that names the path. */
export function* about<T>(vm: Vm, path: Value, make: () => Sys<T>, otherPath?: Value): Sys<T> {
  yield* settle(vm);
  return yield* orOsError(vm, path, make, otherPath);
}

/** Like `about`, but leaves the buffers of open files alone. */
export function* orOsError<T>(vm: Vm, path: Value, make: () => Sys<T>, otherPath?: Value): Sys<T> {
  const result = yield* sys.attemptExcept(vm.wait(make), 'EINTR');
  if (!(result instanceof SysError)) return result;
  throw new Raised(osError(result.errno, path, otherPath));
}

export const text = pathText;

function* expandUser(vm: Vm, path: string): Sys<string> {
  const [, name, rest = ''] = /^~([^/]*)(.*)$/s.exec(path) ?? [];
  if (name === undefined) return path;
  let home = name === '' ? vm.environment['HOME'] : undefined;
  if (home === undefined) {
    const [at, key] = name === '' ? [2, String((yield* sys.getuid()).uid)] : [0, name];
    home = (yield* rowsOf('/etc/passwd')).find((row) => row[at] === key)?.[5];
  }
  return home === undefined ? path : home.replace(/\/+$/, '') + rest || '/';
}

const stream = (vm: Vm, name: 'stdin' | 'stdout' | 'stderr', fd: number) => {
  const made = new PyObject(STREAM);
  made.names.set('$stream', name);
  made.names.set('name', `<${name}>`);
  made.names.set('mode', name === 'stdin' ? 'r' : 'w');
  made.names.set('encoding', 'utf-8');
  made.names.set('errors', name === 'stderr' ? 'backslashreplace' : 'strict');
  made.names.set('closed', false);
  made.names.set('buffer', fileOn(vm, fd, `<${name}>`, fd ? 'wb' : 'rb', { isUnbuffered: true }));
  return made;
};

const VERSION_INFO = Object.freeze(new PyClass('sys.version_info', [TUPLE]));

/** Frames of deep recursion are small, but not free. */
const FRAMES_MAX = 200_000;

const made = (name: string, fields: readonly (readonly [string, Value])[]): PyObject => {
  const object = new PyObject(Object.freeze(new PyClass(name, [OBJECT])));
  for (const [key, value] of fields) object.names.set(key, value);
  return object;
};
const implementation = (version: Value, numbers: readonly number[]) =>
  made('SimpleNamespace', [
    ['name', 'cpython'],
    ['cache_tag', `cpython-3${numbers[1]!}`],
    ['version', version],
  ]);
const flags = () =>
  made(
    'sys.flags',
    [
      'debug',
      'inspect',
      'interactive',
      'optimize',
      'verbose',
      'no_site',
      'utf8_mode',
      'warn_default_encoding',
    ].map((name) => [name, 0] as const),
  );
const floatInfo = () =>
  made('sys.float_info', [
    ['max', float(Number.MAX_VALUE)],
    ['min', float(2.2250738585072014e-308)],
    ['epsilon', float(2.220446049250313e-16)],
    ['dig', 15],
    ['mant_dig', 53],
    ['max_exp', 1024],
    ['radix', 2],
  ]);

/** In 64-bit CPython 3.12. */
function sizeOf(value: Value): number {
  const v = plain(value);
  if (typeof v === 'string') return 41 + v.length + (/^[\x20-\x7f]*$/.test(v) ? 0 : v.length);
  if (v instanceof PyList) return 56 + 8 * v.items.length;
  if (v instanceof PyTuple) return 40 + 8 * v.items.length;
  if (v instanceof PyDict) return v.entries.size === 0 ? 64 : v.entries.size < 6 ? 184 : 352;
  if (v instanceof Uint8Array) return 33 + v.length;
  if (typeof v === 'number' || typeof v === 'bigint')
    return 28 + 4 * Math.floor((v.toString(2).length - 1) / 30);
  return v === null ? 16 : 48;
}

/** `sys._getframe` */
function frameObject(vm: Vm, depth: number): Value {
  const frame = vm.frames.at(-1 - depth);
  if (!frame) throw valueError('call stack is not deep enough');
  const object = frameOf(lineOf(frame));
  object.names.set('f_back', depth + 1 < vm.frames.length ? frameObject(vm, depth + 1) : null);
  return object;
}

const SYS_CALLS: Record<string, Native> = wordTable({
  exit: (vm, args) => {
    throw vm.exception('SystemExit', ...args);
  },
  getrecursionlimit: (vm) => vm.deepest,
  setrecursionlimit: (vm, [limit]) => {
    if (typeof limit !== 'number' || limit < 1)
      throw valueError('recursion limit must be greater or equal than 1');
    vm.deepest = Math.min(limit, FRAMES_MAX);
    return null;
  },
  getsizeof: (_vm, [v]) => sizeOf(v!),
  getrefcount: () => 2,
  getfilesystemencoding: () => 'utf-8',
  getfilesystemencodeerrors: () => 'surrogateescape',
  getswitchinterval: () => float(0.005),
  setswitchinterval: () => null,
  gettrace: () => null,
  settrace: () => null,
  unraisablehook: () => null,
  setprofile: () => null,
  getprofile: () => null,
  is_finalizing: () => false,
  exception: (vm) => vm.handledNow() ?? null,
  _getframe: (vm, [depth]) => frameObject(vm, Number(depth ?? 0)),
  getdefaultencoding: () => 'utf-8',
  exc_info: (vm) => {
    const error = vm.handledNow();
    return error ? tuple(error.type, error, traceObjects(error.trace)) : tuple(null, null, null);
  },
  intern: (_vm, [v]) => v!,
});

function* displayhook(vm: Vm, [value]: readonly Value[]): Sys<Value> {
  if (value === null) return null;
  const written = `${yield* repr(vm, value!)}\n`;
  const write = getAttribute(vm, vm.modules.get('sys')!.names.get('stdout')!, 'write') as Value;
  yield* vm.call(write, [written]);
  vm.builtins.set('_', value!);
  return null;
}

function* excepthook(vm: Vm, [, error]: readonly Value[]): Sys<Value> {
  if (error instanceof PyObject) yield* printTo(vm, 'stderr', yield* tracebackText(vm, error));
  return null;
}

function sysModule(vm: Vm): Names {
  const version = vm.environment['PYTHON_VERSION'] ?? '3.10.5';
  const numbers = version.split('.').map(Number);
  const info = new PyObject(VERSION_INFO);
  info.inner = new PyTuple([...numbers, 'final', 0]);
  ['major', 'minor', 'micro'].forEach((name, i) => info.names.set(name, numbers[i]!));
  const streams = (['stdin', 'stdout', 'stderr'] as const).map((name, fd) => stream(vm, name, fd));
  const modules = namesDict(vm.modules);
  return new Map<string, Value>([
    ['argv', new PyList([...vm.argv])],
    ['path', new PyList([])],
    ['modules', modules],
    ['version', `${version} (main, Jul 19 2022, 00:40:42) [GCC 11.2.1 20220219]`],
    ['version_info', info],
    ['platform', 'linux'],
    ['byteorder', 'little'],
    ['maxsize', 9_223_372_036_854_775_807n],
    ['executable', `${vm.prefix}/bin/python`],
    ...['prefix', 'base_prefix', 'exec_prefix', 'base_exec_prefix'].map((name): [string, Value] => [
      name,
      name.startsWith('base') ? '/usr/local' : vm.prefix,
    ]),
    ['hexversion', (3 << 24) | (numbers[1]! << 16) | (numbers[2]! << 8) | 0xf0],
    ['implementation', implementation(info, numbers)],
    ['flags', flags()],
    ['float_info', floatInfo()],
    ['maxunicode', 0x10ffff],
    ['float_repr_style', 'short'],
    ['copyright', 'Copyright (c) 2001-2023 Python Software Foundation.'],
    ['orig_argv', new PyList(['python', ...vm.argv])],
    ['warnoptions', new PyList([])],
    ['dont_write_bytecode', true],
    ['pycache_prefix', null],
    ['platlibdir', 'lib'],
    ['api_version', 1013],
    ['abiflags', ''],
    ['meta_path', new PyList([])],
    ['path_hooks', new PyList([])],
    ['builtin_module_names', new PyTuple(['builtins', 'sys', 'time'])],
    ['__stdin__', streams[0]!],
    ['__stdout__', streams[1]!],
    ['__stderr__', streams[2]!],
    ['stdin', streams[0]!],
    ['stdout', streams[1]!],
    ['stderr', streams[2]!],
    ...natives(SYS_CALLS, { displayhook, excepthook, __excepthook__: excepthook }),
  ]);
}

const OS_QUICK: Record<string, Native> = wordTable({
  getenv: (vm, [name, fallback]) => {
    const environ = plain(vm.modules.get('os')!.names.get('environ')!);
    const found = getItem(environ as PyDict, name!);
    return found === undefined ? (fallback ?? null) : found;
  },
});

/** A call without a result. Its error names the first path, and with `hasTwoPaths` the second too. */
const done = (call: (args: readonly string[]) => Sys<unknown>, hasTwoPaths = false): Native =>
  function* (vm, args): Sys<Value> {
    const texts: string[] = [];
    for (const arg of args) texts.push(typeof arg === 'number' ? '' : text(arg));
    yield* about(vm, args[0]!, () => call(texts), hasTwoPaths ? args[1] : undefined);
    return null;
  };

const OS_WORKS: Record<string, Native> = wordTable({
  cpu_count: () => onlineCpus(),
  *_allowed_cpus() {
    return new PyList(yield* allowedCpus());
  },
  getcwd: () => sys.getcwd(),
  getpid: () => sys.getpid(),
  getppid: () => sys.getppid(),
  *uname() {
    const u = yield* sys.uname();
    return tuple(u.sysname, u.nodename, u.release, u.version, u.machine);
  },
  *listdir(vm, [path = '.']) {
    const entries = yield* about(vm, path, () => sys.readdir(text(path)));
    const names = entries.map(({ name }) => name).filter((name) => name !== '.' && name !== '..');
    return new PyList(names);
  },
  chdir: done(([path]) => sys.chdir(path!)),
  mkdir: done(([path]) => sys.mkdir(path!)),
  *makedirs(vm, [path, , exists], named) {
    const full = normal(text(path));
    if ((exists ?? named.get('exist_ok')) === true && (yield* probe(full, 'dir')) === true)
      return null;
    let parent = full.startsWith('/') ? '' : '.';
    for (const part of full.split('/').slice(0, -1)) {
      if (part === '') continue;
      parent += `/${part}`;
      if ((yield* probe(parent, 'dir')) !== true) yield* about(vm, parent, () => sys.mkdir(parent));
    }
    yield* about(vm, path!, () => sys.mkdir(full));
    return null;
  },
  rmdir: done(([path]) => sys.rmdir(path!)),
  remove: done(([path]) => sys.unlink(path!)),
  unlink: done(([path]) => sys.unlink(path!)),
  rename: done(([from, to]) => sys.rename(from!, to!), true),
  replace: done(([from, to]) => sys.rename(from!, to!), true),
  symlink: done(([from, to]) => sys.symlink(from!, to!), true),
  *readlink(vm, [path]) {
    return yield* about(vm, path!, () => sys.readlink(text(path)));
  },
  *chmod(vm, [path, mode]) {
    yield* about(vm, path!, () => sys.chmod(text(path), mode as number));
    return null;
  },
  *kill(vm, [pid, number]) {
    const signal = SIGNALS.find(([, each]) => each === asIndex(number!))?.[0];
    const which = asIndex(number!) === 0 ? 0 : (signal?.slice(3) as Signal | undefined);
    if (which === undefined) throw new Raised(osError('EINVAL'));
    yield* about(vm, null, () => sys.kill(pid as number, which));
    yield* vm.takeSignals();
    return null;
  },
  _exit: ((_vm, [code]) => sys.exit((code as number) ?? 0)) as Native,
  *urandom(vm, [count]) {
    yield* vm.claim(checkBuffer(Number(count)));
    return yield* sys.random(Number(count));
  },
  *system(_vm, [line]) {
    const pid = yield* sys.spawn({
      path: '/bin/sh',
      argv: ['sh', '-c', text(line)],
      env: environmentOf(_vm),
      fds: [0, 1, 2].map((fd) => [fd, fd] as const),
    });
    const status = yield* _vm.wait(() => sys.waitpid(pid));
    return status.exitCode === undefined ? signalNumber(status.termSignal!) : status.exitCode * 256;
  },
});

function* probe(path: Value | undefined, type: string): Sys<Value> {
  const s = yield* sys.attemptExcept(sys.stat(text(path)), 'EINTR');
  if (s instanceof SysError) return false;
  return type === '' || s.type === type;
}

function joined(parts: readonly string[]): string {
  let path = parts[0] ?? '';
  for (const part of parts.slice(1)) {
    if (part.startsWith('/')) path = part;
    else path += path === '' || path.endsWith('/') ? part : `/${part}`;
  }
  return path;
}

export function normal(path: string): string {
  const out: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..' && out.length > 0 && out.at(-1) !== '..') out.pop();
    else if (part !== '..' || !path.startsWith('/')) out.push(part);
  }
  return (path.startsWith('/') ? '/' : '') + out.join('/') || '.';
}

function cut(path: string): readonly [string, string] {
  const at = path.lastIndexOf('/') + 1;
  const head = path.slice(0, at);
  return [/^\/+$/.test(head) ? head : head.replace(/\/+$/, ''), path.slice(at)];
}

function extension(path: string): readonly [string, string] {
  const found = /^(.*[^/.][^/.]*?|.*\/?[^/]+?)(\.[^./]*)$/.exec(path);
  return found && !/(^|\/)$/.test(found[1]!) ? [found[1]!, found[2]!] : [path, ''];
}

function pathModule(): Names {
  return new Map<string, Value>([
    ['sep', '/'],
    ...natives(
      {
        join: (_vm, args) => joined(args.map(text)),
        basename: (_vm, [p]) => cut(text(p))[1],
        dirname: (_vm, [p]) => cut(text(p))[0],
        split: (_vm, [p]) => tuple(...cut(text(p))),
        splitext: (_vm, [p]) => tuple(...extension(text(p))),
        normpath: (_vm, [p]) => normal(text(p)),
        isabs: (_vm, [p]) => text(p).startsWith('/'),
      },
      {
        expanduser: (vm, [p]) => expandUser(vm, text(p)),
        exists: (_vm, [p]) => probe(p, ''),
        isfile: (_vm, [p]) => probe(p, 'file'),
        isdir: (_vm, [p]) => probe(p, 'dir'),
        *abspath(_vm, [p]) {
          return normal(joined([yield* sys.getcwd(), text(p)]));
        },
        *relpath(_vm, [p, start]) {
          if (text(p) === '') throw valueError('no path specified');
          const cwd = yield* sys.getcwd();
          const [to, from] = [text(p), text(start ?? '.')].map((path) =>
            normal(joined([cwd, path]))
              .split('/')
              .filter((part) => part !== ''),
          ) as [string[], string[]];
          const fork = from.findIndex((part, i) => part !== to[i]);
          const shared = fork < 0 ? from.length : fork;
          return [...from.slice(shared).fill('..'), ...to.slice(shared)].join('/') || '.';
        },

        *getsize(vm, [p]) {
          return (yield* about(vm, p!, () => sys.stat(text(p)))).size;
        },
        *getmtime(vm, [p]) {
          return float((yield* about(vm, p!, () => sys.stat(text(p)))).mtimeUs / 1e6);
        },
      },
    ),
  ]);
}

function osModule(vm: Vm): Names {
  const path = new PyModule('posixpath', pathModule());
  vm.modules.set('os.path', path);
  return new Map<string, Value>([
    ['environ', makeEnviron(vm)],
    ['path', path],
    ['sep', '/'],
    ['linesep', '\n'],
    ['name', 'posix'],
    ['error', vm.builtins.get('OSError')!],
    ...natives(OS_QUICK, OS_WORKS),
  ]);
}

function timeModule(): Names {
  return new Map<string, Value>(
    natives(
      {},
      {
        *time() {
          return float((yield* sys.clock()).unixUs / 1e6);
        },
        *time_ns() {
          return (yield* sys.clock()).unixUs * 1000;
        },
        *monotonic() {
          return float((yield* sys.clock()).monotonicUs / 1e6);
        },
        *perf_counter() {
          return float((yield* sys.clock()).monotonicUs / 1e6);
        },
        *process_time() {
          return float((yield* sys.cpuClock()).cpuUs / 1e6);
        },
        *sleep(vm, [seconds]) {
          const s = toFloat(seconds!);
          if (s === undefined)
            throw typeError(
              `'${typeOf(seconds!).name}' object cannot be interpreted as an integer`,
            );
          if (s < 0) throw valueError('sleep length must be non-negative');
          const until = (yield* sys.clock()).monotonicUs + Math.round(s * 1e6);
          yield* vm.wait(function* () {
            const { monotonicUs } = yield* sys.clock();
            yield* sys.sleep(Math.max(0, until - monotonicUs));
          });
          return null;
        },
        *format(_vm, [format, us]) {
          return strftime(text(format), us as number);
        },
      },
    ),
  );
}

/** By their numbers on Linux. */
export const SIGNALS: readonly (readonly [string, number])[] = (
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG ' +
  'XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'
)
  .split(' ')
  .map((name, i) => [`SIG${name}`, i + 1]);

function signalModule(): Names {
  return new Map<string, Value>([
    ...SIGNALS,
    ['SIG_DFL', 0],
    ['SIG_IGN', 1],
    ...natives(
      {},
      {
        *signal(vm, [number, handler]) {
          const signal = SIGNALS.find(([, each]) => each === asIndex(number!))?.[0]?.slice(3) as
            | Signal
            | undefined;
          if (signal === undefined) throw valueError('signal number out of range');
          const before = vm.handlers.get(signal) ?? 0;
          const usual = asIndex(handler!);
          if (usual === 0 || usual === 1) {
            vm.handlers.delete(signal);
            yield* sys.sigaction(signal, usual === 0 ? 'default' : 'ignore');
          } else {
            vm.handlers.set(signal, handler!);
            yield* sys.sigaction(signal, 'catch');
          }
          return before;
        },
        *pause(vm) {
          yield* vm.wait(() => sys.sleep(1e15));
          return null;
        },
      },
    ),
  ]);
}

NATIVE_MODULES.set('sys', sysModule);
NATIVE_MODULES.set('os', osModule);
NATIVE_MODULES.set('_clock', timeModule);
NATIVE_MODULES.set('signal', signalModule);
SOURCE_MODULES.set(
  '_signals',
  `from enum import IntEnum
class Signals(IntEnum):
${SIGNALS.map(([name, number]) => `    ${name} = ${number}\n`).join('')}`,
);
NATIVE_MODULES.set('posixpath', pathModule);
NATIVE_MODULES.set('builtins', (vm) => vm.builtins);
