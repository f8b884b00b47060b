/** Brings the changes of one transaction to data that others have changed meanwhile. */
import type { Database, Row, Table } from './database.ts';

type Named = Readonly<Record<string, unknown>>;

/** `own` was made of `base`; `shared` is what there is now. */
export function merged(base: Database, own: Database, shared: Database): Database {
  if (shared === base || own === shared) return own;
  if (own === base) return shared;
  const result: Record<string, unknown> = { ...shared };
  for (const field of Object.keys(own) as (keyof Database)[]) {
    if (own[field] === base[field]) continue;
    if (shared[field] === base[field] || Array.isArray(own[field])) result[field] = own[field];
    else
      result[field] = mergedNames(
        base[field] as Named,
        own[field] as Named,
        shared[field] as Named,
        field,
      );
  }
  return result as unknown as Database;
}

function mergedNames(base: Named, own: Named, shared: Named, field: string): Named {
  const result: Record<string, unknown> = { ...shared };
  for (const name of Object.keys(base)) if (!Object.hasOwn(own, name)) delete result[name];
  for (const [name, value] of Object.entries(own)) {
    if (value === base[name]) continue;
    const other = shared[name];
    const isBoth = other !== undefined && base[name] !== undefined && other !== base[name];
    result[name] =
      isBoth && field === 'tables'
        ? mergedTable(base[name] as Table, value as Table, other as Table)
        : value;
  }
  return result;
}

/** Rows that are gone go, new ones come behind the others. */
function mergedTable(base: Table, own: Table, shared: Table): Table {
  const { gone, come } = changesOf(base, own);
  const rows = [...shared.rows.filter((row) => !gone.has(row)), ...come];
  return { ...own, rows, next: Math.max(own.next, shared.next) };
}

export function changesOf(
  base: Table,
  own: Table,
): { readonly gone: ReadonlySet<Row>; readonly come: readonly Row[] } {
  if (base.rows === own.rows) return { gone: new Set(), come: [] };
  const before = new Set(base.rows);
  const now = new Set(own.rows);
  return {
    gone: new Set(base.rows.filter((row) => !now.has(row))),
    come: own.rows.filter((row) => !before.has(row)),
  };
}
