/** GROUP BY, also with several sets of columns. */
import { equalityKey } from './collation.ts';
import { comparerOf } from './comparison.ts';
import { groupBy } from './ordering.ts';
import { columnIndex, expressionKey, type Frame, type Scope, type Typed } from './scope.ts';
import type { Expression } from './statements.ts';
import { textOf } from './text-of.ts';

export function groupedBy(keys: readonly Expression[], scope: Scope) {
  const columns = keys.filter((key) => key.op === 'column').map((key) => columnIndex(scope, key));
  const others = keys.filter((key) => key.op !== 'column').map(expressionKey);
  return { keys: new Set(others), columns: new Set(columns), order: keys.map(expressionKey) };
}

export function groupsOf(
  frames: readonly Frame[],
  keys: readonly Typed[],
  sets: readonly (readonly number[])[] | undefined,
  scope: Scope,
  outer: Frame | undefined,
): Frame[] {
  if (!sets) return groupsOfSet(frames, keys, scope, outer);
  const all = sets.flatMap((set) => {
    const groups = groupsOfSet(
      frames,
      set.map((place) => keys[place]!),
      scope,
      outer,
    );
    return groups.map((group) => ({ ...group, set, row: withoutOthers(group, set, scope) }));
  });
  return scope.work.around.dialect === 'mysql' ? rolledUp(all, keys, scope) : all;
}

/** MySQL's WITH ROLLUP: each sum stands behind the groups that it is of. */
function rolledUp(groups: Frame[], keys: readonly Typed[], { work }: Scope): Frame[] {
  const compares = keys.map(({ type }) => comparerOf(type, type, work));
  const valued = groups.map((group) => ({
    group,
    values: keys.map((key, place) => (group.set?.includes(place) ? key.run(group) : undefined)),
  }));
  valued.sort((a, b) => {
    for (const [i, compare] of compares.entries()) {
      const x = a.values[i];
      const y = b.values[i];
      if (x === y) continue;
      if (x === undefined || y === undefined) return x === undefined ? 1 : -1;
      if (x === null || y === null) return x === null ? -1 : 1;
      const order = compare(x, y);
      if (order !== 0) return order;
    }
    return 0;
  });
  return valued.map(({ group }) => group);
}

/** Columns of other sets are null. */
function withoutOthers({ row }: Frame, set: readonly number[], { grouped, columns }: Scope) {
  const kept = new Set(set.map((place) => grouped!.order[place]!));
  const isGone = columns.map((column, i) => {
    if (!grouped!.columns.has(i)) return false;
    const names = [
      expressionKey({ op: 'column', name: column.name, at: 0 }),
      expressionKey({ op: 'column', name: column.name, table: column.table, at: 0 }),
    ];
    return !grouped!.order.some(
      (key) => kept.has(key) && (names.includes(key) || names[1] === key),
    );
  });
  return row.map((value, i) => (isGone[i] === true ? null : value));
}

function groupsOfSet(
  frames: readonly Frame[],
  keys: readonly Typed[],
  { work, columns }: Scope,
  outer: Frame | undefined,
): Frame[] {
  const { collation } = work.around;
  const keyOf = (frame: Frame) =>
    JSON.stringify(
      keys.map((key) => {
        const value = key.run(frame);
        return value === null ? null : equalityKey(textOf(value), collation);
      }),
    );
  work.spend(frames.length);
  // Without GROUP BY all rows are one group, even none.
  if (keys.length === 0) {
    const row = frames[0]?.row ?? columns.map(() => null);
    return [{ row, group: frames.map((frame) => frame.row), outer }];
  }
  const groups = [...groupBy(frames, keyOf).values()];
  return groups.map((group) => ({ row: group[0]!.row, group: group.map(({ row }) => row), outer }));
}
