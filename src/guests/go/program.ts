/** A compiled Go program: its packages and the functions that its code calls, each created on first use. */
import { CLONE } from '../../lib/base/index.ts';
import { Checker } from './check.ts';
import type { Compilation } from './check-base.ts';
import { Func, type Code } from './code.ts';
import { Entity } from './entities.ts';
import { FunctionWriter, NativeWriter } from './generate.ts';
import type { Linker } from './generate-base.ts';
import { zeroOf } from './layout.ts';
import type { Native } from './native.ts';
import type { Package } from './package.ts';
import { parseFile } from './parse.ts';
import { needsPointer } from './type-sets.ts';
import { NotSimulated } from './not-simulated.ts';
import { Scope } from './scope.ts';
import { Sources, toBytes, type Complaint, type SourceFile } from './sources.ts';
import type { Block, Decl, File, FuncDecl, VarDecl } from './tree.ts';
import { typeText } from './type-text.ts';
import { TypeTable } from './type-table.ts';
import { INVALID, isString, Named, type Signature, type Type } from './type.ts';
import { makeUniverse } from './universe.ts';

/** The texts of one package. */
export interface PackageText {
  readonly path: string;
  readonly isLibrary: boolean;
  readonly version: number;
  readonly files: readonly {
    readonly name: string;
    readonly path: string;
    readonly text: string;
  }[];
}
export type FindPackage = (path: string) => PackageText | undefined;
export type Natives = ReadonlyMap<string, Native>;

export class Program implements Compilation, Linker {
  private readonly find: FindPackage;
  private readonly natives: Natives;
  readonly release: string;
  readonly given: Readonly<Record<string, string>>;
  readonly sources = new Sources();
  readonly table = new TypeTable();
  readonly universe = makeUniverse(this.table);
  readonly complaints: Complaint[] = [];
  readonly packages = new Map<string, Package>();
  /** In the order in which they begin. */
  readonly order: Package[] = [];
  private readonly checkers = new Map<Package, Checker>();
  private slots = 0;

  constructor(
    find: FindPackage,
    natives: Natives,
    release: string,
    given: Readonly<Record<string, string>>,
  ) {
    this.find = find;
    this.natives = natives;
    this.release = release;
    this.given = given;
  }

  [CLONE](): this {
    return this;
  }

  /** The type of what the runtime panics with. */
  get runtimeError(): Type {
    return this.load('runtime')!.scope.names.get('errorString')!.type!;
  }
  /** A function of the library by its name. */
  library(path: string, name: string): Func {
    return this.func(this.load(path)!.scope.names.get(name)!, undefined);
  }

  checkerOf(package_: Package): Checker {
    let checker = this.checkers.get(package_);
    if (!checker) {
      checker = new Checker(this, package_);
      this.checkers.set(package_, checker);
    }
    return checker;
  }

  // --- packages

  load(path: string): Package | undefined {
    const known = this.packages.get(path);
    if (known) return known;
    const text = this.find(path);
    return text && this.read(text);
  }

  read(text: PackageText): Package | undefined {
    const files: { file: File; source: SourceFile }[] = [];
    for (const each of text.files) {
      const source = this.sources.add(each.name, each.path, toBytes(each.text));
      const file = parseFile(source, this.complaints);
      if (file) files.push({ file, source });
    }
    if (files.length < text.files.length || files.length === 0) return undefined;
    const scope = new Scope(this.universe.scope);
    const imports: Package[] = [];
    const package_: Package = {
      path: text.path,
      name: files[0]!.file.package.name,
      isLibrary: text.isLibrary,
      version: text.version,
      scope,
      imports,
      files: files.map(({ file }) => ({ file, scope: new Scope(scope) })),
      variables: [],
      inits: [],
    };
    this.packages.set(text.path, package_);
    for (const each of package_.files) this.import(package_, each, imports);
    const methods: [FuncDecl, Scope][] = [];
    for (const { file, scope: own } of package_.files)
      for (const decl of file.declarations) this.declareName(package_, decl, own, methods);
    for (const [decl, own] of methods) this.method(package_, decl, own);
    this.order.push(package_);
    return package_;
  }

  private import(
    package_: Package,
    { file, scope }: Package['files'][number],
    imports: Package[],
  ): void {
    for (const decl of file.declarations) {
      if (decl.k !== 'import') continue;
      const found = this.load(decl.path);
      if (!found) {
        if (this.complaints.length === 0)
          this.complaints.push({ at: decl.pathAt, text: `package ${decl.path} is not in std` });
        continue;
      }
      imports.push(found);
      const name = decl.name?.name ?? found.name;
      if (name === '_') continue;
      if (name === '.') throw new NotSimulated('import . "..."');
      const entity = new Entity('package', name, decl.name?.at ?? decl.pathAt, package_);
      entity.imported = found;
      entity.state = 'done';
      const before = scope.names.get(name);
      if (before)
        this.complaints.push({
          at: decl.pathAt,
          text: `${name} redeclared in this block\n\t\0${before.at}\0: other declaration of ${name}`,
        });
      scope.names.set(name, entity);
    }
  }

  private declareName(
    package_: Package,
    decl: Decl,
    scope: Scope,
    methods: [FuncDecl, Scope][],
  ): void {
    const add = (kind: Entity['kind'], name: { readonly name: string; readonly at: number }) => {
      const entity = new Entity(kind, name.name, name.at, package_);
      entity.decl = decl as FuncDecl;
      entity.scope = scope;
      const before = package_.scope.names.get(name.name);
      if (before && name.name !== '_')
        this.complaints.push({
          at: name.at,
          text: `${name.name} redeclared in this block\n\t\0${before.at}\0: other declaration of ${name.name}`,
        });
      if (name.name !== '_') package_.scope.names.set(name.name, entity);
      return entity;
    };
    if (decl.k === 'func') {
      if (decl.receiver) methods.push([decl, scope]);
      else if (decl.name.name === 'init') package_.inits.push({ decl, scope });
      else add('func', decl.name);
    } else if (decl.k === 'type') add('type', decl.name);
    else if (decl.k === 'const') for (const name of decl.names) add('const', name);
    else if (decl.k === 'var') {
      const made = decl.names.map((name) => {
        const entity = add('var', name);
        entity.slot = this.slots++;
        return entity;
      });
      decl.made = made;
      package_.variables.push(...made);
    }
  }

  private method(package_: Package, decl: FuncDecl, scope: Scope): void {
    let x = decl.receiver!.type;
    while (x.k === 'star' || x.k === 'paren' || x.k === 'index') x = x.x;
    const owner = x.k === 'name' ? package_.scope.names.get(x.name) : undefined;
    if (!owner) return;
    this.checkerOf(package_).settle(owner);
    if (!(owner.type instanceof Named)) return;
    const entity = new Entity('func', decl.name.name, decl.name.at, package_);
    entity.decl = decl;
    entity.scope = scope;
    const { methods } = owner.type;
    const before = methods.get(entity.name);
    if (before)
      this.complaints.push({
        at: entity.at,
        text: `method ${owner.name}.${entity.name} already declared at \0${before.at}\0`,
      });
    methods.set(entity.name, entity);
  }

  // --- functions

  func(entity: Entity, types: readonly Type[] | undefined): Func {
    const key = `func ${types?.map(({ id }) => id).join(',') ?? ''}`;
    const known = entity.instances.get(key) as Func | undefined;
    if (known) return known;
    const decl = entity.decl as FuncDecl;
    const name = this.nameOf(entity, decl);
    const native = decl.body ? undefined : this.natives.get(name);
    if (!decl.body && !native) throw new NotSimulated(name);
    const isValue = decl.receiver && !needsPointer(entity);
    const made = new Func(
      name,
      decl.signature.params.length + (decl.receiver ? 1 : 0),
      entity,
      types,
      native,
      isValue ? (this.receiverType(entity, decl) ?? INVALID) : undefined,
      decl.signature.results.length,
    );
    entity.instances.set(key, made);
    return made;
  }

  private receiverType(entity: Entity, decl: FuncDecl): Type | undefined {
    let x = decl.receiver!.type;
    while (x.k === 'paren' || x.k === 'index') x = x.x;
    return x.k === 'name' ? entity.package_!.scope.names.get(x.name)?.type : undefined;
  }

  private nameOf(entity: Entity, { receiver, params }: FuncDecl): string {
    const path = entity.package_!.name === 'main' ? 'main' : entity.package_!.path;
    const generic = params.length > 0 ? '[...]' : '';
    if (!receiver) return `${path}.${entity.name}${generic}`;
    let x = receiver.type;
    const isPointer = x.k === 'star';
    while (x.k === 'star' || x.k === 'paren') x = x.x;
    const own =
      x.k === 'index' ? `${(x.x as { name: string }).name}[...]` : (x as { name: string }).name;
    return `${path}.${isPointer ? `(*${own})` : own}.${entity.name}`;
  }

  inner(name: string, params: number, code: Code): Func {
    const made = new Func(name, params, undefined, undefined, undefined, undefined, code.results);
    made.code = code;
    return made;
  }

  /** The code of a function, made now if it is called for the first time. */
  codeOf(fn: Func): Code {
    if (fn.code) return fn.code;
    if (fn.native) return (fn.code = new NativeWriter().write(fn));
    const entity = fn.entity!;
    const decl = entity.decl as FuncDecl;
    const checker = this.checkerOf(entity.package_!);
    checker.isQuiet = true;
    const type = checker.functionOf(entity, fn.types);
    const writer = new FunctionWriter(this, {
      name: fn.name,
      count: 0,
      version: entity.package_!.version,
    });
    fn.code = writer.write(decl.body!, type, decl.signature, decl.receiver, []);
    return fn.code;
  }

  /** What runs before `main`: variables in the order in which they need each other, then `init`. */
  starts(package_: Package): Func[] {
    const checker = this.checkerOf(package_);
    checker.isQuiet = true;
    const made: Func[] = [];
    for (const decl of this.inOrder(package_, checker)) {
      if (this.isGiven(package_, decl)) continue;
      const { at } = decl;
      const block: Block = {
        k: 'block',
        at,
        end: at,
        list: [
          {
            k: 'assign',
            at,
            op: '=',
            opAt: at,
            left: decl.names.map((name, i) => ({
              ...name,
              entity: decl.made![i],
              type: decl.made![i]!.type,
              mode: 'variable',
            })),
            right: decl.values,
          },
        ],
      };
      made.push(this.startOf(package_, block));
    }
    for (const [i, { decl, scope }] of package_.inits.entries()) {
      const entity = new Entity('func', `init.${i}`, decl.at, package_);
      entity.decl = decl;
      entity.scope = scope;
      made.push(this.func(entity, undefined));
    }
    return made;
  }

  /** What variables hold before anything has run. */
  firstValues(): unknown[] {
    const values = new Array<unknown>(this.slots).fill(null);
    for (const { name, path, variables } of this.order)
      for (const { slot, type, name: own } of variables) {
        const text = this.given[`${name === 'main' ? 'main' : path}.${own}`];
        values[slot] =
          text === undefined || !type || !isString(type) ? zeroOf(type!) : toBytes(text);
      }
    return values;
  }

  /** The linker's word counts more than that of a variable's declaration. */
  private isGiven({ name, path }: Package, decl: VarDecl): boolean {
    const full = `${name === 'main' ? 'main' : path}.${decl.names[0]!.name}`;
    return Object.hasOwn(this.given, full) && typeof decl.values[0]!.value === 'string';
  }

  /** All packages begin, those that others need first; then `main`. */
  startsOfAll({ main }: { readonly main: string }): Func[] {
    const functions = this.order.flatMap((each) => this.starts(each));
    const entity = this.packages.get(main)!.scope.names.get('main')!;
    return [...functions, this.func(entity, undefined)];
  }

  private startOf(package_: Package, block: Block): Func {
    const name = `${package_.path}.init`;
    const writer = new FunctionWriter(this, {
      name: `${package_.path}.glob.`,
      count: 0,
      version: package_.version,
    });
    const written = { k: 'signature', at: block.at, params: [], results: [] } as const;
    const type = { params: [], results: [] } as unknown as Signature;
    return this.inner(name, 0, writer.write(block, type, written, undefined, []));
  }

  private inOrder(package_: Package, checker: Checker): VarDecl[] {
    const found: VarDecl[] = [];
    const seen = new Set<Entity>();
    const visit = (entity: Entity): void => {
      const pending = [entity];
      // Functions are looked at for the variables that they use.
      if (seen.has(entity)) return;
      seen.add(entity);
      for (let at = pending.pop(); at; at = pending.pop()) {
        if (at.kind === 'func' && at.decl?.k === 'func' && at.decl.body && !package_.isLibrary)
          checker.functionOf(at, undefined);
        for (const need of at.needs) {
          if (need.package_ !== package_ || seen.has(need)) continue;
          if (need.kind === 'var') visit(need);
          else if (need.kind === 'func') {
            seen.add(need);
            pending.push(need);
          }
        }
      }
      const { decl } = entity;
      if (
        entity.kind === 'var' &&
        decl?.k === 'var' &&
        decl.values.length > 0 &&
        !found.includes(decl)
      )
        found.push(decl);
    };
    for (const entity of package_.variables) {
      checker.settle(entity);
      visit(entity);
    }
    return found;
  }

  typeText(type: Type): string {
    return typeText(type);
  }
}
