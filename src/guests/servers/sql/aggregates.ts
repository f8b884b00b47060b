/** Functions of many rows. Each takes one value after another, so that a window may ask in between. */
import { power, squareRoot, wordTable } from '../../../lib/base/index.ts';
import { isNumber, kindOf } from './kinds.ts';
import { textOf } from './text-of.ts';
import { comparerOf, compareNumbers, numberOf } from './comparison.ts';
import { calculate, mysqlScale, postgresScale } from './decimal.ts';
import { decimalRoot } from './decimal-functions.ts';
import { SqlError, said } from './errors.ts';
import { jsonOfValue, jsonbText, parseJson } from './json.ts';
import { listText } from './lists.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

const NAMES: Readonly<Record<string, 'both' | 'postgres' | 'mysql'>> = wordTable({
  count: 'both',
  sum: 'both',
  min: 'both',
  max: 'both',
  avg: 'both',
  string_agg: 'postgres',
  array_agg: 'postgres',
  bool_and: 'postgres',
  bool_or: 'postgres',
  every: 'postgres',
  json_agg: 'postgres',
  jsonb_agg: 'postgres',
  json_object_agg: 'postgres',
  jsonb_object_agg: 'postgres',
  corr: 'postgres',
  percentile_cont: 'postgres',
  percentile_disc: 'postgres',
  mode: 'postgres',
  group_concat: 'mysql',
  any_value: 'mysql',
  std: 'mysql',
  json_arrayagg: 'mysql',
  json_objectagg: 'mysql',
  bit_and: 'both',
  bit_or: 'both',
  bit_xor: 'both',
  stddev: 'both',
  stddev_samp: 'both',
  stddev_pop: 'both',
  variance: 'both',
  var_samp: 'both',
  var_pop: 'both',
});

export function isAggregate(name: string, { around }: Work): boolean {
  const of = Object.hasOwn(NAMES, name) ? NAMES[name] : undefined;
  if (around.dialect === 'sqlite') return /^(count|sum|avg|min|max|group_concat|total)$/.test(name);
  return of === 'both' || of === around.dialect;
}

export function aggregateType(name: string, type: string, { around }: Work): string {
  const isMysql = around.dialect === 'mysql';
  if (name === 'count') return 'bigint';
  if (around.dialect === 'sqlite' && /^(sum|avg|total)$/.test(name))
    return name === 'sum' && kindOf(type) === 'whole' ? 'bigint' : 'double precision';
  if (name === 'sum' || name === 'avg') {
    if (type === 'real' && name === 'sum') return 'real';
    if (kindOf(type) === 'float' || (isMysql && !isNumber(type))) return 'double precision';
    if (kindOf(type) === 'span') return 'interval';
    if (type === 'money') return 'money';
    return name === 'sum' && !isMysql && /^(smallint|integer)$/.test(type) ? 'bigint' : 'numeric';
  }
  if (/^(bool_|every)/.test(name)) return 'boolean';
  if (name === 'array_agg') return `${type === 'unknown' ? 'text' : type}[]`;
  if (name.startsWith('json')) return name.startsWith('jsonb') ? 'jsonb' : 'json';
  if (/^(std|var)/.test(name))
    return kindOf(type) === 'float' || isMysql ? 'double precision' : 'numeric';
  if (name === 'corr' || (name === 'percentile_cont' && kindOf(type) !== 'span'))
    return 'double precision';
  return name === 'string_agg' || name === 'group_concat' ? 'text' : type;
}

export const keepsNulls = (name: string) => /^(array_agg|json)/.test(name);

/** Refuses arguments that the function does not take. */
export function checkAggregate(
  name: string,
  types: readonly string[],
  work: Work,
  at: number,
): void {
  if (work.around.dialect !== 'postgres') return;
  const [first = ''] = types;
  const kind = kindOf(first);
  const isWrong =
    (/^(sum|avg)$/.test(name) && !isNumber(first) && kind !== 'span' && first !== 'money') ||
    (/^(std|var)/.test(name) && !isNumber(first)) ||
    (/^(bool_|every)/.test(name) && kind !== 'truth') ||
    (name === 'string_agg' && (types.length !== 2 || !/^(text|unknown)$/.test(kind))) ||
    (/^(min|max)$/.test(name) && /^(truth|json)$/.test(kind));
  if (isWrong) throw new SqlError('no-function', name, { at, type: types.join(', ') });
}

export interface Accumulator {
  /** `more`: the values of further arguments. */
  readonly add: (value: SqlValue, more: readonly SqlValue[]) => void;
  readonly result: () => SqlValue;
}

export function accumulator(name: string, type: string, types: readonly string[], work: Work) {
  const make = MAKERS[name] ?? (/^(std|var)/.test(name) ? spread : undefined);
  return make!({ name, type, types, work });
}

interface Given {
  readonly name: string;
  readonly type: string;
  readonly types: readonly string[];
  readonly work: Work;
}
type Maker = (given: Given) => Accumulator;

const fold =
  (start: SqlValue, next: (sum: SqlValue, value: SqlValue) => SqlValue): Maker =>
  () => {
    let sum: SqlValue = null;
    return {
      add: (value) => void (sum = next(sum ?? start ?? value, value)),
      result: () => sum,
    };
  };

const extreme =
  (sign: number): Maker =>
  ({ type, work }) => {
    const compare = comparerOf(type, type, work);
    let best: SqlValue = null;
    return {
      add(value) {
        if (best === null || compare(value, best) * sign > 0) best = value;
      },
      result: () => best,
    };
  };

const joined: Maker = ({ work }) => {
  let text = '';
  let count = 0;
  return {
    add(value, [between = ',']) {
      const own = typeof value === 'boolean' ? String(Number(value)) : textOf(value);
      const gap = count++ === 0 ? '' : textOf(between);
      work.write(own.length + gap.length);
      text += gap + own;
    },
    result: () => (count === 0 ? null : text),
  };
};

const listed =
  (write: (values: readonly SqlValue[], given: Given) => string): Maker =>
  (given) => {
    const values: SqlValue[] = [];
    return {
      add: (value) => void values.push(value),
      result: () => (values.length === 0 ? null : write(values, given)),
    };
  };

const fields: Maker = ({ name, types }) => {
  const all: (readonly [string, string])[] = [];
  return {
    add(key, [value = null]) {
      if (key === null) throw said('22004', 'field name must not be null');
      all.push([JSON.stringify(textOf(key)), jsonOfValue(value, types[1] ?? 'text')]);
    },
    result() {
      if (all.length === 0) return null;
      if (name === 'jsonb_object_agg')
        return jsonbText(parseJson(`{${all.map(([key, value]) => `${key}:${value}`).join()}}`));
      const colon = name === 'json_objectagg' ? ': ' : ' : ';
      const text = all.map(([key, value]) => key + colon + value).join(', ');
      return name === 'json_objectagg' ? `{${text}}` : `{ ${text} }`;
    },
  };
};

const total: Maker = ({ name, type, work }) => {
  const isMysql = work.around.dialect === 'mysql';
  const isSqlite = work.around.dialect === 'sqlite';
  const isFloat = kindOf(type) === 'float' || !isNumber(type) || isSqlite;
  let count: number = 0;
  let sum: string | number = 0;
  return {
    add(value) {
      count++;
      if (isFloat) sum = (sum as number) + numberOf(value);
      else if (
        typeof value === 'number' &&
        typeof sum === 'number' &&
        Number.isSafeInteger(sum + value)
      )
        sum += value;
      else sum = calculate('+', sum, value as string, postgresScale)!;
    },
    result() {
      if (count === 0) return name === 'total' ? 0 : null;
      if (isFloat) return name !== 'avg' ? sum : (sum as number) / count;
      if (name === 'avg') return calculate('/', sum, count, isMysql ? mysqlScale : postgresScale)!;
      return !isMysql && /^(smallint|integer)$/.test(type) ? sum : String(sum);
    },
  };
};

/** Variance and standard deviation: exact where the numbers are. */
const spread: Maker = ({ name, type, work }) => {
  const isMysql = work.around.dialect === 'mysql';
  const isSample = name.endsWith('_samp') || (!isMysql && !name.endsWith('_pop'));
  const isRoot = name.startsWith('std');
  const values: SqlValue[] = [];
  const floating = () => {
    const numbers = values.map(numberOf);
    const mean = numbers.reduce((sum, value) => sum + value, 0) / numbers.length;
    const squares = numbers.reduce((sum, value) => sum + power(value - mean, 2), 0);
    const variance = squares / (numbers.length - Number(isSample));
    return isRoot ? squareRoot(variance) : variance;
  };
  return {
    add: (value) => void values.push(value),
    result() {
      const count = values.length;
      if (count < (isSample ? 2 : 1)) return null;
      if (isMysql || kindOf(type) === 'float') return floating();
      const add = (a: string, b: string) => calculate('+', a, b, postgresScale)!;
      const times = (a: string, b: string) => calculate('*', a, b, postgresScale)!;
      let sum = '0';
      let squares = '0';
      for (const value of values) {
        const text = textOf(value);
        [sum, squares] = [add(sum, text), add(squares, times(text, text))];
      }
      const n = String(count);
      const above = calculate('-', times(n, squares), times(sum, sum), postgresScale)!;
      if (compareNumbers(above, 0) <= 0) return '0';
      const below = times(n, String(count - Number(isSample)));
      const scale = postgresScale(above, below);
      const variance = calculate('/', above, below, postgresScale)!;
      return isRoot ? decimalRoot(variance, scale) : variance;
    },
  };
};

const correlation: Maker = () => {
  const pairs: (readonly [number, number])[] = [];
  return {
    add: (y, [x = null]) => void (x !== null && pairs.push([numberOf(y), numberOf(x)])),
    result() {
      const mean = (at: 0 | 1) => pairs.reduce((sum, pair) => sum + pair[at], 0) / pairs.length;
      const a = mean(0);
      const b = mean(1);
      let xx = 0;
      let yy = 0;
      let xy = 0;
      for (const [y, x] of pairs) {
        yy += power(y - a, 2);
        xx += power(x - b, 2);
        xy += (y - a) * (x - b);
      }
      return xx === 0 || yy === 0 ? null : xy / squareRoot(xx * yy);
    },
  };
};

/** Those with WITHIN GROUP: the values come in their order, `more` is the share that is asked for. */
const ordered: Maker = ({ name, type }) => {
  const values: SqlValue[] = [];
  let share = 0;
  return {
    add(value, [given = 0]) {
      values.push(value);
      share = numberOf(given);
    },
    result() {
      const count = values.length;
      if (count === 0) return null;
      if (name === 'mode') return mostCommon(values);
      if (share < 0 || share > 1)
        throw said('22003', `percentile value ${share} is not between 0 and 1`);
      if (name === 'percentile_disc') return values[Math.max(0, Math.ceil(share * count) - 1)]!;
      if (!isNumber(type)) return values[Math.round(share * (count - 1))]!;
      const place = share * (count - 1);
      const [low, high] = [Math.floor(place), Math.ceil(place)].map((at) => numberOf(values[at]!));
      return low! + (high! - low!) * (place - Math.floor(place));
    },
  };
};

function mostCommon(values: readonly SqlValue[]): SqlValue {
  const counts = new Map<SqlValue, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  const most = [...counts.values()].reduce((a, b) => Math.max(a, b), 0);
  return [...counts].find(([, count]) => count === most)![0];
}

const bits = (sign: (a: bigint, b: bigint) => bigint) =>
  fold(null, (a, b) => (a === b ? a : Number(sign(BigInt(numberOf(a)), BigInt(numberOf(b))))));

const json = listed(
  (values, { type }) => `[${values.map((value) => jsonOfValue(value, type)).join(', ')}]`,
);

const MAKERS: Readonly<Record<string, Maker | undefined>> = wordTable({
  count: () => {
    let count = 0;
    return { add: () => void count++, result: () => count };
  },
  sum: total,
  avg: total,
  total,
  min: extreme(-1),
  max: extreme(1),
  any_value: fold(null, (first) => first),
  bool_and: fold(true, (a, b) => a === true && b === true),
  every: fold(true, (a, b) => a === true && b === true),
  bool_or: fold(false, (a, b) => a === true || b === true),
  bit_and: bits((a, b) => a & b),
  bit_or: bits((a, b) => a | b),
  bit_xor: fold(0, (a, b) => Number(BigInt(numberOf(a)) ^ BigInt(numberOf(b)))),
  string_agg: joined,
  group_concat: joined,
  array_agg: listed((values, { type }) => listText(values, type.endsWith('[]'))),
  json_agg: json,
  jsonb_agg: json,
  json_arrayagg: json,
  json_object_agg: fields,
  jsonb_object_agg: fields,
  json_objectagg: fields,
  corr: correlation,
  percentile_cont: ordered,
  percentile_disc: ordered,
  mode: ordered,
});
