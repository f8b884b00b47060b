/** Instructions for statements. */
import { Entity } from './entities.ts';
import { coreType } from './type-sets.ts';
import {
  unparen,
  type Assign,
  type Call,
  type Case,
  type Expr,
  type FunctionLiteral,
  type Return,
  type Select,
  type Stmt,
  type Switch,
  type TypeSwitch,
} from './tree.ts';
import { BOOL, Chan, isInterface, Signature, UNTYPED_NIL, type Type } from './type.ts';
import { LoopWriter } from './generate-loops.ts';

type Jump = readonly [at: number, which: number];

export abstract class StatementWriter extends LoopWriter {
  /** Where results wait while what was deferred runs. */
  protected results: readonly Entity[] | undefined;
  protected resultTypes: readonly Type[] = [];
  protected defers = false;
  protected resultRegisters = -1;
  protected readonly leaves: number[] = [];

  protected abstract wrapperOf(x: Call): FunctionLiteral;

  protected statements(list: readonly Stmt[]): void {
    const mark = this.next;
    for (const each of list) this.statement(each);
    this.next = mark;
  }

  protected statement(s: Stmt, label?: string): void {
    this.at = s.at;
    // What a statement declares stays until its block ends.
    if (s.k === 'declare' || (s.k === 'assign' && s.op === ':=')) {
      this.declaring(s);
      return;
    }
    const mark = this.next;
    this.plainStatement(s, label);
    this.next = mark;
  }

  protected declaring(s: Stmt): void {
    if (s.k === 'assign') this.define(s);
    else if (s.k === 'declare')
      for (const decl of s.list) if (decl.k === 'var') this.variables(decl);
  }

  protected plainStatement(s: Stmt, label: string | undefined): void {
    switch (s.k) {
      case 'expression':
        this.effect(unparen(s.x));
        return;
      case 'assign':
        if (s.op !== '=') this.change(s.left[0]!, s.op, s.right[0]!);
        else this.assignment(s);
        return;
      case 'step':
        this.change(s.x, s.op === '++' ? '+' : '-', 1);
        return;
      case 'send': {
        const to = this.value(s.to);
        this.emit('SEND', to, this.owned(s.x, (coreType(s.to.type!) as Chan).of));
        return;
      }
      case 'go':
      case 'defer':
        this.start(s.k, unparen(s.x) as Call);
        return;
      case 'return':
        this.returned(s);
        return;
      case 'block':
        this.statements(s.list);
        return;
      case 'if': {
        if (s.first) this.statement(s.first);
        const skips = this.unless(s.test);
        this.statements(s.then.list);
        const end = s.other && this.emit('JUMP');
        this.land(skips);
        if (s.other) this.statement(s.other);
        if (end !== undefined) this.patch(end, 1);
        return;
      }
      case 'for':
        this.loop(s, label);
        return;
      case 'range':
        this.range(s, label);
        return;
      case 'switch':
        this.switch(s, label);
        return;
      case 'typeswitch':
        this.typeSwitch(s, label);
        return;
      case 'select':
        this.select(s, label);
        return;
      case 'labeled':
        this.labels.set(s.label.name, this.here);
        if (s.body) this.statement(s.body, s.label.name);
        return;
      case 'break':
      case 'continue':
        this.branch(s.k, s.label?.name);
        return;
      case 'goto':
        this.gotos.push({ jump: this.emit('JUMP'), label: s.label!.name });
        return;
      case 'fallthrough':
        this.falls = this.emit('JUMP');
        return;
      default:
    }
  }
  protected effect(x: Expr): void {
    if (x.k === 'call') this.call(x);
    else this.value(x);
  }
  /** Jump of a `fallthrough` that was written last. */
  protected falls: number | undefined;

  protected start(kind: 'go' | 'defer', x: Call): void {
    const t = x.role === 'call' ? (coreType(x.fn.type!) as Signature) : undefined;
    const call = t ? x : undefined;
    const base = this.take(1 + (call ? t!.params.length : x.args.length));
    let count = x.args.length;
    if (call) {
      this.value(call.fn.k === 'paren' ? unparen(call.fn) : call.fn, base);
      this.arguments(call, t!, base + 1);
      count = t!.params.length;
    } else {
      const wrapper = this.wrapperOf(x);
      this.functionLiteral(wrapper, base);
      for (const [i, arg] of x.args.entries())
        this.owned(arg, wrapper.signature.params[i]!.name!.entity!.type!, base + 1 + i);
    }
    this.emit(kind === 'go' ? 'GO' : 'DEFER', base, count);
  }

  protected returned(s: Return): void {
    const { resultTypes: types } = this;
    const count = types.length;
    const isApart = this.defers || this.results;
    if (!isApart) {
      if (s.results.length === count) {
        const base = count === 1 ? -1 : this.take(count);
        if (count === 1) {
          this.emit('RET', this.owned(s.results[0]!, types[0]!), 1);
          return;
        }
        for (const [i, x] of s.results.entries()) this.owned(x, types[i]!, base + i);
        this.emit('RET', base, count);
        return;
      }
      const [from, given] = this.several(s.results[0]!);
      for (const [i, type] of types.entries()) this.converted(from + i, given[i]!, type, from + i);
      this.emit('RET', from, count);
      return;
    }
    if (s.results.length > 0) {
      const [registers, given] = this.evaluated(s.results, types);
      for (const [i, type] of types.entries()) {
        const own = this.take();
        this.converted(registers[i]!, given[i]!, type, own);
        this.keepResult(i, own);
      }
    }
    this.leaveTo(0, () => this.leaves.push(this.emit('JUMP')));
  }

  /** Registers for results that have no names. */
  protected reserveResults(): void {
    this.resultRegisters = this.take(this.resultTypes.length);
    for (const [i, type] of this.resultTypes.entries()) this.zero(type, this.resultRegisters + i);
  }

  protected keepResult(i: number, value: number): void {
    const entity = this.results?.[i];
    if (!entity) this.emit('MOVE', this.resultRegisters + i, value);
    else if (this.isBoxed(entity)) this.emit('BOXSET', this.registers.get(entity)!, value);
    else this.emit('MOVE', this.registers.get(entity)!, value);
  }

  /** Runs what was deferred, and gives the results back. Answers where that begins. */
  protected epilogue(): number {
    for (const jump of this.leaves) this.patch(jump, 1);
    const exit = this.here;
    this.emit('LEAVE');
    const count = this.resultTypes.length;
    if (!this.results) {
      this.emit('RET', this.resultRegisters, count);
      return exit;
    }
    const base = this.take(count);
    for (const [i, entity] of this.results.entries()) {
      const register = this.registers.get(entity)!;
      this.emit(this.isBoxed(entity) ? 'BOXGET' : 'MOVE', base + i, register);
    }
    this.emit('RET', base, count);
    return exit;
  }

  /** Bodies one behind the other, each with the jumps that lead to it. */
  protected clauses(
    cases: readonly Case[],
    label: string | undefined,
    test: (each: Case) => Jump[],
    enter?: (each: Case) => void,
  ): void {
    const entries = cases.map((each) => test(each));
    const other = this.emit('JUMP');
    let hasDefault = false;
    const { breaks } = this.inTarget(label, false, () => {
      const ends: Jump[] = [];
      let fallen: number | undefined;
      for (const [i, each] of cases.entries()) {
        this.land(entries[i]!);
        if (!each.tests) {
          this.patch(other, 1);
          hasDefault = true;
        }
        const mark = this.next;
        enter?.(each);
        if (fallen !== undefined) this.patch(fallen, 1);
        this.falls = undefined;
        this.statements(each.body);
        fallen = each.body.at(-1)?.k === 'fallthrough' ? this.falls : undefined;
        this.next = mark;
        ends.push([this.emit('JUMP'), 1]);
      }
      this.land(ends);
    });
    if (!hasDefault) this.patch(other, 1);
    this.land(breaks);
  }

  protected switch(s: Switch, label: string | undefined): void {
    if (s.first) this.statement(s.first);
    const { tag } = s;
    const type = tag?.type;
    const value = tag && this.valueAs(tag, type!, this.take());
    this.clauses(s.cases, label, ({ tests }) =>
      (tests ?? []).map((test): Jump => {
        const mark = this.next;
        this.at = test.at;
        try {
          if (value === undefined) return [this.emit('JT', this.value(test)), 2];
          const face = isInterface(type!) ? type! : test.type!;
          const other = this.valueAs(test, face);
          const own =
            isInterface(face) && !isInterface(type!)
              ? this.wrapped(value, type!, this.take())
              : value;
          const result = this.take();
          this.emit('EQUALS', result, own, other, this.datum(face));
          return [this.emit('JT', result), 2];
        } finally {
          this.next = mark;
        }
      }),
    );
  }

  protected typeSwitch(s: TypeSwitch, label: string | undefined): void {
    if (s.first) this.statement(s.first);
    const value = this.value(s.x, this.take());
    const result = this.take();
    this.clauses(
      s.cases,
      label,
      ({ tests }) =>
        (tests ?? []).map((test): Jump => {
          if (test.type === UNTYPED_NIL) return [this.emit('JEQ', value, this.constant(null)), 3];
          this.emit('IS', result, value, this.datum(test.type));
          return [this.emit('JT', result), 2];
        }),
      ({ entity, tests }) => {
        if (!entity) return;
        const own = this.take();
        const isOne = tests?.length === 1 && tests[0]!.type !== UNTYPED_NIL;
        if (isOne && !isInterface(entity.type!))
          this.emit('UNWRAP', own, value, this.datum(entity.type));
        else this.emit('MOVE', own, value);
        this.begin(entity, own);
      },
    );
  }

  protected select(s: Select, label: string | undefined): void {
    const count = s.cases.length;
    const result = this.take(3);
    const parts = this.take(count * 2);
    const kinds: string[] = [];
    for (const [i, { comm }] of s.cases.entries()) {
      const at = parts + 2 * i;
      if (!comm) kinds.push('default');
      else if (comm.k === 'send') {
        kinds.push('send');
        this.value(comm.to, at);
        this.owned(comm.x, (coreType(comm.to.type!) as Chan).of, at + 1);
      } else {
        kinds.push('receive');
        const x = unparen(comm.k === 'assign' ? comm.right[0]! : (comm as { x: Expr }).x);
        this.value((x as { x: Expr }).x, at);
      }
    }
    this.emit('SELECT', result, parts, this.datum(Object.freeze(kinds)));
    const ends: Jump[] = [];
    const { breaks } = this.inTarget(label, false, () => {
      for (const [i, { comm, body }] of s.cases.entries()) {
        const next = this.emit('JNE', result, this.constant(i));
        const mark = this.next;
        if (comm?.k === 'assign') this.receivedValues(comm, result + 1);
        this.statements(body);
        this.next = mark;
        ends.push([this.emit('JUMP'), 1]);
        this.patch(next, 3);
      }
    });
    this.land([...ends, ...breaks]);
  }

  protected receivedValues(s: Assign, from: number): void {
    const types = [unparen(s.right[0]!).type!, BOOL];
    for (const [i, left] of s.left.entries()) {
      const entity = s.made?.[i];
      if (!entity) {
        this.storeConverted(left, from + i, types[i]!);
        continue;
      }
      const own = this.take();
      this.emit('MOVE', own, from + i);
      this.begin(entity, own);
    }
  }
}
