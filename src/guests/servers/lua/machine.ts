/** Runs Lua 5.1, as far as scripts of Redis go: no metatables and no coroutines. */
import { Nesting, power } from '../../../lib/base/index.ts';
import { LuaError } from './parser.ts';
import type { Block, Expression, FunctionBody, Statement } from './tree.ts';

export type Value = null | boolean | number | string | Table | Callable;
export type Callable = (args: readonly Value[], line: number) => readonly Value[];

/** A list with a part of names beside it. */
export class Table {
  readonly list: Value[] = [];
  readonly named = new Map<Value, Value>();

  get(key: Value): Value {
    if (typeof key === 'number') {
      const found = this.list[key - 1];
      if (found !== undefined) return found;
    }
    return this.named.get(key) ?? null;
  }

  set(key: Value, value: Value): void {
    const { list, named } = this;
    if (typeof key === 'number' && key >= 1 && key <= list.length + 1 && Number.isInteger(key)) {
      if (value !== null) list[key - 1] = value;
      else if (key === list.length) {
        list.pop();
        while (list.length > 0 && list.at(-1) === null) list.pop();
      } else if (key <= list.length) list[key - 1] = null;
      // What stood behind a gap joins the list.
      for (let next = list.length + 1; value !== null && named.has(next); next++) {
        list.push(named.get(next)!);
        named.delete(next);
      }
      if (key <= list.length || value === null) named.delete(key);
    } else if (value === null) named.delete(key);
    else named.set(key, value);
  }

  get length(): number {
    return this.list.length;
  }

  entries(): (readonly [Value, Value])[] {
    const items = this.list.flatMap((value, i) =>
      value === null ? [] : [[i + 1, value] as const],
    );
    return [...items, ...this.named];
  }
}

export const typeOf = (value: Value): string => {
  if (value === null) return 'nil';
  if (value instanceof Table) return 'table';
  return typeof value;
};

/** As `%.14g` writes it. */
export function numberText(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e15) return String(value);
  if (!Number.isFinite(value)) return Number.isNaN(value) ? '-nan' : value > 0 ? 'inf' : '-inf';
  const text = String(Number(value.toPrecision(14)));
  return text.replace(/e([-+])(\d)$/, 'e$10$2');
}
export function textOf(value: Value): string {
  if (value === null) return 'nil';
  if (typeof value === 'number') return numberText(value);
  if (typeof value === 'object') return 'table: 0x7f0000001000';
  return typeof value === 'function' ? 'function: 0x7f0000002000' : String(value);
}
export function numberOf(value: Value): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return undefined;
  const text = value.trim();
  return /^[-+]?(0x[\da-f]+|(\d+\.?\d*|\.\d+)(e[-+]?\d+)?)$/i.test(text) ? Number(text) : undefined;
}

interface Variable {
  value: Value;
}
class Scope {
  private readonly outer: Scope | undefined;
  readonly more: readonly Value[];
  private readonly own = new Map<string, Variable>();

  constructor(outer: Scope | undefined, more: readonly Value[]) {
    this.outer = outer;
    this.more = more;
  }

  declare(name: string, value: Value): void {
    this.own.set(name, { value });
  }

  find(name: string): Variable | undefined {
    return this.own.get(name) ?? this.outer?.find(name);
  }
}

/** RETURN and BREAK on their way out. */
type End = undefined | 'break' | { readonly values: readonly Value[] };

const STEPS_MAX = 3_000_000;
const TEXT_MAX = 16_000_000;
/** Garbage counts too: a script's variables are in closures, where no measurement reaches them. */
const ALLOCATED_MAX = 512 * 2 ** 20;
const TABLE_BYTES = 256;

/** A limit of the simulator. `pcall` doesn't catch it, because real Lua would have continued. */
export class LuaLimit extends LuaError {}

export function checkLength(length: number): void {
  if (length > TEXT_MAX) throw new LuaLimit('not simulated: strings of more than 16 million bytes');
}
const isTrue = (value: Value) => value !== null && value !== false;

export class Machine {
  readonly globals: Table;
  private readonly chunk: string;
  private steps = 0;
  private allocated = 0;
  private lastJoined = 0;
  private readonly calls = new Nesting(100, () => new LuaError('stack overflow'));

  constructor(globals: Table, chunk: string) {
    this.globals = globals;
    this.chunk = chunk;
  }

  run(body: FunctionBody): readonly Value[] {
    return this.closure(body, undefined)([], 0);
  }

  fail(line: number, text: string): never {
    throw new LuaError(`${this.chunk}:${line}: ${text}`);
  }

  private allocate(bytes: number): void {
    this.allocated += bytes;
    if (this.allocated > ALLOCATED_MAX)
      throw new LuaLimit('not simulated: scripts that allocate more than 512 MiB');
  }

  private closure({ names, body }: FunctionBody, outer: Scope | undefined): Callable {
    return (args) =>
      this.calls.within(() => {
        const scope = new Scope(outer, args.slice(names.length));
        for (const [i, name] of names.entries()) scope.declare(name, args[i] ?? null);
        const end = this.block(body, scope);
        return typeof end === 'object' ? end.values : [];
      });
  }

  private block(body: Block, scope: Scope): End {
    for (const statement of body) {
      if (++this.steps > STEPS_MAX) throw new LuaLimit('not simulated: very long-running scripts');
      const end = this.statement(statement, scope);
      if (end !== undefined) return end;
    }
    return undefined;
  }

  private inner(body: Block, scope: Scope): End {
    return this.block(body, new Scope(scope, scope.more));
  }

  private statement(statement: Statement, scope: Scope): End {
    switch (statement.op) {
      case 'local': {
        const values = this.all(statement.values, scope);
        for (const [i, name] of statement.names.entries()) scope.declare(name, values[i] ?? null);
        return undefined;
      }
      case 'assign': {
        const values = this.all(statement.values, scope);
        for (const [i, target] of statement.targets.entries())
          this.assign(target, values[i] ?? null, scope);
        return undefined;
      }
      case 'call':
        this.several(statement.call, scope);
        return undefined;
      case 'do':
        return this.inner(statement.body, scope);
      case 'if': {
        const branch = statement.branches.find(([condition]) => isTrue(this.one(condition, scope)));
        return this.inner(branch?.[1] ?? statement.otherwise ?? [], scope);
      }
      case 'local-function': {
        scope.declare(statement.name, null);
        scope.find(statement.name)!.value = this.closure(statement.body, scope);
        return undefined;
      }
      case 'return':
        return { values: this.all(statement.values, scope) };
      case 'break':
        return 'break';
      default:
        return this.loop(statement, scope);
    }
  }

  private loop(
    statement: Statement & { readonly op: 'while' | 'repeat' | 'for' | 'each' },
    scope: Scope,
  ): End {
    for (const own of this.rounds(statement, scope)) {
      const end = this.block(statement.body, own);
      if (end === 'break') return undefined;
      if (end !== undefined) return end;
      if (statement.op === 'repeat' && isTrue(this.one(statement.condition, own))) return undefined;
    }
    return undefined;
  }

  /** The names of each round. */
  private *rounds(
    statement: Statement & { readonly op: 'while' | 'repeat' | 'for' | 'each' },
    outer: Scope,
  ): Generator<Scope> {
    const fresh = () => {
      if (++this.steps > STEPS_MAX) throw new LuaLimit('not simulated: very long-running scripts');
      return new Scope(outer, outer.more);
    };
    if (statement.op === 'while') {
      while (isTrue(this.one(statement.condition, outer))) yield fresh();
    } else if (statement.op === 'repeat') for (;;) yield fresh();
    else if (statement.op === 'for') {
      const word = ['initial', 'limit', 'step'];
      const [from, to, by] = [statement.from, statement.to, statement.by].map((part, i) => {
        const value = part ? numberOf(this.one(part, outer)) : 1;
        return (
          value ??
          this.fail(statement.line, `'for' ${word[i]} ${i === 1 ? '' : 'value '}must be a number`)
        );
      }) as [number, number, number];
      for (let i = from; by > 0 ? i <= to : i >= to; i += by) {
        const scope = fresh();
        scope.declare(statement.name, i);
        yield scope;
      }
    } else {
      const [next, state = null, first = null] = this.all(statement.values, outer);
      let control = first;
      for (;;) {
        const values = this.call(next ?? null, [state, control], statement.line);
        control = values[0] ?? null;
        if (control === null) return;
        const scope = fresh();
        for (const [i, name] of statement.names.entries()) scope.declare(name, values[i] ?? null);
        yield scope;
      }
    }
  }

  private assign(target: Expression, value: Value, scope: Scope): void {
    if (target.op === 'name') {
      const found = scope.find(target.name);
      if (found) found.value = value;
      else this.fail(target.line, `Attempt to modify a readonly table`);
      return;
    }
    if (target.op !== 'index') return;
    const table = this.one(target.of, scope);
    const key = this.one(target.key, scope);
    if (!(table instanceof Table))
      this.fail(target.line, `attempt to index ${about(target.of, table)}`);
    if (key === null) this.fail(target.line, 'table index is nil');
    table.set(key, value);
  }

  /** The last of several values may be many. */
  private all(list: readonly Expression[], scope: Scope): Value[] {
    return list.flatMap((value, i) =>
      i === list.length - 1 ? [...this.several(value, scope)] : [this.one(value, scope)],
    );
  }

  private one(expression: Expression, scope: Scope): Value {
    return this.several(expression, scope)[0] ?? null;
  }

  private several(expression: Expression, scope: Scope): readonly Value[] {
    switch (expression.op) {
      case 'more':
        return scope.more;
      case 'call': {
        const of = this.one(expression.of, scope);
        const args = this.all(expression.args, scope);
        const { method, line } = expression;
        if (method === undefined) return this.call(of, args, line, expression.of);
        return this.call(
          this.indexed(of, method, expression.of, line),
          [of, ...args],
          line,
          expression,
        );
      }
      default:
        return [this.single(expression, scope)];
    }
  }

  call(of: Value, args: readonly Value[], line: number, named?: Expression): readonly Value[] {
    if (typeof of !== 'function') return this.fail(line, `attempt to call ${about(named, of)}`);
    const results = of(args, line);
    for (const each of results) this.allocate(typeof each === 'string' ? 8 + each.length : 8);
    return results;
  }

  private indexed(of: Value, key: Value, named: Expression, line: number): Value {
    if (of instanceof Table) return of.get(key);
    if (typeof of === 'string') return (this.globals.get('string') as Table).get(key);
    return this.fail(line, `attempt to index ${about(named, of)}`);
  }

  private single(expression: Expression, scope: Scope): Value {
    switch (expression.op) {
      case 'value':
        return expression.value;
      case 'name': {
        const { name, line } = expression;
        const found = scope.find(name);
        if (found) return found.value;
        const value = this.globals.get(name);
        if (value !== null) return value;
        return this.fail(line, `Script attempted to access nonexistent global variable '${name}'`);
      }
      case 'index':
        return this.indexed(
          this.one(expression.of, scope),
          this.one(expression.key, scope),
          expression.of,
          expression.line,
        );
      case 'function':
        return this.closure(expression.body, scope);
      case 'one':
        return this.one(expression.of, scope);
      case 'table': {
        this.allocate(TABLE_BYTES);
        const table = new Table();
        const list = expression.items.filter((item) => !item.key).map((item) => item.value);
        for (const [i, value] of this.all(list, scope).entries()) table.set(i + 1, value);
        for (const { key, value } of expression.items)
          if (key) table.set(this.one(key, scope), this.one(value, scope));
        return table;
      }
      case 'unary':
        return this.unary(expression, this.one(expression.of, scope));
      case 'binary':
        return this.binary(expression, scope);
      default:
        return null;
    }
  }

  private unary({ sign, of, line }: Expression & { readonly op: 'unary' }, value: Value): Value {
    if (sign === 'not') return !isTrue(value);
    if (sign === '#') {
      if (typeof value === 'string' || value instanceof Table) return value.length;
      return this.fail(line, `attempt to get length of ${about(of, value)}`);
    }
    const number = numberOf(value);
    return number === undefined ? this.arithmetic(of, value, line) : -number;
  }

  private arithmetic(of: Expression, value: Value, line: number): never {
    return this.fail(line, `attempt to perform arithmetic on ${about(of, value)}`);
  }

  private binary(expression: Expression & { readonly op: 'binary' }, scope: Scope): Value {
    const { sign, line } = expression;
    const left = this.one(expression.left, scope);
    if (sign === 'and') return isTrue(left) ? this.one(expression.right, scope) : left;
    if (sign === 'or') return isTrue(left) ? left : this.one(expression.right, scope);
    const right = this.one(expression.right, scope);
    if (sign === '==') return left === right;
    if (sign === '~=') return left !== right;
    if (sign === '..') {
      for (const [value, of] of [
        [left, expression.left],
        [right, expression.right],
      ] as const)
        if (typeof value !== 'string' && typeof value !== 'number')
          this.fail(line, `attempt to concatenate ${about(of, value)}`);
      const first = textOf(left);
      const text = first + textOf(right);
      checkLength(text.length);
      // Appending to the last result copies nothing in the host.
      this.allocate(text.length - (first.length === this.lastJoined ? first.length : 0));
      this.lastJoined = text.length;
      return text;
    }
    if (/^[<>]/.test(sign)) {
      const isAlike = typeof left === typeof right && /^(number|string)$/.test(typeof left);
      if (!isAlike) {
        const a = typeOf(left);
        const b = typeOf(right);
        const what = a === b ? `two ${a} values` : `${a} with ${b}`;
        this.fail(line, `attempt to compare ${what}`);
      }
      const a = left as number;
      const b = right as number;
      return sign === '<' ? a < b : sign === '>' ? a > b : sign === '<=' ? a <= b : a >= b;
    }
    const a = numberOf(left);
    const b = numberOf(right);
    if (a === undefined) return this.arithmetic(expression.left, left, line);
    if (b === undefined) return this.arithmetic(expression.right, right, line);
    if (sign === '+') return a + b;
    if (sign === '-') return a - b;
    if (sign === '*') return a * b;
    if (sign === '/') return a / b;
    return sign === '%' ? a - Math.floor(a / b) * b : power(a, b);
  }
}

/** `local 'x' (a nil value)`: what an error is about. */
function about(of: Expression | undefined, value: Value): string {
  const named =
    of?.op === 'name'
      ? `local '${of.name}'`
      : of?.op === 'index' && of.key.op === 'value'
        ? `field '${String(of.key.value)}'`
        : of?.op === 'call' && of.method !== undefined
          ? `method '${of.method}'`
          : undefined;
  const shown = `a ${typeOf(value)} value`;
  return named === undefined ? shown : `${named} (${shown})`;
}
