/** Queries as PostgreSQL writes the definitions of views. */
import { deparsed, orders, type Style } from './deparse.ts';
import { quoteName } from './functions-text.ts';
import { outputItems } from './output-items.ts';
import { planSource } from './sources.ts';
import type { Scope } from './scope.ts';
import type { Query, SelectCore, Source } from './statements.ts';
import { textOf } from './text-of.ts';

const name = (text: string) => (RESERVED.has(text) ? `"${text}"` : quoteName(text));
const RESERVED = new Set([
  'coalesce',
  'order',
  'user',
  'select',
  'case',
  'end',
  'desc',
  'row',
  'values',
  'extract',
  'nullif',
  'greatest',
  'least',
  'substring',
  'position',
  'exists',
  'array',
  'table',
  'group',
]);

/** `indent`: how far the query stands from the left. */
export function deparsedQuery(
  query: Query,
  scope: Scope,
  indent = 0,
  names: readonly string[] = [],
): string {
  const pad = ' '.repeat(indent);
  let inner = scope;
  const common = query.with.map((table) => {
    const text = deparsedQuery(table.query, inner, indent + 8);
    const plan = inner.plan(table.query, inner, true);
    const columns = plan.columns.map((column, i) => ({
      ...column,
      name: table.columns[i] ?? column.name,
    }));
    inner = { ...inner, common: new Map([...inner.common, [table.name, { ...plan, columns }]]) };
    const list = table.columns.length > 0 ? `(${table.columns.map(name).join(', ')})` : '';
    return `${name(table.name)}${list} AS (\n${pad}        ${text}\n${pad}        )`;
  });
  const isRecursive = query.with.some((table) => table.isRecursive);
  const head =
    common.length > 0 ? ` WITH ${isRecursive ? 'RECURSIVE ' : ''}${common.join(', ')}\n${pad}` : '';
  const body = bodyOf(query, inner, indent, names);
  const limits = [
    query.offset ? `\n${pad} OFFSET ${deparsed(query.offset, { scope: inner })}` : '',
    query.limit ? `\n${pad} LIMIT ${deparsed(query.limit, { scope: inner })}` : '',
  ];
  return head + body + limits.join('');
}

function bodyOf(query: Query, scope: Scope, indent: number, names: readonly string[]): string {
  const { body } = query;
  const pad = ' '.repeat(indent);
  if (body.op === 'select') return selectOf(body, query, scope, indent, names);
  if (body.op === 'values') {
    const rows = body.rows.map(
      (row) => `(${row.map((one) => deparsed(one, { scope })).join(',')})`,
    );
    return ` VALUES ${rows.join(', ')}`;
  }
  const columns = scope.plan(body.left, scope, true).columns.map((column) => column.name);
  const own = names.length > 0 ? names : columns;
  const sides = [body.left, body.right].map((side) => deparsedQuery(side, scope, indent, own));
  const word = `${body.op.toUpperCase()}${body.isAll ? ' ALL' : ''}`;
  const order =
    query.orderBy.length > 0 ? `\n${pad}  ORDER BY ${orders(query.orderBy, { scope })}` : '';
  return `${sides[0]}\n${pad}${word}\n${pad}${sides[1]}${order}`;
}

function selectOf(
  core: SelectCore,
  query: Query,
  outer: Scope,
  indent: number,
  names: readonly string[],
): string {
  const pad = ' '.repeat(indent);
  const { columns } = planSource(core.from, outer);
  const scope: Scope = { ...outer, columns, outer, grouped: undefined };
  const style: Style = { scope, isQualified: true, indent: indent + 8, query: deparsedQuery };
  const items = outputItems(core.items, scope).map(({ value, name: own }, i) => {
    const text = deparsed(value, style);
    const wanted = names[i] ?? own;
    const isSame = value.op === 'column' && value.name === wanted;
    return isSame ? text : `${text} AS ${name(wanted)}`;
  });
  const list = items.map((item, i) =>
    item.startsWith('\n') || i === 0 ? item : `\n${pad}    ${item}`,
  );
  const once = core.distinctOn
    ? `DISTINCT ON (${core.distinctOn.map((one) => deparsed(one, style)).join(', ')}) `
    : core.isDistinct
      ? 'DISTINCT '
      : '';
  const lines = [` SELECT ${once}${list.join(',')}`];
  if (core.from) lines.push(`${pad}   FROM ${sourceOf(core.from, scope, indent, style)}`);
  if (core.where) lines.push(`${pad}  WHERE ${deparsed(core.where, style)}`);
  if (core.groupBy.length > 0) {
    const meant = core.groupBy.map((value) => {
      const isNumber = value.op === 'value' && typeof value.value === 'number';
      const item = isNumber ? core.items[Number(textOf(value.value)) - 1]?.value : undefined;
      const named = value.op === 'column' && !columns.some((own) => own.name === value.name);
      const other = named
        ? core.items.find((own) => own.name === (value as { name: string }).name)?.value
        : undefined;
      return deparsed(item ?? other ?? value, style);
    });
    lines.push(`${pad}  GROUP BY ${meant.join(', ')}`);
  }
  if (core.having) lines.push(`${pad} HAVING ${deparsed(core.having, style)}`);
  if (query.orderBy.length > 0) {
    const meant = query.orderBy.map((order) => {
      const { value } = order;
      const at = value.op === 'value' ? Number(textOf(value.value)) - 1 : -1;
      const isName = value.op === 'column' && value.table === undefined;
      const item = core.items[at] ?? core.items.find((own) => isName && own.name === value.name);
      return item?.value ? { ...order, value: item.value } : order;
    });
    lines.push(`${pad}  ORDER BY ${orders(meant, style)}`);
  }
  return lines.join('\n');
}

function sourceOf(source: Source, scope: Scope, indent: number, style: Style): string {
  const pad = ' '.repeat(indent);
  const isFull = scope.work.around.isPathless === true;
  switch (source.op) {
    case 'table': {
      const { name: own, schema } = source.table;
      const alias =
        source.alias === undefined || source.alias === own ? '' : ` ${name(source.alias)}`;
      const isPlaced = scope.work.around.isPathless === true && !scope.common.has(own);
      const place = schema ?? (isPlaced ? 'public' : undefined);
      return `${place === undefined ? '' : `${name(place)}.`}${name(own)}${alias}`;
    }
    case 'query':
      return `${source.isLateral === true ? 'LATERAL ' : ''}(${deparsedQuery(source.query, scope, indent + 8)}) ${name(source.alias)}`;
    case 'call': {
      const text = deparsed(source.call, style);
      const columns =
        source.columns.length > 0 ? source.columns : [source.alias ?? source.call.name];
      return `${text} ${name(source.alias ?? source.call.name)}(${columns.map(name).join(', ')})`;
    }
    case 'join': {
      const [left, right] = [source.left, source.right].map((side) =>
        sourceOf(side, scope, indent, style),
      );
      const isComma =
        source.kind === 'inner' && !source.on && !source.using && source.isNatural !== true;
      if (isComma) return `${left},\n${pad}    ${right}`;
      const word = source.kind === 'inner' ? 'JOIN' : `${source.kind.toUpperCase()} JOIN`;
      const on = source.using
        ? ` USING (${source.using.map((column) => name(column.name)).join(', ')})`
        : source.on
          ? ` ON ${isFull ? `(${deparsed(source.on, style)})` : deparsed(source.on, style)}`
          : '';
      const text = `${left}\n${pad}     ${word} ${right}${on}`;
      return isFull ? `(${text})` : text;
    }
  }
}
