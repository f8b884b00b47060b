/** What MySQL and MariaDB say of a statement that fails. */
import { wordTable } from '../../../lib/base/index.ts';
import type { SqlError } from '../sql/errors.ts';
import type { Failure } from './protocol.ts';

const error = (code: number, state: string, text: string): Failure => ({ code, state, text });

interface Scene {
  readonly statement: string;
  readonly database: string;
  readonly isMaria: boolean;
}

/** As much of the statement is shown. */
const NEAR_MAX = 80;

export function failureOf(failed: SqlError, scene: Scene): Failure {
  return syntaxFailure(failed, scene) ?? rowFailure(failed, scene) ?? nameFailure(failed, scene);
}

function syntaxFailure({ kind, subject, facts }: SqlError, scene: Scene): Failure | undefined {
  const { statement, isMaria } = scene;
  switch (kind) {
    case 'syntax':
    case 'open-string':
    case 'open-name':
    case 'open-dollar':
    case 'open-comment':
    case 'empty-name':
    case 'number-junk': {
      const near =
        kind === 'open-comment' ? '' : statement.slice(facts.at ?? 0, (facts.at ?? 0) + NEAR_MAX);
      const line = statement.slice(0, facts.at).split('\n').length;
      const manual = `check the manual that corresponds to your ${isMaria ? 'MariaDB' : 'MySQL'} server version`;
      const text = `You have an error in your SQL syntax; ${manual} for the right syntax to use near '${near}' at line ${line}`;
      return error(1064, '42000', text);
    }
    case 'too-deep':
      return error(
        1436,
        'HY000',
        'Thread stack overrun:  267064 bytes used of a 299008 byte stack, and 32000 bytes needed.  ' +
          "Use 'mysqld --thread_stack=#' to specify a bigger stack.",
      );
    case 'not-simulated':
      return error(1235, '42000', `not simulated: ${subject}`);
    case 'said':
      return saidFailure(subject, facts.code ?? '', facts.column ?? '', scene);
    default:
      return undefined;
  }
}

/** Sentences of PostgreSQL that statements of both can come to, by the code of these. */
const SAID: Readonly<Record<string, readonly [number, string, string]>> = wordTable({
  '22008': [1292, '22007', 'Incorrect datetime value'],
  '22012': [1365, '22012', 'Division by 0'],
  '42601': [1241, '21000', 'Operand should contain 1 column(s)'],
  '42712': [1066, '42000', 'Not unique table/alias'],
  '42P01': [1051, '42S02', "Unknown table '%'"],
  '42P16': [1068, '42000', 'Multiple primary key defined'],
  '42710': [1396, 'HY000', "Operation CREATE USER failed for '%'@'%%'"],
  '42704': [1091, '42000', "Can't DROP '%'; check that column/key exists"],
  '42703': [1072, '42000', "Key column '%' doesn't exist in table"],
  '42P10': [1054, '42S22', "Unknown column in 'order clause'"],
  '3B001': [1305, '42000', 'SAVEPOINT % does not exist'],
  '53100': [1114, 'HY000', 'The table is full'],
  '2201B': [1139, '42000', 'Got error from regexp'],
  '42809': [1111, 'HY000', 'Invalid use of group function'],
});

function saidFailure(
  text: string,
  code: string,
  name: string,
  { isMaria, statement }: Scene,
): Failure {
  if (/^\s*(drop|alter)\s+user\b/i.test(statement)) {
    const does = /^\s*drop/i.test(statement) ? 'DROP' : 'ALTER';
    return error(1396, 'HY000', `Operation ${does} USER failed for '${name}'@'%'`);
  }
  if (code === '42704' && isMaria)
    return error(1091, '42000', `Can't DROP COLUMN \`${name}\`; check that it exists`);
  const own = Object.hasOwn(SAID, code) ? SAID[code] : undefined;
  if (own)
    return error(own[0], own[1], own[2].replace('%%', '\0').replace('%', name).replace('\0', '%'));
  const number = /^\d{4}$/.test(code) ? Number(code) : 1105;
  const state = {
    1044: '42000',
    1133: '28000',
    1141: '42000',
    1142: '42000',
    1232: '42000',
    1410: '42000',
  }[number];
  return error(number, state ?? 'HY000', text);
}

/** What the promises of a table refuse. */
function rowFailure(
  { kind, subject, facts }: SqlError,
  { database, isMaria }: Scene,
): Failure | undefined {
  const { table = '', column = '', value = '', type = '', row = '', other = '', hint = '' } = facts;
  switch (kind) {
    case 'duplicate-key': {
      const key = isMaria ? hint : `${table}.${hint}`;
      return error(1062, '23000', `Duplicate entry '${row}' for key '${key}'`);
    }
    case 'null-value':
      return value === ''
        ? error(1364, 'HY000', `Field '${subject}' doesn't have a default value`)
        : error(1048, '23000', `Column '${subject}' cannot be null`);
    case 'check-fails':
      return isMaria
        ? error(4025, '23000', `CONSTRAINT \`${subject}\` failed for \`${database}\`.\`${table}\``)
        : error(3819, 'HY000', `Check constraint '${subject}' is violated.`);
    case 'no-parent': {
      const key = `CONSTRAINT \`${subject}\` FOREIGN KEY (\`${column}\`) REFERENCES \`${other}\` (\`${hint}\`)`;
      const place = `\`${database}\`.\`${table}\``;
      return error(
        1452,
        '23000',
        `Cannot add or update a child row: a foreign key constraint fails (${place}, ${key})`,
      );
    }
    case 'has-children': {
      const key = `CONSTRAINT \`${subject}\` FOREIGN KEY (\`${hint}\`) REFERENCES \`${table}\` (\`${column}\`)`;
      const place = `\`${database}\`.\`${other}\``;
      return error(
        1451,
        '23000',
        `Cannot delete or update a parent row: a foreign key constraint fails (${place}, ${key})`,
      );
    }
    case 'bad-value': {
      const name = /^(timestamp|date|time)/.test(type)
        ? type === 'date'
          ? 'date'
          : 'datetime'
        : type.replace('numeric', 'decimal');
      const place = isMaria ? `\`${database}\`.\`${table}\`.\`${column}\`` : `'${column}'`;
      const text = `Incorrect ${name} value: '${value}' for column ${place} at row 1`;
      return error(1366, isMaria ? '22007' : 'HY000', text);
    }
    case 'too-long':
      return hint === 'enum'
        ? error(1265, '01000', `Data truncated for column '${column}' at row 1`)
        : error(1406, '22001', `Data too long for column '${column}' at row 1`);
    case 'out-of-range':
      return error(1264, '22003', `Out of range value for column '${column}' at row 1`);
    case 'value-count':
      return error(1136, '21S01', "Column count doesn't match value count at row 1");
    default:
      return undefined;
  }
}

function nameFailure(
  { kind, subject, facts }: SqlError,
  { database, isMaria, statement }: Scene,
): Failure {
  const full = subject.includes('.') ? subject : `${database}.${subject}`;
  switch (kind) {
    case 'no-table':
      if (database === '' && !subject.includes('.'))
        return error(1046, '3D000', 'No database selected');
      return facts.at === undefined
        ? error(1051, '42S02', `Unknown table '${full}'`)
        : error(1146, '42S02', `Table '${full}' doesn't exist`);
    case 'table-exists':
      return error(1050, '42S01', `Table '${subject}' already exists`);
    case 'no-column':
      return error(1054, '42S22', `Unknown column '${subject}' in 'field list'`);
    case 'no-alias':
      return error(
        1054,
        '42S22',
        `Unknown column '${subject}.${facts.column ?? ''}' in 'field list'`,
      );
    case 'ambiguous-column':
      return error(1052, '23000', `Column '${subject}' in field list is ambiguous`);
    case 'column-exists':
      return error(1060, '42S21', `Duplicate column name '${subject}'`);
    case 'not-grouped':
      return error(
        1055,
        '42000',
        `Expression of SELECT list is not in GROUP BY clause and contains nonaggregated column '${database}.${subject}' ` +
          'which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by',
      );
    case 'misplaced-aggregate':
      return error(1111, 'HY000', 'Invalid use of group function');
    case 'no-function':
      return error(
        1305,
        '42000',
        `FUNCTION ${database === '' ? '' : `${database}.`}${subject} does not exist`,
      );
    case 'many-rows':
      return error(1242, '21000', 'Subquery returns more than 1 row');
    case 'column-count':
      return error(1222, '21000', 'The used SELECT statements have a different number of columns');
    case 'no-database':
      if (/^\s*drop/i.test(statement))
        return error(1008, 'HY000', `Can't drop database '${subject}'; database doesn't exist`);
      return error(1049, '42000', `Unknown database '${subject}'`);
    case 'database-exists':
      return error(1007, 'HY000', `Can't create database '${subject}'; database exists`);
    default:
      return error(1105, 'HY000', isMaria ? `Unknown error: ${subject}` : subject);
  }
}
