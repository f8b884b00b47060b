/** Go's expressions: what type they are of, and whether they are right (`types2/expr.go`). */
import { fieldsOf, pointedTo } from './check-types.ts';
import type { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { refuseOfModule } from './not-simulated.ts';
import { findMember } from './selection.ts';
import { coreType, everyType } from './type-sets.ts';
import {
  unparen,
  type Expr,
  type FunctionLiteral,
  type Index,
  type Selector,
  type SliceOf,
} from './tree.ts';
import {
  ArrayType,
  INT,
  INVALID,
  Interface,
  isInteger,
  isInterface,
  isString,
  isUntyped,
  MapType,
  Named,
  Parameter,
  Pointer,
  Signature,
  Slice,
  STRING,
  Tuple,
  under,
  BYTE,
  UNTYPED_INT,
  type Type,
} from './type.ts';
import { OperatorChecker } from './check-operators.ts';

export abstract class ExpressionChecker extends OperatorChecker {
  protected abstract call(x: Expr & { k: 'call' }): void;
  protected abstract functionBody(x: FunctionLiteral, type: Signature): void;
  protected abstract instantiate(
    x: Expr,
    entity: Entity,
    args: readonly Type[],
    at: readonly (Expr | number)[],
  ): Type;

  /** Finds out about an expression that has to be a single value. */
  value(x: Expr, hint?: Type): Type {
    this.expression(x, hint);
    if (!this.isSingle(x)) return INVALID;
    if (x.type instanceof Tuple) {
      const fn = x.k === 'call' ? exprText(x.fn) : exprText(x);
      this.fail(
        x,
        x,
        `multiple-value ${fn}${x.k === 'call' ? `(${x.args.length > 0 ? '…' : ''})` : ''} (value of type ${this.text(x.type)}) in single-value context`,
      );
    }
    return x.type ?? INVALID;
  }

  /** A value, and no generic function that is not called. */
  protected isSingle(x: Expr): boolean {
    if (!this.isValue(x)) return false;
    if (x.k === 'index' || !this.isGeneric(x)) return true;
    this.fail(x, x, `cannot use generic function ${exprText(x)} without instantiation`);
    return false;
  }

  /** The same, where a type may stand too. */
  expression(x: Expr, hint?: Type): void {
    x.value = undefined;
    x.type = INVALID;
    x.mode = 'value';
    switch (x.k) {
      case 'name':
        return this.named(x);
      case 'literal':
        return this.literal(x);
      case 'paren':
        this.expression(x.x, hint);
        x.type = x.x.type;
        x.mode = x.x.mode ?? 'value';
        x.value = x.x.value;
        return undefined;
      case 'function':
        x.type = this.signature(x.signature);
        return this.functionBody(x, x.type as Signature);
      case 'composite':
        return this.composite(x, hint);
      case 'selector':
        return this.selector(x);
      case 'index':
        return this.index(x);
      case 'slice':
        return this.sliceOf(x);
      case 'assertion':
        return this.assertion(x);
      case 'call':
        return this.call(x);
      case 'star':
        return this.star(x);
      case 'unary':
        return this.unary(x);
      case 'binary':
        return this.binary(x);
      case 'pair':
        return this.fail(x, x, `unexpected key:value expression`);
      case 'bad':
        return undefined;
      default:
        this.typeOf(x);
        return undefined;
    }
  }

  protected named(x: Expr & { k: 'name' }): void {
    if (x.name === '_') return this.fail(x, x, 'cannot use _ as value or type');
    const entity = this.find(x);
    if (!entity) return this.fail(x, x, `undefined: ${x.name}`);
    return this.entityValue(x, entity);
  }

  protected entityValue(x: Expr, entity: Entity): void {
    x.type = entity.type ?? INVALID;
    switch (entity.kind) {
      case 'package':
        return this.fail(x, x, `use of package ${entity.name} not in selector`);
      case 'const':
        x.mode = 'constant';
        if (entity.name === 'iota' && !entity.package_) {
          if (this.iota === undefined)
            return this.fail(x, x, 'cannot use iota outside constant declaration');
          x.type = UNTYPED_INT;
          x.value = this.iota;
        } else x.value = entity.value;
        return undefined;
      case 'type':
        this.typeOf(x);
        return undefined;
      case 'var':
        x.mode = 'variable';
        this.capture(entity);
        return undefined;
      case 'func':
        x.mode = 'value';
        return undefined;
      case 'nil':
        x.mode = 'nil';
        return undefined;
      default:
        x.mode = 'builtin';
        return undefined;
    }
  }

  /** Notes that functions between hold on to a variable. */
  protected capture(entity: Entity): void {
    if (entity.depth === 0) return;
    for (let at = this.around; at && at.depth > entity.depth; at = at.outer) {
      entity.isCaptured = true;
      at.free.add(entity);
    }
  }

  protected selector(x: Selector): void {
    const entity = this.imported(x);
    if (entity === 'unknown') return;
    if (entity) return this.entityValue(x, entity);
    this.expression(x.x);
    if (x.x.type === INVALID || x.x.type === undefined) return;
    const { name } = x.name;
    if (x.x.mode === 'type') return this.methodExpression(x);
    if (x.x.mode === 'novalue')
      return this.fail(x, x.x, `${exprText(x.x)} (no value) used as value or type`);
    if (!this.isValue(x.x)) return;
    const type = x.x.type;
    const found = name === '_' ? undefined : findMember(type, name, this.package_);
    if (!found)
      return this.fail(x, x.name, `${exprText(x)} undefined (${this.missing(type, name)})`);
    x.found = found;
    if (found.kind === 'field') {
      x.type = found.field!.type;
      x.mode = x.x.mode === 'variable' || found.isIndirect ? 'variable' : 'value';
      return;
    }
    x.mode = 'value';
    if (found.kind === 'interface') {
      const owner = found.owner instanceof Parameter ? found.owner.constraint : found.owner;
      x.type = (under(owner) as Interface).methods.find((each) => each.name === name)!.type;
      return;
    }
    const method = found.method!;
    this.user?.needs.add(method);
    x.type = this.signatureOf(method, found.owner);
    if (!this.isPointerMethod(method) || found.isIndirect) return;
    if (x.x.mode === 'variable') this.address(x.x);
    else this.fail(x, x.name, `cannot call pointer method ${name} on ${this.text(type)}`);
  }

  protected missing(type: Type, name: string): string {
    const shown = this.text(type);
    if (type instanceof Pointer && isInterface(type.of))
      return `type ${shown} is pointer to interface, not interface`;
    const lower = name.toLowerCase();
    const inner = pointedTo(type);
    const field = fieldsOf(inner).find((each) => each.name.toLowerCase() === lower);
    const methods = (inner as { methods?: ReadonlyMap<string, Entity> }).methods;
    const method =
      methods instanceof Map
        ? [...methods.keys()].find((each) => each.toLowerCase() === lower)
        : undefined;
    if (field?.name === name || method === name)
      return `cannot refer to unexported ${field ? 'field' : 'method'} ${name}`;
    if (field)
      return `type ${shown} has no field or method ${name}, but does have field ${field.name}`;
    if (method)
      return `type ${shown} has no field or method ${name}, but does have method ${method}`;
    if (inner instanceof Named) refuseOfModule(inner.package_, `${inner.name}.${name}`);
    return `type ${shown} has no field or method ${name}`;
  }

  /** `T.Method` is a function whose first parameter is the receiver. */
  protected methodExpression(x: Selector): void {
    const type = x.x.type!;
    const found = findMember(type, x.name.name, this.package_);
    if (!found || found.kind === 'field')
      return this.fail(
        x,
        x.name,
        `${exprText(x)} undefined (type ${this.text(type)} has no method ${x.name.name})`,
      );
    x.found = found;
    const own =
      found.kind === 'method'
        ? this.signatureOf(found.method!, found.owner)
        : (under(found.owner) as Interface).methods.find((each) => each.name === x.name.name)!.type;
    x.type = this.table.signature([type, ...own.params], own.results, own.isVariadic);
    return undefined;
  }

  /** Somebody takes the address of a variable or of a part of it. */
  protected address(x: Expr): void {
    const at = unparen(x);
    if (at.k === 'name' && at.entity) at.entity.isAddressed = true;
    else if (at.k === 'selector' && !(under(at.x.type ?? INVALID) instanceof Pointer))
      this.address(at.x);
    else if (at.k === 'index' && under(at.x.type ?? INVALID) instanceof ArrayType)
      this.address(at.x);
  }

  protected index(x: Index): void {
    this.expression(x.x);
    const [first] = x.indices;
    if (x.x.mode === 'type' || this.isGeneric(x.x)) return this.typeArguments(x);
    if (!this.isValue(x.x)) {
      this.value(first!);
      return;
    }
    const type = x.x.type!;
    let t = coreType(type);
    if (t instanceof Pointer && coreType(t.of) instanceof ArrayType) {
      t = coreType(t.of);
      x.mode = 'variable';
    }
    if (t instanceof MapType) {
      this.value(first!, t.key);
      this.assign(first!, t.key, 'map index');
      x.type = t.of;
      x.mode = 'mapindex';
      return;
    }
    let length: number | undefined;
    if (isString(t)) {
      x.type = BYTE;
      x.mode = 'value';
      if (typeof x.x.value === 'string') length = x.x.value.length;
    } else if (t instanceof Slice) {
      x.type = t.of;
      x.mode = 'variable';
    } else if (t instanceof ArrayType) {
      x.type = t.of;
      ({ length } = t);
      if (x.x.mode === 'variable') x.mode = 'variable';
    } else {
      this.value(first!);
      return this.fail(x, x.bracket, `cannot index ${this.describe(x.x)}`);
    }
    this.indexValue(first!, length);
  }

  protected isGeneric(x: Expr): boolean {
    const { entity } = x.k === 'selector' ? x.name : x.k === 'name' ? x : { entity: undefined };
    return entity?.kind === 'func' && entity.decl?.k === 'func' && entity.decl.params.length > 0;
  }

  protected typeArguments(x: Index): void {
    if (x.x.mode === 'type') {
      this.typeOf(x);
      return;
    }
    const entity = (x.x.k === 'selector' ? x.x.name : (x.x as Expr & { k: 'name' })).entity!;
    const args = x.indices.map((each) => this.typeOf(each));
    if (args.includes(INVALID)) return;
    const { decl } = entity;
    if (decl?.k === 'func' && args.length > decl.params.length)
      return this.fail(
        x,
        x.indices[decl.params.length]!,
        `got ${args.length} type arguments but want ${decl.params.length}`,
      );
    x.types = args;
    // The others are found out where it is called.
    if (decl?.k === 'func' && args.length < decl.params.length) {
      x.type = entity.type!;
      return;
    }
    x.type = this.instantiate(x, entity, args, x.indices);
  }

  /** An index has to be a whole number, and within what is known of the length. */
  protected indexValue(x: Expr, length: number | undefined, isEnd = false): bigint | undefined {
    const type = this.value(x);
    if (type === INVALID) return undefined;
    if (isUntyped(type)) {
      const how = this.represent(x, INT);
      if (how === 'truncated') return void this.fail(x, x, `${this.describe(x)} truncated to int`);
      if (how !== 'fits')
        return void this.fail(x, x, `cannot convert ${this.describe(x)} to type int`);
      this.become(x, INT);
    } else if (!everyType(type, isInteger))
      return void this.fail(x, x, `invalid argument: index ${this.describe(x)} must be integer`);
    const value = this.wholeConstant(x);
    if (value === undefined) return undefined;
    if (value < 0n)
      return void this.fail(
        x,
        x,
        `invalid argument: index ${this.describe(x)} must not be negative`,
      );
    if (length !== undefined && (isEnd ? value > BigInt(length) : value >= BigInt(length)))
      return void this.fail(
        x,
        x,
        `invalid argument: index ${value} out of bounds [0:${isEnd ? length + 1 : length}]`,
      );
    return value;
  }

  protected sliceOf(x: SliceOf): void {
    const type = this.value(x.x);
    if (type === INVALID) return;
    let t = coreType(type);
    let length: number | undefined;
    if (isString(t)) {
      x.type = isUntyped(type) ? STRING : type;
      if (typeof x.x.value === 'string') {
        ({ length } = x.x.value);
        this.settleType(x.x);
      }
      if (x.max) return this.fail(x, x, 'invalid operation: 3-index slice of string');
    } else if (t instanceof Slice) x.type = type;
    else {
      if (t instanceof Pointer) t = coreType(t.of);
      else if (t instanceof ArrayType) {
        if (x.x.mode !== 'variable')
          return this.fail(
            x,
            x,
            `invalid operation: ${this.describe(x.x)} (slice of unaddressable value)`,
          );
        this.address(x.x);
      }
      if (!(t instanceof ArrayType)) return this.fail(x, x, `cannot slice ${this.describe(x.x)}`);
      ({ length } = t);
      x.type = this.table.slice(t.of);
    }
    const ends: bigint[] = [];
    for (const part of [x.low, x.high, x.max]) {
      const value = part && this.indexValue(part, length, true);
      if (value !== undefined) ends.push(value);
    }
    if (ends.some((end, i) => i > 0 && end < ends[i - 1]!))
      this.wrong(x.high ?? x, `invalid slice indices: ${ends[1]} < ${ends[0]}`);
  }

  protected assertion(x: Expr & { k: 'assertion' }): void {
    const from = this.value(x.x);
    if (!x.to) return this.fail(x, x, `invalid syntax tree: use of .(type) outside type switch`);
    const to = this.typeOf(x.to);
    x.mode = 'commaok';
    if (from === INVALID || to === INVALID) return;
    if (!isInterface(from) || from instanceof Parameter)
      return this.fail(x, x.x, `invalid operation: ${this.describe(x.x)} is not an interface`);
    x.type = to;
    this.possible(x, from, to, `impossible type assertion: ${exprText(x)}\n\t`);
  }

  /** Complains where no value of the interface can be of the type. */
  protected possible(at: Expr, from: Type, to: Type, text: string): void {
    if (isInterface(to)) return;
    const lack = this.lacks(to, from);
    if (lack)
      this.wrong(at, `${text}${this.text(to)} does not implement ${this.text(from)} ${lack}`);
  }
}
