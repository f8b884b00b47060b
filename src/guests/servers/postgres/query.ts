/** A query of the simple protocol: its statements, the transactions that they stand in, and COPY. */
import { english } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { reportMissing } from '../../names/missing-name.ts';
import { databaseNamed, withDatabase, type Cluster } from '../sql/cluster.ts';
import { saveChange } from '../sql/data-files.ts';
import { copyIn } from '../sql/copy.ts';
import { tableNamed, withSequences } from '../sql/database.ts';
import { SqlError, notSimulated } from '../sql/errors.ts';
import { newWork } from '../sql/execute.ts';
import { splitStatements } from '../sql/lexer.ts';
import { parseStatement } from '../sql/parser.ts';
import type { Of } from '../sql/statements.ts';
import { currentIn } from '../sql/transaction.ts';
import type { Surroundings } from '../sql/work.ts';
import { timeText } from '../time-text.ts';
import { sentText } from './encoding.ts';
import { copyResponse, errorMessage, message, ready } from './protocol.ts';
import { noticesReply } from './replies.ts';
import { pidOf, unlock, type Session, type World } from './session.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { allSettings } from './settings.ts';
import { Refused, Waiting, copyFile, step, type Progress } from './steps.ts';
import { errorFields } from './words.ts';

export function* log(text: string, level = 'LOG', session?: Session): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const pid = session ? pidOf(session) : yield* sys.getpid();
  yield* sys.write(2, `${timeText(unixUs).slice(0, 23)} UTC [${pid}] ${level}:  ${text}\n`);
}

function* sleep(us: number): Sys<void> {
  yield* sys.notice('postgres', english`pg_sleep holds up every session, not only its own.`);
  const endUs = (yield* sys.clock()).monotonicUs + us;
  const stopped = yield* sys.attempt(sys.sleep(us), 'EINTR');
  if (!(stopped instanceof SysError)) return;
  if (stopped.signal !== 'TERM') throw stopped;
  // A smart shutdown lets the query finish.
  yield* sys.sleep(Math.max(0, endUs - (yield* sys.clock()).monotonicUs));
  yield* sys.kill(yield* sys.getpid(), 'TERM');
}

/** A statement that turns on a timeout, such as `statement_timeout`. */
const SETS_TIMEOUT = /^\s*(?:set|alter\b.*\bset)\s+(?:\w+\s+)?(\w+_timeout)\s*(?:=|to)[\s']*[1-9]/i;

export interface Done {
  readonly world: World;
  readonly session: Session;
  readonly reply: string;
  /** The query has to be asked again when another transaction has ended. */
  readonly isWaiting?: boolean;
}

/** All statements of one query stand or fall together. `isRaw`: it is still the bytes that were sent. */
export function* query(world: World, begun: Session, given: string, isRaw = false): Sys<Done> {
  let progress: Progress = { world, session: begun, reply: '', kept: world.cluster };
  let at = 0;
  let text = '';
  let isCommit = false;
  try {
    text = isRaw ? sentText(given, begun.settings['client_encoding']) : given;
    const around = yield* surroundings(world, begun, text);
    const parts = splitStatements(text, 'postgres').map((part) => {
      ({ at } = part);
      return { part, statement: parseStatement(part.text, 'postgres') };
    });
    if (parts.length === 0) progress = { ...progress, reply: message('I', '') };
    for (const { part, statement } of parts) {
      ({ at } = part);
      if (statement.kind === 'plain' && statement.tag === 'ALTER SYSTEM')
        yield* sys.notice(
          'postgres',
          english`ALTER SYSTEM has no effect. Use postgresql.conf or -c instead.`,
        );
      yield* reportIgnored('postgres', SETS_TIMEOUT.exec(part.text)?.slice(1) ?? []);
      isCommit = statement.kind === 'transaction' && statement.does === 'commit';
      if (
        statement.kind === 'copy' &&
        statement.direction === 'in' &&
        statement.file === undefined
      ) {
        const own = databaseNamed(progress.world.cluster, begun.database);
        tableNamed(own, { ...statement.table, at: -1 });
        const copy = { text: part.text, rest: text.slice(part.at + part.text.length), data: '' };
        const reply = progress.reply + copyResponse('G', statement.columns.length);
        const session = { ...progress.session, copy };
        return yield* settled(world, { ...progress, session }, reply);
      }
      const next =
        statement.kind === 'copy' && statement.file !== undefined
          ? yield* copyFile(progress, statement, around)
          : step(progress, statement, around, parts.length);
      if (next.sleptUs !== undefined) yield* sleep(next.sleptUs);
      progress = { ...next, sleptUs: undefined, reply: progress.reply + next.reply };
    }
    return yield* settled(world, progress, progress.reply + ready(stateOf(progress.session)));
  } catch (error) {
    if (error instanceof Waiting) return waiting(world, begun, error);
    if (!(error instanceof SqlError)) throw error;
    // A COMMIT that a deferred constraint rejects still ends the transaction.
    if (isCommit)
      progress = { ...progress, session: { ...progress.session, transaction: undefined } };
    return yield* failed(world, progress, error, text, at);
  }
}

/** Nothing has happened yet; whoever holds the row may see that somebody waits. */
function waiting(world: World, session: Session, { holder }: Waiting): Done {
  const open = world.open.map((own) =>
    own.session === session.id ? { ...own, waitsFor: holder } : own,
  );
  return { world: { ...world, open }, session, reply: '', isWaiting: true };
}

function* surroundings(world: World, session: Session, text = ''): Sys<Surroundings> {
  const { unixUs } = yield* sys.clock();
  const bytes = yield* sys.random(4);
  const { database, given, id, user } = session;
  return {
    dialect: 'postgres',
    now: timeText(unixUs).replace(/\.?0+$/, ''),
    user,
    database,
    version: world.version,
    variables: {},
    given,
    session: id,
    cluster: world.cluster,
    query: text,
    settings: /pg_settings/i.test(text) ? allSettings(session.settings, world.version) : [],
    collation: world.version.includes('musl') ? 'bytes' : 'dictionary',
    seed: bytes.reduce((sum, byte) => sum * 256 + byte, 0),
  };
}

/** The cluster is kept, and what the session has open is shown to the others. */
function* settled(begun: World, { world, session }: Progress, reply: string): Sys<Done> {
  yield* saveChange(world.folder, begun.cluster, world.cluster);
  const { transaction, database, id } = session;
  const others = world.open.filter((own) => own.session !== id);
  const open = transaction ? [...others, { session: id, database, transaction }] : others;
  const isSame = !transaction && others.length === world.open.length;
  const next = unlock(
    isSame ? world : { ...world, open },
    (lock) => lock.session === id && lock.endsWithTransaction && !transaction,
  );
  return notified({ world: next, session, reply });
}

/** Notifications come before the server says that it is ready. */
function notified({ world, session, reply }: Done): Done {
  const { channels, seen, database } = session;
  const fresh = world.notifications.filter((own) => own.number > seen && own.database === database);
  if (channels.length === 0 || fresh.length === 0 || session.transaction)
    return { world, session, reply };
  const mine = fresh.filter((own) => channels.includes(own.channel));
  const texts = mine.map(({ pid, channel, payload }) => {
    const number = String.fromCharCode(0, 0, pid >> 8, pid & 255);
    return message('A', `${number}${channel}\0${payload}\0`);
  });
  const at = reply.lastIndexOf('Z');
  const next = { ...session, seen: world.notifications.at(-1)!.number };
  return { world, session: next, reply: reply.slice(0, at) + texts.join('') + reply.slice(at) };
}

/** The error for an unknown function that the real server has. */
function* refusalOfName({ world, session }: Progress, error: SqlError): Sys<SqlError | undefined> {
  if (error.kind !== 'no-function' || !error.facts.isUnknown) return undefined;
  const name = error.subject;
  const { extensions = [] } =
    session.transaction?.own ?? world.cluster.databases[session.database] ?? {};
  const owners = ['pg_catalog', ...extensions].map((owner) => [owner, `${name}()`] as const);
  const isReal = yield* reportMissing('postgres', world.version, { owners, name });
  return isReal ? notSimulated(`the function ${name}`) : undefined;
}

function* failed(
  world: World,
  progress: Progress,
  raised: SqlError,
  text: string,
  at: number,
): Sys<Done> {
  const { session, reply, kept } = progress;
  const error = (yield* refusalOfName(progress, raised)) ?? raised;
  const fields = errorFields(error, at);
  yield* sys.evidence({ kind: 'query-refused', message: fields['M']! });
  if (error.kind === 'no-table')
    yield* sys.evidence({ kind: 'table-missing', table: error.subject });
  if (error.kind === 'not-simulated') yield* sys.recordNotSimulated(fields['M']!);
  yield* log(fields['M']!, 'ERROR', session);
  if (fields['D'] !== undefined) yield* log(fields['D'], 'DETAIL', session);
  yield* log(text, 'STATEMENT', session);
  const { transaction, database } = session;
  const notices = raised instanceof Refused ? noticesReply(raised.notices) : '';
  // Numbers of sequences are used up.
  const used = raised instanceof Refused ? raised.database : undefined;
  const next: Session = {
    ...session,
    copy: undefined,
    transaction: transaction && {
      ...transaction,
      isFailed: true,
      own: used ? withSequences(transaction.own, used) : transaction.own,
    },
  };
  const isFull = error.facts.code === '53100';
  const base = transaction ? progress.world.cluster : kept;
  const cluster = transaction || !used || isFull ? base : usedUp(base, database, used);
  const done: Progress = {
    reply,
    kept,
    session: next,
    world: { ...progress.world, cluster: isFull ? world.cluster : cluster },
  };
  const end = reply + notices + errorMessage(fields) + ready(stateOf(next));
  return yield* settled(world, done, end);
}

function usedUp(cluster: Cluster, name: string, used: Parameters<typeof withSequences>[1]) {
  const before = databaseNamed(cluster, name);
  const next = withSequences(before, used);
  const isSame = Object.entries(next.sequences).every(
    ([own, sequence]) => before.sequences[own]?.next === sequence.next,
  );
  return isSame ? cluster : withDatabase(cluster, name, next);
}

export const stateOf = ({ transaction }: Session) =>
  transaction ? (transaction.isFailed ? 'E' : 'T') : 'I';

/** The rows of a COPY have all come, or the client gave up. */
export function* copied(world: World, session: Session, refusal?: string): Sys<Done> {
  const { copy, database } = session;
  const { text, rest, data } = copy!;
  const open: Session = { ...session, copy: undefined };
  const progress: Progress = { world, session: open, reply: '', kept: world.cluster };
  try {
    if (refusal !== undefined)
      throw new SqlError('said', `COPY from stdin failed: ${refusal}`, { code: '57014' });
    const { transaction } = session;
    if (transaction?.isFailed === true) throw new SqlError('aborted', '');
    const statement = parseStatement(text, 'postgres') as Of<'copy'>;
    const shared = databaseNamed(world.cluster, database);
    const begun = transaction ? currentIn(transaction, shared) : shared;
    const work = newWork(begun, yield* surroundings(world, session));
    const count = copyIn(statement, sentText(data, session.settings['client_encoding']), work);
    const next: Progress = transaction
      ? {
          ...progress,
          session: {
            ...open,
            transaction: { ...transaction, before: shared, own: work.database },
          },
        }
      : {
          ...progress,
          world: { ...world, cluster: withDatabase(world.cluster, database, work.database) },
        };
    const reply = message('C', `COPY ${count}\0`);
    if (splitStatements(rest, 'postgres').length === 0)
      return yield* settled(world, next, reply + ready(stateOf(next.session)));
    const done = yield* query(next.world, next.session, rest);
    return { ...done, reply: reply + done.reply };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    return yield* failed(world, progress, error, text, 0);
  }
}
