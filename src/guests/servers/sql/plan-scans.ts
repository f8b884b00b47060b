/** How a table is read: from end to end, or by an index. */
import { condition } from './compile.ts';
import type { Index, Key, Table } from './database.ts';
import { deparsed } from './deparse.ts';
import type { PlanNode } from './explain.ts';
import {
  bitmapScan,
  clamped,
  indexScan,
  OPERATOR,
  sizeOf,
  TUPLE,
  type Size,
} from './plan-costs.ts';
import type { Scope, ScopeColumn } from './scope.ts';
import { selectivityOfAll } from './selectivity.ts';
import type { Expression } from './statements.ts';

export interface Relation {
  readonly name: string;
  readonly alias: string;
  readonly table: Table | undefined;
  readonly columns: readonly ScopeColumn[];
}
interface About {
  readonly scope: Scope;
  readonly used: ReadonlySet<string>;
  readonly isRun: boolean;
  readonly isSingle: boolean;
  readonly width: (columns: readonly { readonly type: string }[]) => number;
}

export function scanOf(relation: Relation, parts: readonly Expression[], about: About): PlanNode {
  const { name, alias, table, columns } = relation;
  const { scope, used, isSingle, width } = about;
  const of = `on ${name}${alias === name ? '' : ` ${alias}`}`;
  const shown = width(columns.filter((column) => used.size <= 1 || used.has(column.name)));
  const size = table ? sizeOf(table, width(columns)) : { pages: 10, rows: 1000 };
  const style = { scope, isPlan: true, isQualified: !isSingle };
  const text = (list: readonly Expression[]) => {
    const all = list.map((part) => deparsed(part, style));
    return all.length === 1 ? all[0]! : `(${all.join(' AND ')})`;
  };
  const share = (list: readonly Expression[]) => selectivityOfAll(list, { table, rows: size.rows });
  const rowsOf = (list: readonly Expression[]) =>
    clamped(
      size.rows *
        (table?.isAnalyzed === true
          ? countOf(relation, list, scope) / Math.max(1, size.rows)
          : share(list)),
    );
  const rows = rowsOf(parts);
  const counted = about.isRun ? countOf(relation, parts, scope) : undefined;
  const run = counted === undefined ? {} : { counted };
  const operators = parts.reduce((sum, part) => sum + operatorsIn(part), 0);
  const total = size.pages + size.rows * (TUPLE + operators * OPERATOR);
  const lines = parts.length > 0 ? [`Filter: ${text(parts)}`] : [];
  const removed =
    counted === undefined || !table || parts.length === 0
      ? {}
      : { removed: table.rows.length - counted };
  const leaf = { rows, width: shown, parts: [], ...run };
  const whole: PlanNode = { ...leaf, name: `Seq Scan ${of}`, startup: 0, total, lines, ...removed };
  const quick = table && byIndex(table, parts, size, share);
  if (!quick) return whole;
  const { index, fit, left } = quick;
  const found = rowsOf(fit);
  const filter = left.length > 0 ? [`Filter: ${text(left)}`] : [];
  const direct = indexScan(size, found, fit.length);
  const bitmap = bitmapScan(size, found, fit.length);
  if (Math.min(direct.total, bitmap.total) >= total) return whole;
  if (direct.total <= bitmap.total)
    return {
      name: `Index Scan using ${index.name} ${of}`,
      ...direct,
      ...leaf,
      lines: [`Index Cond: ${text(fit)}`, ...filter],
    };
  const below: PlanNode = {
    name: `Bitmap Index Scan on ${index.name}`,
    startup: 0,
    total: bitmap.index,
    rows: found,
    width: 0,
    lines: [`Index Cond: ${text(fit)}`],
    parts: [],
    ...run,
  };
  return {
    name: `Bitmap Heap Scan ${of}`,
    startup: bitmap.startup,
    total: bitmap.total,
    rows,
    width: shown,
    lines: [`Recheck Cond: ${text(fit)}`, ...filter],
    parts: [below],
    ...run,
  };
}

function countOf({ table, columns }: Relation, parts: readonly Expression[], scope: Scope): number {
  if (!table) return 0;
  const tests = parts.map((part) => condition(part, { ...scope, columns }, 'WHERE'));
  scope.work.spend(table.rows.length);
  return table.rows.filter((row) => tests.every((test) => test.run({ row }) === true)).length;
}

/** Comparisons that are made for each row. */
function operatorsIn(value: Expression): number {
  if (value.op === 'operator') {
    const own = /^(and|or|not|is null|is true|is false)$/.test(value.operator)
      ? 0
      : value.operator === 'between'
        ? 2
        : 1;
    return value.args.reduce((sum, arg) => sum + operatorsIn(arg), own);
  }
  if (value.op === 'in') return Math.max(1, value.list.length / 2);
  return value.op === 'call' ? 1 : 0;
}

/** The index whose first column is compared with what is known. */
function byIndex(
  table: Table,
  parts: readonly Expression[],
  { rows }: Size,
  share: (list: readonly Expression[]) => number,
):
  | {
      readonly index: Index | Key;
      readonly fit: readonly Expression[];
      readonly left: readonly Expression[];
    }
  | undefined {
  const all = [...table.keys, ...table.indexes].filter(
    ({ method, where, parts: forms }) =>
      method === undefined && where === undefined && forms?.[0]?.text === undefined,
  );
  const found = all.flatMap((index) => {
    const fit = parts.filter((part) => fits(part, index.columns[0]!));
    return fit.length > 0 ? [{ index, fit, share: share(fit) }] : [];
  });
  const [best] = found.sort((a, b) => a.share - b.share);
  if (!best || rows < 2) return undefined;
  return { ...best, left: parts.filter((part) => !best.fit.includes(part)) };
}

function fits(part: Expression, column: string): boolean {
  const isOwn = (value: Expression | undefined) => value?.op === 'column' && value.name === column;
  if (part.op === 'in')
    return isOwn(part.operand) && part.list.every((item) => item.op === 'value');
  if (part.op !== 'operator' || !/^([<>]=?|=|between)$/.test(part.operator)) return false;
  const [first, ...others] = part.args;
  return isOwn(first) && others.every((other) => other.op === 'value' || other.op === 'cast');
}
