/**
 * Unsynced writes. Files change at once, so this keeps their earlier contents, which a power cut can bring back.
 * Unlike on Linux, names are durable at once, and only descriptors opened with `cached` leave anything unsynced.
 */
import { SECOND_US, deepClone, type Runtime } from '../../../lib/base/index.ts';
import { attempt } from '../attempt.ts';
import type { FileContent } from './content.ts';
import type { Inode } from './filesystem.ts';

/** `vm.dirty_expire_centisecs`: the kernel writes older data back by itself. */
const EXPIRY_US = 30 * SECOND_US;
/** Writes this close together share one version. */
const SPACING_US = SECOND_US;
/** Larger files are written back at once, so that their versions don't fill the memory. */
const MAX_BYTES = 2 ** 24;

/** A file's contents before a write. Undefined if a rename has since created its name. */
interface Version {
  readonly at: number;
  readonly content: FileContent | undefined;
}

interface DirtyFile {
  readonly path: string;
  /** Where a rename has put the file. */
  readonly entry?: Entry;
  /** Oldest first. */
  versions: Version[];
}

interface Entry {
  readonly dir: Inode;
  readonly name: string;
}

const isLarge = (inode: Inode) => inode.fs.stat(inode).size > MAX_BYTES;

export class PageCache {
  private readonly runtime: Runtime;
  private readonly dirty = new Map<Inode, DirtyFile>();
  private sweptAt = 0;
  /** The time of the last write by a program that chooses whether to sync. */
  usedAt = -1;

  constructor(runtime: Runtime) {
    this.runtime = runtime;
  }

  /** Must be called before the change. `isCached` is false with `O_SYNC`. */
  noteWrite(inode: Inode, file: { describe(): string }, isCached: boolean): void {
    if (!inode.fs.contentOf || inode.fs.type === 'tmpfs') return;
    this.usedAt = this.runtime.now;
    if (!isCached) return this.sync(inode);
    if (this.runtime.now >= this.sweptAt + SPACING_US) this.sweep();
    if (isLarge(inode)) return this.sync(inode);
    const known = this.dirty.get(inode) ?? { path: file.describe(), versions: [] };
    this.dirty.set(inode, known);
    this.addVersion(known.versions, inode);
  }

  /**
   * Must be called after the rename. As on ext4, a new file that replaces another brings the other's contents
   * back if it is lost.
   */
  noteRename(inode: Inode, replaced: Inode | undefined, entry: Entry, pathOf: () => string): void {
    const known = this.dirty.get(inode);
    if (!known || replaced === inode) return;
    let { versions } = known;
    if (!versions[0]?.content?.size) {
      const old = replaced?.type === 'file' ? replaced : undefined;
      if (old && isLarge(old)) return this.sync(inode);
      versions = (old && this.dirty.get(old)?.versions.slice()) ?? [];
      this.addVersion(versions, old);
    }
    this.dirty.set(inode, { path: pathOf(), entry, versions });
  }

  /** Syncs one file, or all of them. */
  sync(inode?: Inode): void {
    if (inode) this.dirty.delete(inode);
    else this.dirty.clear();
  }

  /** Forgets the writes that have expired, and the files that were deleted. */
  sweep(): void {
    const now = (this.sweptAt = this.runtime.now);
    for (const [inode, file] of this.dirty) {
      file.versions = file.versions.filter(({ at }) => now < at + EXPIRY_US);
      if (file.versions.length === 0 || inode.fs.stat(inode).nlink === 0) this.sync(inode);
    }
  }

  /** The files with unsynced writes, as their writers name them, and roughly when each was last written. */
  files(): { path: string; at: number }[] {
    return Array.from(this.dirty.values(), ({ path, versions }) => ({
      path,
      at: versions.at(-1)!.at,
    }));
  }

  /** Undoes the unsynced writes. */
  lose(): void {
    for (const [inode, { entry, versions }] of this.dirty)
      attempt(() => {
        const { fs } = inode;
        const content = versions[0]?.content;
        if (content) {
          fs.truncate(inode, 0);
          fs.write(inode, 0, content.read(0, content.size));
        } else if (entry && fs.lookup(entry.dir, entry.name) === inode)
          fs.unlink(entry.dir, entry.name);
      });
    this.sync();
  }

  private addVersion(versions: Version[], inode: Inode | undefined): void {
    const { now } = this.runtime;
    if (now >= (versions.at(-1)?.at ?? -Infinity) + SPACING_US)
      versions.push({ at: now, content: inode && deepClone(inode.fs.contentOf!(inode)) });
  }
}
