/**
 * Ruby's values. `nil` is null, a symbol is a string of the host, an integer a number as long as that is exact.
 * All is plain data, so that a running program can be copied with its machine.
 */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Interpreter } from './interpreter.ts';
import type { Code } from './syntax/tree.ts';

export type Value = null | boolean | number | bigint | string | Float | Value[] | RubyObject;

export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

export class RubyObject {
  public class_: RubyClass;
  fields: Map<string, Value> | undefined;
  singleton: RubyClass | undefined;
  isFrozen = false;
  id: number | undefined;

  constructor(class_: RubyClass) {
    this.class_ = class_;
  }

  get(name: string): Value {
    return this.fields?.get(name) ?? null;
  }

  set(name: string, value: Value): this {
    (this.fields ??= new Map()).set(name, value);
    return this;
  }
}

export class Text extends RubyObject {
  text = '';
  /** Each character is a byte (ASCII-8BIT). */
  isBinary = false;
}

export class Hash extends RubyObject {
  /** By what `keyOf` makes of the keys. */
  entries = new Map<string | number, [key: Value, value: Value]>();
  /** It was written as the keywords of a call. */
  isKeywords = false;
}

export class Proc extends RubyObject {
  readonly code: Code;
  readonly frame: Frame;
  isLambda = false;

  constructor(class_: RubyClass, code: Code, frame: Frame) {
    super(class_);
    this.code = code;
    this.frame = frame;
  }
}

export class Binding extends RubyObject {
  frame!: Frame;
}

/** A method that is not written in Ruby. Of module level, as all functions that a machine holds. */
export type Native<Self = never> = (
  self: Self,
  args: Value[],
  ruby: Interpreter,
  block: Proc | undefined,
) => Value | undefined | Sys<Value | undefined>;

export type Visibility = 'public' | 'private' | 'protected';

export interface Method {
  readonly name: string;
  readonly owner: RubyClass;
  readonly visibility: Visibility;
  readonly body:
    | { readonly native: Native }
    | { readonly code: Code; readonly file: string; readonly nesting: readonly RubyClass[] }
    | { readonly proc: Proc }
    | { readonly field: string; readonly writes: boolean };
}

/** A class or a module. */
export class RubyClass extends RubyObject {
  public name: string | undefined;
  readonly parent: RubyClass | undefined;
  readonly isModule: boolean;
  readonly methods = new Map<string, Method>();
  readonly constants = new Map<string, Value>();
  readonly shared = new Map<string, Value>();
  /** The last one first. */
  readonly included: RubyClass[] = [];
  /** Of a singleton class: whose it is. */
  attached: RubyObject | undefined;
  /** Drydock's library has made it, so it may lack what the real one has. */
  isLibrary = false;

  constructor(
    class_: RubyClass,
    name: string | undefined,
    parent: RubyClass | undefined,
    isModule = false,
  ) {
    super(class_);
    this.name = name;
    this.parent = parent;
    this.isModule = isModule;
  }

  get ancestors(): RubyClass[] {
    const own = [this, ...this.included];
    for (let at = this.parent; at; at = at.parent) own.push(at, ...at.included);
    return own;
  }
}

export interface Variables {
  readonly values: Map<string, Value>;
  readonly outer: Variables | undefined;
}

/** One run of a method, or of a file; its blocks share it. */
export interface Activation {
  readonly method: Method | undefined;
  readonly args: readonly Value[];
  readonly block: Proc | undefined;
  /** `$~` */
  match: Value;
}

export interface Frame {
  readonly self: Value;
  readonly variables: Variables;
  readonly activation: Activation;
  /** What `return` leaves. */
  readonly home: object;
  /** The block that runs, which `break` leaves. */
  readonly proc: Proc | undefined;
  /** Classes that the code stands in, the innermost first. */
  readonly nesting: readonly RubyClass[];
  /** Where `def` puts methods; an object gets them for itself. */
  readonly definee: RubyClass | { readonly singletonOf: Value };
  /** Of the methods that it defines from here on. */
  visibility: Visibility | 'module_function';
  readonly file: string;
  /** As backtraces name it. */
  readonly label: string;
  line: number;
}

/** An exception of the program. No Error: the host's stack is of no use, and takes long to note. */
export class Raised {
  readonly exception: RubyObject;

  constructor(exception: RubyObject) {
    this.exception = exception;
  }
}

/** `return`, `break`, `next`, `retry`, on the way to what they leave. */
export class Jump {
  readonly how: 'return' | 'break' | 'next' | 'retry';
  readonly target: object | undefined;
  readonly value: Value;

  constructor(
    how: 'return' | 'break' | 'next' | 'retry',
    target: object | undefined,
    value: Value,
  ) {
    this.how = how;
    this.target = target;
    this.value = value;
  }
}

export const isTrue = (value: Value | undefined): boolean =>
  value !== null && value !== false && value !== undefined;

export const isInteger = (value: Value | undefined): value is number | bigint =>
  typeof value === 'number' || typeof value === 'bigint';

/** Files of Drydock's library are called so. */
export const isLibraryFile = (file: string): boolean => file.startsWith('<library>');
