/**
 * What simulated npm can install: packages of real registries, packed by the build as they are
 * (tools/packs/npm). A missing version is replaced by the nearest one. All other packages are
 * installed by name: their programs and modules say that they are not simulated.
 *
 * Knowingly different: of a package that only a project's own files name, it is taken for granted that it exists.
 */
import type { ReadEntry } from '../../../docker/content/index.ts';
import NEWEST from '../packages/newest.json' with { type: 'json' };
import PACKED from '../packages/packed.json' with { type: 'json' };
import { compareVersions, isRange, isVersion, leastOf, majorOf, satisfies } from './ranges.ts';

type Names = Readonly<Record<string, string>>;

/** A package as a registry tells of it. */
interface About {
  /** File that has its files, under NAME@VERSION. */
  readonly pack: string;
  readonly needs?: Names;
  readonly optional?: Names;
  /** What whoever uses it has to have, too. */
  readonly peers?: Names;
  readonly bin?: Names;
  /** Versions of Node that it is for. */
  readonly node?: string;
  readonly license?: string;
  /** It asks for money, which npm counts. */
  readonly funding?: true;
  readonly deprecated?: string;
}

/** Where the files of a package are. */
export type Origin =
  | { readonly kind: 'pack'; readonly pack: string; readonly title: string }
  /** `spec`: what package.json says of it. */
  | {
      readonly kind: 'archive';
      readonly spec: string;
      readonly integrity: string;
      readonly entries: readonly ReadEntry[];
    }
  | { readonly kind: 'link'; readonly spec: string };

export interface Package extends Omit<About, 'pack'> {
  readonly name: string;
  readonly version: string;
  /** Only its name is there if undefined. */
  readonly from?: Origin;
}

const packed: ReadonlyMap<string, Readonly<Record<string, About>>> = new Map(
  Object.entries(PACKED as unknown as Record<string, Record<string, About>>),
);
const newest: ReadonlyMap<string, string> = new Map(Object.entries(NEWEST));

/** Those that are there, oldest first. */
const versionsOf = (name: string): readonly string[] =>
  Object.keys(packed.get(name) ?? {}).sort(compareVersions);

export const isThere = (name: string): boolean => packed.has(name);

/** The newest version of a package that is known. */
export const newestOf = (name: string): string | undefined =>
  versionsOf(name).at(-1) ?? newest.get(name);

/** Major versions whose programs a later one serves, too. */
const SERVED: ReadonlySet<string> = new Set(
  (
    'async@2 bcryptjs@1 concurrently@4 concurrently@6 concurrently@7 concurrently@8 debug@3 ' +
    'dotenv@4 dotenv@5 dotenv@6 dotenv@7 dotenv@8 dotenv@10 dotenv@14 dotenv@15 ejs@2 express-handlebars@6 ' +
    'express-handlebars@7 method-override@2 mysql2@1 mysql2@2 pg@7 redis@2 socket.io@2 socket.io@3 uuid@7 uuid@8 uuid@10 ' +
    'react-router-dom@4 web-vitals@0 web-vitals@1 web-vitals@4 web-vitals@5'
  ).split(' '),
);

function packageOf(name: string, version: string, as = version): Package {
  const { pack, ...about } = packed.get(name)![version]!;
  return { name, version: as, ...about, from: { kind: 'pack', pack, title: `${name}@${version}` } };
}

/** That very version, or what there is of it. */
export function packageAt(name: string, version: string): Package {
  const there = versionsOf(name);
  if (there.includes(version)) return packageOf(name, version);
  const major = majorOf(version);
  const sameMajor = there.filter((each) => majorOf(each) === major);
  const near =
    sameMajor.find((each) => compareVersions(each, version) >= 0) ??
    sameMajor.at(-1) ??
    (SERVED.has(`${name}@${major}`) ? there.find((each) => majorOf(each) > major) : undefined);
  return near === undefined ? { name, version } : packageOf(name, near, version);
}

/** The package that a range of package.json asks for; undefined if there is no such version. */
export function choose(name: string, range: string): Package | undefined {
  const wanted = /^(?:|latest|next)$/.test(range) ? '*' : range;
  const there = versionsOf(name);
  const found = there.findLast((each) => satisfies(each, wanted));
  if (found !== undefined) return packageOf(name, found);
  const last = latestEver(name);
  if (!isRange(wanted)) return packageAt(name, last ?? '1.0.0');
  if (last !== undefined && satisfies(last, wanted)) return packageAt(name, last);
  const least = leastOf(wanted) ?? last ?? '1.0.0';
  // A package that is bundled only as a dependency may have newer major versions.
  if (newest.has(name) && majorOf(least) > majorOf(last!)) return undefined;
  return packageAt(name, least);
}

function latestEver(name: string): string | undefined {
  const known = [newest.get(name), versionsOf(name).at(-1)];
  return known
    .filter((each) => each !== undefined)
    .sort(compareVersions)
    .at(-1);
}

/** Whether it stands in for another version, or for nothing at all. */
export const isOtherVersion = ({ name, version, from }: Package): boolean =>
  from?.kind === 'pack' && from.title !== `${name}@${version}`;

/** Whether npm would install it by its name only. */
export const isNodePackageByName = (name: string, range: string): boolean =>
  choose(name, isVersion(range) || isRange(range) ? range : 'latest')?.from === undefined;
