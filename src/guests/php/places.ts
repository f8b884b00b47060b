/** Variables, items and properties as places that are written to; and what the script says of its mistakes. */
import { exhausted, memoryLimit, ownBytes } from './memory.ts';
import { Pace } from '../interpreter/pace.ts';
import { measureHeap } from '../interpreter/heap.ts';
import { checkText } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { Callables } from './calls.ts';
import { PhpError, Thrown } from './errors.ts';
import type { Call, Scope } from './scope.ts';
import type { FunctionDecl, Node } from './tree.ts';
import {
  Element,
  kept,
  keyOf,
  PhpArray,
  PhpObject,
  Place,
  Ref,
  textOf,
  typeName,
  wholeOf,
  type Key,
  type Value,
} from './values.ts';

const SLICE = 3000;
const STEP_US = 0.08;
const EFFORT = 3;
const MEMORY = 16 << 20;
const OUTPUT_MAX = 8192;
const SUPERGLOBALS = new Set([
  '_GET',
  '_POST',
  '_SERVER',
  '_ENV',
  '_COOKIE',
  '_FILES',
  '_REQUEST',
  '_SESSION',
]);

export abstract class Places extends Callables {
  /** For `isset` and `??`: what is not there is no mistake. */
  protected abstract quiet(node: Node, scope: Scope): Sys<Value | undefined>;
  abstract item(of: Value, at: Value, isQuiet: boolean): Sys<Value | undefined>;
  abstract operate(op: string, x: Value, y: Value): Sys<Value>;

  readonly constants = new Map<string, Value>();
  readonly functions = new Map<string, FunctionDecl>();
  readonly included = new Set<string>();
  readonly globals = new Map<string, Ref>();
  readonly calls: Call[] = [];
  /** Buffers of `ob_start`; the first is what goes out. */
  readonly output: string[] = [''];
  readonly atEnd: { readonly fn: Value; readonly args: Value[] }[] = [];
  line = 0;
  file = '';
  readonly pace = new Pace(MEMORY, SLICE * STEP_US, SLICE, EFFORT);
  protected silent = 0;

  // --- output and messages

  echo(text: string): void {
    const last = this.output.length - 1;
    checkText(this.output[last]!.length + text.length);
    this.output[last] += text;
    this.pace.allocate(text.length);
  }
  /** Takes what goes out. */
  flush: (text: string) => Sys<void> = function* () {};

  *drain(): Sys<void> {
    const text = this.output[0]!;
    this.output[0] = '';
    if (text !== '') yield* this.flush(text);
  }

  get memoryLimit(): number {
    return memoryLimit(this.settings.get('memory_limit'));
  }

  /** `result` is a new value that no variable holds yet. */
  *pay(result: Value = null): Sys<void> {
    const { pace } = this;
    if (--pace.left > 0) return;
    if (this.output[0]!.length > OUTPUT_MAX) yield* this.drain();
    yield* pace.pay(() => {
      const roots = [result, this.globals, this.calls, this.classes, this.constants, this.output];
      const heap = measureHeap(roots, (key) => key === 'decl');
      // PHP checks its own limit before it takes memory from the kernel.
      if (heap.bytes <= this.memoryLimit) return heap;
      const message = exhausted(this.memoryLimit, Math.max(4096, ownBytes(result)));
      throw new PhpError('Fatal error', message, this.line, this.file);
    });
    this.nowUs = (yield* sys.clock()).unixUs;
  }

  /** A message where the program goes on. */
  complain(kind: 'Warning' | 'Notice' | 'Deprecated', text: string): void {
    const level = { Warning: 2, Notice: 8, Deprecated: 8192 }[kind];
    if (this.silent > 0 || (this.level & level) === 0) return;
    if (this.onError === null) this.tell(kind, text, this.file, this.line);
    else this.troubles.push([level, text, this.file, this.line]);
  }
  /** For the program's own handler, which is called behind the statement. */
  protected readonly troubles: [number, string, string, number][] = [];
  protected *handle(): Sys<void> {
    for (let next = this.troubles.shift(); next; next = this.troubles.shift()) {
      const [level, text, file, line] = next;
      const fn = this.onError;
      this.onError = null;
      try {
        const result = yield* this.callValue(fn, { values: next, refs: [], named: new Map() });
        if (result === false)
          this.tell(
            level === 2 ? 'Warning' : level === 8 ? 'Notice' : 'Deprecated',
            text,
            file,
            line,
          );
      } finally {
        this.onError = fn;
      }
    }
  }
  tell: (kind: string, text: string, file: string, line: number) => void = () => undefined;

  fail(name: string, text: string): never {
    throw new Thrown(this.newError(name, text));
  }

  // --- names

  lookup(scope: Scope, name: string): Ref | undefined {
    return (
      scope.vars.get(name) ??
      (name === 'GLOBALS'
        ? new Ref(this.globalArray())
        : SUPERGLOBALS.has(name)
          ? this.globals.get(name)
          : undefined)
    );
  }
  protected globalArray(): PhpArray {
    const found = new PhpArray();
    for (const [name, ref] of this.globals) found.entries.set(name, ref);
    return found;
  }
  place(scope: Scope, name: string): Ref {
    const known = this.lookup(scope, name);
    if (known) return known;
    const ref = new Ref(null);
    scope.vars.set(name, ref);
    return ref;
  }

  *text(value: Value): Sys<string> {
    if (value instanceof PhpObject) {
      const method = this.methodOf(value.class_, '__tostring');
      if (!method)
        this.fail('Error', `Object of class ${value.class_.name} could not be converted to string`);
      return textOf(yield* this.callMethod(value, '__tostring', []));
    }
    if (value instanceof PhpArray) this.complain('Warning', 'Array to string conversion');
    return textOf(value);
  }
  // --- places

  protected *assignment(node: Node & { k: 'assign' }, scope: Scope): Sys<Value> {
    if (node.op === '??') {
      const before = yield* this.quiet(node.to, scope);
      if (before !== null && before !== undefined) return before;
    }
    let value: Value;
    if (node.op === '' || node.op === '??') value = kept(yield* this.eval(node.x, scope));
    else {
      const before = yield* this.eval(node.to, scope);
      const x = yield* this.eval(node.x, scope);
      this.line = node.line;
      value = yield* this.operate(node.op, before, x);
    }
    this.line = node.line;
    yield* this.assign(node.to, value, scope);
    return value;
  }

  *assign(to: Node, value: Value, scope: Scope): Sys<void> {
    if (to.k === 'var' && typeof to.name === 'string') {
      if (to.name === 'this') this.fail('Error', 'Cannot re-assign $this');
      const ref = scope.vars.get(to.name) ?? this.place(scope, to.name);
      ref.v = value;
      return;
    }
    if (to.k === 'array') {
      if (!(value instanceof PhpArray)) return;
      let i = 0;
      for (const item of to.items) {
        const at = item.key ? yield* this.eval(item.key, scope) : i++;
        if (item.value.k === 'value') continue;
        yield* this.assign(item.value, kept((yield* this.item(value, at, false)) ?? null), scope);
      }
      return;
    }
    if (to.k === 'prop') {
      let of = yield* this.objectAt(to.of, scope);
      if (of === null)
        of = this.fail(
          'Error',
          `Attempt to assign property "${textOf(typeof to.name === 'string' ? to.name : '')}" on null`,
        );
      const name = typeof to.name === 'string' ? to.name : textOf(yield* this.eval(to.name, scope));
      yield* this.writeProp(of, name, value, scope);
      return;
    }
    if (to.k === 'index') {
      const holder = yield* this.quietObject(to.of, scope);
      if (holder) {
        yield* this.callMethod(holder, 'offsetSet', [
          to.at ? yield* this.eval(to.at, scope) : null,
          value,
        ]);
        return;
      }
      const ref = yield* this.refTo(to.of, scope);
      const key = to.at ? yield* this.eval(to.at, scope) : undefined;
      if (typeof ref.v === 'string' && ref.v !== '' && key !== undefined) {
        const i = wholeOf(key);
        const at = i < 0 ? ref.v.length + i : i;
        this.pace.allocate(checkText(at));
        ref.v = ref.v.padEnd(at, ' ').slice(0, at) + textOf(value)[0]! + ref.v.slice(at + 1);
        return;
      }
      const array = this.arrayIn(ref);
      if (key === undefined) array.push(value);
      else array.set(this.checkedKey(key), value);
      return;
    }
    (yield* this.refTo(to, scope)).v = value;
  }
  protected checkedKey(key: Value): Key {
    if (key instanceof PhpArray || key instanceof PhpObject)
      this.fail('TypeError', `Cannot access offset of type ${typeName(key)} on array`);
    return keyOf(key);
  }
  /** The array in a place, of its own. */
  arrayIn(ref: Ref): PhpArray {
    if (ref.v instanceof PhpArray) {
      if (ref.v.isShared) {
        this.pace.allocate(ownBytes(ref.v));
        ref.v = ref.v.copy();
      }
      return ref.v;
    }
    if (ref.v === null || ref.v === '' || ref.v === false) {
      const made = new PhpArray();
      ref.v = made;
      return made;
    }
    return this.fail('Error', 'Cannot use a scalar value as an array');
  }
  /** An object that stands for an array. */
  protected *quietObject(node: Node, scope: Scope): Sys<PhpObject | undefined> {
    if (node.k === 'array' || node.k === 'value') return undefined;
    const found = yield* this.quiet(node, scope);
    return found instanceof PhpObject ? found : undefined;
  }
  protected *objectAt(node: Node, scope: Scope): Sys<Value> {
    if (node.k === 'index') return (yield* this.refTo(node, scope)).v;
    return yield* this.eval(node, scope);
  }

  /** The place itself, made where there is none. */
  *refTo(node: Node, scope: Scope): Sys<Ref> {
    switch (node.k) {
      case 'var': {
        if (node.name === 'this') return new Ref(scope.self ?? null);
        return this.place(
          scope,
          typeof node.name === 'string' ? node.name : textOf(yield* this.eval(node.name, scope)),
        );
      }
      case 'index': {
        const holder = yield* this.quietObject(node.of, scope);
        if (holder)
          return new Ref(
            yield* this.callMethod(holder, 'offsetGet', [
              node.at ? yield* this.eval(node.at, scope) : null,
            ]),
          );
        const outer = yield* this.refTo(node.of, scope);
        const key = node.at ? this.checkedKey(yield* this.eval(node.at, scope)) : undefined;
        const array = this.arrayIn(outer);
        const at = key ?? array.next;
        const found = array.entries.get(at);
        if (found instanceof Ref) return found;
        return new Element(array, at, found ?? null);
      }
      case 'prop': {
        const of = yield* this.objectAt(node.of, scope);
        const name =
          typeof node.name === 'string' ? node.name : textOf(yield* this.eval(node.name, scope));
        if (!(of instanceof PhpObject))
          return this.fail('Error', `Attempt to assign property "${name}" on ${typeName(of)}`);
        return yield* this.propPlace(of, name, scope);
      }
      case 'static':
        return this.staticProp(
          yield* this.classOf(node.of, scope),
          textOf(typeof node.name === 'string' ? node.name : yield* this.eval(node.name, scope)),
        );
      default:
        return new Ref(yield* this.eval(node, scope));
    }
  }
  /** `$a = &$b`, `foreach ($x as &$y)` */
  protected *bind(to: Node, ref: Ref, scope: Scope): Sys<void> {
    const own = ref instanceof Place ? ref.bound() : ref;
    if (to.k === 'var' && typeof to.name === 'string') scope.vars.set(to.name, own);
    else if (to.k === 'index') {
      const array = this.arrayIn(yield* this.refTo(to.of, scope));
      const key = to.at ? keyOf(yield* this.eval(to.at, scope)) : array.next;
      array.set(key, null);
      array.entries.set(key, own);
    } else if (to.k === 'prop' && typeof to.name === 'string') {
      const of = yield* this.eval(to.of, scope);
      if (of instanceof PhpObject) of.props.set(to.name, own);
    } else if (to.k === 'static' && typeof to.name === 'string')
      (yield* this.classOf(to.of, scope)).statics.set(to.name, own);
  }

  protected *unset(node: Node, scope: Scope): Sys<void> {
    if (node.k === 'var' && typeof node.name === 'string') scope.vars.delete(node.name);
    else if (node.k === 'index') {
      const of = yield* this.quiet(node.of, scope);
      if (of === undefined || of === null || !node.at) return;
      const key = yield* this.eval(node.at, scope);
      if (of instanceof PhpObject) yield* this.callMethod(of, 'offsetUnset', [key]);
      else if (of instanceof PhpArray)
        this.arrayIn(yield* this.refTo(node.of, scope)).entries.delete(keyOf(key));
    } else if (node.k === 'prop') {
      const of = yield* this.eval(node.of, scope);
      const name =
        typeof node.name === 'string' ? node.name : textOf(yield* this.eval(node.name, scope));
      if (of instanceof PhpObject) of.props.delete(name);
    }
  }
}
