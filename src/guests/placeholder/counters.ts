/** The placeholder's visit counters, which show whether a database or a volume is reachable and keeps its data. */
import { SECOND_US, decodeGoJson, recordOf } from '../../lib/base/index.ts';
import { SysError, errnoText, sys, type Sys } from '../../linux/kernel/index.ts';
import { readIfThere } from '../builders/stand-in.ts';
import { dial } from '../servers/dial.ts';
import { askMongo } from '../servers/mongo/client.ts';
import * as mysql from '../servers/mysql/connection.ts';
import * as postgres from '../servers/postgres/connection.ts';
import { askRedis } from '../servers/redis/client.ts';
import type { Candidates, Database } from './find-databases.ts';

/** A successful login has no `error`. */
interface Outcome {
  readonly visits?: number;
  readonly error?: string;
}
export interface Counter extends Outcome {
  readonly store: string;
}

const TIMEOUT_US = 2 * SECOND_US;
const NAME = 'placeholder_visits';
const CREATE = `CREATE TABLE IF NOT EXISTS ${NAME} (id INT PRIMARY KEY, visits INT)`;
const INSERT = `INSERT INTO ${NAME} VALUES (1, 1)`;
const CLOSED: Outcome = { error: 'the server closed the connection' };

/** Each client logs in and, if `counts` is set, increments the counter. The caller closes the connection. */
const CLIENTS: Record<Database['kind'], (target: Database, counts: boolean) => Sys<Outcome>> = {
  *PostgreSQL(target, counts) {
    const user = target.user || 'postgres';
    const fd = yield* postgres.connectTo({ ...target, user, database: target.database || user });
    if (typeof fd !== 'number')
      return fd.isRejected ? { error: fd.text.replace(/^.*? failed: (FATAL: +)?/, '') } : CLOSED;
    if (!counts) return {};
    const upsert = `${INSERT} ON CONFLICT (id) DO UPDATE SET visits = ${NAME}.visits + 1 RETURNING visits`;
    const last = (yield* postgres.ask(fd, `${CREATE}; ${upsert}`))?.at(-1);
    if (!last) return CLOSED;
    return last.error ? { error: last.error['M'] ?? '' } : { visits: Number(last.rows[0]?.[0]) };
  },
  *MySQL(target, counts) {
    const fd = yield* mysql.open({ ...target, user: target.user || 'root' }, target.database);
    if (typeof fd === 'string') return { error: fd.trim() };
    if (!counts || target.database === '') return {};
    for (const statement of [
      CREATE,
      `${INSERT} ON DUPLICATE KEY UPDATE visits = visits + 1`,
      `SELECT visits FROM ${NAME}`,
    ]) {
      const reply = yield* mysql.run(fd, statement);
      if (reply.kind === 'error') return { error: reply.text };
      if (reply.kind === 'rows') return { visits: Number(reply.rows[0]?.[0]) };
    }
    return CLOSED;
  },
  *MongoDB({ host, port, user, password, database }, counts) {
    const command = counts
      ? {
          findAndModify: NAME,
          query: { _id: 1 },
          update: { $inc: { visits: 1 } },
          upsert: true,
          new: true,
        }
      : { count: NAME };
    const request = JSON.stringify({ command, database: database || 'test', user, password });
    const { ok, errmsg, value } = recordOf(
      decodeGoJson(yield* askMongo(yield* dial(host, port), request)),
    );
    if (!ok) return typeof errmsg === 'string' ? { error: errmsg } : CLOSED;
    return counts ? { visits: Number(recordOf(value)['visits']) } : {};
  },
  *Redis({ host, port, user, password, database }, counts) {
    const fd = yield* dial(host, port);
    const commands = [
      ...(password ? [['AUTH', ...(user ? [user] : []), password]] : []),
      ...(/^\d+$/.test(database) ? [['SELECT', database]] : []),
      counts ? ['INCR', NAME] : ['PING'],
    ];
    for (const command of commands) {
      const reply = (yield* askRedis(fd, command)) ?? '';
      if (reply.startsWith(':')) return { visits: Number(reply.slice(1)) };
      if (!reply.startsWith('+'))
        return reply.startsWith('-') ? { error: reply.slice(1).trim() } : CLOSED;
    }
    return {};
  },
};

function explain({ errno }: SysError, { host, port }: Database): string {
  if (errno === 'EINTR') return 'timed out. Check that the database is running and reachable';
  if (errno === 'ENOTFOUND')
    return `cannot resolve "${host}". Check the name, that the database is running, and that both containers share a network`;
  if (errno !== 'ECONNREFUSED') return errnoText(errno);
  return /^(localhost$|127\.)/.test(host)
    ? `connection refused. "${host}" is this container itself, so use the database's service name`
    : `connection refused. The database isn't ready yet, or doesn't listen on port ${port}`;
}

/** Runs a client with a timeout (the caller catches SIGALRM), and closes whatever it opened. */
function* connect(target: Database, counts: boolean): Sys<Outcome | SysError> {
  const open = yield* sys.fds();
  yield* sys.alarm(TIMEOUT_US);
  const outcome = yield* sys.attempt(function* () {
    // The SQL clients don't report why a connection failed.
    yield* sys.close(yield* dial(target.host, target.port));
    return yield* CLIENTS[target.kind](target, counts);
  });
  yield* sys.alarm(0);
  for (const fd of yield* sys.fds()) if (!open.includes(fd)) yield* sys.close(fd);
  return outcome;
}

export function* visitDatabase(candidates: Candidates, counts: boolean): Sys<Counter> {
  const first = candidates[0]!;
  let error = '';
  const storeOf = ({ kind, host, port, source }: Database) =>
    `${kind} at ${host}:${port} (from ${source})`;
  for (const target of candidates) {
    const outcome = yield* connect(target, counts);
    if (outcome instanceof SysError) {
      error ||= explain(outcome, target);
      if (outcome.errno === 'ECONNREFUSED') continue;
      break;
    }
    const lacksPassword =
      target.password === '' && /auth|denied|password/i.test(outcome.error ?? '');
    const hint = lacksPassword && {
      error: `${outcome.error} (the placeholder found no password in the settings)`,
    };
    return { store: storeOf(target), ...outcome, ...hint };
  }
  return {
    store:
      candidates.length > 1 ? `Database at ${first.host} (from ${first.source})` : storeOf(first),
    error,
  };
}

export function* visitVolume(folder: string): Sys<Counter> {
  const path = `${folder}/${NAME}`;
  const visits = (Number(yield* readIfThere(path)) || 0) + 1;
  const failure = yield* sys.attempt(sys.writeFile(path, `${visits}\n`));
  return {
    store: `Volume at ${folder}`,
    ...(failure instanceof SysError ? { error: errnoText(failure.errno) } : { visits }),
  };
}

export const resultOf = ({ visits, error }: Counter): string =>
  error === undefined
    ? visits === undefined
      ? 'logged in'
      : `visit ${visits}`
    : `failed: ${error}`;
