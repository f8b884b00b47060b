/**
 * The shell's abstract syntax tree (AST). It is plain frozen data, so it can be passed to a subshell process
 * and shared between clones of a cluster node. Models the POSIX.1 grammar (2.10) with bash's extensions.
 * Words keep their quoting; expansion happens in exec/.
 */

/** The shell dialect, which determines the accepted syntax and the error messages. */
export type Dialect = 'bash' | 'dash' | 'ash';

export interface Word {
  readonly parts: readonly WordPart[];
  /** The source text, for error messages and printed functions. */
  readonly text: string;
}

export type WordPart =
  /** Unquoted text, subject to tilde, glob and brace expansion. */
  | { readonly t: 'lit'; readonly s: string }
  /** Quoted text, with the quotes removed. */
  | {
      readonly t: 'quoted';
      readonly s: string;
      /** The text to use in an ASCII-only locale, where the Unicode escapes in `$'...'` are not decoded. */
      readonly narrow?: string;
    }
  | { readonly t: 'dq'; readonly parts: readonly WordPart[] }
  | ParamPart
  | {
      readonly t: 'cmd';
      readonly body: ListNode;
      readonly source: string;
      /**
       * A syntax error inside the command substitution, which bash reports only when the substitution runs.
       */
      readonly fault?: { readonly line: number; readonly lines: readonly string[] };
    }
  /** An arithmetic expansion, `$((...))`. Its contents are expanded as if double-quoted, then evaluated. */
  | { readonly t: 'arith'; readonly inner: Word }
  | { readonly t: 'proc'; readonly write: boolean; readonly body: ListNode };

export interface ParamPart {
  readonly t: 'param';
  /**
   * The parameter: a name, digits or one special character. Empty if the expansion is invalid (`bad` is set).
   */
  readonly name: string;
  /** The `[...]` subscript after an array name. */
  readonly index?: Word;
  /** Whether this expands to the value's length (`${#x}`). */
  readonly length?: boolean;
  /** Whether this is an indirect expansion (`${!x}`). */
  readonly indirect?: boolean;
  /** Set if this lists the variable names with a prefix (`${!prefix*}` or `${!prefix@}`). */
  readonly prefix?: '*' | '@';
  readonly op?: string;
  readonly arg?: Word;
  /** The replacement in `${x/a/b}`, or the length in `${x:1:2}`. */
  readonly arg2?: Word;
  /** Set to the whole source text if the expansion is invalid. */
  readonly bad?: string;
  readonly text: string;
}

export interface Assign {
  readonly name: string;
  readonly index?: Word;
  readonly append: boolean;
  readonly value?: Word;
  readonly array?: readonly Word[];
  readonly text: string;
}

export interface Redirect {
  readonly fd?: number;
  /** The variable name in `{name}>file`. */
  readonly fdName?: string;
  readonly op: '<' | '>' | '>>' | '>|' | '<>' | '<&' | '>&' | '&>' | '&>>' | '<<' | '<<-' | '<<<';
  readonly target: Word;
  /** Body of a here-document; filled when its lines have been read. */
  readonly body?: Word;
  readonly line: number;
}

export interface SimpleNode {
  readonly k: 'simple';
  readonly assigns: readonly Assign[];
  readonly words: readonly (Word | Assign)[];
  readonly redirects: readonly Redirect[];
  readonly line: number;
}
export interface PipelineNode {
  readonly k: 'pipeline';
  readonly negate: boolean;
  readonly timed?: 'bash' | 'posix';
  readonly commands: readonly Node[];
  /** For each command of the pipeline, whether its stderr is piped along with its stdout (`|&`). */
  readonly both: readonly boolean[];
  readonly line: number;
}
export interface AndOrNode {
  readonly k: 'and-or';
  readonly first: Node;
  readonly rest: readonly { readonly op: '&&' | '||'; readonly node: Node }[];
  readonly line: number;
}
export interface ListItem {
  readonly node: Node;
  readonly background: boolean;
}
export interface ListNode {
  readonly k: 'list';
  readonly items: readonly ListItem[];
  readonly line: number;
}
interface Compound {
  readonly redirects: readonly Redirect[];
  readonly line: number;
}
export interface IfNode extends Compound {
  readonly k: 'if';
  readonly clauses: readonly { readonly test: ListNode; readonly body: ListNode }[];
  readonly otherwise?: ListNode;
}
export interface WhileNode extends Compound {
  readonly k: 'while';
  readonly until: boolean;
  readonly test: ListNode;
  readonly body: ListNode;
}
export interface ForNode extends Compound {
  readonly k: 'for' | 'select';
  readonly name: string;
  /** The words to iterate over. Defaults to the positional parameters. */
  readonly words?: readonly Word[];
  readonly body: ListNode;
}
export interface ArithForNode extends Compound {
  readonly k: 'arith-for';
  readonly parts: readonly [Word, Word, Word];
  readonly body: ListNode;
}
export interface CaseItem {
  readonly patterns: readonly Word[];
  readonly body: ListNode;
  readonly end: ';;' | ';&' | ';;&';
}
export interface CaseNode extends Compound {
  readonly k: 'case';
  readonly word: Word;
  readonly items: readonly CaseItem[];
}
export interface SubshellNode extends Compound {
  readonly k: 'subshell';
  readonly body: ListNode;
}
export interface BraceNode extends Compound {
  readonly k: 'brace';
  readonly body: ListNode;
}
/** A coprocess: `coproc [NAME] command`. */
export interface CoprocNode {
  readonly k: 'coproc';
  readonly name: string;
  readonly body: Node;
  readonly line: number;
}
export interface FunctionNode {
  readonly k: 'function';
  readonly name: string;
  readonly body: Node;
  readonly line: number;
}
export interface ArithNode extends Compound {
  readonly k: 'arith';
  readonly inner: Word;
}
export type CondExpr =
  | { readonly c: 'unary'; readonly op: string; readonly arg: Word }
  | { readonly c: 'binary'; readonly op: string; readonly left: Word; readonly right: Word }
  | { readonly c: 'not'; readonly inner: CondExpr }
  | { readonly c: 'and' | 'or'; readonly items: readonly CondExpr[] }
  | { readonly c: 'group'; readonly inner: CondExpr };
export interface CondNode extends Compound {
  readonly k: 'cond';
  readonly expr: CondExpr;
}
export type CompoundNode =
  | IfNode
  | WhileNode
  | ForNode
  | ArithForNode
  | CaseNode
  | SubshellNode
  | BraceNode
  | ArithNode
  | CondNode;
export type Node =
  | SimpleNode
  | PipelineNode
  | AndOrNode
  | ListNode
  | FunctionNode
  | CoprocNode
  | CompoundNode;

/** Whether a command's argument was parsed as an assignment, as in `export a=1` or `declare x=(1 2)`. */
export function isAssign(word: Word | Assign): word is Assign {
  return 'append' in word;
}
