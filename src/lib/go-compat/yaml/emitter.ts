/** YAML output that matches go-yaml v3 and v4 (encode.go and libyaml's emitter). */
import { encodeUtf8, wordTable } from '../../base/index.ts';
import type { GoOutput } from '../output.ts';
import { GoDate, GoFloat, resolveScalar } from './resolve.ts';

const KEY_BYTES_MAX = 128;
const LINE_WIDTH = 80;
const OLD_BOOLEANS = /^(?:y|Y|yes|Yes|YES|on|On|ON|n|N|no|No|NO|off|Off|OFF)$/;
/** YAML 1.1's base-60 numbers. */
const BASE_60 = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/;
const BREAK = /[\n\r\u0085\u2028\u2029]/;
/** Matches characters that go-yaml treats as unprintable, which include all those above U+FFFF. */
const UNPRINTED = /[^\n -~\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/;

type Version = 3 | 4;

/** The scalar styles that are allowed for a string. */
interface Analysis {
  readonly isPlain: boolean;
  readonly isSingle: boolean;
  readonly isBlock: boolean;
}

function analyze(text: string): Analysis {
  const hasMark =
    /^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[-?:](?:[ \t]|$))/.test(text) ||
    /:(?:[ \t]|$)/.test(text) ||
    /[ \t\n\r\u0085\u2028\u2029]#/.test(text);
  const isSpecial = UNPRINTED.test(text.replaceAll('\t', ''));
  const hasSpaceBreak = / [\n\r\u0085\u2028\u2029]/.test(text);
  const hasBreakSpace = /[\n\r\u0085\u2028\u2029] /.test(text);
  const hasEdge = /^[ \n\r\u0085\u2028\u2029]|[ \n\r\u0085\u2028\u2029]$/.test(text);
  const isSingle = !hasSpaceBreak && !hasBreakSpace && !isSpecial && !text.includes('\t');
  return {
    isPlain: isSingle && !hasMark && !hasEdge && !BREAK.test(text),
    isSingle,
    isBlock: !text.endsWith(' ') && !hasSpaceBreak && !isSpecial,
  };
}

const SHORT: Readonly<Record<string, string>> = wordTable({
  '\0': '0',
  '\x07': 'a',
  '\b': 'b',
  '\t': 't',
  '\n': 'n',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
  '\x1b': 'e',
  '"': '"',
  '\\': '\\',
  '\u0085': 'N',
  '\u00a0': '_',
  '\u2028': 'L',
  '\u2029': 'P',
});

function doubleQuoted(text: string): string {
  let out = '';
  for (const ch of text) {
    const code = ch.codePointAt(0)!;
    if (!UNPRINTED.test(ch) && !BREAK.test(ch) && ch !== '"' && ch !== '\\') out += ch;
    else if (Object.hasOwn(SHORT, ch)) out += `\\${SHORT[ch]!}`;
    else {
      const [mark, width] = code <= 0xff ? ['x', 2] : code <= 0xffff ? ['u', 4] : ['U', 8];
      out += `\\${mark}${code
        .toString(16)
        .toUpperCase()
        .padStart(width as number, '0')}`;
    }
  }
  return `"${out}"`;
}

/** Indents the text after each U+2028 or U+2029, which the emitter also treats as line breaks. */
function indented(text: string, indent: string): string {
  return text.replace(/([\u2028\u2029])(?![\n\u2028\u2029]|$)/g, `$1${indent}`);
}

/** Emits a `|` block with its lines; empty lines are not indented. */
function literal(text: string, indent: string, version: Version): string {
  const hint = (version === 4 ? /^ / : /^[ \n\r\u0085\u2028\u2029]/).test(text) ? '2' : '';
  const isKept = /(?:^|[\n\u2028\u2029])[\n\u2028\u2029]$/.test(text);
  const chomping = isKept ? '+' : /[\n\u2028\u2029]$/.test(text) ? '' : '-';
  const lines = text.replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '' : indent + indented(line, indent))).join('\n');
  return `|${hint}${chomping}\n${body}`;
}

function scalarText(text: string, indent: string, version: Version, isKey: boolean): string {
  const isWord = resolveScalar(text).tag === '!!str';
  const isAmbiguous =
    BASE_60.test(text) || OLD_BOOLEANS.test(text) || (version === 4 && text === '<<');
  const { isPlain, isSingle, isBlock } = analyze(text);
  if (text.includes('\n'))
    return isBlock && !isKey ? literal(text, indent, version) : doubleQuoted(text);
  if (!isWord) return doubleQuoted(text);
  if (isAmbiguous) return version === 4 ? `'${text}'` : doubleQuoted(text);
  if (isPlain) return text;
  return isSingle ? `'${indented(text.replaceAll("'", "''"), indent)}'` : doubleQuoted(text);
}

type Scalar = Exclude<GoOutput, readonly GoOutput[] | ReadonlyMap<string, GoOutput>>;

function scalar(value: Scalar, indent: string, version: Version, isKey = false): string {
  if (typeof value === 'string') return scalarText(value, indent, version, isKey);
  if (value instanceof GoDate) return value.text;
  if (!(value instanceof GoFloat)) return String(value);
  const text = String(value);
  return text === '+Inf' ? '.inf' : text === '-Inf' ? '-.inf' : text === 'NaN' ? '.nan' : text;
}

const isMap = (value: GoOutput): value is ReadonlyMap<string, GoOutput> => value instanceof Map;
const isList = (value: GoOutput): value is readonly GoOutput[] => Array.isArray(value);

/** Formats a key as the emitter does. A long or multiline key uses the explicit key syntax. */
function keyText(key: string, indent: string, version: Version): string {
  const isSimple = encodeUtf8(key).length <= KEY_BYTES_MAX && !BREAK.test(key);
  return isSimple
    ? `${scalar(key, indent, version, true)}:`
    : `? ${scalar(key, `${indent}  `, version)}\n${indent}:`;
}

/** Breaks a scalar that starts at `start` at the first space beyond the line width, on each line. */
function folded(text: string, indent: string, start: number): string {
  const chars = [...text];
  const edge = /^['"]/.test(text) ? 1 : 0;
  let column = start;
  return chars
    .map((ch, at) => {
      const isInside = at > edge && at < chars.length - 1 - edge;
      if (column++ <= LINE_WIDTH || ch !== ' ' || chars[at - 1] === ' ' || !isInside) return ch;
      // A line can start with a space only if the space is escaped.
      const escape = chars[at + 1] === ' ' ? '\\' : '';
      if (escape && chars[0] !== '"') return ch;
      column = indent.length + escape.length;
      return `\n${indent}${escape}`;
    })
    .join('');
}

/** Emits a mapping or sequence in block style. The caller supplies the indentation of the first line. */
function block(
  value: GoOutput,
  indent: string,
  step: string,
  version: Version,
  column = indent.length,
): string {
  const inner = indent + step;
  const lines: string[] = [];
  if (isMap(value))
    for (const [key, item] of value) {
      const name = keyText(key, indent, version);
      const isNested = (isMap(item) && item.size > 0) || (isList(item) && item.length > 0);
      lines.push(
        isNested
          ? `${name}\n${inner}${block(item, inner, step, version)}`
          : `${name} ${block(item, inner, step, version, indent.length + name.length + 1)}`,
      );
    }
  else if (isList(value))
    for (const item of value) lines.push(`- ${block(item, `${indent}  `, step, version)}`);
  else {
    const text = scalar(value, indent, version);
    return version === 4 && !BREAK.test(text) ? folded(text, indent, column) : text;
  }
  if (lines.length === 0) return isMap(value) ? '{}' : '[]';
  return lines.join(`\n${indent}`);
}

/** Marshals a document, with a trailing line feed. */
export function marshalYaml(value: GoOutput, indent = 2, version: Version = 3): string {
  return `${block(value, '', ' '.repeat(indent), version)}\n`;
}

const isDigit = (code: number): boolean => code >= 48 && code <= 57;
/**
 * Whether the character is a letter. ASCII has a fast path, because nearly all keys are ASCII and they are
 * compared often.
 */
function isLetter(code: number): boolean {
  if (code < 128) return (code | 32) >= 97 && (code | 32) <= 122;
  return /^\p{L}$/u.test(String.fromCodePoint(code));
}

/** Compares Go map keys for sorting in YAML. Embedded numbers compare numerically. */
export function compareYamlKeys(one: string, other: string): number {
  let at = 0;
  while (at < one.length && one.charCodeAt(at) === other.charCodeAt(at)) at++;
  if (at >= one.length || at >= other.length) return one.length - other.length;
  const x = one.codePointAt(at)!;
  const y = other.codePointAt(at)!;
  const isOne = isLetter(x);
  const isOther = isLetter(y);
  if (isOne && isOther) return x - y;
  const isInNumber = at > 0 && isDigit(one.charCodeAt(at - 1));
  if (isOne || isOther) return (isInNumber ? isOne : isOther) ? -1 : 1;
  return compareNumbers(one, other, at) || x - y;
}

function compareNumbers(one: string, other: string, at: number): number {
  let lead = 0;
  if (one[at] === '0' || other[at] === '0')
    for (let before = at - 1; before >= 0 && isDigit(one.charCodeAt(before)); before--)
      if (one[before] !== '0') {
        lead = 1;
        break;
      }
  const read = (text: string) => {
    let value = lead;
    let end = at;
    for (; isDigit(text.charCodeAt(end)); end++) value = value * 10 + text.charCodeAt(end) - 48;
    return [value, end] as const;
  };
  const [a, aEnd] = read(one);
  const [b, bEnd] = read(other);
  return a - b || aEnd - bEnd;
}

export function sortedAsYaml(entries: Iterable<readonly [string, GoOutput]>) {
  return new Map([...entries].toSorted(([one], [other]) => compareYamlKeys(one, other)));
}
