/** What a change comes to, and the rows that it was about. */
import { compile } from './compile.ts';
import type { Row } from './database.ts';
import { outputItems } from './output-items.ts';
import type { ResultSet, Scope } from './scope.ts';
import type { SelectItem } from './statements.ts';

export interface Changed {
  readonly count: number;
  readonly result?: ResultSet;
  /** MySQL's LAST_INSERT_ID(). */
  readonly id?: number;
}

export function returned(
  list: readonly SelectItem[],
  scope: Scope,
  rows: readonly Row[],
): { readonly result?: ResultSet } {
  if (list.length === 0) return {};
  const items = outputItems(list, scope);
  const values = items.map((item) => compile(item.value, { ...scope, place: 'RETURNING' }));
  const columns = items.map(({ name }, i) => ({ name, type: values[i]!.type }));
  return {
    result: { columns, rows: rows.map((row) => values.map((value) => value.run({ row }))) },
  };
}
