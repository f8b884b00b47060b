/** The syntax tree of awk programs. */
import { wordTable } from '../../../../lib/base/index.ts';

export type Expr =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly value: string }
  /** A bare regex is matched against the record. */
  | { readonly kind: 'regex'; readonly source: string }
  | { readonly kind: 'var'; readonly name: string }
  | { readonly kind: 'field'; readonly index: Expr }
  | { readonly kind: 'element'; readonly name: string; readonly subscripts: readonly Expr[] }
  | {
      readonly kind: 'assign';
      readonly op: string;
      readonly target: Target;
      readonly value: Expr;
    }
  | { readonly kind: 'choice'; readonly test: Expr; readonly yes: Expr; readonly no: Expr }
  | { readonly kind: 'and' | 'or'; readonly left: Expr; readonly right: Expr }
  | { readonly kind: 'in'; readonly subscripts: readonly Expr[]; readonly name: string }
  | { readonly kind: 'match'; readonly not: boolean; readonly left: Expr; readonly right: Expr }
  | { readonly kind: 'binary'; readonly op: string; readonly left: Expr; readonly right: Expr }
  | { readonly kind: 'unary'; readonly op: string; readonly operand: Expr }
  | {
      readonly kind: 'step';
      readonly by: 1 | -1;
      readonly before: boolean;
      readonly target: Target;
    }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expr[] }
  | { readonly kind: 'builtin'; readonly name: string; readonly args: readonly Expr[] }
  /** A parenthesized list, before `in` or as the arguments of `print`. */
  | { readonly kind: 'list'; readonly items: readonly Expr[] }
  | {
      readonly kind: 'getline';
      readonly from: 'input' | 'file' | 'command';
      readonly source: Expr | undefined;
      readonly target: Target | undefined;
    };

export type Target = Extract<Expr, { kind: 'var' | 'field' | 'element' }>;

export interface Redirect {
  readonly kind: '>' | '>>' | '|';
  readonly to: Expr;
}

export type Statement =
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | { readonly kind: 'expression'; readonly value: Expr }
  | {
      readonly kind: 'print' | 'printf';
      readonly items: readonly Expr[];
      readonly redirect: Redirect | undefined;
    }
  | {
      readonly kind: 'if';
      readonly test: Expr;
      readonly yes: Statement;
      readonly no: Statement | undefined;
    }
  | { readonly kind: 'while' | 'do'; readonly test: Expr; readonly body: Statement }
  | {
      readonly kind: 'for';
      readonly first: Statement | undefined;
      readonly test: Expr | undefined;
      readonly step: Statement | undefined;
      readonly body: Statement;
    }
  | {
      readonly kind: 'each';
      readonly variable: string;
      readonly array: string;
      readonly body: Statement;
    }
  | { readonly kind: 'delete'; readonly name: string; readonly subscripts: readonly Expr[] }
  | { readonly kind: 'exit' | 'return'; readonly value: Expr | undefined }
  | { readonly kind: 'next' | 'nextfile' | 'break' | 'continue' };

export interface AwkRule {
  readonly kind: 'begin' | 'end' | 'pattern' | 'range';
  readonly from: Expr | undefined;
  readonly to: Expr | undefined;
  /** The rule's action. If undefined, the rule prints the record. */
  readonly body: Statement | undefined;
}

export interface AwkFunction {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  /** Regex literals, which must be valid before anything runs. */
  readonly regexes: readonly { readonly source: string; readonly line: number }[];
  readonly rules: readonly AwkRule[];
  readonly functions: ReadonlyMap<string, AwkFunction>;
  /** The first function that is called but not defined. */
  readonly undefinedCall: string | undefined;
}

/** A syntax error. `token` is empty at the end of the program. */
export class AwkFault extends Error {
  readonly line: number;
  readonly token: string;
  readonly missing: string;

  constructor(line: number, token: string, missing = '') {
    super('syntax error');
    this.line = line;
    this.token = token;
    this.missing = missing;
  }
}

/** Ends a run with an error message. */
export class AwkStop extends Error {
  readonly status: number;

  constructor(message: string, status = 2) {
    super(message);
    this.status = status;
  }
}

/** Minimum and maximum argument counts of awk's built-in functions. */
const BUILTINS: Readonly<Record<string, readonly [number, number]>> = wordTable({
  atan2: [2, 2],
  close: [1, 1],
  cos: [1, 1],
  exp: [1, 1],
  fflush: [0, 1],
  gsub: [2, 3],
  index: [2, 2],
  int: [1, 1],
  length: [0, 1],
  log: [1, 1],
  match: [2, 2],
  mktime: [1, 1],
  rand: [0, 0],
  sin: [1, 1],
  split: [2, 3],
  sprintf: [1, Infinity],
  sqrt: [1, 1],
  srand: [0, 1],
  sub: [2, 3],
  substr: [2, 3],
  system: [1, 1],
  systime: [0, 0],
  strftime: [0, 3],
  tolower: [1, 1],
  toupper: [1, 1],
});
const BUSYBOX_BUILTINS: typeof BUILTINS = {
  and: [2, 2],
  compl: [1, 1],
  gensub: [3, 4],
  lshift: [2, 2],
  or: [2, 2],
  rshift: [2, 2],
  xor: [2, 2],
};

export function builtinArguments(
  name: string,
  wide: boolean,
): readonly [number, number] | undefined {
  if (Object.hasOwn(BUILTINS, name)) return BUILTINS[name];
  return wide && Object.hasOwn(BUSYBOX_BUILTINS, name) ? BUSYBOX_BUILTINS[name] : undefined;
}
