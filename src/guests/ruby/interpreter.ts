/** Runs Ruby from the tree of its text. Everything yields: a system call, or nothing but a deeper stack. */
import { checkText } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { Definitions } from './definitions.ts';
import { appended } from './encodings.ts';
import type { Arguments, Call, Code, Node, Pair } from './syntax/tree.ts';
import {
  Float,
  Hash,
  isTrue,
  Jump,
  Proc,
  Raised,
  RubyObject,
  type Frame,
  type Value,
} from './values.ts';

type Of<K extends Node['k']> = Node & { k: K };

export class Interpreter extends Definitions {
  readonly main = new RubyObject(this.object);

  // oxlint-disable-next-line max-lines-per-function -- one case for each kind of node
  *eval(node: Node, frame: Frame): Sys<Value> {
    switch (node.k) {
      case 'call':
        return yield* this.call(node, frame);
      case 'local':
        return this.variablesOf(node, frame).get(node.name) ?? null;
      case 'value':
        return node.value;
      case 'float':
        return new Float(node.value);
      case 'self':
        return frame.self;
      case 'instance':
        return frame.self instanceof RubyObject ? frame.self.get(node.name) : null;
      case 'global':
        return yield* this.global(node.name, frame);
      case 'shared': {
        const { shared, name } = this.sharing(node.name, frame);
        if (!shared.has(node.name))
          this.fail('NameError', `uninitialized class variable ${node.name} in ${name}`);
        return shared.get(node.name)!;
      }
      case 'constant':
        return yield* this.constant(node, frame);
      case 'text': {
        const made = this.text('');
        for (const part of node.parts) {
          appended(
            made,
            typeof part === 'string'
              ? { text: part, isBinary: false }
              : yield* this.textOf(yield* this.eval(part, frame)),
          );
          checkText(made.text.length);
        }
        this.pace.allocate(made.text.length >> 2);
        return made;
      }
      case 'array':
      case 'targets':
        return yield* this.values(node.items, frame);
      case 'splat':
        return yield* this.values([node], frame);
      case 'hash':
        return Object.assign(yield* this.pairs(node.pairs, frame), { isKeywords: node.isKeywords });
      case 'sequence': {
        let value: Value = null;
        for (const item of node.items) value = yield* this.eval(item, frame);
        return value;
      }
      case 'assign': {
        const value = yield* this.eval(node.value, frame);
        yield* this.assign(node.target, value, frame);
        return value;
      }
      case 'update':
        return yield* this.update(node, frame);
      case 'and':
      case 'or': {
        const left = yield* this.eval(node.left, frame);
        return isTrue(left) === (node.k === 'or') ? left : yield* this.eval(node.right, frame);
      }
      case 'defined': {
        const word = yield* this.defined(node.value, frame);
        return word === undefined ? null : this.text(word);
      }
      case 'if':
        return yield* this.eval(
          isTrue(yield* this.eval(node.test, frame)) ? node.yes : node.no,
          frame,
        );
      case 'while':
        return yield* this.loop(node, frame);
      case 'case':
        return yield* this.choose(node, frame);
      case 'begin':
        return yield* node.ensure ? this.ensured(node, frame) : this.rescued(node, frame);
      case 'jump':
        throw new Jump(
          node.how,
          node.how === 'return' ? frame.home : frame.proc,
          yield* this.eval(node.value, frame),
        );
      case 'yield':
      case 'super':
        return yield* node.k === 'yield' ? this.yield(node, frame) : this.super(node, frame);
      case 'lambda':
        return Object.assign(this.procIn(node.code, frame), { isLambda: true });
      case 'def':
        return yield* this.def(node, frame);
      case 'class':
      case 'module':
        return yield* this.classOrModule(node, frame);
      case 'singleton':
        return yield* this.inClass(
          this.singletonOf(yield* this.eval(node.of, frame)),
          node.body,
          frame,
          'singleton class',
        );
    }
  }

  protected *values(nodes: readonly Node[], frame: Frame): Sys<Value[]> {
    const values: Value[] = [];
    for (const node of nodes) {
      const value = yield* this.eval(node.k === 'splat' ? node.value : node, frame);
      if (node.k === 'splat') {
        const items = Array.isArray(value)
          ? value
          : this.array(yield* this.send(null, 'Array', [value]));
        this.length(values.length + items.length);
        this.pace.allocate(8 * items.length);
        for (const item of items) values.push(item);
      } else if (!(node.k === 'hash' && node.isKeywords && (value as Hash).entries.size === 0))
        values.push(value);
    }
    return values;
  }

  private *pairs(pairs: readonly Pair[], frame: Frame): Sys<Hash> {
    const hash = this.hash();
    for (const [key, node] of pairs) {
      if (key) this.store(hash, yield* this.eval(key, frame), yield* this.eval(node, frame));
      else {
        const more = yield* this.eval(node, frame);
        if (!(more instanceof Hash))
          this.fail('TypeError', `no implicit conversion of ${this.classOf(more).name} into Hash`);
        for (const [own, value] of more.entries.values()) this.store(hash, own, value);
      }
    }
    return hash;
  }

  private procIn(code: Code, frame: Frame): Proc {
    return new Proc(this.core('Proc'), code, frame);
  }

  private *blockOf({ block, passed }: Arguments, frame: Frame): Sys<Proc | undefined> {
    return block ? this.procIn(block, frame) : yield* this.procOf(yield* this.eval(passed!, frame));
  }

  private *call(node: Call, frame: Frame): Sys<Value> {
    const { to, name } = node;
    const self = to ? yield* this.eval(to, frame) : frame.self;
    if (self === null && node.isSafe) return null;
    const args = node.args.length > 0 ? yield* this.values(node.args, frame) : [];
    const block = node.block || node.passed ? yield* this.blockOf(node, frame) : undefined;
    frame.line = node.line;
    const method = this.methodOf(self, name);
    const isHidden =
      method &&
      to &&
      to.k !== 'self' &&
      method.visibility !== 'public' &&
      !(method.visibility === 'protected' && this.isA(frame.self, method.owner));
    try {
      if (method && !isHidden) return yield* this.invoke(method, self, args, block);
      return yield* this.missing(
        self,
        name,
        args,
        block,
        method ? method.visibility : node.isBare ? 'variable' : 'method',
      );
    } catch (thrown) {
      if (node.block && thrown instanceof Jump && thrown.how === 'break' && thrown.target === block)
        return thrown.value;
      throw thrown;
    }
  }

  private *yield(node: Of<'yield' | 'super'>, frame: Frame): Sys<Value> {
    const args = yield* this.values(node.args, frame);
    frame.line = node.line;
    const { block } = frame.activation;
    return yield* this.callBlock(
      block ?? this.fail('LocalJumpError', 'no block given (yield)'),
      args,
    );
  }

  private *super(node: Of<'yield' | 'super'>, frame: Frame): Sys<Value> {
    const { self, activation } = frame;
    const { name, owner } =
      activation.method ?? this.fail('RuntimeError', 'super called outside of method');
    const args = node.isBare ? this.ownArguments(frame) : yield* this.values(node.args, frame);
    const block = node.block || node.passed ? yield* this.blockOf(node, frame) : activation.block;
    frame.line = node.line;
    const { ancestors } = this.firstClassOf(self);
    const next = ancestors
      .slice(ancestors.lastIndexOf(owner) + 1)
      .find(({ methods }) => methods.has(name));
    return yield* next
      ? this.invoke(next.methods.get(name)!, self, args, block)
      : this.missing(self, name, args, block, 'super');
  }

  /** What `super` alone passes on: the parameters of its method, as they are now. */
  private ownArguments({ activation: { method, args }, variables }: Frame): Value[] {
    if (!method || !('code' in method.body)) return [...args];
    let own = variables;
    while (own.outer) own = own.outer;
    const keywords = Object.assign(this.hash(), { isKeywords: true });
    const values = method.body.code.params.flatMap(({ kind, name }) => {
      const value = own.values.get(name) ?? null;
      if (kind === 'key') this.store(keywords, name, value);
      else if (kind === 'keyrest' && value instanceof Hash)
        for (const pair of value.entries.values()) this.store(keywords, ...pair);
      else if (kind !== 'block') return kind === 'rest' ? value : [value];
      return [];
    });
    return keywords.entries.size > 0 ? [...values, keywords] : values;
  }

  private *loop({ test, body, isBodyFirst }: Of<'while'>, frame: Frame): Sys<Value> {
    for (let skips = isBodyFirst; skips || isTrue(yield* this.eval(test, frame)); skips = false) {
      if (this.isDue) yield* this.pay();
      try {
        yield* this.eval(body, frame);
      } catch (thrown) {
        if (!(thrown instanceof Jump) || thrown.target !== frame.proc) throw thrown;
        if (thrown.how === 'break') return thrown.value;
        if (thrown.how !== 'next') throw thrown;
      }
    }
    return null;
  }

  private *fits(tests: readonly Node[], subject: Value | undefined, frame: Frame): Sys<boolean> {
    for (const test of tests)
      for (const value of yield* this.values([test], frame))
        if (isTrue(subject === undefined ? value : yield* this.send(value, '===', [subject])))
          return true;
    return false;
  }

  private *choose({ subject, whens, otherwise }: Of<'case'>, frame: Frame): Sys<Value> {
    const value = subject && (yield* this.eval(subject, frame));
    for (const [tests, body] of whens)
      if (yield* this.fits(tests, value, frame)) return yield* this.eval(body, frame);
    return yield* this.eval(otherwise, frame);
  }

  /** Not for what is not simulated: that ends the program where it stands. */
  private *ensured(node: Of<'begin'>, frame: Frame): Sys<Value> {
    let value: Value;
    try {
      value = yield* this.rescued(node, frame);
    } catch (thrown) {
      if (thrown instanceof Raised || thrown instanceof Jump) yield* this.eval(node.ensure!, frame);
      throw thrown;
    }
    yield* this.eval(node.ensure!, frame);
    return value;
  }

  private *rescued(node: Of<'begin'>, frame: Frame): Sys<Value> {
    let value: Value;
    for (;;) {
      try {
        value = yield* this.eval(node.body, frame);
        break;
      } catch (thrown) {
        if (!(thrown instanceof Raised)) throw thrown;
        const result = yield* this.rescue(node, thrown, frame);
        if (result !== undefined) return result;
      }
    }
    return node.otherwise ? yield* this.eval(node.otherwise, frame) : value;
  }

  /** Undefined for `retry`. */
  private *rescue({ rescues }: Of<'begin'>, raised: Raised, frame: Frame): Sys<Value | undefined> {
    const { exception } = raised;
    for (const { classes, target, body } of rescues) {
      const isOurs =
        classes.length > 0
          ? yield* this.fits(classes, exception, frame)
          : this.isA(exception, this.core('StandardError'));
      if (!isOurs) continue;
      const before = this.globals.get('$!') ?? null;
      this.globals.set('$!', exception);
      try {
        if (target) yield* this.assign(target, exception, frame);
        return yield* this.eval(body, frame);
      } catch (thrown) {
        if (thrown instanceof Jump && thrown.how === 'retry') return undefined;
        throw thrown;
      } finally {
        this.globals.set('$!', before);
      }
    }
    throw raised;
  }
}
