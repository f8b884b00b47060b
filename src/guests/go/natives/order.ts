/** The order in which a map's entries are printed (`internal/fmtsort`). */
import { ArrayType, Basic, Interface, Struct, under, type Type } from '../type.ts';
import type { Entry, Iface } from '../values.ts';

export function compareKeys(type: Type, a: unknown, b: unknown): number {
  const t = under(type);
  if (t instanceof Basic) {
    if (t.kind === 'bool') return Number(a) - Number(b);
    return (a as number) < (b as number) ? -1 : (a as number) > (b as number) ? 1 : 0;
  }
  if (t instanceof Interface) {
    const x = a as Iface | null;
    const y = b as Iface | null;
    if (x === null || y === null) return x === y ? 0 : x === null ? -1 : 1;
    return x.type.id === y.type.id ? compareKeys(x.type, x.value, y.value) : x.type.id - y.type.id;
  }
  if (!(t instanceof Struct) && !(t instanceof ArrayType)) return 0;
  for (let i = 0; i < (a as unknown[]).length; i++) {
    const inner = t instanceof Struct ? t.fields[i]!.type : t.of;
    const order = compareKeys(inner, (a as unknown[])[i], (b as unknown[])[i]);
    if (order !== 0) return order;
  }
  return 0;
}

export const keyOrder = (type: Type, entries: Entry[]): Entry[] =>
  entries.sort(([a], [b]) => compareKeys(type, a, b));
