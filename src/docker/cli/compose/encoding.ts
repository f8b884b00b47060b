/**
 * Character decoding for YAML files (go-yaml, readerc.go): UTF-8, or UTF-16 with a byte order mark, as
 * PowerShell writes it. Anything else is rejected with the reader's error message.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { CliError } from '../errors.ts';
import { COMPOSE_LOADER } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';

const refuse = (words: string) =>
  new CliError(
    inRelease(COMPOSE_LOADER).yaml === 4
      ? `go-yaml load error in reader at <unknown position>: ${words}`
      : `yaml: ${words}`,
  );
const CONTROLS = 'control characters are not allowed';
/** Non-printable characters as libyaml defines them: surrogates, and all but a few control characters. */
const UNPRINTED = /[^\t\n\r -~\u0085\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]/u;

export function yamlText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const isLittle = first === 0xff && second === 0xfe;
  const isWide = isLittle || (first === 0xfe && second === 0xff);
  if (!isWide) checkUtf8(bytes);
  const text = isWide ? wideText(bytes, isLittle) : decodeUtf8(bytes).replace(/^\ufeff/, '');
  if (UNPRINTED.test(text)) throw refuse(CONTROLS);
  // Normalize every line ending to a line feed, including inside strings.
  return text.replace(/\r\n?/g, '\n');
}

function wideText(bytes: Uint8Array, isLittle: boolean): string {
  if (bytes.length % 2 === 1) throw refuse('incomplete UTF-16 character');
  let text = '';
  for (let i = 2; i < bytes.length; i += 2) {
    const [low, high] = isLittle ? [bytes[i]!, bytes[i + 1]!] : [bytes[i + 1]!, bytes[i]!];
    text += String.fromCharCode(high * 256 + low);
  }
  return text;
}

function checkUtf8(bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length;) {
    const byte = bytes[at]!;
    // Fast path for printable ASCII.
    if (byte >= 0x20 && byte < 0x7f) {
      at++;
      continue;
    }
    const width = byte < 0x80 ? 1 : byte < 0xc0 ? 0 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
    if (width === 0 || byte >= 0xf8) throw refuse('invalid leading UTF-8 octet');
    if (at + width > bytes.length) throw refuse('incomplete UTF-8 octet sequence');
    let value = width === 1 ? byte : byte & (0x7f >> width);
    for (let i = 1; i < width; i++) {
      const next = bytes[at + i]!;
      if ((next & 0xc0) !== 0x80) throw refuse('invalid trailing UTF-8 octet');
      value = value * 64 + (next & 0x3f);
    }
    if (value < [0, 0, 0x80, 0x800, 0x10000][width]!)
      throw refuse('invalid length of a UTF-8 sequence');
    if ((value >= 0xd800 && value < 0xe000) || value > 0x10ffff)
      throw refuse('invalid Unicode character');
    if (UNPRINTED.test(String.fromCodePoint(value)) && value !== 0xfeff) throw refuse(CONTROLS);
    at += width;
  }
}
