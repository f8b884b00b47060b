/** CORS cases, and the server that answers them. The same server runs in Node.js and in a simulated container. */

/** The page's origin, and the API's. */
export const PAGE = 'http://localhost:8080';
export const API = 'http://localhost:3000';

interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface CorsCase {
  readonly init?: {
    readonly method?: string;
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: string;
    readonly mode?: 'no-cors';
    readonly credentials?: 'include';
  };
  readonly reply: Reply;
  /** The reply to `OPTIONS`, if it is another one. */
  readonly preflight?: Reply;
}

const ORIGIN = 'access-control-allow-origin';
const HEADERS = 'access-control-allow-headers';
const METHODS = 'access-control-allow-methods';
const CREDENTIALS = 'access-control-allow-credentials';
const json = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
const include = { credentials: 'include' } as const;
const any = { headers: { [ORIGIN]: '*' } };
const allowing = (headers: Record<string, string>) => ({ headers: { [ORIGIN]: PAGE, ...headers } });

/** Each name is also the path of the case's request. */
export const CASES: Readonly<Record<string, CorsCase>> = {
  'no-header': { reply: {} },
  'any-origin': { reply: any },
  'other-origin': { reply: { headers: { [ORIGIN]: 'http://localhost:5173' } } },
  'trailing-slash': { reply: { headers: { [ORIGIN]: `${PAGE}/` } } },
  'no-scheme': { reply: { headers: { [ORIGIN]: 'web' } } },
  'two-origins': { reply: { headers: { [ORIGIN]: `*, ${PAGE}` } } },
  'server-error': { reply: { status: 500 } },
  'text-post': { init: { method: 'POST', body: 'hello' }, reply: any },
  'json-without-header': { init: json, reply: {} },
  'json-with-origin-only': { init: json, reply: any },
  'json-allowed': { init: json, reply: allowing({ [HEADERS]: 'Content-Type' }) },
  'preflight-404': { init: json, reply: any, preflight: { ...any, status: 404 } },
  'preflight-redirect': {
    init: json,
    reply: any,
    preflight: { status: 301, headers: { [ORIGIN]: '*', location: '/any-origin' } },
  },
  'preflight-only': { init: json, reply: {}, preflight: allowing({ [HEADERS]: '*' }) },
  'delete-refused': { init: { method: 'DELETE' }, reply: allowing({ [METHODS]: 'GET, POST' }) },
  'delete-allowed': { init: { method: 'DELETE' }, reply: allowing({ [METHODS]: 'GET,DELETE' }) },
  'token-with-wildcard': {
    init: { headers: { authorization: 'Bearer 1', 'x-app': '1' } },
    reply: allowing({ [HEADERS]: '*' }),
  },
  'cookies-with-wildcard': { init: include, reply: any },
  'cookies-refused': { init: include, reply: allowing({}) },
  'cookies-allowed': { init: include, reply: allowing({ [CREDENTIALS]: 'true' }) },
  'cookies-with-any-header': {
    init: { ...json, ...include },
    reply: allowing({ [CREDENTIALS]: 'true', [HEADERS]: '*' }),
  },
  'hidden-header': { reply: allowing({ 'x-total': '7' }) },
  'exposed-header': {
    reply: allowing({ 'x-total': '7', 'access-control-expose-headers': 'X-Total' }),
  },
  'no-cors-mode': { init: { method: 'POST', body: 'hello', mode: 'no-cors' }, reply: {} },
  redirect: { reply: { status: 302, ...allowing({ location: '/no-header' }) } },
};

/** A script for the page. It resolves to what a case's `fetch` shows to the page. */
export const fetchScript = (name: string, api = API) =>
  `fetch('${api}/${name}', ${JSON.stringify(CASES[name]!.init)}).then(
    async (r) => JSON.stringify([r.status, await r.text(), r.headers.get('x-total')]), String)`;

/** An expression for the server's request listener. It passes a line about each request to `log`. */
export const LISTENER = `(log) => (request, response) => {
  const { method, url, headers } = request;
  const asked = ['origin', 'access-control-request-method', 'access-control-request-headers', 'content-type'];
  log([method, url, ...asked.map((name) => headers[name] ?? '-')].join(' '));
  const { reply, preflight = reply } = ${JSON.stringify(CASES)}[url.slice(1)];
  const { status = 200, headers: own = {} } = method === 'OPTIONS' ? preflight : reply;
  response.writeHead(status, own);
  response.end('ok');
}`;
