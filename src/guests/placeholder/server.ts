/**
 * The placeholder server, which runs in place of an app that Drydock can't run (`start.image`). It speaks HTTP on
 * every port, one request per connection. On a stop signal it finishes the requests in progress and exits.
 * In a Swarm job, it serves nothing and exits.
 */
import type { PlaceholderFault, ReplacedApp } from '../../api/index.ts';
import { NO_BYTES, SECOND_US, concatBytes, encodeUtf8, english } from '../../lib/base/index.ts';
import { SysError, errnoText, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { filesBelow, refuse } from '../builders/stand-in.ts';
import { catchSignals, parseRequest, type HttpRequest, type Peer } from '../servers/http-server.ts';
import { addressesOf } from './addresses.ts';
import { runApp } from './app.ts';
import { PROBE, isFastcgi, isHttp, log } from './protocols.ts';
import { resultOf, visitDatabase, visitVolume, type Counter } from './counters.ts';
import { findDatabases, type Candidates } from './find-databases.ts';
import { render, type Page } from './page.ts';
import { readSettings, readSources } from './settings.ts';
import { fastcgiResponse, readFastcgiRequest } from '../servers/nginx/fastcgi.ts';

type Request = Pick<HttpRequest, 'method' | 'target' | 'headers'>;

interface Client extends Peer {
  readonly fd: number;
  readonly received: Uint8Array;
  /** A complete request, and the time at which to respond. */
  readonly due?: { readonly request: Request; readonly atUs: number };
}

interface State {
  readonly app: ReplacedApp;
  readonly details: Page['details'];
  readonly databases: readonly Candidates[];
  readonly volume: string | undefined;
  readonly listeners: readonly number[];
  readonly clients: readonly Client[];
  readonly isStopping: boolean;
}

const MAX_REQUEST_BYTES = 8 << 20;
/** The run time of a job, long enough to see its task running. */
const JOB_US = SECOND_US;

const logCounter = (counter: Counter) => log(`${counter.store}: ${resultOf(counter)}`);
const list = (items: readonly string[]) => items.join(', ') || 'none';

export function* placeholder(start: ProcessStart): Sys<number> {
  const app = start.image as ReplacedApp;
  const container = yield* sys.placeholder(app);
  if (container === 'refused') return yield* refuse(app.name, 'this command');
  if (container?.isJob && !container.behavior) return yield* finishJob(app, container.fault);
  yield* catchSignals(['TERM', 'INT', 'QUIT', 'WINCH', 'ALRM']);
  yield* sys.sigaction('PIPE', 'ignore');
  const settings = yield* readSettings(start, app);
  const sources = app.kind === 'script' ? yield* readSources(start.argv, yield* sys.getcwd()) : '';
  const addresses = addressesOf(app, start.argv, settings, sources, container);
  yield* log(`running in place of ${app.name}. ${app.reason}`);
  yield* sys.notice(app.name, english`A placeholder runs in its place. ${app.reason}`);
  if (container?.behavior) return yield* runApp(app, container, addresses);
  const listeners: number[] = [];
  for (const { host, port } of addresses) {
    // Most public servers also accept IPv6, which BusyBox's wget uses for localhost.
    const isDualStack = app.kind === 'image' && host === '0.0.0.0';
    const fd = yield* sys.attempt(sys.listen(isDualStack ? '::' : host, port));
    if (fd instanceof SysError) {
      yield* log(`cannot listen on ${host}:${port}: ${errnoText(fd.errno)}`);
      // A script's port is only a guess, and may belong to another process of the app.
      if (app.kind !== 'script') return 1;
    } else {
      listeners.push(fd);
      yield* log(`listening on ${host}:${port}`);
    }
  }
  const databases = findDatabases(settings, sources);
  for (const candidates of databases) yield* logCounter(yield* visitDatabase(candidates, false));
  const mounts = container?.mounts ?? [];
  const details = {
    Hostname: (yield* sys.uname()).nodename,
    ...(container && {
      Node: container.node,
      ...(container.task ? { Task: container.task } : { Container: container.name }),
      Image: container.image,
    }),
    Variables: list(Object.keys(start.env).sort()),
    Mounts: list(
      mounts.map(({ type, source, target }) => `${target} (${`${type} ${source}`.trim()})`),
    ),
    Secrets: list(
      (yield* filesBelow('/run/secrets', /./)).map((path) => path.replace('/run/secrets/', '')),
    ),
  };
  const volumes = mounts.filter(
    ({ type, target }) => type === 'volume' && !target.endsWith('/node_modules'),
  );
  const volume = (volumes.find(({ source }) => source !== '') ?? volumes[0])?.target;
  const state: State = {
    app,
    details,
    databases,
    volume,
    listeners,
    clients: [],
    isStopping: false,
  };
  yield* sys.checkpoint(state, serve);
  return yield* serve({ resume: state });
}

function* finishJob(app: ReplacedApp, fault: PlaceholderFault | undefined): Sys<number> {
  yield* log(`running in place of ${app.name}. ${app.reason}`);
  yield* sys.notice(
    app.name,
    english`A placeholder ends the job without doing its work. ${app.reason}`,
  );
  yield* sys.sleep(JOB_US + (fault?.delayUs ?? 0));
  const exitCode = fault?.fails ? 1 : 0;
  yield* log(`ending the job with exit code ${exitCode}, without doing its work`);
  return exitCode;
}

function* serve({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  for (let state = resume as State; ; yield* sys.checkpoint(state, serve)) {
    const signal = (yield* sys.sigpending()).find((each) => each !== 'ALRM');
    // WINCH is Apache's stop signal, but on a terminal it means that the window was resized.
    if (signal && !(signal === 'WINCH' && (yield* sys.isatty(1)))) {
      yield* log(`received SIG${signal}, stopping`);
      for (const fd of state.listeners) yield* sys.close(fd);
      state = { ...state, listeners: [], isStopping: true };
    }
    const times = state.clients.flatMap(({ due }) => due?.atUs ?? []);
    if (state.isStopping && times.length === 0) return 0;
    const fds = [...state.listeners, ...state.clients.flatMap(({ fd, due }) => (due ? [] : fd))];
    const waitUs = times.length > 0 ? Math.max(0, Math.min(...times) - (yield* now())) : undefined;
    const ready = yield* sys.attempt(
      sys.poll(
        fds.map((fd) => ({ fd, read: true })),
        waitUs,
      ),
      'EINTR',
    );
    if (!(ready instanceof SysError))
      state = {
        ...state,
        clients: yield* advance(
          state,
          ready.map(({ fd }) => fd),
        ),
      };
  }
}

function* now(): Sys<number> {
  return (yield* sys.clock()).monotonicUs;
}

function* faultOf({ app }: State) {
  const container = yield* sys.placeholder(app);
  return typeof container === 'object' ? container.fault : undefined;
}

/** Reads from the `ready` sockets and sends the responses that are due. Returns the remaining clients. */
function* advance(state: State, ready: readonly number[]): Sys<Client[]> {
  const clients: Client[] = [];
  const nowUs = yield* now();
  for (const before of state.clients) {
    const client = ready.includes(before.fd) ? yield* receive(state, before, nowUs) : before;
    if (client && (!client.due || client.due.atUs > nowUs)) clients.push(client);
    else {
      if (client?.due)
        yield* sys.attempt(
          sys.write(client.fd, encode(client, yield* respond(state, client.due.request))),
        );
      yield* sys.close(before.fd);
    }
  }
  for (const fd of state.listeners)
    if (ready.includes(fd))
      clients.push({ ...(yield* sys.accept(fd)), number: 0, received: NO_BYTES });
  return clients;
}

function parseFastcgi(bytes: Uint8Array): { readonly request: Request } | number {
  const params = readFastcgiRequest(bytes)?.params;
  if (!params) return 0;
  const {
    REQUEST_METHOD: method = 'GET',
    REQUEST_URI: target = '/',
    HTTP_ACCEPT: accept = '',
  } = params;
  return { request: { method, target, headers: { accept } } };
}

const encode = ({ received }: Client, response: string) =>
  isFastcgi(received)
    ? fastcgiResponse(encodeUtf8(response.replace('HTTP/1.1', 'Status:')))
    : response;

function* receive(state: State, client: Client, nowUs: number): Sys<Client | undefined> {
  const bytes = yield* sys.attempt(sys.read(client.fd));
  if (bytes instanceof SysError || bytes.length === 0) return undefined;
  const received = concatBytes([client.received, bytes]);
  if (!isFastcgi(received) && !isHttp(received)) {
    const message = `closed a connection to port ${client.local.port}: not simulated: protocols other than HTTP`;
    yield* sys.recordNotSimulated(message);
    yield* log(message);
    return undefined;
  }
  const parsed = isFastcgi(received) ? parseFastcgi(received) : parseRequest(received, client);
  if (typeof parsed === 'number')
    return received.length > MAX_REQUEST_BYTES ? undefined : { ...client, received };
  return {
    ...client,
    received,
    due: { request: parsed.request, atUs: nowUs + ((yield* faultOf(state))?.delayUs ?? 0) },
  };
}

function* respond(state: State, { method, target, headers }: Request): Sys<string> {
  const { app, details } = state;
  const fails = (yield* faultOf(state))?.fails === true;
  const isProbe = PROBE.test(target) || method === 'HEAD' || method === 'OPTIONS';
  const counters: Counter[] = [];
  if (!isProbe && !fails) {
    for (const candidates of state.databases) counters.push(yield* visitDatabase(candidates, true));
    if (state.volume !== undefined) counters.push(yield* visitVolume(state.volume));
  }
  const status = fails ? '500 Internal Server Error' : '200 OK';
  if (!isProbe || fails) yield* log(`${method} ${target} ${status}`);
  for (const counter of counters) yield* logCounter(counter);
  const { accept = '' } = headers;
  const isJson = isProbe || accept.includes('json') || /^\/api\b/.test(target);
  const type = accept.includes('text/html')
    ? 'text/html'
    : isJson
      ? 'application/json'
      : 'text/plain';
  const body = render(
    {
      status: fails ? 'DOWN' : 'UP',
      placeholder: app.name,
      reason: app.reason,
      counters,
      details: isProbe ? {} : details,
    },
    type,
  );
  return [
    `HTTP/1.1 ${status}`,
    `Drydock-Placeholder: ${app.name.replace(/[^ -~]/g, '?')}`,
    ...['Allow-Origin', 'Allow-Methods', 'Allow-Headers', 'Expose-Headers'].map(
      (name) => `Access-Control-${name}: *`,
    ),
    `Content-Type: ${type}; charset=utf-8`,
    `Content-Length: ${encodeUtf8(body).length}`,
    'Connection: close',
    '',
    method === 'HEAD' ? '' : body,
  ].join('\r\n');
}
