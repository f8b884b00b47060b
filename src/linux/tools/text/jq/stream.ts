/**
 * Streams of jq results that can be suspended. To suspend, a stream yields a `Wait` instead of a result. Each
 * filter that reads the stream yields the `Wait` in turn, until it reaches the outermost reader, `Outlet`. This
 * lets an infinite filter be interrupted and keeps recursive functions from overflowing the JavaScript stack.
 */
import type { JqError, Json } from './json.ts';

export class Wait {
  /** A reader calls this if its own state, which must be plain data, changes with each result. */
  keeping(_state: object): this {
    return this;
  }
}

/** A loop over jq's inputs, which trims the journal that clones the program. */
export interface InputLoop {
  key?: string;
}

/** A request for jq's next input. On its way out, it collects the state of the filters that read the results. */
export class InputRequest extends Wait {
  readonly loop: InputLoop | undefined;
  readonly states: object[] = [];
  answer: Json | JqError | undefined;

  constructor(loop: InputLoop | undefined) {
    super();
    this.loop = loop;
  }

  override keeping(state: object): this {
    this.states.push(state);
    return this;
  }
}

/** Yielded by a long-running jq filter to pause evaluation and return control to the caller. */
export const PAUSED = new Wait();

/**
 * A request to the top-level evaluation loop (`Outlet`) to compute a stream's next result. Unlike a direct
 * call, it doesn't deepen the JavaScript stack.
 */
class Pull<T> extends Wait {
  readonly stream: Stream<T>;
  found: IteratorResult<T | Wait, void> | undefined;
  failure: { readonly error: unknown } | undefined;

  constructor(stream: Stream<T>) {
    super();
    this.stream = stream;
  }
}

export type Stream<T> = Generator<T | Wait, void, undefined>;
/** A computation that reads from streams and returns one value. It may be suspended along the way. */
export type Waiting<T> = Generator<Wait, T, undefined>;

/**
 * Yields a stream's results. The top-level evaluation loop (`Outlet`) computes each one, so that the
 * JavaScript stack stays shallow.
 */
export function* apart<T>(stream: Stream<T>): Stream<T> {
  for (;;) {
    const pull = new Pull(stream);
    yield pull;
    if (pull.failure) throw pull.failure.error;
    if (pull.found!.done === true) return;
    yield pull.found!.value;
  }
}

/** Flat-maps `visit` over a stream's results. */
export function* each<T, R>(stream: Stream<T>, visit: (item: T) => Stream<R>): Stream<R> {
  for (const item of stream) {
    if (item instanceof Wait) yield item;
    else yield* visit(item);
  }
}

export function* mapped<T, R>(stream: Stream<T>, change: (item: T) => R): Stream<R> {
  for (const item of stream) yield item instanceof Wait ? item : change(item);
}

/** Longer chains continue on an empty JavaScript stack. */
const LINKS_TOGETHER = 8;

/** Passes `start` through one step for each link, as nested loops would. Each step can have many results. */
export function* chained<L, T>(
  links: readonly L[],
  start: T,
  step: (link: L, made: T) => Stream<T>,
  at = 0,
): Stream<T> {
  if (at === links.length) {
    yield start;
    return;
  }
  const rest = each(step(links[at]!, start), (made) => chained(links, made, step, at + 1));
  yield* (at + 1) % LINKS_TOGETHER === 0 ? apart(rest) : rest;
}

export function* firstOf<T>(stream: Stream<T>): Waiting<T | undefined> {
  for (const item of stream) {
    if (!(item instanceof Wait)) return item;
    yield item;
  }
  return undefined;
}

/** Drives the outermost stream of a jq program, and runs nested `Pull` requests on an explicit stack. */
export class Outlet<T> {
  private readonly stream: Stream<T>;
  private readonly pulls: Pull<unknown>[] = [];

  constructor(stream: Stream<T>) {
    this.stream = stream;
  }

  /** Returns the next result, a `Wait` if evaluation paused, or undefined at the end. */
  next(): { readonly value: T } | Wait | undefined {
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
      } else if (value instanceof Wait) return value;
      else return found.done === true ? undefined : { value: value as T };
    }
  }
}
