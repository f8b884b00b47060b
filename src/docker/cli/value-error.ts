/** A flag's text was refused; flags.ts puts flag and text in front of the words. */
export class ValueError extends Error {
  override readonly name = 'ValueError';
}

/** What a parser gave, or its complaint as this flag's. */
export function checked<T>(result: T | { readonly message: string }): T {
  if (typeof result === 'object' && result !== null && 'message' in result)
    throw new ValueError(result.message);
  return result as T;
}
