/** Lists of SHOW that hardly change: what the server can do, and what it does just now. */
import { wordTable } from '../../../lib/base/index.ts';
import type { SqlValue } from '../sql/statements.ts';

type Rows = readonly (readonly SqlValue[])[];
export interface List {
  readonly names: string;
  readonly rows: Rows;
}

const CHARSETS: Rows = [
  ['ascii', 'US ASCII', 'ascii_general_ci', 1],
  ['binary', 'Binary pseudo charset', 'binary', 1],
  ['latin1', 'cp1252 West European', 'latin1_swedish_ci', 1],
  ['utf8mb3', 'UTF-8 Unicode', 'utf8mb3_general_ci', 3],
  ['utf8mb4', 'UTF-8 Unicode', 'utf8mb4_general_ci', 4],
];
const COLLATIONS: Rows = [
  ['latin1_swedish_ci', 'latin1', 8, 'Yes', 'Yes', 1],
  ['utf8mb4_general_ci', 'utf8mb4', 45, 'Yes', 'Yes', 1],
  ['utf8mb4_bin', 'utf8mb4', 46, '', 'Yes', 1],
  ['utf8mb4_unicode_ci', 'utf8mb4', 224, '', 'Yes', 8],
];
const MARIA_ENGINES: Rows = [
  ['CSV', 'YES', 'Stores tables as CSV files', 'NO', 'NO', 'NO'],
  ['MRG_MyISAM', 'YES', 'Collection of identical MyISAM tables', 'NO', 'NO', 'NO'],
  ['MEMORY', 'YES', 'Hash based, stored in memory, useful for temporary tables', 'NO', 'NO', 'NO'],
  [
    'Aria',
    'YES',
    'Crash-safe tables with MyISAM heritage. Used for internal temporary tables and privilege tables',
    'NO',
    'NO',
    'NO',
  ],
  [
    'MyISAM',
    'YES',
    'Non-transactional engine with good performance and small data footprint',
    'NO',
    'NO',
    'NO',
  ],
  ['SEQUENCE', 'YES', 'Generated tables filled with sequential values', 'YES', 'NO', 'YES'],
  [
    'InnoDB',
    'DEFAULT',
    'Supports transactions, row-level locking, foreign keys and encryption for tables',
    'YES',
    'YES',
    'YES',
  ],
  ['PERFORMANCE_SCHEMA', 'YES', 'Performance Schema', 'NO', 'NO', 'NO'],
];
const MYSQL_ENGINES: Rows = [
  ['ndbcluster', 'NO', 'Clustered, fault-tolerant tables', null, null, null],
  ['MEMORY', 'YES', 'Hash based, stored in memory, useful for temporary tables', 'NO', 'NO', 'NO'],
  [
    'InnoDB',
    'DEFAULT',
    'Supports transactions, row-level locking, and foreign keys',
    'YES',
    'YES',
    'YES',
  ],
  ['PERFORMANCE_SCHEMA', 'YES', 'Performance Schema', 'NO', 'NO', 'NO'],
  ['MyISAM', 'YES', 'MyISAM storage engine', 'NO', 'NO', 'NO'],
  ['MRG_MYISAM', 'YES', 'Collection of identical MyISAM tables', 'NO', 'NO', 'NO'],
  [
    'BLACKHOLE',
    'YES',
    '/dev/null storage engine (anything you write to it disappears)',
    'NO',
    'NO',
    'NO',
  ],
  ['CSV', 'YES', 'CSV storage engine', 'NO', 'NO', 'NO'],
  ['ARCHIVE', 'YES', 'Archive storage engine', 'NO', 'NO', 'NO'],
];
const STATUS: Rows = [
  ['Connections', '8'],
  ['Max_used_connections', '1'],
  ['Questions', '2'],
  ['Slow_queries', '0'],
  ['Threads_connected', '1'],
  ['Threads_running', '1'],
  ['Uptime', '60'],
];
const ROUTINES = 'Db,Name,Type,Definer,Modified,Created,Security_type,Comment';

/** Where the first column is what LIKE looks at. */
const LISTS: Readonly<Record<string, List>> = wordTable({
  status: { names: 'Variable_name,Value', rows: STATUS },
  'character set': { names: 'Charset,Description,Default collation,Maxlen', rows: CHARSETS },
  charset: { names: 'Charset,Description,Default collation,Maxlen', rows: CHARSETS },
  collation: { names: 'Collation,Charset,Id,Default,Compiled,Sortlen', rows: COLLATIONS },
  'master status': { names: 'File,Position,Binlog_Do_DB,Binlog_Ignore_DB', rows: [] },
  'slave status': { names: 'Slave_IO_State', rows: [] },
  'replica status': { names: 'Replica_IO_State', rows: [] },
  events: { names: 'Db,Name,Definer,Time zone,Type', rows: [] },
  'procedure status': { names: ROUTINES, rows: [] },
  'function status': { names: ROUTINES, rows: [] },
});

export function knownList(words: string, user: string, isMaria: boolean): List | undefined {
  if (words === 'engines' || words === 'storage engines')
    return {
      names: 'Engine,Support,Comment,Transactions,XA,Savepoints',
      rows: isMaria ? MARIA_ENGINES : MYSQL_ENGINES,
    };
  if (words === 'processlist' || words === 'full processlist') {
    const row = [8, user, 'localhost', null, 'Query', 0, 'starting', 'SHOW PROCESSLIST'];
    const more = isMaria ? [...row, '0.000'] : row;
    return {
      names: `Id,User,Host,db,Command,Time,State,Info${isMaria ? ',Progress' : ''}`,
      rows: [more],
    };
  }
  return Object.hasOwn(LISTS, words) ? LISTS[words] : undefined;
}
