/** Text formatting for file modes, contents and instructions. */
import { MAX_TEXT_BYTES } from '../../../model/host/image-archive.ts';

/** Formats permissions, such as "rwxr-xr-x". */
export function modeText(mode: number): string {
  const bits = 'rwxrwxrwx';
  return Array.from(bits, (letter, i) => (mode & (1 << (8 - i)) ? letter : '-')).join('');
}

/** Drops the `set -eux` that starts most instructions of official images. */
export function briefOf(instruction: string): string {
  return instruction.replace(/^RUN set -\w+\s*(?:;|&&)\s*/, 'RUN ');
}

/** The start of a file as text. Undefined for binary data. */
export function textOf(data: Uint8Array | undefined): string | undefined {
  const text = data && new TextDecoder().decode(data.subarray(0, MAX_TEXT_BYTES), { stream: true });
  return text?.includes('\0') || text?.includes('\ufffd') ? undefined : text;
}
