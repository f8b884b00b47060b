/** SHOW and DESCRIBE. */
import { compareText } from '../../../lib/go-compat/index.ts';
import type { Cluster } from '../sql/cluster.ts';
import { databaseNamed } from '../sql/cluster.ts';
import { entry, type Database, type Key, type Table } from '../sql/database.ts';
import { SqlError, notSimulated, said } from '../sql/errors.ts';
import { likePattern, patternOf } from '../sql/regular-expressions.ts';
import type { ResultSet } from '../sql/scope.ts';
import type { Column, SqlValue } from '../sql/statements.ts';
import type { Flavour } from './flavour.ts';
import { knownList } from './lists.ts';

/** Numbers stand on the right. */
const NUMBERS =
  /^(Non_unique|Seq_in_index|Cardinality|Sub_part|Id|Maxlen|Sortlen|Time|Rows|Avg_row_length|Data_length|Max_data_length|Index_length|Data_free|Auto_increment)$/;
const text = (names: string) =>
  names.split(',').map((name) => ({
    name,
    type: NUMBERS.test(name) ? 'integer' : 'text',
    isRequired: true,
  }));
const result = (names: string, rows: readonly (readonly SqlValue[])[]): ResultSet => ({
  columns: text(names),
  rows,
});

interface Scene {
  readonly cluster: Cluster;
  readonly database: string;
  readonly user: string;
  readonly flavour: Flavour;
  readonly variables: Readonly<Record<string, SqlValue>>;
}

/** `show LIST [from DATABASE] [like PATTERN]` */
export function shown(what: string, scene: Scene): ResultSet {
  const found =
    /^(.*?)(?:\s+(?:from|in)\s+([\w`.$\u0080-\uffff]+))?(?:\s+(?:from|in)\s+([\w`$]+))?(?:\s+like\s+(['"])(.*?)\4)?\s*;?$/is.exec(
      what.trim(),
    );
  const isEmpty = /^\s*(procedure|function) status\s/i.test(what);
  if (isEmpty) return result('Db,Name,Type', []);
  if (!found || /\swhere\s/i.test(what)) throw notSimulated(`SHOW ${what}`);
  const [, list = '', from, database, , like] = found;
  const words = list
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/^(global|session) /, '');
  const pattern = like === undefined ? undefined : patternOf(likePattern(like), 'is');
  const fits = (name: string) => pattern === undefined || pattern.test(name);
  const named = (own: string) => (like === undefined ? own : `${own} (${like})`);
  const place = bare(from ?? '');
  const { cluster } = scene;
  switch (words) {
    case 'databases':
    case 'schemas':
      return result(
        named('Database'),
        Object.keys(cluster.databases)
          .sort()
          .filter(fits)
          .map((name) => [name]),
      );
    case 'tables':
    case 'full tables':
      return tables(
        scene,
        place === '' ? scene.database : place,
        fits,
        words.startsWith('full'),
        named,
      );
    case 'columns':
    case 'fields':
    case 'full columns':
    case 'full fields':
      return wide(
        columns(databaseOf(scene, database ?? schemaOf(place)), nameIn(place), fits, scene),
        words.startsWith('full'),
        scene.flavour,
      );
    case 'index':
    case 'indexes':
    case 'keys':
      return indexes(databaseOf(scene, database ?? schemaOf(place)), nameIn(place), scene);
    case 'variables':
      return result(
        'Variable_name,Value',
        Object.entries(scene.variables)
          .filter(([name]) => name.startsWith('@@') && fits(name.slice(2)))
          .sort(([a], [b]) => compareText(a, b))
          .map(([name, value]) => [name.slice(2), switched(name, value)]),
      );
    default:
      return fixed(words, scene, fits) ?? created(list, scene);
  }
}

/** Lists that are nearly the same on every server. */
function fixed(
  words: string,
  { user, flavour }: Scene,
  fits: (name: string) => boolean,
): ResultSet | undefined {
  const { isMaria } = flavour;
  const place = isMaria ? 'localhost' : '%';
  const all = `GRANT ALL PRIVILEGES ON *.* TO \`${user}\`@\`${place}\` WITH GRANT OPTION`;
  const proxy = `GRANT PROXY ON \`\`@\`%\` TO \`${user}\`@\`localhost\` WITH GRANT OPTION`;
  if (words === 'warnings' || words === 'errors') return result('Level,Code,Message', []);
  if (words === 'grants')
    return result(`Grants for ${user}@${place}`, isMaria ? [[all], [proxy]] : [[all]]);
  if (words === 'triggers') return result('Trigger,Event,Table,Statement,Timing', []);
  if (words === 'binary logs' || words === 'master logs')
    throw said('1381', 'You are not using binary logging');
  const known = knownList(words, user, isMaria);
  return (
    known &&
    result(
      known.names,
      known.rows.filter(([name]) => words.endsWith('processlist') || fits(String(name))),
    )
  );
}

const bare = (name: string) => name.replaceAll('`', '');
const schemaOf = (name: string) => (name.includes('.') ? name.split('.')[0] : undefined);
const nameIn = (name: string) => name.slice(name.indexOf('.') + 1);
const SWITCHES =
  /^@@(autocommit|foreign_key_checks|unique_checks|sql_notes|read_only|log_bin|sql_log_bin|sql_safe_updates|sql_auto_is_null|sql_quote_show_create)$/;
const switched = (name: string, value: SqlValue): SqlValue =>
  SWITCHES.test(name) ? (value === 1 ? 'ON' : 'OFF') : String(value);

function databaseOf({ cluster, database }: Scene, name = database): Database {
  if (name === '') throw said('1046', 'No database selected');
  if (!Object.hasOwn(cluster.databases, bare(name))) throw new SqlError('no-database', bare(name));
  return databaseNamed(cluster, bare(name));
}

function tables(
  scene: Scene,
  place: string,
  fits: (name: string) => boolean,
  isFull: boolean,
  named: (own: string) => string,
): ResultSet {
  const own = databaseOf(scene, place);
  const all = [
    ...Object.keys(own.tables).map((name) => [name, 'BASE TABLE'] as const),
    ...Object.keys(own.views).map((name) => [name, 'VIEW'] as const),
  ];
  const rows = all.filter(([name]) => fits(name)).sort(([a], [b]) => compareText(a, b));
  const title = named(`Tables_in_${place}`);
  return isFull
    ? result(`${title},Table_type`, rows)
    : result(
        title,
        rows.map(([name]) => [name]),
      );
}

function tableOf(own: Database, name: string): Table {
  const table = entry(own.tables, name);
  if (!table) throw new SqlError('no-table', name, { at: 0 });
  return table;
}

/** Whole numbers have a width in MariaDB. */
export function declaredType({ declared }: Column, { isMaria }: Flavour): string {
  const widths = { tinyint: 4, smallint: 6, mediumint: 9, int: 11, bigint: 20 };
  const found = /^(tinyint|smallint|mediumint|int|bigint)(?!\()( unsigned)?/.exec(declared);
  if (!isMaria || !found) return declared;
  const width =
    widths[found[1] as keyof typeof widths] -
    (found[2] !== undefined && found[1] !== 'bigint' ? 1 : 0);
  return declared.replace(found[1]!, `${found[1]}(${width})`);
}

const defaultText = ({ initial }: Column) =>
  initial?.replace(/^'(.*)'$/s, '$1').replaceAll("''", "'");
const isNow = (initial: string) => /^(current_timestamp|now|localtime)\b/i.test(initial);

function columns(
  own: Database,
  name: string,
  fits: (name: string) => boolean,
  { flavour }: Scene,
): ResultSet {
  const view = entry(own.views, name);
  const names = 'Field,Type,Null,Key,Default,Extra';
  if (view)
    return result(
      names,
      view.columns.map((column, i) => [column, view.types[i] ?? 'text', 'YES', '', null, '']),
    );
  const table = tableOf(own, name);
  const rows = table.columns
    .filter((column) => fits(column.name))
    .map((column): SqlValue[] => {
      const { initial } = column;
      const isClock = initial !== undefined && isNow(initial);
      const now = flavour.isMaria ? 'current_timestamp()' : 'CURRENT_TIMESTAMP';
      const extra = [
        ...(column.isCounted === true ? ['auto_increment'] : []),
        ...(isClock && !flavour.isMaria ? ['DEFAULT_GENERATED'] : []),
        ...(column.isTouched === true ? [`on update ${now}`] : []),
      ];
      const value =
        initial === undefined || /^null$/i.test(initial)
          ? null
          : isClock
            ? now
            : defaultText(column)!;
      return [
        column.name,
        declaredType(column, flavour),
        column.isRequired ? 'NO' : 'YES',
        keyOf(table, column.name),
        value,
        extra.join(' '),
      ];
    });
  return result(names, rows);
}

/** SHOW FULL COLUMNS tells more of each. */
function wide(list: ResultSet, isFull: boolean, { isMaria }: Flavour): ResultSet {
  if (!isFull) return list;
  const collation = isMaria ? 'utf8mb4_general_ci' : 'utf8mb4_0900_ai_ci';
  const rows = list.rows.map(([field = null, type = null, ...rest]) => {
    const isText = /char|text|enum|set\(/.test(String(type));
    const rights = 'select,insert,update,references';
    return [field, type, isText ? collation : null, ...rest, rights, ''];
  });
  return result('Field,Type,Collation,Null,Key,Default,Extra,Privileges,Comment', rows);
}

function keyOf(table: Table, column: string): string {
  const first = (key: { readonly columns: readonly string[] }) => key.columns[0] === column;
  if (table.keys.some((key) => key.isPrimary && key.columns.includes(column))) return 'PRI';
  const unique = table.keys.find((key) => !key.isPrimary && first(key));
  if (unique) return unique.columns.length === 1 ? 'UNI' : 'MUL';
  return table.indexes.some(first) || table.foreign.some(first) ? 'MUL' : '';
}

/** Keys that a foreign key brought along are indexes as well. */
const indexesOf = (table: Table) => {
  const own = table.indexes.map((index) => ({ ...index, isUnique: false }));
  const starts = (columns: readonly string[]) =>
    [...table.keys, ...table.indexes].some((key) =>
      columns.every((column, i) => key.columns[i] === column),
    );
  const brought = table.foreign
    .filter((key) => !starts(key.columns))
    .map((key) => ({
      name: key.name.includes('_ibfk_') ? key.columns[0]! : key.name,
      columns: key.columns,
      isUnique: false,
    }));
  return [...own, ...brought];
};

function indexes(own: Database, name: string, { flavour }: Scene): ResultSet {
  const table = tableOf(own, name);
  const keys = table.keys.map((key: Key) => ({ ...key, isUnique: true }));
  const last = flavour.isMaria ? 'Ignored' : 'Visible,Expression';
  const end: readonly SqlValue[] = flavour.isMaria ? ['NO'] : ['YES', null];
  const rows = [...keys, ...indexesOf(table)].flatMap(({ name: key, columns: names, isUnique }) =>
    names.map((column, i): SqlValue[] => {
      const isOpen =
        table.columns.find((one) => one.name === column)?.isRequired === true ? '' : 'YES';
      return [
        name,
        isUnique ? 0 : 1,
        key,
        i + 1,
        column,
        'A',
        table.rows.length,
        null,
        null,
        isOpen,
        'BTREE',
        '',
        '',
        ...end,
      ];
    }),
  );
  return result(
    `Table,Non_unique,Key_name,Seq_in_index,Column_name,Collation,Cardinality,Sub_part,Packed,Null,Index_type,Comment,Index_comment,${last}`,
    rows,
  );
}

function created(list: string, scene: Scene): ResultSet {
  const found = /^create\s+(table|database|schema|view)\s+(?:if not exists\s+)?(\S+)$/i.exec(
    list.trim(),
  );
  if (!found) throw notSimulated(`SHOW ${list.toUpperCase()}`);
  const [, what = '', given = ''] = found;
  const name = bare(given);
  const charset = scene.flavour.isMaria
    ? 'utf8mb4 COLLATE utf8mb4_general_ci'
    : 'utf8mb4 COLLATE utf8mb4_0900_ai_ci';
  if (/^(database|schema)$/i.test(what)) {
    databaseOf(scene, name);
    return result('Database,Create Database', [
      [name, `CREATE DATABASE \`${name}\` /*!40100 DEFAULT CHARACTER SET ${charset} */`],
    ]);
  }
  const own = databaseOf(scene, schemaOf(name));
  const view = entry(own.views, nameIn(name));
  if (view) {
    // In dumps a view stands in a comment for newer versions.
    const text = view.text.replace(/\s*\*\/$/, '');
    const made = `CREATE ALGORITHM=UNDEFINED DEFINER=\`root\`@\`localhost\` SQL SECURITY DEFINER VIEW \`${nameIn(name)}\` AS ${text}`;
    return result('View,Create View,character_set_client,collation_connection', [
      [nameIn(name), made, 'utf8mb4', charset.split(' ')[2]!],
    ]);
  }
  return result('Table,Create Table', [
    [nameIn(name), tableText(nameIn(name), tableOf(own, nameIn(name)), scene.flavour)],
  ]);
}

const tick = (name: string) => `\`${name.replaceAll('`', '``')}\``;
const ticks = (names: readonly string[]) => names.map(tick).join(',');

export function tableText(name: string, table: Table, flavour: Flavour): string {
  const lines = table.columns.map((column) => {
    const { initial, isRequired, isCounted = false, isTouched = false } = column;
    const now = flavour.isMaria ? 'current_timestamp()' : 'CURRENT_TIMESTAMP';
    const isText = /^(text|blob|json)/.test(column.declared) && !flavour.isMaria;
    const isLocal = column.declared === 'timestamp' && !isRequired ? ' NULL' : '';
    const value =
      initial === undefined
        ? isRequired || isText
          ? ''
          : ' DEFAULT NULL'
        : ` DEFAULT ${isNow(initial) ? now : shownValue(initial, flavour)}`;
    return `${tick(column.name)} ${declaredType(column, flavour)}${isRequired ? ' NOT NULL' : isLocal}${isCounted ? ' AUTO_INCREMENT' : value}${isTouched ? ` ON UPDATE ${now}` : ''}`;
  });
  for (const key of table.keys)
    lines.push(
      key.isPrimary
        ? `PRIMARY KEY (${ticks(key.columns)})`
        : `UNIQUE KEY ${tick(key.name)} (${ticks(key.columns)})`,
    );
  for (const index of indexesOf(table))
    lines.push(`KEY ${tick(index.name)} (${ticks(index.columns)})`);
  for (const key of table.foreign) {
    const acts =
      (key.onDelete === 'NO ACTION' ? '' : ` ON DELETE ${key.onDelete}`) +
      (key.onUpdate === 'NO ACTION' ? '' : ` ON UPDATE ${key.onUpdate}`);
    lines.push(
      `CONSTRAINT ${tick(key.name)} FOREIGN KEY (${ticks(key.columns)}) REFERENCES ${tick(key.table)} (${ticks(key.targets)})${acts}`,
    );
  }
  for (const check of table.checks)
    lines.push(
      `CONSTRAINT ${tick(check.name)} CHECK ${flavour.isMaria ? `(${check.text})` : `((${check.text}))`}`,
    );
  const counts =
    table.columns.some((column) => column.isCounted === true) && table.next > 1
      ? ` AUTO_INCREMENT=${table.next}`
      : '';
  const charset = `utf8mb4 COLLATE=${flavour.isMaria ? 'utf8mb4_general_ci' : 'utf8mb4_0900_ai_ci'}`;
  return `CREATE TABLE ${tick(name)} (\n  ${lines.join(',\n  ')}\n) ENGINE=InnoDB${counts} DEFAULT CHARSET=${charset}`;
}

/** MySQL puts numbers into quotes, MariaDB does not. */
const shownValue = (initial: string, { isMaria }: Flavour) =>
  isMaria || !/^-?[\d.]+$/.test(initial) ? initial : `'${initial}'`;
