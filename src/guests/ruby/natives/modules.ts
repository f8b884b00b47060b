/** Classes and modules (`object.c`, `vm_method.c`). */
import { NotSimulated } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { evalIn } from '../loading.ts';
import {
  isTrue,
  Proc,
  type Native,
  type RubyClass,
  type Value,
  type Visibility,
} from '../values.ts';
import { allocate, blockIn } from './objects.ts';
import { natives } from './table.ts';

function methodNamed(ruby: Interpreter, self: RubyClass, word: Value | undefined) {
  const name = ruby.name(word);
  const found = ruby.methodIn(self, name) ?? ruby.methodIn(ruby.object, name);
  return found ?? ruby.fail('NameError', `undefined method \`${name}' for class \`${self.name}'`);
}

const marking =
  (visibility: Visibility): Native<RubyClass> =>
  (self, names, ruby) => {
    if (names.length === 0) ruby.frame.visibility = visibility;
    for (const name of names.flat())
      ruby.define(self, ruby.name(name), { ...methodNamed(ruby, self, name), visibility });
  };

const attributes =
  (...ways: readonly boolean[]): Native<RubyClass> =>
  (self, names, ruby) => {
    const mode = ruby.frame.self === self ? ruby.frame.visibility : 'public';
    for (const name of names.map((own) => ruby.name(own)))
      for (const writes of ways)
        ruby.addMethod(self, writes ? `${name}=` : name, { field: `@${name}`, writes }, mode);
    return names;
  };

const MODULE = natives<RubyClass>('Module', {
  name: ({ name }, _, ruby) => (name === undefined ? null : ruby.text(name)),
  '===': (self, [value = null], ruby) => ruby.isA(value, self),
  ancestors: (self) => self.ancestors,
  __include(self, [module], ruby) {
    const added = ruby.module(module);
    if (!added.isModule) ruby.fail('TypeError', 'wrong argument type Class (expected module)');
    self.included.unshift(...added.ancestors.filter((own) => !self.ancestors.includes(own)));
    ruby.forgetMethods();
  },
  'attr_reader attr': attributes(false),
  attr_writer: attributes(true),
  attr_accessor: attributes(false, true),
  public: marking('public'),
  private: marking('private'),
  protected: marking('protected'),
  module_function(self, names, ruby) {
    if (names.length === 0) ruby.frame.visibility = 'module_function';
    for (const name of names)
      ruby.addMethod(self, ruby.name(name), methodNamed(ruby, self, name).body, 'module_function');
  },
  define_method(self, [name, given], ruby, block) {
    ruby.addMethod(
      self,
      ruby.name(name),
      { proc: given instanceof Proc ? given : blockIn(ruby, block) },
      'public',
    );
    return ruby.name(name);
  },
  alias_method(self, [name, old], ruby) {
    ruby.define(self, ruby.name(name), methodNamed(ruby, self, old));
  },
  remove_method(self, [name], ruby) {
    self.methods.delete(ruby.name(name));
    ruby.forgetMethods();
  },
  'method_defined?': (self, [name], ruby) =>
    (ruby.methodIn(self, ruby.name(name))?.visibility ?? 'private') !== 'private',
  instance_methods: (self, [all = true]) => [
    ...new Set(
      (isTrue(all) ? self.ancestors : [self]).flatMap(({ methods }) =>
        [...methods].flatMap(([name, { visibility }]) =>
          visibility === 'private' || name.startsWith('__') ? [] : [name],
        ),
      ),
    ),
  ],
  constants: (self) => [...self.constants.keys()],
  __constant: (self, [name], ruby) => {
    const value = ruby.constantIn([...self.ancestors, ruby.object], ruby.name(name));
    return value === undefined ? null : [value];
  },
  const_set(self, [name, value = null], ruby) {
    ruby.setConstant(self, ruby.name(name), value);
    return value;
  },
  'class_eval module_eval'(self, [text, file], ruby, block) {
    if (block) return ruby.callBlock(block, [self], undefined, { self, definee: self }, false);
    const name = file ? ruby.string(file) : '(eval)';
    const frame = { ...ruby.frameOf(self, name, '<main>'), nesting: [self], definee: self };
    return evalIn(ruby, frame, ruby.string(text), name);
  },
});

const CLASS = natives<RubyClass>('Class', {
  superclass: (self) => self.parent,
  allocate: (self, _, ruby) => allocate(ruby, self),
  *new(self, args, ruby, block) {
    if (self.attached) throw new NotSimulated('objects of a singleton class');
    if (self === ruby.core('Proc')) return blockIn(ruby, block);
    if (self !== ruby.core('Class') && self !== ruby.core('Module')) {
      const made = allocate(ruby, self);
      yield* ruby.send(made, 'initialize', args, block);
      return made;
    }
    const parent = self === ruby.core('Class') ? ruby.module(args[0] ?? ruby.object) : undefined;
    const made = ruby.newClass(parent);
    if (parent) yield* ruby.send(parent, 'inherited', [made]);
    if (block) yield* ruby.send(made, 'class_eval', [], block);
    return made;
  },
});

export const MODULES = [MODULE, CLASS];
