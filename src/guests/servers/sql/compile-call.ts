/** Understands calls: plain functions, those that somebody made, aggregates, windows, and sets of rows. */
import { isAggregate } from './aggregates.ts';
import { aggregated } from './compile-aggregate.ts';
import { alike, castTo, meantAs } from './conversion.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import type { SqlFunction } from './function-kinds.ts';
import { functionNamed, resultType } from './functions.ts';
import { isTooNew } from './functions-system.ts';
import { jsonOfRow } from './rows.ts';
import { isRealFunction } from './keywords.ts';
import { kindOf } from './kinds.ts';
import type { Dialect } from './lexeme.ts';
import type { Compile } from './ordering.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import { isSetFunction, setFunction } from './set-functions.ts';
import { taken } from './signatures.ts';
import type { Call, Expression, SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import { isTypeWord } from './type-reader.ts';
import { isWindowFunction, windowed } from './windows.ts';
import type { Work } from './work.ts';

export function compileCall(call: Call, scope: Scope, compile: Compile): Typed {
  const { work } = scope;
  const { name, at } = call;
  if (call.over) return windowed(call, scope, compile);
  if (isAggregate(name, work)) return aggregated(call, scope, compile);
  if (work.around.dialect === 'postgres') {
    if (isWindowFunction(name))
      throw said('42809', `window function ${name} requires an OVER clause`, { at });
    if (name === 'grouping') return grouping(call, scope);
    if (isSetFunction(name, work) || work.hooks.isSet(name)) return setItem(call, scope, compile);
  }
  if (call.filter || call.orderBy || call.isDistinct || call.isStar) {
    // An unknown function is reported as such.
    if (work.around.dialect === 'postgres') plain(call, scope, compile);
    const what = call.isStar ? `${name}(*)` : call.filter ? 'FILTER' : 'DISTINCT';
    throw said('42809', `${what} specified, but ${name} is not an aggregate function`, { at });
  }
  return plain(call, scope, compile);
}

/** Whether a built-in function of any kind has this name. */
export function isSimulatedFunction(name: string, dialect: Dialect): boolean {
  const work = { around: { dialect } } as Work;
  return (
    functionNamed(name, dialect) !== undefined ||
    name === 'grouping' ||
    isAggregate(name, work) ||
    isWindowFunction(name) ||
    isSetFunction(name, work)
  );
}

/** A function of several rows among the items of SELECT: each of its values makes a row. */
function setItem(call: Call, scope: Scope, compile: Compile): Typed {
  const { sets, place } = scope;
  if (!sets)
    throw said('0A000', `set-returning functions are not allowed in ${place ?? 'this place'}`, {
      at: call.at,
    });
  const inner: Scope = { ...scope, sets: undefined };
  const { type, run } = setFunction(call, inner, compile);
  const slot = sets.length;
  sets.push(run);
  return { type, run: (frame) => frame.sets?.[slot] ?? null };
}

/** Which of its arguments the grouping set of a row leaves out, as bits. */
function grouping({ args, at }: Call, { grouped }: Scope): Typed {
  const places = args.map((arg) => grouped?.order.indexOf(JSON.stringify(arg, withoutPlace)) ?? -1);
  if (places.includes(-1))
    throw said(
      '42803',
      'arguments to GROUPING must be grouping expressions of the associated query level',
      { at },
    );
  const run = ({ set }: Frame) =>
    places.reduce((bits, place) => bits * 2 + Number(set !== undefined && !set.includes(place)), 0);
  return { type: 'integer', run };
}
const withoutPlace = (name: string, value: unknown) => (name === 'at' ? undefined : value);

const CHOICES = /^(coalesce|greatest|least|nullif|ifnull)$/;
/** Functions that look at the fields of a row. */
const OF_ROWS = /^(row_to_json|to_jsonb?|jsonb?_build_(object|array))$/;

function plain(call: Call, scope: Scope, compile: Compile): Typed {
  const { name, args, at } = call;
  const { work } = scope;
  const { dialect } = work.around;
  if (name === 'values' && dialect === 'mysql' && args[0]?.op === 'column')
    return compile({ ...args[0], table: 'excluded' }, scope);
  const compiled = args.map((arg) => compile(arg, scope));
  const values = OF_ROWS.test(name) ? compiled.map(jsonOfRow) : compiled;
  const types = values.map((value) => value.type);
  const routine = work.hooks.routine(call, types);
  if (routine) {
    const own = values.map((value, i) => meantAs(value, routine.types[i] ?? value.type, work));
    const run = (frame: Frame) => routine.run(own.map((value) => value.run(frame)));
    return { type: routine.type, run, ...(routine.fields && { fields: routine.fields }) };
  }
  const found = isTooNew(name, work) ? undefined : functionNamed(name, dialect);
  if (!found || args.length < found.args[0] || args.length > found.args[1]) {
    if (!found && dialect === 'postgres' && isTypeWord(name) && args.length === 1)
      return casting(name, args[0]!, scope, compile, at);
    if (!found && isRealFunction(name, dialect)) throw notSimulated(`the function ${name}`);
    throw new SqlError('no-function', name, { at, type: types.join(', '), isUnknown: !found });
  }
  if (CHOICES.test(name)) return choice(call, found, values, scope);
  const as = dialect === 'postgres' ? taken(name, types) : types;
  if (!as) throw new SqlError('no-function', name, { at, type: types.join(', ') });
  const own = values.map((value, i) => (as[i] === 'any' ? value : meantAs(value, as[i]!, work)));
  // The order of texts goes with their type.
  const isFolded =
    name === 'collate' && args[1]?.op === 'value' && /^nocase$/i.test(String(args[1].value));
  if (isFolded && dialect === 'sqlite')
    return { type: 'text nocase', run: called(found, own, as, scope) };
  const result =
    found.type === 'second' ? alike(own.slice(1), 'IF', work).type : resultType(found, as);
  return { type: result, run: called(found, own, as, scope) };
}

/** `text(5)` is a cast. */
function casting(name: string, arg: Expression, scope: Scope, compile: Compile, at: number): Typed {
  const { type, run } = compile(arg, scope);
  const to = compile({ op: 'cast', operand: arg, type: name, at }, scope).type;
  return { type: to, run: (frame) => castTo(run(frame), type, to, scope.work, at) };
}

function called(
  found: SqlFunction,
  own: readonly Typed[],
  types: readonly string[],
  { work }: Scope,
) {
  const isPadded = own.map((value) => value.type.startsWith('character('));
  return (frame: Frame): SqlValue => {
    const given = own.map((value, i) => {
      const one = value.run(frame);
      return isPadded[i] === true && one !== null ? textOf(one).trimEnd() : one;
    });
    if (found.takesNull !== true && given.includes(null)) return null;
    work.spend();
    return found.run(given, work, types);
  };
}

/** COALESCE and its like: all arguments are of one type, and no more are looked at than have to be. */
function choice({ name }: Call, found: SqlFunction, values: readonly Typed[], scope: Scope): Typed {
  const { work } = scope;
  const { type, values: own } = alike(values, name.toUpperCase(), work);
  const types = own.map((value) => (kindOf(value.type) === 'unknown' ? type : value.type));
  if (name !== 'coalesce')
    return { type: name === 'nullif' ? types[0]! : type, run: called(found, own, types, scope) };
  const run = (frame: Frame): SqlValue => {
    for (const value of own) {
      const one = value.run(frame);
      if (one !== null) return value.type === type ? one : castTo(one, value.type, type, work);
    }
    return null;
  };
  return { type, run };
}
