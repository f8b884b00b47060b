/**
 * The download caches of npm, Yarn 1 and pnpm, as size stubs. They take space, but never speed up an installation.
 * The sizes were measured for Express 4 and its 70 packages, with npm 11, Yarn 1.22 and pnpm 9.
 */
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { unwritable } from '../../interpreter/cache-folder.ts';
import { writeStub } from '../../sizes/table.ts';
import { NpmError, noCache } from '../npm-errors.ts';
import type { Order } from './flags.ts';
import type { Package } from './registry.ts';
import { configOf } from './remote.ts';

export interface Cache {
  /** The folder that a cleanup deletes. */
  readonly content: string;
  /** A package's size in the cache, relative to its installed size. */
  readonly ratio: number;
  /** The registry's list of a package's versions, which only an installation without a lock file downloads. */
  readonly metadataBytes: number;
  /** npm can't download without its cache. */
  readonly isNeeded?: true;
}

const METADATA_BYTES = 36_000;

export function* cacheOf(
  { argv, env }: ProcessStart,
  flags: readonly string[],
  project: string,
  hasLock = false,
): Sys<Cache> {
  const settings = yield* configOf(flags, env, project);
  const home = env['HOME'] ?? '/root';
  const metadataBytes = hasLock ? 0 : METADATA_BYTES;
  if (/(^|\/)yarn(pkg)?$/.test(argv[0]!)) {
    const usual = yield* yarnCache(home);
    const folder = settings.get('cache-folder') ?? env['YARN_CACHE_FOLDER'] ?? usual;
    // Yarn keeps each package twice: as its archive, and unpacked.
    return { content: `${folder}/v6`, ratio: 1.55, metadataBytes: 0 };
  }
  if (/(^|\/)pnpm$/.test(argv[0]!)) {
    // The installed files are hard links into pnpm's store, which therefore takes no extra space.
    return { content: `${home}/.cache/pnpm/metadata`, ratio: 0, metadataBytes };
  }
  const folder = settings.get('cache') ?? `${home}/.npm`;
  return { content: `${folder}/_cacache`, ratio: 0.31, metadataBytes, isNeeded: true };
}

function* yarnCache(home: string): Sys<string> {
  const { uid } = yield* sys.getuid();
  const preferred = `${uid === 0 ? '/usr/local/share' : home.replace(/\/$/, '')}/.cache/yarn`;
  if (!(yield* unwritable(preferred))) return preferred;
  const next = `/tmp/.yarn-cache-${uid}`;
  yield* sys.write(
    2,
    `warning Skipping preferred cache folder "${preferred}" because it is not writable.\n` +
      `warning Selected the next writable cache folder in the list, will be "${next}".\n`,
  );
  return next;
}

/** Fails as npm does before its first download. */
export function* checkCache({ content, isNeeded }: Cache): Sys<void> {
  const failed = isNeeded && (yield* unwritable(content));
  if (!failed) return;
  const folder = content.replace(/\/+/g, '/').replace(/\/_cacache$/, '');
  throw noCache(folder, failed, yield* sys.getuid());
}

/** `bytes` is the installed size. A cache that can't be written is left out. */
export function* keepDownload(cache: Cache, { name, version }: Package, bytes: number): Sys<void> {
  const path = `${cache.content}/${name.replace('/', '-')}-${version}`;
  const size = Math.round(bytes * cache.ratio) + cache.metadataBytes;
  if (size > 0 && !(yield* sys.exists(path)))
    yield* sys.attemptExcept(writeStub(path, size), 'EINTR');
}

/** `npm cache` and `yarn cache`. */
export function* manageCache(
  start: ProcessStart,
  { names: [command = ''], flags }: Order,
): Sys<number> {
  const { content } = yield* cacheOf(start, flags, yield* sys.getcwd());
  const isNpm = content.endsWith('/_cacache');
  if (command === 'dir') yield* sys.write(1, `${content}\n`);
  if (!/^(clean|clear|rm|delete)$/.test(command)) return 0;
  if (isNpm && !flags.some((flag) => /^(-f|--force)$/.test(flag)))
    throw new NpmError([
      'As of npm@5, the npm cache self-heals from corruption issues by treating integrity mismatches as cache misses.',
      "If you're sure you want to delete the entire cache, rerun this command with --force.",
    ]);
  if (yield* sys.exists(content)) yield* sys.removeAll(content);
  return 0;
}
