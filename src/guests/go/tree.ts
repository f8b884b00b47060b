/**
 * Go's syntax as a tree. The checker writes what it finds out beside the expressions, for the generator to read.
 */
import type { Constant } from './constants.ts';
import type { Entity } from './entities.ts';
import type { Selection } from './selection.ts';
import type { Type } from './type.ts';

export type Mode =
  | 'novalue'
  | 'builtin'
  | 'type'
  | 'constant'
  | 'variable'
  /** An element of a map: it can be assigned to, and has no address. */
  | 'mapindex'
  | 'value'
  | 'nil'
  /** May stand behind `v, ok :=`. */
  | 'commaok';

/** What the checker learns of an expression. */
interface Found {
  /** Where it begins. */
  at: number;
  type?: Type | undefined;
  /** A constant's value. */
  value?: Constant | undefined;
  mode?: Mode;
  /** It stands behind `v, ok =`. */
  pair?: boolean;
}

export interface Name extends Found {
  readonly k: 'name';
  readonly name: string;
  entity?: Entity | undefined;
}
export interface Literal extends Found {
  readonly k: 'literal';
  readonly kind: 'int' | 'float' | 'imaginary' | 'char' | 'string';
  readonly text: string;
}
export interface Composite extends Found {
  readonly k: 'composite';
  readonly of: Expr | undefined;
  readonly items: readonly Expr[];
  readonly end: number;
}
export interface Pair extends Found {
  readonly k: 'pair';
  readonly key: Expr;
  readonly item: Expr;
}
export interface FunctionLiteral extends Found {
  readonly k: 'function';
  readonly signature: FunctionType;
  readonly body: Block;
  /** Variables of functions around it that it uses. */
  free?: readonly Entity[];
}
export interface Paren extends Found {
  readonly k: 'paren';
  readonly x: Expr;
}
export interface Selector extends Found {
  readonly k: 'selector';
  readonly x: Expr;
  readonly name: Name;
  found?: Selection | undefined;
}
export interface Index extends Found {
  readonly k: 'index';
  readonly x: Expr;
  readonly indices: readonly Expr[];
  readonly bracket: number;
  readonly end: number;
  /** Type arguments of a generic function. */
  types?: readonly Type[] | undefined;
}
export interface SliceOf extends Found {
  readonly k: 'slice';
  readonly x: Expr;
  readonly low: Expr | undefined;
  readonly high: Expr | undefined;
  readonly max: Expr | undefined;
}
export interface Assertion extends Found {
  readonly k: 'assertion';
  readonly x: Expr;
  /** None in the guard of a type switch. */
  readonly to: Expr | undefined;
}
export interface Call extends Found {
  readonly k: 'call';
  readonly fn: Expr;
  readonly args: readonly Expr[];
  readonly spread: boolean;
  /** Where its `(` stands. */
  readonly open: number;
  readonly end: number;
  role?: 'conversion' | 'builtin' | 'call';
  /** Inferred for a generic function. */
  types?: readonly Type[] | undefined;
}
export interface Star extends Found {
  readonly k: 'star';
  readonly x: Expr;
}
export interface Unary extends Found {
  readonly k: 'unary';
  readonly op: string;
  readonly x: Expr;
}
export interface Binary extends Found {
  readonly k: 'binary';
  readonly op: string;
  readonly x: Expr;
  readonly y: Expr;
  readonly opAt: number;
  /** Made of `x += y`. */
  readonly assigns?: boolean;
}
export interface ArrayOf extends Found {
  readonly k: 'array';
  /** `...` where the literal tells, nothing for a slice. */
  readonly length: Expr | '...' | undefined;
  readonly of: Expr;
}
export interface Field {
  readonly name: Name | undefined;
  readonly type: Expr;
  readonly tag?: string | undefined;
}
export interface StructOf extends Found {
  readonly k: 'struct';
  readonly fields: readonly Field[];
}
export interface FunctionType extends Found {
  readonly k: 'signature';
  readonly params: readonly Field[];
  readonly results: readonly Field[];
}
export interface InterfaceOf extends Found {
  readonly k: 'interface';
  readonly methods: readonly { readonly name: Name; readonly type: FunctionType }[];
  /** Embedded: each a union of terms. */
  readonly terms: readonly (readonly { readonly tilde: boolean; readonly type: Expr }[])[];
}
export interface MapOf extends Found {
  readonly k: 'map';
  readonly key: Expr;
  readonly of: Expr;
}
export interface ChanOf extends Found {
  readonly k: 'chan';
  readonly way: 'both' | 'send' | 'receive';
  readonly of: Expr;
}
export interface Ellipsis extends Found {
  readonly k: 'ellipsis';
  readonly of: Expr;
}
export interface Bad extends Found {
  readonly k: 'bad';
}
export type Expr =
  | Name
  | Literal
  | Composite
  | Pair
  | FunctionLiteral
  | Paren
  | Selector
  | Index
  | SliceOf
  | Assertion
  | Call
  | Star
  | Unary
  | Binary
  | ArrayOf
  | StructOf
  | FunctionType
  | InterfaceOf
  | MapOf
  | ChanOf
  | Ellipsis
  | Bad;

interface Placed {
  readonly at: number;
}
export interface Block extends Placed {
  readonly k: 'block';
  readonly list: readonly Stmt[];
  readonly end: number;
  /** Of a function: it has `defer` somewhere. */
  defers?: boolean;
}
export interface Expression extends Placed {
  readonly k: 'expression';
  readonly x: Expr;
}
export interface Assign extends Placed {
  readonly k: 'assign';
  /** `=`, `:=`, or the operator of `+=`. */
  readonly op: string;
  readonly left: readonly Expr[];
  readonly right: readonly Expr[];
  readonly opAt: number;
  /** Variables that `:=` makes, by their place; the others are assigned to. */
  made?: readonly (Entity | undefined)[];
}
export interface Step extends Placed {
  readonly k: 'step';
  readonly x: Expr;
  readonly op: '++' | '--';
}
export interface Send extends Placed {
  readonly k: 'send';
  readonly to: Expr;
  readonly x: Expr;
}
export interface Start extends Placed {
  readonly k: 'go' | 'defer';
  readonly x: Expr;
}
export interface Return extends Placed {
  readonly k: 'return';
  readonly results: readonly Expr[];
}
export interface Branch extends Placed {
  readonly k: 'break' | 'continue' | 'goto' | 'fallthrough';
  readonly label: Name | undefined;
}
export interface If extends Placed {
  readonly k: 'if';
  readonly first: Stmt | undefined;
  readonly test: Expr;
  readonly then: Block;
  readonly other: Block | If | undefined;
}
export interface Case extends Placed {
  /** None for `default`. */
  readonly tests: readonly Expr[] | undefined;
  readonly body: readonly Stmt[];
  /** The variable of a type switch. */
  entity?: Entity | undefined;
  readonly end: number;
}
export interface Switch extends Placed {
  readonly k: 'switch';
  readonly first: Stmt | undefined;
  readonly tag: Expr | undefined;
  readonly cases: readonly Case[];
  readonly end: number;
}
export interface TypeSwitch extends Placed {
  readonly k: 'typeswitch';
  readonly first: Stmt | undefined;
  readonly name: Name | undefined;
  readonly x: Expr;
  readonly cases: readonly Case[];
  readonly end: number;
}
export interface Comm extends Placed {
  readonly comm: Stmt | undefined;
  readonly body: readonly Stmt[];
  readonly end: number;
}
export interface Select extends Placed {
  readonly k: 'select';
  readonly cases: readonly Comm[];
  readonly end: number;
}
export interface For extends Placed {
  readonly k: 'for';
  readonly first: Stmt | undefined;
  readonly test: Expr | undefined;
  readonly post: Stmt | undefined;
  readonly body: Block;
  /** What `first` declares: each round has its own. */
  made?: readonly Entity[];
}
export interface Range extends Placed {
  readonly k: 'range';
  readonly key: Expr | undefined;
  readonly item: Expr | undefined;
  readonly defines: boolean;
  readonly x: Expr;
  readonly body: Block;
  made?: readonly (Entity | undefined)[];
}
export interface Labeled extends Placed {
  readonly k: 'labeled';
  readonly label: Name;
  readonly body: Stmt | undefined;
}
export interface Declare extends Placed {
  readonly k: 'declare';
  readonly list: readonly Decl[];
}
export interface Empty extends Placed {
  readonly k: 'empty';
}
export type Stmt =
  | Block
  | Expression
  | Assign
  | Step
  | Send
  | Start
  | Return
  | Branch
  | If
  | Switch
  | TypeSwitch
  | Select
  | For
  | Range
  | Labeled
  | Declare
  | Empty;

export interface VarDecl extends Placed {
  readonly k: 'var';
  readonly names: readonly Name[];
  readonly type: Expr | undefined;
  readonly values: readonly Expr[];
  made?: readonly Entity[];
}
export interface ConstDecl extends Placed {
  readonly k: 'const';
  readonly names: readonly Name[];
  readonly type: Expr | undefined;
  readonly values: readonly Expr[];
  readonly iota: number;
}
export interface TypeParam {
  readonly name: Name;
  readonly type: Expr;
}
export interface TypeDecl extends Placed {
  readonly k: 'type';
  readonly name: Name;
  readonly params: readonly TypeParam[];
  readonly isAlias: boolean;
  readonly type: Expr;
}
export interface FuncDecl extends Placed {
  readonly k: 'func';
  readonly name: Name;
  readonly receiver: Field | undefined;
  readonly params: readonly TypeParam[];
  readonly signature: FunctionType;
  /** None where it is native. */
  readonly body: Block | undefined;
}
export interface ImportDecl extends Placed {
  readonly k: 'import';
  readonly name: Name | undefined;
  readonly path: string;
  readonly pathAt: number;
}
export type Decl = VarDecl | ConstDecl | TypeDecl | FuncDecl | ImportDecl;

export interface File {
  readonly package: Name;
  readonly declarations: readonly Decl[];
}

export function unparen(x: Expr): Expr {
  let at = x;
  while (at.k === 'paren') at = at.x;
  return at;
}
