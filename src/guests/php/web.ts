/**
 * PHP behind a web server: the one that it has of its own (`php -S`), Apache with its module, and php-fpm. Of
 * Apache there are the folder of its site, its index files, and rules that lead to `index.php`.
 */
import { NO_BYTES, bytesOfText, textOfBytes, wordTable } from '../../lib/base/index.ts';
import { SysError, errnoText, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  PREFORK_HOOKS,
  catchSignals,
  httpDate,
  keepsAlive,
  logTime,
  serve,
  targetPath,
  type Hooks,
  type HttpRequest,
  type HttpResponse,
  type Peer,
  type ServerState,
} from '../servers/http-server.ts';
import { checkOverrides, reportUnread } from './apache-files.ts';
import { fastcgiResponse, readFastcgiRequest } from '../servers/nginx/fastcgi.ts';
import { timeSliced } from '../servers/coroutine.ts';
import { bindAddress } from '../servers/socket-server.ts';
import { runScript, type Page } from './script.ts';
import { setUpProcess } from '../servers/apache/process-setup.ts';
import { errorOf, isRoot, switchUser } from '../servers/privileges.ts';

const TYPES: Readonly<Record<string, string>> = wordTable({
  html: 'text/html',
  htm: 'text/html',
  css: 'text/css',
  js: 'text/javascript',
  json: 'application/json',
  png: 'image/png',
  jpg: 'image/jpeg',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  svg: 'image/svg+xml',
  ico: 'image/vnd.microsoft.icon',
  txt: 'text/plain',
  xml: 'text/xml',
  woff: 'font/woff',
  woff2: 'font/woff2',
  pdf: 'application/pdf',
  webp: 'image/webp',
});
const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  503: 'Service Unavailable',
};

/** From Apache's `MaxRequestWorkers`, and its settings for kept connections. */
type Limits = Pick<Hooks<Site>, 'workers' | 'idleUs' | 'requestsMax'>;

/** Plain data: what the server was told. */
interface Site {
  readonly limits?: Limits;
  readonly kind: 'apache' | 'own';
  readonly root: string;
  /** A script that is asked first. */
  readonly router: string | undefined;
  readonly env: ProcessStart['env'];
  readonly address: string;
}

function* kindOf(path: string): Sys<string | undefined> {
  const found = yield* sys.attempt(sys.stat(path));
  return found instanceof SysError ? undefined : found.type;
}

/** The file for a path; what is behind a script is its PATH_INFO. */
function* find(
  site: Site,
  path: string,
): Sys<{ readonly file: string; readonly more: string } | 'folder' | 'closed' | undefined> {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.');
  if (parts.includes('..')) return undefined;
  for (let count = parts.length; count >= 0; count--) {
    const file = [site.root, ...parts.slice(0, count)].join('/');
    const kind = yield* kindOf(file);
    const more = count === parts.length ? '' : `/${parts.slice(count).join('/')}`;
    if (kind === 'file') return more === '' || file.endsWith('.php') ? { file, more } : undefined;
    if (kind !== 'dir') continue;
    if (more !== '' && site.kind === 'apache') return undefined;
    if (more === '' && !path.endsWith('/') && path !== '' && site.kind === 'apache')
      return 'folder';
    for (const index of ['index.php', 'index.html'])
      if ((yield* kindOf(`${file}/${index}`)) === 'file') return { file: `${file}/${index}`, more };
    if (more === '') return site.kind === 'apache' ? 'closed' : undefined;
  }
  return undefined;
}

/** A folder's `.htaccess` that sends everything else to one script. */
function* front({ root, kind }: Site): Sys<string | undefined> {
  if (kind !== 'apache') return undefined;
  const text = yield* sys.attempt(sys.readText(`${root}/.htaccess`));
  if (text instanceof SysError || !/^\s*RewriteEngine\s+on/im.test(text)) return undefined;
  if (!(yield* sys.exists('/etc/apache2/mods-enabled/rewrite.load', false))) return undefined;
  const name =
    /^\s*RewriteRule\s+\S+\s+\/?([\w./-]+\.php)/m.exec(text)?.[1] ??
    /^\s*FallbackResource\s+\/?([\w./-]+)/m.exec(text)?.[1];
  return name === undefined ? undefined : `${root}/${name}`;
}

const paramsOf = (
  request: HttpRequest,
  site: Site,
  file: string,
  more: string,
): Record<string, string> => {
  const [path = '', query = ''] = request.target.split(/\?(.*)/s);
  const own = file.slice(site.root.length);
  const headers = Object.entries(request.headers).map(([name, value]) => [
    `HTTP_${name.toUpperCase().replaceAll('-', '_')}`,
    value,
  ]);
  return {
    ...(Object.fromEntries(headers) as Record<string, string>),
    REQUEST_METHOD: request.method,
    REQUEST_URI: request.target,
    QUERY_STRING: query,
    SCRIPT_NAME: own.startsWith('/') ? own : path,
    ...(more === '' ? {} : { PATH_INFO: more }),
    DOCUMENT_ROOT: site.root,
    SERVER_PROTOCOL: request.version,
    SERVER_NAME: (request.headers['host'] ?? 'localhost').replace(/:\d+$/, ''),
    SERVER_PORT: String(request.local.port),
    SERVER_ADDR: request.local.address,
    SERVER_SOFTWARE:
      site.kind === 'apache'
        ? 'Apache/2.4.57 (Debian)'
        : `PHP ${site.env['PHP_VERSION'] ?? '8.2.12'} Development Server`,
    REMOTE_ADDR: request.peer.address,
    REMOTE_PORT: String(request.peer.port),
    CONTENT_TYPE: request.headers['content-type'] ?? '',
    CONTENT_LENGTH: request.headers['content-length'] ?? '',
    GATEWAY_INTERFACE: 'CGI/1.1',
  };
};

function* answer(request: HttpRequest, site: Site): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const path = targetPath(request.target) ?? '/..';
  const refusal = site.kind === 'apache' ? yield* checkOverrides(site.root, path) : undefined;
  if (refusal) return yield* written(request, site, missing(request, site, refusal), unixUs);
  let found = yield* find(site, path);
  let page: Page | undefined;
  if (site.router !== undefined) found = { file: site.router, more: '' };
  if (found === undefined || found === 'closed') {
    const file = yield* front(site);
    if (file !== undefined) found = { file, more: '' };
  }
  const wanted = typeof found === 'object' ? found.file : site.root + path;
  if ((yield* errorOf(sys.access(wanted, { read: true })))?.errno === 'EACCES') found = 'closed';
  if (found === 'folder')
    page = {
      status: 301,
      headers: [`Location: http://${request.headers['host'] ?? ''}${path}/`],
      body: '',
      log: '',
    };
  else if (found === undefined || found === 'closed')
    page = missing(request, site, found === 'closed' ? 403 : 404);
  else if (/\.(?:php|phtml)$/.test(found.file)) {
    const sapi = site.kind === 'apache' ? 'apache2handler' : 'cli-server';
    const run = {
      file: found.file,
      sapi,
      env: site.env,
      input: textOfBytes(request.body),
      server: paramsOf(request, site, found.file, found.more),
    } as const;
    page = (yield* timeSliced(runScript(run))).page;
  } else {
    const body = textOfBytes(yield* sys.readFile(found.file));
    const type =
      TYPES[/\.(\w+)$/.exec(found.file)?.[1]?.toLowerCase() ?? ''] ?? 'application/octet-stream';
    page = {
      status: 200,
      headers: [
        `Content-Type: ${type}${site.kind === 'own' && type.startsWith('text/') ? '; charset=UTF-8' : ''}`,
      ],
      body,
      log: '',
    };
  }
  return yield* written(request, site, page, unixUs);
}

function missing(request: HttpRequest, site: Site, status: 403 | 404 | 500): Page {
  const path = request.target.replace(/\?.*/s, '');
  const title = REASONS[status]!;
  const why = {
    403: "You don't have permission to access this resource.",
    404: 'The requested URL was not found on this server.',
    500: 'The server encountered an internal error or\nmisconfiguration and was unable to complete\nyour request.',
  }[status];
  const body =
    site.kind === 'own'
      ? `<!doctype html><html><head><title>404 Not Found</title></head><body><h1>Not Found</h1><p>The requested resource <code class="url">${path}</code> was not found on this server.</p></body></html>`
      : `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${why}</p>\n<hr>\n<address>Apache/2.4.57 (Debian) Server at ${(request.headers['host'] ?? '').replace(/:\d+$/, '')} Port ${request.local.port}</address>\n</body></html>\n`;
  return { status, headers: ['Content-Type: text/html; charset=iso-8859-1'], body, log: '' };
}

function* written(
  request: HttpRequest,
  site: Site,
  { status, headers, body, log }: Page,
  unixUs: number,
): Sys<HttpResponse> {
  const close = site.kind === 'own' || !keepsAlive(request);
  const hasType = headers.some((line) => /^content-type:/i.test(line));
  const version = site.env['PHP_VERSION'] ?? '8.2.12';
  const head = [
    `HTTP/1.1 ${status} ${REASONS[status] ?? ''}`,
    ...(site.kind === 'own'
      ? [`Host: ${request.headers['host'] ?? ''}`, `Date: ${httpDate(unixUs)}`, 'Connection: close']
      : [`Date: ${httpDate(unixUs)}`, 'Server: Apache/2.4.57 (Debian)']),
    `X-Powered-By: PHP/${version}`,
    ...headers,
    ...(site.kind === 'own'
      ? []
      : [`Content-Length: ${body.length}`, ...(close ? ['Connection: close'] : [])]),
    ...(hasType ? [] : ['Content-Type: text/html; charset=UTF-8']),
  ].join('\r\n');
  const at = `${request.peer.address}:${request.peer.port}`;
  const now = timeText(unixUs);
  if (site.kind === 'own')
    yield* sys.write(
      2,
      `[${now}] ${at} Accepted\n${log === '' ? '' : log.replace(/^(?=.)/gm, `[${now}] `)}[${now}] ${at} [${status}]: ${request.method} ${request.target}\n[${now}] ${at} Closing\n`,
    );
  else {
    if (log !== '')
      yield* sys.write(
        2,
        log.replace(
          /^PHP (\S+)/gm,
          (_all, kind: string) =>
            `[${now}] [php:${kind === 'Warning' ? 'warn' : kind === 'Notice' ? 'notice' : 'error'}] [pid 17] [client ${at}] PHP ${kind}`,
        ),
      );
    const agent = request.headers['user-agent'] ?? '-';
    yield* sys.write(
      1,
      `${request.peer.address} - - [${logTime(unixUs)}] "${request.method} ${request.target} ${request.version}" ${status} ${body.length + head.length + 4} "${request.headers['referer'] ?? '-'}" "${agent}"\n`,
    );
  }
  return { head, body: request.method === 'HEAD' ? new Uint8Array(0) : bytesOfText(body), close };
}

/** "Thu Dec 24 20:37:32 2026" */
function timeText(unixUs: number): string {
  const [day = '', date = '', month = '', year = '', time = ''] = httpDate(unixUs)
    .replace(',', '')
    .split(' ');
  return `${day} ${month} ${date} ${time} ${year}`;
}

function* listen(site: Site, address: string, port: number): Sys<number> {
  // PHP's own server has no handler for SIGTERM, so as PID 1 it outlives `docker stop`.
  yield* catchSignals(site.kind === 'own' ? ['INT'] : ['TERM', 'INT', 'QUIT', 'WINCH']);
  const listener = yield* sys.attempt(sys.listen(yield* bindAddress(address), port));
  if (listener instanceof SysError) {
    yield* sys.write(
      2,
      site.kind === 'own'
        ? `Failed to listen on ${address}:${port} (reason: ${errnoText(listener.errno)})\n`
        : `(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:${port}\n`,
    );
    return 1;
  }
  const { APACHE_RUN_USER: user = 'www-data', APACHE_RUN_GROUP: group = 'www-data' } = site.env;
  const setup = { name: 'apache2', pidFile: '/var/run/apache2/apache2.pid', user, group };
  if (site.kind === 'apache' && !(yield* setUpProcess(setup, 2))) return 1;
  const state: ServerState = { listener, connections: [], accepted: 0, memory: site };
  yield* sys.checkpoint(state, serveSite);
  return yield* serveSite({ resume: state });
}

function* serveSite({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  const state = resume as ServerState;
  const site = state.memory as Site;
  // The first process of `php -S` serves too.
  const forks = Number(site.env['PHP_CLI_SERVER_WORKERS']);
  const hooks =
    site.kind === 'apache'
      ? { ...PREFORK_HOOKS, ...site.limits }
      : { workers: forks > 1 ? forks + 1 : 1 };
  yield* serve(state, site, answer, true, hooks);
  return 0;
}

/** `php -S 0.0.0.0:8000 -t public router.php` */
export function* ownServer(
  start: ProcessStart,
  place: string,
  folder: string | undefined,
  router: string | undefined,
): Sys<number> {
  const cwd = yield* sys.getcwd();
  const full = (path: string) =>
    (path.startsWith('/') ? path : `${cwd}/${path}`).replace(/\/\.?$/, '').replace(/\/\.\//g, '/');
  const [, host = 'localhost', port = '8000'] = /^(.*?):(\d+)$/.exec(place) ?? [];
  const site: Site = {
    kind: 'own',
    root: full(folder ?? '.'),
    router: router === undefined ? undefined : full(router),
    env: start.env,
    address: place,
  };
  const { unixUs } = yield* sys.clock();
  yield* sys.write(
    2,
    `[${timeText(unixUs)}] PHP ${start.env['PHP_VERSION'] ?? '8.2.12'} Development Server (http://${place}) started\n`,
  );
  return yield* listen(site, host.replace(/^\[|\]$/g, ''), Number(port));
}

/** `apache2-foreground` of the images with Apache. */
export function* apacheForeground(start: ProcessStart): Sys<number> {
  const text = yield* sys.attempt(sys.readText('/etc/apache2/sites-available/000-default.conf'));
  const given =
    text instanceof SysError ? undefined : /^\s*DocumentRoot\s+"?([^"\s]+)/m.exec(text)?.[1];
  const root = (given ?? '/var/www/html').replace(
    /\$\{(\w+)\}/g,
    (_all, name: string) => start.env[name] ?? '',
  );
  yield* reportUnread();
  const ports = yield* sys.attempt(sys.readText('/etc/apache2/ports.conf'));
  const port = Number(
    (ports instanceof SysError ? undefined : /^\s*Listen\s+(?:\S+:)?(\d+)/m.exec(ports)?.[1]) ?? 80,
  );
  const { unixUs } = yield* sys.clock();
  const { sockets: _sockets, ...net } = yield* sys.netinfo();
  const own = /\b(?:10|172|192)(?:\.\d+){3}\b/.exec(JSON.stringify(net))?.[0] ?? '127.0.1.1';
  const warning = `AH00558: apache2: Could not reliably determine the server's fully qualified domain name, using ${own}. Set the 'ServerName' directive globally to suppress this message\n`;
  const at = `[${timeText(unixUs).replace(/(:\d\d) /, `$1.${String(unixUs % 1e6).padStart(6, '0')} `)}]`;
  yield* sys.write(
    2,
    `${warning}${warning}${at} [mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.57 (Debian) PHP/${start.env['PHP_VERSION'] ?? '8.2.12'} configured -- resuming normal operations\n${at} [core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'\n`,
  );
  return yield* listen(
    {
      kind: 'apache',
      root,
      router: undefined,
      env: start.env,
      address: '',
      limits: yield* readLimits(),
    },
    '0.0.0.0',
    port,
  );
}

function* readLimits(): Sys<Limits> {
  let text = '';
  for (const name of [
    'mods-available/mpm_prefork.conf',
    'mods-enabled/mpm_prefork.conf',
    'apache2.conf',
  ]) {
    const read = yield* sys.attempt(sys.readText(`/etc/apache2/${name}`));
    if (typeof read === 'string') text += `${read}\n`;
  }
  const last = (name: string) =>
    [...text.matchAll(new RegExp(`^\\s*${name}\\s+(\\w+)`, 'gim'))].at(-1)?.[1];
  const kept = Number(last('MaxKeepAliveRequests') ?? 100) || Infinity;
  return {
    workers: Number(last('Max(?:RequestWorkers|Clients)')) || PREFORK_HOOKS.workers,
    idleUs: Number(last('KeepAliveTimeout')) * 1e6 || PREFORK_HOOKS.idleUs,
    requestsMax: last('KeepAlive')?.toLowerCase() === 'off' ? 1 : kept + 1,
  };
}

const FPM_PORT = 9000;

/** The settings of php-fpm's pool. */
function* readPool(): Sys<{ readonly user: string; readonly workers: number }> {
  const folder = '/usr/local/etc/php-fpm.d';
  const entries = yield* sys.attempt(sys.readdir(folder));
  let text = '';
  for (const name of entries instanceof SysError ? [] : entries.map((entry) => entry.name).sort())
    if (name.endsWith('.conf')) text += `${yield* sys.readText(`${folder}/${name}`)}\n`;
  const last = (name: string) =>
    [...text.matchAll(new RegExp(`^${name}\\s*=\\s*([\\w-]+)`, 'gm'))].at(-1)?.[1];
  return {
    user: `${last('user') ?? 'www-data'}:${last('group') ?? 'www-data'}`,
    workers: Number(last('pm\\.max_children')) || 5,
  };
}

/** php-fpm: pages for nginx and Apache, which ask by FastCGI. */
export function* phpFpm(start: ProcessStart): Sys<number> {
  let server = start.resume as (ServerState & { readonly workers: number }) | undefined;
  if (!server) {
    yield* catchSignals(['TERM', 'INT', 'QUIT']);
    const listener = yield* sys.listen('::', FPM_PORT);
    const { unixUs } = yield* sys.clock();
    const [, day = '', month = '', year = '', time = ''] = httpDate(unixUs)
      .replace(',', '')
      .split(' ');
    yield* sys.write(
      2,
      `[${day}-${month}-${year} ${time}] NOTICE: fpm is running, pid 1\n[${day}-${month}-${year} ${time}] NOTICE: ready to handle connections\n`,
    );
    const { user, workers } = yield* readPool();
    if ((yield* isRoot()) && !(yield* switchUser(user))) return 78;
    server = { listener, connections: [], accepted: 0, workers };
    yield* sys.checkpoint(server, phpFpm);
  }
  yield* serve(server, start.env, page, true, { workers: server.workers, parse: parseRecords });
  return 0;
}

/** The records of a FastCGI request become the body of an otherwise empty request. */
function parseRecords(body: Uint8Array, { number, peer, local }: Peer) {
  if (body.length === 0 || (body[0] === 1 && !readFastcgiRequest(body))) return body.length + 1;
  const empty = { method: '', target: '', version: '', headers: {}, lines: [] };
  return { request: { ...empty, peer, local, connection: number, body }, length: body.length };
}

function* page({ body: records, peer }: HttpRequest, env: ProcessStart['env']): Sys<HttpResponse> {
  const request = records[0] === 1 && readFastcgiRequest(records);
  // What speaks otherwise, as a browser does, is hung up on.
  if (!request) return { head: '', body: NO_BYTES, close: true };
  const { params, body } = request;
  const file = params['SCRIPT_FILENAME'] ?? '';
  let text: string;
  let errors = '';
  if ((yield* kindOf(file)) !== 'file') {
    text =
      'Status: 404 Not Found\r\nX-Powered-By: PHP\r\nContent-type: text/html; charset=UTF-8\r\n\r\nFile not found.\n';
    errors = 'Primary script unknown';
    yield* sys.evidence({
      kind: 'script-unknown',
      path: file,
      script: params['SCRIPT_NAME'] ?? '',
    });
  } else {
    const { page: made } = yield* timeSliced(
      runScript({
        file,
        sapi: 'fpm-fcgi',
        env,
        server: params,
        input: textOfBytes(body),
      }),
    );
    const hasType = made.headers.some((line) => /^content-type:/i.test(line));
    const status =
      made.status === 200 ? [] : [`Status: ${made.status} ${REASONS[made.status] ?? ''}`];
    text = [
      ...status,
      `X-Powered-By: PHP/${env['PHP_VERSION'] ?? '8.2.12'}`,
      ...made.headers,
      ...(hasType ? [] : ['Content-type: text/html; charset=UTF-8']),
      '',
      made.body,
    ].join('\r\n');
    errors = made.log
      .trimEnd()
      .replace(/^(?=.)/gm, 'PHP message: ')
      .replaceAll('\n', '; ');
  }
  const now = logTime((yield* sys.clock()).unixUs).replace(
    /^(\d+)\/(\w+)\/(\d+):(\S+).*/,
    '$1/$2/$3:$4 +0000',
  );
  yield* sys.write(
    2,
    `${peer.address} -  ${now} "${params['REQUEST_METHOD'] ?? 'GET'} ${params['SCRIPT_NAME'] ?? ''}" ${/^Status: (\d+)/.exec(text)?.[1] ?? 200}\n`,
  );
  return { head: '', body: fastcgiResponse(bytesOfText(text), errors), close: true };
}
