/** What stands between two values, or between a value and a list of them. */
import { wordTable } from '../../../lib/base/index.ts';
import { coerce } from './coercion.ts';
import { equalityKey } from './collation.ts';
import { isTrue } from './comparison.ts';
import { meantAs } from './conversion.ts';
import { said } from './errors.ts';
import { isNumber, kindOf } from './kinds.ts';
import { flatItems } from './lists.ts';
import { operation, type Operation } from './operators.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import { sqliteKey } from './sqlite-values.ts';
import type { SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

/** Signs before JSON, arrays and texts whose right side is no value of the same type. */
const OWN_RIGHT: Readonly<Record<string, string>> = wordTable({
  '->': 'unknown',
  '->>': 'unknown',
  '#>': 'text[]',
  '#>>': 'text[]',
  '#-': 'text[]',
  '?': 'text',
  '?|': 'text[]',
  '?&': 'text[]',
});

/** The type that a text has which stands beside a value of another one. */
function besideType(sign: string, other: string, isRight: boolean): string {
  if (isRight && Object.hasOwn(OWN_RIGHT, sign)) return OWN_RIGHT[sign]!;
  const kind = kindOf(other);
  if (sign === '||') return kind === 'json' || kind === 'list' ? other : 'unknown';
  if (kind === 'json' && sign === '-') return 'text';
  if (kind === 'instant' && sign === '+') return 'interval';
  if (kind === 'time' && /^[-+]$/.test(sign)) return 'interval';
  if (kind === 'span' && /^[*/]$/.test(sign)) return 'double precision';
  return other.replace(/\(.*?\)/, '');
}

/** Texts beside another type are values of that type. */
export function binary(
  sign: string,
  given: readonly [Typed, Typed],
  at: number,
  scope: Scope,
): Typed {
  const { work } = scope;
  let [left, right] = given;
  if (left.type === 'regclass') left = meantAs(left, right.type, work);
  if (right.type === 'regclass') right = meantAs(right, left.type, work);
  if (left.type === 'unknown' && right.type !== 'unknown')
    left = meantAs(left, besideType(sign, right.type, false), work);
  if (right.type === 'unknown' && left.type !== 'unknown')
    right = meantAs(right, besideType(sign, left.type, true), work);
  const bare = ({ type }: Typed, other: Typed) => {
    if (type !== 'unknown') return type;
    return other.type === 'unknown' || sign === '||' ? 'text' : other.type;
  };
  const sides = { operator: sign, left: bare(left, right), right: bare(right, left), at };
  const { type, run }: Operation = operation(sides, work);
  return {
    type,
    run: (frame) => {
      const a = left.run(frame);
      const b = right.run(frame);
      return a === null || b === null ? null : run(a, b);
    },
  };
}

/** `(a, b) < (1, 2)` */
export function betweenRows(
  sign: string,
  a: readonly Typed[],
  b: readonly Typed[],
  at: number,
  scope: Scope,
): Typed {
  if (a.length !== b.length)
    throw said('42601', 'unequal number of entries in row expressions', { at });
  const equal = a.map((one, i) => binary('=', [one, b[i]!], at, scope));
  if (sign === '=' || sign === '<>') {
    const run = (frame: Frame) => {
      const all = decided(
        equal.map((test) => test.run(frame)),
        true,
      );
      return all === null || sign === '=' ? all : all !== true;
    };
    return { type: 'boolean', run };
  }
  const tests = a.map((one, i) =>
    binary(i < a.length - 1 ? sign.slice(0, 1) : sign, [one, b[i]!], at, scope),
  );
  const run = (frame: Frame): SqlValue => {
    const last = equal.findIndex((test, i) => i === a.length - 1 || test.run(frame) !== true);
    return tests[last]!.run(frame);
  };
  return { type: 'boolean', run };
}

export function decided(results: Iterable<SqlValue>, isAll: boolean): SqlValue {
  let isUnknown = false;
  for (const result of results) {
    if (result === null) isUnknown = true;
    else if (isTrue(result) !== isAll) return !isAll;
  }
  return isUnknown ? null : isAll;
}

/** `value = ANY (list)` */
export function quantified(
  sign: string,
  [value, list]: readonly [Typed, Typed],
  at: number,
  scope: Scope,
): Typed {
  const [operator = '', use] = sign.split(' ');
  const type = list.type.replace(/\[\]$/, '');
  if (kindOf(list.type) !== 'list' && list.type !== 'unknown')
    throw said('42809', 'op ANY/ALL (array) requires array on right side', { at });
  let item: SqlValue = null;
  const one: Typed = { type: type === 'unknown' ? value.type : type, run: () => item };
  const test = binary(operator, [value, one], at, scope);
  const run = (frame: Frame): SqlValue => {
    const all = list.run(frame);
    if (all === null) return null;
    const results = flatItems(textOf(all)).map((text) => {
      item = text === null ? null : coerce(text, one.type, scope.work);
      return test.run(frame);
    });
    return decided(results, use === 'all');
  };
  return { type: 'boolean', run };
}

/** A text that equal values of these two types share; undefined where there is none. */
export function hashOf(
  left: string,
  right: string,
  { around }: Work,
): ((value: SqlValue) => string | number) | undefined {
  const a = kindOf(left);
  const b = kindOf(right);
  if (around.dialect === 'sqlite') return a === b ? sqliteKey : undefined;
  if (isNumber(left) && isNumber(right)) return Number;
  if (a !== b || (around.dialect === 'mysql' && a !== 'text')) return undefined;
  if (a === 'text') return (value) => equalityKey(textOf(value).trimEnd(), around.collation);
  return left === right && a !== 'span' ? textOf : undefined;
}
