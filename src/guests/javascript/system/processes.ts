/** The process, its children, its signals and its timers for Node's library. */
import {
  onStrand,
  SysError,
  sys,
  type FdMap,
  type Signal,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../../interpreter/ignored.ts';
import { newBytes } from '../builtins/bytes.ts';
import { Exit, addTimer, keepContext, removeTimer, watchKey } from '../event-loop.ts';
import { scopeOf } from '../async-scope.ts';
import { fail } from '../fault.ts';
import { arrayOf } from '../iteration.ts';
import { natives } from '../realm.ts';
import { JsArray, JsObject, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { attempt } from './failures.ts';

function record(vm: Vm, fields: Readonly<Record<string, Value>>): JsObject {
  const made = new JsObject(vm.realm.protos['Object']!);
  for (const [name, value] of Object.entries(fields)) made.props.set(name, value);
  return made;
}

const signalOf = (v: Value) => String(v as string).replace(/^SIG/, '') as Signal;

/** An executable by its name, along PATH; as execvp(3). */
function* findProgram(name: string, path: string): Sys<string> {
  if (name.includes('/')) return name;
  for (const folder of path.split(':')) {
    const full = `${folder === '' ? '.' : folder}/${name}`;
    const found = yield* sys.attempt(sys.access(full, { execute: true }));
    if (!(found instanceof SysError)) return full;
  }
  return name;
}

/** Random bytes in one piece: more would hold the machine up. */
const RANDOM_MAX = 1 << 28;

export const PROCESSES = natives(
  {
    exit: (_vm, _self, [code]) => {
      throw new Exit(Number(code ?? 0) & 255);
    },
    immediate: (vm, _self, [owner]) => {
      keepContext(vm, owner as JsObject);
      vm.loop.immediates.push(owner as JsObject);
      return undefined;
    },
    clearImmediate: (vm, _self, [owner]) => {
      vm.loop.immediates = vm.loop.immediates.filter((each) => each !== owner);
      return undefined;
    },
    clearTimer: (vm, _self, [owner]) => void removeTimer(vm, owner as JsObject),
    unref: (_vm, _self, [owner, off]) => {
      (owner as JsObject).props.set('\0unref', off !== false);
      return undefined;
    },
    tick: (vm, _self, [fn, args]) =>
      void vm.loop.ticks.push({
        fn,
        args: args instanceof JsArray ? args.items : [],
        ...scopeOf(vm),
      }),
    microtask: (vm, _self, [fn]) => void vm.jobs.push({ kind: 'call', fn, ...scopeOf(vm) }),
    /** A file operation is done: its callback runs in the next turn of the loop. */
    later: (vm, _self, [fn]) => void vm.loop.done.push({ fn, ...scopeOf(vm) }),
    /** What `AsyncLocalStorage` holds now; with a value, that instead. */
    context: (vm, _self, args) => {
      const before = vm.context;
      if (args.length > 0) [vm.context] = args;
      return before;
    },
    watch: (vm, _self, [fd, callback, write, idle]) => {
      const key = watchKey(Number(fd), write === true);
      const counts = idle !== true;
      if (callback === undefined) vm.loop.watches.delete(key);
      else
        vm.loop.watches.set(key, {
          fd: Number(fd),
          callback,
          write: write === true,
          counts,
          ...scopeOf(vm),
        });
      return undefined;
    },
    memory: (vm) => vm.pace.memoryBytes,
  },
  {
    *notice(_vm, _self, args) {
      yield* reportIgnored(...(args as [string, string]));
      return undefined;
    },
    *timer(vm, _self, [owner, delay]) {
      yield* addTimer(vm, owner as JsObject, Number(delay));
      return undefined;
    },
    *clock(vm) {
      const { unixUs, monotonicUs } = yield* sys.clock();
      return record(vm, { unixUs, monotonicUs });
    },
    *cpuTime() {
      return (yield* sys.cpuClock()).cpuUs;
    },
    *random(vm, _self, [count]) {
      const size = Number(count);
      if (size > RANDOM_MAX) fail('RangeError', 'Array buffer allocation failed');
      return newBytes(vm, yield* sys.random(size));
    },
    *who(vm) {
      const { uid, gid, groups } = yield* sys.getuid();
      const { nodename, release, version } = yield* sys.uname();
      return record(vm, {
        pid: yield* sys.getpid(),
        ppid: yield* sys.getppid(),
        uid,
        gid,
        groups: arrayOf(vm, [...groups]),
        hostname: nodename,
        release,
        version,
      });
    },
    *become(_vm, _self, [uid, gid, groups]) {
      const ids = (groups as JsArray).items.map(Number).sort((a, b) => a - b);
      const identity = { uid: Number(uid), gid: Number(gid), groups: ids };
      return !((yield* sys.attempt(sys.setuid(identity))) instanceof SysError);
    },
    *cwd(vm) {
      return yield* attempt(vm, 'getcwd', [], sys.getcwd);
    },
    *chdir(vm, _self, [path]) {
      const to = String(path as string);
      yield* attempt(vm, 'chdir', [yield* sys.getcwd(), to], () => sys.chdir(to));
      return undefined;
    },
    *umask(_vm, _self, [mask]) {
      const before = yield* sys.umask(Number(mask ?? 0));
      if (mask === undefined) yield* sys.umask(before);
      return before;
    },
    *kill(vm, _self, [pid, signal]) {
      const which = signal === 0 ? 0 : signalOf(signal ?? 'SIGTERM');
      yield* attempt(vm, 'kill', [], () => sys.kill(Number(pid), which));
      return true;
    },
    *handle(_vm, _self, [signal, on]) {
      yield* sys.sigaction(signalOf(signal), on === true ? 'catch' : 'default');
      return undefined;
    },
    *isTerminal(_vm, _self, [fd]) {
      return yield* sys.isatty(Number(fd));
    },
    *terminalSize(vm, _self, [fd]) {
      const { cols, rows } = yield* sys.winsize(Number(fd));
      return arrayOf(vm, [cols, rows]);
    },
    *pipe(vm) {
      return arrayOf(vm, [...(yield* sys.pipe())]);
    },
    /** file, argv, environment, folder, [child fd, own fd]..., callback, user, group */
    *spawn(vm, _self, [file, argv, env, cwd, fds, onExit, uid, gid]) {
      const environment: Record<string, string> = {};
      for (const [name, value] of (env as JsObject).props)
        if (typeof name === 'string' && value !== undefined)
          environment[name] = String(value as string);
      const words = (argv as JsArray).items.map((word) => String(word as string));
      const name = String(file as string);
      const path = yield* findProgram(name, environment['PATH'] ?? '/usr/local/bin:/usr/bin:/bin');
      yield* sys.sigaction('CHLD', 'catch');
      const own = (uid ?? gid ?? null) === null ? undefined : yield* sys.getuid();
      const identity = own && {
        uid: Number(uid ?? own.uid),
        gid: Number(gid ?? own.gid),
        groups: [],
      };
      const pid = yield* attempt(vm, `spawn ${name}`, [], () =>
        onStrand(
          vm.strand,
          sys.spawn({
            path,
            argv: words,
            env: environment,
            fds: (fds as JsArray).items.map((pair) => (pair as JsArray).items) as unknown as FdMap,
            ...(typeof cwd === 'string' ? { cwd } : {}),
            ...(identity && { identity }),
          }),
        ),
      );
      if (onExit !== undefined) vm.loop.children.set(pid, onExit);
      return pid;
    },
    *waitFor(vm, _self, [pid]) {
      const { exitCode, termSignal } = yield* vm.wait(() => sys.waitpid(Number(pid)));
      return arrayOf(vm, [exitCode ?? null, termSignal === undefined ? null : `SIG${termSignal}`]);
    },
  },
);
