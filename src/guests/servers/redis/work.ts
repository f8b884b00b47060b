/** What one server holds, and its keys while a command works on them. */
import { Dict } from './dict.ts';
import type { Reply } from './replies.ts';
import type { Stream } from './stream.ts';

export type Entry = { readonly until?: number } & (
  | { readonly type: 'string'; readonly value: string }
  | { readonly type: 'list'; readonly value: readonly string[] }
  | { readonly type: 'hash'; readonly value: Dict<string> }
  | { readonly type: 'set'; readonly value: Dict<true> }
  | { readonly type: 'zset'; readonly value: Dict<number> }
  | { readonly type: 'stream'; readonly value: Stream }
);
export type Type = Entry['type'];
export type ValueOf<T extends Type> = Extract<Entry, { type: T }>['value'];
export type Keys = Dict<Entry>;

export const DATABASES = 16;

/** Thrown out of a command whose key is of another type. */
export class WrongType extends Error {}

/** Who talks to the server. */
export interface Visitor {
  readonly fd: number;
  readonly id: number;
  readonly peer: string;
  readonly name: string;
  /** The database that it has selected. */
  readonly index: number;
  readonly begunAt: number;
  readonly askedAt: number;
  readonly last: string;
  readonly channels: readonly string[];
  readonly patterns: readonly string[];
  /** Is told whatever anybody asks. */
  readonly isMonitor: boolean;
}

export interface World {
  readonly databases: readonly Keys[];
  /** What the options and CONFIG SET say. */
  readonly settings: Dict<string>;
  /** By their SHA-1. */
  readonly scripts: Dict<string>;
  readonly visitors: readonly Visitor[];
  readonly version: string;
  readonly begunAt: number;
  readonly savedAt: number;
  /** The last background save failed. */
  readonly saveFailed?: boolean;
  /** When the last background save started. */
  readonly triedAt?: number;
  /** Changes since the last successful save. */
  readonly changes: number;
  readonly commands: number;
  readonly visits: number;
  readonly seed: number;
  readonly systemBytes: number;
  /** The size of the data as last reported to the kernel, and the highest `used_memory` at such a report. */
  readonly heldBytes?: number;
  readonly peakBytes?: number;
  /** SHUTDOWN was called. */
  readonly isEnding?: 'saved' | 'unsaved';
}

/** What a command wants of the server itself, when it has been answered. */
export type Wish = 'save' | 'save-aside' | 'rewrite' | 'end' | 'end-unsaved';

export class Work {
  public world: World;
  public visitor: Visitor;
  /** Unix time in milliseconds. */
  readonly now: number;
  private readonly databases: Keys[];
  private seed: number;
  index: number;
  wish: Wish | undefined;
  /** The first "not simulated" error, even if a script has caught it. */
  notSimulated: string | undefined;
  /** The keys that changed; undefined where it was all of them. */
  changed: (readonly [index: number, key: string])[] | undefined = [];
  readonly published: (readonly [channel: string, text: string])[] = [];

  constructor(world: World, visitor: Visitor, now: number) {
    this.world = world;
    this.visitor = visitor;
    this.now = now;
    this.databases = [...world.databases];
    this.seed = world.seed;
    this.index = visitor.index;
  }

  /** What has come of it. */
  after(): World {
    const { databases, seed } = this;
    const changes = this.world.changes + (this.changed?.length ?? 1);
    return { ...this.world, databases, seed, changes };
  }

  get keys(): Keys {
    return this.databases[this.index]!;
  }
  private set keys(next: Keys) {
    this.databases[this.index] = next;
  }

  all(): readonly Keys[] {
    return this.databases;
  }

  isLive = ({ until }: Entry) => until === undefined || until > this.now;

  entry(key: string): Entry | undefined {
    const found = this.keys.get(key);
    return found && this.isLive(found) ? found : undefined;
  }

  /** The value of a key of that type; undefined if it is not there. */
  value<T extends Type>(key: string, type: T): ValueOf<T> | undefined {
    const found = this.entry(key);
    if (!found) return undefined;
    if (found.type !== type) throw new WrongType();
    return found.value as never;
  }

  /** Keeps the time that the key has left, if it is there. */
  put<T extends Type>(key: string, type: T, value: ValueOf<T>): void {
    const { until } = this.entry(key) ?? {};
    this.set(key, { type, value, ...(until !== undefined && { until }) } as Entry);
  }

  /** A collection that is empty is no key. */
  set(key: string, entry: Entry): void {
    const { type, value } = entry;
    const isEmpty =
      (type === 'list' && value.length === 0) ||
      ((type === 'hash' || type === 'set' || type === 'zset') && value.size === 0);
    this.keys = isEmpty ? this.keys.without(key) : this.keys.with(key, entry);
    this.changed?.push([this.index, key]);
  }

  remove(key: string): boolean {
    const isThere = this.entry(key) !== undefined;
    if (this.keys.has(key)) this.keys = this.keys.without(key);
    if (isThere) this.changed?.push([this.index, key]);
    return isThere;
  }

  /** Forgets what is over. */
  sweep(): void {
    for (const [i, keys] of this.databases.entries())
      for (const [key, entry] of keys.entries())
        if (!this.isLive(entry)) this.databases[i] = this.databases[i]!.without(key);
  }

  /** Keys in the order of the server's table. */
  names(): string[] {
    return this.keys.entries().flatMap(([key, entry]) => (this.isLive(entry) ? [key] : []));
  }

  clear(isAll: boolean): void {
    this.changed = undefined;
    for (let i = 0; i < this.databases.length; i++)
      if (isAll || i === this.index) this.databases[i] = Dict.hashed();
  }

  swap(a: number, b: number): void {
    this.changed = undefined;
    const x = this.databases[a]!;
    const y = this.databases[b]!;
    [this.databases[a], this.databases[b]] = [y, x];
  }

  /** In another database for a while. */
  within<T>(index: number, act: () => T): T {
    const own = this.index;
    this.index = index;
    const result = act();
    this.index = own;
    return result;
  }

  /** Between 0 and 1, the same whenever the run is repeated. */
  random(): number {
    this.seed = (Math.imul(this.seed, 1_664_525) + 1_013_904_223) >>> 0;
    return this.seed / 2 ** 32;
  }

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.random() * items.length)]!;
  }
}

export interface Command {
  /** With the command's own name; negative: at least so many. */
  readonly arity: number;
  readonly run: Run;
}
export type Run = (work: Work, args: readonly string[]) => Reply | Blocked;
export type Table = readonly (readonly [name: string, arity: number, run: Run])[];

/** There is nothing yet: the command comes again when something has changed. */
export interface Blocked {
  /** How long at most, in milliseconds; 0 for ever. */
  readonly blockMs: number;
  readonly otherwise: Reply;
}
export const isBlocked = (reply: Reply | Blocked): reply is Blocked =>
  typeof reply === 'object' && reply !== null && 'blockMs' in reply;
