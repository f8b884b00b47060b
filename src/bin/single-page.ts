/** The single-file page. Its build only names its packs, so that the npm package holds each pack once. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PAGE, SINGLE_PAGE } from './page';

const PACK_NAMES = /(?<=<script type="application\/json" id="packs">)\[.*?\](?=<\/script>)/;

const contentOf = (pack: string) => readFileSync(join(PAGE, 'packs', `${pack}.pack`), 'base64');

export function singlePage(): Buffer {
  const page = readFileSync(SINGLE_PAGE, 'utf8').replace(PACK_NAMES, (names) => {
    const packs = (JSON.parse(names) as string[]).map((pack) => [pack, contentOf(pack)]);
    return JSON.stringify(Object.fromEntries(packs));
  });
  return Buffer.from(page);
}
