/** Text files as editors and shells save them. Notepad and PowerShell's `>` may write UTF-16. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/** Reads UTF-8, or the encoding that a byte order mark names. Drops the mark. */
export const decodeTextFile = (bytes: Uint8Array): string => legacyHookDecode(bytes);

export async function readTextFile(source: Blob | Response): Promise<string> {
  return decodeTextFile(new Uint8Array(await source.arrayBuffer()));
}

/** Only UTF-16 text has zero bytes. */
export const isText = (bytes: Uint8Array): boolean =>
  getBOMEncoding(bytes)?.startsWith('utf-16') || !bytes.includes(0);
