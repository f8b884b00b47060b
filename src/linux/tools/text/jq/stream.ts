/**
 * Streams of results, which may keep one waiting. A filter that takes another's results hands on whatever is
 * a `Wait`; at the end of them all `Outlet` sees to it. So a filter without end can be interrupted, and
 * functions that call themselves do not use up the host's stack.
 */

export class Wait {}

/** A filter has been at it for long. */
export const PAUSED = new Wait();

/** The next result of a stream, to be found on a stack of its own. */
class Pull<T> extends Wait {
  found: IteratorResult<T | Wait, void> | undefined;
  failure: { readonly error: unknown } | undefined;

  constructor(readonly stream: Stream<T>) {
    super();
  }
}

export type Stream<T> = Generator<T | Wait, void, undefined>;
/** Something that is computed from streams. */
export type Waiting<T> = Generator<Wait, T, undefined>;

/** The same stream on a stack of its own. */
export function* apart<T>(stream: Stream<T>): Stream<T> {
  for (;;) {
    const pull = new Pull(stream);
    yield pull;
    if (pull.failure) throw pull.failure.error;
    if (pull.found!.done === true) return;
    yield pull.found!.value;
  }
}

/** All that `visit` makes of the results. */
export function* each<T, R>(stream: Stream<T>, visit: (item: T) => Stream<R>): Stream<R> {
  for (const item of stream) {
    if (item instanceof Wait) yield item;
    else yield* visit(item);
  }
}

export function* mapped<T, R>(stream: Stream<T>, change: (item: T) => R): Stream<R> {
  for (const item of stream) yield item instanceof Wait ? item : change(item);
}

export function* firstOf<T>(stream: Stream<T>): Waiting<T | undefined> {
  for (const item of stream) {
    if (!(item instanceof Wait)) return item;
    yield item;
  }
  return undefined;
}

/** Where all results arrive. */
export class Outlet<T> {
  private readonly pulls: Pull<unknown>[] = [];

  constructor(private readonly stream: Stream<T>) {}

  /** A result, `PAUSED`, or undefined at the end. */
  next(): { readonly value: T } | typeof PAUSED | undefined {
    for (;;) {
      const pull = this.pulls.at(-1);
      let found: IteratorResult<unknown, void>;
      try {
        found = (pull?.stream ?? this.stream).next();
      } catch (error) {
        if (!pull) throw error;
        pull.failure = { error };
        this.pulls.pop();
        continue;
      }
      const { value } = found;
      if (value instanceof Pull) this.pulls.push(value);
      else if (value === PAUSED) return PAUSED;
      else if (pull) {
        pull.found = found;
        this.pulls.pop();
      } else return found.done === true ? undefined : { value: value as T };
    }
  }
}
