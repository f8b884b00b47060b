/**
 * Docker Flow Proxy in small: a listener tells the proxy of services with labels `com.df.*`, and the
 * proxy routes by path to their names.
 *
 * Knowingly different: no HAProxy runs, and of its configuration only the routes are shown; labels other
 * than those of `ROUTE` have no effect; the listener tells every proxy of all services each round.
 */
import type { Service } from '../../api/index.ts';
import { concatBytes, decodeGoJson, encodeUtf8 } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { askDocker } from './docker-socket.ts';
import {
  catchSignals,
  serve,
  type HttpRequest,
  type HttpResponse,
  type Memory,
  type ServerState,
} from './http-server.ts';
import { ask, UpstreamFault, type Answered, type Exchange } from './upstream.ts';

const ROUTE = ['servicePath', 'port', 'reqPathSearch', 'reqPathReplace'] as const;
type Route = Readonly<Partial<Record<(typeof ROUTE)[number] | 'serviceName', string>>>;

const API = '/v1/docker-flow-proxy/';
const API_PORT = 8080;
/** `DF_INTERVAL` */
const ROUND_US = 5_000_000;
const PLAIN: Exchange = {
  protocol: 'http',
  tls: { verifies: false, roots: [], name: '' },
  connectTimeoutUs: 5_000_000,
  readTimeoutUs: 20_000_000,
};

function* addressesOf(name: string): Sys<readonly string[]> {
  const found = yield* sys.attemptExcept(sys.resolve(name), 'EINTR');
  return found instanceof SysError ? [] : found.addresses;
}

function* send(address: string, port: number, bytes: Uint8Array): Sys<Answered | undefined> {
  try {
    const isHead = bytes[0] === 'H'.charCodeAt(0);
    const answer = yield* ask({ address, port }, PLAIN, bytes, isHead, undefined);
    return answer.cut === undefined ? answer : undefined;
  } catch (error) {
    if (error instanceof UpstreamFault) return undefined;
    throw error;
  }
}

export function* flowListener({ env, resume }: ProcessStart): Sys<number> {
  const [, host = 'proxy', port = '80'] =
    /^http:\/\/([^:/]+)(?::(\d+))?/.exec(env['DF_NOTIFY_CREATE_SERVICE_URL'] ?? '') ?? [];
  let known = (resume ?? []) as readonly string[];
  if (resume === undefined) yield* sys.write(2, 'Starting Docker Flow: Swarm Listener\n');
  for (let isResumed = resume !== undefined; ; isResumed = false) {
    if (!isResumed) yield* sys.checkpoint(known);
    const queries = yield* wantedRoutes();
    for (const query of queries.filter((own) => !known.includes(own)))
      yield* sys.write(2, `Sending service created notification to ${host}: ${query}\n`);
    const calls = [
      ...known.filter((own) => !queries.includes(own)).map((query) => `remove?${query}`),
      ...queries.map((query) => `reconfigure?${query}`),
    ];
    for (const address of calls.length > 0 ? yield* addressesOf(`tasks.${host}`) : [])
      for (const call of calls)
        yield* send(address, Number(port), encodeUtf8(`GET ${API}${call} HTTP/1.0\r\n\r\n`));
    known = queries;
    yield* sys.sleep(ROUND_US);
  }
}

function* wantedRoutes(): Sys<string[]> {
  const told = yield* askDocker('/services');
  const services = typeof told === 'string' ? undefined : decodeGoJson(told.text);
  return (Array.isArray(services) ? (services as Service[]) : []).flatMap(({ Spec: spec }) => {
    const { Name: name = '', Labels: labels = {} } = spec;
    if (labels?.['com.df.notify'] !== 'true') return [];
    const pairs = ROUTE.map((key) => `${key}=${encodeURIComponent(labels[`com.df.${key}`] ?? '')}`);
    return [`serviceName=${name}&${pairs.join('&')}`];
  });
}

export function* flowProxy({ resume }: ProcessStart): Sys<number> {
  let state = resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    const listener = yield* sys.listen('::', 80);
    const listeners = [yield* sys.listen('::', API_PORT)];
    yield* sys.write(2, 'Starting "Docker Flow: Proxy" (a simplified version for Drydock)\n');
    state = { listener, listeners, connections: [], accepted: 0 };
  }
  yield* serve(state, undefined, answer, resume !== undefined);
  return 0;
}

const HOP = /^(connection|keep-alive|transfer-encoding|content-length):/i;

function response(first: string, lines: readonly string[], body: Uint8Array): HttpResponse {
  const own = [`Content-Length: ${body.length}`, 'Connection: close'];
  return { head: [first, ...lines, ...own].join('\r\n'), body, close: true };
}
const text = (status: string, words: string) =>
  response(`HTTP/1.1 ${status}`, ['Content-Type: text/plain'], encodeUtf8(words));

function* answer(request: HttpRequest, _config: undefined, memory: Memory): Sys<HttpResponse> {
  const { method, target, lines, body } = request;
  const routes = (memory.value ?? []) as readonly Route[];
  if (request.local.port === API_PORT) return yield* configure(target, routes, memory);
  const route = routes.find(({ servicePath = '' }) =>
    servicePath.split(',').some((path) => path !== '' && target.startsWith(path)),
  );
  const { serviceName, port = '80', reqPathSearch = '', reqPathReplace = '' } = route ?? {};
  const [address] = serviceName === undefined ? [] : yield* addressesOf(serviceName);
  const path = reqPathSearch === '' ? target : target.replace(reqPathSearch, () => reqPathReplace);
  const kept = lines.filter((line) => !HOP.test(line));
  const length = body.length > 0 ? [`Content-Length: ${body.length}`] : [];
  const more = [...length, `X-Forwarded-For: ${request.peer.address}`];
  const head = [`${method} ${path} HTTP/1.1`, ...kept, ...more].join('\r\n');
  const bytes = concatBytes([encodeUtf8(`${head}\r\n\r\n`), body]);
  const told = address === undefined ? undefined : yield* send(address, Number(port), bytes);
  if (!told)
    return text('503 Service Unavailable', 'No server is available to handle this request.\n');
  const own = told.lines.filter((line) => !HOP.test(line));
  return response(told.first, own, told.body);
}

function* configure(target: string, routes: readonly Route[], memory: Memory): Sys<HttpResponse> {
  const [path = '', query = ''] = target.split('?');
  if (path === `${API}config`) return text('200 OK', configuration(routes));
  if (path !== `${API}reconfigure` && path !== `${API}remove`) {
    const message = `not simulated: ${path} of Docker Flow Proxy\n`;
    yield* sys.recordNotSimulated(message);
    return text('501 Not Implemented', message);
  }
  const pairs = query.split('&').map((pair) => pair.split('='));
  const route: Route = Object.fromEntries(pairs.map(([key, value = '']) => [key, unescape(value)]));
  const others = routes.filter(({ serviceName }) => serviceName !== route.serviceName);
  const isRemoved = path.endsWith('remove');
  if (isRemoved || others.length === routes.length)
    yield* sys.write(2, `${isRemoved ? 'Removing' : 'Adding'} service ${route.serviceName}\n`);
  memory.value = isRemoved ? others : [...others, route];
  return text('200 OK', '{"Status":"OK"}');
}

function configuration(routes: readonly Route[]): string {
  const rules = routes.map(({ serviceName: name, port, servicePath = '' }) => {
    const paths = servicePath.split(',').map((path) => `path_beg ${path}`);
    return `    acl url_${name}${port} ${paths.join(' ')}\n    use_backend ${name}-be${port} if url_${name}${port}\n`;
  });
  const backends = routes.map(({ serviceName: name, port, reqPathSearch, reqPathReplace }) => {
    const change = reqPathSearch
      ? `    http-request set-path %[path,regsub(${reqPathSearch},${reqPathReplace})]\n`
      : '';
    return `\nbackend ${name}-be${port}\n    mode http\n${change}    server ${name} ${name}:${port}\n`;
  });
  return `frontend services\n    bind *:80\n    mode http\n${rules.join('')}${backends.join('')}`;
}
