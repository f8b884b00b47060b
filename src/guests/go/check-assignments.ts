/** Variables, and what is given to them (`types2/assignments.go`). */
import { CallChecker } from './check-calls.ts';
import { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { unparen, type Assign, type Expr, type Name, type Return, type VarDecl } from './tree.ts';
import { BOOL, defaultType, INVALID, isBoolean, isUntyped, Tuple, type Type } from './type.ts';

const plural = (count: number, word: string) => `${count} ${word}${count === 1 ? '' : 's'}`;

export abstract class AssignmentChecker extends CallChecker {
  /** Variables that have to be used. */
  protected locals: Entity[] = [];
  /** Makes a variable of this function, and declares it. */
  protected variable(name: Name, type: Type): Entity {
    const entity = new Entity('var', name.name, name.at, this.package_);
    entity.type = type;
    entity.state = 'done';
    entity.depth = this.around?.depth ?? 1;
    name.entity = entity;
    name.type = type;
    if (name.name === '_') return entity;
    this.declareName(entity);
    return entity;
  }

  protected declareName(entity: Entity): void {
    const before = this.scope.names.get(entity.name);
    if (before)
      this.wrong(
        entity.at,
        `${entity.name} redeclared in this block\n\t${this.placeText(before.at)}: other declaration of ${entity.name}`,
      );
    this.scope.names.set(entity.name, entity);
    if (entity.kind === 'var') this.locals.push(entity);
  }

  protected returned(s: Return): void {
    const { results, named } = this.around!;
    if (s.results.length === 0) {
      if (results.length > 0 && !named)
        this.wrong(s.at, `not enough return values\n\thave ()\n\twant ${this.list(results)}`);
      return;
    }
    const given = this.values(s.results, results);
    if (!given) return;
    if (given.length !== results.length) {
      const [less, at] =
        given.length < results.length
          ? ['not enough', s.results.at(-1)!]
          : ['too many', s.results[results.length] ?? s.results[0]!];
      const have = given.map((type) => this.shortType(type)).join(', ');
      this.wrong(at, `${less} return values\n\thave (${have})\n\twant ${this.list(results)}`);
      return;
    }
    this.giveAll(s.results, given, results, 'return statement');
  }
  protected list(types: readonly Type[]): string {
    return `(${types.map((type) => this.text(type)).join(', ')})`;
  }

  /** Finds out about several values, or the several of one call. */
  protected values(
    list: readonly Expr[],
    hints: readonly (Type | undefined)[],
  ): Type[] | undefined {
    const [first] = list;
    if (list.length === 1) {
      this.expression(first!, hints[0]);
      if (first!.type instanceof Tuple && first!.mode !== 'novalue') return [...first!.type.items];
      if (!this.isSingle(first!)) return undefined;
    } else for (const [i, each] of list.entries()) this.value(each, hints[i]);
    return list.some((each) => each.type === INVALID) ? undefined : list.map((each) => each.type!);
  }

  protected giveAll(
    list: readonly Expr[],
    given: readonly Type[],
    to: readonly (Type | undefined)[],
    context: string,
  ): void {
    for (const [i, type] of to.entries()) {
      if (!type) continue;
      if (list.length === to.length) {
        this.assign(list[i]!, type, context);
        continue;
      }
      const why = this.refusal(given[i]!, type);
      if (why !== undefined)
        this.wrong(
          list[0]!,
          `cannot use ${exprText(list[0]!)} (value of type ${this.text(given[i]!)}) as ${this.text(type)} value in ${context}${why && `: ${why}`}`,
        );
    }
  }

  /** Complains unless something can be assigned to. */
  protected assignable(x: Expr): boolean {
    const inner = unparen(x);
    if (x.mode === 'variable' || x.mode === 'mapindex') return true;
    if (inner.k === 'selector' && unparen(inner.x).mode === 'mapindex')
      this.wrong(x, `cannot assign to struct field ${exprText(x)} in map`);
    else
      this.wrong(
        x,
        `cannot assign to ${exprText(x)} (neither addressable nor a map index expression)`,
      );
    return false;
  }

  /** The type of what is assigned to; nothing for `_`, which takes everything. */
  protected target(x: Expr): Type | undefined {
    const inner = unparen(x);
    if (inner.k === 'name') {
      if (inner.name === '_') {
        inner.entity = undefined;
        return undefined;
      }
      const entity = this.scope.find(inner.name);
      // To be assigned to is not to be used.
      if (entity?.kind === 'var' && entity.depth > 0) {
        const { used } = entity;
        const type = this.value(x);
        entity.used = used;
        return type;
      }
    }
    const type = this.value(x);
    if (type === INVALID) return type;
    return this.assignable(x) ? type : INVALID;
  }

  protected assignment(s: Assign): void {
    if (s.op === ':=') return this.define(s);
    const [first] = s.left;
    if (s.op !== '=') {
      const binary: Expr = {
        k: 'binary',
        at: s.at,
        op: s.op,
        x: first!,
        y: s.right[0]!,
        opAt: s.opAt,
        assigns: true,
      };
      const type = this.value(binary);
      if (type === INVALID) return undefined;
      this.value(first!);
      this.assignable(first!);
      if (isUntyped(type)) this.assign(binary, first!.type!, 'assignment');
      return undefined;
    }
    const to = s.left.map((each) => this.target(each));
    this.distribute(s.left, s.right, to);
    return undefined;
  }

  /** Gives values to places; `v, ok =` counts as two values. */
  protected distribute(
    left: readonly Expr[],
    right: readonly Expr[],
    to: readonly (Type | undefined)[],
    context = 'assignment',
  ): readonly Type[] | undefined {
    const [only] = right;
    if (left.length === 2 && right.length === 1) {
      this.expression(only!);
      const inner = unparen(only!);
      if (only!.mode === 'commaok' || only!.mode === 'mapindex') {
        inner.mode = 'commaok';
        if (inner.type === INVALID) return undefined;
        const types = [inner.type!, BOOL];
        for (const [i, type] of to.entries()) {
          const why = type && type !== INVALID ? this.refusal(types[i]!, type) : undefined;
          if (why !== undefined && !(i === 1 && isBoolean(type!)))
            this.wrong(
              only!,
              `cannot use ${exprText(only!)} (value of type ${this.text(types[i]!)}) as ${this.text(type!)} value in ${context}${why && `: ${why}`}`,
            );
        }
        inner.pair = true;
        return types;
      }
    }
    const given = this.values(right, to);
    if (!given) return undefined;
    if (given.length !== left.length) {
      const fn = right.length === 1 && only!.k === 'call' ? exprText(only!.fn) : undefined;
      const what =
        fn && only!.type instanceof Tuple
          ? `${fn} returns ${plural(given.length, 'value')}`
          : fn
            ? `${fn} returns 1 value`
            : plural(given.length, 'value');
      this.wrong(only!, `assignment mismatch: ${plural(left.length, 'variable')} but ${what}`);
      return undefined;
    }
    if (right.length === left.length)
      for (const [i, type] of to.entries()) if (!type) this.settleType(right[i]!);
    this.giveAll(right, given, to, context);
    return right.length === left.length ? right.map((each) => each.type!) : given;
  }

  protected define(s: Assign): void {
    const known = s.left.map((each) => {
      if (each.k !== 'name') {
        this.wrong(each, `non-name ${exprText(each)} on left side of :=`);
        return undefined;
      }
      const isAgain =
        each.name !== '_' &&
        s.left.indexOf(each) !==
          s.left.findIndex((other) => other.k === 'name' && other.name === each.name);
      if (isAgain) this.wrong(each, `${each.name} repeated on left side of :=`);
      return each.name === '_' || isAgain ? undefined : this.scope.names.get(each.name);
    });
    const to = s.left.map((each, i) => (known[i] ? this.target(each) : undefined));
    const types = this.distribute(s.left, s.right, to);
    const isNew = s.left.some((each, i) => !known[i] && each.k === 'name' && each.name !== '_');
    if (!isNew) this.wrong(s.opAt, 'no new variables on left side of :=');
    s.made = s.left.map((each, i) => {
      if (
        known[i] ||
        each.k !== 'name' ||
        s.left
          .slice(0, i)
          .some((other) => other.k === 'name' && other.name === each.name && other.name !== '_')
      )
        return undefined;
      const type = types?.[i] ?? INVALID;
      const entity = this.variable(each, defaultType(type));
      if (type === INVALID) entity.used ||= false;
      return entity;
    });
  }

  /** `var a, b T = x, y` within a function or a package. */
  protected variables(decl: VarDecl, type: Type | undefined): readonly Type[] {
    const { names, values } = decl;
    if (values.length === 0) return names.map(() => type ?? INVALID);
    const context = 'variable declaration';
    if (values.length > names.length && names.length !== 1 && values.length !== 1) {
      for (const each of values) this.value(each);
      this.wrong(values[names.length]!, `extra init expr ${exprText(values[names.length]!)}`);
      return names.map(() => type ?? INVALID);
    }
    const to = names.map(() => type);
    const types = this.distribute(names, values, to, context);
    return names.map((_, i) => type ?? (types ? defaultType(types[i]!) : INVALID));
  }
}
