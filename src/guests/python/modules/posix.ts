/** The part of the module os that is close to the system (`Modules/posixmodule.c`): descriptors and processes. */
import {
  SysError,
  openFlagsOf,
  signalNumber,
  sys,
  type Sys,
  type Termios,
  type WaitStatus,
} from '../../../linux/kernel/index.ts';
import { toFloat } from '../arithmetic.ts';
import { natives } from '../builtins.ts';
import { bytesOf, typeError } from '../classes.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { asIndex } from '../text.ts';
import { PyList, tuple, type Native, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { environmentOf } from './environ.ts';
import { Deadline } from './socket-waits.ts';
import { about, orOsError, text } from './system.ts';

const number = (v: Value | undefined) => asIndex(v!)!;

/** From a user's ID, a group's ID and a list of further groups. */
export const identityOf = ([uid, gid, groups]: readonly Value[]) => ({
  uid: number(uid),
  gid: number(gid),
  groups: (groups as PyList).items.map(number).sort((a, b) => a - b),
});

/** As wait(2) tells it in one number. */
const statusOf = ({ exitCode, termSignal }: WaitStatus) =>
  exitCode === undefined ? signalNumber(termSignal!) : exitCode * 256;

function* wait(vm: Vm, pid: number, options: number): Sys<Value> {
  const found = yield* about(vm, null, () =>
    (options & 1) === 0 ? sys.waitpid(pid) : sys.waitpidNow(pid),
  );
  return found ? tuple(found.pid, statusOf(found)) : tuple(0, 0);
}

/** The child is a copy of this process, which goes on from the same place. */
function* fork(vm: Vm): Sys<Value> {
  if (!vm.canFork()) throw typeError('not simulated: os.fork() within a call from built-in code');
  const fds = yield* sys.fds();
  return yield* about(vm, null, () =>
    sys.spawn({
      program: 'python3',
      image: vm,
      argv: ['python', ...vm.argv],
      env: environmentOf(vm),
      fds: fds.map((fd) => [fd, fd] as const),
    }),
  );
}

const POSIX: Record<string, Native> = {
  *open(vm, [path, flags]) {
    return yield* about(vm, path!, () => sys.open(text(path), openFlagsOf(number(flags))));
  },
  *close(vm, [fd]) {
    yield* about(vm, null, () => sys.close(number(fd)));
    return null;
  },
  read: (vm, [fd, count]) => about(vm, null, () => sys.read(number(fd), number(count))),
  *write(vm, [fd, data]) {
    const bytes = bytesOf(data!);
    if (!bytes) throw typeError("a bytes-like object is required, not 'str'");
    yield* about(vm, null, () => sys.write(number(fd), bytes));
    return bytes.length;
  },
  *pipe() {
    return tuple(...(yield* sys.pipe()));
  },
  dup: (_vm, [fd]) => sys.dup(number(fd)),
  dup2: (_vm, [from, to]) => sys.dup2(number(from), number(to)),
  isatty: (_vm, [fd]) => sys.isatty(number(fd)),
  *tcgetattr(_vm, [fd]) {
    const found = yield* sys.attempt(sys.tcgetattr(number(fd)));
    if (found instanceof SysError) return null;
    return tuple(found.icanon, found.echo, found.isig, found.icrnl, found.opost);
  },
  *tcsetattr(_vm, [fd, ...flags]) {
    const [icanon, echo, isig, icrnl, opost] = flags.map((each) => each === true);
    const settings = { icanon, echo, isig, icrnl, opost } as Termios;
    return !((yield* sys.attempt(sys.tcsetattr(number(fd), settings))) instanceof SysError);
  },
  lseek: (vm, [fd, at, how]) =>
    about(vm, null, () =>
      sys.lseek(number(fd), number(at), (['set', 'cur', 'end'] as const)[number(how ?? 0)]!),
    ),
  *ftruncate(vm, [fd, size]) {
    yield* about(vm, null, () => sys.ftruncate(number(fd), number(size)));
    return null;
  },
  *fsync(vm, [fd]) {
    // A file that is synced by its descriptor is still open, so CPython hasn't flushed it.
    if (fd === undefined) yield* about(vm, null, () => sys.fsync());
    else yield* orOsError(vm, null, () => sys.fsync(number(fd)));
    return null;
  },
  *terminal(vm, [fd]) {
    const { cols, rows } = yield* about(vm, null, () => sys.winsize(number(fd)));
    return tuple(cols, rows);
  },
  fork,
  waitpid: (vm, [pid, options]) => wait(vm, number(pid), number(options)),
  *ids() {
    const { uid, gid, groups } = yield* sys.getuid();
    return tuple(uid, gid, new PyList([...groups]));
  },
  *become(vm, ids) {
    yield* orOsError(vm, null, () => sys.setuid(identityOf(ids)));
    return null;
  },
  umask: (_vm, [mask]) => sys.umask(number(mask)),
  setsid: () => sys.setsid(),
  getpgid: (_vm, [pid]) => sys.getpgid(number(pid)),
  *exec(vm, [path, args, env]) {
    const words = (args as PyList).items.map((each) => text(each));
    const names =
      env === null || env === undefined
        ? environmentOf(vm)
        : (Object.fromEntries(
            (env as PyList).items.map((pair) => (pair as PyList).items),
          ) as Record<string, string>);
    return yield* about(vm, path!, () => sys.exec(text(path), words, names));
  },
  *link(vm, [from, to]) {
    yield* about(vm, from!, () => sys.link(text(from), text(to)));
    return null;
  },
  *chown(vm, [path, uid, gid, follow]) {
    yield* about(vm, path!, () =>
      sys.chown(text(path), number(uid), number(gid), follow !== false),
    );
    return null;
  },
  *utime(vm, [path, atime, mtime]) {
    yield* about(vm, path!, () => sys.utimes(text(path), number(atime), number(mtime)));
    return null;
  },
  *mkfifo(vm, [path, mode]) {
    yield* about(vm, path!, () => sys.mkfifo(text(path), number(mode)));
    return null;
  },
  *access(_vm, [path, mode]) {
    const wanted = number(mode);
    const want = { read: (wanted & 4) > 0, write: (wanted & 2) > 0, execute: (wanted & 1) > 0 };
    return !((yield* sys.attempt(sys.access(text(path), want))) instanceof SysError);
  },
  /** type, mode, size, owner, group, links, number, times; None where there is none. */
  *stat(vm, [path, follow]) {
    const call = () =>
      typeof path === 'number'
        ? sys.fstat(path)
        : follow === false
          ? sys.lstat(text(path))
          : sys.stat(text(path));
    const s = yield* about(vm, typeof path === 'number' ? null : path!, call);
    return tuple(s.type, s.mode, s.size, s.uid, s.gid, s.nlink, s.ino, s.mtimeUs);
  },
  /** For each path, a text that changes with the file; None where there is none. */
  *stamps(vm, [paths]) {
    const stamps: Value[] = [];
    for (const path of (paths as PyList).items) {
      const s = yield* sys.attempt(sys.stat(text(path)));
      stamps.push(s instanceof SysError ? null : `${s.mtimeUs} ${s.size}`);
    }
    vm.pace.countCalls(stamps.length);
    return new PyList(stamps);
  },
  *entries(vm, [path]) {
    const found = yield* about(vm, path!, () => sys.readdir(text(path)));
    return new PyList(
      found
        .filter(({ name }) => name !== '.' && name !== '..')
        .map(({ name, type }) => tuple(name, type)),
    );
  },
  *disk(vm, [path]) {
    const { totalBytes, freeBytes } = yield* about(vm, path!, () => sys.statfs(text(path)));
    return tuple(totalBytes, freeBytes);
  },
  alarm: (_vm, [us]) => sys.alarm(number(us)),
  *note_timeout(_vm, [seconds]) {
    yield* sys.evidence({ kind: 'worker-timeout', seconds: number(seconds) });
    return null;
  },
};

/** Descriptors that are ready: to be read (1), to be written (4). */
function* ready(vm: Vm, [reads, writes, seconds]: readonly Value[]): Sys<Value> {
  const entries = [
    ...(reads as PyList).items.map((fd) => ({ fd: fd as number, read: true })),
    ...(writes as PyList).items.map((fd) => ({ fd: fd as number, write: true })),
  ];
  const found = yield* new Deadline(toFloat(seconds!)).poll(vm, entries);
  return new PyList(
    found.flatMap(({ fd, read, write }) => [
      ...(read === true ? [tuple(fd, 1)] : []),
      ...(write === true ? [tuple(fd, 4)] : []),
    ]),
  );
}
NATIVE_MODULES.set('_poll', () => new Map<string, Value>(natives({}, { wait: ready })));
const option: Native = (vm, [subject, ...names]) => {
  for (const name of names) vm.ignored.add(text(subject), text(name));
  return null;
};
NATIVE_MODULES.set('_unsimulated', () => new Map<string, Value>(natives({ option }, {})));
NATIVE_MODULES.set('_posix', () => new Map<string, Value>(natives({}, POSIX)));
