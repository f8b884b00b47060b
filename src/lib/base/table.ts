/**
 * A table that is asked by what people type. It has the names written in it and no others: an ordinary object also
 * answers to `constructor` and `hasOwnProperty`.
 */
export const wordTable = <T extends object>(entries: T): T =>
  Object.setPrototypeOf(entries, null) as T;
