/**
 * curl 7.88.1 for HTTP and HTTPS. Models the messages and exit codes of `src/tool_operate.c`, `lib/http.c` and
 * `lib/connect.c`.
 */
import { encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import { HttpReader, type HttpHead } from '../../../api/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { asQuery, readBody, type Body } from './curl-body.ts';
import { CookieJar } from './curl-cookies.ts';
import {
  close,
  connect,
  connectDeadline,
  connectTimedOut,
  CurlFault,
  keep,
  limitOf,
  note,
  now,
  reuse,
  until,
  type Connection,
  type Pool,
  type Transfer,
  type Url,
} from './curl-connect.ts';
import { parseOptions, reportIgnored, urlsOf, URLS_MAX, UsageFault } from './curl-options.ts';
import { secure } from './curl-tls.ts';
import { redirected, wholeAddress } from './redirects.ts';
import { lengthOf, sendRequest, type Part } from './upload.ts';
import { statOrNone } from '../files/paths.ts';
import { repeat, SCANNING } from '../stream.ts';
import { type Context, type Options, type Tool } from '../tool.ts';

const AGENT = 'curl/7.88.1';
function parseUrl(text: string): Url {
  const match =
    /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):\/\/)?(?:([^@/?#]*)@)?(\[[^\]]*\]|[^:/?#]*)(?::(\d*))?([/?#].*)?$/.exec(
      text,
    );
  if (!match || match[3] === '')
    throw new CurlFault(3, 'URL using bad/illegal format or missing URL');
  const scheme = (match[1] ?? 'http').toLowerCase();
  const secure = scheme === 'https';
  if (scheme !== 'http' && !secure) {
    throw new CurlFault(1, `Protocol "${scheme}" not supported or disabled in libcurl`);
  }
  const port = match[4] ? Number(match[4]) : secure ? 443 : 80;
  if (port > 65535) throw new CurlFault(3, 'URL using bad/illegal format or missing URL');
  let path = (match[5] ?? '/').replace(/#.*$/, '');
  if (!path.startsWith('/')) path = `/${path}`;
  const url = {
    host: match[3]!,
    port,
    secure,
    path: path.replace(/ /g, '%20'),
    text: match[1] ? text : `http://${text}`,
  };
  return match[2] === undefined ? url : { ...url, user: match[2] };
}

interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: readonly Part[];
}

function pathOf({ url, body, options }: Transfer): string {
  if (body && options.flags.has('G'))
    return `${url.path}${url.path.includes('?') ? '&' : '?'}${asQuery(body)}`;
  return body?.kind === 'upload' && url.path.endsWith('/') ? url.path + body.fileName : url.path;
}

function buildRequest(t: Transfer): Request {
  const { options, url } = t;
  const body = options.flags.has('G') ? undefined : t.body;
  const usual = body?.kind === 'upload' ? 'PUT' : body ? 'POST' : 'GET';
  const method = options.values.get('X') ?? (options.flags.has('I') ? 'HEAD' : usual);
  const headers: [string, string][] = [
    ['Host', url.port === (url.secure ? 443 : 80) ? url.host : `${url.host}:${url.port}`],
  ];
  const user = options.values.get('u') ?? url.user;
  if (user !== undefined) headers.push(['Authorization', `Basic ${toBase64(encodeUtf8(user))}`]);
  const range = t.resumesAt > 0 ? `${t.resumesAt}-` : options.values.get('r');
  if (range !== undefined) headers.push(['Range', `bytes=${range}`]);
  headers.push(['User-Agent', options.values.get('A') ?? AGENT]);
  if (body?.kind === 'json')
    headers.push(['Content-Type', body.type], ['Accept', 'application/json']);
  else headers.push(['Accept', '*/*']);
  if (options.values.has('e')) headers.push(['Referer', options.values.get('e')!]);
  const cookie = t.cookies.for(url);
  if (cookie !== '') headers.push(['Cookie', cookie]);
  for (const [name, value] of options.all) {
    if (name !== 'H') continue;
    const cut = value!.indexOf(':');
    if (cut < 0) continue;
    const key = value!.slice(0, cut);
    const at = headers.findIndex(([h]) => h.toLowerCase() === key.toLowerCase());
    const text = value!.slice(cut + 1).trim();
    if (at >= 0) headers.splice(at, 1);
    if (text !== '') headers.splice(at >= 0 ? at : headers.length, 0, [key, text]);
  }
  if (body) {
    const length = lengthOf(body.parts);
    if (length === undefined && options.flags.has('0'))
      throw new CurlFault(25, 'Chunky upload is not supported by HTTP 1.0');
    headers.push(
      length === undefined ? ['Transfer-Encoding', 'chunked'] : ['Content-Length', String(length)],
    );
    // `-H Content-Type:` removes the default.
    const isGiven = options.all.some(
      ([name, text]) => name === 'H' && /^content-type:/i.test(text!),
    );
    if (body.type !== '' && body.kind !== 'json' && !isGiven)
      headers.push(['Content-Type', body.type]);
    if (body.kind === 'upload') headers.push(['Expect', '100-continue']);
  }
  return { method, path: pathOf(t), headers, body: body?.parts ?? [] };
}

function timedOut({ head, download: { bytes } }: Transfer, ms: number): string {
  const sizes = head?.length === undefined ? bytes : `${bytes} out of ${head.length}`;
  return `Operation timed out after ${ms} milliseconds with ${sizes} bytes received`;
}

/** The `-o` or `-O` file; undefined for stdout. */
function outputPath({ options, url }: Transfer): string | undefined {
  const own = options.flags.has('O')
    ? url.path.replace(/\?.*$/, '').replace(/^.*\//, '')
    : undefined;
  const path = options.values.get('o') ?? own;
  if (path === undefined || path === '-') return undefined;
  if (path === '') throw new CurlFault(23, 'Remote file name has no length!');
  const folder = options.values.get('output-dir');
  return folder === undefined ? path : `${folder}/${path}`;
}

function* prepareOutput(t: Transfer): Sys<void> {
  const path = outputPath(t);
  if (path === undefined) return;
  if (t.options.flags.has('create-dirs')) yield* sys.makeParents(path, 0o750);
  const resume = t.options.values.get('C');
  const size = resume === '-' ? ((yield* statOrNone(path))?.size ?? 0) : Number(resume ?? 0);
  t.resumesAt = size;
}

/**
 * Returns the output descriptor, opening the output file on first use. A transfer that fails before its first
 * byte therefore leaves the file untouched.
 */
function* output(t: Transfer): Sys<number> {
  const path = outputPath(t);
  if (path === undefined) return 1;
  if (t.download.file !== undefined) return t.download.file;
  const how = t.resumesAt > 0 ? { append: true } : { truncate: true };
  const result = yield* sys.attempt(sys.open(path, { write: true, create: true, ...how }));
  if (!(result instanceof SysError)) return (t.download.file = result);
  throw new CurlFault(23, 'Failure writing output to destination');
}

/** `-J`: uses the filename supplied by the server. */
function* rename(t: Transfer): Sys<void> {
  const path = outputPath(t);
  const name = /^content-disposition:.*filename="?([^";\r\n]+)/im.exec(t.head?.text ?? '')?.[1];
  if (!t.options.flags.has('J') || path === undefined || name === undefined) return;
  yield* sys.rename(path, path.replace(/[^/]*$/, name.replace(/^.*\//, '')));
}

function* showHead(t: Transfer, head: HttpHead): Sys<void> {
  const lines = head.text.split('\r\n').filter((l) => l !== '');
  for (const line of lines) yield* note(t, `< ${line}\r\n`);
  yield* note(t, '< \r\n');
  const { flags } = t.options;
  const text = `${lines.join('\r\n')}\r\n\r\n`;
  if (flags.has('i') || flags.has('I')) yield* sys.write(yield* output(t), text);
  const dump = t.options.values.get('D');
  if (dump === '-') yield* sys.write(1, text);
  else if (dump !== undefined) yield* sys.writeFile(dump, text);
  yield* t.cookies.take(text, t.url);
}

/** Sends one request and receives its response, on a kept connection if there is one. */
function* exchange(t: Transfer): Sys<void> {
  const kept = yield* reuse(t);
  if (kept && (yield* exchangeOn(t, kept, undefined))) return;
  const deadlineUs = yield* connectDeadline(t);
  yield* exchangeOn(t, yield* connect(t, deadlineUs), deadlineUs);
}

/** Only a new connection has a deadline for its handshake. Returns false if a kept one turns out to be closed. */
function* exchangeOn(
  t: Transfer,
  connection: Connection,
  handshakeUs: number | undefined,
): Sys<boolean> {
  const { fd } = connection;
  const request = buildRequest(t);
  const reader = new HttpReader(request.method === 'HEAD' ? 'no body' : 'answer');
  const tlsTimedOut =
    handshakeUs === t.deadlineUs ? connectTimedOut : () => 'SSL connection timeout';
  try {
    const failed = yield* sys.attempt(
      function* () {
        if (t.url.secure && handshakeUs !== undefined)
          yield* until(t, handshakeUs, secure(t, fd), tlsTimedOut);
        yield* until(t, t.deadlineUs, converse(t, fd, request, reader), (ms) => timedOut(t, ms));
      },
      'ECONNRESET',
      'EPIPE',
      'ETIMEDOUT',
    );
    if (handshakeUs === undefined && !reader.head && reader.rest.length === 0) {
      yield* note(t, '* Connection died, retrying a fresh connect (retry count: 1)\n');
      return false;
    }
    const fault = faultOf(t, reader, failed);
    if (!fault) return true;
    yield* note(t, `* ${fault.message}\n`);
    throw fault;
  } finally {
    yield* (reader.leavesOpen ? keep : close)(t, connection);
  }
}

function faultOf(t: Transfer, { head, done }: HttpReader, failed: unknown): CurlFault | undefined {
  if (failed instanceof SysError) {
    const why = failed.errno === 'ETIMEDOUT' ? 'timed out' : 'reset by peer';
    return new CurlFault(56, `Recv failure: Connection ${why}`);
  }
  if (!head) return new CurlFault(52, 'Empty reply from server');
  if (done) return undefined;
  const left =
    head.length === undefined
      ? 'outstanding read data remaining'
      : `${head.length - t.download.bytes} bytes remaining to read`;
  return new CurlFault(18, `transfer closed with ${left}`);
}

const START = encodeUtf8('HTTP/');
/**
 * True if these bytes could start an HTTP response. False if curl has reached a non-HTTP server, such as a
 * database.
 */
const isHttp = (begun: Uint8Array): boolean =>
  START.every((byte, at) => at >= begun.length || begun[at] === byte);

function* converse(t: Transfer, fd: number, request: Request, reader: HttpReader): Sys<void> {
  const lines = [
    `${request.method} ${request.path} HTTP/${t.options.flags.has('0') ? '1.0' : '1.1'}`,
    ...request.headers.map(([k, v]) => `${k}: ${v}`),
  ];
  for (const line of lines) yield* note(t, `> ${line}\r\n`);
  yield* note(t, '> \r\n');
  const head = encodeUtf8(`${lines.join('\r\n')}\r\n\r\n`);
  yield* sendRequest(t.tool, head, request.body, (bytes) => sys.write(fd, bytes));
  let isOpen = true;
  while (isOpen && !reader.head) isOpen = yield* receive(t, fd, reader);
  if (!isOpen) return;
  const { download } = t;
  const how = { states: [reader, download], cost: SCANNING, progress: () => download.bytes };
  yield* repeat(t.tool, how, () => receive(t, fd, reader));
}

/** Handles the next bytes of the response. Returns false at its end. */
function* receive(t: Transfer, fd: number, reader: HttpReader): Sys<boolean> {
  const bytes = yield* sys.read(fd);
  if (bytes.length > 0 && t.firstByteUs === 0) t.firstByteUs = (yield* now()) - t.startUs;
  const isShown = reader.head !== undefined;
  const body = bytes.length === 0 ? reader.end() : reader.feed(bytes);
  if (!reader.head && !isHttp(reader.rest))
    throw new CurlFault(1, 'Received HTTP/0.9 when not allowed');
  if (reader.head && !isShown) {
    t.head = reader.head;
    yield* showHead(t, reader.head);
  }
  if (body.length > 0) yield* takeBody(t, body);
  if (reader.done || bytes.length === 0) return false;
  // A stream that never pauses would never reach the deadline.
  if (t.deadlineUs !== Infinity && (yield* now()) >= t.deadlineUs) throw new SysError('ETIMEDOUT');
  return true;
}

function* takeBody(t: Transfer, body: Uint8Array): Sys<void> {
  t.download.bytes += body.length;
  const failing = t.options.flags.has('f') && (t.head?.status ?? 0) >= 400;
  const following = t.options.flags.has('L') && t.head?.location !== undefined;
  if (failing || following) return;
  if (t.apart) yield* note(t, `{ [${body.length} bytes data]\n`);
  const done = yield* sys.attempt(sys.write(yield* output(t), body));
  if (done instanceof SysError) {
    throw new CurlFault(23, 'Failure writing output to destination');
  }
}

const METER_HEAD =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n' +
  '                                 Dload  Upload   Total   Spent    Left  Speed\n';

function meterLine(bytes: number, us: number): string {
  const speed = bytes === 0 ? 0 : Math.floor(bytes / (us / 1e6));
  const shown = (n: number, width: number) =>
    (n < 100_000 ? String(n) : `${Math.floor(n / 1024)}k`).padStart(width);
  const percent = bytes === 0 ? '  0' : '100';
  const time =
    us < 1e6
      ? '--:--:--'
      : ` 0:${String(Math.floor(us / 60e6) % 60).padStart(2, '0')}:${String(Math.floor(us / 1e6) % 60).padStart(2, '0')}`;
  return `\r${percent} ${shown(bytes, 5)} ${percent.padStart(4)} ${shown(bytes, 5)}    0     0 ${shown(speed, 6)}      0 --:--:-- ${time} --:--:-- ${shown(speed, 5)}`;
}

function writeOut(t: Transfer, format: string, us: number, code: number): string {
  const seconds = (value: number) => (value / 1e6).toFixed(6);
  const known: Record<string, string> = {
    http_code: String(t.head?.status ?? 0).padStart(3, '0'),
    response_code: String(t.head?.status ?? 0).padStart(3, '0'),
    time_total: seconds(us),
    time_connect: seconds(t.connectUs),
    time_namelookup: seconds(Math.min(t.connectUs, 20)),
    time_pretransfer: seconds(t.connectUs),
    time_starttransfer: seconds(t.firstByteUs),
    size_download: String(t.download.bytes),
    speed_download: String(us > 0 ? Math.floor(t.download.bytes / (us / 1e6)) : 0),
    content_type: t.head?.type ?? '',
    url_effective: t.url.text + (/^[a-z]+:\/\/[^/]*$/i.test(t.url.text) ? '/' : ''),
    url: t.url.text,
    num_redirects: String(t.redirects),
    num_connects: String(t.connects),
    redirect_url: t.head?.location === undefined ? '' : wholeAddress(t.url, t.head.location),
    remote_ip: t.remote,
    remote_port: String(t.url.port),
    exitcode: String(code),
    method: t.options.values.get('X') ?? 'GET',
    scheme: t.url.secure ? 'HTTPS' : 'HTTP',
    http_version: '1.1',
  };
  return format
    .replace(/%\{(\w+)\}/g, (whole, name: string) => known[name] ?? whole)
    .replace(/\\([nrt\\])/g, (_, c: string) => ({ n: '\n', r: '\r', t: '\t', '\\': '\\' })[c]!)
    .replace(/%%/g, '%');
}

function* follow(t: Transfer): Sys<void> {
  const given = Number(t.options.values.get('max-redirs'));
  const most = Number.isInteger(given) ? given : 50;
  yield* exchange(t);
  while (
    t.options.flags.has('L') &&
    t.head?.location !== undefined &&
    t.head.status >= 300 &&
    t.head.status < 400
  ) {
    if (t.redirects === most) throw new CurlFault(47, `Maximum (${most}) redirects followed`);
    const place = t.head.location;
    // After a 301, 302 or 303 redirect, switch to GET and drop the body, as libcurl's `Curl_follow` does. An
    // upload (-T) drops its body only after a 303.
    if (t.head.status === 303 || (t.head.status < 303 && t.body?.kind !== 'upload'))
      t.body = undefined;
    t.redirects++;
    t.url = parseUrl(redirected(t.url, place));
    t.head = undefined;
    t.download.bytes = 0;
    yield* exchange(t);
  }
}

interface Wanted {
  readonly options: Options;
  readonly body: Body | undefined;
  readonly pool: Pool;
}

interface Outcome {
  readonly code: number;
  readonly head: HttpHead | undefined;
}

/** Transfers one URL. */
function* transfer(tool: Context, { options, body, pool }: Wanted, text: string): Sys<Outcome> {
  const silent = options.flags.has('s');
  const toFile = options.values.has('o') || options.flags.has('O');
  const apart = toFile || !(yield* sys.isatty(1));
  const meter = !silent && !options.flags.has('no-progress-meter') && apart;
  const startUs = yield* now();
  const t: Transfer = {
    tool,
    options,
    silent,
    verbose: options.flags.has('v'),
    meter,
    apart,
    startUs,
    deadlineUs: startUs + (limitOf(options, 'm') ?? Infinity),
    pool,
    connects: 0,
    connectUs: 0,
    firstByteUs: 0,
    head: undefined,
    download: { bytes: 0 },
    url: { host: '', port: 80, secure: false, path: '/', text },
    redirects: 0,
    remote: '',
    body,
    cookies: new CookieJar(options),
    resumesAt: 0,
  };
  let code = 0;
  try {
    t.url = parseUrl(text);
    if (meter) yield* sys.write(2, METER_HEAD + meterLine(0, 0));
    yield* t.cookies.load();
    yield* prepareOutput(t);
    yield* follow(t);
    yield* t.cookies.save();
    const status = t.head?.status ?? 0;
    const fault = status >= 400 && new CurlFault(22, `The requested URL returned error: ${status}`);
    if (fault && options.flags.has('f')) throw fault;
    // A response without a body creates an empty file.
    const out = yield* output(t);
    if (out !== 1) yield* sys.close(out);
    yield* rename(t);
    if (fault && options.flags.has('fail-with-body')) throw fault;
    if (meter) yield* sys.write(2, `${meterLine(t.download.bytes, (yield* now()) - startUs)}\n`);
  } catch (error) {
    if (!(error instanceof CurlFault)) throw error;
    if (error.code === 125) return yield* tool.notSimulated(error.message);
    ({ code } = error);
    if (meter && code !== 3 && code !== 1)
      yield* sys.write(2, `${meterLine(t.download.bytes, (yield* now()) - startUs)}\n`);
    if (!silent || options.flags.has('S'))
      yield* sys.write(2, `curl: (${code}) ${error.message}\n`);
  }
  const format = options.values.get('w');
  if (format !== undefined)
    yield* sys.write(1, writeOut(t, format, (yield* now()) - startUs, code));
  return { code, head: t.head };
}

const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
const RETRY_WAIT_S_MAX = 600;

/** The words of the warning, if `--retry` applies to this outcome. */
function problemOf({ flags }: Options, { code, head }: Outcome): string | undefined {
  if (code === 28 || code === 6) return ': timeout';
  if (code === 7 && flags.has('retry-connrefused')) return ': connection refused';
  if ((code === 0 || code === 22) && TRANSIENT_STATUSES.includes(head?.status ?? 0))
    return ': HTTP error';
  return code > 0 && flags.has('retry-all-errors') ? '(retrying all errors)' : undefined;
}

function* withRetries(tool: Context, wanted: Wanted, url: string): Sys<number> {
  const { options } = wanted;
  const retries = Number(options.values.get('retry')) || 0;
  for (let turn = 0; ; turn++) {
    const outcome = yield* transfer(tool, wanted, url);
    const problem = turn < retries ? problemOf(options, outcome) : undefined;
    if (problem === undefined) return outcome.code;
    const wait =
      Number(/^retry-after: *(\d+)\s*$/im.exec(outcome.head?.text ?? '')?.[1]) ||
      Number(options.values.get('retry-delay')) ||
      Math.min(2 ** turn, RETRY_WAIT_S_MAX);
    const text = `Problem ${problem}. Will retry in ${wait} seconds. ${retries - turn} retries left.`;
    // curl wraps a warning at 79 columns.
    if (!options.flags.has('s'))
      yield* sys.write(2, text.replace(/.{1,70}$|.{1,69} /g, 'Warning: $&\n'));
    yield* sys.sleep(wait * 1e6);
  }
}

function* run(tool: Context): Sys<number> {
  let options: Options;
  let body: Body | undefined;
  try {
    options = yield* parseOptions(tool);
    body = yield* readBody(options);
  } catch (error) {
    if (error instanceof CurlFault) {
      yield* sys.write(2, `curl: (${error.code}) ${error.message}\n`);
      return error.code;
    }
    if (!(error instanceof UsageFault)) throw error;
    if (error.message === '') return 2;
    yield* sys.write(
      2,
      `curl: ${error.message}\ncurl: try 'curl --help' or 'curl --manual' for more information\n`,
    );
    return 2;
  }
  if (options.flags.has('version') || options.flags.has('V')) {
    yield* sys.write(1, `${AGENT.replace('/', ' ')} (x86_64-pc-linux-gnu) libcurl/7.88.1\n`);
    return 0;
  }
  if (options.flags.has('h')) return yield* tool.notSimulated('--help');
  const urls = urlsOf(options);
  if (urls.length === 0) {
    yield* sys.write(
      2,
      `${tool.args.length > 0 ? 'curl: no URL specified!\n' : ''}curl: try 'curl --help' or 'curl --manual' for more information\n`,
    );
    return 2;
  }
  if (urls.length > URLS_MAX) return yield* tool.notSimulated(`more than ${URLS_MAX} URLs`);
  yield* reportIgnored(tool, options, urls.length);
  const pool = { kept: new Map(), made: 0 };
  let code = 0;
  for (const url of urls) code = yield* withRetries(tool, { options, body, pool }, url);
  return code;
}

export const curl: Tool = { name: 'curl', fixedName: true, plainHelp: true, run };
