/** The entries of a dict that shows variables or attributes: `vars(x)`, `globals()`, `x.__dict__`. */
import { CLONE, type CopyValue } from '../../lib/base/index.ts';
import type { Key, Names, Value } from './values.ts';

type Entry = readonly [Value, Value];
/** Names that cannot be written in Python are ours. */
const isSeen = (name: unknown) => typeof name !== 'string' || !name.startsWith('$');

export class LiveEntries extends Map<Key, Entry> {
  readonly names: Names;

  constructor(names: Names) {
    super();
    this.names = names;
  }

  override get size(): number {
    let size = 0;
    for (const name of this.names.keys()) if (isSeen(name)) size++;
    return size;
  }

  override get(key: Key): Entry | undefined {
    const found = isSeen(key) ? this.names.get(key as string) : undefined;
    return found === undefined ? undefined : [key as string, found];
  }

  override has(key: Key): boolean {
    return this.get(key) !== undefined;
  }

  override set(key: Key, [, value]: Entry): this {
    this.names.set(key as string, value);
    return this;
  }

  override delete(key: Key): boolean {
    return this.names.delete(key as string);
  }

  override clear(): void {
    for (const name of Array.from(this.names.keys())) if (isSeen(name)) this.names.delete(name);
  }

  override *entries(): MapIterator<[Key, Entry]> {
    for (const [name, value] of this.names) if (isSeen(name)) yield [name, [name, value]];
  }

  override *keys(): MapIterator<Key> {
    for (const [name] of this.entries()) yield name;
  }

  override *values(): MapIterator<Entry> {
    for (const [, entry] of this.entries()) yield entry;
  }

  override [Symbol.iterator](): MapIterator<[Key, Entry]> {
    return this.entries();
  }

  [CLONE](copy: CopyValue): unknown {
    return new LiveEntries(copy(this.names));
  }
}
