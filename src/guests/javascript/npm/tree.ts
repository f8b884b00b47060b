/**
 * Where packages come to lie in `node_modules`, as npm's arborist places them: each as far up as no other
 * version of it stands in the way; what the lock places, there.
 */
import type { Sys } from '../../../linux/kernel/index.ts';
import { satisfies } from './ranges.ts';
import type { Package } from './registry.ts';

/** Packages by the path below the project that they stand at. */
export type Tree = Map<string, Package>;
/** The versions that a lock file fixes. */
export interface Lock {
  /** By the same paths: npm's. */
  readonly paths: ReadonlyMap<string, string>;
  /** By `name@range`: yarn's. */
  readonly wishes: ReadonlyMap<string, string>;
  /** The checksums of archives, by `name@version`. */
  readonly integrities: ReadonlyMap<string, string>;
  /** The entries that came from a registry, by `name@version`. */
  readonly entries: ReadonlyMap<string, Readonly<Record<string, unknown>>>;
}
const NO_LOCK: Lock = {
  paths: new Map(),
  wishes: new Map(),
  integrities: new Map(),
  entries: new Map(),
};

/** One package's wish for another. */
interface Wish {
  /** Path of who asks; '' is the project. */
  readonly from: string;
  readonly name: string;
  readonly range: string;
  readonly isOptional: boolean;
  /** Whatever version is there already will do. */
  readonly isPeer?: boolean;
}

/**
 * Finds a package; `locked` is the version that the lock has. Undefined where an optional one is not to be had.
 */
export type Find = (
  name: string,
  range: string,
  locked: string | undefined,
  isOptional: boolean,
) => Sys<Package | undefined>;

const below = (folder: string, name: string) =>
  `${folder === '' ? '' : `${folder}/`}node_modules/${name}`;
/** Whose `node_modules` a package lies in. */
const holderOf = (path: string) => path.replace(/(^|\/)node_modules\/(@[^/]+\/)?[^/]+$/, '');

/** The folders where Node looks for what a package requires, the nearest first. */
function placesOf(from: string): string[] {
  const places = [from];
  for (let at = from; at !== '';) places.push((at = holderOf(at)));
  return places;
}

/** The path of the package that the one at `from` gets by this name. */
export const resolve = (tree: Tree, from: string, name: string): string | undefined =>
  placesOf(from)
    .map((place) => below(place, name))
    .find((path) => tree.has(path));

/** `npm:string-width@^4` is another package under this name. */
export function realName(name: string, range: string): readonly [string, string] {
  const [, real = name, of = range] = /^npm:(@?[^@]+)@?(.*)$/.exec(range) ?? [];
  return [real, of];
}

/** A version may be what a range says, or was put there by name, tag or address. */
export const suits = (found: Package, range: string) => {
  const [, wanted] = realName(found.name, range);
  return !/^[\^~<>=\dvxX*\s]/.test(wanted) || satisfies(found.version, wanted);
};

export class TreeMaker {
  private readonly find: Find;
  private readonly lock;
  readonly tree: Tree = new Map();
  private readonly isForLock: boolean;
  private queue: Wish[] = [];

  /** `isForLock`: the tree is for real npm, which needs no substitutes, but checks the versions of peers. */
  constructor(find: Find, lock = NO_LOCK, isForLock = false) {
    this.isForLock = isForLock;
    this.find = find;
    this.lock = lock;
  }

  /** All that the project asks for, and what that needs. */
  *make(wishes: Readonly<Record<string, string>>, optional: readonly string[] = []): Sys<Tree> {
    this.ask('', wishes, (name) => optional.includes(name));
    while (this.queue.length > 0) {
      // Level by level, so that what is nearer to the project comes to lie higher.
      const wish = this.queue.shift()!;
      yield* this.fulfil(wish);
    }
    return this.tree;
  }

  private ask(
    from: string,
    wishes: Readonly<Record<string, string>> | undefined,
    isOptional: (name: string) => boolean,
    isPeer = false,
  ): void {
    for (const name of Object.keys(wishes ?? {}).sort())
      this.queue.push({ from, name, range: wishes![name]!, isOptional: isOptional(name), isPeer });
  }

  private *fulfil({ from, name, range, isOptional, isPeer }: Wish): Sys<void> {
    const places = placesOf(from);
    const there = places.map((place) => this.tree.get(below(place, name))).find(Boolean);
    if (there && (isPeer || suits(there, range))) return;
    const locked = places.find((place) => this.lock.paths.has(below(place, name)));
    const isFree = locked !== undefined && !this.tree.has(below(locked, name));
    const version = isFree
      ? this.lock.paths.get(below(locked, name))
      : this.lock.wishes.get(`${name}@${range}`);
    const found = yield* this.find(...realName(name, range), version, isOptional);
    if (!found) return;
    // A package that stands in for another version has other needs than those that the lock was written for.
    const isSubstitute = !this.isForLock && !(found.from && suits(found, range));
    if (version !== undefined && from !== '' && isSubstitute) {
      const own = yield* this.find(...realName(name, range), undefined, isOptional);
      if (own?.from) return this.put(this.placeFor(places, name, own), name, own);
    }
    this.put(isFree ? locked : this.placeFor(places, name, found), name, found);
  }

  /** The highest folder where it hides nothing that others need. */
  private placeFor(places: readonly string[], name: string, found: Package): string {
    let best = places[0]!;
    for (const place of places) {
      if (this.tree.has(below(place, name))) break;
      if (this.isInTheWay(place, name, found)) continue;
      if (this.isForLock && this.hasOtherPeer(place, found)) break;
      best = place;
    }
    return best;
  }

  private hasOtherPeer(place: string, { peers = {} }: Package): boolean {
    return Object.entries(peers).some(([name, range]) => {
      const peer = this.tree.get(resolve(this.tree, place, name) ?? '');
      return peer !== undefined && !suits(peer, range);
    });
  }

  private isInTheWay(place: string, name: string, { version }: Package): boolean {
    for (const [path, { needs = {} }] of this.tree) {
      if (place !== '' && !path.startsWith(`${place}/`)) continue;
      const range = Object.hasOwn(needs, name) ? needs[name]! : undefined;
      if (range === undefined || satisfies(version, realName(name, range)[1])) continue;
      const holders = placesOf(path);
      const used = holders.find((each) => this.tree.has(below(each, name)));
      if (used !== undefined && used.length < place.length) return true;
    }
    return false;
  }

  private put(place: string, name: string, found: Package): void {
    const path = below(place, name);
    const { from } = found;
    const integrity = this.lock.integrities.get(`${found.name}@${found.version}`);
    // A download must match the lock file, whatever the registry says today.
    const isPinned =
      integrity !== undefined && from?.kind === 'archive' && /^https?:/.test(from.spec);
    this.tree.set(path, isPinned ? { ...found, from: { ...from, integrity } } : found);
    const { needs, optional = {}, peers } = found;
    this.ask(path, { ...needs, ...optional }, (each) => Object.hasOwn(optional, each));
    this.ask(place, peers, () => false, true);
  }
}
