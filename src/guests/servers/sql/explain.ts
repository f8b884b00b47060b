/**
 * EXPLAIN: a plan as PostgreSQL would make it, with what its parts are taken to cost.
 *
 * Knowingly different: nothing runs by this plan. Joins are taken in the order in which they were written, and
 * costs of joins are near the real ones, not the same.
 */
import { power } from '../../../lib/base/index.ts';
import { deparsed } from './deparse.ts';
import { entry, keyOf, type Database } from './database.ts';
import { compile } from './compile.ts';
import { notSimulated } from './errors.ts';
import { conjuncts, isEquation } from './lookup.ts';
import { clamped, OPERATOR, sorting, TUPLE, widthOf, type Cost } from './plan-costs.ts';
import { planText } from './plan-text.ts';
import { hashJoin, nestedLoop } from './plan-joins.ts';
import { scanOf, type Relation } from './plan-scans.ts';
import { parseQuery } from './parser.ts';
import { outermost, planQuery } from './query.ts';
import { outputItems } from './output-items.ts';
import { hasAggregate } from './select.ts';
import { columnIndex, type ResultSet, type Scope, type ScopeColumn } from './scope.ts';
import { selectivity } from './selectivity.ts';
import { planSource } from './sources.ts';
import type {
  Expression,
  Of,
  Query,
  QueryBody,
  SelectCore,
  Source,
  Statement,
} from './statements.ts';
import type { Work } from './work.ts';

export interface PlanNode extends Cost {
  readonly name: string;
  readonly rows: number;
  readonly width: number;
  /** What stands under its name. */
  readonly lines: readonly string[];
  readonly parts: readonly PlanNode[];
  /** `CTE x`, `InitPlan 1`: what it is there for. */
  readonly title?: string;
  /** How many rows came out of it, where it was run. */
  readonly counted?: number;
  readonly removed?: number;
}

/** `begun`: the data before the statement was carried out; `count`: how many rows it had, if it was. */
export function explained(
  { statement, options = {} }: Of<'explain'>,
  work: Work,
  begun: Database,
  count: number | undefined,
): ResultSet {
  const { format = 'text' } = options;
  if (format !== 'text' && format !== 'json') throw notSimulated(`EXPLAIN in the format ${format}`);
  const { database } = work;
  work.database = begun;
  const plan = statementPlan(statement, new Planner(work, count !== undefined));
  work.database = database;
  const top =
    count === undefined || /^(Insert|Update|Delete)/.test(plan.name)
      ? plan
      : { ...plan, counted: count };
  return planText(top, options, work);
}

function statementPlan(statement: Statement, planner: Planner): PlanNode {
  switch (statement.kind) {
    case 'select':
      return planner.query(statement.query, outermost(planner.work));
    case 'insert':
    case 'update':
    case 'delete':
      return planner.change(statement);
    case 'create-table':
      if (statement.query) return planner.query(statement.query, outermost(planner.work));
      throw notSimulated('this use of EXPLAIN');
    default:
      throw notSimulated('this use of EXPLAIN');
  }
}

const join = (
  node: Omit<PlanNode, 'lines'> & { readonly lines?: readonly string[] },
): PlanNode => ({
  lines: [],
  ...node,
});

class Planner {
  readonly work: Work;
  private readonly isRun: boolean;
  private readonly commons: PlanNode[] = [];

  constructor(work: Work, isRun: boolean) {
    this.work = work;
    this.isRun = isRun;
  }

  query(query: Query, around: Scope): PlanNode {
    let scope = around;
    for (const table of query.with) {
      const plan = planQuery(table.query, scope, true);
      const columns = plan.columns.map((own, i) => ({
        ...own,
        name: table.columns[i] ?? own.name,
      }));
      const isUsedOnce = !table.isRecursive && uses(query, table.name) < 2 && !table.change;
      const kept = { ...plan, columns, ...(isUsedOnce && { query: table.query }) };
      if (!isUsedOnce)
        this.commons.push({ ...this.query(table.query, scope), title: `CTE ${table.name}` });
      scope = { ...scope, common: new Map([...scope.common, [table.name, kept]]) };
    }
    const inner = this.body(query, scope);
    const own = this.commons.splice(0);
    const plan = this.limited(inner, query, scope);
    return own.length === 0 ? plan : { ...plan, parts: [...own, ...plan.parts] };
  }

  private limited(plan: PlanNode, query: Query, scope: Scope): PlanNode {
    if (!query.limit && !query.offset) return plan;
    const number = (value: Expression | undefined, otherwise: number) =>
      value ? Number(compile(value, { ...scope, columns: [] }).run({ row: [] })) : otherwise;
    const skipped = Math.min(plan.rows, number(query.offset, 0));
    const most = Math.min(plan.rows - skipped, number(query.limit, Infinity));
    const per = (plan.total - plan.startup) / plan.rows;
    const startup = plan.startup + per * skipped;
    return join({
      name: 'Limit',
      startup,
      total: startup + per * most,
      rows: clamped(most),
      width: plan.width,
      parts: [plan],
    });
  }

  private body(query: Query, scope: Scope): PlanNode {
    const { body } = query;
    if (body.op === 'select') return this.select(body, query, scope);
    const plan =
      body.op === 'values'
        ? this.values(body.rows.length, planQuery(query, scope, true).columns)
        : this.union(body, scope);
    if (query.orderBy.length === 0) return plan;
    const columns = plan.width;
    const cost = sorting(plan, plan.rows, this.most(query, scope));
    const keys = query.orderBy.map(
      ({ value, isDown }) => `${deparsed(value, { scope, isPlan: true })}${isDown ? ' DESC' : ''}`,
    );
    return join({
      name: 'Sort',
      ...cost,
      rows: plan.rows,
      width: columns,
      lines: [`Sort Key: ${keys.join(', ')}`],
      parts: [plan],
    });
  }

  private values(count: number, columns: readonly { readonly type: string }[]): PlanNode {
    const width = this.width(columns);
    if (count === 1)
      return join({ name: 'Result', startup: 0, total: TUPLE, rows: 1, width, parts: [] });
    const total = count * (TUPLE + OPERATOR);
    return join({
      name: 'Values Scan on "*VALUES*"',
      startup: 0,
      total,
      rows: count,
      width,
      parts: [],
    });
  }

  private union(
    body: QueryBody & { readonly op: 'union' | 'intersect' | 'except' },
    scope: Scope,
  ): PlanNode {
    const parts: PlanNode[] = [];
    const add = (query: Query): void => {
      const { body: own } = query;
      const isSame = own.op === body.op && own.isAll === body.isAll && query.with.length === 0;
      if (isSame && query.orderBy.length === 0) {
        add(own.left);
        add(own.right);
      } else parts.push(this.query(query, scope));
    };
    add(body.left);
    add(body.right);
    const rows = parts.reduce((sum, part) => sum + part.rows, 0);
    const total = parts.reduce((sum, part) => sum + part.total, 0) + rows * 0.5 * TUPLE;
    const { width } = parts[0]!;
    const all = join({ name: 'Append', startup: 0, total, rows, width, parts });
    if (body.op === 'union' && body.isAll) return all;
    const startup = total + rows * OPERATOR;
    const name =
      body.op === 'union'
        ? 'HashAggregate'
        : `HashSetOp ${body.op === 'except' ? 'Except' : 'Intersect'}`;
    const first = planQuery(body.left, scope, true).columns.map((column) => column.name);
    const lines = body.op === 'union' ? [`Group Key: ${first.join(', ')}`] : [];
    return join({ name, startup, total: startup + rows * TUPLE, rows, width, lines, parts: [all] });
  }

  width(columns: readonly { readonly type: string }[]): number {
    const { enums } = this.work.database;
    return columns.reduce((sum, { type }) => sum + widthOf(type, Object.hasOwn(enums, type)), 0);
  }

  private most({ limit, offset }: Query, scope: Scope): number {
    if (!limit) return Infinity;
    const number = (value: Expression | undefined) =>
      value ? Number(compile(value, { ...scope, columns: [] }).run({ row: [] })) : 0;
    return number(limit) + number(offset);
  }

  private select(core: SelectCore, query: Query, outer: Scope): PlanNode {
    const { columns } = planSource(core.from, outer);
    const scope: Scope = { ...outer, columns, outer, windows: [], sets: [], named: core.windows };
    const items = outputItems(core.items, scope);
    const value = (own: Expression) => {
      const isPlace = own.op === 'value' && typeof own.value === 'number';
      const isName = own.op === 'column' && own.table === undefined && columnIndex(scope, own) < 0;
      if (isPlace) return items[Number(own.value) - 1]?.value ?? own;
      return (isName && items.find((item) => item.name === own.name)?.value) || own;
    };
    const types = items.map((item) => compile(item.value, scope));
    const width = this.width(types);
    const parts = core.where ? conjuncts(core.where) : [];
    const used = usedColumns([core, query.orderBy], scope);
    let plan = core.from
      ? this.source(core.from, outer, parts, used)
      : join({ name: 'Result', startup: 0, total: TUPLE, rows: 1, width, parts: [] });
    const isSingle = relationsOf(core.from).length < 2;
    const style = { scope, isPlan: true, isQualified: !isSingle };
    const text = (own: Expression) => deparsed(own, style);
    const keys = core.groupBy.map(value);
    const isGrouped =
      keys.length > 0 || hasAggregate([items, query.orderBy, core.having], this.work);
    if (isGrouped) plan = this.grouped(plan, keys, core, width, text, items);
    const isWindowed = JSON.stringify(items).includes('"over":');
    if (isWindowed) plan = this.windowed(plan, items, width, text);
    if (core.isDistinct && !core.distinctOn) {
      const startup = plan.total + plan.rows * OPERATOR * items.length;
      const rows = this.groups(plan.rows, items.length);
      const lines = [`Group Key: ${items.map((item) => text(item.value)).join(', ')}`];
      plan = join({
        name: 'HashAggregate',
        startup,
        total: startup + rows * TUPLE,
        rows,
        width,
        lines,
        parts: [plan],
      });
    }
    if (query.orderBy.length > 0) {
      const order = query.orderBy.map(({ value: own, isDown }) => {
        const key = value(own);
        const shown = text(key);
        const isBare = key.op === 'column' || shown.startsWith('(');
        return `${isBare ? shown : `(${shown})`}${isDown ? ' DESC' : ''}`;
      });
      const cost = sorting(plan, plan.rows, this.most(query, scope));
      plan = join({
        name: 'Sort',
        ...cost,
        rows: plan.rows,
        width,
        lines: [`Sort Key: ${order.join(', ')}`],
        parts: [plan],
      });
    }
    return plan;
  }

  private groups(rows: number, columns: number): number {
    if (columns < 2) return Math.min(200, rows);
    return clamped(Math.min(power(200, columns), Math.max(rows / 10, Math.min(200, rows))));
  }

  private grouped(
    plan: PlanNode,
    keys: readonly Expression[],
    core: SelectCore,
    width: number,
    text: (value: Expression) => string,
    items: readonly { readonly value: Expression }[],
  ): PlanNode {
    const aggregates = countAggregates([items, core.having], this.work);
    const startup = plan.total + plan.rows * OPERATOR * (aggregates + keys.length);
    if (keys.length === 0)
      return join({
        name: 'Aggregate',
        startup,
        total: startup + TUPLE,
        rows: 1,
        width,
        parts: [plan],
      });
    const groups = this.groups(plan.rows, keys.length);
    const rows = core.having
      ? clamped(groups * selectivity(core.having, { table: undefined, rows: groups }))
      : groups;
    const total = startup + groups * (TUPLE + (core.having ? OPERATOR : 0));
    const lines = [
      `Group Key: ${keys.map(text).join(', ')}`,
      ...(core.having ? [`Filter: ${text(core.having)}`] : []),
    ];
    return join({ name: 'HashAggregate', startup, total, rows, width, lines, parts: [plan] });
  }

  private windowed(
    plan: PlanNode,
    items: readonly { readonly value: Expression }[],
    width: number,
    text: (value: Expression) => string,
  ): PlanNode {
    const over = firstWindow(items);
    const keys = [...over.partitionBy, ...over.orderBy.map((order) => order.value)];
    const shown = keys.map((key, i) => {
      const order = over.orderBy[i - over.partitionBy.length];
      return `${text(key)}${order?.isDown === true ? ' DESC' : ''}`;
    });
    const sorted =
      keys.length === 0
        ? plan
        : join({
            name: 'Sort',
            ...sorting(plan, plan.rows),
            rows: plan.rows,
            width: plan.width,
            lines: [`Sort Key: ${shown.join(', ')}`],
            parts: [plan],
          });
    const total = sorted.total + plan.rows * (TUPLE + OPERATOR * Math.max(1, keys.length + 1 - 1));
    return join({
      name: 'WindowAgg',
      startup: sorted.startup,
      total,
      rows: plan.rows,
      width,
      parts: [sorted],
    });
  }

  private source(
    source: Source,
    scope: Scope,
    parts: readonly Expression[],
    used: ReadonlySet<string>,
  ): PlanNode {
    const plan = planSource(source, scope);
    const counted = this.isRun ? plan.run().length : undefined;
    switch (source.op) {
      case 'table':
        return this.table(source, scope, plan.columns, parts, used);
      case 'query': {
        const inner = this.query(source.query, scope);
        const isPlain = inner.name.startsWith('Seq Scan') || inner.name.startsWith('Index');
        if (isPlain) return inner;
        return join({
          name: `Subquery Scan on ${source.alias}`,
          startup: inner.startup,
          total: inner.total + inner.rows * TUPLE,
          rows: inner.rows,
          width: inner.width,
          parts: [inner],
        });
      }
      case 'call': {
        const { name } = source.call;
        const alias = source.alias === undefined || source.alias === name ? '' : ` ${source.alias}`;
        const rows = name === 'generate_series' ? plan.run().length : 100;
        return join({
          name: `Function Scan on ${name}${alias}`,
          startup: 0,
          total: Math.max(rows, 1) * TUPLE,
          rows: clamped(rows),
          width: this.width(plan.columns),
          parts: [],
          ...(counted !== undefined && { counted }),
        });
      }
      case 'join':
        return this.join(source, scope, parts, used, counted);
    }
  }

  private table(
    source: Source & { readonly op: 'table' },
    scope: Scope,
    columns: readonly ScopeColumn[],
    parts: readonly Expression[],
    used: ReadonlySet<string>,
  ): PlanNode {
    const own = { ...scope, columns, outer: scope };
    const common = scope.common.get(source.table.name) as { query?: Query } | undefined;
    const alias = source.alias ?? source.table.name;
    if (common?.query) return this.query(common.query, scope);
    if (common) {
      const rows = 100;
      return join({
        name: `CTE Scan on ${alias}`,
        startup: 0,
        total: rows * 0.02,
        rows,
        width: this.width(columns),
        parts: [],
      });
    }
    const view = entry(this.work.database.views, keyOf(source.table));
    const table = entry(this.work.database.tables, keyOf(source.table));
    if (view && !view.rows) {
      const query = parseQuery(view.text, this.work.around.dialect);
      return this.query(query, outermost(this.work));
    }
    const relation: Relation = { name: source.table.name, alias, table, columns: columns };
    const mine = parts.filter((part) => isOf(part, own));
    return scanOf(relation, mine, {
      scope: own,
      used,
      isRun: this.isRun,
      isSingle: used.has('*single'),
      width: (columns) => this.width(columns),
    });
  }

  private join(
    source: Source & { readonly op: 'join' },
    scope: Scope,
    parts: readonly Expression[],
    used: ReadonlySet<string>,
    counted: number | undefined,
  ): PlanNode {
    const [left, right] = [source.left, source.right].map((side) => planSource(side, scope));
    const both = { ...scope, columns: [...left!.columns, ...right!.columns], outer: scope };
    const on = [
      ...(source.on ? conjuncts(source.on) : []),
      ...(source.kind === 'inner' ? parts : []),
    ];
    const sides = [source.left, source.right].map((side) =>
      this.source(side, scope, parts, used),
    ) as [PlanNode, PlanNode];
    const shared = source.using?.map(({ name }) => name) ?? [];
    const isAcross = (part: Expression) =>
      isEquation(part) &&
      [left!, right!].every((side) => !isOf(part, { ...both, columns: side.columns })) &&
      isOf(part, both);
    const equations = on.filter(isAcross);
    const style = { scope: both, isPlan: true, isQualified: true };
    const kind = { inner: '', left: 'Left ', right: 'Right ', full: 'Full ' }[source.kind];
    const count = counted === undefined ? {} : { counted };
    if (equations.length === 0 && shared.length === 0) return nestedLoop(sides, kind, count);
    const conditions = (isTurned: boolean, outer: PlanNode, inner: PlanNode) => [
      ...equations.map((part) => turnedText(deparsed(part, style), isTurned)),
      ...shared.map((name) => `(${aliasOf(outer)}.${name} = ${aliasOf(inner)}.${name})`),
    ];
    return hashJoin(sides, kind, conditions, count);
  }

  change(statement: Of<'insert' | 'update' | 'delete'>): PlanNode {
    const { table: of } = statement;
    const word = { insert: 'Insert', update: 'Update', delete: 'Delete' }[statement.kind];
    const scope = outermost(this.work);
    const name = `${word} on ${of.name}`;
    const above = (plan: PlanNode) =>
      join({ name, startup: plan.startup, total: plan.total, rows: 0, width: 0, parts: [plan] });
    if (statement.kind === 'insert') {
      const plan = this.query(statement.query, scope);
      const { columns } = planSource({ op: 'table', table: of, columns: [] }, scope);
      return above({ ...plan, width: this.width(columns) });
    }
    const source: Source = { op: 'table', table: of, columns: [] };
    const parts = statement.where ? conjuncts(statement.where) : [];
    const plan = this.source(source, scope, parts, new Set(['*single']));
    const set = statement.kind === 'update' ? statement.set.map(([column]) => column.name) : [];
    const changed = planSource(source, scope).columns.filter((column) => set.includes(column.name));
    return above({ ...plan, width: this.width(changed) + 6 });
  }
}

const aliasOf = (plan: PlanNode): string => {
  const words = / on (.+)$/.exec(plan.name)?.[1]?.split(' ');
  return words?.at(-1) ?? (plan.parts[0] ? aliasOf(plan.parts[0]) : '?');
};

/** The outer side of the join stands first. */
const turnedText = (text: string, isTurned: boolean) =>
  isTurned ? text.replace(/^\((.*) = (.*)\)$/, '($2 = $1)') : text;

const relationsOf = (source: Source | undefined): readonly Source[] =>
  !source
    ? []
    : source.op === 'join'
      ? [...relationsOf(source.left), ...relationsOf(source.right)]
      : [source];

/** Whether all names of an expression are columns of that scope alone. */
function isOf(value: unknown, scope: Scope): boolean {
  if (typeof value !== 'object' || value === null) return true;
  const node = value as Expression;
  if (node.op === 'query') return false;
  if (node.op === 'column') return columnIndex(scope, node) >= 0;
  return Object.values(value).every((part) => isOf(part, scope));
}

function uses(value: unknown, name: string): number {
  if (typeof value !== 'object' || value === null) return 0;
  const node = value as { op?: string; table?: { name?: string } };
  const own = node.op === 'table' && node.table?.name === name ? 1 : 0;
  return Object.values(value).reduce<number>((sum, part) => sum + uses(part, name), own);
}

function countAggregates(value: unknown, work: Work): number {
  if (typeof value !== 'object' || value === null) return 0;
  const { op } = value as { op?: string };
  if (op === 'query') return 0;
  const isOne = op === 'call' && hasAggregate({ ...value, args: [] }, work);
  return Object.values(value).reduce<number>(
    (sum, part) => sum + countAggregates(part, work),
    Number(isOne),
  );
}

function firstWindow(value: unknown): NonNullable<(Expression & { op: 'call' })['over']> {
  const none = { partitionBy: [], orderBy: [] };
  if (typeof value !== 'object' || value === null) return none;
  const { over } = value as { over?: typeof none };
  if (over) return over;
  for (const part of Object.values(value)) {
    const found = firstWindow(part);
    if (found.partitionBy.length + found.orderBy.length > 0) return found;
  }
  return none;
}

/** The columns that a query names; `*` alone stands for all. */
function usedColumns(value: unknown, scope: Scope): Set<string> {
  const names = new Set<string>();
  const visit = (part: unknown): void => {
    if (typeof part !== 'object' || part === null) return;
    const node = part as Expression & { raw?: string };
    if (node.op === 'column') names.add(node.name);
    if (node.raw !== undefined && node.raw.endsWith('*') && !('value' in node))
      for (const column of scope.columns) names.add(column.name);
    for (const inner of Object.values(part)) visit(inner);
  };
  visit(value);
  const aliases = new Set(scope.columns.map((column) => column.table));
  if (aliases.size < 2) names.add('*single');
  return names;
}
