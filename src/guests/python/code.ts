/** What the compiler makes of a function, class body or file: instructions for the machine in vm.ts. */
import type { Parameter, Place } from './tree.ts';

/**
 * Instructions. Their meaning stands with their handlers, in operations.ts and its neighbours; those of the first
 * rows are done by steps.ts itself where it can.
 */
export const OPS = [
  'CONST',
  'POP',
  'DUP',
  'LOCAL',
  'SET_LOCAL',
  'FREE',
  'SET_FREE',
  'CELL',
  'SET_CELL',
  'GLOBAL',
  'SET_GLOBAL',
  'JUMP',
  'JUMP_FALSE',
  'JUMP_TRUE',
  'KEEP_FALSE',
  'KEEP_TRUE',
  'ATTR',
  'METHOD',
  'SET_ATTR',
  'ITEM',
  'SET_ITEM',
  'CALL',
  'CALL_METHOD',
  'RETURN',
  'ADD',
  'SUBTRACT',
  'MULTIPLY',
  'DIVIDE',
  'FLOOR',
  'REMAINDER',
  'BIT_AND',
  'BIT_OR',
  'EQUAL',
  'UNEQUAL',
  'LESS',
  'GREATER',
  'AT_MOST',
  'AT_LEAST',
  'IS',
  'IS_NOT',
  'FOR',
  'NOT',
  'LIST',
  'TUPLE',
  'APPEND',
  'UNPACK',
  'DUP2',
  'SWAP',
  'ROT3',
  'NAME',
  'SET_NAME',
  'DEL_LOCAL',
  'DEL_CELL',
  'DEL_FREE',
  'DEL_GLOBAL',
  'DEL_NAME',
  'DEL_ATTR',
  'DEL_ITEM',
  'BINARY',
  'UNARY',
  'COMPARE',
  'SET',
  'DICT',
  'EXTEND',
  'ADD_TO',
  'PUT',
  'UPDATE',
  'TO_TUPLE',
  'CALL_NAMED',
  'CALL_EX',
  'ITER',
  'UNPACK_STAR',
  'SLICE',
  'FUNCTION',
  'CLASS',
  'YIELD',
  'DELEGATE',
  'RAISE',
  'RAISE_FROM',
  'RERAISE',
  'SETUP',
  'POP_BLOCK',
  'MATCHES',
  'HANDLED',
  'ENTER',
  'LEAVE',
  'CATCH',
  'IMPORT',
  'IMPORT_FROM',
  'IMPORT_STAR',
  'FORMAT',
  'JOIN',
  'SHOW',
  'MERGE',
  'NOTE',
  'BUILT',
  'SPLIT',
  'REST',
] as const;
export type OpName = (typeof OPS)[number];
type Places = { readonly [I in keyof typeof OPS & `${number}` as (typeof OPS)[I]]: I };
/** An instruction's number, as a type: it is written out where a `switch` has to be a table of jumps. */
export type OpNumber<N extends OpName> = Places[N] extends `${infer At extends number}`
  ? At
  : never;
export const OP_NUMBERS: ReadonlyMap<string, number> = new Map(OPS.map((name, i) => [name, i]));

/** Frozen, and shared by all clones. */
export interface Code {
  readonly name: string;
  /** With what it stands in: `Shop.total`, `make.<locals>.inner`. */
  readonly qualifiedName: string;
  readonly file: string;
  readonly kind: 'module' | 'function' | 'class';
  readonly params: readonly Parameter[];
  /** Its variables, the parameters first. They lie at the bottom of the frame's stack. */
  readonly vars: readonly string[];
  /** Which of them functions inside hold on to: these lie in cells. */
  readonly held: readonly number[];
  /** Variables of functions around it, by their place in the cells that it was made with. */
  readonly free: readonly string[];
  /** To call it is to begin it: it does not yield, and all its parameters are plain. */
  readonly isSimple: boolean;
  readonly ops: Uint8Array;
  readonly args: readonly unknown[];
  readonly lines: readonly number[];
  readonly places: readonly (Place | undefined)[];
  readonly generates: boolean;
  /** An `async def`. */
  readonly isAsync: boolean;
  /** First statement, where it is a string. */
  readonly doc: string | null;
  /** The options that the function ignores. Undefined unless it's part of Drydock (ignored-options.ts). */
  readonly unread: readonly string[] | undefined;
  /** A call with more positional arguments than this passes one of those options. */
  readonly firstUnread: number;
  readonly line: number;
}

export interface CallShape {
  readonly count: number;
  readonly names: readonly string[];
}
