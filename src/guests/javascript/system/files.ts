/** Files for Node's library: one function a system call, as `process.binding('fs')` has them. */
import { decodeUtf8, encodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import {
  SysError,
  openFlagsOf,
  sys,
  type FileStat,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { newBytes, toBytes } from '../builtins/bytes.ts';
import { Fault } from '../fault.ts';
import { arrayOf } from '../iteration.ts';
import { natives } from '../realm.ts';
import { JsObject, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { attempt } from './failures.ts';

const text = (v: Value): string => {
  if (typeof v === 'string') return v;
  const shown = v === undefined || v === null ? String(v) : `type ${typeof v} (${String(v)})`;
  throw new Fault(
    'TypeError',
    `The "path" argument must be of type string or an instance of Buffer or URL. Received ${shown}`,
    'ERR_INVALID_ARG_TYPE',
  );
};

/** Node's names for the flags of open(2). */
const FLAGS: Readonly<Record<string, number>> = wordTable({
  'r+': 0o2,
  'rs+': 0o4010002,
  w: 0o1101,
  wx: 0o1301,
  'w+': 0o1102,
  a: 0o2101,
  as: 0o4012101,
  'a+': 0o2102,
  'as+': 0o4012102,
});

const TYPES = {
  file: 0o100000,
  dir: 0o040000,
  symlink: 0o120000,
  fifo: 0o010000,
  socket: 0o140000,
  char: 0o020000,
  block: 0o060000,
};

function statObject(vm: Vm, stat: FileStat): JsObject {
  const made = new JsObject(vm.realm.protos['Object']!);
  const fields: Record<string, number> = {
    dev: stat.dev,
    mode: TYPES[stat.type] + stat.mode,
    nlink: stat.nlink,
    uid: stat.uid,
    gid: stat.gid,
    rdev: stat.rdev,
    blksize: 4096,
    ino: stat.ino,
    size: stat.size,
    blocks: Math.ceil(stat.size / 4096) * 8,
    atimeMs: stat.atimeUs / 1000,
    mtimeMs: stat.mtimeUs / 1000,
    ctimeMs: stat.ctimeUs / 1000,
    birthtimeMs: stat.ctimeUs / 1000,
  };
  for (const [name, value] of Object.entries(fields)) made.props.set(name, value);
  return made;
}

/** A call with one path and no result. */
const onPath = (syscall: string, make: (path: string, arg: number) => Sys<unknown>) =>
  function* (vm: Vm, _self: Value, [v, arg]: readonly Value[]): Sys<Value> {
    const path = text(v);
    yield* attempt(vm, syscall, [path], () => make(path, Number(arg)));
    return undefined;
  };
const onTwo = (syscall: string, make: (from: string, to: string) => Sys<unknown>) =>
  function* (vm: Vm, _self: Value, [a, b]: readonly Value[]): Sys<Value> {
    const from = text(a);
    const to = text(b);
    yield* attempt(vm, syscall, [from, to], () => make(from, to));
    return undefined;
  };

function* copyFile(from: string, to: string): Sys<void> {
  const { mode } = yield* sys.stat(from);
  yield* sys.writeFile(to, yield* sys.readFile(from), mode);
}

export const FILES = natives(
  {},
  {
    *open(vm, _self, [v, flags, mode]) {
      const path = text(v);
      const wish = openFlagsOf(typeof flags === 'number' ? flags : (FLAGS[String(flags)] ?? 0));
      return yield* attempt(vm, 'open', [path], () => sys.open(path, wish, Number(mode ?? 0o666)));
    },
    *close(vm, _self, [fd]) {
      yield* attempt(vm, 'close', [], () => sys.close(Number(fd)));
      return undefined;
    },
    *read(vm, _self, [fd, max]) {
      const count = Number(max ?? 65536);
      return newBytes(vm, yield* attempt(vm, 'read', [], () => sys.read(Number(fd), count)));
    },
    *readAll(vm, _self, [fd]) {
      return newBytes(
        vm,
        yield* attempt(vm, 'read', [], () => sys.readAll(Number(fd), { isHeld: true })),
      );
    },
    *write(vm, _self, [fd, data]) {
      const bytes = typeof data === 'string' ? encodeUtf8(data) : toBytes(data).slice();
      return yield* attempt(vm, 'write', [], () => sys.write(Number(fd), bytes));
    },
    *seek(vm, _self, [fd, at]) {
      return yield* attempt(vm, 'seek', [], () => sys.lseek(Number(fd), Number(at), 'set'));
    },
    *truncate(vm, _self, [fd, size]) {
      yield* attempt(vm, 'ftruncate', [], () => sys.ftruncate(Number(fd), Number(size ?? 0)));
      return undefined;
    },
    *fsync(vm, _self, [fd]) {
      yield* attempt(vm, 'fsync', [], () => sys.fsync(Number(fd)));
      return undefined;
    },
    *stat(vm, _self, [v]) {
      const path = text(v);
      return statObject(vm, yield* attempt(vm, 'stat', [path], () => sys.stat(path)));
    },
    *lstat(vm, _self, [v]) {
      const path = text(v);
      return statObject(vm, yield* attempt(vm, 'lstat', [path], () => sys.lstat(path)));
    },
    *fstat(vm, _self, [fd]) {
      return statObject(vm, yield* attempt(vm, 'fstat', [], () => sys.fstat(Number(fd))));
    },
    /** 'file', 'dir'..., or undefined where there is nothing. */
    *kind(vm, _self, [v]) {
      const result = yield* sys.attempt(vm.wait(() => sys.stat(String(v as string))));
      return result instanceof SysError ? undefined : result.type;
    },
    *readText(vm, _self, [v]) {
      const path = text(v);
      return decodeUtf8(yield* attempt(vm, 'open', [path], () => sys.readFile(path), true));
    },
    /** Names and types in turn. */
    *readdir(vm, _self, [v]) {
      const path = text(v);
      const entries = yield* attempt(vm, 'scandir', [path], () => sys.readdir(path));
      const sorted = [...entries].sort((a, b) => compareText(a.name, b.name));
      return arrayOf(
        vm,
        sorted.flatMap(({ name, type }) => [name, type]),
      );
    },
    *readlink(vm, _self, [v]) {
      const path = text(v);
      return yield* attempt(vm, 'readlink', [path], () => sys.readlink(path));
    },
    *access(vm, _self, [v, mode]) {
      const path = text(v);
      const bits = Number(mode ?? 0);
      const want = { read: (bits & 4) > 0, write: (bits & 2) > 0, execute: (bits & 1) > 0 };
      yield* attempt(vm, 'access', [path], () => sys.access(path, want));
      return undefined;
    },
    mkdir: onPath('mkdir', (path, mode) => sys.mkdir(path, mode || 0o777)),
    rmdir: onPath('rmdir', (path) => sys.rmdir(path)),
    unlink: onPath('unlink', (path) => sys.unlink(path)),
    chmod: onPath('chmod', (path, mode) => sys.chmod(path, mode)),
    rename: onTwo('rename', sys.rename),
    symlink: onTwo('symlink', sys.symlink),
    link: onTwo('link', sys.link),
    copyFile: onTwo('copyfile', copyFile),
    *chown(vm, _self, [v, uid, gid]) {
      const path = text(v);
      yield* attempt(vm, 'chown', [path], () => sys.chown(path, Number(uid), Number(gid)));
      return undefined;
    },
    *utimes(vm, _self, [v, atime, mtime]) {
      const path = text(v);
      const times = [atime, mtime].map((ms) => Math.round(Number(ms) * 1000)) as [number, number];
      yield* attempt(vm, 'utime', [path], () => sys.utimes(path, ...times));
      return undefined;
    },
  },
);
