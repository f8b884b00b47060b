/** What one database holds: plain data, which is never changed in place. */
import { SqlError, said } from './errors.ts';
import type {
  Action,
  Bounds,
  Column,
  Of,
  Partition,
  SqlValue,
  TableName,
  Trigger,
} from './statements.ts';

export type Row = readonly SqlValue[];

/** How an index was made, if it is more than a list of columns. */
export interface IndexForm {
  /** Each part as it was written, where it is no column; what it is sorted by behind that. */
  readonly parts?: readonly { readonly text?: string; readonly order?: string }[];
  readonly method?: string;
  /** Only rows for which this holds are in it. */
  readonly where?: string;
  readonly included?: readonly string[];
}
export interface Index extends IndexForm {
  readonly name: string;
  readonly columns: readonly string[];
}
export interface Key extends Index {
  readonly isPrimary: boolean;
  /** Made by CREATE UNIQUE INDEX, not by a constraint. */
  readonly isIndex?: boolean;
}
export interface ForeignKey {
  readonly name: string;
  readonly columns: readonly string[];
  readonly table: string;
  readonly targets: readonly string[];
  readonly onDelete: Action;
  readonly onUpdate: Action;
  /** Undefined unless the key is DEFERRABLE. */
  readonly initially?: 'deferred' | 'immediate' | undefined;
}
/** A transaction's SET CONSTRAINTS statements. */
export type Deferred = readonly Of<'set-constraints'>[];
export interface Check {
  readonly name: string;
  readonly text: string;
}
export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly keys: readonly Key[];
  readonly foreign: readonly ForeignKey[];
  readonly checks: readonly Check[];
  /** Indexes that only make things quick. */
  readonly indexes: readonly Index[];
  readonly triggers?: readonly (Trigger & { readonly isOff?: boolean })[];
  readonly partition?: Partition;
  /** The table that this one is a part of. */
  readonly parent?: { readonly table: string; readonly bounds?: Bounds };
  /** ANALYZE has looked at it. */
  readonly isAnalyzed?: boolean;
  /** The session that it goes with. */
  readonly session?: number;
  /** What AUTO_INCREMENT gives next. */
  readonly next: number;
}
export interface View {
  /** What changes of it do instead. */
  readonly rules?: readonly Trigger[];
  readonly columns: readonly string[];
  readonly types: readonly string[];
  readonly text: string;
  /** Of a materialized one, as they were when it was refreshed. */
  readonly rows?: readonly Row[];
}
/** What somebody may do with an object. */
export interface Grant {
  readonly role: string;
  readonly privileges: readonly string[];
}
export interface Sequence {
  /** What it gives next. */
  readonly next: number;
  readonly step: number;
  readonly start: number;
  /** What it gave last, in whatever session. */
  readonly last: number | null;
  readonly least?: number;
  readonly most?: number;
  readonly cycles?: boolean;
  /** `integer`, if it is no bigint. */
  readonly type?: string;
  /** `table.column`, with which it goes. */
  readonly owner?: string;
}
export type Named<T> = Readonly<Record<string, T>>;

/** CREATE DOMAIN, or CREATE TYPE with fields. */
export type MadeType =
  | {
      readonly kind: 'domain';
      readonly type: string;
      readonly isRequired: boolean;
      readonly checks: readonly Check[];
    }
  | {
      readonly kind: 'row';
      readonly fields: readonly { readonly name: string; readonly type: string }[];
    };

/** A function or a procedure that somebody made. */
export interface Routine {
  readonly kind: 'function' | 'procedure';
  readonly args: readonly {
    readonly name?: string;
    readonly type: string;
    readonly mode: 'IN' | 'OUT' | 'INOUT' | 'VARIADIC';
    readonly initial?: string;
  }[];
  /** `void`, `trigger`, the type of a value or of each row. */
  readonly returns: string;
  readonly isSet: boolean;
  /** RETURNS TABLE: its columns are the arguments that come out. */
  readonly isTable: boolean;
  readonly language: string;
  readonly body: string;
  readonly isStrict: boolean;
  readonly owner?: string;
}

/** Names of another schema than `public` have it before them: `sales.orders`. */
export interface Database {
  readonly tables: Named<Table>;
  readonly views: Named<View>;
  readonly sequences: Named<Sequence>;
  readonly enums: Named<readonly string[]>;
  readonly types: Named<MadeType>;
  /** Those of one name have other arguments each. */
  readonly routines: Named<readonly Routine[]>;
  readonly schemas: readonly string[];
  readonly extensions: readonly string[];
  /** By kind and name: `table people`, `column people.age`. */
  readonly comments: Named<string>;
  /** Who made an object, where it was not the first user; by its name, or `schema sales`. */
  readonly owners: Named<string>;
  readonly grants: Named<readonly Grant[]>;
}

export const EMPTY_DATABASE: Database = {
  tables: {},
  views: {},
  sequences: {},
  enums: {},
  types: {},
  routines: {},
  schemas: ['public'],
  extensions: ['plpgsql'],
  comments: {},
  owners: {},
  grants: {},
};

export const keyOf = ({ schema, name }: { readonly schema?: string; readonly name: string }) =>
  schema === undefined ? name : `${schema}.${name}`;

export const entry = <T>(named: Named<T>, name: string): T | undefined =>
  Object.hasOwn(named, name) ? named[name] : undefined;

export function without<T>(named: Named<T>, name: string): Named<T> {
  const { [name]: _gone, ...kept } = named;
  return kept;
}

/** Also for a name such as `__proto__`. */
export const withEntry = <T>(named: Named<T>, name: string, value: T): Named<T> => ({
  ...named,
  [name]: value,
});

export const withTable = (database: Database, name: string, table: Table): Database => ({
  ...database,
  tables: withEntry(database.tables, name, table),
});

export function tableNamed(database: Database, name: TableName): Table {
  const found = entry(database.tables, keyOf(name));
  if (found) return found;
  if (entry(database.views, keyOf(name)))
    throw said('55000', `cannot change view "${name.name}"`, { at: undefined });
  throw new SqlError('no-table', keyOf(name), { at: name.at });
}

/** Numbers that were given are never given again, whatever became of their rows. */
export function withSequences(database: Database, later: Database): Database {
  const given = Object.entries(database.sequences).map(([name, sequence]) => {
    return [name, entry(later.sequences, name) ?? sequence] as const;
  });
  const tables = Object.entries(database.tables).map(([name, table]) => {
    const next = entry(later.tables, name)?.next ?? 0;
    return [name, next > table.next ? { ...table, next } : table] as const;
  });
  return { ...database, sequences: Object.fromEntries(given), tables: Object.fromEntries(tables) };
}
