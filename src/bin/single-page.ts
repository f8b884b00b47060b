/** The single-file page. Its build lacks the packs and the released labs, so that the npm package holds each once. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { releasedFile } from '../host/node/releases';
import { LAB_RELEASES } from '../labs/released/releases';
import { PAGE, SINGLE_PAGE } from './page';

const PACK_NAMES = /(?<=<script type="application\/json" id="packs">)\[.*?\](?=<\/script>)/;

const contentOf = (pack: string) => readFileSync(join(PAGE, 'packs', `${pack}.pack`), 'base64');

const PACKS_START = /(?=<script type="application\/json" id="packs">)/;

/** labs/released/download.ts reads these elements. */
const labArchives = () =>
  LAB_RELEASES.map(
    ({ path }) => `<script type="text/plain" id="${path}">${String(releasedFile(path))}</script>`,
  ).join('');

export function singlePage(): Buffer {
  const page = readFileSync(SINGLE_PAGE, 'utf8').replace(PACK_NAMES, (names) => {
    const packs = (JSON.parse(names) as string[]).map((pack) => [pack, contentOf(pack)]);
    return JSON.stringify(Object.fromEntries(packs));
  });
  return Buffer.from(page.replace(PACKS_START, labArchives));
}
