/** Instructions for loops, and for ways out of them. */
import { coreType } from './type-sets.ts';
import { type Expr, type For, type Range, type Stmt } from './tree.ts';
import {
  ArrayType,
  BOOL,
  Chan,
  isAggregate,
  isInteger,
  isString,
  MapType,
  Pointer,
  Signature,
  Slice,
  type Type,
} from './type.ts';
import { AssignmentWriter } from './generate-assignments.ts';

type Jump = readonly [at: number, which: number];
/** A statement that can be left. */
interface Target {
  readonly label: string | undefined;
  readonly breaks: Jump[];
  readonly continues: Jump[] | undefined;
  /** How many bodies of `range f` are around it. */
  readonly level: number;
}
/** Ways out of a body that runs within a call of a function that is ranged over. */
interface Exit {
  readonly jump: number;
  readonly leave: () => void;
}
interface Body {
  readonly state: number;
  readonly exits: Exit[];
}

export abstract class LoopWriter extends AssignmentWriter {
  /** Before Go 1.22 all rounds of a loop had the same variables. */
  protected sharesLoops = false;
  protected abstract statements(list: readonly Stmt[]): void;
  protected abstract statement(s: Stmt, label?: string): void;

  protected targets: Target[] = [];
  protected readonly labels = new Map<string, number>();
  protected readonly gotos: { readonly jump: number; readonly label: string }[] = [];
  protected bodies: Body[] = [];
  protected landLabels(): void {
    for (const { jump, label } of this.gotos) this.patch(jump, 1, this.labels.get(label)!);
  }
  protected land(jumps: readonly Jump[], target = this.here): void {
    for (const [jump, which] of jumps) this.patch(jump, which, target);
  }

  protected inTarget(label: string | undefined, loops: boolean, work: () => void): Target {
    const { targets } = this;
    const level = this.bodies.length;
    const own: Target = { label, breaks: [], continues: loops ? [] : undefined, level };
    this.targets = [...targets, own];
    work();
    this.targets = targets;
    return own;
  }

  protected branch(kind: 'break' | 'continue', label: string | undefined): void {
    const target = this.targets.findLast((each) =>
      label === undefined ? kind === 'break' || each.continues : each.label === label,
    )!;
    this.leaveTo(target.level, () => {
      (kind === 'break' ? target.breaks : target.continues!).push([this.emit('JUMP'), 1]);
    });
  }

  /** Goes on elsewhere, out of the bodies of `range f` in between. */
  protected leaveTo(level: number, leave: () => void): void {
    const body = this.bodies.at(-1);
    if (!body || this.bodies.length <= level) {
      leave();
      return;
    }
    const jump = this.emit('ADDK', body.state, this.constant(0));
    body.exits.push({ jump, leave: () => this.leaveTo(level, leave) });
    this.emit('RET', this.constant(false), 1);
  }

  protected loop(s: For, label: string | undefined): void {
    if (s.first) this.statement(s.first);
    const top = this.here;
    const ends = s.test ? this.unless(s.test) : [];
    const { breaks, continues } = this.inTarget(label, true, () => this.statements(s.body.list));
    this.land(continues!);
    // Each round has variables of its own, which functions may hold on to.
    for (const entity of this.sharesLoops ? [] : (s.made ?? []))
      if (this.isBoxed(entity)) this.emit('REFCOPY', this.registers.get(entity)!);
    if (s.post) this.statement(s.post);
    this.emit('JUMP', top);
    this.land([...ends, ...breaks]);
  }

  /** Gives a round's values to the loop's variables. */
  protected rangeValues(s: Range, key: number, item: () => number): void {
    const give = (i: 0 | 1, x: Expr | undefined, from: () => number, type: Type) => {
      if (!x || (x.k === 'name' && x.name === '_')) return;
      const entity = s.made?.[i];
      if (!entity) {
        this.storeConverted(x, from(), type);
        return;
      }
      const shared = this.sharesLoops && this.isBoxed(entity) && this.registers.get(entity);
      if (typeof shared === 'number') {
        this.emit('BOXSET', shared, from());
        return;
      }
      const own = this.take();
      const value = from();
      if (isAggregate(type)) this.emit('COPY', own, value, this.datum(type));
      else this.emit('MOVE', own, value);
      this.begin(entity, own);
    };
    const [keyType, itemType] = this.rangeTypes(s);
    give(0, s.key, () => key, keyType);
    give(1, s.item, item, itemType);
  }
  protected rangeTypes(s: Range): [Type, Type] {
    const made = s.made?.map((entity) => entity?.type);
    return [made?.[0] ?? s.key?.type ?? BOOL, made?.[1] ?? s.item?.type ?? BOOL];
  }

  protected range(s: Range, label: string | undefined): void {
    if (this.sharesLoops)
      for (const entity of s.made ?? [])
        if (entity && this.isBoxed(entity)) {
          const own = this.take();
          this.emit('ZERO', own, this.datum(entity.type));
          this.begin(entity, own);
        }
    let t = coreType(s.x.type!);
    if (t instanceof Pointer) t = coreType(t.of);
    if (t instanceof Signature) {
      this.rangeFunction(s, label);
      return;
    }
    if (t instanceof Chan || t instanceof MapType) {
      this.rangeNext(s, t, label);
      return;
    }
    const list = this.take(3);
    if (t instanceof ArrayType && s.item && !(coreType(s.x.type!) instanceof Pointer))
      this.owned(s.x, s.x.type!, list);
    else this.value(s.x, list);
    const key = list + 1;
    const length = list + 2;
    if (isString(t)) {
      this.rangeText(s, list, label);
      return;
    }
    if (isInteger(t)) this.emit('MOVE', length, list);
    else this.emit(t instanceof Slice ? 'LEN' : 'SIZE', length, list);
    this.emit('MOVE', key, this.constant(0));
    const top = this.here;
    const end = this.emit('JNLT', key, length);
    const mark = this.next;
    this.rangeValues(s, key, () => {
      const item = this.take();
      this.emit(t instanceof Slice ? 'AT' : 'ATARRAY', item, list, key);
      return item;
    });
    const { breaks, continues } = this.inTarget(label, true, () => this.statements(s.body.list));
    this.next = mark;
    this.land(continues!);
    this.emit('ADDK', key, key, 1);
    this.emit('JUMP', top);
    this.land([[end, 3], ...breaks]);
  }

  protected rangeText(s: Range, list: number, label: string | undefined): void {
    const at = list + 1;
    const rune = this.take(2);
    this.emit('MOVE', at, this.constant(0));
    const top = this.here;
    // The rune, and where the next one begins.
    const end = this.emit('RUNENEXT', rune, list, at);
    this.rangeValues(s, at, () => rune);
    const { breaks, continues } = this.inTarget(label, true, () => this.statements(s.body.list));
    this.land(continues!);
    this.emit('MOVE', at, rune + 1);
    this.emit('JUMP', top);
    this.land([[end, 4], ...breaks]);
  }

  protected rangeNext(s: Range, t: Chan | MapType, label: string | undefined): void {
    const from = this.value(s.x, this.take());
    const pair = this.take(2);
    let end: Jump;
    let top = this.here;
    if (t instanceof Chan) {
      this.emit('RECV', pair, from, 1);
      end = [this.emit('JF', pair + 1), 2];
    } else {
      const iterator = this.take();
      this.emit('MAPRANGE', iterator, from);
      top = this.here;
      end = [this.emit('MAPNEXT', pair, iterator), 3];
    }
    this.rangeValues(s, pair, () => pair + 1);
    const { breaks, continues } = this.inTarget(label, true, () => this.statements(s.body.list));
    this.land(continues!, top);
    this.emit('JUMP', top);
    this.land([end, ...breaks]);
  }

  /** The function is called with the body, which runs on the registers of the function around it. */
  protected rangeFunction(s: Range, label: string | undefined): void {
    const state = this.take(4);
    const fn = this.value(s.x, state + 1);
    const given = this.take(2);
    this.emit('MOVE', state, this.constant(0));
    const body = this.emit('BODY', state + 2, given);
    this.emit('CALLC', fn, state + 2, 1);
    const end = this.emit('JUMPTO', state);
    this.patch(body, 3);
    const own: Body = { state, exits: [] };
    this.bodies = [...this.bodies, own];
    this.rangeValues(s, given, () => given + 1);
    const { breaks, continues } = this.inTarget(label, true, () => this.statements(s.body.list));
    this.land(continues!);
    this.emit('RET', this.constant(true), 1);
    this.land(breaks);
    this.emit('RET', this.constant(false), 1);
    this.bodies = this.bodies.slice(0, -1);
    const skips: Jump[] = [[end, 2]];
    for (const { jump, leave } of own.exits) {
      this.patch(jump, 3);
      leave();
    }
    this.land(skips);
  }
}
