/** Queries in expressions, lists of values, and parts of arrays and rows. */
import { coerce } from './coercion.ts';
import { betweenRows, binary, decided, hashOf } from './binary.ts';
import { notSimulated, said, SqlError } from './errors.ts';
import { numberOf } from './comparison.ts';
import { jsonAtPath } from './json.ts';
import { kindOf } from './kinds.ts';
import { listItems, listText, rowItems } from './lists.ts';
import type { Compile } from './ordering.ts';
import type { Row } from './database.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import type { Expression, SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';

type Op<K extends Expression['op']> = Extract<Expression, { op: K }>;

export function membership({ operand, list }: Op<'in'>, scope: Scope, compile: Compile): Typed {
  const value = compile(operand, scope);
  const items = list.map((item) => compile(item, scope));
  const tests = items.map((item) =>
    value.parts && item.parts
      ? betweenRows('=', value.parts, item.parts, 0, scope)
      : binary('=', [value, item], 0, scope),
  );
  const quick = value.parts ? undefined : writtenList(value, items, scope);
  if (quick) return quick;
  const run = (frame: Frame) =>
    decided(
      tests.map((test) => test.run(frame)),
      false,
    );
  return { type: 'boolean', run };
}

/** Many values that are written out are looked up, not gone through. */
function writtenList(value: Typed, items: readonly Typed[], { work }: Scope): Typed | undefined {
  const hash = hashOf(value.type, value.type, work);
  const isPlain = items.length > 8 && items.every((item) => item.at !== undefined);
  if (!hash || !isPlain) return undefined;
  const known = items.map((item) => item.run({ row: [] }));
  const hasNull = known.includes(null);
  const all = new Set(known.filter((one) => one !== null).map(hash));
  const run = (frame: Frame): SqlValue => {
    const own = value.run(frame);
    if (own === null) return null;
    return all.has(hash(own)) ? true : hasNull ? null : false;
  };
  return { type: 'boolean', run };
}

export function subquery(expression: Op<'query'>, scope: Scope, compile: Compile): Typed {
  const { use, query, at } = expression;
  const plan = scope.plan(query, { ...scope, grouped: scope.grouped, windows: undefined });
  if (use === 'exists') return { type: 'boolean', run: (frame) => plan.run(frame).length > 0 };
  const operand = expression.operand && compile(expression.operand, scope);
  if (operand?.parts) return rowAmong(expression, operand.parts, scope);
  const [only] = plan.columns;
  if (!only || plan.columns.length > 1) {
    const text = /^(value|array)$/.test(use)
      ? 'subquery must return only one column'
      : 'subquery has too many columns';
    throw said('42601', text, { at });
  }
  const { type } = only;
  if (use === 'array') {
    if (type.endsWith('[]')) throw notSimulated('arrays of arrays');
    return { type: `${type}[]`, run: (frame) => listText(plan.run(frame).map((row) => row[0]!)) };
  }
  if (use === 'value') {
    const run = (frame: Frame) => {
      const rows = plan.run(frame);
      if (rows.length > 1 && scope.work.around.dialect !== 'sqlite')
        throw new SqlError('many-rows', '');
      return rows[0]?.[0] ?? null;
    };
    return { type, run };
  }
  return among(expression, operand!, type, plan.run, scope);
}

/** `operand OPERATOR any|all (QUERY)` */
function among(
  { operator, at, use }: Op<'query'>,
  operand: Typed,
  type: string,
  rowsFor: (outer?: Frame) => readonly Row[],
  scope: Scope,
): Typed {
  let item: SqlValue = null;
  const test = binary(operator!, [operand, { type, run: () => item }], at, scope);
  const hash =
    operator === '=' && use === 'any' ? hashOf(operand.type, type, scope.work) : undefined;
  let last: { readonly rows: readonly Row[]; readonly keys: ReadonlySet<unknown> } | undefined;
  const run = (frame: Frame): SqlValue => {
    const rows = rowsFor(frame);
    if (hash && rows.length > 8) {
      if (last?.rows !== rows) {
        scope.work.spend(rows.length);
        last = {
          rows,
          keys: new Set(rows.map(([one = null]) => (one === null ? null : hash(one)))),
        };
      }
      const own = operand.run(frame);
      if (own === null) return null;
      return last.keys.has(hash(own)) ? true : last.keys.has(null) ? null : false;
    }
    scope.work.spend(rows.length);
    const results = rows.map((row) => {
      item = row[0]!;
      return test.run(frame);
    });
    return decided(results, use === 'all');
  };
  return { type: 'boolean', run };
}

/** `(a, b) IN (SELECT ...)` */
function rowAmong(expression: Op<'query'>, parts: readonly Typed[], scope: Scope): Typed {
  const { query, use, operator, at } = expression;
  const plan = scope.plan(query, { ...scope, windows: undefined });
  if (plan.columns.length !== parts.length) {
    const word = plan.columns.length > parts.length ? 'many' : 'few';
    throw said('42601', `subquery has too ${word} columns`, { at });
  }
  let row: Row = [];
  const others = plan.columns.map(({ type }, i): Typed => ({ type, run: () => row[i] ?? null }));
  const test = betweenRows(operator!, parts, others, at, scope);
  const run = (frame: Frame) => {
    const results = plan.run(frame).map((one) => {
      scope.work.spend();
      row = one;
      return test.run(frame);
    });
    return decided(results, use === 'all');
  };
  return { type: 'boolean', run };
}

/** `list[2]`, `list[1][2]`, `list[1:2]`, and `json['name']` */
export function element(
  expression: Op<'element' | 'slice'>,
  scope: Scope,
  compile: Compile,
): Typed {
  const indexes: Typed[] = [];
  let base: Expression = expression;
  while (base.op === 'element') {
    indexes.unshift(compile(base.index, scope));
    base = base.operand;
  }
  if (base.op === 'slice') return slice(base, indexes, scope, compile);
  const operand = compile(base, scope);
  const isJson = operand.type === 'jsonb';
  if (!isJson && kindOf(operand.type) !== 'list')
    throw said(
      '42804',
      `cannot subscript type ${operand.type} because it does not support subscripting`,
    );
  const type = isJson ? 'jsonb' : operand.type.slice(0, -2);
  const run = (frame: Frame): SqlValue => {
    const own = operand.run(frame);
    const steps = indexes.map((index) => index.run(frame));
    if (own === null || steps.includes(null)) return null;
    if (isJson) return jsonAtPath(textOf(own), steps.map(textOf), false);
    let item: string | null | undefined = textOf(own);
    for (const step of steps) {
      if (!item?.startsWith('{')) return null;
      item = listItems(item)[numberOf(step) - 1];
    }
    const isPart = item?.startsWith('{') === true && textOf(own).startsWith('{{');
    return item === undefined || item === null || isPart ? null : coerce(item, type, scope.work);
  };
  return { type, run };
}

function slice(
  { operand, from, to }: Op<'slice'>,
  more: readonly Typed[],
  scope: Scope,
  compile: Compile,
): Typed {
  if (more.length > 0) throw notSimulated('slices of slices');
  const list = compile(operand, scope);
  const [first, last] = [from, to].map((end) => end && compile(end, scope));
  const run = (frame: Frame) => {
    const own = list.run(frame);
    if (own === null) return null;
    const begin = Math.max(1, first ? numberOf(first.run(frame)) : 1);
    const end = last ? numberOf(last.run(frame)) : Infinity;
    const text = textOf(own);
    return listText(listItems(text).slice(begin - 1, Math.max(0, end)), text.startsWith('{{'));
  };
  return { type: list.type, run };
}

/** `(row).name` */
export function field({ operand, name, at }: Op<'field'>, scope: Scope, compile: Compile): Typed {
  const row = compile(operand, scope);
  const index = row.fields?.findIndex((own) => own.name === name) ?? -1;
  if (index < 0) {
    const text = row.fields
      ? `column "${name}" not found in data type ${row.type}`
      : `column notation .${name} applied to type ${row.type}, which is not a composite type`;
    throw said(row.fields ? '42703' : '42809', text, { at });
  }
  const { type } = row.fields![index]!;
  const run = (frame: Frame) => {
    const own = row.run(frame);
    const item = own === null ? null : (rowItems(textOf(own))[index] ?? null);
    return item === null ? null : coerce(item, type, scope.work);
  };
  return { type, run };
}
