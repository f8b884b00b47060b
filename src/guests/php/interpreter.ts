/**
 * Runs PHP 8 from the tree of its text. Everything yields: a system call, a value of a generator, or nothing but a
 * deeper stack. Output is collected and written when there is enough.
 */
import { ACCESSORS, TAKE_HUGE_STRINGS, exhausted, ownBytes } from './memory.ts';
import { LONG_TEXT } from '../interpreter/pace.ts';
import { HUGE_LENGTH, checkHugeArgument } from '../interpreter/heap.ts';
import { atDepth, type Sys } from '../../linux/kernel/index.ts';
import { Exit, PhpError, Thrown } from './errors.ts';
import { Expressions } from './expressions.ts';
import { tokensOf } from './lexer.ts';
import { ignoredByMethod, ignoredByNative, report } from './ignored-options.ts';
import { noFunction } from './missing-names.ts';
import type { Arguments, NativeFunction } from './native.ts';
import { Parser } from './parser.ts';
import type { Jump, Scope } from './scope.ts';
import { SCOPED } from './scoped.ts';
import type { Argument, FunctionDecl, Node, Statement } from './tree.ts';
import { arrayOf, equal, kept, PhpObject, Place, Ref, truthOf, type Value } from './values.ts';

const CALLS_MAX = 5000;

export class Interpreter extends Expressions {
  // --- calls

  *args(list: readonly Argument[], scope: Scope, decl: FunctionDecl | undefined): Sys<Arguments> {
    const values: Value[] = [];
    const refs: (Ref | undefined)[] = [];
    const named = new Map<string, Value>();
    for (const { value, isSpread, name } of list) {
      if (isSpread) {
        yield* this.each(yield* this.eval(value, scope), function* (k, v) {
          if (typeof k === 'string') named.set(k, kept(v));
          else values.push(kept(v));
          return true;
        });
        continue;
      }
      if (name !== undefined) {
        named.set(name, kept(yield* this.eval(value, scope)));
        continue;
      }
      const param = decl?.params[values.length] ?? decl?.params.findLast(({ isRest }) => isRest);
      if (param?.isRef === true && /^(?:var|index|prop|static)$/.test(value.k)) {
        const ref = yield* this.refTo(value, scope);
        refs[values.length] = ref instanceof Place ? ref.bound() : ref;
        values.push(refs[values.length]!.v);
      } else values.push(kept(yield* this.eval(value, scope)));
    }
    return { values, refs, named };
  }

  protected *call(node: Node & { k: 'call' }, scope: Scope): Sys<Value> {
    let { fn } = node;
    if (typeof fn !== 'string') {
      const value = yield* this.eval(fn, scope);
      this.line = node.line;
      const args = yield* this.args(node.args, scope, this.declOf(value));
      this.line = node.line;
      return yield* this.callValue(value, args);
    }
    const full = fn.toLowerCase();
    const own =
      this.functions.get(full) ??
      this.functions.get((fn = fn.slice(fn.lastIndexOf('\\') + 1)).toLowerCase());
    if (node.args[0]?.name === '...') return this.closureOf(fn);
    if (own) {
      const args = yield* this.args(node.args, scope, own);
      this.line = node.line;
      return yield* this.run(own, args, undefined, undefined, undefined);
    }
    const name = fn.toLowerCase();
    const special = SCOPED.get(name);
    if (special)
      return yield* special(this, (yield* this.args(node.args, scope, undefined)).values, scope);
    const native = this.nativeNamed(full) ?? this.nativeNamed(name);
    if (!native) {
      this.line = node.line;
      return yield* noFunction(this, node.fn as string);
    }
    const values: Value[] = [];
    const refs: (Ref | undefined)[] = [];
    const named = new Map<string, Value>();
    for (const { value, isSpread, name: own_ } of node.args) {
      if (isSpread) {
        yield* this.each(yield* this.eval(value, scope), function* (_k, v) {
          values.push(v);
          return true;
        });
      } else if (own_ !== undefined) named.set(own_, yield* this.eval(value, scope));
      else if (
        native.refs.includes(values.length) ||
        (native.refs.includes(-1) && values.length > 0)
      ) {
        const ref = yield* this.refTo(value, scope);
        refs[values.length] = ref;
        values.push(ref.v);
      } else values.push(yield* this.eval(value, scope));
    }
    this.line = node.line;
    if (named.size > 0) this.placeNamed(name, values, named);
    return yield* this.callNative(name, native, values, refs);
  }
  *callNative(
    name: string,
    native: NativeFunction,
    values: Value[],
    refs: readonly (Ref | undefined)[],
  ): Sys<Value> {
    if (values.length < native.least) {
      const count = `${native.least} argument${native.least === 1 ? '' : 's'}`;
      this.fail(
        'ArgumentCountError',
        `${name}() expects at least ${count}, ${values.length} given`,
      );
    }
    if (values.some((v) => typeof v === 'string' && v.length > HUGE_LENGTH))
      checkHugeArgument(name, TAKE_HUGE_STRINGS);
    const ignored = ignoredByNative(name, native, values);
    if (ignored.length > 0 && !this.file.startsWith('library/')) yield* report(ignored);
    let result = native.run(this, values, refs);
    if (typeof result === 'object' && result !== null && Symbol.iterator in result) {
      this.calls.push({ name, file: this.file, line: this.line, args: values });
      if (native.mayWait && this.sapi === 'cli') yield* this.drain();
      result = yield* result as Sys<Value>;
      this.calls.pop();
    }
    const bytes = ownBytes(result as Value);
    if (bytes > LONG_TEXT && !ACCESSORS.has(name)) this.pace.allocate(bytes);
    if (this.pace.isOverdrawn) yield* this.pay(result as Value);
    return result as Value;
  }

  /** Runs a function of the program. */
  *run(
    decl: FunctionDecl,
    given: Arguments,
    self: PhpObject | undefined,
    class_: Scope['class_'],
    called: Scope['called'],
    bound?: ReadonlyMap<string, Ref>,
  ): Sys<Value> {
    const isClosure = decl.name === '{closure}' && this.version >= '8.4';
    const own = isClosure ? `{closure:${decl.file}:${decl.line}}` : decl.name;
    const name = class_ && !isClosure ? `${class_.name}${self ? '->' : '::'}${own}` : own;
    const scope: Scope = {
      vars: new Map(bound),
      self,
      class_,
      called,
      name,
      args: given.values,
      file: decl.file,
      isGenerator: decl.isGenerator,
    };
    const { file, line } = this;
    if (decl.file.startsWith('library/') && !file.startsWith('library/'))
      yield* report(ignoredByMethod(name, decl, given));
    this.calls.push({ name, file, line, args: given.values, vars: scope.vars });
    if (this.calls.length > CALLS_MAX)
      throw new PhpError('Fatal error', exhausted(134_217_728, 262_144), line, file);
    yield* this.fill(decl, given, scope, { file, line });
    this.file = decl.file;
    if (decl.isGenerator) {
      this.calls.pop();
      this.file = file;
      return this.makeGenerator(decl, scope);
    }
    const jump = yield* atDepth(this.calls.length, this.body(decl.body ?? [], scope));
    this.calls.pop();
    this.file = file;
    this.line = line;
    const value = jump?.k === 'return' ? jump.value : null;
    if (
      !decl.result ||
      decl.result.names.some((each) => /^(?:void|static|never|mixed)$/.test(each))
    )
      return value;
    return yield* this.coerced(
      decl.result,
      value,
      () => `${name.replace('->', '::')}(): Return value`,
    );
  }

  /** Gives the parameters their values. */
  private *fill(
    decl: FunctionDecl,
    { values, refs, named }: Arguments,
    scope: Scope,
    { file, line }: { readonly file: string; readonly line: number },
  ): Sys<void> {
    for (const [i, param] of decl.params.entries()) {
      if (param.isRest) {
        const rest = arrayOf(values.slice(i));
        for (const [key, value] of named) rest.set(key, value);
        scope.vars.set(param.name, new Ref(rest));
        break;
      }
      const given = i < values.length ? values[i] : named.get(param.name);
      const ref = refs[i] ?? new Ref(null);
      if (given !== undefined) {
        if (!refs[i])
          ref.v = param.type
            ? yield* this.coerced(
                param.type,
                given,
                () => `${scope.name}(): Argument #${i + 1} ($${param.name})`,
              )
            : given;
      } else if (param.preset) {
        this.file = decl.file;
        ref.v = yield* this.eval(param.preset, scope);
        this.file = file;
      } else {
        const least = decl.params.filter(({ preset, isRest }) => !preset && !isRest).length;
        const exact = least === decl.params.length ? 'exactly' : 'at least';
        this.calls.pop();
        this.fail(
          'ArgumentCountError',
          `Too few arguments to function ${scope.name.replace('->', '::')}(), ${values.length} passed in ${file} on line ${line} and ${exact} ${least} expected`,
        );
      }
      scope.vars.set(param.name, ref);
      if (param.visibility !== undefined && scope.self) scope.self.props.set(param.name, ref.v);
    }
  }

  // --- statements

  *body(list: readonly Statement[], scope: Scope): Sys<Jump | undefined> {
    for (const statement of list) {
      const jump = yield* this.exec(statement, scope);
      if (jump) return jump;
    }
    return undefined;
  }

  /** What a loop makes of a jump out of its body: go on, end, or hand it further out. */
  private left(jump: Jump | undefined): Jump | 'ends' | undefined {
    if (!jump) return undefined;
    if (jump.k === 'return') return jump;
    if (jump.levels > 1) return { ...jump, levels: jump.levels - 1 };
    return jump.k === 'break' ? 'ends' : undefined;
  }

  // oxlint-disable-next-line max-lines-per-function -- one case for each kind of statement
  *exec(s: Statement, scope: Scope): Sys<Jump | undefined> {
    yield* this.pay();
    this.line = s.line;
    switch (s.k) {
      case 'text':
        this.echo(s.text);
        return undefined;
      case 'echo':
        for (const each of s.list) {
          const value = yield* this.eval(each, scope);
          this.echo(typeof value === 'string' ? value : yield* this.text(value));
        }
        if (this.troubles.length > 0) yield* this.handle();
        return undefined;
      case 'do':
        yield* this.eval(s.x, scope);
        if (this.troubles.length > 0) yield* this.handle();
        return undefined;
      case 'block':
        return yield* this.body(s.body, scope);
      case 'if': {
        for (const { x, body } of s.tests)
          if (truthOf(yield* this.eval(x, scope))) return yield* this.body(body, scope);
        return s.other ? yield* this.body(s.other, scope) : undefined;
      }
      case 'while':
        for (
          let isFirst = !s.isFirst;
          isFirst || truthOf(yield* this.eval(s.x, scope));
          isFirst = false
        ) {
          const left = this.left(yield* this.body(s.body, scope));
          yield* this.pay();
          if (left === 'ends') break;
          if (left) return left;
        }
        return undefined;
      case 'for': {
        for (const each of s.first) yield* this.eval(each, scope);
        for (;;) {
          let goes = true;
          for (const each of s.test) goes = truthOf(yield* this.eval(each, scope));
          if (!goes) return undefined;
          const left = this.left(yield* this.body(s.body, scope));
          yield* this.pay();
          if (left === 'ends') return undefined;
          if (left) return left;
          for (const each of s.next) yield* this.eval(each, scope);
        }
      }
      case 'foreach':
        return yield* this.foreach(s, scope);
      case 'switch': {
        const x = yield* this.eval(s.x, scope);
        let at = -1;
        for (const [i, each] of s.cases.entries())
          if (each.x && equal(x, yield* this.eval(each.x, scope))) {
            at = i;
            break;
          }
        if (at < 0) at = s.cases.findIndex((each) => each.x === undefined);
        for (const { body } of at < 0 ? [] : s.cases.slice(at)) {
          const jump = yield* this.body(body, scope);
          if (!jump) continue;
          if (jump.k === 'return') return jump;
          return jump.levels > 1 ? { ...jump, levels: jump.levels - 1 } : undefined;
        }
        return undefined;
      }
      case 'break':
      case 'continue':
        return { k: s.k, levels: s.levels };
      case 'return':
        return { k: 'return', value: s.x ? kept(yield* this.eval(s.x, scope)) : null };
      case 'function':
        this.functions.set(s.fn.name.toLowerCase(), s.fn);
        return undefined;
      case 'class':
        yield* this.declare(s.class_, scope);
        return undefined;
      case 'try':
        return yield* this.attempt(s, scope);
      case 'global':
        for (const name of s.names) {
          if (!this.globals.has(name)) this.globals.set(name, new Ref(null));
          scope.vars.set(name, this.globals.get(name)!);
        }
        return undefined;
      case 'statics': {
        const fn = this.calls.at(-1)?.name ?? '';
        for (const { name, preset } of s.list) {
          const key = `${fn}\0${name}`;
          let ref = this.kept.get(key);
          if (!ref)
            this.kept.set(key, (ref = new Ref(preset ? yield* this.eval(preset, scope) : null)));
          scope.vars.set(name, ref);
        }
        return undefined;
      }
      case 'unset':
        for (const each of s.list) yield* this.unset(each, scope);
        return undefined;
      case 'define':
        for (const { name, value } of s.list)
          this.constants.set(name, yield* this.eval(value, scope));
        return undefined;
    }
  }
  private readonly kept = new Map<string, Ref>();

  private *foreach(s: Statement & { k: 'foreach' }, scope: Scope): Sys<Jump | undefined> {
    if (s.isRef) {
      const array = this.arrayIn(yield* this.refTo(s.x, scope));
      for (const key of Array.from(array.entries.keys())) {
        if (!array.entries.has(key)) continue;
        yield* this.bind(s.value, array.ref(key), scope);
        if (s.key) yield* this.assign(s.key, key, scope);
        const left = this.left(yield* this.body(s.body, scope));
        yield* this.pay();
        if (left === 'ends') break;
        if (left) return left;
      }
      return undefined;
    }
    const x = yield* this.eval(s.x, scope);
    this.line = s.line;
    let result: Jump | undefined;
    yield* this.each(kept(x), (key, value) =>
      this.round(s, key, value, scope, (jump) => (result = jump)),
    );
    return result;
  }
  /** Whether the loop goes on. */
  private *round(
    s: Statement & { k: 'foreach' },
    key: Value,
    value: Value,
    scope: Scope,
    leave: (jump: Jump) => void,
  ): Sys<boolean> {
    yield* this.assign(s.value, kept(value), scope);
    if (s.key) yield* this.assign(s.key, key, scope);
    const left = this.left(yield* this.body(s.body, scope));
    yield* this.pay();
    if (left === undefined) return true;
    if (left !== 'ends') leave(left);
    return false;
  }

  private *attempt(s: Statement & { k: 'try' }, scope: Scope): Sys<Jump | undefined> {
    const depth = this.calls.length;
    const { file } = this;
    let jump: Jump | undefined;
    let failure: { readonly error: unknown } | undefined;
    try {
      jump = yield* this.body(s.body, scope);
    } catch (error) {
      failure = { error };
    }
    if (failure && failure.error instanceof Thrown) {
      this.calls.length = depth;
      this.file = file;
      const { object } = failure.error;
      const found = s.catches.find(({ types }) =>
        types.some(
          (type) => /^\\?throwable$/i.test(type) || object.class_.kinds.has(type.toLowerCase()),
        ),
      );
      if (found) {
        failure = undefined;
        if (found.name !== undefined) this.place(scope, found.name).v = object;
        try {
          jump = yield* this.body(found.body, scope);
        } catch (error) {
          failure = { error };
        }
      }
    }
    if (s.last && !(failure?.error instanceof Exit)) {
      const last = yield* this.body(s.last, scope);
      if (last) return last;
    }
    if (failure) throw failure.error;
    return jump;
  }

  // --- files

  parse(text: string, file: string): Statement[] {
    try {
      return new Parser(tokensOf(text), file).program();
    } catch (error) {
      if (error instanceof PhpError) error.file = file;
      throw error;
    }
  }
  /** Functions and plain classes are there before the first line runs. */
  *hoisted(list: readonly Statement[], scope: Scope): Sys<Statement[]> {
    const rest: Statement[] = [];
    const waiting: Statement[] = [];
    for (const each of list) {
      if (each.k === 'function') this.functions.set(each.fn.name.toLowerCase(), each.fn);
      else if (each.k === 'class') waiting.push(each);
      else rest.push(each);
    }
    for (let before = -1; waiting.length > 0 && waiting.length !== before;) {
      before = waiting.length;
      for (const each of waiting.splice(0)) {
        if (each.k !== 'class') continue;
        if (this.canDeclare(each.class_)) yield* this.declare(each.class_, scope);
        else waiting.push(each);
      }
    }
    return [...waiting, ...rest];
  }
  *script(text: string, file: string, scope: Scope): Sys<Value> {
    const before = this.file;
    const list = this.parse(text, file);
    this.file = file;
    const jump = yield* this.body(yield* this.hoisted(list, scope), { ...scope, file });
    this.file = before;
    return jump?.k === 'return' ? jump.value : 1;
  }

  protected *include(node: Node & { k: 'include' }, scope: Scope): Sys<Value> {
    const name = yield* this.text(yield* this.eval(node.x, scope));
    this.line = node.line;
    const path = yield* this.locate(name);
    if (path !== undefined && node.kind.endsWith('_once') && this.included.has(path)) return true;
    const text = path === undefined ? undefined : yield* this.readFile(path);
    if (path === undefined || text === undefined) {
      this.complain(
        'Warning',
        `${node.kind}(${name}): Failed to open stream: No such file or directory`,
      );
      const place = `Failed opening${node.kind.startsWith('require') ? ' required' : ''} '${name}'${node.kind.startsWith('require') ? '' : ' for inclusion'} (include_path='.:/usr/local/lib/php')`;
      if (node.kind.startsWith('require')) this.fail('Error', place);
      this.complain('Warning', `${node.kind}(): ${place}`);
      return false;
    }
    this.included.add(path);
    this.calls.push({ name: node.kind, file: this.file, line: this.line, args: [path] });
    const { line } = this;
    const value = yield* atDepth(this.calls.length, this.script(text, path, scope));
    this.calls.pop();
    this.line = line;
    return value;
  }
}
