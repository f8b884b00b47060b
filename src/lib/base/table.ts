/**
 * Creates a lookup table that is safe to index with user input. It has only its own keys, whereas an ordinary
 * object also has `constructor` and `hasOwnProperty`.
 */
export const wordTable = <T extends object>(entries: T): T =>
  Object.setPrototypeOf(entries, null) as T;
