/** What SET and a list of values make of a row, as its columns keep it. */
import { coerce } from './coercion.ts';
import { compile } from './compile.ts';
import { meantAs } from './conversion.ts';
import type { Row } from './database.ts';
import { SqlError, said } from './errors.ts';
import { isNumber, kindOf } from './kinds.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import type { Assignment, Column, Named, SqlValue } from './statements.ts';
import type { TableWriter } from './table-writer.ts';
import { sqliteStored } from './sqlite-values.ts';
import { shownText } from './text-of.ts';
import type { Work } from './work.ts';

export function placeOf(writer: TableWriter, { name, at }: Named): number {
  const isLax = writer.scope.work.around.dialect !== 'postgres';
  const place = writer.table.columns.findIndex(
    (column) => column.name === name || (isLax && column.name.toLowerCase() === name.toLowerCase()),
  );
  if (place < 0) throw new SqlError('no-column', name, { table: writer.name, at });
  return place;
}

/** Where a value is going to, for what is said of it. */
export interface Place {
  readonly column: Column;
  readonly table: string;
}

/** Whether a value of one type may be stored as another without a cast. */
function isStorable(from: string, to: string): boolean {
  const a = kindOf(from);
  const b = kindOf(to);
  if (a === b || a === 'unknown' || b === 'text') return true;
  if (isNumber(from) && isNumber(to)) return true;
  if (b === 'other' || a === 'other') return from === to || a !== 'other';
  return (a === 'span' && b === 'time') || (a === 'instant' && b === 'time');
}

export function stored(
  value: SqlValue,
  from: string,
  { column, table }: Place,
  work: Work,
  at?: number,
): SqlValue {
  if (from === column.type) return value;
  if (work.around.dialect === 'sqlite') return sqliteStored(value, column.type, from);
  const isMysql = work.around.dialect === 'mysql';
  const isTruth = typeof value === 'boolean';
  const facts = { table, column: column.name, ...(at !== undefined && { at }) };
  if (isMysql) return coerce(isTruth ? Number(value) : value, column.type, work, facts);
  if (kindOf(column.type) === 'text' && value !== null && from !== 'unknown')
    return coerce(isTruth ? String(value) : shownText(value, from), column.type, work, facts);
  const result = coerce(value, column.type, work, facts);
  if (kindOf(column.type) === 'other') work.hooks.checkDomain(column.type, result);
  return result;
}

/** An expression as a column keeps it. */
export function fitting(
  typed: Typed,
  place: Place,
  work: Work,
  where = -1,
): (frame: Frame) => SqlValue {
  const { column } = place;
  const isPostgres = work.around.dialect === 'postgres';
  const isOpen = typed.type === 'unknown' && typed.at !== undefined;
  if (isPostgres && !isStorable(typed.type, column.type))
    throw said(
      '42804',
      `column "${column.name}" is of type ${column.type.replace(/\(.*\)/, '')} but expression is of type ${typed.type.replace(/\(.*\)/, '')}`,
      {
        ...(where >= 0 && { at: where }),
        hint: 'You will need to rewrite or cast the expression.',
      },
    );
  const at = isOpen ? typed.at : undefined;
  // Text that is too long is refused when it is stored, not where it stands.
  const isPlain = kindOf(column.type) !== 'other' && !column.type.startsWith('character');
  const known = isOpen && isPlain ? meantAs(typed, column.type, work) : typed;
  return (frame) => stored(known.run(frame), known.type, place, work, at);
}

/** The row that assignments make of another. */
export function assignments(
  set: readonly Assignment[],
  scope: Scope,
  writer: TableWriter,
): (row: Row, frame: Frame) => Row {
  const { work } = scope;
  const seen = new Set<number>();
  const parts = set.map(([name, value]) => {
    const place = placeOf(writer, name);
    if (seen.has(place) && work.around.dialect === 'postgres')
      throw said('42601', `multiple assignments to same column "${name.name}"`);
    seen.add(place);
    const column = writer.table.columns[place]!;
    if (value.op === 'default') return [place, () => writer.initial(place)] as const;
    refuseMade(column, 'updated');
    const to = { column, table: writer.name };
    const at = 'at' in value ? value.at : -1;
    return [place, fitting(compile(value, scope), to, work, at)] as const;
  });
  return (row, frame) => {
    const next = [...row];
    for (const [place, value] of parts) next[place] = value(frame);
    return next;
  };
}

/** Columns that nobody sets: those made of others, and GENERATED ALWAYS AS IDENTITY. */
export function refuseMade(column: Column, how: 'inserted' | 'updated', overrides = false): void {
  const { name, generated, identity } = column;
  const sentence = (text: string, detail: string, hint = '') =>
    said('428C9', text, { detail, ...(hint !== '' && { hint }) });
  const text =
    how === 'updated'
      ? `column "${name}" can only be updated to DEFAULT`
      : `cannot insert a non-DEFAULT value into column "${name}"`;
  if (generated !== undefined) throw sentence(text, `Column "${name}" is a generated column.`);
  if (identity !== 'ALWAYS' || overrides) return;
  const detail = `Column "${name}" is an identity column defined as GENERATED ALWAYS.`;
  throw sentence(
    text,
    detail,
    how === 'inserted' ? 'Use OVERRIDING SYSTEM VALUE to override.' : '',
  );
}
