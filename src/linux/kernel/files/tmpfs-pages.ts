/**
 * The memory that files in a tmpfs take (`mm/shmem.c`). Unlike the page cache of a disk, it can't be reclaimed, so
 * it counts toward the cgroup of the process that wrote it. Only the writes of containers are counted.
 */
import type { Cgroup } from '../cgroup.ts';
import type { Kernel } from '../kernel.ts';
import { checkMemory } from '../oom.ts';
import type { Inode } from './filesystem.ts';

export class TmpfsPages {
  private readonly kernel: Kernel;
  private charges: Map<Inode, Map<Cgroup, number>> | undefined;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Counts a change in a file's size. Returns false if the writer was OOM-killed for it. */
  charge(file: Inode, bytes: number): boolean {
    if (bytes < 0) this.release(file, -bytes);
    if (bytes <= 0) return true;
    const writer = this.kernel.scheduler.current;
    if (writer?.cgroup.container === undefined) return true;
    const { cgroup } = writer;
    cgroup.tmpfsBytes += bytes;
    while (writer.isAlive && checkMemory(this.kernel, writer)?.isAlive === false);
    if (!writer.isAlive) {
      cgroup.tmpfsBytes -= bytes;
      return false;
    }
    const owners = (this.charges ??= new Map()).get(file) ?? new Map<Cgroup, number>();
    this.charges.set(file, owners.set(cgroup, (owners.get(cgroup) ?? 0) + bytes));
    return true;
  }

  private release(file: Inode, bytes: number): void {
    const owners = this.charges?.get(file);
    if (!owners) return;
    let left = bytes;
    for (const [cgroup, held] of owners) {
      const freed = Math.min(left, held);
      left -= freed;
      cgroup.tmpfsBytes -= freed;
      if (freed < held) owners.set(cgroup, held - freed);
      else owners.delete(cgroup);
    }
    if (owners.size === 0) this.charges!.delete(file);
  }
}
