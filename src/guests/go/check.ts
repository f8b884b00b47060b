/** Packages as a whole: what their names stand for, in whatever order they are declared (`types2/resolver.go`). */
import { StatementChecker } from './check-statements.ts';
import type { Compilation } from './check-base.ts';
import { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import type { Package } from './package.ts';
import type { Scope } from './scope.ts';
import type { ConstDecl, Decl, Expr, FuncDecl, TypeDecl, VarDecl } from './tree.ts';
import { INVALID, Named, Parameter, Pointer, Signature, Struct, under, type Type } from './type.ts';

export class Checker extends StatementChecker {
  /** Names whose declarations are being looked at, the last one innermost. */
  private readonly path: Entity[] = [];

  constructor(all: Compilation, package_: Package) {
    super(all, package_);
  }

  override settle(entity: Entity): void {
    if (entity.state === 'done' || !entity.decl) return;
    if (entity.state === 'busy') {
      this.circle(entity);
      return;
    }
    entity.state = 'busy';
    this.path.push(entity);
    const { decl } = entity;
    if (decl.k === 'type') this.settleType1(entity, decl);
    else
      this.elsewhere(entity, entity.scope!, () => {
        if (decl.k === 'const') this.settleConstant(entity, decl);
        else if (decl.k === 'var') this.settleVariable(entity, decl);
        else if (decl.k === 'func') this.settleFunction(entity, decl);
      });
    this.path.pop();
    entity.state = 'done';
  }

  private circle(entity: Entity): void {
    const { kind, name } = entity;
    if (kind === 'func' || (kind === 'type' && entity.type instanceof Named)) return;
    const from = this.path.slice(this.path.indexOf(entity));
    if (from.some((each) => each.kind === 'func')) return;
    entity.type ??= INVALID;
    const lines = from.map((each, i) => {
      const next = from[i + 1] ?? entity;
      return `\t${this.placeText(each.at)}: ${each.name} refers to ${next.name}`;
    });
    const text =
      from.length === 1
        ? `initialization cycle or refers to itself: ${name}`
        : `initialization cycle for ${name}\n${lines.join('\n')}`;
    this.wrong(entity.at, text);
  }

  private settleType1(entity: Entity, decl: TypeDecl): void {
    if (decl.isAlias) {
      entity.type = this.elsewhere(entity, entity.scope!, () => this.typeOf(decl.type));
      return;
    }
    const made = new Named(entity.name, entity.package_, entity);
    entity.type = made;
    made.resolve = () => {
      const scope =
        decl.params.length > 0
          ? this.parameterScope(entity.scope!, decl.params, undefined)
          : entity.scope!;
      return this.elsewhere(entity, scope, () => this.typeOf(decl.type));
    };
  }

  private settleConstant(entity: Entity, decl: ConstDecl): void {
    const i = decl.names.findIndex(({ name, at }) => name === entity.name && at === entity.at);
    const type = decl.type && this.typeOf(decl.type);
    const x = decl.values[i];
    entity.type = INVALID;
    if (!x) {
      this.wrong(entity.at, `missing init expr for ${entity.name}`);
      return;
    }
    this.iota = BigInt(decl.iota);
    const own = this.value(x);
    if (own === INVALID) return;
    if (x.value === undefined) {
      this.wrong(x, `${this.describe(x)} is not constant`);
      return;
    }
    if (type && !this.assign(x, type, 'constant declaration')) return;
    entity.type = x.type;
    entity.value = x.value;
  }

  private settleVariable(entity: Entity, decl: VarDecl): void {
    if (decl.made?.every((each) => each.type !== undefined)) return;
    const type = decl.type && this.variableType(decl.type);
    if (type) for (const each of decl.made!) each.type = type;
    const types = this.variables(decl, type);
    for (const [i, each] of decl.made!.entries()) {
      each.type ??= types[i] ?? INVALID;
      each.state = 'done';
      for (const need of entity.needs) each.needs.add(need);
    }
  }

  private settleFunction(entity: Entity, decl: FuncDecl): void {
    if (decl.params.length > 0) {
      const scope = this.parameterScope(this.scope, decl.params, undefined);
      entity.instances.set(
        'parameters',
        decl.params.map(({ name }) => scope.names.get(name.name)!.type),
      );
      entity.type = this.inScope(() => this.signature(decl.signature), scope);
      return;
    }
    const scope = decl.receiver ? this.receiverScope(entity, this.ownParameters(decl)) : this.scope;
    entity.type = this.inScope(() => this.signature(decl.signature), scope);
  }

  /** The parameters of a generic type stand for themselves in its methods. */
  private ownParameters({ receiver }: FuncDecl): Type[] {
    const entity = receiver && this.receiverEntity(receiver.type);
    if (entity?.decl?.k !== 'type' || entity.decl.params.length === 0) return [];
    let own = entity.instances.get('parameters') as Parameter[] | undefined;
    if (!own) {
      const scope = this.parameterScope(entity.scope!, entity.decl.params, undefined);
      own = entity.decl.params.map(({ name }) => scope.names.get(name.name)!.type as Parameter);
      entity.instances.set('parameters', own);
    }
    return own;
  }

  private receiverEntity(x: Expr): Entity | undefined {
    let at = x;
    while (at.k === 'star' || at.k === 'paren' || at.k === 'index') at = at.x;
    return at.k === 'name' ? this.package_.scope.names.get(at.name) : undefined;
  }

  protected override declareLocal(decl: Decl): void {
    if (decl.k === 'var') {
      const type = decl.type && this.variableType(decl.type);
      const types = this.variables(decl, type);
      decl.made = decl.names.map((name, i) => this.variable(name, types[i]!));
      return;
    }
    if (decl.k === 'const') {
      const made = decl.names.map((name) => {
        const entity = new Entity('const', name.name, name.at, this.package_);
        entity.depth = this.around!.depth;
        entity.decl = decl;
        const { iota } = this;
        this.settleConstant(entity, decl);
        this.iota = iota;
        entity.state = 'done';
        return entity;
      });
      for (const each of made) if (each.name !== '_') this.declareName(each);
      return;
    }
    if (decl.k !== 'type') return;
    const entity = new Entity('type', decl.name.name, decl.name.at, this.package_);
    entity.depth = this.around!.depth;
    entity.decl = decl;
    entity.scope = this.scope;
    this.declareName(entity);
    entity.state = 'done';
    if (decl.isAlias) {
      entity.type = this.typeOf(decl.type);
      return;
    }
    const made = new Named(decl.name.name, this.package_, entity);
    entity.type = made;
    const type =
      decl.params.length > 0
        ? this.inScope(
            () => this.typeOf(decl.type),
            this.parameterScope(this.scope, decl.params, undefined),
          )
        : this.typeOf(decl.type);
    made.underlying = under(type);
    this.endless(entity, made);
  }

  /** A struct cannot lie within itself. */
  private endless(entity: Entity, type: Named): void {
    const holds = (inner: Type, seen: Set<Type>): boolean => {
      if (inner === type) return true;
      if (seen.has(inner)) return false;
      seen.add(inner);
      const t = under(inner);
      if (t instanceof Struct) return t.fields.some((field) => holds(field.type, seen));
      return 'length' in t && 'of' in t && holds((t as unknown as { of: Type }).of, seen);
    };
    const t = type.underlying;
    const parts =
      t instanceof Struct ? t.fields.map((field) => field.type) : 'length' in t ? [t] : [];
    if (parts.some((part) => holds(part, new Set())))
      this.wrong(entity.at, `invalid recursive type: ${entity.name} refers to itself`);
  }

  // --- the package

  /** Looks at everything, for a program of somebody who wants to know. */
  checkAll(): void {
    const { names } = this.package_.scope;
    for (const entity of names.values()) {
      this.settle(entity);
      if (entity.type instanceof Named && entity.kind === 'type') {
        void entity.type.underlying;
        this.endless(entity, entity.type);
        this.checkMethods(entity, entity.type);
      }
    }
    for (const { file, scope } of this.package_.files) {
      for (const decl of file.declarations) if (decl.k === 'func') this.checkFunction(decl, scope);
      for (const entity of scope.names.values())
        if (!entity.used) {
          const { name, path } = entity.imported!;
          const shown = entity.name === name && path.replace(/.*\//, '') === name;
          this.wrong(
            entity.at,
            `${JSON.stringify(path)} imported${shown ? '' : ` as ${entity.name}`} and not used`,
          );
        }
    }
    if (this.package_.name === 'main' && !names.has('main'))
      this.all.complaints.push({ at: 0, text: 'function main is undeclared in the main package' });
  }

  private checkMethods(entity: Entity, { methods, underlying }: Named): void {
    if (!(underlying instanceof Struct)) return;
    for (const [name, method] of methods)
      if (underlying.fields.some((field) => field.name === name))
        this.wrong(
          method.at,
          `field and method with the same name ${name}\n\t${this.placeText(entity.at)}: other declaration of ${name}`,
        );
  }

  entityOf(decl: FuncDecl): Entity | undefined {
    const { name, receiver } = decl;
    if (!receiver) return this.package_.scope.names.get(name.name);
    const type = this.receiverEntity(receiver.type)?.type;
    return type instanceof Named ? type.methods.get(name.name) : undefined;
  }

  private checkFunction(decl: FuncDecl, scope: Scope): void {
    const found = this.entityOf(decl);
    if (decl.receiver) {
      const owner = this.receiverEntity(decl.receiver.type);
      if (!owner) {
        let x = decl.receiver.type;
        while (x.k === 'star' || x.k === 'paren' || x.k === 'index') x = x.x;
        this.wrong(x, `undefined: ${exprText(x)}`);
        return;
      }
    }
    if (!decl.body) {
      this.wrong(decl.name, 'missing function body');
      return;
    }
    const entity =
      found?.decl === decl
        ? found
        : new Entity('func', decl.name.name, decl.name.at, this.package_);
    if (entity !== found) {
      entity.decl = decl;
      entity.scope = scope;
    }
    this.settle(entity);
    this.functionOf(entity, undefined);
  }

  /** Looks at the body of a function, for certain types where it is generic. */
  functionOf(entity: Entity, args: readonly Type[] | undefined): Signature {
    const decl = entity.decl as FuncDecl;
    this.settle(entity);
    let scope = entity.scope!;
    if (decl.receiver) scope = this.receiverScope(entity, args ?? this.ownParameters(decl));
    else if (decl.params.length > 0) {
      const own = entity.instances.get('parameters') as readonly Type[];
      scope = this.parameterScope(scope, decl.params, args ?? own);
    }
    return this.elsewhere(entity, scope, () => {
      const type = this.signature(decl.signature);
      const receiver = decl.receiver && {
        name: decl.receiver.name,
        type: this.typeOf(decl.receiver.type),
      };
      this.body(decl.body!, type, decl.signature, 1, undefined, undefined, receiver);
      return type;
    });
  }

  pointee(type: Type): Type {
    return type instanceof Pointer ? type.of : type;
  }
}
