/**
 * A map that is never changed in place: each change makes a new one, which shares nearly all with the old. Few
 * entries stand in the order in which they came, as in redis' listpacks; many stand by their
 * hash, as in its dicts.
 */
import { oncePer } from '../../../lib/base/index.ts';

type Pair<V> = readonly [key: string, value: V];
type Bucket<V> = readonly Pair<V>[];

/** As many entries does a listpack have at most. */
const SMALL_MAX = 128;
/** Buckets of one chunk: a change copies a chunk, and the list of them. */
const CHUNK = 64;

function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++)
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193) >>> 0;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}

export class Dict<V> {
  readonly size: number;
  private readonly list: readonly Pair<V>[] | undefined;
  private readonly chunks: readonly (readonly Bucket<V>[])[];

  private constructor(
    size: number,
    list: readonly Pair<V>[] | undefined,
    chunks: readonly (readonly Bucket<V>[])[],
  ) {
    this.size = size;
    this.list = list;
    this.chunks = chunks;
    // Frozen, so that copies of a machine share it.
    Object.freeze(this);
  }

  /** In the order of arrival while it is small. */
  static ordered<V>(pairs: readonly Pair<V>[] = []): Dict<V> {
    let dict = new Dict<V>(0, [], []);
    for (const [key, value] of pairs) dict = dict.with(key, value);
    return dict;
  }

  /** By hash from the first entry on. */
  static hashed<V>(pairs: readonly Pair<V>[] = []): Dict<V> {
    return Dict.filled(pairs, 4);
  }

  /** Returns a function that sums over a map's entries. After a change, it visits only the changed chunk. */
  static summing<V>(weigh: (key: string, value: V) => number): (dict: Dict<V>) => number {
    const ofBucket = (bucket: Bucket<V>) =>
      bucket.reduce((sum, [key, value]) => sum + weigh(key, value), 0);
    const ofChunk = oncePer((chunk: readonly Bucket<V>[]) =>
      chunk.reduce((sum, bucket) => sum + ofBucket(bucket), 0),
    );
    return oncePer(({ list = [], chunks }: Dict<V>) =>
      chunks.reduce((sum, chunk) => sum + ofChunk(chunk), ofBucket(list)),
    );
  }

  private static filled<V>(pairs: readonly Pair<V>[], least: number): Dict<V> {
    let count = least;
    while (count < pairs.length) count *= 2;
    const buckets: Pair<V>[][] = Array.from({ length: count }, () => []);
    for (const pair of pairs) buckets[hashOf(pair[0]) & (count - 1)]!.unshift(pair);
    const chunks: Bucket<V>[][] = [];
    for (let at = 0; at < count; at += CHUNK) chunks.push(buckets.slice(at, at + CHUNK));
    return new Dict(pairs.length, undefined, chunks);
  }

  get isSmall(): boolean {
    return this.list !== undefined;
  }

  private get buckets(): number {
    return this.chunks.length > 1 ? this.chunks.length * CHUNK : this.chunks[0]!.length;
  }

  private bucketOf(key: string): Bucket<V> {
    const at = hashOf(key) & (this.buckets - 1);
    return this.chunks[Math.floor(at / CHUNK)]![at % CHUNK]!;
  }

  get(key: string): V | undefined {
    return (this.list ?? this.bucketOf(key)).find(([own]) => own === key)?.[1];
  }

  has(key: string): boolean {
    return (this.list ?? this.bucketOf(key)).some(([own]) => own === key);
  }

  with(key: string, value: V): Dict<V> {
    if (this.list) {
      const at = this.list.findIndex(([own]) => own === key);
      if (at >= 0) return new Dict(this.size, this.list.with(at, [key, value]), []);
      const list = [...this.list, [key, value] as const];
      return list.length > SMALL_MAX ? Dict.hashed(list) : new Dict(list.length, list, []);
    }
    const bucket = this.bucketOf(key);
    const isOld = bucket.some(([own]) => own === key);
    if (!isOld && this.size >= this.buckets)
      return Dict.filled([...this.entries().reverse(), [key, value]], this.buckets * 2);
    const next = isOld
      ? bucket.map((pair) => (pair[0] === key ? ([key, value] as const) : pair))
      : [[key, value] as const, ...bucket];
    return this.replaced(key, next, this.size + Number(!isOld));
  }

  without(key: string): Dict<V> {
    if (!this.has(key)) return this;
    if (this.list) {
      const list = this.list.filter(([own]) => own !== key);
      return new Dict(list.length, list, []);
    }
    const next = this.bucketOf(key).filter(([own]) => own !== key);
    return this.replaced(key, next, this.size - 1);
  }

  private replaced(key: string, bucket: Bucket<V>, size: number): Dict<V> {
    const at = hashOf(key) & (this.buckets - 1);
    const place = Math.floor(at / CHUNK);
    const chunk = this.chunks[place]!.with(at % CHUNK, bucket);
    return new Dict(size, undefined, this.chunks.with(place, chunk));
  }

  entries(): Pair<V>[] {
    return this.list ? [...this.list] : this.chunks.flat(2);
  }

  keys(): string[] {
    return this.entries().map(([key]) => key);
  }

  values(): V[] {
    return this.entries().map(([, value]) => value);
  }
}
