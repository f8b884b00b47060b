/**
 * How deep something recursive has gone. The host's own stack ends at another depth in every browser, so
 * whatever recurses over what people type or send counts, and refuses at a fixed depth in its own words.
 */
export class Nesting {
  private depth = 0;

  constructor(
    private readonly limit: number,
    /** What is thrown one level beyond the limit. */
    private readonly refusal: () => Error,
  ) {}

  /** Does `work` one level deeper. */
  within<T>(work: () => T): T {
    this.enter();
    try {
      return work();
    } finally {
      this.leave();
    }
  }

  /** For generators, which cannot be wrapped: `leave` belongs into a `finally`. */
  enter(): void {
    if (this.depth >= this.limit) throw this.refusal();
    this.depth++;
  }

  leave(): void {
    this.depth--;
  }
}

/**
 * Refuses values that lie in each other more than `limit` deep; a list that is a field does not count. A sum of
 * ten thousand terms hangs on its last sign: nothing called itself to read it, but all that follows would.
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
