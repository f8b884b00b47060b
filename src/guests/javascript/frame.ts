/** One call on the machine's stack: plain data. */
import type { Code } from './code.ts';
import type { JsFunction, JsGenerator, JsObject, JsPromise, Scope, Value } from './values.ts';

/** Calls that V8's stack of 984 kB has room for, about. */
export const FRAMES_MAX = 10_000;

/** A `try` that is under way. */
export interface Block {
  readonly target: number;
  readonly height: number;
  /** Its end comes after the code that handles the exception. */
  readonly isFinally: boolean;
  readonly scope: Scope;
  readonly outer: Block | undefined;
}

export class Frame {
  readonly code: Code;
  public scope: Scope;
  public self: Value;
  readonly fn: JsFunction | undefined;
  readonly args: readonly Value[];
  readonly stack: Value[];
  at = 0;
  /** The innermost `try` that is under way. */
  block: Block | undefined;
  /** Nobody wants what it returns. */
  silent = false;
  /** Answers its `this` unless it returns an object. */
  constructs = false;
  /** What an asynchronous function has promised. */
  promise: JsPromise | undefined;
  generator: JsGenerator | undefined;
  newTarget: JsObject | undefined;
  /** Lines of a stack trace that stand below this one: the parts of Node that called it. */
  below: readonly string[] = NOTHING;
  /** It was begun by the event loop or by `await`: what stands under it is no caller. */
  resumed = false;

  /** What an arrow function was called on, for traces: its `this` is another. */
  receiver: Value = undefined;

  constructor(
    code: Code,
    scope: Scope,
    self: Value,
    fn: JsFunction | undefined,
    args: readonly Value[],
    stack: Value[] = [],
  ) {
    this.code = code;
    this.scope = scope;
    this.self = self;
    this.fn = fn;
    this.args = args;
    this.stack = stack;
  }

  /** Where in the text it is. */
  get place(): number {
    return this.code.places[Math.max(0, this.at - 1)] ?? 0;
  }

  /** The last `count`, in order. */
  take(count: number): Value[] {
    const { stack } = this;
    const taken: Value[] = [];
    for (let i = stack.length - count; i < stack.length; i++) taken.push(stack[i]);
    for (let i = 0; i < count; i++) stack.pop();
    return taken;
  }

  /** Leaves the innermost `try`. */
  takeBlock(): Block | undefined {
    const { block } = this;
    this.block = block?.outer;
    return block;
  }
}
const NOTHING: readonly string[] = Object.freeze([]);
