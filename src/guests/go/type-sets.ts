/** What types may do: be compared, stand for an interface, meet a constraint (`go/types/typeset.go`). */
import type { Entity } from './entities.ts';
import type { Package } from './package.ts';
import { findMember } from './selection.ts';
import { signatureText, typeText } from './type-text.ts';
import {
  ANY,
  ArrayType,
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
  type Term,
  type Type,
} from './type.ts';

/** The types that a parameter can be, where its constraint lists them. */
export function termsOf(type: Type): readonly Term[] | undefined {
  const t = type instanceof Parameter ? under(type.constraint) : under(type);
  if (!(t instanceof Interface)) return undefined;
  let found: readonly Term[] | undefined;
  for (const union of t.terms) {
    const flat = union.flatMap((term): readonly Term[] => {
      const inner = under(term.type);
      return inner instanceof Interface ? (termsOf(term.type) ?? []) : [term];
    });
    found = found
      ? found.filter(({ type: a }) =>
          flat.some(({ tilde, type: b }) => same(a, b) || (tilde && same(under(a), under(b)))),
        )
      : flat;
  }
  return found;
}

/** Whether all that a type can be passes. */
export function everyType(type: Type, test: (type: Type) => boolean): boolean {
  if (!(type instanceof Parameter)) return test(type);
  const terms = termsOf(type);
  return terms !== undefined && terms.length > 0 && terms.every((term) => test(term.type));
}

/** What a parameter's types have in common below their names. */
export function coreType(type: Type): Type {
  if (!(type instanceof Parameter)) return under(type);
  const terms = termsOf(type);
  const first = terms?.[0];
  if (!terms || !first) return type;
  const core = under(first.type);
  return terms.every((term) => same(under(term.type), core)) ? core : type;
}

export function isComparable(type: Type): boolean {
  if (type instanceof Parameter) {
    const t = under(type.constraint);
    if (t instanceof Interface && (t.isComparable || hasComparable(t))) return true;
    return everyType(type, isComparable);
  }
  const t = under(type);
  if (t instanceof Slice || t instanceof MapType || t instanceof Signature) return false;
  if (t instanceof ArrayType) return isComparable(t.of);
  if (t instanceof Struct) return t.fields.every((field) => isComparable(field.type));
  return true;
}
const hasComparable = (t: Interface): boolean =>
  t.terms.some((union) =>
    union.some(({ type }) => {
      const inner = under(type);
      return inner instanceof Interface && (inner.isComparable || hasComparable(inner));
    }),
  );

export interface MethodTypes {
  /** Of a method as it is for this receiver. */
  signatureOf(method: Entity, owner: Type): Signature;
}

/** Why a type does not stand for an interface; nothing where it does. */
export function missingMethod(
  type: Type,
  wanted: Type,
  package_: Package | undefined,
  types: MethodTypes,
): string | undefined {
  const t = under(wanted);
  if (!(t instanceof Interface)) return undefined;
  for (const method of t.methods) {
    const found = findMember(type, method.name, method.package_);
    if (!found || found.kind === 'field') {
      const other = [...lettersOf(type)].find(
        (name) => name.toLowerCase() === method.name.toLowerCase(),
      );
      return other
        ? `(missing method ${method.name})\n\t\thave ${other}${signatureText(memberType(type, other, types)!, package_ ?? 'everywhere')}\n\t\twant ${method.name}${signatureText(method.type, package_ ?? 'everywhere')}`
        : `(missing method ${method.name})`;
    }
    const own = memberType(type, method.name, types);
    if (own && !same(own, method.type))
      return `(wrong type for method ${method.name})\n\t\thave ${method.name}${signatureText(own, package_)}\n\t\twant ${method.name}${signatureText(method.type, package_)}`;
    if (found.kind === 'method' && needsPointer(found.method!) && !found.isIndirect)
      return `(method ${method.name} has pointer receiver)`;
  }
  return undefined;
}

function* lettersOf(type: Type): Iterable<string> {
  const t = type instanceof Pointer ? type.of : type;
  if (t instanceof Named) yield* t.methods.keys();
  const inner = under(t);
  if (inner instanceof Interface) for (const { name } of inner.methods) yield name;
}

function memberType(type: Type, name: string, types: MethodTypes): Signature | undefined {
  const found = findMember(type, name, undefined);
  if (found?.kind === 'method') return types.signatureOf(found.method!, found.owner);
  if (found?.kind !== 'interface') return undefined;
  const owner = found.owner instanceof Parameter ? found.owner.constraint : found.owner;
  return (under(owner) as Interface).methods.find((each) => each.name === name)?.type;
}

export function needsPointer(method: Entity): boolean {
  const { decl } = method;
  if (decl?.k !== 'func' || !decl.receiver) return false;
  let { type } = decl.receiver;
  while (type.k === 'paren') type = type.x;
  return type.k === 'star';
}

/** Why a type may not be an argument for a parameter; nothing where it may. */
export function unsatisfied(
  type: Type,
  constraint: Type,
  package_: Package | undefined,
  types: MethodTypes,
): string | undefined {
  const t = under(constraint);
  if (!(t instanceof Interface) || constraint === ANY) return undefined;
  const shown = typeText(type, package_);
  const wanted = typeText(constraint, package_);
  const missing = missingMethod(type, constraint, package_, types);
  if (missing) return `${shown} does not satisfy ${wanted} ${missing}`;
  if ((t.isComparable || hasComparable(t)) && !isComparable(type))
    return `${shown} does not satisfy comparable`;
  const terms = termsOf(constraint);
  if (!terms) return undefined;
  const fits = (one: Type) =>
    terms.some(
      (term) => same(one, term.type) || (term.tilde && same(under(one), under(term.type))),
    );
  if (everyType(type, fits)) return undefined;
  const near = terms.find((term) => same(under(type), under(term.type)));
  const list = terms.map(({ tilde, type: each }) => (tilde ? '~' : '') + typeText(each, package_));
  const why = near
    ? `possibly missing ~ for ${typeText(near.type, package_)} in ${wanted}`
    : `${shown} missing in ${list.join(' | ')}`;
  return `${shown} does not satisfy ${wanted} (${why})`;
}
