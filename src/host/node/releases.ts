/**
 * The reader of `releases/`, which holds the simulator builds and the labs of earlier releases. It works in a
 * checkout and in the installed package, and writes nothing.
 *
 * A server asks `isReleasedPath`, and then `releasedFile`, with a path in the site:
 *   machines/cluster-DWLs5WVe.js            a script of a simulator build
 *   assets/released-labs-1.5.0-HASH.js      the labs of a release
 * A path's content never changes. `releasedPaths` lists all of them, in the order that is fastest to read.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import builds from '../../../releases/builds.json' with { type: 'json' };
import labs from '../../../releases/labs.json' with { type: 'json' };
import { Archives } from './archives.ts';

export const RELEASES = join(fileURLToPath(import.meta.url), '../../../../releases');
/** The one file in an archive of labs. */
export const LABS_FILE = 'labs.json';

const buildArchives = new Archives(RELEASES, 'builds');
const labArchives = new Archives(RELEASES, 'labs');

/** Oldest first. */
export const BUILD_NAMES: readonly string[] = Object.keys(builds);

/** The paths of a build's files in a site. It expands nothing. Builds share files that didn't change. */
export const pathsOfBuild = (name: string): string[] => buildArchives.paths(name);

export const releasedPaths = (): string[] => [
  ...new Set(BUILD_NAMES.flatMap(pathsOfBuild)),
  ...labs.map(({ path }) => path),
];

/** Whether only an archive can have this path. It reads nothing, so no damaged archive affects other paths. */
export const isReleasedPath = (path: string): boolean =>
  /^(machines\/|assets\/released-labs-)/.test(path);

/** The labs of a release, as JSON. */
export const releasedLabs = (release: string): Buffer => labArchives.file(release, LABS_FILE)!;

/** Undefined if no release has this path. Throws an error that names the archive if one is damaged. */
export function releasedFile(path: string): Buffer | undefined {
  if (!isReleasedPath(path)) return undefined;
  if (path.startsWith('machines/')) return buildArchives.find(BUILD_NAMES, path);
  const release = labs.find((each) => each.path === path);
  if (!release) return undefined;
  // Pages that browsers have cached import this path as a module, so it stays one.
  const base64 = gzipSync(releasedLabs(release.name), { level: 9 }).toString('base64');
  return Buffer.from(`export default "data:application/gzip;base64,${base64}";\n`);
}
