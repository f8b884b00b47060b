/** Methods of a value in an interface, found by name once for each type. */
import type { Func } from './code.ts';
import { copyOf } from './layout.ts';
import type { Program } from './program.ts';
import { findMember } from './selection.ts';
import { needsPointer } from './type-sets.ts';
import {
  isAggregate,
  Named,
  Pointer,
  under,
  type Interface,
  type Signature,
  type Struct,
  type Type,
} from './type.ts';
import { nilDereference, type Iface, type Ref } from './values.ts';

export interface Method {
  readonly fn: Func;
  /** Fields on the way to an embedded value. */
  readonly path: readonly number[];
  /** What lies there is an interface, which knows better. */
  readonly inner: string | undefined;
  /** The type of the value that it is called on, and whether that is a pointer to what it wants. */
  readonly holder: Type;
  readonly copies: boolean;
  readonly type: Signature;
}

export function findMethod(program: Program, type: Type, name: string): Method | undefined {
  const known = type.dispatch.get(name);
  if (known !== undefined) return known as Method | undefined;
  const found = findMember(type, name, undefined);
  if (!found || found.kind === 'field') return undefined;
  let holder = type;
  for (const i of found.path) {
    const t = under(holder);
    holder = (under(t instanceof Pointer ? t.of : holder) as Struct).fields[i]!.type;
  }
  const { path } = found;
  let made: Method;
  if (found.kind === 'interface')
    made = {
      fn: NO_FUNC,
      path,
      inner: name,
      holder,
      copies: false,
      type: (under(found.owner) as Interface).methods.find((each) => each.name === name)!.type,
    };
  else {
    const method = found.method!;
    const args =
      found.owner instanceof Named && found.owner.args.length > 0 ? found.owner.args : undefined;
    const takesPointer = needsPointer(method);
    if (takesPointer && !found.isIndirect) return undefined;
    made = {
      fn: program.func(method, args),
      path,
      inner: undefined,
      holder,
      copies: !takesPointer,
      type: program.checkerOf(method.package_!).signatureOf(method, found.owner),
    };
  }
  type.dispatch.set(name, made);
  return made;
}

const NO_FUNC = undefined as unknown as Func;

/** The function that a method of an interface stands for, and its receiver. */
export function methodOf(program: Program, given: Iface | null, name: string): [Func, unknown] {
  let face = given;
  for (;;) {
    if (face === null) throw nilDereference();
    const found = findMethod(program, face.type, name);
    if (!found) throw new Error(`no method ${name}`);
    const receiver = receiverFor(face, found);
    if (found.inner === undefined) return [found.fn, receiver];
    face = receiver as Iface | null;
  }
}

/** The value that a method gets as its receiver. */
function receiverFor(face: Iface, method: Method): unknown {
  let { value } = face;
  for (const i of method.path) {
    if (value === null) throw nilDereference();
    value = (value as unknown[])[i];
  }
  if (!method.copies) return value;
  const t = under(method.holder);
  if (!(t instanceof Pointer)) return copyOf(method.holder, value);
  if (value === null) throw nilDereference();
  return isAggregate(t.of) ? copyOf(t.of, value) : (value as Ref).list[(value as Ref).at];
}
