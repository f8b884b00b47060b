/**
 * traefik, the proxy that finds its routes on containers and services by their labels.
 *
 * Simulated: HTTP, labels and rules (api/traefik), StripPrefix, Retry, the API's lists.
 * Certificates, files of configuration, other middlewares and the dashboard say that they are not.
 * After `chaos placeholder apps`, it reads its static configuration from any source, and skips with a notice what
 * it lacks. TLS routers take the requests that `chaos traffic` marks as HTTPS.
 */
import { APP_HEADERS, type TraefikRouter } from '../../../api/index.ts';
import { SECOND_US, concatBytes, deepFreeze, encodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import {
  catchSignals,
  keepsAlive,
  logTime,
  serveOn,
  type HttpRequest,
  type HttpResponse,
  type Memory,
  type ServerState,
} from '../http-server.ts';
import { UpstreamFault, ask, framed, type Answered, type Exchange } from '../upstream.ts';
import { logError, logFlagsLoaded, logRemovedOption, logUnknownField } from './log.ts';
import { API_PORT, hasRemovedOption, optionsOf, unknownField, type Options } from './options.ts';
import { findRoutes, type Routes } from './provider.ts';
import { checkServers, isHealthy, keep, keptIn, refresh, reload, type Kept } from './polling.ts';
import { CONFIG_FILES, staticConfig } from './static-config.ts';
import { isMatch, recordUnrouted } from './unrouted.ts';
import { reportIgnored, variablesMatching } from '../ignored-settings.ts';

/** The defaults of `serversTransport`. */
const TRANSPORT: Exchange = deepFreeze({
  protocol: 'http',
  tls: { verifies: false, roots: [], name: '' },
  connectTimeoutUs: 30 * SECOND_US,
  readTimeoutUs: Infinity,
});
const POOL = { size: 200, idleUs: 90 * SECOND_US };
/** Go sends these again if a kept connection turns out to be closed. */
const REPLAYABLE = /^(GET|HEAD|OPTIONS|TRACE)$/;
const MAX_ATTEMPTS = 100;

/** The second line of the executable (docker/hub/images/others.ts). */
function* ownVersion(): Sys<string> {
  return (yield* sys.readText('/proc/self/exe')).split('\n')[1] || '2';
}

/** Logs the error, if the settings belong to another major version. */
function* refusesSettings(
  start: ProcessStart,
  args: readonly string[],
  version: string,
): Sys<boolean> {
  const flags = yield* staticConfig(args, start.env);
  if (typeof flags === 'string') return false;
  const field = unknownField(flags, version);
  const isRemoved = hasRemovedOption(flags, version);
  const hasVariables = args.length === 0 && variablesMatching(start.env, /^TRAEFIK_/).length > 0;
  const source = flags === args ? 'flags' : hasVariables ? 'environment variables' : 'file';
  if (isRemoved) yield* logRemovedOption();
  else if (field) yield* logUnknownField(version, source, field);
  return isRemoved || field !== undefined;
}

export function* traefik(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(start.argv[1] === 'traefik' ? 2 : 1);
  const isCheck = args[0] === 'healthcheck';
  if (isCheck) args.shift();
  const version = yield* ownVersion();
  if (yield* refusesSettings(start, args, version)) return 1;
  const isLenient = yield* sys.runsApps();
  const flags = isLenient ? yield* staticConfig(args, start.env) : args;
  const options =
    typeof flags === 'string' ? flags : optionsOf(flags, version, start.env, isLenient);
  if (typeof options === 'string') {
    yield* sys.sayNotSimulated(`traefik: not simulated: ${options}\n`);
    return 125;
  }
  if (isCheck) return yield* checkPing(options);
  const ignored = [...(options.ignored ?? variablesMatching(start.env, /^TRAEFIK_/))];
  for (const path of isLenient ? [] : CONFIG_FILES) if (yield* sys.exists(path)) ignored.push(path);
  if (options.otherProviders.includes('docker')) ignored.push('--providers.docker');
  if (options.logLevel !== 'ERROR') ignored.push('--log.level');
  yield* reportIgnored('traefik', ignored);
  yield* catchSignals(['TERM', 'INT']);
  yield* sys.sigaction('PIPE', 'ignore');
  if (flags === args && args.length > 0) yield* logFlagsLoaded(options);
  const ports = [
    ...options.entries.map(({ port }) => port),
    options.hasApi && API_PORT,
    options.pingPort,
  ];
  const fds: number[] = [];
  for (const port of new Set(ports)) if (port) fds.push(yield* sys.listen('::', port));
  const routes = yield* findRoutes(options);
  for (const error of routes.errors) yield* logError(options, error);
  if (options.provider === 'swarm')
    yield* sys.evidence({ kind: 'proxy-polls', seconds: options.refreshUs / SECOND_US });
  const [listener = 0, ...listeners] = fds;
  const memory: Kept = Object.freeze({ routes, turns: new Map(), down: [] });
  const state: State = {
    listener,
    listeners,
    connections: [],
    accepted: 0,
    memory,
    options: deepFreeze(options),
  };
  yield* sys.checkpoint(state, proxy);
  return yield* proxy({ resume: state });
}

interface State extends ServerState {
  readonly options: Options;
}

function* proxy({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  const { options } = resume as State;
  yield* serveOn(resume as State, options, answer, true, {
    drainsOn: ['TERM', 'INT'],
    idleUs: 180 * SECOND_US,
    background:
      options.provider === 'swarm' ? [refresh, checkServers] : options.provider ? [refresh] : [],
  });
  return 0;
}

/** `traefik healthcheck` */
function* checkPing({ pingPort }: Options): Sys<number> {
  const isUp =
    pingPort &&
    (yield* sys.attempt(isHealthy(`127.0.0.1:${pingPort}`, '/ping', 5 * SECOND_US))) === true;
  const url = `http://:${pingPort}/ping`;
  const error = pingPort ? `Head "${url}"` : 'please enable `ping` to use health check';
  yield* sys.write(1, isUp ? `OK: ${url}\n` : `Error calling healthcheck: ${error}\n`);
  return isUp ? 0 : 1;
}

interface Answer {
  /** Address of the server that gave it. */
  readonly server?: string;
  readonly status: string;
  readonly lines: readonly string[];
  readonly body: Uint8Array;
  /** The header that delimits an incomplete body. */
  readonly cutLine?: string;
}

const plain = (status: string, text: string): Answer => ({
  status,
  lines: ['Content-Type: text/plain; charset=utf-8', 'X-Content-Type-Options: nosniff'],
  body: encodeUtf8(text),
});
const NOT_FOUND = plain('404 Not Found', '404 page not found\n');
const BAD_GATEWAY = plain('502 Bad Gateway', 'Bad Gateway');
const GATEWAY_TIMEOUT = plain('504 Gateway Timeout', 'Gateway Timeout');
const CLIENT_LEFT = plain('499 Client Closed Request', 'Client Closed Request');
const DASHBOARD: Answer = {
  ...plain('200 OK', 'Placeholder: the dashboard is not simulated; see /api/rawdata\n'),
  lines: [...NOT_FOUND.lines, 'Drydock-Placeholder: Traefik dashboard'],
};

function* answer(request: HttpRequest, options: Options, memory: Memory): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const routes =
    options.provider === 'swarm' ? keptIn(memory).routes : yield* reload(options, memory);
  const { port } = request.local;
  const entry = options.entries.find((one) => one.port === port);
  let router: TraefikRouter | undefined;
  let given = NOT_FOUND;
  const hasTls = APP_HEADERS.tls in request.headers;
  if (port === options.pingPort && request.target === '/ping') given = plain('200 OK', 'OK');
  else if (entry?.redirects) given = toHttps(request);
  else if (entry) {
    router = routes.routers.find(
      ({ rule, syntax, entries, isTls }) =>
        (isTls || entry.isTls === true) === hasTls &&
        (entries?.includes(entry.name) ?? true) &&
        isMatch(rule, syntax, request),
    );
    if (router) given = yield* route(request, router, routes, options, memory);
    else yield* recordUnrouted(request, routes, options);
  } else if (options.hasApi) given = apiAnswer(request.target, options, routes);
  if (options.hasAccessLog) {
    const line = `"${request.method} ${request.target} ${request.version}"`;
    const size = `${given.status.slice(0, 3)} ${given.body.length}`;
    const { server } = given;
    const took = Math.round(((yield* sys.clock()).unixUs - unixUs) / 1000);
    const by = `${request.connection} "${router ? `${router.name}@${options.providerName}` : '-'}" "${server ? `http://${server}` : '-'}" ${took}ms`;
    const from = `${request.peer.address} - - [${logTime(unixUs)}]`;
    yield* sys.write(1, `${from} ${line} ${size} "-" "-" ${by}\n`);
  }
  const close = given.cutLine !== undefined || !keepsAlive(request);
  const lines = [
    ...given.lines,
    given.cutLine ?? `Content-Length: ${given.body.length}`,
    ...(close ? ['Connection: close'] : []),
  ];
  return { head: [`HTTP/1.1 ${given.status}`, ...lines].join('\r\n'), body: given.body, close };
}

const toHttps = ({ headers, target }: HttpRequest): Answer => ({
  ...plain('301 Moved Permanently', 'Moved Permanently'),
  lines: [`Location: https://${(headers['host'] ?? '').replace(/:\d+$/, '')}${target}`],
});

/** Applies the router's middlewares, and forwards the request to the next server of its service. */
function* route(
  request: HttpRequest,
  { service, middlewares }: TraefikRouter,
  routes: Routes,
  { ignored }: Options,
  memory: Memory,
): Sys<Answer> {
  let path = request.target;
  let attempts = 1;
  for (const name of middlewares) {
    const option = (key: string) => routes.middlewares.get(name)?.get(key);
    const prefixes = option('stripprefix.prefixes')?.split(',');
    if (prefixes) {
      const prefix = prefixes.find((one) => path.startsWith(one)) ?? '';
      path = `/${path.slice(prefix.length).replace(/^\//, '')}`;
    } else if (option('retry.attempts'))
      attempts = Math.min(Number(option('retry.attempts')), MAX_ATTEMPTS);
    else if (!ignored) {
      const message = `not simulated: middleware ${name}\n`;
      yield* sys.recordNotSimulated(message);
      return plain('501 Not Implemented', message);
    } else if (option('redirectscheme.scheme') !== 'https')
      yield* reportIgnored('traefik', [`middleware ${name}`]);
    else if (!(APP_HEADERS.tls in request.headers)) return toHttps(request);
  }
  if (service === 'api@internal') return DASHBOARD;
  const bytes = forwarded(request, path, (yield* sys.uname()).nodename);
  memory.endsWithClient = true;
  for (;;) {
    const { turns, down } = keptIn(memory);
    const servers = (routes.servers.get(service) ?? []).filter((server) => !down.includes(server));
    if (servers.length === 0) return plain('503 Service Unavailable', 'no available server\n');
    const turn = turns.get(service) ?? 0;
    keep(memory, { turns: new Map(turns).set(service, turn + 1) });
    const server = servers[turn % servers.length]!;
    const [address] = server.split(':');
    const stray = routes.strays.find((each) => each.address === address);
    if (stray) yield* sys.evidence(stray);
    const got = yield* sys.attempt(forward(server, request, bytes, memory), 'EINTR');
    if (got instanceof SysError) return { ...CLIENT_LEFT, server };
    if (!(got instanceof UpstreamFault)) return { ...passedOn(got), server };
    if (got.errno === undefined || --attempts <= 0)
      return { ...(got.errno === 'ETIMEDOUT' ? GATEWAY_TIMEOUT : BAD_GATEWAY), server };
  }
}

function* forward(
  server: string,
  { method }: HttpRequest,
  bytes: Uint8Array,
  memory: Memory,
): Sys<Answered | UpstreamFault> {
  const [address = '', port] = server.split(':');
  const pool = { ...POOL, memory, name: server };
  for (;;) {
    try {
      const peer = { address, port: Number(port) };
      return yield* ask(peer, TRANSPORT, bytes, method === 'HEAD', undefined, pool);
    } catch (error) {
      if (!(error instanceof UpstreamFault)) throw error;
      if (!error.isStale || !REPLAYABLE.test(method)) return error;
    }
  }
}

const HOP = /^(connection|keep-alive|transfer-encoding|content-length|upgrade|te):/i;

function forwarded(request: HttpRequest, path: string, host: string): Uint8Array {
  const { body, peer, headers } = request;
  const lines = [
    `${request.method} ${path} HTTP/1.1`,
    ...request.lines.filter((line) => !HOP.test(line) && !/^x-(forwarded|real)-/i.test(line)),
    ...(body.length > 0 ? [`Content-Length: ${body.length}`] : []),
    `X-Forwarded-For: ${peer.address}`,
    `X-Forwarded-Host: ${headers['host'] ?? ''}`,
    `X-Forwarded-Port: ${request.local.port}`,
    `X-Forwarded-Proto: ${APP_HEADERS.tls in headers ? 'https' : 'http'}`,
    `X-Forwarded-Server: ${host}`,
    `X-Real-Ip: ${peer.address}`,
    ...('accept-encoding' in headers ? [] : ['Accept-Encoding: gzip']),
  ];
  return concatBytes([encodeUtf8(`${lines.join('\r\n')}\r\n\r\n`), body]);
}

function passedOn(answer: Answered): Answer {
  const { line, body } = framed(answer);
  return {
    status: answer.first.replace(/^\S+ /, ''),
    lines: answer.lines.filter((each) => !HOP.test(each)),
    body,
    ...(answer.cut !== undefined && { cutLine: line }),
  };
}

function apiAnswer(target: string, { entries, providerName }: Options, routes: Routes): Answer {
  if (target === '/' || target.startsWith('/dashboard')) return DASHBOARD;
  const using = entries.map(({ name }) => name);
  const routers = routes.routers.map(({ name, rule, service, entries: own }) => [
    `${name}@${providerName}`,
    { entryPoints: own ?? using, service, rule, status: 'enabled', using: own ?? using },
  ]);
  const services = [...routes.servers].map(([name, servers]) => {
    const urls = servers.map((server) => `http://${server}`);
    const loadBalancer = { servers: urls.map((url) => ({ url })), passHostHeader: true };
    const serverStatus = Object.fromEntries(urls.map((url) => [url, 'UP']));
    return [`${name}@${providerName}`, { loadBalancer, status: 'enabled', serverStatus }];
  });
  const all = { routers: Object.fromEntries(routers), services: Object.fromEntries(services) };
  if (target !== '/api/rawdata') return NOT_FOUND;
  const body = encodeUtf8(`${JSON.stringify(all)}\n`);
  return { status: '200 OK', lines: ['Content-Type: application/json'], body };
}
