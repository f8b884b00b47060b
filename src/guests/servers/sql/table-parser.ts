/** CREATE TABLE and ALTER TABLE: columns, constraints, changes. */
import { notSimulated } from './errors.ts';
import { readExpression } from './expression-parser.ts';
import { readQuery } from './query-parser.ts';
import type {
  Action,
  Bounds,
  Column,
  ColumnDefinition,
  Constraint,
  IndexPart,
  Named,
  Of,
  Statement,
  TableChange,
} from './statements.ts';
import { readKeyOptions, withRowid } from './sqlite-parser.ts';
import type { TokenReader } from './token-reader.ts';
import { readType } from './type-reader.ts';

type CreateTable = Of<'create-table'>;

export function readCreateTable(reader: TokenReader, isTemporary = false): Statement {
  const isLax = reader.skip('if', 'not', 'exists');
  const table = reader.tableName();
  const isMysql = reader.dialect === 'mysql';
  const columns: ColumnDefinition[] = [];
  const constraints: Constraint[] = [];
  const likes: NonNullable<CreateTable['likes']>[number][] = [];
  const partitionOf =
    !isMysql && reader.skip('partition', 'of') ? readPartitionOf(reader) : undefined;
  const names = isNamesOnly(reader) ? reader.names().map((column) => column.name) : undefined;
  if (!names && reader.isMark('(') && !reader.startsQuery())
    reader.inParentheses(() => {
      if (reader.isMark(')')) return;
      reader.list(() => {
        if (reader.skip('like')) return void likes.push(readLike(reader));
        const constraint = readConstraint(reader);
        if (constraint) constraints.push(constraint);
        else columns.push(readColumn(reader));
      });
    });
  else if (isMysql && reader.skip('like'))
    likes.push({ table: reader.tableName(), parts: ['all'] });
  const options = isMysql ? readTableOptions(reader) : readPostgresOptions(reader);
  const query = reader.skip('as') || reader.startsQuery() ? readQuery(reader) : undefined;
  const isEmpty = query && reader.skip('with', 'no', 'data');
  if (query && !isEmpty) reader.skip('with', 'data');
  if (columns.length === 0 && !query && isMysql && likes.length === 0) reader.fail();
  return {
    kind: 'create-table',
    table,
    constraints,
    isLax,
    ...options,
    columns: reader.dialect === 'sqlite' ? withRowid(columns, constraints) : columns,
    ...(query && { query }),
    ...(isEmpty === true && { isEmpty }),
    ...(isTemporary && { isTemporary }),
    ...(likes.length > 0 && { likes }),
    ...(names && { names }),
    ...(partitionOf && { partitionOf }),
  };
}

/** `CREATE TABLE t (a, b) AS SELECT ...` */
function isNamesOnly(reader: TokenReader): boolean {
  if (reader.dialect !== 'postgres' || !reader.isMark('(') || !reader.isName(1)) return false;
  return reader.isMark(',', 2) || reader.isMark(')', 2);
}

function readLike(reader: TokenReader) {
  const table = reader.tableName();
  const parts: string[] = [];
  for (let word = reader.choose('including', 'excluding'); word !== undefined;) {
    const part = reader.take().text;
    if (word === 'including') parts.push(part);
    word = reader.choose('including', 'excluding');
  }
  return { table, parts };
}

function readPartitionOf(reader: TokenReader) {
  const table = reader.tableName();
  return { table, bounds: readBounds(reader) };
}

export function readBounds(reader: TokenReader): Bounds {
  if (reader.skip('default')) return { kind: 'default' };
  reader.expect('for', 'values');
  const texts = () =>
    reader.inParentheses(() => reader.list(() => reader.textOf(readExpression)[1]));
  if (reader.skip('in')) return { kind: 'list', values: texts() };
  if (reader.skip('from')) {
    const from = texts();
    reader.expect('to');
    return { kind: 'range', from, to: texts() };
  }
  reader.expect('with');
  return reader.inParentheses((): Bounds => {
    reader.expect('modulus');
    const modulus = reader.number();
    reader.expectMark(',');
    reader.expect('remainder');
    return { kind: 'hash', modulus, remainder: reader.number() };
  });
}

function readPostgresOptions(reader: TokenReader): Partial<CreateTable> {
  let options: Partial<CreateTable> = {};
  for (;;) {
    if (reader.skip('partition', 'by')) {
      const by = reader.choose('range', 'list', 'hash')?.toUpperCase() as 'RANGE' | undefined;
      if (by === undefined) reader.fail();
      const columns = reader.inParentheses(() =>
        reader.list(() => reader.textOf(readExpression)[1]),
      );
      options = { ...options, partition: { by, columns } };
    } else if (reader.skip('inherits'))
      options = {
        ...options,
        inherits: reader.inParentheses(() => reader.list(() => reader.tableName())),
      };
    else if (reader.isWord('with') && reader.isMark('(', 1)) {
      reader.take();
      reader.inParentheses(() => reader.rest());
    } else if (reader.skip('without', 'oids')) continue;
    else if (reader.dialect === 'sqlite' && reader.isWord('without'))
      throw notSimulated('WITHOUT ROWID');
    else if (reader.skip('tablespace') || reader.skip('using')) reader.label();
    else if (reader.skip('on', 'commit')) {
      if (reader.skip('preserve', 'rows')) continue;
      throw notSimulated('ON COMMIT for temporary tables');
    } else return options;
  }
}

/** Of MySQL's options only what AUTO_INCREMENT begins with shows. */
function readTableOptions(reader: TokenReader): { next?: number } {
  let next: number | undefined;
  while (reader.peek().kind === 'word' && !reader.isWord('as') && !reader.startsQuery()) {
    if (reader.isWord('partition')) throw notSimulated('PARTITION BY');
    const option = reader.take();
    if (!TABLE_OPTIONS.has(option.text)) reader.fail(option);
    if (option.text === 'default' || option.text === 'character') continue;
    reader.skipMark('=');
    const value = reader.take();
    if (option.text === 'auto_increment') next = Number(value.text);
    reader.skipMark(',');
  }
  return next === undefined ? {} : { next };
}
const TABLE_OPTIONS = new Set(
  (
    'engine auto_increment default charset character set collate comment row_format key_block_size checksum ' +
    'avg_row_length max_rows min_rows pack_keys stats_persistent stats_auto_recalc delay_key_write page_checksum'
  ).split(' '),
);

/** A constraint of the table; undefined where a column stands. */
export function readConstraint(reader: TokenReader): Constraint | undefined {
  const isNamed = reader.skip('constraint');
  const name = isNamed && reader.isName() ? { name: reader.name().name } : {};
  const isMysql = reader.dialect === 'mysql';
  if (reader.skip('primary', 'key')) {
    if (isMysql) reader.skip('using', 'btree');
    return { op: 'key', ...name, columns: readKeyColumns(reader), isPrimary: true };
  }
  if (reader.skip('unique')) {
    if (isMysql) reader.choose('key', 'index');
    const own = isMysql && reader.isName() ? { name: reader.name().name } : name;
    return { op: 'key', ...own, columns: readKeyColumns(reader), isPrimary: false };
  }
  if (reader.skip('foreign', 'key')) {
    if (isMysql && reader.isName()) reader.name();
    const columns = reader.names();
    reader.expect('references');
    return { op: 'foreign', ...name, columns, ...readReference(reader) };
  }
  if (reader.skip('check')) return { op: 'check', ...name, text: readCheck(reader) };
  if (reader.isWord('exclude') && !isMysql) throw notSimulated('EXCLUDE');
  if (isNamed) reader.fail();
  if (!isMysql) return undefined;
  if (reader.isWord('fulltext') || reader.isWord('spatial'))
    throw notSimulated(`${reader.take().raw.toUpperCase()} indexes`);
  if (reader.choose('key', 'index') === undefined) return undefined;
  const own = reader.isName() ? { name: reader.name().name } : {};
  return { op: 'index', ...own, columns: readKeyColumns(reader) };
}

/** Columns of a key, whose order and length change no result. */
export function readKeyColumns(reader: TokenReader): readonly IndexPart[] {
  const using = () => {
    if (reader.skip('using')) reader.label();
  };
  using();
  const columns = reader.inParentheses(() =>
    reader.list(() => {
      if (reader.dialect === 'postgres') return readIndexPart(reader);
      if (reader.isMark('(') || reader.isMark('(', 1)) {
        const isLength = reader.isName() && reader.peek(2).kind === 'number';
        if (!isLength) throw notSimulated('indexes on expressions');
      }
      const column = reader.name();
      if (reader.isMark('(')) reader.inParentheses(() => reader.number());
      reader.choose('asc', 'desc');
      return column;
    }),
  );
  using();
  if (reader.isWord('comment')) {
    reader.take();
    reader.string();
  }
  return columns;
}

function readIndexPart(reader: TokenReader): IndexPart {
  const { at } = reader.peek();
  const isPlain = reader.isName() && !reader.isMark('(', 1);
  const [value, text] = isPlain ? [undefined, ''] : reader.textOf(readExpression);
  const column = isPlain
    ? reader.name()
    : { name: value!.op === 'call' ? value!.name : 'expr', at };
  if (reader.isName()) reader.label();
  const isDown = reader.skip('desc');
  if (!isDown) reader.skip('asc');
  const nulls = reader.skip('nulls') ? reader.choose('first', 'last') : undefined;
  const isUsual = nulls === undefined || (nulls === 'first') === isDown;
  const order = [isDown ? 'DESC' : '', isUsual ? '' : `NULLS ${nulls!.toUpperCase()}`];
  const shown = order.filter((word) => word !== '').join(' ');
  return { ...column, ...(!isPlain && { text }), ...(shown !== '' && { order: shown }) };
}

function readCheck(reader: TokenReader): string {
  const [, text] = reader.textOf(() => reader.inParentheses(readExpression));
  reader.skip('no', 'inherit');
  return text.slice(1, -1).trim();
}

const ACTIONS = [
  ['no', 'action'],
  ['restrict'],
  ['cascade'],
  ['set', 'null'],
  ['set', 'default'],
] as const;

function readReference(reader: TokenReader) {
  const table = reader.tableName();
  const targets = reader.isMark('(') ? reader.names() : [];
  let onDelete: Action = 'NO ACTION';
  let onUpdate: Action = 'NO ACTION';
  let initially: 'deferred' | 'immediate' | undefined;
  const canDefer = reader.dialect === 'postgres';
  for (;;) {
    if (reader.skip('match')) reader.label();
    else if (reader.skip('on')) {
      const event = reader.choose('delete', 'update');
      const action = ACTIONS.find((words) => reader.skip(...words));
      if (event === undefined || !action) reader.fail();
      const name = action.join(' ').toUpperCase() as Action;
      if (event === 'delete') onDelete = name;
      else onUpdate = name;
    } else if (reader.skip('not', 'valid')) continue;
    else if (canDefer && reader.skip('deferrable')) initially ??= 'immediate';
    else if (canDefer && reader.skip('initially', 'deferred')) initially = 'deferred';
    else if (skipDeferral(reader)) continue;
    else return { table, targets, onDelete, onUpdate, initially };
  }
}

/** Constraints are checked at once, which they may say. */
function skipDeferral(reader: TokenReader): boolean {
  if (reader.skip('initially', 'deferred') || reader.skip('deferrable', 'initially', 'deferred'))
    throw notSimulated("deferred constraints other than PostgreSQL's foreign keys");
  return (
    reader.skip('not', 'deferrable') ||
    reader.skip('deferrable') ||
    reader.skip('initially', 'immediate')
  );
}

export function readColumn(reader: TokenReader): ColumnDefinition {
  const { name, at } = reader.name();
  const typeAt = reader.peek().at;
  const { isSerial, ...type } = readType(reader);
  let column: Column = { name, ...type, isRequired: isSerial };
  const constraints: Constraint[] = [];
  const self = [{ name, at }];
  if (isSerial && reader.dialect === 'mysql') column = { ...column, isCounted: true };
  for (;;) {
    const named = reader.skip('constraint') ? { name: reader.name().name } : {};
    const isKey =
      reader.skip('primary', 'key') || (reader.dialect === 'mysql' && reader.skip('key'));
    if (isKey) {
      constraints.push({ op: 'key', ...named, columns: self, isPrimary: true });
      if (reader.dialect === 'sqlite') column = { ...column, ...readKeyOptions(reader) };
    } else if (reader.skip('unique')) {
      if (reader.dialect === 'mysql') reader.skip('key');
      constraints.push({ op: 'key', ...named, columns: self, isPrimary: false });
    } else if (reader.skip('references'))
      constraints.push({ op: 'foreign', ...named, columns: self, ...readReference(reader) });
    else if (reader.skip('check'))
      constraints.push({ op: 'check', ...named, column: name, text: readCheck(reader) });
    else {
      const changed = readColumnOption(reader, column);
      if (!changed) return { column, constraints, isSerial, typeAt };
      column = changed;
    }
  }
}

function readColumnOption(reader: TokenReader, column: Column): Column | undefined {
  if (reader.skip('not', 'null')) return { ...column, isRequired: true };
  if (reader.skip('null')) return column;
  if (reader.skip('default')) return { ...column, initial: readDefault(reader) };
  if (reader.dialect === 'sqlite') {
    if (reader.skip('collate') && reader.label().name.toLowerCase() !== 'binary')
      throw notSimulated('COLLATE on a column');
    if (reader.isWord('generated') || reader.isWord('as')) throw notSimulated('generated columns');
    return skipDeferral(reader) ? column : undefined;
  }
  if (reader.dialect === 'postgres') {
    if (reader.skip('collate')) {
      reader.label();
      return column;
    }
    if (skipDeferral(reader)) return column;
    if (!reader.skip('generated')) return undefined;
    const isAlways = reader.skip('always');
    if (!isAlways) reader.expect('by', 'default');
    reader.expect('as');
    if (!reader.skip('identity')) {
      const generated = readCheck(reader);
      reader.expect('stored');
      return { ...column, generated };
    }
    if (reader.isMark('(')) reader.inParentheses(() => reader.rest());
    return { ...column, isRequired: true, identity: isAlways ? 'ALWAYS' : 'BY DEFAULT' };
  }
  if (reader.skip('auto_increment')) return { ...column, isCounted: true, isRequired: true };
  if (reader.isWord('generated') || reader.isWord('as')) throw notSimulated('generated columns');
  if (reader.skip('on')) {
    reader.expect('update');
    readDefault(reader);
    return { ...column, isTouched: true };
  }
  if (reader.skip('comment')) {
    reader.string();
    return column;
  }
  const skipped = reader.choose('invisible', 'visible');
  if (skipped !== undefined) return column;
  if (!reader.skip('collate') && !reader.skip('character', 'set') && !reader.skip('charset'))
    return undefined;
  reader.label();
  return column;
}

/** Without AND and OR, which would be of the column. */
function readDefault(reader: TokenReader): string {
  return reader.textOf(readExpression)[1];
}

export function readTableChange(reader: TokenReader): TableChange {
  if (reader.skip('add')) return readAddition(reader);
  if (reader.skip('drop')) return readRemoval(reader);
  if (reader.skip('rename')) {
    if (reader.skip('to') || reader.skip('as'))
      return { op: 'rename', name: reader.tableName().name };
    if (reader.choose('constraint', 'index', 'key') !== undefined) {
      const from = reader.name().name;
      reader.expect('to');
      return { op: 'rename-constraint', from, name: reader.name().name };
    }
    reader.skip('column');
    const column = reader.name();
    reader.expect('to');
    return { op: 'rename-column', column, name: reader.name().name };
  }
  if (reader.skip('owner', 'to')) return { op: 'set-owner', role: reader.label().name };
  if (reader.skip('set', 'schema')) return { op: 'set-schema', schema: reader.name().name };
  const partition = reader.choose('attach', 'detach');
  if (partition !== undefined) {
    reader.expect('partition');
    const table = reader.tableName();
    if (partition === 'detach') return { op: 'detach', table };
    return { op: 'attach', table, bounds: readBounds(reader) };
  }
  const isOn = reader.isWord('enable');
  if ((isOn || reader.isWord('disable')) && reader.isWord('trigger', 1)) {
    for (let i = 0; i < 2; i++) reader.take();
    return { op: 'switch-triggers', isOn, name: reader.label().name.toLowerCase() };
  }
  if (reader.skip('modify')) {
    reader.skip('column');
    const column = reader.name();
    return readModified(reader, column, column);
  }
  if (reader.skip('change')) {
    reader.skip('column');
    return readModified(reader, reader.name());
  }
  if (reader.skip('alter')) return readColumnChange(reader);
  const ignored = [
    'disable',
    'enable',
    'replica',
    'validate',
    'engine',
    'auto_increment',
    'comment',
    'cluster',
  ];
  if (reader.choose(...ignored) !== undefined) return nothing(reader);
  if (
    ['set', 'reset', 'attach', 'detach', 'inherit', 'no', 'convert', 'order', 'default'].some(
      (word) => reader.isWord(word),
    )
  )
    throw notSimulated(`ALTER TABLE ... ${reader.take().raw.toUpperCase()}`);
  return reader.fail();
}

function nothing(reader: TokenReader): TableChange {
  reader.rest(',');
  return { op: 'none' };
}

function readAddition(reader: TokenReader): TableChange {
  const constraint = readConstraint(reader);
  if (constraint) return { op: 'add-constraint', constraint };
  reader.skip('column');
  const isLax = reader.skip('if', 'not', 'exists');
  const definition = readColumn(reader);
  if (reader.skip('first')) return { op: 'add-column', definition, isLax, place: '' };
  if (!reader.skip('after')) return { op: 'add-column', definition, isLax };
  return { op: 'add-column', definition, isLax, place: reader.name().name };
}

function readRemoval(reader: TokenReader): TableChange {
  if (reader.skip('primary', 'key'))
    return { op: 'drop-constraint', name: 'PRIMARY', isLax: false };
  if (
    reader.skip('foreign', 'key') ||
    reader.choose('constraint', 'index', 'key', 'check') !== undefined
  ) {
    const isLax = reader.skip('if', 'exists');
    const { name } = reader.name();
    reader.choose('cascade', 'restrict');
    return { op: 'drop-constraint', name, isLax };
  }
  reader.skip('column');
  const isLax = reader.skip('if', 'exists');
  const column = reader.name();
  const isCascade = reader.choose('cascade', 'restrict') === 'cascade';
  return { op: 'drop-column', column, isLax, isCascade };
}

function readModified(reader: TokenReader, column: Named, name?: Named): TableChange {
  if (!name) return { op: 'change-column', column, definition: readColumn(reader) };
  const { isSerial, ...type } = readType(reader);
  let changed: Column = { name: name.name, ...type, isRequired: isSerial };
  for (let next = readColumnOption(reader, changed); next; next = readColumnOption(reader, changed))
    changed = next;
  return {
    op: 'change-column',
    column,
    definition: { column: changed, constraints: [], isSerial, typeAt: column.at },
  };
}

function readColumnChange(reader: TokenReader): TableChange {
  reader.skip('column');
  const column = reader.name();
  if (reader.skip('set', 'default'))
    return { op: 'set-default', column, initial: readDefault(reader) };
  if (reader.skip('drop', 'default')) return { op: 'set-default', column };
  if (reader.skip('set', 'not', 'null')) return { op: 'set-required', column, isRequired: true };
  if (reader.skip('drop', 'not', 'null')) return { op: 'set-required', column, isRequired: false };
  if (reader.skip('add', 'generated')) {
    const isAlways = reader.skip('always');
    if (!isAlways) reader.expect('by', 'default');
    reader.expect('as', 'identity');
    if (reader.isMark('(')) reader.inParentheses(() => reader.rest());
    return { op: 'set-identity', column, identity: isAlways ? 'ALWAYS' : 'BY DEFAULT' };
  }
  if (reader.skip('drop', 'identity')) {
    reader.skip('if', 'exists');
    return { op: 'set-identity', column };
  }
  if (reader.skip('set', 'statistics') || reader.skip('set', 'storage')) return nothing(reader);
  reader.skip('set', 'data');
  if (!reader.skip('type')) throw notSimulated(`ALTER COLUMN ... ${reader.rest(',')}`);
  const { type, declared } = readType(reader);
  if (reader.skip('collate')) reader.label();
  const using = reader.skip('using') ? readExpression(reader) : undefined;
  return { op: 'set-type', column, type, declared, ...(using && { using }) };
}
