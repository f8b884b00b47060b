/**
 * The program `postgres`: one process that listens, answers queries and keeps the data in its folder.
 *
 * Knowingly different: no processes beside it.
 */
import type { LoginFailure } from '../../../api/index.ts';
import {
  SysError,
  errnoText,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { reportLocalZone } from '../../interpreter/utc-only.ts';
import { catchSignals } from '../http-server.ts';
import {
  converse,
  isLocal,
  listenAt,
  listenOn,
  say,
  unpacked,
  type Client,
  type SocketServer,
  type Turn,
} from '../socket-server.ts';
import { loadCluster } from '../sql/data-files.ts';
import { timeText } from '../time-text.ts';
import {
  AUTHENTICATED,
  NO_PROTOCOL,
  PASSWORD_WANTED,
  PROTOCOL,
  SSL_REQUEST,
  errorMessage,
  int32,
  message,
  noticeMessage,
  readInt,
  ready,
  status,
  takeMessage,
} from './protocol.ts';
import { EXTENDED, extended } from './extended.ts';
import { copied, log, query, type Done } from './query.ts';
import { leave, newSession, type Session, type World } from './session.ts';
import { readConfiguration } from './configuration.ts';
import { SOCKETS, createLockFile, openDataDirectory } from './data-directory.ts';

/** Approximate memory use of an idle server. */
const IDLE_BYTES = 15 << 20;

export function* postgres(start: ProcessStart): Sys<number> {
  const version = versionOf(start.env);
  if (start.argv.some((arg) => arg === '--version' || arg === '-V')) {
    yield* sys.write(1, `postgres (PostgreSQL) ${version.split(' ')[1]}\n`);
    return 0;
  }
  let server = start.resume as SocketServer<World> | undefined;
  if (!server) {
    const begun = yield* begin(start, version);
    if (typeof begun === 'number') return begun;
    server = begun;
  }
  for (let resumed = start.resume !== undefined; ; resumed = false) {
    const ended: Ended = yield* converse(server, answer, resumed, leave);
    server = ended.server;
    if (server.isDraining && server.clients.length === 0) return yield* shutDown(server, 'smart');
    const mode = ended.signal === 'TERM' ? 'smart' : ended.signal === 'QUIT' ? 'immediate' : 'fast';
    yield* log(`received ${mode} shutdown request`);
    if (mode !== 'smart') return yield* shutDown(server, mode);
    server = { ...server, isDraining: true, world: { ...server.world, isStopping: true } };
  }
}

interface Ended {
  readonly signal: Signal;
  readonly server: SocketServer<World>;
}

/** A smart shutdown gets here only after its last client has left. */
function* shutDown({ clients, world }: SocketServer<World>, mode: string): Sys<number> {
  if (mode === 'fast') yield* log('aborting any active transactions');
  for (const { fd, session } of clients) {
    if (session === undefined) continue;
    const M = 'terminating connection due to immediate shutdown command';
    const farewell =
      mode === 'fast'
        ? yield* fatal(session as Session, '57P01', ADMIN_SHUTDOWN)
        : noticeMessage({ S: 'WARNING', C: '57P01', M });
    yield* say(fd, farewell);
  }
  if (mode !== 'immediate') yield* log('shutting down');
  for (const path of world.lockFiles) yield* sys.attempt(sys.unlink(path));
  yield* log('database system is shut down');
  return 0;
}

function versionOf(env: Readonly<Record<string, string>>): string {
  const given = env['PG_VERSION'] ?? '16.1';
  const number = given.split('-')[0]!;
  if (given === number)
    return `PostgreSQL ${number} on x86_64-pc-linux-musl, compiled by gcc (Alpine 12.2.1_git20220924-r10) 12.2.1 20220924, 64-bit`;
  return `PostgreSQL ${number} (Debian ${given}) on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14) 12.2.0, 64-bit`;
}

function* begin(start: ProcessStart, version: string): Sys<SocketServer<World> | number> {
  if ((yield* sys.getuid()).uid === 0) {
    yield* sys.write(2, AS_ROOT);
    return 1;
  }
  const folder = start.env['PGDATA'] ?? '/var/lib/postgresql/data';
  const cluster = yield* loadCluster(folder);
  const settings = yield* readConfiguration(start, folder, version);
  if (typeof settings === 'number') return settings;
  if (!cluster) {
    yield* sys.write(2, 'postgres: could not find the database system\n');
    return 2;
  }
  const { port, listen_addresses: addresses = '' } = settings;
  const lockFiles = [`${folder}/postmaster.pid`];
  const hasCrashed = yield* sys.exists(lockFiles[0]!);
  if (!(yield* openDataDirectory(folder, version.replace(/^\S+ | on .*/g, '')))) return 1;
  yield* sys.memory(IDLE_BYTES, 0);
  yield* reportLocalZone('postgres', start.env);
  const listed = addresses.replace('*', '0.0.0.0,::').replace('localhost', '127.0.0.1');
  const hosts = listed.match(/[^\s,]+/g) ?? [];
  yield* catchSignals(['TERM', 'INT', 'QUIT']);
  yield* log(`starting ${version}`);
  const tcp = hosts.length === 0 ? undefined : yield* sys.attempt(listenOn(hosts, Number(port)));
  if (tcp instanceof SysError) {
    yield* log(`could not bind IPv4 address "${hosts[0]}": ${errnoText(tcp.errno)}`);
    const advice = 'If not, wait a few seconds and retry.';
    if (tcp.errno === 'EADDRINUSE')
      yield* log(`Is another postmaster already running on port ${port}? ${advice}`, 'HINT');
    yield* log('could not create any TCP/IP sockets', 'FATAL');
    return 1;
  }
  const fds = tcp === undefined ? [] : [tcp];
  for (const fd of fds)
    yield* sys.keepalive(fd, { time: Number(settings['tcp_keepalives_idle'] ?? 0) });
  for (const host of hosts)
    yield* log(`listening on IPv${host.includes(':') ? 6 : 4} address "${host}", port ${port}`);
  const sockets = settings['unix_socket_directories'];
  for (const directory of (sockets ?? SOCKETS).match(/[^\s,]+/g) ?? []) {
    const path = `${directory}/.s.PGSQL.${port}`;
    if (!(yield* createLockFile(`${path}.lock`))) return 1;
    lockFiles.push(path, `${path}.lock`);
    fds.push(yield* listenAt(path));
    yield* log(`listening on Unix socket "${path}"`);
  }
  const [listener, ...listeners] = fds;
  if (listener === undefined) {
    yield* log('no socket created for listening', 'FATAL');
    return 1;
  }
  const { unixUs } = yield* sys.clock();
  if (hasCrashed)
    yield* log('database system was not properly shut down; automatic recovery in progress');
  else yield* log(`database system was shut down at ${timeText(unixUs).slice(0, 19)} UTC`);
  yield* log('database system is ready to accept connections');
  const world = { cluster, folder, lockFiles, version, sessions: 0, open: [], notifications: [] };
  return { listener, listeners, clients: [], world: { ...world, settings } };
}

const ADMIN_SHUTDOWN = 'terminating connection due to administrator command';
const STOPPING = 'the database system is shutting down';
const TOO_MANY = 'sorry, too many clients already';
const AS_ROOT = `"root" execution of the PostgreSQL server is not permitted.
The server must be started under an unprivileged user ID to prevent
possible system security compromise.  See the documentation for
more information on how to properly start the server.
`;

/**
 * Copies of the machine share what is frozen. Transactions tell what has changed by its being another object, so
 * they have to be shared with the cluster.
 */
function* answer(world: World, client: Client, others: number): Sys<Turn<World>> {
  const turn = yield* answerMessages(world, client, others);
  Object.freeze(turn.world.cluster);
  for (const { transaction } of turn.world.open) Object.freeze(transaction);
  Object.freeze((turn.session as Session | undefined)?.transaction);
  return turn;
}

function* answerMessages(begun: World, client: Client, others: number): Sys<Turn<World>> {
  let world = begun;
  let session = client.session as Session | undefined;
  let { held } = client;
  let reply = '';
  for (;;) {
    const taken = takeMessage(held, session === undefined);
    if (!taken) return { world, reply, held, session };
    const whole = held;
    held = taken.rest;
    const { type, body } = taken.message;
    if (type === NO_PROTOCOL) {
      yield* log(`invalid length of ${session ? 'message' : 'startup packet'}`);
      return { world, reply, held: '', isOver: true };
    }
    if (!session) {
      const code = readInt(body, 0);
      if (code === SSL_REQUEST) reply += 'N';
      if (code !== PROTOCOL) continue;
      world = { ...world, sessions: world.sessions + 1 };
      session = { ...startSession(body, world.sessions), settings: world.settings };
      const refusal = yield* turnAway(world, session, client, others);
      if (refusal !== undefined) return { world, reply: refusal, held, isOver: true };
      // pg_hba.conf trusts who is on the machine itself.
      const isOpen = isLocal(client) || world.cluster.roles[session.user] === '';
      if (!isOpen) reply += PASSWORD_WANTED;
      else {
        const welcome = yield* letIn(world, session, client);
        if (welcome.startsWith('E')) return { world, reply: welcome, held, isOver: true };
        reply += welcome;
        session = { ...session, isKnown: true };
      }
    } else if (type === 'X') return { world, reply, held, isOver: true };
    else if (type === 'p' && !session.isKnown) {
      const password = unpacked(body).slice(0, -1);
      const isRight = password === world.cluster.roles[session.user];
      const welcome = yield* (isRight ? letIn : refuse)(world, session, client, password);
      if (welcome.startsWith('E')) return { world, reply: welcome, held, isOver: true };
      reply += welcome;
      session = { ...session, isKnown: true };
    } else if (session.copy && /^[dcf]$/.test(type)) {
      const { copy } = session;
      if (type === 'd') {
        session = { ...session, copy: { ...copy, data: copy.data + body } };
        continue;
      }
      const refusal = type === 'f' ? unpacked(body).slice(0, -1) : undefined;
      const done: Done = yield* copied(world, session, refusal);
      ({ world, session } = done);
      reply += done.reply;
    } else if (/^[dcf]$/.test(type)) {
      // What is left of a COPY that was refused.
      continue;
    } else if (session.isKnown && (type === 'Q' || EXTENDED.test(type))) {
      const done: Done =
        type === 'Q'
          ? yield* query(world, session, body.slice(0, -1), true)
          : yield* extended(world, session, taken.message);
      ({ world, session } = done);
      // The same question comes again once somebody else has let go.
      if (done.isWaiting === true) return { world, reply, held: whole, session, isWaiting: true };
      reply += done.reply;
    } else {
      const text = `invalid frontend message type ${type.charCodeAt(0)}`;
      reply += errorMessage({ S: 'ERROR', C: '08P01', M: text }) + ready('I');
    }
  }
}

/** The error for a server that takes no more clients. */
function* turnAway(world: World, session: Session, client: Client, others: number) {
  if (world.isStopping) return yield* fatal(session, '57P03', STOPPING);
  if (others < Number(world.settings['max_connections'] ?? 100)) return undefined;
  yield* recordRefusal(world, session, client, 'too-many');
  return yield* fatal(session, '53300', TOO_MANY);
}

function startSession(body: string, id: number): Session {
  const words = unpacked(body.slice(4)).split('\0');
  const given = (name: string) => {
    const at = words.indexOf(name);
    return at < 0 ? undefined : words[at + 1];
  };
  const user = given('user') ?? 'postgres';
  const database = given('database') ?? user;
  return newSession(id, user, database);
}

function* fatal(session: Session, code: string, text: string): Sys<string> {
  yield* log(text, 'FATAL', session);
  return errorMessage({ S: 'FATAL', C: code, M: text });
}

function recordRefusal(
  { cluster: { roles } }: World,
  { user, database }: Session,
  { peer }: Client,
  why: LoginFailure['why'],
  password?: string,
): Sys<void> {
  const stored = Object.hasOwn(roles, user) ? roles[user] : undefined;
  return sys.evidence({
    kind: 'login-refused',
    why: stored === undefined ? 'user' : why,
    user,
    database,
    peer,
    stored,
    hasNewline: password === `${stored}\n`,
  });
}

function* refuse(world: World, session: Session, client: Client, password: string): Sys<string> {
  yield* recordRefusal(world, session, client, 'password', password);
  return yield* fatal(
    session,
    '28P01',
    `password authentication failed for user "${session.user}"`,
  );
}

function* letIn(world: World, session: Session, client: Client): Sys<string> {
  const { user, database } = session;
  const { databases, roles } = world.cluster;
  const missing = !Object.hasOwn(roles, user)
    ? `role "${user}" does not exist`
    : Object.hasOwn(databases, database)
      ? undefined
      : `database "${database}" does not exist`;
  if (missing !== undefined) {
    yield* recordRefusal(world, session, client, 'database');
    return yield* fatal(session, '3D000', missing);
  }
  const number = world.version.split(' ')[1]!;
  const facts = {
    server_version: number,
    server_encoding: 'UTF8',
    client_encoding: 'UTF8',
    standard_conforming_strings: 'on',
    DateStyle: 'ISO, MDY',
    IntervalStyle: 'postgres',
    integer_datetimes: 'on',
    TimeZone: 'Etc/UTC',
    session_authorization: user,
    is_superuser: 'on',
  };
  const told = Object.entries(facts).map(([name, value]) => status(name, value));
  return AUTHENTICATED + told.join('') + message('K', int32(1) + int32(1)) + ready('I');
}
