/** How many rows a condition is taken to leave, where nobody has looked at the table. */
import type { Table } from './database.ts';
import type { Expression } from './statements.ts';

const EQUAL = 200;
const MATCH = 0.005;
const RANGE = 1 / 3;

interface About {
  readonly table: Table | undefined;
  readonly rows: number;
}

const isUnique = (value: Expression, { table }: About) =>
  value.op === 'column' &&
  table?.keys.some((key) => key.columns.length === 1 && key.columns[0] === value.name) === true;

const equal = (value: Expression | undefined, about: About) => {
  if (value && isUnique(value, about)) return 1 / Math.max(1, about.rows);
  return value?.op === 'column' ? 1 / Math.min(EQUAL, Math.max(1, about.rows)) : MATCH;
};

/** Two limits of one column leave less than both alone. */
export function selectivityOfAll(parts: readonly Expression[], about: About): number {
  const sides = new Map<string, string>();
  let share = 1;
  for (const part of parts) {
    const name =
      part.op === 'operator' && /^[<>]=?$/.test(part.operator) ? columnOf(part.args[0]) : undefined;
    const side = part.op === 'operator' ? part.operator[0]! : '';
    const other = name === undefined ? undefined : sides.get(name);
    if (name !== undefined) sides.set(name, side);
    share *= other !== undefined && other !== side ? MATCH / RANGE : selectivity(part, about);
  }
  return share;
}
const columnOf = (value: Expression | undefined) =>
  value?.op === 'column' ? value.name : undefined;

export function selectivity(value: Expression, about: About): number {
  if (value.op === 'in') return Math.min(1, value.list.length * equal(value.operand, about));
  if (value.op === 'column') return 0.5;
  if (value.op === 'query') return 0.5;
  if (value.op === 'value') return value.value === true ? 1 : 0;
  if (value.op !== 'operator') return RANGE;
  const { operator, args } = value;
  switch (operator) {
    case 'and':
      return selectivityOfAll(args, about);
    case 'or':
      return args.reduce((sum, arg) => {
        const own = selectivity(arg, about);
        return sum + own - sum * own;
      }, 0);
    case 'not':
      return 1 - selectivity(args[0]!, about);
    case '=':
      return equal(args[0]!.op === 'value' ? args[1] : args[0], about);
    case '<>':
      return 1 - equal(args[0], about);
    case 'is null':
    case 'like':
    case 'ilike':
    case 'between':
    case '~':
      return MATCH;
    default:
      return /^[<>]=?$/.test(operator) ? RANGE : MATCH;
  }
}
