/** What operators make of two values, by the types of these. Null makes null. */
import { power, wordTable } from '../../../lib/base/index.ts';
import { comparerOf, numberOf } from './comparison.ts';
import { instantOf, instantText, later, spanOf } from './dates.ts';
import { calculate, mysqlScale, postgresScale, truncated } from './decimal.ts';
import { powerOfDecimal } from './decimal-functions.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { jsonElement } from './json.ts';
import { jsonOperator } from './json-functions.ts';
import { isNumber, isText, kindOf } from './kinds.ts';
import { flatItems, listItems, listText } from './lists.ts';
import { likePattern, patternOf, similarPattern } from './regular-expressions.ts';
import { sqliteOperation } from './operators-sqlite.ts';
import type { SqlValue } from './statements.ts';
import { shownText, textOf } from './text-of.ts';
import { addressOperation, timeOperation } from './time-operators.ts';
import type { Work } from './work.ts';

/** How two values become one, and what that is. */
export interface Operation {
  readonly type: string;
  readonly run: (a: SqlValue, b: SqlValue) => SqlValue;
}
/** What an operation stands between. */
export interface Sides {
  readonly operator: string;
  readonly left: string;
  readonly right: string;
  readonly at: number;
}

const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = wordTable({
  '=': (order) => order === 0,
  '<>': (order) => order !== 0,
  '<': (order) => order < 0,
  '>': (order) => order > 0,
  '<=': (order) => order <= 0,
  '>=': (order) => order >= 0,
});
export const isComparison = (operator: string) => Object.hasOwn(COMPARISONS, operator);

export function operation(sides: Sides, work: Work): Operation {
  const { operator, left, right } = sides;
  const { dialect } = work.around;
  if (isComparison(operator)) return comparison(sides, work);
  if (dialect === 'sqlite') return sqliteOperation(sides, work);
  if (dialect === 'postgres') {
    const other = otherOperation(sides, work);
    if (other) return other;
  }
  if (operator === '||') return joined(sides, work);
  if (operator === '->' || operator === '->>') {
    const isText = operator === '->>';
    const run = (a: SqlValue, b: SqlValue) => jsonElement(textOf(a), b, isText);
    return { type: isText ? 'text' : left, run };
  }
  if (/^(like|ilike|regexp|similar|!?~~?\*?)$/.test(operator)) {
    const isWrong = dialect === 'postgres' && ![left, right].every(isText);
    if (isWrong) throw noOperator({ ...sides, operator: SIGNS[operator] ?? operator });
    return matching(operator, work);
  }
  const bits = BITS[operator];
  if (bits) return { type: dialect === 'mysql' ? 'bigint' : left, run: bits };
  if (!/^([-+*/%^]|div)$/.test(operator)) throw noOperator(sides);
  if (dialect === 'mysql') return mysqlArithmetic(sides);
  if (isNumber(left) && isNumber(right)) return arithmetic(sides);
  const other = timeOperation(sides);
  if (other) return other;
  throw noOperator(sides);
}
const SIGNS: Readonly<Record<string, string>> = wordTable({
  like: '~~',
  ilike: '~~*',
  similar: '~',
});

/** Signs that mean something else between JSON, arrays and addresses. */
function otherOperation(sides: Sides, work: Work): Operation | undefined {
  const { operator, left, right } = sides;
  const a = kindOf(left);
  const b = kindOf(right);
  if (a === 'json' || (b === 'json' && operator === '<@')) {
    const found = jsonOperator(operator, left, right);
    if (found) return { type: found.type, run: (x, y) => found.run(textOf(x), y) };
  }
  if (a === 'list' || b === 'list') return listOperation(sides, work);
  return addressOperation(sides);
}

function listOperation({ operator, left, right }: Sides, work: Work): Operation | undefined {
  const [isLeft, isRight] = [left, right].map((type) => kindOf(type) === 'list') as [
    boolean,
    boolean,
  ];
  const type = isLeft ? left : right;
  if (operator === '||') {
    const run = (a: SqlValue, b: SqlValue) => {
      const [x, y] = [a, b].map(textOf) as [string, string];
      work.write(x.length + y.length);
      const isNested = isLeft && isRight && x.startsWith('{{') !== y.startsWith('{{');
      const items = (text: string, isList: boolean) =>
        !isList || (isNested && !text.startsWith('{{')) ? [text] : listItems(text);
      const all = [...items(x, isLeft), ...items(y, isRight)];
      return listText(all, isNested || (x.startsWith('{{') && isLeft));
    };
    return { type, run };
  }
  if (!/^(@>|<@|&&)$/.test(operator) || !isLeft || !isRight) return undefined;
  const run = (a: SqlValue, b: SqlValue) => {
    const [x, y] = [a, b].map((list): Items => new Set(flatItems(textOf(list)))) as [Items, Items];
    if (operator === '&&') return [...y].some((item) => x.has(item));
    const [whole, part] = operator === '@>' ? [x, y] : [y, x];
    return [...part].every((item) => item !== null && whole.has(item));
  };
  return { type: 'boolean', run };
}
type Items = ReadonlySet<string | null>;

function noOperator({ operator, left, right, at }: Sides): SqlError {
  const known = /^(@>|<@|&&|\?\|?|\?&|#>>?|#-|@@|@\?|<->|\|\/|<<|>>|-\|-)$/.test(operator);
  if (known) return notSimulated(`the operator ${operator}`);
  return new SqlError('no-operator', `${left} ${operator} ${right}`, { at });
}

function comparison(sides: Sides, work: Work): Operation {
  const { operator, left, right } = sides;
  const fits = COMPARISONS[operator]!;
  const isLax = work.around.dialect !== 'postgres';
  const a = kindOf(left);
  const b = kindOf(right);
  const isSame =
    a === b && (a !== 'other' || left === right || (isAddress(left) && isAddress(right)));
  if (!isLax && !isSame && !(isNumber(left) && isNumber(right))) throw noOperator(sides);
  if (left === 'json' && !isLax) throw noOperator(sides);
  const compare = comparerOf(left, right, work);
  return { type: 'boolean', run: (x, y) => fits(compare(x, y)) };
}

function joined(sides: Sides, work: Work): Operation {
  const { left, right } = sides;
  const kinds = [kindOf(left), kindOf(right)];
  if (!kinds.includes('text') && !kinds.includes('unknown')) throw noOperator(sides);
  const own = (value: SqlValue, type: string) => {
    if (typeof value === 'boolean') return String(value);
    const text = shownText(value, type);
    return type.startsWith('character(') ? text.trimEnd() : text;
  };
  const run = (a: SqlValue, b: SqlValue) => {
    const x = own(a, left);
    const y = own(b, right);
    work.write(x.length + y.length);
    return x + y;
  };
  return { type: 'text', run };
}

const isAddress = (type: string) => /^(inet|cidr)$/.test(type);

const BITS: Readonly<Record<string, (a: SqlValue, b: SqlValue) => SqlValue>> = wordTable({
  '&': (a, b) => Number(BigInt.asIntN(64, whole(a) & whole(b))),
  '|': (a, b) => Number(BigInt.asIntN(64, whole(a) | whole(b))),
  '#': (a, b) => Number(BigInt.asIntN(64, whole(a) ^ whole(b))),
  '<<': (a, b) => Number(BigInt.asIntN(64, whole(a) << (whole(b) & 63n))),
  '>>': (a, b) => Number(BigInt.asIntN(64, whole(a) >> (whole(b) & 63n))),
});
const whole = (value: SqlValue) => {
  const number = Math.trunc(numberOf(value));
  return Number.isFinite(number) ? BigInt(number) : 0n;
};

function matching(operator: string, work: Work): Operation {
  const isMysql = work.around.dialect === 'mysql';
  const isLike = /^(like|ilike|!?~~\*?)$/.test(operator);
  const isSimilar = operator === 'similar';
  const isLoose = isMysql || operator === 'ilike' || operator.endsWith('*');
  const isNot = operator.startsWith('!');
  let last: { readonly text: string; readonly pattern: RegExp } | undefined;
  const run = (a: SqlValue, b: SqlValue) => {
    const text = textOf(b);
    if (last?.text !== text) {
      const source = isLike ? likePattern(text) : isSimilar ? similarPattern(text) : text;
      const pattern = patternOf(source, isLoose ? 'is' : 's');
      last = { text, pattern };
    }
    return last.pattern.test(textOf(a)) !== isNot;
  };
  return { type: 'boolean', run };
}

const WIDTH = ['smallint', 'integer', 'bigint'];

function arithmetic({ operator, left, right, at }: Sides): Operation {
  const kinds = [kindOf(left), kindOf(right)];
  const isZero = (value: SqlValue) => Number(value) === 0;
  const divides = operator === '/' || operator === '%';
  const refuseZero = (b: SqlValue) => {
    if (divides && isZero(b)) throw new SqlError('division-by-zero', '');
  };
  if (kinds.includes('float') || operator === '^') {
    const type =
      kinds.includes('float') || !kinds.includes('exact') ? 'double precision' : 'numeric';
    const run = (a: SqlValue, b: SqlValue) => {
      refuseZero(b);
      if (type === 'numeric') return powerOfDecimal(textOf(a), textOf(b));
      return float(operator, Number(a), Number(b));
    };
    return { type, run };
  }
  if (kinds.includes('exact')) {
    const run = (a: SqlValue, b: SqlValue) => {
      refuseZero(b);
      if (!Number.isFinite(Number(a)) || !Number.isFinite(Number(b)))
        return String(floatResult(operator, Number(a), Number(b)));
      return calculate(operator, a as string, b as string, postgresScale)!;
    };
    return { type: 'numeric', run };
  }
  const type = WIDTH[Math.max(WIDTH.indexOf(left), WIDTH.indexOf(right))]!;
  const limit = type === 'bigint' ? 2 ** 63 : type === 'integer' ? 2 ** 31 : 2 ** 15;
  const run = (a: SqlValue, b: SqlValue): SqlValue => {
    refuseZero(b);
    const result = wholeResult(operator, a as string | number, b as string | number);
    const number = Number(result);
    if (number >= limit || number < -limit)
      throw new SqlError('out-of-range', String(result), { type, at });
    return result;
  };
  return { type, run };
}

function wholeResult(operator: string, a: string | number, b: string | number): string | number {
  const x = Number(a);
  const y = Number(b);
  const quick =
    operator === '+'
      ? x + y
      : operator === '-'
        ? x - y
        : operator === '*'
          ? x * y
          : operator === '/'
            ? Math.trunc(x / y)
            : x % y;
  if (Number.isSafeInteger(quick) && Number.isSafeInteger(x) && Number.isSafeInteger(y))
    return quick + 0;
  const exact = calculate(operator, a, b, () => 1) ?? 0;
  return operator === '/' ? truncated(exact, 0) : exact;
}

function float(operator: string, a: number, b: number): number {
  const result = floatResult(operator, a, b);
  if (!Number.isFinite(result) && Number.isFinite(a) && Number.isFinite(b))
    throw said('22003', 'value out of range: overflow');
  return result;
}

function floatResult(operator: string, a: number, b: number): number {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '/') return a / b;
  return operator === '%' ? a % b : power(a, b);
}

/** MySQL makes a number of everything, and null of what cannot be divided. */
function mysqlArithmetic(sides: Sides): Operation {
  const { operator, left, right } = sides;
  if (kindOf(right) === 'span') return movedText(operator === '-' ? -1 : 1);
  if (kindOf(left) === 'span') throw notSimulated('INTERVAL before a date');
  const kinds = [kindOf(left), kindOf(right)];
  const isExact = kinds.every((kind) => /^(whole|exact|truth)$/.test(kind));
  if (operator === '^') return { type: 'bigint', run: BITS['#']! };
  if (operator === 'div')
    return {
      type: 'bigint',
      run: (a, b) => (numberOf(b) === 0 ? null : Math.trunc(numberOf(a) / numberOf(b))),
    };
  if (!isExact) {
    const run = (a: SqlValue, b: SqlValue) => {
      const isZero = /[/%]/.test(operator) && numberOf(b) === 0;
      return isZero ? null : float(operator, numberOf(a), numberOf(b));
    };
    return { type: 'double precision', run };
  }
  const isWhole = operator !== '/' && !kinds.includes('exact');
  const run = (a: SqlValue, b: SqlValue) => {
    const [x, y] = [a, b].map((value) => (typeof value === 'boolean' ? Number(value) : value!));
    const result = calculate(operator, x as string, y as string, mysqlScale) ?? null;
    return isWhole && result !== null && Number.isSafeInteger(Number(result))
      ? Number(result)
      : result;
  };
  return { type: isWhole ? 'bigint' : 'numeric', run };
}

/** MySQL: a date stays one if whole days are added. */
export function movedText(sign: number): Operation {
  const run = (a: SqlValue, b: SqlValue) => {
    const given = textOf(a);
    const at = instantOf(given);
    const span = spanOf(textOf(b));
    if (at === undefined || !span) return null;
    const text = instantText(later(at, span, sign));
    return given.trim().length <= 10 && span.us === 0 ? text.slice(0, 10) : text;
  };
  return { type: 'text', run };
}
