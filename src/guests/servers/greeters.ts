/**
 * Small servers that lessons use to see who answers: jwilder/whoami, hashicorp/http-echo, katacoda's and
 * tutum's and, of stefanprodan/podinfo and elasticsearch 2, the first page (and
 * podinfo's health checks).
 */
import { encodeUtf8 } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  catchSignals,
  httpDate,
  keepsAlive,
  logTime,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from './http-server.ts';
import { sha256Hex } from '../../docker/content/index.ts';

interface Greeting {
  readonly kind: 'host' | 'text' | 'pod' | 'page' | 'search';
  readonly text: string;
  readonly version: string;
}

export function* jwilderWhoami(start: ProcessStart): Sys<number> {
  const port = Number(start.env['PORT'] ?? 8000);
  return yield* greet(start, port, `Listening on :${port}\n`, { kind: 'host', text: '' });
}

export function* httpEcho(start: ProcessStart): Sys<number> {
  const value = (name: string) =>
    start.argv.map((arg) => new RegExp(`^--?${name}=(.*)$`, 's').exec(arg)?.[1]).find((v) => v) ??
    '';
  const text = value('text') || (start.env['ECHO_TEXT'] ?? '');
  if (text === '') {
    yield* sys.write(2, 'Missing -text option!\n');
    return 127;
  }
  const port = Number(/:(\d+)$/.exec(value('listen'))?.[1] ?? 5678);
  const hello = `${yield* time()} [INFO] server is listening on :${port}\n`;
  return yield* greet(start, port, hello, { kind: 'text', text });
}

export function* podinfo(start: ProcessStart): Sys<number> {
  const { unixUs } = yield* sys.clock();
  const ts = new Date(Math.floor(unixUs / 1000)).toISOString();
  const msg = 'Starting podinfo';
  const hello = {
    level: 'info',
    ts,
    caller: 'podinfo/main.go:153',
    msg,
    version: '6.5.3',
    port: '9898',
  };
  const text = start.env['PODINFO_UI_MESSAGE'] ?? 'greetings from podinfo v6.5.3';
  return yield* greet(start, 9898, `${JSON.stringify(hello)}\n`, { kind: 'pod', text });
}

/** katacoda/docker-http-server: its second version says that it is new. */
export function* katacodaServer(start: ProcessStart): Sys<number> {
  const news = start.env['VERSION'] === 'v2' ? 'New Release! Now v2! ' : '';
  const text = `<h1>${news}This request was processed by host: %HOST%</h1>\n`;
  return yield* greet(start, 80, 'Web Server started. Listening on 0.0.0.0:80\n', {
    kind: 'page',
    text,
  });
}

export function* tutumHello(start: ProcessStart): Sys<number> {
  const text =
    '<html>\n<head>\n\t<title>Hello world!</title>\n</head>\n<body>\n' +
    '\t<h1>Hello world!</h1>\n\t<h3>My hostname is %HOST%</h3>\n</body>\n</html>\n';
  return yield* greet(start, 80, '', { kind: 'page', text });
}

/** Nodes of version 2 called themselves after heroes of comics. */
const NODES = [
  'Kilmer',
  'Moonstone',
  'Blade',
  'Rictor',
  'Iron Cross',
  'Hobgoblin',
  'Ogre',
  'Tempo',
];

/** `elasticsearch` of version 2, by whose name a lesson sees which replica answers. */
export function* elasticsearch2(start: ProcessStart): Sys<number> {
  const { nodename } = yield* sys.uname();
  const id = sha256Hex(nodename);
  const name = NODES[Number.parseInt(id.slice(0, 4), 16) % NODES.length]!;
  const facts = {
    name,
    cluster_name: 'elasticsearch',
    cluster_uuid: id.slice(0, 22),
    version: {
      number: '2.4.6',
      build_hash: '5376dca9f70f3abef96a77f4bb22720ace8240fd',
      build_timestamp: '2017-07-18T12:17:44Z',
      build_snapshot: false,
      lucene_version: '5.5.4',
    },
    tagline: 'You Know, for Search',
  };
  const text = `${JSON.stringify(facts, undefined, 2).replaceAll('":', '" :')}\n`;
  const stamp = (yield* time()).replace('T', ' ').replace('.', ',').slice(0, -1);
  const line = (part: string, words: string) =>
    `[${stamp}][INFO ][${part.padEnd(25)}] [${name}] ${words}\n`;
  if (start.resume === undefined) {
    const build = 'version[2.4.6], pid[1], build[5376dca/2017-07-18T12:17:44Z]';
    yield* sys.write(1, line('node', build) + line('node', 'initializing ...'));
    yield* sys.sleep(START_US);
  }
  return yield* greet(start, 9200, line('node', 'started'), { kind: 'search', text });
}

const START_US = 4_000_000;

function* time(): Sys<string> {
  const { unixUs } = yield* sys.clock();
  return new Date(Math.floor(unixUs / 1000)).toISOString().slice(0, 23) + 'Z';
}

function* greet(
  start: ProcessStart,
  port: number,
  hello: string,
  greeting: Omit<Greeting, 'version'>,
): Sys<number> {
  let state = start.resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    const listener = yield* sys.listen('::', port);
    yield* sys.write(greeting.kind === 'host' || greeting.kind === 'search' ? 1 : 2, hello);
    state = { listener, connections: [], accepted: 0 };
  }
  yield* serve(state, { ...greeting, version: '6.5.3' }, answer, start.resume !== undefined);
  return greeting.kind === 'host' ? 2 : 0;
}

function* answer(request: HttpRequest, greeting: Greeting): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const { nodename } = yield* sys.uname();
  const { type, text, status } = pageOf(greeting, request.target, nodename);
  if (text === undefined && status)
    yield* sys.recordNotSimulated(`${request.target}: not simulated`);
  const body = encodeUtf8(text ?? (status ? 'not simulated\n' : '404 page not found\n'));
  if (greeting.kind === 'host') yield* sys.write(1, `I'm ${nodename}\n`);
  if (greeting.kind === 'text') {
    const host = request.headers['host'] ?? '';
    const line = `"${request.method} ${request.target} ${request.version}" 200 ${body.length}`;
    yield* sys.write(1, `${logTime(unixUs)} ${host} ${request.peer.address} ${line}\n`);
  }
  const close = !keepsAlive(request);
  const head = [
    `HTTP/1.1 ${status ?? (text === undefined ? '404 Not Found' : '200 OK')}`,
    ...(greeting.kind === 'text' ? ['X-App-Name: http-echo', 'X-App-Version: 1.0.0'] : []),
    `Date: ${httpDate(unixUs)}`,
    `Content-Length: ${body.length}`,
    `Content-Type: ${type}; charset=utf-8`,
    ...(close ? ['Connection: close'] : []),
  ].join('\r\n');
  return { head, body, close };
}

function pageOf(
  { kind, text, version }: Greeting,
  target: string,
  host: string,
): { readonly type: string; readonly text: string | undefined; readonly status?: string } {
  if (kind === 'host') return { type: 'text/plain', text: `I'm ${host}\n` };
  if (kind === 'text') return { type: 'text/plain', text: `${text}\n` };
  if (kind === 'page') return { type: 'text/html', text: text.replace('%HOST%', host) };
  const type = 'application/json';
  if (kind === 'search' && target !== '/')
    return { type: 'text/plain', text: undefined, status: '501 Not Implemented' };
  if (kind === 'search') return { type, text };
  if (target === '/healthz' || target === '/readyz')
    return { type, text: '{\n  "status": "OK"\n}\n' };
  if (target !== '/') return { type: 'text/plain', text: undefined };
  const facts = { hostname: host, version, message: text, goos: 'linux', goarch: 'amd64' };
  return { type, text: `${JSON.stringify(facts, undefined, 2)}\n` };
}
