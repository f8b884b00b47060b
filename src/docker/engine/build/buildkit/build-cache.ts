/**
 * The BuildKit build cache (moby/buildkit `cache`, `solver/cachemanager.go`): step results by key, contexts
 * sent by clients, and `--mount=type=cache` directories. Part of the node's disk.
 */
import { type Layer, chainIdOf } from '../../../content/index.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import type { Snapshot } from './snapshot.ts';
import type { SyncedFiles } from './synced-files.ts';

export interface CacheRecord {
  readonly id: string;
  readonly kind: 'regular' | 'source.local' | 'exec.cachemount';
  readonly description: string;
  /** When the record was created, in Unix microseconds. */
  readonly createdAt: number;
  lastUsedAt: number | undefined;
  usageCount: number;
  /** ID of the cache record for the layer below; '' if there is none. */
  readonly parent: string;
  readonly mutable: boolean;
  /** The top layer belongs to the record of a linked copy. */
  readonly isMerge?: true;
  /** If this cache record is a build step's result, all of that result's layers, lowest first. */
  readonly layers: readonly Snapshot[];
  /** The identifying name of a cache record for a build context, a mount or a base image. */
  readonly name: string;
}

/** A result that can be looked up by cache key. */
export interface CachedResult {
  readonly record: string;
  readonly layers: readonly Snapshot[];
}

export class BuildCache {
  /** Incremented when the cache's disk usage may have changed. */
  revision = 0;
  readonly records = new Map<string, CacheRecord>();
  /** Maps result keys to record IDs; the newest wins. */
  private readonly results = new Map<string, string>();
  /**
   * Several cache keys can identify the same step result. This maps each of them to one canonical key, from
   * which later steps' keys are derived.
   */
  private readonly canonical = new Map<string, string>();
  /**
   * Keys of the operations that have already run, each computed from the operation and its inputs but not
   * from file contents.
   */
  private readonly seen = new Set<string>();
  /** Cached build contexts, by the shared key with which a client identifies its context across builds. */
  readonly contexts = new Map<string, SyncedFiles>();
  /** Cache mounts by mount ID. */
  readonly mounts = new Map<string, UnionFs>();
  /** The layers of the base images that were pulled for a build, by chain ID. */
  readonly pulled = new Map<string, Layer>();
  /** Cache keys of the base images whose files a build has needed. Later builds show them as "CACHED". */
  readonly taken = new Set<string>();

  canonicalKey(key: string): string | undefined {
    return this.canonical.get(key);
  }

  find(key: string): CachedResult | undefined {
    const id = this.results.get(this.canonical.get(key) ?? key);
    const record = id === undefined ? undefined : this.records.get(id);
    return record && { record: record.id, layers: record.layers };
  }

  /** Whether a step could be a cache hit, judging only by `baseKey`: its cache key without any file contents. */
  mayMatch(baseKey: string): boolean {
    return this.seen.has(baseKey);
  }

  store(record: CacheRecord, baseKey: string, keys: readonly string[]): void {
    this.revision++;
    this.records.set(record.id, record);
    const [first] = keys;
    if (first === undefined) return;
    this.seen.add(baseKey);
    this.results.set(first, record.id);
    for (const key of keys) this.canonical.set(key, first);
  }

  use(id: string, atUs: number): void {
    const record = this.records.get(id);
    if (!record) return;
    record.lastUsedAt = atUs;
    record.usageCount++;
  }

  remove(record: CacheRecord): void {
    this.revision++;
    this.records.delete(record.id);
    if (record.kind === 'source.local') this.contexts.delete(record.name);
    if (record.kind === 'exec.cachemount') {
      this.mounts.get(record.name)?.release();
      this.mounts.delete(record.name);
    }
    for (const [key, id] of Array.from(this.results))
      if (id === record.id) this.results.delete(key);
  }

  keepContext(key: string, files: SyncedFiles): void {
    this.revision++;
    this.contexts.set(key, files);
  }

  keepPulled(chain: string, layer: Layer): void {
    this.revision++;
    this.pulled.set(chain, layer);
  }

  /** Drops the pulled layers that no cached result depends on. */
  prunePulled(): void {
    this.revision++;
    const held = this.heldChains();
    for (const chain of this.pulled.keys()) if (!held.has(chain)) this.pulled.delete(chain);
  }

  /** The layers that the cache keeps on disk, by chain ID, or by record ID if they were never exported. */
  folders(): Map<string, Pick<Layer, 'tree' | 'size'>> {
    const folders = new Map<string, Pick<Layer, 'tree' | 'size'>>(this.pulled);
    for (const { id, layers } of this.records.values()) {
      let chain: string | undefined;
      for (const { layer } of layers) {
        if (!layer) {
          folders.set(id, layers.at(-1)!);
          break;
        }
        chain = chainIdOf(chain, layer.diffId);
        folders.set(chain, layer);
      }
    }
    return folders;
  }

  /** Drops a cache mount. Steps that already have it mounted keep using it. */
  forgetMount(id: string): void {
    const record = this.recordNamed('exec.cachemount', id);
    if (record) this.remove(record);
  }

  /** Chain IDs of all layers that cached results depend on. Removing an image keeps these layers. */
  heldChains(): ReadonlySet<string> {
    const held = new Set<string>();
    for (const { layers } of this.records.values()) {
      let chain: string | undefined;
      for (const { layer } of layers) {
        if (!layer) break;
        chain = chainIdOf(chain, layer.diffId);
        held.add(chain);
      }
    }
    return held;
  }

  /** The size of a cache record in bytes, excluding the records that it builds on. */
  sizeOf(record: CacheRecord): number {
    if (record.kind === 'source.local') return this.contexts.get(record.name)?.bytes ?? 0;
    if (record.kind === 'exec.cachemount') return this.mounts.get(record.name)?.upperBytes() ?? 0;
    // A base image record has no size of its own, since its files belong to the image.
    return record.name === '' && !record.isMerge ? (record.layers.at(-1)?.size ?? 0) : 0;
  }

  recordNamed(kind: CacheRecord['kind'], name: string): CacheRecord | undefined {
    for (const record of this.records.values())
      if (record.kind === kind && record.name === name) return record;
    return undefined;
  }
}

/** Chain ID of a whole layer stack; '' for an empty one. */
export function chainOf(layers: readonly Layer[]): string {
  let chain: string | undefined;
  for (const layer of layers) chain = chainIdOf(chain, layer.diffId);
  return chain ?? '';
}
