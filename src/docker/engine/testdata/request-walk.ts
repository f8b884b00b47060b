/**
 * A fuzzer that sends malformed requests to every route of the Engine API. It discovers the routes, query
 * parameters and body types by watching what the handlers read, so a new route is covered without being
 * listed here.
 */
import { NO_BYTES, decodeUtf8, encodeUtf8, takeFaults } from '../../../lib/base/index.ts';
import type { ApiRequest, Route } from '../../../api/index.ts';
import type { Shape } from '../../../lib/go-compat/index.ts';
import { writeTar, type TarEntry } from '../../content/index.ts';
import { InlineCluster } from '../../../host/inline/index.ts';

/** The routes, query parameters and body type that the handlers used, as recorded by `requests.isolated.test.ts`. */
export interface Asked {
  readonly routes: Map<string, Route<unknown>>;
  readonly parameters: Set<string>;
  shape: Shape | undefined;
}

export interface Complaint {
  readonly request: string;
  readonly why: string;
}

/** Awkward strings, such as a very long one, a property name of every JavaScript object, and delimiters. */
const TEXTS = [
  '',
  'x',
  'constructor',
  '__proto__',
  '-1',
  '0',
  '99999999999999999999',
  ':',
  'a:b:c:d',
  '/',
  '../..',
  'a=b',
  '10.0.0.0/99',
  '::1',
  '\u0000',
  'Ä😀',
  '%',
  '{{',
  '[',
  'container:',
  'none',
  'host',
];
const NUMBERS = [0, 1, -1, 1.5, 2 ** 31, 2 ** 53, -(2 ** 63), 1e30];
const OTHERS: readonly unknown[] = [null, true, [], {}, [null], { '': null }, [[]], [{}]];

/** Yields valid, unusual and invalid values for a field of this type. */
function* valuesOf(shape: Shape): Generator<unknown> {
  yield* OTHERS;
  if (shape === 'any') yield* [...TEXTS, ...NUMBERS];
  else if (shape === 'bool') yield* [false, 0, 'true'];
  else if (shape === 'string') yield* [...TEXTS, 5];
  else if (shape === 'strings') yield* [...TEXTS, ...TEXTS.map((text) => [text])];
  else if (typeof shape === 'string') yield* [...NUMBERS, '5'];
  else if ('list' in shape)
    for (const value of valuesOf(shape.list)) {
      yield [value];
      yield [value, value];
    }
  else if ('map' in shape) {
    for (const value of valuesOf(shape.map)) yield { x: value };
    for (const text of TEXTS) yield Object.fromEntries([[text, firstOf(shape.map)]]);
  } else
    for (const [name, field] of Object.entries(shape.fields))
      for (const value of valuesOf(field)) yield { [name]: value };
}

function firstOf(shape: Shape): unknown {
  if (typeof shape === 'object') return 'list' in shape ? [firstOf(shape.list)] : {};
  return shape === 'string' || shape === 'strings' ? 'x' : shape === 'bool' ? true : 1;
}

/** Merges `change` into `base` recursively. */
function merged(base: unknown, change: unknown): unknown {
  const isRecord = (value: unknown): value is Record<string, unknown> =>
    typeof value === 'object' && value !== null && !Array.isArray(value);
  if (!isRecord(base) || !isRecord(change)) return change;
  const out = { ...base };
  for (const [key, value] of Object.entries(change)) out[key] = merged(base[key], value);
  return out;
}

/** The minimal body that passes a route's initial validation, by route. */
const BASES: Readonly<Record<string, unknown>> = {
  'POST /containers/create': { Image: 'alpine', Cmd: ['true'] },
  'POST /containers/{}/exec': { Cmd: ['true'] },
  'POST /networks/create': { Name: 'made' },
  'POST /networks/{}/connect': { Container: 'running' },
  'POST /networks/{}/disconnect': { Container: 'running' },
  'POST /services/create': { Name: 'made', TaskTemplate: { ContainerSpec: { Image: 'alpine' } } },
  'POST /services/{}/update': { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'alpine' } } },
  'POST /secrets/create': { Name: 'made', Data: 'eA==' },
  'POST /configs/create': { Name: 'made', Data: 'eA==' },
  'POST /swarm/init': { ListenAddr: '0.0.0.0:2377' },
  'POST /swarm/join': { ListenAddr: '0.0.0.0:2377', RemoteAddrs: ['192.168.0.11:2377'] },
  'POST /nodes/{}/update': { Role: 'manager', Availability: 'active' },
};

/** Object names to put in request paths, by resource type. They cover objects in every state. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  containers: ['running', 'created', 'failed', 'broken', 'exited', 'paused', 'again', 'a'],
  images: ['alpine', 'sha256:', 'nosuch'],
  distribution: ['alpine'],
  networks: ['bridge', 'host', 'none', 'own', 'ov', 'ingress'],
  volumes: ['vol', 'nosuch'],
  services: ['web'],
  secrets: ['s'],
  configs: ['c'],
  nodes: ['node1', 'self'],
};
const SETUP = `
docker swarm init --advertise-addr eth0
docker run -d --name running -v vol:/v -p 80:80 alpine sleep 100000
docker create --name created alpine true
docker run -d --name failed --network nosuch alpine true
docker run -d --name broken alpine nosuch
docker run --name exited alpine true
docker run -d --name paused alpine sleep 100000
docker pause paused
docker run -d --name again --restart always alpine false
docker network create own
docker network create -d overlay --attachable ov
echo x | docker secret create s -
echo x | docker config create c -
docker service create -d --name web --network ov -p 81:80 alpine sleep 100000
`;

const FOLLOW: Readonly<Record<string, readonly (readonly [string, string, unknown?])[]>> = {
  'POST /containers/create': [
    ['POST', '/containers/{}/start'],
    ['GET', '/containers/{}/json?size=1'],
    ['GET', '/containers/json?all=1&size=1'],
    ['HEAD', '/containers/{}/archive?path=/etc/hostname'],
    ['POST', '/commit?container={}'],
    ['DELETE', '/containers/{}?force=1&v=1'],
  ],
  'POST /containers/{}/exec': [
    ['GET', '/exec/{}/json'],
    ['POST', '/exec/{}/start', { Detach: false }],
    ['GET', '/exec/{}/json'],
  ],
  'POST /networks/create': [
    ['GET', '/networks/{}'],
    ['POST', '/networks/{}/connect', { Container: 'running' }],
    ['POST', '/networks/{}/connect', { Container: 'created' }],
    ['GET', '/containers/running/json'],
    ['POST', '/containers/created/start'],
    ['POST', '/networks/{}/disconnect', { Container: 'running', Force: true }],
    ['POST', '/networks/{}/disconnect', { Container: 'created', Force: true }],
    ['DELETE', '/networks/{}'],
  ],
  'POST /volumes/create': [
    ['GET', '/volumes'],
    ['GET', '/system/df'],
    ['POST', '/volumes/prune'],
  ],
  'POST /services/create': [
    ['GET', '/events?since=0&until=1'],
    ['GET', '/services/{}'],
    ['GET', '/tasks'],
    ['GET', '/nodes'],
    ['GET', '/containers/json?all=1'],
    ['GET', '/services?status=1'],
    ['GET', '/services/{}/logs?stdout=1'],
    ['DELETE', '/services/{}'],
  ],
  'POST /swarm/init': [
    ['GET', '/swarm'],
    ['GET', '/info'],
    ['GET', '/nodes'],
    ['POST', '/swarm/leave?force=1'],
  ],
  'POST /swarm/join': [
    ['GET', '/info'],
    ['POST', '/swarm/leave?force=1'],
  ],
  'POST /secrets/create': [
    ['GET', '/secrets'],
    ['DELETE', '/secrets/{}'],
  ],
  'POST /configs/create': [
    ['GET', '/configs'],
    ['DELETE', '/configs/{}'],
  ],
};

/** The routes that take a tar archive, each with the query string that it requires. */
const ARCHIVES: Readonly<Record<string, string>> = {
  'PUT /containers/{}/archive': 'path=/',
  'POST /images/load': '',
  'POST /images/create': 'fromSrc=-',
  'POST /build': '',
};

const own = { mode: 0o644, uid: 0, gid: 0, mtimeSeconds: 0 } as const;
const DEEP = 'd/'.repeat(10_000);
const dockerfile = (text: string): TarEntry => ({
  ...own,
  name: 'Dockerfile',
  type: 'file',
  data: encodeUtf8(text),
});
const TARS: readonly (readonly TarEntry[])[] = [
  [],
  [dockerfile('')],
  [dockerfile('FROM alpine\nCOPY . /x\nRUN true'), { ...own, name: DEEP, type: 'dir' }],
  [dockerfile('FROM scratch\nCOPY a b'), { ...own, name: 'a', type: 'symlink', linkname: 'a' }],
  [dockerfile('FROM alpine\nCOPY l m'), { ...own, name: 'l', type: 'link', linkname: 'none' }],
  [{ ...own, name: 'manifest.json', type: 'file', data: encodeUtf8('[null]') }],
  [{ ...own, name: 'manifest.json', type: 'file', data: encodeUtf8('[{"Config":"x"}]') }],
  [{ ...own, name: 'index.json', type: 'file', data: encodeUtf8('{"manifests":[null]}') }],
];

/** Additional values for query parameters, some of which hold JSON. */
const JSON_TEXTS = [
  'null',
  '[]',
  '5',
  '"x"',
  '["x"]',
  '[null]',
  '{"x":null}',
  '{"x":["y"]}',
  '{"x":{"y":5}}',
  '{"constructor":["y"]}',
  '{"label":["a=b","constructor"]}',
  '{"name":["["]}',
  '{"until":["x"]}',
];

const ANSWER_US = 2_000_000;
/** Matches JavaScript error text that has leaked into a response. A real engine never prints it. */
const LEAKS =
  /is not a function|Cannot (read|convert|use)|call stack|\[object |"undefined"|undefined:|NaN|not iterable/;

export class RequestWalk {
  readonly asked: Asked;
  readonly complaints: Complaint[] = [];
  /** The number of responses with a 2xx status. */
  accepted = 0;
  private readonly swarm: InlineCluster;
  private readonly alone: InlineCluster;
  private cluster: InlineCluster;
  private said = '';

  constructor(asked: Asked) {
    this.asked = asked;
    this.swarm = new InlineCluster({ seed: 5, nodes: 1, hub: 'stand-in' });
    this.swarm.runFor(1_000_000);
    this.alone = this.swarm.clone();
    for (const line of SETUP.trim().split('\n')) this.swarm.exec('node1', line);
    this.swarm.runFor(5_000_000);
    this.cluster = this.swarm.clone();
    // A request for an unknown path passes through every router, which records all routes in `asked.routes`.
    this.send(json('GET', '/nosuch'));
  }

  get routes(): string[] {
    return [...this.asked.routes.keys()];
  }

  /** Sends every kind of request to one route. `every` samples the generated bodies: 5 sends every fifth one. */
  route(line: string, every: number): void {
    const from = /swarm.(init|join)/.test(line) ? this.alone : this.swarm;
    const renew = () => void (this.cluster = from.clone());
    const { asked } = this;
    const [method = ''] = line.split(' ');
    const paths = pathsOf(line);
    const path = this.withVersion(line, paths[0]!);
    const base = method === 'POST' ? (BASES[line] ?? {}) : undefined;
    asked.parameters.clear();
    asked.shape = undefined;
    renew();
    for (const each of paths) this.send(json(method, each, base));
    renew();
    for (const name of asked.parameters)
      for (const value of [...TEXTS, ...JSON_TEXTS])
        this.send(json(method, withQuery(path, name, value), base));
    renew();
    if (line in ARCHIVES) this.archives(method, path, ARCHIVES[line]!);
    this.impatient(json(method, path, base));
    let count = 0;
    for (const change of asked.shape === undefined ? [] : valuesOf(asked.shape)) {
      if (count++ % every !== 0) continue;
      this.follow(line, json(method, path, merged(base, change)));
      if (count % 500 === 0) renew();
    }
    this.look(line);
  }

  /** Adds the object's current version to the path if the route is a swarm update, which requires it. */
  private withVersion(line: string, path: string): string {
    if (!/^POST .(swarm|.*s.\{\}).update/.test(line) || line.includes('containers')) return path;
    this.cluster = this.swarm.clone();
    this.send(json('GET', path.replace('/update', '')));
    return `${path}?version=${/"Index":(\d+)/.exec(this.said)?.[1] ?? 0}`;
  }

  private archives(method: string, path: string, query: string): void {
    const headers = { 'content-type': 'application/x-tar' };
    const full = path.includes('?') || query === '' ? path : `${path}?${query}`;
    for (const entries of TARS) {
      const body = writeTar(entries);
      this.send({ method, path: full, headers, body });
      for (const length of [100, 600, body.length >> 1])
        this.send({ method, path: full, headers, body: body.slice(0, length) });
      // Corrupt one byte in each field of the first tar header.
      for (const at of [0, 100, 108, 124, 136, 148, 156, 157, 257, 329, 345])
        for (const byte of [0, 255])
          this.send({ method, path: full, headers, body: body.with(at, byte) });
    }
  }

  /** Sends the request with a truncated body, concurrently with another request, and with an early disconnect. */
  private impatient(request: ApiRequest): void {
    const { body } = request;
    for (const length of [1, body.length >> 1, body.length - 1])
      if (length > 0) this.send({ ...request, body: body.slice(0, length) });
    this.send(request, request);
    this.send(request, json('DELETE', '/containers/running?force=1'));
    for (const afterUs of [0, 1_000, 50_000]) this.hangUp(request, afterUs);
  }

  /** Sends a request and records any internal error. Returns the status, or 0 if there is no response in time. */
  private send(request: ApiRequest, first?: ApiRequest, after = ''): number {
    const shown = shownRequest(request) + after;
    return this.watch(shown, () => {
      if (first) this.cluster.openApi('node1', first, SILENT);
      const answer = this.cluster.requestApi('node1', request, ANSWER_US);
      this.said = answer?.text() ?? '';
      const status = answer?.status ?? 0;
      if (status >= 400 && LEAKS.test(this.said)) this.complain(shown, this.said);
      if (status >= 200 && status < 300) this.accepted++;
      return status;
    });
  }

  private hangUp(request: ApiRequest, afterUs: number): void {
    this.watch(`${shownRequest(request)} given up after ${afterUs}`, () => {
      const exchange = this.cluster.openApi('node1', request, SILENT);
      this.cluster.runFor(afterUs);
      exchange.hangUp();
      this.cluster.runFor(ANSWER_US);
      return 0;
    });
  }

  /** Sends a request and, if it succeeds, the follow-up requests that use the object it created or changed. */
  private follow(line: string, request: ApiRequest): void {
    const status = this.send(request);
    if (status < 200 || status > 299) return;
    const made = /"Id":"(\w+)"/i.exec(this.said)?.[1] ?? '';
    for (const [method, path, body] of FOLLOW[line] ?? []) {
      const next = json(method, path.replaceAll('{}', made), body);
      this.send(next, undefined, ` after ${shownRequest(request)}`);
    }
  }

  /** Checks that the node's UI state and the list endpoints can still be read after a route's requests. */
  private look(line: string): void {
    this.watch(`screen after ${line}`, () => {
      this.cluster.screen('node1');
      return 0;
    });
    for (const path of ['/containers/json?all=1', '/services', '/tasks', '/networks', '/system/df'])
      this.send(json('GET', path), undefined, ` after ${line}`);
  }

  private watch(shown: string, work: () => number): number {
    try {
      const status = work();
      const { faults } = takeFaults();
      for (const { stack } of faults) this.complain(shown, stack);
      return status;
    } catch (error) {
      this.complain(shown, error instanceof Error ? (error.stack ?? error.message) : '?');
      this.cluster = this.swarm.clone();
      return 0;
    }
  }

  private complain(request: string, why: string): void {
    this.complaints.push({ request, why });
  }
}

function withQuery(path: string, name: string, value: string): string {
  return `${path}${path.includes('?') ? '&' : '?'}${name}=${encodeURIComponent(value)}`;
}

/** Returns the route's paths, with `{}` replaced by each object name and each awkward string. */
function pathsOf(line: string): string[] {
  const path = line.split(' ')[1]!;
  if (!path.includes('{}')) return [path];
  const names = NAMES[path.split('/')[1]!] ?? [];
  return [...names, ...TEXTS].map((name) => path.replaceAll('{}', encodeURIComponent(name)));
}

const SILENT = { head: () => undefined, data: () => undefined, end: () => undefined };

function shownRequest({ method, path, body }: ApiRequest): string {
  return `${method} ${path.slice(0, 200)} ${decodeUtf8(body.slice(0, 300))}`;
}

function json(method: string, path: string, body?: unknown): ApiRequest {
  if (body === undefined) return { method, path, headers: {}, body: NO_BYTES };
  const headers = { 'content-type': 'application/json' };
  return { method, path, headers, body: encodeUtf8(JSON.stringify(body)) };
}
