/** Functions that MySQL alone has. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { encodeUtf8, toHex, wordTable } from '../../../lib/base/index.ts';
import { textOf } from './text-of.ts';
import { numberOf } from './comparison.ts';
import { entry } from './database.ts';
import { dateText, fieldOf, instantOf, instantText, later } from './dates.ts';
import { rounded, truncated } from './decimal.ts';
import { notSimulated } from './errors.ts';
import { ofTexts, type Functions, type SqlFunction } from './function-kinds.ts';
import { readJson } from './json.ts';
import { jsonAt } from './mysql-json.ts';
import { movedText } from './operators.ts';
import type { SqlValue } from './statements.ts';

/** A time alone is one of the first day. */
const us = (value: SqlValue | undefined) => {
  const text = textOf(value ?? null);
  return instantOf(/^\d{1,2}:\d\d/.test(text) ? `2000-01-01 ${text}` : text);
};

/** A part of a date; null for what is none. */
const part = (read: (at: number) => SqlValue, type = 'integer'): SqlFunction => ({
  args: [1, 2],
  type,
  run([value]) {
    const at = us(value);
    return at === undefined ? null : read(at);
  },
});
const field = (name: string) => part((at) => Math.floor(fieldOf(name, at) ?? 0));

const moved = (sign: number): SqlFunction => ({
  args: [2, 2],
  type: 'text',
  run([value = null, amount = null]) {
    const given = textOf(amount);
    return movedText(sign).run(value, /^-?\d+$/.test(given) ? `${given} day` : given);
  },
});

const MONTHS =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

function formatted(at: number, format: string): string {
  const get = (name: string) => Math.floor(fieldOf(name, at) ?? 0);
  const two = (value: number) => String(value).padStart(2, '0');
  const half = get('hour') % 12 || 12;
  const noon = get('hour') < 12 ? 'AM' : 'PM';
  const parts: Readonly<Record<string, () => string>> = {
    Y: () => String(get('year')).padStart(4, '0'),
    y: () => two(get('year') % 100),
    m: () => two(get('month')),
    c: () => String(get('month')),
    M: () => MONTHS[get('month') - 1] ?? '',
    b: () => (MONTHS[get('month') - 1] ?? '').slice(0, 3),
    d: () => two(get('day')),
    e: () => String(get('day')),
    j: () => String(get('doy')).padStart(3, '0'),
    H: () => two(get('hour')),
    k: () => String(get('hour')),
    h: () => two(half),
    I: () => two(half),
    l: () => String(half),
    i: () => two(get('minute')),
    s: () => two(get('second')),
    S: () => two(get('second')),
    f: () => String(((at % 1e6) + 1e6) % 1e6).padStart(6, '0'),
    p: () => noon,
    T: () => `${two(get('hour'))}:${two(get('minute'))}:${two(get('second'))}`,
    r: () => `${two(half)}:${two(get('minute'))}:${two(get('second'))} ${noon}`,
    W: () => DAYS[get('dow')] ?? '',
    a: () => (DAYS[get('dow')] ?? '').slice(0, 3),
    w: () => String(get('dow')),
    v: () => two(get('week')),
    '%': () => '%',
  };
  return format.replace(/%([\s\S])/g, (_, letter: string) => parts[letter]?.() ?? letter);
}

const UNITS_US: Readonly<Record<string, number>> = wordTable({
  microsecond: 1,
  second: 1e6,
  minute: 6e7,
  hour: 3.6e9,
  day: 8.64e10,
  week: 6.048e11,
});

const between: SqlFunction = {
  args: [3, 3],
  type: 'bigint',
  run([unit = null, from, to]) {
    const a = us(from);
    const b = us(to);
    if (a === undefined || b === undefined) return null;
    const name = textOf(unit).toLowerCase();
    const size = entry(UNITS_US, name);
    if (size !== undefined) return Math.trunc((b - a) / size);
    const months = entry({ month: 1, quarter: 3, year: 12 }, name);
    if (months === undefined) return null;
    const count = (at: number) => (fieldOf('year', at) ?? 0) * 12 + (fieldOf('month', at) ?? 0);
    let whole = Math.abs(count(b) - count(a));
    const [early, late] = a < b ? [a, b] : [b, a];
    if (later(early, { months: whole, days: 0, us: 0 }, 1) > late) whole--;
    return Math.trunc(whole / months) * (a < b ? 1 : -1);
  },
};

const choice: SqlFunction = {
  args: [3, 3],
  type: 'second',
  takesNull: true,
  run: ([is = null, then = null, otherwise = null]) =>
    is === true || numberOf(is) !== 0 ? then : otherwise,
};
const instr = ofTexts(
  2,
  2,
  ([text = '', sought = '']) =>
    Array.from(text.slice(0, text.toLowerCase().indexOf(sought.toLowerCase()) + 1)).length,
  'integer',
);
const now: SqlFunction = {
  args: [0, 1],
  type: 'timestamp without time zone',
  run: (_, work) => work.around.now,
};
const today: SqlFunction = { ...now, type: 'date', run: (_, work) => work.around.now.slice(0, 10) };
const upper = ofTexts(1, 1, ([text = '']) => text.toUpperCase());
const lower = ofTexts(1, 1, ([text = '']) => text.toLowerCase());

const size = ofTexts(1, 1, ([text = '']) => encodeUtf8(text).length, 'integer');

export const MYSQL_FUNCTIONS: Functions = {
  if: choice,
  ifnull: { args: [2, 2], type: 'first', takesNull: true, run: ([a = null, b = null]) => a ?? b },
  isnull: {
    args: [1, 1],
    type: 'integer',
    takesNull: true,
    run: ([value]) => Number(value === null),
  },
  // It counts bytes.
  length: size,
  octet_length: size,
  ucase: upper,
  lcase: lower,
  instr,
  locate: ofTexts(
    2,
    3,
    ([sought = '', text = '', from = '1']) =>
      text.toLowerCase().indexOf(sought.toLowerCase(), Number(from) - 1) + 1,
    'integer',
  ),
  sysdate: now,
  localtime: now,
  utc_timestamp: now,
  curdate: today,
  utc_date: today,
  curtime: {
    ...now,
    type: 'time without time zone',
    run: (_, work) => work.around.now.slice(11, 19),
  },
  date: part(dateText, 'date'),
  time: part((at) => instantText(at).slice(11, 19), 'time without time zone'),
  year: field('year'),
  quarter: field('quarter'),
  month: field('month'),
  day: field('day'),
  dayofmonth: field('day'),
  hour: field('hour'),
  minute: field('minute'),
  second: field('second'),
  dayofyear: field('doy'),
  weekofyear: field('week'),
  dayofweek: part((at) => (fieldOf('dow', at) ?? 0) + 1),
  weekday: part((at) => (fieldOf('isodow', at) ?? 1) - 1),
  dayname: part((at) => DAYS[fieldOf('dow', at) ?? 0]!, 'text'),
  monthname: part((at) => MONTHS[(fieldOf('month', at) ?? 1) - 1]!, 'text'),
  last_day: part((at) => {
    const next = later(at, { months: 1, days: 0, us: 0 }, 1);
    return dateText(next - (fieldOf('day', next) ?? 1) * 8.64e10);
  }, 'date'),
  datediff: {
    args: [2, 2],
    type: 'integer',
    run([to, from]) {
      const a = us(to);
      const b = us(from);
      return a === undefined || b === undefined
        ? null
        : Math.floor(a / 8.64e10) - Math.floor(b / 8.64e10);
    },
  },
  timestampdiff: between,
  date_add: moved(1),
  adddate: moved(1),
  date_sub: moved(-1),
  subdate: moved(-1),
  date_format: {
    args: [2, 2],
    type: 'text',
    run([value, format = null]) {
      const at = us(value);
      return at === undefined ? null : formatted(at, textOf(format));
    },
  },
  unix_timestamp: {
    args: [0, 1],
    type: 'bigint',
    run: ([value], work) => Math.floor((us(value ?? work.around.now) ?? 0) / 1e6),
  },
  from_unixtime: {
    args: [1, 1],
    type: 'timestamp without time zone',
    run: ([seconds = 0]) => instantText(Math.round(numberOf(seconds) * 1e6)),
  },
  md5: ofTexts(1, 1, ([text = '']) => toHex(md5(encodeUtf8(text)))),
  sha: ofTexts(1, 1, ([text = '']) => toHex(sha1(encodeUtf8(text)))),
  sha1: ofTexts(1, 1, ([text = '']) => toHex(sha1(encodeUtf8(text)))),
  sha2: ofTexts(2, 2, ([text = '', bits]) => {
    if (bits === '512') return toHex(sha512(encodeUtf8(text)));
    if (bits !== '256' && bits !== '0') throw notSimulated(`sha2 of ${bits} bits`);
    return toHex(sha256(encodeUtf8(text)));
  }),
  hex: {
    args: [1, 1],
    type: 'text',
    run([value = null]) {
      if (typeof value !== 'string') return Math.round(numberOf(value)).toString(16).toUpperCase();
      return toHex(encodeUtf8(value)).toUpperCase();
    },
  },
  rand: { args: [0, 1], type: 'double precision', run: (_, work) => work.random() },
  uuid: {
    args: [0, 0],
    type: 'text',
    run(_, work) {
      const digit = () => Math.floor(work.random() * 16).toString(16);
      return '********-****-11ef-8***-0242ac110002'.replace(/\*/g, digit);
    },
  },
  truncate: {
    args: [2, 2],
    type: 'first',
    run([value = 0, places = 0]) {
      const scale = Math.max(-30, Math.min(30, Math.trunc(numberOf(places)) || 0));
      const text = truncated(
        typeof value === 'string' ? rounded(value, 30) : numberOf(value),
        scale,
      );
      return typeof value === 'string' ? text : Number(text);
    },
  },
  format: ofTexts(2, 2, ([value = '0', places]) => {
    const [whole = '', fraction] = rounded(
      String(numberOf(value)),
      Math.min(30, Math.max(0, Math.trunc(numberOf(places ?? null)) || 0)),
    ).split('.');
    const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',');
    return fraction === undefined ? grouped : `${grouped}.${fraction}`;
  }),
  field: {
    args: [2, 100],
    type: 'integer',
    takesNull: true,
    run: ([value = null, ...list]) =>
      value === null ? 0 : list.findIndex((one) => textOf(one) === textOf(value)) + 1,
  },
  elt: {
    args: [2, 100],
    type: 'text',
    takesNull: true,
    run: ([at = 0, ...list]) => list[numberOf(at) - 1] ?? null,
  },
  find_in_set: ofTexts(
    2,
    2,
    ([text = '', list = '']) => list.split(',').indexOf(text) + 1,
    'integer',
  ),
  substring_index: ofTexts(3, 3, ([text = '', between = '', count]) => {
    const parts = between === '' ? [] : text.split(between);
    const kept = Number(count) < 0 ? parts.slice(Number(count)) : parts.slice(0, Number(count));
    return kept.join(between);
  }),
  space: ofTexts(1, 1, ([count], work) => {
    work.write(Number(count));
    return ' '.repeat(Math.max(0, Number(count)));
  }),
  char: ofTexts(1, 10, (codes) =>
    codes.map((code) => String.fromCharCode(Number(code) & 255)).join(''),
  ),
  strcmp: ofTexts(
    2,
    2,
    ([a = '', b = '']) => {
      const x = a.toLowerCase();
      const y = b.toLowerCase();
      return x < y ? -1 : Number(x > y);
    },
    'integer',
  ),
  connection_id: { args: [0, 0], type: 'bigint', run: () => 8 },
  json_extract: ofTexts(2, 2, ([json = '', path = '']) => jsonAt(json, path), 'json'),
  json_unquote: ofTexts(1, 1, ([json = '']) =>
    /^".*"$/s.test(json) ? String(readJson(json)) : json,
  ),
  last_insert_id: {
    args: [0, 0],
    type: 'bigint',
    run: (_, work) => work.around.variables['@@last_insert_id'] ?? 0,
  },
  row_count: {
    args: [0, 0],
    type: 'bigint',
    run: (_, work) => work.around.variables['@@row_count'] ?? -1,
  },
};
