/** Users of a PostgreSQL cluster: what they are, what they belong to, and what they may do. */
import { wordTable } from '../../../lib/base/index.ts';
import type { Cluster, RoleFacts } from './cluster.ts';
import { entry, withEntry, without, type Grant } from './database.ts';
import { notSimulated, said } from './errors.ts';
import type { Of } from './statements.ts';
import type { Notice } from './work.ts';

/** The one that made the cluster. */
export const firstRole = ({ roles }: Cluster) => Object.keys(roles)[0] ?? 'postgres';

const ALL = ['LOGIN', 'SUPERUSER', 'CREATEROLE', 'CREATEDB', 'REPLICATION', 'BYPASSRLS'];

export function factsOf(cluster: Cluster, name: string): RoleFacts {
  const known = entry(cluster.facts ?? {}, name);
  if (known) return known;
  return { options: name === firstRole(cluster) ? ALL : ['LOGIN'], groups: [] };
}
export const hasOption = (cluster: Cluster, name: string, option: string) =>
  factsOf(cluster, name).options.includes(option);

/** The role and all that it is a member of. */
export function membershipsOf(cluster: Cluster, name: string): ReadonlySet<string> {
  const all = new Set<string>();
  const queue = [name];
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
    if (all.has(next)) continue;
    all.add(next);
    queue.push(...factsOf(cluster, next).groups);
  }
  return all;
}

/** `NOLOGIN` takes LOGIN away. */
function withOptions(old: readonly string[], given: readonly string[]): string[] {
  const options = new Set(old);
  for (const option of given) {
    const isOff = option.startsWith('NO');
    if (isOff) options.delete(option.slice(2));
    else if (option !== 'INHERIT') options.add(option);
  }
  return [...options];
}

export interface ChangedRoles {
  readonly cluster: Cluster;
  readonly notices: readonly Notice[];
}

export function changeRoles(begun: Cluster, statement: Of<'role'>): ChangedRoles {
  const { does, names, password, isLax, options = [], groups = [], rename } = statement;
  let cluster = begun;
  const notices: Notice[] = [];
  for (const name of names) {
    const isThere = Object.hasOwn(cluster.roles, name);
    if (does === 'create' && isThere && !isLax)
      throw said('42710', `role "${name}" already exists`, { column: name });
    if (does !== 'create' && !isThere) {
      if (!isLax) throw said('42704', `role "${name}" does not exist`, { column: name });
      notices.push({ text: `role "${name}" does not exist, skipping` });
      continue;
    }
    if (does === 'drop') {
      refuseOwner(cluster, name);
      const facts = without(cluster.facts ?? {}, name);
      const left = Object.entries(facts).map(([own, { options: kept, groups: of }]) => {
        return [own, { options: kept, groups: of.filter((group) => group !== name) }] as const;
      });
      cluster = {
        ...cluster,
        roles: without(cluster.roles, name),
        facts: Object.fromEntries(left),
      };
      continue;
    }
    const old = isThere ? factsOf(cluster, name) : { options: [], groups: [] };
    const missing = groups.find((group) => !Object.hasOwn(cluster.roles, group));
    if (missing !== undefined) throw said('42704', `role "${missing}" does not exist`);
    const next = { options: withOptions(old.options, options), groups: [...old.groups, ...groups] };
    const kept = password ?? cluster.roles[name] ?? '';
    const own = rename ?? name;
    cluster = {
      ...cluster,
      roles: withEntry(
        rename === undefined ? cluster.roles : without(cluster.roles, name),
        own,
        kept,
      ),
      facts: withEntry(without(cluster.facts ?? {}, name), own, next),
    };
  }
  return { cluster, notices };
}

/** Whoever owns something, or may do something with it, stays. */
function refuseOwner(cluster: Cluster, name: string): void {
  const lines: string[] = [];
  for (const [database, owner] of Object.entries(cluster.owners ?? {}))
    if (owner === name) lines.push(`owner of database ${database}`);
  for (const [database, grants] of Object.entries(cluster.grants ?? {}))
    if (grants.some((grant) => grant.role === name))
      lines.push(`privileges for database ${database}`);
  for (const { owners, grants, tables } of Object.values(cluster.databases)) {
    const shown = (key: string) => (Object.hasOwn(tables, key) ? `table ${key}` : key);
    for (const [key, owner] of Object.entries(owners))
      if (owner === name) lines.push(`owner of ${shown(key)}`);
    for (const [key, all] of Object.entries(grants))
      if (all.some((grant) => grant.role === name)) lines.push(`privileges for ${shown(key)}`);
  }
  if (lines.length > 0)
    throw said('2BP01', `role "${name}" cannot be dropped because some objects depend on it`, {
      detail: lines.join('\n'),
    });
}

export function changeMembers(cluster: Cluster, statement: Of<'member'>): Cluster {
  const { does, groups, roles } = statement;
  const missing = [...groups, ...roles].find(({ name }) => !Object.hasOwn(cluster.roles, name));
  if (missing) throw said('42704', `role "${missing.name}" does not exist`);
  const names = groups.map(({ name }) => name);
  let facts = cluster.facts ?? {};
  for (const { name } of roles) {
    const old = factsOf({ ...cluster, facts }, name);
    const kept = old.groups.filter((group) => !names.includes(group));
    facts = withEntry(facts, name, {
      ...old,
      groups: does === 'GRANT' ? [...kept, ...names] : kept,
    });
  }
  return { ...cluster, facts };
}

/** What ALL stands for. */
const WHOLE: Readonly<Record<string, readonly string[]>> = wordTable({
  TABLE: ['INSERT', 'SELECT', 'UPDATE', 'DELETE', 'TRUNCATE', 'REFERENCES', 'TRIGGER'],
  DATABASE: ['CREATE', 'TEMPORARY', 'CONNECT'],
  SCHEMA: ['USAGE', 'CREATE'],
  SEQUENCE: ['SELECT', 'UPDATE', 'USAGE'],
  FUNCTION: ['EXECUTE'],
  PROCEDURE: ['EXECUTE'],
  TYPE: ['USAGE'],
});
const LETTERS: Readonly<Record<string, string>> = wordTable({
  INSERT: 'a',
  SELECT: 'r',
  UPDATE: 'w',
  DELETE: 'd',
  TRUNCATE: 'D',
  REFERENCES: 'x',
  TRIGGER: 't',
  EXECUTE: 'X',
  USAGE: 'U',
  CREATE: 'C',
  TEMPORARY: 'T',
  CONNECT: 'c',
});
const ORDER = 'arwdDxtXUCTc';

function changed(
  old: readonly Grant[],
  { does, privileges, roles }: Of<'grant'>,
  kind: string,
): readonly Grant[] {
  const whole = WHOLE[kind]!;
  const given = privileges.includes('ALL') ? whole : privileges;
  const odd = given.find((privilege) => !whole.includes(privilege));
  if (odd !== undefined)
    throw said(
      '0LP01',
      `invalid privilege type ${odd} for ${kind === 'TABLE' ? 'relation' : kind.toLowerCase()}`,
    );
  let grants = old;
  for (const { name } of roles) {
    const own = grants.find((grant) => grant.role === name)?.privileges ?? [];
    const next =
      does === 'GRANT'
        ? [...new Set([...own, ...given])]
        : own.filter((privilege) => !given.includes(privilege));
    const isOld = grants.some((grant) => grant.role === name);
    grants = isOld
      ? grants.map((grant) => (grant.role === name ? { role: name, privileges: next } : grant))
      : [...grants, { role: name, privileges: next }];
  }
  return grants.filter((grant) => grant.privileges.length > 0);
}

export function changeGrants(cluster: Cluster, database: string, statement: Of<'grant'>): Cluster {
  const { target, roles } = statement;
  const missing = roles.find(
    ({ name }) => name !== 'public' && !Object.hasOwn(cluster.roles, name),
  );
  if (missing) throw said('42704', `role "${missing.name}" does not exist`);
  if (target.kind === 'DATABASE') {
    let grants = cluster.grants ?? {};
    for (const { name } of target.names) {
      if (!Object.hasOwn(cluster.databases, name))
        throw said('3D000', `database "${name}" does not exist`);
      const old = entry(grants, name) ?? [{ role: 'public', privileges: ['TEMPORARY', 'CONNECT'] }];
      grants = withEntry(grants, name, changed(old, statement, 'DATABASE'));
    }
    return { ...cluster, grants };
  }
  const own = cluster.databases[database]!;
  const kind = target.kind.startsWith('ALL ') ? target.kind.slice(4, -1) : target.kind;
  const group =
    kind === 'SEQUENCE' ? own.sequences : kind === 'TABLE' ? { ...own.views, ...own.tables } : {};
  if (!WHOLE[kind]) throw notSimulated(`GRANT ON ${target.kind}`);
  const names = target.kind.startsWith('ALL ')
    ? Object.keys(group).filter((name) =>
        target.names.some((schema) =>
          schema.name === 'public' ? !name.includes('.') : name.startsWith(`${schema.name}.`),
        ),
      )
    : target.names.map(({ schema, name }) => (schema === undefined ? name : `${schema}.${name}`));
  let { grants } = own;
  for (const name of names) {
    const isThere =
      kind === 'SCHEMA'
        ? own.schemas.includes(name)
        : kind === 'TABLE'
          ? Object.hasOwn(group, name) || Object.hasOwn(own.sequences, name)
          : kind !== 'SEQUENCE' || Object.hasOwn(group, name);
    if (!isThere)
      throw said(
        kind === 'SCHEMA' ? '3F000' : '42P01',
        `${kind === 'SCHEMA' ? 'schema' : 'relation'} "${name}" does not exist`,
      );
    const key = /^(TABLE|SEQUENCE)$/.test(kind) ? name : `${kind.toLowerCase()} ${name}`;
    grants = withEntry(grants, key, changed(entry(grants, key) ?? [], statement, kind));
  }
  const next = { ...own, grants };
  return { ...cluster, databases: withEntry(cluster.databases, database, next) };
}

/** `postgres=arwdDxt/postgres`, one line a role. */
export function grantsText(
  grants: readonly Grant[] | undefined,
  owner: string,
  kind: string,
): string {
  if (!grants) return '';
  const letters = (privileges: readonly string[]) =>
    privileges
      .map((privilege) => LETTERS[privilege]!)
      .sort((a, b) => ORDER.indexOf(a) - ORDER.indexOf(b))
      .join('');
  const lines = grants.map(
    ({ role, privileges }) => `${role === 'public' ? '' : role}=${letters(privileges)}/${owner}`,
  );
  const isPublic = grants[0]?.role === 'public';
  const own = `${owner}=${letters(WHOLE[kind]!)}/${owner}`;
  return (isPublic ? [lines[0]!, own, ...lines.slice(1)] : [own, ...lines]).join('\n');
}

/** DROP OWNED and REASSIGN OWNED, in the database that is open. */
export function changeOwned(
  cluster: Cluster,
  database: string,
  statement: Of<'role-owned'>,
): Cluster {
  const { does, roles, to } = statement;
  const own = cluster.databases[database]!;
  const isTheirs = (owner: string) => roles.includes(owner);
  if (does === 'reassign') {
    const turned = (owners: Readonly<Record<string, string>>) =>
      Object.fromEntries(
        Object.entries(owners).map(([name, owner]) => [name, isTheirs(owner) ? to! : owner]),
      );
    const next = { ...own, owners: turned(own.owners) };
    const databases = withEntry(cluster.databases, database, next);
    return { ...cluster, databases, owners: turned(cluster.owners ?? {}) };
  }
  const gone = Object.entries(own.owners).flatMap(([name, owner]) =>
    isTheirs(owner) ? [name] : [],
  );
  const kept = <T>(named: Readonly<Record<string, T>>) =>
    Object.fromEntries(Object.entries(named).filter(([name]) => !gone.includes(name)));
  const free = (named: Readonly<Record<string, readonly Grant[]>>) =>
    Object.fromEntries(
      Object.entries(named).map(([name, all]) => [
        name,
        all.filter((grant) => !isTheirs(grant.role)),
      ]),
    );
  const next = {
    ...own,
    tables: kept(own.tables),
    views: kept(own.views),
    sequences: kept(own.sequences),
    owners: kept(own.owners),
    grants: free(own.grants),
  };
  const databases = withEntry(cluster.databases, database, next);
  return { ...cluster, databases, grants: free(cluster.grants ?? {}) };
}

export type Check = (
  privilege: string,
  kind: 'table' | 'schema',
  name: string,
  at?: number,
) => void;

/** Refuses what the role may not do; nothing for one that may do all. */
export function checkFor(cluster: Cluster, database: string, role: string): Check | undefined {
  if (hasOption(cluster, role, 'SUPERUSER')) return undefined;
  const all = membershipsOf(cluster, role);
  return (privilege, kind, name, at) => {
    const own = cluster.databases[database]!;
    const isTable = kind === 'table';
    const owner = entry(own.owners, isTable ? name : `schema ${name}`) ?? firstRole(cluster);
    const bare = name.slice(name.indexOf('.') + 1);
    if (all.has(owner) || (kind === 'schema' && entry(cluster.owners ?? {}, database) === role))
      return;
    if (privilege === 'OWNER')
      throw said('42501', `must be owner of ${entry(own.views, name) ? 'view' : 'table'} ${bare}`);
    const grants = entry(own.grants, isTable ? name : `schema ${name}`) ?? [];
    const isGiven = grants.some(
      (grant) =>
        (grant.role === 'public' || all.has(grant.role)) && grant.privileges.includes(privilege),
    );
    if (isGiven || (kind === 'schema' && privilege === 'USAGE' && name === 'public')) return;
    const what = entry(own.views, name) ? 'view' : entry(own.sequences, name) ? 'sequence' : kind;
    throw said('42501', `permission denied for ${what} ${bare}`, {
      ...(at !== undefined && { at }),
    });
  };
}
