/** Classes, objects, functions as values, and what can be walked through. */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Arguments, NativeFunction } from './native.ts';
import type { Scope } from './scope.ts';
import { noClass, noMember } from './missing-names.ts';
import { Session } from './session.ts';
import type { ClassDecl, FunctionDecl, Node, TypeName } from './tree.ts';
import {
  arrayOf,
  kept,
  PhpArray,
  PhpClass,
  PhpObject,
  Property,
  record,
  Ref,
  textOf,
  truthOf,
  typeName,
  type Method,
  type Value,
} from './values.ts';

export abstract class Classes extends Session {
  readonly classes = new Map<string, PhpClass>();
  readonly loaders: Value[] = [];
  natives: ReadonlyMap<string, NativeFunction> = new Map();
  newerFunctions: ReadonlySet<string> = new Set();
  /** Whether a class comes from Drydock's library. */
  isBuiltIn: (name: string) => boolean = () => false;
  protected objects = 0;
  /** Classes whose text is there but not read yet. */
  late: (name: string) => Sys<boolean> = function* () {
    return false;
  };

  abstract line: number;
  abstract file: string;
  abstract readonly calls: readonly {
    readonly name: string;
    readonly file: string;
    readonly line: number;
    readonly args: readonly Value[];
  }[];
  abstract readonly constants: Map<string, Value>;
  abstract readonly functions: Map<string, FunctionDecl>;
  abstract fail(name: string, text: string): never;
  abstract complain(kind: 'Warning' | 'Notice' | 'Deprecated', text: string): void;
  abstract text(value: Value): Sys<string>;
  abstract eval(node: Node, scope: Scope): Sys<Value>;
  abstract callNative(
    name: string,
    native: NativeFunction,
    values: Value[],
    refs: readonly (Ref | undefined)[],
  ): Sys<Value>;
  abstract run(
    decl: FunctionDecl,
    args: Arguments,
    self: PhpObject | undefined,
    class_: PhpClass | undefined,
    called: PhpClass | undefined,
    bound?: ReadonlyMap<string, Ref>,
  ): Sys<Value>;
  abstract body(list: readonly unknown[], scope: Scope): Sys<unknown>;
  abstract callMethod(
    of: PhpObject,
    name: string,
    given: Value[] | Arguments,
    scope?: Scope,
  ): Sys<Value>;
  abstract callValue(value: Value, args: Arguments): Sys<Value>;
  abstract coerced(type: TypeName, value: Value, place: () => string): Sys<Value>;

  readFile: (path: string) => Sys<string | undefined> = function* () {
    return undefined;
  };
  locate: (name: string) => Sys<string | undefined> = function* () {
    return undefined;
  };

  // --- constants

  /** Undefined if there is none. */
  constant(name: string, scope: Scope): Value | undefined {
    const found =
      this.constants.get(name) ?? this.constants.get(name.slice(name.lastIndexOf('\\') + 1));
    if (found !== undefined) return found;
    switch (name.toLowerCase()) {
      case '__file__':
        return this.file;
      case '__dir__':
        return this.file.replace(/\/[^/]*$/, '') || '/';
      case '__function__':
        return scope.name.replace(/^.*(?:::|->)/, '');
      case '__method__':
        return scope.name.replace('->', '::');
      case '__class__':
        return scope.class_?.name ?? '';
      default:
        return undefined;
    }
  }
  *classConstant(class_: PhpClass, name: string): Sys<Value> {
    for (let at: PhpClass | undefined = class_; at; at = at.parent) {
      const found = at.constants.get(name);
      if (found !== undefined) return found;
      const decl = at.decl.constants.find((each) => each.name === name);
      if (!decl) continue;
      const value = yield* this.eval(decl.value, this.scopeOf(at));
      at.constants.set(name, value);
      return value;
    }
    for (const kind of class_.kinds) {
      const other = this.classes.get(kind);
      const decl = other?.decl.constants.find((each) => each.name === name);
      if (other && decl) return yield* this.eval(decl.value, this.scopeOf(other));
    }
    return yield* noMember(this, class_, name);
  }
  protected scopeOf(class_: PhpClass): Scope {
    const common = {
      vars: new Map<string, Ref>(),
      self: undefined,
      name: '',
      args: [],
      isGenerator: false,
    };
    return { ...common, class_, called: class_, file: this.file };
  }

  // --- classes

  *classOf(of: Node | string, scope: Scope): Sys<PhpClass> {
    let name: Value;
    if (typeof of === 'string') {
      if (of === 'self') return scope.class_!;
      if (of === 'static') return scope.called ?? scope.class_!;
      if (of === 'parent') return scope.class_!.parent!;
      name = of;
    } else {
      name = yield* this.eval(of, scope);
      if (name instanceof PhpObject) return name.class_;
    }
    return (yield* this.classNamed(textOf(name))) ?? (yield* noClass(this, textOf(name)));
  }
  *classNamed(given: string): Sys<PhpClass | undefined> {
    const name = given.replace(/^\\/, '');
    const key = name.toLowerCase();
    const known = this.classes.get(key);
    if (known) return known;
    if (yield* this.late(key)) return this.classes.get(key);
    for (const loader of this.loaders) {
      yield* this.callValue(loader, { values: [name], refs: [], named: new Map() });
      const found = this.classes.get(key);
      if (found) return found;
    }
    return undefined;
  }
  canDeclare(decl: ClassDecl): boolean {
    const names = [decl.parent, ...decl.interfaces, ...decl.traits].filter(
      (name) => name !== undefined,
    );
    return names.every((name) => this.classes.has(name.toLowerCase()));
  }
  *anonymous(decl: ClassDecl, scope: Scope): Sys<PhpClass> {
    const key = `${this.file}:${decl.line}`;
    return this.classes.get(key) ?? (yield* this.declare(decl, scope, key));
  }

  *declare(decl: ClassDecl, _scope: Scope, key = decl.name.toLowerCase()): Sys<PhpClass> {
    const parent =
      decl.parent === undefined
        ? undefined
        : ((yield* this.classNamed(decl.parent)) ?? (yield* noClass(this, decl.parent)));
    const class_ = new PhpClass(decl.name, parent, decl);
    class_.kinds.add(decl.name.toLowerCase());
    for (const kind of parent?.kinds ?? []) class_.kinds.add(kind);
    if (parent) {
      for (const [name, method] of parent.methods) class_.methods.set(name, method);
      for (const [name, prop] of parent.props) class_.props.set(name, prop);
      for (const [name, ref] of parent.statics) class_.statics.set(name, ref);
    }
    for (const name of decl.interfaces) {
      const other = (yield* this.classNamed(name)) ?? (yield* noClass(this, name, 'Interface'));
      for (const kind of other.kinds) class_.kinds.add(kind);
    }
    if (decl.kind === 'enum') class_.kinds.add('unitenum');
    this.classes.set(key, class_);
    const parts = [decl];
    for (const name of decl.traits)
      parts.unshift(
        ...(yield* this.traitsOf(
          (yield* this.classNamed(name)) ?? (yield* noClass(this, name, 'Trait')),
        )),
      );
    for (const part of parts) {
      for (const method of part.methods)
        class_.methods.set(method.name.toLowerCase(), { decl: method, of: class_ });
      for (const { name, isStatic, visibility, type, isReadonly, preset } of part.props) {
        if (isStatic)
          class_.statics.set(
            name,
            new Ref(preset ? yield* this.eval(preset, this.scopeOf(class_)) : null),
          );
        else class_.props.set(name, { visibility, of: class_, type, isReadonly });
      }
      for (const param of part.methods.find(({ name }) => name.toLowerCase() === '__construct')
        ?.params ?? [])
        if (param.visibility !== undefined)
          class_.props.set(param.name, {
            visibility: param.visibility,
            of: class_,
            type: param.type,
            isReadonly: false,
          });
    }
    if (class_.methods.has('__tostring')) class_.kinds.add('stringable');
    for (const { name, value } of decl.cases) {
      const each = this.bare(class_);
      each.set('name', name);
      if (value) each.set('value', yield* this.eval(value, this.scopeOf(class_)));
      class_.constants.set(name, each);
    }
    return class_;
  }
  protected *traitsOf(trait: PhpClass): Sys<ClassDecl[]> {
    const found = [trait.decl];
    for (const name of trait.decl.traits) {
      const other = yield* this.classNamed(name);
      if (other) found.unshift(...(yield* this.traitsOf(other)));
    }
    return found;
  }

  methodOf(class_: PhpClass, name: string): Method | undefined {
    return class_.methods.get(name);
  }
  staticProp(class_: PhpClass, name: string): Ref {
    return (
      class_.statics.get(name) ??
      this.fail('Error', `Access to undeclared static property ${class_.name}::$${name}`)
    );
  }

  // --- objects

  bare(class_: PhpClass): PhpObject {
    return new PhpObject(class_, ++this.objects);
  }
  *create(class_: PhpClass, args: Arguments): Sys<PhpObject> {
    const { kind, isAbstract } = class_.decl;
    if (kind !== 'class' || isAbstract)
      this.fail(
        'Error',
        `Cannot instantiate ${kind === 'class' ? 'abstract class' : kind} ${class_.name}`,
      );
    const object = this.bare(class_);
    yield* this.presets(class_, object);
    if (class_.kinds.has('throwable')) this.placeError(object);
    const construct = this.methodOf(class_, '__construct');
    if (construct) yield* this.run(construct.decl, args, object, construct.of, class_);
    return object;
  }
  protected *presets(class_: PhpClass, object: PhpObject): Sys<void> {
    if (class_.parent) yield* this.presets(class_.parent, object);
    const traits: ClassDecl[] = [];
    for (const name of class_.decl.traits)
      traits.push(...(yield* this.traitsOf((yield* this.classNamed(name))!)));
    for (const decl of [...traits, class_.decl])
      for (const { name, preset, isStatic, type } of decl.props)
        if (!isStatic && (preset || !type))
          object.props.set(
            name,
            preset ? kept(yield* this.eval(preset, this.scopeOf(class_))) : null,
          );
  }
  /** Sets an exception's file, line and trace. Library frames are skipped, because real PHP has them in C. */
  placeError(object: PhpObject): void {
    const calls = this.calls.filter(({ file }) => !file.startsWith('library/'));
    const { file, line } = this.file.startsWith('library/') ? (calls.at(-1) ?? this) : this;
    const frames = calls.map(({ name, file, line, args }) => {
      const [, owner, kind, method] = /^(.*?)(::|->)(.*)$/.exec(name) ?? [];
      const place = { file, line, function: method ?? name };
      return record({
        ...place,
        ...(owner === undefined ? {} : { class: owner, type: kind! }),
        args: arrayOf(args),
      });
    });
    object.set('file', file);
    object.set('line', line);
    object.set('trace', arrayOf(frames.reverse()));
  }
  /** An error of PHP's own. */
  newError(name: string, text: string): PhpObject {
    const class_ = this.classes.get(name.toLowerCase()) ?? this.classes.get('error')!;
    const object = this.bare(class_);
    this.placeError(object);
    object.set('message', text);
    object.set('code', 0);
    object.set('previous', null);
    return object;
  }
  *cloned(value: Value): Sys<Value> {
    if (!(value instanceof PhpObject))
      return this.fail('Error', '__clone method called on non-object');
    const object = this.bare(value.class_);
    for (const [name, each] of value.props)
      object.props.set(name, each instanceof Ref ? each : kept(each));
    object.held = value.held;
    if (this.methodOf(value.class_, '__clone')) yield* this.callMethod(object, '__clone', []);
    return object;
  }

  protected allows(of: PhpObject, name: string, scope: Scope | undefined): boolean {
    const prop = of.class_.props.get(name);
    if (!prop || prop.visibility === 'public') return true;
    const from = scope?.class_;
    if (prop.visibility === 'private') return from === prop.of;
    return (
      from !== undefined &&
      (from.kinds.has(prop.of.name.toLowerCase()) || prop.of.kinds.has(from.name.toLowerCase()))
    );
  }
  *readProp(of: Value, name: string, scope: Scope): Sys<Value> {
    if (!(of instanceof PhpObject)) {
      this.complain('Warning', `Attempt to read property "${name}" on ${typeName(of)}`);
      return null;
    }
    const found = of.get(name);
    const allowed = this.allows(of, name, scope);
    if (found !== undefined && allowed) return found;
    if (this.methodOf(of.class_, '__get')) return yield* this.callMethod(of, '__get', [name]);
    const prop = of.class_.props.get(name);
    if (!allowed)
      return this.fail(
        'Error',
        `Cannot access ${prop!.visibility} property ${of.class_.name}::$${name}`,
      );
    if (prop?.type)
      return this.fail(
        'Error',
        `Typed property ${prop.of.name}::$${name} must not be accessed before initialization`,
      );
    this.complain('Warning', `Undefined property: ${of.class_.name}::$${name}`);
    return null;
  }
  *quietProp(of: PhpObject, name: string, scope: Scope): Sys<Value | undefined> {
    const found = of.get(name);
    if (found !== undefined && this.allows(of, name, scope)) return found;
    if (!this.methodOf(of.class_, '__isset')) return undefined;
    return truthOf(yield* this.callMethod(of, '__isset', [name]))
      ? yield* this.callMethod(of, '__get', [name])
      : undefined;
  }
  *writeProp(of: Value, name: string, value: Value, scope: Scope): Sys<void> {
    if (!(of instanceof PhpObject))
      return this.fail('Error', `Attempt to assign property "${name}" on ${typeName(of)}`);
    const prop = of.class_.props.get(name);
    const allowed = this.allows(of, name, scope);
    if ((!of.props.has(name) && !prop) || !allowed) {
      if (this.methodOf(of.class_, '__set')) {
        yield* this.callMethod(of, '__set', [name, value]);
        return;
      }
      if (!allowed)
        return this.fail(
          'Error',
          `Cannot access ${prop!.visibility} property ${of.class_.name}::$${name}`,
        );
      if (of.class_.decl.kind === 'enum')
        return this.fail('Error', `Cannot create dynamic property ${of.class_.name}::$${name}`);
    }
    if (prop?.isReadonly === true && of.props.has(name))
      return this.fail('Error', `Cannot modify readonly property ${of.class_.name}::$${name}`);
    const own = prop?.type
      ? yield* this.coerced(
          prop.type,
          value,
          () =>
            `Cannot assign ${typeName(value)} to property ${prop.of.name}::$${name} of type ${prop.type!.text}`,
        )
      : value;
    of.set(name, own);
    return undefined;
  }
  *propPlace(of: PhpObject, name: string, scope: Scope): Sys<Ref> {
    if (!this.allows(of, name, scope) || (!of.props.has(name) && this.methodOf(of.class_, '__get')))
      return new Ref(yield* this.readProp(of, name, scope));
    const found = of.props.get(name);
    if (found instanceof Ref) return found;
    return new Property(of, name);
  }
  visible(of: PhpObject, scope: Scope | undefined): PhpArray {
    const found = new PhpArray();
    for (const name of of.props.keys())
      if (this.allows(of, name, scope)) found.set(name, kept(of.get(name)!));
    return found;
  }
}
