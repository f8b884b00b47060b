/** Paths of the pinned package versions, the packs (archives of npm packages) and the pack index. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');
export const LOCK = join(ROOT, 'tools/packs/npm/package-lock.json');
/** The folder for packs (archives of npm packages), which is served next to the page. */
export const PACKS = join(ROOT, 'public/packs');
export const LIST = join(ROOT, 'src/guests/javascript/packages/packed.json');
/** The index for the pack of CPython's library files, in the same format. */
export const PYTHON_LIST = join(ROOT, 'src/guests/python/packages/packed.json');

/**
 * npm packages that the single-file page embeds, with their dependencies. They are archived first, so that
 * their archives contain nothing that only other packages need.
 */
const HELD: readonly string[] = [
  'express-4',
  'express',
  'body-parser-1',
  'body-parser',
  'cookie-parser',
  'morgan',
  'cors',
  'method-override',
  'debug',
  'async',
  'uuid',
  'dotenv-16',
  'dotenv',
  'ejs',
  'pg',
  'redis-4',
  'redis-3',
  'socket.io',
  'stoppable',
  'mysql2',
  'wait-port',
];
/**
 * The npm packages that are archived last, in this order. Add new packages to the end, so that the existing
 * archives don't change and can be shared between releases.
 */
const APPENDED: readonly string[] = [
  'react-18',
  'react-dom-18',
  'react-17',
  'react-dom-17',
  'react-16',
  'react-dom-16',
  'react-router-dom-5',
  'react-router-dom-7',
  'react-query-4',
  'react-bootstrap',
  'bootstrap-4',
  'web-vitals-2',
  'sequelize',
  'sequelize-5',
  'knex-0',
  'mongoose-6',
  'express-handlebars-5',
  'simple-node-logger',
  'colors',
  'errorhandler',
  'concurrently-5',
  '@tanstack/react-query',
  'react-query-devtools-4',
  'mongoose-5',
  '@fortawesome/fontawesome-svg-core',
  '@fortawesome/free-solid-svg-icons',
  '@fortawesome/react-fontawesome',
  // The version of its types package that it asks for has a commercial license, so package.json overrides it.
  '@fortawesome/fontawesome-free-regular',
];
export const heldFirst = (wanted: readonly string[]): readonly string[] => [
  ...new Set([...HELD, ...wanted.filter((name) => !APPENDED.includes(name)), ...APPENDED]),
];

/** The file name prefix for a pack (an archive of npm packages). The pack's digest follows the prefix. */
export const titleOf = (wanted: string): string => wanted.replace(/^@/, '').replaceAll('/', '-');

export const withoutDigest = (pack: string): string => pack.replace(/-[0-9a-f]{16}$/, '');

export const fileOf = (pack: string): string => join(PACKS, `${pack}.pack`);
export const isMissing = (pack: string): boolean => !existsSync(fileOf(pack));

/** The start of a long list of packs or packages, for a message. */
export const someOf = (names: readonly string[]): string =>
  names.slice(0, 5).join(', ') + (names.length > 5 ? ` and ${names.length - 5} more` : '');

export interface PackedPackage {
  readonly name: string;
  readonly version: string;
  readonly pack: string;
  readonly license?: string;
}
type List = Record<string, Record<string, Pick<PackedPackage, 'pack' | 'license'>>>;

/** Returns every package version in a `packed.json`. */
export const packagesIn = (text: string): readonly PackedPackage[] =>
  Object.entries(JSON.parse(text) as List).flatMap(([name, versions]) =>
    Object.entries(versions).map(([version, about]) => ({ ...about, name, version })),
  );

/** Returns the names of the npm package archives ("packs") that a `packed.json` refers to. */
export function packsIn(text: string): readonly string[] {
  return [...new Set(packagesIn(text).map(({ pack }) => pack))].sort();
}

/**
 * The URL path of the archive of CPython's library files. Every build that includes the Python runtime also
 * includes this archive.
 */
export const pythonPackFile = (): string =>
  `packs/${packsIn(readFileSync(PYTHON_LIST, 'utf8'))[0]!}.pack`;

export const currentPacks = (): readonly string[] =>
  [LIST, PYTHON_LIST].flatMap((list) => packsIn(readFileSync(list, 'utf8')));

/** Names of the packs (archives of npm packages) that are embedded in the single-file build of the page. */
export function heldPacks(): readonly string[] {
  const titles = new Set([...HELD.map(titleOf), 'cpython']);
  return currentPacks().filter((pack) => titles.has(withoutDigest(pack)));
}
