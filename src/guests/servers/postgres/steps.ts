/** One statement of a query, by what it is about: the data, the cluster, or the session. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { changeCluster, databaseNamed, withDatabase, type Cluster } from '../sql/cluster.ts';
import { copyIn, copyOut } from '../sql/copy.ts';
import { withEntry, without, type Database } from '../sql/database.ts';
import { SqlError, notSimulated, said } from '../sql/errors.ts';
import { execute, newWork } from '../sql/execute.ts';
import { constraints } from '../sql/information-schema.ts';
import { parseStatement } from '../sql/parser.ts';
import { valueOf } from '../sql/query.ts';
import {
  changeGrants,
  changeMembers,
  changeOwned,
  checkFor,
  firstRole,
  hasOption,
  membershipsOf,
} from '../sql/roles.ts';
import { checkDeferred } from '../sql/references.ts';
import { resolved } from '../sql/search-path.ts';
import type { Of, Statement } from '../sql/statements.ts';
import { currentIn, transact } from '../sql/transaction.ts';
import type { Notice, Surroundings } from '../sql/work.ts';
import { catalog } from './catalog.ts';
import { waitFor } from './locks.ts';
import { copyData, copyResponse, message } from './protocol.ts';
import { done, noticesReply, oneValue, replyTo, rowsReply } from './replies.ts';
import { pidOf, type Session, type World } from './session.ts';
import { allSettings, checkSetting, settingOf } from './settings.ts';

export interface Progress {
  readonly world: World;
  readonly session: Session;
  readonly reply: string;
  /** What stays if a later statement fails. */
  readonly kept: Cluster;
  readonly sleptUs?: number | undefined;
}

/** A refusal that has used numbers up, and said something before. */
export class Refused extends SqlError {
  readonly database: Database;
  readonly notices: readonly Notice[];

  constructor({ kind, subject, facts }: SqlError, database: Database, notices: readonly Notice[]) {
    super(kind, subject, facts);
    this.database = database;
    this.notices = notices;
  }
}

/** Not an error: the statement comes again when `holder` has ended its transaction. */
export class Waiting extends Error {
  readonly holder: number;

  constructor(holder: number) {
    super('waiting');
    this.holder = holder;
  }
}

const ALONE = /^(create-database|drop-database)$/;
const isAlone = (statement: Statement) =>
  ALONE.test(statement.kind) || (statement.kind === 'plain' && statement.tag === 'VACUUM');

/** `count`: how many statements the query has. */
export function step(
  progress: Progress,
  given: Statement,
  begun: Surroundings,
  count: number,
): Progress {
  const { session, world } = progress;
  const around = asUser(progress, begun);
  if (given.kind === 'transaction') return bounded(progress, given, around);
  if (session.transaction?.isFailed === true) throw new SqlError('aborted', '');
  if (isAlone(given) && (session.transaction ?? count > 1)) {
    const word = given.kind === 'plain' ? given.tag : given.kind.replace('-', ' ').toUpperCase();
    throw said('25001', `${word} cannot run inside a transaction block`);
  }
  const own = ofSession(progress, given, around) ?? ofCluster(progress, given, around);
  if (own) return own;
  const shared = databaseNamed(world.cluster, session.database);
  const current = session.transaction ? currentIn(session.transaction, shared) : shared;
  const path = pathOf(session);
  const statement = resolved(given, current, path);
  if (statement.kind === 'copy') {
    const rows = copyOut(statement, newWork(current, around));
    const data = rows.map(copyData).join('');
    const tag = `COPY ${rows.length - Number(statement.hasHeader)}`;
    const head = copyResponse('H', statement.columns.length);
    return { ...progress, reply: head + data + message('c', '') + done(tag) };
  }
  if (statement.kind === 'plain') return looked(progress, statement, current);
  const outcome = execute(current, statement, { ...around, given: session.given });
  if ('error' in outcome) throw new Refused(outcome.error, outcome.database, outcome.notices);
  const { locks, waitsFor } = outcome.advisory!;
  const holder = waitsFor ?? waitFor(world, session, current, outcome.database);
  if (holder !== undefined) throw new Waiting(holder);
  const changed = (outcome.variables ?? {}) as Session['settings'];
  for (const [name, value] of Object.entries(changed)) checkSetting(name, value, world.version);
  const next = {
    ...session,
    settings: { ...session.settings, ...changed },
    given: outcome.given ?? session.given,
  };
  const reply = replyTo(outcome, session.settings);
  return {
    ...withData({ ...progress, world: { ...world, locks } }, next, outcome.database),
    reply,
    sleptUs: outcome.sleptUs,
  };
}

/** SET ROLE holds from the next statement on. */
function asUser({ world, session }: Progress, around: Surroundings): Surroundings {
  const { cluster, locks = [] } = world;
  const setting = (name: string) => settingOf(name, session.settings, world.version)?.[1];
  const deferred = session.transaction && (session.transaction.deferred ?? []);
  const user = session.role ?? session.user;
  const check = checkFor(cluster, session.database, user);
  const isSuper = hasOption(cluster, user, 'SUPERUSER');
  return { ...around, cluster, user, isSuper, locks, setting, deferred, ...(check && { check }) };
}

const pathOf = ({ settings, id, user }: Session) => {
  const text = settings['search_path'] ?? 'public';
  const schemas = text.split(',').map((part) => part.trim().replaceAll('"', ''));
  const meant = schemas.map((name) => (name === '$user' ? user : name));
  return { temporary: `pg_temp_${id}`, schemas: meant.filter((name) => name !== '') };
};

/** What a statement made of the data: for all, or for the transaction alone. */
function withData(progress: Progress, session: Session, database: Database): Progress {
  const { world } = progress;
  const { transaction } = session;
  if (!transaction) {
    const cluster = withDatabase(world.cluster, session.database, database);
    return { ...progress, session, world: { ...world, cluster } };
  }
  const before = databaseNamed(world.cluster, session.database);
  return {
    ...progress,
    session: { ...session, transaction: { ...transaction, before, own: database } },
  };
}

/** ANALYZE and VACUUM look at tables; the others of their kind do nothing that shows. */
function looked(progress: Progress, { tag }: Of<'plain'>, current: Database): Progress {
  if (tag === 'LOCK TABLE' && !progress.session.transaction)
    throw said('25P01', 'LOCK TABLE can only be used in transaction blocks');
  if (!/^(ANALYZE|VACUUM)$/.test(tag)) return { ...progress, reply: done(tag) };
  const tables = Object.fromEntries(
    Object.entries(current.tables).map(([name, table]) => [name, { ...table, isAnalyzed: true }]),
  );
  return { ...withData(progress, progress.session, { ...current, tables }), reply: done(tag) };
}

function bounded(progress: Progress, statement: Of<'transaction'>, around: Surroundings): Progress {
  const { world, session } = progress;
  const { database, transaction } = session;
  const own = databaseNamed(world.cluster, database);
  const after = transact(own, transaction, statement);
  if (transaction && statement.does === 'commit' && !transaction.isFailed)
    checkDeferred(newWork(after.database, { ...around, deferred: undefined }), own);
  const warning: Notice[] =
    after.warning === undefined ? [] : [{ text: after.warning, level: 'WARNING' }];
  const cluster = withDatabase(world.cluster, database, after.database);
  const isEnd = transaction !== undefined && after.transaction === undefined;
  return {
    world: { ...world, cluster },
    session: { ...session, transaction: after.transaction },
    reply: noticesReply(warning) + done(after.tag),
    kept: isEnd ? cluster : progress.kept,
  };
}

/** Settings, prepared statements, notifications. */
function ofSession(
  progress: Progress,
  statement: Statement,
  around: Surroundings,
): Progress | undefined {
  const { session, world } = progress;
  const answered = (tag: string, next: Partial<Session> = {}): Progress => ({
    ...progress,
    session: { ...session, ...next },
    reply: done(tag),
  });
  switch (statement.kind) {
    case 'set-option':
      return setOption(progress, statement);
    case 'set-constraints':
      return setConstraints(progress, statement, around);
    case 'show':
      return { ...progress, reply: shown(progress, statement.what) };
    case 'prepare': {
      const { name, types, text } = statement;
      if (Object.hasOwn(session.prepared, name))
        throw said('42P05', `prepared statement "${name}" already exists`);
      parseStatement(text, 'postgres');
      return answered('PREPARE', { prepared: withEntry(session.prepared, name, { types, text }) });
    }
    case 'execute':
      return executed(progress, statement, around);
    case 'deallocate': {
      const { name } = statement;
      if (name === undefined) return answered('DEALLOCATE ALL', { prepared: {} });
      if (!Object.hasOwn(session.prepared, name))
        throw said('26000', `prepared statement "${name}" does not exist`);
      return answered('DEALLOCATE', { prepared: without(session.prepared, name) });
    }
    case 'notify': {
      const { does, channel, payload } = statement;
      const others = session.channels.filter((own) => own !== channel && channel !== '*');
      const last = world.notifications.at(-1)?.number ?? 0;
      if (does === 'UNLISTEN') return answered(does, { channels: others });
      if (does === 'LISTEN') return answered(does, { channels: [...others, channel], seen: last });
      const { database } = session;
      const own = { number: last + 1, database, channel, payload, pid: pidOf(session) };
      const notifications = [...world.notifications.slice(-1000), own];
      return { ...answered(does), world: { ...world, notifications } };
    }
    default:
      return undefined;
  }
}

/** EXECUTE name (1, 'x'): the values stand where `$1` and its like do. */
function executed(
  progress: Progress,
  { name, args }: Of<'execute'>,
  around: Surroundings,
): Progress {
  const { prepared, database } = progress.session;
  const found = Object.hasOwn(prepared, name) ? prepared[name]! : undefined;
  if (!found) throw said('26000', `prepared statement "${name}" does not exist`);
  const { types, text } = found;
  const wanted = Math.max(
    types.length,
    ...[...text.matchAll(/\$(\d+)/g)].map((match) => Number(match[1])),
    0,
  );
  if (wanted !== args.length)
    throw said('42601', `wrong number of parameters for prepared statement "${name}"`, {
      detail: `Expected ${wanted} parameters but got ${args.length}.`,
    });
  const work = newWork(databaseNamed(progress.world.cluster, database), around);
  const values = args.map((arg, i) => {
    const type = types[i];
    const own = valueOf(
      type === undefined ? arg : { op: 'cast', operand: arg, type, at: -1 },
      work,
    );
    const plain =
      own === null
        ? 'NULL'
        : typeof own === 'string'
          ? `'${own.replaceAll("'", "''")}'`
          : String(own);
    return type === undefined ? plain : `(${plain}::${type})`;
  });
  const filled = text.replace(/'(?:[^']|'')*'|\$(\d+)/g, (all, place: string | undefined) =>
    place === undefined ? all : values[Number(place) - 1]!,
  );
  return step(progress, parseStatement(filled, 'postgres'), around, 1);
}

function setConstraints(
  progress: Progress,
  statement: Of<'set-constraints'>,
  around: Surroundings,
): Progress {
  const { session } = progress;
  const { transaction } = session;
  const reply = done('SET CONSTRAINTS');
  const text = 'SET CONSTRAINTS can only be used in transaction blocks';
  if (!transaction)
    return { ...progress, reply: noticesReply([{ text, level: 'WARNING' }]) + reply };
  for (const name of statement.names) {
    const found = constraints(transaction.own).find((each) => each.name === name);
    if (!found) throw said('42704', `constraint "${name}" does not exist`);
    if (!found.initially && statement.mode === 'deferred')
      throw said('42809', `constraint "${name}" is not deferrable`);
  }
  const deferred = [...(transaction.deferred ?? []), statement];
  checkDeferred(newWork(transaction.own, { ...around, deferred }), transaction.before);
  return { ...progress, reply, session: { ...session, transaction: { ...transaction, deferred } } };
}

function setOption(progress: Progress, { name, value }: Of<'set-option'>): Progress {
  const { session, world } = progress;
  const tag = value === null ? (name === 'all' ? 'RESET' : 'SET') : 'SET';
  if (name === 'role') {
    const role = value === null || /^none$/i.test(value) ? undefined : value;
    if (role !== undefined) {
      if (!Object.hasOwn(world.cluster.roles, role))
        throw said('22023', `role "${role}" does not exist`);
      const isFree = membershipsOf(world.cluster, session.user).has(role);
      if (!isFree && session.user !== firstRole(world.cluster))
        throw said('42501', `permission denied to set role "${role}"`);
    }
    return { ...progress, session: { ...session, role }, reply: done(tag) };
  }
  if (name !== 'all') checkSetting(name, value, world.version);
  const settings =
    name === 'all'
      ? {}
      : value === null
        ? without(session.settings, name)
        : withEntry(session.settings, name, value);
  return {
    ...progress,
    session: { ...session, settings: { ...world.settings, ...settings } },
    reply: done(tag),
  };
}

/** Settings, and psql's own questions. */
function shown({ world, session }: Progress, what: string): string {
  const [first, kind = '', ...pattern] = what.split(' ');
  const { cluster, version } = world;
  if (first === 'psql') {
    const found = catalog({ cluster, session, version }, kind, pattern.join(' '));
    if (!found) throw new SqlError('no-table', pattern.join(' '));
    const parts = found.map(({ title, set, lines = [] }) => {
      const more = { columns: [{ name: title, type: 'text' }], rows: lines.map((line) => [line]) };
      return rowsReply(set) + done('SHOW') + rowsReply(more) + done('SHOW');
    });
    return parts.join('');
  }
  if (what.toLowerCase() === 'all') {
    const columns = ['name', 'setting', 'description'].map((name) => ({ name, type: 'text' }));
    const rows = allSettings(session.settings, version).map((own) => [...own, '']);
    return rowsReply({ columns, rows }) + done('SHOW');
  }
  const found = settingOf(what, session.settings, version);
  if (found) return oneValue(...found);
  throw said('42704', `unrecognized configuration parameter "${what.toLowerCase()}"`);
}

/** Databases, users and rights. */
function ofCluster(
  progress: Progress,
  statement: Statement,
  around: Surroundings,
): Progress | undefined {
  const { world, session } = progress;
  const { database } = session;
  const { cluster } = world;
  const changed = (next: Cluster, tag: string, notices: readonly Notice[] = []): Progress => ({
    ...progress,
    world: { ...world, cluster: next },
    reply: noticesReply(notices) + done(tag),
  });
  switch (statement.kind) {
    case 'create-database':
    case 'drop-database':
    case 'role': {
      if (statement.kind === 'drop-database' && statement.name === database)
        throw said('55006', 'cannot drop the currently open database');
      if (
        statement.kind === 'role' &&
        statement.does === 'drop' &&
        statement.names.includes(around.user)
      )
        throw said('55006', 'current user cannot be dropped');
      refuse(statement, around);
      const next = changeCluster(cluster, statement)!;
      const tag =
        statement.kind === 'role' ? statement.tag : statement.kind.replace('-', ' ').toUpperCase();
      return changed(next.cluster, tag, next.notices);
    }
    case 'member':
      return changed(changeMembers(cluster, statement), `${statement.does} ROLE`);
    case 'grant':
      return changed(changeGrants(cluster, database, statement), statement.does);
    case 'role-owned': {
      const word = statement.does === 'drop' ? 'DROP' : 'REASSIGN';
      return changed(changeOwned(cluster, database, statement), `${word} OWNED`);
    }
    case 'alter-object':
      return statement.what === 'DATABASE'
        ? changed(alterDatabase(cluster, statement, database), 'ALTER DATABASE')
        : undefined;
    default:
      return undefined;
  }
}

function refuse({ kind }: Statement, { isSuper = true }: Surroundings): void {
  if (isSuper) return;
  throw said(
    '42501',
    `permission denied to ${kind === 'role' ? 'create role' : kind.replace('-', ' ')}`,
  );
}

function alterDatabase(cluster: Cluster, statement: Of<'alter-object'>, open: string): Cluster {
  const { name } = statement.name;
  const { databases, owners = {} } = cluster;
  const own = databases[name];
  if (!own) throw new SqlError('no-database', name);
  if (statement.owner !== undefined)
    return { ...cluster, owners: withEntry(owners, name, statement.owner) };
  const { rename } = statement;
  if (rename === undefined) throw notSimulated('ALTER DATABASE ... SET SCHEMA');
  if (name === open) throw said('0A000', 'current database cannot be renamed');
  if (Object.hasOwn(databases, rename)) throw new SqlError('database-exists', rename);
  const next = { ...cluster, databases: withEntry(without(databases, name), rename, own) };
  const owner = owners[name];
  return owner === undefined
    ? next
    : { ...next, owners: withEntry(without(owners, name), rename, owner) };
}

/** COPY between a table and a file of the server. */
export function* copyFile(
  progress: Progress,
  statement: Of<'copy'>,
  around: Surroundings,
): Sys<Progress> {
  const { world, session } = progress;
  const { file = '' } = statement;
  const shared = databaseNamed(world.cluster, session.database);
  const current = session.transaction ? currentIn(session.transaction, shared) : shared;
  const work = newWork(current, around);
  const isIn = statement.direction === 'in';
  const way = isIn ? 'reading' : 'writing';
  if (!file.startsWith('/')) throw said('42602', `relative path not allowed for COPY to file`);
  const wrong = (why: string) =>
    said('58P01', `could not open file "${file}" for ${way}: ${why}`, {
      hint: `COPY ${isIn ? 'FROM' : 'TO'} instructs the PostgreSQL server process to ${isIn ? 'read' : 'write'} a file. You may want a client-side facility such as psql's \\copy.`,
    });
  if (isIn) {
    const text = yield* sys.attempt(sys.readText(file));
    if (text instanceof SysError) throw wrong(reason(text));
    const count = copyIn(statement, text, work);
    return { ...withData(progress, session, work.database), reply: done(`COPY ${count}`) };
  }
  const rows = copyOut(statement, work);
  const written = yield* sys.attempt(sys.writeFile(file, rows.join(''), 0o644));
  if (written instanceof SysError) throw wrong(reason(written));
  return { ...progress, reply: done(`COPY ${rows.length - Number(statement.hasHeader)}`) };
}

const reason = ({ errno }: SysError) =>
  ({ ENOENT: 'No such file or directory', EACCES: 'Permission denied', EISDIR: 'Is a directory' })[
    errno as string
  ] ?? 'Input/output error';
