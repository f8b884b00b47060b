/** Text files as editors and shells save them. Notepad and PowerShell's `>` may write UTF-16. */

/** Drops a byte order mark. */
export function decodeTextFile(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

export async function readTextFile(source: Blob | Response): Promise<string> {
  return decodeTextFile(new Uint8Array(await source.arrayBuffer()));
}

export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}
