/** What the compiler makes of a function: instructions for the machine in steps.ts, on numbered registers. */
import { CLONE } from '../../lib/base/index.ts';
import type { Entity } from './entities.ts';
import type { Native } from './native.ts';
import type { Type } from './type.ts';

/**
 * Instructions; each is five numbers long. Those of the first rows are done by steps.ts itself, the meaning of the
 * others stands with their handlers.
 */
export const OPS = [
  'MOVE',
  'JUMP',
  'JF',
  'JT',
  'ADD',
  'SUB',
  'MUL',
  'ADDK',
  'LT',
  'LE',
  'EQ',
  'NE',
  'JNLT',
  'JNLE',
  'JEQ',
  'JNE',
  'PLUS',
  'MINUS',
  'TIMES',
  'OVER',
  'WRAP',
  'ARITH',
  'FIELD',
  'SETFIELD',
  'AT',
  'SETAT',
  'ATARRAY',
  'SETATARRAY',
  'ATSTRING',
  'LOAD',
  'STORE',
  'BOXGET',
  'BOXSET',
  'BOX',
  'GLOBAL',
  'SETGLOBAL',
  'CALL',
  'CALLC',
  'CALLI',
  'RET',
  'NATIVE',
  'LEN',
  'SIZE',
  'NOT',
  'LEAVE',
  'COPY',
  'COPYINTO',
  'ZERO',
  'STRUCT',
  'LIST',
  'ARRAYOF',
  'SLICE',
  'SLICEARRAY',
  'SLICESTRING',
  'CAP',
  'APPEND',
  'APPENDALL',
  'COPYALL',
  'MAKESLICE',
  'MAKEMAP',
  'MAKECHAN',
  'MAPGET',
  'MAPGET2',
  'MAPSET',
  'DELETE',
  'CLEAR',
  'MAPRANGE',
  'MAPNEXT',
  'RUNENEXT',
  'CLOSURE',
  'BIND',
  'BINDI',
  'GO',
  'DEFER',
  'IFACE',
  'ASSERT',
  'ASSERT2',
  'IS',
  'UNWRAP',
  'EQUALS',
  'REF',
  'REFAT',
  'CONVERT',
  'SEND',
  'RECV',
  'CLOSE',
  'SELECT',
  'PANIC',
  'RECOVER',
  'PRINT',
  'WAITS',
  'NILCHECK',
  'FLOAT',
  'NEGATE',
  'REFCOPY',
  'BODY',
  'JUMPTO',
  'CONCAT',
] as const;
export type OpName = (typeof OPS)[number];
type Places = { readonly [I in keyof typeof OPS & `${number}` as (typeof OPS)[I]]: I };
/** An instruction's number, as a type: it is written out where a `switch` has to be a table of jumps. */
export type OpNumber<N extends OpName> = Places[N] extends `${infer At extends number}`
  ? At
  : never;
export const OP_NUMBERS: ReadonlyMap<OpName, number> = new Map(OPS.map((name, i) => [name, i]));
/** Numbers of an instruction. */
export const WIDTH = 5;

/** Frozen, and shared by all clones. */
export interface Code {
  readonly ops: Int32Array;
  readonly data: readonly unknown[];
  /** What the registers hold at first: constants. */
  readonly registers: readonly unknown[];
  /** Positions in the texts, one for each instruction. */
  readonly places: readonly number[];
  readonly results: number;
  /** Where a function goes on that recovered; below 0 if it defers nothing. */
  readonly exit: number;
}

/** A function of the program. Its code is made when it is called first. */
export class Func {
  /** `main.(*Shop).Total` */
  readonly name: string;
  readonly params: number;
  readonly entity: Entity | undefined;
  readonly types: readonly Type[] | undefined;
  readonly native: Native | undefined;
  /** Of a method: its receiver is copied for a call through an interface. */
  readonly receiver: Type | undefined;
  readonly results: number;
  code: Code | undefined;
  constructor(
    name: string,
    params: number,
    entity: Entity | undefined,
    types: readonly Type[] | undefined,
    native: Native | undefined,
    receiver: Type | undefined,
    results: number,
  ) {
    this.name = name;
    this.params = params;
    this.entity = entity;
    this.types = types;
    this.native = native;
    this.receiver = receiver;
    this.results = results;
  }
  [CLONE](): this {
    return this;
  }
}
