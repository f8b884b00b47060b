/** What a stream holds: entries in the order of their ids, and groups that read them. */
import type { Dict } from './dict.ts';

export type Id = readonly [ms: number, number: number];
export interface StreamEntry {
  readonly id: Id;
  readonly fields: readonly string[];
}
/** An entry that somebody got and has not acknowledged. */
export interface Pending {
  readonly id: Id;
  readonly consumer: string;
  readonly at: number;
  readonly count: number;
}
export interface Group {
  readonly last: Id;
  readonly pending: readonly Pending[];
  /** When each consumer was seen last. */
  readonly consumers: Dict<number>;
  readonly read: number;
}
export interface Stream {
  readonly entries: readonly StreamEntry[];
  readonly last: Id;
  readonly added: number;
  readonly deleted: Id;
  readonly groups: Dict<Group>;
}

export const ZERO: Id = [0, 0];
export const LARGEST: Id = [2 ** 53, 2 ** 53];

export const compareIds = ([a, b]: Id, [c, d]: Id) => a - c || b - d;
export const shownId = ([ms, number]: Id) => `${ms}-${number}`;

/** `5-1`, or `5` alone with `rest` behind it. */
export function idOf(text: string, rest: number): Id | undefined {
  const found = /^(\d{1,20})(?:-(\d{1,20}))?$/.exec(text);
  return found ? [Number(found[1]), found[2] === undefined ? rest : Number(found[2])] : undefined;
}
