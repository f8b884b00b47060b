/** Instructions that store: variables, fields, elements. */
import { ExpressionWriter } from './generate-expressions.ts';
import type { Entity } from './entities.ts';
import { coreType } from './type-sets.ts';
import { unparen, type Expr } from './tree.ts';
import { isAggregate, isInteger, MapType, Slice, type Type } from './type.ts';

/** Something that can be assigned to, with its parts found out already. */
export interface Place {
  readonly type: Type;
  store(value: number): void;
  load(into: number): void;
}
const NOWHERE = (type: Type): Place => ({ type, store: () => undefined, load: () => undefined });

export abstract class PlaceWriter extends ExpressionWriter {
  /** A new variable, with what lies in its register already. */
  protected begin(entity: Entity, register: number): void {
    this.registers.set(entity, register);
    if (this.isBoxed(entity)) this.emit('BOX', register, register);
  }

  protected zero(type: Type, into: number): void {
    this.emit('ZERO', into, this.datum(type));
  }

  /** With `apart`, its parts are kept while something else is assigned to. */
  protected place(given: Expr, apart = false): Place {
    const x = unparen(given);
    const type = x.type!;
    if (x.k === 'name') return x.name === '_' ? NOWHERE(type) : this.variablePlace(x.entity!, type);
    const keep = (register: number) => {
      if (!apart) return register;
      const own = this.take();
      this.emit('MOVE', own, register);
      return own;
    };
    if (x.k === 'selector') {
      if (x.x.k === 'name' && x.x.entity?.kind === 'package')
        return this.variablePlace(x.name.entity!, type);
      const { path } = x.found!;
      const last = path.at(-1)!;
      let object = this.value(x.x);
      for (const i of path.slice(0, -1)) {
        const next = this.take();
        this.emit('FIELD', next, object, i);
        object = next;
      }
      object = keep(object);
      return this.part(
        type,
        (into) => this.emit('FIELD', into, object, last),
        (value) => this.emit('SETFIELD', object, last, value),
      );
    }
    if (x.k === 'star') {
      const pointer = keep(this.value(x.x));
      if (isAggregate(type))
        return this.part(
          type,
          (into) => {
            this.emit('NILCHECK', pointer);
            this.emit('MOVE', into, pointer);
          },
          () => undefined,
        );
      return this.part(
        type,
        (into) => this.emit('LOAD', into, pointer),
        (value) => this.emit('STORE', pointer, value),
      );
    }
    if (x.k !== 'index') throw new Error(`no place: ${x.k}`);
    const t = coreType(x.x.type!);
    const list = keep(this.value(x.x));
    if (t instanceof MapType) {
      const key = keep(this.valueAs(x.indices[0]!, t.key));
      return {
        type,
        store: (value) => void this.emit('MAPSET', list, key, value),
        load: (into) => void this.emit('MAPGET', into, list, key, this.datum(t)),
      };
    }
    const at = keep(this.value(x.indices[0]!));
    const isSlice = t instanceof Slice;
    return this.part(
      type,
      (into) => this.emit(isSlice ? 'AT' : 'ATARRAY', into, list, at),
      (value) => this.emit(isSlice ? 'SETAT' : 'SETATARRAY', list, at, value),
    );
  }

  /** What lies in a list: a struct keeps its address when it is assigned to. */
  private part(type: Type, load: (into: number) => void, store: (value: number) => void): Place {
    if (!isAggregate(type)) return { type, load, store };
    return {
      type,
      load,
      store: (value) => {
        const own = this.take();
        load(own);
        this.emit('COPYINTO', own, value, this.datum(type));
      },
    };
  }

  private variablePlace(entity: Entity, type: Type): Place {
    if (entity.depth === 0) {
      return this.part(
        type,
        (into) => this.emit('GLOBAL', into, entity.slot),
        (value) => this.emit('SETGLOBAL', entity.slot, value),
      );
    }
    const register = this.registers.get(entity)!;
    if (this.isBoxed(entity))
      return {
        type,
        store: (value) => void this.emit('BOXSET', register, value),
        load: (into) => void this.emit('BOXGET', into, register),
      };
    return this.part(
      type,
      (into) => this.emit('MOVE', into, register),
      (value) => this.emit('MOVE', register, value),
    );
  }

  /** `x = y`, without detours where x has a register of its own. */
  protected assignOne(to: Expr, from: Expr): void {
    const x = unparen(to);
    const type = x.type!;
    if (x.k === 'name' && x.name !== '_' && x.entity!.depth > 0 && !this.isBoxed(x.entity!)) {
      const register = this.registers.get(x.entity!)!;
      if (!isAggregate(type)) this.valueAs(from, type, register);
      else this.emit('COPYINTO', register, this.valueAs(from, type), this.datum(type));
      return;
    }
    if (x.k === 'name' && x.name === '_') {
      this.value(from);
      return;
    }
    const place = this.place(x);
    const isMap = x.k === 'index' && coreType(x.x.type!) instanceof MapType;
    place.store(isMap ? this.owned(from, type) : this.valueAs(from, type));
  }

  /** `x += y`, `x++`. */
  protected change(to: Expr, op: string, by: Expr | 1): void {
    const x = unparen(to);
    const type = x.type!;
    const value = by === 1 ? 1n : by.value;
    const small = typeof value === 'bigint' && value < 1_000_000n && value > -1_000_000n;
    const isWide =
      isInteger(coreType(type)) && /^int(?:64)?$/.test((coreType(type) as { kind?: string }).kind!);
    if (x.k === 'name' && x.entity!.depth > 0 && !this.isBoxed(x.entity!)) {
      const register = this.registers.get(x.entity!)!;
      if (small && isWide && (op === '+' || op === '-')) {
        this.emit('ADDK', register, register, op === '+' ? Number(value) : -Number(value));
        return;
      }
      const right = by === 1 ? this.constant(1) : this.value(by);
      this.arithmetic(op, register, right, type, register);
      return;
    }
    const place = this.place(x);
    const now = this.take();
    place.load(now);
    const right = by === 1 ? this.constant(1) : this.value(by);
    this.arithmetic(op, now, right, type, now);
    place.store(now);
  }
}
