/** Calls, conversions and functions that the language has by itself (`types2/call.go`, `builtins.go`). */
import { hasNil, fitted } from './check-operands.ts';
import { isBytes } from './check-types.ts';
import { isNumber } from './constants.ts';
import type { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { unify, unifyConstraints, type Bindings } from './inference.ts';
import { encodeRune } from './runes.ts';
import { coreType, everyType } from './type-sets.ts';
import type { Call, Expr, FuncDecl } from './tree.ts';
import {
  ArrayType,
  defaultType,
  INVALID,
  isInteger,
  isNumeric,
  isString,
  isUntyped,
  Parameter,
  Pointer,
  same,
  Signature,
  Slice,
  Struct,
  Tuple,
  under,
  UNTYPED_FLOAT,
  UNTYPED_NIL,
  type Type,
} from './type.ts';
import { BuiltinChecker } from './check-builtins.ts';

const isRunes = (type: Type): boolean => {
  const t = under(type);
  return t instanceof Slice && (under(t.of) as { kind?: string }).kind === 'int32';
};

function withoutTags(a: Type, b: Type): boolean {
  return (
    a instanceof Struct &&
    b instanceof Struct &&
    a.fields.length === b.fields.length &&
    a.fields.every(
      (field, i) => field.name === b.fields[i]!.name && same(field.type, b.fields[i]!.type),
    )
  );
}

export abstract class CallChecker extends BuiltinChecker {
  protected override call(x: Call): void {
    this.expression(x.fn);
    const { fn } = x;
    if (fn.mode === 'type') return this.conversion(x);
    if (fn.mode === 'builtin') return this.builtin(x, exprText(fn));
    if (!this.isValue(fn)) {
      for (const arg of x.args) this.expression(arg);
      x.type = INVALID;
      return;
    }
    x.role = 'call';
    const t = coreType(fn.type!);
    if (!(t instanceof Signature)) {
      for (const arg of x.args) this.value(arg);
      return this.fail(
        x,
        x,
        `invalid operation: cannot call ${this.describe(fn)}: ${this.text(fn.type!)} is not a function`,
      );
    }
    const given = this.arguments(x, t);
    if (!given) {
      this.result(x, t);
      return;
    }
    const generic = this.genericOf(fn);
    const type = generic ? this.inferred(x, generic, t, given) : t;
    if (!type) {
      x.type = INVALID;
      return;
    }
    this.passArguments(x, type, given);
    this.result(x, type);
  }

  protected result(x: Call, { results }: Signature): void {
    x.mode = results.length === 0 ? 'novalue' : 'value';
    x.type =
      results.length === 0
        ? new Tuple([])
        : results.length === 1
          ? results[0]!
          : new Tuple(results);
  }

  protected genericOf(fn: Expr): Entity | undefined {
    const x = fn.k === 'index' ? fn.x : fn;
    const entity = x.k === 'name' ? x.entity : x.k === 'selector' ? x.name.entity : undefined;
    if (entity?.kind !== 'func' || entity.decl?.k !== 'func') return undefined;
    const { params } = entity.decl;
    const given = fn.k === 'index' ? (fn.types?.length ?? 0) : 0;
    return given < params.length ? entity : undefined;
  }

  /** Looks at the arguments and counts them; answers their types. */
  protected arguments(x: Call, t: Signature): Type[] | undefined {
    const { params, isVariadic } = t;
    const [first] = x.args;
    if (x.args.length === 1 && first!.k === 'call') {
      this.expression(first!);
      if (first!.type instanceof Tuple && first!.mode !== 'novalue')
        return this.counted(x, t, [...first!.type.items]);
      this.value(first!);
    } else
      for (const [i, arg] of x.args.entries()) {
        const rest = params.at(-1);
        const isRest = isVariadic && i >= params.length - 1 && !x.spread;
        const hint = isRest && rest instanceof Slice ? rest.of : params[i];
        this.value(arg, hint instanceof Parameter ? undefined : hint);
      }
    if (x.args.some((arg) => arg.type === INVALID)) return undefined;
    return this.counted(
      x,
      t,
      x.args.map((arg) => arg.type!),
    );
  }

  protected counted(x: Call, t: Signature, given: Type[]): Type[] | undefined {
    const { params, isVariadic } = t;
    if (x.spread && !isVariadic) {
      this.wrong(x, `cannot use ... in call to non-variadic ${exprText(x.fn)}`);
      return undefined;
    }
    const isRest = isVariadic && !x.spread;
    const isFew = given.length < (isRest ? params.length - 1 : params.length);
    if (!isFew && (isRest || given.length === params.length)) return given;
    const at = isFew ? (x.args.at(-1) ?? x) : (x.args[params.length] ?? x.args[0]!);
    const have = given.map((type) => this.shortType(type)).join(', ') + (x.spread ? '...' : '');
    const want = this.paramsText(t);
    this.wrong(
      at,
      `${isFew ? 'not enough' : 'too many'} arguments in call to ${exprText(x.fn)}\n\thave (${have})\n\twant (${want})`,
    );
    return undefined;
  }

  protected paramsText({ params, isVariadic }: Signature): string {
    return params
      .map((type, i) =>
        isVariadic && i === params.length - 1 && type instanceof Slice
          ? `...${this.text(type.of)}`
          : this.text(type),
      )
      .join(', ');
  }

  protected shortType(type: Type): string {
    if (!isUntyped(type)) return this.text(type);
    if (type === UNTYPED_NIL) return 'nil';
    return isNumeric(type) ? 'number' : this.text(defaultType(type));
  }

  protected passArguments(
    x: Call,
    { params, isVariadic }: Signature,
    given: readonly Type[],
  ): void {
    const context = `argument to ${exprText(x.fn)}`;
    const isTuple = x.args.length === 1 && x.args[0]!.type instanceof Tuple;
    for (const [i, from] of given.entries()) {
      const isRest = isVariadic && !x.spread && i >= params.length - 1;
      const last = params.at(-1);
      const to = isRest ? (last as Slice).of : params[i]!;
      if (!isTuple) {
        this.assign(x.args[i]!, to, context);
        continue;
      }
      const why = this.refusal(from, to);
      if (why !== undefined)
        this.wrong(
          x.args[0]!,
          `cannot use ${exprText(x.args[0]!)} (value of type ${this.text(from)}) as ${this.text(to)} value in ${context}${why && `: ${why}`}`,
        );
    }
  }

  protected inferred(
    x: Call,
    entity: Entity,
    t: Signature,
    given: readonly Type[],
  ): Signature | undefined {
    const decl = entity.decl as FuncDecl;
    const params = entity.instances.get('parameters') as readonly Parameter[];
    const found: Bindings = new Map(params.map((param) => [param, param]));
    const explicit = x.fn.k === 'index' ? (x.fn.types ?? []) : [];
    for (const [i, type] of explicit.entries()) found.set(params[i]!, type);
    const parameterAt = (i: number) =>
      t.isVariadic && !x.spread && i >= t.params.length - 1
        ? (t.params.at(-1) as Slice).of
        : t.params[i]!;
    for (const [i, type] of given.entries()) {
      if (isUntyped(type) || unify(parameterAt(i), type, found)) continue;
      const at = x.args[i] ?? x.args[0]!;
      const bound = parameterAt(i);
      const known = bound instanceof Parameter ? found.get(bound) : undefined;
      this.wrong(
        at,
        known
          ? `type ${this.text(type)} of ${exprText(at)} does not match inferred type ${this.text(known)} for ${this.text(bound)}`
          : `in call to ${exprText(x.fn)}, type ${this.text(type)} of ${exprText(at)} does not match ${this.text(bound)} (cannot infer ${params.map(({ name }) => name).join(', ')})`,
      );
      return undefined;
    }
    if (!this.inferUntyped(x, given, parameterAt, found)) return undefined;
    unifyConstraints(params, found);
    const args = params.map((param) => found.get(param)!);
    const missing = params.find((param, i) => args[i] === param);
    if (missing && !this.isOwnParameter(missing)) {
      this.wrong(x.end, `in call to ${exprText(x.fn)}, cannot infer ${missing.name}`);
      return undefined;
    }
    x.types = args;
    const at = decl.params.map(() => x.open);
    const type = this.instantiate(x, entity, args, at);
    return type instanceof Signature ? type : undefined;
  }

  /** A generic function calls itself with its own parameter. */
  protected isOwnParameter(param: Parameter): boolean {
    return this.scope.find(param.name)?.type === param;
  }

  /** Constants say something only where nothing else does. */
  protected inferUntyped(
    x: Call,
    given: readonly Type[],
    parameterAt: (i: number) => Type,
    found: Bindings,
  ): boolean {
    const free = new Map<Type, Type>();
    for (const [i, type] of given.entries()) {
      const param = parameterAt(i);
      if (!isUntyped(type) || !(param instanceof Parameter) || found.get(param) !== param) continue;
      const before = free.get(param);
      if (before && isNumeric(before) !== isNumeric(type)) {
        this.wrong(
          x.args[i]!,
          `in call to ${exprText(x.fn)}, mismatched types ${this.text(before)} and ${this.text(type)} (cannot infer ${param.name})`,
        );
        return false;
      }
      if (!before || type === UNTYPED_FLOAT) free.set(param, type);
    }
    for (const [param, type] of free) found.set(param, defaultType(type));
    return true;
  }

  protected override instantiate(
    x: Expr,
    entity: Entity,
    args: readonly Type[],
    at: readonly (Expr | number)[],
  ): Type {
    const decl = entity.decl as FuncDecl;
    if (!this.checkArguments(entity, decl.params, args, at)) {
      x.type = INVALID;
      return INVALID;
    }
    const key = `type ${args.map(({ id }) => id).join(',')}`;
    const known = entity.instances.get(key) as Signature | undefined;
    if (known) return known;
    const scope = this.parameterScope(entity.scope!, decl.params, args);
    const made = this.elsewhere(entity, scope, () => this.signature(decl.signature));
    entity.instances.set(key, made);
    return made;
  }

  protected conversion(x: Call): void {
    x.role = 'conversion';
    const to = x.fn.type!;
    const [arg] = x.args;
    if (x.args.length !== 1) {
      for (const each of x.args) this.value(each);
      return arg
        ? this.fail(x, x.args[1]!, `too many arguments in conversion to ${this.text(to)}`)
        : this.fail(x, x.end, `missing argument in conversion to ${this.text(to)}`);
    }
    const from = this.value(arg!, to);
    x.type = to;
    if (from === INVALID || to === INVALID) return undefined;
    const { value } = arg!;
    if (value !== undefined && this.constantConversion(x, arg!, to)) return undefined;
    if (isUntyped(from)) {
      if (from === UNTYPED_NIL ? hasNil(to) : this.represent(arg!, to) === 'fits') {
        this.become(arg!, to);
        return undefined;
      }
    }
    const shown = this.describe(arg!);
    if (isUntyped(from)) this.become(arg!, defaultType(from));
    if (this.converts(arg!.type!, to)) return undefined;
    return this.fail(x, arg!, `cannot convert ${shown} to type ${this.text(to)}`);
  }

  /** Answers whether nothing is left to say. */
  protected constantConversion(x: Call, arg: Expr, to: Type): boolean {
    const value = arg.value!;
    const t = under(to);
    if (to instanceof Parameter) return false;
    const fits = fitted(value, to);
    if (fits !== undefined && fits !== 'truncated' && fits !== 'overflows') {
      x.mode = 'constant';
      x.value = fits;
      return true;
    }
    if (isString(t) && isNumber(value) && isInteger(arg.type!)) {
      x.mode = 'constant';
      x.value = encodeRune(Number(value));
      return true;
    }
    if (fits === 'truncated' || fits === 'overflows') {
      const text =
        fits === 'overflows' && typeof value === 'bigint'
          ? `constant ${value} overflows ${this.text(to)}`
          : `cannot convert ${this.describe(arg)} to type ${this.text(to)}`;
      this.fail(x, arg, text);
      return true;
    }
    return false;
  }
  protected converts(from: Type, to: Type): boolean {
    if (this.refusal(from, to) === undefined) return true;
    if (from instanceof Parameter || to instanceof Parameter)
      return everyType(from, (a) => everyType(to, (b) => this.converts(a, b)));
    const a = under(from);
    const b = under(to);
    if (a.id === b.id || withoutTags(a, b)) return true;
    if (a instanceof Pointer && b instanceof Pointer && same(under(a.of), under(b.of))) return true;
    if (isNumeric(a) && isNumeric(b)) return true;
    if (isString(b)) return isInteger(a) || isBytes(a) || isRunes(a);
    if (isString(a)) return isBytes(b) || isRunes(b);
    return a instanceof Slice && (b instanceof ArrayType ? same(a.of, b.of) : false);
  }
}
