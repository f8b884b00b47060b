/** dc: a stack-based calculator. Models Howard's `dc`, as found in BusyBox. */
import { deeper, errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import {
  HUGE_INTEGERS,
  decodeUtf8,
  isIntegerTooLarge,
  wordTable,
} from '../../../../lib/base/index.ts';
import { Effort } from '../../effort.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import {
  add,
  CalculatorFault,
  compare,
  divide,
  folded,
  format,
  multiply,
  ofInteger,
  parseNumber,
  raise,
  remainder,
  squareRoot,
  subtract,
  withScale,
  ZERO,
  type Decimal,
} from './number.ts';

type Value = Decimal | string;
const ARITHMETIC: Readonly<Record<string, (a: Decimal, b: Decimal, scale: number) => Decimal>> =
  wordTable({
    '+': add,
    '-': subtract,
    '*': multiply,
    '/': divide,
    '%': remainder,
    '^': raise,
  });

class StackCalculator {
  private readonly tool: Context;
  private readonly width: number;
  private stack: Value[] = [];
  private readonly registers = new Map<string, Value[]>();
  private readonly effort = new Effort(() => 64 * this.stack.length);
  private scale = 0;
  private inputBase = 10;
  private outputBase = 10;
  /** Number of macro levels that `q` still has to exit. */
  private leaving = 0;

  constructor(tool: Context, width: number) {
    this.tool = tool;
    this.width = width;
  }

  private pop(): Value {
    const value = this.stack.pop();
    if (value === undefined) throw new CalculatorFault('stack has too few elements');
    return value;
  }

  private popNumber(): Decimal {
    const value = this.pop();
    if (typeof value === 'string') throw new CalculatorFault('variable is wrong type');
    return value;
  }

  private *show(value: Value, end: string): Sys<void> {
    const text =
      typeof value === 'string' ? value : folded(format(value, this.outputBase), this.width);
    yield* this.tool.print(text + end);
  }

  *run(source: string): Sys<void> {
    for (let at = 0; at < source.length && this.leaving === 0;) {
      if (this.effort.step()) yield* this.effort.pay();
      const ch = source[at]!;
      const number = /^_?(?:[0-9A-F]+\.?[0-9A-F]*|\.[0-9A-F]+)/.exec(
        source.slice(at, at + 4096),
      )?.[0];
      if (number !== undefined) {
        const value = parseNumber(number.replace('_', ''), this.inputBase);
        this.stack.push(number.startsWith('_') ? { ...value, units: -value.units } : value);
        at += number.length;
      } else if (ch === '[') {
        const end = closing(source, at);
        this.stack.push(source.slice(at + 1, end));
        at = end + 1;
      } else if (ch === '#')
        at = source.indexOf('\n', at) < 0 ? source.length : source.indexOf('\n', at);
      else if (/\s/.test(ch)) at++;
      else at += yield* this.command(ch, source.slice(at + 1, at + 3));
    }
  }

  /** Runs one command and returns the number of characters consumed. */
  private *command(ch: string, rest: string): Sys<number> {
    const operation = ARITHMETIC[ch];
    if (operation) {
      const b = this.popNumber();
      this.stack.push(operation(this.popNumber(), b, this.scale));
      return 1;
    }
    if (/[sSlL]/.test(ch)) {
      this.register(ch, rest[0] ?? '');
      return 2;
    }
    if (/[<>=!]/.test(ch)) return yield* this.compared(ch, rest);
    switch (ch) {
      case 'p':
        if (this.stack.length === 0) throw new CalculatorFault('stack has too few elements');
        yield* this.show(this.stack.at(-1)!, '\n');
        break;
      case 'n':
        yield* this.show(this.pop(), '');
        break;
      case 'f':
        for (const value of [...this.stack].reverse()) yield* this.show(value, '\n');
        break;
      case 'x': {
        const value = this.pop();
        if (typeof value === 'string') yield* this.runInner(value);
        else this.stack.push(value);
        break;
      }
      case 'q':
        this.leaving = 2;
        break;
      case 'Q':
        this.leaving = Number(this.popNumber().units);
        break;
      default:
        this.plain(ch);
    }
    return 1;
  }

  private *runInner(text: string): Sys<void> {
    yield* deeper(this.run(text));
    if (this.leaving > 0) this.leaving--;
  }

  private register(ch: string, name: string): void {
    const values = this.registers.get(name) ?? [];
    if (ch === 's') this.registers.set(name, [...values.slice(0, -1), this.pop()]);
    else if (ch === 'S') this.registers.set(name, [...values, this.pop()]);
    else {
      const value = values.at(-1);
      if (value === undefined && ch === 'L')
        throw new CalculatorFault('stack has too few elements');
      this.stack.push(value ?? ZERO);
      if (ch === 'L') this.registers.set(name, values.slice(0, -1));
    }
  }

  /**
   * Runs a conditional command. For example, `>a` runs the macro in register `a` if the top of the stack is
   * greater than the value below it.
   */
  private *compared(ch: string, rest: string): Sys<number> {
    const isNot = ch === '!';
    const op = isNot ? rest[0]! : ch;
    const name = isNot ? rest[1] : rest[0];
    const order = compare(this.popNumber(), this.popNumber());
    const holds = op === '=' ? order === 0 : op === '>' ? order > 0 : order < 0;
    const text = this.registers.get(name ?? '')?.at(-1);
    if (holds !== isNot && typeof text === 'string') yield* this.runInner(text);
    return isNot ? 3 : 2;
  }

  private plain(ch: string): void {
    const { stack } = this;
    switch (ch) {
      case 'c':
        this.stack = [];
        return;
      case 'd': {
        const value = this.pop();
        stack.push(value, value);
        return;
      }
      case 'r':
        stack.push(this.pop(), this.pop());
        return;
      case 'z':
        stack.push(ofInteger(stack.length));
        return;
      case 'v':
        stack.push(squareRoot(this.popNumber(), this.scale));
        return;
      case '~': {
        const b = this.popNumber();
        const a = this.popNumber();
        stack.push(divide(a, b, this.scale), remainder(a, b, this.scale));
        return;
      }
      case '|': {
        const modulus = this.popNumber();
        const exponent = this.popNumber();
        const base = this.popNumber();
        stack.push(remainder(raise(base, exponent, 0), modulus, 0));
        return;
      }
      case 'Z': {
        const value = this.pop();
        const text = typeof value === 'string' ? value : String(value.units).replace('-', '');
        stack.push(ofInteger(text.length));
        return;
      }
      case 'X': {
        const value = this.pop();
        stack.push(ofInteger(typeof value === 'string' ? 0 : value.scale));
        return;
      }
      case 'k':
      case 'i':
      case 'o': {
        const value = Number(withScale(this.popNumber(), 0).units);
        if (ch === 'k') this.scale = value;
        else if (ch === 'i') this.inputBase = value;
        else this.outputBase = value;
        return;
      }
      case 'K':
        stack.push(ofInteger(this.scale));
        return;
      case 'I':
        stack.push(ofInteger(this.inputBase));
        return;
      case 'O':
        stack.push(ofInteger(this.outputBase));
        return;
      default:
        throw new CalculatorFault(`bad character '${ch}'`);
    }
  }
}

/** Finds the end of a string. Nested brackets are part of it. */
function closing(source: string, at: number): number {
  let depth = 0;
  for (let i = at; i < source.length; i++) {
    if (source[i] === '[') depth++;
    else if (source[i] === ']' && --depth === 0) return i;
  }
  return source.length;
}

function* runDc(tool: Context): Sys<number> {
  const { all, operands } = yield* tool.options({
    short: 'e:f:',
    long: { expression: '=e', file: '=f' },
  });
  const calculator = new StackCalculator(tool, Number(tool.env['DC_LINE_LENGTH'] ?? 70));
  const sources = all.map(([name, value]) => [name, value!] as const);
  for (const path of operands) sources.push(['f', path]);
  try {
    for (const [name, value] of sources) {
      if (name === 'e') {
        yield* calculator.run(value);
        continue;
      }
      const text = yield* sys.attempt(sys.readText(value));
      if (text instanceof SysError)
        return yield* tool.fail(`can't open '${value}': ${errnoText(text.errno)}`);
      yield* calculator.run(text);
    }
    // Interactive input is evaluated line by line.
    for (;;) {
      if (sources.length > 0) return 0;
      const line = decodeUtf8(yield* sys.readTo(0, 10));
      if (line === '') return 0;
      yield* calculator.run(line);
      yield* tool.flush();
    }
  } catch (error) {
    if (isIntegerTooLarge(error)) yield* tool.notSimulated(`with ${HUGE_INTEGERS}`);
    if (!(error instanceof CalculatorFault)) throw error;
    yield* tool.warn(error.message);
    throw new ToolExit(1);
  }
}

export const dc: Tool = {
  name: 'dc',
  only: 'busybox',
  longNames: true,
  usage: 'dc [-x] [-eSCRIPT]... [-fFILE]... [FILE]...',
  run: runDc,
};
