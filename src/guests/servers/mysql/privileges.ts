/** Who may do what: GRANT, REVOKE, SHOW GRANTS and what is refused to others. */
import { sha1 } from '@noble/hashes/legacy.js';
import { encodeUtf8, toHex } from '../../../lib/base/index.ts';
import type { Access, Cluster } from '../sql/cluster.ts';
import { entry, withEntry, without } from '../sql/database.ts';
import { said } from '../sql/errors.ts';
import type { ResultSet } from '../sql/scope.ts';

const USER = String.raw`(['"\x60]?)([\w.-]+)\1(?:\s*@\s*(['"\x60]?)([\w.%:-]+)\3)?`;
const PLACE = String.raw`\x60?([\w*-]+)\x60?(?:\s*\.\s*\x60?([\w*-]+)\x60?)?`;
const GRANT = new RegExp(
  String.raw`^\s*(grant|revoke)\s+(.+?)\s+on\s+(?:table\s+)?${PLACE}\s+(?:to|from)\s+` +
    USER.replace(String.raw`\1`, String.raw`\5`).replace(String.raw`\3`, String.raw`\7`) +
    String.raw`(?:\s+identified\s+by\s+'([^']*)')?(\s+with\s+grant\s+option)?\s*;?\s*$`,
  'is',
);
const SHOW = new RegExp(String.raw`^\s*show\s+grants\s+for\s+${USER}\s*;?\s*$`, 'is');
const PASSWORD = new RegExp(
  String.raw`^\s*set\s+password\s+for\s+${USER}\s*=\s*(?:password\s*\(\s*)?'([^']*)'\s*\)?\s*;?\s*$`,
  'is',
);
const CREATE = new RegExp(
  String.raw`^\s*(create|drop)\s+user\s+(?:if\s+(?:not\s+)?exists\s+)?${USER.replace(String.raw`\1`, String.raw`\2`).replace(String.raw`\3`, String.raw`\4`)}`,
  'is',
);

export interface Changed {
  readonly cluster: Cluster;
  readonly list?: ResultSet;
}

const words = (text: string) =>
  text
    .split(/,(?![^(]*\))/)
    .map((word) => word.trim().replace(/\s+/g, ' ').toUpperCase())
    .map((word) => (word === 'ALL' ? 'ALL PRIVILEGES' : word));

const accessOf = ({ access = {} }: Cluster, user: string): Access =>
  entry(access, user) ?? { host: '%', rights: {} };
const withAccess = (cluster: Cluster, user: string, own: Access): Cluster => ({
  ...cluster,
  access: withEntry(cluster.access ?? {}, user, own),
});

/** Statements about rights; undefined for others. */
export function changePrivileges(
  cluster: Cluster,
  text: string,
  database: string,
  isMaria: boolean,
): Changed | undefined {
  const shown = SHOW.exec(text);
  if (shown) return { cluster, list: grantsOf(cluster, shown[2]!, shown[4] ?? '%', isMaria) };
  const secret = PASSWORD.exec(text);
  if (secret) {
    const [, , user = '', , host = '%', password = ''] = secret;
    if (!Object.hasOwn(cluster.roles, user))
      throw said('1133', `Can't find any matching row in the user table: '${user}'@'${host}'`);
    return { cluster: { ...cluster, roles: withEntry(cluster.roles, user, password) } };
  }
  const found = GRANT.exec(text);
  if (!found) return undefined;
  const [, does = '', given = '', first = '', second, , user = '', , host, password, option] =
    found;
  const target = second === undefined ? `${database}.${first}` : `${first}.${second}`;
  const isThere = Object.hasOwn(cluster.roles, user);
  if (!isThere && (password === undefined || !isMaria))
    throw said(
      isMaria ? '1133' : '1410',
      isMaria
        ? "Can't find any matching row in the user table"
        : 'You are not allowed to create a user with GRANT',
    );
  const old = accessOf(cluster, user);
  const before = entry(old.rights, target) ?? [];
  const named = words(given);
  const more = option === undefined ? named : [...named, 'GRANT OPTION'];
  const next =
    does.toLowerCase() === 'grant'
      ? [...new Set([...before, ...more])]
      : before.filter((right) => !named.includes(right) && !named.includes('ALL PRIVILEGES'));
  const rights =
    next.length === 0 ? without(old.rights, target) : withEntry(old.rights, target, next);
  const roles = password === undefined ? cluster.roles : withEntry(cluster.roles, user, password);
  return { cluster: withAccess({ ...cluster, roles }, user, { host: host ?? old.host, rights }) };
}

/** CREATE USER makes one who may do nothing yet. */
export function noteUser(cluster: Cluster, text: string): Cluster {
  const found = CREATE.exec(text);
  if (!found) return cluster;
  const [, does = '', , user = '', , host = '%'] = found;
  if (does.toLowerCase() === 'drop')
    return { ...cluster, access: without(cluster.access ?? {}, user) };
  const isKnown = entry(cluster.access ?? {}, user) !== undefined;
  return isKnown ? cluster : withAccess(cluster, user, { host, rights: {} });
}

const hashed = (password: string) => `*${toHex(sha1(sha1(encodeUtf8(password)))).toUpperCase()}`;
const quoted = (target: string) =>
  target
    .split('.')
    .map((part) => (part === '*' ? part : `\`${part}\``))
    .join('.');

function grantsOf(cluster: Cluster, user: string, host: string, isMaria: boolean): ResultSet {
  const password = entry(cluster.roles, user);
  if (password === undefined)
    throw said('1141', `There is no such grant defined for user '${user}' on host '${host}'`);
  const { rights, host: own } = accessOf(cluster, user);
  const who = `\`${user}\`@\`${own}\``;
  const secret = isMaria && password !== '' ? ` IDENTIFIED BY PASSWORD '${hashed(password)}'` : '';
  const lines = Object.entries(rights).map(([target, all]) => {
    const plain = all.filter((right) => right !== 'GRANT OPTION').join(', ');
    const option = all.includes('GRANT OPTION') ? ' WITH GRANT OPTION' : '';
    return [`GRANT ${plain} ON ${quoted(target)} TO ${who}${option}`];
  });
  const usage = Object.hasOwn(rights, '*.*') ? [] : [[`GRANT USAGE ON *.* TO ${who}${secret}`]];
  const columns = [{ name: `Grants for ${user}@${own}`, type: 'text', isRequired: true }];
  return { columns, rows: [...usage, ...lines] };
}

/** Users of whom nothing is noted were made by the image, and may do everything. */
export function isAllowed(
  { access = {} }: Cluster,
  user: string,
  database: string,
  right?: string,
  table?: string,
): boolean {
  const own = entry(access, user);
  if (!own || database === 'information_schema') return true;
  return Object.entries(own.rights).some(([target, rights]) => {
    const [place, name] = target.split('.');
    const isHere =
      (place === '*' || place === database) &&
      (name === '*' || table === undefined || name === table);
    if (!isHere) return false;
    return right === undefined || rights.includes('ALL PRIVILEGES') || rights.includes(right);
  });
}

export function refuseTable(
  cluster: Cluster,
  { user, database, isMaria }: { user: string; database: string; isMaria: boolean },
  right: string,
  key: string,
): void {
  const [place, table] = key.includes('.') ? key.split('.') : [database, key];
  if (isAllowed(cluster, user, place!, right, table)) return;
  const shown = isMaria ? `\`${place!}\`.\`${table!}\`` : `'${table!}'`;
  throw said('1142', `${right} command denied to user '${user}'@'localhost' for table ${shown}`);
}
