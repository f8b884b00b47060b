/**
 * Evaluation of awk expressions. Models mawk 1.3.4 (Debian) and BusyBox awk, which differ in how they print
 * large integers, in random numbers and in messages.
 */
import { deeper, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { typedBytes } from '../byte-text.ts';
import { checkEntries, power } from '../../../../lib/base/index.ts';
import { MemoryExhausted, checkedLength } from '../../../shell/index.ts';
import { Effort } from '../../effort.ts';
import type { Context } from '../../tool.ts';
import { callBuiltin } from './builtins.ts';
import { AwkRecord, awkRegex } from './record.ts';
import { Streams } from './streams.ts';
import { AwkStop, type AwkProgram, type Expr, type Statement, type Target } from './syntax.ts';
import {
  Cell,
  compareValues,
  formatAwk,
  FormatFault,
  fromInput,
  isTrue,
  toNumber,
  toText,
  type Value,
} from './values.ts';

/** The control flow result of a statement. */
export type Flow = undefined | 'next' | 'nextfile' | 'break' | 'continue' | 'exit' | 'return';
/** Maximum function call depth. */
const CALLS_MAX = 5000;
/** Maximum fields per record. */
const FIELDS_MAX = 1_000_000;
const LONG_VALUE = 4096;

/** Expressions whose left operands can nest to any depth, as in `1 + 2 + 3`. */
type Hanging = Extract<Expr, { kind: 'binary' | 'match' | 'in' | 'getline' }>;
const hangs = (e: Expr): e is Hanging =>
  e.kind === 'binary' || e.kind === 'match' || e.kind === 'in' || e.kind === 'getline';

function leftOf(node: Hanging): Expr | undefined {
  if (node.kind === 'getline') return node.source;
  if (node.kind !== 'in') return node.left;
  return node.subscripts.length === 1 ? node.subscripts[0] : undefined;
}

function joined(left: string, right: string): string {
  checkedLength(left.length + right.length);
  return left + right;
}

/** An awk program's state and its expression evaluator. The statement interpreter extends this class. */
export abstract class AwkEvaluator {
  readonly tool: Context;
  readonly program: AwkProgram;
  private readonly startNs: number;
  readonly globals = new Map<string, Cell>();
  private locals: Map<string, Cell> | undefined;
  private depth = 0;
  protected readonly effort = new Effort(() => this.heldBytes());
  protected result: Value;
  readonly record: AwkRecord;
  readonly streams: Streams;
  exitCode = 0;
  seed = 0;
  state = 1;

  constructor(tool: Context, program: AwkProgram, startNs: number) {
    this.tool = tool;
    this.program = program;
    this.startNs = startNs;
    this.record = new AwkRecord((name) => this.text(this.global(name).value), this.wide);
    this.streams = new Streams(tool);
    const initial: [string, Value][] = [
      ['FS', ' '],
      ['OFS', ' '],
      ['ORS', '\n'],
      ['RS', '\n'],
      ['NR', 0],
      ['FNR', 0],
      ['SUBSEP', '\x1c'],
      ['CONVFMT', '%.6g'],
      ['OFMT', '%.6g'],
      ['RSTART', 0],
      ['RLENGTH', -1],
      ['FILENAME', ''],
    ];
    for (const [name, value] of initial) this.global(name).value = value;
    const environment = this.global('ENVIRON').elements();
    for (const [name, value] of Object.entries(tool.env))
      environment.set(typedBytes(name), fromInput(typedBytes(value), this.wide));
    this.seed = startNs;
    this.state = (startNs % 2147483646) + 1;
  }

  protected abstract execute(node: Statement): Sys<Flow>;
  /** The next record of the main input. */
  protected abstract nextRecord(): Sys<string | undefined>;

  get wide(): boolean {
    return this.tool.busybox;
  }

  get startSeed(): number {
    return this.startNs;
  }

  global(name: string): Cell {
    let cell = this.globals.get(name);
    if (!cell) {
      cell = new Cell();
      this.globals.set(name, cell);
    }
    return cell;
  }

  cell(name: string): Cell {
    return this.locals?.get(name) ?? this.global(name);
  }

  text(value: Value): string {
    if (typeof value === 'string') return value;
    const format = this.globals.get('CONVFMT')?.value;
    return toText(value, typeof format === 'string' ? format : '%.6g', this.wide);
  }

  /** Formats the arguments of printf or sprintf. If they don't fit the format string, returns mawk's error. */
  format(who: 'printf' | 'sprintf', values: readonly Value[]): string | FormatFault {
    const format = this.text(values[0]);
    try {
      return formatAwk(format, values.slice(1), this.wide);
    } catch (error) {
      if (!(error instanceof FormatFault)) throw error;
      return new FormatFault(`${error.message} ${who}("${format}")`, error.written);
    }
  }

  /** Creates a fatal mawk runtime error, which includes the position in the input. */
  broken(reason: string): AwkStop {
    const [file, fileCount, count] = ['FILENAME', 'FNR', 'NR'].map((name) =>
      this.text(this.global(name).value),
    );
    return new AwkStop(
      `run time error: ${reason}\n\tFILENAME="${file}" FNR=${fileCount} NR=${count}`,
    );
  }

  assignVariable(name: string, value: Value): void {
    // Split the current record with the old FS first, because a new FS applies only to later records.
    if (name === 'FS') this.record.split();
    if (name === 'NF') this.record.count = this.fieldIndex(value);
    else this.cell(name).value = value;
  }

  /** Counts one loop iteration and periodically charges CPU time. */
  protected *turn(steps = 1): Sys<void> {
    if (this.effort.step(steps)) yield* this.effort.pay();
  }

  /** Approximate memory used by variables. */
  private heldBytes(): number {
    let bytes = 0;
    const sizeOf = (value: Value) => 32 + (typeof value === 'string' ? value.length : 0);
    for (const { value, array } of this.globals.values()) {
      bytes += sizeOf(value);
      for (const [key, element] of array ?? []) bytes += 64 + key.length + sizeOf(element);
    }
    return bytes;
  }

  // --- expressions

  *values(items: readonly Expr[]): Sys<Value[]> {
    const out: Value[] = [];
    for (const item of items) out.push(yield* this.evaluate(item));
    return out;
  }

  *subscript(items: readonly Expr[]): Sys<string> {
    const texts: string[] = [];
    for (const item of items) texts.push(this.text(yield* this.evaluate(item)));
    return texts.length === 1 ? texts[0]! : texts.join(this.text(this.global('SUBSEP').value));
  }

  *evaluate(node: Expr): Sys<Value> {
    switch (node.kind) {
      case 'number':
      case 'string':
        return node.value;
      case 'regex':
        return awkRegex(node.source, this.wide).test(this.record.value) ? 1 : 0;
      case 'var':
        return node.name === 'NF' ? this.record.count : this.cell(node.name).value;
      case 'field':
        return this.record.field(this.fieldIndex(yield* this.evaluate(node.index)));
      case 'element': {
        const elements = this.cell(node.name).elements();
        const key = yield* this.subscript(node.subscripts);
        if (!elements.has(key)) checkEntries(elements.set(key, undefined).size, 64);
        return elements.get(key);
      }
      case 'assign':
        return yield* this.assign(node);
      case 'choice':
        return yield* this.evaluate(isTrue(yield* this.evaluate(node.test)) ? node.yes : node.no);
      case 'and':
      case 'or':
        return yield* this.logical(node);
      case 'unary':
        return this.unary(node.op, yield* this.evaluate(node.operand));
      case 'list':
        return yield* this.subscript(node.items);
      default:
        return yield* this.evaluateMore(node);
    }
  }

  private *evaluateMore(
    node: Extract<Expr, { kind: Hanging['kind'] | 'step' | 'call' | 'builtin' }>,
  ): Sys<Value> {
    switch (node.kind) {
      case 'step': {
        const before = toNumber(yield* this.evaluate(node.target));
        yield* this.store(node.target, before + node.by);
        return node.before ? before + node.by : before;
      }
      case 'call':
        return yield* this.call(node);
      case 'builtin':
        return yield* callBuiltin(this, node.name, node.args);
      default:
        return yield* this.hanging(node);
    }
  }

  /** `1 + 2 + 3` nests on the left, so walk that side iteratively instead of recursing. */
  private *hanging(node: Hanging): Sys<Value> {
    const chain: Hanging[] = [node];
    let first = leftOf(node);
    for (; first && hangs(first); first = leftOf(first)) chain.push(first);
    let value = first && (yield* this.evaluate(first));
    for (let next = chain.pop(); next; next = chain.pop()) {
      if (next.kind === 'binary')
        value = this.binary(next.op, value, yield* this.evaluate(next.right));
      else if (next.kind === 'match') {
        const text = this.text(value);
        value = (yield* this.regexOf(next.right)).test(text) === next.not ? 0 : 1;
      } else if (next.kind === 'getline') value = yield* this.getline(next, value);
      else {
        const key = leftOf(next) ? this.text(value) : yield* this.subscript(next.subscripts);
        value = this.cell(next.name).elements().has(key) ? 1 : 0;
      }
    }
    return value;
  }

  private *logical(node: Extract<Expr, { kind: 'and' | 'or' }>): Sys<Value> {
    const chain = [node];
    for (let { left } = node; left.kind === 'and' || left.kind === 'or'; { left } = left)
      chain.push(left);
    let value = isTrue(yield* this.evaluate(chain.at(-1)!.left));
    for (let next = chain.pop(); next; next = chain.pop())
      if (value === (next.kind === 'and')) value = isTrue(yield* this.evaluate(next.right));
    return value ? 1 : 0;
  }

  /** Compiles an expression as a regex. If it isn't a regex literal, its string value is used as the pattern. */
  *regexOf(node: Expr, flags = ''): Sys<RegExp> {
    const source = node.kind === 'regex' ? node.source : this.text(yield* this.evaluate(node));
    return awkRegex(source, this.wide, flags);
  }

  private fieldIndex(value: Value): number {
    const index = Math.trunc(toNumber(value)) || 0;
    if (index > FIELDS_MAX) throw new MemoryExhausted(index);
    if (index >= 0) return index;
    if (this.wide) throw new AwkStop('cmd. line:1: Access to negative field', 1);
    throw this.broken(`negative field index $${index}`);
  }

  private unary(op: string, value: Value): Value {
    if (op === '!') return isTrue(value) ? 0 : 1;
    return op === '-' ? -toNumber(value) : toNumber(value);
  }

  private binary(op: string, left: Value, right: Value): Value {
    switch (op) {
      case ' ':
        return joined(this.text(left), this.text(right));
      case '+':
        return toNumber(left) + toNumber(right);
      case '-':
        return toNumber(left) - toNumber(right);
      case '*':
        return toNumber(left) * toNumber(right);
      case '/':
        return this.divide(toNumber(left), toNumber(right), '/');
      case '%':
        return this.divide(toNumber(left), toNumber(right), '%');
      case '^':
        return power(toNumber(left), toNumber(right));
      default: {
        const order = compareValues(
          left,
          right,
          this.text(this.global('CONVFMT').value),
          this.wide,
        );
        if (op === '==') return order === 0 ? 1 : 0;
        if (op === '!=') return order === 0 ? 0 : 1;
        if (op === '<') return order < 0 ? 1 : 0;
        if (op === '<=') return order <= 0 ? 1 : 0;
        return (op === '>' ? order > 0 : order >= 0) ? 1 : 0;
      }
    }
  }

  private divide(left: number, right: number, op: '/' | '%'): number {
    if (right === 0 && this.wide) throw new AwkStop('cmd. line:1: Division by zero', 1);
    return op === '/' ? left / right : left % right;
  }

  private *assign(node: Extract<Expr, { kind: 'assign' }>): Sys<Value> {
    let value: Value;
    if (node.op === '') value = yield* this.evaluate(node.value);
    else {
      const right = yield* this.evaluate(node.value);
      value = this.binary(node.op, yield* this.evaluate(node.target), right);
    }
    yield* this.store(node.target, value);
    return value;
  }

  *store(target: Target, value: Value): Sys<void> {
    if (target.kind === 'var') this.assignVariable(target.name, value);
    else if (target.kind === 'field')
      this.record.setField(this.fieldIndex(yield* this.evaluate(target.index)), value);
    else {
      const elements = this.cell(target.name).elements();
      checkEntries(elements.set(yield* this.subscript(target.subscripts), value).size, 64);
      if (typeof value === 'string' && value.length > LONG_VALUE)
        this.effort.allocate(value.length);
    }
  }

  private *call(node: Extract<Expr, { kind: 'call' }>): Sys<Value> {
    const made = this.program.functions.get(node.name);
    if (!made) throw new AwkStop('cmd. line:1: Call to undefined function', 1);
    if (++this.depth > CALLS_MAX) throw new AwkStop('function call nesting too deep');
    const frame = new Map<string, Cell>();
    for (const [i, name] of made.parameters.entries()) {
      const given = node.args[i];
      const cell = new Cell();
      if (given?.kind === 'var' && given.name !== 'NF') {
        const outer = this.cell(given.name);
        cell.array = outer.array;
        if (!outer.array && outer.value === undefined) cell.origin = outer;
        cell.value = outer.value;
      } else if (given) cell.value = yield* this.evaluate(given);
      frame.set(name, cell);
    }
    const outer = this.locals;
    this.locals = frame;
    this.result = undefined;
    const flow = yield* deeper(this.execute(made.body));
    this.locals = outer;
    this.depth--;
    yield* this.turn();
    if (flow === 'exit') throw new AwkStop('', -1);
    return flow === 'return' ? this.result : undefined;
  }

  /** Runs getline. `source` is the command or the file to read from. */
  private *getline(node: Extract<Expr, { kind: 'getline' }>, source: Value): Sys<Value> {
    let line: string | undefined;
    if (node.from === 'input') line = yield* this.nextRecord();
    else {
      const { from } = node;
      const name = this.text(source);
      const { streams, wide } = this;
      const end = this.text(this.global('RS').value);
      const found = yield* sys.attempt(function* () {
        const reader = yield* streams.input(from, name);
        return yield* reader.next(end, wide);
      });
      if (found instanceof SysError) return -1;
      line = found;
      if (node.from === 'command' && line !== undefined) {
        const count = this.global('NR');
        count.value = toNumber(count.value) + 1;
      }
    }
    if (line === undefined) return 0;
    if (node.target) yield* this.store(node.target, fromInput(line, this.wide));
    else this.record.set(line);
    return 1;
  }
}
