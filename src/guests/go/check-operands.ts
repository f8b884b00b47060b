/** What untyped values become, what may be assigned to what, and the sentences about it (`types2/operand.go`). */
import { TypeChecker } from './check-types.ts';
import { floatOf, isNumber, Ratio, wholeOf, type Constant } from './constants.ts';
import { exprText } from './expr-text.ts';
import { everyType } from './type-sets.ts';
import type { Expr } from './tree.ts';
import {
  Basic,
  Chan,
  defaultType,
  INVALID,
  Interface,
  isBoolean,
  isFloat,
  isInteger,
  isInterface,
  isNumeric,
  isString,
  isUntyped,
  MapType,
  Named,
  Parameter,
  Pointer,
  same,
  Signature,
  Slice,
  under,
  UNTYPED_NIL,
  type BasicKind,
  type Type,
} from './type.ts';

const BITS: Readonly<Partial<Record<BasicKind, number>>> = {
  int: 64,
  int8: 8,
  int16: 16,
  int32: 32,
  int64: 64,
  uint: 64,
  uint8: 8,
  uint16: 16,
  uint32: 32,
  uint64: 64,
  uintptr: 64,
};

export const hasNil = (type: Type): boolean => {
  if (type instanceof Parameter) return everyType(type, hasNil);
  const t = under(type);
  return (
    type === UNTYPED_NIL ||
    t instanceof Pointer ||
    t instanceof Slice ||
    t instanceof MapType ||
    t instanceof Chan ||
    t instanceof Signature ||
    t instanceof Interface
  );
};

/** The constant as a type holds it, or why it does not. */
export function fitted(
  value: Constant,
  type: Type,
): Constant | 'truncated' | 'overflows' | undefined {
  const t = under(type);
  if (!(t instanceof Basic)) return undefined;
  if (isBoolean(t)) return typeof value === 'boolean' ? value : undefined;
  if (isString(t)) return typeof value === 'string' ? value : undefined;
  if (!isNumber(value)) return undefined;
  if (isInteger(t)) {
    const whole = wholeOf(value);
    if (whole === undefined) return 'truncated';
    if (t.isUntyped) return whole;
    const bits = BigInt(BITS[t.kind]!);
    const [low, high] = t.kind.startsWith('u')
      ? [0n, 2n ** bits]
      : [-(2n ** (bits - 1n)), 2n ** (bits - 1n)];
    return whole >= low && whole < high ? whole : 'overflows';
  }
  if (isFloat(t)) {
    const number = floatOf(value);
    if (!Number.isFinite(t.kind === 'float32' ? Math.fround(number) : number)) return 'overflows';
    return value instanceof Ratio ? value : Ratio.of(value, 1n);
  }
  return undefined;
}

export abstract class Operands extends TypeChecker {
  /** Gives an untyped value its type, within what it is made of too. */
  protected setType(x: Expr, type: Type): void {
    if (x.type === type) return;
    const wasUntyped = isUntyped(x.type);
    x.type = type;
    if (!wasUntyped || x.value !== undefined) return;
    if (x.k === 'paren' || x.k === 'unary') this.setType(x.x, type);
    if (x.k !== 'binary') return;
    if (x.op === '<<' || x.op === '>>') this.shifted(x.x, type);
    else if (!/^(?:[=!]=|[<>]=?)$/.test(x.op)) {
      this.setType(x.x, type);
      this.setType(x.y, type);
    }
  }
  private shifted(x: Expr, type: Type): void {
    if (!everyType(type, isInteger)) {
      this.wrong(
        x,
        `invalid operation: shifted operand ${exprText(x)} (type ${this.text(type)}) must be integer`,
      );
      return;
    }
    if (x.value !== undefined) {
      const value = fitted(x.value, type);
      if (value !== undefined) x.value = value;
    }
    this.setType(x, type);
  }

  /** Whether an untyped operand can become of a type; says why not in a constant's words. */
  protected represent(x: Expr, type: Type): 'fits' | 'no' | 'truncated' | 'overflows' {
    const from = x.type!;
    if (from === UNTYPED_NIL) return hasNil(type) ? 'fits' : 'no';
    if (type instanceof Parameter) {
      const ok = everyType(type, (each) => this.represent(x, each) === 'fits');
      return ok ? 'fits' : 'no';
    }
    if (x.value !== undefined) {
      const value = fitted(x.value, type);
      if (value === undefined) return 'no';
      return value === 'truncated' || value === 'overflows' ? value : 'fits';
    }
    if (isBoolean(from)) return isBoolean(type) ? 'fits' : 'no';
    if (isString(from)) return isString(type) ? 'fits' : 'no';
    return isNumeric(type) ? 'fits' : 'no';
  }

  /** An untyped operand becomes of the type, which it fits. */
  protected become(x: Expr, type: Type): void {
    if (x.value !== undefined && !(type instanceof Parameter)) {
      const value = fitted(x.value, type);
      if (value !== undefined && value !== 'truncated' && value !== 'overflows') x.value = value;
    }
    this.setType(x, type);
  }

  /** What an untyped value is by itself. */
  protected settleType(x: Expr, context = 'assignment'): void {
    if (!isUntyped(x.type)) return;
    if (x.type === UNTYPED_NIL) {
      this.fail(x, x, `use of untyped nil in ${context}`);
      return;
    }
    this.assign(x, defaultType(x.type!), context);
  }

  /** Checks that a value may be given to a place of a type, and makes it of that type. */
  protected assign(x: Expr, to: Type, context: string): boolean {
    if (x.type === INVALID || to === INVALID || x.type === undefined) return false;
    if (!this.isValue(x)) return false;
    const target = to instanceof Parameter ? to : under(to);
    if (isUntyped(x.type)) {
      if (x.type === UNTYPED_NIL) {
        if (!hasNil(to)) {
          this.fail(x, x, `cannot use nil as ${this.text(to)} value in ${context}`);
          return false;
        }
        x.type = to;
        return true;
      }
      if (!(target instanceof Interface)) {
        const how = this.represent(x, to);
        if (how !== 'fits') {
          const why = how === 'no' ? '' : ` (${how})`;
          this.fail(
            x,
            x,
            `cannot use ${this.describe(x)} as ${this.text(to)} value in ${context}${why}`,
          );
          return false;
        }
        this.become(x, to);
        return true;
      }
      this.become(x, defaultType(x.type));
    }
    const why = this.refusal(x.type, to);
    if (why === undefined) return true;
    const tail = why === '' ? '' : `: ${why}`;
    this.fail(
      x,
      x,
      `cannot use ${this.describe(x)} as ${this.text(to)} value in ${context}${tail}`,
    );
    return false;
  }

  protected isValue(x: Expr): boolean {
    if (x.mode === 'novalue') {
      this.fail(x, x, `${exprText(x)} (no value) used as value`);
      return false;
    }
    if (x.mode === 'type') {
      this.fail(x, x, `${exprText(x)} (type) is not an expression`);
      return false;
    }
    if (x.mode === 'builtin') {
      this.fail(x, x, `${exprText(x)} (built-in) must be called`);
      return false;
    }
    return x.type !== INVALID;
  }

  /** Nothing where a value of the one type can stand for the other. */
  protected refusal(from: Type, to: Type): string | undefined {
    if (same(from, to)) return undefined;
    const a = under(from);
    const b = under(to);
    const isNamed = (type: Type) =>
      type instanceof Named || type instanceof Parameter || type instanceof Basic;
    if (same(a, b) && (!isNamed(from) || !isNamed(to)) && !(from instanceof Parameter))
      return undefined;
    if (b instanceof Interface && !(to instanceof Parameter)) {
      const lack = this.lacks(from, to);
      if (lack === undefined) return undefined;
      return `${this.text(from)} does not implement ${this.text(to)} ${lack}`;
    }
    if (a instanceof Chan && b instanceof Chan && a.way === 'both' && same(a.of, b.of))
      return undefined;
    // A parameter goes where all goes that it can be, if that has no name of its own.
    if (
      from instanceof Parameter &&
      !isNamed(to) &&
      everyType(from, (each) => this.refusal(each, to) === undefined)
    )
      return undefined;
    if (
      to instanceof Parameter &&
      !isNamed(from) &&
      everyType(to, (each) => this.refusal(from, each) === undefined)
    )
      return undefined;
    if (isInterface(from) && !(from instanceof Parameter) && this.lacks(to, from) === undefined)
      return 'need type assertion';
    return '';
  }
}
