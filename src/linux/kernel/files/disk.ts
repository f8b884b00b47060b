/** A node's disk: the space that its filesystems share, and the disk-full fault. */
import { SysError } from '../syscalls.ts';

/** Limit on a node's stored file data, since a browser tab has less memory than a node has disk space. */
export const STORED_BYTES_MAX = 2 ** 30;

export class Disk {
  readonly totalBytes: number;
  usedBytes = 0;
  /** The part of the used space that was written on this node and is held in memory. */
  storedBytes = 0;
  /** True while the disk-full fault is injected, so that nothing can be added. */
  full = false;
  /** Docker's images and build cache, which take space but aren't stored in a filesystem. */
  layers: { readonly layerBytes: number } | undefined;

  /**
   * Time spent on disk work (copy-up) during the current system call that has not yet been charged to the
   * calling process.
   */
  private workUs = 0;

  constructor(totalBytes: number) {
    this.totalBytes = totalBytes;
  }

  get freeBytes(): number {
    if (this.full) return 0;
    return Math.max(0, this.totalBytes - this.usedBytes - (this.layers?.layerBytes ?? 0));
  }

  /** Allocates space, or throws ENOSPC. A negative amount frees space. */
  take(bytes: number): void {
    if (bytes > 0 && bytes > this.freeBytes) throw new SysError('ENOSPC');
    this.usedBytes += bytes;
  }

  /** Allocates space for written and preallocated bytes, or throws ENOSPC. A negative amount frees space. */
  store(bytes: number, reserved = 0): void {
    if (bytes > 0 && this.storedBytes + bytes > STORED_BYTES_MAX) throw new SysError('ENOSPC');
    this.take(bytes + reserved);
    this.storedBytes += bytes;
  }

  /** Records time spent on disk work. */
  addWork(us: number): void {
    this.workUs += us;
  }

  /** Returns the time spent on disk work (copy-up) since this method was last called, and resets it. */
  takeWork(): number {
    const us = this.workUs;
    this.workUs = 0;
    return us;
  }
}
