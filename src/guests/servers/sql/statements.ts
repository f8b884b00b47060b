/** Statements and expressions as data. */
import type { MadeType, Routine } from './database.ts';
import type {
  Bounds,
  ColumnDefinition,
  Constraint,
  Partition,
  TableChange,
} from './definitions.ts';

export type {
  Action,
  Bounds,
  Column,
  ColumnDefinition,
  Constraint,
  Partition,
  TableChange,
} from './definitions.ts';

export type SqlValue = string | number | boolean | null;

export interface Named {
  readonly name: string;
  readonly at: number;
}
/** A table, perhaps of another schema or database. */
export interface TableName extends Named {
  readonly schema?: string;
}

export type Expression =
  | { readonly op: 'value'; readonly value: SqlValue; readonly type: string; readonly at: number }
  | {
      readonly op: 'column';
      readonly name: string;
      readonly table?: string;
      readonly at: number;
      /** In SQLite's double quotes, which may stand around a text as well. */
      readonly isQuoted?: boolean;
    }
  | Call
  /** Signs and words between or before their operands; `and` and `or` take any number. */
  | {
      readonly op: 'operator';
      readonly operator: string;
      readonly args: readonly Expression[];
      readonly at: number;
    }
  | {
      readonly op: 'case';
      readonly operand?: Expression;
      readonly cases: readonly (readonly [when: Expression, then: Expression])[];
      readonly otherwise?: Expression;
    }
  | {
      readonly op: 'cast';
      readonly operand: Expression;
      readonly type: string;
      readonly at: number;
    }
  | { readonly op: 'in'; readonly operand: Expression; readonly list: readonly Expression[] }
  /** `exists`, one value, all values as an array, or `operand OPERATOR any|all (QUERY)`. */
  | {
      readonly op: 'query';
      readonly use: 'exists' | 'value' | 'array' | 'any' | 'all';
      readonly query: Query;
      readonly operand?: Expression;
      readonly operator?: string;
      readonly at: number;
    }
  | { readonly op: 'array'; readonly items: readonly Expression[] }
  /** `(a, b)` and `ROW(a, b)` */
  | { readonly op: 'row'; readonly items: readonly Expression[]; readonly at: number }
  | { readonly op: 'element'; readonly operand: Expression; readonly index: Expression }
  /** `list[2:3]` */
  | {
      readonly op: 'slice';
      readonly operand: Expression;
      readonly from?: Expression;
      readonly to?: Expression;
    }
  /** `(value).field` */
  | {
      readonly op: 'field';
      readonly operand: Expression;
      readonly name: string;
      readonly at: number;
    }
  | { readonly op: 'variable'; readonly name: string; readonly at: number }
  /** `@a := value` */
  | {
      readonly op: 'assign';
      readonly name: string;
      readonly value: Expression;
      readonly at: number;
    }
  | { readonly op: 'default'; readonly at: number };

export interface Call {
  readonly op: 'call';
  readonly name: string;
  readonly args: readonly Expression[];
  readonly isStar: boolean;
  readonly isDistinct: boolean;
  readonly at: number;
  /** Of an aggregate: the order that it takes its rows in, and which of them. */
  readonly orderBy?: readonly Order[];
  readonly filter?: Expression;
  readonly over?: Window;
  /** `percentile_cont(0.5) WITHIN GROUP (ORDER BY x)` */
  readonly within?: boolean;
  /** `f(a => 1)`: the names of the arguments that have one. */
  readonly names?: readonly (string | undefined)[];
}
export interface Window {
  /** Another one that this is made after. */
  readonly base?: Named;
  readonly partitionBy: readonly Expression[];
  readonly orderBy: readonly Order[];
  readonly frame?: WindowFrame;
}
export interface WindowFrame {
  readonly unit: 'rows' | 'range' | 'groups';
  readonly from: Bound;
  readonly to: Bound;
}
/** How far before (below zero) or behind the row; nothing for the end of the partition. */
export interface Bound {
  readonly side: 'preceding' | 'following' | 'current';
  readonly by?: Expression;
}
export interface Order {
  readonly value: Expression;
  readonly isDown: boolean;
  readonly nullsFirst?: boolean;
}

export interface SelectItem {
  /** None for `*`, which may be of one table. */
  readonly value?: Expression;
  readonly table?: string;
  readonly name?: string;
  readonly at: number;
  /** As it was written: MySQL names columns so. */
  readonly raw: string;
}

export type Source =
  | {
      readonly op: 'table';
      readonly table: TableName;
      readonly alias?: string;
      readonly columns: readonly string[];
    }
  | {
      readonly op: 'query';
      readonly query: Query;
      readonly alias: string;
      readonly columns: readonly string[];
      readonly isLateral?: boolean;
    }
  | {
      readonly op: 'call';
      readonly call: Call;
      readonly alias?: string;
      readonly columns: readonly string[];
      readonly isNumbered?: boolean;
    }
  | {
      readonly op: 'join';
      readonly kind: 'inner' | 'left' | 'right' | 'full';
      readonly left: Source;
      readonly right: Source;
      readonly on?: Expression;
      readonly using?: readonly Named[];
      readonly isNatural?: boolean;
    };

export interface SelectCore {
  readonly op: 'select';
  readonly isDistinct: boolean;
  readonly items: readonly SelectItem[];
  readonly from?: Source;
  readonly where?: Expression;
  readonly distinctOn?: readonly Expression[];
  readonly into?: { readonly table: TableName; readonly isTemporary: boolean };
  readonly groupBy: readonly Expression[];
  /** GROUPING SETS: places in `groupBy`. */
  readonly sets?: readonly (readonly number[])[];
  readonly having?: Expression;
  readonly windows?: readonly (readonly [name: string, window: Window])[];
}
export type QueryBody =
  | SelectCore
  | { readonly op: 'values'; readonly rows: readonly (readonly Expression[])[] }
  | {
      readonly op: 'union' | 'intersect' | 'except';
      readonly isAll: boolean;
      readonly left: Query;
      readonly right: Query;
      readonly at: number;
    };
export interface Query {
  readonly with: readonly CommonTable[];
  readonly body: QueryBody;
  readonly orderBy: readonly Order[];
  readonly limit?: Expression;
  readonly offset?: Expression;
}
export interface CommonTable {
  readonly name: string;
  readonly columns: readonly string[];
  readonly query: Query;
  /** INSERT, UPDATE or DELETE in the place of a query. */
  readonly change?: Of<'insert' | 'update' | 'delete'>;
  readonly isRecursive: boolean;
}

export interface Conflict {
  readonly columns: readonly Named[];
  readonly constraint?: string;
  /** None: the row is left out. */
  readonly set?: readonly Assignment[];
  readonly where?: Expression;
}
export type Assignment = readonly [column: Named, value: Expression];

export type ObjectKind =
  | 'TABLE'
  | 'VIEW'
  | 'MATERIALIZED VIEW'
  | 'SEQUENCE'
  | 'INDEX'
  | 'TYPE'
  | 'DOMAIN'
  | 'SCHEMA'
  | 'EXTENSION'
  | 'ROLE';

/** One part of an index: a column, or an expression with its text. */
export interface IndexPart extends Named {
  readonly text?: string;
  /** `DESC NULLS LAST` */
  readonly order?: string;
}
export interface SequenceOptions {
  readonly start?: number;
  /** Nothing behind RESTART is where it began. */
  readonly restart?: number | 'start';
  readonly step?: number;
  readonly least?: number;
  readonly most?: number;
  readonly cycles?: boolean;
  readonly type?: string;
  readonly owner?: string | null;
}
export interface Trigger {
  readonly name: string;
  readonly when: 'BEFORE' | 'AFTER' | 'INSTEAD OF';
  readonly events: readonly string[];
  readonly columns: readonly string[];
  readonly isRow: boolean;
  readonly condition?: string;
  readonly routine: string;
  readonly args: readonly string[];
  /** Of a rule: statements in place of a function. */
  readonly rule?: { readonly actions: readonly string[]; readonly isInstead: boolean };
}
export interface RoutineName extends TableName {
  /** None: there has to be only one of that name. */
  readonly types?: readonly string[];
}
/** What GRANT and REVOKE are about. */
export interface GrantTarget {
  /** `TABLE`, `SCHEMA`, `DATABASE`, `SEQUENCE`, `FUNCTION`, or `ALL TABLES` of some schemas. */
  readonly kind: string;
  readonly names: readonly TableName[];
}

export type Statement =
  | { readonly kind: 'select'; readonly query: Query }
  | {
      readonly kind: 'create-table';
      readonly table: TableName;
      readonly columns: readonly ColumnDefinition[];
      readonly constraints: readonly Constraint[];
      readonly isLax: boolean;
      readonly query?: Query;
      /** What MySQL counts from. */
      readonly next?: number;
      readonly isTemporary?: boolean;
      /** AS SELECT ... WITH NO DATA, and SELECT INTO, which says `SELECT`. */
      readonly isEmpty?: boolean;
      readonly names?: readonly string[];
      readonly likes?: readonly { readonly table: TableName; readonly parts: readonly string[] }[];
      readonly inherits?: readonly TableName[];
      readonly partition?: Partition;
      readonly partitionOf?: { readonly table: TableName; readonly bounds: Bounds };
    }
  | {
      readonly kind: 'create-view';
      readonly view: TableName;
      readonly columns: readonly string[];
      readonly text: string;
      readonly query: Query;
      readonly replaces: boolean;
      readonly isMaterialized?: boolean;
      readonly isLax?: boolean;
    }
  | { readonly kind: 'refresh'; readonly name: TableName }
  | {
      readonly kind: 'create-index';
      readonly name?: string;
      readonly table: TableName;
      readonly columns: readonly IndexPart[];
      readonly isUnique: boolean;
      readonly isLax: boolean;
      readonly method?: string;
      readonly where?: string;
      readonly included?: readonly string[];
    }
  | {
      readonly kind: 'create-sequence';
      readonly name: TableName;
      readonly options: SequenceOptions;
      readonly isLax: boolean;
    }
  | {
      readonly kind: 'alter-sequence';
      readonly name: TableName;
      readonly options: SequenceOptions;
      readonly isLax: boolean;
    }
  | { readonly kind: 'create-enum'; readonly name: TableName; readonly labels: readonly string[] }
  | { readonly kind: 'create-schema'; readonly name: string; readonly isLax: boolean }
  | {
      readonly kind: 'alter-enum';
      readonly name: TableName;
      readonly label: string;
      readonly isLax: boolean;
      /** Another label that it comes before or behind. */
      readonly beside?: readonly ['before' | 'after', string];
      /** The label that gets this one. */
      readonly from?: string;
    }
  | { readonly kind: 'create-type'; readonly name: TableName; readonly type: MadeType }
  | {
      readonly kind: 'create-routine';
      readonly name: TableName;
      readonly routine: Routine;
      readonly replaces: boolean;
    }
  | {
      readonly kind: 'drop-routine';
      readonly what: string;
      readonly names: readonly RoutineName[];
      readonly isLax: boolean;
    }
  | {
      readonly kind: 'create-trigger';
      readonly table: TableName;
      readonly trigger: Trigger;
      readonly replaces: boolean;
    }
  | {
      readonly kind: 'create-rule';
      readonly table: TableName;
      readonly rule: Trigger;
      readonly replaces: boolean;
    }
  | {
      readonly kind: 'drop-rule';
      readonly table: TableName;
      readonly name: string;
      readonly isLax: boolean;
    }
  | {
      readonly kind: 'drop-trigger';
      readonly table: TableName;
      readonly name: string;
      readonly isLax: boolean;
    }
  | { readonly kind: 'call'; readonly call: Call }
  | { readonly kind: 'do'; readonly body: string; readonly language: string }
  | {
      readonly kind: 'prepare';
      readonly name: string;
      readonly types: readonly string[];
      readonly text: string;
    }
  | { readonly kind: 'execute'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly kind: 'deallocate'; readonly name?: string }
  | {
      readonly kind: 'notify';
      readonly does: 'LISTEN' | 'NOTIFY' | 'UNLISTEN';
      readonly channel: string;
      readonly payload: string;
    }
  | {
      readonly kind: 'grant';
      readonly does: 'GRANT' | 'REVOKE';
      readonly privileges: readonly string[];
      readonly target: GrantTarget;
      readonly roles: readonly Named[];
    }
  | {
      readonly kind: 'member';
      readonly does: 'GRANT' | 'REVOKE';
      readonly groups: readonly Named[];
      readonly roles: readonly Named[];
    }
  | {
      readonly kind: 'comment';
      readonly what: string;
      readonly name: string;
      readonly text: string | null;
    }
  | { readonly kind: 'create-extension'; readonly name: string; readonly isLax: boolean }
  | {
      readonly kind: 'alter-object';
      readonly what: string;
      readonly name: TableName;
      readonly isLax: boolean;
      readonly rename?: string;
      readonly owner?: string;
      readonly schema?: string;
    }
  /** No names means ALL. */
  | { readonly kind: 'set-constraints'; readonly names: readonly string[]; readonly mode: string }
  | { readonly kind: 'set-option'; readonly name: string; readonly value: string | null }
  | {
      readonly kind: 'role-owned';
      readonly does: 'drop' | 'reassign';
      readonly roles: readonly string[];
      readonly to?: string;
    }
  | {
      readonly kind: 'alter-table';
      readonly table: TableName;
      readonly changes: readonly TableChange[];
      readonly isLax: boolean;
    }
  | {
      readonly kind: 'drop';
      readonly what: ObjectKind;
      readonly names: readonly TableName[];
      readonly isLax: boolean;
      readonly isCascade: boolean;
    }
  | {
      readonly kind: 'insert';
      readonly with?: readonly CommonTable[];
      readonly table: TableName;
      readonly alias?: string;
      readonly columns: readonly Named[];
      readonly query: Query;
      readonly returning: readonly SelectItem[];
      readonly conflict?: Conflict;
      /** MySQL's REPLACE and INSERT IGNORE. */
      readonly mode?: 'replace' | 'ignore';
      /** OVERRIDING SYSTEM VALUE */
      readonly overrides?: boolean;
    }
  | {
      readonly kind: 'update';
      readonly with?: readonly CommonTable[];
      readonly table: TableName;
      readonly alias?: string;
      readonly set: readonly Assignment[];
      readonly from?: Source;
      readonly where?: Expression;
      readonly returning: readonly SelectItem[];
      readonly orderBy?: readonly Order[];
      readonly limit?: Expression;
    }
  | {
      readonly kind: 'delete';
      readonly with?: readonly CommonTable[];
      readonly table: TableName;
      readonly alias?: string;
      readonly using?: Source;
      readonly where?: Expression;
      readonly returning: readonly SelectItem[];
      readonly orderBy?: readonly Order[];
      readonly limit?: Expression;
    }
  | {
      readonly kind: 'truncate';
      readonly tables: readonly TableName[];
      readonly restarts: boolean;
      readonly isCascade: boolean;
    }
  | {
      readonly kind: 'copy';
      readonly table: TableName;
      readonly columns: readonly Named[];
      readonly direction: 'in' | 'out';
      readonly isCsv: boolean;
      readonly hasHeader: boolean;
      readonly delimiter: string;
      readonly missing: string;
      readonly query?: Query;
      /** A file on the server; without it the client sends or gets the rows. */
      readonly file?: string;
    }
  | {
      readonly kind: 'create-database' | 'drop-database';
      readonly name: string;
      readonly isLax: boolean;
      readonly owner?: string;
    }
  | {
      readonly kind: 'role';
      readonly does: 'create' | 'alter' | 'drop';
      readonly names: readonly string[];
      readonly password?: string;
      /** `SUPERUSER`, `NOLOGIN` and their like, and roles that it becomes a member of. */
      readonly options?: readonly string[];
      readonly groups?: readonly string[];
      readonly rename?: string;
      readonly isLax: boolean;
      readonly tag: string;
    }
  | {
      readonly kind: 'transaction';
      readonly does: 'begin' | 'commit' | 'rollback' | 'savepoint' | 'release' | 'return';
      readonly name?: string;
      readonly tag: string;
    }
  | {
      readonly kind: 'set';
      readonly variables: readonly (readonly [name: string, value: Expression])[];
    }
  | { readonly kind: 'show'; readonly what: string }
  | { readonly kind: 'use'; readonly name: string }
  | {
      readonly kind: 'explain';
      readonly statement: Statement;
      readonly options?: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'plain'; readonly tag: string };

export type Of<K extends Statement['kind']> = Extract<Statement, { kind: K }>;
