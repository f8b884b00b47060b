/** How values become another type: written out, by a cast, or so that several of them are alike. */
import { coerce } from './coercion.ts';
import { isNumber, kindOf } from './kinds.ts';
import { textOf } from './text-of.ts';
import { numberOf } from './comparison.ts';
import { instantOf } from './dates.ts';
import { SqlError, said } from './errors.ts';
import { oidOf, relations } from './oids.ts';
import type { Typed } from './scope.ts';
import { sqliteCast } from './sqlite-values.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

/** What is written out beside a type is a value of that type, and refused at once if it is none. */
export function meantAs(value: Typed, type: string, work: Work): Typed {
  if (value.type === 'regclass' && kindOf(type) === 'whole')
    return { type, run: (frame) => castTo(value.run(frame), 'regclass', type, work) };
  const isOpen = value.type === 'unknown' && value.at !== undefined;
  if (!isOpen || type === 'unknown' || work.around.dialect !== 'postgres') return value;
  const kept = coerce(value.run({ row: [] }), type, work, { at: value.at });
  return { type, run: () => kept, at: value.at };
}

const WIDTH = ['smallint', 'integer', 'bigint', 'numeric', 'real', 'double precision'];

/** The type that several values have together. */
export function commonType(types: readonly string[], what: string, at?: number): string {
  const known = types.filter((type) => type !== 'unknown');
  const [first = 'text'] = known;
  const bare = known.map((type) => type.replace(/\(.*/, ''));
  if (known.every(isNumber)) {
    const widest = bare.reduce(
      (wide, type) => (WIDTH.indexOf(type) > WIDTH.indexOf(wide) ? type : wide),
      bare[0] ?? first,
    );
    return known.length > 0 && known.every((type) => type === first) ? first : widest;
  }
  const other = known.find((type) => kindOf(type) !== kindOf(first));
  if (other !== undefined)
    throw said(
      '42804',
      `${what} types ${bare[0]} and ${other.replace(/\(.*/, '')} cannot be matched`,
      { at },
    );
  return known.every((type) => type === first)
    ? first
    : (known.find((type) => type.startsWith('timestamp')) ?? 'text');
}

export function alike(
  values: readonly Typed[],
  what: string,
  work: Work,
): { type: string; values: Typed[] } {
  const types = values.map((value) => value.type);
  if (work.around.dialect !== 'postgres') {
    const known = types.filter((type) => type !== 'unknown');
    const type =
      known.every(isNumber) || known.every((one) => one === known[0]) ? widest(known) : 'text';
    return { type, values: [...values] };
  }
  const type = commonType(types, what, values.find((value) => value.at !== undefined)?.at);
  return { type, values: values.map((value) => meantAs(value, type, work)) };
}
const widest = (types: readonly string[]) =>
  types.reduce(
    (wide, type) => (WIDTH.indexOf(type) > WIDTH.indexOf(wide) ? type : wide),
    types[0] ?? 'text',
  );

/** `CAST(value AS type)` */
export function castTo(
  value: SqlValue,
  from: string,
  type: string,
  work: Work,
  at?: number,
): SqlValue {
  if (value === null) return null;
  if (work.around.dialect === 'sqlite') return sqliteCast(value, type, from);
  const a = kindOf(from);
  const b = kindOf(type);
  if (work.around.dialect === 'mysql') return mysqlCast(value, type, work);
  if (from === 'regclass' && b === 'whole') return oidOf(textOf(value), work.database);
  if (a === 'whole' && type === 'regclass')
    return relations(work).find(({ oid }) => oid === value)?.name ?? textOf(value);
  if (a === 'truth' && b === 'whole') return Number(value);
  if (b === 'truth' && a === 'whole') return numberOf(value) !== 0;
  if (a === 'float' && b === 'whole') return coerce(halfToEven(Number(value)), type, work, { at });
  if (b === 'text') {
    const limit = Number(/\((\d+)\)/.exec(type)?.[1] ?? Infinity);
    const text = a === 'truth' ? String(value) : textOf(value);
    return text.length > limit ? [...text].slice(0, limit).join('') : coerce(text, type, work);
  }
  const isOdd = (a === 'instant' && isNumber(type)) || (isNumber(from) && b === 'instant');
  if (isOdd) throw said('42846', `cannot cast type ${from} to ${type}`, { at });
  return coerce(value, type, work, { at });
}

const halfToEven = (value: number) => {
  const down = Math.floor(value);
  return value - down === 0.5 ? down + (Math.abs(down) % 2) : Math.round(value);
};

/** MySQL takes what it can read, and null or zero for the rest. */
function mysqlCast(value: SqlValue, type: string, work: Work): SqlValue {
  const kind = kindOf(type);
  if (kind === 'whole') return Math.round(numberOf(value));
  if (kind === 'float') return numberOf(value);
  if (kind === 'instant' && instantOf(textOf(value)) === undefined) return null;
  if (kind === 'text') {
    const text = typeof value === 'boolean' ? String(Number(value)) : textOf(value);
    return [...text].slice(0, Number(/\((\d+)\)/.exec(type)?.[1] ?? Infinity)).join('');
  }
  try {
    return coerce(kind === 'exact' ? numberOf(value) : value, type, work);
  } catch (error) {
    if (error instanceof SqlError) return null;
    throw error;
  }
}
