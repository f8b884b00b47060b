/**
 * Conversion between bytes and text. By convention, a Uint8Array is an immutable value: once shared, it is never
 * written to, so clones of a node can share it.
 */

/** The Encoding Standard fixes these classes' results, so they are the same in every browser and in Node.js. */
const { TextDecoder, TextEncoder } = globalThis as unknown as {
  TextEncoder: new () => { encode(text: string): Uint8Array };
  TextDecoder: new (
    label: 'utf-8',
    options: { ignoreBOM: true },
  ) => { decode(bytes: Uint8Array): string };
};
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
/** Up to this length, a loop over ASCII is quicker than a call to native code. */
const SHORT = 64;

export const NO_BYTES: Uint8Array = new Uint8Array(0);

/** Encodes a string as UTF-8. A lone surrogate becomes U+FFFD, as in the Encoding Standard. */
export function encodeUtf8(text: string): Uint8Array {
  if (text.length > SHORT) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code >= 0x80) return encoder.encode(text);
    bytes[i] = code;
  }
  return bytes;
}

/** Maximum number of characters per `String.fromCharCode` call, since each one is a separate argument. */
const RUN_MAX = 4096;

/** Converts bytes to a binary string with one character per byte, without decoding them. */
export function textOfBytes(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += RUN_MAX) {
    // Use `apply`, because spreading the bytes as arguments would take ten times as long.
    const run: ArrayLike<number> = bytes.subarray(at, at + RUN_MAX);
    text += String.fromCharCode.apply(null, run as number[]);
  }
  return text;
}

export function bytesOfText(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** Decodes UTF-8. Each maximal invalid subsequence becomes one U+FFFD, and a byte order mark stays. */
export function decodeUtf8(bytes: Uint8Array): string {
  if (bytes.length > SHORT) return decoder.decode(bytes);
  for (let i = 0; i < bytes.length; i++) if (bytes[i]! >= 0x80) return decoder.decode(bytes);
  return String.fromCharCode.apply(null, bytes as unknown as number[]);
}

export function concatBytes(parts: readonly (Uint8Array | readonly number[])[]): Uint8Array {
  if (parts.length === 1 && parts[0] instanceof Uint8Array) return parts[0];
  let length = 0;
  for (const part of parts) length += part.length;
  const out = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    out.set(part, at);
    at += part.length;
  }
  return out;
}

/** Fills `bytes` with copies of its first `length` bytes. */
export function repeatStart(bytes: Uint8Array, length: number): void {
  for (let done = length; done > 0 && done < bytes.length; done *= 2)
    bytes.copyWithin(done, 0, done);
}

const HEX = '0123456789abcdef';

/** Encodes bytes as lowercase hex. */
export function toHex(bytes: Uint8Array): string {
  const codes = new Uint8Array(2 * bytes.length);
  for (let i = 0; i < bytes.length; i++) {
    codes[2 * i] = HEX.charCodeAt(bytes[i]! >> 4);
    codes[2 * i + 1] = HEX.charCodeAt(bytes[i]! & 15);
  }
  return textOfBytes(codes);
}

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

const BASE64_CODES = Uint8Array.from(BASE64, (letter) => letter.charCodeAt(0));
const PADDING_CODE = 61;
const BASE64_VALUES = Int8Array.from({ length: 128 }, (_, code) => BASE64_CODES.indexOf(code));

/** Standard base64 with padding. */
export function toBase64(bytes: Uint8Array): string {
  const codes = new Uint8Array(Math.ceil(bytes.length / 3) * 4);
  let n = 0;
  for (let i = 0; i < bytes.length; i += 3) {
    const a = bytes[i]!;
    const b = i + 1 < bytes.length ? bytes[i + 1]! : 0;
    const c = i + 2 < bytes.length ? bytes[i + 2]! : 0;
    codes[n++] = BASE64_CODES[a >> 2]!;
    codes[n++] = BASE64_CODES[((a & 3) << 4) | (b >> 4)]!;
    codes[n++] = i + 1 < bytes.length ? BASE64_CODES[((b & 15) << 2) | (c >> 6)]! : PADDING_CODE;
    codes[n++] = i + 2 < bytes.length ? BASE64_CODES[c & 63]! : PADDING_CODE;
  }
  // Convert the character codes in bulk. Building the string one character at a time would create gigabytes of
  // garbage for megabytes of input.
  return textOfBytes(codes);
}

/** Decodes base64 (standard or URL alphabet, padding optional); undefined for invalid input. */
export function fromBase64(text: string): Uint8Array | undefined {
  const clean = text
    .replace(/[\r\n]/g, '')
    .replace(/=+$/, '')
    .replace(/-/g, '+')
    .replace(/_/g, '/');
  if (clean.length % 4 === 1) return undefined;
  const out = new Uint8Array(Math.floor((clean.length * 3) / 4));
  let bits = 0;
  let held = 0;
  let n = 0;
  for (let i = 0; i < clean.length; i++) {
    const value = BASE64_VALUES[clean.charCodeAt(i)] ?? -1;
    if (value < 0) return undefined;
    bits = (bits << 6) | value;
    held += 6;
    if (held >= 8) {
      held -= 8;
      out[n++] = (bits >> held) & 255;
      bits &= (1 << held) - 1;
    }
  }
  return out;
}

/** Counts line feeds. */
export function countLines(bytes: Uint8Array): number {
  let lines = 0;
  for (let i = 0; i < bytes.length; i++) if (bytes[i] === 10) lines++;
  return lines;
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  // Reading `buffer` is slow for a small array, which doesn't have one yet.
  if (a.length > 64 && a.buffer === b.buffer && a.byteOffset === b.byteOffset) return true;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
