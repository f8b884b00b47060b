/** SELECT, VALUES, WITH, and what joins queries. */
import { notSimulated, said } from './errors.ts';
import { readExpression, startsAlias } from './expression-parser.ts';
import type {
  Bound,
  Call,
  CommonTable,
  Expression,
  Order,
  Query,
  QueryBody,
  SelectCore,
  SelectItem,
  Source,
  Window,
  WindowFrame,
} from './statements.ts';
import type { TokenReader } from './token-reader.ts';

export function readQuery(reader: TokenReader): Query {
  return reader.nested(() =>
    readBehindWith(reader, reader.isWord('with') ? readCommon(reader) : []),
  );
}

export function readBehindWith(reader: TokenReader, common: readonly CommonTable[]): Query {
  return reader.nested(() => {
    const body = readUnion(reader);
    const orderBy = reader.skip('order', 'by') ? readOrders(reader) : [];
    const query: Query = { with: common, body, orderBy, ...readLimit(reader) };
    // SELECT ... FOR UPDATE: nobody else is at work meanwhile.
    if (reader.skip('for')) {
      if (reader.choose('update', 'share', 'no', 'key') === undefined) reader.fail();
      reader.rest(')');
    }
    return query;
  });
}

export function readCommon(reader: TokenReader): CommonTable[] {
  reader.expect('with');
  const isRecursive = reader.skip('recursive');
  return reader.list(() => {
    const { name } = reader.name();
    const columns = reader.isMark('(') ? reader.names().map((column) => column.name) : [];
    reader.expect('as');
    if (reader.skip('not')) reader.expect('materialized');
    else reader.skip('materialized');
    const isChange = ['insert', 'update', 'delete'].some((word) => reader.isWord(word, 1));
    if (!isChange) return { name, columns, query: reader.inParentheses(readQuery), isRecursive };
    const change = reader.inParentheses(reader.grammar.change);
    return { name, columns, query: NOTHING, change, isRecursive };
  });
}

function readLimit(reader: TokenReader): { limit?: Expression; offset?: Expression } {
  let limit: Expression | undefined;
  let offset: Expression | undefined;
  for (;;) {
    if (reader.skip('limit')) {
      if (reader.skip('all')) continue;
      limit = readExpression(reader);
      if (!reader.skipMark(',')) continue;
      offset = limit;
      limit = readExpression(reader);
    } else if (reader.skip('offset')) {
      offset = readExpression(reader);
      reader.choose('row', 'rows');
    } else if (reader.skip('fetch')) {
      if (reader.choose('first', 'next') === undefined) reader.fail();
      const isOne = reader.isWord('row') || reader.isWord('rows');
      limit = isOne ? ONE : readExpression(reader);
      reader.choose('row', 'rows');
      reader.expect('only');
    } else return { ...(limit && { limit }), ...(offset && { offset }) };
  }
}
const ONE: Expression = { op: 'value', value: 1, type: 'integer', at: 0 };
const NOTHING: Query = { with: [], body: { op: 'values', rows: [] }, orderBy: [] };

export function readOrders(reader: TokenReader): Order[] {
  return reader.list(() => {
    const value = readExpression(reader);
    const sign = reader.skip('using') ? reader.take().text : '';
    const isDown = sign.startsWith('>') || reader.skip('desc');
    if (!isDown) reader.skip('asc');
    if (!reader.skip('nulls')) return { value, isDown };
    const place = reader.choose('first', 'last');
    if (place === undefined) reader.fail();
    return { value, isDown, nullsFirst: place === 'first' };
  });
}

const alone = (body: QueryBody): Query => ({ with: [], body, orderBy: [] });

/** INTERSECT binds more strongly than the others. */
function readUnion(reader: TokenReader): QueryBody {
  let left = readIntersect(reader);
  for (;;) {
    const { at } = reader.peek();
    const op = reader.choose('union', 'except');
    if (op === undefined) return left;
    const isAll = reader.skip('all');
    if (!isAll) reader.skip('distinct');
    left = { op, isAll, left: alone(left), right: alone(readIntersect(reader)), at };
  }
}

function readIntersect(reader: TokenReader): QueryBody {
  let left = readBody(reader);
  for (;;) {
    const { at } = reader.peek();
    if (!reader.skip('intersect')) return left;
    const isAll = reader.skip('all');
    left = { op: 'intersect', isAll, left: alone(left), right: alone(readBody(reader)), at };
  }
}

function readBody(reader: TokenReader): QueryBody {
  if (reader.isMark('(')) {
    const inner = reader.inParentheses(readQuery);
    const isPlain =
      inner.orderBy.length === 0 && !inner.limit && !inner.offset && inner.with.length === 0;
    if (isPlain) return inner.body;
    const items: SelectItem[] = [{ at: 0, raw: '*' }];
    const from: Source = { op: 'query', query: inner, alias: '', columns: [] };
    return { op: 'select', isDistinct: false, items, from, groupBy: [] };
  }
  if (reader.skip('values')) {
    const rows = reader.list(() => {
      if (reader.dialect === 'mysql') reader.skip('row');
      return reader.inParentheses(() => reader.list(readExpression));
    });
    return { op: 'values', rows };
  }
  if (reader.skip('table')) {
    const items: SelectItem[] = [{ at: 0, raw: '*' }];
    const from: Source = { op: 'table', table: reader.tableName(), columns: [] };
    return { op: 'select', isDistinct: false, items, from, groupBy: [] };
  }
  reader.expect('select');
  return readSelect(reader);
}

/** Hints to MySQL that change no result. */
const HINTS = ['sql_no_cache', 'sql_cache', 'high_priority', 'straight_join', 'sql_big_result'];

function readSelect(reader: TokenReader): SelectCore {
  if (reader.dialect === 'mysql') while (HINTS.some((hint) => reader.skip(hint)));
  const isDistinct = reader.skip('distinct');
  const distinctOn =
    isDistinct && reader.dialect === 'postgres' && reader.skip('on')
      ? reader.inParentheses(() => reader.list(readExpression))
      : undefined;
  if (!isDistinct) reader.skip('all');
  const next = reader.peek();
  const isEmpty =
    reader.dialect === 'postgres' &&
    (next.kind === 'end' || next.text === 'from' || next.text === ')');
  const items = isEmpty ? [] : readItems(reader);
  const into = reader.dialect === 'postgres' && reader.skip('into') ? readInto(reader) : undefined;
  const isNowhere = reader.dialect === 'mysql' && reader.skip('from', 'dual');
  const from = !isNowhere && reader.skip('from') ? readSources(reader) : undefined;
  const where = reader.skip('where') ? readExpression(reader) : undefined;
  const groups = reader.skip('group', 'by') ? readGroups(reader) : { groupBy: [] };
  const having = reader.skip('having') ? readExpression(reader) : undefined;
  const windows = reader.skip('window')
    ? reader.list(() => {
        const { name } = reader.name();
        reader.expect('as');
        return [name, readWindow(reader)] as const;
      })
    : undefined;
  return {
    op: 'select',
    isDistinct,
    items,
    ...groups,
    ...(distinctOn && { distinctOn }),
    ...(into && { into }),
    ...(windows && { windows }),
    ...(from && { from }),
    ...(where && { where }),
    ...(having && { having }),
  };
}

/** `SELECT ... INTO t` makes a table. */
function readInto(reader: TokenReader): NonNullable<SelectCore['into']> {
  const isTemporary = reader.choose('temporary', 'temp') !== undefined;
  reader.choose('unlogged', 'table');
  return { table: reader.tableName(), isTemporary };
}

/** GROUP BY: plain expressions, or sets of them. */
function readGroups(reader: TokenReader): Pick<SelectCore, 'groupBy' | 'sets'> {
  const groupBy: Expression[] = [];
  const keys = new Map<string, number>();
  const place = (value: Expression) => {
    const key = JSON.stringify(value, (name, own: unknown) => (name === 'at' ? undefined : own));
    if (!keys.has(key)) keys.set(key, groupBy.push(value) - 1);
    return keys.get(key)!;
  };
  const readSome = () => {
    if (!reader.isMark('(')) return [place(readExpression(reader))];
    if (reader.isMark(')', 1)) {
      reader.take();
      reader.take();
      return [];
    }
    const value = readExpression(reader);
    return value.op === 'row' ? value.items.map(place) : [place(value)];
  };
  let isPlain = true;
  const readSets = (): readonly (readonly number[])[] => {
    const kind = reader.isMark('(', 1) ? reader.choose('rollup', 'cube') : undefined;
    if (kind !== undefined || reader.skip('grouping', 'sets')) isPlain = false;
    else return [readSome()];
    return reader.nested(() =>
      reader.inParentheses(() => {
        if (kind === undefined) return reader.list(readSets).flat();
        const parts = reader.list(readSome);
        if (kind === 'rollup')
          return [...parts, []].map((_, i) => parts.slice(0, parts.length - i).flat());
        if (parts.length > 12) throw notSimulated('CUBE with more than 12 columns');
        const all = 2 ** parts.length;
        return Array.from({ length: all }, (_, i) =>
          parts.flatMap((part, at) => ((i >> (parts.length - 1 - at)) & 1 ? [] : part)),
        );
      }),
    );
  };
  // Several lists of sets are taken each with each.
  const lists = reader.list(readSets);
  if (reader.dialect === 'mysql' && reader.skip('with', 'rollup')) {
    const all = lists.flat(2);
    return { groupBy, sets: [...all, 0].map((_, i) => all.slice(0, all.length - i)) };
  }
  if (isPlain) return { groupBy };
  const sets = lists.reduce<readonly (readonly number[])[]>(
    (all, list) => all.flatMap((a) => list.map((b) => [...new Set([...a, ...b])])),
    [[]],
  );
  if (sets.length > 4096) throw notSimulated('more than 4096 grouping sets');
  return { groupBy, sets };
}

export function readWindow(reader: TokenReader): Window {
  return reader.inParentheses((): Window => {
    const isBase = reader.isName() && !/^(partition|rows|range|groups)$/.test(reader.peek().text);
    const base = isBase ? reader.name() : undefined;
    const partitionBy = reader.skip('partition', 'by') ? reader.list(readExpression) : [];
    const orderBy = reader.skip('order', 'by') ? readOrders(reader) : [];
    const unit = reader.choose('rows', 'range', 'groups');
    const frame = unit && readFrame(reader, unit);
    return { partitionBy, orderBy, ...(base && { base }), ...(frame && { frame }) };
  });
}

function readFrame(reader: TokenReader, unit: WindowFrame['unit']): WindowFrame {
  const isBetween = reader.skip('between');
  const from = readBound(reader);
  if (isBetween) reader.expect('and');
  const to: Bound = isBetween ? readBound(reader) : { side: 'current' };
  if (reader.skip('exclude')) {
    if (!reader.skip('no', 'others')) throw notSimulated('EXCLUDE in a window');
  }
  return { unit, from, to };
}

function readBound(reader: TokenReader): Bound {
  if (reader.skip('current', 'row')) return { side: 'current' };
  const by = reader.skip('unbounded') ? undefined : readExpression(reader);
  const side = reader.choose('preceding', 'following');
  if (side === undefined) reader.fail();
  return { side, ...(by && { by }) };
}

export function readItems(reader: TokenReader): SelectItem[] {
  return reader.list((): SelectItem => {
    const { at, name: table } = reader.peek();
    if (reader.skipMark('*')) return { at, raw: '*' };
    if (reader.isName() && reader.isMark('.', 1) && reader.isMark('*', 2)) {
      for (let i = 0; i < 3; i++) reader.take();
      return { table, at, raw: '*' };
    }
    const value = readExpression(reader);
    const raw = reader.rawFrom(at);
    if (reader.skip('as')) return { value, name: reader.label().name, at, raw };
    if (!startsAlias(reader)) return { value, at, raw };
    return { value, name: reader.label().name, at, raw };
  });
}

export function readSources(reader: TokenReader): Source {
  let left = readJoined(reader);
  while (reader.skipMark(','))
    left = { op: 'join', kind: 'inner', left, right: readJoined(reader) };
  return left;
}

function readJoined(reader: TokenReader): Source {
  let left = readSource(reader);
  for (;;) {
    const isNatural = reader.skip('natural');
    const isCross = reader.skip('cross');
    const side = isCross ? undefined : reader.choose('left', 'right', 'full', 'inner');
    if (side !== undefined && side !== 'inner') reader.skip('outer');
    if (!reader.skip('join')) {
      if (isNatural || isCross || side !== undefined) reader.fail();
      return left;
    }
    const right = readSource(reader);
    const kind = side ?? 'inner';
    if (isNatural) left = { op: 'join', kind, left, right, isNatural };
    else if (isCross) left = { op: 'join', kind, left, right };
    else if (reader.skip('using')) left = { op: 'join', kind, left, right, using: reader.names() };
    else if (reader.skip('on'))
      left = { op: 'join', kind, left, right, on: readExpression(reader) };
    else if (reader.dialect === 'mysql' && kind === 'inner')
      left = { op: 'join', kind, left, right };
    else reader.fail();
  }
}

function readSource(reader: TokenReader): Source {
  const { at: from } = reader.peek();
  const isLateral = reader.skip('lateral');
  reader.skip('only');
  if (reader.isMark('(')) {
    if (!reader.startsQuery()) return reader.nested(() => reader.inParentheses(readSources));
    const query = reader.inParentheses(readQuery);
    const { at } = reader.peek();
    const { alias = '', columns } = readAlias(reader);
    if (alias === '' && reader.dialect === 'postgres')
      throw said('42601', 'subquery in FROM must have an alias', {
        at: from,
        hint: 'For example, FROM (SELECT ...) [AS] foo.',
      });
    if (alias === '' && reader.dialect !== 'sqlite') reader.fail({ ...reader.peek(), at });
    return { op: 'query', query, alias, columns, ...(isLateral && { isLateral }) };
  }
  if (reader.isName() && reader.isMark('(', 1)) {
    const call = readExpression(reader) as Call;
    if (call.op !== 'call') reader.fail();
    const isNumbered = reader.skip('with', 'ordinality');
    return { op: 'call', call, ...readAlias(reader), ...(isNumbered && { isNumbered }) };
  }
  const table = reader.tableName();
  if (reader.isWord('tablesample')) throw notSimulated('TABLESAMPLE');
  return { op: 'table', table, ...readAlias(reader) };
}

function readAlias(reader: TokenReader): { alias?: string; columns: readonly string[] } {
  const hasAlias = reader.skip('as') || reader.isName();
  if (!hasAlias || reader.isWord('set')) return { columns: [] };
  const alias = reader.name().name;
  const columns = reader.isMark('(') ? reader.names().map((column) => column.name) : [];
  return { alias, columns };
}
