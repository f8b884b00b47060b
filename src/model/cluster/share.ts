/** Structural sharing, so that a view can tell by identity that a fact didn't change. */

type Fields = Readonly<Record<string, unknown>>;
const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const keyOf = (item: unknown) => (isObject(item) ? (item.id ?? item.name) : undefined);

/** Deep equality of plain data and maps, regardless of the order of an object's keys. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isObject(a) || !isObject(b)) return false;
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((x, i) => isEqual(x, b[i]));
  if (a instanceof Map) return b instanceof Map && isEqual([...a], [...b]);
  for (const key in a) if (!isEqual(a[key], b[key])) return false;
  for (const key in b) if (a[key] === undefined && b[key] !== undefined) return false;
  return true;
}

/** Returns `before` if it equals `after`. Otherwise returns `after` with the equal fields of `before`. */
export function share<T extends object>(before: T | undefined, after: T): T {
  if (!before || before === after) return after;
  const shared = { ...after };
  let isSame = true;
  for (const key in after) {
    if (isEqual(before[key], after[key])) shared[key] = before[key];
    else isSame = false;
  }
  return isSame ? before : shared;
}

/** Like `share`, for a list whose items have an `id` or a `name`, or else keep their position. */
export function shareAll<T extends object>(
  before: readonly T[] | undefined,
  after: readonly T[],
): readonly T[] {
  if (!before) return after;
  const known = new Map(before.map((item, i) => [keyOf(item) ?? i, item]));
  const shared = after.map((item, i) => share(known.get(keyOf(item) ?? i), item));
  return keepList(before, shared);
}

export const isSameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, i) => item === b[i]);

const inputsOf = new WeakMap<object, readonly unknown[]>();

/** Returns `before` if it was derived from the same inputs, which is much faster than comparing the results. */
export function rederive<T extends object>(
  before: T | undefined,
  inputs: readonly unknown[],
  derive: () => T,
): T {
  if (before && isSameList(inputsOf.get(before) ?? [], inputs)) return before;
  const fact = share(before, derive());
  inputsOf.set(fact, inputs);
  return fact;
}

export const keepList = <T>(before: readonly T[] | undefined, after: readonly T[]): readonly T[] =>
  before && isSameList(before, after) ? before : after;

/** Like `shareAll`, for small items with optional fields, each of which is kept or replaced whole. */
export function keepEqual<T extends object>(
  before: readonly T[] | undefined,
  after: readonly T[],
): readonly T[] {
  const known = new Map(before?.map((item, i) => [keyOf(item) ?? i, item]));
  const kept = after.map((item, i) => {
    const old = known.get(keyOf(item) ?? i);
    return isEqual(old, item) ? old! : item;
  });
  return keepList(before, kept);
}
