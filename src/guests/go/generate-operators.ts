/** Instructions for operators and conditions. */
import { CodeWriter, held, type Linker } from './generate-base.ts';
import type { OpName } from './code.ts';
import type { Entity } from './entities.ts';
import { KINDS, OPERATORS } from './kinds.ts';
import { coreType } from './type-sets.ts';
import { unparen, type Binary, type Expr } from './tree.ts';
import {
  Basic,
  Interface,
  isAggregate,
  isFloat,
  isInteger,
  isInterface,
  isString,
  Pointer,
  under,
  UNTYPED_NIL,
  type Type,
} from './type.ts';

const kindNumber = (type: Type): number => {
  const t = coreType(type);
  return t instanceof Basic ? KINDS.indexOf(t.kind as (typeof KINDS)[number]) : -1;
};
const ADDS: Readonly<Record<string, OpName>> = { '+': 'ADD', '-': 'SUB', '*': 'MUL' };
const FLOATS: Readonly<Record<string, OpName>> = {
  '+': 'PLUS',
  '-': 'MINUS',
  '*': 'TIMES',
  '/': 'OVER',
};
const NEGATED: Readonly<Record<string, string>> = {
  '==': '!=',
  '!=': '==',
};

/** Nobody else holds what an expression gives. */
function isFresh(given: Expr): boolean {
  const x = unparen(given);
  return (
    x.k === 'composite' || (x.k === 'call' && (x.role !== 'conversion' || isFresh(x.args[0]!)))
  );
}

function placeOf(x: Expr): number {
  switch (x.k) {
    case 'call':
      return x.fn.k === 'selector' ? x.fn.name.at : x.at;
    case 'binary':
      return x.opAt;
    default:
      return x.at;
  }
}

export abstract class OperatorWriter extends CodeWriter {
  protected readonly linker: Linker;

  protected abstract plain(x: Expr, into: number | undefined): number;
  protected abstract addressOf(given: Expr, into?: number): number;

  /** Where variables lie. */
  protected readonly registers = new Map<Entity, number>();

  constructor(linker: Linker) {
    super();
    this.linker = linker;
  }

  protected isBoxed(entity: Entity): boolean {
    return (entity.isCaptured || entity.isAddressed) && !isAggregate(entity.type!);
  }

  protected move(from: number, into: number | undefined): number {
    if (into === undefined || into === from) return from;
    this.emit('MOVE', into, from);
    return into;
  }

  /** A value that nobody else can change, as a type wants it. */
  protected owned(x: Expr, to: Type, into?: number): number {
    const register = this.valueAs(x, to, into);
    const type = x.type!;
    if (!isAggregate(type) || isFresh(x) || isInterface(to)) return register;
    const target = into ?? this.take();
    this.emit('COPY', target, register, this.datum(type));
    return target;
  }

  /** The same, made an interface where that is asked for. */
  protected valueAs(x: Expr, to: Type, into?: number): number {
    const from = x.type!;
    if (!isInterface(to) || isInterface(from) || from === UNTYPED_NIL || x.mode === 'nil')
      return this.value(x, into);
    const value = this.value(x);
    const target = into ?? this.take();
    return this.wrapped(value, from, target, isAggregate(from) && !isFresh(x));
  }

  protected wrapped(value: number, type: Type, into: number, copies = false): number {
    this.emit('IFACE', into, value, this.datum(type), copies ? 1 : 0);
    return into;
  }

  protected value(x: Expr, into?: number): number {
    if (x.value !== undefined) return this.move(this.constant(held(x.value, under(x.type!))), into);
    const mark = this.at;
    this.at = placeOf(x);
    const register = this.plain(x, into);
    this.at = mark;
    return register;
  }

  protected unary(x: Expr & { k: 'unary' }, into: number | undefined): number {
    if (x.op === '&') return this.addressOf(x.x, into);
    if (x.op === '+') return this.value(x.x, into);
    const value = this.value(x.x);
    const target = into ?? this.take(x.pair ? 2 : 1);
    if (x.op === '<-') this.emit('RECV', target, value, x.pair ? 1 : 0);
    else if (x.op === '!') this.emit('NOT', target, value);
    else if (x.op === '^') this.arithmetic('^', this.constant(-1), value, x.type!, target);
    else if (isFloat(coreType(x.type!))) this.emit('NEGATE', target, value);
    else this.arithmetic('-', this.constant(0), value, x.type!, target);
    return target;
  }

  protected binary(x: Binary, into: number | undefined): number {
    if (x.op === '&&' || x.op === '||') {
      const target = into ?? this.take();
      const result = this.take();
      this.value(x.x, result);
      const skip = this.emit(x.op === '&&' ? 'JF' : 'JT', result);
      this.value(x.y, result);
      this.patch(skip, 2);
      return this.move(result, target);
    }
    if (/^(?:[=!]=|[<>]=?)$/.test(x.op)) return this.compared(x, into ?? this.take());
    const mark = this.next;
    const a = this.value(x.x);
    const b = this.value(x.y);
    if (into === undefined) this.next = mark;
    const target = into ?? this.take();
    this.arithmetic(x.op, a, b, x.type!, target);
    return target;
  }

  protected arithmetic(op: string, a: number, b: number, type: Type, target: number): void {
    const t = coreType(type);
    if (isString(t)) {
      this.emit('CONCAT', target, a, b);
      return;
    }
    if (!isInteger(t)) {
      this.emit(FLOATS[op]!, target, a, b);
      if ((t as Basic).kind === 'float32') this.emit('FLOAT', target, target);
      return;
    }
    const kind = kindNumber(t);
    const fast = ADDS[op];
    if (fast && kind < 2) this.emit(fast, target, a, b);
    else if (fast && op !== '*' && !/^(?:uint|uint64|uintptr)$/.test((t as Basic).kind)) {
      this.emit(fast, target, a, b);
      this.emit('WRAP', target, target, kind);
    } else
      this.emit(
        'ARITH',
        target,
        a,
        b,
        OPERATORS.indexOf(op as (typeof OPERATORS)[number]) * 16 + kind,
      );
  }

  /** Whether two values of a type are the same where the machine's are. */
  protected isPlain(type: Type): boolean {
    const t = coreType(type);
    if (t instanceof Pointer) return isAggregate(t.of);
    return !(t instanceof Interface) && !isAggregate(t);
  }

  protected compared(x: Binary, target: number): number {
    const equality = x.op === '==' || x.op === '!=';
    const [a, b, isPlain] = this.operands(x);
    if (!equality) {
      if (x.op.startsWith('<')) this.emit(x.op === '<' ? 'LT' : 'LE', target, a, b);
      else this.emit(x.op === '>' ? 'LT' : 'LE', target, b, a);
    } else if (isPlain) this.emit(x.op === '==' ? 'EQ' : 'NE', target, a, b);
    else {
      this.emit('EQUALS', target, a, b, this.datum(this.comparedType(x)));
      if (x.op === '!=') this.emit('NOT', target, target);
    }
    return target;
  }

  protected comparedType(x: Binary): Type {
    return isInterface(x.y.type!) ? x.y.type! : x.x.type!;
  }

  /** Both sides as one type, and whether `===` tells if they are equal. */
  protected operands(x: Binary): [number, number, boolean] {
    const p = x.x.type!;
    const q = x.y.type!;
    const isNil = x.x.mode === 'nil' || x.y.mode === 'nil';
    const face = isInterface(p) ? p : isInterface(q) ? q : undefined;
    const a = face && !isNil ? this.valueAs(x.x, face) : this.value(x.x);
    // What is on the right may change what a variable holds.
    const b = face && !isNil ? this.valueAs(x.y, face) : this.value(x.y);
    return [a, b, isNil || (!face && this.isPlain(p))];
  }

  /** Jumps where a condition does not hold; answers the jumps that want a target, with its place. */
  protected unless(given: Expr): [number, number][] {
    const x = unparen(given);
    if (x.value !== undefined) return x.value === true ? [] : [[this.emit('JUMP'), 1]];
    const mark = this.next;
    try {
      if (x.k === 'binary' && x.op === '&&') return [...this.unless(x.x), ...this.unless(x.y)];
      if (x.k === 'binary' && x.op === '||') {
        const first = this.when(x.x);
        const rest = this.unless(x.y);
        for (const [jump, which] of first) this.patch(jump, which);
        return rest;
      }
      if (x.k === 'unary' && x.op === '!') return this.when(x.x);
      if (x.k === 'binary' && /^(?:[=!]=|[<>]=?)$/.test(x.op)) {
        const jump = this.jumpUnless(x, x.op);
        if (jump) return [jump];
      }
      return [[this.emit('JF', this.value(x)), 2]];
    } finally {
      this.next = mark;
    }
  }

  protected when(given: Expr): [number, number][] {
    const x = unparen(given);
    const mark = this.next;
    try {
      if (x.k === 'unary' && x.op === '!') return this.unless(x.x);
      if (x.k === 'binary' && x.op === '||') return [...this.when(x.x), ...this.when(x.y)];
      const negated = x.k === 'binary' ? NEGATED[x.op] : undefined;
      if (negated) {
        const jump = this.jumpUnless(x as Binary, negated);
        if (jump) return [jump];
      }
      return [[this.emit('JT', this.value(x)), 2]];
    } finally {
      this.next = mark;
    }
  }

  protected jumpUnless(x: Binary, op: string): [number, number] | undefined {
    if (op === '==' || op === '!=') {
      const p = x.x.type!;
      const isNil = x.x.mode === 'nil' || x.y.mode === 'nil';
      if (!isNil && (isInterface(p) || isInterface(x.y.type!) || !this.isPlain(p)))
        return undefined;
      const a = this.value(x.x);
      const b = this.value(x.y);
      return [this.emit(op === '==' ? 'JNE' : 'JEQ', a, b), 3];
    }
    const a = this.value(x.x);
    const b = this.value(x.y);
    const [left, right] = op.startsWith('<') ? [a, b] : [b, a];
    return [this.emit(op.endsWith('=') ? 'JNLE' : 'JNLT', left, right), 3];
  }
}
