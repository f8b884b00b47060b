/** SQL databases. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { mysqladmin } from '../servers/mysql/admin.ts';
import { mysql } from '../servers/mysql/client.ts';
import { mysqldump } from '../servers/mysql/dump.ts';
import { mysqlEntrypoint } from '../servers/mysql/entrypoint.ts';
import { mariadbHealthcheck } from '../servers/mysql/healthcheck.ts';
import { mysqld } from '../servers/mysql/server.ts';
import { pgDump, pgDumpAll } from '../servers/postgres/dump-programs.ts';
import { pgRestore } from '../servers/postgres/restore.ts';
import { postgresEntrypoint } from '../servers/postgres/entrypoint.ts';
import { pgIsReady, psql } from '../servers/postgres/psql.ts';
import { postgres } from '../servers/postgres/server.ts';
import { statementWrapper } from '../servers/postgres/wrappers.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['mysql-entrypoint', mysqlEntrypoint],
  ['mysqld', mysqld],
  ['mariadbd', mysqld],
  ['mysql', mysql],
  ['mariadb-healthcheck', mariadbHealthcheck],
  ['mysqladmin', mysqladmin],
  ['mysqldump', mysqldump],
  ['postgres-entrypoint', postgresEntrypoint],
  ['postgres', postgres],
  ['psql', psql],
  ['pg_isready', pgIsReady],
  ['pg_dump', pgDump],
  ['pg_dumpall', pgDumpAll],
  ['pg_restore', pgRestore],
  ...['createdb', 'dropdb', 'createuser', 'dropuser'].map(
    (name) => [name, statementWrapper] as const,
  ),
]);
