/**
 * System calls on file descriptors: open, read, write, close and related calls (`fs/open.c`, `read_write.c`).
 */
import { NO_BYTES, SHORT_FILE_BYTES, ShortWrites, decodeUtf8 } from '../../lib/base/index.ts';
import { TERMINAL_PIECE, terminalTime } from './costs.ts';
import { Description } from './descriptors.ts';
import { openDevice } from './files/devices.ts';
import { DevPts } from './files/devpts.ts';
import type { VfsPath } from './files/mounts.ts';
import { Pipe } from './files/pipe.ts';
import { RegularFile } from './files/regular-file.ts';
import { READ, WRITE, type Walked, requireAccess, walk } from './files/walk.ts';
import type { Kernel } from './kernel.ts';
import { walkerOf } from './lifecycle.ts';
import type { OpenFile } from './open-file.ts';
import type { Process } from './process.ts';
import { SysError, type OpenFlags, type Syscall } from './syscalls.ts';
import type { TerminalRegistry } from './terminal/terminal.ts';
import { BLOCKED, waitOn } from './waiting.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

/** Largest single read (MAX_RW_COUNT would be 2 GiB; programs here read in chunks). */
const READ_BYTES_MAX = 1 << 20;

export function open(kernel: Kernel, process: Process, call: Call<'open'>): unknown {
  const flags = access(call.flags);
  const follow = !(flags.create === true && flags.exclusive === true);
  const walked = walk(walkerOf(process), call.path, follow);
  if (walked.description) return reopen(process, walked.description, flags);
  if (!walked.place) return addTo(process, createFile(process, walked, flags, call.mode), flags);
  if (flags.create === true && flags.exclusive === true) throw new SysError('EEXIST');
  const file = openVfsPath(kernel, process, walked.place, flags, walked);
  return file === BLOCKED ? BLOCKED : addTo(process, file, flags);
}

/** If neither read nor write is requested, opens for reading, since O_RDONLY is 0. */
function access(flags: OpenFlags): OpenFlags {
  if (flags.read === true || flags.write === true || flags.append === true) return flags;
  return { ...flags, read: true };
}

function writes(flags: OpenFlags): boolean {
  return flags.write === true || flags.append === true;
}

function addTo(process: Process, file: OpenFile, flags: OpenFlags): number {
  const description = new Description(file, flags.read === true, writes(flags));
  try {
    return process.descriptors.add(description);
  } catch (error) {
    file.close();
    throw error;
  }
}

/**
 * Opens a file through /proc/PID/fd. This creates a new open file for the same object. A file that can't be
 * reopened, such as a container's output pipe to the Docker daemon, is duplicated as with dup(2) instead.
 */
function reopen(process: Process, held: Description, flags: OpenFlags): number {
  const { file } = held;
  if (file.reopen) return addTo(process, file.reopen(), flags);
  if (file.stat().type === 'socket') throw new SysError('ENXIO');
  return process.descriptors.add(held);
}

function createFile(process: Process, walked: Walked, flags: OpenFlags, mode: number): OpenFile {
  if (flags.create !== true) throw new SysError('ENOENT');
  if (walked.trailingSlash) throw new SysError('EISDIR');
  const { parent, name } = walked;
  requireWritable(parent);
  requireAccess(parent, process.credentials, WRITE);
  const { uid, gid } = process.credentials;
  const { fs } = parent.inode;
  const bits = mode & 0o7777 & ~process.umask;
  const inode = fs.create(parent.inode, name, { type: 'file', mode: bits, uid, gid });
  const place = { mount: parent.mount, inode };
  return regularFile(process, place, flags, walked);
}

/** Throws EROFS if the mount is read-only. */
export function requireWritable(place: VfsPath): void {
  if (place.mount.readOnly) throw new SysError('EROFS');
}

function openVfsPath(
  kernel: Kernel,
  process: Process,
  place: VfsPath,
  flags: OpenFlags,
  walked: Walked,
): OpenFile | typeof BLOCKED {
  const { inode } = place;
  const { type } = inode;
  if (type === 'symlink') throw new SysError('ELOOP');
  if (flags.directory === true && type !== 'dir') throw new SysError('ENOTDIR');
  if (type === 'dir' && (writes(flags) || flags.create === true)) throw new SysError('EISDIR');
  const want = (flags.read === true ? READ : 0) | (writes(flags) ? WRITE : 0);
  requireAccess(place, process.credentials, want);
  if (writes(flags) && type !== 'char' && type !== 'fifo') requireWritable(place);
  switch (type) {
    case 'fifo':
      return openFifo(kernel, process, place, flags, walked);
    case 'socket':
      throw new SysError('ENXIO');
    case 'char':
    case 'block': {
      const stat = inode.fs.stat(inode);
      const registry = registryFor(kernel, process, inode.fs);
      const path = kernel.pathIn(process, walked.parent, walked.name);
      return openDevice(kernel, stat.rdev, registry, process, inode, path);
    }
    default:
      return (
        inode.fs.openSpecial?.(inode, flags, process) ?? regularFile(process, place, flags, walked)
      );
  }
}

/** Returns the set of pseudo-terminals (the devpts instance) in which to look up a /dev/pts/N device. */
function registryFor(kernel: Kernel, process: Process, fs: unknown): TerminalRegistry {
  if (fs instanceof DevPts) return fs.registry;
  return process.session.terminal?.registry ?? kernel.terminals;
}

function regularFile(
  process: Process,
  place: VfsPath,
  flags: OpenFlags,
  walked: Walked,
): RegularFile {
  const { inode } = place;
  const truncate = flags.truncate === true && inode.type === 'file' && writes(flags);
  const data = inode.type === 'dir' ? inode : inode.fs.openInode(inode, writes(flags), truncate);
  const openedAt = {
    namespace: process.namespaces.mnt,
    root: process.root,
    parent: walked.parent,
    name: walked.name,
  };
  const file = new RegularFile(place, data, flags, openedAt, process.kernel.pageCache);
  if (truncate) file.truncate(0);
  return file;
}

/** Opening a FIFO blocks until both ends are open. Opening it for both reading and writing never blocks. */
function openFifo(
  kernel: Kernel,
  process: Process,
  place: VfsPath,
  flags: OpenFlags,
  walked: Walked,
): OpenFile | typeof BLOCKED {
  const reads = flags.read === true;
  const held = process.progress.pending;
  if (held instanceof FifoOpening) return held.otherSideCame() ? held.take() : waitFor(held);
  let pipe = kernel.fifos.get(place.inode);
  if (!pipe || (pipe.readers === 0 && pipe.writers === 0)) {
    const { inode } = place;
    const path = kernel.pathIn(process, walked.parent, walked.name);
    pipe = new Pipe(kernel.nextInode(), inode.fs.stat(inode), path, kernel.wallClock.now());
    kernel.fifos.set(inode, pipe);
  }
  const opening = new FifoOpening(pipe, pipe.openEnd(reads, writes(flags)), reads);
  if (reads && writes(flags)) return opening.take();
  if (reads ? pipe.writers > 0 : pipe.readers > 0) return opening.take();
  process.progress.pending = opening;
  return waitFor(opening);

  function waitFor(waiting: FifoOpening): typeof BLOCKED {
    return waitOn(process, waiting.pipe.waitQueue);
  }
}

/** A blocked open of one end of a FIFO, which waits until the other end is opened. */
class FifoOpening {
  readonly pipe: Pipe;
  private readonly end: OpenFile;
  private readonly reads: boolean;
  private readonly seen: number;
  private taken = false;

  constructor(pipe: Pipe, end: OpenFile, reads: boolean) {
    this.pipe = pipe;
    this.end = end;
    this.reads = reads;
    this.seen = this.otherSide;
  }

  private get otherSide(): number {
    return this.reads ? this.pipe.writersEver : this.pipe.readersEver;
  }

  otherSideCame(): boolean {
    return this.otherSide !== this.seen;
  }

  take(): OpenFile {
    this.taken = true;
    return this.end;
  }

  cancel(): void {
    if (!this.taken) this.end.close();
  }
}

export function close(_kernel: Kernel, process: Process, call: Call<'close'>): void {
  process.descriptors.close(call.fd);
}

export function read(_kernel: Kernel, process: Process, call: Call<'read'>): unknown {
  const description = process.descriptors.get(call.fd);
  if (!description.readable) throw new SysError('EBADF');
  const max = Math.min(call.max, READ_BYTES_MAX);
  if (max <= 0) return NO_BYTES;
  const data = description.file.read(max, process);
  if (!data && call.noWait) throw new SysError('EAGAIN');
  return data ?? waitOn(process, description.file.waitQueue);
}

/** Writes all the data, blocking as often as needed. */
export function write(kernel: Kernel, process: Process, call: Call<'write'>): unknown {
  const { file, writable } = process.descriptors.get(call.fd);
  if (!writable) throw new SysError('EBADF');
  const { data } = call;
  if (call.fd === 2) process.lastError = data;
  let done = process.progress.written ?? 0;
  // Long terminal writes are split into chunks that each take virtual time, except in three cases: the write
  // responds to a keystroke, so it must appear even while time is paused; a caught signal is pending and would cut
  // the write short; or the write is a batch of short `parts` whose time is already charged.
  const isPaced = file.terminal && !call.parts && process.graceCalls === 0 && !process.interrupt;
  const most = isPaced ? TERMINAL_PIECE : Infinity;
  try {
    do {
      const rest = done === 0 && data.length <= most ? data : data.subarray(done, done + most);
      const taken = file.write(rest, process);
      done += taken;
      if (isPaced && done < data.length) {
        process.progress.written = done;
        const { scheduler, runtime } = kernel;
        scheduler.setDeadline(process, runtime.now + terminalTime(data.length - done));
        return BLOCKED;
      }
      if (taken === 0 && done < data.length) {
        if (call.noWait && done === 0) throw new SysError('EAGAIN');
        if (call.noWait) return done;
        process.progress.written = done;
        return waitOn(process, file.waitQueue);
      }
    } while (done < data.length);
  } catch (error) {
    if (error instanceof SysError && error.errno === 'EPIPE')
      kernel.signalling.send(process, 'PIPE');
    if (error instanceof SysError && error.errno === 'EFBIG')
      kernel.signalling.send(process, 'XFSZ');
    throw error;
  }
  if (data.length <= SHORT_FILE_BYTES && file instanceof RegularFile) logShortFile(process, file);
  return done;
}

function logShortFile({ cgroup, kernel: { runtime } }: Process, file: RegularFile): void {
  const { container, isBuildStep } = cgroup;
  if (container === undefined || isBuildStep) return;
  const bytes = file.contents(SHORT_FILE_BYTES);
  if (!bytes) return;
  runtime.shortWrites ??= new ShortWrites();
  runtime.shortWrites.add({
    at: runtime.now,
    container,
    path: file.describe(),
    text: decodeUtf8(bytes),
  });
}

export function lseek(_kernel: Kernel, process: Process, call: Call<'lseek'>): number {
  const { file } = process.descriptors.get(call.fd);
  if (!file.seek) throw new SysError('ESPIPE');
  return file.seek(call.offset, call.whence);
}

export function ftruncate(_kernel: Kernel, process: Process, call: Call<'ftruncate'>): void {
  const { file, writable } = process.descriptors.get(call.fd);
  if (!writable || !file.truncate || call.size < 0) throw new SysError('EINVAL');
  file.truncate(call.size);
}

export function fsync(kernel: Kernel, process: Process, { fd }: Call<'fsync'>): void {
  if (fd === undefined) return kernel.pageCache.sync();
  const { file } = process.descriptors.get(fd);
  if (file instanceof RegularFile) file.sync();
}

export function fallocate(_kernel: Kernel, process: Process, call: Call<'fallocate'>): void {
  const { file, writable } = process.descriptors.get(call.fd);
  if (!writable) throw new SysError('EBADF');
  if (!file.allocate) throw new SysError('ENODEV');
  file.allocate(call.size);
}

export function flock(
  kernel: Kernel,
  process: Process,
  call: Call<'flock'>,
): typeof BLOCKED | undefined {
  const description = process.descriptors.get(call.fd);
  const { locks } = kernel;
  if (call.kind === undefined) locks.release(description);
  else if (!locks.take(description, call.kind)) {
    if (call.nonblocking) throw new SysError('EAGAIN');
    return waitOn(process, locks.waitQueue);
  }
  return undefined;
}

export function pipe(kernel: Kernel, process: Process): readonly [number, number] {
  const made = kernel.newPipe();
  const reader = process.descriptors.add(new Description(made.openEnd(true, false), true, false));
  const writer = process.descriptors.add(new Description(made.openEnd(false, true), false, true));
  return [reader, writer];
}

export function dup2(_kernel: Kernel, process: Process, call: Call<'dup2'>): number {
  const description = process.descriptors.get(call.from);
  if (call.from !== call.to) process.descriptors.set(call.to, description);
  return call.to;
}

export function dup(_kernel: Kernel, process: Process, call: Call<'dup'>): number {
  return process.descriptors.add(process.descriptors.get(call.from), call.min);
}

export function fstat(_kernel: Kernel, process: Process, call: Call<'fstat'>): unknown {
  return process.descriptors.get(call.fd).file.stat();
}

export function fds(_kernel: Kernel, process: Process): readonly number[] {
  return process.descriptors.numbers();
}
