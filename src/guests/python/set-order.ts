/**
 * The order in which CPython goes over a set (`Objects/setobject.c`): that of its table of hashes. An int's hash
 * is itself, so programs see the same order on every machine. Texts have other hashes in each run; here they stay
 * in the order in which they came.
 */
import type { PySet, Value } from './values.ts';

const LINEAR_PROBES = 9;
const SHIFT = 32;
const GROWTH_MAX = 50_000;

type Table = (number | undefined)[];

function put(table: Table, hash: number): void {
  const size = table.length;
  let at = hash % size;
  let rest = hash;
  for (;;) {
    const last = at + LINEAR_PROBES < size ? at + LINEAR_PROBES : at;
    for (let i = at; i <= last; i++)
      if (table[i] === undefined) {
        table[i] = hash;
        return;
      }
    rest = Math.floor(rest / SHIFT);
    at = (at * 5 + 1 + rest) % size;
  }
}

const emptyTable = (size: number): Table => Array.from({ length: size }, () => undefined);

function ordered(hashes: readonly number[]): readonly number[] {
  let table = emptyTable(8);
  for (const [i, hash] of hashes.entries()) {
    put(table, hash);
    const used = i + 1;
    if (used * 5 < (table.length - 1) * 3) continue;
    const least = used > GROWTH_MAX ? used * 2 : used * 4;
    let size = 8;
    while (size <= least) size *= 2;
    const before = table;
    table = emptyTable(size);
    for (const each of before) if (each !== undefined) put(table, each);
  }
  return table.filter((each) => each !== undefined);
}

/** What is in a set, as CPython would show it. */
export function membersOf({ entries }: PySet): Value[] {
  const values = [...entries.values()];
  const keys = [...entries.keys()];
  const isPlain = keys.every((key) => typeof key === 'number' && Number.isInteger(key) && key >= 0);
  if (!isPlain) return values;
  return ordered(keys as number[]).map((key) => entries.get(key)!);
}
