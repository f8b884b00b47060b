/** Where packages are pinned, packed and listed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');
export const PINNED = join(ROOT, 'src/scripts/packs/npm');
/** Beside the page. */
export const PACKS = join(ROOT, 'public/packs');
export const LIST = join(ROOT, 'src/guests/javascript/packages/packed.json');

/**
 * What the page in one file holds, with all that it needs. It is packed first: so these files hold nothing that
 * only others need.
 */
const HELD: readonly string[] = [
  ...['express-4', 'express', 'body-parser-1', 'body-parser', 'cookie-parser', 'morgan', 'cors'],
  ...['method-override', 'debug', 'async', 'uuid', 'dotenv-16', 'dotenv', 'ejs', 'pg', 'redis-4'],
  ...['redis-3', 'socket.io', 'stoppable', 'mysql2', 'wait-port'],
];
export const heldFirst = (wanted: readonly string[]): readonly string[] => [
  ...new Set([...HELD, ...wanted]),
];

/** What a file's name begins with; its digest follows. */
export const titleOf = (wanted: string): string => wanted.replace(/^@/, '').replaceAll('/', '-');

type List = Readonly<Record<string, Readonly<Record<string, { readonly pack: string }>>>>;

/** Names of the packs that a `packed.json` refers to. */
export function packsIn(text: string): readonly string[] {
  const versions = Object.values(JSON.parse(text) as List).flatMap((each) => Object.values(each));
  return [...new Set(versions.map(({ pack }) => pack))].sort();
}

export const currentPacks = (): readonly string[] => packsIn(readFileSync(LIST, 'utf8'));

/** Names of the files for the page in one file. */
export function heldPacks(): readonly string[] {
  const titles = new Set(HELD.map(titleOf));
  return currentPacks().filter((pack) => titles.has(pack.replace(/-[0-9a-f]{16}$/, '')));
}
