/**
 * Support for `file:` URLs in Node.js's `fetch`. Workers fetch files relative to their script's URL, which
 * works in a browser but not in plain Node.js.
 */
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { PAGE, WHY_NO_PACK } from './page-folder';

export function fetchFiles(): void {
  const { fetch: fetchOthers } = globalThis;
  globalThis.fetch = (what, options) =>
    what instanceof URL && what.protocol === 'file:' ? answer(what) : fetchOthers(what, options);
}

/**
 * Reads a `file:` URL. If the file is missing, tries `packs/` among the page's static files, which is where
 * package archives are when the code runs unbundled.
 */
async function answer(file: URL): Promise<Response> {
  if (basename(file.pathname) === 'left-out.json') return Response.json({ why: WHY_NO_PACK });
  for (const place of [file, new URL(`packs/${basename(file.pathname)}`, PAGE)]) {
    try {
      return new Response(new Uint8Array(await readFile(place)));
    } catch {
      // The file is not in this location, so try the next one.
    }
  }
  return new Response(null, { status: 404 });
}
