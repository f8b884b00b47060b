/** What tables are made of, as statements give it. */
import type { Expression, Named, TableName } from './statements.ts';

export type Action = 'NO ACTION' | 'RESTRICT' | 'CASCADE' | 'SET NULL' | 'SET DEFAULT';

export interface Column {
  readonly name: string;
  /** `integer`, `character varying(255)`: in PostgreSQL's words. */
  readonly type: string;
  /** As MySQL shows it: `varchar(255)`. */
  readonly declared: string;
  readonly isRequired: boolean;
  /** The text of its DEFAULT. */
  readonly initial?: string;
  /** MySQL's AUTO_INCREMENT, and SQLite's INTEGER PRIMARY KEY. */
  readonly isCounted?: boolean;
  /** SQLite's AUTOINCREMENT: a number is not given a second time. */
  readonly isNeverAgain?: boolean;
  /** MySQL's ON UPDATE CURRENT_TIMESTAMP. */
  readonly isTouched?: boolean;
  readonly identity?: 'ALWAYS' | 'BY DEFAULT';
  /** GENERATED ALWAYS AS (...) STORED: its value is made of the others. */
  readonly generated?: string;
}
export type Constraint =
  | {
      readonly op: 'key';
      readonly name?: string;
      readonly columns: readonly Named[];
      readonly isPrimary: boolean;
    }
  | { readonly op: 'index'; readonly name?: string; readonly columns: readonly Named[] }
  | {
      readonly op: 'foreign';
      readonly name?: string;
      readonly columns: readonly Named[];
      readonly table: TableName;
      readonly targets: readonly Named[];
      readonly onDelete: Action;
      readonly onUpdate: Action;
      readonly initially?: 'deferred' | 'immediate' | undefined;
    }
  | {
      readonly op: 'check';
      readonly name?: string;
      readonly column?: string;
      readonly text: string;
    };

export interface ColumnDefinition {
  readonly column: Column;
  readonly isSerial: boolean;
  readonly typeAt: number;
  readonly constraints: readonly Constraint[];
}

export type TableChange =
  | {
      readonly op: 'add-column';
      readonly definition: ColumnDefinition;
      readonly isLax: boolean;
      readonly place?: string;
    }
  | {
      readonly op: 'drop-column';
      readonly column: Named;
      readonly isLax: boolean;
      readonly isCascade?: boolean;
    }
  | { readonly op: 'add-constraint'; readonly constraint: Constraint }
  | { readonly op: 'drop-constraint'; readonly name: string; readonly isLax: boolean }
  | { readonly op: 'rename'; readonly name: string }
  | { readonly op: 'rename-column'; readonly column: Named; readonly name: string }
  | { readonly op: 'set-default'; readonly column: Named; readonly initial?: string }
  | { readonly op: 'set-required'; readonly column: Named; readonly isRequired: boolean }
  | {
      readonly op: 'set-type';
      readonly column: Named;
      readonly type: string;
      readonly declared: string;
      readonly using?: Expression;
    }
  | { readonly op: 'rename-constraint'; readonly from: string; readonly name: string }
  | { readonly op: 'set-owner'; readonly role: string }
  | { readonly op: 'set-schema'; readonly schema: string }
  | {
      readonly op: 'attach' | 'detach';
      readonly table: TableName;
      readonly bounds?: Bounds;
    }
  | {
      readonly op: 'set-identity';
      readonly column: Named;
      readonly identity?: 'ALWAYS' | 'BY DEFAULT';
    }
  | { readonly op: 'switch-triggers'; readonly isOn: boolean; readonly name: string }
  | { readonly op: 'change-column'; readonly column: Named; readonly definition: ColumnDefinition }
  /** Owners, keys that are switched off for a while: nothing that shows here. */
  | { readonly op: 'none' };

/** PARTITION BY */
export interface Partition {
  readonly by: 'RANGE' | 'LIST' | 'HASH';
  readonly columns: readonly string[];
}
/** FOR VALUES: texts of the values; DEFAULT has none. */
export type Bounds =
  | { readonly kind: 'range'; readonly from: readonly string[]; readonly to: readonly string[] }
  | { readonly kind: 'list'; readonly values: readonly string[] }
  | { readonly kind: 'hash'; readonly modulus: number; readonly remainder: number }
  | { readonly kind: 'default' };
