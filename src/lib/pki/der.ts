/** DER, the ASN.1 encoding used for keys and certificates (ITU-T X.690), and its PEM wrapper. */
import { concatBytes, fromBase64, toBase64 } from '../base/index.ts';

export const TAG = {
  boolean: 0x01,
  integer: 0x02,
  bits: 0x03,
  octets: 0x04,
  null: 0x05,
  oid: 0x06,
  utf8: 0x0c,
  printable: 0x13,
  ia5: 0x16,
  utcTime: 0x17,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const;

/** Encodes one DER element: the tag, the length, and then the content. */
export function der(tag: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const body = concatBytes(parts);
  const { length } = body;
  const head =
    length < 128
      ? [tag, length]
      : length < 256
        ? [tag, 0x81, length]
        : [tag, 0x82, length >> 8, length & 255];
  return concatBytes([Uint8Array.from(head), body]);
}

export const sequence = (...parts: readonly Uint8Array[]) => der(TAG.sequence, ...parts);

export function ascii(text: string): Uint8Array {
  return Uint8Array.from(text, (ch) => ch.charCodeAt(0));
}

export function bytesOf(value: bigint, length?: number): Uint8Array {
  let hex = value.toString(16);
  if (hex.length % 2 === 1) hex = `0${hex}`;
  if (length !== undefined) hex = hex.padStart(length * 2, '0');
  return Uint8Array.from({ length: hex.length / 2 }, (_, i) =>
    parseInt(hex.slice(i * 2, i * 2 + 2), 16),
  );
}

export function numberOf(bytes: Uint8Array): bigint {
  let hex = '0x0';
  for (const byte of bytes) hex += byte.toString(16).padStart(2, '0');
  return BigInt(hex);
}

/** Encodes a nonnegative integer. */
export function integer(value: bigint): Uint8Array {
  const bytes = bytesOf(value);
  return der(TAG.integer, bytes[0]! >= 128 ? Uint8Array.of(0) : new Uint8Array(0), bytes);
}

export function oid(dotted: string): Uint8Array {
  const [first = 0, second = 0, ...rest] = dotted.split('.').map(Number);
  const out = [first * 40 + second];
  for (const number of rest) {
    const groups = [number & 127];
    for (let left = number >>> 7; left > 0; left >>>= 7) groups.unshift((left & 127) | 128);
    out.push(...groups);
  }
  return der(TAG.oid, Uint8Array.from(out));
}

export function bits(content: Uint8Array): Uint8Array {
  return der(TAG.bits, Uint8Array.of(0), content);
}

/** One parsed DER element. */
export interface Element {
  readonly tag: number;
  readonly content: Uint8Array;
  /** The full encoding, including tag and length. */
  readonly whole: Uint8Array;
}

export class DerError extends Error {}

/** Parses consecutive elements. */
export function elements(bytes: Uint8Array): Element[] {
  const found: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes[at]!;
    let length = bytes[at + 1] ?? 0;
    let start = at + 2;
    if (length >= 128) {
      const count = length & 127;
      if (count === 0 || count > 3) throw new DerError('bad length');
      length = 0;
      for (let i = 0; i < count; i++) length = length * 256 + (bytes[start + i] ?? 0);
      start += count;
    }
    const end = start + length;
    if (end > bytes.length) throw new DerError('too short');
    found.push({ tag, content: bytes.subarray(start, end), whole: bytes.subarray(at, end) });
    at = end;
  }
  return found;
}

/** Parses an element's children. */
export function parts(element: Element | undefined): Element[] {
  if (!element) throw new DerError('a part is missing');
  return elements(element.content);
}

export function oidText(content: Uint8Array): string {
  const out = [Math.floor((content[0] ?? 0) / 40), (content[0] ?? 0) % 40];
  let number = 0;
  for (const byte of content.subarray(1)) {
    number = number * 128 + (byte & 127);
    if (byte < 128) {
      out.push(number);
      number = 0;
    }
  }
  return out.join('.');
}

export function pem(label: string, bytes: Uint8Array): string {
  const lines = toBase64(bytes).match(/.{1,64}/g) ?? [];
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}

export interface PemBlock {
  readonly label: string;
  readonly bytes: Uint8Array;
}

/** Returns all PEM blocks in a text, skipping everything else. */
export function pemBlocks(text: string): PemBlock[] {
  const found: PemBlock[] = [];
  const pattern = /-----BEGIN ([A-Z0-9 ]+)-----([\s\S]*?)-----END \1-----/g;
  for (const [, label, body] of text.matchAll(pattern)) {
    const bytes = fromBase64(body!.replace(/^[\w-]+:.*$/gm, '').replace(/\s+/g, ''));
    if (bytes) found.push({ label: label!, bytes });
  }
  return found;
}
