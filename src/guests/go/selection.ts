/** Fields and methods by name, those of embedded types too (`go/types/lookup.go`). */
import type { Entity } from './entities.ts';
import type { Package } from './package.ts';
import { isExported } from './type-table.ts';
import {
  Interface,
  Named,
  Parameter,
  Pointer,
  Struct,
  under,
  type StructField,
  type Type,
} from './type.ts';

export interface Selection {
  readonly kind: 'field' | 'method' | 'interface';
  /** Fields on the way, by their places; with a field its own is the last. */
  readonly path: readonly number[];
  readonly field?: StructField;
  readonly method?: Entity;
  /** Whose method it is. */
  readonly owner: Type;
  /** A pointer was followed: what is found can be changed. */
  readonly isIndirect: boolean;
}

interface Place {
  readonly type: Type;
  readonly path: readonly number[];
  readonly isIndirect: boolean;
}

export function findMember(
  of: Type,
  name: string,
  from: Package | undefined,
): Selection | undefined {
  const isPointer = of instanceof Pointer || (under(of) instanceof Pointer && of instanceof Named);
  const start = isPointer ? (under(of) as Pointer).of : of;
  if (isPointer && under(start) instanceof Interface) return undefined;
  let level: Place[] = [{ type: start, path: [], isIndirect: isPointer }];
  const seen = new Set<Type>();
  while (level.length > 0) {
    const found: Selection[] = [];
    const next: Place[] = [];
    for (const place of level) {
      if (place.type instanceof Named) {
        if (seen.has(place.type)) continue;
        seen.add(place.type);
      }
      lookIn(place, name, from, found, next);
    }
    if (found.length > 0) return found.length === 1 ? found[0] : undefined;
    level = next;
  }
  return undefined;
}

function lookIn(
  { type, path, isIndirect }: Place,
  name: string,
  from: Package | undefined,
  found: Selection[],
  next: Place[],
): void {
  const isSeen = (of: Package | undefined) => isExported(name) || from === undefined || of === from;
  const method = type instanceof Named ? type.methods.get(name) : undefined;
  if (method && isSeen(method.package_)) {
    found.push({ kind: 'method', path, method, owner: type, isIndirect });
    return;
  }
  const t = type instanceof Parameter ? under(type.constraint) : under(type);
  if (t instanceof Interface) {
    const own = t.methods.find((each) => each.name === name && isSeen(each.package_));
    if (own) found.push({ kind: 'interface', path, owner: type, isIndirect });
  }
  if (!(t instanceof Struct)) return;
  for (const [i, field] of t.fields.entries()) {
    if (field.name === name && isSeen(field.package_))
      found.push({ kind: 'field', path: [...path, i], field, owner: type, isIndirect });
    if (!field.isEmbedded) continue;
    const isPointer = field.type instanceof Pointer;
    const inner = isPointer ? field.type.of : field.type;
    next.push({ type: inner, path: [...path, i], isIndirect: isIndirect || isPointer });
  }
}
