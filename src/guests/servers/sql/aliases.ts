/**
 * Names that SELECT gives its columns, inside of its own conditions: MySQL knows them in
 * HAVING, SQLite everywhere.
 */
import type { OutputItem } from './output-items.ts';
import { columnIndex, type Scope } from './scope.ts';
import type { Expression } from './statements.ts';

/** With what an alias stands for in its place, where no table has a column of that name. */
export function withAliases(
  expression: Expression,
  items: readonly OutputItem[],
  scope: Scope,
): Expression {
  const visit = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(visit);
    const own = value as Expression;
    if (own.op === 'query') return own;
    if (own.op === 'column') {
      if (own.table !== undefined || columnIndex(scope, own) >= 0) return own;
      const name = own.name.toLowerCase();
      return items.find((item) => item.name.toLowerCase() === name)?.value ?? own;
    }
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, visit(part)]));
  };
  return visit(expression) as Expression;
}
