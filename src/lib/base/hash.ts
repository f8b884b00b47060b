/**
 * A fast 64-bit hash (two 32-bit hashes in the style of FNV-1a) for run checksums, map keys and the names of
 * random number streams. Don't use it for content digests, which are SHA-256 (engine/).
 */

export class Fingerprint {
  private a = 0x811c9dc5;
  private b = 0x01000193;

  /** Adds a string to the hash. */
  text(value: string): this {
    let { a, b } = this;
    for (let i = 0; i < value.length; i++) {
      const word = value.charCodeAt(i);
      a = Math.imul(a ^ word, 0x01000193);
      a ^= a >>> 15;
      b = Math.imul(b ^ (word + 0x9e3779b9), 0x85ebca6b);
      b ^= b >>> 13;
    }
    this.a = a;
    this.b = b;
    return this.word(0x10000 + value.length);
  }

  /** Adds an integer (up to 2^53). */
  number(value: number): this {
    this.word(value | 0);
    return this.word(Math.floor(value / 4294967296) | 0);
  }

  /** Adds bytes to the hash four at a time, for speed, since an archive can have millions. */
  bytes(value: Uint8Array): this {
    let { a, b } = this;
    // The last four-byte word is padded with zeros. The length is hashed too, to tell padding from zero bytes.
    for (let i = 0; i < value.length; i += 4) {
      const word = value[i]! | (value[i + 1]! << 8) | (value[i + 2]! << 16) | (value[i + 3]! << 24);
      a = Math.imul(a ^ word, 0x01000193);
      a ^= a >>> 15;
      b = Math.imul(b ^ (word + 0x9e3779b9), 0x85ebca6b);
      b ^= b >>> 13;
    }
    this.a = a;
    this.b = b;
    return this.word(0x20000 + value.length);
  }

  /** Adds any plain data. Key order matters, as it does in JSON. */
  data(value: unknown): this {
    switch (typeof value) {
      case 'undefined':
        return this.word(2);
      case 'string':
        return this.word(3).text(value);
      case 'number':
        return Number.isSafeInteger(value)
          ? this.word(11).number(value)
          : this.word(4).text(`${value}`);
      case 'boolean':
        return this.word(value ? 5 : 6);
      default:
        return value ? this.composite(value) : this.word(1);
    }
  }

  private composite(value: object): this {
    if (Array.isArray(value)) {
      this.word(8).word(value.length);
      for (const item of value as unknown[]) {
        if (typeof item === 'object' && item !== null) this.word(wordOfItem(item));
        else this.data(item);
      }
      return this;
    }
    if (value instanceof Uint8Array) return this.word(7).bytes(value);
    this.word(9);
    // `for...in` is safe here, because plain data has no inherited enumerable properties.
    for (const key in value) {
      this.word(wordOfKey(key)).data((value as Record<string, unknown>)[key]);
    }
    return this.word(10);
  }

  private word(value: number): this {
    this.a = Math.imul(this.a ^ value, 0x01000193);
    this.a ^= this.a >>> 15;
    this.b = Math.imul(this.b ^ (value + 0x9e3779b9), 0x85ebca6b);
    this.b ^= this.b >>> 13;
    return this;
  }

  /** Returns the hash as 16 hexadecimal digits. */
  digest(): string {
    const hex = (n: number) => (n >>> 0).toString(16).padStart(8, '0');
    return hex(this.a) + hex(this.b);
  }

  /** Returns the hash as a 32-bit unsigned number. */
  digest32(): number {
    return (this.a ^ Math.imul(this.b, 0x27d4eb2f)) >>> 0;
  }
}

const itemWords = new WeakMap<object, number>();

/**
 * Hashes an object in a list to a 32-bit integer. Gossip repeats the same frozen records in thousands of
 * messages, so their results are cached.
 */
function wordOfItem(item: object): number {
  const known = itemWords.get(item);
  if (known !== undefined) return known;
  const word = new Fingerprint().data(item).digest32() | 0;
  if (Object.isFrozen(item)) itemWords.set(item, word);
  return word;
}

const KEY_SLOTS = 1024;
const cachedKeys: (string | undefined)[] = Array.from({ length: KEY_SLOTS }, () => undefined);
const cachedWords = new Int32Array(KEY_SLOTS);

/**
 * Hashes an object key to a 32-bit integer. The same few keys keep recurring, so each result is cached in a slot
 * that is much quicker to find than an entry of a `Map`.
 */
function wordOfKey(key: string): number {
  const ends = 961 * key.charCodeAt(0) + 31 * key.charCodeAt(key.length - 1);
  const slot = (ends + key.length) & (KEY_SLOTS - 1);
  if (cachedKeys[slot] !== key) {
    cachedKeys[slot] = key;
    cachedWords[slot] = new Fingerprint().text(key).digest32();
  }
  return cachedWords[slot]!;
}
