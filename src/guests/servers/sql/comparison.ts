/** Which of two values comes first. */
import { isNumber, kindOf } from './kinds.ts';
import { textOf } from './text-of.ts';
import { compareTexts } from './collation.ts';
import { entry } from './database.ts';
import { instantOf, spanOf } from './dates.ts';
import { compareDecimals, isDecimal } from './decimal.ts';
import { flatItems } from './lists.ts';
import { addressNumber, moneyNumber } from './other-types.ts';
import { sqliteComparer } from './sqlite-values.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

export type Comparer = (a: SqlValue, b: SqlValue) => number;

const order = (a: number, b: number) => (a < b ? -1 : a > b ? 1 : 0);

/** Up to so many letters a decimal number is another one of the host's, too. */
const SHORT = 15;

export function compareNumbers(a: SqlValue, b: SqlValue): number {
  const isPlain = typeof a === 'number' && typeof b === 'number';
  const isShort = !isPlain && textOf(a).length <= SHORT && textOf(b).length <= SHORT;
  if (isPlain || isShort || !isExact(a) || !isExact(b)) {
    const x = Number(a);
    const y = Number(b);
    // What is no number is greater than all that are.
    if (Number.isNaN(x) || Number.isNaN(y))
      return Number(Number.isNaN(x)) - Number(Number.isNaN(y));
    return order(x, y);
  }
  return compareDecimals(a, b);
}
const isExact = (value: SqlValue): value is string | number =>
  typeof value === 'number'
    ? Number.isFinite(value)
    : typeof value === 'string' && isDecimal(value);

const spanSize = (text: string) => {
  const span = spanOf(text) ?? { months: 0, days: 0, us: 0 };
  return (span.months * 30 + span.days) * 86_400_000_000 + span.us;
};

/** Values are not null. */
export function comparerOf(left: string, right: string, work: Work): Comparer {
  const { dialect, collation } = work.around;
  if (dialect === 'sqlite') return sqliteComparer(left, right);
  const kind = kindOf(left);
  if (dialect === 'mysql' && (isNumber(left) || isNumber(right) || kind === 'truth'))
    return (a, b) => order(numberOf(a), numberOf(b));
  if (isNumber(left)) return compareNumbers;
  if (kind === 'truth') return (a, b) => Number(a === true) - Number(b === true);
  if (kind === 'span') return (a, b) => order(spanSize(textOf(a)), spanSize(textOf(b)));
  if (kind === 'instant' && left !== right)
    return (a, b) => order(instantOf(textOf(a)) ?? 0, instantOf(textOf(b)) ?? 0);
  const labels = entry(work.database.enums, left);
  if (labels) return (a, b) => labels.indexOf(textOf(a)) - labels.indexOf(textOf(b));
  if (left === 'money')
    return (a, b) => order(Number(moneyNumber(textOf(a))), Number(moneyNumber(textOf(b))));
  if (/^(inet|cidr)$/.test(left))
    return (a, b) => {
      const [x, p] = addressNumber(textOf(a));
      const [y, q] = addressNumber(textOf(b));
      return order(x, y) || order(p, q);
    };
  if (kind === 'list') return listComparer(left, work);
  const ranks = kind === 'text' ? collation : 'bytes';
  if (left.startsWith('character(') || right.startsWith('character('))
    return (a, b) => compareTexts(textOf(a).trimEnd(), textOf(b).trimEnd(), ranks);
  return (a, b) => compareTexts(textOf(a), textOf(b), ranks);
}

function listComparer(type: string, work: Work): Comparer {
  const item = type.slice(0, -2);
  const compare = comparerOf(item, item, work);
  return (a, b) => {
    const x = flatItems(textOf(a));
    const y = flatItems(textOf(b));
    const at = x.findIndex((one, i) => i >= y.length || one !== y[i]);
    if (at < 0) return x.length - y.length;
    const one = x[at] ?? null;
    const other = y[at] ?? null;
    if (at >= y.length) return 1;
    return one === null || other === null ? Number(one === null) || -1 : compare(one, other);
  };
}

/** MySQL reads a number from the beginning of any text. */
export function numberOf(value: SqlValue): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'boolean') return Number(value);
  return Number(/^\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?/i.exec(value ?? '')?.[0] ?? 0);
}

export function isTrue(value: SqlValue): boolean {
  if (typeof value === 'string') return value === 't' || numberOf(value) !== 0;
  return value === true || (typeof value === 'number' && value !== 0);
}
