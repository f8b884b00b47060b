/** Packages out of files and folders of the machine: `pip install ./lib.whl`, `pip install .`. */
import { joinPath } from '../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import type { Package } from './packages/catalog.ts';
import { NotInstallable, fromSource, fromWheel, modulesOf, readSource } from './wheels.ts';

/** Folders of a project that are no part of its package. */
const LEFT_OUT = new Set(['node_modules', '__pycache__', '.git', 'venv', '.venv', 'build', 'dist']);
const ARCHIVE = /\.(?:tar\.(?:gz|bz2|xz)|tgz|zip)$/;

/** Undefined for a file that `pip wheel` of ours has written: it is only a size stub. */
export function* archivePackage(path: string, short: string): Sys<Package | undefined> {
  const bytes = yield* sys.readFile(path);
  const place = joinPath(yield* sys.getcwd(), path);
  if (path.endsWith('.whl')) return bytes[0] === 0x50 ? fromWheel(bytes, place, short) : undefined;
  if (!ARCHIVE.test(path)) return undefined;
  const found = fromSource(readSource(bytes, place), path, short);
  if (Object.keys(found.files).length > 0) return found;
  throw new NotInstallable(
    `pip: not simulated: building ${path}: it contains no Python module`,
    125,
  );
}

function* filesBelow(folder: string, above: string, found: Map<string, Uint8Array>): Sys<void> {
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) return;
  for (const { name } of entries) {
    const path = `${folder}/${name}`;
    const { type } = yield* sys.lstat(path);
    if (type === 'dir' && !LEFT_OUT.has(name)) yield* filesBelow(path, `${above}${name}/`, found);
    else if (type === 'file') found.set(above + name, yield* sys.readFile(path));
  }
}

/** The project in a folder. `isLinked`: its modules stay where they lie. */
export function* projectPackage(folder: string, short: string, isLinked: boolean): Sys<Package> {
  const files = new Map<string, Uint8Array>();
  yield* filesBelow(folder.replace(/(?<=.)\/+$/, ''), '', files);
  const place = joinPath(yield* sys.getcwd(), folder);
  const found = fromSource(files, place, short);
  if (!isLinked) return found;
  const { root } = modulesOf(files, found.name);
  const link = `${joinPath(place, root).replace(/(?<=.)\/$/, '')}\n`;
  return { ...found, files: { [`__editable__.${found.name}.pth`]: link } };
}
