/** Operators, and constants that they make (`types2/expr.go`, `const.go`). */
import { hasNil, fitted } from './check-operands.ts';
import { fieldsOf } from './check-types.ts';
import { kindOf } from './check-base.ts';
import {
  calculate,
  compare,
  isNumber,
  negate,
  shift,
  wholeOf,
  type Constant,
} from './constants.ts';
import { exprText } from './expr-text.ts';
import { coreType, everyType, isComparable } from './type-sets.ts';
import { unparen, type Binary, type Expr, type Unary } from './tree.ts';
import {
  Chan,
  defaultType,
  INT,
  INVALID,
  isBoolean,
  isFloat,
  isInteger,
  isInterface,
  isNumeric,
  isString,
  isUnsigned,
  isUntyped,
  Parameter,
  Pointer,
  same,
  UINT,
  under,
  UNTYPED_BOOL,
  UNTYPED_FLOAT,
  UNTYPED_INT,
  UNTYPED_NIL,
  UNTYPED_RUNE,
  type Type,
} from './type.ts';
import { LiteralChecker } from './check-literals.ts';

const COMPARES = /^(?:[=!]=|[<>]=?)$/;
const isOrdered = (type: Type) => isNumeric(type) || isString(type);
const RANK = [UNTYPED_INT, UNTYPED_RUNE, UNTYPED_FLOAT] as readonly Type[];

export abstract class OperatorChecker extends LiteralChecker {
  protected abstract expression(x: Expr, hint?: Type): void;
  protected abstract address(x: Expr): void;

  protected star(x: Expr & { k: 'star' }): void {
    this.expression(x.x);
    if (x.x.mode === 'type') {
      this.typeOf(x);
      return;
    }
    if (!this.isValue(x.x)) return;
    if (x.x.type === UNTYPED_NIL) return this.fail(x, x, 'invalid operation: cannot indirect nil');
    const t = coreType(x.x.type!);
    if (!(t instanceof Pointer))
      return this.fail(x, x.x, `invalid operation: cannot indirect ${this.describe(x.x)}`);
    x.type = t.of;
    x.mode = 'variable';
  }

  protected unary(x: Unary): void {
    const type = this.value(x.x);
    if (type === INVALID) return;
    if (x.op === '&') {
      const inner = unparen(x.x);
      if (inner.k !== 'composite' && x.x.mode !== 'variable')
        return this.fail(x, x.x, `invalid operation: cannot take address of ${this.describe(x.x)}`);
      this.address(x.x);
      x.type = this.table.pointer(type);
      return;
    }
    if (x.op === '<-') {
      const t = coreType(type);
      if (!(t instanceof Chan))
        return this.fail(
          x,
          x.x,
          `invalid operation: cannot receive from non-channel ${this.text(type)} ${this.describe(x.x)}`,
        );
      if (t.way === 'send')
        return this.fail(
          x,
          x.x,
          `invalid operation: cannot receive from send-only channel ${this.text(type)} ${this.describe(x.x)}`,
        );
      x.type = t.of;
      x.mode = 'commaok';
      return;
    }
    const isRight = x.op === '!' ? isBoolean : x.op === '^' ? isInteger : isNumeric;
    if (!everyType(type, isRight))
      return this.fail(
        x,
        x.x,
        `invalid operation: operator ${x.op} not defined on ${this.describe(x.x)}`,
      );
    x.type = type;
    const { value } = x.x;
    if (value === undefined) return;
    x.mode = 'constant';
    if (typeof value === 'boolean') x.value = !value;
    else if (!isNumber(value)) return;
    else if (x.op === '-') x.value = negate(value);
    else if (x.op === '+') x.value = value;
    else {
      const whole = wholeOf(value)!;
      x.value = isUnsigned(type) ? whole ^ this.mask(type) : ~whole;
    }
    this.checkOverflow(x);
  }

  protected mask(type: Type): bigint {
    for (const bits of [8n, 16n, 32n]) {
      const all = 2n ** bits - 1n;
      if (fitted(all + 1n, type) === 'overflows') return all;
    }
    return 2n ** 64n - 1n;
  }

  protected checkOverflow(x: Expr): void {
    if (x.value === undefined || isUntyped(x.type)) return;
    const value = fitted(x.value, x.type!);
    if (value === 'overflows' || value === 'truncated') {
      const type = this.text(x.type!);
      const shown = `${exprText(x)} (constant ${String(wholeOf(x.value) ?? '')} of type ${type})`;
      this.fail(x, x, `${shown} overflows ${type}`);
    } else if (value !== undefined) x.value = value;
  }

  protected binary(x: Binary): void {
    const { op } = x;
    const a = this.value(x.x);
    const b = this.value(x.y);
    if (a === INVALID || b === INVALID) return;
    if (op === '<<' || op === '>>') return this.shift(x);
    if (!this.match(x)) return;
    if (COMPARES.test(op)) return this.comparison(x);
    const type = x.x.type!;
    if (!same(type, x.y.type!)) return this.mismatch(x);
    const isRight =
      op === '&&' || op === '||'
        ? isBoolean
        : op === '+'
          ? isOrdered
          : /^[-*/]$/.test(op)
            ? isNumeric
            : isInteger;
    // An untyped constant that is whole counts as one for `%` and its like.
    if (!everyType(type, isRight) && !(isRight === isInteger && this.areWhole(x)))
      return this.fail(
        x,
        x.x,
        `invalid operation: operator ${op} not defined on ${this.describe(x.x)}`,
      );
    if ((op === '/' || op === '%') && x.y.value !== undefined) {
      const isZero = isNumber(x.y.value) && wholeOf(x.y.value) === 0n;
      if (isZero && (everyType(type, isInteger) || x.x.value !== undefined))
        return this.fail(x, x.y, 'invalid operation: division by zero');
    }
    x.type = type;
    this.fold(x, x.x.value, x.y.value);
  }

  protected areWhole({ x, y }: Binary): boolean {
    return (
      isUntyped(x.type) &&
      this.wholeConstant(x) !== undefined &&
      this.wholeConstant(y) !== undefined &&
      x.type === UNTYPED_INT
    );
  }

  protected fold(x: Binary, a: Constant | undefined, b: Constant | undefined): void {
    if (a === undefined || b === undefined) return;
    x.mode = 'constant';
    if (typeof a === 'boolean' && typeof b === 'boolean') x.value = x.op === '&&' ? a && b : a || b;
    else if (typeof a === 'string' && typeof b === 'string') x.value = a + b;
    else if (isNumber(a) && isNumber(b)) {
      x.value = calculate(x.op, a, b, isInteger(x.type!));
      this.checkOverflow(x);
    }
  }

  protected mismatch(x: Binary): void {
    // Only the second side of a comparison tells that they differ.
    const at = COMPARES.test(x.op) ? x.y : x;
    const a = this.text(x.x.type!);
    const b = this.text(x.y.type!);
    this.fail(x, at, `invalid operation: ${exprText(x)} (mismatched types ${a} and ${b})`);
  }

  /** Makes two operands of one type where one of them is untyped. */
  protected match(x: Binary): boolean {
    const a = x.x.type!;
    const b = x.y.type!;
    if (!isUntyped(a) && !isUntyped(b)) return true;
    if (isUntyped(a) && isUntyped(b)) {
      const i = RANK.indexOf(a);
      const j = RANK.indexOf(b);
      if (i >= 0 && j >= 0) {
        const type = RANK[Math.max(i, j)]!;
        if (i !== j) {
          x.x.type = type;
          x.y.type = type;
        }
        return true;
      }
      if (a === b) return true;
      this.mismatch(x);
      return false;
    }
    const [free, to] = isUntyped(a) ? [x.x, b] : [x.y, a];
    if (isInterface(to) && !(to instanceof Parameter)) {
      if (!COMPARES.test(x.op)) {
        this.mismatch(x);
        return false;
      }
      if (free.type === UNTYPED_NIL) free.type = to;
      else this.become(free, defaultType(free.type!));
      return true;
    }
    const how = this.represent(free, to);
    if (how === 'fits') {
      this.become(free, to);
      return true;
    }
    if (how === 'no') this.mismatch(x);
    else
      this.fail(
        x,
        free,
        how === 'truncated'
          ? `${this.describe(free)} truncated to ${this.text(under(to))}`
          : `${this.describe(free)} overflows ${this.text(under(to))}`,
      );
    return false;
  }

  protected comparison(x: Binary): void {
    const a = x.x.type!;
    const b = x.y.type!;
    const { op } = x;
    x.type = UNTYPED_BOOL;
    const refuse = (why: string) => this.fail(x, x, `invalid operation: ${exprText(x)} (${why})`);
    if (this.refusal(a, b) !== undefined && this.refusal(b, a) !== undefined)
      return this.mismatch(x);
    const isNil = x.x.mode === 'nil' || x.y.mode === 'nil';
    if (x.x.mode === 'nil' && x.y.mode === 'nil')
      return this.fail(
        x,
        x.y,
        `invalid operation: ${exprText(x)} (operator ${op} not defined on untyped nil)`,
      );
    if (op === '==' || op === '!=') {
      const odd = [a, b].find((type) => !isComparable(type));
      if (odd && !(isNil && hasNil(odd))) {
        const kind = kindOf(odd);
        if (hasNil(odd) && !(odd instanceof Parameter))
          return refuse(`${kind} can only be compared to nil`);
        if (odd instanceof Parameter) return refuse('incomparable types in type set');
        const field = fieldsOf(odd).find((each) => !isComparable(each.type));
        return refuse(
          field
            ? `struct containing ${this.text(field.type)} cannot be compared`
            : `${this.text(odd)} cannot be compared`,
        );
      }
    } else if (!everyType(a, isOrdered)) {
      if (a instanceof Parameter)
        return refuse('type parameter ' + this.text(a) + ' cannot use operator ' + op);
      return refuse(`operator ${op} not defined on ${kindOf(a) || this.text(a)}`);
    }
    const v = x.x.value;
    const w = x.y.value;
    if (v !== undefined && w !== undefined) {
      x.mode = 'constant';
      x.value = compare(op, v, w);
    } else {
      this.settleOperand(x.x);
      this.settleOperand(x.y);
    }
  }
  protected settleOperand(x: Expr): void {
    if (isUntyped(x.type) && x.type !== UNTYPED_NIL) this.become(x, defaultType(x.type!));
  }

  protected shift(x: Binary): void {
    const { op } = x;
    const by = x.y.type!;
    if (isUntyped(by)) {
      const how = this.represent(x.y, UINT);
      if (how === 'truncated') return this.fail(x, x.y, `${this.describe(x.y)} truncated to uint`);
      if (how === 'overflows')
        return this.fail(x, x.y, `invalid operation: negative shift count ${this.describe(x.y)}`);
      this.become(x.y, UINT);
    } else if (!everyType(by, isInteger))
      return this.fail(
        x,
        x.y,
        `invalid operation: shift count ${this.describe(x.y)} must be integer`,
      );
    const value = x.x.value === undefined ? undefined : wholeOf(x.x.value);
    const type = x.x.type!;
    if (!everyType(type, isInteger) && !(isUntyped(type) && value !== undefined))
      return this.fail(
        x,
        x.x,
        `invalid operation: shifted operand ${this.describe(x.x)} must be integer`,
      );
    const count = this.wholeConstant(x.y);
    x.type = type;
    if (value !== undefined && count !== undefined) {
      x.mode = 'constant';
      if (isFloat(type)) x.type = UNTYPED_INT;
      x.value = shift(op, value, count);
      if (x.value === undefined)
        return this.fail(x, x.y, `invalid shift count ${this.describe(x.y)}`);
      this.checkOverflow(x);
    }
    return undefined;
  }

  protected override constantOf(x: Expr): bigint | undefined {
    const type = this.value(x);
    if (type === INVALID) return undefined;
    if (isUntyped(type) && this.represent(x, INT) === 'fits') this.become(x, INT);
    return this.wholeConstant(x);
  }
}
