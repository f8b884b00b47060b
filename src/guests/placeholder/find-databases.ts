/** The databases that an app's settings name: as URLs, as connection strings, or as groups of variables. */
import type { Settings } from './settings.ts';

const KINDS = [
  { kind: 'PostgreSQL', port: 5432, pattern: /postgres|psycopg|pgsql|(^|[\W_])pg([\W_]|$)/i },
  { kind: 'MySQL', port: 3306, pattern: /mysql|maria|\bPMA_/i },
  { kind: 'MongoDB', port: 27_017, pattern: /mongo/i },
  { kind: 'Redis', port: 6379, pattern: /redis|valkey/i },
] as const;

export interface Database {
  readonly kind: (typeof KINDS)[number]['kind'];
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  /** The setting that names the host. */
  readonly source: string;
}

/** One database. If the settings don't say which kind it is, each candidate is a guess. */
export type Candidates = readonly Database[];

type Fields = Partial<
  Record<'host' | 'port' | 'user' | 'password' | 'database', string | undefined>
>;

const MAX_DATABASES = 4;
const URL =
  /^(?:jdbc:|r2dbc:)?(?<scheme>[\w+]+):\/\/(?:(?<user>[^:@/]*)(?::(?<password>.*))?@)?(?<host>[\w.-]+)(?::(?<port>\d+))?(?:\/(?<database>[\w-]*))?/;
const SOURCE_URL = /(?<=['"`])(?:postgres|mysql|mongodb|redis)[\w+]*:\/\/[^\s'"`${}%]+(?=['"`])/g;
const HOST_KEY = /^(.*?)(?:HOST(?:NAME)?|SERVER|ADDR(?:ESS)?)$/;
const GENERIC = /(^|_)(DB|DATABASE|DATASOURCE|SQL|CONNECTIONSTRINGS?)(_|$)/;

const kindIn = (text: string) => KINDS.find(({ pattern }) => pattern.test(text));
const unescape = (text?: string) =>
  text?.replace(/%([0-7][\da-f])/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));

/** Parses the `name=value` pairs of a connection string or a URL's query. */
function pairsIn(text: string): Fields {
  const field = (names: string) =>
    new RegExp(`(?:^|[;?& ])(?:${names})=([^;& ]*)`, 'i').exec(text)?.[1];
  return {
    host: field('host|server'),
    port: field('port'),
    user: field('user|username|user ?id|uid'),
    password: field('password|pwd'),
    database: field('database|dbname'),
  };
}

function candidatesOf(key: string, value: string, settings: Settings): Candidates {
  const url = URL.exec(value)?.groups;
  const pairs = pairsIn(value);
  const [, host, port] = (HOST_KEY.test(key) && /^([\w.-]+)(?::(\d+))?$/.exec(value)) || [];
  const prefix = HOST_KEY.exec(key)?.[1] ?? key.replace(/[A-Z]+$/, '');
  const sibling = (...names: string[]) =>
    prefix === '' ? undefined : names.map((name) => settings.get(prefix + name)).find(Boolean);
  const found = {
    host: url?.['host'] ?? pairs.host ?? host ?? '',
    port: Number(url ? url['port'] : (pairs.port ?? port ?? sibling('PORT'))),
    user:
      unescape(url?.['user']) ?? pairs.user ?? sibling('USER', 'USERNAME', 'ADMINUSERNAME') ?? '',
    password:
      unescape(url?.['password']) ??
      pairs.password ??
      sibling('PASSWORD', 'PASS', 'PASSWD', 'PWD', 'ROOT_PASSWORD', 'ADMINPASSWORD') ??
      '',
    database:
      url?.['database'] ??
      pairs.database ??
      sibling('DB', 'DATABASE', 'NAME', 'DBNAME', 'DB_NAME') ??
      '',
    source: key,
  };
  // `sa` and port 1433 belong to SQL Server, which isn't simulated.
  if (
    !/^[\w.-]+$/.test(found.host) ||
    /^sa$/i.test(found.user) ||
    found.port === 1433 ||
    found.port > 65_535
  )
    return [];
  const named = kindIn(url?.['scheme'] ?? prefix);
  if (!named && (url || !GENERIC.test(key))) return [];
  const known =
    named ??
    KINDS.find((each) => each.port === found.port) ??
    kindIn(
      `${sibling('ENGINE', 'CONNECTION', 'TYPE', 'DIALECT', 'DRIVER', 'CLIENT') ?? ''} ${found.host}`,
    );
  return (known ? [known] : KINDS.slice(0, 3)).map((each) => ({
    ...found,
    kind: each.kind,
    port: found.port || each.port,
  }));
}

/** URLs in the sources are usually defaults, so they count only if no setting names a database. */
export function findDatabases(settings: Settings, sources: string): Candidates[] {
  const find = (entries: (readonly [string, string])[]) =>
    entries
      .map(([key, value]) => candidatesOf(key, value, settings))
      .filter((each) => each.length > 0);
  // Skip the variables that `--link` adds, and try URLs first because they are the most complete.
  const own = [...settings].filter(([key]) => !/_PORT_\d+_|_ENV_/.test(key));
  const named = find(own.toSorted((a, b) => Number(URL.test(b[1])) - Number(URL.test(a[1]))));
  const all =
    named.length > 0
      ? named
      : find((sources.match(SOURCE_URL) ?? []).map((url) => ['the source code', url]));
  return all
    .filter(
      ([first], i) =>
        i ===
        all.findIndex(([other]) => other!.host === first!.host && other!.kind === first!.kind),
    )
    .slice(0, MAX_DATABASES);
}
