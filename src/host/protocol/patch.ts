/**
 * Diffs between two states of plain data, sent from a worker to the page. They are small, and
 * applying one preserves the identity of untouched records, so a view can use `===` to skip redrawing.
 */
import { shallowCopy } from '../../lib/base/index.ts';

/** An added, removed or replaced value. The new value, `is`, is absent for a removal. */
interface Replacement {
  readonly kind: 'value';
  readonly is?: unknown;
}

/** Consecutive records of the previous list, as the arguments of `slice`. */
type Span = [start: number, end: number];

export type Patch =
  | Replacement
  /**
   * Changes to an object, by field name. Also used, by index, for a list that has no key field and whose
   * length is unchanged.
   */
  | { readonly kind: 'fields'; readonly fields: Readonly<Record<string, Patch>> }
  /** Changes in a list of keyed records: the new order, if it changed, and the changed records. */
  | {
      readonly kind: 'records';
      readonly key: string;
      readonly order?: { readonly is: readonly (string | Span)[] };
      readonly records: Readonly<Record<string, Patch>>;
    };

/**
 * Fields that may identify the records in a list when two lists are compared. The first suitable field is
 * used.
 */
const KEYS = ['ID', 'Id', 'raftId', 'index', 'name'];

type PlainObject = Readonly<Record<string, unknown>>;

/** Returns the patch that turns `before` into `after`; undefined if they are equal. */
export function diff(before: unknown, after: unknown): Patch | undefined {
  if (Object.is(before, after)) return undefined;
  if (Array.isArray(before) && Array.isArray(after)) return diffLists(before, after);
  if (before instanceof Uint8Array && after instanceof Uint8Array) {
    return sameBytes(before, after) ? undefined : { kind: 'value', is: after };
  }
  if (isObject(before) && isObject(after)) {
    const fields = diffFields(before, after);
    return Object.keys(fields).length === 0 ? undefined : { kind: 'fields', fields };
  }
  return { kind: 'value', is: after };
}

/** Returns the patched state. Untouched values keep their identity. */
export function applyPatch(before: unknown, patch: Patch): unknown {
  switch (patch.kind) {
    case 'value':
      return patch.is;
    case 'fields': {
      if (Array.isArray(before)) {
        const list = [...(before as unknown[])];
        for (const [at, change] of Object.entries(patch.fields)) {
          list[Number(at)] = applyPatch(list[Number(at)], change);
        }
        return list;
      }
      return applyFields(before as PlainObject, patch.fields);
    }
    case 'records':
      return applyRecords(before as readonly PlainObject[], patch);
  }
}

function diffFields(before: PlainObject, after: PlainObject): Record<string, Patch> {
  const fields: Record<string, Patch> = {};
  for (const name of Object.keys(after)) {
    if (!(name in before)) fields[name] = { kind: 'value', is: after[name] };
    else {
      const change = diff(before[name], after[name]);
      if (change) fields[name] = change;
    }
  }
  for (const name of Object.keys(before)) {
    if (!(name in after)) fields[name] = { kind: 'value' };
  }
  return fields;
}

function applyFields(
  before: PlainObject,
  fields: Readonly<Record<string, Patch>>,
): Record<string, unknown> {
  // A spread takes five times as long for an object with hundreds of changing keys, such as a log of calls.
  const after = shallowCopy(before);
  for (const [name, change] of Object.entries(fields)) {
    if (change.kind === 'value' && !('is' in change)) delete after[name];
    else after[name] = applyPatch(before[name], change);
  }
  return after;
}

function diffLists(before: readonly unknown[], after: readonly unknown[]): Patch | undefined {
  if (before.length === after.length && before.every((item, at) => Object.is(item, after[at])))
    return undefined;
  const key = keyOf(before, after);
  if (key !== undefined) {
    return diffRecords(before as readonly PlainObject[], after as readonly PlainObject[], key);
  }
  if (before.length !== after.length) return { kind: 'value', is: after };
  const fields: Record<string, Patch> = {};
  before.forEach((item, at) => {
    const change = diff(item, after[at]);
    if (change) fields[at] = change;
  });
  return Object.keys(fields).length === 0 ? undefined : { kind: 'fields', fields };
}

function diffRecords(
  before: readonly PlainObject[],
  after: readonly PlainObject[],
  key: string,
): Patch | undefined {
  const was = before.map((record) => String(record[key]));
  const is = after.map((record) => String(record[key]));
  const old = new Map(before.map((record, at) => [was[at]!, record]));
  const records: Record<string, Patch> = {};
  after.forEach((record, at) => {
    const name = is[at]!;
    const previous = old.get(name);
    const change = previous ? diff(previous, record) : ({ kind: 'value', is: record } as const);
    if (change) records[name] = change;
  });
  const sameOrder = was.length === is.length && was.every((name, at) => name === is[at]);
  if (!sameOrder) return { kind: 'records', key, order: { is: withSpans(was, is) }, records };
  return Object.keys(records).length === 0 ? undefined : { kind: 'records', key, records };
}

/**
 * Encodes a list's new key order using ranges of the old list, so that adding one record to thousands doesn't
 * resend every key.
 */
function withSpans(was: readonly string[], is: readonly string[]): (string | Span)[] {
  const positions = new Map(was.map((name, at) => [name, at]));
  const order: (string | Span)[] = [];
  for (const name of is) {
    const at = positions.get(name);
    const last = order.at(-1);
    if (at === undefined) order.push(name);
    else if (Array.isArray(last) && last[1] === at) last[1]++;
    else order.push([at, at + 1]);
  }
  return order;
}

function applyRecords(
  before: readonly PlainObject[],
  patch: Extract<Patch, { kind: 'records' }>,
): unknown[] {
  const old = new Map(before.map((record) => [String(record[patch.key]), record]));
  const was = [...old.keys()];
  const order =
    patch.order?.is.flatMap((item) => (Array.isArray(item) ? was.slice(...item) : item)) ?? was;
  return order.map((name) => {
    const change = patch.records[name];
    return change ? applyPatch(old.get(name), change) : old.get(name);
  });
}

/** Finds a field that can serve as a unique key for the records in both lists; undefined if there is none. */
function keyOf(before: readonly unknown[], after: readonly unknown[]): string | undefined {
  return KEYS.find((key) => hasKey(before, key) && hasKey(after, key));
}

function hasKey(list: readonly unknown[], key: string): boolean {
  const seen = new Set<string>();
  for (const item of list) {
    if (!isObject(item)) return false;
    const value = item[key];
    if (typeof value !== 'string' && typeof value !== 'number') return false;
    seen.add(String(value));
  }
  return seen.size === list.length;
}

function isObject(value: unknown): value is PlainObject {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !(value instanceof Uint8Array)
  );
}

function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, at) => byte === b[at]);
}
