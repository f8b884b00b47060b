/**
 * httpbin 0.9.2 behind gunicorn 19.9, as `kennethreitz/httpbin` runs it: what a request was, said back. The
 * page at `/` and what no lesson asks for (images, caches, cookies, encodings) is not simulated.
 */
import { decodeUtf8, encodeUtf8, wordTable } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  catchSignals,
  httpDate,
  keepsAlive,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from './http-server.ts';

const PORT = 80;
/** The defaults of gunicorn's gevent worker. */
const GUNICORN = { workers: 1000, idleUs: 2_000_000, drainsOn: ['TERM'] } as const;
/** `/delay/N` waits no longer. */
const DELAY_S_MAX = 10;

const PHRASES: Readonly<Record<string, string>> = wordTable({
  200: 'OK',
  201: 'CREATED',
  202: 'ACCEPTED',
  204: 'NO CONTENT',
  301: 'MOVED PERMANENTLY',
  302: 'FOUND',
  400: 'BAD REQUEST',
  401: 'UNAUTHORIZED',
  403: 'FORBIDDEN',
  404: 'NOT FOUND',
  405: 'METHOD NOT ALLOWED',
  418: "I'M A TEAPOT",
  429: 'TOO MANY REQUESTS',
  500: 'INTERNAL SERVER ERROR',
  501: 'NOT IMPLEMENTED',
  502: 'BAD GATEWAY',
  503: 'SERVICE UNAVAILABLE',
  504: 'GATEWAY TIMEOUT',
});

export function* httpbin(start: ProcessStart): Sys<number> {
  let state = start.resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    const listener = yield* sys.listen('0.0.0.0', PORT);
    const pid = yield* sys.getpid();
    yield* log(pid, 'Starting gunicorn 19.9.0');
    yield* log(pid, `Listening at: http://0.0.0.0:${PORT} (${pid})`);
    yield* log(pid, 'Using worker: gevent');
    state = { listener, connections: [], accepted: 0 };
  }
  const signal = yield* serve(state, undefined, answer, start.resume !== undefined, GUNICORN);
  const pid = yield* sys.getpid();
  yield* log(pid, `Handling signal: ${signal.toLowerCase()}`);
  yield* log(pid, 'Shutting down: Master');
  return 0;
}

function* log(pid: number, text: string): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const time = new Date(Math.floor(unixUs / 1000)).toISOString().slice(0, 19).replace('T', ' ');
  yield* sys.write(2, `[${time} +0000] [${pid}] [INFO] ${text}\n`);
}

interface Answer {
  readonly status: number;
  readonly value?: unknown;
  readonly text?: string;
  readonly headers?: readonly string[];
}

function* answer(request: HttpRequest): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const { status, value, text, headers = [] } = yield* answerTo(request);
  const type = value === undefined ? 'text/html; charset=utf-8' : 'application/json';
  const shown = value === undefined ? (text ?? '') : `${JSON.stringify(value, undefined, 2)}\n`;
  const body = encodeUtf8(shown);
  const close = !keepsAlive(request);
  const head = [
    `HTTP/1.1 ${status} ${PHRASES[String(status)] ?? 'UNKNOWN'}`,
    'Server: gunicorn/19.9.0',
    `Date: ${httpDate(unixUs)}`,
    `Connection: ${close ? 'close' : 'keep-alive'}`,
    `Content-Type: ${type}`,
    ...headers,
    `Content-Length: ${body.length}`,
    'Access-Control-Allow-Origin: *',
    'Access-Control-Allow-Credentials: true',
  ].join('\r\n');
  return { head, body: request.method === 'HEAD' ? new Uint8Array() : body, close };
}

const METHOD_PAGES = new Set(['get', 'post', 'put', 'patch', 'delete']);

function* answerTo(request: HttpRequest): Sys<Answer> {
  const [path = '', query = ''] = request.target.split(/\?(.*)/s);
  const [, page = '', word = ''] = path.split('/');
  const whole = requestSaidBack(request, query);
  if (page === 'anything') return { status: 200, value: whole };
  if (METHOD_PAGES.has(page) && word === '') {
    if (request.method.toLowerCase() !== page && !(request.method === 'HEAD' && page === 'get'))
      return { status: 405, text: errorPage(405, 'Method Not Allowed', NOT_ALLOWED) };
    const { args, headers, origin, url } = whole;
    if (page === 'get') return { status: 200, value: { args, headers, origin, url } };
    const { method: _, ...body } = whole;
    return { status: 200, value: body };
  }
  if (page === 'headers') return { status: 200, value: { headers: whole.headers } };
  if (page === 'ip') return { status: 200, value: { origin: whole.origin } };
  if (page === 'user-agent')
    return { status: 200, value: { 'user-agent': request.headers['user-agent'] ?? null } };
  if (page === 'uuid') return { status: 200, value: { uuid: yield* uuid() } };
  if (page === 'status' && /^\d{3}$/.test(word)) return { status: Number(word) };
  if (page === 'delay' && /^\d+(?:\.\d+)?$/.test(word)) {
    yield* sys.sleep(Math.min(DELAY_S_MAX, Number(word)) * 1_000_000);
    const { method: _, json: _json, ...slow } = whole;
    return { status: 200, value: slow };
  }
  if (page === '' || KNOWN.has(page)) {
    const message = `httpbin: not simulated: ${path}\n`;
    yield* sys.recordNotSimulated(message);
    return { status: 501, text: message };
  }
  return { status: 404, text: errorPage(404, 'Not Found', NOT_FOUND) };
}

const KNOWN = new Set(
  (
    'absolute-redirect base64 basic-auth bearer brotli bytes cache cookies deflate deny digest-auth ' +
    'drip encoding etag forms gzip hidden-basic-auth html image json legacy links range redirect ' +
    'redirect-to relative-redirect response-headers robots.txt spec.json stream stream-bytes xml'
  ).split(' '),
);

const NOT_FOUND =
  'The requested URL was not found on the server.  If you entered the URL manually please check ' +
  'your spelling and try again.';
const NOT_ALLOWED = 'The method is not allowed for the requested URL.';

const errorPage = (status: number, title: string, text: string) =>
  `<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<title>${status} ${title}</title>\n` +
  `<h1>${title}</h1>\n<p>${text}</p>\n`;

/** Keys as the real one sorts them. */
function requestSaidBack(request: HttpRequest, query: string) {
  const text = decodeUtf8(request.body);
  const isForm = /^application\/x-www-form-urlencoded/i.test(request.headers['content-type'] ?? '');
  return {
    args: fieldsOf(query),
    data: isForm ? '' : text,
    files: {},
    form: isForm ? fieldsOf(text) : {},
    headers: headersOf(request),
    json: jsonOf(text),
    method: request.method,
    origin: request.headers['x-forwarded-for'] ?? request.peer.address,
    url: `http://${request.headers['host'] ?? 'localhost'}${request.target}`,
  };
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return null;
  }
}

const decoded = (text: string) => {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
};

function fieldsOf(query: string): Record<string, string | string[]> {
  const fields = new Map<string, string[]>();
  for (const part of query.split('&')) {
    if (part === '') continue;
    const [name = '', value = ''] = part.split(/=(.*)/s).map(decoded);
    fields.set(name, [...(fields.get(name) ?? []), value]);
  }
  const names = [...fields.keys()].sort();
  return Object.fromEntries(
    names.map((name) => {
      const values = fields.get(name)!;
      return [name, values.length === 1 ? values[0]! : values];
    }),
  );
}

/** WSGI has lost the case of the names. */
function headersOf(request: HttpRequest): Record<string, string> {
  const title = (name: string) => name.replace(/(^|-)([a-z])/g, (all) => all.toUpperCase());
  const names = Object.keys(request.headers).filter((name) => name !== 'connection');
  return Object.fromEntries(names.sort().map((name) => [title(name), request.headers[name]!]));
}

function* uuid(): Sys<string> {
  const bytes = yield* sys.random(16);
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
