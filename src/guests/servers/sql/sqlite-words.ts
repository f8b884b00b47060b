/** SQLite's own sentences for what goes wrong, and the class that Python raises. */
import type { SqlError } from './errors.ts';
import { functionNamed } from './functions.ts';

export interface SqliteFailure {
  readonly type: 'OperationalError' | 'IntegrityError' | 'NotSupportedError';
  readonly text: string;
}

const refused = (text: string): SqliteFailure => ({ type: 'OperationalError', text });
const broken = (text: string): SqliteFailure => ({ type: 'IntegrityError', text });
const columnsOf = (table: string, columns: string) =>
  columns
    .split(', ')
    .map((column) => `${table}.${column}`)
    .join(', ');

/** `isInsert`: a column that is missing is looked for in the table alone. */
export function sqliteFailure(error: SqlError, isInsert: boolean, text: string): SqliteFailure {
  const { kind, subject, facts } = error;
  const { table = '', column = '' } = facts;
  const word = /^\w+/.exec(text.slice(facts.at ?? text.length))?.[0] ?? subject;
  switch (kind) {
    case 'syntax':
      return refused(subject === '' ? 'incomplete input' : `near "${subject}": syntax error`);
    case 'open-string':
    case 'number-junk':
      return refused(`unrecognized token: "${subject}"`);
    case 'no-table':
      return refused(`no such table: ${subject}`);
    case 'table-exists':
      return refused(`table ${subject} already exists`);
    case 'no-column':
      return refused(
        isInsert && table !== ''
          ? `table ${table} has no column named ${subject}`
          : `no such column: ${subject}`,
      );
    case 'no-alias':
      return refused(`no such column: ${subject}.${column}`);
    case 'ambiguous-column':
      return refused(`ambiguous column name: ${subject}`);
    case 'column-exists':
      return refused(`duplicate column name: ${subject}`);
    case 'duplicate-key':
      return broken(`UNIQUE constraint failed: ${columnsOf(table, column)}`);
    case 'null-value':
      return broken(`NOT NULL constraint failed: ${table}.${subject}`);
    case 'check-fails':
      return broken(`CHECK constraint failed: ${subject}`);
    case 'no-parent':
    case 'has-children':
      return broken('FOREIGN KEY constraint failed');
    case 'misplaced-aggregate':
      return refused(`misuse of aggregate: ${word}()`);
    case 'no-function':
      return refused(
        functionNamed(subject, 'sqlite')
          ? `wrong number of arguments to function ${word}()`
          : `no such function: ${word}`,
      );
    case 'column-count':
      return refused(
        `SELECTs to the left and right of ${subject} do not have the same number of result columns`,
      );
    case 'said':
      return refused(SENTENCES[facts.code ?? '']?.(subject) ?? subject);
    default:
      return { type: 'NotSupportedError', text: `not simulated: ${subject || kind}` };
  }
}

const quotedIn = (text: string) => /"([^"]*)"/.exec(text)?.[1] ?? '';
/** What the engine says in PostgreSQL's words, by their codes. */
const SENTENCES: Readonly<Record<string, (text: string) => string>> = {
  '42601': (text) =>
    text.startsWith('SELECT *')
      ? 'no tables specified'
      : text.startsWith('VALUES')
        ? 'all VALUES must have the same number of terms'
        : text,
  '42704': (text) => `no such ${text.split(' ')[0]}: ${quotedIn(text)}`,
  '42P01': (text) => `no such table: ${quotedIn(text)}`,
  '42P10': () => 'ON CONFLICT clause does not match any PRIMARY KEY or UNIQUE constraint',
  '42P16': (text) => `table "${quotedIn(text)}" has more than one primary key`,
};
