/**
 * A map that stores only its differences from an immutable base. Thousands of nodes can hold nearly the same
 * table, and compare their copies, at a cost that depends on the differences alone.
 */

/** A set of positions in a `SharedBase`, stored as bits. */
export type Mask = readonly number[];

/**
 * The number of bits in each element of a bitmask. JavaScript engines store integers of this size without
 * boxing.
 */
const BITS = 30;

const isSet = (mask: Mask, at: number) =>
  (((mask[Math.floor(at / BITS)] ?? 0) >> (at % BITS)) & 1) === 1;

/** The entries that several maps have in common. The instance is frozen, so snapshots share it too. */
export class SharedBase<V> {
  readonly keys: readonly string[];
  readonly values: readonly V[];
  readonly positions: ReadonlyMap<string, number>;

  constructor(keys: readonly string[], values: readonly V[]) {
    this.keys = keys;
    this.values = values;
    this.positions = new Map(keys.map((key, at) => [key, at]));
    Object.freeze(this);
  }
}

/** The methods of a `SharedMap` that don't change it. */
export type ReadonlySharedMap<V> = Pick<SharedMap<V>, 'size' | 'get' | 'has' | 'values' | 'own'>;

export class SharedMap<V> {
  base: SharedBase<V> | undefined;
  private readonly changed = new Map<string, V>();
  /** The base entries that this map has replaced or deleted. */
  private hidden: number[] = [];
  private inherited = 0;

  get size(): number {
    return this.changed.size + this.inherited;
  }

  /** The entries that don't come from the base. */
  get own(): ReadonlyMap<string, V> {
    return this.changed;
  }

  get(key: string): V | undefined {
    const at = this.base?.positions.get(key);
    if (at === undefined || isSet(this.hidden, at)) return this.changed.get(key);
    return this.base!.values[at];
  }

  /** The value for the base's key at this position. */
  at(position: number): V | undefined {
    const { keys, values } = this.base!;
    return isSet(this.hidden, position) ? this.changed.get(keys[position]!) : values[position];
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  set(key: string, value: V): void {
    this.hide(this.base?.positions.get(key));
    this.changed.set(key, value);
  }

  delete(key: string): void {
    this.hide(this.base?.positions.get(key));
    this.changed.delete(key);
  }

  entries(): [string, V][] {
    const found: [string, V][] = [];
    const { keys = [], values = [] } = this.base ?? {};
    for (const [at, key] of keys.entries())
      if (!isSet(this.hidden, at)) found.push([key, values[at]!]);
    return found.concat([...this.changed]);
  }

  values(): V[] {
    const own = [...this.changed.values()];
    return this.base?.values.filter((_, at) => !isSet(this.hidden, at)).concat(own) ?? own;
  }

  /** Replaces the base, leaving out the entries in `except`. The map's own entries take precedence. */
  adopt(base: SharedBase<V> | undefined, except: Mask = []): void {
    this.base = base;
    this.inherited = base?.keys.length ?? 0;
    this.hidden = Array.from({ length: Math.ceil(this.inherited / BITS) }, () => 0);
    for (const at of positionsIn(except, [])) this.hide(at);
    for (const key of this.changed.keys()) this.hide(base?.positions.get(key));
  }

  /** The base entries that this map has replaced or deleted; undefined if it has no base. */
  mask(): Mask | undefined {
    return this.base && Object.freeze([...this.hidden]);
  }

  /**
   * The shared values that this map has replaced or deleted, but a second map hasn't. `other` marks the entries
   * that the second map has replaced or deleted.
   */
  keptBy(other: Mask): V[] {
    return positionsIn(this.hidden, other).map((at) => this.base!.values[at]!);
  }

  private hide(at: number | undefined): void {
    if (at === undefined || isSet(this.hidden, at)) return;
    this.hidden[Math.floor(at / BITS)]! |= 1 << (at % BITS);
    this.inherited--;
  }
}

function positionsIn(mask: Mask, except: Mask): number[] {
  const found: number[] = [];
  for (let word = 0; word < mask.length; word++) {
    let bits = mask[word]! & ~(except[word] ?? 0);
    for (let at = word * BITS; bits !== 0; at++, bits >>= 1) if (bits & 1) found.push(at);
  }
  return found;
}
