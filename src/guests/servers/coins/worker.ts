/**
 * The worker of DockerCoins, `python worker.py`: asks rng for bytes, has hasher hash them, and where the
 * hash begins with a zero it is a coin, which goes into redis.
 *
 * Knowingly different: of a Python traceback its log has only the last line.
 */
import { decodeUtf8, SECOND_US } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { python } from '../../python/index.ts';
import { askRedis } from '../redis/client.ts';
import { textOfBytes } from '../socket-server.ts';
import { connectByName, request } from './network.ts';

const NO_BYTES = new Uint8Array(0);

interface Work {
  readonly deadline: number;
  readonly loops: number;
}

export function* coinsWorker(start: ProcessStart): Sys<number> {
  if (start.argv[1] !== 'worker.py') return yield* python(start);
  let work = (start.resume as Work | undefined) ?? { deadline: 0, loops: 0 };
  for (let first = start.resume !== undefined; ; first = false) {
    if (!first) yield* sys.checkpoint(work);
    const next = yield* loop(work);
    if (typeof next !== 'string') {
      work = next;
      continue;
    }
    yield* log('ERROR', `In work loop:\n${next}`);
    yield* log('ERROR', 'Waiting 10s and restarting.');
    yield* sys.sleep(10 * SECOND_US);
    work = { deadline: 0, loops: 0 };
  }
}

function* log(level: string, text: string): Sys<void> {
  yield* sys.write(2, `${level}:__main__:${text}\n`);
}

/** One unit of work; what went wrong, if something did. */
function* loop({ deadline, loops }: Work): Sys<Work | string> {
  const { unixUs } = yield* sys.clock();
  const isDue = unixUs > deadline;
  if (isDue) {
    yield* log('INFO', `${loops} units of work done, updating hash counter`);
    const reply = yield* tell(['INCRBY', 'hashes', String(loops)]);
    if (reply === undefined)
      return 'redis.exceptions.ConnectionError: Error connecting to redis:6379.';
  }
  yield* sys.sleep(SECOND_US / 10);
  const bytes = yield* request('rng', 'GET /32', NO_BYTES);
  if (!bytes) return noAnswer('rng', '/32');
  const answer = yield* request('hasher', 'POST /', bytes);
  if (!answer) return noAnswer('hasher', '/');
  const hash = decodeUtf8(answer);
  if (hash.startsWith('0')) {
    yield* log('INFO', `Coin found: ${hash.slice(0, 8)}...`);
    const reply = yield* tell(['HSET', 'wallet', hash, textOfBytes(bytes)]);
    if (reply?.startsWith(':0')) yield* log('INFO', 'We already had that coin');
  }
  return isDue ? { deadline: unixUs + SECOND_US, loops: 1 } : { deadline, loops: loops + 1 };
}

function noAnswer(host: string, url: string): string {
  return (
    `requests.exceptions.ConnectionError: HTTPConnectionPool(host='${host}', port=80): ` +
    `Max retries exceeded with url: ${url}`
  );
}

function* tell(words: readonly string[]): Sys<string | undefined> {
  const fd = yield* connectByName('redis', 6379);
  if (fd === undefined) return undefined;
  const reply = yield* askRedis(fd, words);
  yield* sys.close(fd);
  return reply;
}
