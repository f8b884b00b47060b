/**
 * The results page of the voting application: `node server.js`, which counts the votes in its database.
 *
 * Knowingly different: it counts when it is asked, and the page does not change by itself.
 */
import { encodeUtf8, SECOND_US } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { node } from '../../javascript/index.ts';
import {
  NODE_HOOKS,
  catchSignals,
  httpDate,
  keepsAlive,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from '../http-server.ts';
import { ask, connectTo } from '../postgres/connection.ts';
import { DATABASE } from './database.ts';
import { resultPage } from './pages.ts';

export function* votingResult(start: ProcessStart): Sys<number> {
  if (start.argv[1] !== 'server.js') return yield* node(start);
  const port = Number(start.env['PORT'] ?? 4000);
  let state = start.resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    const listener = yield* sys.listen('::', port);
    yield* sys.write(1, `App running on port ${port}\n`);
    const fds = [1, 2].map((fd) => [fd, fd] as const);
    yield* sys.spawn({ program: 'voting-wait', argv: ['node'], env: start.env, fds });
    state = { listener, connections: [], accepted: 0 };
  }
  yield* serve(state, undefined, answer, start.resume !== undefined, NODE_HOOKS);
  return 0;
}

/** Tries the database each second until it is there, beside the server. */
export function* votingWait(): Sys<number> {
  for (;;) {
    yield* sys.turn('database', undefined);
    const fd = yield* connectTo(DATABASE);
    if (typeof fd === 'number') break;
    yield* sys.write(2, 'Waiting for db\n');
    yield* sys.sleep(SECOND_US);
  }
  yield* sys.write(1, 'Connected to db\n');
  return 0;
}

function* answer(request: HttpRequest): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const isPage = request.target === '/' || request.target === '/index.html';
  const { a, b } = isPage ? yield* countVotes() : { a: 0, b: 0 };
  const body = encodeUtf8(isPage ? resultPage(a, b) : `Cannot GET ${request.target}\n`);
  const close = !keepsAlive(request);
  const head = [
    isPage ? 'HTTP/1.1 200 OK' : 'HTTP/1.1 404 Not Found',
    'X-Powered-By: Express',
    'Content-Type: text/html; charset=utf-8',
    `Content-Length: ${body.length}`,
    `Date: ${httpDate(unixUs)}`,
    `Connection: ${close ? 'close' : 'keep-alive'}`,
  ].join('\r\n');
  return { head, body, close };
}

function* countVotes(): Sys<{ a: number; b: number }> {
  const votes = { a: 0, b: 0 };
  const fd = yield* connectTo(DATABASE);
  if (typeof fd !== 'number') return votes;
  const answers = yield* ask(fd, 'SELECT vote, COUNT(id) AS count FROM votes GROUP BY vote');
  yield* sys.close(fd);
  const error = answers?.[0]?.error;
  if (error) yield* sys.write(2, `Error performing query: error: ${error['M']}\n`);
  for (const [vote, count] of answers?.[0]?.rows ?? [])
    if (vote === 'a' || vote === 'b') votes[vote] = Number(count);
  return votes;
}
