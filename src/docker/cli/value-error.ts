/** The error for an invalid flag value. flags.ts prefixes the message with the flag and the value. */
export class ValueError extends Error {
  override readonly name = 'ValueError';
}

/**
 * Returns a parser's result. If the result is an error, throws it as a ValueError, which is reported as an
 * invalid flag value.
 */
export function checked<T>(result: T | { readonly message: string }): T {
  if (typeof result === 'object' && result !== null && 'message' in result)
    throw new ValueError(result.message);
  return result as T;
}
