/** Options of mysqld and mariadbd, from option files and the command line. */
import { SysError, sys } from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { optionNames } from '../option-names.ts';
import type { SqlValue } from '../sql/statements.ts';
import { SOCKET } from './connection.ts';
import type { Flavour, StartError } from './flavour.ts';
import { valueError } from './option-values.ts';
import { settingOf, variablesOf } from './variables.ts';

export type ServerOptions = ReadonlyMap<string, string>;

const DEFAULTS = ['datadir=/var/lib/mysql', `socket=${SOCKET}`, 'tmpdir=/tmp'];
/** These have their effect, or are already set in the image. */
const SIMULATED =
  /^(datadir|socket|tmpdir|user|port|bind-address|max-connections|autocommit|ignore-db-dir|default-authentication-plugin|authentication-policy|(skip-)?performance-schema|skip-(networking|grant-tables|name-resolve|host-cache))$/;

/** The lines of the option files' sections that match `groups`, after the defaults. */
function* readOptionFiles(flavour: Flavour, groups: RegExp) {
  const paths = ['/etc/my.cnf', '/etc/mysql/my.cnf'];
  const packaged = flavour.isMaria ? 'mariadb' : flavour.version.startsWith('5.') && 'mysql';
  for (const folder of [
    '/etc/mysql/conf.d',
    ...(packaged ? [`/etc/mysql/${packaged}.conf.d`] : []),
  ]) {
    const entries = yield* sys.attempt(sys.readdir(folder));
    const names = entries instanceof SysError ? [] : entries.map(({ name }) => `${folder}/${name}`);
    paths.push(...names.filter((name) => name.endsWith('.cnf')).sort());
  }
  let lines = DEFAULTS;
  let warnings = '';
  for (const path of paths) {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError) continue;
    if ((yield* sys.stat(path)).mode & 0o002) {
      const warning = `World-writable config file '${path}' is ignored`;
      warnings += flavour.isMaria ? `Warning: ${warning}\n` : `mysqld: [Warning] ${warning}.\n`;
      continue;
    }
    const [head = '', ...sections] = text.split(/^\s*\[/m);
    const unread = [
      ...(head.match(/^\w.*/gm) ?? []),
      ...(text.match(/^!include(?!.*conf\.d).*/gm) ?? []),
    ];
    yield* reportIgnored('mysql', unread);
    for (const section of sections)
      if (groups.test(section)) lines = lines.concat(section.split('\n').slice(1));
  }
  return { lines, warnings };
}

function parseOptions(lines: readonly string[]): ServerOptions {
  const options = new Map<string, string>();
  for (const line of lines) {
    const [, name, value = ''] = /^[\s-]*(\w[\w.-]*)[\s=]*["']?([^\s"'#]*)/.exec(line) ?? [];
    if (name !== undefined) options.set(name.replaceAll('_', '-'), value);
  }
  return options;
}

/** The socket that the option files name for clients. */
export function* clientSocket(flavour: Flavour) {
  const { lines } = yield* readOptionFiles(flavour, /^client(-server)?\]/);
  return parseOptions(lines).get('socket');
}

/** Also returns the warnings about option files, and the error for an unknown option or a wrong value. */
export function* readServerOptions(flavour: Flavour, argv: readonly string[]) {
  const groups = flavour.isMaria ? /^(mysqld|mariadbd?|(client-)?server)\]/ : /^(mysqld|server)\]/;
  const { lines: written, warnings } = yield* readOptionFiles(flavour, groups);
  const flags = argv.join(' ').replace(/ -u ?/, ' --user=').replace(/ -P ?/, ' --port=');
  const lines = written.concat(flags.split(/ (?=-)/).slice(1));
  const options = parseOptions(lines);
  const unknown = optionError(flavour, options, lines.join());
  const invalid = unknown
    ? undefined
    : [...options].map(([name, value]) => valueError(flavour, name, value)).find(Boolean);
  const error: StartError | undefined = (unknown ?? invalid)?.error;
  if (!error) return { options, warnings };
  const option = unknown && { option: unknown.option };
  const reason = {
    kind: 'config-invalid',
    path: '',
    line: 0,
    message: error[1],
    ...option,
  } as const;
  yield* sys.evidence(reason);
  return { options, warnings, error, reason, cause: invalid?.cause };
}

/** Plugins have options of their own. MariaDB also accepts prefixes of names, and most of MySQL's options. */
function optionError({ isMaria, version }: Flavour, options: ServerOptions, text: string) {
  const lists = isMaria
    ? [optionNames('mariadb', '10.11'), ...['5.7', '8.0'].map((own) => optionNames('mysql', own))]
    : [optionNames('mysql', version)];
  const known = lists.flatMap((names) => [...(names ?? [])]);
  if (known.length === 0 || text.includes('plugin-load')) return undefined;
  for (const [name, value] of options) {
    const names = [name, name.replace(/^(skip|enable|disable|maximum)-/, '')];
    if (/^(loose|defaults|ndb|mysqlx|wsrep|optimizer|innodb-numa)-|\.|^.$/.test(name)) continue;
    if (known.some((own) => names.includes(own) || (isMaria && own.startsWith(name)))) continue;
    const option = text.includes(name) ? name : name.replaceAll('-', '_');
    if (value === '') return { option, error: [68, `unknown option '--${option}'.`] as const };
    return { option, error: [67, `unknown variable '${option}=${value}'.`] as const };
  }
  return undefined;
}

/** The system variables that the options set. Raises a notice for those that change nothing else. */
export function* applyOptions(flavour: Flavour, options: ServerOptions) {
  const defaults = variablesOf(flavour, '');
  const variables: Record<string, SqlValue> = {};
  const ignored: string[] = [];
  for (const [name, text] of options) {
    const key = `@@${name.replaceAll('-', '_')}`;
    const size = text.replace(/^(\d+)([kmg])$/i, (_, count: string, unit: string) =>
      String(Number(count) * 2 ** (10 * ' kmg'.indexOf(unit.toLowerCase()))),
    );
    if (!/^(datadir|socket|user)$/.test(name)) variables[key] = settingOf(size || 'ON');
    if (!SIMULATED.test(name) && variables[key] !== defaults[key]) ignored.push(name);
  }
  yield* reportIgnored('mysql', ignored);
  return variables;
}
