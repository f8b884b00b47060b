/** A process's file descriptor table, and open file descriptions (`struct files_struct`). */
import { limitOf, type Confinement } from './confinement.ts';
import type { OpenFile } from './open-file.ts';
import { SysError } from './syscalls.ts';

/** The maximum number of open files per process, even if RLIMIT_NOFILE is higher. */
export const DESCRIPTORS_MAX = 1024;

/** An open file description, with the count of descriptors that share it across all processes. */
export class Description {
  readonly file: OpenFile;
  readonly readable: boolean;
  readonly writable: boolean;
  references = 0;
  /** Set while this open file description holds a file lock. */
  locks: { release(description: Description): void } | undefined;
  constructor(file: OpenFile, readable: boolean, writable: boolean) {
    this.file = file;
    this.readable = readable;
    this.writable = writable;
  }

  release(): void {
    this.references--;
    if (this.references > 0) return;
    this.locks?.release(this);
    this.file.close();
  }
}

export class DescriptorTable {
  private readonly owner: { readonly confinement: Confinement };
  private readonly table = new Map<number, Description>();

  constructor(owner: { readonly confinement: Confinement }) {
    this.owner = owner;
  }

  get(fd: number): Description {
    const description = this.table.get(fd);
    if (!description) throw new SysError('EBADF');
    return description;
  }

  find(fd: number): Description | undefined {
    return this.table.get(fd);
  }

  /** The descriptor numbers in use, ascending. */
  numbers(): number[] {
    return [...this.table.keys()].sort((a, b) => a - b);
  }

  lowestFree(min: number): number {
    let fd = min;
    while (this.table.has(fd)) fd++;
    const [limit] = limitOf(this.owner.confinement, 'nofile');
    if (fd >= Math.min(limit, DESCRIPTORS_MAX)) throw new SysError('EMFILE');
    return fd;
  }

  /** Installs a description at the lowest free descriptor. */
  add(description: Description, min = 0): number {
    const fd = this.lowestFree(min);
    this.set(fd, description);
    return fd;
  }

  /** Installs a description at the given descriptor, closing the previous one. */
  set(fd: number, description: Description): void {
    if (fd < 0 || fd >= DESCRIPTORS_MAX) throw new SysError('EBADF');
    description.references++;
    const before = this.table.get(fd);
    this.table.set(fd, description);
    before?.release();
  }

  close(fd: number): void {
    const description = this.get(fd);
    this.table.delete(fd);
    description.release();
  }

  /** Removes a descriptor without closing it, transferring ownership to the caller. */
  take(fd: number): Description {
    const description = this.get(fd);
    this.table.delete(fd);
    return description;
  }

  closeAll(): void {
    const all = [...this.table.values()];
    this.table.clear();
    for (const description of all) description.release();
  }
}
