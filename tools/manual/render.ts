/** The manual's two forms: a folder of pages for a site, and one document for the single-file page. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { SearchEntry } from '../../src/ui/kit/reader/search.ts';
import { addressesIn } from '../build/addresses.ts';
import type { Addresses, Context } from './article.ts';
import { documentOf } from './layout.ts';
import { plainText, readPages } from './sources.ts';

const SITE_HEAD = `<link rel="icon" href="../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="reader.css">
<script src="reader.js"></script>`;

/** The files of the site's `manual` folder, apart from the script and the styles. */
export function manualFiles(root: string): Map<string, string | Uint8Array> {
  const files = new Map<string, string | Uint8Array>();
  const context = contextOf(root, {
    built: new Map([['src/labs/articles/how-it-works/article.md', '../how-it-works.html']]),
    page: (name, anchor) => `${name}.html${anchor ? `#${anchor}` : ''}`,
    id: (_name, anchor) => anchor,
    picture: pictures(root, (path, bytes) => {
      // The service worker keeps a picture for good once it has been shown, so its name changes with its content.
      const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 8);
      const file = `pictures/${posix.basename(path, '.png')}-${hash}.png`;
      files.set(file, bytes);
      return file;
    }),
  });
  for (const page of context.pages) {
    const file = `${page.name}.html`;
    if (files.has(file)) throw new Error(`${page.path} and another page would both be ${file}`);
    files.set(file, documentOf({ head: SITE_HEAD, app: '../', shown: [page] }, context));
  }
  return files.set('search.json', JSON.stringify(searchEntries(context)));
}

/** The whole manual as one document, in which the fragment `#page/anchor` selects the page. */
export function manualDocument(root: string, script: string, style: string): string {
  const context = contextOf(root, {
    page: (name, anchor) => `#${name}${anchor ? `/${anchor}` : ''}`,
    id: (name, anchor) => `${name}/${anchor}`,
    picture: pictures(root, (_path, bytes) => `data:image/png;base64,${bytes.toString('base64')}`),
  });
  const entries = JSON.stringify(searchEntries(context)).replaceAll('<', '\\u003c');
  const head = `<style>${style}</style>
<script type="application/json" id="manual.entries">${entries}</script>
<script>${script}</script>`;
  return documentOf({ head, shown: context.pages }, context);
}

function contextOf(root: string, addresses: Addresses): Context {
  return { pages: readPages(root), addresses, repository: addressesIn(process.env).repository };
}

/** Pictures state their size, so that the text doesn't move away from a linked section as they load. */
function pictures(root: string, place: (path: string, bytes: Buffer) => string) {
  return (path: string) => {
    if (!existsSync(join(root, path))) return undefined;
    if (!path.endsWith('.png')) throw new Error(`${path}: the manual's pictures must be PNG files`);
    const bytes = readFileSync(join(root, path));
    const width = bytes.readUInt32BE(16);
    const height = bytes.readUInt32BE(20);
    return `src="${place(path, bytes)}" width="${width}" height="${height}"`;
  };
}

function searchEntries({ pages, addresses }: Context): SearchEntry[] {
  return pages
    .filter(({ kind }) => kind === 'guide')
    .flatMap(({ name, title, sections }) =>
      sections.map(({ anchor, heading, body }) => ({
        address: addresses.page(name, anchor),
        page: title,
        heading,
        text: plainText(body),
      })),
    );
}
