/** Instructions for expressions. Each answers the register that its value lies in. */
import type { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { coreType } from './type-sets.ts';
import {
  unparen,
  type Composite,
  type Expr,
  type FunctionLiteral,
  type Index,
  type Selector,
} from './tree.ts';
import {
  ArrayType,
  isAggregate,
  isString,
  MapType,
  Pointer,
  Slice,
  Struct,
  under,
  UNTYPED_NIL,
  type Type,
} from './type.ts';
import { Closure, NIL_SLICE } from './values.ts';
import { CallWriter } from './generate-calls.ts';

function pointerMethod(method: Entity): boolean {
  const { decl } = method;
  let type = decl?.k === 'func' ? decl.receiver?.type : undefined;
  while (type?.k === 'paren') type = type.x;
  return type?.k === 'star';
}

export abstract class ExpressionWriter extends CallWriter {
  protected abstract functionLiteral(x: FunctionLiteral, into: number): void;

  protected plain(x: Expr, into: number | undefined): number {
    switch (x.k) {
      case 'paren':
        return this.value(x.x, into);
      case 'name':
        return this.named(x.entity!, x.type!, undefined, into);
      case 'function': {
        const target = into ?? this.take();
        this.functionLiteral(x, target);
        return target;
      }
      case 'composite':
        return this.composite(x, into ?? this.take());
      case 'selector':
        return this.selector(x, into);
      case 'index':
        return this.index(x, into);
      case 'slice':
        return this.slice(x, into ?? this.take());
      case 'assertion': {
        const value = this.value(x.x);
        const target = into ?? this.take(x.pair ? 2 : 1);
        this.emit(x.pair ? 'ASSERT2' : 'ASSERT', target, value, this.datum([x.type, x.x.type]));
        return target;
      }
      case 'call':
        return this.move(this.call(x), into);
      case 'star':
        return this.loaded(this.value(x.x), x.type!, into);
      case 'unary':
        return this.unary(x, into);
      case 'binary':
        return this.binary(x, into);
      default:
        throw new Error(`no value: ${x.k}`);
    }
  }

  /** What a pointer leads to. */
  protected loaded(pointer: number, type: Type, into: number | undefined): number {
    if (isAggregate(type)) {
      this.emit('NILCHECK', pointer);
      return this.move(pointer, into);
    }
    const target = into ?? this.take();
    this.emit('LOAD', target, pointer);
    return target;
  }

  protected named(
    entity: Entity,
    type: Type,
    types: readonly Type[] | undefined,
    into?: number,
  ): number {
    if (entity.kind === 'nil' || type === UNTYPED_NIL)
      return this.move(this.constant(under(type) instanceof Slice ? NIL_SLICE : null), into);
    if (entity.kind === 'func')
      return this.move(
        this.constant(Object.freeze(new Closure(this.linker.func(entity, types), []))),
        into,
      );
    if (entity.depth === 0) {
      const target = into ?? this.take();
      this.emit('GLOBAL', target, entity.slot);
      return target;
    }
    const register = this.registers.get(entity)!;
    if (!this.isBoxed(entity)) return this.move(register, into);
    const target = into ?? this.take();
    this.emit('BOXGET', target, register);
    return target;
  }

  protected composite(x: Composite, into: number): number {
    const type = x.type!;
    const t = coreType(type);
    if (t instanceof Pointer) return this.literalOf(x, t.of, into);
    return this.literalOf(x, type, into);
  }

  protected literalOf(x: Composite, type: Type, into: number): number {
    const t = coreType(type);
    if (t instanceof Struct) {
      if (x.items.length < t.fields.length || x.items[0]?.k === 'pair') {
        const mark = this.next;
        const target = this.take();
        this.emit('ZERO', target, this.datum(type));
        for (const [i, item] of x.items.entries()) {
          const place =
            item.k === 'pair' ? t.fields.findIndex(({ name }) => name === exprText(item.key)) : i;
          const inner = item.k === 'pair' ? item.item : item;
          const from = this.next;
          this.emit('SETFIELD', target, place, this.owned(inner, t.fields[place]!.type));
          this.next = from;
        }
        this.move(target, into);
        this.next = Math.max(mark, into + 1);
        return into;
      }
      const { length } = t.fields;
      const mark = this.next;
      const first = this.take(length);
      for (const [i, item] of x.items.entries()) this.owned(item, t.fields[i]!.type, first + i);
      this.emit('STRUCT', into, first, length);
      this.next = Math.max(mark, into + 1);
      return into;
    }
    if (t instanceof MapType) return this.mapLiteral(x, t, into);
    return this.listLiteral(x, t as Slice | ArrayType, into);
  }

  protected mapLiteral(x: Composite, t: MapType, into: number): number {
    const map = this.take();
    this.emit('MAKEMAP', map, this.datum(t));
    for (const item of x.items) {
      if (item.k !== 'pair') continue;
      const mark = this.next;
      const key = this.owned(item.key, t.key);
      this.emit('MAPSET', map, key, this.owned(item.item, t.of));
      this.next = mark;
    }
    return this.move(map, into);
  }

  protected listLiteral(x: Composite, t: Slice | ArrayType, into: number): number {
    const isPlain = x.items.every((item) => item.k !== 'pair');
    const length = t instanceof ArrayType ? t.length : x.items.length;
    const mark = this.next;
    const list = this.take();
    if (isPlain && length === x.items.length && length <= 64) {
      const first = this.take(length);
      for (const [i, item] of x.items.entries()) this.owned(item, t.of, first + i);
      this.emit(t instanceof Slice ? 'LIST' : 'STRUCT', list, first, length);
    } else {
      const places: [number, Expr][] = [];
      let at = 0;
      for (const item of x.items) {
        if (item.k === 'pair') at = Number(item.key.value as bigint);
        places.push([at++, item.k === 'pair' ? item.item : item]);
      }
      const count = Math.max(0, ...places.map(([place]) => place + 1));
      this.emit('ARRAYOF', list, this.datum(t.of), t instanceof ArrayType ? t.length : count);
      for (const [place, item] of places) {
        const inner = this.next;
        this.emit('SETFIELD', list, place, this.owned(item, t.of));
        this.next = inner;
      }
      if (t instanceof Slice) this.emit('SLICEARRAY', list, list, -1, -1);
    }
    this.move(list, into);
    this.next = Math.max(mark, into + 1);
    return into;
  }

  protected selector(x: Selector, into: number | undefined): number {
    const { entity } = x.name;
    if (x.x.k === 'name' && x.x.entity?.kind === 'package')
      return this.named(entity!, x.type!, undefined, into);
    const found = x.found!;
    if (x.x.mode === 'type') return this.methodExpression(x, into ?? this.take());
    const target = into ?? this.take();
    if (found.kind === 'field') {
      const object = this.value(x.x);
      return this.fields(object, found.path, target);
    }
    // A method value holds its receiver.
    const mark = this.next;
    const receiver = this.receiver(x);
    if (found.kind === 'interface') this.emit('BINDI', target, receiver, this.datum(x.name.name));
    else this.emit('BIND', target, receiver, this.datum(this.methodFunc(x)));
    this.next = Math.max(mark, target + 1);
    return target;
  }

  protected fields(object: number, path: readonly number[], target: number): number {
    let at = object;
    for (const i of path) {
      this.emit('FIELD', target, at, i);
      at = target;
    }
    return path.length === 0 ? this.move(object, target) : target;
  }

  protected methodFunc(x: Selector) {
    const found = x.found!;
    const args = (found.owner as { args?: readonly Type[] }).args;
    return this.linker.func(found.method!, args && args.length > 0 ? args : undefined);
  }

  /** The value or pointer that a method is called on. */
  protected receiver(x: Selector, into?: number): number {
    const found = x.found!;
    const type = x.x.type!;
    const isPointerMethod = found.kind === 'method' && pointerMethod(found.method!);
    if (found.path.length > 0) {
      const target = into ?? this.take();
      const object = this.value(x.x);
      const last = this.fieldTypes(type, found.path).at(-1)!;
      if (found.kind === 'interface') return this.fields(object, found.path, target);
      if (isPointerMethod && !(under(last) instanceof Pointer) && !isAggregate(last)) {
        const at = this.fields(object, found.path.slice(0, -1), target);
        this.emit('REF', target, at, found.path.at(-1)!);
        return target;
      }
      const at = this.fields(object, found.path, target);
      return this.passed(at, last, isPointerMethod, target);
    }
    if (isPointerMethod && !(under(type) instanceof Pointer)) return this.addressOf(x.x, into);
    const value = this.value(x.x, into);
    return found.kind === 'interface' ? value : this.passed(value, type, isPointerMethod, into);
  }

  /** A receiver by value is a copy, out of a pointer if need be. */
  protected passed(
    value: number,
    type: Type,
    asPointer: boolean,
    into: number | undefined,
  ): number {
    if (asPointer) return value;
    const t = under(type);
    const inner = t instanceof Pointer ? t.of : type;
    const target = into ?? this.take();
    if (t instanceof Pointer) this.loaded(value, inner, target);
    if (isAggregate(inner))
      this.emit('COPY', target, t instanceof Pointer ? target : value, this.datum(inner));
    else if (!(t instanceof Pointer)) return this.move(value, into);
    return target;
  }

  protected fieldTypes(type: Type, path: readonly number[]): Type[] {
    const found: Type[] = [];
    let at = type;
    for (const i of path) {
      const t = under(at);
      at = (under(t instanceof Pointer ? t.of : at) as Struct).fields[i]!.type;
      found.push(at);
    }
    return found;
  }

  protected methodExpression(x: Selector, into: number): number {
    const found = x.found!;
    if (found.kind === 'interface' || found.path.length > 0)
      this.emit('BINDI', into, this.constant(null), this.datum(x.name.name));
    else this.move(this.constant(Object.freeze(new Closure(this.methodFunc(x), []))), into);
    return into;
  }

  protected index(x: Index, into: number | undefined): number {
    if (x.types) {
      const { entity } = x.x.k === 'selector' ? x.x.name : (x.x as Expr & { k: 'name' });
      return this.named(entity!, x.type!, x.types, into);
    }
    const [first] = x.indices;
    const t = coreType(x.x.type!);
    if (t instanceof MapType) {
      const map = this.value(x.x);
      const key = this.valueAs(first!, t.key);
      const target = into ?? this.take(x.pair ? 2 : 1);
      this.emit(x.pair ? 'MAPGET2' : 'MAPGET', target, map, key, this.datum(t));
      return target;
    }
    const mark = this.next;
    const list = this.value(x.x);
    const at = this.value(first!);
    if (into === undefined) this.next = mark;
    const target = into ?? this.take();
    const op = t instanceof Slice ? 'AT' : isString(t) ? 'ATSTRING' : 'ATARRAY';
    this.emit(op, target, list, at);
    return target;
  }

  protected slice(x: Expr & { k: 'slice' }, into: number): number {
    const mark = this.next;
    const first = this.take(4);
    this.value(x.x, first);
    for (const [i, part] of [x.low, x.high, x.max].entries())
      if (part) this.value(part, first + 1 + i);
      else this.emit('MOVE', first + 1 + i, this.constant(-1));
    const t = coreType(x.x.type!);
    const op = isString(t) ? 'SLICESTRING' : t instanceof Slice ? 'SLICE' : 'SLICEARRAY';
    this.emit(op, into, first, first + 1);
    this.next = Math.max(mark, into + 1);
    return into;
  }

  /** The address of a place. */
  protected addressOf(given: Expr, into?: number): number {
    const x = unparen(given);
    const type = x.type!;
    if (x.k === 'composite' && !isAggregate(type) && !(coreType(type) instanceof Pointer)) {
      const own = this.value(x, into ?? this.take());
      this.emit('BOX', own, own);
      this.emit('REF', own, own, 0);
      return own;
    }
    if (isAggregate(type) || x.k === 'composite') return this.value(x, into);
    if (x.k === 'star') return this.value(x.x, into);
    const target = into ?? this.take();
    if (x.k === 'name') {
      const entity = x.entity!;
      if (entity.depth === 0) this.emit('REF', target, -1, entity.slot);
      else this.emit('REF', target, this.registers.get(entity)!, 0);
    } else if (x.k === 'selector') {
      if (x.x.k === 'name' && x.x.entity?.kind === 'package') {
        this.emit('REF', target, -1, x.name.entity!.slot);
        return target;
      }
      const { path } = x.found!;
      const object = this.fields(this.value(x.x), path.slice(0, -1), this.take());
      this.emit('REF', target, object, path.at(-1)!);
    } else if (x.k === 'index') {
      const list = this.value(x.x);
      const isSlice = coreType(x.x.type!) instanceof Slice;
      this.emit('REFAT', target, list, this.value(x.indices[0]!), isSlice ? 1 : 0);
    } else throw new Error(`no address: ${x.k}`);
    return target;
  }
}
