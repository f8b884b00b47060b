/** Answers as httpd writes them: the order of its headers and its error pages (`http_protocol.c`). */
import { encodeUtf8, NO_BYTES } from '../../../lib/base/index.ts';
import {
  httpDate,
  keepsAlive,
  mediaType,
  type FoundFile,
  type HttpResponse,
} from '../http-server.ts';
import { hostOf, originOf, portOf, type Running, type Visit } from './visit.ts';

/** An answer before its headers are put in order. */
export interface Page {
  readonly status: number;
  /** Behind the status, where it is not the usual one. */
  readonly reason?: string;
  readonly lines: readonly string[];
  readonly body: Uint8Array;
  readonly type: string | undefined;
  readonly closes?: boolean;
  /** One that httpd made itself because something was not right. */
  readonly isError?: boolean;
  /** Of a page that should have told of the error, and could not. */
  readonly second?: number | undefined;
  /** Whole header lines of a server behind, in their order. */
  readonly passed?: readonly string[];
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  204: 'No Content',
  206: 'Partial Content',
  300: 'Multiple Choices',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  402: 'Payment Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  408: 'Request Timeout',
  409: 'Conflict',
  410: 'Gone',
  413: 'Request Entity Too Large',
  416: 'Requested Range Not Satisfiable',
  418: "I'm A Teapot",
  429: 'Too Many Requests',
  451: 'Unavailable For Legal Reasons',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};
export const reasonOf = (status: number): string => REASONS[status] ?? 'Unknown Reason';

/** What its pages say; the last ones have something to add. */
const WORDS: Readonly<Record<number, readonly string[]>> = {
  400: ['Your browser sent a request that this server could not understand.<br />', '$MORE'],
  401: [
    'This server could not verify that you',
    'are authorized to access the document',
    'requested.  Either you supplied the wrong',
    'credentials (e.g., bad password), or your',
    "browser doesn't understand how to supply",
    'the credentials required.',
  ],
  403: ["You don't have permission to access this resource."],
  404: ['The requested URL was not found on this server.'],
  405: ['The requested method $METHOD is not allowed for this URL.'],
  410: [
    'The requested resource is no longer available on this server and there is no forwarding address.',
    'Please remove all references to this resource.',
  ],
  413: [
    'The requested resource does not allow request data with $METHOD requests, or the amount of data provided in',
    'the request exceeds the capacity limit.',
  ],
  416: [
    'None of the range-specifier values in the Range',
    'request-header field overlap the current extent',
    'of the selected resource.',
  ],
  500: [
    'The server encountered an internal error or',
    'misconfiguration and was unable to complete',
    'your request.</p>',
    '<p>Please contact the server administrator at ',
    ' $ADMIN to inform them of the time this error occurred,',
    ' and the actions you performed just before this error.</p>',
    '<p>More information about this error may be available',
    'in the server error log.',
  ],
  501: ['$METHOD not supported for current URL.<br />', '$MORE'],
  502: ['The proxy server received an invalid', 'response from an upstream server.<br />', '$MORE'],
  503: [
    'The server is temporarily unable to service your',
    'request due to maintenance downtime or capacity',
    'problems. Please try again later.',
  ],
  504: [
    'The gateway did not receive a timely response',
    'from the upstream server or application.',
  ],
};

function words(status: number, { request, server }: Visit, more: string): string {
  const lines = WORDS[status];
  if (!lines) return '';
  const parts: Readonly<Record<string, string>> = {
    METHOD: escaped(request.method),
    ADMIN: escaped(server.admin),
    MORE: more,
  };
  const text = lines.join('\n').replace(/\$([A-Z]+)/g, (all, name: string) => parts[name] ?? all);
  return `<p>${text}</p>\n`;
}

export const escaped = (text: string): string =>
  text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');

const PLAIN = 'text/html; charset=iso-8859-1';
/** From this release on its pages are HTML 4.01. */
const isNewer = (version: string) => Number(version.split('.')[2]) >= 66;
const HTML4 =
  '<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN" "http://www.w3.org/TR/html4/strict.dtd">';
export const doctype = (version: string, older: string): string =>
  isNewer(version) ? HTML4 : `<!DOCTYPE HTML PUBLIC "-//${older}//EN">`;

interface Details {
  /** Behind the page's own words. */
  readonly more?: string;
  readonly reason?: string;
  readonly lines?: readonly string[];
  /** The status of the page that should have told of it. */
  readonly second?: number;
}

export function errorPage(visit: Visit, status: number, details: Details = {}): Page {
  const { reason = reasonOf(status), more = '', lines = [], second } = details;
  const place = lines.find((line) => line.startsWith('Location: '))?.slice(10);
  const said =
    place === undefined
      ? words(status, visit, more)
      : `<p>The document has moved <a href="${escaped(place)}">here</a>.</p>\n`;
  const twice =
    second === undefined
      ? ''
      : `<p>Additionally, a ${second} ${reasonOf(second)}\nerror was encountered while trying to use an ErrorDocument to handle the request.</p>\n`;
  const text =
    `${doctype(visit.running.version, 'IETF//DTD HTML 2.0')}\n<html><head>\n` +
    `<title>${status} ${reason}</title>\n</head><body>\n<h1>${reason}</h1>\n` +
    `${said}${twice}${signature(visit)}</body></html>\n`;
  const closes = [400, 413, 500, 501, 503].includes(status);
  const all = { status, reason, lines, body: encodeUtf8(text), type: PLAIN, closes };
  return { ...all, isError: true, second };
}

/** `ServerSignature` */
export function signature(visit: Visit): string {
  if (visit.local.signature === 'off') return '';
  const where = `Server at ${escaped(hostOf(visit))} Port ${portOf(visit)}`;
  return `<hr>\n<address>${serverToken(visit.running)} ${where}</address>\n`;
}

export function serverToken({ version, system, settings }: Running): string {
  const { tokens, tls } = settings;
  const parts = version.split('.');
  const short = { prod: 0, productonly: 0, major: 1, minor: 2, min: 3, minimal: 3 } as const;
  const count = Object.hasOwn(short, tokens) ? short[tokens as 'prod'] : undefined;
  if (count === 0) return 'Apache';
  if (count !== undefined) return `Apache/${parts.slice(0, count).join('.')}`;
  const tls3 = tokens !== 'os' && Object.keys(tls).length > 0 ? ' OpenSSL/3.0.11' : '';
  return `Apache/${version} (${system})${tls3}`;
}

/** A path becomes a whole address. */
export function redirectPage(visit: Visit, status: number, place: string): Page {
  const whole = place.startsWith('/') ? `${originOf(visit)}${place}` : place;
  return errorPage(visit, status, { lines: [`Location: ${whole}`] });
}

/** Media types that the image's `mime.types` has otherwise. */
const TYPES: Readonly<Record<string, string | undefined>> = { xml: 'application/xml' };

export function typeOf(visit: Visit, file: string): string | undefined {
  const { type, types, charset } = visit.local;
  const endings = file
    .slice(file.lastIndexOf('/') + 1)
    .split('.')
    .slice(1);
  const ending = endings.at(-1)?.toLowerCase() ?? '';
  const added = endings.toReversed().find((one) => Object.hasOwn(types, one.toLowerCase()));
  const own = added === undefined ? undefined : types[added.toLowerCase()];
  const found = type ?? own ?? TYPES[ending] ?? mediaType(file, '');
  if (found === '') return undefined;
  return charset !== undefined && /^text\/(html|plain)$/.test(found)
    ? `${found}; charset=${charset}`
    : found;
}

export function filePage(
  visit: Visit,
  file: string,
  { data, mtimeUs }: Extract<FoundFile, { kind: 'file' }>,
): Page {
  const { headers } = visit.request;
  const modified = httpDate(mtimeUs);
  const etag = `"${data.length.toString(16)}-${mtimeUs.toString(16)}"`;
  const type = typeOf(visit, file);
  const about = [`Last-Modified: ${modified}`, `ETag: ${etag}`, 'Accept-Ranges: bytes'];
  const asked = headers['if-none-match'];
  if (asked === undefined ? headers['if-modified-since'] === modified : asked.includes(etag))
    return { status: 304, lines: about.slice(0, 2), body: NO_BYTES, type: undefined };
  const [, from, to] = /^bytes=(\d*)-(\d*)$/.exec(headers['range'] ?? '') ?? [];
  if (from === undefined || (from === '' && to === ''))
    return { status: 200, lines: about, body: data, type };
  const start = from === '' ? Math.max(0, data.length - Number(to)) : Number(from);
  const end = from === '' || to === '' ? data.length - 1 : Math.min(Number(to), data.length - 1);
  if (start >= data.length) return RANGE(visit);
  const range = `Content-Range: bytes ${start}-${end}/${data.length}`;
  return { status: 206, lines: [...about, range], body: data.subarray(start, end + 1), type };
}
const RANGE = (visit: Visit) => errorPage(visit, 416);

/** The head in httpd's order: what it knows of the file, the length, what was added, the type. */
export function responseOf(
  visit: Visit,
  page: Page,
  always: readonly string[],
  added: readonly string[],
): HttpResponse {
  const { request, running } = visit;
  const close = page.closes === true || !running.settings.keepsAlive || !keepsAlive(request);
  const status = `HTTP/1.1 ${page.status} ${page.reason ?? reasonOf(page.status)}`;
  const date = `Date: ${httpDate(visit.startUs)}`;
  const own = page.passed === undefined;
  const hasLength = page.status !== 304 && page.status !== 204;
  const isRange = (line: string) => line.startsWith('Content-Range:');
  const head = [
    status,
    date,
    ...(own ? [`Server: ${serverToken(running)}`] : []),
    ...always,
    ...(page.passed ?? page.lines.filter((line) => !isRange(line))),
    ...(own && hasLength ? [`Content-Length: ${page.body.length}`] : []),
    ...page.lines.filter(isRange),
    ...added,
    ...(close ? ['Connection: close'] : []),
    ...(page.type === undefined ? [] : [`Content-Type: ${page.type}`]),
  ];
  return { head: head.join('\r\n'), body: request.method === 'HEAD' ? NO_BYTES : page.body, close };
}
