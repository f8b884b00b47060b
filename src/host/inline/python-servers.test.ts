/** Python's servers: how many requests they handle at once, kept connections, and what threads cost a clone. */
import { beforeAll, expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import type { Kernel } from '../../linux/kernel/index.ts';
import { IS_GATE, sample } from '../../testing/sample.ts';
import { InlineCluster } from './inline-cluster.ts';

/** Each app answers /?NAME with NAME, after a second in which other requests could overwrite it. */
const FILES = {
  'flask_app.py': `import contextvars, sys, threading, time, requests
from flask import Flask, g, request, session
app, lock, variable = Flask(__name__), threading.Lock(), contextvars.ContextVar('name', default='')
app.secret_key = 'key'
@app.route('/')
def slow():
    g.name = session['name'] = request.query_string.decode()
    variable.set(g.name)
    time.sleep(1)
    return ''.join({request.query_string.decode(), g.name, session['name'], variable.get()})
@app.route('/relay')
def relay():
    with lock:
        time.sleep(0.7)
    try:
        return requests.get('http://localhost:8000/', timeout=0.5).text
    except requests.Timeout:
        return 'timeout'
if __name__ == '__main__':
    options = eval('dict(port=8000, %s)' % ','.join(sys.argv[1:]))
    if options.pop('in_thread', False):
        threading.Thread(target=app.run, kwargs=options).start()
    else:
        app.run(**options)`,
  'fastapi_app.py': `import time
from fastapi import FastAPI, Request, Response
app = FastAPI()
@app.get('/')
def slow(request: Request):
    time.sleep(1)
    return Response(request.url.query)
@app.get('/block')
async def block():
    time.sleep(9)`,
  'wsgi.py': `import time
def application(environ, start_response):
    time.sleep(1)
    start_response('200 OK', [('Content-Length', str(len(environ['QUERY_STRING'])))])
    return [environ['QUERY_STRING'].encode()]`,
  'django_app.py': `import time
from django.http import HttpResponse
from django.urls import path
SECRET_KEY, DEBUG, ROOT_URLCONF = 'key', True, __name__
def slow(request):
    time.sleep(1)
    return HttpResponse(''.join(request.GET))
urlpatterns = [path('', slow)]`,
  'plain.py': `import http.server, socketserver, sys, time
class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = sys.argv[2]
    def do_GET(self):
        time.sleep(1)
        self.send_response(200)
        self.send_header('Content-Length', len(self.path[2:]))
        self.end_headers()
        self.wfile.write(self.path[2:].encode())
eval(sys.argv[1])(('', 8000), Handler).serve_forever()`,
  /** Prints the time for which the server leaves a connection open after a response, or 9 if that is longer. */
  'idle.py': `import select, socket, time
connection = socket.create_connection(('localhost', 8000))
for _ in range(2):
    connection.sendall(b'GET /?z HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n')
    data = b''
    while not data.endswith(b'\\nz'):
        data += connection.recv(999)
    start = time.monotonic()
    if select.select([connection], [], [], 0.2)[0]:
        break
select.select([connection], [], [], 9)
print(round(time.monotonic() - start))`,
};

const DJANGO = 'env DJANGO_SETTINGS_MODULE=django_app PYTHONPATH=. django-admin runserver';
const FLASK = 'python flask_app.py';
const GUNICORN = 'gunicorn --threads 3 flask_app:app';
const UVICORN = 'uvicorn fastapi_app:app';
const PLAIN = 'python plain.py http.server.ThreadingHTTPServer HTTP/1.1';

/** The seconds that six simultaneous requests take, and that an idle connection stays open. */
const SERVERS: readonly (readonly [command: string, seconds: number, idleSeconds: number])[] = [
  [GUNICORN, 2, 2],
  [FLASK, 1, 0],
  ['python flask_app.py threaded=False', 6, 0],
  ['python flask_app.py threaded=False processes=6', 1, 0],
  ['flask --app flask_app run -p 8000', 1, 0],
  ['flask --app flask_app run -p 8000 --without-threads', 6, 0],
  ['gunicorn -w 2 flask_app:app', 3, 0],
  ['gunicorn -k gthread --keep-alive 4 flask_app:app', 6, 4],
  ['gunicorn -k gevent flask_app:app', 1, 2],
  ['gunicorn -k uvicorn.workers.UvicornWorker fastapi_app:app', 1, 2],
  [UVICORN, 1, 5],
  [`${UVICORN} --timeout-keep-alive 3`, 1, 3],
  [DJANGO, 1, 9],
  [`${DJANGO} --nothreading`, 6, 0],
  ['uwsgi --http :8000 -w wsgi', 6, 0],
  ['uwsgi --http :8000 -w wsgi --processes 2 --threads 3', 1, 0],
  [PLAIN, 1, 9],
  ['python plain.py socketserver.TCPServer HTTP/1.0', 6, 0],
  ['python plain.py socketserver.ThreadingTCPServer HTTP/1.0', 1, 0],
];

let prepared: InlineCluster;
beforeAll(() => {
  prepared = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  for (const [name, text] of Object.entries(FILES))
    prepared.writeFile('node1', `/root/${name}`, text);
  const packages = 'flask requests gunicorn fastapi uvicorn django uwsgi';
  const setup = `docker run --name pip python:3.11 pip install ${packages} && docker commit pip app`;
  expect(prepared.exec('node1', setup, { timeoutUs: 900 * SECOND_US }).exitCode).toBe(0);
});

function serving(command: string): InlineCluster {
  const cluster = prepared.clone();
  cluster.exec('node1', `docker run -d --name web --net host -v /root:/a -w /a app ${command}`);
  cluster.runFor(3 * SECOND_US);
  return cluster;
}

const logOf = (cluster: InlineCluster) =>
  cluster.exec('node1', 'docker logs --tail 30 web 2>&1').stdout;

test.each(sample(SERVERS, 20))('%s', (command, seconds, idleSeconds) => {
  const cluster = serving(command);
  const { stdout, startedAt, endedAt } = cluster.exec(
    'node1',
    'for n in a b c d e f; do curl -s localhost:8000/?$n > $n & done; wait; cat a b c d e f',
  );
  expect(stdout, logOf(cluster)).toBe('abcdef');
  expect(Math.round((endedAt - startedAt) / SECOND_US)).toBe(seconds);
  expect(cluster.exec('node1', 'docker exec web python idle.py').stdout).toBe(`${idleSeconds}\n`);
  expect(cluster.notices()).toEqual(prepared.notices());
});

test(
  'gunicorn times out a uvicorn worker only while its loop is blocked',
  { tags: ['slow'] },
  () => {
    const cluster = serving('gunicorn -t 2 -k uvicorn.workers.UvicornWorker fastapi_app:app');
    cluster.runFor(9 * SECOND_US);
    expect(logOf(cluster)).not.toContain('WORKER TIMEOUT');
    cluster.exec('node1', 'curl -s localhost:8000/block; sleep 2');
    expect(logOf(cluster)).toContain('WORKER TIMEOUT');
  },
);

/** Three staggered clients, so that some request is always in progress. */
function load(cluster: InlineCluster, path: string): void {
  const client = `while curl -sf localhost:8000${path} >> /root/answers; do :; done`;
  cluster.startExec('node1', `for n in 1 2 3; do (${client}) & sleep 0.3; done; wait`);
}

function longestJournal(cluster: InlineCluster, seconds: number): number {
  const { kernel } = (cluster.machine('node1') as unknown as { system: { kernel: Kernel } }).system;
  let longest = 0;
  for (let i = 0; i < seconds; i++) {
    cluster.runFor(SECOND_US);
    for (const process of kernel.namespaces.pid.processes.values())
      longest = Math.max(longest, process.continuation.journalLength);
  }
  return longest;
}

const BUSY: readonly (readonly [command: string, path: string])[] = [
  [FLASK, '/relay'],
  [FLASK, '/?a'],
  // The main thread ends first.
  ['python flask_app.py in_thread=True', '/?a'],
  [GUNICORN, '/?a'],
  [UVICORN, '/?a'],
  [PLAIN, '/?a'],
  [DJANGO, '/?a'],
];

test.each(sample(BUSY, BUSY.length))(
  '%s trims its journal while %s overlaps',
  { tags: ['slow'] },
  (command, path) => {
    const cluster = serving(command);
    load(cluster, path);
    const first = longestJournal(cluster, 60);
    const last = longestJournal(cluster, IS_GATE ? 120 : 540);
    expect(last).toBeLessThanOrEqual(2 * first);
    const ends = [cluster.clone(), cluster].map((each) => {
      each.exec('node1', 'rm /root/answers; sleep 30');
      return [each.exec('node1', 'cat /root/answers').stdout, each.traceHash()];
    });
    expect(ends[0]![0], logOf(cluster)).toMatch(/^(a|timeout){40,}$/);
    expect(ends[0]).toEqual(ends[1]);
  },
);

test.each(sample([`${FLASK} debug=True`, `${UVICORN} --reload`], 2))(
  '%s trims its journal while idle, and reloads in a clone',
  { tags: ['slow'] },
  (command) => {
    const cluster = serving(command);
    const first = longestJournal(cluster, 3600);
    expect(longestJournal(cluster, 3600)).toBeLessThanOrEqual(1.5 * first);
    const ends = [cluster.clone(), cluster].map((each) => {
      each.exec('node1', "sed -i 's/time.sleep(1)/1 \\/ 0/' /root/*_app.py; sleep 3");
      const status = "curl -s -o /dev/null -w '%{http_code}' localhost:8000";
      return [each.exec('node1', status).stdout, each.traceHash()];
    });
    expect(ends[0]![0], logOf(cluster)).toBe('500');
    expect(ends[0]).toEqual(ends[1]);
  },
);
