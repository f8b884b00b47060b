/**
 * The entries of package-lock.json. They describe what real npm would install, which is more than simulated npm
 * does: placeholders have dependencies and programs too, and native packages come in a build for each platform.
 * Real npm trusts an entry, and never repairs one that lacks these.
 */
import { recordOf } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import type { Manifest } from '../npm-project.ts';
import DESCRIBED from '../packages/described.json' with { type: 'json' };
import { compareVersions, isRange, leastOf, majorOf, satisfies } from './ranges.ts';
import { choose, isOtherVersion, newestOf, packageAt, type Package } from './registry.ts';
import { TreeMaker, realName, resolve, suits, type Find, type Lock, type Tree } from './tree.ts';

type Names = Readonly<Record<string, string>>;
export interface Entry {
  readonly dependencies?: Names;
  readonly optionalDependencies?: Names | undefined;
  readonly peerDependencies?: Names | undefined;
  readonly [field: string]: unknown;
}

/** Entries from real npm, by name and version (tools/packs/describe.ts). */
const described: ReadonlyMap<string, Readonly<Record<string, Entry>>> = new Map(
  Object.entries(DESCRIBED as unknown as Record<string, Record<string, Entry>>),
);
const describedVersions = (name: string) =>
  Object.keys(described.get(name) ?? {}).sort(compareVersions);
const bestDescribed = (name: string, range: string) =>
  describedVersions(name).findLast((version) => satisfies(version, range));

/** Like `choose`, but a placeholder gets a version that is known to exist, instead of the lowest in its range. */
export function chooseKnown(name: string, range: string): Package | undefined {
  const found = choose(name, range);
  if (!found || found.from) return found;
  const isGuess = !newestOf(name) || (isRange(range) && found.version === leastOf(range));
  const version = isGuess ? bestDescribed(name, isRange(range) ? range : '*') : undefined;
  return version === undefined ? found : { name, version };
}

/** As npm writes it; addresses of registries stay out. */
export function entryOf(path: string, found: Package): Entry {
  const { name, version, from, needs, optional, peers, bin, node, license } = found;
  return {
    ...(path.endsWith(`node_modules/${name}`) ? {} : { name }),
    version,
    ...(from?.kind === 'archive' && { resolved: from.spec, integrity: from.integrity }),
    ...(license !== undefined && { license }),
    ...(needs && { dependencies: needs }),
    ...(bin && { bin }),
    ...(node !== undefined && { engines: { node } }),
    ...(optional && { optionalDependencies: optional }),
    ...(peers && { peerDependencies: peers }),
  };
}

/** A folder that is linked has an entry of its own, beside the link. */
export const entriesOf = (
  path: string,
  found: Package,
  entry = entryOf(path, found),
): (readonly [string, Entry])[] =>
  found.from?.kind === 'link'
    ? [
        [found.from.spec, entry],
        [path, { resolved: found.from.spec, link: true }],
      ]
    : [[path, entry]];

interface Locked extends Package {
  /** Fields that `entryOf` doesn't know. */
  readonly entry?: Entry;
  /** `borrowed`: it has the dependencies of a close version. `unknown`: it can't have an entry. */
  readonly doubt?: 'borrowed' | 'unknown';
}

const only = (names: Names | undefined, isKept: (name: string, range: string) => boolean) => {
  const kept = Object.entries(names ?? {}).filter(([name, range]) => isKept(name, range));
  return kept.length > 0 ? Object.fromEntries(kept) : undefined;
};

function fromEntry(name: string, version: string, entry: Entry): Locked {
  const { dependencies: needs, optionalDependencies: optional } = entry;
  const meta = recordOf(entry['peerDependenciesMeta']);
  const peers = only(entry.peerDependencies, (peer) => !recordOf(meta[peer])['optional']);
  return {
    name,
    version,
    entry,
    ...(needs && { needs }),
    ...(optional && { optional }),
    ...(peers && { peers }),
  };
}

/** What is known about a version that didn't come from a registry or a lock file. */
function describe(name: string, version: string): Locked {
  const exact = described.get(name)?.[version];
  if (exact) return fromEntry(name, version, exact);
  const bundled = packageAt(name, version);
  const { from } = bundled;
  if (from && !isOtherVersion(bundled)) return bundled;
  const near = describedVersions(name).findLast((each) => majorOf(each) === majorOf(version));
  const isNear = from?.kind === 'pack' && from.title.startsWith(`${name}@${majorOf(version)}.`);
  if (isNear) return { ...bundled, doubt: 'borrowed' };
  if (near === undefined) return { name, version, doubt: 'unknown' };
  // A package's builds for each platform have its own version.
  const text = JSON.stringify(described.get(name)![near]).replaceAll(`"${near}"`, `"${version}"`);
  return { ...fromEntry(name, version, JSON.parse(text) as Entry), doubt: 'borrowed' };
}

/** Prefers what real npm wrote, then what is installed, then what is bundled. */
function finderOf(installed: Tree, lock: Lock | undefined): Find {
  const byName = new Map<string, Package[]>();
  for (const each of installed.values())
    byName.set(each.name, [...(byName.get(each.name) ?? []), each]);
  // oxlint-disable-next-line require-yield
  return function* (name, range, locked, isOptional) {
    const kept = lock?.entries.get(`${name}@${locked ?? ''}`);
    if (kept && suits({ name, version: locked! }, range)) return fromEntry(name, locked!, kept);
    const fitting = (byName.get(name) ?? []).filter((each) => suits(each, range));
    const here = fitting.find(({ version }) => version === locked) ?? fitting[0];
    if (here?.from && here.from.kind !== 'pack') return here;
    const chosen = chooseKnown(name, range);
    const version =
      here?.version ??
      (locked !== undefined && satisfies(locked, range) ? locked : undefined) ??
      (chosen?.from && !isOtherVersion(chosen) ? chosen.version : bestDescribed(name, range)) ??
      chosen?.version;
    const found = version === undefined ? undefined : describe(name, version);
    return isOptional && found?.doubt === 'unknown' && !here ? undefined : found;
  };
}

/** The paths that the project's `names` lead to. */
function reached(tree: Tree, names: Names, followsOptional: boolean): ReadonlySet<string> {
  const from = (path: string, wishes: Names) =>
    Object.keys(wishes).flatMap((name) => resolve(tree, path, name) ?? []);
  const paths = new Set(from('', names));
  for (const path of paths) {
    const { needs, optional = {}, peers } = tree.get(path)!;
    const wishes = { ...needs, ...peers, ...optional };
    const followed = only(wishes, (name) => followsOptional || !Object.hasOwn(optional, name));
    for (const next of from(path, followed ?? {})) paths.add(next);
  }
  return paths;
}

export interface LockFile {
  readonly entries: readonly (readonly [string, Entry])[];
  /** Versions by path. Real `npm ci` reports these packages as missing, and real `npm install` adds them. */
  readonly placeholders: Names;
  /** Lines for the user, if real npm needs more than `npm ci`. */
  readonly warnings: readonly string[];
}

/** The lock file always has the development dependencies, even if `installed` doesn't. */
export function* lockFileOf(manifest: Manifest, installed: Tree, lock?: Lock): Sys<LockFile> {
  const { dependencies = {}, devDependencies, optionalDependencies = {} } = manifest;
  const tree: ReadonlyMap<string, Locked> & Tree = yield* new TreeMaker(
    finderOf(installed, lock),
    lock,
    true,
  ).make(
    { ...devDependencies, ...dependencies, ...optionalDependencies },
    Object.keys(optionalDependencies),
  );
  const production = reached(tree, { ...dependencies, ...optionalDependencies }, true);
  const required = reached(tree, { ...devDependencies, ...dependencies }, false);
  const requiredInProduction = reached(tree, dependencies, false);
  const entries = [...tree].flatMap(([path, found]: [string, Locked]) => {
    if (found.doubt === 'unknown') return [];
    const at = (name: string) => tree.get(resolve(tree, path, name) ?? '');
    const dev = !production.has(path);
    const optional = !required.has(path);
    return entriesOf(path, found, {
      ...entryOf(path, { name: found.name, version: found.version }),
      ...(found.entry ?? entryOf(path, found)),
      name: path.endsWith(`node_modules/${found.name}`) ? undefined : found.name,
      dev: dev || undefined,
      optional: optional || undefined,
      devOptional: (!dev && !optional && !requiredInProduction.has(path)) || undefined,
      // Real `npm ci` fails if a package that an entry names is missing, or has another version.
      optionalDependencies: only(found.optional, (name) => at(name) !== undefined),
      peerDependencies: only(found.entry?.peerDependencies ?? found.peers, (name, range) =>
        at(name) ? satisfies(at(name)!.version, realName(name, range)[1]) : true,
      ),
    });
  });
  const doubted = (doubt: Locked['doubt']) =>
    [...tree].filter(([, found]: [string, Locked]) => found.doubt === doubt);
  return {
    entries,
    placeholders: Object.fromEntries(doubted('unknown').map(([at, { version }]) => [at, version])),
    warnings: warningsOf(
      doubted('unknown').length > 0 || hasTag(tree, { ...devDependencies, ...dependencies }),
      doubted('borrowed').length > 0,
    ),
  };
}

/** Real npm looks up a tag such as `latest` again, unless the entry has the address of a download. */
const hasTag = (tree: ReadonlyMap<string, Locked>, wishes: Names) =>
  Object.entries(wishes).some(([name, range]) => {
    const found = tree.get(`node_modules/${name}`);
    const hasAddress = found?.from?.kind === 'archive' || found?.entry?.['resolved'] !== undefined;
    return /^\w+$/.test(range) && !isRange(range) && !hasAddress;
  });

function warningsOf(isIncomplete: boolean, borrows: boolean): readonly string[] {
  if (borrows)
    return [
      'package-lock.json has the dependencies of other versions. Outside Drydock, delete it and run `npm install`.',
    ];
  return isIncomplete
    ? ['package-lock.json is incomplete. Outside Drydock, run `npm install` before `npm ci`.']
    : [];
}
