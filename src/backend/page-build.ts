/** Builds the web page from a source checkout, unless the sources are unchanged since the last build. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const SOURCES = [
  'src',
  'tools',
  'workers',
  'public',
  'releases/builds.json',
  'releases/labs.json',
  'site-labs',
  'index.html',
  'stage.html',
  'LICENSE',
  'docs',
  'README.md',
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'NOTICE',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'vite.config.ts',
];
/** Files that the page doesn't use, or that the build itself generates. */
const SKIPPED =
  /^src\/backend$|\.test\.tsx?$|\/(testdata|node_modules)$|^public\/packs$|^src\/guests\/.*texts\.json$|\/demos\/compiled\.json$|\.generated\.ts$/;
/** The file of a built site that records which sources were built. Every build writes it last (vite.config.ts). */
const STAMP = '.vite/sources';

export const writeStamp = (site: string, digest: string): void =>
  writeFileSync(join(site, STAMP), digest);

/** A digest of everything that the page is built from. */
export function sourceDigest(root: string): string {
  const hash = createHash('sha256').update(process.env['DRYDOCK_REPOSITORY'] ?? '');
  const add = (path: string): void => {
    const file = join(root, path);
    const stats = statSync(file, { throwIfNoEntry: false });
    if (!stats || SKIPPED.test(path)) return;
    if (stats.isFile()) hash.update(`${path} ${stats.size}\n`).update(readFileSync(file));
    if (stats.isDirectory()) for (const name of readdirSync(file).sort()) add(`${path}/${name}`);
  };
  SOURCES.forEach(add);
  return hash.digest('hex');
}

/** Builds the page if its sources have changed. Throws if the build fails. */
export function buildPage(root: string, log: (text: string) => void = console.log): void {
  const stamp = join(root, 'dist', STAMP);
  const isBuilt = existsSync(stamp) && existsSync(join(root, 'dist/index.html'));
  if (isBuilt && readFileSync(stamp, 'utf8') === sourceDigest(root)) return;
  log('Building the page. This can take a minute, and is skipped next time ...');
  rmSync(stamp, { force: true });
  const flags = ['--configLoader', 'native', '--logLevel', 'warn'];
  const vite = [join(root, 'node_modules/vite/bin/vite.js'), 'build', ...flags];
  const { status } = spawnSync(process.execPath, vite, { cwd: root, stdio: 'inherit' });
  if (status !== 0) throw new Error('The page could not be built.');
}
