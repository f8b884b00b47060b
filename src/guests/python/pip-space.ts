/** The estimated disk space of pip's packages and download cache, as size stubs. */
import { unwritable } from '../interpreter/cache-folder.ts';
import { sizeStub } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { PYTHON_SIZES } from '../sizes/python.ts';
import { noticeUnknownSizes, resolve, writeStub } from '../sizes/table.ts';
import { defaultsOf } from './index-settings.ts';
import { canonical, type Package } from './packages/catalog.ts';
import { isByName } from './packages/index-of.ts';

/** The size of installed files in a gzipped layer, relative to their size on disk. */
const GZIP_RATIO = 0.35;
const BYTECODE_BYTES = 6_000_000;
const isUv = (argv: readonly string[]) => /(^|\/)uv$/.test(argv[0]!);
const stubName = (name: string) => `${canonical(name)}.omitted`;

/** Adds a stub for the part of the real package that Drydock's files leave out. */
export function withRealSize(each: Package): Package {
  const own = Object.values(each.files).reduce((sum, { length }) => sum + length, 0);
  const bytes = (PYTHON_SIZES.get(canonical(each.name))?.bytes ?? 0) - own;
  if (bytes <= 0) return each;
  const stub = sizeStub(bytes, bytes * GZIP_RATIO);
  return { ...each, files: { ...each.files, [stubName(each.name)]: stub } };
}

/** The cache directory, or undefined if caching is off. */
export function* cacheFolder({ argv, env }: ProcessStart): Sys<string | undefined> {
  // uv installs hard links into its cache, which therefore takes no extra space.
  if (isUv(argv) || argv.some((arg) => arg.startsWith('--no-cache'))) return undefined;
  // Any value turns the cache off, even `false`.
  if (env['PIP_NO_CACHE_DIR'] || (yield* defaultsOf(env)).has('no-cache-dir')) return undefined;
  const given = /^--cache-dir[=\n](.+)/m.exec(argv.join('\n'))?.[1] ?? env['PIP_CACHE_DIR'];
  const home = (env['HOME'] ?? '/root').replace(/\/$/, '');
  const folder = given || `${env['XDG_CACHE_HOME'] || `${home}/.cache`}/pip`;
  if ((yield* sys.getuid()).uid === 0 || !(yield* unwritable(folder))) return folder;
  yield* sys.write(
    2,
    `WARNING: The directory '${folder}' or its parent directory is not owned or is not writable by the ` +
      'current user. The cache has been disabled. Check the permissions and owner of that directory. ' +
      "If executing pip with sudo, you should use sudo's -H flag.\n",
  );
  return undefined;
}

/** Like pip, goes on without the cache if it can't write there. */
export function* keepDownload(cache: string | undefined, name: string, bytes: number): Sys<void> {
  const path = `${cache}/http/${canonical(name)}`;
  if (cache !== undefined && !(yield* sys.exists(path)))
    yield* sys.attemptExcept(writeStub(path, bytes), 'EINTR');
}

/**
 * The official images have no bytecode (docker-library/python#615), so pip's first installation writes that of pip
 * itself and of the standard library. The size is an estimate from published `docker history` output.
 */
export function* writeOwnBytecode({ argv, env }: ProcessStart, short: string): Sys<void> {
  const path = `/usr/local/lib/python${short}/__pycache__/pip.omitted`;
  if (!env['PYTHON_VERSION'] || env['PYTHONDONTWRITEBYTECODE'] || isUv(argv)) return;
  if (!(yield* sys.exists(path)))
    yield* sys.attemptExcept(writeStub(path, BYTECODE_BYTES, BYTECODE_BYTES * GZIP_RATIO), 'EINTR');
}

/** Takes the space of the dependencies of placeholders, which aren't installed. */
export function* takeDependencySpace(
  { folder, cache }: { readonly folder: string; readonly cache?: string | undefined },
  added: readonly Package[],
  installed: readonly { readonly name: string }[],
): Sys<void> {
  const names = added.filter(isByName).map(({ name }) => canonical(name));
  const present = new Set(installed.map(({ name }) => canonical(name)));
  for (const name of resolve(PYTHON_SIZES, names)) {
    const sized = PYTHON_SIZES.get(name);
    const path = `${folder}/${stubName(name)}`;
    if (!sized || present.has(name) || (yield* sys.exists(path))) continue;
    yield* writeStub(path, sized.bytes, sized.bytes * GZIP_RATIO);
    yield* keepDownload(cache, name, sized.download);
  }
  yield* noticeUnknownSizes(names.filter((name) => !PYTHON_SIZES.has(name)));
}

/** `pip cache`. Its other commands concern locally built wheels, which Drydock doesn't cache. */
export function* manageCache(cache: string | undefined, command: string | undefined): Sys<number> {
  if (cache === undefined) {
    yield* sys.write(2, 'ERROR: pip cache commands can not function since cache is disabled.\n');
    return 1;
  }
  if (command === 'dir') yield* sys.write(1, `${cache}\n`);
  if (command !== 'purge') return 0;
  const files = yield* sys.attempt(sys.readdir(`${cache}/http`));
  yield* sys.removeAll(`${cache}/http`);
  yield* sys.write(1, `Files removed: ${files instanceof SysError ? 0 : files.length}\n`);
  return 0;
}
