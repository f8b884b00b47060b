/** Which documents a filter means. */
import { wordTable } from '../../../lib/base/index.ts';
import { evaluate } from './expressions.ts';
import {
  badValue,
  compare,
  isPlainDoc,
  isSame,
  isSpecial,
  notSimulated,
  own,
  patternOf,
  reached,
  stepsOf,
  typeName,
  wordOf,
  type Doc,
  type Value,
} from './values.ts';

const isList = (value: Value | undefined): value is readonly Value[] => Array.isArray(value);

export function matches(doc: Value, filter: Doc, depth = 0): boolean {
  if (depth > 100) throw badValue('exceeded depth limit');
  return Object.entries(filter).every(([name, wanted]) => {
    if (!name.startsWith('$')) return fits(reached(doc, stepsOf(name)), wanted, depth + 1);
    const list = () => {
      if (!isList(wanted) || wanted.length === 0)
        throw badValue(`${name} must be a nonempty array`);
      return wanted as readonly Doc[];
    };
    if (name === '$and') return list().every((one) => matches(doc, one, depth + 1));
    if (name === '$or') return list().some((one) => matches(doc, one, depth + 1));
    if (name === '$nor') return !list().some((one) => matches(doc, one, depth + 1));
    if (name === '$expr') return isTruthy(evaluate(wanted, doc as Doc));
    if (name === '$comment') return true;
    if (name === '$where' || name === '$text' || name === '$jsonSchema') throw notSimulated(name);
    throw badValue(
      `unknown top level operator: ${name}. If you have a field name that starts with a '$' symbol, consider using $getField or $setField.`,
    );
  });
}

export const isTruthy = (value: Value | undefined) =>
  value !== undefined && value !== null && value !== false && value !== 0;

const isOperators = (wanted: Value): wanted is Doc =>
  isPlainDoc(wanted) && Object.keys(wanted)[0]?.startsWith('$') === true;

/** Any of the values, or an item of a list among them. */
export function fits(values: readonly (Value | undefined)[], wanted: Value, depth = 0): boolean {
  if (isSpecial(wanted) && own(wanted, '$regex') !== undefined)
    return some(values, (value) => isMatch(value, wanted));
  if (!isOperators(wanted)) return some(values, (value) => isEqual(value, wanted));
  return Object.entries(wanted).every(([name, by]) =>
    name === '$options' ? true : operate(name, by, values, wanted, depth),
  );
}

const some = (
  values: readonly (Value | undefined)[],
  test: (value: Value | undefined) => boolean,
) => values.some((value) => test(value) || (isList(value) && value.some(test)));

const isEqual = (value: Value | undefined, wanted: Value) =>
  wanted === null ? value === null || value === undefined : isSame(value, wanted);

function isMatch(value: Value | undefined, wanted: Doc): boolean {
  const source = wanted['$regex']!;
  const text = isSpecial(source) ? wordOf(source['$regex']) : wordOf(source);
  const options = wordOf(wanted['$options'] ?? (isSpecial(source) ? source['$options'] : '') ?? '');
  return typeof value === 'string' && patternOf(text, options).test(value);
}

/** Only values of one kind are before or behind each other. */
const ordered = (test: (order: number) => boolean) => (value: Value | undefined, by: Value) => {
  const kind = (one: Value | undefined) => typeName(one).replace('double', 'int');
  return kind(value) === kind(by) && test(compare(value, by));
};
const ORDERS: Readonly<Record<string, ReturnType<typeof ordered>>> = wordTable({
  $gt: ordered((order) => order > 0),
  $gte: ordered((order) => order >= 0),
  $lt: ordered((order) => order < 0),
  $lte: ordered((order) => order <= 0),
});
const TYPES: Readonly<Record<string, string>> = wordTable({
  1: 'double',
  2: 'string',
  3: 'object',
  4: 'array',
  7: 'objectId',
  8: 'bool',
  9: 'date',
  10: 'null',
  16: 'int',
});

function operate(
  name: string,
  by: Value,
  values: readonly (Value | undefined)[],
  all: Doc,
  depth: number,
): boolean {
  const list = () => {
    if (!isList(by)) throw badValue(`${name} needs an array`);
    return by;
  };
  if (Object.hasOwn(ORDERS, name)) return some(values, (value) => ORDERS[name]!(value, by));
  switch (name) {
    case '$eq':
      return some(values, (value) => isEqual(value, by));
    case '$ne':
      return !some(values, (value) => isEqual(value, by));
    case '$in':
      return list().some((one) => fits(values, one, depth + 1));
    case '$nin':
      return !list().some((one) => fits(values, one, depth + 1));
    case '$exists':
      return values.some((value) => value !== undefined) === isTruthy(by);
    case '$not':
      return !fits(values, by, depth + 1);
    case '$regex':
      return some(values, (value) => isMatch(value, all));
    case '$size':
      return values.some((value) => isList(value) && value.length === by);
    case '$all':
      return list().every((one) => fits(values, one, depth + 1));
    case '$elemMatch':
      return values.some(
        (value) =>
          isList(value) &&
          value.some((item) =>
            isOperators(by)
              ? fits([item], by, depth + 1)
              : matches(item, by as unknown as Doc, depth + 1),
          ),
      );
    case '$mod': {
      const [divisor, rest] = list() as readonly number[];
      return some(values, (value) => typeof value === 'number' && value % divisor! === rest);
    }
    case '$type': {
      const wanted = (isList(by) ? by : [by]).map((one) => TYPES[wordOf(one)] ?? wordOf(one));
      const isOne = (value: Value | undefined) => {
        const type = typeName(value);
        return wanted.includes(type) || (wanted.includes('number') && /int|double/.test(type));
      };
      return some(values, isOne);
    }
    default:
      throw /^\$(geo|near|bits)/.test(name)
        ? notSimulated(name)
        : badValue(`unknown operator: ${name}`);
  }
}
