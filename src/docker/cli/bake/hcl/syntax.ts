/** The syntax tree of a bake file, whether HCL or JSON. */
import type { SourceLocation } from '../../../../api/index.ts';
import { CliError } from '../../errors.ts';

export type HclValue =
  | null
  | boolean
  | number
  | string
  | readonly HclValue[]
  | ReadonlyMap<string, HclValue>;

export interface SourceText {
  readonly name: string;
  readonly text: string;
}

/** Start and end offsets in the source text. */
export interface Span {
  readonly source: SourceText;
  readonly from: number;
  readonly to: number;
}

export type Expression = { readonly span: Span } & (
  | { readonly kind: 'value'; readonly value: HclValue }
  | { readonly kind: 'template'; readonly parts: readonly (string | Expression)[] }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'object'; readonly items: readonly (readonly [Expression, Expression])[] }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'member'; readonly of: Expression; readonly key: Expression }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly kind: 'unary'; readonly sign: string; readonly of: Expression }
  | {
      readonly kind: 'binary';
      readonly sign: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly kind: 'choice';
      readonly test: Expression;
      readonly yes: Expression;
      readonly no: Expression;
    }
  | {
      readonly kind: 'for';
      /** Loop variables: the item, or the key and the item. */
      readonly names: readonly string[];
      readonly of: Expression;
      /** The expression for each key; set only if the loop produces an object. */
      readonly key: Expression | undefined;
      readonly item: Expression;
      readonly test: Expression | undefined;
    }
);

export interface Attribute {
  readonly name: string;
  readonly value: Expression;
  readonly span: Span;
}

export interface Block {
  readonly type: string;
  readonly labels: readonly string[];
  readonly body: Body;
  readonly span: Span;
  readonly labelSpan: Span;
}

export interface Body {
  readonly attributes: ReadonlyMap<string, Attribute>;
  readonly blocks: readonly Block[];
  readonly span: Span;
}

/** An error with a source location, which is printed before the message. */
export class HclError extends CliError {
  readonly place: SourceLocation;

  constructor(summary: string, detail: string, { source, from, to }: Span) {
    const start = positionOf(source.text, from);
    const end = positionOf(source.text, Math.max(from, to));
    const last = start.line === end.line ? `${end.column}` : `${end.line},${end.column}`;
    super(`${source.name}:${start.line},${start.column}-${last}: ${summary}; ${detail}`);
    this.place = { filename: source.name, text: source.text, lines: [start.line, end.line] };
  }
}

function positionOf(text: string, at: number): { readonly line: number; readonly column: number } {
  const before = text.slice(0, at);
  return { line: before.split('\n').length, column: at - before.lastIndexOf('\n') };
}
