/** Resolution of plain scalars in go-yaml v3 (resolve.go), and the Go values that have no JavaScript type. */
import { formatFloat, parseFloat64 } from '../numbers.ts';

/** A floating-point number: `1.0` is not the integer 1. */
export class GoFloat {
  readonly value: number;
  readonly bits: 32 | 64;

  constructor(value: number, bits: 32 | 64 = 64) {
    this.value = value;
    this.bits = bits;
  }

  /** Formats the number like Go's `%v`. */
  toString(): string {
    return formatFloat(this.value);
  }
}

/** A date, which a plain scalar can resolve to. */
export class GoDate {
  /** The date and time in RFC 3339 format. */
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** Formats the time like Go's `%v`. */
  toString(): string {
    const [date = '', time = ''] = this.text.split('T');
    return `${date} ${time.replace(/Z$/, '')} +0000 UTC`;
  }
}

/** An integer beyond 2^53 is a bigint. */
export type YamlScalarValue = string | boolean | null | number | bigint | GoFloat | GoDate;

export interface Resolved {
  readonly tag: string;
  readonly value: YamlScalarValue;
}

const WORDS = new Map<string, Resolved>();
function words(tag: string, value: YamlScalarValue, ...texts: string[]): void {
  for (const text of texts) WORDS.set(text, { tag, value });
}
words('!!bool', true, 'true', 'True', 'TRUE');
words('!!bool', false, 'false', 'False', 'FALSE');
words('!!null', null, '', '~', 'null', 'Null', 'NULL');
words('!!float', new GoFloat(NaN), '.nan', '.NaN', '.NAN');
words('!!float', new GoFloat(Infinity), '.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF');
words('!!float', new GoFloat(-Infinity), '-.inf', '-.Inf', '-.INF');

const FLOAT = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;
const INTEGER = /^([-+]?)(0[xX][\da-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|0|[1-9]\d*)$/;
const DATE =
  /^(\d{4})-(\d{1,2})-(\d{1,2})(?:(?:[Tt](\d{1,2}):(\d{1,2}):(\d{1,2})(\.\d+)?(Z|[+-]\d\d:\d\d))| (\d{1,2}):(\d{1,2}):(\d{1,2})(\.\d+)?)?$/;

function integerOf(text: string): number | bigint | undefined {
  const [, sign, digits] = INTEGER.exec(text.replaceAll('_', '')) ?? [];
  if (digits === undefined) return undefined;
  const size = BigInt(digits.toLowerCase().replace(/^0(?=\d)/, '0o'));
  const value = sign === '-' ? -size : size;
  if (value >= 1n << 64n || value < -(1n << 63n)) return undefined;
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

function dateOf(text: string): GoDate | undefined {
  const match = DATE.exec(text);
  if (!match) return undefined;
  const [year, month, day] = [match[1]!, match[2]!, match[3]!].map(Number) as [
    number,
    number,
    number,
  ];
  const days = new Date(Date.UTC(year, month, 0)).getUTCDate();
  if (month < 1 || month > 12 || day < 1 || day > days) return undefined;
  const time = [
    match[4] ?? match[9] ?? '0',
    match[5] ?? match[10] ?? '0',
    match[6] ?? match[11] ?? '0',
  ];
  if (Number(time[0]) > 23 || Number(time[1]) > 59 || Number(time[2]) > 59) return undefined;
  const pad = (part: number | string) => String(part).padStart(2, '0');
  const fraction = (match[7] ?? match[12] ?? '').replace(/\.?0+$/, '');
  const zone = match[8] ?? 'Z';
  return new GoDate(
    `${match[1]!}-${pad(month)}-${pad(day)}T${time.map(pad).join(':')}${fraction}${zone}`,
  );
}

/** Resolves an untagged scalar. */
export function resolveScalar(text: string): Resolved {
  const word = WORDS.get(text);
  if (word) return word;
  if (text.startsWith('.')) {
    const value = /^\.\d/.test(text) ? parseFloat64(text) : undefined;
    if (typeof value === 'number') return { tag: '!!float', value: new GoFloat(value) };
  } else if (/^[-+\d]/.test(text)) {
    const date = dateOf(text);
    if (date) return { tag: '!!timestamp', value: date };
    const integer = integerOf(text);
    if (integer !== undefined) return { tag: '!!int', value: integer };
    const plain = text.replaceAll('_', '');
    const value = FLOAT.test(plain) ? parseFloat64(plain) : undefined;
    if (typeof value === 'number') return { tag: '!!float', value: new GoFloat(value) };
  }
  return { tag: '!!str', value: text };
}
