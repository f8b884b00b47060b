/** Compiles expressions. Models `Python/compile.c`, for a machine of our own. */
import { OP_NUMBERS, type Code, type OpName } from './code.ts';
import { firstUnread } from './ignored-options.ts';
import { awaits, boundNames, visitExpression, type Bound } from './names.ts';
import { PySyntaxError } from './lexer.ts';
import type { Argument, Expr, FormatPart, Loop, Parameter, Place, Stmt } from './tree.ts';
import { textOf } from './unparse.ts';
import { wordTable } from '../../lib/base/index.ts';

export type UnitKind = Code['kind'];

/** A variable of a function on its way; `held`: by functions inside. */
interface Variable {
  readonly at: number;
  held: boolean;
}
/** Where a new function finds a variable that it holds on to: below 0 among those of its maker's own cells. */
export type CellSource = number;

const BINARY: Readonly<Record<string, OpName>> = wordTable({
  '+': 'ADD',
  '-': 'SUBTRACT',
  '*': 'MULTIPLY',
  '/': 'DIVIDE',
  '//': 'FLOOR',
  '%': 'REMAINDER',
  '&': 'BIT_AND',
  '|': 'BIT_OR',
});
const COMPARE: Readonly<Record<string, OpName>> = wordTable({
  '==': 'EQUAL',
  '!=': 'UNEQUAL',
  '<': 'LESS',
  '>': 'GREATER',
  '<=': 'AT_MOST',
  '>=': 'AT_LEAST',
  is: 'IS',
  'is not': 'IS_NOT',
});
const IN_CELL: Readonly<Record<string, OpName>> = wordTable({
  LOCAL: 'CELL',
  SET_LOCAL: 'SET_CELL',
  DEL_LOCAL: 'DEL_CELL',
});

/** One block of code on its way to be `Code`. */
export abstract class Unit {
  readonly kind: UnitKind;
  readonly name: string;
  readonly file: string;
  readonly bound: Bound;
  readonly outer: Unit | undefined;
  private readonly ops: OpName[] = [];
  private readonly args: unknown[] = [];
  private readonly lines: number[] = [];
  private readonly places: (Place | undefined)[] = [];
  private readonly variables = new Map<string, Variable>();
  private readonly free = new Map<string, number>();
  /** Where its maker finds each of the free ones. */
  readonly sources: CellSource[] = [];
  line = 1;
  place: Place | undefined;

  constructor(kind: UnitKind, name: string, file: string, bound: Bound, outer: Unit | undefined) {
    this.kind = kind;
    this.name = name;
    this.file = file;
    this.bound = bound;
    this.outer = outer;
    // What `super()` asks for.
    if (kind === 'class') this.variable('__class__').held = true;
    for (const names of [bound.names, bound.globals, bound.outers])
      for (const each of Array.from(names))
        if (this.mangled(each) !== each) {
          names.delete(each);
          names.add(this.mangled(each));
        }
  }

  protected abstract inner(kind: UnitKind, name: string, bound: Bound): Unit;
  get qualifiedName(): string {
    const { name } = this;
    let { outer } = this;
    // The function that holds type parameters is none of the program's.
    while (outer?.name.startsWith('$')) ({ outer } = outer);
    if (!outer || outer.kind === 'module' || outer.bound.globals.has(name)) return name;
    return `${outer.qualifiedName}.${outer.kind === 'function' ? '<locals>.' : ''}${name}`;
  }
  abstract body(statements: readonly Stmt[]): void;

  emit(op: OpName, arg?: unknown): number {
    this.ops.push(op);
    this.args.push(arg);
    this.lines.push(this.line);
    this.places.push(this.place);
    return this.ops.length - 1;
  }

  get here(): number {
    return this.ops.length;
  }

  /** Lets a jump that was emitted lead here. */
  land(jump: number): void {
    this.args[jump] = this.here;
  }

  fail(message: string): never {
    const { place } = this;
    const [column, end] = place ? [place.column, place.end] : [0, Infinity];
    throw new PySyntaxError('SyntaxError', message, this.line, column, false, end);
  }

  finish(params: readonly Parameter[], line: number, doc: string | null = null): Code {
    const { name, qualifiedName, file, kind, args, lines, places } = this;
    const { generates, isAsync } = this.bound;
    const known = [...this.variables.values()];
    const ops = this.ops.map((op, i) => {
      const place = IN_CELL[op];
      return OP_NUMBERS.get(place && known[args[i] as number]!.held ? place : op)!;
    });
    const body = {
      params,
      args,
      lines,
      places,
      generates,
      isAsync,
      doc,
      line,
      unread: this.unread,
      firstUnread: firstUnread(params, this.unread),
    };
    return Object.freeze({
      name,
      qualifiedName,
      file,
      kind,
      ...body,
      ops: Uint8Array.from(ops),
      vars: Object.freeze([...this.variables.keys()]),
      held: Object.freeze(known.filter(({ held }) => held).map(({ at }) => at)),
      free: Object.freeze([...this.free.keys()]),
      isSimple:
        kind === 'function' && !generates && params.every((param) => param.kind === 'plain'),
    });
  }

  private variable(name: string): Variable {
    let found = this.variables.get(name);
    if (!found) this.variables.set(name, (found = { at: this.variables.size, held: false }));
    return found;
  }

  /** Where a function inside finds a variable to hold on to; undefined where it is none. */
  private cellFor(name: string): CellSource | undefined {
    if (this.kind === 'module' || this.bound.globals.has(name)) return undefined;
    const isOwn = this.kind === 'function' ? this.bound.names.has(name) : name === '__class__';
    if (!isOwn) {
      const at = this.freeAt(name);
      return at === undefined ? undefined : -1 - at;
    }
    const variable = this.variable(name);
    variable.held = true;
    return variable.at;
  }

  private freeAt(name: string): number | undefined {
    const known = this.free.get(name);
    if (known !== undefined) return known;
    const source = this.outer?.cellFor(name);
    if (source === undefined) return undefined;
    this.free.set(name, this.sources.length);
    this.sources.push(source);
    return this.sources.length - 1;
  }

  access(verb: 'GET' | 'SET' | 'DEL', given: string): void {
    const name = this.mangled(given);
    const prefix = verb === 'GET' ? '' : (`${verb}_` as const);
    const { bound, kind } = this;
    if (kind === 'function' && (name === 'super' || name === '__class__')) this.freeAt('__class__');
    if (kind === 'module' || bound.globals.has(name)) this.emit(`${prefix}GLOBAL`, name);
    else if (bound.names.has(name) && kind === 'function')
      this.emit(`${prefix}LOCAL`, this.variable(name).at);
    else if (bound.names.has(name)) this.emit(`${prefix}NAME`, name);
    else {
      const free = this.freeAt(name);
      if (free !== undefined) this.emit(`${prefix}FREE`, free);
      else if (bound.outers.has(name)) this.fail(`no binding for nonlocal '${given}' found`);
      else this.emit(kind === 'class' ? `${prefix}NAME` : `${prefix}GLOBAL`, name);
    }
  }

  /** In a class, `__pin` is `_Shop__pin`. */
  mangled(name: string): string {
    if (!name.startsWith('__') || name.endsWith('__')) return name;
    let unit: Unit | undefined = this as Unit;
    while (unit && unit.kind !== 'class') unit = unit.outer;
    const home = unit?.name.replace(/^_+/, '') ?? '';
    return home === '' ? name : `_${home}${name}`;
  }

  value(e: Expr): void {
    const { line, place } = this;
    this.line = e.line;
    if (e.place) this.place = e.place;
    this.expression(e);
    this.line = line;
    this.place = place;
  }

  private expression(e: Expr): void {
    switch (e.t) {
      case 'const':
        this.emit('CONST', e.value);
        return;
      case 'name':
        return this.access('GET', e.id);
      case 'format':
        return this.format(e.parts);
      case 'tuple':
      case 'list':
      case 'set':
        return this.display(e.t, e.items);
      case 'dict':
        return this.dict(e.keys, e.values);
      case 'and':
      case 'or':
        return this.chain(e.t, e.items);
      case 'compare':
        return this.comparison(e.left, e.ops, e.rights);
      case 'call':
        return this.wholeCall(e);
      case 'slice':
        for (let i = 0; i < 3; i++) this.valueOrNone(e.parts[i]);
        this.emit('SLICE');
        return;
      case 'lambda':
        return this.lambda(e.params, e.body);
      case 'comp':
        return this.comprehension(e.kind, e.item, e.value, e.loops);
      case 'star':
        return this.fail("can't use starred expression here");
      default:
        return this.smallExpression(e);
    }
  }

  private smallExpression(e: Expr): void {
    switch (e.t) {
      case 'unary':
        this.value(e.value);
        if (e.op === 'not') this.emit('NOT');
        else this.emit('UNARY', e.op);
        return;
      case 'binary':
        this.value(e.left);
        this.value(e.right);
        return this.operator(e.op, false);
      case 'attr':
        this.value(e.value);
        this.emit('ATTR', this.mangled(e.name));
        return;
      case 'item':
        this.value(e.value);
        this.value(e.index);
        this.emit('ITEM');
        return;
      case 'if': {
        this.value(e.test);
        const no = this.emit('JUMP_FALSE');
        this.value(e.yes);
        const end = this.emit('JUMP');
        this.land(no);
        this.value(e.no);
        this.land(end);
        return;
      }
      case 'yield':
        if (this.kind !== 'function') this.fail("'yield' outside function");
        if (this.bound.isAsync) this.emit('GLOBAL', '$item');
        this.valueOrNone(e.value);
        if (this.bound.isAsync) this.emit('CALL', 1);
        this.emit('YIELD');
        return;
      case 'from':
        if (e.isAwait && !this.bound.isAsync)
          this.fail(`'await' outside ${this.kind === 'function' ? 'async ' : ''}function`);
        if (this.kind !== 'function') this.fail("'yield' outside function");
        this.value(e.value!);
        return this.delegate();
      case 'walrus':
        this.value(e.value);
        this.emit('DUP');
        return this.access('SET', e.id);
    }
  }

  operator(op: string, isInPlace: boolean): void {
    const own = BINARY[op];
    if (own) this.emit(own, isInPlace || undefined);
    else this.emit('BINARY', isInPlace ? `${op}=` : op);
  }

  private compared(op: string): void {
    const own = COMPARE[op];
    if (own) this.emit(own);
    else this.emit('COMPARE', op);
  }

  valueOrNone(e: Expr | undefined): void {
    if (e) this.value(e);
    else this.emit('CONST', null);
  }

  private format(parts: readonly FormatPart[]): void {
    for (const part of parts) {
      if (!part.value) this.emit('CONST', part.text);
      else {
        this.value(part.value);
        if (part.format) this.value(part.format);
        this.emit('FORMAT', Object.freeze([part.conversion, part.format !== undefined]));
      }
    }
    this.emit('JOIN', parts.length);
  }

  private display(kind: 'tuple' | 'list' | 'set', items: readonly Expr[]): void {
    if (!items.some((item) => item.t === 'star')) {
      items.forEach((item) => this.value(item));
      this.emit(kind === 'tuple' ? 'TUPLE' : kind === 'list' ? 'LIST' : 'SET', items.length);
      return;
    }
    this.emit('LIST', 0);
    for (const item of items) {
      this.value(item.t === 'star' ? item.value : item);
      this.emit(item.t === 'star' ? 'EXTEND' : 'APPEND', 1);
    }
    if (kind === 'tuple') this.emit('TO_TUPLE');
    if (kind === 'set') {
      this.emit('SET', 0);
      this.emit('SWAP');
      this.emit('MERGE');
    }
  }

  private dict(keys: readonly (Expr | undefined)[], values: readonly Expr[]): void {
    this.emit('DICT');
    values.forEach((value, i) => {
      const key = keys[i];
      if (key) this.value(key);
      this.value(value);
      this.emit(key ? 'PUT' : 'UPDATE', 1);
    });
  }

  private chain(word: 'and' | 'or', items: readonly Expr[]): void {
    const jumps: number[] = [];
    items.forEach((item, i) => {
      this.value(item);
      if (i < items.length - 1) jumps.push(this.emit(word === 'and' ? 'KEEP_FALSE' : 'KEEP_TRUE'));
    });
    jumps.forEach((jump) => this.land(jump));
  }

  private comparison(left: Expr, ops: readonly string[], rights: readonly Expr[]): void {
    this.value(left);
    if (ops.length === 1) {
      this.value(rights[0]!);
      this.compared(ops[0]!);
      return;
    }
    const outs: number[] = [];
    ops.forEach((op, i) => {
      this.value(rights[i]!);
      if (i === ops.length - 1) {
        this.compared(op);
        return;
      }
      this.emit('DUP');
      this.emit('ROT3');
      this.compared(op);
      outs.push(this.emit('KEEP_FALSE'));
    });
    const end = this.emit('JUMP');
    outs.forEach((jump) => this.land(jump));
    this.emit('SWAP');
    this.emit('POP');
    this.land(end);
  }

  private wholeCall({ fn, args }: Extract<Expr, { t: 'call' }>): void {
    const isPlain = args.every((arg) => arg.name === undefined && !arg.star);
    if (fn.t !== 'attr' || !isPlain) {
      this.value(fn);
      return this.call(args);
    }
    const { line, place } = this;
    this.value(fn.value);
    this.line = fn.line;
    if (fn.place) this.place = fn.place;
    this.emit('METHOD', this.mangled(fn.name));
    this.line = line;
    this.place = place;
    args.forEach((arg) => this.value(arg.value));
    this.emit('CALL_METHOD', args.length);
  }

  call(args: readonly Argument[]): void {
    if (!args.some((arg) => arg.star)) {
      const names = args.flatMap((arg) => (arg.name === undefined ? [] : [arg.name]));
      const again = names.find((name, i) => names.indexOf(name) < i);
      if (again !== undefined) this.fail(`keyword argument repeated: ${again}`);
      args.forEach((arg) => this.value(arg.value));
      if (names.length === 0) this.emit('CALL', args.length);
      else
        this.emit('CALL_NAMED', Object.freeze({ count: args.length, names: Object.freeze(names) }));
      return;
    }
    this.emit('LIST', 0);
    for (const arg of args.filter((each) => each.name === undefined && each.star !== 2)) {
      this.value(arg.value);
      this.emit(arg.star === 1 ? 'EXTEND' : 'APPEND', 1);
    }
    this.emit('DICT');
    for (const arg of args.filter((each) => each.name !== undefined || each.star === 2)) {
      if (arg.name !== undefined) this.emit('CONST', arg.name);
      this.value(arg.value);
      this.emit(arg.name === undefined ? 'UPDATE' : 'PUT', 1);
    }
    this.emit('CALL_EX');
  }

  /** Leaves the function on the stack. */
  function(
    name: string,
    params: readonly Parameter[],
    bound: Bound,
    fill: (unit: Unit) => void,
    returns?: Expr,
    firstLine = this.line,
  ): void {
    const bare = params.map(({ name: each, kind, isPlaced = false }) =>
      Object.freeze({ name: this.mangled(each), kind, isPlaced }),
    );
    for (const param of bare) bound.names.add(param.name);
    const optional = params.flatMap((param, i) => (param.fallback ? [i] : []));
    for (const i of optional) this.value(params[i]!.fallback!);
    const unit = this.inner('function', name, bound);
    unit.line = this.line;
    for (const param of bare) unit.variable(param.name);
    fill(unit);
    unit.emit('CONST', null);
    unit.emit('RETURN');
    const code = unit.finish(Object.freeze(bare), firstLine, unit.doc);
    const notes = this.notes(params, returns);
    this.emit('FUNCTION', Object.freeze({ code, optional, cells: unit.sources, notes }));
  }

  /** Annotations: their values are left on the stack, their names are answered. */
  private notes(params: readonly Parameter[], returns: Expr | undefined): readonly string[] {
    const noted = params.filter(({ note }) => note);
    for (const { note } of noted) this.note(note!);
    if (returns) this.note(returns);
    const names = noted.map(({ name }) => this.mangled(name));
    return returns ? [...names, 'return'] : names;
  }

  /** The value of an annotation; only its text where the file wants that. */
  note(e: Expr): void {
    let top: Unit = this as Unit;
    while (top.outer) top = top.outer;
    if (top.notesAreTexts) this.emit('CONST', textOf(e));
    else this.value(e.t === 'star' ? e.value : e);
  }

  /** `from __future__ import annotations` */
  notesAreTexts = false;

  doc: string | null = null;
  unread: Code['unread'];

  private lambda(params: readonly Parameter[], body: Expr): void {
    const bound = boundNames([]);
    visitExpression(body, bound);
    this.function('<lambda>', params, bound, (unit) => {
      unit.value(body);
      unit.emit('RETURN');
    });
  }

  private comprehension(
    kind: 'list' | 'set' | 'dict' | 'gen',
    item: Expr,
    value: Expr | undefined,
    loops: readonly Loop[],
  ): void {
    const first = loops[0]!;
    const bound = boundNames(
      loops.map((loop) => ({ ...loop, t: 'for', body: [], other: [], line: this.line })),
    );
    const waits =
      this.bound.isAsync &&
      awaits([
        item,
        value,
        ...loops.flatMap(({ tests, source }, i) => (i === 0 ? tests : [source, ...tests])),
      ]);
    if (kind === 'gen' && waits) this.fail('not simulated: asynchronous generators');
    bound.isAsync = waits;
    bound.generates = kind === 'gen' || waits;
    const name = kind === 'gen' ? '<genexpr>' : `<${kind}comp>`;
    this.function(name, [{ name: '.0', kind: 'plain' }], bound, (unit) => {
      if (kind !== 'gen') unit.emit(kind === 'list' ? 'LIST' : kind === 'set' ? 'SET' : 'DICT', 0);
      unit.loops(loops, 0, (depth) => {
        unit.value(item);
        if (value) unit.value(value);
        if (kind === 'gen') {
          unit.emit('YIELD');
          unit.emit('POP');
        } else unit.emit(kind === 'list' ? 'APPEND' : kind === 'set' ? 'ADD_TO' : 'PUT', depth);
      });
      if (kind !== 'gen') unit.emit('RETURN');
    });
    this.value(first.source);
    this.emit('ITER');
    this.emit('CALL', 1);
    if (waits) this.delegate();
  }

  /** Lets another generator yield for this one, to its end. */
  private delegate(): void {
    this.emit('ITER');
    this.emit('CONST', null);
    this.emit('DELEGATE');
  }

  loops(loops: readonly Loop[], at: number, body: (depth: number) => void): void {
    const loop = loops[at];
    if (!loop) return body(at + 1);
    if (at === 0) this.access('GET', '.0');
    else {
      this.value(loop.source);
      this.emit('ITER');
    }
    const top = this.here;
    const end = this.emit('FOR');
    this.store(loop.target);
    for (const test of loop.tests) {
      this.value(test);
      this.emit('JUMP_FALSE', top);
    }
    this.loops(loops, at + 1, body);
    this.emit('JUMP', top);
    this.land(end);
  }

  /** Takes the value from the stack. */
  store(target: Expr): void {
    const { place } = this;
    if (target.place) this.place = target.place;
    this.storeIn(target);
    this.place = place;
  }

  private storeIn(target: Expr): void {
    switch (target.t) {
      case 'name':
        return this.access('SET', target.id);
      case 'attr':
        this.value(target.value);
        this.emit('SET_ATTR', this.mangled(target.name));
        return;
      case 'item':
        this.value(target.value);
        this.value(target.index);
        this.emit('SET_ITEM');
        return;
      case 'tuple':
      case 'list': {
        const star = target.items.findIndex((item) => item.t === 'star');
        const { length } = target.items;
        if (star < 0) this.emit('UNPACK', length);
        else this.emit('UNPACK_STAR', Object.freeze([star, length - star - 1]));
        for (const item of target.items) this.store(item.t === 'star' ? item.value : item);
        return;
      }
      default:
        this.fail('starred assignment target must be in a list or tuple');
    }
  }
}
