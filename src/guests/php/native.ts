/** Functions of PHP that are not written in it. */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Interpreter } from './interpreter.ts';
import type { Ref, Value } from './values.ts';

export type Native = (
  php: Interpreter,
  args: Value[],
  refs: readonly (Ref | undefined)[],
) => Value | Sys<Value>;
export interface NativeFunction {
  readonly run: Native;
  /** Places of parameters that it writes to. */
  readonly refs: readonly number[];
  readonly least: number;
  /** How many arguments it reads. */
  readonly most: number;
  /** Whether it may block, so that what the script has printed must go out first. */
  readonly mayWait: boolean;
}

export interface Arguments {
  readonly values: Value[];
  readonly refs: readonly (Ref | undefined)[];
  readonly named: ReadonlyMap<string, Value>;
}
