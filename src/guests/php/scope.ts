/** What a piece of code sees, and what it does to the code around it. */
import type { PhpClass, PhpObject, Ref, Value } from './values.ts';

export interface Scope {
  readonly vars: Map<string, Ref>;
  /** `$this` */
  readonly self: PhpObject | undefined;
  /** Whose code it is, and as whose it was called. */
  readonly class_: PhpClass | undefined;
  readonly called: PhpClass | undefined;
  readonly name: string;
  readonly args: readonly Value[];
  readonly file: string;
  /** Of a generator: hands a value out and answers what comes in. */
  readonly isGenerator: boolean;
}

export type Jump =
  | { readonly k: 'break' | 'continue'; readonly levels: number }
  | { readonly k: 'return'; readonly value: Value };

/** Who called whom, for traces. */
export interface Call {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly args: readonly Value[];
  /** Its local variables, for measuring the heap. */
  readonly vars?: Scope['vars'];
}
