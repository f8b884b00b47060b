/** Types with conditions of their own, which CREATE DOMAIN makes. */
import { compile } from './compile.ts';
import { entry } from './database.ts';
import { said } from './errors.ts';
import { parseExpression } from './parser.ts';
import { outermost } from './query.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

/** Refuses a value that the domain does not have. */
export function valuesOfDomain(type: string, value: SqlValue, work: Work): void {
  const domain = entry(work.database.types, type);
  if (domain?.kind !== 'domain') return;
  if (value === null) {
    if (domain.isRequired) throw said('23502', `domain ${type} does not allow null values`);
    return;
  }
  const columns = [{ name: 'value', table: '', type: domain.type }];
  for (const { name, text } of domain.checks) {
    const check = compile(parseExpression(text, 'postgres'), { ...outermost(work), columns });
    if (check.run({ row: [value] }) === false)
      throw said('23514', `value for domain ${type} violates check constraint "${name}"`);
  }
}
