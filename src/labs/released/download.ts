/** The page's download of a release's labs. The single-file page has each in an element, named by its path. */
import { gunzipSync, strFromU8 } from 'fflate';

/** An archive is a script that exports a data URL (host/node/releases.ts). */
const DATA = /base64,([\w+/=]+)/;

let read = async (path: string): Promise<string> =>
  document.getElementById(path)?.textContent ?? (await fetch(path)).text();

/** Replaces the download where there is no page, as in tests. */
export function provideLabArchives(reader: typeof read): void {
  read = reader;
}

export async function downloadLabs(path: string): Promise<unknown> {
  const [, base64] = DATA.exec(await read(path)) ?? [];
  // untranslated: the cause of a translated error
  if (base64 === undefined) throw new Error(`${path} is missing or damaged`);
  const bytes = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
  return JSON.parse(strFromU8(gunzipSync(bytes)));
}
