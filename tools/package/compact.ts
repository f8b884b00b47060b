/**
 * The last step of `npm run package`: writes the compact forms of the packs and of the single-file page into
 * `programs/`. `files` in package.json leaves out the plain ones.
 */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SINGLE_PAGE } from '../../src/bin/page.ts';
import { SINGLE_PAGE_ARCHIVE, siteScripts } from '../../src/bin/single-page.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { allPacks } from '../generate/packs.ts';
import { fileOf } from '../packs/paths.ts';
import { compress } from './compress.ts';
import { writeCompactPacks } from './write-compact-packs.ts';

const ROOT = join(import.meta.dirname, '../..');
/** The files that decide how the packs are stored and restored. */
const INPUTS = [
  'node_modules/fflate/package.json',
  'src/host/node/pack-archives.ts',
  'tools/package/compress.ts',
  'tools/package/write-compact-packs.ts',
];
/** Lower levels find few matches in a dictionary this large. */
const SINGLE_PAGE_LEVEL = 16;

async function compactPacks(): Promise<void> {
  // Every first visit downloads Python's small pack, so it stays a plain file.
  const packs = allPacks().filter((pack) => !pack.startsWith('cpython-'));
  const digest = createHash('sha256').update(packs.join());
  for (const input of INPUTS) digest.update(readFileSync(join(ROOT, input)));
  const cached = join(ROOT, '.cache/compact-packs', digest.digest('hex'));
  if (!existsSync(cached)) {
    rmSync(dirname(cached), { recursive: true, force: true });
    await writeCompactPacks(packs.map(fileOf), `${cached}.new`);
    renameSync(`${cached}.new`, cached);
  }
  cpSync(cached, join(ROOT, 'programs/packs'), { recursive: true });
}

async function compactSinglePage(): Promise<void> {
  const archive = await compress(readFileSync(SINGLE_PAGE), SINGLE_PAGE_LEVEL, siteScripts());
  replaceFileSync(SINGLE_PAGE_ARCHIVE, archive);
}

await Promise.all([compactSinglePage(), compactPacks()]);
