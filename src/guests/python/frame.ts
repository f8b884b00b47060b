/** One call on the machine's stack: plain data. */
import type { Code } from './code.ts';
import { Cell, type Names, type PyGenerator, type PyObject, type Value } from './values.ts';

/** A `try` that is under way. */
export interface Block {
  readonly target: number;
  readonly height: number;
  readonly handled: Handled | undefined;
  readonly outer: Block | undefined;
}
/** An exception that an `except` block is at work on. */
export interface Handled {
  readonly error: PyObject;
  readonly outer: Handled | undefined;
}
const NO_CELLS: readonly Cell[] = Object.freeze([]);

export class Frame {
  readonly code: Code;
  readonly globals: Names;
  /** Variables of a file or class body. */
  readonly names: Names | undefined;
  /** Variables of functions around it. */
  readonly cells: readonly Cell[];
  /** The variables of a function, and above them what it is at work on. */
  readonly stack: Value[];
  /** How much of the stack is in use. */
  public sp: number;
  at = 0;
  /** The innermost `try` that is under way. */
  block: Block | undefined;
  handled: Handled | undefined;
  /** What the caller gets instead of what is returned: a new object, a module. */
  result: Value | undefined;
  /** It does not just return to the frame below: nobody wants its value, or it is a generator's. */
  isOdd = false;
  /** Nobody wants what it returns. */
  silent = false;
  generator: PyGenerator | undefined;
  /** Of `eval`: a mapping of the program's, which is asked for names. */
  declare mapping?: PyObject;

  constructor(
    code: Code,
    globals: Names,
    names: Names | undefined,
    cells: readonly Cell[] = NO_CELLS,
    stack: Value[] = [],
    sp = 0,
  ) {
    this.code = code;
    this.globals = globals;
    this.names = names;
    this.cells = cells;
    this.stack = stack;
    this.sp = sp;
  }

  get line(): number {
    return this.code.lines[Math.max(0, this.at - 1)] ?? this.code.line;
  }

  push(value: Value): void {
    this.stack[this.sp++] = value;
  }

  pop(): Value {
    return this.stack[--this.sp]!;
  }

  top(): Value {
    return this.stack[this.sp - 1]!;
  }

  /** The last `count`, in order. */
  take(count: number): Value[] {
    const { stack, sp } = this;
    const from = sp - count;
    this.sp = from;
    const taken: Value[] = [];
    for (let i = from; i < sp; i++) taken.push(stack[i]!);
    return taken;
  }

  /** All names that can be read here without `global`: for `locals()` and for hints. */
  visible(): Names {
    if (this.names) return this.names;
    const { code, cells, stack } = this;
    const found: Names = new Map();
    const add = (name: string, v: Value | undefined) => {
      const value = v instanceof Cell ? v.value : v;
      if (value !== undefined && !/^[.$]/.test(name)) found.set(name, value);
    };
    code.vars.forEach((name, i) => add(name, stack[i]));
    code.free.forEach((name, i) => add(name, cells[i]));
    return found;
  }
}
