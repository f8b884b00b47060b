/** The disk of a machine: how much room its filesystems share, and the disk-full fault. */
import { SysError } from '../syscalls';

/** What files of a machine may hold: a page has less memory than a machine has disk. */
export const STORED_BYTES_MAX = 2 ** 30;

export class Disk {
  usedBytes = 0;
  /** Of those, what was written here and is held in memory. */
  storedBytes = 0;
  /** The disk-full fault: nothing can be added. */
  full = false;

  /** Work that was done for the call at hand (copy-up) and that its process has yet to pay for. */
  private workUs = 0;

  constructor(readonly totalBytes: number) {}

  get freeBytes(): number {
    return this.full ? 0 : Math.max(0, this.totalBytes - this.usedBytes);
  }

  /** Takes room, or throws ENOSPC. Negative gives it back. */
  take(bytes: number): void {
    if (bytes > 0 && bytes > this.freeBytes) throw new SysError('ENOSPC');
    this.usedBytes += bytes;
  }

  /** Takes room for bytes that are written, or throws ENOSPC. Negative gives it back. */
  store(bytes: number): void {
    if (bytes > 0 && this.storedBytes + bytes > STORED_BYTES_MAX) throw new SysError('ENOSPC');
    this.take(bytes);
    this.storedBytes += bytes;
  }

  /** Somebody made it work for so long. */
  addWork(us: number): void {
    this.workUs += us;
  }

  /** What there was to do since the last time it was asked. */
  takeWork(): number {
    const us = this.workUs;
    this.workUs = 0;
    return us;
  }
}
