/** MySQL changes rows of one table among several: the others stand beside it, as behind FROM or USING. */
import { notSimulated } from './errors.ts';
import type { Expression, Source, TableName } from './statements.ts';

export interface Apart {
  readonly table: TableName;
  readonly alias?: string;
  readonly others?: Source;
  readonly where?: Expression;
}

/** Inner joins as a list of sources and of all that they ask for. */
function flat(source: Source, conditions: Expression[]): Source[] {
  if (source.op !== 'join') return [source];
  if (source.kind !== 'inner' || source.using || source.isNatural === true)
    throw notSimulated('this kind of join in UPDATE or DELETE');
  const all = [...flat(source.left, conditions), ...flat(source.right, conditions)];
  if (source.on) conditions.push(source.on);
  return all;
}

function nameOf(source: Source): string {
  if (source.op === 'table') return source.alias ?? source.table.name;
  return source.op === 'join' ? '' : (source.alias ?? '');
}

/** `target`: the name of the table that changes; without it the first one. */
export function apart(
  source: Source,
  target: string | undefined,
  where: Expression | undefined,
): Apart {
  const conditions: Expression[] = where ? [where] : [];
  const all = flat(source, conditions);
  const own = target === undefined ? all[0]! : all.find((one) => nameOf(one) === target);
  if (own?.op !== 'table')
    throw notSimulated('modifying anything but a plain table in a multi-table statement');
  const [first, ...rest] = all.filter((one) => one !== own);
  const others = rest.reduce<Source | undefined>(
    (left, right) => left && { op: 'join', kind: 'inner', left, right },
    first,
  );
  const [one, ...more] = conditions;
  const both: Expression | undefined =
    more.length === 0 ? one : { op: 'operator', operator: 'and', args: conditions, at: 0 };
  return {
    table: own.table,
    alias: nameOf(own),
    ...(others && { others }),
    ...(both && { where: both }),
  };
}
