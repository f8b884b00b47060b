/** What parts of a plan cost, by the formulas of PostgreSQL's costsize.c and its usual settings. */
import { logarithm, squareRoot, wordTable } from '../../../lib/base/index.ts';
import type { Table } from './database.ts';
import { kindOf } from './kinds.ts';
import { PAGE, pagesOf } from './relation-size.ts';

export const TUPLE = 0.01;
export const OPERATOR = 0.0025;
const INDEX_TUPLE = 0.005;
const RANDOM_PAGE = 4;

export interface Cost {
  readonly startup: number;
  readonly total: number;
}

const WIDTHS: Readonly<Record<string, number>> = wordTable({
  boolean: 1,
  smallint: 2,
  integer: 4,
  bigint: 8,
  real: 4,
  'double precision': 8,
  date: 4,
  interval: 16,
  uuid: 16,
  money: 8,
  macaddr: 6,
});

/** How wide a value is taken to be when nobody has looked. */
export function widthOf(type: string, isEnum = false): number {
  if (isEnum) return 4;
  if (type.startsWith('time') && !type.endsWith('[]')) return 8;
  const [first, second] = /\((\d+)(?:,(\d+))?\)$/.exec(type)?.slice(1).map(Number) ?? [];
  if (kindOf(type) === 'text' && first !== undefined) {
    const most = first * 4 + 4;
    if (type.startsWith('character(') || most <= 32) return Math.min(most, first * 4 + 4);
    return 32 + Math.floor((Math.min(most, 1000) - 32) / 2);
  }
  if (kindOf(type) === 'exact' && second !== undefined) return 8 + Math.floor((first! + 6) / 4) * 2;
  return WIDTHS[type] ?? 32;
}

export interface Size {
  readonly pages: number;
  readonly rows: number;
}

/** A table that was never looked at is taken to have ten full pages at least. */
export function sizeOf(table: Table, width: number): Size {
  const pages = pagesOf(table);
  if (table.isAnalyzed === true) return { pages, rows: table.rows.length };
  const shown = Math.max(10, pages);
  const onPage = Math.floor((PAGE - 24) / (width + 28));
  return { pages: shown, rows: Math.max(1, onPage * shown) };
}

export const clamped = (rows: number) => Math.max(1, Math.round(rows));
const log2 = (x: number) => logarithm(x) / logarithm(2);

/** Going down a B-tree. */
const descent = (rows: number) => {
  const height = rows > 367 * 300 ? 2 : rows > 1500 ? 1 : 0;
  return Math.ceil(log2(Math.max(rows, 2))) * OPERATOR + (height + 1) * 50 * OPERATOR;
};

/** `rows`: those that the index leaves. */
export function indexScan({ rows: all }: Size, rows: number, conditions: number): Cost {
  const startup = descent(all);
  const pages = Math.max(1, Math.ceil(rows / 300));
  const run =
    pages * RANDOM_PAGE + rows * RANDOM_PAGE + rows * (INDEX_TUPLE + OPERATOR * conditions + TUPLE);
  return { startup, total: startup + run };
}

export function bitmapScan(size: Size, rows: number, conditions: number) {
  const pages = Math.max(1, Math.ceil(rows / 300));
  const index =
    descent(size.rows) + pages * RANDOM_PAGE + rows * (INDEX_TUPLE + OPERATOR * conditions);
  const fetched = Math.min(
    size.pages,
    Math.ceil((2 * size.pages * rows) / (2 * size.pages + rows)),
  );
  const isFew = fetched < 2;
  const perPage = isFew
    ? RANDOM_PAGE
    : RANDOM_PAGE - (RANDOM_PAGE - 1) * squareRoot(fetched / size.pages);
  const startup = index + rows * 0.1 * OPERATOR;
  const run = fetched * perPage + rows * (TUPLE + OPERATOR * conditions);
  return { index, startup, total: startup + run };
}

/** `most`: as many rows as are wanted of it. */
export function sorting(input: Cost, rows: number, most = Infinity): Cost {
  const count = Math.max(2, rows);
  const steps = count > 2 * most ? log2(2 * most) : log2(count);
  const startup = input.total + 2 * OPERATOR * count * steps;
  return { startup, total: startup + OPERATOR * count };
}
