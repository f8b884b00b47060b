/** Functions that the language has by itself (`types2/builtins.go`). */
import { ExpressionChecker } from './check-expressions.ts';
import { isBytes } from './check-types.ts';
import { isNumber, floatOf } from './constants.ts';
import { exprText } from './expr-text.ts';
import { NotSimulated } from './not-simulated.ts';
import { coreType, everyType } from './type-sets.ts';
import type { Call, Expr } from './tree.ts';
import {
  ANY,
  ArrayType,
  Chan,
  INT,
  INVALID,
  isNumeric,
  isString,
  isUntyped,
  MapType,
  Parameter,
  Pointer,
  same,
  Slice,
  UNTYPED_FLOAT,
  UNTYPED_NIL,
  type Type,
} from './type.ts';

/** How many arguments they take: at least, and at most. */
const COUNTS: Readonly<Record<string, readonly [number, number]>> = {
  append: [1, Infinity],
  cap: [1, 1],
  clear: [1, 1],
  close: [1, 1],
  copy: [2, 2],
  delete: [2, 2],
  len: [1, 1],
  make: [1, 3],
  max: [1, Infinity],
  min: [1, Infinity],
  new: [1, 1],
  panic: [1, 1],
  print: [0, Infinity],
  println: [0, Infinity],
  recover: [0, 0],
};

/** Whether to leave an expression out would leave out something that happens. */
function hasCalls(x: Expr): boolean {
  switch (x.k) {
    case 'call':
      return x.role !== 'conversion' && x.value === undefined;
    case 'unary':
      return x.op === '<-' || hasCalls(x.x);
    case 'paren':
    case 'selector':
    case 'star':
      return hasCalls(x.x);
    case 'index':
      return hasCalls(x.x) || x.indices.some(hasCalls);
    case 'composite':
      return true;
    default:
      return false;
  }
}

const isTypeSyntax = (x: Expr): boolean =>
  /^(?:array|map|chan|struct|signature|interface|star|index)$/.test(x.k);

export abstract class BuiltinChecker extends ExpressionChecker {
  protected builtin(x: Call, name: string): void {
    x.role = 'builtin';
    const counts = COUNTS[name];
    if (!counts) throw new NotSimulated('complex numbers');
    const [least, most] = counts;
    const count = x.args.length;
    if (count < least || count > most) {
      for (const arg of x.args) this.expression(arg);
      if (name === 'make' && count > 0) return undefined;
      const [less, expected] = count < least ? ['not enough', least] : ['too many', most];
      return this.fail(
        x,
        x,
        `invalid operation: ${less} arguments for ${exprText(x)} (expected ${expected}, found ${count})`,
      );
    }
    if (name === 'make' || name === 'new') return this.making(x, name);
    for (const arg of x.args) this.value(arg);
    if (x.args.some((arg) => arg.type === INVALID)) return undefined;
    const [first, second] = x.args;
    const t = first && coreType(first.type!);
    const refuse = (text: string, at: Expr = first!) =>
      this.fail(x, at, `invalid argument: ${text}`);
    switch (name) {
      case 'len':
      case 'cap':
        return this.lengthOf(x, name, first!);
      case 'append':
        return this.append(x);
      case 'copy':
        if (!(t instanceof Slice))
          return this.fail(
            x,
            first!,
            `invalid copy: argument must be a slice; have ${this.describe(first!)}`,
          );
        this.settleType(second!);
        x.type = INT;
        return undefined;
      case 'delete':
        if (!(t instanceof MapType)) return refuse(`${this.describe(first!)} is not a map`);
        this.assign(second!, t.key, 'argument to delete');
        x.mode = 'novalue';
        return undefined;
      case 'clear':
        if (!(t instanceof MapType || t instanceof Slice))
          return refuse(`clear ${this.describe(first!)} must be a map or slice`);
        x.mode = 'novalue';
        return undefined;
      case 'close':
        return this.closing(x, first!, t!);
      case 'panic':
        this.assign(first!, ANY, 'argument to panic');
        x.mode = 'novalue';
        return undefined;
      case 'recover':
        x.type = ANY;
        return undefined;
      case 'min':
      case 'max':
        return this.extreme(x, name);
      default:
        for (const arg of x.args) this.settleType(arg);
        x.mode = 'novalue';
        return undefined;
    }
  }

  protected closing(x: Call, of: Expr, t: Type): void {
    if (!(t instanceof Chan))
      return this.fail(x, of, `invalid operation: cannot close non-channel ${this.describe(of)}`);
    if (t.way === 'receive')
      return this.fail(
        x,
        of,
        `invalid operation: cannot close receive-only channel ${this.describe(of)}`,
      );
    x.mode = 'novalue';
    return undefined;
  }

  protected lengthOf(x: Call, name: string, of: Expr): void {
    let t = coreType(of.type!);
    if (t instanceof Pointer && coreType(t.of) instanceof ArrayType) t = coreType(t.of);
    x.type = INT;
    if (name === 'len' && isString(t)) {
      if (typeof of.value === 'string') {
        x.value = BigInt(of.value.length);
        x.mode = 'constant';
      }
      return undefined;
    }
    if (t instanceof ArrayType) {
      if (!hasCalls(of)) {
        x.value = BigInt(t.length);
        x.mode = 'constant';
      }
      return undefined;
    }
    if (t instanceof Slice || t instanceof Chan || (t instanceof MapType && name === 'len'))
      return undefined;
    if (
      of.type instanceof Parameter &&
      everyType(of.type, (each) => isString(each) || isBytes(each))
    )
      return undefined;
    return this.fail(x, of, `invalid argument: ${this.describe(of)} for built-in ${name}`);
  }

  protected append(x: Call): void {
    const [first, ...rest] = x.args;
    const type = first!.type!;
    const t = coreType(type);
    if (type === UNTYPED_NIL)
      return this.fail(
        x,
        first!,
        'first argument to append must be a typed slice; have untyped nil',
      );
    if (!(t instanceof Slice))
      return this.fail(x, first!, `invalid argument: ${this.describe(first!)} is not a slice`);
    x.type = type;
    const context = 'argument to append';
    if (!x.spread) {
      for (const arg of rest) {
        if (arg.k === 'composite' && !arg.of) this.value(arg, t.of);
        this.assign(arg, t.of, context);
      }
      return undefined;
    }
    const last = rest[0]!;
    if (isBytes(t) && everyType(last.type!, isString)) this.settleType(last);
    else this.assign(last, this.table.slice(t.of), context);
    return undefined;
  }

  protected extreme(x: Call, name: string): void {
    let [best] = x.args;
    const typed = x.args.find((arg) => !isUntyped(arg.type));
    const type =
      typed?.type ??
      x.args.map((arg) => arg.type!).find((each) => each === UNTYPED_FLOAT) ??
      best!.type!;
    for (const arg of x.args) {
      if (isUntyped(arg.type) && typed) this.assign(arg, type, `argument to ${name}`);
      else if (typed && !same(arg.type!, type))
        return this.fail(
          x,
          arg,
          `invalid argument: mismatched types ${this.text(type)} (previous argument) and ${this.text(arg.type!)} (type of ${exprText(arg)})`,
        );
      if (!everyType(arg.type!, (each) => isNumeric(each) || isString(each)))
        return this.fail(x, arg, `invalid argument: ${this.describe(arg)} cannot be ordered`);
    }
    x.type = type;
    if (!x.args.every((arg) => arg.value !== undefined)) return undefined;
    for (const arg of x.args) {
      const a = arg.value!;
      const b = best!.value!;
      const isLess =
        isNumber(a) && isNumber(b)
          ? floatOf(a) < floatOf(b)
          : typeof a === 'string' && a < (b as string);
      if (a !== b && isLess === (name === 'min')) best = arg;
    }
    x.value = best!.value;
    x.mode = 'constant';
    return undefined;
  }

  /** Since 1.26 `new` takes a value too. */
  protected isNewValue(x: Call, first: Expr): boolean {
    if (this.package_.version < 26 || isTypeSyntax(first)) return false;
    this.expression(first);
    if (first.mode === 'type') return false;
    if (!this.isValue(first)) return true;
    this.settleType(first);
    x.type = this.table.pointer(first.type!);
    return true;
  }

  protected making(x: Call, name: string): void {
    const [first, ...sizes] = x.args;
    if (name === 'new' && this.isNewValue(x, first!)) return undefined;
    const type = this.typeOf(first!);
    for (const size of sizes) {
      const value = this.value(size);
      if (isUntyped(value)) this.indexValue(size, undefined);
    }
    if (type === INVALID) return undefined;
    if (name === 'new') {
      x.type = this.table.pointer(type);
      return undefined;
    }
    const t = coreType(type);
    const isSlice = t instanceof Slice;
    if (!isSlice && !(t instanceof MapType) && !(t instanceof Chan))
      return this.fail(
        x,
        first!,
        `invalid argument: cannot make ${exprText(first!)}: type must be slice, map, or channel`,
      );
    x.type = type;
    const [least, most] = isSlice ? [2, 3] : [1, 2];
    if (x.args.length < least || x.args.length > most)
      return this.fail(
        x,
        x,
        `invalid operation: ${exprText(x)} expects ${least} or ${most} arguments; found ${x.args.length}`,
      );
    const [length, capacity] = sizes.map((size) => this.wholeConstant(size));
    if (isSlice && length !== undefined && capacity !== undefined && length > capacity)
      return this.fail(x, sizes[0]!, `invalid argument: length and capacity swapped`);
    return undefined;
  }
}
