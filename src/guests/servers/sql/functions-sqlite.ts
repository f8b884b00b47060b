/** SQLite's functions of one row (lang_corefunc.html, lang_datefunc.html). */
import {
  encodeUtf8,
  exponential,
  logarithm,
  power,
  squareRoot,
  wordTable,
} from '../../../lib/base/index.ts';
import { cutTo, instantOf, instantText, later, spanOf } from './dates.ts';
import { rounded } from './decimal.ts';
import { notSimulated } from './errors.ts';
import type { Functions, SqlFunction } from './function-kinds.ts';
import { jsonAt } from './mysql-json.ts';
import { isBlob, sqliteComparer, sqliteNumber, sqliteText, sqliteTypeOf } from './sqlite-values.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

const DAY_US = 86_400_000_000;
const EPOCH_DAY = 2_440_587.5;
const letters = (value: SqlValue, type?: string) => [...sqliteText(value, type)];

/** Of texts, by what each argument is written as. */
const texts = (
  least: number,
  most: number,
  run: (given: readonly string[], work: Work) => SqlValue,
  type = 'text',
): SqlFunction => ({
  args: [least, most],
  type,
  run(args, work, types) {
    const result = run(
      args.map((value, i) => sqliteText(value, types[i])),
      work,
    );
    if (typeof result === 'string') work.write(result.length);
    return result;
  },
});
const numbers = (run: (x: number, y: number) => number, count = 1): SqlFunction => ({
  args: [count, count],
  type: 'double precision',
  run([x = 0, y = 0]) {
    const result = run(sqliteNumber(x), sqliteNumber(y));
    return Number.isNaN(result) ? null : result;
  },
});

function trimmed(text: string, marks: string, side: 'start' | 'end' | 'both'): string {
  const own = [...text];
  let from = 0;
  let to = own.length;
  if (side !== 'end') while (from < to && marks.includes(own[from]!)) from++;
  if (side !== 'start') while (to > from && marks.includes(own[to - 1]!)) to--;
  return own.slice(from, to).join('');
}
const trim = (side: 'start' | 'end' | 'both') =>
  texts(1, 2, ([text = '', marks = ' ']) => trimmed(text, marks, side));

/** Counted from 1, from the end below 0; a count below 0 takes what stands before. */
const substr: SqlFunction = {
  args: [2, 3],
  type: 'text',
  run([value = null, from = null, count], _, types) {
    const all = letters(value, types[0]);
    let begin = Math.trunc(sqliteNumber(from));
    let length = count === undefined ? Infinity : Math.trunc(sqliteNumber(count));
    if (begin < 0) {
      begin += all.length;
      if (begin < 0) [length, begin] = [length < 0 ? 0 : length + begin, 0];
    } else if (begin > 0) begin--;
    else if (length > 0) length--;
    if (length < 0) [begin, length] = [Math.max(0, begin + length), Math.min(begin, -length)];
    return all.slice(begin, begin + Math.max(0, length)).join('');
  },
};

const extreme = (sign: number): SqlFunction => ({
  args: [2, 100],
  type: 'first',
  run(args) {
    const compare = sqliteComparer('unknown', 'unknown');
    return args.reduce((best, value) => (compare(value, best) * sign > 0 ? value : best));
  },
});

/** What a time value and its modifiers come to; undefined for what is none. */
function momentOf(args: readonly SqlValue[], work: Work): number | undefined {
  const [value = 'now', ...modifiers] = args;
  const isNumber = typeof value === 'number' || /^\s*-?\d+(\.\d+)?\s*$/.test(sqliteText(value));
  const isEpoch = modifiers[0] === 'unixepoch';
  const text = sqliteText(value);
  let at = isNumber
    ? Math.round(isEpoch ? sqliteNumber(value) * 1e6 : (sqliteNumber(value) - EPOCH_DAY) * DAY_US)
    : text.toLowerCase() === 'now'
      ? instantOf(work.around.now)
      : /^\d\d:\d\d/.test(text)
        ? instantOf(`2000-01-01 ${text}`)
        : /^\d{4}-\d\d-\d\d/.test(text)
          ? instantOf(text)
          : undefined;
  for (const modifier of isEpoch ? modifiers.slice(1) : modifiers) {
    if (at === undefined) return undefined;
    at = modified(at, sqliteText(modifier).trim().toLowerCase());
  }
  return at;
}

function modified(at: number, modifier: string): number | undefined {
  // Machines stand in UTC.
  if (/^(localtime|utc|auto|subsec|subsecond)$/.test(modifier)) return at;
  const start = /^start of (year|month|day)$/.exec(modifier)?.[1];
  if (start !== undefined) return cutTo(start, at);
  const weekday = /^weekday ([0-6])$/.exec(modifier)?.[1];
  if (weekday !== undefined) {
    const own = (((Math.floor(at / DAY_US) + 4) % 7) + 7) % 7;
    return at + ((Number(weekday) - own + 7) % 7) * DAY_US;
  }
  const step = /^([-+]?)(\d+(?:\.\d+)?) (second|minute|hour|day|month|year)s?$/.exec(modifier);
  if (!step) return undefined;
  const sign = step[1] === '-' ? -1 : 1;
  const months = { month: 1, year: 12 }[step[3]!];
  if (months !== undefined) {
    // The 31st of a shorter month is a day of the next one.
    const begin = cutTo('month', at)!;
    const span = { months: Number(step[2]) * months, days: 0, us: 0 };
    return later(begin, span, sign) + (at - begin);
  }
  const span = spanOf(`${step[2]} ${step[3]}`);
  return span && later(at, span, sign);
}

const moment = (write: (at: number) => SqlValue, type = 'text'): SqlFunction => ({
  args: [0, 20],
  type,
  run(args, work) {
    const at = momentOf(args, work);
    return at === undefined ? null : write(at);
  },
});
const isoOf = (at: number) => instantText(at).slice(0, 19);

const FIELDS: Readonly<Record<string, (at: number) => string>> = wordTable({
  d: (at) => isoOf(at).slice(8, 10),
  f: (at) => (isoOf(at).slice(17) + (((at / 1e6) % 1) + 1).toFixed(3).slice(1)).padStart(6, '0'),
  H: (at) => isoOf(at).slice(11, 13),
  j: (at) => String(Math.floor((at - cutTo('year', at)!) / DAY_US) + 1).padStart(3, '0'),
  J: (at) => String(at / DAY_US + EPOCH_DAY),
  m: (at) => isoOf(at).slice(5, 7),
  M: (at) => isoOf(at).slice(14, 16),
  s: (at) => String(Math.floor(at / 1e6)),
  S: (at) => isoOf(at).slice(17, 19),
  w: (at) => String((((Math.floor(at / DAY_US) + 4) % 7) + 7) % 7),
  Y: (at) => isoOf(at).slice(0, 4),
  '%': () => '%',
});
const strftime: SqlFunction = {
  args: [1, 20],
  type: 'text',
  run([format = null, ...args], work) {
    const at = momentOf(args, work);
    const parts = sqliteText(format).match(/%[\s\S]?|[^%]+/g) ?? [];
    const isKnown = parts.every((part) => part[0] !== '%' || FIELDS[part.slice(1)]);
    if (at === undefined || !isKnown) return null;
    return parts.map((part) => (part[0] === '%' ? FIELDS[part.slice(1)]!(at) : part)).join('');
  },
};

function quoted(value: SqlValue, type: string): string {
  if (value === null) return 'NULL';
  if (isBlob(value)) return `X'${hexOf(value)}'`;
  const text = sqliteText(value, type);
  return typeof value === 'string' ? `'${text.replaceAll("'", "''")}'` : text;
}
const hexOf = (value: SqlValue) =>
  (isBlob(value)
    ? Array.from(value.slice(1), (letter) => letter.charCodeAt(0))
    : [...encodeUtf8(sqliteText(value))]
  )
    .map((byte) => byte.toString(16).padStart(2, '0').toUpperCase())
    .join('');

const coalesce: SqlFunction = {
  args: [2, 100],
  type: 'first',
  takesNull: true,
  run: (args) => args.find((value) => value !== null) ?? null,
};
const word = (read: (work: Work) => string): SqlFunction => ({
  args: [0, 0],
  type: 'text',
  run: (_, work) => read(work),
});

const count = (name: string): SqlFunction => ({
  args: [0, 0],
  type: 'bigint',
  run: (_, { around }) => around.variables[name] ?? 0,
});

/** `printf('%5.2f', x)`, as far as programs use it. */
const format: SqlFunction = {
  args: [1, 100],
  type: 'text',
  takesNull: true,
  run([pattern = null, ...args], work) {
    if (pattern === null) return null;
    let at = 0;
    const made = sqliteText(pattern).replace(FORMAT, (_, flags: string, width, places, letter) => {
      if (letter === '%') return '%';
      const value = args[at++] ?? null;
      const text = formatted(value, letter as string, places as string | undefined, flags);
      const size = Number(width ?? 0);
      work.write(size);
      if (flags.includes('-')) return text.padEnd(size);
      if (!flags.includes('0') || letter === 's') return text.padStart(size);
      const sign = /^[-+]/.exec(text)?.[0] ?? '';
      return sign + text.slice(sign.length).padStart(size - sign.length, '0');
    });
    if (/%[^%\s]/.test(made.replace(/%%/g, '')) && /%[^-+0, .\ddisfxX%]/.test(sqliteText(pattern)))
      throw notSimulated('this printf format');
    return made;
  },
};
const FORMAT = /%([-+0 ,]*)(\d+)?(?:\.(\d+))?([disfxX%])/g;

function formatted(value: SqlValue, letter: string, places: string | undefined, flags: string) {
  if (letter === 's') return sqliteText(value).slice(0, Number(places ?? Infinity));
  const number = sqliteNumber(value);
  if (/x/i.test(letter)) {
    const hex = Math.trunc(number).toString(16);
    return letter === 'X' ? hex.toUpperCase() : hex;
  }
  const text =
    letter === 'f'
      ? number.toFixed(Math.min(100, Number(places ?? 6)))
      : String(Math.trunc(number) + 0);
  const marked = flags.includes(',') ? text.replace(/\B(?<!\.\d*)(?=(\d{3})+(?!\d))/g, ',') : text;
  return flags.includes('+') && number >= 0 ? `+${marked}` : marked;
}

export const SQLITE_FUNCTIONS: Functions = {
  length: {
    args: [1, 1],
    type: 'bigint',
    run: ([value = null], _, types) => letters(value, types[0]).length,
  },
  upper: texts(1, 1, ([text = '']) => text.replace(/[a-z]+/g, (part) => part.toUpperCase())),
  lower: texts(1, 1, ([text = '']) => text.replace(/[A-Z]+/g, (part) => part.toLowerCase())),
  substr,
  substring: substr,
  trim: trim('both'),
  ltrim: trim('start'),
  rtrim: trim('end'),
  replace: texts(3, 3, ([text = '', from = '', to = ''], work) => {
    if (from === '') return text;
    const parts = text.split(from);
    work.write(text.length + parts.length * to.length);
    return parts.join(to);
  }),
  instr: texts(
    2,
    2,
    ([text = '', sought = '']) => {
      const at = text.indexOf(sought);
      return at < 0 ? 0 : Array.from(text.slice(0, at)).length + 1;
    },
    'bigint',
  ),
  char: {
    args: [0, 100],
    type: 'text',
    run: (args) => args.map((code) => String.fromCodePoint(sqliteNumber(code))).join(''),
  },
  unicode: texts(1, 1, ([text = '']) => text.codePointAt(0) ?? null, 'bigint'),
  hex: {
    args: [1, 1],
    type: 'text',
    takesNull: true,
    run: ([value = null]) => hexOf(value),
  },
  quote: {
    args: [1, 1],
    type: 'text',
    takesNull: true,
    run: ([value = null], _, [type = 'unknown']) => quoted(value, type),
  },
  typeof: {
    args: [1, 1],
    type: 'text',
    takesNull: true,
    run: ([value = null], _, [type = 'unknown']) => sqliteTypeOf(value, type),
  },
  abs: { args: [1, 1], type: 'first', run: ([x = 0]) => Math.abs(sqliteNumber(x)) },
  round: {
    args: [1, 2],
    type: 'double precision',
    run([value = 0, places = 0]) {
      const x = sqliteNumber(value);
      const scale = Math.max(0, Math.min(30, sqliteNumber(places)));
      if (!Number.isFinite(x) || Math.abs(x) >= 2 ** 52) return x;
      // SQLite's own printf goes up a little first, so that 1.005 becomes 1.01.
      const near = scale < 15 ? x * (1 + 3e-16) : x;
      return Number(rounded(near.toFixed(Math.min(100, scale + 20)), scale));
    },
  },
  coalesce,
  ifnull: { ...coalesce, args: [2, 2] },
  least: extreme(-1),
  greatest: extreme(1),
  nullif: {
    args: [2, 2],
    type: 'first',
    takesNull: true,
    run: ([a = null, b = null], _, [left = '', right = '']) =>
      a !== null && b !== null && sqliteComparer(left, right)(a, b) === 0 ? null : a,
  },
  iif: {
    args: [3, 3],
    type: 'second',
    takesNull: true,
    run: ([test = null, a = null, b = null]) => (sqliteNumber(test) === 0 ? b : a),
  },
  random: {
    args: [0, 0],
    type: 'bigint',
    run: (_, work) => Math.floor((work.random() * 2 - 1) * 2 ** 53),
  },
  date: moment((at) => isoOf(at).slice(0, 10)),
  time: moment((at) => isoOf(at).slice(11)),
  datetime: moment(isoOf),
  julianday: moment((at) => at / DAY_US + EPOCH_DAY, 'double precision'),
  unixepoch: moment((at) => Math.floor(at / 1e6), 'bigint'),
  strftime,
  current_timestamp: word(({ around }) => around.now.slice(0, 19)),
  current_date: word(({ around }) => around.now.slice(0, 10)),
  current_time: word(({ around }) => around.now.slice(11, 19)),
  last_insert_rowid: count('rowid'),
  changes: count('changes'),
  total_changes: count('total'),
  printf: format,
  format,
  sqlite_version: word(({ around }) => around.version),
  json_extract: texts(2, 2, ([json = '', path = '']) => {
    const found = jsonAt(json, path);
    if (found === null || found === 'null') return null;
    if (/^-?\d/.test(found)) return Number(found);
    if (/^(true|false)$/.test(found)) return Number(found === 'true');
    return found.startsWith('"') ? (JSON.parse(found) as string) : found;
  }),
  /** Only the order of texts is asked for: `sqliteComparer` knows it by the type. */
  collate: { args: [2, 2], type: 'first', run: ([value = null]) => value },
  sqrt: numbers(squareRoot),
  exp: numbers(exponential),
  ln: numbers(logarithm),
  pow: numbers(power, 2),
  power: numbers(power, 2),
  pi: numbers(() => Math.PI, 0),
  floor: numbers(Math.floor),
  ceil: numbers(Math.ceil),
  ceiling: numbers(Math.ceil),
};
