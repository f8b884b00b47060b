/**
 * The single-file page. Its build lacks the packs and the released labs, so that the npm package holds each once.
 * The package has the rest as a zstd difference from the site's scripts.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync, zstdDecompressSync } from 'node:zlib';
import { readArchive } from '../host/node/archives.ts';
import { readPackSync } from '../host/node/compact-files.ts';
import { releasedFile } from '../host/node/releases.ts';
import { LAB_RELEASES } from '../labs/released/releases.ts';
import { PAGE, SINGLE_PAGE } from './page.ts';

export const SINGLE_PAGE_ARCHIVE = `${SINGLE_PAGE}.zst`;

const PACK_NAMES = /(?<=<script type="application\/json" id="packs">)\[.*?\](?=<\/script>)/;
const PACKS_START = /(?=<script type="application\/json" id="packs">)/;
/** tools/build/single.ts writes these where the page expects a compressed script. */
const PLAIN_WORKER = /<plain-worker>(.*?)<\/plain-worker>/gs;

/** The archive's dictionary. */
export function siteScripts(): Buffer {
  const names = readdirSync(join(PAGE, 'assets')).filter((name) => /^[^.].*\.(js|css)$/.test(name));
  return Buffer.concat(names.sort().map((name) => readFileSync(join(PAGE, 'assets', name))));
}

function builtPage(): Buffer {
  if (existsSync(SINGLE_PAGE)) return readFileSync(SINGLE_PAGE);
  const dictionary = siteScripts();
  return readArchive(SINGLE_PAGE_ARCHIVE, (packed) => zstdDecompressSync(packed, { dictionary }));
}

function contentOf(name: string): string {
  const pack = readPackSync(PAGE, name);
  if (!pack) throw new Error(`The pack ${name} is missing.`);
  return Buffer.from(pack).toString('base64');
}

/** labs/released/download.ts reads these elements. */
const labArchives = () =>
  LAB_RELEASES.map(
    ({ path }) => `<script type="text/plain" id="${path}">${String(releasedFile(path))}</script>`,
  ).join('');

export function singlePage(): Buffer {
  const page = builtPage()
    .toString()
    .replace(PLAIN_WORKER, (_all, script: string) =>
      deflateRawSync(script, { level: 9 }).toString('base64'),
    )
    .replace(PACK_NAMES, (names) => {
      const packs = (JSON.parse(names) as string[]).map((pack) => [pack, contentOf(pack)]);
      return JSON.stringify(Object.fromEntries(packs));
    });
  return Buffer.from(page.replace(PACKS_START, labArchives));
}
