/** Functions as values, methods, generators, and what can be walked through. */
import { wordTable } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { Classes } from './classes.ts';
import { noClass, noFunction, noMember } from './missing-names.ts';
import type { Arguments, NativeFunction } from './native.ts';
import type { Scope } from './scope.ts';
import type { FunctionDecl, Node, TypeName } from './tree.ts';
import {
  arrayOf,
  Float,
  intOf,
  isInt,
  isNumeric,
  kept,
  leading,
  PhpArray,
  PhpClass,
  PhpObject,
  plainNumber,
  Ref,
  textOf,
  truthOf,
  typeName,
  type Value,
} from './values.ts';

/** What a closure keeps. */
export interface Closure {
  readonly decl: FunctionDecl;
  readonly bound: ReadonlyMap<string, Ref>;
  readonly self: PhpObject | undefined;
  readonly class_: PhpClass | undefined;
}
/** A function by its name, or a method of something. */
export interface Named {
  readonly callable: Value;
}
/** A generator that has begun or not. */
export interface Walk {
  readonly run: Sys<Value>;
  begun: boolean;
  over: boolean;
  key: Value;
  value: Value;
  result: Value;
  sent: Value;
  count: number;
}

export const ANY_ARGUMENTS = (values: Value[]): Arguments => ({
  values,
  refs: [],
  named: new Map(),
});

export abstract class Callables extends Classes {
  // --- calls

  *callMethod(of: PhpObject, name: string, given: Value[] | Arguments, scope?: Scope): Sys<Value> {
    const args = Array.isArray(given) ? ANY_ARGUMENTS(given) : given;
    const method = this.methodOf(of.class_, name.toLowerCase());
    if (method) {
      const { visibility } = method.decl;
      const from = scope?.class_;
      const isSeen =
        visibility === 'public' ||
        !scope ||
        from === method.of ||
        (visibility === 'protected' &&
          from !== undefined &&
          (from.kinds.has(method.of.name.toLowerCase()) ||
            method.of.kinds.has(from.name.toLowerCase())));
      // A private method of the class that calls, under the same name.
      const own =
        from && from !== method.of && of.class_.kinds.has(from.name.toLowerCase())
          ? from.methods.get(name.toLowerCase())
          : undefined;
      if (own?.decl.visibility === 'private' && own.of === from)
        return yield* this.run(own.decl, args, of, own.of, of.class_);
      if (isSeen)
        return yield* this.run(
          method.decl,
          args,
          method.decl.isStatic ? undefined : of,
          method.of,
          of.class_,
        );
      if (!this.methodOf(of.class_, '__call'))
        return this.fail(
          'Error',
          `Call to ${visibility} method ${of.class_.name}::${name}() from ${from ? `scope ${from.name}` : 'global scope'}`,
        );
    }
    if (
      of.held !== undefined &&
      /^(?:__invoke|call|bindto|getreturn|current|key|next|valid|rewind|send|throw)$/i.test(name)
    )
      return yield* this.native(of, name.toLowerCase(), args);
    if (this.methodOf(of.class_, '__call'))
      return yield* this.callMethod(of, '__call', [name, arrayOf(args.values)]);
    return yield* noMember(this, of.class_, `${name}()`);
  }
  *callStatic(
    class_: PhpClass,
    name: string,
    args: Arguments,
    scope: Scope | undefined,
    isInner = false,
  ): Sys<Value> {
    const method = this.methodOf(class_, name.toLowerCase());
    if (method) {
      const self =
        !method.decl.isStatic &&
        scope?.self?.class_.kinds.has(method.of.name.toLowerCase()) === true
          ? scope.self
          : undefined;
      if (!method.decl.isStatic && !self)
        return this.fail(
          'Error',
          `Non-static method ${class_.name}::${method.decl.name}() cannot be called statically`,
        );
      return yield* this.run(
        method.decl,
        args,
        self,
        method.of,
        self ? self.class_ : isInner ? (scope?.called ?? class_) : class_,
      );
    }
    if (class_.decl.kind === 'enum')
      return yield* this.enumMethod(class_, name.toLowerCase(), args.values);
    if (class_.name === 'Closure' && name.toLowerCase() === 'fromcallable')
      return this.closureOf(args.values[0]!);
    if (this.methodOf(class_, '__callstatic'))
      return yield* this.callStatic(
        class_,
        '__callStatic',
        ANY_ARGUMENTS([name, arrayOf(args.values)]),
        scope,
      );
    return yield* noMember(this, class_, `${name}()`);
  }
  protected *enumMethod(class_: PhpClass, name: string, [value]: readonly Value[]): Sys<Value> {
    const cases = class_.decl.cases.map((each) => class_.constants.get(each.name) as PhpObject);
    if (name === 'cases') return arrayOf(cases);
    const found = cases.find((each) => each.get('value') === value);
    if (found || name === 'tryfrom') return found ?? null;
    const shown = typeof value === 'string' ? `"${value}"` : textOf(value ?? null);
    return this.fail('ValueError', `${shown} is not a valid backing value for enum ${class_.name}`);
  }

  declOf(value: Value): FunctionDecl | undefined {
    if (value instanceof PhpObject)
      return (
        (value.held as Closure | undefined)?.decl ?? this.methodOf(value.class_, '__invoke')?.decl
      );
    if (typeof value === 'string')
      return this.functions.get(value.replace(/^\\/, '').toLowerCase());
    if (value instanceof PhpArray && value.size === 2) {
      const of = value.get(0);
      return of instanceof PhpObject
        ? this.methodOf(of.class_, textOf(value.get(1) ?? null).toLowerCase())?.decl
        : undefined;
    }
    return undefined;
  }
  /** `$f(...)`, and what functions are given to call. */
  *callValue(value: Value, args: Arguments): Sys<Value> {
    if (value instanceof PhpObject) {
      const held = value.held as Closure | Named | undefined;
      if (held && 'decl' in held)
        return yield* this.run(
          held.decl,
          args,
          held.self,
          held.class_,
          held.self?.class_ ?? held.class_,
          held.bound,
        );
      if (held && 'callable' in held) return yield* this.callValue(held.callable, args);
      if (this.methodOf(value.class_, '__invoke'))
        return yield* this.callMethod(value, '__invoke', args);
      return this.fail('Error', 'Object of type ' + value.class_.name + ' is not callable');
    }
    if (typeof value === 'string') {
      if (value.includes('::')) {
        const [of = '', name = ''] = value.split('::');
        const class_ = (yield* this.classNamed(of)) ?? (yield* noClass(this, of));
        return yield* this.callStatic(class_, name, args, undefined);
      }
      const name = value.replace(/^\\/, '').toLowerCase();
      const decl = this.functions.get(name);
      if (decl) return yield* this.run(decl, args, undefined, undefined, undefined);
      const native = this.nativeNamed(name);
      if (native) return yield* this.callNative(name, native, args.values, args.refs);
      return yield* noFunction(this, value);
    }
    if (value instanceof PhpArray && value.size === 2) {
      const of = value.get(0) ?? null;
      const name = textOf(value.get(1) ?? null);
      if (of instanceof PhpObject)
        return yield* this.callMethod(of, name.replace(/^parent::/, ''), args);
      const class_ = (yield* this.classNamed(textOf(of))) ?? (yield* noClass(this, textOf(of)));
      return yield* this.callStatic(class_, name, args, undefined);
    }
    return this.fail('Error', 'Value not callable');
  }
  nativeNamed(name: string): NativeFunction | undefined {
    // Drydock's own classes may call any function.
    const isHidden = this.newerFunctions.has(name) && !this.file.startsWith('library/');
    return isHidden ? undefined : this.natives.get(name);
  }
  isCallable(value: Value): boolean {
    if (value instanceof PhpObject)
      return value.held !== undefined || value.class_.methods.has('__invoke');
    if (typeof value === 'string')
      return (
        this.functions.has(value.toLowerCase()) ||
        this.nativeNamed(value.toLowerCase()) !== undefined ||
        /^\w+::\w+$/.test(value)
      );
    if (!(value instanceof PhpArray) || value.size !== 2) return false;
    const of = value.get(0);
    const class_ =
      of instanceof PhpObject ? of.class_ : this.classes.get(textOf(of ?? null).toLowerCase());
    return class_?.methods.has(textOf(value.get(1) ?? null).toLowerCase()) === true;
  }

  makeClosure(node: Node & { k: 'closure' }, scope: Scope): PhpObject {
    const bound = new Map<string, Ref>();
    if (node.isArrow) for (const [name, ref] of scope.vars) bound.set(name, new Ref(kept(ref.v)));
    for (const { name, isRef } of node.uses) {
      const ref = scope.vars.get(name);
      if (isRef) {
        const own = ref ?? new Ref(null);
        scope.vars.set(name, own);
        bound.set(name, own);
      } else {
        if (!ref) this.complain('Warning', `Undefined variable $${name}`);
        bound.set(name, new Ref(kept(ref?.v ?? null)));
      }
    }
    const object = this.bare(this.classes.get('closure')!);
    const held: Closure = {
      decl: node.fn,
      bound,
      self: node.isStatic ? undefined : scope.self,
      class_: scope.class_,
    };
    object.held = held;
    return object;
  }
  closureOf(callable: Value): PhpObject {
    const object = this.bare(this.classes.get('closure')!);
    const held: Named = { callable };
    object.held = held;
    return object;
  }

  /** Methods of closures and generators. */
  protected *native(of: PhpObject, name: string, args: Arguments): Sys<Value> {
    const held = of.held as Closure | Named | Walk;
    if (!('run' in held)) {
      if (name === '__invoke') return yield* this.callValue(of, args);
      const [self = null, ...rest] = args.values;
      if (!('decl' in held))
        return this.fail('Error', 'Cannot rebind scope of closure created from function');
      const object = self instanceof PhpObject ? self : undefined;
      const given =
        rest[0] instanceof PhpObject
          ? rest[0].class_
          : typeof rest[0] === 'string'
            ? yield* this.classNamed(rest[0])
            : undefined;
      const next: Closure = {
        ...held,
        self: object,
        class_: given ?? (name === 'call' ? object?.class_ : held.class_),
      };
      if (name === 'call')
        return yield* this.run(
          next.decl,
          ANY_ARGUMENTS(rest),
          next.self,
          next.class_,
          next.class_,
          next.bound,
        );
      const made = this.bare(of.class_);
      made.held = next;
      return made;
    }
    if (!held.begun) yield* this.advance(held);
    switch (name) {
      case 'current':
        return held.over ? null : held.value;
      case 'key':
        return held.over ? null : held.key;
      case 'valid':
        return !held.over;
      case 'getreturn':
        return held.result;
      case 'next':
        yield* this.advance(held);
        return null;
      case 'send':
        held.sent = args.values[0] ?? null;
        yield* this.advance(held);
        return held.over ? null : held.value;
      default:
        return null;
    }
  }

  // --- generators

  private *result(decl: FunctionDecl, scope: Scope): Sys<Value> {
    const jump = (yield* this.body(decl.body ?? [], scope)) as
      | { readonly k: string; readonly value?: Value }
      | undefined;
    return jump?.k === 'return' ? jump.value! : null;
  }
  makeGenerator(decl: FunctionDecl, scope: Scope): PhpObject {
    const run = this.result(decl, scope);
    const object = this.bare(this.classes.get('generator')!);
    const held: Walk = {
      run,
      begun: false,
      over: false,
      key: null,
      value: null,
      result: null,
      sent: null,
      count: 0,
    };
    object.held = held;
    return object;
  }
  /** To its next value; what else it yields is for the machine. */
  protected *advance(walk: Walk): Sys<void> {
    walk.begun = true;
    if (walk.over) return;
    let given: unknown = walk.sent;
    walk.sent = null;
    for (;;) {
      const step = (walk.run as Generator<unknown, Value, unknown>).next(given);
      if (step.done === true) {
        walk.over = true;
        walk.result = step.value;
        return;
      }
      const out = step.value as { readonly handed?: readonly [Value | undefined, Value] } | null;
      if (typeof out === 'object' && out !== null && out.handed) {
        const [key, value] = out.handed;
        walk.key = key ?? walk.count++;
        walk.value = value;
        return;
      }
      given = yield step.value as never;
    }
  }
  *hand(node: Node & { k: 'yield' }, scope: Scope): Sys<Value> {
    const out = function* (key: Value | undefined, value: Value): Sys<Value> {
      return (yield { handed: [key, value] } as never) as unknown as Value;
    };
    if (node.isFrom) {
      const x = yield* this.eval(node.x!, scope);
      yield* this.each(x, function* (key, value) {
        yield* out(key, value);
        return true;
      });
      return x instanceof PhpObject && x.held ? (x.held as Walk).result : null;
    }
    const key = node.key ? yield* this.eval(node.key, scope) : undefined;
    return yield* out(key, node.x ? kept(yield* this.eval(node.x, scope)) : null);
  }

  /** Walks through whatever `foreach` can; `visit` says whether to go on. */
  *each(x: Value, visit: (key: Value, value: Value) => Sys<boolean>): Sys<void> {
    if (x instanceof PhpArray) {
      const wasShared = x.isShared;
      x.isShared = true;
      for (const [key, value] of x.entries)
        if (!(yield* visit(key, value instanceof Ref ? value.v : value))) break;
      x.isShared = wasShared;
      return;
    }
    if (!(x instanceof PhpObject)) {
      this.complain(
        'Warning',
        `foreach() argument must be of type array|object, ${typeName(x)} given`,
      );
      return;
    }
    if (x.class_.kinds.has('iteratoraggregate')) {
      yield* this.each(yield* this.callMethod(x, 'getIterator', []), visit);
      return;
    }
    if (x.class_.kinds.has('iterator')) {
      yield* this.callMethod(x, 'rewind', []);
      while (truthOf(yield* this.callMethod(x, 'valid', []))) {
        const value = yield* this.callMethod(x, 'current', []);
        if (!(yield* visit(yield* this.callMethod(x, 'key', []), value))) return;
        yield* this.callMethod(x, 'next', []);
      }
      return;
    }
    yield* this.each(this.visible(x, undefined), visit);
  }

  // --- types

  *cast(to: string, x: Value): Sys<Value> {
    switch (to) {
      case 'int':
      case 'integer':
        return intOf(x);
      case 'float':
      case 'double':
        return new Float(plainNumber(x));
      case 'string':
      case 'binary':
        return yield* this.text(x);
      case 'bool':
      case 'boolean':
        return truthOf(x);
      case 'array':
        if (x instanceof PhpArray) return x;
        if (x === null) return new PhpArray();
        if (!(x instanceof PhpObject) || x.held) return arrayOf([x]);
        return this.visible(x, this.scopeOf(x.class_));
      default: {
        if (x instanceof PhpObject) return x;
        const object = this.bare(this.classes.get('stdclass')!);
        if (x instanceof PhpArray)
          for (const key of x.entries.keys()) object.set(String(key), kept(x.get(key)!));
        else if (x !== null) object.set('scalar', x);
        return object;
      }
    }
  }
  /** The value as a declared type wants it; numbers and texts become each other where they can. */
  *coerced(type: TypeName, value: Value, place: () => string): Sys<Value> {
    if (value === null && type.isNullable) return value;
    const own = typeName(value);
    for (const name of type.names) {
      if (name === 'mixed' || name === own || (name === 'iterable' && value instanceof PhpArray))
        return value;
      if (
        value instanceof PhpObject &&
        (name === 'object' ||
          name === 'self' ||
          name === 'static' ||
          value.class_.kinds.has(name.toLowerCase()) ||
          (name === 'iterable' && value.class_.kinds.has('traversable')))
      )
        return value;
      if (name === 'callable' && this.isCallable(value)) return value;
      if ((name === 'true' || name === 'false') && value === (name === 'true')) return value;
    }
    const isPlain = !(value instanceof PhpArray) && !(value instanceof PhpObject) && value !== null;
    for (const name of isPlain ? type.names : []) {
      if (name === 'float' && isInt(value)) return new Float(Number(value));
      if (name === 'int' && value instanceof Float && Number(intOf(value)) === value.n)
        return intOf(value);
      if ((name === 'int' || name === 'float') && typeof value === 'string' && isNumeric(value)) {
        const n = leading(value)!;
        if (name === 'float') return new Float(plainNumber(n));
        if (isInt(n)) return n;
      }
      if (name === 'int' && typeof value === 'boolean') return Number(value);
      if (name === 'string') return yield* this.text(value);
      if (name === 'bool') return truthOf(value);
    }
    if (
      value instanceof PhpObject &&
      type.names.includes('string') &&
      value.class_.methods.has('__tostring')
    )
      return yield* this.text(value);
    const where = place();
    if (where.startsWith('Cannot assign')) return this.fail('TypeError', where);
    const caller = this.calls.at(-1);
    const called =
      where.includes('Argument') && caller
        ? `, called in ${caller.file} on line ${caller.line}`
        : '';
    return this.fail(
      'TypeError',
      `${where} must be of type ${type.text}, ${value === null && where.includes('Return') ? 'none' : own} ${where.includes('Return') ? 'returned' : 'given'}${called}`,
    );
  }

  /** Named arguments of our own functions, whose parameters have no names here. */
  placeNamed(name: string, values: Value[], named: ReadonlyMap<string, Value>): void {
    const order = NAMED[name];
    for (const [key, value] of named) {
      const at = order?.indexOf(key) ?? -1;
      if (at < 0) this.fail('Error', `Unknown named parameter $${key}`);
      while (values.length < at) values.push(null);
      values[at] = value;
    }
  }
}
const NAMED: Readonly<Record<string, readonly string[]>> = wordTable({
  json_encode: ['value', 'flags', 'depth'],
  json_decode: ['json', 'associative', 'depth', 'flags'],
  htmlspecialchars: ['string', 'flags', 'encoding', 'double_encode'],
  number_format: ['num', 'decimals', 'decimal_separator', 'thousands_separator'],
  array_slice: ['array', 'offset', 'length', 'preserve_keys'],
  implode: ['separator', 'array'],
  explode: ['separator', 'string', 'limit'],
  in_array: ['needle', 'haystack', 'strict'],
});
