/** Functions as `\df` and `\sf` show them. */
import type { Database, Routine } from '../sql/database.ts';
import { deparsed } from '../sql/deparse.ts';
import { quoteName } from '../sql/functions-text.ts';
import { parseExpression } from '../sql/parser.ts';
import { outermost } from '../sql/query.ts';
import { split, workOn } from './describe.ts';

export function signature(routine: Routine, database: Database) {
  const { args, returns, isSet, isTable, kind } = routine;
  const scope = outermost(workOn(database));
  const shown = args
    .filter((arg) => !(isTable && arg.mode === 'OUT'))
    .map(({ name, type, mode, initial }) => {
      const value = initial === undefined ? undefined : parseExpression(initial, 'postgres');
      const isText = value?.op === 'value' && value.type === 'unknown' && value.value !== null;
      const text = isText ? `'${value.value}'::${type}` : value && deparsed(value, { scope });
      const parts = [mode === 'IN' ? '' : mode, name === undefined ? '' : quoteName(name), type];
      const own = parts.filter((part) => part !== '').join(' ');
      return text === undefined ? own : `${own} DEFAULT ${text}`;
    });
  const columns = args
    .filter((arg) => arg.mode === 'OUT')
    .map(({ name = '', type }) => `${name} ${type}`);
  const result = isTable
    ? `TABLE(${columns.join(', ')})`
    : `${isSet ? 'SETOF ' : ''}${kind === 'procedure' ? '' : returns}`;
  return { args: shown.join(', '), result };
}

export function routineText(name: string, routine: Routine, database: Database): string {
  const { args, result } = signature(routine, database);
  const { kind, language, body, isStrict } = routine;
  const tag = `$${kind}$`;
  const lines = [
    `CREATE OR REPLACE ${kind.toUpperCase()} ${split(name).join('.')}(${args})`,
    ...(kind === 'procedure' ? [] : [` RETURNS ${result}`]),
    ` LANGUAGE ${language}`,
    ...(isStrict ? [' STRICT'] : []),
    `AS ${tag}${body}${tag}`,
  ];
  return `${lines.join('\n')}\n`;
}
