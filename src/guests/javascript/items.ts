/** `a[i]` where `a` is an array, a string or bytes, and `i` a number in it. */
import { ABSENT, type Absent } from './absent.ts';
import { bytesItem, setBytesItem } from './byte-items.ts';
import { EMPTY, JsArray, JsBytes, type Value } from './values.ts';

export function quickItem(o: Value, index: Value): Value | Absent {
  if (typeof index !== 'number' || index < 0) return ABSENT;
  if (o instanceof JsArray) {
    const item = o.items[index];
    return item === undefined || item === EMPTY
      ? index < o.items.length
        ? hole(item)
        : ABSENT
      : item;
  }
  if (typeof o === 'string') return index < o.length && Number.isInteger(index) ? o[index] : ABSENT;
  if (o instanceof JsBytes && index < o.length && Number.isInteger(index))
    return bytesItem(o, index);
  return ABSENT;
}
/** An item may be undefined; a gap is looked for further up. */
const hole = (item: Value): Value | Absent => (item === EMPTY ? ABSENT : item);

/** False where it takes longer. */
export function quickSetItem(o: Value, index: Value, value: Value): boolean {
  if (typeof index !== 'number' || index < 0 || !Number.isInteger(index)) return false;
  if (o instanceof JsArray) {
    const { items } = o;
    if (index > items.length || o.frozen || !o.extensible) return false;
    items[index] = value;
    return true;
  }
  if (!(o instanceof JsBytes) || typeof value !== 'number') return false;
  if (index < o.length) setBytesItem(o, index, value);
  return true;
}
