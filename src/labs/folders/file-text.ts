/** A file's text for editing. Encoding it again restores every byte that the edit didn't change. */
import { encodeUtf8 } from '../../lib/base/index.ts';

export interface FileText {
  readonly text: string;
  readonly encode: (text: string) => Uint8Array;
}

const CHUNK = 8192;
const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function fromUnits(units: Uint8Array | Uint16Array): string {
  let text = '';
  for (let at = 0; at < units.length; at += CHUNK)
    text += Reflect.apply(String.fromCharCode, undefined, units.subarray(at, at + CHUNK)) as string;
  return text;
}

function utf16(data: Uint8Array, isLittle: boolean): FileText {
  const view = new DataView(data.buffer, data.byteOffset, data.length);
  const units = new Uint16Array(data.length / 2).map((_, i) => view.getUint16(2 * i, isLittle));
  const encode = (text: string) => {
    const out = new DataView(new ArrayBuffer(2 * text.length));
    for (let i = 0; i < text.length; i++) out.setUint16(2 * i, text.charCodeAt(i), isLittle);
    return new Uint8Array(out.buffer);
  };
  return { text: fromUnits(units), encode };
}

/** Reads UTF-16 and UTF-8, with the byte order mark. In any other file, each byte is a character. */
export function textIn(data: Uint8Array): FileText {
  const [a, b, c, d] = data;
  const isLittle = (a === 0xff && b === 0xfe) || (!!a && b === 0 && !!c && d === 0);
  const isBig = (a === 0xfe && b === 0xff) || (a === 0 && !!b && c === 0 && !!d);
  if ((isLittle || isBig) && data.length % 2 === 0) return utf16(data, isLittle);
  try {
    return { text: UTF8.decode(data), encode: encodeUtf8 };
  } catch {
    const encode = (text: string) => Uint8Array.from(text, (sign) => sign.charCodeAt(0));
    return { text: fromUnits(data), encode };
  }
}
