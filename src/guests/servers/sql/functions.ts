/** Functions of one row: what both databases have, and where to find the rest. */
import { exponential, logarithm, power, squareRoot } from '../../../lib/base/index.ts';
import { textOf } from './text-of.ts';
import { compareNumbers, comparerOf, numberOf } from './comparison.ts';
import { rounded, truncated } from './decimal.ts';
import { SqlError, said } from './errors.ts';
import { ofNumbers, ofTexts, type Functions, type SqlFunction } from './function-kinds.ts';
import { DATE_FUNCTIONS } from './functions-dates.ts';
import { MYSQL_FUNCTIONS } from './functions-mysql.ts';
import { MORE_MYSQL_FUNCTIONS } from './functions-mysql-more.ts';
import { LIST_FUNCTIONS } from './functions-lists.ts';
import { NUMBER_FUNCTIONS } from './functions-numbers.ts';
import { SYSTEM_FUNCTIONS } from './functions-system.ts';
import { TEXT_FUNCTIONS } from './functions-text.ts';
import { JSON_FUNCTIONS } from './json-functions.ts';
import type { Dialect } from './lexeme.ts';
import { SQLITE_FUNCTIONS } from './functions-sqlite.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

const letters = (text: string) => [...text];

/** Between places counted from 1, which may lie before the text. */
function part(text: string, from: number, count = Infinity): string {
  const first = Math.max(1, from);
  return letters(text)
    .slice(first - 1, Math.max(first - 1, from - 1 + count))
    .join('');
}

/** A text of that many letters, made of `fill` again and again. */
function filler(count: number, fill: string, work: Work): string {
  work.write(count * 2);
  const marks = letters(fill);
  const text = fill.repeat(Math.ceil(count / marks.length));
  return marks.length === fill.length
    ? text.slice(0, count)
    : letters(text).slice(0, count).join('');
}

const padded = (isLeft: boolean) =>
  ofTexts(2, 3, ([text = '', count, fill = ' '], work) => {
    const own = letters(text);
    const wanted = Math.max(0, Math.trunc(Number(count)));
    if (own.length >= wanted) return own.slice(0, wanted).join('');
    if (fill === '') return text;
    const missing = filler(wanted - own.length, fill, work);
    return isLeft ? missing + text : text + missing;
  });

function extreme(sign: number): SqlFunction {
  return {
    args: [1, 100],
    type: 'first',
    takesNull: true,
    run(args, work, types) {
      const compare = comparerOf(types[0]!, types[0]!, work);
      const isMysql = work.around.dialect === 'mysql';
      if (isMysql && args.includes(null)) return null;
      const values = args.filter((value) => value !== null);
      return values.reduce<SqlValue>(
        (best, value) => (best === null || compare(value, best) * sign > 0 ? value : best),
        null,
      );
    },
  };
}

const trimmed = (text: string, marks: string, side: 'start' | 'end' | 'both') => {
  const own = letters(text);
  const isGone = (letter: string | undefined) => letter !== undefined && marks.includes(letter);
  let from = 0;
  let to = own.length;
  if (side !== 'end') while (from < to && isGone(own[from])) from++;
  if (side !== 'start') while (to > from && isGone(own[to - 1])) to--;
  return own.slice(from, to).join('');
};

function round(args: readonly SqlValue[], to: typeof rounded): SqlValue {
  const [value = null, places = 0] = args;
  const isPlain = typeof value === 'number' && Number.isInteger(value) && args.length === 1;
  if (isPlain) return value;
  if (typeof value === 'number' && !Number.isFinite(value)) return value;
  const scale = Math.max(-30, Math.min(100, Math.trunc(numberOf(places)) || 0));
  const text = to(typeof value === 'string' ? String(numberText(value)) : (value as number), scale);
  return typeof value === 'number' ? Number(text) : text;
}
const numberText = (text: string) =>
  /^[-+]?(\d+\.?\d*|\.\d+)$/.test(text) ? text : numberOf(text);

function rootOf(x: number): number {
  if (x < 0) throw said('2201F', 'cannot take square root of a negative number');
  return squareRoot(x);
}
function logOf(x: number): number {
  if (x <= 0)
    throw said('2201E', `cannot take logarithm of ${x === 0 ? 'zero' : 'a negative number'}`);
  return logarithm(x);
}

const own = (value: (work: Work) => SqlValue, type: string): SqlFunction => ({
  args: [0, 1],
  type,
  run: (_, work) => value(work),
});
const stamp = 'timestamp with time zone';
const now = own(({ around }) => around.now + (around.dialect === 'postgres' ? '+00' : ''), stamp);
const user = own(({ around }) => around.user, 'text');
const database = own(({ around }) => (around.database === '' ? null : around.database), 'text');
const length = ofTexts(1, 1, ([text = '']) => letters(text).length, 'integer');
const replace = ofTexts(3, 3, ([text = '', from = '', to = ''], work) => {
  if (from === '') return text;
  const parts = text.split(from);
  work.write(text.length + parts.length * to.length);
  return parts.join(to);
});
const substring: SqlFunction = {
  args: [2, 3],
  type: 'text',
  run([text = null, from = 1, count], work) {
    const isBackward = work.around.dialect === 'mysql' && Number(from) < 0;
    const start = isBackward ? letters(textOf(text)).length + Number(from) + 1 : Number(from);
    if (Number(count ?? 0) < 0) {
      if (work.around.dialect === 'mysql') return '';
      throw said('22011', 'negative substring length not allowed');
    }
    return part(textOf(text), start, count === undefined ? Infinity : Number(count));
  },
};
const position = (text: string, sought: string) =>
  sought === '' ? 1 : letters(text.slice(0, text.indexOf(sought) + 1)).length;

const COMMON: Functions = {
  now,
  current_timestamp: now,
  current_user: user,
  session_user: user,
  user,
  current_database: database,
  database,
  schema: database,
  current_catalog: database,
  version: own(({ around }) => around.version, 'text'),
  current_date: own(({ around }) => around.now.slice(0, 10), 'date'),
  current_time: own(({ around }) => around.now.slice(11), 'time with time zone'),
  localtimestamp: own(({ around }) => around.now, 'timestamp without time zone'),
  upper: ofTexts(1, 1, ([text = '']) => text.toUpperCase()),
  lower: ofTexts(1, 1, ([text = '']) => text.toLowerCase()),
  length,
  char_length: length,
  character_length: length,
  substring,
  substr: substring,
  replace,
  reverse: ofTexts(1, 1, ([text = '']) => letters(text).reverse().join('')),
  left: ofTexts(2, 2, ([text = '', count]) => letters(text).slice(0, Number(count)).join('')),
  right: ofTexts(2, 2, ([text = '', count]) => {
    const all = letters(text);
    const kept = Number(count) < 0 ? all.length + Number(count) : Number(count);
    return all.slice(Math.max(0, all.length - Math.max(0, kept))).join('');
  }),
  repeat: ofTexts(2, 2, ([text = '', count], work) => {
    const times = Math.max(0, Math.trunc(Number(count)));
    work.write(text.length * times);
    return text.repeat(text === '' ? 0 : times);
  }),
  lpad: padded(true),
  rpad: padded(false),
  trim: ofTexts(1, 2, ([text = '', marks = ' ']) => trimmed(text, marks, 'both')),
  ltrim: ofTexts(1, 2, ([text = '', marks = ' ']) => trimmed(text, marks, 'start')),
  rtrim: ofTexts(1, 2, ([text = '', marks = ' ']) => trimmed(text, marks, 'end')),
  position: ofTexts(2, 2, ([sought = '', text = '']) => position(text, sought), 'integer'),
  ascii: ofTexts(1, 1, ([text = '']) => text.codePointAt(0) ?? 0, 'integer'),
  concat: {
    args: [1, 100],
    type: 'text',
    takesNull: true,
    run(args, work) {
      if (work.around.dialect === 'mysql' && args.includes(null)) return null;
      const texts = args.map(textOf);
      work.write(texts.reduce((sum, text) => sum + text.length, 0));
      return texts.join('');
    },
  },
  concat_ws: {
    args: [1, 100],
    type: 'text',
    takesNull: true,
    run([between = null, ...args], work) {
      if (between === null) return null;
      const texts = args.filter((value) => value !== null).map(textOf);
      work.write(texts.reduce((sum, text) => sum + text.length + textOf(between).length, 0));
      return texts.join(textOf(between));
    },
  },
  coalesce: {
    args: [1, 100],
    type: 'first',
    takesNull: true,
    run: (args) => args.find((value) => value !== null) ?? null,
  },
  nullif: {
    args: [2, 2],
    type: 'first',
    takesNull: true,
    run: ([a = null, b = null], work, types) =>
      a !== null && b !== null && comparerOf(types[0]!, types[1]!, work)(a, b) === 0 ? null : a,
  },
  greatest: extreme(1),
  least: extreme(-1),
  abs: {
    args: [1, 1],
    type: 'first',
    run: ([value = 0]) =>
      typeof value === 'string' ? value.replace(/^-/, '') : Math.abs(numberOf(value)),
  },
  sign: {
    args: [1, 1],
    type: 'first',
    run: ([value = 0]) => compareNumbers(value, 0),
  },
  round: { args: [1, 2], type: 'first', run: (args) => round(args, rounded) },
  trunc: { args: [1, 2], type: 'first', run: (args) => round(args, truncated) },
  ceil: { args: [1, 1], type: 'first', run: ([value = 0]) => whole(value, Math.ceil) },
  ceiling: { args: [1, 1], type: 'first', run: ([value = 0]) => whole(value, Math.ceil) },
  floor: { args: [1, 1], type: 'first', run: ([value = 0]) => whole(value, Math.floor) },
  mod: {
    args: [2, 2],
    type: 'first',
    run([a = 0, b = 0], work) {
      if (numberOf(b) !== 0) return numberOf(a) % numberOf(b);
      if (work.around.dialect === 'mysql') return null;
      throw new SqlError('division-by-zero', '');
    },
  },
  power: ofNumbers(power, 2),
  pow: ofNumbers(power, 2),
  sqrt: ofNumbers(rootOf),
  exp: ofNumbers(exponential),
  ln: ofNumbers(logOf),
  pi: ofNumbers(() => Math.PI, 0),
};

const whole = (value: SqlValue, way: (x: number) => number): SqlValue => {
  const result = way(numberOf(value));
  return typeof value === 'string' ? String(result + 0) : result + 0;
};

const OWN: Readonly<Record<Dialect, readonly Functions[]>> = {
  postgres: [
    TEXT_FUNCTIONS,
    NUMBER_FUNCTIONS,
    DATE_FUNCTIONS,
    LIST_FUNCTIONS,
    JSON_FUNCTIONS,
    SYSTEM_FUNCTIONS,
    COMMON,
  ],
  mysql: [MYSQL_FUNCTIONS, MORE_MYSQL_FUNCTIONS, COMMON],
  sqlite: [SQLITE_FUNCTIONS],
};

export function functionNamed(name: string, dialect: Dialect): SqlFunction | undefined {
  return OWN[dialect].find((functions) => Object.hasOwn(functions, name))?.[name];
}

/** `first` in the place of a type. */
export const resultType = ({ type }: SqlFunction, types: readonly string[]) => {
  if (type.endsWith('list')) return listType(type, types);
  if (type === 'cut') return cutType(types[1]!);
  if (type === 'zoned') return `timestamp with${types[1] === ZONED ? 'out' : ''} time zone`;
  if (type !== 'first') return type;
  const known = types.find((own) => own !== 'unknown') ?? 'text';
  return types.some((own) => own.startsWith('numeric')) ? 'numeric' : known;
};

/** `list`: that of the first list; `second list` and `item list` where it is told by what stands there. */
function listType(type: string, types: readonly string[]): string {
  const own = type === 'second list' ? types[1]! : types[0]!;
  if (type !== 'item list') return own === 'unknown' ? 'text[]' : own;
  return `${own === 'unknown' ? 'text' : own}[]`;
}

const ZONED = 'timestamp with time zone';
const cutType = (type: string) => (type === 'date' || type === 'unknown' ? ZONED : type);
