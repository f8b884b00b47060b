/** What expressions are worth. */
import { LONG_TEXT } from '../interpreter/pace.ts';
import { checkText } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { Exit, Thrown } from './errors.ts';
import type { Arguments } from './native.ts';
import { arithmetic } from './operators.ts';
import { Places } from './places.ts';
import { noConstant } from './missing-names.ts';
import type { Scope } from './scope.ts';
import { stepped } from './scoped.ts';
import type { Argument, FunctionDecl, Item, Node } from './tree.ts';
import {
  arrayOf,
  compare,
  equal,
  Float,
  identical,
  intOf,
  isInt,
  isNumeric,
  kept,
  keyOf,
  PhpArray,
  PhpObject,
  textOf,
  truthOf,
  typeName,
  wholeOf,
  type Value,
} from './values.ts';

export abstract class Expressions extends Places {
  abstract args(
    list: readonly Argument[],
    scope: Scope,
    decl: FunctionDecl | undefined,
  ): Sys<Arguments>;
  protected abstract call(node: Node & { k: 'call' }, scope: Scope): Sys<Value>;
  protected abstract include(node: Node & { k: 'include' }, scope: Scope): Sys<Value>;

  // --- expressions

  // oxlint-disable-next-line max-lines-per-function -- one case for each kind of expression
  *eval(node: Node, scope: Scope): Sys<Value> {
    switch (node.k) {
      case 'value':
        return node.isFloat === true ? new Float(node.value as number) : node.value;
      case 'var': {
        if (node.name === 'this')
          return scope.self ?? this.fail('Error', 'Using $this when not in object context');
        const name =
          typeof node.name === 'string'
            ? node.name
            : yield* this.text(yield* this.eval(node.name, scope));
        const ref = this.lookup(scope, name);
        if (ref) return ref.v;
        this.complain('Warning', `Undefined variable $${name}`);
        return null;
      }
      case 'parts': {
        let text = '';
        for (const part of node.parts)
          text = this.concat(
            text,
            part.k === 'value'
              ? (part.value as string)
              : yield* this.text(yield* this.eval(part, scope)),
          );
        return text;
      }
      case 'const': {
        this.line = node.line;
        const value = this.constant(node.name, scope);
        return value === undefined ? yield* noConstant(this, node.name) : value;
      }
      case 'array':
        return yield* this.list(node.items, scope);
      case 'index':
        return yield* this.index(node, scope, false);
      case 'prop': {
        const of = yield* this.eval(node.of, scope);
        this.line = node.line;
        const name =
          typeof node.name === 'string'
            ? node.name
            : yield* this.text(yield* this.eval(node.name, scope));
        if (of === null && node.isSafe) return null;
        return yield* this.readProp(of, name, scope);
      }
      case 'static': {
        const class_ = yield* this.classOf(node.of, scope);
        this.line = node.line;
        const name =
          typeof node.name === 'string'
            ? node.name
            : yield* this.text(yield* this.eval(node.name, scope));
        return this.staticProp(class_, name).v;
      }
      case 'classconst': {
        this.line = node.line;
        if (node.name.toLowerCase() === 'class') {
          if (typeof node.of === 'string' && !/^(?:self|static|parent)$/.test(node.of))
            return node.of;
        }
        const class_ = yield* this.classOf(node.of, scope);
        return node.name.toLowerCase() === 'class'
          ? class_.name
          : yield* this.classConstant(class_, node.name);
      }
      case 'binary':
        return yield* this.binary(node, scope);
      case 'logic': {
        if (node.op === '??') {
          const x = yield* this.quiet(node.x, scope);
          return x === null || x === undefined ? yield* this.eval(node.y, scope) : x;
        }
        const x = truthOf(yield* this.eval(node.x, scope));
        if (x === (node.op === '||')) return x;
        return truthOf(yield* this.eval(node.y, scope));
      }
      case 'ternary': {
        const x = yield* this.eval(node.x, scope);
        if (node.yes === undefined) return truthOf(x) ? x : yield* this.eval(node.no, scope);
        return yield* this.eval(truthOf(x) ? node.yes : node.no, scope);
      }
      case 'unary': {
        const x = yield* this.eval(node.x, scope);
        if (node.op === '!') return !truthOf(x);
        this.line = node.line;
        if (node.op === '~') return arithmetic(this, '^', intOf(x), -1);
        return arithmetic(
          this,
          node.op === '-' ? '*' : '+',
          node.op === '-' ? x : 0,
          node.op === '-' ? -1 : x,
        );
      }
      case 'assign':
        return yield* this.assignment(node, scope);
      case 'ref': {
        const ref = yield* this.refTo(node.x, scope);
        yield* this.bind(node.to, ref, scope);
        return ref.v;
      }
      case 'step': {
        const before = yield* this.eval(node.x, scope);
        const after = stepped(before, node.by);
        yield* this.assign(node.x, after, scope);
        return node.isAfter ? before : after;
      }
      case 'cast':
        return yield* this.cast(node.to, yield* this.eval(node.x, scope));
      case 'instanceof': {
        const x = yield* this.eval(node.x, scope);
        if (!(x instanceof PhpObject)) return false;
        let name = typeof node.of === 'string' ? node.of : yield* this.eval(node.of, scope);
        if (name instanceof PhpObject) name = name.class_.name;
        if (name === 'self' || name === 'static') name = (yield* this.classOf(name, scope)).name;
        return x.class_.kinds.has(textOf(name).replace(/^\\/, '').toLowerCase());
      }
      case 'isset':
        for (const each of node.list) {
          const value = yield* this.quiet(each, scope);
          if (value === undefined || value === null) return false;
        }
        return true;
      case 'empty': {
        const value = yield* this.quiet(node.x, scope);
        return value === undefined || !truthOf(value);
      }
      case 'call':
        return yield* this.call(node, scope);
      case 'method': {
        const of = yield* this.eval(node.of, scope);
        if (of === null && node.isSafe) return null;
        let name = typeof node.name === 'string' ? node.name : yield* this.eval(node.name, scope);
        if (name instanceof PhpObject)
          return yield* this.callValue(name, yield* this.args(node.args, scope, undefined));
        name = textOf(name);
        this.line = node.line;
        if (!(of instanceof PhpObject))
          this.fail('Error', `Call to a member function ${name}() on ${typeName(of)}`);
        if (node.args[0]?.name === '...') return this.closureOf(arrayOf([of, name]));
        const found = this.methodOf(of.class_, name.toLowerCase());
        const args = yield* this.args(node.args, scope, found?.decl);
        this.line = node.line;
        return yield* this.callMethod(of, name, args, scope);
      }
      case 'staticcall': {
        const class_ = yield* this.classOf(node.of, scope);
        const name =
          typeof node.name === 'string' ? node.name : textOf(yield* this.eval(node.name, scope));
        const found = this.methodOf(class_, name.toLowerCase());
        const args = yield* this.args(node.args, scope, found?.decl);
        this.line = node.line;
        return yield* this.callStatic(
          class_,
          name,
          args,
          scope,
          typeof node.of === 'string' && /^(?:parent|self)$/.test(node.of),
        );
      }
      case 'new': {
        const class_ =
          typeof node.of === 'object' && 'props' in node.of
            ? yield* this.anonymous(node.of, scope)
            : yield* this.classOf(node.of, scope);
        const decl = this.methodOf(class_, '__construct')?.decl;
        const args = yield* this.args(node.args, scope, decl);
        this.line = node.line;
        return yield* this.create(class_, args);
      }
      case 'closure':
        return this.makeClosure(node, scope);
      case 'match': {
        const x = yield* this.eval(node.x, scope);
        for (const { tests, value } of node.arms)
          for (const test of tests ?? [])
            if (identical(x, yield* this.eval(test, scope))) return yield* this.eval(value, scope);
        const other = node.arms.find(({ tests }) => tests === undefined);
        if (other) return yield* this.eval(other.value, scope);
        this.line = node.line;
        const shown =
          typeof x === 'string'
            ? `'${x}'`
            : x instanceof PhpObject
              ? `of type ${x.class_.name}`
              : textOf(x);
        return this.fail('UnhandledMatchError', `Unhandled match case ${shown}`);
      }
      case 'throw': {
        const x = yield* this.eval(node.x, scope);
        this.line = node.line;
        if (!(x instanceof PhpObject)) return this.fail('Error', 'Can only throw objects');
        throw new Thrown(x);
      }
      case 'include':
        return yield* this.include(node, scope);
      case 'exit': {
        const x = node.x ? yield* this.eval(node.x, scope) : 0;
        if (isInt(x)) throw new Exit(Number(BigInt(x) & 255n));
        this.echo(yield* this.text(x));
        throw new Exit(0);
      }
      case 'print':
        this.echo(yield* this.text(yield* this.eval(node.x, scope)));
        return 1;
      case 'clone':
        return yield* this.cloned(yield* this.eval(node.x, scope));
      case 'silence': {
        this.silent++;
        try {
          return yield* this.eval(node.x, scope);
        } finally {
          this.silent--;
        }
      }
      case 'yield':
        return yield* this.hand(node, scope);
    }
  }

  protected *binary(node: Node & { k: 'binary' }, scope: Scope): Sys<Value> {
    const x = yield* this.eval(node.x, scope);
    const y = yield* this.eval(node.y, scope);
    this.line = node.line;
    return yield* this.operate(node.op, x, y);
  }
  private concat(a: string, b: string): string {
    if (checkText(a.length + b.length) >= LONG_TEXT) this.pace.join(a.length, b.length);
    return a + b;
  }
  *operate(op: string, x: Value, y: Value): Sys<Value> {
    switch (op) {
      case '.':
        return this.concat(
          typeof x === 'string' ? x : yield* this.text(x),
          typeof y === 'string' ? y : yield* this.text(y),
        );
      case '===':
        return identical(x, y);
      case '!==':
        return !identical(x, y);
      case '==':
      case '!=': {
        // An object is asked for its text beside one.
        const [a, b] =
          typeof y === 'string' && x instanceof PhpObject ? [yield* this.text(x), y]
          : typeof x === 'string' && y instanceof PhpObject ? [x, yield* this.text(y)]
          : [x, y]; // prettier-ignore
        return equal(a, b) === (op === '==');
      }
      case '<':
        return compare(x, y) < 0;
      case '<=':
        return compare(x, y) <= 0;
      case '>':
        return compare(x, y) > 0;
      case '>=':
        return compare(x, y) >= 0;
      case '<=>':
        return Math.sign(compare(x, y)) || 0;
      case 'xor':
        return truthOf(x) !== truthOf(y);
      default:
        return arithmetic(this, op, x, y);
    }
  }

  protected *list(items: readonly Item[], scope: Scope): Sys<PhpArray> {
    const found = new PhpArray();
    for (const { key, value, isRef, isSpread } of items) {
      if (isSpread) {
        yield* this.each(yield* this.eval(value, scope), function* (k, v) {
          if (typeof k === 'string') found.set(k, kept(v));
          else found.push(kept(v));
          return true;
        });
        this.pace.allocate(16 * found.size);
        continue;
      }
      const own = key ? keyOf(yield* this.eval(key, scope)) : undefined;
      if (isRef) {
        const ref = yield* this.refTo(value, scope);
        const at = own ?? found.next;
        found.set(at, null);
        found.entries.set(at, ref);
      } else {
        const each = kept(yield* this.eval(value, scope));
        if (own === undefined) found.push(each);
        else found.set(own, each);
      }
    }
    return found;
  }

  protected *index(node: Node & { k: 'index' }, scope: Scope, isQuiet: boolean): Sys<Value> {
    const of = isQuiet
      ? ((yield* this.quiet(node.of, scope)) ?? null)
      : yield* this.eval(node.of, scope);
    if (!node.at) return this.fail('Error', 'Cannot use [] for reading');
    const at = yield* this.eval(node.at, scope);
    this.line = node.line;
    return (yield* this.item(of, at, isQuiet)) ?? null;
  }
  *item(of: Value, at: Value, isQuiet: boolean): Sys<Value | undefined> {
    if (of instanceof PhpArray) {
      const key = keyOf(at);
      const found = of.get(key);
      if (found === undefined && !isQuiet)
        this.complain(
          'Warning',
          isInt(key) ? `Undefined array key ${key}` : `Undefined array key "${key}"`,
        );
      return found;
    }
    if (typeof of === 'string') {
      if (typeof at === 'string' && !isNumeric(at))
        return isQuiet
          ? undefined
          : this.fail('TypeError', `Cannot access offset of type string on string`);
      const i = wholeOf(at);
      const letter = of[i < 0 ? of.length + i : i];
      if (letter === undefined && !isQuiet)
        this.complain('Warning', `Uninitialized string offset ${i}`);
      return letter ?? (isQuiet ? undefined : '');
    }
    if (of instanceof PhpObject) {
      if (!of.class_.kinds.has('arrayaccess'))
        return this.fail('Error', `Cannot use object of type ${of.class_.name} as array`);
      if (isQuiet && !truthOf(yield* this.callMethod(of, 'offsetExists', [at]))) return undefined;
      return yield* this.callMethod(of, 'offsetGet', [at]);
    }
    if (of !== null && !isQuiet)
      this.complain('Warning', `Trying to access array offset on ${typeName(of)}`);
    else if (!isQuiet) this.complain('Warning', 'Trying to access array offset on null');
    return undefined;
  }

  /** For `isset` and `??`: what is not there is no mistake. */
  protected *quiet(node: Node, scope: Scope): Sys<Value | undefined> {
    if (node.k === 'var' && typeof node.name === 'string')
      return node.name === 'this' ? scope.self : this.lookup(scope, node.name)?.v;
    if (node.k === 'index') {
      const of = yield* this.quiet(node.of, scope);
      if (of === undefined || of === null || !node.at) return undefined;
      return yield* this.item(of, yield* this.eval(node.at, scope), true);
    }
    if (node.k === 'prop') {
      const of = yield* this.quiet(node.of, scope);
      if (!(of instanceof PhpObject)) return undefined;
      const name =
        typeof node.name === 'string' ? node.name : textOf(yield* this.eval(node.name, scope));
      return yield* this.quietProp(of, name, scope);
    }
    if (node.k === 'static' && typeof node.name === 'string')
      return (yield* this.classOf(node.of, scope)).statics.get(node.name)?.v;
    return yield* this.eval(node, scope);
  }
}
