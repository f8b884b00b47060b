/**
 * Stack-safe recursion (trampolining) for user input of arbitrary depth. Each browser overflows its stack at
 * a different depth, so a recursive function yields its recursive call instead of making it.
 *
 *     function* sizeOf(node: Node): Descent<number> {
 *       let size = node.size;
 *       for (const child of node.children) size += yield* down(sizeOf(child));
 *       return size;
 *     }
 *     descend(sizeOf(root));
 *
 * Programs on a node, which also yield system calls, do the same with `linux/kernel/deep-stack.ts`.
 */
export type Descent<R> = Generator<never, R, unknown>;

/** The wrapper that a generator yields to request a recursive call. */
class Below {
  readonly call: Generator<unknown, unknown, unknown>;

  constructor(call: Generator<unknown, unknown, unknown>) {
    this.call = call;
  }
}

/** Makes a recursive call; its result is the value of `yield*`. */
export function* down<Y, R, N>(call: Generator<Y, R, N>): Generator<Y, R, N> {
  return (yield new Below(call as Generator<unknown, unknown, unknown>) as Y) as unknown as R;
}

/**
 * Runs a generator and its recursive calls on an explicit stack. Yielded values that are not recursive calls
 * are passed on to the caller.
 */
export function* flattened<Y, R, N>(call: Generator<Y, R, N>): Generator<Y, R, N> {
  const waiting: Generator<unknown, unknown, unknown>[] = [];
  let current = call as Generator<unknown, unknown, unknown>;
  let given: unknown;
  let failure: { readonly error: unknown } | undefined;
  for (;;) {
    let step: IteratorResult<unknown, unknown>;
    try {
      step = failure ? current.throw(failure.error) : current.next(given);
      failure = undefined;
    } catch (error) {
      const outer = waiting.pop();
      if (!outer) throw error;
      current = outer;
      failure = { error };
      continue;
    }
    const { value } = step;
    if (step.done === true) {
      const outer = waiting.pop();
      if (!outer) return value as R;
      current = outer;
      given = value;
    } else if (value instanceof Below) {
      waiting.push(current);
      current = value.call;
      given = undefined;
    } else {
      try {
        given = yield value as Y;
      } catch (error) {
        failure = { error };
      }
    }
  }
}

/**
 * Runs a recursive generator to completion and returns its result. The generator must yield nothing but
 * recursive calls.
 */
export function descend<R>(call: Descent<R>): R {
  return flattened(call).next().value as R;
}
