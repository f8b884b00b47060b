/** bc: an arbitrary-precision calculator. Models Howard's `bc`, as found in BusyBox and Alpine. */
import { HUGE_INTEGERS, isIntegerTooLarge, wordTable } from '../../../../lib/base/index.ts';
import { deeper, errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { MemoryExhausted } from '../../../shell/index.ts';
import { Effort } from '../../effort.ts';
import { LineReader } from '../lines.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { dc } from './dc.ts';
import { callLibrary } from './library.ts';
import {
  add,
  CalculatorFault,
  compare,
  divide,
  folded,
  format,
  multiply,
  negate,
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
import {
  Parser,
  SyntaxFault,
  Unfinished,
  type Definition,
  type Expression,
  type Assignable,
  type Statement,
} from './parser.ts';

type Flow = undefined | 'break' | 'continue' | 'quit' | 'return';
const CALLS_MAX = 3000;
const truth = (value: boolean) => ofInteger(value ? 1 : 0);

class Calculator {
  private readonly tool: Context;
  private readonly hasLibrary: boolean;
  private readonly width: number;
  private readonly variables = new Map<string, Decimal>();
  private readonly arrays = new Map<string, Map<string, Decimal>>();
  private readonly functions = new Map<string, Definition>();
  private readonly effort = new Effort(() => 64 * (this.variables.size + this.arrays.size));
  private scale: number;
  private inputBase = 10;
  private outputBase = 10;
  private result = ZERO;
  private calls = 0;

  constructor(tool: Context, hasLibrary: boolean, width: number) {
    this.tool = tool;
    this.hasLibrary = hasLibrary;
    this.width = width;
    this.scale = hasLibrary ? 20 : 0;
  }

  *run(statements: readonly Statement[]): Sys<Flow> {
    for (const statement of statements) {
      const flow = yield* this.execute(statement);
      if (flow) return flow;
    }
    return undefined;
  }

  private *show(value: Decimal, end: string): Sys<void> {
    yield* this.tool.print(folded(format(value, this.outputBase), this.width) + end);
  }

  private *execute(statement: Statement): Sys<Flow> {
    switch (statement.k) {
      case 'expression': {
        const value = yield* this.evaluate(statement.value);
        if (!statement.isShown) return undefined;
        yield* this.show(value, '\n');
        this.variables.set('last', value);
        return undefined;
      }
      case 'text':
        yield* this.tool.print(statement.text);
        return undefined;
      case 'print':
        for (const item of statement.items) {
          if (item.k === 'text') yield* this.tool.print(unescaped(item.text));
          else yield* this.show(yield* this.evaluate(item), '');
        }
        return undefined;
      case 'block':
        return yield* this.run(statement.body);
      case 'if': {
        const branch = (yield* this.isTrue(statement.test)) ? statement.yes : statement.no;
        return branch ? yield* this.execute(branch) : undefined;
      }
      case 'loop':
        return yield* this.loop(statement);
      case 'define':
        this.functions.set(statement.name, statement.made);
        return undefined;
      case 'return':
        this.result = statement.value ? yield* this.evaluate(statement.value) : ZERO;
        return 'return';
      default:
        return statement.k;
    }
  }

  private *loop(loop: Extract<Statement, { k: 'loop' }>): Sys<Flow> {
    if (loop.first) yield* this.evaluate(loop.first);
    while (!loop.test || (yield* this.isTrue(loop.test))) {
      if (this.effort.step()) yield* this.effort.pay();
      const flow = yield* this.execute(loop.body);
      if (flow === 'break') break;
      if (flow && flow !== 'continue') return flow;
      if (loop.step) yield* this.evaluate(loop.step);
    }
    return undefined;
  }

  private *isTrue(expression: Expression): Sys<boolean> {
    return (yield* this.evaluate(expression)).units !== 0n;
  }

  private *evaluate(node: Expression): Sys<Decimal> {
    switch (node.k) {
      case 'number':
        return parseNumber(node.text, this.inputBase);
      case 'variable':
      case 'element':
        return yield* this.load(node);
      case 'unary': {
        const value = yield* this.evaluate(node.of);
        return node.op === '-' ? negate(value) : truth(value.units === 0n);
      }
      case 'binary':
        return yield* this.binary(node);
      case 'assign': {
        let value = yield* this.evaluate(node.value);
        if (node.op !== '=') value = this.operate(node.op[0]!, yield* this.load(node.to), value);
        yield* this.store(node.to, value);
        return value;
      }
      case 'step': {
        const before = yield* this.load(node.to);
        const after = add(before, ofInteger(node.by));
        yield* this.store(node.to, after);
        return node.isBefore ? after : before;
      }
      case 'call':
        return yield* this.call(node.name, node.args);
    }
  }

  private *binary(node: Extract<Expression, { k: 'binary' }>): Sys<Decimal> {
    // `1 + 2 + 3` nests on the left, so walk that side iteratively instead of recursing.
    const chain = [node];
    for (let { left } = node; left.k === 'binary'; { left } = left) chain.push(left);
    let value = yield* this.evaluate(chain.at(-1)!.left);
    for (let next = chain.pop(); next; next = chain.pop())
      value = this.operate(next.op, value, yield* this.evaluate(next.right));
    return value;
  }

  private operate(op: string, a: Decimal, b: Decimal): Decimal {
    const { scale } = this;
    switch (op) {
      case '+':
        return add(a, b);
      case '-':
        return subtract(a, b);
      case '*':
        return multiply(a, b, scale);
      case '/':
        return divide(a, b, scale);
      case '%':
        return remainder(a, b, scale);
      case '^':
        return raise(a, b, scale);
      case '&&':
        return truth(a.units !== 0n && b.units !== 0n);
      case '||':
        return truth(a.units !== 0n || b.units !== 0n);
      default: {
        const order = compare(a, b);
        if (op === '==') return truth(order === 0);
        if (op === '!=') return truth(order !== 0);
        if (op === '<') return truth(order < 0);
        if (op === '<=') return truth(order <= 0);
        return truth(op === '>' ? order > 0 : order >= 0);
      }
    }
  }

  private *load(place: Assignable): Sys<Decimal> {
    if (place.k === 'element') {
      const index = format(withScale(yield* this.evaluate(place.index), 0), 10);
      return this.arrays.get(place.name)?.get(index) ?? ZERO;
    }
    if (place.name === 'scale') return ofInteger(this.scale);
    if (place.name === 'ibase') return ofInteger(this.inputBase);
    if (place.name === 'obase') return ofInteger(this.outputBase);
    return this.variables.get(place.name) ?? ZERO;
  }

  private *store(place: Assignable, value: Decimal): Sys<void> {
    if (place.k === 'element') {
      const index = format(withScale(yield* this.evaluate(place.index), 0), 10);
      const array = this.arrays.get(place.name) ?? new Map<string, Decimal>();
      this.arrays.set(place.name, array.set(index, value));
      return;
    }
    const whole = Number(withScale(value, 0).units);
    if (place.name === 'scale') this.scale = bounded('scale', whole, 0, 2 ** 31);
    else if (place.name === 'ibase') this.inputBase = bounded('ibase', whole, 2, 16);
    else if (place.name === 'obase') this.outputBase = bounded('obase', whole, 2, 999);
    else this.variables.set(place.name, value);
  }

  private *call(name: string, args: readonly Expression[]): Sys<Decimal> {
    const values: Decimal[] = [];
    for (const arg of args) values.push(yield* this.evaluate(arg));
    const made = this.functions.get(name);
    if (made) return yield* this.callDefined(made, values);
    const [first = ZERO] = values;
    if (name === 'length') return ofInteger(lengthOf(first));
    if (name === 'scale') return ofInteger(first.scale);
    if (name === 'sqrt') return squareRoot(first, this.scale);
    const found = this.hasLibrary ? callLibrary(name, values, this.scale) : undefined;
    if (!found) throw new CalculatorFault('undefined function');
    return found;
  }

  private *callDefined(made: Definition, values: readonly Decimal[]): Sys<Decimal> {
    if (values.length !== made.parameters.length)
      throw new CalculatorFault('wrong number of parameters');
    if (++this.calls > CALLS_MAX) throw new MemoryExhausted(0);
    const names = [...made.parameters, ...made.locals].filter((name) => !name.endsWith('[]'));
    const hidden = names.map((name) => [name, this.variables.get(name)] as const);
    names.forEach((name, i) => this.variables.set(name, values[i] ?? ZERO));
    this.result = ZERO;
    if (this.effort.step()) yield* this.effort.pay();
    yield* deeper(this.run(made.body));
    for (const [name, value] of hidden) {
      if (value) this.variables.set(name, value);
      else this.variables.delete(name);
    }
    this.calls--;
    return this.result;
  }
}

function bounded(name: string, value: number, least: number, most: number): number {
  if (value < least || value > most)
    throw new CalculatorFault(`bad ${name}; must be [${least}, ${most}]`);
  return value;
}

/** The number of significant digits. */
function lengthOf({ units, scale }: Decimal): number {
  const digits = (units < 0n ? -units : units).toString();
  return units === 0n ? Math.max(1, scale) : Math.max(digits.length, 1);
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  q: '"',
  '\\': '\\',
});
const unescaped = (text: string) =>
  text.replace(/\\([abfnrtq\\])/g, (_, ch: string) => ESCAPES[ch]!);

/** Reads complete statements, which may span lines, and runs each immediately. */
function* runInput(tool: Context, calculator: Calculator, fd: number): Sys<boolean> {
  const reader = new LineReader(tool, fd, yield* sys.isatty(fd));
  let source = '';
  for (;;) {
    const line = yield* reader.next();
    if (!line && source === '') return true;
    source += `${line?.text ?? ''}\n`;
    try {
      if (line && source.endsWith('\\\n')) continue;
      const statements = new Parser(source).all();
      source = '';
      const flow = yield* calculator.run(statements);
      if (flow === 'quit') return false;
    } catch (error) {
      if (error instanceof Unfinished && line) continue;
      if (isIntegerTooLarge(error)) yield* tool.notSimulated(`with ${HUGE_INTEGERS}`);
      const isKnown = error instanceof CalculatorFault || error instanceof SyntaxFault;
      if (!isKnown && !(error instanceof Unfinished)) throw error;
      yield* tool.warn(isKnown ? error.message : "bad expression at ''");
      // An interactive session continues after an error.
      if (!(yield* sys.isatty(0))) throw new ToolExit(1);
      source = '';
      tool.status = 0;
    }
    if (!line) return true;
  }
}

function* runBc(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'wvsqli',
    long: { warn: 'w', version: 'v', standard: 's', quiet: 'q', mathlib: 'l', interactive: 'i' },
  });
  const width = Number(tool.env['BC_LINE_LENGTH'] ?? 70);
  const calculator = new Calculator(tool, flags.has('l'), width);
  for (const path of operands) {
    const fd = yield* sys.attempt(sys.open(path, { read: true }));
    if (fd instanceof SysError)
      return yield* tool.fail(`can't open '${path}': ${errnoText(fd.errno)}`);
    const goesOn = yield* runInput(tool, calculator, fd);
    yield* sys.close(fd);
    if (!goesOn) return 0;
  }
  yield* runInput(tool, calculator, 0);
  return 0;
}

export const BC_TOOLS: readonly Tool[] = [
  {
    name: 'bc',
    only: 'busybox',
    longNames: true,
    usage: 'bc [-sqlw] [FILE]...',
    run: runBc,
  },
  dc,
];
