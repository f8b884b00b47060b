/** Groups as SQLite makes them: in the order of their keys, each with the row that a single MAX or MIN is of. */
import type { Frame, Scope, Typed } from './scope.ts';
import { sqliteComparer } from './sqlite-values.ts';
import type { Call, SqlValue } from './statements.ts';

/** Equal keys stand beside each other when the rows are in order, which is how groups are found. */
export function inKeyOrder(frames: readonly Frame[], keys: readonly Typed[], { work }: Scope) {
  if (keys.length === 0) return [...frames];
  work.spend(frames.length * keys.length * 4);
  const compares = keys.map(({ type }) => sqliteComparer(type, type));
  const valued = frames.map((frame) => ({ frame, values: keys.map((key) => key.run(frame)) }));
  valued.sort((a, b) => {
    for (const [i, compare] of compares.entries()) {
      const order = nullsFirst(a.values[i]!, b.values[i]!) ?? compare(a.values[i]!, b.values[i]!);
      if (order !== 0) return order;
    }
    return 0;
  });
  return valued.map(({ frame }) => frame);
}

const nullsFirst = (a: SqlValue, b: SqlValue) =>
  a === null || b === null ? Number(b === null) - Number(a === null) : undefined;

/** The only MAX or MIN among items; undefined if there are several, or none. */
export function onlyExtreme(items: unknown): Call | undefined {
  const found: Call[] = [];
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const { op, name, over } = value as Partial<Call>;
    if (op === 'call' && !over && /^(max|min)$/.test(name!)) found.push(value as Call);
    for (const part of Object.values(value)) visit(part);
  };
  visit(items);
  return found.length === 1 ? found[0] : undefined;
}

/** A group that stands for the row with its greatest or least value. */
export function atExtreme(group: Frame, value: Typed, isMax: boolean): Frame {
  const compare = sqliteComparer(value.type, value.type);
  let best: SqlValue = null;
  let { row } = group;
  for (const own of group.group ?? []) {
    const next = value.run({ row: own, outer: group.outer });
    if (next === null) continue;
    const order = best === null ? 1 : compare(next, best) * (isMax ? 1 : -1);
    if (order > 0) [best, row] = [next, own];
  }
  return { ...group, row };
}
