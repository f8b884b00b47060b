/**
 * The update of a site's folder, which may also hold a teacher's files. A hidden record has the hash of each
 * file that Drydock wrote, and only a file that still matches is replaced or removed. The record names the new
 * files before the first of them is written, so an interrupted update can be repeated.
 */
import { createHash } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod/mini';
import { removeLeftovers, replaceFileSync, TEMPORARY_FILE } from '../../host/node/write-file.ts';
import { filesOfEarlierRelease, INDEXES, isDrydockPage } from './earlier-release.ts';

type Content = string | Uint8Array;
/** The hashes that each file may have, by its path in the site. */
type Hashes = Map<string, readonly string[]>;

const RECORD_FILE = '.drydock-site.json';
const RECORD = z.object({ format: z.literal(1), files: z.record(z.string(), z.array(z.string())) });
const NAMES_SHOWN = 10;

const hashOf = (content: Content) => createHash('sha256').update(content).digest('hex');
const isInside = (path: string) => !/^([\\/]|[a-z]:)|(^|[\\/])\.\.([\\/]|$)/i.test(path);

/** Throws if a file is in the way. Otherwise, returns the function that writes the site. */
export function planUpdate(site: string, files: ReadonlyMap<string, Content>) {
  const recorded = recordOf(site, files);
  const wanted: Hashes = new Map([...files].map(([path, content]) => [path, [hashOf(content)]]));
  const own = new Set([...recorded.values(), ...wanted.values()].flat());
  const found = new Map([...files.keys()].map((path) => [path, hashAt(site, path, own)]));
  const foreign = [...found].filter(([, hash]) => hash !== undefined && !own.has(hash));
  if (foreign.length > 0)
    throw refusal(
      site,
      foreign.map(([path]) => path),
    );
  const changed = [...files].filter(([path]) => found.get(path) !== wanted.get(path)![0]);
  return () => update(site, changed, recorded, wanted);
}

/** Returns the old files that it kept, because they were edited. */
function update(
  site: string,
  changed: readonly (readonly [string, Content])[],
  recorded: Hashes,
  wanted: Hashes,
): string[] {
  const both = new Map(recorded);
  for (const [path, hashes] of wanted)
    both.set(path, [...new Set([...(recorded.get(path) ?? []), ...hashes])]);
  writeRecord(site, both);
  // Visitors get the old site until the files that name the others are replaced.
  const rank = (path: string) => INDEXES.indexOf(path);
  for (const [path, content] of changed.toSorted(([a], [b]) => rank(a) - rank(b)))
    replaceFileSync(join(site, path), content);

  const own = new Set([...both.values()].flat());
  const stale = [...recorded.keys()].filter((path) => !isAmong(site, path, wanted));
  const edited = stale.filter((path) => {
    const hash = hashAt(site, path, own);
    if (hash !== undefined && own.has(hash)) rmSync(join(site, path));
    return hash !== undefined && !own.has(hash);
  });
  for (const folder of new Set([...both.keys()].map((path) => dirname(path)))) tidy(site, folder);
  writeRecord(site, wanted);
  return edited;
}

function recordOf(site: string, files: ReadonlyMap<string, Content>): Hashes {
  const file = join(site, RECORD_FILE);
  if (existsSync(file)) {
    try {
      const entries = Object.entries(RECORD.parse(JSON.parse(readFileSync(file, 'utf8'))).files);
      return new Map(entries.filter(([path]) => isInside(path)));
    } catch {
      throw new Error(`${file} is damaged or from a newer release. Choose another folder.`);
    }
  }
  if (!existsSync(site) || readdirSync(site).every((name) => TEMPORARY_FILE.test(name)))
    return new Map();
  if (!isDrydockPage(join(site, 'index.html')))
    throw new Error(`${site} isn't empty and isn't a Drydock site. Choose another folder.`);
  const paths = filesOfEarlierRelease(site, [...files.keys()]).filter(isInside);
  return new Map(
    paths.flatMap((path) => {
      const hash = hashAt(site, path, new Set());
      return hash ? [[path, [hash]]] : [];
    }),
  );
}

function writeRecord(site: string, hashes: Hashes): void {
  const record = { format: 1, files: Object.fromEntries(hashes) };
  replaceFileSync(join(site, RECORD_FILE), `${JSON.stringify(record)}\n`);
}

/** Undefined if nothing has this path, and '' for anything but a plain file, which Drydock never writes. */
function hashAt(site: string, path: string, own: ReadonlySet<string>): string | undefined {
  const file = join(site, path);
  try {
    if (!lstatSync(file).isFile()) return '';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : '';
  }
  const bytes = readFileSync(file);
  const hash = hashOf(bytes);
  if (own.has(hash)) return hash;
  // Git for Windows changes the line endings of a site that is kept in a repository.
  const plain = hashOf(Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1'));
  return own.has(plain) ? plain : hash;
}

/** Where file names ignore case, an old name can lead to a new file. */
function isAmong(site: string, path: string, files: Hashes): boolean {
  if (files.has(path)) return true;
  const twin = [...files.keys()].find((each) => each.toLowerCase() === path.toLowerCase());
  const inodeOf = (name: string) => statSync(join(site, name), { throwIfNoEntry: false })?.ino;
  return twin !== undefined && inodeOf(twin) === inodeOf(path);
}

/** Removes what an interruption left in a folder, and then the folder and its parents, if they are empty. */
function tidy(site: string, folder: string): void {
  removeLeftovers(join(site, folder));
  for (let path = folder; path !== '.'; path = dirname(path)) {
    try {
      rmdirSync(join(site, path));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return;
    }
  }
}

function refusal(site: string, paths: readonly string[]): Error {
  const lines = paths.slice(0, NAMES_SHOWN).map((path) => `  ${join(site, path)}`);
  if (paths.length > NAMES_SHOWN) lines.push(`  and ${paths.length - NAMES_SHOWN} more`);
  return new Error(
    [
      'The site needs these names, but the files there are yours, or were edited:',
      ...lines,
      'Nothing was changed. Move or delete those files, and run the command again.',
    ].join('\n'),
  );
}
