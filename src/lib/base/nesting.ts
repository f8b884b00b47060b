/**
 * Recursion depth limits. Each browser overflows its stack at a different depth, so code that recurses over
 * user input counts its depth and fails at a fixed limit with its own error message.
 */
export class Nesting {
  private readonly limit: number;
  /** Creates the error thrown when the limit is exceeded. */
  private readonly refusal: () => Error;
  private depth = 0;

  constructor(limit: number, refusal: () => Error) {
    this.limit = limit;
    this.refusal = refusal;
  }

  /** Runs `work` one level deeper. */
  within<T>(work: () => T): T {
    this.enter();
    try {
      return work();
    } finally {
      this.leave();
    }
  }

  /** Enters one level. Use this in generators, which can't use `within`, and call `leave` in a `finally`. */
  enter(): void {
    if (this.depth >= this.limit) throw this.refusal();
    this.depth++;
  }

  leave(): void {
    this.depth--;
  }
}

/**
 * Rejects trees nested more than `limit` deep; a list held in a field doesn't count as a level. A parser's
 * own depth limit is not enough: `a + b + ...` with ten thousand terms is parsed in a loop, but produces a
 * tree that would overflow the stack in any later recursive pass.
 */
export function refuseDeepTree(tree: object, limit: number, refusal: () => Error): void {
  let level: object[] = [tree];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > limit) throw refusal();
    const next: object[] = [];
    for (const node of level) {
      if (ArrayBuffer.isView(node)) continue;
      for (const value of Object.values(node) as unknown[]) {
        if (!Array.isArray(value) || Array.isArray(node)) addObject(value, next);
        else for (const item of value as unknown[]) addObject(item, next);
      }
    }
    level = next;
  }
}

function addObject(value: unknown, found: object[]): void {
  if (typeof value === 'object' && value !== null) found.push(value);
}
