/**
 * The worker of the voting application (`dotnet Worker.dll`): takes votes out of redis and puts them into
 * the database, one for each voter.
 *
 * Knowingly different: it looks once a second, not ten times.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { ask, connectTo } from '../postgres/connection.ts';
import { unpacked } from '../socket-server.ts';
import { askRedis, bulkText } from '../redis/client.ts';
import { DATABASE } from './database.ts';

const TABLE =
  'CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)';

interface Connections {
  readonly database: number;
  readonly redis: number;
}

export function* votingWorker(start: ProcessStart): Sys<number> {
  let connections = start.resume as Connections | undefined;
  if (!connections) {
    const database = yield* openDatabase();
    const redis = yield* openRedis();
    if (redis === undefined) return 1;
    connections = { database, redis };
  }
  for (let first = start.resume !== undefined; ; first = false) {
    if (!first) yield* sys.checkpoint(connections);
    const reply = yield* askRedis(connections.redis, ['LPOP', 'votes']);
    if (reply === undefined) {
      yield* sys.write(1, 'Reconnecting Redis\n');
      yield* sys.close(connections.redis);
      const redis = yield* openRedis();
      if (redis === undefined) return 1;
      connections = { ...connections, redis };
      continue;
    }
    const vote = bulkText(reply);
    if (vote === undefined) yield* sys.sleep(SECOND_US);
    else connections = { ...connections, database: yield* count(connections.database, vote) };
  }
}

function* openDatabase(): Sys<number> {
  for (;;) {
    const fd = yield* connectTo(DATABASE);
    if (typeof fd === 'number') {
      yield* sys.write(2, 'Connected to db\n');
      yield* ask(fd, TABLE);
      return fd;
    }
    yield* sys.write(2, 'Waiting for db\n');
    yield* sys.sleep(SECOND_US);
  }
}

function* openRedis(): Sys<number | undefined> {
  const found = yield* sys.attemptExcept(sys.resolve('redis'), 'EINTR');
  if (found instanceof SysError) {
    const reason = 'Name or service not known';
    yield* sys.write(2, `System.AggregateException: One or more errors occurred. (${reason})\n`);
    return undefined;
  }
  const address = found.addresses[0] ?? 'redis';
  yield* sys.write(1, `Found redis at ${address}\n`);
  for (;;) {
    yield* sys.write(2, 'Connecting to redis\n');
    const result = yield* sys.attemptExcept(sys.connect(address, 6379), 'EINTR');
    if (!(result instanceof SysError)) return result;
    yield* sys.write(2, 'Waiting for redis\n');
    yield* sys.sleep(SECOND_US);
  }
}

/** Who votes again changes the vote. Answers the connection, which may be a new one. */
function* count(database: number, text: string): Sys<number> {
  const given = voteOf(unpacked(text));
  const { voter_id: voter, vote } = given;
  yield* sys.write(1, `Processing vote for '${vote}' by '${voter}'\n`);
  const quoted = (word: string) => `'${word.replaceAll("'", "''")}'`;
  const insert = `INSERT INTO votes (id, vote) VALUES (${quoted(voter)}, ${quoted(vote)})`;
  const answers = yield* ask(database, insert);
  if (!answers) {
    yield* sys.write(1, 'Reconnecting DB\n');
    yield* sys.close(database);
    return yield* openDatabase();
  }
  if (answers[0]?.error)
    yield* ask(database, `UPDATE votes SET vote = ${quoted(vote)} WHERE id = ${quoted(voter)}`);
  return database;
}

function voteOf(text: string): { readonly voter_id: string; readonly vote: string } {
  try {
    const value = JSON.parse(text) as Readonly<Record<string, unknown>> | null;
    const { voter_id: voter, vote } = value ?? {};
    const given = (part: unknown) => (typeof part === 'string' ? part : '');
    return { voter_id: given(voter), vote: given(vote) };
  } catch (error) {
    if (error instanceof SyntaxError) return { voter_id: '', vote: '' };
    throw error;
  }
}
