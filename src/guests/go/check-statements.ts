/** Go's statements (`types2/stmt.go`, `assignments.go`). */
import { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import { Scope } from './scope.ts';
import { endsFor } from './terminating.ts';
import { coreType } from './type-sets.ts';
import type { Around } from './check-base.ts';
import {
  unparen,
  type Block,
  type Branch,
  type Decl,
  type Expr,
  type FunctionLiteral,
  type Name,
  type Stmt,
} from './tree.ts';
import {
  Chan,
  INVALID,
  Parameter,
  isBoolean,
  isNumeric,
  isUntyped,
  Signature,
  UNTYPED_NIL,
  type Type,
} from './type.ts';
import { BranchChecker } from './check-branches.ts';

/** What `break` and `continue` may mean at a place. */
interface Target {
  readonly kind: 'for' | 'switch' | 'select';
  readonly label: string | undefined;
}

const isNumericOrParam = (type: Type) => type instanceof Parameter || isNumeric(type);

export abstract class StatementChecker extends BranchChecker {
  protected abstract declareLocal(decl: Decl): void;
  protected targets: Target[] = [];
  protected labels = new Map<string, { readonly at: number; used: boolean }>();
  protected gotos: Name[] = [];

  protected override functionBody(x: FunctionLiteral, type: Signature): void {
    const { targets, labels, gotos } = this;
    x.free = this.body(x.body, type, x.signature, (this.around?.depth ?? 0) + 1, this.around);
    Object.assign(this, { targets, labels, gotos });
  }

  /** Answers the variables around it that a body uses. */
  body(
    block: Block,
    type: Signature,
    written: FunctionLiteral['signature'],
    depth: number,
    outer: Around | undefined,
    scope = new Scope(this.scope),
    receiver?: { readonly name: Name | undefined; readonly type: Type },
  ): Entity[] {
    const before = this.around;
    const locals = this.locals;
    const isOutermost = outer === undefined;
    if (isOutermost) this.locals = [];
    this.targets = [];
    this.labels = new Map();
    this.gotos = [];
    const free = new Set<Entity>();
    this.inScope(() => {
      const named = written.results.some(({ name }) => name) ? ([] as Entity[]) : undefined;
      this.around = { depth, results: type.results, named, free, outer, block };
      if (receiver) this.parameter(receiver.name, receiver.type);
      for (const [i, { name }] of written.params.entries()) this.parameter(name, type.params[i]!);
      for (const [i, { name }] of written.results.entries())
        named?.push(this.parameter(name, type.results[i]!));
      this.statements(block.list);
      if (type.results.length > 0 && !endsFor(block.list)) this.wrong(block.end, 'missing return');
      this.checkLabels();
    }, scope);
    this.around = before;
    if (isOutermost) {
      for (const each of this.locals)
        if (!each.used) this.wrong(each.at, `declared and not used: ${each.name}`);
      this.locals = locals;
    }
    return [...free];
  }

  protected parameter(name: Name | undefined, type: Type): Entity {
    const entity = this.variable(name ?? { k: 'name', at: 0, name: '_' }, type);
    entity.used = true;
    if (name) name.entity = entity;
    return entity;
  }

  protected checkLabels(): void {
    for (const label of this.gotos) {
      const found = this.labels.get(label.name);
      if (found) found.used = true;
      else this.wrong(label, `label ${label.name} not defined`);
    }
    for (const [name, { at, used }] of this.labels)
      if (!used) this.wrong(at, `label ${name} defined and not used`);
  }

  protected statements(list: readonly Stmt[]): void {
    for (const each of list) this.statement(each);
  }
  protected block(list: readonly Stmt[]): void {
    this.inScope(() => this.statements(list));
  }

  protected statement(s: Stmt, label?: string): void {
    switch (s.k) {
      case 'expression':
        return this.expressionStatement(s.x);
      case 'assign':
        return this.assignment(s);
      case 'step': {
        const type = this.value(s.x);
        if (type === INVALID) return undefined;
        if (!isNumericOrParam(type))
          return this.wrong(
            s.x,
            `invalid operation: ${exprText(s.x)}${s.op} (non-numeric type ${this.text(type)})`,
          );
        return void this.assignable(s.x);
      }
      case 'send':
        return this.send(s.to, s.x);
      case 'go':
      case 'defer':
        return this.started(s);
      case 'return':
        return this.returned(s);
      case 'block':
        return this.block(s.list);
      case 'if':
        return this.inScope(() => {
          if (s.first) this.statement(s.first);
          this.condition(s.test, 'if statement');
          this.block(s.then.list);
          if (s.other) this.statement(s.other);
        });
      case 'for':
        return this.inScope(() => {
          if (s.first) this.statement(s.first);
          const made = s.first?.k === 'assign' ? (s.first.made ?? []) : [];
          s.made = made.filter((each) => each !== undefined);
          if (s.test) this.condition(s.test, 'for statement');
          if (s.post) this.statement(s.post);
          this.inTarget('for', label, () => this.block(s.body.list));
        });
      case 'range':
        return this.inScope(() => this.range(s, label));
      case 'switch':
        return this.inScope(() => this.switch(s, label));
      case 'typeswitch':
        return this.inScope(() => this.typeSwitch(s, label));
      case 'select':
        for (const { comm, body } of s.cases)
          this.inScope(() => {
            if (comm) this.communication(comm);
            this.inTarget('select', label, () => this.statements(body));
          });
        return undefined;
      case 'labeled':
        if (this.labels.has(s.label.name))
          this.wrong(s.label, `label ${s.label.name} already defined`);
        this.labels.set(s.label.name, { at: s.label.at, used: false });
        if (s.body) this.statement(s.body, s.label.name);
        return undefined;
      case 'declare':
        for (const decl of s.list) this.declareLocal(decl);
        return undefined;
      case 'empty':
        return undefined;
      default:
        return this.branch(s);
    }
  }

  protected inTarget(kind: Target['kind'], label: string | undefined, work: () => void): void {
    const { targets } = this;
    this.targets = [...targets, { kind, label }];
    work();
    this.targets = targets;
  }

  protected branch(s: Branch): void {
    const { label } = s;
    if (s.k === 'goto') return void this.gotos.push(label!);
    if (s.k === 'fallthrough')
      return this.falls === s
        ? undefined
        : this.wrong(
            s.at,
            this.falls === 'last'
              ? 'cannot fallthrough final case in switch'
              : 'fallthrough statement out of place',
          );
    if (!label) {
      if (s.k === 'continue' && !this.targets.some(({ kind }) => kind === 'for'))
        return this.wrong(s.at, 'continue is not in a loop');
      if (this.targets.length === 0)
        return this.wrong(s.at, 'break is not in a loop, switch, or select');
      return undefined;
    }
    const known = this.labels.get(label.name);
    if (known) known.used = true;
    const target = this.targets.find((each) => each.label === label.name);
    if (target && (s.k === 'break' || target.kind === 'for')) return undefined;
    return this.wrong(
      label,
      known ? `invalid ${s.k} label ${label.name}` : `${s.k} label not defined: ${label.name}`,
    );
  }

  protected expressionStatement(x: Expr): void {
    this.expression(x);
    if (x.type === INVALID) return;
    const inner = unparen(x);
    const isCall = inner.k === 'call' && inner.role !== 'conversion' && inner.value === undefined;
    const isBuiltin = inner.k === 'call' && inner.role === 'builtin';
    if (inner.k === 'unary' && inner.op === '<-') return;
    if (
      isCall &&
      (!isBuiltin || x.mode === 'novalue' || /^(?:copy|recover)$/.test(exprText(inner.fn)))
    )
      return;
    if (x.type === UNTYPED_NIL) this.wrong(x, 'nil is not used');
    else this.wrong(x, `${this.describe(x)} is not used`.replace('(commaok', '('));
  }

  protected condition(x: Expr, where: string): void {
    const type = this.value(x);
    if (type !== INVALID && !isBoolean(coreType(type)))
      this.wrong(x, `non-boolean condition in ${where}`);
    else if (isUntyped(type)) this.settleType(x);
  }

  protected send(to: Expr, x: Expr): void {
    const type = this.value(to);
    this.value(x);
    if (type === INVALID) return;
    const t = coreType(type);
    if (!(t instanceof Chan))
      return this.wrong(
        to,
        `invalid operation: cannot send to non-channel ${this.text(type)} ${this.describe(to)}`,
      );
    if (t.way === 'receive')
      return this.wrong(
        to,
        `invalid operation: cannot send to receive-only channel ${this.text(type)} ${this.describe(to)}`,
      );
    this.assign(x, t.of, 'send');
    return undefined;
  }

  protected started(s: Stmt & { k: 'go' | 'defer' }): void {
    if (s.k === 'defer') this.around!.block.defers = true;
    const x = unparen(s.x);
    if (x.k !== 'call') {
      this.expression(x);
      return this.wrong(s.x, `expression in ${s.k} must be function call`);
    }
    this.expression(x);
    if (x.role === 'conversion')
      return this.wrong(s.x, `${s.k} requires function call, not conversion`);
    if (x.role === 'builtin' && x.mode !== 'novalue' && !/^(?:copy|recover)$/.test(exprText(x.fn)))
      return this.wrong(s.x, `${s.k} discards result of ${exprText(x)}`);
    return undefined;
  }
}
