/**
 * Deep cloning of a running node. A node holds only plain data and class instances without closures, so one
 * generic traversal can copy everything, preserving identity and prototypes.
 *
 * These are shared rather than copied: functions and symbols (which must be stateless, that is,
 * module-level), frozen objects, and Uint8Arrays (immutable by convention; see bytes.ts). Anything that can't
 * be traversed (a generator) lives in a class with its own `[CLONE]`.
 */
import { assert } from './assert.ts';

/**
 * The key of a method that lets a class clone itself. The method calls its `copy` argument to clone each
 * field.
 */
export const CLONE: unique symbol = Symbol('clone');

/** Clones one value as part of the current deep clone. */
export type CopyValue = <T>(value: T) => T;

interface Cloneable {
  /**
   * Returns a deep copy of the object. An implementation must pass its new object to `remember` before
   * copying anything that may refer back to the original.
   */
  [CLONE](copy: CopyValue, remember: (copy: unknown) => void): unknown;
}

function hasOwnClone(value: object): value is Cloneable {
  return typeof (value as Partial<Cloneable>)[CLONE] === 'function';
}

export function shallowCopy(value: object): Record<string, unknown> {
  const blank = Object.create(Object.getPrototypeOf(value) as object | null) as object;
  // `assign` would take a user's key `__proto__` for the prototype.
  if (Object.hasOwn(value, '__proto__'))
    Object.defineProperties(blank, Object.getOwnPropertyDescriptors(value));
  // V8 turns an object into a slow hash table if a loop adds more than a dozen fields. `assign` doesn't.
  return Object.assign(blank, value) as Record<string, unknown>;
}

/** Copies the object graph under `root`. The copy shares no mutable state. */
export function deepClone<T>(root: T): T {
  const seen = new Map<object, unknown>();
  // Copies that have been created but not yet filled in. An explicit stack is used instead of recursion, so
  // that long linked lists don't overflow the call stack.
  const pending: (() => void)[] = [];

  function copyValue<V>(value: V): V {
    if (typeof value !== 'object' || value === null) return value;
    const known = seen.get(value);
    if (known !== undefined) return known as V;
    if (value instanceof Uint8Array || Object.isFrozen(value)) return value;
    return copyObject(value) as V;
  }

  function copyObject(value: object): unknown {
    if (hasOwnClone(value)) {
      const copy = value[CLONE](copyValue, (made) => seen.set(value, made));
      seen.set(value, copy);
      return copy;
    }
    if (Array.isArray(value)) return copyArray(value);
    if (value instanceof Map) return copyMap(value);
    if (value instanceof Set) return copySet(value);
    if (value instanceof Uint16Array) return value.slice();
    // oxlint-disable-next-line no-restricted-globals -- only to refuse one
    assert(!(value instanceof Promise), 'a machine holds no promises');
    assert(!('next' in value && 'throw' in value), 'a generator needs a class with [CLONE]');
    const copy = shallowCopy(value);
    seen.set(value, copy);
    pending.push(() => {
      for (const key of Object.keys(copy)) {
        const field = copy[key];
        if (typeof field === 'object') copy[key] = copyValue(field);
      }
    });
    return copy;
  }

  function copyArray(value: unknown[]): unknown[] {
    const copy: unknown[] = [];
    seen.set(value, copy);
    pending.push(() => {
      for (const item of value) copy.push(copyValue(item));
    });
    return copy;
  }

  function copyMap(value: Map<unknown, unknown>): Map<unknown, unknown> {
    const copy = new Map<unknown, unknown>();
    seen.set(value, copy);
    pending.push(() => {
      for (const [key, item] of value) copy.set(copyValue(key), copyValue(item));
    });
    return copy;
  }

  function copySet(value: Set<unknown>): Set<unknown> {
    const copy = new Set<unknown>();
    seen.set(value, copy);
    pending.push(() => {
      for (const item of value) copy.add(copyValue(item));
    });
    return copy;
  }

  const result = copyValue(root);
  for (let next = pending.pop(); next; next = pending.pop()) next();
  return result;
}

/** Recursively freezes plain data, which marks it as shared between clones. */
export function deepFreeze<T>(value: T): T {
  const pending: unknown[] = [value];
  while (pending.length > 0) {
    const next = pending.pop();
    if (typeof next !== 'object' || next === null || next instanceof Uint8Array) continue;
    if (Object.isFrozen(next)) continue;
    if (Array.isArray(next)) {
      for (const item of next) if (typeof item === 'object') pending.push(item);
    } else {
      for (const key in next) {
        const item = (next as Record<string, unknown>)[key];
        if (typeof item === 'object') pending.push(item);
      }
    }
    Object.freeze(next);
  }
  return value;
}
