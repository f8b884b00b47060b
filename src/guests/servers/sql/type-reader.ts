/** Names of types, as both databases write them. */
import { wordTable } from '../../../lib/base/index.ts';
import { notSimulated } from './errors.ts';
import { sqliteType } from './sqlite-parser.ts';
import type { TokenReader } from './token-reader.ts';

export interface TypeName {
  /** In PostgreSQL's words. */
  readonly type: string;
  /** As MySQL shows it. */
  readonly declared: string;
  readonly isSerial: boolean;
}

/** What PostgreSQL calls them. */
const POSTGRES: Readonly<Record<string, string>> = wordTable({
  int: 'integer',
  int4: 'integer',
  integer: 'integer',
  serial: 'integer',
  serial4: 'integer',
  smallint: 'smallint',
  int2: 'smallint',
  smallserial: 'smallint',
  bigint: 'bigint',
  int8: 'bigint',
  bigserial: 'bigint',
  serial8: 'bigint',
  oid: 'bigint',
  text: 'text',
  varchar: 'character varying',
  char: 'character',
  bpchar: 'character',
  character: 'character',
  name: 'text',
  citext: 'text',
  regclass: 'regclass',
  bool: 'boolean',
  boolean: 'boolean',
  real: 'real',
  float4: 'real',
  float: 'double precision',
  float8: 'double precision',
  double: 'double precision',
  numeric: 'numeric',
  decimal: 'numeric',
  dec: 'numeric',
  date: 'date',
  time: 'time without time zone',
  timetz: 'time with time zone',
  timestamp: 'timestamp without time zone',
  timestamptz: 'timestamp with time zone',
  interval: 'interval',
  json: 'json',
  jsonb: 'jsonb',
  uuid: 'uuid',
  bytea: 'bytea',
  money: 'money',
  inet: 'inet',
  cidr: 'cidr',
  macaddr: 'macaddr',
  void: 'void',
  record: 'record',
  bit: 'bit',
  trigger: 'trigger',
  regtype: 'regtype',
  regproc: 'regproc',
  regrole: 'regrole',
  regnamespace: 'regnamespace',
});
const UNSIMULATED = new Set(
  (
    'xml point line box path polygon circle tsvector tsquery hstore geometry int4range int8range numrange ' +
    'tsrange tstzrange daterange macaddr8 lseg'
  ).split(' '),
);

/** MySQL's, with what they come to. */
const MYSQL: Readonly<Record<string, string>> = wordTable({
  tinyint: 'smallint',
  smallint: 'smallint',
  mediumint: 'integer',
  int: 'integer',
  integer: 'integer',
  bigint: 'bigint',
  bool: 'smallint',
  boolean: 'smallint',
  bit: 'bigint',
  serial: 'bigint',
  year: 'smallint',
  float: 'real',
  double: 'double precision',
  real: 'double precision',
  decimal: 'numeric',
  numeric: 'numeric',
  dec: 'numeric',
  fixed: 'numeric',
  char: 'character varying',
  varchar: 'character varying',
  character: 'character varying',
  nvarchar: 'character varying',
  nchar: 'character varying',
  text: 'text',
  tinytext: 'text',
  mediumtext: 'text',
  longtext: 'text',
  json: 'json',
  blob: 'text',
  tinyblob: 'text',
  mediumblob: 'text',
  longblob: 'text',
  binary: 'character varying',
  varbinary: 'character varying',
  uuid: 'text',
  date: 'date',
  time: 'time without time zone',
  datetime: 'timestamp without time zone',
  timestamp: 'timestamp without time zone',
  enum: 'enum',
  set: 'set',
});

const own = (names: Readonly<Record<string, string>>, name: string) =>
  Object.hasOwn(names, name) ? names[name] : undefined;

export function readType(reader: TokenReader): TypeName {
  if (reader.dialect === 'sqlite') return sqliteType(reader);
  return reader.dialect === 'postgres' ? postgresType(reader) : mysqlType(reader);
}

/** Whether a word begins a type, so that a string behind it is a value of that type. */
export const isTypeWord = (word: string) =>
  own(POSTGRES, word) !== undefined && !/^(record|trigger|void)$/.test(word);

function postgresType(reader: TokenReader): TypeName {
  const quoted = reader.peek().kind === 'name';
  const { name, schema } = reader.tableName();
  if (!quoted && UNSIMULATED.has(name)) throw notSimulated(`type ${name}`);
  let type = quoted ? undefined : own(POSTGRES, name);
  // Any other name may be a type that somebody made.
  type ??= schema === undefined ? name : `${schema}.${name}`;
  if (name === 'double') reader.expect('precision');
  if (type === 'character' && reader.skip('varying')) type = 'character varying';
  const size = reader.isMark('(')
    ? reader.inParentheses(() => reader.list(() => reader.number()))
    : [];
  if (reader.skip('with', 'time', 'zone')) type = type.replace('without', 'with');
  else reader.skip('without', 'time', 'zone');
  if (type === 'bit' && reader.skip('varying')) type = 'bit varying';
  if (type.startsWith('bit') && size.length > 0) type += `(${size[0]})`;
  if (/^(character|numeric)/.test(type) && size.length > 0)
    type += `(${type === 'numeric' && size.length === 1 ? `${size[0]},0` : size.join(',')})`;
  else if (type === 'character') type = 'character(1)';
  let isArray = reader.skip('array');
  while (reader.skipMark('[')) {
    if (!reader.isMark(']')) reader.number();
    reader.expectMark(']');
    isArray = true;
  }
  return { type: isArray ? `${type}[]` : type, declared: type, isSerial: /serial/.test(name) };
}

function mysqlType(reader: TokenReader): TypeName {
  const word = reader.take();
  const base = word.kind === 'word' ? own(MYSQL, word.text) : undefined;
  if (base === undefined) reader.fail(word);
  if (word.text === 'double') reader.skip('precision');
  if (/^(character|char)$/.test(word.text)) reader.skip('varying');
  const sizes = reader.isMark('(')
    ? reader.inParentheses(() => reader.list(() => reader.take().raw)).join(',')
    : '';
  let declared = DECLARED[word.text] ?? word.text;
  const size = sizes === '' ? (SIZES[declared] ?? '') : `(${sizes})`;
  // The width of a whole number is no longer shown, but for what stands for a truth value.
  const isWidth = declared.endsWith('int') && size !== '(1)';
  if (!isWidth) declared += size;
  if (reader.skip('unsigned')) declared += ' unsigned';
  reader.skip('signed');
  if (reader.skip('zerofill')) declared += ' zerofill';
  if (reader.skip('character', 'set') || reader.skip('charset')) reader.label();
  if (reader.skip('collate')) reader.label();
  const isSized = base === 'character varying' || base === 'numeric';
  const type = base === 'enum' || base === 'set' ? declared : isSized ? `${base}${size}` : base;
  return { type, declared, isSerial: word.text === 'serial' };
}

const DECLARED: Readonly<Record<string, string>> = wordTable({
  integer: 'int',
  bool: 'tinyint(1)',
  boolean: 'tinyint(1)',
  numeric: 'decimal',
  dec: 'decimal',
  fixed: 'decimal',
  real: 'double',
  character: 'char',
  serial: 'bigint unsigned',
});
const SIZES: Readonly<Record<string, string>> = wordTable({
  char: '(1)',
  decimal: '(10,0)',
  binary: '(1)',
});
