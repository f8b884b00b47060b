/**
 * Packets of MySQL's protocol and what stands in them: numbers with the lowest byte first. One character a byte.
 */

export const int = (value: number, bytes: number): string =>
  Array.from({ length: bytes }, (_, i) =>
    String.fromCharCode(Math.floor(value / 2 ** (8 * i)) & 255),
  ).join('');

export function readInt(text: string, at: number, bytes: number): number {
  let value = 0;
  for (let i = bytes - 1; i >= 0; i--) value = value * 256 + (text.charCodeAt(at + i) || 0);
  return value;
}

export const packet = (body: string, sequence = 0) =>
  `${int(body.length, 3)}${int(sequence, 1)}${body}`;

export interface Packet {
  readonly body: string;
  readonly sequence: number;
  readonly rest: string;
}

export function takePacket(text: string): Packet | undefined {
  if (text.length < 4) return undefined;
  const end = 4 + readInt(text, 0, 3);
  if (text.length < end) return undefined;
  return { body: text.slice(4, end), sequence: text.charCodeAt(3), rest: text.slice(end) };
}

/** The packets of an answer count on from that of the question. */
export function numbered(text: string, first: number): string {
  const parts: string[] = [];
  let held = text;
  for (let number = first; ; number++) {
    const taken = takePacket(held);
    if (!taken) return parts.join('');
    parts.push(packet(taken.body, number));
    held = taken.rest;
  }
}

/** A number that takes one byte if it is small. */
export function counted(value: number): string {
  if (value < 251) return int(value, 1);
  if (value < 65536) return `\xfc${int(value, 2)}`;
  return value < 2 ** 24 ? `\xfd${int(value, 3)}` : `\xfe${int(value, 8)}`;
}
/** A text of bytes behind its length. */
export const string = (bytes: string) => counted(bytes.length) + bytes;

/** Reads a packet's fields one after the other. */
export class Fields {
  readonly body: string;
  public at: number;

  constructor(body: string, at = 0) {
    this.body = body;
    this.at = at;
  }

  get isOver(): boolean {
    return this.at >= this.body.length;
  }

  int(bytes: number): number {
    this.at += bytes;
    return readInt(this.body, this.at - bytes, bytes);
  }

  bytes(count: number): string {
    this.at += count;
    return this.body.slice(this.at - count, this.at);
  }

  /** Up to a zero. */
  text(): string {
    const end = this.body.indexOf('\0', this.at);
    const found = this.body.slice(this.at, end < 0 ? undefined : end);
    this.at = end < 0 ? this.body.length : end + 1;
    return found;
  }

  /** Undefined for NULL. */
  counted(): number | undefined {
    const first = this.int(1);
    if (first === 0xfb) return undefined;
    return first < 251 ? first : this.int({ 0xfc: 2, 0xfd: 3 }[first] ?? 8);
  }

  string(): string | null {
    const length = this.counted();
    return length === undefined ? null : this.bytes(length);
  }
}
