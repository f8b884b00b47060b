/**
 * The programs `mysqld` and `mariadbd`: one process that listens, answers queries and keeps the data in
 * its folder.
 */
import { english } from '../../../lib/base/index.ts';
import type { LoginFailure } from '../../../api/index.ts';
import {
  SysError,
  errnoText,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { isUtc, reportLocalZone, reportUtcOnly } from '../../interpreter/utc-only.ts';
import { catchSignals } from '../http-server.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { timeText } from '../time-text.ts';
import {
  converse,
  isLocal,
  listenAt,
  listenOn,
  type Client,
  type SocketServer,
  type Turn,
  unpacked,
} from '../socket-server.ts';
import { changeCluster, type Cluster } from '../sql/cluster.ts';
import { loadCluster, saveChange } from '../sql/data-files.ts';
import { textOf } from '../sql/text-of.ts';
import { SqlError, said } from '../sql/errors.ts';
import { execute, type Outcome } from '../sql/execute.ts';
import { parseStatement } from '../sql/parser.ts';
import { valueOf } from '../sql/query.ts';
import type { Of, SqlValue, Statement } from '../sql/statements.ts';
import { currentIn, transact, type Transaction } from '../sql/transaction.ts';
import { Work, type Surroundings } from '../sql/work.ts';
import { explained } from './explain.ts';
import { flavourOf, isClassic, log, logError, abort, FAILURES, type Flavour } from './flavour.ts';
import {
  ENOUGH,
  greeting,
  readLogin,
  secretOf,
  switchTo,
  type Login,
  type Method,
} from './login.ts';
import { numbered, packet, readInt, takePacket } from './packets.ts';
import { filled, inBytes, preparedReply, type Prepared } from './prepared.ts';
import {
  CLOSE,
  columnEnd,
  done,
  EXECUTE,
  failure,
  PING,
  PREPARE,
  QUERY,
  QUIT,
  RESET,
  RESET_CONNECTION,
  resultSet,
  SET_OPTION,
  SHUTDOWN,
  STATISTICS,
  USE,
} from './protocol.ts';
import { changePrivileges, isAllowed, noteUser, refuseTable } from './privileges.ts';
import { joined, parted, qualified } from './schemas.ts';
import { shown } from './show.ts';
import { settingOf, variablesOf } from './variables.ts';
import { failureOf } from './words.ts';
import { isRoot, numberedError, switchUser } from '../privileges.ts';
import {
  abortInitialization,
  abortWithoutData,
  environmentError,
  idleBytes,
  initializeData,
  openData,
  socketError,
} from './startup.ts';
import { isNumericOption } from './option-values.ts';
import { applyOptions, readServerOptions, type ServerOptions } from './server-options.ts';

interface World {
  readonly folder: string;
  readonly socket: string;
  readonly cluster: Cluster;
  readonly flavour: Flavour;
  readonly isStopping: boolean;
  readonly method: Method;
  /** The system variables that options set. */
  readonly variables: Session['variables'];
  /** How many connections there were. */
  readonly threads: number;
}
interface Session {
  readonly user: string;
  readonly database: string;
  /** `@mine` and `@@settings`. */
  readonly variables: Readonly<Record<string, SqlValue>>;
  readonly transaction: Transaction | undefined;
  /** Each by its number less one. */
  readonly prepared: readonly Prepared[];
}
/** A client that has not yet said who it is. */
interface Greeted {
  readonly noise: string;
  /** The number of its next packet. */
  readonly expected: number;
  /** Who it wants to be, if it has to prove that in another way. */
  readonly login?: Login;
}
const NOISE = 20;

export function* mysqld(start: ProcessStart): Sys<number> {
  const flavour = flavourOf(start.env);
  if (start.argv.some((arg) => arg === '--version' || arg === '-V')) {
    yield* sys.write(1, `${start.argv[0]}  Ver ${flavour.version} for Linux on x86_64\n`);
    return 0;
  }
  let server = start.resume as SocketServer<World> | undefined;
  if (!server) {
    const begun = yield* begin(start, flavour);
    if (typeof begun === 'number') return begun;
    server = begun;
  }
  yield* converse(server, answer, start.resume !== undefined);
  yield* sys.attempt(sys.unlink(server.world.socket));
  yield* log(flavour, 'stop');
  return 0;
}

function* begin(start: ProcessStart, flavour: Flavour): Sys<SocketServer<World> | number> {
  const pid = yield* sys.getpid();
  const read = yield* readServerOptions(flavour, start.argv);
  yield* sys.write(2, read.warnings);
  if (read.cause) yield* logError(flavour, ...read.cause);
  const { options } = read;
  const folder = options.get('datadir')!;
  if (yield* isRoot()) {
    const user = options.get('user');
    if (user === undefined) return yield* abort(flavour, ...FAILURES.root);
    if (!(yield* switchUser(user))) return 1;
  }
  yield* sys.memory(idleBytes(flavour, options), 0);
  let error = yield* environmentError(flavour, options);
  if (options.has('initialize-insecure')) {
    error ??= yield* initializeData(flavour, options, read.error);
    // A stated reason counts only just before the exit.
    if (read.reason && error === read.error) yield* sys.evidence(read.reason);
    return error ? yield* abortInitialization(flavour, folder, error) : 0;
  }
  yield* log(flavour, 'start', String(pid));
  error = read.error ?? error ?? (yield* openData(flavour, folder));
  error ??= yield* socketError(flavour, options.get('socket')!);
  if (error) return yield* abort(flavour, ...error);
  const cluster = yield* loadCluster(folder);
  if (!cluster) return yield* abortWithoutData(flavour, folder);
  const isPrivate = !/^(0|off|false)$/i.test(options.get('skip-networking') ?? 'off');
  const port = Number(options.get('port')) || 3306;
  const hosts = (options.get('bind-address') ?? '*').split(',');
  yield* catchSignals(['TERM', 'INT']);
  yield* reportLocalZone('mysqld', start.env);
  yield* log(flavour, 'opened');
  const tcp = isPrivate ? undefined : yield* sys.attempt(listenOn(hosts, port, '::'));
  if (tcp instanceof SysError) {
    const reason = flavour.isMaria
      ? `. Got error: ${numberedError(tcp)}`
      : `: ${errnoText(tcp.errno)}`;
    return yield* abort(flavour, 10262, `Can't start server: Bind on TCP/IP port${reason}`);
  }
  const listeners = tcp === undefined ? [] : [tcp];
  for (const fd of listeners) yield* sys.keepalive(fd, {});
  const socket = options.get('socket')!;
  const listener = yield* listenAt(socket);
  yield* log(flavour, 'ready', isPrivate ? '0' : String(port));
  const variables = yield* applyOptions(flavour, options);
  const method = methodOf(options, flavour);
  const world = {
    folder,
    socket,
    cluster,
    flavour,
    isStopping: false,
    method,
    variables,
    threads: 8,
  };
  return { listener, listeners, clients: [], world, greets: true };
}

/** How passwords are proved, if the command line does not say otherwise. */
function methodOf(options: ServerOptions, flavour: Flavour): Method {
  const given =
    options.get('default-authentication-plugin') ?? options.get('authentication-policy');
  return isClassic(flavour) || given?.includes('native') === true
    ? 'mysql_native_password'
    : 'caching_sha2_password';
}

function* answer(begun: World, client: Client, others: number): Sys<Turn<World>> {
  if (client.session === undefined) return yield* greet(begun, client);
  let world = begun;
  let session = client.session as Session | Greeted;
  let { held } = client;
  let reply = '';
  for (;;) {
    const taken = takePacket(held);
    // Who speaks something else, such as a browser, has begun with another number.
    if (held.length >= 4 && 'noise' in session && held.charCodeAt(3) !== session.expected) {
      const unordered = { code: 1156, state: '08S01', text: 'Got packets out of order' };
      return { world, reply: reply + failure(unordered), held: '', isOver: true };
    }
    if (!taken) return { world, reply, held, session };
    held = taken.rest;
    const { body, sequence } = taken;
    if ('noise' in session) {
      const { nodename } = yield* sys.uname();
      const entered = yield* admit(world, client, session, body, nodename, others);
      reply += numbered(entered.reply, sequence + 1);
      if (!entered.session) return { world, reply, held, isOver: true };
      ({ session } = entered);
      continue;
    }
    if (body[0] === QUIT) return { world, reply, held, isOver: true };
    if (body[0] === SHUTDOWN) yield* sys.kill(yield* sys.getpid(), 'TERM');
    const done: Done = yield* command(world, session, body);
    ({ world, session } = done);
    reply += numbered(done.reply, 1);
  }
}

function* greet(world: World, { held }: Client): Sys<Turn<World>> {
  const bytes = yield* sys.random(NOISE);
  const noise = String.fromCharCode(...bytes.map((byte) => 33 + (byte % 90)));
  const { flavour, threads, method } = world;
  const session: Greeted = { noise, expected: 1 };
  const next = { ...world, threads: threads + 1 };
  return { world: next, reply: greeting(flavour.version, threads, noise, method), held, session };
}

/** What a client sends once it is in. */
function* command(world: World, session: Session, body: string): Sys<Done> {
  const rest = body.slice(1);
  switch (body[0]) {
    case USE:
      return yield* query(world, session, `USE \`${unpacked(rest)}\``);
    case QUERY:
      return yield* query(world, session, unpacked(rest));
    case PREPARE: {
      const text = unpacked(rest);
      const id = session.prepared.length + 1;
      const prepared = [...session.prepared, { text, types: [] }];
      return { world, session: { ...session, prepared }, reply: preparedReply(id, text) };
    }
    case EXECUTE:
      return yield* execution(world, session, body);
    case CLOSE:
      return { world, session, reply: '' };
    case STATISTICS:
      return { world, session, reply: packet('Uptime: 1  Threads: 1') };
    case SET_OPTION:
      return { world, session, reply: columnEnd() };
    case PING:
    case SHUTDOWN:
    case RESET:
    case RESET_CONNECTION:
      return { world, session, reply: done(0) };
    default:
      return {
        world,
        session,
        reply: failure({ code: 1047, state: '08S01', text: 'Unknown command' }),
      };
  }
}

function* execution(world: World, session: Session, body: string): Sys<Done> {
  const at = readInt(body, 1, 4) - 1;
  const found = session.prepared[at];
  if (!found) {
    const text = `Unknown prepared statement handler (${at + 1}) given to mysqld_stmt_execute`;
    return { world, session, reply: failure({ code: 1243, state: 'HY000', text }) };
  }
  const { text, types } = filled(found, body);
  const prepared = session.prepared.with(at, { ...found, types });
  const next = yield* query(world, { ...session, prepared }, text);
  return { ...next, reply: inBytes(next.reply) };
}

/** A session, or the packet that refuses it or asks on. */
function* admit(
  { cluster, flavour, method, variables: given }: World,
  client: Client,
  { noise, login: before }: Greeted,
  body: string,
  host: string,
  others: number,
): Sys<{ readonly session?: Session | Greeted; readonly reply: string }> {
  // A second packet has only the proof that was asked for.
  const login = before ? { ...before, secret: body, method } : readLogin(body);
  const { user, secret, database } = login;
  const expected = before ? 5 : 3;
  const known = Object.hasOwn(cluster.roles, user) ? cluster.roles[user] : undefined;
  if (login.method !== method && known !== '')
    return { session: { noise, expected, login }, reply: switchTo(method, noise) };
  const variables = { ...variablesOf(flavour, host), ...given };
  const record = (why: LoginFailure['why']) =>
    sys.evidence({
      kind: 'login-refused',
      why,
      user,
      database,
      peer: client.peer,
      stored: known,
      hasNewline: why === 'password' && secret === secretOf(`${known}\n`, noise, login.method),
    });
  // One more connection is reserved for an administrator.
  if (others >= Number(variables['@@max_connections']) + Number(user === 'root'))
    return { reply: failure({ code: 1040, state: '08004', text: 'Too many connections' }) };
  const isRight = known !== undefined && secret === secretOf(known, noise, login.method);
  if (!isRight && given['@@skip_grant_tables'] !== 1) {
    const from = isLocal(client) ? 'localhost' : client.peer;
    yield* record(known === undefined ? 'user' : secret === '' ? 'no-password' : 'password');
    const using = secret === '' ? 'NO' : 'YES';
    const text = `Access denied for user '${user}'@'${from}' (using password: ${using})`;
    return { reply: failure({ code: 1045, state: '28000', text }) };
  }
  if (database !== '' && !Object.hasOwn(cluster.databases, database)) yield* record('database');
  if (database !== '' && !isAllowed(cluster, user, database))
    return { reply: failure({ code: 1044, state: '42000', text: denied(user, database) }) };
  if (database !== '' && !Object.hasOwn(cluster.databases, database))
    return {
      reply: failure({ code: 1049, state: '42000', text: `Unknown database '${database}'` }),
    };
  const session = { user, database, variables, transaction: undefined, prepared: [] };
  const enough = method === 'caching_sha2_password' && known !== '' ? ENOUGH : '';
  return { session, reply: enough + done(0) };
}

const denied = (user: string, database: string) =>
  `Access denied for user '${user}'@'%' to database '${database}'`;

interface Done {
  readonly world: World;
  readonly session: Session;
  readonly reply: string;
}

function* query(world: World, session: Session, text: string): Sys<Done> {
  const { flavour } = world;
  const bytes = yield* sys.random(4);
  const { unixUs } = yield* sys.clock();
  const around: Surroundings = {
    dialect: 'mysql',
    collation: 'any-case',
    version: flavour.version,
    now: timeText(unixUs).slice(0, 19),
    user: `${session.user}@localhost`,
    database: session.database,
    variables: session.variables,
    seed: bytes.reduce((sum, byte) => sum * 256 + byte, 0),
  };
  const { user, database } = session;
  if (/^\s*set\s+(@@)?global\b/i.test(text))
    yield* sys.notice('mysql', english`SET GLOBAL changes only the current session.`);
  if (/^\s*(select|do)\b[^'"]*\bsleep\s*\(\s*[\d.]*[1-9]/i.test(text))
    yield* sys.notice('mysql', english`SLEEP returns at once.`);
  if (!isUtc(/^\s*set\b[^=]*\btime_zone\s*=\s*'(?!system')(.*?)'/i.exec(text)?.[1] ?? ''))
    yield* reportUtcOnly('mysqld');
  const limit = /^\s*set\b[^=]*?(\w+_timeout|max_(?:execution|statement)_time)\b/i.exec(text);
  yield* reportIgnored('mysql', limit?.slice(1) ?? []);
  if (/^\s*create\s+user\b[^@]*@(?!\W?%)/i.test(text))
    yield* sys.notice(
      'mysql',
      english`An account's host has no effect. Users can connect from anywhere.`,
    );
  const scope = { user, database, isMaria: flavour.isMaria };
  const guarded: Surroundings = {
    ...around,
    cluster: world.cluster,
    check: (right, _kind, key) => refuseTable(world.cluster, scope, right, key),
  };
  try {
    const done =
      privileged(world, session, text) ??
      step(world, session, parseStatement(text, 'mysql'), guarded);
    const { cluster } = done.world;
    const isOfUsers = /^\s*(create|drop)\s+user\b/i.test(text);
    const after = isOfUsers ? noteUser(cluster, text) : cluster;
    yield* saveChange(world.folder, world.cluster, after);
    return { ...done, world: { ...done.world, cluster: after } };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    if (error.kind === 'no-table')
      yield* sys.evidence({ kind: 'table-missing', table: error.subject });
    const scene = { statement: text, database: session.database, isMaria: flavour.isMaria };
    const found = failureOf(error, scene);
    yield* sys.evidence({ kind: 'query-refused', message: found.text });
    if (error.kind === 'not-simulated') yield* sys.recordNotSimulated(found.text);
    return { world, session, reply: failure(found) };
  }
}

/** GRANT and its relatives. */
function privileged(world: World, session: Session, text: string): Done | undefined {
  const { isMaria } = world.flavour;
  const found = changePrivileges(world.cluster, text, session.database, isMaria);
  if (!found) return undefined;
  const { cluster, list } = found;
  const reply = list ? resultSet(list.columns, list.rows.map(texts)) : done(0);
  return { world: { ...world, cluster }, session, reply };
}

/** Statements that are none of the tables' business, and then those that are. */
function step(world: World, session: Session, statement: Statement, around: Surroundings): Done {
  const { cluster, flavour } = world;
  const { database, variables } = session;
  if (statement.kind === 'use') {
    if (!Object.hasOwn(cluster.databases, statement.name))
      throw new SqlError('no-database', statement.name);
    if (!isAllowed(cluster, session.user, statement.name))
      throw said('1044', denied(session.user, statement.name));
    return { world, session: { ...session, database: statement.name }, reply: done(0) };
  }
  if (statement.kind === 'set') return set(world, session, statement, around);
  if (statement.kind === 'transaction') return bounded(world, session, statement);
  if (statement.kind === 'create-database' && !isAllowed(cluster, session.user, statement.name))
    throw said('1044', denied(session.user, statement.name));
  const changed = changeCluster(cluster, statement);
  if (changed) {
    const isGone = statement.kind === 'drop-database' && statement.name === database;
    const next = isGone ? { ...session, database: '' } : session;
    return {
      world: { ...world, cluster: changed.cluster },
      session: next,
      reply: done(Number(statement.kind !== 'role')),
    };
  }
  if (statement.kind === 'show') {
    const list = shown(statement.what, {
      cluster,
      database,
      user: session.user,
      flavour,
      variables,
    });
    return { world, session, reply: resultSet(list.columns, list.rows.map(texts)) };
  }
  if (statement.kind === 'explain') {
    const { isMaria } = flavour;
    const list = explained(statement.statement, joined(cluster, database, []), isMaria);
    if (list) return { world, session, reply: resultSet(list.columns, list.rows.map(texts)) };
  }
  // Without autocommit there is always a transaction.
  const isHeld = variables['@@autocommit'] === 0 && !session.transaction;
  const begun = isHeld
    ? bounded(world, session, { kind: 'transaction', does: 'begin', tag: 'BEGIN' })
    : undefined;
  return carryOut(begun?.world ?? world, begun?.session ?? session, statement, around);
}

function carryOut(world: World, session: Session, begun: Statement, around: Surroundings): Done {
  const { database } = session;
  const { statement, others } = qualified(begun, database);
  const missing = others.find(
    (name) => name !== 'information_schema' && !Object.hasOwn(world.cluster.databases, name),
  );
  if (missing !== undefined) throw new SqlError('no-database', missing);
  const isMade = statement.kind.startsWith('create-') && database === '' && others.length === 0;
  if (isMade) throw new SqlError('no-table', '');
  const shared = joined(world.cluster, database, others);
  // Changes of tables themselves end a transaction.
  const isDefinition = /^(create|drop|alter|truncate)/.test(statement.kind);
  const { transaction } = session;
  const own = transaction ? currentIn(transaction, shared) : shared;
  const outcome = execute(own, statement, around);
  if ('error' in outcome) throw outcome.error;
  const isOpen = transaction !== undefined && !isDefinition && others.length === 0;
  const cluster =
    isOpen || outcome.database === shared
      ? world.cluster
      : parted(world.cluster, database, others, outcome.database);
  const next: Session = {
    ...session,
    ...(transaction && {
      transaction: isOpen
        ? { ...transaction, before: shared, own: outcome.database }
        : isDefinition
          ? undefined
          : { ...transaction, before: outcome.database, own: outcome.database },
    }),
    variables: counted(session, outcome),
  };
  const { result, changed } = outcome;
  const reply = result
    ? resultSet(result.columns, result.rows.map(texts))
    : done(changed, '', outcome.id);
  return { world: { ...world, cluster }, session: next, reply };
}

/** What LAST_INSERT_ID() and ROW_COUNT() answer next. */
const counted = ({ variables }: Session, { id, changed, result, variables: set }: Outcome) => ({
  ...variables,
  ...set,
  ...(id !== undefined && { '@@last_insert_id': id }),
  '@@row_count': result ? -1 : changed,
});

function set(world: World, session: Session, statement: Of<'set'>, around: Surroundings): Done {
  let { variables } = session;
  for (const [name, expression] of statement.variables) {
    if (name === '') continue;
    const work = new Work(joined(world.cluster, session.database, []), { ...around, variables });
    const own = name.startsWith('@')
      ? name.replace(/^@@(global|session|local)\./, '@@')
      : `@@${name}`;
    const isMine = !own.startsWith('@@');
    if (!isMine && !Object.hasOwn(variables, own))
      throw new SqlError('said', `Unknown system variable '${own.slice(2)}'`, { code: '1193' });
    if (expression.op === 'default') continue;
    const value = valueOf(expression, work);
    if (
      !isMine &&
      typeof value === 'string' &&
      !/^[\d.]+$/.test(value) &&
      isNumericOption(own.slice(2).replaceAll('_', '-'))
    )
      throw said('1232', `Incorrect argument type to variable '${own.slice(2)}'`);
    variables = { ...variables, [own]: isMine ? value : settingOf(value) };
  }
  return { world, session: { ...session, variables }, reply: done(0) };
}

function bounded(world: World, session: Session, statement: Of<'transaction'>): Done {
  const { database } = session;
  // A second BEGIN commits what the first one began.
  const before = statement.does === 'begin' ? undefined : session.transaction;
  const isOpen = before !== undefined || statement.does === 'begin';
  if (!isOpen && /^(commit|rollback|savepoint)$/.test(statement.does))
    return { world, session, reply: done(0) };
  const own = joined(world.cluster, database, []);
  const { database: next, transaction } = transact(own, before, statement);
  const cluster = next === own ? world.cluster : parted(world.cluster, database, [], next);
  return { world: { ...world, cluster }, session: { ...session, transaction }, reply: done(0) };
}

const texts = (row: readonly SqlValue[]) =>
  row.map((value) =>
    value === null ? null : typeof value === 'boolean' ? String(Number(value)) : textOf(value),
  );
