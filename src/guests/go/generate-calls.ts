/** Instructions for calls, conversions and functions of the language itself. */
import type { Func } from './code.ts';
import type { Linker } from './generate-base.ts';
import type { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { coreType } from './type-sets.ts';
import { unparen, type Call, type Expr, type Selector } from './tree.ts';
import {
  ArrayType,
  Basic,
  Chan,
  Interface,
  INVALID,
  isAggregate,
  isInterface,
  MapType,
  Signature,
  Slice,
  Tuple,
  UNTYPED_NIL,
  type Type,
} from './type.ts';
import { NIL_SLICE } from './values.ts';
import { OperatorWriter } from './generate-operators.ts';

const EMPTY_FACE: Type = new Interface([], [], false);

export abstract class CallWriter extends OperatorWriter {
  protected abstract receiver(x: Selector, into?: number): number;
  protected abstract methodFunc(x: Selector): Func;

  /** Calls; the results lie one behind the other from the register that it answers. */
  protected call(x: Call): number {
    if (x.role === 'conversion') return this.conversion(x);
    if (x.role === 'builtin') return this.builtin(x, exprText(unparen(x.fn)));
    const t = coreType(x.fn.type!) as Signature;
    const fn = unparen(x.fn);
    const signature = (x.types && this.typeOfCall(x)) || t;
    const count = t.params.length;
    const results = t.results.length;
    if (fn.k === 'selector' && fn.found && fn.found.kind !== 'field' && fn.x.mode !== 'type') {
      const base = this.take(Math.max(count + 1, results, 1));
      this.receiver(fn, base);
      this.arguments(x, signature, base + 1);
      if (fn.found.kind === 'interface')
        this.emit('CALLI', base, count + 1, this.datum(fn.name.name));
      else this.callFunc(base, this.methodFunc(fn));
      return base;
    }
    const entity = this.functionOf(fn);
    const base = this.take(Math.max(count, results, 1));
    if (entity) {
      this.arguments(x, signature, base);
      this.callFunc(
        base,
        this.linker.func(entity, x.types ?? (fn.k === 'index' ? fn.types : undefined)),
      );
      return base;
    }
    const closure = this.value(x.fn, this.take());
    this.arguments(x, signature, base);
    this.emit('CALLC', closure, base, count);
    return base;
  }

  /** What a generic function is for the types that it is called with. */
  protected typeOfCall(x: Call): Signature | undefined {
    const entity = this.functionOf(unparen(x.fn));
    const key = x.types!.map(({ id }) => id).join(',');
    return entity?.instances.get(`type ${key}`) as Signature | undefined;
  }

  protected functionOf(fn: Expr): Entity | undefined {
    const x = fn.k === 'index' ? fn.x : fn;
    const entity =
      x.k === 'name'
        ? x.entity
        : x.k === 'selector' && x.x.k === 'name' && x.x.entity?.kind === 'package'
          ? x.name.entity
          : undefined;
    return entity?.kind === 'func' ? entity : undefined;
  }

  protected callFunc(base: number, fn: ReturnType<Linker['func']>): void {
    const { native } = fn;
    const op = !native ? 'CALL' : native.plain ? 'NATIVE' : 'WAITS';
    this.emit(op, base, fn.params, this.datum(fn));
  }

  protected arguments(x: Call, t: Signature, base: number): void {
    const { params, isVariadic } = t;
    const [first] = x.args;
    const fixed = isVariadic ? params.length - 1 : params.length;
    if (x.args.length === 1 && first!.type instanceof Tuple) {
      const from = this.value(first!);
      const types = first!.type.items;
      for (let i = 0; i < fixed; i++) this.converted(from + i, types[i]!, params[i]!, base + i);
      if (isVariadic) {
        const rest = (params.at(-1) as Slice).of;
        const list = this.take(types.length - fixed);
        for (let i = fixed; i < types.length; i++)
          this.converted(from + i, types[i]!, rest, list + i - fixed);
        this.emit('LIST', base + fixed, list, types.length - fixed);
      }
      return;
    }
    for (let i = 0; i < fixed; i++) {
      const mark = this.next;
      this.owned(x.args[i]!, params[i]!, base + i);
      this.next = mark;
    }
    if (!isVariadic) return;
    if (x.spread) {
      this.valueAs(x.args[fixed]!, params[fixed]!, base + fixed);
      return;
    }
    const count = x.args.length - fixed;
    if (count === 0) {
      this.emit('MOVE', base + fixed, this.constant(NIL_SLICE));
      return;
    }
    const mark = this.next;
    const list = this.take(count);
    for (let i = 0; i < count; i++) {
      const inner = this.next;
      this.owned(x.args[fixed + i]!, (params[fixed] as Slice).of, list + i);
      this.next = inner;
    }
    this.emit('LIST', base + fixed, list, count);
    this.next = mark;
  }

  /** A value that lies in a register already. */
  protected converted(from: number, type: Type, to: Type, into: number): void {
    if (isInterface(to) && !isInterface(type) && type !== INVALID && type !== UNTYPED_NIL)
      this.wrapped(from, type, into);
    else this.move(from, into);
  }

  protected conversion(x: Call): number {
    const [arg] = x.args;
    const from = arg!.type!;
    const to = x.type!;
    if (isInterface(to)) return this.valueAs(arg!, to, this.take());
    const a = coreType(from);
    const b = coreType(to);
    const value = this.value(arg!);
    if (
      a === b ||
      (!(a instanceof Basic) &&
        !(b instanceof Basic) &&
        !(b instanceof ArrayType && a instanceof Slice))
    )
      return value;
    if (a instanceof Basic && b instanceof Basic && a.kind === b.kind) return value;
    const target = this.take();
    this.emit('CONVERT', target, value, this.datum([a, b]));
    return target;
  }

  protected builtin(x: Call, name: string): number {
    const [first, second] = x.args;
    const target = this.take();
    const t = first && first.mode !== 'type' ? coreType(first.type!) : undefined;
    switch (name) {
      case 'len':
      case 'cap': {
        const of = this.value(first!);
        if (t instanceof Slice) this.emit(name === 'len' ? 'LEN' : 'CAP', target, of);
        else this.emit('SIZE', target, of, name === 'cap' ? 1 : 0);
        return target;
      }
      case 'append':
        return this.append(x, target);
      case 'copy':
        this.emit(
          'COPYALL',
          target,
          this.value(first!),
          this.value(second!),
          this.datum((t as Slice).of),
        );
        return target;
      case 'delete':
        this.emit('DELETE', this.value(first!), this.valueAs(second!, (t as MapType).key));
        return target;
      case 'clear':
        this.emit('CLEAR', this.value(first!), this.datum(t));
        return target;
      case 'close':
        this.emit('CLOSE', this.value(first!));
        return target;
      case 'panic':
        this.emit('PANIC', this.valueAs(first!, EMPTY_FACE));
        return target;
      case 'recover':
        this.emit('RECOVER', target);
        return target;
      case 'new':
        if (first!.mode !== 'type') {
          this.owned(first!, first!.type!, target);
          if (isAggregate(first!.type!)) return target;
          this.emit('BOX', target, target);
          this.emit('REF', target, target, 0);
          return target;
        }
        if (isAggregate(first!.type!)) this.emit('ZERO', target, this.datum(first!.type));
        else this.emit('ZERO', target, this.datum(first!.type), 1);
        return target;
      case 'make':
        return this.making(x, target);
      case 'min':
      case 'max':
        return this.extreme(x, name, target);
      default: {
        const list = this.take(x.args.length);
        for (const [i, each] of x.args.entries()) this.valueAs(each, EMPTY_FACE, list + i);
        this.emit('PRINT', list, x.args.length, name === 'println' ? 1 : 0);
        return target;
      }
    }
  }

  protected making({ args }: Call, target: number): number {
    const [first, second, third] = args;
    const type = coreType(first!.type!);
    const length = second ? this.value(second) : this.constant(0);
    if (type instanceof MapType) this.emit('MAKEMAP', target, this.datum(type));
    else if (type instanceof Chan) this.emit('MAKECHAN', target, length, this.datum(type.of));
    else {
      const room = third ? this.value(third) : length;
      this.emit('MAKESLICE', target, length, room, this.datum((type as Slice).of));
    }
    return target;
  }

  protected extreme({ args }: Call, name: string, target: number): number {
    this.value(args[0]!, target);
    for (const each of args.slice(1)) {
      const other = this.value(each);
      const [a, b] = name === 'min' ? [other, target] : [target, other];
      const test = this.emit('JNLT', a, b);
      this.emit('MOVE', target, other);
      this.patch(test, 3);
    }
    return target;
  }

  protected append(x: Call, target: number): number {
    const [first, ...rest] = x.args;
    const { of } = coreType(x.type!) as Slice;
    const slice = this.value(first!);
    if (x.spread) {
      this.emit('APPENDALL', target, slice, this.value(rest[0]!), this.datum(of));
      return target;
    }
    if (rest.length === 0) return this.move(slice, target);
    const list = this.take(rest.length);
    for (const [i, each] of rest.entries()) this.owned(each, of, list + i);
    this.emit('APPEND', target, slice, list, this.datum([of, rest.length]));
    return target;
  }
}
