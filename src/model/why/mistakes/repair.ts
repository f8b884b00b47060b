/** A candidate for the correction of a file. */
import type { Remark } from './mistake.ts';
import type { Rows, Row } from './rows.ts';
import type { Shape } from './shapes.ts';

export interface Repair {
  /** The whole file after the edit. */
  readonly rows: Rows;
  /** How unlikely the slip is that it undoes. A slip of one keystroke costs 1. */
  readonly cost: number;
  /** The explanation, if this turns out to be the correction. */
  remark(): Remark;
}

/** A row that may be the mistake. */
export interface Suspect {
  readonly rows: Rows;
  readonly at: number;
  readonly row: Row;
  readonly schema: Shape;
  /** The row of the fault. A block with the wrong indentation seems to include it. */
  readonly until?: number;
  /** The shape of the mapping that an alias brings the row's key into. */
  readonly merged?: Shape | undefined;
}
