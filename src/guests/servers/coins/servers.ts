/**
 * The servers of DockerCoins, the application of Jérôme Petazzoni's lessons on orchestration: rng gives
 * random bytes, hasher hashes, webui tells how quickly coins are found. rng and hasher take a tenth of a
 * second for an answer. rng gives one at a time, which is what the lesson is about.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { sha256Hex } from '../../../docker/content/index.ts';
import { node } from '../../javascript/index.ts';
import { python } from '../../python/index.ts';
import {
  NODE_HOOKS,
  catchSignals,
  httpDate,
  keepsAlive,
  logTime,
  serve,
  type Hooks,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type Memory,
  type ServerState,
} from '../http-server.ts';
import { askRedis, bulkText } from '../redis/client.ts';
import { connectByName } from './network.ts';

const DELAY_US = 100_000;

function* run(
  start: ProcessStart,
  hello: readonly (readonly [fd: number, text: string])[],
  handler: HttpHandler<undefined>,
  hooks: Hooks<undefined>,
): Sys<void> {
  let state = start.resume as ServerState | undefined;
  if (!state) {
    const listener = yield* sys.listen('0.0.0.0', 80);
    for (const [fd, text] of hello) yield* sys.write(fd, text);
    state = { listener, connections: [], accepted: 0 };
  }
  yield* serve(state, undefined, handler, start.resume !== undefined, hooks);
}

/** `python rng.py` */
export function* coinsRng(start: ProcessStart): Sys<number> {
  if (start.argv[1] !== 'rng.py') return yield* python(start);
  const notes =
    ' * Serving Flask app "rng" (lazy loading)\n * Environment: production\n' +
    '   WARNING: This is a development server. Do not use it in a production deployment.\n' +
    '   Use a production WSGI server instead.\n * Debug mode: off\n';
  const address = ' * Running on http://0.0.0.0:80/ (Press CTRL+C to quit)\n';
  yield* run(start, [[1, notes], [2, address]], giveBytes, { workers: 1 }); // prettier-ignore
  return 0;
}

function* giveBytes(request: HttpRequest): Sys<HttpResponse> {
  const count = /^\/(\d+)$/.exec(request.target)?.[1];
  const { nodename } = yield* sys.uname();
  let status = '200 OK';
  let body = encodeUtf8(`RNG running on ${nodename}\n`);
  if (count !== undefined) {
    yield* sys.sleep(DELAY_US);
    body = yield* sys.random(Number(count));
  } else if (request.target !== '/') {
    status = '404 NOT FOUND';
    body = encodeUtf8('<!doctype html>\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n');
  }
  const { unixUs } = yield* sys.clock();
  const day = logTime(unixUs).replace(/^(\d+)\/(\w+)\/(\d+):(\S+) .*/, '$1/$2/$3 $4');
  const line = `"${request.method} ${request.target} ${request.version}" ${status.slice(0, 3)} -`;
  yield* sys.write(2, `${request.peer.address} - - [${day}] ${line}\n`);
  const type = count === undefined ? 'text/html; charset=utf-8' : 'application/octet-stream';
  const head =
    `HTTP/1.0 ${status}\r\nContent-Type: ${type}\r\nContent-Length: ${body.length}\r\n` +
    `Server: Werkzeug/1.0.1 Python/3.8.5\r\nDate: ${httpDate(unixUs)}`;
  return { head, body, close: true };
}

/** `ruby hasher.rb` */
export function* coinsHasher(start: ProcessStart): Sys<number> {
  if (start.argv[1] !== 'hasher.rb') {
    yield* sys.sayNotSimulated('ruby: not simulated\n');
    return 1;
  }
  if (start.resume === undefined) yield* catchSignals(['TERM', 'INT']);
  const hello =
    '== Sinatra (v2.0.8.1) has taken the stage on 80 for development with backup from Thin\n' +
    'Thin web server (v1.7.2 codename Bachmanity)\nMaximum connections set to 1024\n' +
    'Listening on 0.0.0.0:80, CTRL+C to stop\n';
  // Sinatra runs Thin with EventMachine's pool of threads.
  yield* run(start, [[2, hello]], hash, { workers: 20, drainsOn: ['TERM', 'INT'] });
  yield* sys.write(2, 'Stopping ...\n== Sinatra has ended his set (crowd applauds)\n');
  return 0;
}

function* hash(request: HttpRequest): Sys<HttpResponse> {
  const isPost = request.method === 'POST';
  if (isPost) yield* sys.sleep(DELAY_US);
  const { nodename } = yield* sys.uname();
  const isKnown = request.target === '/';
  const text = isPost ? sha256Hex(request.body) : `HASHER running on ${nodename}\n`;
  const body = encodeUtf8(isKnown ? text : '<h1>Not Found</h1>\n');
  const { unixUs } = yield* sys.clock();
  const status = isKnown ? 200 : 404;
  const line = `"${request.method} ${request.target} ${request.version}" ${status} ${body.length}`;
  const spent = isPost ? '0.1004' : '0.0006';
  yield* sys.write(2, `${request.peer.address} - - [${logTime(unixUs)}] ${line} ${spent}\n`);
  const head =
    `HTTP/1.1 ${isKnown ? '200 OK' : '404 Not Found'}\r\n` +
    `Content-Type: text/${isPost ? 'plain' : 'html'};charset=utf-8\r\n` +
    `Content-Length: ${body.length}\r\nConnection: close\r\nServer: thin`;
  return { head, body, close: true };
}

/** `node webui.js` */
export function* coinsWebui(start: ProcessStart): Sys<number> {
  if (start.argv[1] !== 'webui.js') return yield* node(start);
  yield* run(start, [[1, 'WEBUI running on port 80\n']], showCoins, NODE_HOOKS);
  return 0;
}

/** What redis held when the page was last asked for. */
interface Count {
  readonly coins: number;
  readonly hashes: string | null;
  readonly now: number;
}

/** In place of a page whose scripts draw a curve. */
function page(count: Count, before: Count | undefined): string {
  const speed =
    before && (Number(count.hashes) - Number(before.hashes)) / Math.max(1, count.now - before.now);
  return (
    '<!doctype html>\n<html>\n<head>\n<meta charset="utf-8">\n<title>DockerCoin Miner WebUI</title>\n' +
    '<meta http-equiv="refresh" content="5">\n</head>\n<body>\n<h1>DockerCoin Miner WebUI</h1>\n' +
    `<h2>Current mining speed: ${speed === undefined ? '-' : `~${speed.toFixed(1)} hashes/second`}</h2>\n` +
    '</body>\n</html>\n'
  );
}

function* showCoins(request: HttpRequest, _config: undefined, memory: Memory): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  let status = '200 OK';
  let type = 'text/html';
  let text = '';
  if (request.target === '/json') {
    type = 'application/json';
    text = JSON.stringify(yield* countCoins(unixUs));
  } else if (request.target === '/index.html') {
    const count = yield* countCoins(unixUs);
    text = page(count, memory.value as Count | undefined);
    memory.value = count;
  } else {
    const isRoot = request.target === '/';
    status = isRoot ? '302 Found' : '404 Not Found';
    text = isRoot ? 'Found. Redirecting to /index.html' : `Cannot GET ${request.target}\n`;
  }
  const body = encodeUtf8(text);
  const line = `"${request.method} ${request.target} ${request.version}" ${status.slice(0, 3)}`;
  yield* sys.write(1, `${request.peer.address} - - [${logTime(unixUs)}] ${line} ${body.length}\n`);
  const close = !keepsAlive(request);
  const head = [
    `HTTP/1.1 ${status}`,
    'X-Powered-By: Express',
    ...(status.startsWith('302') ? ['Location: /index.html'] : []),
    `Content-Type: ${type}; charset=utf-8`,
    `Content-Length: ${body.length}`,
    `Date: ${httpDate(unixUs)}`,
    `Connection: ${close ? 'close' : 'keep-alive'}`,
  ].join('\r\n');
  return { head, body, close };
}

function* countCoins(unixUs: number): Sys<Count> {
  const now = Math.floor(unixUs / 1000) / 1000;
  const fd = yield* connectByName('redis', 6379);
  if (fd === undefined) {
    yield* sys.write(2, 'Redis error Error: getaddrinfo ENOTFOUND redis\n');
    return { coins: 0, hashes: null, now };
  }
  const coins = yield* askRedis(fd, ['HLEN', 'wallet']);
  const hashes = yield* askRedis(fd, ['GET', 'hashes']);
  yield* sys.close(fd);
  return { coins: Number(coins?.slice(1) ?? 0), hashes: bulkText(hashes ?? '') ?? null, now };
}
