/** The names that one version of a real program has, by owner: a module, a class, an extension and so on. */
import {
  chownSync,
  existsSync,
  globSync,
  mkdtempDisposableSync,
  readFileSync,
  readdirSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { libraryPackage } from '../../../src/guests/go/library-texts.ts';
import { HOMES } from '../../../src/guests/php/script.ts';
import { NATIVE_MODULES, SOURCE_MODULES } from '../../../src/guests/python/importing.ts';
import { CPYTHON_MODULES } from '../../../src/guests/python/library-names.ts';
import '../../../src/guests/python/python.ts';
import { fromConda, fromDebian, run } from './install.ts';

export type Owners = Readonly<Record<string, readonly string[]>>;

const probe = (program: string, args: readonly string[], file: string, more: string[] = []) =>
  JSON.parse(run(program, [...args, join(import.meta.dirname, file), ...more])) as Owners;

export const nodeNames = (version: string): Owners =>
  probe(`${fromConda('nodejs', version)}/bin/node`, [], 'probe.cjs');

/** A module that Drydock lacks altogether needs only its name. */
export function pythonNames(version: string): Owners {
  const modules = [...NATIVE_MODULES.keys(), ...SOURCE_MODULES.keys(), ...CPYTHON_MODULES];
  const python = `${fromConda('python', version)}/bin/python`;
  // Every name of turtle fails alike, for lack of a screen.
  const listed = modules.filter((name) => name !== 'turtle');
  return probe(python, ['-I'], 'probe.py', ['builtins', 'os.path', ...listed]);
}

/** conda-forge lacks these versions, and most optional extensions. */
const DEBIAN_PHP: Readonly<Record<string, string>> = { '8.2': 'bookworm', '8.4': 'trixie' };
const PHP_PACKAGES =
  'apcu bcmath bz2 cli curl gd gmp intl ldap mbstring memcached mysql pgsql redis soap sqlite3 xml yaml zip';

/** A class that Drydock lacks altogether needs only its name. */
export const phpNames = (version: string): Owners =>
  Object.fromEntries(
    Object.entries(allPhpNames(version)).filter(
      ([owner]) => !owner.endsWith('::') || HOMES.has(owner.slice(0, -2)),
    ),
  );

function allPhpNames(version: string): Owners {
  const release = DEBIAN_PHP[version];
  if (!release) return probe(`${fromConda('php', version)}/bin/php`, [], 'probe.php');
  const packages = PHP_PACKAGES.split(' ').map((name) => `php${version}-${name}`);
  const root = fromDebian(release, packages);
  const libraries = ['lib', 'usr/lib'].map((folder) => `${root}/${folder}/x86_64-linux-gnu`);
  const loader = libraries.map((folder) => `${folder}/ld-linux-x86-64.so.2`).find(existsSync)!;
  // Other extensions link to these.
  const isBase = (file: string) => /\/(mysqlnd|pdo|xml|dom|igbinary|msgpack)\.so/.test(file);
  const extensions = globSync(`${root}/usr/lib/php/2*/*.so`)
    .sort((a, b) => Number(isBase(b)) - Number(isBase(a)))
    .map((file) => `-d${file.endsWith('opcache.so') ? 'zend_' : ''}extension=${file}`);
  const php = ['--library-path', libraries.join(':'), `${root}/usr/bin/php${version}`, '-n'];
  return probe(loader, [...php, ...extensions], 'probe.php');
}

/** SQL can't call functions that take or return these types. */
const FUNCTIONS = `
  select 'name', coalesce(extname, 'pg_catalog'), proname from pg_proc p
  left join pg_depend d on d.objid = p.oid and d.deptype = 'e'
  left join pg_extension e on e.oid = d.refobjid
  where not (proargtypes::oid[] || prorettype) && array['internal', 'cstring', 'trigger']::regtype[]::oid[]
  and proname !~ '^(_|binary_upgrade_)'
  and coalesce(obj_description(p.oid, 'pg_proc'), '') !~ '^(implementation of|I/O|hash$|less-eq|aggregate .* function)'`;
/** PostgreSQL refuses to run as root. */
const NOBODY = 65_534;

export function postgresNames(version: string): Owners {
  const prefix = fromConda('postgresql', version);
  using data = mkdtempDisposableSync(join(tmpdir(), 'drydock-postgres-'));
  const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : undefined;
  if (user) chownSync(data.path, NOBODY, NOBODY);
  const options = { ...user, cwd: data.path };
  run(`${prefix}/bin/initdb`, ['--no-sync', '-D', data.path], options);
  const extensions = globSync(`${prefix}/share/**/extension/*.control`)
    .map((file) => basename(file, '.control'))
    .filter((name) => !/pl(perl|python|tcl)/.test(name));
  const statements = [
    ...extensions.map((name) => `create extension if not exists "${name}" cascade`),
    `select string_agg(concat_ws('/', a, b, c), ' ') from (${FUNCTIONS}) f (a, b, c)`,
  ];
  const input = statements.map((sql) => `${sql.replaceAll('\n', ' ')}\n`).join('');
  const single = ['--single', '-F', '-D', data.path, 'postgres'];
  const output = run(`${prefix}/bin/postgres`, single, { ...options, input });
  const owners: Record<string, string[]> = {};
  for (const [, owner, name] of output.matchAll(/name\/([\w-]+)\/(\w+)/g))
    (owners[owner!] ??= []).push(name!);
  return owners;
}

/** conda-forge installs the programs of PostgreSQL's dependencies in the same folder. */
export function postgresPrograms(version: string): Owners {
  const isOwn = /^(pg|psql|post|initdb|oid2name|vacuum|(create|drop|cluster|reindex)(db|user)$)/;
  const names = readdirSync(`${fromConda('postgresql', version)}/bin`);
  return { programs: names.filter((name) => isOwn.test(name)) };
}

const NEWEST_GO = '1.26';

/** The newest Go's API files say which version added each name. Only packages that Drydock has are listed. */
export function goNames(version: string): Owners {
  const folder = `${fromConda('go-nocgo', NEWEST_GO)}/go/api`;
  const owners: Record<string, string[]> = { packages: [] };
  for (let minor = 0; minor <= Number(version.split('.')[1]); minor++) {
    const text = readFileSync(`${folder}/go1${minor ? `.${minor}` : ''}.txt`, 'utf8');
    for (const [, path = '', name = ''] of text.matchAll(
      /^pkg (\S+), (?:func|type|var|const) (\w+)/gm,
    )) {
      if (!Object.hasOwn(owners, path) && !libraryPackage(path)) continue;
      if (!Object.hasOwn(owners, path)) owners['packages']!.push(path);
      (owners[path] ??= []).push(name);
    }
  }
  return owners;
}
