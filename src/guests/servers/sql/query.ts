/** Whole queries: WITH, what joins several SELECTs, and LIMIT. */
import { numberOf } from './comparison.ts';
import { compile } from './compile.ts';
import { ordering } from './ordering.ts';
import { alike } from './conversion.ts';
import { castTo } from './conversion.ts';
import type { Row } from './database.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import type { Frame, Plan, ResultSet, Scope, Typed } from './scope.ts';
import { planSelect, rowKey, withoutRepeats } from './select.ts';
import type { CommonTable, Expression, Query, QueryBody } from './statements.ts';
import type { Work } from './work.ts';

export const outermost = (work: Work): Scope => ({
  work,
  columns: [],
  common: work.common,
  plan: planQuery,
  reach: { isOutside: false },
  outer: work.variables,
});

export function runQuery(query: Query, work: Work): ResultSet {
  const plan = planQuery(query, outermost(work));
  return { columns: plan.columns, rows: plan.run() };
}

/** A value that stands alone. */
export const valueOf = (expression: Expression, work: Work) =>
  compile(expression, outermost(work)).run({ row: [] });

/** `around`: the scope that the query stands in. */
export function planQuery(query: Query, around: Scope, isMember = false): Plan {
  const { work } = around;
  return work.nesting.within(() => {
    const reach = { isOutside: false };
    let scope: Scope = {
      ...around,
      place: undefined,
      grouped: undefined,
      windows: undefined,
      sets: undefined,
      reach,
    };
    // Changes in WITH are not seen by what stands beside them.
    if (query.with.some((table) => table.change)) scope = { ...scope, seen: work.database };
    for (const table of query.with) scope = { ...scope, common: withCommon(table, scope) };
    const plan = limited(planBody(query, scope), query, scope);
    const ask = (outer?: Frame) => work.asking.within(() => plan.run(outer));
    if (reach.isOutside) {
      if (isMember) around.reach.isOutside = true;
      return { ...plan, run: ask };
    }
    // What asks for nothing outside is the same for every row.
    let rows: readonly Row[] | undefined;
    return { columns: plan.columns, run: (outer) => (rows ??= ask(outer)) };
  });
}

function planBody(query: Query, scope: Scope): Plan {
  const { body, orderBy } = query;
  if (body.op === 'select') return planSelect(body, query, scope);
  const plan = body.op === 'values' ? planValues(body.rows, scope) : planUnion(body, scope);
  if (orderBy.length === 0) return plan;
  const out: Scope = {
    ...scope,
    columns: plan.columns.map((column) => ({ ...column, table: '' })),
  };
  const numbered = orderBy.map((order) => ({ ...order, value: byNumber(order.value, plan) }));
  const sort = ordering(numbered, out, compile);
  return {
    ...plan,
    run: (outer) => sort(plan.run(outer).map((row) => ({ row, outer }))).map(({ row }) => row),
  };
}

const byNumber = (value: Expression, { columns }: Plan): Expression => {
  const column = value.op === 'value' ? columns[Number(value.value) - 1] : undefined;
  return column ? { op: 'column', name: column.name, at: 0 } : value;
};

function planValues(rows: readonly (readonly Expression[])[], scope: Scope): Plan {
  const lists = rows.map((row) => row.map((value) => compile(value, scope)));
  const width = lists[0]!.length;
  if (lists.some((list) => list.length !== width))
    throw said('42601', 'VALUES lists must all be the same length');
  const columns = lists[0]!.map((_, i) =>
    alike(
      lists.map((list) => list[i]!),
      'VALUES',
      scope.work,
    ),
  );
  const run = (outer?: Frame) => {
    scope.work.keep(rows.length);
    return rows.map((_, i) => columns.map(({ values }) => values[i]!.run({ row: [], outer })));
  };
  const isMysql = scope.work.around.dialect === 'mysql';
  const name = (i: number) => (isMysql ? `column_${i}` : `column${i + 1}`);
  return { columns: columns.map(({ type }, i) => ({ name: name(i), type })), run };
}

/** Where the column of a query is made. */
function placeOf({ body }: Query, i: number): number | undefined {
  if (body.op !== 'select') return undefined;
  const item = body.items[i] ?? body.items[0];
  return item?.at;
}

const WORDS = { union: 'UNION', intersect: 'INTERSECT', except: 'EXCEPT' } as const;

function planUnion(
  body: QueryBody & { readonly op: 'union' | 'intersect' | 'except' },
  scope: Scope,
): Plan {
  const { op, isAll, at } = body;
  const left = planQuery(body.left, scope, true);
  const right = planQuery(body.right, scope, true);
  const { work } = scope;
  if (left.columns.length !== right.columns.length)
    throw new SqlError('column-count', WORDS[op], { at: placeOf(body.right, 0) ?? at });
  const types = left.columns.map((column, i) => {
    const sides = [column, right.columns[i]!].map(({ type }): Typed => ({ type, run: () => null }));
    try {
      return alike(sides, WORDS[op], work).type;
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const place = placeOf(body.right, i);
      throw new SqlError(error.kind, error.subject, {
        ...error.facts,
        ...(place !== undefined && { at: place }),
      });
    }
  });
  const columns = left.columns.map((column, i) => ({
    ...column,
    type: types[i]!,
    ...(column.isRequired === true && { isRequired: right.columns[i]!.isRequired === true }),
  }));
  // In SQLite each value keeps its own type.
  const isFree = work.around.dialect === 'sqlite';
  const cast = (plan: Plan, rows: readonly Row[]) =>
    rows.map((row) =>
      row.map((value, i) => {
        const from = plan.columns[i]!.type;
        return from === types[i] || isFree ? value : castTo(value, from, types[i]!, work);
      }),
    );
  const run = (outer?: Frame): readonly Row[] => {
    const a = cast(left, left.run(outer));
    const b = cast(right, right.run(outer));
    work.keep(a.length + b.length);
    if (op === 'union') return isAll ? [...a, ...b] : withoutRepeats([...a, ...b], work);
    if (isAll) throw notSimulated(`${WORDS[op]} ALL`);
    const others = new Set(b.map((row) => rowKey(row, work)));
    return withoutRepeats(a, work).filter(
      (row) => others.has(rowKey(row, work)) === (op === 'intersect'),
    );
  };
  return { columns, run };
}

function limited(plan: Plan, query: Query, scope: Scope): Plan {
  const [limit, offset] = [query.limit, query.offset].map(
    (value) => value && compile(value, { ...scope, columns: [] }),
  );
  if (!limit && !offset) return plan;
  const count = (
    value: Typed | undefined,
    outer: Frame | undefined,
    word: string,
    otherwise: number,
  ) => {
    const given = value?.run({ row: [], outer }) ?? null;
    if (given === null) return otherwise;
    const number = numberOf(given);
    // To SQLite a negative number is the same as none.
    if (number < 0 && scope.work.around.dialect === 'sqlite') return otherwise;
    if (number < 0) throw said('2201W', `${word} must not be negative`);
    return Math.round(number);
  };
  const run = (outer?: Frame) => {
    const first = count(offset, outer, 'OFFSET', 0);
    const most = count(limit, outer, 'LIMIT', Infinity);
    return plan.run(outer).slice(first, first + most);
  };
  return { columns: plan.columns, run };
}

export function withCommon(table: CommonTable, scope: Scope): ReadonlyMap<string, Plan> {
  const { name, columns: names, query, change, isRecursive } = table;
  if (change) return new Map([...scope.common, [name, changePlan(table, scope)]]);
  const renamed = (plan: Plan): Plan => ({
    ...plan,
    columns: plan.columns.map((column, i) => ({ ...column, name: names[i] ?? column.name })),
  });
  const isLoop = isRecursive && query.body.op === 'union' && mentions(query.body.right, name);
  const plan = isLoop ? planLoop(table, scope, renamed) : renamed(planQuery(query, scope, true));
  return new Map([...scope.common, [name, plan]]);
}

/** INSERT, UPDATE or DELETE in WITH: it is carried out once, whoever asks for its rows. */
function changePlan({ columns, change }: CommonTable, { work, common }: Scope): Plan {
  const result = work.hooks.carryOut(change!, common);
  if (!result) return { columns: [], run: () => [] };
  const named = result.columns.map((column, i) => ({ ...column, name: columns[i] ?? column.name }));
  return { columns: named, run: () => result.rows };
}

function mentions(value: unknown, name: string): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const source = value as { op?: string; table?: { name?: string } };
  if (source.op === 'table' && source.table?.name === name) return true;
  return Object.values(value).some((part) => mentions(part, name));
}

/** WITH RECURSIVE: the second query is asked of the rows that came last, until none come. */
function planLoop({ name, query }: CommonTable, scope: Scope, renamed: (plan: Plan) => Plan): Plan {
  const body = query.body as QueryBody & { readonly op: 'union' };
  const first = renamed(planQuery(body.left, scope, true));
  const { work } = scope;
  let last: readonly Row[] = [];
  const common = new Map([
    ...scope.common,
    [name, { columns: first.columns, run: () => last, isMoving: true }],
  ]);
  const next = planQuery(body.right, { ...scope, common }, true);
  const run = (outer?: Frame): readonly Row[] => {
    const seen = new Set<string>();
    const fresh = (rows: readonly Row[]) =>
      body.isAll
        ? rows
        : rows.filter((row) => !seen.has(rowKey(row, work)) && seen.add(rowKey(row, work)));
    const all: Row[] = [];
    for (last = fresh(first.run(outer)); last.length > 0;) {
      work.keep(last.length);
      for (const row of last) all.push(row);
      last = fresh(next.run(outer));
    }
    return all;
  };
  return { columns: first.columns.map((column) => ({ ...column, isRequired: false })), run };
}
