/**
 * The disk space of apt's and apk's packages. Each package is one size stub in /usr/lib/packages, and a database
 * records why it was installed, so that a removal frees only what nothing else needs.
 */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { readIfThere } from '../builders/stand-in.ts';
import type { Distribution } from '../sizes/distributions.ts';
import { IMAGE_PACKAGES } from '../sizes/image-packages.ts';
import { noticeUnknownSizes, resolve, writeStub } from '../sizes/table.ts';
import { listedPaths } from './package-placing.ts';

const STUBS = '/usr/lib/packages';
const DATABASES = { apt: '/var/lib/dpkg/reasons', apk: '/lib/apk/db/reasons' };
/** The size of a package in a gzipped layer, relative to its download. Debian's packages use xz. */
const GZIP_GROWTH = { apt: 1.45, apk: 1 };

/** A package, and who asked for it: itself if named, apk's virtual package, or `AUTOMATIC`. */
type Reason = readonly [name: string, owner: string];
const AUTOMATIC = '-';

function* readReasons({ manager }: Distribution): Sys<Reason[]> {
  const text = (yield* readIfThere(DATABASES[manager])) ?? '';
  return [...text.matchAll(/^(\S+) (\S+)$/gm)].map(([, name, owner]) => [name!, owner!]);
}

function* writeReasons({ manager }: Distribution, reasons: readonly Reason[]): Sys<void> {
  const lines = new Set(reasons.map((reason) => `${reason.join(' ')}\n`));
  yield* sys.makeParents(DATABASES[manager], 0o755);
  yield* sys.writeFile(DATABASES[manager], [...lines].join(''), 0o644);
}

function* imagePackages({ manager, table, base }: Distribution): Sys<string[]> {
  const placed = yield* listedPaths(manager);
  const names: string[] = [];
  for (const [path, packages] of Object.entries(IMAGE_PACKAGES[manager])) {
    if (placed.includes(path) || !(yield* sys.exists(path))) continue;
    // On Alpine, a link in /usr/bin is a BusyBox applet.
    const isApplet = path.startsWith('/usr/bin/') && (yield* sys.lstat(path)).type !== 'file';
    if (!isApplet) names.push(...packages.split(' '));
  }
  return [...base, ...resolve(table, names)];
}

/** The packages that installing `names` would add. */
export function* packagesToAdd(
  system: Distribution,
  names: readonly string[],
  withRecommends = false,
): Sys<string[]> {
  const installed = (yield* readReasons(system)).map(([name]) => name);
  const present = new Set([...installed, ...(yield* imagePackages(system))]);
  return resolve(system.table, names, present, withRecommends);
}

/** Writes the stubs of the added packages, and records the named ones as wanted. */
export function* takeSpace(
  system: Distribution,
  named: readonly string[],
  added: readonly string[],
  group?: string,
): Sys<void> {
  for (const name of added) {
    const { bytes = 0, download = 0 } = system.table.get(name) ?? {};
    const compressed = Math.min(bytes, download * GZIP_GROWTH[system.manager]);
    if (bytes > 0) yield* writeStub(`${STUBS}/${name}`, bytes, compressed);
  }
  const reasons = yield* readReasons(system);
  for (const name of added) reasons.push([name, AUTOMATIC]);
  for (const name of named)
    if (reasons.some(([own]) => own === name)) reasons.push([name, group ?? name]);
  if (reasons.length > 0) yield* writeReasons(system, reasons);
  yield* noticeUnknownSizes(added.filter((name) => !system.table.has(name)));
}

/**
 * Frees the space of packages, and returns those that went and those that stay. apt also removes whatever depends
 * on them, while apk keeps a package for as long as another needs it.
 */
export function* freeSpace(
  system: Distribution,
  names: readonly string[],
  withUnneeded: boolean,
): Sys<{ gone: string[]; kept: ReadonlySet<string> }> {
  const { table, manager, recommended = [] } = system;
  const reasons = (yield* readReasons(system)).filter(([, owner]) => !names.includes(owner));
  const installed = new Set(reasons.map(([name]) => name));
  let kept = new Set(installed);
  const removed = new Set(manager === 'apt' ? names.filter((name) => installed.has(name)) : []);
  for (const name of removed) {
    kept.delete(name);
    const isBroken = (choice: readonly string[]) =>
      choice.includes(name) && !choice.some((other) => kept.has(other));
    for (const other of kept) if (table.get(other)?.needs.some(isBroken)) removed.add(other);
  }
  if (withUnneeded) {
    const wanted = reasons.flatMap(([name, owner]) => (owner === AUTOMATIC ? [] : name));
    const needed = new Set([...wanted, ...recommended].filter((name) => kept.has(name)));
    for (const name of needed) {
      const { needs = [], recommends = [] } = table.get(name) ?? {};
      for (const other of [...needs, ...recommends].flat()) if (kept.has(other)) needed.add(other);
    }
    kept = needed;
  }
  const gone = [...installed].filter((name) => !kept.has(name));
  for (const name of gone) if (table.has(name)) yield* sys.removeAll(`${STUBS}/${name}`);
  if (installed.size > 0)
    yield* writeReasons(
      system,
      reasons.filter(([name]) => kept.has(name)),
    );
  return { gone, kept };
}
