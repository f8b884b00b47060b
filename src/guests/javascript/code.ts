/** What the compiler makes of a function or file: instructions for the machine in vm.ts. */

/**
 * Instructions. Their meaning stands with their handlers, in the files named operations; those of the first
 * rows are done by steps.ts itself where it can.
 */
export const OPS = [
  'CONST',
  'POP',
  'DUP',
  'LOCAL',
  'SET_LOCAL',
  'INIT_LOCAL',
  'OUTER',
  'SET_OUTER',
  'THIS',
  'JUMP',
  'JUMP_FALSE',
  'JUMP_TRUE',
  'KEEP_FALSE',
  'KEEP_TRUE',
  'GET',
  'GET_METHOD',
  'SET',
  'GET_ITEM',
  'SET_ITEM',
  'CALL',
  'RETURN',
  'ADD',
  'SUBTRACT',
  'MULTIPLY',
  'DIVIDE',
  'REMAINDER',
  'LESS',
  'GREATER',
  'AT_MOST',
  'AT_LEAST',
  'BIT_AND',
  'BIT_OR',
  'SAME',
  'OTHER',
  'NUMERIC',
  'STEP',
  'NOT',
  'DUP2',
  'SWAP',
  'ROT3',
  'ROT4',
  'INIT_OUTER',
  'GLOBAL',
  'SET_GLOBAL',
  'TYPEOF_GLOBAL',
  'NEW_TARGET',
  'ARGUMENTS',
  'CALLEE',
  'GET_ITEM_METHOD',
  'DELETE',
  'SUPER_GET',
  'SUPER_CALL',
  'BIND_THIS',
  'BINARY',
  'UNARY',
  'TYPEOF',
  'KEEP_VALUE',
  'JUMP_NULLISH',
  'JUMP_GIVEN',
  'TEMPLATE',
  'OBJECT',
  'ARRAY',
  'APPEND',
  'HOLE',
  'SPREAD',
  'DEFINE',
  'DEFINE_ITEM',
  'ACCESSOR',
  'COPY',
  'REST',
  'REGEXP',
  'FUNCTION',
  'CLASS',
  'METHOD',
  'FIELDS',
  'CALL_SPREAD',
  'NEW',
  'NEW_SPREAD',
  'YIELD',
  'DELEGATE',
  'AWAIT',
  'THROW',
  'FAIL',
  'SETUP',
  'POP_BLOCK',
  'END_FINALLY',
  'END_LOOP',
  'ENTER',
  'LEAVE',
  'RENEW',
  'ITER',
  'NEXT',
  'VALUE',
  'CLOSE',
  'KEYS',
  'CHECK_OBJECT',
  'DRAIN',
  'SLICE',
  'TAGGED',
  'IMPORT',
  'IMPORTED',
  'META',
  'TO_KEY',
  'RESULT',
  'IN_WITH',
  'TO_OBJECT',
  'SORT',
] as const;
export type OpName = (typeof OPS)[number];
type Places = { readonly [I in keyof typeof OPS & `${number}` as (typeof OPS)[I]]: I };
/** An instruction's number, as a type: it is written out where a `switch` has to be a table of jumps. */
export type OpNumber<N extends OpName> = Places[N] extends `${infer At extends number}`
  ? At
  : never;
export const OP_NUMBERS: ReadonlyMap<string, number> = new Map(OPS.map((name, i) => [name, i]));

export interface Template {
  /** What its variables are before anything has run. */
  readonly values: readonly unknown[];
  readonly names: readonly string[];
}

/** The text that code was made of. */
export interface Source {
  readonly file: string;
  readonly text: string;
  /** Offsets of the starts of its lines. */
  readonly lines: readonly number[];
  /** Lines that Node puts before a program's own: none in a file. */
  readonly isLibrary: boolean;
}

export type FunctionKind = 'function' | 'arrow' | 'method' | 'constructor' | 'derived' | 'fields';

/** Frozen, and shared by all clones. */
export interface Code {
  readonly name: string;
  /** What a stack trace calls it where it has no name: `exports.run`. */
  readonly shown: string;
  readonly source: Source;
  readonly kind: FunctionKind;
  readonly isAsync: boolean;
  readonly generates: boolean;
  readonly strict: boolean;
  /** Parameters before the first with a default. */
  readonly length: number;
  readonly template: Template;
  /**
   * The first so many variables are its parameters, where all are plain names; else the code unpacks `arguments`.
   */
  readonly params: number;
  /** To call it is to begin it with its parameters: no class, nothing that waits, yields or reads `arguments`. */
  readonly isSimple: boolean;
  readonly ops: Uint8Array;
  readonly args: readonly unknown[];
  /** Offsets into the text, one for each instruction. */
  readonly places: readonly number[];
  readonly start: number;
  readonly end: number;
}

export function placeOf(source: Source, offset: number): { line: number; column: number } {
  const { lines } = source;
  let low = 0;
  let high = lines.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (lines[middle]! <= offset) low = middle;
    else high = middle - 1;
  }
  return { line: low + 1, column: offset - lines[low]! + 1 };
}

export function makeSource(file: string, text: string, isLibrary = false): Source {
  const lines = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines.push(at + 1);
  return Object.freeze({ file, text, lines: Object.freeze(lines), isLibrary });
}
