/** From written types to types, and what declared names stand for. */
import { CheckBase } from './check-base.ts';
import { wholeOf } from './constants.ts';
import { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { refuseOfModule } from './not-simulated.ts';
import { Scope } from './scope.ts';
import {
  isComparable,
  missingMethod,
  needsPointer,
  unsatisfied,
  type MethodTypes,
} from './type-sets.ts';
import type {
  Expr,
  Field,
  FuncDecl,
  FunctionType,
  InterfaceOf,
  StructOf,
  TypeDecl,
  TypeParam,
} from './tree.ts';
import {
  INVALID,
  Interface,
  Named,
  Parameter,
  Pointer,
  Slice,
  Struct,
  under,
  type Method,
  type Signature,
  type StructField,
  type Term,
  type Type,
} from './type.ts';

const LENGTH_MAX = 50_000_000;

export abstract class TypeChecker extends CheckBase implements MethodTypes {
  protected abstract constantOf(x: Expr): bigint | undefined;
  /** Finds out what a name of a package is, if that is not known yet. */
  abstract settle(entity: Entity): void;

  /** Looks a name up, and notes that it is used. */
  protected find(x: Expr & { k: 'name' }): Entity | undefined {
    const found = this.scope.find(x.name);
    if (!found) return undefined;
    x.entity = found;
    found.used = true;
    if (found.package_ && found.depth === 0 && found.kind !== 'package') {
      this.settle(found);
      this.user?.needs.add(found);
    }
    return found;
  }

  /** The type that an expression names. */
  typeOf(x: Expr): Type {
    const type = this.readType(x);
    x.type = type;
    x.mode = 'type';
    return type;
  }

  private bad(at: number | Expr, text: string): Type {
    this.wrong(at, text);
    return INVALID;
  }

  private readType(x: Expr): Type {
    const { table } = this;
    switch (x.k) {
      case 'name': {
        if (x.name === '_') return this.bad(x, 'cannot use _ as value or type');
        const entity = this.find(x);
        if (!entity) return this.bad(x, `undefined: ${x.name}`);
        return this.entityType(x, entity);
      }
      case 'selector': {
        const entity = this.imported(x);
        if (entity === 'unknown') return INVALID;
        if (!entity) return this.bad(x, `${exprText(x)} is not a type`);
        return this.entityType(x, entity);
      }
      case 'index':
        return this.instance(x);
      case 'paren':
        return this.typeOf(x.x);
      case 'star':
        return table.pointer(this.typeOf(x.x));
      case 'array': {
        if (!x.length) return table.slice(this.typeOf(x.of));
        if (x.length === '...')
          return this.bad(x, 'invalid use of [...] array (outside a composite literal)');
        return this.arrayType(x.length, this.typeOf(x.of));
      }
      case 'map': {
        const key = this.typeOf(x.key);
        if (!(key instanceof Named || key instanceof Parameter) && !isComparable(key))
          return this.bad(x.key, `invalid map key type ${this.text(key)}`);
        return table.map(key, this.typeOf(x.of));
      }
      case 'chan':
        return table.chan(x.way, this.typeOf(x.of));
      case 'struct':
        return this.structType(x);
      case 'signature':
        return this.signature(x);
      case 'interface':
        return this.interfaceType(x);
      case 'bad':
        return INVALID;
      default:
        return this.bad(x, `${exprText(x)} is not a type`);
    }
  }

  private arrayType(x: Expr, of: Type): Type {
    const entity = x.k === 'name' ? this.scope.find(x.name) : undefined;
    const used = entity?.used;
    const length = this.constantOf(x);
    if (entity && used !== undefined && length === undefined) entity.used = used;
    if (length === undefined) {
      if (x.type === INVALID) return INVALID;
      return this.bad(x, `invalid array length ${exprText(x)}`);
    }
    if (length < 0n)
      return this.bad(x, `invalid array length ${exprText(x)} (untyped int constant)`);
    return this.table.array(Number(length > LENGTH_MAX ? LENGTH_MAX : length), of);
  }

  /** `pkg.Name`: nothing if that is no package, `unknown` if it was complained about. */
  protected imported(x: Expr & { k: 'selector' }): Entity | 'unknown' | undefined {
    if (x.x.k !== 'name') return undefined;
    const found = this.scope.find(x.x.name);
    if (found?.kind !== 'package') {
      if (!found) {
        this.wrong(x.x, `undefined: ${x.x.name}`);
        return 'unknown';
      }
      return undefined;
    }
    found.used = true;
    x.x.entity = found;
    const { name } = x.name;
    const names = found.imported!.scope.names;
    const entity = names.get(name);
    if (entity && /^[A-Z]/.test(name)) {
      this.settle(entity);
      this.user?.needs.add(entity);
      x.name.entity = entity;
      return entity;
    }
    this.unknownName(x, found, entity);
    return 'unknown';
  }

  private unknownName(x: Expr & { k: 'selector' }, of: Entity, entity: Entity | undefined): void {
    const { name } = x.name;
    const full = `${of.name}.${name}`;
    const { names } = of.imported!.scope;
    const other = [...names.keys()].find(
      (each) => /^[A-Z]/.test(each) && each.toLowerCase() === name.toLowerCase(),
    );
    if (!other && !entity) refuseOfModule(of.imported, name);
    const why = other
      ? `undefined: ${full} (but have ${other})`
      : entity
        ? `name ${name} not exported by package ${of.imported!.name}`
        : `undefined: ${full}`;
    this.wrong(x.name, why);
  }

  private entityType(x: Expr, entity: Entity): Type {
    if (entity.kind === 'package')
      return this.bad(x, `${exprText(x)} (package name) is not a type`);
    if (entity.kind !== 'type') {
      const what = entity.kind === 'var' && entity.depth > 0 ? ' (local variable)' : '';
      return this.bad(x, `${exprText(x)}${what} is not a type`);
    }
    const { decl } = entity;
    if (decl?.k === 'type' && decl.params.length > 0 && !decl.isAlias) {
      const names = decl.params
        .map(({ name, type }) => `${name.name} ${exprText(type)}`)
        .join(', ');
      return this.bad(x, `cannot use generic type ${entity.name}[${names}] without instantiation`);
    }
    return entity.type ?? INVALID;
  }

  private instance(x: Expr & { k: 'index' }): Type {
    const entity =
      x.x.k === 'name' ? this.find(x.x) : x.x.k === 'selector' ? this.imported(x.x) : undefined;
    if (!entity) return this.bad(x, `undefined: ${exprText(x.x)}`);
    if (entity === 'unknown') return INVALID;
    const { decl } = entity;
    const args = x.indices.map((each) => this.typeOf(each));
    if (entity.kind !== 'type' || decl?.k !== 'type' || decl.params.length === 0)
      return this.bad(x, `${exprText(x.x)} is not a generic type`);
    if (args.includes(INVALID)) return INVALID;
    if (args.length !== decl.params.length) {
      const [less, at] =
        args.length < decl.params.length ? ['not enough', x.end] : ['too many', x.indices.at(-1)!];
      return this.bad(
        at,
        `${less} type arguments for type ${entity.name}: have ${args.length}, want ${decl.params.length}`,
      );
    }
    const type = this.instantiateType(entity, args);
    this.checkArguments(entity, decl.params, args, x.indices);
    return type;
  }

  /** Complains about the first type that is none that a parameter may be. */
  protected checkArguments(
    entity: Entity,
    params: readonly TypeParam[],
    args: readonly Type[],
    at: readonly (Expr | number)[],
  ): boolean {
    const scope = this.parameterScope(entity.scope!, params, args);
    for (const [i, { type }] of params.entries()) {
      const constraint = this.elsewhere(entity, scope, () => this.typeOf(type));
      const why = unsatisfied(args[i]!, constraint, this.package_, this);
      if (why === undefined) continue;
      this.wrong(at[i] ?? at[0]!, why);
      return false;
    }
    return true;
  }

  /** `List[int]`, made once. */
  instantiateType(entity: Entity, args: readonly Type[]): Named {
    const key = args.map(({ id }) => id).join(',');
    const known = entity.instances.get(key) as Named | undefined;
    if (known) return known;
    const decl = entity.decl as TypeDecl;
    const made = new Named(entity.name, entity.package_, entity, args);
    entity.instances.set(key, made);
    for (const [name, method] of (entity.type as Named).methods) made.methods.set(name, method);
    made.resolve = () =>
      this.elsewhere(entity, this.parameterScope(entity.scope!, decl.params, args), () =>
        this.typeOf(decl.type),
      );
    return made;
  }

  /** Reads something where a name was declared. */
  elsewhere<T>(entity: Entity, scope: Scope, work: () => T): T {
    const { package_, around, iota, user } = this;
    this.package_ = entity.package_ ?? package_;
    this.around = undefined;
    this.iota = undefined;
    this.user = entity.depth === 0 ? entity : user;
    try {
      return this.inScope(work, scope);
    } finally {
      Object.assign(this, { package_, around, iota, user });
    }
  }

  /** Names of type parameters, for types or for themselves. */
  parameterScope(
    outer: Scope,
    params: readonly TypeParam[],
    args: readonly Type[] | undefined,
  ): Scope {
    const scope = new Scope(outer);
    const made: Parameter[] = [];
    for (const [i, { name }] of params.entries()) {
      const entity = new Entity('type', name.name, name.at, this.package_);
      entity.state = 'done';
      entity.depth = 1;
      entity.used = true;
      const own = new Parameter(name.name);
      made.push(own);
      entity.type = args?.[i] ?? own;
      scope.names.set(name.name, entity);
    }
    if (!args)
      this.inScope(() => {
        for (const [i, { type }] of params.entries()) made[i]!.constraint = this.typeOf(type);
      }, scope);
    return scope;
  }

  private structType(x: StructOf): Type {
    const fields: StructField[] = [];
    const seen = new Map<string, number>();
    for (const { name, type: written, tag = '' } of x.fields) {
      const type = this.typeOf(written);
      const own = name ?? embeddedName(written);
      const before = seen.get(own.name);
      if (before !== undefined && own.name !== '_')
        this.wrong(
          own.at,
          `${own.name} redeclared\n\t${this.placeText(before)}: other declaration of ${own.name}`,
        );
      seen.set(own.name, own.at);
      fields.push({ name: own.name, type, isEmbedded: !name, tag, package_: this.package_ });
    }
    return this.table.struct(fields);
  }

  /** A place within a message: the reporter writes it out. */
  placeText(at: number): string {
    return `\0${at}\0`;
  }

  /** The type of a variable, which no constraint can be. */
  variableType(x: Expr): Type {
    const type = this.typeOf(x);
    const t = type instanceof Parameter ? undefined : under(type);
    if (!(t instanceof Interface) || (t.terms.length === 0 && !t.isComparable)) return type;
    const why = t.terms.length > 0 ? 'contains type constraints' : 'is (or embeds) comparable';
    return this.bad(
      x,
      `cannot use type ${this.text(type)} outside a type constraint: interface ${why}`,
    );
  }

  private listTypes(fields: readonly Field[]): { types: Type[]; names: string[]; rest: boolean } {
    const types: Type[] = [];
    const names: string[] = [];
    let rest = false;
    for (const [i, { name, type: written }] of fields.entries()) {
      if (written.k === 'ellipsis') {
        if (i === fields.length - 1) rest = true;
        else this.wrong(written, 'can only use ... with final parameter in list');
        types.push(this.table.slice(this.typeOf(written.of)));
      } else types.push(this.variableType(written));
      names.push(name?.name ?? '');
    }
    return { types, names, rest };
  }

  signature({ params, results }: FunctionType): Signature {
    const given = this.listTypes(params);
    const out = this.listTypes(results);
    return this.table.signature(given.types, out.types, given.rest, given.names, out.names);
  }

  private interfaceType(x: InterfaceOf): Type {
    const methods: Method[] = [];
    const terms: Term[][] = [];
    let isComparable = false;
    for (const { name, type } of x.methods) {
      if (methods.some((each) => each.name === name.name))
        this.wrong(name, `duplicate method ${name.name}`);
      methods.push({ name: name.name, type: this.signature(type), package_: this.package_ });
    }
    for (const union of x.terms) {
      const read = union.map(({ tilde, type }) => ({ tilde, type: this.typeOf(type) }));
      const [only] = read;
      const inner = only && read.length === 1 && !only.tilde ? under(only.type) : undefined;
      if (!(inner instanceof Interface)) {
        if (read.every(({ type }) => type !== INVALID)) terms.push(read);
        continue;
      }
      for (const method of inner.methods)
        if (!methods.some((each) => each.name === method.name)) methods.push(method);
      terms.push(...(inner.terms as Term[][]));
      isComparable ||= inner.isComparable;
    }
    return this.table.interface(methods, terms, isComparable);
  }

  /** The type of a method for one receiver, whose type arguments it may use. */
  signatureOf(method: Entity, owner: Type): Signature {
    const decl = method.decl as FuncDecl;
    const args = owner instanceof Named ? owner.args : [];
    if (args.length === 0) {
      this.settle(method);
      return method.type as Signature;
    }
    const key = args.map(({ id }) => id).join(',');
    const known = method.instances.get(`type ${key}`) as Signature | undefined;
    if (known) return known;
    const scope = this.receiverScope(method, args);
    const made = this.elsewhere(method, scope, () => this.signature(decl.signature));
    method.instances.set(`type ${key}`, made);
    return made;
  }

  /** Binds the names that a receiver `(s *Stack[T])` gives to the type's parameters. */
  receiverScope(method: Entity, args: readonly Type[]): Scope {
    const scope = new Scope(method.scope);
    let written = (method.decl as FuncDecl).receiver?.type;
    while (written?.k === 'star' || written?.k === 'paren') written = written.x;
    if (written?.k !== 'index') return scope;
    for (const [i, each] of written.indices.entries()) {
      if (each.k !== 'name') continue;
      const entity = new Entity('type', each.name, each.at, this.package_);
      Object.assign(entity, { state: 'done', depth: 1, used: true, type: args[i] ?? INVALID });
      scope.names.set(each.name, entity);
    }
    return scope;
  }

  /** Why a value cannot stand for an interface. */
  protected lacks(type: Type, wanted: Type): string | undefined {
    return missingMethod(type, wanted, this.package_, this);
  }

  isPointerMethod(method: Entity): boolean {
    return needsPointer(method);
  }

  protected wholeConstant(x: Expr): bigint | undefined {
    return x.value === undefined ? undefined : wholeOf(x.value);
  }
}

function embeddedName(x: Expr): { readonly name: string; readonly at: number } {
  switch (x.k) {
    case 'name':
      return x;
    case 'selector':
      return x.name;
    case 'star':
    case 'paren':
    case 'index':
      return embeddedName(x.x);
    default:
      return { name: '_', at: x.at };
  }
}

export const fieldsOf = (type: Type): readonly StructField[] => {
  const t = under(type);
  return t instanceof Struct ? t.fields : [];
};
export const pointedTo = (type: Type): Type => (type instanceof Pointer ? type.of : type);
export const isBytes = (type: Type): boolean => {
  const t = under(type);
  return t instanceof Slice && /^(?:u?int8)$/.test((under(t.of) as { kind?: string }).kind ?? '');
};
