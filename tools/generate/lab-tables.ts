/**
 * Compiles the built-in labs' listings into tables. Each table is a module of its own, so that the page loads it
 * only with the code that uses it. Their texts have the usual tags, so they are translated with the interface.
 */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { builtInFolders, LISTING_FILE } from '../../src/bin/labs/content.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import type * as Format from './listing.ts';

const SOURCE = join(import.meta.dirname, '../../src');
const FORMAT = join(import.meta.dirname, 'listing.ts');

type Listings = ReadonlyMap<string, Format.Listing>;

const json = (value: unknown) => JSON.stringify(value, null, 2);
const tagged = (tag: string, text: string) => `${tag}\`${text.replace(/[\\`$]/g, '\\$&')}\``;

/** The code of an object from the code of its values, without those that are undefined. */
function objectOf(entries: readonly (readonly [string, string | undefined])[]): string {
  const lines = entries.flatMap(([key, code]) => (code ? `${json(key)}: ${code},\n` : []));
  return `{\n${lines.join('')}}`;
}

const byLab = (listings: Listings, codeOf: (listing: Format.Listing) => string | undefined) =>
  objectOf([...listings].map(([id, listing]) => [id, codeOf(listing)]));

const limitOf = ({ 'real-limit': limit }: Format.Listing) =>
  limit &&
  objectOf([
    ['step', json(limit.step)],
    ['why', tagged('english', limit.why)],
    ['where', limit.where && tagged('english', limit.where)],
    ['variations', limit.variations && json(limit.variations)],
  ]);

/** The code of each table, by its path in `src`. */
export const TABLES: Readonly<Record<string, (listings: Listings) => string>> = {
  'ui/catalog/chapters.generated.ts': (listings) => `
import { t } from '../../i18n/index.ts';
export const chapterTitles = (): Readonly<Record<string, string>> =>
(${byLab(listings, ({ chapter }) => chapter && tagged('t', chapter))});`,

  'ui/catalog/errors.generated.ts': (listings) => `
// untranslated: Docker prints these in English
export const ERROR_MESSAGES: Readonly<Record<string, readonly string[]>> =
${byLab(listings, ({ errors }) => errors && json(errors))};`,

  'ui/catalog/thumbnail/icons.generated.ts': (listings) => `
import {
${[...new Set([...listings.values()].flatMap(({ icon }) => icon ?? []))].join(',\n')},
type LucideIcon,
} from 'lucide-react';
export const ICONS: Readonly<Record<string, LucideIcon>> = ${byLab(listings, ({ icon }) => icon)};`,

  'labs/progress/sequels.generated.ts': (listings) => `
export const SEQUEL_TABLE = ${objectOf(
    [...listings].flatMap(([id, { 'sequel-of': first, 'split-after': after }]) =>
      first ? [[first, json({ id, after })] as const] : [],
    ),
  )};`,

  'labs/built-in/real-limits.generated.ts': (listings) => `
import { english } from '../../i18n/index.ts';
export const LIMIT_TABLE = ${byLab(listings, limitOf)};`,
};

const textOf = (file: string) => (existsSync(file) ? readFileSync(file, 'utf8') : '');

/** Sorted by ID, so that the teaching order doesn't affect the tables. */
export const listingFiles = (): Format.ListingFile[] =>
  [...builtInFolders()]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, folder]) => {
      const file = join(folder, LISTING_FILE);
      return { id, file, text: textOf(file) };
    });

/** Does nothing if the tables are up to date, because every npm script calls it, and the parser loads slowly. */
export function writeLabTables(): void {
  const files = listingFiles();
  const inputs = [
    files.map(({ id, text }) => [id, text]),
    textOf(import.meta.filename),
    textOf(FORMAT),
  ];
  const digest = hash('sha1', json(inputs));
  const header = `// Generated from the labs' ${LISTING_FILE} files. Do not edit. ${digest}`;
  if (Object.keys(TABLES).every((path) => textOf(join(SOURCE, path)).startsWith(header))) return;
  const { parseListings } = createRequire(import.meta.url)(FORMAT) as typeof Format;
  const listings = parseListings(files);
  for (const [path, codeOf] of Object.entries(TABLES))
    replaceFileSync(join(SOURCE, path), `${header}${codeOf(listings)}\n`);
}
