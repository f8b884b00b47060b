/** Joins of two sources: by looking rows up where a condition names what is equal, else each with each. */
import { binary, hashOf } from './binary.ts';
import { isTrue } from './comparison.ts';
import { compile, condition } from './compile.ts';
import type { Row } from './database.ts';
import { said } from './errors.ts';
import { conjuncts, isEquation, isOnlyOf } from './lookup.ts';
import { columnIndex, type Frame, type Scope, type ScopeColumn, type Typed } from './scope.ts';
import type { SourcePlan } from './sources.ts';
import type { Expression, Named, Source } from './statements.ts';

export type Join = Source & { readonly op: 'join' };

/** `more`: what WHERE asks for besides. */
export function planJoin(
  join: Join,
  left: SourcePlan,
  right: SourcePlan,
  scope: Scope,
  more: readonly Expression[],
): SourcePlan {
  const { work } = scope;
  const twice = aliasesOf(left).find((alias) => alias !== '' && aliasesOf(right).includes(alias));
  if (twice !== undefined) throw said('42712', `table name "${twice}" specified more than once`);
  const shared = sharedColumns(join, left, right);
  const columns = joinedColumns(join, shared, left, right);
  const inner: Scope = {
    ...scope,
    columns: [...left.columns, ...right.columns.map(hidden(shared))],
    outer: scope,
    grouped: undefined,
    windows: undefined,
    sets: undefined,
    place: 'JOIN conditions',
  };
  const on = join.on && condition(join.on, inner, 'JOIN/ON');
  const equal = shared.map((name) => sameColumn(name, left, right, inner));
  const isBare = !on && equal.length === 0;
  const fits = (frame: Frame) =>
    (!on || isTrue(on.run(frame))) && equal.every(({ test }) => isTrue(test.run(frame)));
  const equations = [
    ...(join.on ? conjuncts(join.on) : []),
    ...(join.kind === 'inner' ? more : []),
  ].filter(isEquation);
  const keys = [
    ...equal.flatMap(({ key }) => key ?? []),
    ...equations.flatMap((one) => keyOf(one.args, left, right, inner) ?? []),
  ];
  const isLateral = right.isLateral === true;
  const empty = (plan: SourcePlan) => plan.columns.map(() => null);
  const { kind } = join;
  const run = (outer?: Frame): Row[] => {
    const own = left.run(outer);
    let others = isLateral ? [] : right.run(outer);
    const found = keys.length > 0 && !isLateral ? lookup(keys, others, outer) : undefined;
    const met = new Set<Row>();
    const rows: Row[] = [];
    const add = (row: Row) => {
      work.keep();
      rows.push(row);
    };
    for (const a of own) {
      let isAlone = true;
      if (isLateral) others = right.run({ row: a, outer });
      const candidates = found ? found({ row: a, outer }) : others;
      work.spend(candidates.length + 1);
      for (const b of candidates) {
        const row = [...a, ...b];
        if (!isBare && !fits({ row, outer })) continue;
        add(row);
        isAlone = false;
        if (kind === 'right' || kind === 'full') met.add(b);
      }
      if (isAlone && (kind === 'left' || kind === 'full')) add([...a, ...empty(right)]);
    }
    if (kind === 'right' || kind === 'full')
      for (const b of others) if (!met.has(b)) add([...empty(left), ...b]);
    return shared.length > 0 && kind !== 'inner' && kind !== 'left'
      ? rows.map((row) => merged(row, equal))
      : rows;
  };
  return { columns, run };
}

const hidden = (shared: readonly Named[]) => {
  const names = new Set(shared.map((name) => name.name));
  return (column: ScopeColumn) => (names.has(column.name) ? { ...column, isHidden: true } : column);
};

/** Columns that USING names come first. */
function joinedColumns(
  { kind }: Join,
  shared: readonly Named[],
  left: SourcePlan,
  right: SourcePlan,
): ScopeColumn[] {
  const all = [...left.columns, ...right.columns.map(hidden(shared))];
  const order = new Map(shared.map(({ name }, i) => [name, i - shared.length]));
  return all.map((own, i) => {
    const isLeft = i < left.columns.length;
    const isOpen = kind === 'full' || kind === (isLeft ? 'right' : 'left');
    const column = isOpen ? { ...own, isRequired: false } : own;
    const place = isLeft ? order.get(column.name) : undefined;
    return place === undefined ? column : { ...column, first: place };
  });
}

/** Of a column that both sides share, the value that there is. */
function merged(row: Row, equal: readonly Shared[]): Row {
  const next = [...row];
  for (const { places } of equal) next[places[0]] ??= row[places[1]] ?? null;
  return next;
}

interface Key {
  readonly left: Typed;
  readonly right: Typed;
  readonly hash: (value: Exclude<Row[number], null>) => string | number;
}

/** An equation whose sides belong to one table each. */
function keyOf(
  args: readonly Expression[],
  left: SourcePlan,
  right: SourcePlan,
  scope: Scope,
): Key | undefined {
  const [own, other] = [left, right].map((side) => ({ ...scope, columns: side.columns })) as [
    Scope,
    Scope,
  ];
  const isOf = (value: Expression, side: Scope, not: Scope) =>
    value.op !== 'value' &&
    isOnlyOf(value, (one) => columnIndex(side, one) >= 0 && columnIndex(not, one) < 0);
  const [a, b] = args as [Expression, Expression];
  const pair = isOf(a, own, other) && isOf(b, other, own) ? [a, b] : [b, a];
  if (!isOf(pair[0]!, own, other) || !isOf(pair[1]!, other, own)) return undefined;
  const x = compile(pair[0]!, own);
  const y = compile(pair[1]!, other);
  const hash = hashOf(x.type, y.type, scope.work);
  return hash && { left: x, right: y, hash };
}

/** For each row of the left side those of the right that some of these conditions leave. */
export function matcher(
  parts: readonly Expression[],
  left: SourcePlan,
  right: SourcePlan,
  scope: Scope,
): () => (frame: Frame) => readonly Row[] {
  const inner = { ...scope, columns: [...left.columns, ...right.columns] };
  const keys = parts.filter(isEquation).flatMap((one) => keyOf(one.args, left, right, inner) ?? []);
  return () => {
    const rows = right.run();
    return keys.length > 0 ? lookup(keys, rows, undefined) : () => rows;
  };
}

function lookup(keys: readonly Key[], rows: readonly Row[], outer: Frame | undefined) {
  const keyFor = (side: 'left' | 'right', frame: Frame): string | number | undefined => {
    const parts: (string | number)[] = [];
    for (const key of keys) {
      const value = key[side].run(frame);
      if (value === null) return undefined;
      parts.push(key.hash(value));
    }
    return parts.length === 1 ? parts[0] : JSON.stringify(parts);
  };
  const groups = new Map<string | number, Row[]>();
  for (const row of rows) {
    const key = keyFor('right', { row, outer });
    if (key === undefined) continue;
    const group = groups.get(key);
    if (group) group.push(row);
    else groups.set(key, [row]);
  }
  return (frame: Frame): readonly Row[] => {
    const key = keyFor('left', frame);
    return key === undefined ? [] : (groups.get(key) ?? []);
  };
}

const aliasesOf = ({ columns }: SourcePlan) => [...new Set(columns.map((column) => column.table))];

/** What USING names, or what both sides of a natural join have. */
function sharedColumns(join: Join, left: SourcePlan, right: SourcePlan): readonly Named[] {
  if (join.using) return join.using;
  if (join.isNatural !== true) return [];
  return left.columns
    .filter((column) => right.columns.some((other) => other.name === column.name))
    .map(({ name }) => ({ name, at: 0 }));
}

interface Shared {
  readonly test: Typed;
  readonly key: Key | undefined;
  readonly places: readonly [left: number, right: number];
}

function sameColumn(
  { name, at }: Named,
  left: SourcePlan,
  right: SourcePlan,
  scope: Scope,
): Shared {
  const column: Expression & { readonly op: 'column' } = { op: 'column', name, at };
  const find = (side: SourcePlan, word: string) => {
    const index = columnIndex({ ...scope, columns: side.columns }, column);
    if (index >= 0) return index;
    throw said(
      '42703',
      `column "${name}" specified in USING clause does not exist in ${word} table`,
      { at },
    );
  };
  const a = find(left, 'left');
  const b = find(right, 'right');
  const typed = (index: number, { type }: ScopeColumn): Typed => ({
    type,
    run: (frame) => frame.row[index] ?? null,
  });
  const x = left.columns[a]!;
  const y = right.columns[b]!;
  const far = left.columns.length + b;
  const hash = hashOf(x.type, y.type, scope.work);
  return {
    test: binary('=', [typed(a, x), typed(far, y)], at, scope),
    key: hash && { left: typed(a, x), right: typed(b, y), hash },
    places: [a, far],
  };
}
