/** Packing: turns published packages, unchanged and with their licenses, into reproducible archives. */
import { mkdtempDisposableSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipPack, packDigest } from '../../src/host/node/pack-archives.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { writeTar, type TarEntry } from '../../src/lib/go-compat/index.ts';
import { cpythonFiles } from './cpython.ts';
import { download } from './download.ts';
import { specOf, type Locked, type Pinned } from './lock.ts';
import { PACKS, someOf } from './paths.ts';

/** Yields the files of a package, without the nested packages that npm installed in it. */
function* filesOf(folder: string, title: string, { bin = {} }: Locked): Generator<TarEntry> {
  const programs = new Set(Object.values(bin).map((path) => path.replace(/^\.\//, '')));
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !path.startsWith('node_modules/'));
  for (const path of paths.sort())
    yield {
      name: `${title}/${path}`,
      type: 'file',
      mode: programs.has(path) ? 0o755 : 0o644,
      uid: 0,
      gid: 0,
      mtimeSeconds: 0,
      data: readFileSync(join(folder, path)),
    };
}

/** Throws unless the package has a license file or a license field, and may be redistributed. */
function checkLicence(folder: string): void {
  const about = readFileSync(join(folder, 'package.json'), 'utf8');
  const hasFile = readdirSync(folder).some((file) => /^(licen[cs]e|copying)/i.test(file));
  if (!hasFile && !/"licen[cs]es?"/.test(about)) throw new Error(`${folder} has no license file`);
  if (/"license":\s*"UNLICENSED"/.test(about))
    throw new Error(`${folder} may not be redistributed`);
}

function entriesOf(
  title: string,
  packages: readonly Pinned[],
  folders: readonly string[],
): TarEntry[] {
  if (title === 'cpython') return cpythonFiles(folders);
  folders.forEach(checkLicence);
  return packages.flatMap((each, i) => [...filesOf(folders[i]!, specOf(each), each)]);
}

/**
 * Writes the packs whose packages are all available, and prints the packages that aren't. Returns the names of the
 * written packs, by title.
 */
export function writePacks(
  recipes: ReadonlyMap<string, readonly Pinned[]>,
  target = PACKS,
): ReadonlyMap<string, string> {
  const written = new Map<string, string>();
  if (recipes.size === 0) return written;
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-packs-'));
  const wanted = [...recipes.values()].flat();
  const found = download(wanted, folder.path);
  const lost = wanted.map(specOf).filter((spec) => !found.has(spec));
  if (lost.length > 0)
    console.error(
      `npm could not download ${someOf(lost)}. To see why, run "npm cache add ${lost[0]}".`,
    );
  for (const [title, packages] of recipes) {
    const folders = packages.flatMap((each) => found.get(specOf(each)) ?? []);
    if (folders.length < packages.length) continue;
    const bytes = gzipPack(writeTar(entriesOf(title, packages, folders)));
    const name = `${title}-${packDigest(bytes)}`;
    replaceFileSync(join(target, `${name}.pack`), bytes);
    written.set(title, name);
  }
  return written;
}
