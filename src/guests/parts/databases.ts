/** SQL databases. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { mysqladmin } from '../servers/mysql/admin';
import { mysql } from '../servers/mysql/client';
import { mysqldump } from '../servers/mysql/dump';
import { mysqlEntrypoint } from '../servers/mysql/entrypoint';
import { mariadbHealthcheck } from '../servers/mysql/healthcheck';
import { mysqld } from '../servers/mysql/server';
import { pgDump, pgDumpAll, pgRestore } from '../servers/postgres/dump-programs';
import { postgresEntrypoint } from '../servers/postgres/entrypoint';
import { pgIsReady, psql } from '../servers/postgres/psql';
import { postgres } from '../servers/postgres/server';
import { statementWrapper } from '../servers/postgres/wrappers';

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
