/** The rows of COPY, as text or as CSV. */
import { wordTable } from '../../../lib/base/index.ts';
import { coerce } from './coercion.ts';
import { familyOf } from './families.ts';
import { runQuery } from './query.ts';
import type { ResultSet } from './scope.ts';
import { shownText } from './text-of.ts';
import { entry, keyOf, tableNamed, type Row } from './database.ts';
import { SqlError, said } from './errors.ts';
import { placesOf, TableWriter } from './table-writer.ts';
import type { Of, SqlValue } from './statements.ts';
import type { Work } from './work.ts';

const LETTERS: Readonly<Record<string, string>> = wordTable({
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
});

/** A field as text writes it; undefined for null. */
function unescaped(field: string, missing: string): string | null {
  if (field === missing) return null;
  return field.replace(
    /\\(?:([0-7]{1,3})|x([0-9a-f]{1,2})|([\s\S]))/gi,
    (_, octal, hex, letter: string) => {
      if (octal !== undefined) return String.fromCharCode(parseInt(octal, 8) & 255);
      if (hex !== undefined) return String.fromCharCode(parseInt(hex, 16));
      return LETTERS[letter] ?? letter;
    },
  );
}

/** Records of CSV: a line may go on in quotes. */
function csvRecords(text: string, delimiter: string, missing: string): (string | null)[][] {
  const records: (string | null)[][] = [];
  let record: (string | null)[] = [];
  for (let at = 0; at < text.length;) {
    let value = '';
    let isQuoted = false;
    while (at < text.length && text[at] !== delimiter && text[at] !== '\n') {
      if (text[at] !== '"') {
        value += text[at++];
        continue;
      }
      isQuoted = true;
      for (at++; at < text.length; at++) {
        if (text[at] !== '"') value += text[at];
        else if (text[at + 1] === '"') value += text[at++];
        else break;
      }
      at++;
    }
    record.push(
      !isQuoted && value.replace(/\r$/, '') === missing ? null : value.replace(/\r$/, ''),
    );
    if (text[at] === '\n' || at >= text.length) {
      records.push(record);
      record = [];
    }
    at++;
  }
  return records;
}

function recordsOf(
  text: string,
  { isCsv, delimiter, missing, hasHeader }: Of<'copy'>,
): (string | null)[][] {
  const all = isCsv
    ? csvRecords(text, delimiter, missing)
    : text
        .replace(/\n$/, '')
        .split('\n')
        .map((line) =>
          line
            .replace(/\r$/, '')
            .split(delimiter)
            .map((field) => unescaped(field, missing)),
        );
  return hasHeader ? all.slice(1) : all;
}

/** How many rows came in. */
export function copyIn(statement: Of<'copy'>, text: string, work: Work): number {
  const table = tableNamed(work.database, statement.table);
  const name = keyOf(statement.table);
  const { places, columns } = chosen(statement, work);
  const writer = new TableWriter(work, name);
  const records = text === '' ? [] : recordsOf(text, statement);
  for (const [i, record] of records.entries()) {
    const line = i + 1 + Number(statement.hasHeader);
    const context = `COPY ${name}, line ${line}`;
    const whole = `${context}: "${record.map((field) => field ?? '\\N').join(statement.delimiter)}"`;
    const missing = columns[record.length];
    if (missing !== undefined)
      throw said('22P04', `missing data for column "${missing}"`, { context: whole });
    if (record.length > columns.length)
      throw said('22P04', 'extra data after last expected column', { context: whole });
    const values = new Map<number, SqlValue>();
    for (const [at, field] of record.entries()) {
      const { type, name: column } = table.columns[places[at]!]!;
      values.set(
        places[at]!,
        within(`${context}, column ${column}: "${field}"`, () => coerce(field, type, work)),
      );
    }
    const row = table.columns.map((_, at): SqlValue =>
      values.has(at) ? values.get(at)! : writer.initial(at),
    );
    within(whole, () => writer.check(row));
    writer.add(row);
  }
  writer.finish();
  return records.length;
}

/** What goes wrong there says where. */
function within<T>(context: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    const { at: _at, ...facts } = error.facts;
    throw new SqlError(error.kind, error.subject, { ...facts, context });
  }
}

function chosen({ table: of, columns: given }: Of<'copy'>, work: Work) {
  const table = tableNamed(work.database, of);
  const columns =
    given.length > 0 ? given.map(({ name }) => name) : table.columns.map(({ name }) => name);
  const places = placesOf(table, columns);
  const missing = places.indexOf(-1);
  if (missing >= 0) throw new SqlError('no-column', columns[missing]!, { table: keyOf(of) });
  return { places, columns, table };
}

export const escaped = (text: string) =>
  text.replace(/[\\\b\f\n\r\t\v]/g, (letter) => {
    const name = Object.keys(LETTERS).find((own) => LETTERS[own] === letter);
    return `\\${name ?? letter}`;
  });

/** The rows of a table, or of a query. */
function copiedRows(statement: Of<'copy'>, work: Work): ResultSet {
  if (statement.query) return runQuery(statement.query, work);
  const { places, table } = chosen(statement, work);
  const columns = places.map((place) => table.columns[place]!);
  const all = familyOf(work.database, keyOf(statement.table)).flatMap(
    (name) => entry(work.database.tables, name)!.rows,
  );
  return { columns, rows: all.map((row) => places.map((place) => row[place]!)) };
}

export function copyOut(statement: Of<'copy'>, work: Work): string[] {
  const { columns, rows } = copiedRows(statement, work);
  const { isCsv, delimiter, missing, hasHeader } = statement;
  const shown = (value: SqlValue, type: string) => {
    if (value === null) return missing;
    const text = shownText(value, type);
    if (!isCsv) return escaped(text);
    return /["\n\r]/.test(text) || text.includes(delimiter) || text === missing
      ? `"${text.replaceAll('"', '""')}"`
      : text;
  };
  const line = (row: Row) =>
    `${row.map((value, i) => shown(value, columns[i]!.type)).join(delimiter)}\n`;
  work.keep(rows.length);
  const names = columns.map(({ name }) => name);
  return [...(hasHeader ? [`${names.join(delimiter)}\n`] : []), ...rows.map(line)];
}
