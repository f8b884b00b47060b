/** Tables that are made of others: partitions, and tables that inherit from one. */
import { comparerOf } from './comparison.ts';
import { compile } from './compile.ts';
import { coerce } from './coercion.ts';
import { entry, type Row, type Table } from './database.ts';
import { said } from './errors.ts';
import { partsOf } from './families.ts';
import { parseExpression } from './parser.ts';
import { outermost, valueOf } from './query.ts';
import { tableColumns } from './sources.ts';
import type { Bounds, SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

interface PartitionKey {
  readonly text: string;
  readonly type: string;
  readonly of: (row: Row) => SqlValue;
}

function keysOf(table: Table, work: Work): PartitionKey[] {
  const scope = { ...outermost(work), columns: tableColumns(table, '') };
  return table.partition!.columns.map((text) => {
    const { type, run } = compile(parseExpression(text, 'postgres'), scope);
    return { text, type, of: (row) => run({ row }) };
  });
}

/** A value of the bounds; `MINVALUE` and `MAXVALUE` are beyond all others. */
function edge(text: string, type: string, work: Work): SqlValue | 'least' | 'most' {
  if (/^minvalue$/i.test(text)) return 'least';
  if (/^maxvalue$/i.test(text)) return 'most';
  return coerce(valueOf(parseExpression(text, 'postgres'), work), type, work);
}

function isInside(bounds: Bounds, keys: readonly PartitionKey[], row: Row, work: Work): boolean {
  const values = keys.map((key) => key.of(row));
  if (bounds.kind === 'default') return false;
  if (bounds.kind === 'hash') {
    const text = values.map(textOf).join('\0');
    let sum = 7;
    for (let i = 0; i < text.length; i++) sum = (Math.imul(sum, 31) + text.charCodeAt(i)) >>> 0;
    return sum % bounds.modulus === bounds.remainder;
  }
  const [first] = keys as [PartitionKey];
  if (bounds.kind === 'list')
    return bounds.values.some((text) => {
      const value = edge(text, first.type, work);
      return value === null || values[0] === null
        ? value === values[0]
        : comparerOf(first.type, first.type, work)(value, values[0]!) === 0;
    });
  const side = (texts: readonly string[]) => {
    for (const [i, key] of keys.entries()) {
      const value = edge(texts[i] ?? 'maxvalue', key.type, work);
      if (value === 'least') return 1;
      if (value === 'most') return -1;
      if (values[i] === null || value === null) return -1;
      const order = comparerOf(key.type, key.type, work)(values[i]!, value);
      if (order !== 0) return order;
    }
    return 0;
  };
  return side(bounds.from) >= 0 && side(bounds.to) < 0;
}

/** The partition that a row belongs into. */
export function partitionFor(name: string, row: Row, work: Work): string {
  const { database } = work;
  const table = entry(database.tables, name)!;
  if (!table.partition) return name;
  const keys = keysOf(table, work);
  const parts = partsOf(database, name);
  const boundsOf = (part: string) => entry(database.tables, part)!.parent!.bounds!;
  const found =
    parts.find((part) => isInside(boundsOf(part), keys, row, work)) ??
    parts.find((part) => boundsOf(part).kind === 'default');
  if (found === undefined) {
    const texts = keys.map((key) => key.text).join(', ');
    const values = keys.map((key) => textOf(key.of(row))).join(', ');
    throw said('23514', `no partition of relation "${name}" found for row`, {
      detail: `Partition key of the failing row contains (${texts}) = (${values}).`,
    });
  }
  return partitionFor(found, row, work);
}

/** A row that goes straight into a partition has to belong there. */
export function refuseStranger(name: string, row: Row, work: Work, shown: () => string): void {
  const { parent } = entry(work.database.tables, name)!;
  if (!parent?.bounds || parent.bounds.kind === 'default') return;
  const keys = keysOf(entry(work.database.tables, parent.table)!, work);
  if (isInside(parent.bounds, keys, row, work)) return;
  throw said('23514', `new row for relation "${name}" violates partition constraint`, {
    detail: `Failing row contains (${shown()}).`,
  });
}

/** `FROM ('2024-01-01') TO ('2025-01-01')` */
export function boundsText(bounds: Bounds): string {
  if (bounds.kind === 'default') return 'DEFAULT';
  const list = (texts: readonly string[]) =>
    texts.map((text) => (/^(min|max)value$/i.test(text) ? text.toUpperCase() : text)).join(', ');
  if (bounds.kind === 'list') return `FOR VALUES IN (${list(bounds.values)})`;
  if (bounds.kind === 'range')
    return `FOR VALUES FROM (${list(bounds.from)}) TO (${list(bounds.to)})`;
  return `FOR VALUES WITH (modulus ${bounds.modulus}, remainder ${bounds.remainder})`;
}
