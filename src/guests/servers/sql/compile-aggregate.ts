/** Understands aggregates: over the rows of a group, or of a window. */
import {
  accumulator,
  aggregateType,
  checkAggregate,
  keepsNulls,
  type Accumulator,
} from './aggregates.ts';
import { SqlError, said } from './errors.ts';
import { ordering, type Compile } from './ordering.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import type { Call, SqlValue } from './statements.ts';

export interface OverRows {
  readonly type: string;
  readonly start: () => {
    readonly add: (frame: Frame) => void;
    readonly result: () => SqlValue;
  };
}

export function overRows(call: Call, scope: Scope, compile: Compile): OverRows {
  const { name, args, isStar, isDistinct, orderBy, filter, at, within = false } = call;
  const { work } = scope;
  // In a window the rows are groups already, if there are any.
  const isInner = call.over === undefined;
  const inner: Scope = {
    ...scope,
    ...(isInner && { grouped: undefined, place: 'aggregate function calls' }),
    windows: undefined,
  };
  const given = args.map((arg) => compile(arg, inner));
  const sorted = within ? orderBy!.map((order) => compile(order.value, inner)) : [];
  const all = [...sorted, ...given];
  const kept = filter && compile(filter, { ...inner, place: 'FILTER' });
  const order = orderBy && ordering(orderBy, inner, compile);
  const value = all[0];
  const types = all.map((one) => one.type);
  if (isStar ? name !== 'count' : !value)
    throw isStar || !value
      ? new SqlError('no-function', name, { at, type: '' })
      : new SqlError('no-function', name, { at, type: types.join(', ') });
  if (name === 'count' && all.length > 1)
    throw new SqlError('no-function', name, { at, type: types.join(', ') });
  if (isDistinct && call.over && work.around.dialect === 'postgres')
    throw said('0A000', 'DISTINCT is not implemented for window functions', { at });
  const isOpen = value?.type === 'unknown' && work.around.dialect === 'postgres';
  if (isOpen && /^(sum|avg|std|var)/.test(name))
    throw said('42725', `function ${name}(unknown) is not unique`, {
      at,
      hint: 'Could not choose a best candidate function. You might need to add explicit type casts.',
    });
  const own = value?.type === 'unknown' ? 'text' : (value?.type ?? 'integer');
  checkAggregate(name, [own, ...types.slice(1)], work, at);
  const isBare = !value || (!isDistinct && !order);
  const start = () => {
    const sum = accumulator(name, own, types, work);
    const frames: Frame[] = [];
    const add = (frame: Frame) => {
      work.spend();
      if (kept && kept.run(frame) !== true) return;
      if (isBare) put(sum, frame, all, name);
      else frames.push(frame);
    };
    if (isBare) return { add, result: sum.result };
    const result = () => {
      const full = accumulator(name, own, types, work);
      const inOrder = order ? order(frames) : frames;
      const seen = new Set<SqlValue>();
      const chosen = inOrder.filter((frame) => {
        if (!isDistinct) return true;
        const one = value.run(frame);
        const isNew = !seen.has(one);
        seen.add(one);
        return isNew;
      });
      // Values that DISTINCT looks at are sorted on the way.
      const last = isDistinct && !order ? byValue(chosen, value, inner) : chosen;
      for (const frame of last) put(full, frame, all, name);
      return full.result();
    };
    return { add, result };
  };
  return { type: aggregateType(name, own, work), start };
}

function byValue(frames: readonly Frame[], value: Typed, scope: Scope): readonly Frame[] {
  if (scope.work.around.dialect === 'mysql') return frames;
  const one = { op: 'default', at: 0 } as const;
  return ordering([{ value: one, isDown: false }], scope, () => value)(frames);
}

function put(sum: Accumulator, frame: Frame, all: readonly Typed[], name: string): void {
  const [value, ...more] = all;
  const own = value ? value.run(frame) : 0;
  if (own === null && !keepsNulls(name)) return;
  sum.add(
    own,
    more.map((one) => one.run(frame)),
  );
}

export function aggregated(call: Call, scope: Scope, compile: Compile): Typed {
  const { place } = scope;
  if (place !== undefined) {
    const isNested = place === 'aggregate function calls';
    if (isNested) throw said('42803', 'aggregate function calls cannot be nested', { at: call.at });
    throw new SqlError('misplaced-aggregate', place, { at: call.at });
  }
  const { type, start } = overRows(call, scope, compile);
  const run = (frame: Frame) => {
    const sum = start();
    for (const row of frame.group ?? []) sum.add({ row, outer: frame.outer });
    return sum.result();
  };
  return { type, run };
}
