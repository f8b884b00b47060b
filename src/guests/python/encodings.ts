/** Text to bytes and back by the encodings' names (`Objects/unicodeobject.c`, `Lib/encodings`). */
import { concatBytes, wordTable } from '../../lib/base/index.ts';
import { decodeUtf8, encodeUtf8, escaped, latinText } from './bytes-text.ts';
import { exceptionType, makeException, raised } from './classes.ts';
import {} from './importing.ts';
import { unescape } from './literals.ts';
import {
  fromWindows,
  isWide,
  toWindows,
  wideBytes,
  wideText,
  type WideKind,
} from './wide-encodings.ts';
import { NotSimulated, Raised, type Keywords, type Value } from './values.ts';

type Kind = 'utf-8' | 'utf-8-sig' | 'ascii' | 'latin-1' | 'cp1252' | 'unicode-escape' | WideKind;
const NAMES: Readonly<Record<string, Kind>> = wordTable({
  utf8: 'utf-8',
  u8: 'utf-8',
  utf8sig: 'utf-8-sig',
  ascii: 'ascii',
  usascii: 'ascii',
  latin: 'latin-1',
  latin1: 'latin-1',
  l1: 'latin-1',
  iso88591: 'latin-1',
  cp1252: 'cp1252',
  windows1252: 'cp1252',
  utf16: 'utf-16',
  utf16le: 'utf-16-le',
  utf16be: 'utf-16-be',
  utf32: 'utf-32',
  utf32le: 'utf-32-le',
  utf32be: 'utf-32-be',
  unicodeescape: 'unicode-escape',
});
/** Those that CPython has as well. */
const OTHERS =
  /^(utf(7|16|32)([lb]e)?|(cp|windows|ibm)\d+|iso(8859|2022)\w+|latin\d+|koi8[rtu]|mac\w+|big5\w*|gb(k|2312|18030)|euc\w+|s(hift)?jis\w*|johab|hz|idna|punycode|rawunicodeescape)$/;
const MARK = Uint8Array.of(0xef, 0xbb, 0xbf);

function kindOf(name: Value): Kind {
  const given = String(name as string);
  const bare = given.toLowerCase().replace(/[-_ ]/g, '');
  const known = NAMES[bare];
  if (known !== undefined) return known;
  if (OTHERS.test(bare)) throw new NotSimulated(`the encoding ${given}`);
  throw raised('LookupError', `unknown encoding: ${given}`);
}

/** Its usual name; whoever asks is told of one that does not exist. */
export const codecName = (name: string): string => (kindOf(name) === 'utf-8' ? 'utf-8' : name);

/** What a call says about the encoding and about what does not fit, by place or by name. */
export type Wishes = readonly [encoding: Value | undefined, errors: Value | undefined, Keywords];

function read([encoding, errors, named]: Wishes): readonly [Kind, Value] {
  const name = encoding ?? named.get('encoding') ?? 'utf-8';
  return [kindOf(name), errors ?? named.get('errors') ?? 'strict'];
}

/** What stands for a character that the encoding has not. */
const UNFIT: Readonly<Record<string, (character: string) => string>> = wordTable({
  ignore: () => '',
  replace: () => '?',
  backslashreplace: escaped,
  xmlcharrefreplace: (character) => `&#${character.codePointAt(0)!};`,
});
/** What stands for bytes that are no character. */
const UNREADABLE: Readonly<Record<string, (bytes: Uint8Array) => string>> = wordTable({
  ignore: () => '',
  replace: () => '\uFFFD',
  backslashreplace: (bytes) => [...latinText(bytes)].map(escaped).join(''),
});

function handler<T>(handlers: Readonly<Record<string, T>>, errors: Value): T {
  const name = String(errors as string);
  if (Object.hasOwn(handlers, name)) return handlers[name]!;
  if (name.startsWith('surrogate') || name === 'namereplace' || name === 'xmlcharrefreplace')
    throw new NotSimulated(`the error handler ${name}`);
  throw raised('LookupError', `unknown error handler name '${name}'`);
}

const SHORT: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
};
/** As in a literal. */
const escapedText = (text: string): string =>
  text.replace(/[^ -[\]-~]/gu, (character) => SHORT[character] ?? escaped(character));

export function encodeText(given: string, wishes: Wishes): Uint8Array {
  let text = given;
  const [kind, errors] = read(wishes);
  if (kind === 'utf-8') return encodeUtf8(text);
  if (kind === 'utf-8-sig') return concatBytes([MARK, encodeUtf8(text)]);
  if (isWide(kind)) return wideBytes(text, kind);
  if (kind === 'unicode-escape') return encodeUtf8(escapedText(text));
  if (kind === 'cp1252') text = toWindows(text);
  // oxlint-disable-next-line no-control-regex -- they fit
  const [unfit, limit] = kind === 'ascii' ? [/[^\0-\x7f]+/gu, 128] : [/[^\0-\xff]+/gu, 256];
  const fit = text.replace(unfit, (run, at: number) => {
    const characters = [...run];
    if (errors !== 'strict') return characters.map(handler(UNFIT, errors)).join('');
    const what = characters.length === 1 ? `character '${escaped(run)}'` : 'characters';
    const reason = `ordinal not in range(${limit})`;
    throw failure('UnicodeEncodeError', kind, text, [at, at + characters.length], reason, what);
  });
  return Uint8Array.from(fit, (c) => c.charCodeAt(0));
}

export function decodeText(bytes: Uint8Array, wishes: Wishes): string {
  const [kind, errors] = read(wishes);
  if (kind === 'latin-1') return latinText(bytes);
  if (kind === 'unicode-escape') return unescape(latinText(bytes));
  if (kind === 'cp1252') return fromWindows(latinText(bytes));
  if (isWide(kind)) return wideText(bytes, kind);
  const isMarked = kind === 'utf-8-sig' && MARK.every((byte, i) => bytes[i] === byte);
  let text = '';
  for (let at = isMarked ? MARK.length : 0; ;) {
    const wrong = kind === 'ascii' ? firstBeyond(bytes, at) : firstWrong(bytes, at);
    text += decodeUtf8(bytes.subarray(at, wrong?.from));
    if (!wrong) return text;
    const { from, to, reason } = wrong;
    if (errors === 'strict') {
      const byte = `byte 0x${bytes[from]!.toString(16).padStart(2, '0')}`;
      const codec = kind === 'ascii' ? kind : 'utf-8';
      const what = to - from === 1 ? byte : 'bytes';
      throw failure('UnicodeDecodeError', codec, bytes, [from, to], reason, what);
    }
    text += handler(UNREADABLE, errors)(bytes.subarray(from, to));
    at = to;
  }
}

interface Wrong {
  readonly from: number;
  readonly to: number;
  readonly reason: string;
}

function firstBeyond(bytes: Uint8Array, start: number): Wrong | undefined {
  let from = start;
  while (from < bytes.length && bytes[from]! < 128) from++;
  if (from === bytes.length) return undefined;
  return { from, to: from + 1, reason: 'ordinal not in range(128)' };
}

/** The first bytes from there on that are not part of a character in UTF-8. */
function firstWrong(bytes: Uint8Array, start: number): Wrong | undefined {
  for (let from = start; from < bytes.length;) {
    const first = bytes[from]!;
    const more = first < 0x80 ? 0 : first < 0xc2 ? -1 : first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
    if (more < 0 || first > 0xf4) return { from, to: from + 1, reason: 'invalid start byte' };
    const end = from + more + 1;
    for (let to = from + 1; to < end; to++) {
      if (to === bytes.length) return { from, to, reason: 'unexpected end of data' };
      // The second byte may not make a longer form than needed, a surrogate, or too high a number.
      const [least, most] = (to === from + 1 && SECOND[first]) || [0x80, 0xbf];
      if (bytes[to]! < least || bytes[to]! > most)
        return { from, to, reason: 'invalid continuation byte' };
    }
    from = end;
  }
  return undefined;
}
const SECOND: Readonly<Record<number, readonly [number, number]>> = {
  0xe0: [0xa0, 0xbf],
  0xed: [0x80, 0x9f],
  0xf0: [0x90, 0xbf],
  0xf4: [0x80, 0x8f],
};

function failure(
  type: string,
  codec: Kind,
  object: Value,
  [from, to]: readonly [number, number],
  reason: string,
  what: string,
): Raised {
  const made = makeException(exceptionType(type), codec, object, from, to, reason);
  const verb = type === 'UnicodeEncodeError' ? 'encode' : 'decode';
  const place = to - from === 1 ? from : `${from}-${to - 1}`;
  made.names.set('$text', `'${codec}' codec can't ${verb} ${what} in position ${place}: ${reason}`);
  return new Raised(made);
}
