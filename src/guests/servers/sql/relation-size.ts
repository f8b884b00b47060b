/** How much room a table has on the disk, in pages as PostgreSQL fills them. */
import { wordTable } from '../../../lib/base/index.ts';
import { entry, type Database, type Row, type Table } from './database.ts';
import { SqlError } from './errors.ts';
import { kindOf } from './kinds.ts';

export const PAGE = 8192;
/** What stands before the rows of a page, and before and in each row. */
const PAGE_HEAD = 24;
const ROW_HEAD = 28;

const FIXED: Readonly<Record<string, number>> = wordTable({
  smallint: 2,
  integer: 4,
  bigint: 8,
  real: 4,
  'double precision': 8,
  boolean: 1,
  date: 4,
  uuid: 16,
  money: 8,
  interval: 16,
  oid: 4,
});
const aligned = (size: number, to: number) => Math.ceil(size / to) * to;

export function rowSize(row: Row, { columns }: Table): number {
  let size = 0;
  for (const [i, { type }] of columns.entries()) {
    const value = row[i] ?? null;
    if (value === null) continue;
    const fixed = FIXED[type] ?? (type.startsWith('time') ? 8 : undefined);
    if (fixed !== undefined) size = aligned(size, Math.min(8, fixed)) + fixed;
    else if (kindOf(type) === 'exact') size += 3 + Math.ceil(String(value).length / 4) * 2;
    else size += 1 + String(value).length;
  }
  return aligned(size, 8) + ROW_HEAD;
}

export function pagesOf(table: Table): number {
  let pages = 0;
  let free = 0;
  for (const row of table.rows) {
    const size = Math.min(rowSize(row, table), PAGE - PAGE_HEAD);
    if (size > free) [pages, free] = [pages + 1, PAGE - PAGE_HEAD];
    free -= size;
  }
  return pages;
}

export type Part = 'main' | 'table' | 'indexes' | 'all';

/** Rows that may grow beyond a page have a table for the rest, which is never quite empty. */
function hasToast({ columns }: Table): boolean {
  let size = 0;
  for (const { type } of columns) {
    const most = /\((\d+)/.exec(type)?.[1];
    const isOpen = !Object.hasOwn(FIXED, type) && !type.startsWith('time') && most === undefined;
    if (isOpen && !/^(inet|cidr|macaddr)$/.test(type)) return true;
    size += FIXED[type] ?? Number(most ?? 8) * 4;
  }
  return size > 2000;
}

export function sizeOfRelation(name: string, part: Part, database: Database): number {
  const { tables, views, sequences } = database;
  const table = entry(tables, name);
  if (!table) {
    if (entry(sequences, name)) return PAGE;
    const view = entry(views, name);
    if (view) return view.rows ? Math.max(1, Math.ceil(view.rows.length / 200)) * PAGE : 0;
    const of = Object.values(tables).find((own) =>
      [...own.keys, ...own.indexes].some((index) => index.name === name),
    );
    if (of) return indexPages(of) * PAGE;
    throw new SqlError('no-table', name, { at: -1 });
  }
  if (table.partition) return 0;
  const pages = pagesOf(table);
  const indexes = (table.keys.length + table.indexes.length) * indexPages(table);
  if (part === 'main') return pages * PAGE;
  // A larger table has a map of its free space.
  const whole = pages + Number(hasToast(table)) + (pages > 4 && table.isAnalyzed === true ? 3 : 0);
  if (part === 'table') return whole * PAGE;
  return (part === 'indexes' ? indexes : whole + indexes) * PAGE;
}

/** An index has a page about itself, and a root above its leaves. */
function indexPages({ rows }: Table): number {
  const leaves = Math.ceil(rows.length / 367);
  return 1 + leaves + Number(leaves > 1);
}
