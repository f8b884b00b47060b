/** What becomes of rows that refer to others, when these go or change. */
import { textOf } from './text-of.ts';
import {
  entry,
  withTable,
  type Database,
  type ForeignKey,
  type Row,
  type Table,
} from './database.ts';
import { SqlError } from './errors.ts';
import { changesOf } from './merge.ts';
import { checkParents, placesOf, valuesKey } from './table-writer.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

interface Child {
  readonly name: string;
  readonly key: ForeignKey;
}

const childrenOf = (work: Work, parent: string): Child[] =>
  Object.entries(work.database.tables).flatMap(([name, table]) =>
    table.foreign.filter((key) => key.table === parent).map((key) => ({ name, key })),
  );

const isOff = (work: Work) => work.around.variables['@@foreign_key_checks'] === 0;

/** Rows are gone from a table: those that refer to them go, too, or lose their reference, or forbid it. */
export function afterRemoval(work: Work, parent: string, gone: readonly Row[]): void {
  if (isOff(work)) return;
  const queue: { readonly name: string; readonly rows: readonly Row[] }[] = [
    { name: parent, rows: gone },
  ];
  const kept: (() => void)[] = [];
  for (let next = queue.shift(); next; next = queue.shift()) {
    const { name, rows } = next;
    const table = entry(work.database.tables, name)!;
    for (const child of childrenOf(work, name)) {
      const found = referring(work, child, table, rows);
      if (found.length === 0) continue;
      const { onDelete } = child.key;
      const own = entry(work.database.tables, child.name)!;
      if (onDelete === 'CASCADE') {
        const left = own.rows.filter((row) => !found.includes(row));
        work.database = withTable(work.database, child.name, { ...own, rows: left });
        queue.push({ name: child.name, rows: found });
      } else if (onDelete === 'SET NULL' || onDelete === 'SET DEFAULT')
        setKey(work, child, found, () => null);
      // Others may still go because of another key.
      else if (onDelete === 'RESTRICT' || !work.defers(child.key))
        kept.push(() => refuse(work, child, table, name, rows));
    }
  }
  for (const check of kept) check();
}

function refuse(work: Work, child: Child, parent: Table, name: string, gone: readonly Row[]): void {
  const [first] = referring(work, child, parent, gone);
  if (!first) return;
  const { key } = child;
  const own = placesOf(entry(work.database.tables, child.name)!, key.columns);
  throw new SqlError('has-children', key.name, {
    table: name,
    other: child.name,
    column: key.targets.join(', '),
    hint: key.columns.join(', '),
    value: own.map((place) => textOf(first[place]!)).join(', '),
  });
}

/** Rows of a child whose reference is among these rows of its parent. */
function referring(work: Work, { name, key }: Child, parent: Table, rows: readonly Row[]): Row[] {
  const table = entry(work.database.tables, name)!;
  const own = placesOf(table, key.columns);
  const theirs = placesOf(parent, key.targets);
  work.spend(table.rows.length + rows.length);
  const values = new Set(rows.map((row) => valuesKey(row, theirs, work)));
  return table.rows.filter((row) => {
    const value = valuesKey(row, own, work);
    return value !== undefined && values.has(value);
  });
}

function setKey(
  work: Work,
  { name, key }: Child,
  rows: readonly Row[],
  to: (row: Row, i: number) => SqlValue,
): void {
  const table = entry(work.database.tables, name)!;
  const places = placesOf(table, key.columns);
  const changed = new Set(rows);
  const next = table.rows.map((row) => {
    if (!changed.has(row)) return row;
    const copy = [...row];
    for (const [i, place] of places.entries()) copy[place] = to(row, i);
    return copy;
  });
  work.database = withTable(work.database, name, { ...table, rows: next });
}

/** Rows of a table have changed, perhaps in what others refer to. */
export function afterChange(
  work: Work,
  parent: string,
  pairs: readonly (readonly [old: Row, now: Row])[],
): void {
  if (isOff(work)) return;
  const table = entry(work.database.tables, parent)!;
  for (const child of childrenOf(work, parent)) {
    const { key } = child;
    const places = placesOf(table, key.targets);
    const moved = pairs.filter(
      ([old, now]) => valuesKey(old, places, work) !== valuesKey(now, places, work),
    );
    for (const [old, now] of moved) {
      const found = referring(work, child, table, [old]);
      if (found.length === 0) continue;
      if (key.onUpdate === 'CASCADE') setKey(work, child, found, (_, i) => now[places[i]!]!);
      else if (key.onUpdate.startsWith('SET')) setKey(work, child, found, () => null);
      else if (key.onUpdate === 'RESTRICT' || !work.defers(key))
        refuse(work, child, table, parent, [old]);
    }
  }
}

/** Checks the changes since `before` against the deferrable foreign keys that are no longer deferred. */
export function checkDeferred(work: Work, before: Database): void {
  const { tables } = work.database;
  const changes = (name: string) =>
    changesOf(entry(before.tables, name) ?? { ...tables[name]!, rows: [] }, tables[name]!);
  for (const [name, { foreign }] of Object.entries(tables))
    for (const key of foreign.filter((each) => each.initially && !work.defers(each))) {
      checkParents(work, name, key, changes(name).come);
      const parent = tables[key.table]!;
      const { gone, come } = changes(key.table);
      const places = placesOf(parent, key.targets);
      const back = new Set(come.map((row) => valuesKey(row, places, work)));
      const lost = [...gone].filter((row) => !back.has(valuesKey(row, places, work)));
      if (lost.length > 0) refuse(work, { name, key }, parent, key.table, lost);
    }
}
