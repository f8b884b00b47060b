/**
 * The front end of Docker's example voting application: a page with two buttons; a vote goes into a list
 * of redis. It runs under gunicorn, whose words its log has.
 */
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import {
  SysError,
  sys,
  type ProcessStart,
  type Sys,
  isUnresolved,
  errnoText,
} from '../../../linux/kernel/index.ts';
import { dial } from '../dial.ts';
import {
  catchSignals,
  httpDate,
  logTime,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from '../http-server.ts';
import { askRedis } from '../redis/client.ts';
import { packed } from '../socket-server.ts';
import { votePage } from './pages.ts';

interface Options {
  readonly a: string;
  readonly b: string;
}

/** Of gunicorn's workers, which are not simulated as processes. */
const WORKERS = [7, 8, 9, 10];

export function* votingVote(start: ProcessStart): Sys<number> {
  const options: Options = {
    a: start.env['OPTION_A'] ?? 'Cats',
    b: start.env['OPTION_B'] ?? 'Dogs',
  };
  let state = start.resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    yield* say('Starting gunicorn 21.2.0');
    const listener = yield* sys.listen('0.0.0.0', 80);
    yield* say('Listening at: http://0.0.0.0:80 (1)');
    yield* say('Using worker: sync');
    for (const pid of WORKERS) yield* say(`Booting worker with pid: ${pid}`, pid);
    state = { listener, connections: [], accepted: 0 };
  }
  const signal = yield* serve(state, options, answer, start.resume !== undefined, {
    workers: WORKERS.length,
    drainsOn: ['TERM'],
  });
  yield* say(`Handling signal: ${signal.toLowerCase()}`);
  yield* say('Shutting down: Master');
  return 0;
}

function* say(text: string, pid = 1): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const iso = new Date(Math.floor(unixUs / 1000)).toISOString();
  const stamp = `${iso.slice(0, 10)} ${iso.slice(11, 19)} +0000`;
  yield* sys.write(2, `[${stamp}] [${pid}] [INFO] ${text}\n`);
}

function* answer(request: HttpRequest, options: Options): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const pid = WORKERS[request.connection % WORKERS.length]!;
  const path = request.target.replace(/\?.*/, '');
  const known = /voter_id=(\w+)/.exec(request.headers['cookie'] ?? '')?.[1];
  const voter = known ?? (yield* newVoter());
  let status = path === '/' ? '200 OK' : '404 NOT FOUND';
  let vote: string | undefined;
  if (path === '/' && request.method === 'POST') {
    const form = decodeUtf8(request.body);
    vote = /(?:^|&)vote=([^&]*)/.exec(form)?.[1];
    if (vote === undefined) status = '400 BAD REQUEST';
    else {
      yield* say(`Received vote for ${vote}`, pid);
      const problem = yield* keep(voter, vote);
      if (problem !== undefined) {
        yield* say(`Exception on / [POST]\nredis.exceptions.ConnectionError: ${problem}`, pid);
        status = '500 INTERNAL SERVER ERROR';
      }
    }
  }
  const { nodename } = yield* sys.uname();
  const text = status.startsWith('2')
    ? votePage(options.a, options.b, nodename, vote)
    : `<!doctype html>\n<html lang=en>\n<title>${status}</title>\n<h1>${status.slice(4)}</h1>\n`;
  const body = encodeUtf8(text);
  const agent = request.headers['user-agent'] ?? '-';
  const line = `"${request.method} ${request.target} ${request.version}"`;
  yield* sys.write(
    1,
    `${request.peer.address} - - [${logTime(unixUs)}] ${line} ${status.slice(0, 3)} ${body.length} "-" "${agent}"\n`,
  );
  const head = [
    `HTTP/1.1 ${status}`,
    'Server: gunicorn',
    `Date: ${httpDate(unixUs)}`,
    'Connection: close',
    'Content-Type: text/html; charset=utf-8',
    `Content-Length: ${body.length}`,
    `Set-Cookie: voter_id=${voter}; Path=/`,
  ].join('\r\n');
  return { head, body, close: true };
}

function* newVoter(): Sys<string> {
  const bytes = yield* sys.random(8);
  return [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Why the vote could not be kept, if it could not. */
function* keep(voter: string, vote: string): Sys<string | undefined> {
  const fd = yield* sys.attemptExcept(dial('redis', 6379), 'EINTR');
  if (fd instanceof SysError) {
    if (isUnresolved(fd.errno))
      return `Error ${fd.errno === 'ENOTFOUND' ? -2 : -3} connecting to redis:6379. ${errnoText(fd.errno)}.`;
    return 'Error 111 connecting to redis:6379. Connection refused.';
  }
  const data = JSON.stringify({ voter_id: voter, vote });
  const reply = yield* askRedis(fd, ['RPUSH', 'votes', packed(data)]);
  yield* sys.close(fd);
  return reply === undefined ? 'Connection closed by server.' : undefined;
}
