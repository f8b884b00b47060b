/** What texts need of the host; the library makes the rest of it (`string.c`). */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import {
  checkEntries,
  checkText,
  fromBase64,
  fromRadix,
  textOfBytes,
  toBase64,
  toHex,
} from '../../../lib/base/index.ts';
import { addToDigest, finishDigest } from '../../interpreter/running-digest.ts';
import { appended, bytesOf, charactersOf, recode } from '../encodings.ts';
import type { Interpreter } from '../interpreter.ts';
import { Float, isTrue, Text, type Native, type Value } from '../values.ts';
import { changing } from './collections.ts';
import { integerOf } from './numbers.ts';
import { natives } from './table.ts';

const mapping =
  (work: (text: string, args: Value[], ruby: Interpreter) => string): Native<Text> =>
  (self, args, ruby) =>
    ruby.text(work(self.text, args, ruby), self.isBinary);

const textIn = (ruby: Interpreter, value: Value | undefined): Text => (
  ruby.string(value),
  value as Text
);
function texts(ruby: Interpreter, parts: readonly string[], { isBinary }: Text): Text[] {
  ruby.pace.allocate(40 * checkEntries(parts.length, 48));
  return parts.map((part) => ruby.text(part, isBinary));
}
const joined = (characters: string | string[]) =>
  typeof characters === 'string' ? characters : characters.join('');

function trimEnd(text: string): string {
  let end = text.length;
  while (end > 0 && ' \t\n\v\f\r\0'.includes(text[end - 1]!)) end--;
  return text.slice(0, end);
}

const ESCAPES = new Map(
  '"\\\n\t\r\x1b\x07\b\f\v#'.split('').map((sign, i) => [sign, '"\\ntreabfv#'[i]!]),
);

function inspect({ text, isBinary }: Text): string {
  const escaped = text.replace(
    isBinary ? /[^ -~]|["\\]|#(?=[{$@])/g : /[\0-\x1f\x7f"\\]|#(?=[{$@])/g,
    (sign) => {
      const code = sign.charCodeAt(0).toString(16).toUpperCase();
      const isByte = isBinary || sign === '\x7f';
      return `\\${ESCAPES.get(sign) ?? (isByte ? `x${code.padStart(2, '0')}` : `u${code.padStart(4, '0')}`)}`;
    },
  );
  return `"${escaped}"`;
}

const STRING = natives<Text>('String', {
  'size length': (self) => charactersOf(self.text).length,
  bytesize: (self) => bytesOf(self).length,
  bytes: (self) => [...bytesOf(self)],
  chars: (self, _, ruby) => texts(ruby, [...self.text], self),
  ord: (self, _, ruby) => self.text.codePointAt(0) ?? ruby.fail('ArgumentError', 'empty string'),
  'to_sym intern': (self) => self.text,
  inspect: (self, _, ruby) => ruby.text(inspect(self)),
  '== === eql?': (self, [other]) => other instanceof Text && other.text === self.text,
  '<=>': (self, [other]) =>
    other instanceof Text ? Number(self.text > other.text) - Number(self.text < other.text) : null,
  '+'(self, [other], ruby) {
    checkText(self.text.length + ruby.string(other).length);
    ruby.pace.join(self.text.length, ruby.string(other).length);
    return appended(ruby.text(self.text, self.isBinary), textIn(ruby, other));
  },
  '*': mapping(
    (text, [times], ruby) => (
      ruby.length(ruby.integer(times) * (text.length || 1), checkText),
      text.repeat(ruby.integer(times))
    ),
  ),
  '<< concat': changing<Text>((self, [other], ruby) => {
    checkText(self.text.length + ruby.string(other).length);
    ruby.pace.allocate(ruby.string(other).length);
    return appended(self, textIn(ruby, other));
  }),
  replace: changing<Text>((self, [other], ruby) =>
    Object.assign(self, { text: ruby.string(other), isBinary: textIn(ruby, other).isBinary }),
  ),
  upcase: mapping((text) => text.toUpperCase()),
  downcase: mapping((text) => text.toLowerCase()),
  reverse: mapping((text) => [...text].reverse().join('')),
  lstrip: mapping((text) => text.replace(/^[ \t-\r\0]+/, '')),
  rstrip: mapping(trimEnd),
  'include?': (self, [other], ruby) => self.text.includes(ruby.string(other)),
  'end_with?': (self, ends, ruby) => ends.some((end) => self.text.endsWith(ruby.string(end))),
  __starts: (self, [start], ruby) => self.text.startsWith(ruby.string(start)),
  __slice: mapping((text, [from, count], ruby) =>
    joined(charactersOf(text).slice(ruby.integer(from), ruby.integer(from) + ruby.integer(count))),
  ),
  /** By the host's places, as matches have them. */
  __cut: mapping((text, [from, to], ruby) =>
    text.slice(ruby.integer(from), to === undefined ? undefined : ruby.integer(to)),
  ),
  __index({ text }, [other, from = 0, isLast], ruby) {
    const start = joined(charactersOf(text).slice(0, ruby.integer(from))).length;
    const at = isTrue(isLast)
      ? text.lastIndexOf(ruby.string(other))
      : text.indexOf(ruby.string(other), start);
    return at < 0 ? null : charactersOf(text.slice(0, at)).length;
  },
  __split: (self, [sign], ruby) => texts(ruby, self.text.split(ruby.string(sign)), self),
  to_i({ text }, [given = 10], ruby) {
    const radix = ruby.integer(given);
    const [, sign, digits = ''] = /^\s*([-+]?)(\w{0,4000})/.exec(
      radix === 16 ? text.replace(/^0x/i, '') : text,
    )!;
    let value = 0n;
    for (const digit of digits.replace(/(?<=[^_])_(?=[^_])/g, '')) {
      if (Number.isNaN(fromRadix(digit, radix))) break;
      value = value * BigInt(radix) + BigInt(fromRadix(digit, radix));
    }
    return integerOf(sign === '-' ? -value : value);
  },
  to_f: ({ text }) =>
    new Float(Number(/^\s*[-+]?\d*\.?\d+(e[-+]?\d+)?/i.exec(text.replaceAll('_', ''))?.[0] ?? 0)),
  '__binary?': (self) => self.isBinary,
  __recode: (self, [isBinary]) => (recode(self, isTrue(isBinary)), self),
  __add_to_digest: (self, [name, text], ruby) =>
    ruby.text(
      textOfBytes(
        addToDigest(hasherOf(ruby.string(name)), bytesOf(self), bytesOf(text as typeof self)),
      ),
      true,
    ),
  __digest(self, [name], ruby) {
    return ruby.text(toHex(finishDigest(hasherOf(ruby.string(name)), bytesOf(self))));
  },
  __to_base64: (self, _, ruby) => ruby.text(toBase64(bytesOf(self))),
  __from_base64(self, _, ruby) {
    const bytes = fromBase64(self.text);
    return bytes && ruby.text(textOfBytes(bytes), true);
  },
});

const hasherOf = (name: string) =>
  (name === 'MD5' ? md5 : name === 'SHA1' ? sha1 : sha256).create();

export const TEXTS = [STRING];
