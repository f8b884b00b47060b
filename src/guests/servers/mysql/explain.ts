/** EXPLAIN as MySQL answers it: a line for each table, and how its rows are found. */
import { wordTable } from '../../../lib/base/index.ts';
import { entry, keyOf, type Database, type Table } from '../sql/database.ts';
import { SqlError } from '../sql/errors.ts';
import { conjuncts } from '../sql/lookup.ts';
import type { ResultSet } from '../sql/scope.ts';
import type { Expression, Query, Source, SqlValue, Statement } from '../sql/statements.ts';

const NAMES = 'id select_type table type possible_keys key key_len ref rows Extra';

type Named = Source & { readonly op: 'table' };

/** The tables of a query from left to right, and what it asks of them. */
function partsOf(source: Source | undefined, asked: Expression[]): readonly Named[] {
  if (!source) return [];
  if (source.op === 'table') return [source];
  if (source.op !== 'join') return [];
  if (source.on) asked.push(...conjuncts(source.on));
  return [...partsOf(source.left, asked), ...partsOf(source.right, asked)];
}

interface Way {
  readonly type: string;
  readonly key: string | null;
  readonly ref: string | null;
  readonly size: string | null;
}

const WIDTHS: Readonly<Record<string, number>> = wordTable({ bigint: 8, smallint: 2, date: 3 });
function widthOf(table: Table, name: string): string {
  const column = table.columns.find((own) => own.name === name)!;
  const letters = /\((\d+)\)/.exec(column.type)?.[1];
  const isText = column.type.startsWith('character');
  const bytes = isText ? Number(letters ?? 255) * 4 + 2 : (WIDTHS[column.type] ?? 4);
  return String(bytes + Number(!column.isRequired));
}

/** The best key that an equation gives: with a constant, or with a table before this one. */
function wayInto(
  table: Table,
  alias: string,
  asked: readonly Expression[],
  before: ReadonlySet<string>,
): Way {
  const isOwn = (one: Expression | undefined): one is Expression & { readonly op: 'column' } =>
    one?.op === 'column' &&
    (one.table === alias ||
      (one.table === undefined && table.columns.some(({ name }) => name === one.name)));
  const ways = asked.flatMap((one): Way[] => {
    if (one.op !== 'operator' || one.operator !== '=') return [];
    const [a, b] = isOwn(one.args[0]) ? one.args : one.args.toReversed();
    if (!isOwn(a) || !b) return [];
    const isFixed = b.op === 'value';
    const isBefore = b.op === 'column' && b.table !== undefined && before.has(b.table);
    if (!isFixed && !isBefore) return [];
    const ref = isFixed
      ? 'const'
      : `${(b as Expression & { op: 'column' }).table!}.${(b as Expression & { op: 'column' }).name}`;
    const size = widthOf(table, a.name);
    const key = table.keys.find((own) => own.columns.length === 1 && own.columns[0] === a.name);
    if (key)
      return [
        {
          type: isFixed ? 'const' : 'eq_ref',
          key: key.isPrimary ? 'PRIMARY' : key.name,
          ref,
          size,
        },
      ];
    const index = [...table.indexes, ...table.foreign].find((own) => own.columns[0] === a.name);
    return index ? [{ type: 'ref', key: index.name, ref, size }] : [];
  });
  const order = ['const', 'eq_ref', 'ref'];
  const [best] = ways.sort((a, b) => order.indexOf(a.type) - order.indexOf(b.type));
  return best ?? { type: 'ALL', key: null, ref: null, size: null };
}

export function explained(
  statement: Statement,
  database: Database,
  isMaria: boolean,
): ResultSet | undefined {
  if (statement.kind !== 'select') return undefined;
  const { query } = statement as Statement & { readonly query: Query };
  if (query.body.op !== 'select') return undefined;
  const { from, where, groupBy } = query.body;
  const asked = where ? [...conjuncts(where)] : [];
  const sources = partsOf(from, asked);
  if (sources.length === 0) return undefined;
  const before = new Set<string>();
  const rows = sources.map((source, i): SqlValue[] => {
    const table = entry(database.tables, keyOf(source.table));
    if (!table) throw new SqlError('no-table', source.table.name, { at: 0 });
    const alias = source.alias ?? source.table.name;
    const way = wayInto(table, alias, asked, before);
    before.add(alias);
    const extra = [
      ...(where && way.type === 'ALL' ? ['Using where'] : []),
      ...(i === 0 && groupBy.length > 0 ? ['Using temporary'] : []),
      ...(i === 0 && (query.orderBy.length > 0 || (groupBy.length > 0 && isMaria))
        ? ['Using filesort']
        : []),
    ].join('; ');
    const count = way.type === 'ALL' ? Math.max(1, table.rows.length) : 1;
    const cells: SqlValue[] = [1, 'SIMPLE', alias, way.type, way.key, way.key, way.size, way.ref];
    if (isMaria) return [...cells, String(count), extra];
    const share = way.type === 'ALL' && where ? '10.00' : '100.00';
    return [...cells.slice(0, 3), null, ...cells.slice(3), String(count), share, extra || null];
  });
  const names = isMaria
    ? NAMES
    : NAMES.replace('table type', 'table partitions type').replace(
        'rows Extra',
        'rows filtered Extra',
      );
  const columns = names.split(' ').map((name) => ({
    name,
    type: name === 'id' ? 'integer' : 'text',
    isRequired: name === 'id' && !isMaria,
  }));
  return { columns, rows };
}
