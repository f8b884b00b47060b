/** What SQLite alone writes in a statement: types that are only a wish, and its own options. */
import { notSimulated } from './errors.ts';
import type { ColumnDefinition, Constraint } from './statements.ts';
import type { TokenReader } from './token-reader.ts';
import type { TypeName } from './type-reader.ts';

/** Words that a column's constraints begin with, so that they belong to no type. */
const BEHIND =
  /^(constraint|primary|not|null|unique|check|default|collate|references|generated|as|autoincrement)$/;

/** Any words are a type: what is in them tells which values the column prefers (datatype3.html, 3.1). */
export function sqliteType(reader: TokenReader): TypeName {
  const words: string[] = [];
  for (;;) {
    const { kind, text, raw } = reader.peek();
    if ((kind !== 'word' && kind !== 'name') || (kind === 'word' && BEHIND.test(text))) break;
    reader.take();
    words.push(raw);
  }
  let declared = words.join(' ');
  if (words.length > 0 && reader.isMark('('))
    declared += `(${reader.inParentheses(() => reader.list(() => reader.number())).join(',')})`;
  return { type: preferred(declared), declared, isSerial: false };
}

/** What CREATE TABLE ... AS calls the type of a column. */
export const sqliteDeclared = (type: string): string =>
  ({ bigint: 'INT', integer: 'INT', text: 'TEXT', 'double precision': 'REAL' })[type] ?? '';

function preferred(declared: string): string {
  if (/int/i.test(declared)) return 'bigint';
  if (/char|clob|text/i.test(declared)) return 'text';
  if (/blob/i.test(declared) || declared === '') return 'unknown';
  return /real|floa|doub/i.test(declared) ? 'double precision' : 'bigint';
}

/** A single INTEGER PRIMARY KEY is the number of the row. */
export function withRowid(
  columns: readonly ColumnDefinition[],
  constraints: readonly Constraint[],
): readonly ColumnDefinition[] {
  const key = [...columns.flatMap((own) => own.constraints), ...constraints].find(
    (constraint) => constraint.op === 'key' && constraint.isPrimary,
  );
  if (key?.op !== 'key' || key.columns.length !== 1) return columns;
  return columns.map((own) => {
    const { name, declared } = own.column;
    const isKey = name.toLowerCase() === key.columns[0]!.name.toLowerCase();
    if (!isKey || declared.toLowerCase() !== 'integer') return own;
    return { ...own, column: { ...own.column, isCounted: true } };
  });
}

/** Behind PRIMARY KEY, UNIQUE and NOT NULL. */
export function readKeyOptions(reader: TokenReader): { readonly isNeverAgain?: boolean } {
  reader.choose('asc', 'desc');
  if (reader.isWord('on') && reader.isWord('conflict', 1))
    throw notSimulated('ON CONFLICT on a constraint');
  return reader.skip('autoincrement') ? { isNeverAgain: true } : {};
}

/** `INSERT OR IGNORE` */
export function readInsertMode(reader: TokenReader): 'replace' | 'ignore' | undefined {
  if (!reader.skip('or')) return undefined;
  const word = reader.choose('replace', 'ignore', 'abort', 'fail', 'rollback');
  if (word === undefined) reader.fail();
  if (word === 'fail' || word === 'rollback') throw notSimulated(`INSERT OR ${word.toUpperCase()}`);
  return word === 'abort' ? undefined : word;
}
