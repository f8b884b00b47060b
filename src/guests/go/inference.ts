/** Which types a generic function is called with, as its arguments tell (`types2/infer.go`). */
import { coreType } from './type-sets.ts';
import {
  ArrayType,
  Chan,
  Interface,
  MapType,
  Named,
  Parameter,
  Pointer,
  same,
  Signature,
  Slice,
  Struct,
  under,
  type Type,
} from './type.ts';

export type Bindings = Map<Type, Type>;

/** Binds parameters in `wanted` so that it becomes `given`; false where it cannot. */
export function unify(wanted: Type, given: Type, found: Bindings): boolean {
  if (wanted instanceof Parameter && found.has(wanted)) {
    const before = found.get(wanted);
    if (before === undefined || before === wanted) {
      found.set(wanted, given);
      return true;
    }
    if (same(before, given)) return true;
    // An assignable type will do: a named one against the same without a name.
    if (same(under(before), under(given)) && !(before instanceof Named && given instanceof Named)) {
      if (given instanceof Named) found.set(wanted, given);
      return true;
    }
    return false;
  }
  if (same(wanted, given)) return true;
  if (wanted instanceof Named) {
    if (!(given instanceof Named) || given.entity !== wanted.entity)
      return under(wanted) instanceof Interface || !(given instanceof Named)
        ? unifyInner(under(wanted), under(given), found)
        : false;
    return all(wanted.args, given.args, found);
  }
  return unifyInner(wanted, coreType(given), found);
}

const all = (a: readonly Type[], b: readonly Type[], found: Bindings): boolean =>
  a.length === b.length && a.every((each, i) => unify(each, b[i]!, found));

function unifyInner(a: Type, b: Type, found: Bindings): boolean {
  if (a instanceof Interface) return true;
  if (a instanceof Pointer) return b instanceof Pointer && unify(a.of, b.of, found);
  if (a instanceof Slice) return b instanceof Slice && unify(a.of, b.of, found);
  if (a instanceof ArrayType)
    return b instanceof ArrayType && a.length === b.length && unify(a.of, b.of, found);
  if (a instanceof MapType)
    return b instanceof MapType && unify(a.key, b.key, found) && unify(a.of, b.of, found);
  if (a instanceof Chan) return b instanceof Chan && unify(a.of, b.of, found);
  if (a instanceof Signature)
    return (
      b instanceof Signature &&
      a.isVariadic === b.isVariadic &&
      all(a.params, b.params, found) &&
      all(a.results, b.results, found)
    );
  if (a instanceof Struct)
    return (
      b instanceof Struct &&
      all(
        a.fields.map((field) => field.type),
        b.fields.map((field) => field.type),
        found,
      )
    );
  return same(a, b);
}

/** What constraints with one core type say of the others: `S ~[]E`. */
export function unifyConstraints(params: readonly Parameter[], found: Bindings): void {
  for (let round = 0; round < params.length; round++)
    for (const param of params) {
      const core = coreType(param);
      if (core === param) continue;
      const bound = found.get(param);
      if (bound !== undefined && bound !== param) unify(core, coreType(bound), found);
      else {
        const made = replaced(core, found);
        if (made) found.set(param, made);
      }
    }
}
/** Only for a core type that is a parameter itself, or has none. */
function replaced(core: Type, found: Bindings): Type | undefined {
  return core instanceof Parameter ? found.get(core) : undefined;
}
