/** Answers as nginx writes them: the order of its headers, its error pages, files with their ETags. */
import { encodeUtf8, NO_BYTES, oncePer } from '../../../lib/base/index.ts';
import {
  httpDate,
  keepsAlive,
  mediaType,
  type FoundFile,
  type HttpResponse,
} from '../http-server.ts';
import { timeUs } from './settings.ts';
import { fillIn, type Visit } from './visit.ts';

interface Versioned {
  /** "1.12.2" */
  readonly version: string;
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  206: 'Partial Content',
  301: 'Moved Permanently',
  302: 'Moved Temporarily',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  402: 'Payment Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  406: 'Not Acceptable',
  408: 'Request Time-out',
  409: 'Conflict',
  410: 'Gone',
  411: 'Length Required',
  412: 'Precondition Failed',
  413: 'Request Entity Too Large',
  414: 'Request-URI Too Large',
  415: 'Unsupported Media Type',
  416: 'Requested Range Not Satisfiable',
  421: 'Misdirected Request',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
  505: 'HTTP Version Not Supported',
  507: 'Insufficient Storage',
};
/** What nginx's own pages say where that is something else. */
const PAGE_TITLES: Readonly<Record<number, string>> = {
  302: 'Found',
  401: 'Authorization Required',
};

export const statusOf = ({ head: text }: HttpResponse): number =>
  parseInt(text.slice(text.indexOf(' ')), 10);

/** `return 444`: nginx hangs up without a word. */
export const NO_ANSWER: HttpResponse = { head: '', body: NO_BYTES, close: true };

export function head(
  { request, unixUs }: Visit,
  config: Versioned,
  status: number,
  headers: readonly string[],
): string {
  const connection = keepsAlive(request) ? 'keep-alive' : 'close';
  return [
    `HTTP/1.1 ${status} ${REASONS[status] ?? ''}`,
    `Server: nginx/${config.version}`,
    `Date: ${httpDate(unixUs)}`,
    ...headers.filter((line) => !isLate(line)),
    `Connection: ${connection}`,
    ...headers.filter(isLate),
  ].join('\r\n');
}

/** nginx writes Connection after Last-Modified and its own Location, before ETag. */
const isLate = (line: string) => line.startsWith('ETag:') || line.startsWith('Accept-Ranges:');

/** The last page for each parsed request head. Steady traffic asks for the same page many times in a second. */
const lastPage = oncePer((_headers: object): { inputs?: unknown[]; head?: string } => ({}));

export function filePage(
  visit: Visit,
  config: Versioned,
  name: string,
  found: Extract<FoundFile, { kind: 'file' }>,
): HttpResponse {
  const { request, location, unixUs } = visit;
  const inputs = [
    httpDate(unixUs),
    request.version,
    request.isLast,
    config.version,
    location.type,
    name,
    found.mtimeUs,
    found.data.length,
  ];
  const last = lastPage(request.headers);
  if (last.head && last.inputs?.every((input, i) => input === inputs[i]))
    return { head: last.head, body: found.data, close: !keepsAlive(request) };
  const page = newFilePage(visit, config, name, found);
  if (statusOf(page) === 200) Object.assign(last, { inputs, head: page.head });
  return page;
}

function newFilePage(
  visit: Visit,
  config: Versioned,
  name: string,
  found: Extract<FoundFile, { kind: 'file' }>,
): HttpResponse {
  const { request, location } = visit;
  const seconds = Math.floor(found.mtimeUs / 1_000_000);
  const modified = httpDate(found.mtimeUs);
  const etag = `"${seconds.toString(16)}-${found.data.length.toString(16)}"`;
  const close = !keepsAlive(request);
  if (
    request.headers['if-modified-since'] === modified ||
    request.headers['if-none-match'] === etag
  ) {
    const lines = [`Last-Modified: ${modified}`, `ETag: ${etag}`];
    return { head: head(visit, config, 304, lines), body: NO_BYTES, close };
  }
  const preset = location.type === 'text/plain' ? 'application/octet-stream' : location.type;
  const total = found.data.length;
  const range = rangeOf(request.headers['range'], total);
  if (range === 'none') {
    const refused = errorPage(visit, config, 416);
    return { ...refused, head: `${refused.head}\r\nContent-Range: bytes */${total}` };
  }
  const [from, to] = range ?? [0, total];
  const lines = [
    `Content-Type: ${mediaType(name, preset)}`,
    `Content-Length: ${to - from}`,
    `Last-Modified: ${modified}`,
    `ETag: ${etag}`,
  ];
  if (!range) lines.push('Accept-Ranges: bytes');
  const text = head(visit, config, range ? 206 : 200, lines);
  const part = range ? `\r\nContent-Range: bytes ${from}-${to - 1}/${total}` : '';
  return { head: text + part, body: found.data.subarray(from, to), close };
}

/**
 * The part of a file that is asked for: from where, up to where. Knowingly different: who asks for several
 * parts at once gets the whole.
 */
function rangeOf(
  text: string | undefined,
  total: number,
): readonly [number, number] | 'none' | undefined {
  const [, first = '', last = ''] = /^bytes=\s*(\d*)\s*-\s*(\d*)\s*$/.exec(text ?? '') ?? [];
  if (first === '' && last === '') return undefined;
  const from = first === '' ? Math.max(0, total - Number(last)) : Number(first);
  const to = first === '' || last === '' ? total : Math.min(total, Number(last) + 1);
  return from < to ? [from, to] : 'none';
}

/** nginx's own number for it; clients see 400. */
const PLAIN_TO_TLS = 497;
const LACKS_TLS = 'The plain HTTP request was sent to HTTPS port';

function page(config: Versioned, status: number): Uint8Array {
  const lacksTls = status === PLAIN_TO_TLS;
  const name = `${status} ${PAGE_TITLES[status] ?? REASONS[status] ?? ''}`;
  const heading = lacksTls ? '400 Bad Request' : name;
  const title = lacksTls ? `400 ${LACKS_TLS}` : name;
  // From 1.15 on the body has no bgcolor any more.
  const old = /^1\.(\d+)/.exec(config.version);
  const body = Number(old?.[1] ?? '25') < 15 ? '<body bgcolor="white">' : '<body>';
  return encodeUtf8(
    `<html>\r\n<head><title>${title}</title></head>\r\n${body}\r\n<center><h1>${heading}</h1></center>\r\n` +
      `${lacksTls ? `<center>${LACKS_TLS}</center>\r\n` : ''}` +
      `<hr><center>nginx/${config.version}</center>\r\n</body>\r\n</html>\r\n`,
  );
}

/** Statuses that nginx has no page for have no body. */
export function errorPage(visit: Visit, config: Versioned, code: number): HttpResponse {
  const status = code === PLAIN_TO_TLS ? 400 : code;
  const hasPage = status >= 300 && status !== 304 && REASONS[status] !== undefined;
  const body = hasPage ? page(config, code) : NO_BYTES;
  const lines = [...(hasPage ? ['Content-Type: text/html'] : []), `Content-Length: ${body.length}`];
  const close = status === 400 || !keepsAlive(visit.request);
  return { head: head(visit, config, status, lines), body, close };
}

export function textPage(
  visit: Visit,
  config: Versioned,
  status: number,
  text: string | Uint8Array,
  type = visit.location.type,
): HttpResponse {
  const body = typeof text === 'string' ? encodeUtf8(text) : text;
  const lines = [`Content-Type: ${type}`, `Content-Length: ${body.length}`];
  return { head: head(visit, config, status, lines), body, close: !keepsAlive(visit.request) };
}

/** Paths become whole addresses, with the port that nginx listens on, whatever Docker publishes it as. */
export function redirect(
  visit: Visit,
  config: Versioned,
  status: number,
  place: string,
): HttpResponse {
  const body = page(config, status);
  const isPath = place.startsWith('/');
  const lines = [
    'Content-Type: text/html',
    `Content-Length: ${body.length}`,
    ...(isPath ? [`Location: ${originOf(visit)}${place}`] : []),
  ];
  const text = head(visit, config, status, lines);
  const whole = isPath || place === '' ? text : `${text}\r\nLocation: ${place}`;
  return { head: whole, body, close: !keepsAlive(visit.request) };
}

export function originOf({ request, server, isSecure }: Visit): string {
  const host = (request.headers['host'] ?? server.names[0] ?? 'localhost').replace(/:\d+$/, '');
  const { port } = request.local;
  const preset = isSecure ? 443 : 80;
  return `${isSecure ? 'https' : 'http'}://${host}${port === preset ? '' : `:${port}`}`;
}

const ADDED = new Set([200, 201, 204, 206, 301, 302, 303, 304, 307, 308]);
const YEARS_S = 315_360_000;
const CHARSET_TYPES = new Set([
  'text/html',
  'text/xml',
  'text/plain',
  'text/vnd.wap.wml',
  'application/javascript',
  'application/rss+xml',
]);

/** `charset`, `expires` and `add_header`. */
export function withHeaders(response: HttpResponse, visit: Visit): HttpResponse {
  const { addHeaders, expires, charset } = visit.location;
  if (addHeaders.length === 0 && expires === undefined && charset === undefined) return response;
  const isFine = ADDED.has(statusOf(response));
  visit.sentHead = response.head;
  const text =
    charset === undefined
      ? response.head
      : response.head.replace(/^(content-type: *)([^;\r]+)$/im, (line, _name, type: string) =>
          CHARSET_TYPES.has(type) ? `${line}; charset=${charset}` : line,
        );
  const lines = addHeaders
    .filter(({ isAlways }) => isAlways || isFine)
    .map(({ name, value }) => [name, fillIn(value, visit)] as const)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}: ${value}`);
  if (expires !== undefined && isFine) lines.unshift(...expiry(fillIn(expires, visit), visit));
  return { ...response, head: [text, ...lines].join('\r\n') };
}

function expiry(text: string, { unixUs }: Visit): readonly string[] {
  const time = timeUs(text.replace(/^[-+]/, ''));
  if (text !== 'max' && text !== 'epoch' && time === undefined) return [];
  const age =
    text === 'max' ? YEARS_S : text === 'epoch' ? -1 : (time! / 1e6) * (text[0] === '-' ? -1 : 1);
  const at = text === 'epoch' ? 1e6 : unixUs + age * 1e6;
  return [`Expires: ${httpDate(at)}`, `Cache-Control: ${age < 0 ? 'no-cache' : `max-age=${age}`}`];
}
