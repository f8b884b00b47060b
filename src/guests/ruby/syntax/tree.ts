/** The tree of a Ruby program. It is frozen, so that all clones of a machine share it. */

export interface Param {
  readonly kind: 'plain' | 'optional' | 'rest' | 'key' | 'keyrest' | 'block';
  readonly name: string;
  readonly preset?: Node | undefined;
  /** `|(a, b)|`, and the variables of `for`. */
  readonly target?: Node;
}

/** Of a method or a block. */
export interface Code {
  readonly params: readonly Param[];
  readonly body: Node;
  readonly line: number;
}

export interface Rescue {
  readonly classes: readonly Node[];
  readonly target: Node | undefined;
  readonly body: Node;
}

export interface Arguments {
  readonly args: readonly Node[];
  readonly block?: Code | undefined;
  /** `&block` */
  readonly passed?: Node | undefined;
}

export interface Call extends Arguments {
  readonly k: 'call';
  readonly to: Node | undefined;
  readonly name: string;
  readonly line: number;
  /** `&.` */
  readonly isSafe?: boolean;
  /** A name alone, which could have been a variable. */
  readonly isBare?: boolean;
}

/** Without a key it is `**value`. */
export type Pair = readonly [key: Node | undefined, value: Node];

export type Node =
  | Call
  | { readonly k: 'value'; readonly value: null | boolean | number | bigint | string }
  | { readonly k: 'float'; readonly value: number }
  | { readonly k: 'self' }
  | { readonly k: 'text'; readonly parts: readonly (string | Node)[] }
  | { readonly k: 'array' | 'sequence' | 'targets'; readonly items: readonly Node[] }
  | { readonly k: 'hash'; readonly pairs: readonly Pair[]; readonly isKeywords: boolean }
  | { readonly k: 'splat' | 'defined'; readonly value: Node }
  /** `up`: how many blocks further out it lives. */
  | { readonly k: 'local'; readonly name: string; readonly up: number }
  | { readonly k: 'instance' | 'global' | 'shared'; readonly name: string }
  | { readonly k: 'constant'; readonly of?: Node; readonly name: string; readonly line: number }
  | { readonly k: 'assign'; readonly target: Node; readonly value: Node }
  | { readonly k: 'update'; readonly target: Node; readonly sign: string; readonly value: Node }
  | { readonly k: 'and' | 'or'; readonly left: Node; readonly right: Node }
  | { readonly k: 'if'; readonly test: Node; readonly yes: Node; readonly no: Node }
  | { readonly k: 'while'; readonly test: Node; readonly body: Node; readonly isBodyFirst: boolean }
  | {
      readonly k: 'case';
      readonly subject: Node | undefined;
      readonly whens: readonly (readonly [tests: readonly Node[], body: Node])[];
      readonly otherwise: Node;
    }
  | {
      readonly k: 'begin';
      readonly body: Node;
      readonly rescues: readonly Rescue[];
      readonly otherwise?: Node | undefined;
      readonly ensure?: Node | undefined;
    }
  | {
      readonly k: 'jump';
      readonly how: 'return' | 'break' | 'next' | 'retry';
      readonly value: Node;
    }
  | ({ readonly k: 'yield' | 'super'; readonly isBare: boolean; readonly line: number } & Arguments)
  | { readonly k: 'lambda'; readonly code: Code }
  | { readonly k: 'def'; readonly on: Node | undefined; readonly name: string; readonly code: Code }
  | {
      readonly k: 'class' | 'module';
      readonly path: Node & { k: 'constant' };
      readonly parent: Node | undefined;
      readonly body: Node;
    }
  | { readonly k: 'singleton'; readonly of: Node; readonly body: Node };

export const NIL: Node = { k: 'value', value: null };
export const valueNode = (value: boolean | number | bigint | string): Node => ({
  k: 'value',
  value,
});
export const textNode = (text: string): Node => ({ k: 'text', parts: [text] });
