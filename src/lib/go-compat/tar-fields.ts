/**
 * Parsing of tar header fields as in Go's `archive/tar` (strconv.go): strings, octal numbers and base-256
 * numbers.
 */
import { decodeUtf8 } from '../base/index.ts';

export const BLOCK = 512;

/** Error for an invalid archive, with the message of the program that reads it. */
export class ArchiveError extends Error {
  override readonly name = 'ArchiveError';
}

export const INVALID = 'archive/tar: invalid tar header';
export const SHORT = 'unexpected EOF';

/**
 * Reads a string field up to the first NUL. Most fields are plain ASCII, so the UTF-8 decoder is used only
 * when needed.
 */
export function textOf(block: Uint8Array, at: number, length: number): string {
  let text = '';
  for (let i = at; i < at + length; i++) {
    const byte = block[i]!;
    if (byte === 0) break;
    if (byte > 127) {
      const end = block.indexOf(0, i);
      const isOpen = end < 0 || end > at + length;
      return decodeUtf8(block.subarray(at, isOpen ? at + length : end));
    }
    text += String.fromCharCode(byte);
  }
  return text;
}

export const SPACE = 32;

/** Parses octal digits padded with spaces and NULs; undefined if there is anything else. */
export function octalOf(block: Uint8Array, at: number, length: number): number | undefined {
  let value = 0;
  let from = at;
  let to = at + length;
  while (from < to && (block[from] === 0 || block[from] === SPACE)) from++;
  while (from < to && (block[to - 1] === 0 || block[to - 1] === SPACE)) to--;
  for (let i = from; i < to && block[i] !== 0; i++) {
    const digit = block[i]! - 48;
    if (digit < 0 || digit > 7) return undefined;
    value = value * 8 + digit;
  }
  return value;
}

/** Parses a numeric tar header field, which is octal, or base 256 if the top bit of its first byte is set. */
export function numberOf(block: Uint8Array, at: number, length: number): number {
  const first = block[at]!;
  let value = (first & 0x3f) - (first & 0x40);
  if ((first & 0x80) === 0) value = octalOf(block, at, length) ?? NaN;
  else for (let i = 1; i < length; i++) value = value * 256 + block[at + i]!;
  if (!Number.isSafeInteger(value)) throw new ArchiveError(INVALID);
  return value;
}

/** Parses a number from a PAX record, which may have a fractional part. */
export function decimal(text: string): number {
  const value = /^-?\d+(\.\d*)?$/.test(text) ? Math.floor(Number(text)) : NaN;
  if (!Number.isSafeInteger(value)) throw new ArchiveError(INVALID);
  return value;
}
