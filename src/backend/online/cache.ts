/**
 * The class's cache of public layers and manifests, stored by digest. A file enters `blobs` only once it is
 * verified and on the disk, so no failure or crash can damage the cache. The least recently used files make room.
 */
import { mkdirSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { OwnRefusal } from '../hub/refusal.ts';

/** The part of the cache that pushed images may keep from being evicted. */
const LENT_PART = 0.5;

export const cacheIsFull = () =>
  new OwnRefusal(507, 'UNKNOWN', "the server's image cache has no room for this layer (--cache)");

export class Cache {
  private readonly folder: string;
  readonly limitBytes: number;
  /** Each blob's size, the least recently used first. */
  private readonly sizes = new Map<string, number>();
  private stored = 0;
  /** The room that is promised to downloads in progress. */
  private reserved = 0;

  constructor(folder: string, limitBytes: number) {
    this.folder = folder;
    this.limitBytes = limitBytes;
    rmSync(join(folder, 'partial'), { recursive: true, force: true });
    for (const part of ['blobs', 'partial']) mkdirSync(join(folder, part), { recursive: true });
    const found = readdirSync(join(folder, 'blobs'))
      .map((name) => ({ name, stats: statSync(join(folder, 'blobs', name)) }))
      .sort((a, b) => a.stats.mtimeMs - b.stats.mtimeMs);
    for (const { name, stats } of found) this.enter(`sha256:${name}`, stats.size);
    this.evict(this.stored - limitBytes);
  }

  get bytes(): number {
    return this.stored;
  }

  has(digest: string): boolean {
    return this.sizes.has(digest);
  }

  pathOf(digest: string, part: 'blobs' | 'partial' = 'blobs'): string {
    return join(this.folder, part, digest.slice('sha256:'.length));
  }

  /** Notes a use of a blob, and returns its size; undefined if it isn't cached. */
  use(digest: string): number | undefined {
    const size = this.sizes.get(digest);
    if (size === undefined) return undefined;
    this.forget(digest);
    try {
      utimesSync(this.pathOf(digest), new Date(), new Date());
    } catch {
      // The operator has deleted the file.
      return undefined;
    }
    this.enter(digest, size);
    return size;
  }

  /** Makes room for a download. If that is impossible, it evicts nothing, and throws. */
  reserve(bytes: number): void {
    const excess = this.stored + this.reserved + bytes - this.limitBytes;
    if (excess > 0 && excess > this.stored - this.lentBytes()) throw cacheIsFull();
    this.evict(excess);
    this.reserved += bytes;
  }

  release(bytes: number): void {
    this.reserved -= bytes;
  }

  /** Moves a verified download into the cache. */
  admit(digest: string, size: number): void {
    renameSync(this.pathOf(digest, 'partial'), this.pathOf(digest));
    this.enter(digest, size);
  }

  /** The file of a blob that a cluster may hard-link. It stays in the cache until the last link is deleted. */
  lend(digest: string): string | undefined {
    const size = this.use(digest);
    if (size === undefined) return undefined;
    const fits = this.isLent(digest) || this.lentBytes() + size <= this.limitBytes * LENT_PART;
    return fits ? this.pathOf(digest) : undefined;
  }

  private isLent(digest: string): boolean {
    return (statSync(this.pathOf(digest), { throwIfNoEntry: false })?.nlink ?? 0) > 1;
  }

  private lentBytes(): number {
    return [...this.sizes].reduce(
      (sum, [digest, size]) => sum + (this.isLent(digest) ? size : 0),
      0,
    );
  }

  private evict(bytes: number): void {
    const goal = this.stored - bytes;
    for (const digest of this.sizes.keys()) {
      if (this.stored <= goal) return;
      if (this.isLent(digest)) continue;
      rmSync(this.pathOf(digest), { force: true });
      this.forget(digest);
    }
  }

  private enter(digest: string, size: number): void {
    this.sizes.set(digest, size);
    this.stored += size;
  }

  private forget(digest: string): void {
    this.stored -= this.sizes.get(digest) ?? 0;
    this.sizes.delete(digest);
  }
}
