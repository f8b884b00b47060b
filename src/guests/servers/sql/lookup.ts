/** Finds rows by what a condition says they equal, without going through all of them. */
import { hashOf } from './binary.ts';
import type { Row } from './database.ts';
import type { Compile } from './ordering.ts';
import { columnIndex, type Frame, type Scope, type ScopeColumn } from './scope.ts';
import type { SourcePlan } from './sources.ts';
import type { Expression } from './statements.ts';

/** What all has to be true for the whole to be. */
export function conjuncts(expression: Expression): readonly Expression[] {
  const isAll = expression.op === 'operator' && expression.operator === 'and';
  return isAll ? expression.args.flatMap(conjuncts) : [expression];
}

type Equation = Expression & { readonly op: 'operator' };
export const isEquation = (value: Expression): value is Equation =>
  value.op === 'operator' && value.operator === '=' && value.args.length === 2;

/** Whether an expression is made of nothing but these columns; queries and calls may mean any. */
export function isOnlyOf(value: Expression, fits: (column: Column) => boolean): boolean {
  switch (value.op) {
    case 'value':
      return true;
    case 'column':
      return fits(value);
    case 'cast':
      return isOnlyOf(value.operand, fits);
    case 'operator':
      return value.args.every((arg) => isOnlyOf(arg, fits));
    default:
      return false;
  }
}
type Column = Expression & { readonly op: 'column' };

/** The rows by one of their values. They are never changed, so what is known of them stays true. */
const known = new WeakMap<readonly Row[], Map<string, Map<string | number, Row[]>>>();

export function rowsByValue(
  rows: readonly Row[],
  place: number,
  hash: (value: Exclude<Row[number], null>) => string | number,
  kind: string,
): ReadonlyMap<string | number, readonly Row[]> {
  const all = known.get(rows) ?? new Map<string, Map<string | number, Row[]>>();
  known.set(rows, all);
  const name = `${place} ${kind}`;
  let found = all.get(name);
  if (!found) {
    found = new Map();
    for (const row of rows) {
      const value = row[place] ?? null;
      if (value === null) continue;
      const key = hash(value);
      const same = found.get(key);
      if (same) same.push(row);
      else found.set(key, [row]);
    }
    all.set(name, found);
  }
  return found;
}

/** Fewer rows are not worth an index. */
const WORTH = 16;

/** The rows of a source, or only those that an equation of WHERE leaves. */
export function chosenRows(
  source: SourcePlan,
  parts: readonly Expression[],
  scope: Scope,
  compile: Compile,
): (outer?: Frame) => readonly Row[] {
  if (!source.isTable) return source.run;
  const own = { ...scope, columns: source.columns };
  const isOwn = (column: Column) => columnIndex(own, column) >= 0;
  for (const part of parts) {
    if (!isEquation(part)) continue;
    for (const [column, value] of [part.args, [...part.args].reverse()] as [
      Expression,
      Expression,
    ][]) {
      const isFit =
        column.op === 'column' && isOwn(column) && isOnlyOf(value, (one) => !isOwn(one));
      if (!isFit) continue;
      const place = columnIndex(own, column);
      const found = finder(source, place, source.columns[place]!, value, scope, compile);
      if (found) return found;
    }
  }
  return source.run;
}

function finder(
  source: SourcePlan,
  place: number,
  { type }: ScopeColumn,
  value: Expression,
  scope: Scope,
  compile: Compile,
) {
  const typed = compile(value, { ...scope, columns: [] });
  const hash = hashOf(type, typed.type === 'unknown' ? type : typed.type, scope.work);
  if (!hash || (typed.type === 'unknown' && scope.work.around.dialect !== 'postgres'))
    return undefined;
  const isText = typed.type === 'unknown';
  return (outer?: Frame): readonly Row[] => {
    const rows = source.run(outer);
    if (rows.length < WORTH) return rows;
    const own = typed.run({ row: [], outer });
    if (own === null) return [];
    // A text may be written in another way than the value that it means.
    if (isText && hash !== Number && !/^(text|character|uuid)/.test(type)) return rows;
    return rowsByValue(rows, place, hash, type).get(hash(own)) ?? [];
  };
}
