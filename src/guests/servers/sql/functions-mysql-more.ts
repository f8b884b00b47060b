/** Functions that MySQL alone has: JSON, numbers in other bases, times, addresses. */
import { crc32, encodeUtf8, fromRadix, toRadix, wordTable } from '../../../lib/base/index.ts';
import { entry } from './database.ts';
import { fieldOf, instantOf, instantText } from './dates.ts';
import { numberOf } from './comparison.ts';
import { ofTexts, type Functions, type SqlFunction } from './function-kinds.ts';
import { readJson } from './json.ts';
import { jsonAt, jsonText } from './mysql-json.ts';
import type { SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';

const two = (value: number) => String(value).padStart(2, '0');

/** What `%d` and its like take of a text. */
const PARTS: Readonly<Record<string, readonly [pattern: string, part: string]>> = wordTable({
  Y: ['(\\d{4})', 'year'],
  y: ['(\\d\\d)', 'short'],
  m: ['(\\d\\d?)', 'month'],
  c: ['(\\d\\d?)', 'month'],
  d: ['(\\d\\d?)', 'day'],
  e: ['(\\d\\d?)', 'day'],
  H: ['(\\d\\d?)', 'hour'],
  k: ['(\\d\\d?)', 'hour'],
  i: ['(\\d\\d?)', 'minute'],
  s: ['(\\d\\d?)', 'second'],
  S: ['(\\d\\d?)', 'second'],
  M: ['([a-z]+)', 'name'],
  b: ['([a-z]{3})', 'name'],
  h: ['(\\d\\d?)', 'hour'],
  l: ['(\\d\\d?)', 'hour'],
  p: ['([ap]m)', 'noon'],
});
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');

function parsedDate(text: string, format: string): string | null {
  const names: string[] = [];
  const pattern = format.replace(/%([a-z%])|[^\w\s]/gi, (sign, letter: string | undefined) => {
    const part = letter === undefined ? undefined : entry(PARTS, letter);
    if (!part) return `\\${sign.at(-1)!}`;
    names.push(part[1]);
    return part[0];
  });
  const found = new RegExp(`^\\s*${pattern}`, 'i').exec(text);
  if (!found) return null;
  const get = (name: string) => found[names.indexOf(name) + 1];
  const has = (name: string) => names.includes(name);
  const month = has('name')
    ? MONTHS.indexOf(get('name')!.slice(0, 3).toLowerCase()) + 1
    : Number(has('month') ? get('month') : 0);
  const year = has('year') ? Number(get('year')) : has('short') ? 2000 + Number(get('short')) : 0;
  const hour = has('hour') ? Number(get('hour')) : 0;
  const noon = has('noon') ? (hour % 12) + (/pm/i.test(get('noon')!) ? 12 : 0) : hour;
  const rest = (name: string) => two(has(name) ? Number(get(name)) : 0);
  const date = `${String(year).padStart(4, '0')}-${two(month)}-${rest('day')}`;
  const time = `${two(noon)}:${rest('minute')}:${rest('second')}`;
  const hasDate = has('day') || has('month') || has('name') || has('year');
  if (hasDate && instantOf(date) === undefined) return null;
  if (!has('hour') && !has('minute')) return date;
  return hasDate ? `${date} ${time}` : time;
}

const UNITS: Readonly<Record<string, readonly string[]>> = wordTable({
  year_month: ['year', 'month'],
  day_hour: ['day', 'hour'],
  hour_minute: ['hour', 'minute'],
  minute_second: ['minute', 'second'],
});
const extract: SqlFunction = {
  args: [2, 2],
  type: 'bigint',
  run([unit = null, value = null]) {
    const at = instantOf(textOf(value));
    if (at === undefined) return null;
    const names = entry(UNITS, textOf(unit).toLowerCase()) ?? [textOf(unit).toLowerCase()];
    return names.reduce((sum, name) => sum * 100 + Math.floor(fieldOf(name, at) ?? 0), 0);
  },
};

/** Weeks that begin on Sunday, or on Monday; the first one has the first of those days. */
const week: SqlFunction = {
  args: [1, 2],
  type: 'integer',
  run([value = null, mode = 0]) {
    const at = instantOf(textOf(value));
    if (at === undefined) return null;
    if (numberOf(mode) === 3) return fieldOf('week', at) ?? null;
    const first = numberOf(mode) % 2;
    const day = ((fieldOf('dow', at) ?? 0) + 7 - first) % 7;
    return Math.floor(((fieldOf('doy', at) ?? 1) + 6 - day) / 7);
  },
};

const based = (base: number): SqlFunction =>
  ofTexts(1, 1, ([value = '']) => toRadix(Math.trunc(Number(value) || 0), base));

const jsonValue = (type: string, value: SqlValue): unknown =>
  type === 'json' ? readJson(textOf(value)) : value;

const secondsOf = (text: string) => {
  const [hours = 0, minutes = 0, seconds = 0] = text.split(':').map(Number);
  return Math.abs(hours) * 3600 + minutes * 60 + seconds;
};

function contains(whole: unknown, part: unknown, depth = 0): boolean {
  if (depth > 100) return false;
  if (Array.isArray(whole))
    return (Array.isArray(part) ? part : [part]).every((one: unknown) =>
      whole.some((own: unknown) => contains(own, one, depth + 1)),
    );
  if (typeof whole !== 'object' || whole === null || typeof part !== 'object' || part === null)
    return whole === part;
  return Object.entries(part).every(
    ([name, one]) =>
      Object.hasOwn(whole, name) &&
      contains((whole as Readonly<Record<string, unknown>>)[name], one, depth + 1),
  );
}

const sizeOfJson = (value: unknown) =>
  typeof value === 'object' && value !== null ? Object.keys(value).length : 1;

const isJson = (text: string) => {
  try {
    readJson(text);
    return 1;
  } catch {
    return 0;
  }
};

const JSON_FUNCTIONS: Functions = {
  json_object: {
    args: [0, 100],
    type: 'json',
    takesNull: true,
    run: (args, _, types) => {
      const pairs = args.flatMap((key, i) =>
        i % 2 === 0 ? [[textOf(key), jsonValue(types[i + 1] ?? '', args[i + 1] ?? null)]] : [],
      );
      const fields = pairs.map(([key, value]) => `${JSON.stringify(key)}: ${jsonText(value)}`);
      return `{${fields.join(', ')}}`;
    },
  },
  json_array: {
    args: [0, 100],
    type: 'json',
    takesNull: true,
    run: (args, _, types) => jsonText(args.map((value, i) => jsonValue(types[i] ?? '', value))),
  },
  json_valid: ofTexts(1, 1, ([text = '']) => isJson(text), 'integer'),
  json_value: ofTexts(2, 2, ([json = '', path = '']) => {
    const found = jsonAt(json, path);
    return found !== null && /^".*"$/s.test(found) ? String(readJson(found)) : found;
  }),
  json_length: ofTexts(
    1,
    2,
    ([json = '', path]) => {
      const found = path === undefined ? json : jsonAt(json, path);
      return found === null ? null : sizeOfJson(readJson(found));
    },
    'integer',
  ),
  json_keys: ofTexts(
    1,
    1,
    ([json = '']) => jsonText(Object.keys(readJson(json) as object)),
    'json',
  ),
  json_contains: ofTexts(
    2,
    2,
    ([whole = '', part = '']) => Number(contains(readJson(whole), readJson(part))),
    'integer',
  ),
};

export const MORE_MYSQL_FUNCTIONS: Functions = {
  ...JSON_FUNCTIONS,
  extract,
  week,
  mid: ofTexts(3, 3, ([text = '', from, count]) => {
    const letters = [...text];
    const begin = Number(from) < 0 ? letters.length + Number(from) : Number(from) - 1;
    return begin < 0 ? '' : letters.slice(begin, begin + Math.max(0, Number(count))).join('');
  }),
  crc32: ofTexts(1, 1, ([text = '']) => crc32(encodeUtf8(text)), 'bigint'),
  str_to_date: ofTexts(2, 2, ([text = '', format = '']) => parsedDate(text, format)),
  bit_count: ofTexts(
    1,
    1,
    ([value = '']) =>
      [...BigInt.asUintN(64, BigInt(Math.trunc(Number(value)))).toString(2)].filter(
        (bit) => bit === '1',
      ).length,
    'integer',
  ),
  conv: ofTexts(3, 3, ([text = '', from, to]) => {
    const value = fromRadix(text, Math.min(36, Math.max(2, Number(from))));
    const base = Math.min(36, Math.max(2, Math.abs(Number(to))));
    return Number.isNaN(value) ? '0' : toRadix(value, base).toUpperCase();
  }),
  bin: based(2),
  oct: based(8),
  inet_aton: ofTexts(
    1,
    1,
    ([text = '']) => {
      const parts = text.split('.').map(Number);
      const isAddress = parts.length === 4 && parts.every((part) => part >= 0 && part < 256);
      return isAddress ? parts.reduce((sum, part) => sum * 256 + part, 0) : null;
    },
    'bigint',
  ),
  inet_ntoa: ofTexts(1, 1, ([value]) =>
    [3, 2, 1, 0].map((place) => Math.floor(Number(value) / 256 ** place) % 256).join('.'),
  ),
  quote: {
    args: [1, 1],
    type: 'text',
    takesNull: true,
    run: ([value = null]) =>
      value === null ? 'NULL' : `'${textOf(value).replace(/['\\]/g, (mark) => `\\${mark}`)}'`,
  },
  insert: ofTexts(4, 4, ([text = '', from, count, part = '']) => {
    const begin = Number(from) - 1;
    if (begin < 0 || begin >= text.length) return text;
    return text.slice(0, begin) + part + text.slice(begin + Number(count));
  }),
  sleep: { args: [1, 1], type: 'integer', run: () => 0 },
  sec_to_time: ofTexts(
    1,
    1,
    ([value]) => {
      const seconds = Math.floor(Number(value));
      return `${two(Math.floor(seconds / 3600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
    },
    'time without time zone',
  ),
  time_to_sec: ofTexts(1, 1, ([text = '']) => secondsOf(text.split(' ').at(-1)!), 'bigint'),
  to_days: ofTexts(
    1,
    1,
    ([text = '']) => {
      const at = instantOf(text);
      return at === undefined ? null : Math.floor(at / 8.64e10) + 719_528;
    },
    'bigint',
  ),
  from_days: ofTexts(
    1,
    1,
    ([days]) => instantText((Number(days) - 719_528) * 8.64e10).slice(0, 10),
    'date',
  ),
  any_value: { args: [1, 1], type: 'first', run: ([value = null]) => value },
  found_rows: {
    args: [0, 0],
    type: 'bigint',
    run: (_, work) => work.around.variables['@@found_rows'] ?? 0,
  },
};
