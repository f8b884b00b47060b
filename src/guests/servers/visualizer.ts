/**
 * dockersamples/visualizer (`node server.js`): asks the engine by the socket that is mounted into the
 * container, and shows which task runs where. `/apis/...` hands on what the engine says.
 *
 * Knowingly different: the page is drawn here, not by a script in the browser.
 */
import type { Node, Service, Task } from '../../api/index.ts';
import { decodeGoJson, encodeUtf8, recordOf } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { node } from '../javascript/index.ts';
import { DOCKER_SOCKET, askDocker } from './docker-socket.ts';
import {
  catchSignals,
  httpDate,
  keepsAlive,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from './http-server.ts';

const PORT = 8080;

export function* swarmVisualizer(start: ProcessStart): Sys<number> {
  const script = start.argv[1] ?? '';
  if (script.endsWith('healthcheck.js')) return yield* healthCheck();
  if (script !== 'server.js') return yield* node(start);
  let state = start.resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    const listener = yield* sys.listen('::', PORT);
    state = { listener, connections: [], accepted: 0 };
  }
  yield* serve(state, start.env['CTX_ROOT'] ?? '/', answer, start.resume !== undefined);
  return 0;
}

function* healthCheck(): Sys<number> {
  const fd = yield* sys.attemptExcept(sys.connect('127.0.0.1', PORT), 'EINTR');
  if (fd instanceof SysError) {
    yield* sys.write(2, `Error: connect ECONNREFUSED 127.0.0.1:${PORT}\n`);
    return 1;
  }
  // The real script waits for a response, and accepts any status.
  yield* sys.write(fd, `GET / HTTP/1.1\r\nHost: localhost:${PORT}\r\nConnection: close\r\n\r\n`);
  const response = yield* sys.attemptExcept(sys.read(fd), 'EINTR');
  yield* sys.close(fd);
  return response instanceof SysError || response.length === 0 ? 1 : 0;
}

function* answer(request: HttpRequest, root: string): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const base = `/${root.replace(/^\/|\/$/g, '')}/`.replace('//', '/');
  const path = request.target.startsWith(base) ? request.target.slice(base.length) : undefined;
  const isApi = path?.startsWith('apis/') === true;
  const isPage = path !== undefined && /^(index\.html)?(\?.*)?$/.test(path);
  let text = `Cannot GET ${request.target}`;
  if (isApi) text = `{"objects":${(yield* askEngine(`/${path.slice(5)}`)) || 'null'}}`;
  else if (isPage) text = yield* page();
  const body = encodeUtf8(text);
  const close = !keepsAlive(request);
  const head = [
    isApi || isPage ? 'HTTP/1.1 200 OK' : 'HTTP/1.1 404 Not Found',
    'X-Powered-By: Express',
    `Content-Type: ${isApi ? 'application/json' : 'text/html'}; charset=utf-8`,
    `Content-Length: ${body.length}`,
    `Date: ${httpDate(unixUs)}`,
    `Connection: ${close ? 'close' : 'keep-alive'}`,
  ].join('\r\n');
  return { head, body, close };
}

/** The body of the engine's answer; empty where there is no socket. */
function* askEngine(path: string): Sys<string> {
  const answered = yield* askDocker(path);
  if (typeof answered !== 'string') return answered.text;
  yield* sys.write(1, `problem with request: connect ${answered} ${DOCKER_SOCKET}\n`);
  return '';
}

/** A list; what the engine says instead where it gives none. */
function* list<T>(path: string): Sys<readonly T[] | string> {
  const text = yield* askEngine(path);
  if (text === '') return `connect ENOENT ${DOCKER_SOCKET}`;
  const value = decodeGoJson(text);
  if (Array.isArray(value)) return value;
  const { message } = recordOf(value);
  return typeof message === 'string' ? message : 'no answer';
}

const RUNNING = encodeURIComponent('{"desired-state":["running"]}');
const STYLE =
  'body{background:#254356;color:#fff;font-family:sans-serif;display:flex;gap:1em;margin:1em}' +
  'section{flex:1;border:1px solid #607d8b;border-radius:4px;padding:.5em}h2{margin:0}' +
  '.task{border:2px solid #1aaaf8;margin:.5em 0;padding:.5em;overflow-wrap:anywhere}' +
  '.down h2:before{color:#f44336}.ready h2:before{color:#4caf50}h2:before{content:"\\25cf  "}';

function* page(): Sys<string> {
  const nodes = yield* list<Node>('/nodes');
  const tasks = yield* list<Task>(`/tasks?filters=${RUNNING}`);
  const services = yield* list<Service>('/services');
  const body =
    typeof nodes === 'string' || typeof tasks === 'string' || typeof services === 'string'
      ? `<p>${escaped([nodes, tasks, services].find((item) => typeof item === 'string')!)}</p>\n`
      : nodes.map((one) => nodeText(one, tasks, services)).join('');
  return (
    '<!doctype html>\n<html>\n<head>\n<meta charset="utf-8">\n<title>Visualizer</title>\n' +
    `<meta http-equiv="refresh" content="1">\n<style>${STYLE}</style>\n</head>\n<body>\n${body}</body>\n</html>\n`
  );
}

const escaped = (text: string) => text.replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`);

function nodeText(
  { ID: id, Description: about, Spec: spec, Status: status }: Node,
  tasks: readonly Task[],
  services: readonly Service[],
): string {
  const memory = ((about?.Resources?.MemoryBytes ?? 0) / 2 ** 30).toFixed(3);
  const own = tasks
    .filter((task) => task.NodeID === id)
    .map((task) => {
      const name = services.find((service) => service.ID === task.ServiceID)?.Spec.Name;
      const image = (task.Spec.ContainerSpec?.Image ?? '').replace(/@.*/, '');
      const [label = '', tag = 'latest'] = image.split(':');
      return (
        `<div class="task"><b>${escaped(name ?? 'null')}</b><br>image : ${escaped(label)}<br>` +
        `tag : ${escaped(tag)}<br>state : ${task.Status.State}</div>\n`
      );
    });
  return (
    `<section class="${status?.State === 'ready' ? 'ready' : 'down'}">\n` +
    `<h2>${escaped(about?.Hostname ?? '')}</h2>\n<div>${spec.Role}</div>\n<div>${memory}G RAM</div>\n` +
    `${own.join('')}</section>\n`
  );
}
