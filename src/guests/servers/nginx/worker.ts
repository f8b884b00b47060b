/**
 * The worker of nginx: a request goes through its phases (`ngx_http_core_module.c`): rewrites, the search for
 * a location, who may come in, `try_files`, and then a file, an upstream or a text answers.
 */
import { NO_BYTES, deepFreeze } from '../../../lib/base/index.ts';
import {
  SysError,
  sys,
  type FileStat,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import {
  catchSignals,
  findFile,
  serve,
  targetPath,
  type HttpRequest,
  type HttpResponse,
  type Memory,
  type ServerState,
} from '../http-server.ts';
import { isLimited, keepRate, mayEnter, type AccessRefusal } from './access.ts';
import { folderPage } from './listing.ts';
import { errorTime, logLine, openLog } from './logs.ts';
import {
  NO_ANSWER,
  errorPage,
  filePage,
  redirect,
  statusOf,
  textPage,
  withHeaders,
} from './pages.ts';
import { passOn } from './pass-on.ts';
import { runSteps, type Returned } from './rewrite.ts';
import { chooseLocation, chooseServer, lacksSlash, tryFiles } from './routing.ts';
import type { Location, Proxy, Settings, VirtualServer } from './settings.ts';
import { accessLine, fileOf, fillIn, type Visit } from './visit.ts';
import { EMPTY, type Kept, type Made, type Worker } from './worker-state.ts';
import { dropRoot } from './startup.ts';

/** The program `nginx-worker`: descriptors from 3 on are the listening sockets. */
export function* nginxWorker(start: ProcessStart): Sys<number> {
  const { settings, version } = start.image as { settings: Settings; version: string };
  const resumed = start.resume as (ServerState & { readonly config: Worker }) | undefined;
  if (!resumed) yield* catchSignals(['TERM', 'QUIT', 'INT']);
  const config: Worker = resumed?.config ?? {
    version,
    settings,
    accessLogs: yield* openAccessLogs(settings),
    errorLog: yield* openLog(settings.startup.errorLog, 2),
    hostname: (yield* sys.uname()).nodename,
  };
  const { user, errorLog } = settings.startup;
  const failure = user && !resumed ? yield* dropRoot(user) : undefined;
  if (failure !== undefined) {
    yield* logLine(errorLog, 'emerg', failure);
    return 2;
  }
  const [listener = 3, ...listeners] = settings.ports.map((_port, i) => 3 + i);
  // Every checkpoint includes the configuration. Freezing it lets them share it instead of copying it.
  const { tls } = deepFreeze(config).settings;
  const state = resumed ?? {
    listener,
    listeners,
    connections: [],
    accepted: 0,
    memory: EMPTY,
    tls,
    config,
  };
  const waits = settings.servers.some(({ locations, rest }) => [...locations, rest].some(mayWait));
  const hooks = { ...settings.keepalive, mayWait: () => waits };
  yield* serve(state, config, answer, resumed !== undefined, hooks);
  return 0;
}

const mayWait = (location: Location): boolean =>
  location.proxy !== undefined ||
  isLimited(location) ||
  location.inner.some(mayWait) ||
  location.steps.some((step) => step.does === 'if' && step.location && mayWait(step.location));

function* openAccessLogs({ servers }: Settings): Sys<Record<string, number>> {
  const logs: Record<string, number> = {};
  const pending = servers.flatMap(({ locations, rest }) => [...locations, rest]);
  for (let location = pending.shift(); location; location = pending.shift()) {
    pending.push(...location.inner);
    const { accessLog } = location;
    if (accessLog) logs[accessLog.file] ??= yield* openLog(accessLog.file, 1);
  }
  return logs;
}

function* answer(request: HttpRequest, config: Worker, memory: Memory): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const server = chooseServer(config.settings, request)!;
  const path = targetPath(request.target);
  const first = beginVisit(request, config, server, path ?? '/', unixUs);
  const hands: Hands = { config, kept: memory as Memory<Kept>, turns: 0 };
  const begun = request.lacksTls
    ? { response: errorPage(first, config, 497), isOwn: true }
    : path === undefined
      ? errorMade(first, config, 400)
      : yield* produce(first, hands, 'server');
  const [visit, made] = yield* withErrorPage(first, hands, begun);
  const response = withHeaders(made.response, visit);
  visit.status = statusOf(response);
  if (visit.status === 444) return NO_ANSWER;
  const hasLeft = made === CLIENT_LEFT;
  visit.sent = request.method === 'HEAD' ? 0 : response.body.length;
  visit.sentHead = response.head;
  const { accessLog } = visit.location;
  if (accessLog) {
    // A file takes no measurable time.
    if (visit !== first || visit.location.proxy || isLimited(visit.location))
      visit.unixUs = (yield* sys.clock()).unixUs;
    const line = accessLine(accessLog.format, visit === first ? visit : { ...visit, request });
    yield* sys.write(config.accessLogs[accessLog.file] ?? 1, line);
  }
  if (hasLeft) return NO_ANSWER;
  return request.method === 'HEAD' ? { ...response, body: NO_BYTES } : response;
}

function beginVisit(
  request: HttpRequest,
  { settings, hostname, version }: Worker,
  server: VirtualServer,
  uri: string,
  unixUs: number,
): Visit {
  return {
    request,
    server,
    settings,
    hostname,
    version,
    startUs: unixUs,
    unixUs,
    isSecure: settings.tls[request.local.port] !== undefined,
    location: server.rest,
    uri,
    args: /\?(.*)$/s.exec(request.target)?.[1] ?? '',
    isAsSent: true,
    isInternal: false,
    set: new Map(),
    captures: [],
    user: '',
    status: 0,
    sent: 0,
    upstreamAddress: '',
    upstreamUs: 0,
    upstreamStatus: '',
    proxyHost: '',
    cacheStatus: '',
    upstreamLines: [],
    sentHead: '',
  };
}

/** What is needed on the way. */
interface Hands {
  readonly config: Worker;
  /** What the worker keeps from one request to the next. */
  readonly kept: Memory<Kept>;
  turns: number;
  /** The index file that the request has found. */
  index?: { readonly path: string; readonly stat: FileStat } | undefined;
}
/** A request may be sent on inside of nginx so often. */
const TURNS_MAX = 10;

/** Only the access log shows this status. */
const CLIENT_LEFT: Made = deepFreeze({
  response: { ...NO_ANSWER, head: 'HTTP/1.1 499 ' },
  isOwn: false,
});

const errorMade = (visit: Visit, config: Worker, status: number): Made => ({
  response: errorPage(visit, config, status),
  isOwn: true,
});

/** From the rewrites of the server on, from the search for a location on, or in a named location. */
function* produce(visit: Visit, hands: Hands, begin: 'server' | Location): Sys<Made> {
  const { config } = hands;
  let next: 'server' | 'search' | Location = begin;
  for (;;) {
    if (hands.turns++ > TURNS_MAX) {
      const what = `rewrite or internal redirection cycle while internally redirecting to "${visit.uri}"`;
      yield* logError(visit, config, what);
      return errorMade(visit, config, 500);
    }
    if (next === 'server' && visit.server.steps.length > 0) {
      const outcome = yield* runSteps(visit.server.steps, visit, { again: false });
      if (typeof outcome !== 'string') return returned(visit, config, outcome);
    }
    visit.location = typeof next === 'string' ? chooseLocation(visit) : next;
    const turn = yield* inLocation(visit, hands);
    if (typeof turn === 'object' && 'response' in turn) return turn;
    next = turn;
  }
}

/** An answer, or where to go on. */
function* inLocation(visit: Visit, hands: Hands): Sys<Made | 'server' | 'search' | Location> {
  const { config } = hands;
  const { request } = visit;
  if (visit.location.isInternal && !visit.isInternal) return errorMade(visit, config, 404);
  if (!visit.isInternal && lacksSlash(visit))
    return { response: redirect(visit, config, 301, `${visit.uri}/`), isOwn: true };
  const { bodyBytesMax } = visit.location;
  if (bodyBytesMax > 0 && request.body.length > bodyBytesMax) {
    const what = `client intended to send too large body: ${request.body.length} bytes`;
    yield* logError(visit, config, what);
    yield* sys.evidence({
      kind: 'body-too-large',
      bytes: request.body.length,
      limit: bodyBytesMax,
    });
    return errorMade(visit, config, 413);
  }
  const change = { again: false };
  if (visit.location.steps.length > 0) {
    const outcome = yield* runSteps(visit.location.steps, visit, change);
    if (typeof outcome !== 'string') return returned(visit, config, outcome);
  }
  if (change.again) return 'search';
  if (isLimited(visit.location)) {
    const { buckets, refusal, waitUs } = yield* keepRate(visit, hands.kept.value.buckets);
    hands.kept.value = { ...hands.kept.value, buckets };
    if (refusal) return yield* refused(visit, config, refusal);
    hands.kept.endsWithClient = true;
    if (waitUs && (yield* sys.attempt(sys.sleep(waitUs))) instanceof SysError) return CLIENT_LEFT;
  }
  const refusal = yield* mayEnter(visit);
  if (refusal) return yield* refused(visit, config, refusal);
  if (visit.location.tryFiles) {
    const tried = yield* tryFiles(visit, visit.location.tryFiles, (text) =>
      logError(visit, config, text, undefined, 'crit'),
    );
    if (typeof tried === 'number') return errorMade(visit, config, tried);
    if (tried === 'again') return 'server';
    if (tried !== 'file') return tried;
  }
  return yield* content(visit, hands);
}

function* refused(visit: Visit, config: Worker, refusal: AccessRefusal): Sys<Made> {
  if (refusal.text !== undefined) yield* logError(visit, config, refusal.text);
  const { response } = errorMade(visit, config, refusal.status);
  const head = refusal.header ? `${response.head}\r\n${refusal.header}` : response.head;
  return { response: { ...response, head }, isOwn: true };
}

/** `return`: a text, a redirection, or one of nginx's pages. */
function returned(visit: Visit, config: Worker, { status, text }: Returned): Made {
  if ([301, 302, 303, 307, 308].includes(status))
    return { response: redirect(visit, config, status, text ?? ''), isOwn: text === undefined };
  if (text === undefined) return errorMade(visit, config, status);
  return { response: textPage(visit, config, status, text), isOwn: false };
}

function* proxied(visit: Visit, proxy: Proxy, { config, kept }: Hands): Sys<Made> {
  const log = (text: string, upstream?: string) => logError(visit, config, text, upstream);
  const { connections, requests } = config.settings.capacity;
  if (kept.value.passing >= requests) {
    const text = `${connections} worker_connections are not enough while connecting to upstream`;
    yield* logError(visit, config, text, undefined, 'alert');
    return errorMade(visit, config, 500);
  }
  kept.endsWithClient = !proxy.ignoresClientAbort;
  kept.value = { ...kept.value, passing: kept.value.passing + 1 };
  try {
    const made = yield* sys.attempt(passOn(visit, proxy, config, kept, log), 'EINTR');
    return made instanceof SysError ? CLIENT_LEFT : made;
  } finally {
    kept.value = { ...kept.value, passing: kept.value.passing - 1 };
  }
}

function* content(visit: Visit, hands: Hands): Sys<Made | 'server'> {
  const { config } = hands;
  const { location, request } = visit;
  const own = (response: HttpResponse): Made => ({ response, isOwn: true });
  if (location.proxy) return yield* proxied(visit, location.proxy, hands);
  if (location.isStatus) return own(textPage(visit, config, 200, STATUS(request.connection)));
  if (request.method !== 'GET' && request.method !== 'HEAD') return errorMade(visit, config, 405);
  const path = fileOf(location, visit.uri, visit);
  if (visit.uri.endsWith('/')) return yield* folder(visit, hands, path);
  const found = yield* findFile(path, hands.index?.path === path ? hands.index.stat : undefined);
  if (found.kind === 'dir') {
    const args = visit.args === '' ? '' : `?${visit.args}`;
    return own(redirect(visit, config, 301, `${visit.uri}/${args}`));
  }
  if (found.kind === 'file') return own(filePage(visit, config, path, found));
  const isDenied = found.kind === 'denied';
  const reason = isDenied ? '13: Permission denied' : '2: No such file or directory';
  yield* sys.evidence({ kind: 'file-failed', path, errno: isDenied ? 'EACCES' : 'ENOENT' });
  if (isDenied || location.logsMissing)
    yield* logError(visit, config, `open() "${path}" failed (${reason})`);
  return errorMade(visit, config, isDenied ? 403 : 404);
}

const STATUS = (requests: number) =>
  `Active connections: 1 \nserver accepts handled requests\n ${requests} ${requests} ${requests} \n` +
  'Reading: 0 Writing: 1 Waiting: 0 \n';

/** The index that is there answers by its own location; without one there may be a list. */
function* folder(visit: Visit, hands: Hands, path: string): Sys<Made | 'server'> {
  const { config } = hands;
  const { location } = visit;
  for (const text of location.index) {
    const index = fillIn(text, visit);
    const isPath = index.startsWith('/');
    const stat = isPath ? undefined : yield* sys.attempt(sys.stat(`${path}${index}`));
    if (stat instanceof SysError) {
      if (stat.errno !== 'EACCES') continue;
      yield* sys.evidence({ kind: 'file-failed', path: path + index, errno: 'EACCES' });
      yield* logError(visit, config, `"${path}${index}" is forbidden (13: Permission denied)`);
      return errorMade(visit, config, 403);
    }
    if (stat?.type === 'dir') continue;
    hands.index = stat && { path: path + index, stat };
    visit.uri = isPath ? index : `${visit.uri}${index}`;
    visit.isAsSent = false;
    visit.isInternal = true;
    return 'server';
  }
  if (!location.listing)
    yield* sys.evidence({
      kind: 'file-failed',
      path: path + (location.index[0] ?? ''),
      errno: 'ENOENT',
    });
  if ((yield* findFile(path)).kind !== 'dir') {
    const index = `"${path}${location.index[0] ?? ''}" is not found (2: No such file or directory)`;
    if (location.logsMissing) yield* logError(visit, config, index);
    return errorMade(visit, config, 404);
  }
  if (location.listing) {
    const body = yield* sys.attempt(folderPage(path, visit.uri, location.listing), 'EACCES');
    if (body instanceof SysError) {
      yield* logError(visit, config, `opendir() "${path}" failed (13: Permission denied)`);
      return errorMade(visit, config, 403);
    }
    return { response: textPage(visit, config, 200, body, 'text/html'), isOwn: true };
  }
  yield* logError(visit, config, `directory index of "${path}" is forbidden`);
  return errorMade(visit, config, 403);
}

/** `error_page`: another path answers, with the status of the mistake. */
function* withErrorPage(visit: Visit, hands: Hands, made: Made): Sys<readonly [Visit, Made]> {
  const failed = statusOf(made.response);
  const page = made.isOwn ? visit.location.errorPages.get(failed) : undefined;
  if (!page) return [visit, made];
  const path = fillIn(page.path, visit);
  if (!/^[/@]/.test(path)) {
    const isMove = [301, 302, 303, 307, 308].includes(page.status ?? 0);
    const status = isMove ? page.status! : 302;
    return [visit, { ...made, response: redirect(visit, hands.config, status, path) }];
  }
  const { request, server } = visit;
  const method = request.method === 'HEAD' ? 'HEAD' : 'GET';
  const named = server.locations.find((one) => one.path === path && path.startsWith('@'));
  const mark = path.indexOf('?');
  const inner: Visit = {
    ...visit,
    ...(named
      ? {}
      : {
          request: { ...request, method, body: NO_BYTES },
          uri: mark < 0 ? path : path.slice(0, mark),
          args: mark < 0 ? '' : path.slice(mark + 1),
          isAsSent: false,
        }),
    isInternal: true,
  };
  const other = yield* produce(inner, hands, named ?? 'server');
  if (other === CLIENT_LEFT) return [inner, other];
  const { response } = other;
  const status = page.status === 0 ? statusOf(response) : (page.status ?? failed);
  // A page that is missing itself has the last word.
  if (statusOf(response) >= 400 && page.status !== 0) return [inner, { response, isOwn: true }];
  const first = errorPage(inner, hands.config, status).head.split('\r\n')[0]!;
  const head = response.head.replace(/^[^\r]*/, first);
  return [inner, { response: { ...response, head }, isOwn: true }];
}

function* logError(
  visit: Visit,
  config: Worker,
  text: string,
  upstream?: string,
  level = 'error',
): Sys<void> {
  const { request, server } = visit;
  const pid = yield* sys.getpid();
  const line = `"${request.method} ${request.target} ${request.version}"`;
  const host = request.headers['host'];
  const where =
    `client: ${request.peer.address}, server: ${server.names[0] ?? ''}, request: ${line}` +
    (upstream === undefined ? '' : `, upstream: "${upstream}"`) +
    (host === undefined ? '' : `, host: "${host}"`);
  const unixUs = visit.location.proxy ? (yield* sys.clock()).unixUs : visit.startUs;
  const head = `${errorTime(unixUs)} [${level}] ${pid}#${pid}: *${request.connection}`;
  yield* sys.write(config.errorLog, `${head} ${text}, ${where}\n`);
}
