/** Popular Python packages and PHP extensions that are compiled on installation, and the files they need. */
import { wordTable } from '../../lib/base';
import { sys, type Sys } from '../../linux/kernel';

type Need = readonly [path: string, error: string];

const LIBPQ = '/usr/include/postgresql';
const GCC: Need = ['/usr/bin/gcc', "error: command 'gcc' failed: No such file or directory"];
const PGSQL: Need = [
  LIBPQ,
  'Cannot find libpq-fe.h. Please specify correct PostgreSQL installation path',
];
const unmet = (header: string, name: string): Need => [
  `/usr/include/${header}`,
  `Package requirements (${name}) were not met`,
];

const NEEDS: Readonly<Record<string, readonly Need[]>> = wordTable({
  'pip psycopg2': [[LIBPQ, 'Error: pg_config executable not found.'], GCC],
  'pip mysqlclient': [
    ['/usr/include/mariadb', 'Exception: Can not find valid pkg-config name.'],
    GCC,
  ],
  'pip uwsgi': [[GCC[0], 'Exception: you need a C compiler to build uWSGI']],
  'php pgsql': [PGSQL],
  'php pdo_pgsql': [PGSQL],
  'php zip': [unmet('zip.h', 'libzip >= 0.11 libzip != 1.3.1 libzip != 1.7.0')],
  'php gd': [unmet('libpng', 'libpng')],
  'php intl': [unmet('unicode', 'icu-uc >= 50.1 icu-io icu-i18n')],
  'php mbstring': [unmet('oniguruma.h', 'oniguruma')],
});

/** The error that compiling a package would fail with, if any. */
export function* compileError(installer: 'pip' | 'php', name: string): Sys<string | undefined> {
  for (const [path, error] of NEEDS[`${installer} ${name}`] ?? [])
    if (!(yield* sys.exists(path))) return error;
  return undefined;
}
