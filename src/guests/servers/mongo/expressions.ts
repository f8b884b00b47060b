/** Expressions of aggregations: `{ $multiply: ['$price', '$count'] }`. */
import {
  encodeUtf8,
  logarithm,
  parseDate,
  power,
  powerOfTen,
  squareRoot,
  wordTable,
} from '../../../lib/base/index.ts';
import {
  MongoError,
  badValue,
  compare,
  dateOf,
  isPlainDoc,
  isSame,
  isSpecial,
  notSimulated,
  own,
  patternOf,
  stepsOf,
  typeName,
  withField,
  wordOf,
  type Doc,
  type Value,
} from './values.ts';

type Given = Value | undefined;
type Run = (args: readonly Given[]) => Given;

const isOn = (value: Given) =>
  value !== undefined && value !== null && value !== false && value !== 0;
const isNone = (value: Given) => value === undefined || value === null;

/** Rounds at a decimal place. Negative powers of ten are inexact, so it scales by positive ones only. */
function atPlace(value: number, places: number, round: (value: number) => number): number {
  const scale = powerOfTen(Math.abs(Math.trunc(places)));
  return places < 0 ? round(value / scale) * scale : round(value * scale) / scale;
}

/** The value at a path; of documents in a list, a list of theirs. */
function at(value: Given, steps: readonly string[], from = 0): Given {
  if (from === steps.length) return value;
  if (Array.isArray(value))
    return (value as readonly Value[]).flatMap((item) => at(item, steps, from) ?? []);
  return at(own(value, steps[from]!), steps, from + 1);
}

const numbers =
  (name: string, run: (...values: number[]) => number): Run =>
  (args) => {
    if (args.some(isNone)) return null;
    const odd = args.find((arg) => typeof arg !== 'number');
    if (odd !== undefined)
      throw new MongoError(
        14,
        'TypeMismatch',
        `${name} only supports numeric types, not ${typeName(odd)}`,
      );
    return run(...(args as readonly number[]));
  };

const texts =
  (run: (...values: string[]) => Value): Run =>
  (args) =>
    args.some(isNone) ? null : run(...args.map(textOf));

export const textOf = (value: Given): string => {
  const date = dateOf(value);
  if (date !== undefined) return new Date(date).toISOString();
  if (isSpecial(value)) return wordOf(value['$oid'] ?? value['$regex']);
  return typeof value === 'object' ? '' : String(value);
};

const ofDate =
  (read: (date: Date) => number): Run =>
  ([value]) => {
    const date = dateOf(value);
    return date === undefined ? null : read(new Date(date));
  };
const two = (value: number) => String(value).padStart(2, '0');

function dateText(ms: number, format: string): string {
  const date = new Date(ms);
  const parts: Readonly<Record<string, () => string>> = {
    Y: () => String(date.getUTCFullYear()).padStart(4, '0'),
    m: () => two(date.getUTCMonth() + 1),
    d: () => two(date.getUTCDate()),
    H: () => two(date.getUTCHours()),
    M: () => two(date.getUTCMinutes()),
    S: () => two(date.getUTCSeconds()),
    L: () => String(date.getUTCMilliseconds()).padStart(3, '0'),
    '%': () => '%',
  };
  return format.replace(/%([YmdHMSL%])/g, (_, letter: string) => parts[letter]!());
}

const total = (values: readonly Given[]) =>
  values.reduce<number>((sum, one) => sum + (typeof one === 'number' ? one : 0), 0);
/** One list, or the arguments themselves. */
const spread = (args: readonly Given[]): readonly Given[] =>
  args.length === 1 && Array.isArray(args[0]) ? (args[0] as readonly Value[]) : args;
const mean = (args: readonly Given[]) => {
  const all = spread(args).filter((one) => typeof one === 'number');
  return all.length === 0 ? null : total(all) / all.length;
};
const most = (sign: number) => (args: readonly Given[]) =>
  spread(args)
    .filter((one) => !isNone(one))
    .reduce<Given>(
      (best, one) => (isNone(best) || compare(one, best) * sign > 0 ? one : best),
      null,
    );

const listOf = (name: string, value: Given): readonly Value[] => {
  if (!Array.isArray(value))
    throw new MongoError(
      17_124,
      'Location17124',
      `The argument to ${name} must be an array, but was of type: ${typeName(value)}`,
    );
  return value as readonly Value[];
};

const RUNS: Readonly<Record<string, Run>> = wordTable({
  $add: (args) => {
    const date = args.map(dateOf).find((one) => one !== undefined);
    if (date === undefined)
      return numbers('$add', (...all) => all.reduce((a, b) => a + b, 0))(args);
    return { $date: date + total(args) };
  },
  $subtract: (args) => {
    const [a, b] = args.map(dateOf);
    if (a === undefined) return numbers('$subtract', (x, y) => x! - y!)(args);
    return b === undefined ? { $date: a - Number(args[1]) } : a - b;
  },
  $multiply: numbers('$multiply', (...all) => all.reduce((a, b) => a * b, 1)),
  $divide: (args) => {
    if (args[1] === 0) throw badValue("can't $divide by zero");
    return numbers('$divide', (a, b) => a! / b!)(args);
  },
  $mod: numbers('$mod', (a, b) => a! % b!),
  $abs: numbers('$abs', (a) => Math.abs(a!)),
  $ceil: numbers('$ceil', (a) => Math.ceil(a!)),
  $floor: numbers('$floor', (a) => Math.floor(a!)),
  $sqrt: numbers('$sqrt', (a) => squareRoot(a!)),
  $ln: numbers('$ln', (a) => logarithm(a!)),
  $pow: numbers('$pow', (a, b) => power(a!, b!)),
  $trunc: numbers('$trunc', (a, places = 0) => atPlace(a!, places, Math.trunc)),
  // Halves go to the even neighbor.
  $round: numbers('$round', (a, places = 0) =>
    atPlace(a!, places, (value) => {
      const near = Math.round(value);
      return Math.abs(value % 1) === 0.5 && near % 2 !== 0 ? near - 1 : near;
    }),
  ),
  $concat: texts((...all) => all.join('')),
  $toUpper: ([text]) => (isNone(text) ? '' : textOf(text).toUpperCase()),
  $toLower: ([text]) => (isNone(text) ? '' : textOf(text).toLowerCase()),
  $strLenCP: texts((text) => [...text].length),
  $strLenBytes: texts((text) => encodeUtf8(text).length),
  $split: texts((text, by) => text.split(by)),
  $trim: texts((text) => text.trim()),
  $substr: ([text, from, count]) =>
    textOf(text ?? '').slice(
      Number(from),
      Number(count) < 0 ? undefined : Number(from) + Number(count),
    ),
  $indexOfCP: texts((text, part) => text.indexOf(part)),
  $eq: ([a, b]) => isSame(a, b),
  $ne: ([a, b]) => !isSame(a, b),
  $gt: ([a, b]) => compare(a, b) > 0,
  $gte: ([a, b]) => compare(a, b) >= 0,
  $lt: ([a, b]) => compare(a, b) < 0,
  $lte: ([a, b]) => compare(a, b) <= 0,
  $cmp: ([a, b]) => Math.sign(compare(a, b)),
  $and: (args) => args.every(isOn),
  $or: (args) => args.some(isOn),
  $not: ([value]) => !isOn(value),
  $ifNull: (args) => args.find((arg) => !isNone(arg)) ?? args.at(-1) ?? null,
  $size: ([list]) => listOf('$size', list).length,
  $in: ([value, list]) => listOf('$in', list).some((one) => isSame(one, value)),
  $arrayElemAt: ([list, place]) => listOf('$arrayElemAt', list).at(Number(place)),
  $first: ([list]) => listOf('$first', list)[0],
  $last: ([list]) => listOf('$last', list).at(-1),
  $slice: ([list, a, b]) => {
    const items = listOf('$slice', list);
    if (b !== undefined) return items.slice(Number(a)).slice(0, Number(b));
    return Number(a) < 0 ? items.slice(Number(a)) : items.slice(0, Number(a));
  },
  $concatArrays: (args) => args.flatMap((list) => listOf('$concatArrays', list)),
  $reverseArray: ([list]) => listOf('$reverseArray', list).toReversed(),
  $isArray: ([value]) => Array.isArray(value),
  $range: ([from, to, by = 1]) => {
    const count = Math.ceil((Number(to) - Number(from)) / Number(by));
    return Array.from(
      { length: Math.min(100_000, Math.max(0, count)) },
      (_, i) => Number(from) + i * Number(by),
    );
  },
  $sum: (args) => total(spread(args)),
  $avg: mean,
  $max: most(1),
  $min: most(-1),
  $setUnion: (args) => unique(args.flatMap((list) => listOf('$setUnion', list))),
  $setIntersection: ([a, b]) =>
    unique(
      listOf('$setIntersection', a).filter((one) => listOf('', b).some((own) => isSame(own, one))),
    ),
  $type: ([value]) => typeName(value),
  $toString: ([value]) => (isNone(value) ? null : textOf(value)),
  $toInt: ([value]) => (isNone(value) ? null : Math.trunc(Number(value))),
  $toDouble: ([value]) => (isNone(value) ? null : Number(value)),
  $toBool: ([value]) => (isNone(value) ? null : isOn(value)),
  $toDate: ([value]) =>
    isNone(value) ? null : { $date: dateOf(value) ?? parseDate(textOf(value)) },
  $toObjectId: texts((text) => ({ $oid: text })),
  $year: ofDate((date) => date.getUTCFullYear()),
  $month: ofDate((date) => date.getUTCMonth() + 1),
  $dayOfMonth: ofDate((date) => date.getUTCDate()),
  $dayOfWeek: ofDate((date) => date.getUTCDay() + 1),
  $hour: ofDate((date) => date.getUTCHours()),
  $minute: ofDate((date) => date.getUTCMinutes()),
  $second: ofDate((date) => date.getUTCSeconds()),
  $mergeObjects: (args) =>
    spread(args).reduce<Doc>((all, one) => (isPlainDoc(one) ? { ...all, ...one } : all), {}),
  $objectToArray: ([doc]) => Object.entries((doc ?? {}) as Doc).map(([k, v]): Doc => ({ k, v })),
});

export const unique = (values: readonly Value[]): Value[] =>
  values.filter((one, i) => values.findIndex((other) => isSame(other, one)) === i);

export function evaluate(expression: Value, doc: Value, names: Doc = {}, depth = 0): Given {
  if (depth > 100) throw badValue('expression is too deep');
  const run = (value: Value, more: Doc = names) => evaluate(value, doc, more, depth + 1);
  if (typeof expression === 'string' && expression.startsWith('$$')) {
    const [name = '', ...steps] = stepsOf(expression.slice(2));
    if (name === 'ROOT' || name === 'CURRENT') return at(doc, steps);
    if (name === 'NOW') return own(names, 'NOW') ?? { $date: 0 };
    if (name === 'REMOVE') return undefined;
    if (!Object.hasOwn(names, name)) throw badValue(`Use of undefined variable: ${name}`);
    return at(names[name], steps);
  }
  if (typeof expression === 'string' && expression.startsWith('$'))
    return at(doc, stepsOf(expression.slice(1)));
  if (Array.isArray(expression))
    return (expression as readonly Value[]).map((item) => run(item) ?? null);
  if (!isPlainDoc(expression)) return expression;
  const [name = '', given = null] = Object.entries(expression)[0] ?? [];
  if (!name.startsWith('$')) {
    let made: Doc = {};
    for (const [field, value] of Object.entries(expression)) {
      const own = run(value);
      if (own !== undefined) made = withField(made, field, own);
    }
    return made;
  }
  const special = form(name, given, run, names);
  if (special) return special.value;
  if (!Object.hasOwn(RUNS, name))
    throw new MongoError(168, 'InvalidPipelineOperator', `Unrecognized expression '${name}'`);
  const args = Array.isArray(given)
    ? (given as readonly Value[]).map((one) => run(one))
    : [run(given)];
  return RUNS[name]!(args);
}

/** Expressions whose parts have names. */
function form(
  name: string,
  given: Value,
  run: (value: Value, names?: Doc) => Given,
  names: Doc,
): { readonly value: Given } | undefined {
  const part = (field: string) => own(given, field);
  const items = () => listOf(name, run(part('input') ?? null));
  const as = typeof part('as') === 'string' ? (part('as') as string) : 'this';
  switch (name) {
    case '$literal':
      return { value: given };
    case '$cond': {
      const [is, yes, no] = Array.isArray(given)
        ? (given as readonly Value[])
        : [part('if'), part('then'), part('else')];
      return { value: run((isOn(run(is ?? null)) ? yes : no) ?? null) };
    }
    case '$switch': {
      const branches = (part('branches') ?? []) as readonly Doc[];
      const found = branches.find((one) => isOn(run(one['case'] ?? null)));
      return { value: run((found ? found['then'] : part('default')) ?? null) };
    }
    case '$map':
      return {
        value: items().map((item) => run(part('in') ?? null, { ...names, [as]: item }) ?? null),
      };
    case '$filter':
      return {
        value: items().filter((item) => isOn(run(part('cond') ?? null, { ...names, [as]: item }))),
      };
    case '$reduce':
      return {
        value: items().reduce<Given>(
          (value, item) => run(part('in') ?? null, { ...names, value: value ?? null, this: item }),
          run(part('initialValue') ?? null),
        ),
      };
    case '$let': {
      const vars = Object.entries((part('vars') ?? {}) as Doc).map(([key, value]) => [
        key,
        run(value) ?? null,
      ]);
      return { value: run(part('in') ?? null, { ...names, ...(Object.fromEntries(vars) as Doc) }) };
    }
    case '$dateToString': {
      const date = dateOf(run(part('date') ?? null));
      const format = wordOf(part('format') ?? '%Y-%m-%dT%H:%M:%S.%LZ');
      return { value: date === undefined ? null : dateText(date, format) };
    }
    case '$regexMatch': {
      const pattern = run(part('regex') ?? null);
      const source = isSpecial(pattern) ? pattern['$regex'] : pattern;
      const options = isSpecial(pattern) ? pattern['$options'] : part('options');
      return {
        value: patternOf(textOf(source), textOf(options ?? '')).test(
          textOf(run(part('input') ?? null)),
        ),
      };
    }
    case '$function':
    case '$accumulator':
      throw notSimulated(name);
    default:
      return undefined;
  }
}
