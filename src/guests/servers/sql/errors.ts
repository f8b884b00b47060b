/** What can go wrong with a statement. Each database has its own words for it. */

export type SqlErrorKind =
  | 'syntax'
  | 'aborted'
  | 'open-string'
  | 'open-name'
  | 'open-comment'
  | 'open-dollar'
  | 'empty-name'
  | 'number-junk'
  | 'no-parameter'
  | 'too-deep'
  | 'not-simulated'
  | 'no-table'
  | 'table-exists'
  | 'no-column'
  | 'no-alias'
  | 'ambiguous-column'
  | 'column-exists'
  | 'duplicate-key'
  | 'null-value'
  | 'check-fails'
  | 'no-parent'
  | 'has-children'
  | 'bad-value'
  | 'too-long'
  | 'out-of-range'
  | 'value-count'
  | 'not-grouped'
  | 'misplaced-aggregate'
  | 'no-function'
  | 'no-operator'
  | 'division-by-zero'
  | 'many-rows'
  | 'column-count'
  | 'no-database'
  | 'database-exists'
  /** Something that one of the databases alone can say: `subject` is the sentence, `code` its number. */
  | 'said';

export interface SqlErrorFacts {
  /** Of the word in the statement that it is about. */
  readonly at?: number | undefined;
  readonly table?: string;
  readonly column?: string;
  readonly type?: string;
  readonly value?: string;
  readonly row?: string;
  /** No function of that name is simulated, whatever its arguments. */
  readonly isUnknown?: boolean;
  /** Another table that it is about. */
  readonly other?: string;
  /** What may have been meant. */
  readonly hint?: string;
  readonly detail?: string;
  readonly code?: string;
  /** The statement inside of a function that it is about; `at` is a place in that. */
  readonly inner?: string;
  /** Where in the data: `COPY t, line 3, column a: "x"` */
  readonly context?: string;
}

export class SqlError extends Error {
  readonly kind: SqlErrorKind;
  /** The name or word that it is about. */
  readonly subject: string;
  readonly facts: SqlErrorFacts;

  constructor(kind: SqlErrorKind, subject: string, facts: SqlErrorFacts = {}) {
    super(`${kind}: ${subject}`);
    this.kind = kind;
    this.subject = subject;
    this.facts = facts;
  }
}

/** PostgreSQL's own words, with the code that its manual gives them. */
export const said = (code: string, text: string, facts: SqlErrorFacts = {}) =>
  new SqlError('said', text, { ...facts, code });

export const notSimulated = (what: string) => new SqlError('not-simulated', what);
