/** Puts rows in order, and together what is alike. */
import { comparerOf } from './comparison.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import type { Expression, Order } from './statements.ts';

export type Compile = (expression: Expression, scope: Scope) => Typed;

/** Puts rows in order; equal ones stay as they are. */
export function ordering(
  orders: readonly Order[],
  scope: Scope,
  compile: Compile,
): (frames: readonly Frame[]) => Frame[] {
  const keys = orders.map((order) => ({ ...order, typed: compile(order.value, scope) }));
  const compares = keys.map(({ typed }) => comparerOf(typed.type, typed.type, scope.work));
  const isLow = scope.work.around.dialect !== 'postgres';
  return (frames) => {
    if (keys.length === 0) return [...frames];
    scope.work.spend(frames.length * keys.length * 4);
    const valued = frames.map((frame) => ({
      frame,
      values: keys.map(({ typed }) => typed.run(frame)),
    }));
    valued.sort((a, b) => {
      for (const [i, { isDown, nullsFirst = isLow ? !isDown : isDown }] of keys.entries()) {
        const x = a.values[i] ?? null;
        const y = b.values[i] ?? null;
        if (x === null && y === null) continue;
        if (x === null || y === null) return (x === null) === nullsFirst ? -1 : 1;
        const order = compares[i]!(x, y);
        if (order !== 0) return isDown ? -order : order;
      }
      return 0;
    });
    return valued.map(({ frame }) => frame);
  };
}

export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}
