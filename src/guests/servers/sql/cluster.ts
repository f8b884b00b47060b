/** All that a database server holds: databases, users and what they may do. */
import {
  EMPTY_DATABASE,
  entry,
  withEntry,
  without,
  type Database,
  type Grant,
} from './database.ts';
import { SqlError, said } from './errors.ts';
import { changeRoles } from './roles.ts';
import type { Statement } from './statements.ts';
import type { Notice } from './work.ts';

export interface RoleFacts {
  /** `LOGIN`, `SUPERUSER` and their like. */
  readonly options: readonly string[];
  /** Roles that it is a member of. */
  readonly groups: readonly string[];
}
export interface Cluster {
  readonly databases: Readonly<Record<string, Database>>;
  /** Passwords by user; an empty one lets everybody in. The first one made the cluster. */
  readonly roles: Readonly<Record<string, string>>;
  readonly facts?: Readonly<Record<string, RoleFacts>>;
  /** Of databases that somebody else owns, and what others may do with them. */
  readonly owners?: Readonly<Record<string, string>>;
  readonly grants?: Readonly<Record<string, readonly Grant[]>>;
  /** Of MySQL: what users may do. */
  readonly access?: Readonly<Record<string, Access>>;
}

/** What a user may do, by `*.*`, `shop.*` or `shop.pets`. */
export interface Access {
  readonly host: string;
  readonly rights: Readonly<Record<string, readonly string[]>>;
}

export const newCluster = (names: readonly string[], roles: Cluster['roles']): Cluster => ({
  databases: Object.fromEntries(names.map((name) => [name, EMPTY_DATABASE])),
  roles,
});

export const databaseNamed = ({ databases }: Cluster, name: string) =>
  entry(databases, name) ?? EMPTY_DATABASE;

export function withDatabase(cluster: Cluster, name: string, database: Database): Cluster {
  if (entry(cluster.databases, name) === database) return cluster;
  return { ...cluster, databases: withEntry(cluster.databases, name, database) };
}

export interface ChangedCluster {
  readonly cluster: Cluster;
  readonly notices: readonly Notice[];
}

/** Statements about whole databases and users; undefined for others. */
export function changeCluster(cluster: Cluster, statement: Statement): ChangedCluster | undefined {
  const { databases, owners = {}, grants = {} } = cluster;
  if (statement.kind === 'role') return changeRoles(cluster, statement);
  if (statement.kind !== 'create-database' && statement.kind !== 'drop-database') return undefined;
  const { name, isLax, owner } = statement;
  const isThere = Object.hasOwn(databases, name);
  if (statement.kind === 'create-database') {
    if (isThere && !isLax) throw new SqlError('database-exists', name);
    if (isThere) return { cluster, notices: [] };
    if (owner !== undefined && !Object.hasOwn(cluster.roles, owner))
      throw said('42704', `role "${owner}" does not exist`);
    const next = withDatabase(cluster, name, EMPTY_DATABASE);
    const own = owner === undefined ? {} : { owners: withEntry(owners, name, owner) };
    return { cluster: { ...next, ...own }, notices: [] };
  }
  if (!isThere && !isLax) throw new SqlError('no-database', name);
  const notices = isThere ? [] : [{ text: `database "${name}" does not exist, skipping` }];
  const left = { ...cluster, databases: without(databases, name) };
  const isPlain = !Object.hasOwn(owners, name) && !Object.hasOwn(grants, name);
  const kept = isPlain ? {} : { owners: without(owners, name), grants: without(grants, name) };
  return { cluster: { ...left, ...kept }, notices };
}
