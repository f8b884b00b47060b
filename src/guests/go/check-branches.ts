/** `switch`, `select` and `range`. */
import { hasNil } from './check-operands.ts';
import { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { coreType } from './type-sets.ts';
import {
  unparen,
  type Case,
  type Expr,
  type Range,
  type Stmt,
  type Switch,
  type TypeSwitch,
} from './tree.ts';
import {
  ArrayType,
  BOOL,
  Chan,
  defaultType,
  INT,
  INVALID,
  isBoolean,
  isInteger,
  isInterface,
  isString,
  isUntyped,
  MapType,
  Pointer,
  RUNE,
  Signature,
  Slice,
  UNTYPED_NIL,
  type Type,
} from './type.ts';
import { AssignmentChecker } from './check-assignments.ts';

/** What `break` and `continue` may mean at a place. */
interface Target {
  readonly kind: 'for' | 'switch' | 'select';
  readonly label: string | undefined;
}

export abstract class BranchChecker extends AssignmentChecker {
  /** The `fallthrough` that may stand here; `last` where none may follow. */
  protected falls: Stmt | 'last' | undefined;
  protected abstract statements(list: readonly Stmt[]): void;
  protected abstract statement(s: Stmt, label?: string): void;
  protected abstract block(list: readonly Stmt[]): void;
  protected abstract inTarget(
    kind: Target['kind'],
    label: string | undefined,
    work: () => void,
  ): void;

  protected switch(s: Switch, label: string | undefined): void {
    if (s.first) this.statement(s.first);
    let tag: Type = BOOL;
    if (s.tag) {
      tag = this.value(s.tag);
      if (tag !== INVALID) this.settleType(s.tag);
      tag = s.tag.type ?? INVALID;
    }
    const seen = new Map<unknown, number>();
    for (const each of s.cases) {
      for (const test of each.tests ?? []) this.caseValue(s, tag, test, seen);
      const last = each.body.at(-1);
      const isFinal = each === s.cases.at(-1);
      this.falls = last?.k !== 'fallthrough' ? undefined : isFinal ? 'last' : last;
      this.caseBody('switch', label, each);
    }
    this.oneDefault(s.cases);
  }

  protected caseValue(s: Switch, tag: Type, test: Expr, seen: Map<unknown, number>): void {
    const type = this.value(test);
    if (type === INVALID || tag === INVALID) return;
    if (isUntyped(type)) {
      if (type === UNTYPED_NIL) {
        if (!hasNil(tag))
          return this.wrong(
            test,
            `invalid case nil in switch on ${exprText(s.tag ?? test)} (mismatched types untyped nil and ${this.text(tag)})`,
          );
        test.type = tag;
        return undefined;
      }
      if (isInterface(tag)) this.become(test, defaultType(type));
      else if (this.represent(test, tag) === 'fits') this.become(test, tag);
      else {
        const what = `cannot convert ${this.describe(test)} to type ${this.text(tag)}`;
        return this.wrong(test, what);
      }
    }
    const own = test.type!;
    if (this.refusal(own, tag) !== undefined && this.refusal(tag, own) !== undefined) {
      const on = s.tag ? ` on ${exprText(s.tag)}` : '';
      return this.wrong(
        test,
        `invalid case ${exprText(test)} in switch${on} (mismatched types ${this.text(own)} and ${this.text(tag)})`,
      );
    }
    const { value } = test;
    if (value === undefined || !s.tag) return undefined;
    const key = typeof value === 'object' ? `${value.num}/${value.den}` : value;
    const before = seen.get(key);
    if (before === undefined) seen.set(key, test.at);
    else
      this.wrong(
        test,
        `duplicate case ${exprText(test)} (constant of type ${this.text(own)}) in expression switch\n\t${this.placeText(before)}: previous case`,
      );
    return undefined;
  }

  protected oneDefault(cases: readonly Case[]): void {
    const [first, second] = cases.filter(({ tests }) => !tests);
    if (first && second)
      this.wrong(second.at, `multiple defaults in switch (first at ${this.placeText(first.at)})`);
  }

  protected caseBody(kind: Target['kind'], label: string | undefined, each: Case): void {
    this.inScope(() => this.inTarget(kind, label, () => this.statements(each.body)));
  }

  protected typeSwitch(s: TypeSwitch, label: string | undefined): void {
    if (s.first) this.statement(s.first);
    const from = this.value(s.x);
    if (from !== INVALID && !isInterface(from))
      this.wrong(s.x, `${this.describe(s.x)} is not an interface`);
    const made: Entity[] = [];
    for (const each of s.cases) {
      const types = (each.tests ?? []).map((test) => {
        if (test.k === 'name' && test.name === 'nil') {
          test.type = UNTYPED_NIL;
          return from;
        }
        const type = this.typeOf(test);
        if (type !== INVALID && from !== INVALID && isInterface(from))
          this.possible(
            test,
            from,
            type,
            `impossible type switch case: ${this.describe(s.x)} cannot have dynamic type ${this.text(type)} `,
          );
        return type;
      });
      this.inScope(() => {
        if (s.name) {
          const { name, at } = s.name;
          const entity = this.variable(
            { k: 'name', at, name },
            types.length === 1 ? types[0]! : from,
          );
          this.locals.splice(this.locals.indexOf(entity), 1);
          each.entity = entity;
          made.push(entity);
        }
        this.inTarget('switch', label, () => this.statements(each.body));
      });
    }
    if (s.name && s.name.name !== '_' && !made.some(({ used }) => used))
      this.wrong(s.name, `${s.name.name} declared and not used`);
    this.oneDefault(s.cases);
  }

  protected communication(s: Stmt): void {
    const received = (x: Expr | undefined): boolean => {
      const inner = x && unparen(x);
      return inner?.k === 'unary' && inner.op === '<-';
    };
    const isRight =
      s.k === 'send' ||
      (s.k === 'expression' && received(s.x)) ||
      (s.k === 'assign' && s.right.length === 1 && received(s.right[0]));
    if (!isRight) this.wrong(s.at, 'select case must be receive, send or assign recv');
    this.statement(s);
  }

  protected range(s: Range, label: string | undefined): void {
    const type = this.value(s.x);
    if (isUntyped(type)) this.settleType(s.x);
    const types = type === INVALID ? [INVALID, INVALID] : this.rangeTypes(s, type);
    const places = [s.key, s.item];
    if (s.defines)
      s.made = places.map((x, i) => {
        if (x?.k !== 'name') return undefined;
        return this.variable(x, types[i] ?? INVALID);
      });
    else
      for (const [i, x] of places.entries()) {
        const to = x && this.target(x);
        const from = types[i];
        if (!to || !from || to === INVALID || from === INVALID) continue;
        const why = this.refusal(from, to);
        if (why !== undefined)
          this.wrong(
            x,
            `cannot assign range value of type ${this.text(from)} to ${this.describe(x)}`,
          );
      }
    this.inTarget('for', label, () => this.block(s.body.list));
  }

  protected rangeTypes(s: Range, type: Type): (Type | undefined)[] {
    const only = (first: Type): (Type | undefined)[] => {
      if (s.item)
        this.wrong(
          s.item,
          `range over ${this.describe(s.x).replace(/constant of type int\)/, 'untyped int constant)')} permits only one iteration variable`,
        );
      return [first, undefined];
    };
    let t = coreType(type);
    if (t instanceof Pointer && coreType(t.of) instanceof ArrayType) t = coreType(t.of);
    if (isString(t)) return [INT, RUNE];
    if (t instanceof Slice || t instanceof ArrayType) return [INT, t.of];
    if (t instanceof MapType) return [t.key, t.of];
    if (isInteger(t)) return only(s.x.type!);
    if (t instanceof Chan) {
      if (t.way === 'send')
        this.wrong(s.x, `cannot range over ${this.describe(s.x)}: receive from send-only channel`);
      return only(t.of);
    }
    if (t instanceof Signature) return this.rangeFunction(s, t);
    this.wrong(s.x, `cannot range over ${this.describe(s.x)}`);
    return [INVALID, INVALID];
  }

  protected rangeFunction(s: Range, t: Signature): (Type | undefined)[] {
    this.around!.block.defers = true;
    const [only] = t.params;
    const inner = only && coreType(only);
    const refuse = (why: string) => {
      this.wrong(s.x, `cannot range over ${this.describe(s.x)}: ${why}`);
      return [INVALID, INVALID];
    };
    if (t.params.length !== 1 || t.results.length > 0)
      return refuse('func must be func(yield func(...) bool): wrong argument count');
    if (!(inner instanceof Signature))
      return refuse('func must be func(yield func(...) bool): argument is not func');
    if (inner.results.length !== 1 || !isBoolean(inner.results[0]!))
      return refuse('func must be func(yield func(...) bool): yield func does not return bool');
    return [inner.params[0], inner.params[1]];
  }
}
