/** `def`, `class` and `module`, and the frames in which files and the bodies of classes run. */
import { deeper, type Sys } from '../../linux/kernel/index.ts';
import { NotSimulated } from './errors.ts';
import { placed } from './invocation.ts';
import { Places } from './places.ts';
import type { Node } from './syntax/tree.ts';
import { isLibraryFile, Jump, RubyClass, type Frame, type Method, type Value } from './values.ts';

/** A class asks each of them for a method, one call within the other. */
const PARENTS_MAX = 200;

export abstract class Definitions extends Places {
  defineeOf({ definee }: Frame): RubyClass {
    return definee instanceof RubyClass ? definee : this.singletonOf(definee.singletonOf);
  }

  protected *def({ on, name, code }: Node & { k: 'def' }, frame: Frame): Sys<Value> {
    const owner = on ? this.singletonOf(yield* this.eval(on, frame)) : this.defineeOf(frame);
    this.addMethod(
      owner,
      name,
      { code, file: frame.file, nesting: frame.nesting },
      on ? 'public' : frame.visibility,
    );
    return name;
  }

  addMethod(owner: RubyClass, name: string, body: Method['body'], mode: Frame['visibility']): void {
    const isForModule = mode === 'module_function';
    const visibility = isForModule || name === 'initialize' ? 'private' : mode;
    this.define(owner, name, { name, owner, body, visibility });
    if (isForModule) this.addMethod(this.singletonOf(owner), name, body, 'public');
  }

  /** A module where it has no parent. */
  newClass(parent: RubyClass | undefined): RubyClass {
    if (parent?.isModule)
      this.fail(
        'TypeError',
        'superclass must be an instance of Class (given an instance of Module)',
      );
    if (parent && parent.ancestors.length > PARENTS_MAX)
      throw new NotSimulated('classes with this many ancestors');
    return new RubyClass(this.core(parent ? 'Class' : 'Module'), undefined, parent, !parent);
  }

  protected *classOrModule(node: Node & { k: 'class' | 'module' }, frame: Frame): Sys<Value> {
    const { k, path } = node;
    frame.line = path.line;
    const outer = path.of
      ? this.module(yield* this.eval(path.of, frame))
      : (frame.nesting[0] ?? this.object);
    const parent = node.parent && this.module(yield* this.eval(node.parent, frame));
    let made = outer.constants.get(path.name);
    if (made === undefined) {
      const own = this.newClass(k === 'class' ? (parent ?? this.object) : undefined);
      own.isLibrary = isLibraryFile(frame.file);
      this.setConstant(outer, path.name, (made = own));
      if (parent) yield* this.send(parent, 'inherited', [own]);
    }
    if (!(made instanceof RubyClass) || made.isModule !== (k === 'module'))
      this.fail('TypeError', `${path.name} is not a ${k}`);
    if (parent && made.parent !== parent)
      this.fail('TypeError', `superclass mismatch for class ${path.name}`);
    return yield* this.inClass(made, node.body, frame, `<${k}:${path.name}>`);
  }

  protected inClass(
    class_: RubyClass,
    body: Node,
    { file, nesting, line }: Frame,
    label: string,
  ): Sys<Value> {
    return this.runIn(
      {
        ...this.frameOf(class_, file, label),
        nesting: [class_, ...nesting],
        definee: class_,
        line,
      },
      body,
    );
  }

  frameOf(self: Value, file: string, label: string): Frame {
    const activation = { method: undefined, args: [], block: undefined, match: null };
    return {
      self,
      activation,
      file,
      label,
      variables: { values: new Map(), outer: undefined },
      home: activation,
      proc: undefined,
      nesting: [],
      definee: this.object,
      visibility: 'public',
      line: 1,
    };
  }

  *runIn(frame: Frame, body: Node): Sys<Value> {
    const depth = this.enter(frame);
    try {
      return yield* deeper(this.eval(body, frame));
    } catch (thrown) {
      if (thrown instanceof Jump && thrown.how === 'return' && thrown.target === frame.home)
        return thrown.value;
      throw placed(thrown, frame);
    } finally {
      this.stack.length = depth;
    }
  }
}
