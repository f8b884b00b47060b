/** Puts rows into a table and keeps its promises: required columns, checks, keys, rows that it refers to. */
import { equalityKey } from './collation.ts';
import { coerce } from './coercion.ts';
import { comparerOf } from './comparison.ts';
import { compile } from './compile.ts';
import {
  entry,
  withTable,
  type Check,
  type ForeignKey,
  type Key,
  type Row,
  type Table,
} from './database.ts';
import { SqlError, said } from './errors.ts';
import { parseExpression } from './parser.ts';
import { outermost } from './query.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import { tableColumns } from './sources.ts';
import { sqliteKey } from './sqlite-values.ts';
import type { SqlValue } from './statements.ts';
import { shownText, textOf } from './text-of.ts';
import type { Work } from './work.ts';

/** The values of some columns as one text; undefined if one is null, which equals nothing. */
export function valuesKey(row: Row, places: readonly number[], work: Work): string | undefined {
  return keyText(
    places.map((place) => row[place] ?? null),
    work,
  );
}

function keyText(values: readonly SqlValue[], { around }: Work): string | undefined {
  if (values.includes(null)) return undefined;
  const { collation, dialect } = around;
  if (dialect === 'sqlite') return JSON.stringify(values.map(sqliteKey));
  if (values.length === 1 && typeof values[0] === 'number') return String(values[0]);
  return JSON.stringify(values.map((value) => equalityKey(textOf(value).trimEnd(), collation)));
}

export const placesOf = ({ columns }: Table, names: readonly string[]) =>
  names.map((name) => columns.findIndex((column) => column.name === name));

interface Index {
  readonly key: Key;
  readonly of: (row: Row) => string | undefined;
  readonly rows: Map<string, Row>;
}

/** Rows by their keys. Whoever changes a table takes them along to its next rows. */
const known = new WeakMap<readonly Row[], Map<string, Map<string, Row>>>();
const nameOf = ({ columns, parts = [], where = '' }: Key) =>
  JSON.stringify([columns, parts, where]);

export class TableWriter {
  private readonly work: Work;
  readonly name: string;
  readonly table: Table;
  /** Undefined where a row is gone. */
  readonly rows: (Row | undefined)[];
  readonly scope: Scope;
  private readonly indexes: readonly Index[];
  private readonly checks: readonly (Check & { readonly typed: Typed })[];
  private readonly defaults = new Map<number, Typed>();
  private readonly generated: readonly (readonly [place: number, typed: Typed])[];
  private readonly touched = new Set<number>();
  private isShorter = false;
  next: number;

  constructor(work: Work, name: string, alias = name) {
    this.work = work;
    this.name = name;
    this.table = entry(work.database.tables, name)!;
    this.rows = [...this.table.rows];
    this.next = work.around.dialect === 'sqlite' ? nextRowid(this.table) : this.table.next;
    this.scope = { ...outermost(work), columns: tableColumns(this.table, alias) };
    const { dialect } = work.around;
    const own = { ...this.scope, columns: tableColumns(this.table, name) };
    const understand = (text: string) => compile(parseExpression(text, dialect), own);
    this.checks = this.table.checks.map((check) => ({ ...check, typed: understand(check.text) }));
    this.generated = this.table.columns.flatMap(({ generated }, i) =>
      generated === undefined ? [] : [[i, understand(generated)] as const],
    );
    work.spend(this.rows.length / 20);
    const kept = known.get(this.table.rows);
    known.delete(this.table.rows);
    this.indexes = this.table.keys.map((key) => {
      const of = this.keyOf(key, understand);
      const found = kept?.get(nameOf(key));
      const rows = found ?? new Map<string, Row>();
      if (!found) {
        work.spend(this.rows.length);
        for (const row of this.table.rows) {
          const value = of(row);
          if (value !== undefined) rows.set(value, row);
        }
      }
      return { key, of, rows };
    });
  }

  /** An index may be of expressions, and of some rows only. */
  private keyOf(key: Key, understand: (text: string) => Typed): Index['of'] {
    const { work } = this;
    const { parts, where } = key;
    const places = placesOf(this.table, key.columns);
    const isPlain = where === undefined && parts?.every(({ text }) => text === undefined) !== false;
    if (isPlain) return (row) => valuesKey(row, places, work);
    const values = places.map((place, i) => {
      const text = parts?.[i]?.text;
      if (text === undefined) return ({ row }: Frame) => row[place] ?? null;
      return understand(text).run;
    });
    const fits = where === undefined ? undefined : understand(where);
    return (row) => {
      const frame = { row };
      if (fits && fits.run(frame) !== true) return undefined;
      return keyText(
        values.map((value) => value(frame)),
        work,
      );
    };
  }

  /** The value of a column that nobody gave. */
  initial(place: number): SqlValue {
    const column = this.table.columns[place]!;
    if (column.isCounted === true) return this.next++;
    if (column.initial === undefined) return null;
    let typed = this.defaults.get(place);
    if (!typed) {
      typed = compile(
        parseExpression(column.initial, this.work.around.dialect),
        outermost(this.work),
      );
      this.defaults.set(place, typed);
    }
    return coerce(typed.run({ row: [] }), column.type, this.work);
  }

  /** With the columns that are made of others. */
  completed(row: Row): Row {
    if (this.generated.length === 0) return row;
    const next = [...row];
    for (const [place, typed] of this.generated)
      next[place] = coerce(typed.run({ row }), this.table.columns[place]!.type, this.work);
    return next;
  }

  /** The row that has the values of a key already, and that key. */
  conflict(
    row: Row,
    but = -1,
    fits: (key: Key) => boolean = () => true,
  ): { readonly at: number; readonly key: Key } | undefined {
    for (const { key, of, rows } of this.indexes) {
      if (!fits(key)) continue;
      const value = of(row);
      const other = value === undefined ? undefined : rows.get(value);
      if (!other || other === this.rows[but]) continue;
      return { at: this.rows.indexOf(other), key };
    }
    return undefined;
  }

  /** The row as a message shows it. */
  shown(row: Row): string {
    const { columns } = this.table;
    return row
      .map((value, i) => (value === null ? 'null' : clipped(shownText(value, columns[i]!.type))))
      .join(', ');
  }

  /** `given`: the columns that the statement names, for MySQL's words. */
  check(row: Row, but = -1, given?: ReadonlySet<string>): void {
    const { name, table } = this;
    for (const [i, column] of table.columns.entries())
      if (row[i] === null && column.isRequired) {
        const value = given?.has(column.name) === false ? '' : 'given';
        throw new SqlError('null-value', column.name, { table: name, value, row: this.shown(row) });
      }
    for (const check of this.checks)
      if (check.typed.run({ row }) === false)
        throw new SqlError('check-fails', check.name, { table: name, row: this.shown(row) });
    const conflict = this.conflict(row, but);
    if (conflict) throw this.duplicate(row, conflict.key);
  }

  duplicate(row: Row, key: Key): SqlError {
    const { dialect } = this.work.around;
    const places = placesOf(this.table, key.columns);
    const texts = key.columns.map((column, i) => key.parts?.[i]?.text ?? column);
    const values = places.map((place, i) => {
      const text = key.parts?.[i]?.text;
      if (text === undefined) return textOf(row[place]!);
      return textOf(compile(parseExpression(text, dialect), this.scope).run({ row }));
    });
    return new SqlError('duplicate-key', key.name, {
      table: this.name,
      column: texts.join(', '),
      value: values.join(', '),
      row: values.join('-'),
      hint: key.isPrimary ? 'PRIMARY' : key.name,
    });
  }

  add(row: Row): void {
    this.work.keep();
    this.rows.push(row);
    this.index(row);
    this.touched.add(this.rows.length - 1);
    const counted = this.table.columns.findIndex((column) => column.isCounted === true);
    const number = Number(row[counted] ?? 0);
    if (counted >= 0 && number >= this.next) this.next = number + 1;
  }

  replace(at: number, row: Row): void {
    this.remove(at);
    this.rows[at] = row;
    this.index(row);
    this.touched.add(at);
  }

  remove(at: number): void {
    const row = this.rows[at]!;
    for (const { of, rows } of this.indexes) {
      const value = of(row);
      if (value !== undefined && rows.get(value) === row) rows.delete(value);
    }
    this.rows[at] = undefined;
    this.isShorter = true;
  }

  private index(row: Row): void {
    for (const { of, rows } of this.indexes) {
      const value = of(row);
      if (value !== undefined) rows.set(value, row);
    }
  }

  /** Puts the rows back: PostgreSQL writes what changed behind all others, MySQL keeps to the primary key. */
  finish(): void {
    const { work, table, touched } = this;
    const isHeap = work.around.dialect === 'postgres';
    const rows = this.isShorter ? this.inOrder(isHeap) : (this.rows as Row[]);
    const isRowid = table.columns.some((column) => column.isCounted);
    const isSorted = work.around.dialect !== 'sqlite' || isRowid;
    const primary = isSorted ? table.keys.find((key) => key.isPrimary) : undefined;
    const from = this.isShorter ? 0 : table.rows.length;
    if (!isHeap && primary && touched.size > 0) sortBy(rows, from, table, primary, work);
    const changed = { ...(entry(work.database.tables, this.name) ?? table), rows, next: this.next };
    work.database = withTable(work.database, this.name, changed);
    known.set(rows, new Map(this.indexes.map((index) => [nameOf(index.key), index.rows])));
    if (touched.size > 0)
      this.checkParents(
        rows.length === 0
          ? []
          : [...touched].map((i) => this.rows[i]).filter((row) => row !== undefined),
      );
  }

  private inOrder(isHeap: boolean): Row[] {
    const { touched } = this;
    const still: Row[] = [];
    const moved: Row[] = [];
    for (const [i, row] of this.rows.entries())
      if (row) (isHeap && touched.has(i) ? moved : still).push(row);
    for (const row of moved) still.push(row);
    return still;
  }

  private checkParents(rows: readonly Row[]): void {
    if (this.work.around.variables['@@foreign_key_checks'] === 0) return;
    for (const key of this.table.foreign)
      if (!this.work.defers(key)) checkParents(this.work, this.name, key, rows);
  }
}

/** SQLite gives the number behind the greatest one there is, unless AUTOINCREMENT forbids to give one again. */
function nextRowid({ columns, rows, next }: Table): number {
  const place = columns.findIndex((column) => column.isCounted === true);
  if (place < 0 || columns[place]!.isNeverAgain === true) return next;
  return Math.max(0, Number(rows.at(-1)?.[place] ?? 0)) + 1;
}

/** `from`: rows before that place are in order. */
function sortBy(rows: Row[], from: number, table: Table, key: Key, work: Work): void {
  const places = placesOf(table, key.columns);
  const compares = places.map((place) =>
    comparerOf(table.columns[place]!.type, table.columns[place]!.type, work),
  );
  const compare = (a: Row, b: Row) => {
    for (const [i, place] of places.entries()) {
      const order = compares[i]!(a[place]!, b[place]!);
      if (order !== 0) return order;
    }
    return 0;
  };
  let at = Math.max(1, from);
  while (at < rows.length && compare(rows[at - 1]!, rows[at]!) <= 0) at++;
  if (at >= rows.length) return;
  work.spend(rows.length);
  rows.sort(compare);
}

const clipped = (text: string) => (text.length > 64 ? `${text.slice(0, 64)}...` : text);

/** The rows of a table by some of its columns, which are a key of it. */
export function rowsByKey(
  table: Table,
  columns: readonly string[],
  places: readonly number[],
  work: Work,
): ReadonlyMap<string, Row> {
  const all = known.get(table.rows) ?? new Map<string, Map<string, Row>>();
  known.set(table.rows, all);
  const name = JSON.stringify([columns, [], '']);
  let found = all.get(name);
  if (found) return found;
  work.spend(table.rows.length);
  found = new Map();
  for (const row of table.rows) {
    const value = valuesKey(row, places, work);
    if (value !== undefined) found.set(value, row);
  }
  all.set(name, found);
  return found;
}

/** The rows that these refer to have to be there. */
export function checkParents(
  work: Work,
  name: string,
  key: ForeignKey,
  rows: readonly Row[],
): void {
  const parent = entry(work.database.tables, key.table);
  const table = entry(work.database.tables, name)!;
  if (!parent) return;
  // SQLite checks the definition only when it is used.
  if (work.around.dialect === 'sqlite' && rows.length > 0 && !isUniqueIn(parent, key.targets))
    throw said('', `foreign key mismatch - "${name}" referencing "${key.table}"`);
  const own = placesOf(table, key.columns);
  const theirs = placesOf(parent, key.targets);
  const parents = rowsByKey(parent, key.targets, theirs, work);
  const isOwn = key.table === name;
  for (const row of rows) {
    const value = valuesKey(row, own, work);
    if (value === undefined || parents.has(value)) continue;
    if (isOwn && rows.some((other) => valuesKey(other, theirs, work) === value)) continue;
    throw new SqlError('no-parent', key.name, {
      table: name,
      column: key.columns.join(', '),
      other: key.table,
      hint: key.targets.join(', '),
      value: own.map((place) => textOf(row[place]!)).join(', '),
    });
  }
}

export const isUniqueIn = (table: Table, columns: readonly string[]): boolean =>
  table.keys.some((key) => [...key.columns].sort().join() === [...columns].sort().join());
