/** The lock file of the pinned packages, and the packages that each pack takes from it. */
import { compareVersions, satisfies } from '../../src/guests/javascript/npm/ranges.ts';
import { nameAt } from '../install-pinned.ts';
import { CPYTHON_SOURCES } from './cpython.ts';
import { heldFirst, titleOf } from './paths.ts';

/** A package's entry in npm's lock file. */
export interface Locked {
  readonly integrity?: string;
  readonly version: string;
  readonly name?: string;
  readonly license?: string;
  readonly deprecated?: string;
  readonly funding?: unknown;
  readonly bin?: Readonly<Record<string, string>>;
  readonly os?: unknown;
  readonly cpu?: unknown;
  readonly engines?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}
type Lock = Readonly<Record<string, Locked>>;

export type Pinned = Locked & { readonly name: string };

export const specOf = ({ name, version }: Pinned): string => `${name}@${version}`;

/** Resolves a package name from a path in the lock file, as Node would. */
function resolve(lock: Lock, from: string, name: string): string | undefined {
  for (let at = from; ; at = at.replace(/(^|\/)node_modules\/(@[^/]+\/)?[^/]+$/, '')) {
    const path = `${at === '' ? '' : `${at}/`}node_modules/${name}`;
    if (lock[path]) return path;
    if (at === '') return undefined;
  }
}

/** The newest version in a range, among all copies of a package. This is what simulated npm installs. */
function newestOf(lock: Lock, paths: readonly string[], range: string): string | undefined {
  return paths
    .filter((path) => satisfies(lock[path]!.version, range))
    .sort((a, b) => compareVersions(lock[a]!.version, lock[b]!.version))
    .at(-1);
}

/** A package followed by all its dependencies, except platform-specific ones. */
function needsOf(
  lock: Lock,
  copies: ReadonlyMap<string, readonly string[]>,
  first: string,
): Set<string> {
  const found = new Set([first]);
  for (const path of found) {
    const { dependencies, optionalDependencies, peerDependencies } = lock[path]!;
    const needs = { ...dependencies, ...optionalDependencies, ...peerDependencies };
    // MongoDB's optional AWS login is large, and of no use in the simulator.
    delete needs['@aws-sdk/credential-providers'];
    for (const [name, range] of Object.entries(needs))
      for (const next of [resolve(lock, path, name), newestOf(lock, copies.get(name) ?? [], range)])
        if (next !== undefined && !lock[next]!.os && !lock[next]!.cpu) found.add(next);
  }
  return found;
}

/**
 * The packages of each pack, by the pack's title. Each dependency goes with the first listed package that needs
 * it, so one install downloads few files.
 */
export function recipesOf(lockFile: string): ReadonlyMap<string, readonly Pinned[]> {
  const { packages: lock } = JSON.parse(lockFile) as { readonly packages: Lock };
  const pinnedAt = (path: string): Pinned => ({ ...lock[path]!, name: nameAt(path, lock[path]!) });
  const copies = new Map<string, string[]>();
  for (const path of Object.keys(lock)) {
    const { name } = pinnedAt(path);
    copies.set(name, [...(copies.get(name) ?? []), path]);
  }
  const recipes = new Map<string, readonly Pinned[]>();
  const taken = new Set<string>();
  const listed = Object.keys(lock['']!.dependencies!);
  for (const wanted of heldFirst(listed).filter((name) => listed.includes(name))) {
    const own = [...needsOf(lock, copies, `node_modules/${wanted}`)]
      .map(pinnedAt)
      .filter((each) => !taken.has(specOf(each)) && taken.add(specOf(each)));
    if (own.length > 0) recipes.set(titleOf(wanted), own);
  }
  const python = CPYTHON_SOURCES.map((name) => `node_modules/${name}`);
  if (python.every((path) => lock[path])) recipes.set('cpython', python.map(pinnedAt));
  return recipes;
}
