/** Instructions for variables and what is given to them. */
import { PlaceWriter } from './generate-places.ts';
import { Entity } from './entities.ts';
import { type Assign, type Expr, type VarDecl } from './tree.ts';
import { BOOL, defaultType, Tuple, type Type } from './type.ts';

export abstract class AssignmentWriter extends PlaceWriter {
  protected variables(decl: VarDecl): void {
    const made = decl.made!;
    if (decl.values.length === 0) {
      for (const entity of made) {
        const register = this.take();
        this.zero(entity.type!, register);
        this.begin(entity, register);
      }
      return;
    }
    this.declareAll(made, decl.values);
  }

  /** New variables with their first values. */
  protected declareAll(made: readonly (Entity | undefined)[], values: readonly Expr[]): void {
    const first = this.take(made.length);
    if (values.length === made.length) {
      for (const [i, value] of values.entries()) {
        const mark = this.next;
        const type = made[i]?.type ?? defaultType(value.type!);
        this.owned(value, type, first + i);
        this.next = mark;
      }
    } else {
      const mark = this.next;
      const [from, types] = this.several(values[0]!);
      for (const [i, entity] of made.entries())
        if (entity) this.converted(from + i, types[i]!, entity.type!, first + i);
      this.next = mark;
    }
    for (const [i, entity] of made.entries()) if (entity) this.begin(entity, first + i);
  }

  /** The results of a call, or `v, ok`. */
  protected several(x: Expr): [number, readonly Type[]] {
    if (x.type instanceof Tuple) return [this.value(x), x.type.items];
    const base = this.take(2);
    this.value(x, base);
    return [base, [x.type!, BOOL]];
  }

  protected define(s: Assign): void {
    const made = s.made!;
    if (s.left.every((each, i) => made[i] || (each.k === 'name' && each.name === '_'))) {
      this.declareAll(made, s.right);
      return;
    }
    const fresh = made.map((entity) => (entity ? this.take() : -1));
    const mark = this.next;
    const [registers, types] = this.evaluated(
      s.right,
      s.left.map((each) => each.type),
    );
    for (const [i, left] of s.left.entries()) {
      const entity = made[i];
      if (entity) {
        this.converted(registers[i]!, types[i]!, entity.type!, fresh[i]!);
        this.begin(entity, fresh[i]!);
      } else this.storeConverted(left, registers[i]!, types[i]!);
    }
    this.next = mark;
  }

  protected storeConverted(left: Expr, value: number, type: Type): void {
    if (left.k === 'name' && left.name === '_') return;
    const place = this.place(left);
    const own = this.take();
    this.converted(value, type, place.type, own);
    place.store(own);
  }

  /** Values that are to be assigned at once. */
  protected evaluated(
    right: readonly Expr[],
    to: readonly (Type | undefined)[],
  ): [number[], readonly Type[]] {
    if (right.length !== to.length) {
      const [from, types] = this.several(right[0]!);
      return [to.map((_, i) => from + i), types];
    }
    const types: Type[] = [];
    const registers = right.map((x, i) => {
      const register = this.take();
      const type = to[i] ?? defaultType(x.type!);
      types.push(type);
      this.owned(x, type, register);
      return register;
    });
    return [registers, types];
  }

  protected assignment(s: Assign): void {
    if (s.left.length === 1) {
      this.assignOne(s.left[0]!, s.right[0]!);
      return;
    }
    const isBlank = (x: Expr) => x.k === 'name' && x.name === '_';
    const places = s.left.map((each) => (isBlank(each) ? undefined : this.place(each, true)));
    const [registers, types] = this.evaluated(
      s.right,
      places.map((place) => place?.type),
    );
    for (const [i, place] of places.entries()) {
      if (!place) continue;
      const own = this.take();
      this.converted(registers[i]!, types[i]!, place.type, own);
      place.store(own);
    }
  }
}
