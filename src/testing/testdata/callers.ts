/**
 * Servers on port 80 that pass a request's path on to `back` or `db`, after a wait that makes requests
 * overlap.
 */

export interface Caller {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  /** Shell commands. `RUN` starts a container that has the files in its working directory. */
  readonly start: string;
  /** Undoes what `start` did besides starting `app` and `db`. */
  readonly stop?: string;
  readonly prefix?: string;
  /** Calls per request, if there are several. */
  readonly calls?: number;
  /** Whether every call must have its parent. */
  readonly isNested?: boolean;
}

const APP = 'RUN --name app -p 80:80';
const SLOW = '?wait=100ms';
const POSTGRES = 'RUN --name db -e POSTGRES_PASSWORD=secret postgres:16-alpine; sleep 10';
const REDIS = 'RUN --name db redis:alpine';

const python = (packages: string, command: string) =>
  `${APP} python:3.12-slim sh -c 'pip install -q ${packages} && exec ${command}'`;
const node = (packages: string) =>
  `${APP} node:22-alpine sh -c 'npm install ${packages} && exec node app.js'`;

const flask = (body: string) => `import flask, subprocess, time, urllib.request
from concurrent.futures import ThreadPoolExecutor
app, pool = flask.Flask(__name__), ThreadPoolExecutor(4)
get = lambda id: urllib.request.urlopen('http://back/' + id + '${SLOW}').read()
@app.get('/<id>')
def page(id):
    ${body}
    return 'ok'`;
const FLASK_RUN = 'flask run -h 0.0.0.0 -p 80';

const express = (setup: string, body: string) => `const app = require('express')();
${setup}
app.get('/:id', async ({ params: { id } }, response) => { ${body}; response.send('ok'); });
app.listen(80);`;
const pool = (max: number) =>
  `const pool = new (require('pg').Pool)({ host: 'db', user: 'postgres', password: 'secret', max: ${max} });`;
const PAUSE = 'await new Promise((done) => setTimeout(done, 50))';
const QUERY = "await pool.query(`SELECT '${id}'`)";

const GO = `package main
import ("io"; "net/http")
func main() {
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		for i := 0; i < 2; i++ {
			answer, err := http.Get("http://back" + r.URL.Path + "${SLOW}")
			if err != nil { panic(err) }
			io.Copy(w, answer.Body)
			answer.Body.Close()
		}
	})
	http.ListenAndServe(":80", nil)
}`;

const FASTAPI = `import asyncio, urllib.request
from fastapi import FastAPI
app = FastAPI()
@app.get('/{id}')
async def page(id):
    reader, writer = await asyncio.open_connection('back', 80)
    writer.write(f'GET /{id}${SLOW} HTTP/1.0\\r\\n\\r\\n'.encode())
    await reader.read()
    writer.close()
    await asyncio.to_thread(lambda: urllib.request.urlopen(f'http://back/{id}').read())`;

export const CALLERS: readonly Caller[] = [
  {
    name: 'nginx',
    files: { 'default.conf': `server { location / { proxy_pass http://back; } }` },
    start: `${APP} -v /root/app:/etc/nginx/conf.d nginx:alpine`,
    isNested: true,
  },
  {
    name: 'threaded Flask',
    files: { 'app.py': flask('get(id), get(id)') },
    start: python('flask', FLASK_RUN),
    calls: 2,
    isNested: true,
  },
  {
    name: 'Traefik',
    files: {},
    start: `${APP} -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.6 --providers.docker
      RUN --name db -l 'traefik.http.routers.all.rule=PathPrefix(\`/\`)' traefik/whoami`,
    isNested: true,
  },
  {
    name: 'PHP',
    files: {
      'index.php': `<?php echo file_get_contents("http://back$_SERVER[REQUEST_URI]");`,
    },
    start: `${APP} -v /root/app:/var/www/html php:8.2-apache`,
    prefix: '/index.php',
    isNested: true,
  },
  {
    name: "a handler's child process",
    files: { 'app.py': flask(`subprocess.run(['curl', '-s', 'back/' + id + '${SLOW}'])`) },
    start: python('flask', FLASK_RUN).replace('-slim', ''),
    isNested: true,
  },
  {
    name: 'gunicorn',
    files: { 'app.py': flask('get(id), get(id)') },
    start: python('flask gunicorn', 'gunicorn -b :80 -w 2 --threads 8 app:app'),
    calls: 2,
    isNested: true,
  },
  {
    name: 'Express to PostgreSQL',
    files: { 'app.js': express(pool(50), `${QUERY}; ${PAUSE}; ${QUERY}`) },
    start: `${POSTGRES}; ${node('express pg')}`,
    calls: 2,
    isNested: true,
  },
  {
    name: 'a placeholder',
    files: {},
    start: `chaos placeholder apps; chaos app app calls=http://back:80
      docker swarm init; docker network create -d overlay --attachable wide; docker network connect wide back
      docker service create -q --name app --network wide -p 80:80 myapp:1; chaos delay back 50ms`,
    stop: 'chaos delay back off; docker network disconnect wide back; docker swarm leave -f',
    isNested: true,
  },
  {
    name: 'uvicorn',
    files: { 'app.py': FASTAPI },
    start: python('fastapi uvicorn', 'uvicorn --host 0.0.0.0 --port 80 app:app'),
    calls: 2,
    isNested: true,
  },
  {
    name: 'Go, with kept-alive connections',
    files: { 'main.go': GO },
    start: `${APP} golang:1.21-alpine go run main.go`,
    calls: 2,
    isNested: true,
  },
  {
    name: 'node-redis, on one connection',
    files: {
      'app.js': express(
        "const db = require('redis').createClient({ url: 'redis://db' }); db.connect();",
        `await db.incr(id); ${PAUSE}; await db.get(id)`,
      ),
    },
    start: `${REDIS}; ${node('express redis')}`,
  },
  {
    name: 'a full pool of PostgreSQL connections',
    files: { 'app.js': express(pool(3), `${QUERY}; ${PAUSE}; ${QUERY}`) },
    start: `${POSTGRES}; ${node('express pg')}`,
  },
  {
    name: 'a ThreadPoolExecutor',
    files: { 'app.py': flask('pool.submit(get, id).result()') },
    start: python('flask', FLASK_RUN),
  },
  {
    name: 'a queue and its worker',
    files: {
      'app.py': `${flask('jobs.put(id); time.sleep(0.5)')}
import queue, threading
jobs = queue.Queue()
threading.Thread(target=lambda: [get(jobs.get()) for _ in range(99)], daemon=True).start()`,
    },
    start: python('flask', FLASK_RUN),
  },
  {
    name: 'a script behind nc -e',
    files: {
      'answer.sh': `read method path rest; while read line && [ \${#line} -gt 1 ]; do :; done
        wget -qO /dev/null "back$path${SLOW}"; printf 'HTTP/1.0 200 OK\\r\\n\\r\\n'`,
    },
    start: `${APP} alpine nc -lk -p 80 -e sh answer.sh`,
  },
];
