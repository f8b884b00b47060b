/** What is reckoned with dates, times, spans, money and addresses. */
import { wordTable } from '../../../lib/base/index.ts';
import { dateText, instantOf, instantText, later, spanBetween, spanOf, spanText } from './dates.ts';
import { calculate, postgresScale, rounded } from './decimal.ts';
import { isNumber, kindOf } from './kinds.ts';
import type { Operation, Sides } from './operators.ts';
import { addressNumber, moneyNumber, moneyText } from './other-types.ts';
import type { SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';

const DAY_US = 86_400_000_000;
const us = (value: SqlValue) => instantOf(textOf(value)) ?? 0;
const span = (value: SqlValue) => spanOf(textOf(value)) ?? { months: 0, days: 0, us: 0 };
const clock = (value: SqlValue) => span(value).us;

/** `12:30:00` of any number of microseconds. */
export function clockText(value: number): string {
  const inDay = ((value % DAY_US) + DAY_US) % DAY_US;
  return instantText(inDay).split(' ')[1]!;
}

function times(value: SqlValue, by: number): string {
  const { months, days, us: rest } = span(value);
  const month = Math.trunc(months * by);
  const more = (months * by - month) * 30;
  const day = Math.trunc(days * by) + Math.trunc(more);
  const left = days * by - Math.trunc(days * by) + (more - Math.trunc(more));
  const whole = Math.trunc(Number(left.toFixed(9)));
  const time = Math.round((left - whole) * DAY_US + rest * by);
  return spanText({ months: month, days: day + whole, us: time });
}

/** Undefined where there is no such operator. */
export function timeOperation(sides: Sides): Operation | undefined {
  const { operator, left, right } = sides;
  const sign = operator === '-' ? -1 : 1;
  const a = kindOf(left);
  const b = kindOf(right);
  const turns = operator === '+' && b === 'instant' && /^(span|whole|time)$/.test(a);
  const isTimes = operator === '*' && isNumber(left) && (b === 'span' || right === 'money');
  if (turns || isTimes || (operator === '+' && a === 'span' && b === 'time')) {
    const turned = timeOperation({ ...sides, left: right, right: left });
    return turned && { type: turned.type, run: (x, y) => turned.run(y, x) };
  }
  if (left === 'money') return ofMoney(sides);
  if (operator === '+' || operator === '-') return sumOfTimes(sides, sign);
  if (a === 'span' && isNumber(right) && /[*/]/.test(operator))
    return {
      type: 'interval',
      run: (x, y) => times(x, operator === '*' ? Number(y) : 1 / Number(y)),
    };
  return undefined;
}

function sumOfTimes({ operator, left, right }: Sides, sign: number): Operation | undefined {
  const a = kindOf(left);
  const b = kindOf(right);
  if (a === 'instant' && b === 'span') {
    const type = left === 'date' || left === 'unknown' ? 'timestamp without time zone' : left;
    const zone = type.includes('with time') ? '+00' : '';
    return { type, run: (x, y) => instantText(later(us(x), span(y), sign)) + zone };
  }
  if (left === 'date' && b === 'whole') {
    const days = (value: SqlValue) => ({ months: 0, days: Number(value), us: 0 });
    return { type: 'date', run: (x, y) => dateText(later(us(x), days(y), sign)) };
  }
  if (left === 'date' && b === 'time' && operator === '+')
    return {
      type: 'timestamp without time zone',
      run: (x, y) => instantText(us(x) + clock(y)),
    };
  if (operator === '-' && left === 'date' && right === 'date')
    return { type: 'integer', run: (x, y) => (us(x) - us(y)) / DAY_US };
  if (operator === '-' && a === 'instant' && b === 'instant')
    return { type: 'interval', run: (x, y) => spanText(spanBetween(us(x), us(y))) };
  if (operator === '-' && a === 'time' && b === 'time')
    return {
      type: 'interval',
      run: (x, y) => spanText({ months: 0, days: 0, us: clock(x) - clock(y) }),
    };
  if (a === 'time' && b === 'span')
    return { type: left, run: (x, y) => clockText(clock(x) + sign * span(y).us) };
  if (a !== 'span' || b !== 'span') return undefined;
  const run = (x: SqlValue, y: SqlValue) => {
    const p = span(x);
    const q = span(y);
    const months = p.months + sign * q.months;
    const days = p.days + sign * q.days;
    return spanText({ months, days, us: p.us + sign * q.us });
  };
  return { type: 'interval', run };
}

function ofMoney({ operator, right }: Sides): Operation | undefined {
  const isMoney = right === 'money';
  const fits = isMoney ? /^[-+/]$/.test(operator) : isNumber(right) && /^[*/]$/.test(operator);
  if (!fits) return undefined;
  const run = (x: SqlValue, y: SqlValue) => {
    const a = moneyNumber(textOf(x));
    const b = moneyNumber(textOf(y));
    const value = calculate(operator, a, b, postgresScale) ?? '0';
    return isMoney && operator === '/' ? Number(value) : moneyText(rounded(value, 2));
  };
  return { type: isMoney && operator === '/' ? 'double precision' : 'money', run };
}

const ADDRESSES: Readonly<Record<string, (a: number, b: number) => boolean>> = wordTable({
  '<<': (a, b) => a > b,
  '<<=': (a, b) => a >= b,
  '>>': (a, b) => a < b,
  '>>=': (a, b) => a <= b,
  '&&': () => true,
});

/** `inet '10.0.0.5' << '10.0.0.0/8'` */
export function addressOperation({ operator, left }: Sides): Operation | undefined {
  const compare = Object.hasOwn(ADDRESSES, operator) ? ADDRESSES[operator]! : undefined;
  if (!compare || !/^(inet|cidr)$/.test(left)) return undefined;
  const run = (x: SqlValue, y: SqlValue) => {
    const [a, p] = addressNumber(textOf(x));
    const [b, q] = addressNumber(textOf(y));
    const size = 2 ** (32 - Math.min(p, q));
    return compare(p, q) && Math.floor(a / size) === Math.floor(b / size);
  };
  return { type: 'boolean', run };
}
