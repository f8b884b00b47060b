/** `fetch` for files under Node. A browser worker can load them relative to its script URL, but Node can't. */
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { PAGE } from './page-folder';

export function fetchFiles(): void {
  const { fetch: fetchOthers } = globalThis;
  globalThis.fetch = (what, options) =>
    what instanceof URL && what.protocol === 'file:' ? answer(what) : fetchOthers(what, options);
}

/**
 * Reads a file URL. When running unbundled, package archives (packs) are found in the page's directory
 * instead.
 */
async function answer(file: URL): Promise<Response> {
  for (const place of [file, new URL(`packs/${basename(file.pathname)}`, PAGE)]) {
    try {
      return new Response(new Uint8Array(await readFile(place)));
    } catch {
      // The file is not in this location, so try the next one.
    }
  }
  return new Response(null, { status: 404 });
}
