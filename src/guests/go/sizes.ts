/** Sizes of values: in Go, and in the host. */
import { ITEMS_MAX, checkEntries, checkItems } from '../../lib/base/index.ts';
import { ArrayType, Slice as SliceType, Struct, isAggregate, under, type Type } from './type.ts';

/** Bytes of one value in a list of Go's. */
export function bytesOf(type: Type): number {
  const { kind } = type as { kind?: string };
  const bits = /(\d+)$/.exec(kind ?? '')?.[1];
  if (kind === 'bool') return 1;
  if (bits) return Number(bits) / 8;
  if (kind === 'string') return 16;
  const t = (type as { underlying?: Type }).underlying;
  if (t && t !== type) return bytesOf(t);
  const { fields } = type as { fields?: readonly { readonly type: Type }[] };
  if (fields) {
    const sum = fields.reduce((total, field) => total + bytesOf(field.type), 0);
    return Math.max(1, sum % 8 > 0 && sum > 8 ? sum + 8 - (sum % 8) : sum);
  }
  const { length, of } = type as { length?: number; of?: Type };
  if (length !== undefined && of) return Math.max(1, length * bytesOf(of));
  if (type instanceof SliceType) return 24;
  return 'methods' in type ? 16 : 8;
}

/** Host array slots for one value, nested arrays included. */
function slotsOf(type: Type): number {
  const t = under(type);
  if (t instanceof ArrayType) return t.length * slotsOf(t.of) + 1;
  return t instanceof Struct ? t.fields.reduce((sum, field) => sum + slotsOf(field.type), 1) : 1;
}

/** Refuses a list that is too large for the host; returns its size there in bytes. */
export function checkLength(length: number, of: Type): number {
  if (!isAggregate(of)) return 8 * (length <= ITEMS_MAX ? length : checkItems(length, bytesOf(of)));
  const slots = slotsOf(of);
  const bytes = bytesOf(of);
  checkEntries(length, bytes);
  return 8 * checkItems(length * slots, bytes / slots);
}
