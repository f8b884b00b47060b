/**
 * Character devices of /dev that need no hardware (`drivers/char/mem.c`, `random.c`, `tty_io.c`).
 */
import { NO_BYTES } from '../../../lib/base/index.ts';
import type { Kernel } from '../kernel.ts';
import type { Inode } from './filesystem.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import type { Process } from '../process.ts';
import { SysError } from '../syscalls.ts';
import type { FileStat } from '../syscalls.ts';
import { PTS_MAJOR, type TerminalRegistry } from '../terminal/terminal.ts';
import { WaitQueue } from '../wait-queue.ts';

export type DeviceName = 'null' | 'zero' | 'full' | 'random' | 'urandom';

/** Maximum size of one read from a random or zero device. */
const READ_BYTES_MAX = 1 << 20;
/** A buffer of zeros shared by all readers, so that a file of zeros takes no memory. */
const ZEROS = new Uint8Array(READ_BYTES_MAX);

/** The device number as `stat` reports it. */
export function deviceNumber(major: number, minor: number): number {
  return (major << 8) | minor;
}

const TTY = deviceNumber(5, 0);
const CONSOLE = deviceNumber(5, 1);

const BY_NUMBER: ReadonlyMap<number, DeviceName> = new Map([
  [deviceNumber(1, 3), 'null'],
  [deviceNumber(1, 5), 'zero'],
  [deviceNumber(1, 7), 'full'],
  [deviceNumber(1, 8), 'random'],
  [deviceNumber(1, 9), 'urandom'],
]);

/** Device nodes in every /dev, including a container's, with their numbers. */
export const DEVICE_NODES: readonly { readonly name: string; readonly rdev: number }[] = [
  { name: 'null', rdev: deviceNumber(1, 3) },
  { name: 'zero', rdev: deviceNumber(1, 5) },
  { name: 'full', rdev: deviceNumber(1, 7) },
  { name: 'random', rdev: deviceNumber(1, 8) },
  { name: 'urandom', rdev: deviceNumber(1, 9) },
  { name: 'tty', rdev: TTY },
];

/** Additional devices in a node's own /dev. They have no driver here, so opening one fails with ENXIO. */
export const MACHINE_DEVICES: readonly {
  readonly name: string;
  readonly type: 'char' | 'block';
  readonly rdev: number;
  readonly mode: number;
}[] = [
  { name: 'console', type: 'char', rdev: CONSOLE, mode: 0o600 },
  { name: 'fuse', type: 'char', rdev: deviceNumber(10, 229), mode: 0o666 },
  { name: 'kmsg', type: 'char', rdev: deviceNumber(1, 11), mode: 0o644 },
  { name: 'sda', type: 'block', rdev: deviceNumber(8, 0), mode: 0o660 },
  { name: 'sda1', type: 'block', rdev: deviceNumber(8, 1), mode: 0o660 },
];

/** Symlinks in every /dev. */
export const DEVICE_LINKS: readonly (readonly [string, string])[] = [
  ['fd', '/proc/self/fd'],
  ['stdin', '/proc/self/fd/0'],
  ['stdout', '/proc/self/fd/1'],
  ['stderr', '/proc/self/fd/2'],
];

/** Opens a device node. Throws ENXIO if the device has no driver. */
export function openDevice(
  kernel: Kernel,
  rdev: number,
  registry: TerminalRegistry,
  caller: Process,
  node: Inode,
  path: string,
): OpenFile {
  const name = BY_NUMBER.get(rdev);
  if (name) return new DeviceFile(kernel, name, node, path);
  if (rdev === TTY || rdev === CONSOLE) {
    const { terminal } = caller.session;
    if (!terminal) throw new SysError('ENXIO');
    return terminal.openSlave();
  }
  if (rdev >> 8 === PTS_MAJOR) {
    const terminal = registry.terminals.get(rdev & 255);
    if (!terminal) throw new SysError('EIO');
    if (caller.session.id === caller.pid) terminal.adopt(caller.session, caller.group);
    return terminal.openSlave();
  }
  throw new SysError('ENXIO');
}

/** The kernel generates about 200 MB of random bytes per second. */
const RANDOM_BYTES_PER_US = 200;

export class DeviceFile implements OpenFile {
  private readonly kernel: Kernel;
  private readonly name: DeviceName;
  private readonly node: Inode | undefined;
  private readonly path: string;
  readonly waitQueue = new WaitQueue();

  constructor(kernel: Kernel, name: DeviceName, node?: Inode, path: string = `/dev/${name}`) {
    this.kernel = kernel;
    this.name = name;
    this.node = node;
    this.path = path;
  }

  read(max: number): Uint8Array {
    const count = Math.min(max, READ_BYTES_MAX);
    switch (this.name) {
      case 'null':
        return NO_BYTES;
      case 'zero':
      case 'full':
        return ZEROS.subarray(0, count);
      default:
        this.kernel.disk.addWork(Math.floor(count / RANDOM_BYTES_PER_US));
        return this.kernel.runtime.random('dev/random').bytes(count);
    }
  }

  write(data: Uint8Array): number {
    if (this.name === 'full' && data.length > 0) throw new SysError('ENOSPC');
    return data.length;
  }

  readiness(): Readiness {
    return { read: true, write: true };
  }

  stat(): FileStat {
    if (this.node) return this.node.fs.stat(this.node);
    const us = this.kernel.wallClock.now();
    const rdev = DEVICE_NODES.find((node) => node.name === this.name)?.rdev ?? 0;
    const times = { mtimeUs: us, atimeUs: us, ctimeUs: us };
    const owner = { uid: 0, gid: 0, nlink: 1, size: 0 };
    return { type: 'char', dev: 5, ino: 4 + (rdev & 255), mode: 0o666, rdev, ...owner, ...times };
  }

  describe(): string {
    return this.path;
  }

  seek(): number {
    return 0;
  }

  reopen(): OpenFile {
    return new DeviceFile(this.kernel, this.name, this.node, this.path);
  }

  close(): void {
    // This device holds no resources to free.
  }
}
