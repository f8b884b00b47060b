/** What a file of PHP is read into. Texts have one character a byte. */
export type Node =
  | {
      readonly k: 'value';
      readonly value: string | number | bigint | boolean | null;
      readonly isFloat?: boolean;
    }
  | { readonly k: 'parts'; readonly parts: readonly Node[] }
  | { readonly k: 'var'; readonly name: string | Node }
  | { readonly k: 'const'; readonly name: string; readonly line: number }
  | { readonly k: 'array'; readonly items: readonly Item[] }
  | { readonly k: 'index'; readonly of: Node; readonly at: Node | undefined; readonly line: number }
  | {
      readonly k: 'prop';
      readonly of: Node;
      readonly name: string | Node;
      readonly isSafe: boolean;
      readonly line: number;
    }
  | {
      readonly k: 'static';
      readonly of: Node | string;
      readonly name: string | Node;
      readonly line: number;
    }
  | {
      readonly k: 'classconst';
      readonly of: Node | string;
      readonly name: string;
      readonly line: number;
    }
  | {
      readonly k: 'call';
      readonly fn: Node | string;
      readonly args: readonly Argument[];
      readonly line: number;
    }
  | {
      readonly k: 'method';
      readonly of: Node;
      readonly name: string | Node;
      readonly args: readonly Argument[];
      readonly isSafe: boolean;
      readonly line: number;
    }
  | {
      readonly k: 'staticcall';
      readonly of: Node | string;
      readonly name: string | Node;
      readonly args: readonly Argument[];
      readonly line: number;
    }
  | {
      readonly k: 'new';
      readonly of: Node | string | ClassDecl;
      readonly args: readonly Argument[];
      readonly line: number;
    }
  | { readonly k: 'unary'; readonly op: string; readonly x: Node; readonly line: number }
  | {
      readonly k: 'binary';
      readonly op: string;
      readonly x: Node;
      readonly y: Node;
      readonly line: number;
    }
  | { readonly k: 'logic'; readonly op: '&&' | '||' | '??'; readonly x: Node; readonly y: Node }
  | { readonly k: 'ternary'; readonly x: Node; readonly yes: Node | undefined; readonly no: Node }
  | {
      readonly k: 'assign';
      readonly to: Node;
      readonly x: Node;
      readonly op: string;
      readonly line: number;
    }
  | { readonly k: 'ref'; readonly to: Node; readonly x: Node }
  | { readonly k: 'step'; readonly x: Node; readonly by: number; readonly isAfter: boolean }
  | { readonly k: 'cast'; readonly to: string; readonly x: Node }
  | { readonly k: 'instanceof'; readonly x: Node; readonly of: Node | string }
  | { readonly k: 'isset'; readonly list: readonly Node[] }
  | { readonly k: 'empty'; readonly x: Node }
  | {
      readonly k: 'closure';
      readonly fn: FunctionDecl;
      readonly uses: readonly Use[];
      readonly isArrow: boolean;
      readonly isStatic: boolean;
    }
  | { readonly k: 'match'; readonly x: Node; readonly arms: readonly Arm[]; readonly line: number }
  | { readonly k: 'throw'; readonly x: Node; readonly line: number }
  | { readonly k: 'include'; readonly x: Node; readonly kind: string; readonly line: number }
  | { readonly k: 'exit'; readonly x: Node | undefined }
  | { readonly k: 'print'; readonly x: Node }
  | { readonly k: 'clone'; readonly x: Node }
  | { readonly k: 'silence'; readonly x: Node }
  | {
      readonly k: 'yield';
      readonly key: Node | undefined;
      readonly x: Node | undefined;
      readonly isFrom: boolean;
    };

export interface Item {
  readonly key: Node | undefined;
  readonly value: Node;
  readonly isRef: boolean;
  readonly isSpread: boolean;
}
export interface Argument {
  readonly value: Node;
  readonly isSpread: boolean;
  readonly name: string | undefined;
}
export interface Use {
  readonly name: string;
  readonly isRef: boolean;
}
export interface Arm {
  readonly tests: readonly Node[] | undefined;
  readonly value: Node;
}
export interface Param {
  readonly name: string;
  readonly type: TypeName | undefined;
  readonly preset: Node | undefined;
  readonly isRef: boolean;
  readonly isRest: boolean;
  /** Of a constructor: it is a property too. */
  readonly visibility: string | undefined;
}
/** `?int`, `int|string`. */
export interface TypeName {
  readonly text: string;
  readonly names: readonly string[];
  readonly isNullable: boolean;
}
export interface FunctionDecl {
  readonly name: string;
  readonly params: readonly Param[];
  readonly body: readonly Statement[] | undefined;
  readonly result: TypeName | undefined;
  readonly isRef: boolean;
  readonly isStatic: boolean;
  readonly isAbstract: boolean;
  readonly visibility: string;
  readonly isGenerator: boolean;
  readonly line: number;
  readonly file: string;
}
export interface ClassDecl {
  readonly kind: 'class' | 'interface' | 'trait' | 'enum';
  readonly name: string;
  readonly parent: string | undefined;
  readonly interfaces: readonly string[];
  readonly isAbstract: boolean;
  readonly constants: readonly { readonly name: string; readonly value: Node }[];
  readonly props: readonly PropDecl[];
  readonly methods: readonly FunctionDecl[];
  readonly cases: readonly { readonly name: string; readonly value: Node | undefined }[];
  readonly traits: readonly string[];
  readonly line: number;
}
export interface PropDecl {
  readonly name: string;
  readonly preset: Node | undefined;
  readonly isStatic: boolean;
  readonly visibility: string;
  readonly type: TypeName | undefined;
  readonly isReadonly: boolean;
}

export type Statement = { readonly line: number } & (
  | { readonly k: 'text'; readonly text: string }
  | { readonly k: 'echo'; readonly list: readonly Node[] }
  | { readonly k: 'do'; readonly x: Node }
  | {
      readonly k: 'if';
      readonly tests: readonly { readonly x: Node; readonly body: readonly Statement[] }[];
      readonly other: readonly Statement[] | undefined;
    }
  | {
      readonly k: 'while';
      readonly x: Node;
      readonly body: readonly Statement[];
      readonly isFirst: boolean;
    }
  | {
      readonly k: 'for';
      readonly first: readonly Node[];
      readonly test: readonly Node[];
      readonly next: readonly Node[];
      readonly body: readonly Statement[];
    }
  | {
      readonly k: 'foreach';
      readonly x: Node;
      readonly key: Node | undefined;
      readonly value: Node;
      readonly isRef: boolean;
      readonly body: readonly Statement[];
    }
  | {
      readonly k: 'switch';
      readonly x: Node;
      readonly cases: readonly {
        readonly x: Node | undefined;
        readonly body: readonly Statement[];
      }[];
    }
  | { readonly k: 'break' | 'continue'; readonly levels: number }
  | { readonly k: 'return'; readonly x: Node | undefined }
  | { readonly k: 'block'; readonly body: readonly Statement[] }
  | { readonly k: 'function'; readonly fn: FunctionDecl }
  | { readonly k: 'class'; readonly class_: ClassDecl }
  | {
      readonly k: 'try';
      readonly body: readonly Statement[];
      readonly catches: readonly {
        readonly types: readonly string[];
        readonly name: string | undefined;
        readonly body: readonly Statement[];
      }[];
      readonly last: readonly Statement[] | undefined;
    }
  | { readonly k: 'global'; readonly names: readonly string[] }
  | {
      readonly k: 'statics';
      readonly list: readonly { readonly name: string; readonly preset: Node | undefined }[];
    }
  | { readonly k: 'unset'; readonly list: readonly Node[] }
  | {
      readonly k: 'define';
      readonly list: readonly { readonly name: string; readonly value: Node }[];
    }
);
