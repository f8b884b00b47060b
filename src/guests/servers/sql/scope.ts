/** What names mean in a statement, and the rows that values are made of. */
import type { Database, Row } from './database.ts';
import { SqlError, notSimulated } from './errors.ts';
import type { Expression, Query, SqlValue, Window } from './statements.ts';
import type { Work } from './work.ts';

/** One row, or a group of them with the first one standing for all. */
export interface Frame {
  readonly row: Row;
  readonly group?: readonly Row[];
  /** Of the query around this one. */
  readonly outer?: Frame | undefined;
  /** What the window functions came to. */
  readonly windows?: readonly SqlValue[];
  /** One value each of the functions that give several. */
  readonly sets?: readonly SqlValue[];
  /** The grouping set that the row is of: places in GROUP BY. */
  readonly set?: readonly number[];
}

/** An expression that is understood: its type, and its value for a row. */
export interface Typed {
  readonly type: string;
  readonly run: (frame: Frame) => SqlValue;
  /** Of a value that was written out, where it stands. */
  readonly at?: number;
  /** Of a row: what is in it. */
  readonly fields?: readonly ResultColumn[];
  /** Of `(a, b)`: its values. */
  readonly parts?: readonly Typed[];
}

export interface ScopeColumn {
  readonly name: string;
  readonly table: string;
  readonly type: string;
  /** A variable of a function: its value is not in a row. */
  readonly read?: () => SqlValue;
  /** A column of the same name is one too many. */
  readonly isVariable?: boolean;
  readonly fields?: readonly ResultColumn[];
  /** Where `*` has it before others. */
  readonly first?: number;
  /** `*` leaves it out: joined by USING, or of another kind of row. */
  readonly isHidden?: boolean;
  /** `tableoid` and its like, which no `*` means. */
  readonly isSystem?: boolean;
  /** It belongs to a system catalog, which has fewer columns here than in a real server. */
  readonly isCatalog?: boolean;
  /** It is never null. */
  readonly isRequired?: boolean;
  /** Its type as the table was made with it. */
  readonly declared?: string;
  /** The whole primary key of its table. */
  readonly isKey?: boolean;
}
export interface ResultColumn {
  readonly name: string;
  readonly type: string;
  /** In SQLite, of a column that is one of a table: its type as that was made with it. */
  readonly declared?: string;
  /** It is never null. */
  readonly isRequired?: boolean;
}
export interface ResultSet {
  readonly columns: readonly ResultColumn[];
  readonly rows: readonly Row[];
}
/** A query that is understood: it can be asked for each row of the one around it. */
export interface Plan {
  readonly columns: readonly ResultColumn[];
  readonly run: (outer?: Frame) => readonly Row[];
  /** It does not give the same rows each time. */
  readonly isMoving?: boolean;
}

/** A window function that waits for all rows. */
export interface WindowUse {
  /** `order`: the places of the rows as the window went through them. */
  readonly values: (frames: readonly Frame[]) => {
    readonly values: readonly SqlValue[];
    readonly order: readonly number[];
  };
}

export interface Scope {
  readonly work: Work;
  readonly columns: readonly ScopeColumn[];
  readonly outer?: Scope | undefined;
  /** Of a view: what it reads is not asked of the user. */
  readonly isOwned?: boolean;
  /** The data as it was before WITH changed it. */
  readonly seen?: Database;
  /** Queries that WITH names. */
  readonly common: ReadonlyMap<string, Plan>;
  /** `isMember`: the query belongs to the one around it and looks outside of it, too. */
  readonly plan: (query: Query, outer: Scope, isMember?: boolean) => Plan;
  /** Why no aggregate may stand here; undefined where one may. */
  readonly place?: string | undefined;
  /** What GROUP BY names: other columns need an aggregate. */
  readonly grouped?:
    | {
        readonly keys: ReadonlySet<string>;
        readonly columns: ReadonlySet<number>;
        /** All of GROUP BY, as it was written. */
        readonly order: readonly string[];
      }
    | undefined;
  readonly windows?: WindowUse[] | undefined;
  /** Windows that the query names. */
  readonly named?: readonly (readonly [name: string, window: Window])[] | undefined;
  /** Functions of several rows that wait for the row that they are asked for. */
  readonly sets?: ((frame: Frame) => readonly SqlValue[])[] | undefined;
  /** Set when a name means something outside. */
  readonly reach: { isOutside: boolean };
}

const isSame = (scope: Scope, a: string, b: string) =>
  a === b || (scope.work.around.dialect !== 'postgres' && a.toLowerCase() === b.toLowerCase());

/** -1 for none. */
export function columnIndex(
  scope: Scope,
  { name, table, at }: Expression & { readonly op: 'column' },
): number {
  const fits = ({ name: own, table: of, isHidden = false }: ScopeColumn) =>
    isSame(scope, own, name) && (table === undefined ? !isHidden : isSame(scope, of, table));
  const index = scope.columns.findIndex(fits);
  if (index >= 0 && scope.columns.findLastIndex(fits) !== index)
    throw new SqlError('ambiguous-column', name, { at });
  return index;
}

export function unknownColumn(
  scope: Scope,
  column: Expression & { readonly op: 'column' },
): SqlError {
  const { name, table, at } = column;
  for (let own: Scope | undefined = scope; own; own = own.outer)
    if (own.columns.some((each) => each.isCatalog && each.table === (table ?? each.table)))
      return notSimulated(`the system catalog column ${name}`);
  if (table === undefined)
    return new SqlError('no-column', name, { at, hint: similarColumn(scope, name) });
  const isThere = scope.columns.some((own) => isSame(scope, own.table, table));
  return isThere
    ? new SqlError('no-column', `${table}.${name}`, { at, hint: similarColumn(scope, name) })
    : new SqlError('no-alias', table, { at, column: name });
}

/** The one column whose name is nearly that: not more than three letters or half of it off. */
function similarColumn({ columns }: Scope, name: string): string {
  const off = columns.map((column) => lettersOff(column.name, name));
  const least = Math.min(...off);
  const isNear = least <= 3 && least <= name.length / 2;
  if (!isNear || off.filter((count) => count === least).length > 1) return '';
  const column = columns[off.indexOf(least)]!;
  return `${column.table}.${column.name}`;
}

/** Levenshtein's distance. */
function lettersOff(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > 3) return 4;
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + Number(a[i - 1] !== b[j - 1])),
      );
    row = next;
  }
  return row[b.length]!;
}

/** The same for the same expression, wherever it stands. */
export const expressionKey = (expression: Expression): string =>
  JSON.stringify(expression, (name, value: unknown) => (name === 'at' ? undefined : value));
