/** Popular Python packages and PHP extensions that are compiled on installation, and the files they need. */
import { rejection } from '../../api/index.ts';
import { wordTable } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';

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

/** The packages that have each path: Debian's, and then Alpine's if those differ. */
const PACKAGES: Readonly<Record<string, readonly [string, string?]>> = {
  [GCC[0]]: ['gcc', 'gcc musl-dev'],
  [LIBPQ]: ['libpq-dev'],
  '/usr/include/mariadb': ['pkg-config default-libmysqlclient-dev', 'pkgconf mariadb-dev'],
  '/usr/include/zip.h': ['libzip-dev'],
  '/usr/include/libpng': ['libpng-dev'],
  '/usr/include/unicode': ['libicu-dev', 'icu-dev'],
  '/usr/include/oniguruma.h': ['libonig-dev', 'oniguruma-dev'],
};

/** The error that compiling a package would fail with, if any. */
export function* compileError(installer: 'pip' | 'php', name: string): Sys<string | undefined> {
  const lacking: Need[] = [];
  for (const need of NEEDS[`${installer} ${name}`] ?? [])
    if (!(yield* sys.exists(need[0]))) lacking.push(need);
  if (!lacking[0]) return undefined;
  const isAlpine = yield* sys.exists('/etc/alpine-release');
  const packages = lacking.map(([path]) => PACKAGES[path]!.at(isAlpine ? -1 : 0));
  yield* sys.evidence(rejection('no-build-tools', name, packages.join(' ')));
  return lacking[0][1];
}
