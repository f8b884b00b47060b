/** Traversal of values and of recursively generated results. */
import { checkItems } from '../../../../lib/base/index.ts';
import { MemoryExhausted } from '../../../shell/index.ts';
import { isArray, isObject, type Json } from './json.ts';
import { PATH_MAX } from './operations.ts';
import type { Path, Result, Results, Scope } from './scope.ts';
import { InputRequest, Wait, type Stream, type Waiting } from './stream.ts';

/**
 * Appends a key to a path. The length is limited, because the paths into a deep value take memory quadratic
 * in its depth.
 */
export function extend(path: Path | undefined, key: Json): Path | undefined {
  if (path && path.length >= PATH_MAX) throw new MemoryExhausted(path.length);
  return path && [...path, key];
}

export function* descend(input: Result): Results {
  // eslint-disable-next-line require-yield -- `follow` needs a generator, but this one never suspends
  yield* follow(input, function* (item) {
    return { shown: true, next: partsOf(item) };
  });
}

function* partsOf({ value, path }: Result): Results {
  for (const [key, part] of entriesOf(value)) yield { value: part, path: extend(path, key) };
}

export function* entriesOf(value: Json): Generator<readonly [Json, Json], void, undefined> {
  if (isArray(value)) yield* value.entries();
  else if (isObject(value)) yield* value.entries();
}

interface Step {
  readonly shown: boolean;
  readonly next: Results | undefined;
}

/** Yields recursive results in preorder. Pending streams are kept in a list, not on the stack. */
export function* follow(start: Result, visit: (item: Result) => Waiting<Step>): Results {
  const waiting: Iterator<Result | Wait, void>[] = [[start].values()];
  for (let top = waiting.at(-1); top; top = waiting.at(-1)) {
    const found = top.next();
    if (found.done === true) waiting.pop();
    else if (found.value instanceof Wait) yield found.value;
    else {
      const { shown, next } = yield* visit(found.value);
      if (shown) yield found.value;
      if (next) waiting.push(next);
    }
  }
}

/** Results in reverse order of runs. A run is frozen, so that saving the state doesn't copy it. */
interface Run<T> {
  readonly items: readonly T[];
  readonly before: Run<T> | undefined;
}

/** Collects all results of a jq filter's output stream into an array. */
export function* gathered<T>(stream: Stream<T>, { pace }: Scope): Waiting<T[]> {
  const held = { items: [] as T[], before: undefined as Run<T> | undefined, count: 0, units: 0 };
  try {
    for (const item of stream) {
      if (item instanceof InputRequest && held.items.length > 0)
        held.before = Object.freeze({ items: held.items.splice(0), before: held.before });
      if (item instanceof Wait) yield item.keeping(held);
      else {
        held.items.push(item);
        checkItems(++held.count, 16);
        // Charge for the value's size: one unit of memory per 64 bytes and, for values over about 4 KiB,
        // one step of CPU time per 64 bytes.
        const more = ownBytes(item) >> 6;
        held.units += 1 + more;
        pace.gathered += 1 + more;
        if (more > 64) pace.steps += more;
      }
    }
  } finally {
    pace.gathered -= held.units;
  }
  if (!held.before) return held.items;
  const runs: (readonly T[])[] = [];
  for (let run: Run<T> | undefined = held; run; run = run.before) runs.push(run.items);
  return runs.reverse().flat();
}

/** The shallow size of a value. */
function ownBytes(value: unknown): number {
  if (typeof value === 'string') return value.length;
  return Array.isArray(value) ? 16 * value.length : 0;
}
