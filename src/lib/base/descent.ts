/**
 * Recursion over what people make as deep as they like. The host's stack ends at another depth in every browser, so
 * a function that goes down yields the call of the next level instead of making it.
 *
 *     function* sizeOf(node: Node): Descent<number> {
 *       let size = node.size;
 *       for (const child of node.children) size += yield* down(sizeOf(child));
 *       return size;
 *     }
 *     descend(sizeOf(root));
 *
 * Programs of a machine, which yield system calls besides, do the same with `linux/kernel/deep-stack.ts`.
 */
export type Descent<R> = Generator<never, R, unknown>;

/** What is yielded for the call of the next level. */
class Below {
  constructor(readonly call: Generator<unknown, unknown, unknown>) {}
}

/** The next level: its answer is the value of `yield*`. */
export function* down<Y, R, N>(call: Generator<Y, R, N>): Generator<Y, R, N> {
  return (yield new Below(call as Generator<unknown, unknown, unknown>) as Y) as unknown as R;
}

/** A call and all below it, with those that wait in a list. Whatever else they yield goes through. */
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

/** Makes a call that yields nothing but those of the next level. */
export function descend<R>(call: Descent<R>): R {
  return flattened(call).next().value as R;
}
