/**
 * Resolution of plain YAML scalars in Go programs (go-yaml v2, resolve.go): YAML 1.1 booleans and nulls, and
 * numbers in Go's bases. Dates stay strings, as go-yaml returns them when no type is requested.
 */
import { formatFloat, parseFloat64, parseInteger, parseUnsigned } from './numbers.ts';

/**
 * A number and its text as Go's `%v` prints it. The value alone isn't enough, since JavaScript can't tell a
 * float without a fraction from an integer.
 */
export interface YamlNumber {
  readonly value: number;
  readonly text: string;
}

export type YamlScalar = string | boolean | null | YamlNumber;

const WORDS: ReadonlyMap<string, boolean | null | number> = new Map<
  string,
  boolean | null | number
>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(
    (word) => [word, true] as const,
  ),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(
    (word) => [word, false] as const,
  ),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, NaN] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map((word) => [word, Infinity] as const),
  ...['-.inf', '-.Inf', '-.INF'].map((word) => [word, -Infinity] as const),
]);

const FLOAT = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;

export function resolveYaml(text: string): YamlScalar {
  const word = WORDS.get(text);
  if (typeof word === 'number') return { value: word, text: formatFloat(word) };
  if (word !== undefined) return word;
  if (!/^[-+.\d]/.test(text)) return text;
  const plain = text.startsWith('.') ? text : text.replaceAll('_', '');
  for (const parse of text.startsWith('.') ? [] : [parseInteger, parseUnsigned]) {
    const value = parse(plain, 0);
    if (typeof value === 'number') return { value, text: integerText(plain, value) };
  }
  const value = FLOAT.test(plain) ? parseFloat64(plain) : undefined;
  return typeof value === 'number' ? { value, text: formatFloat(value) } : text;
}

/** Formats an integer in decimal with all of its digits, even beyond a double's precision. */
function integerText(plain: string, value: number): string {
  if (Number.isSafeInteger(value)) return String(value);
  const digits = plain
    .replace(/^[+-]/, '')
    .toLowerCase()
    .replace(/^0(?=\d)/, '0o');
  return `${plain.startsWith('-') ? '-' : ''}${BigInt(digits)}`;
}
