/** The columns that SELECT and RETURNING give, and their names. */
import { wordTable } from '../../../lib/base/index.ts';
import { entry } from './database.ts';
import { said } from './errors.ts';
import type { Scope } from './scope.ts';
import type { Expression, SelectItem } from './statements.ts';

export interface OutputItem {
  readonly value: Expression;
  readonly name: string;
}

/** The columns that a list of items names; `*` stands for several. */
export function outputItems(items: readonly SelectItem[], scope: Scope): OutputItem[] {
  return items.flatMap((item): OutputItem[] => {
    if (item.value) return [{ value: item.value, name: item.name ?? nameOf(item, scope) }];
    const { table, at } = item;
    const columns = scope.columns.filter(
      (column) =>
        column.isSystem !== true &&
        (column.isHidden !== true || table !== undefined) &&
        (table === undefined || column.table === table),
    );
    if (columns.length === 0 && table !== undefined)
      throw said('42P01', `missing FROM-clause entry for table "${table}"`, { at });
    if (columns.length === 0 && !hasRows(scope))
      throw said('42601', 'SELECT * with no tables specified is not valid', { at });
    return columns.map((column) => ({
      name: column.name,
      value: { op: 'column', name: column.name, table: column.table, at },
    }));
  });
}
const hasRows = ({ columns }: Scope) => columns.length > 0;

const SHORT: Readonly<Record<string, string>> = wordTable({
  integer: 'int4',
  bigint: 'int8',
  smallint: 'int2',
  boolean: 'bool',
  real: 'float4',
  'double precision': 'float8',
  'character varying': 'varchar',
  character: 'bpchar',
  'timestamp without time zone': 'timestamp',
  'timestamp with time zone': 'timestamptz',
  'time without time zone': 'time',
  'time with time zone': 'timetz',
});

/** MySQL names a column as it was written, PostgreSQL after what is in it. */
function nameOf({ value, raw }: SelectItem, scope: Scope): string {
  if (scope.work.around.dialect === 'postgres') return postgresName(value!);
  if (value!.op === 'column') return value!.name;
  if (scope.work.around.dialect === 'sqlite') return raw;
  const isWritten = value!.op === 'value' && /^['"_nN]/.test(raw);
  return isWritten
    ? String(value!.value)
    : raw.replace(/^(true|false|null)$/i, (word) => word.toUpperCase());
}

const postgresName = (value: Expression): string => own(value)[0];

/** The name, and whether it is more than that of a type, which gives way to any other. */
function own(value: Expression): readonly [name: string, isGood: boolean] {
  switch (value.op) {
    case 'column':
    case 'call':
      return [value.name, true];
    case 'cast': {
      const [inner, isGood] = own(value.operand);
      if (isGood) return [inner, true];
      const type = value.type.replace(/\(.*|\[\]$/, '');
      return [entry(SHORT, type) ?? type, false];
    }
    case 'element':
    case 'slice':
      return own(value.operand);
    case 'field':
      return [value.name, true];
    case 'row':
      return ['row', true];
    case 'case': {
      const last = value.otherwise ? own(value.otherwise) : undefined;
      return last?.[1] === true ? last : ['case', false];
    }
    case 'array':
      return ['array', true];
    case 'query': {
      if (value.use === 'exists' || value.use === 'array') return [value.use, true];
      const first = value.query.body.op === 'select' ? value.query.body.items[0] : undefined;
      if (value.use !== 'value' || !first?.value) return ['?column?', false];
      return [first.name ?? postgresName(first.value), true];
    }
    default:
      return ['?column?', false];
  }
}
