/** Paths of the pinned package versions, the packs (archives of npm packages) and the pack index. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');
export const PINNED = join(ROOT, 'src/scripts/packs/npm');
/** The packs folder, served next to the page. */
export const PACKS = join(ROOT, 'public/packs');
export const LIST = join(ROOT, 'src/guests/javascript/packages/packed.json');

/**
 * Packages that the single-file page embeds, with their dependencies. They are packed first, so their packs
 * contain nothing that only other packages need.
 */
const HELD: readonly string[] = [
  ...['express-4', 'express', 'body-parser-1', 'body-parser', 'cookie-parser', 'morgan', 'cors'],
  ...['method-override', 'debug', 'async', 'uuid', 'dotenv-16', 'dotenv', 'ejs', 'pg', 'redis-4'],
  ...['redis-3', 'socket.io', 'stoppable', 'mysql2', 'wait-port'],
];
export const heldFirst = (wanted: readonly string[]): readonly string[] => [
  ...new Set([...HELD, ...wanted]),
];

/** The prefix of a pack's file name; the digest follows it. */
export const titleOf = (wanted: string): string => wanted.replace(/^@/, '').replaceAll('/', '-');

type List = Readonly<Record<string, Readonly<Record<string, { readonly pack: string }>>>>;

/** Names of the packs that a `packed.json` refers to. */
export function packsIn(text: string): readonly string[] {
  const versions = Object.values(JSON.parse(text) as List).flatMap((each) => Object.values(each));
  return [...new Set(versions.map(({ pack }) => pack))].sort();
}

export const currentPacks = (): readonly string[] => packsIn(readFileSync(LIST, 'utf8'));

/** Names of the packs that the single-file page embeds. */
export function heldPacks(): readonly string[] {
  const titles = new Set(HELD.map(titleOf));
  return currentPacks().filter((pack) => titles.has(pack.replace(/-[0-9a-f]{16}$/, '')));
}
