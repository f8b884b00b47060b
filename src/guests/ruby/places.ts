/** Variables of all kinds and constants: reading them, assigning to them, and `defined?`. */
import type { Sys } from '../../linux/kernel/index.ts';
import { refuseRealConstant } from './absent.ts';
import { Invocation } from './invocation.ts';
import type { Call, Node } from './syntax/tree.ts';
import { isTrue, Raised, RubyClass, RubyObject, type Frame, type Value } from './values.ts';

type Of<K extends Node['k']> = Node & { k: K };

const KINDS = new Map(
  Object.entries({
    local: 'local-variable',
    assign: 'assignment',
    update: 'assignment',
    self: 'self',
  }),
);

export abstract class Places extends Invocation {
  protected abstract values(nodes: readonly Node[], frame: Frame): Sys<Value[]>;

  protected variablesOf({ up }: Of<'local'>, frame: Frame): Map<string, Value> {
    let { variables } = frame;
    for (let i = 0; i < up; i++) variables = variables.outer!;
    return variables.values;
  }

  protected *global(name: string, { activation: { match } }: Frame): Sys<Value> {
    if (name === '$~') return match;
    if (name === "$'" || name === '$`')
      return match === null
        ? null
        : yield* this.send(match, name === '$`' ? 'pre_match' : 'post_match');
    if (!/^\$([1-9]|&)$/.test(name)) return this.globals.get(name) ?? null;
    return match === null ? null : yield* this.send(match, '[]', [Number(name[1]) || 0]);
  }

  /** The class that has `@@name`, or would get it. */
  protected sharing(name: string, { nesting }: Frame): RubyClass {
    const own = nesting.find(({ attached }) => !attached) ?? this.object;
    return own.ancestors.find(({ shared }) => shared.has(name)) ?? own;
  }

  private *ownersOf({ of }: Of<'constant'>, frame: Frame): Sys<RubyClass[]> {
    if (of) return this.module(yield* this.eval(of, frame)).ancestors;
    const { nesting } = frame;
    const own = nesting.find(({ attached }) => !attached);
    return [...nesting, ...(own?.ancestors ?? []), this.object];
  }

  protected *constant(node: Of<'constant'>, frame: Frame): Sys<Value> {
    const owners = yield* this.ownersOf(node, frame);
    const value = this.constantIn(owners, node.name);
    if (value !== undefined) return value;
    frame.line = node.line;
    refuseRealConstant(node.of ? owners[0]! : this.object, node.name);
    const within = owners[0] === this.object || !owners[0]!.name ? '' : `${owners[0]!.name}::`;
    return this.fail('NameError', `uninitialized constant ${within}${node.name}`);
  }

  protected *assign(target: Node, value: Value, frame: Frame): Sys<void> {
    switch (target.k) {
      case 'local':
        return void this.variablesOf(target, frame).set(target.name, value);
      case 'instance':
        return yield* this.setField(frame.self, target.name, value);
      case 'global':
        return void this.globals.set(target.name, value);
      case 'shared':
        return void this.sharing(target.name, frame).shared.set(target.name, value);
      case 'constant':
        return this.setConstant((yield* this.ownersOf(target, frame))[0]!, target.name, value);
      case 'call': {
        const self = yield* this.eval(target.to!, frame);
        if (self === null && target.isSafe) return;
        const args = yield* this.values(target.args, frame);
        frame.line = target.line;
        return void (yield* this.send(self, `${target.name}=`, [...args, value]));
      }
      case 'targets':
        return yield* this.unpack(target.items, Array.isArray(value) ? [...value] : [value], frame);
      default:
    }
  }

  private *unpack(targets: readonly Node[], values: Value[], frame: Frame): Sys<void> {
    let at = 0;
    for (const [i, target] of targets.entries()) {
      if (target.k !== 'splat') yield* this.assign(target, values[at++] ?? null, frame);
      else {
        const end = Math.max(at, values.length - (targets.length - i - 1));
        yield* this.assign(target.value, values.slice(at, (at = end)), frame);
      }
    }
  }

  /** `a += 1`, `a[k] ||= []`: what leads to the place is reckoned once. */
  protected *update({ target, sign, value }: Of<'update'>, frame: Frame): Sys<Value> {
    const call: Call | undefined = target.k === 'call' ? target : undefined;
    const self = call ? yield* this.eval(call.to!, frame) : null;
    const args = call ? yield* this.values(call.args, frame) : [];
    if (call) frame.line = call.line;
    const isUnset = !call && sign === '||' && (yield* this.defined(target, frame)) === undefined;
    const before = call
      ? yield* this.send(self, call.name, [...args])
      : isUnset
        ? null
        : yield* this.eval(target, frame);
    const isLogical = sign === '||' || sign === '&&';
    if (isLogical && isTrue(before) === (sign === '||')) return before;
    const right = yield* this.eval(value, frame);
    const after = isLogical ? right : yield* this.send(before, sign, [right]);
    if (call) yield* this.send(self, `${call.name}=`, [...args, after]);
    else yield* this.assign(target, after, frame);
    return after;
  }

  protected *defined(node: Node, frame: Frame): Sys<string | undefined> {
    const { self, activation } = frame;
    const when = (isThere: unknown, word: string) => (isThere ? word : undefined);
    try {
      switch (node.k) {
        case 'sequence':
          return node.items.length === 1
            ? yield* this.defined(node.items[0]!, frame)
            : 'expression';
        case 'instance':
          return when(
            self instanceof RubyObject && self.fields?.has(node.name),
            'instance-variable',
          );
        case 'global':
          return when(this.globals.has(node.name), 'global-variable');
        case 'shared':
          return when(this.sharing(node.name, frame).shared.has(node.name), 'class variable');
        case 'constant':
          return when(
            this.constantIn(yield* this.ownersOf(node, frame), node.name) !== undefined,
            'constant',
          );
        case 'call':
          return when(
            this.methodOf(node.to ? yield* this.eval(node.to, frame) : self, node.name),
            'method',
          );
        case 'yield':
          return when(activation.block, 'yield');
        default:
          return KINDS.get(node.k) ?? 'expression';
      }
    } catch (thrown) {
      if (thrown instanceof Raised) return undefined;
      throw thrown;
    }
  }
}
