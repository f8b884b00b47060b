/**
 * Support for `file:` URLs in Node.js's `fetch`. Workers fetch files relative to their script's URL, which
 * works in a browser but not in plain Node.js.
 */
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { compactFile } from './compact-files.ts';
import { PAGE, WHY_NO_PACK } from './page-folder.ts';

export function fetchFiles(): void {
  const { fetch: fetchOthers } = globalThis;
  globalThis.fetch = (what, options) =>
    what instanceof URL && what.protocol === 'file:' ? answer(what) : fetchOthers(what, options);
}

/**
 * Reads a `file:` URL. A missing file may be a pack, which a checkout has among the page's static files, and the
 * installed package in an archive.
 */
async function answer(file: URL): Promise<Response> {
  if (basename(file.pathname) === 'left-out.json') return Response.json({ why: WHY_NO_PACK });
  const pack = `packs/${basename(file.pathname)}`;
  for (const place of [file, new URL(pack, PAGE)]) {
    try {
      return new Response(new Uint8Array(await readFile(place)));
    } catch {
      // The file is not in this location, so try the next one.
    }
  }
  // The simulator reports only that the pack is missing.
  const bytes = await compactFile(pack).catch((error: Error) => console.error(error.message));
  return bytes ? new Response(new Uint8Array(bytes)) : new Response(null, { status: 404 });
}
