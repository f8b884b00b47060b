/** What can stand for a path: a text, bytes, or an object with `__fspath__`. */
import { askNow } from './asking.ts';
import { decodeUtf8 } from './bytes-text.ts';
import { typeError, typeOf } from './classes.ts';
import { PyObject, lookup, type Value } from './values.ts';

export function pathText(v: Value | undefined): string {
  if (typeof v === 'string') return v;
  if (v instanceof PyObject) {
    const own = lookup(v.type, '__fspath__');
    if (own !== undefined) return pathText(askNow(own, [v]));
    if (typeof v.inner === 'string') return v.inner;
  }
  if (v instanceof Uint8Array) return decodeUtf8(v);
  throw typeError(`expected str, bytes or os.PathLike object, not ${typeOf(v ?? null).name}`);
}
