/** The time that servers need to start, and the requests that an update loses because of it. */
import { beforeAll, expect, test } from 'vitest';
import { jsonRequest, sumOfCounts, type SandboxXray } from '../api/index.ts';
import { InlineCluster } from '../host/inline/index.ts';
import { SECOND_US, decodeUtf8 } from '../lib/base/index.ts';
import { sample } from './sample.ts';

const FILES = {
  'python/flask_app.py': `from flask import Flask
app = Flask(__name__)
app.get('/')(lambda: 'ok')
if __name__ == '__main__':
    app.run(host='0.0.0.0', port=80)`,
  'python/fastapi_app.py': `from fastapi import FastAPI
app = FastAPI()
app.get('/')(lambda: 'ok')`,
  'python/starlette_app.py': `from starlette.applications import Starlette
from starlette.responses import PlainTextResponse
from starlette.routing import Route
app = Starlette(routes=[Route('/', lambda request: PlainTextResponse('ok'))])`,
  'python/bottle_app.py': `import bottle
bottle.route('/')(lambda: 'ok')
bottle.run(host='0.0.0.0', port=80)`,
  'python/django_app.py': `from django.http import HttpResponse
from django.urls import path
SECRET_KEY, ALLOWED_HOSTS, ROOT_URLCONF = 'key', ['*'], __name__
urlpatterns = [path('', lambda request: HttpResponse('ok'))]`,
  'python/Dockerfile': `FROM python:3.13
RUN pip install flask gunicorn uwsgi fastapi uvicorn bottle django
ENV DJANGO_SETTINGS_MODULE=django_app PYTHONPATH=/app
WORKDIR /app
COPY . .`,
  'node/app.js': "require('express')().get('/', (_, response) => response.send('ok')).listen(80);",
  'node/Dockerfile': 'FROM node:22-alpine\nWORKDIR /app\nRUN npm install express\nCOPY . .',
  'ruby/sinatra_app.rb': "require 'sinatra'\nget('/') { 'ok' }",
  'ruby/webrick_app.rb': `require 'webrick'
server = WEBrick::HTTPServer.new(Port: 80)
server.mount_proc('/') { |_, response| response.body = 'ok' }
server.start`,
  'ruby/Dockerfile':
    'FROM ruby:3.2-alpine\nRUN gem install sinatra webrick\nWORKDIR /app\nCOPY . .',
  'php/index.php': 'ok',
  'php/Dockerfile': 'FROM php:8.3-cli-alpine\nWORKDIR /app\nCOPY . .',
  'go/main.go': `package main
import "net/http"
func main() {
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { w.Write([]byte("ok")) })
	http.ListenAndServe(":80", nil)
}`,
  'go/Dockerfile': 'FROM golang:1.21-alpine\nCOPY . .\nRUN go build -o /app main.go',
};

/** An image with its command, and the milliseconds until the real one listens (estimated for Starlette and Go). */
type Server = readonly [name: string, run: string, realMs: number];

const FLASK: Server = ['Flask', 'app/python python flask_app.py', 127];
const SERVERS: readonly Server[] = [
  FLASK,
  ['flask run', 'app/python flask --app flask_app run -h 0.0.0.0 -p 80', 127],
  ['gunicorn', 'app/python gunicorn -b :80 flask_app:app', 134],
  ['gunicorn --preload', 'app/python gunicorn --preload -b :80 flask_app:app', 193],
  ['FastAPI', 'app/python uvicorn --host 0.0.0.0 --port 80 fastapi_app:app', 221],
  ['Starlette', 'app/python uvicorn --host 0.0.0.0 --port 80 starlette_app:app', 190],
  ['Django', 'app/python django-admin runserver --noreload 0.0.0.0:80', 304],
  ['Bottle', 'app/python python bottle_app.py', 99],
  ['http.server', 'app/python python -m http.server 80', 59],
  ['Express', 'app/node node app.js', 117],
  ['Sinatra', 'app/ruby ruby sinatra_app.rb -o 0.0.0.0 -p 80', 233],
  ['WEBrick', 'app/ruby ruby webrick_app.rb', 123],
];
/** Their real start is too short to lose a request for certain. uWSGI listens before it imports the app. */
const QUICK_SERVERS: readonly Server[] = [
  ['uWSGI', 'app/python uwsgi --http-socket :80 -w flask_app:app', 12],
  ['php -S', 'app/php php -S 0.0.0.0:80', 20],
  ['PHP in Apache', 'php:8.2-apache', 18],
  ['PHP-FPM', 'php:8.2-fpm', 30],
  ['Go, with any of its routers', 'app/go /app', 5],
  ['nginx', "--entrypoint nginx nginx -g 'daemon off;'", 8],
  ['Apache', 'httpd', 9],
  ['Redis', 'redis', 10],
];

let cluster: InlineCluster;

function run(command: string): string {
  const { stdout, stderr, exitCode } = cluster.exec('node1', command);
  expect(exitCode, `${command}: ${stderr}`).toBe(0);
  return stdout.trim();
}

beforeAll(() => {
  cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.runFor(SECOND_US);
  for (const [path, text] of Object.entries(FILES))
    cluster.writeFile('node1', `/root/${path}`, `${text}\n`);
  run('docker swarm init --advertise-addr eth0');
});

function build(command: string): void {
  const folder = /app\/(\w+)/.exec(command)?.[1];
  if (folder) run(`docker build -q -t app/${folder} ${folder}`);
}

/** The time from a container's start until it listens. */
function startMs(command: string): number {
  build(command);
  const id = run(`docker run -d ${command}`);
  cluster.runFor(15 * SECOND_US);
  const { body } = cluster.machine('node1').look!(
    jsonRequest('GET', '/xray/sandboxes'),
    cluster.now,
  );
  const sandboxes = JSON.parse(decodeUtf8(body)) as SandboxXray[];
  const { since, listening } = sandboxes.find(({ container }) => container === id)!;
  expect(listening, run(`docker logs ${id} 2>&1; docker rm -f ${id}`)).not.toEqual([]);
  return (listening[0]!.since - since) / 1000;
}

/** Updates two replicas at 100 requests per second, until a request fails. One of them runs at all times. */
function losesRequests(command: string): boolean {
  const service = '--name web --replicas 2 -p 80:80 --stop-grace-period 1ms --update-monitor 1ms';
  const count = (what: 'answered' | 'failed') => sumOfCounts(cluster.requests()?.[what]);
  const isUpdated = () => run('docker service inspect --pretty web').includes('update completed');
  run(`docker service create -q ${service} ${command}`);
  cluster.chaos('traffic 80 100');
  run('docker service update -d --force web');
  while (count('failed') === 0 && !isUpdated()) cluster.runFor(SECOND_US / 4);
  cluster.chaos('traffic stop');
  cluster.runFor(3 * SECOND_US);
  const isLossy = count('failed') > 0;
  // Failures must come from the update, and not from a server that never worked.
  expect(count('answered')).toBeGreaterThan(100);
  cluster.chaos('traffic reset');
  run('docker service rm web');
  cluster.runFor(5 * SECOND_US);
  return isLossy;
}

function expectRealStart([, command, realMs]: Server): void {
  const ms = startMs(command);
  expect(ms).toBeGreaterThan(Math.min(realMs / 3, realMs - 50));
  expect(ms).toBeLessThan(Math.max(realMs * 3, realMs + 50));
}

test.each(sample(SERVERS, SERVERS.length))(
  '%s loses requests in an update, unless it has a health check and start-first',
  (...server) => {
    const careful =
      "--health-cmd 'wget -qO- 127.0.0.1' --health-interval 1s --update-order start-first";
    expectRealStart(server);
    expect(losesRequests(server[1])).toBe(true);
    expect(losesRequests(`${careful} ${server[1]}`)).toBe(false);
  },
);

test.each(QUICK_SERVERS)(
  '%s listens as soon as the real one, which is too soon to lose requests for certain',
  { tags: ['slow'] },
  (...server) => expectRealStart(server),
);

test('a CPU limit stretches the start in proportion', { tags: ['slow'] }, () => {
  const ratio = startMs(`--cpus 0.02 ${FLASK[1]}`) / startMs(FLASK[1]);
  expect(ratio).toBeGreaterThan(45);
  expect(ratio).toBeLessThan(55);
});
