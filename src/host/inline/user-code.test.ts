/** Learners' programs in Python and Node.js: serving over the simulated network, and being stopped. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { InlineCluster } from './inline-cluster.ts';

/** Recorded from CPython 3.11; for these cases, 3.10 prints the same errors. */
interface Case {
  readonly code: string;
  readonly stdout: string;
  readonly exit: number;
  /** The last line on standard error. */
  readonly error: string;
}
const CASES = JSON.parse(
  readFileSync(new URL('./testdata/python-cases.json', import.meta.url), 'utf8'),
) as readonly Case[];
/** Recorded with Flask 2.1.2, Jinja2 3.1.2, a redis-py built from its source, and redis-server. */
const PACKAGE_CASES = JSON.parse(
  readFileSync(new URL('./testdata/package-cases.json', import.meta.url), 'utf8'),
) as readonly Pick<Case, 'code' | 'stdout'>[];

const IMAGE = 'python:3.10.5-alpine';
const APP = `from flask import Flask
import redis, time
app = Flask(__name__)
cache = redis.Redis(host='db')
@app.route('/')
def hello():
    return 'seen %d times' % cache.incr('hits')
@app.route('/boom')
def boom():
    return str(1 / 0)
@app.route('/slow')
def slow():
    time.sleep(1)
    return 'late'
app.run(host='0.0.0.0')
`;
const DOCKERFILE = `FROM ${IMAGE}
RUN pip install flask redis
CMD ["python", "-u", "app.py"]
COPY app.py /app.py
`;

const shellWord = (text: string) => `'${text.replaceAll("'", `'"'"'`)}'`;

function machine(): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(SECOND_US);
  return cluster;
}

function run(cluster: InlineCluster, command: string) {
  return cluster.exec('node1', command, { timeoutUs: 120 * SECOND_US });
}

describe('python', () => {
  const cluster = machine();
  beforeAll(() => {
    run(cluster, `docker run -d --name py ${IMAGE} sleep 1000000`);
  });

  test.each(CASES)('$code', ({ code, stdout, exit, error }) => {
    const answer = run(cluster, `docker exec py python -c ${shellWord(code)}`);
    expect(answer.stdout).toBe(stdout);
    expect(answer.stderr.trimEnd().split('\n').at(-1)).toBe(error);
    expect(answer.exitCode).toBe(exit);
  });

  test('unsupported features report that they are not simulated', () => {
    for (const code of ['import ctypes', 'import curses', 'import os; os.mknod("/f")']) {
      const answer = run(cluster, `docker exec py python -c ${shellWord(code)}`);
      expect(answer.stderr).toContain('python: not simulated: ');
      expect(answer.exitCode).toBe(125);
    }
  });
});

describe('a Flask server', () => {
  const cluster = machine();
  beforeAll(() => {
    run(
      cluster,
      `printf %s ${shellWord(APP)} > app.py; printf %s ${shellWord(DOCKERFILE)} > Dockerfile`,
    );
    run(cluster, 'docker build -t app . && docker network create net');
    run(cluster, 'docker run -d --name db --network net redis');
    run(cluster, 'docker run -d --name web --network net -p 8000:5000 app');
    cluster.runFor(2 * SECOND_US);
  });

  test('queries redis and responds', () => {
    expect(run(cluster, 'curl -s localhost:8000').stdout).toBe('seen 1 times');
    expect(run(cluster, 'curl -s localhost:8000').stdout).toBe('seen 2 times');
  });

  test("runs a transaction's commands atomically, with the replies of redis-server 7", () => {
    const refused = 'MULTI\\nGET\\nEXEC\\n';
    const script = `printf 'MULTI\\nSET a 1\\nINCR a\\nLPUSH a x\\nEXEC\\nEXEC\\n${refused}' | redis-cli`;
    expect(run(cluster, `docker exec db sh -c ${shellWord(script)}`).stdout).toBe(
      'OK\nQUEUED\nQUEUED\nQUEUED\nOK\n2\n' +
        'WRONGTYPE Operation against a key holding the wrong kind of value\n\n' +
        "ERR EXEC without MULTI\n\nOK\nERR wrong number of arguments for 'get' command\n\n" +
        'EXECABORT Transaction discarded because of previous errors.\n\n',
    );
    const quoted = `printf '%s\\n' 'SET a "hello \\x41"' 'GET a' 'SET c "x"y' | redis-cli`;
    expect(run(cluster, `docker exec db sh -c ${shellWord(quoted)}`).stdout).toBe(
      'OK\nhello A\nInvalid argument(s)\n',
    );
  });

  test.each(PACKAGE_CASES)('$code', ({ code, stdout }) => {
    expect(run(cluster, `docker exec web python -c ${shellWord(code)}`).stdout).toBe(stdout);
  });

  test('logs its requests and its tracebacks', () => {
    run(cluster, 'curl -s localhost:8000/boom');
    const { stderr } = run(cluster, 'docker logs web');
    expect(stderr).toContain('"GET / HTTP/1.1" 200 -');
    expect(stderr).toContain('  File "/app.py", line 10, in boom\n');
    expect(stderr).toContain('ZeroDivisionError: division by zero\n');
  });

  test('continues identically when the node is cloned mid-request', { tags: ['slow'] }, () => {
    const terminal = cluster.openTerminal('node1');
    cluster.type(terminal, 'curl -s localhost:8000/slow > out\r');
    cluster.runFor(SECOND_US / 2);
    const copy = cluster.clone();
    const ends = [cluster, copy].map((each) => {
      each.runFor(2 * SECOND_US);
      return [run(each, 'cat out').stdout, run(each, 'docker logs web').stderr];
    });
    expect(ends[0]![0]).toBe('late');
    expect(ends[1]).toEqual(ends[0]);
  });
});

const THREADED = `from http.server import ThreadingHTTPServer, BaseHTTPRequestHandler
import time
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == '/slow': time.sleep(2)
        self.send_response(200); self.end_headers(); self.wfile.write(self.path.encode())
    def log_message(self, *args): pass
ThreadingHTTPServer(('', 8000), Handler).serve_forever()`;

test('one thread responds while another waits, in a clone too', { tags: ['slow'] }, () => {
  const cluster = machine();
  run(cluster, `docker run -d -p 80:8000 ${IMAGE} python -c ${shellWord(THREADED)}`);
  cluster.runFor(SECOND_US);
  const terminal = cluster.openTerminal('node1');
  cluster.type(terminal, 'curl -s localhost/slow > out\r');
  cluster.runFor(SECOND_US);
  for (const each of [cluster.clone(), cluster]) {
    expect(run(each, 'curl -s localhost/fast; cat out').stdout).toBe('/fast');
    each.runFor(2 * SECOND_US);
    expect(run(each, 'cat out').stdout).toBe('/slow');
  }
});

describe('runaway code', () => {
  const cluster = machine();

  test('can be killed', { tags: ['slow'] }, () => {
    run(cluster, `docker run -d --name loop ${IMAGE} python -c 'while True: pass'`);
    cluster.runFor(SECOND_US);
    run(cluster, 'docker kill loop');
    expect(run(cluster, "docker inspect -f '{{.State.ExitCode}}' loop").stdout).toBe('137\n');
  });

  test('is killed at the memory limit when it keeps allocating', () => {
    const code = shellWord('a = []\nwhile True: a.append("x" * 100000)');
    const answer = run(cluster, `docker run --name big --memory 50m ${IMAGE} python -c ${code}`);
    expect(answer.exitCode).toBe(137);
    expect(run(cluster, "docker inspect -f '{{.State.OOMKilled}}' big").stdout).toBe('true\n');
  });

  test('is killed at the memory limit by a single allocation too', () => {
    for (const code of ["'x' * 10**8", '[0] * 10**8', 'b"x" * 30_000_000']) {
      const line = `docker run --rm --memory 20m ${IMAGE} python -c ${shellWord(code)}`;
      expect([code, run(cluster, line).exitCode]).toEqual([code, 137]);
    }
  });

  test('can be interrupted with ^C', { tags: ['slow'] }, () => {
    const terminal = cluster.openTerminal('node1');
    cluster.type(terminal, `docker run -it --rm ${IMAGE} python -c 'while True: pass'\r`);
    cluster.runFor(2 * SECOND_US);
    cluster.type(terminal, '\u0003');
    cluster.runFor(SECOND_US);
    cluster.type(terminal, 'echo status $?\r');
    cluster.runFor(SECOND_US);
    expect(terminal.text).toContain('KeyboardInterrupt');
    expect(terminal.text).toContain('status 130');
  });
});

const SERVER = `const express = require('express');
const { createClient } = require('redis');
const app = express();
const client = createClient({ url: 'redis://db' });
app.get('/', async (req, res) => res.send('visit ' + (await client.incr('visits'))));
app.get('/slow', (req, res) => setTimeout(() => res.json({ late: true }), 1000));
client.connect().then(() => {
  const server = app.listen(3000, () => console.log('listening'));
  process.on('SIGTERM', () => server.close(() => console.log('closed')  || process.exit(0)));
});
`;
const PACKAGE = JSON.stringify({
  name: 'web',
  version: '1.0.0',
  dependencies: { express: '^4.18.2', redis: '^4.6.0' },
});
const NODE_DOCKERFILE = `FROM node:20-alpine
WORKDIR /app
COPY package*.json ./
RUN npm install
COPY . .
CMD ["node", "server.js"]
`;

describe('node', () => {
  const cluster = machine();
  beforeAll(() => {
    const files = { 'server.js': SERVER, 'package.json': PACKAGE, Dockerfile: NODE_DOCKERFILE };
    for (const [name, text] of Object.entries(files))
      run(cluster, `printf %s ${shellWord(text)} > ${name}`);
    run(cluster, 'docker network create net && docker run -d --name db --network net redis');
  });

  test('installs its packages', () => {
    const { stderr } = run(cluster, 'docker build --progress=plain -t web .');
    expect(stderr).toContain('added 81 packages, and audited 82 packages in ');
  });

  test('serves with express, queries redis, and continues identically in a clone', () => {
    run(cluster, 'docker run -d --name web --network net -p 8080:3000 web');
    cluster.runFor(2 * SECOND_US);
    expect(run(cluster, 'curl -s localhost:8080').stdout).toBe('visit 1');
    cluster.type(cluster.openTerminal('node1'), 'curl -s localhost:8080/slow > out\r');
    cluster.runFor(SECOND_US / 2);
    const copy = cluster.clone();
    for (const each of [cluster, copy]) {
      each.runFor(2 * SECOND_US);
      expect(run(each, 'cat out').stdout).toBe('{"late":true}');
    }
  });

  test('shuts down gracefully', () => {
    run(cluster, 'docker stop web');
    expect(run(cluster, 'docker logs web').stdout).toBe('listening\nclosed\n');
    expect(run(cluster, "docker inspect -f '{{.State.ExitCode}}' web").stdout).toBe('0\n');
  });

  test('can be stopped in a loop by ^C, by kill and by its memory limit', () => {
    const terminal = cluster.openTerminal('node1');
    cluster.type(terminal, "docker run -it --rm --init node:20-alpine node -e 'while (true);'\r");
    cluster.runFor(2 * SECOND_US);
    cluster.type(terminal, '\u0003');
    cluster.runFor(SECOND_US);
    cluster.type(terminal, 'echo status $?\r');
    cluster.runFor(SECOND_US);
    expect(terminal.text).toContain('status 130');
    run(cluster, "docker run -d --name loop node:20-alpine node -e 'for (;;) [1].map((x) => x)'");
    cluster.runFor(SECOND_US);
    run(cluster, 'docker kill loop');
    expect(run(cluster, "docker inspect -f '{{.State.ExitCode}}' loop").stdout).toBe('137\n');
    const code = shellWord('const all = []; for (;;) all.push("x".repeat(100000))');
    expect(
      run(cluster, `docker run --name big --memory 60m node:20-alpine node -e ${code}`).exitCode,
    ).toBe(137);
    expect(run(cluster, "docker inspect -f '{{.State.OOMKilled}}' big").stdout).toBe('true\n');
  });
});

test(
  'a copy goes on alike during overlapping Node requests and pending timeouts',
  { tags: ['slow'] },
  () => {
    const cluster = machine();
    const program = `
    require('http').createServer((q, r) => setTimeout(() => r.end('ok'), 700)).listen(80);
    let sent = 0;
    setInterval(() => {
      const host = sent % 7 === 0 ? '192.168.0.99' : 'localhost';
      fetch('http://' + host, { signal: AbortSignal.timeout(sent++ % 5 === 0 ? 300 : 2000) })
        .then((response) => response.text())
        .then(console.log, (error) => console.log(error.name));
    }, 200);`;
    run(cluster, `docker run -d --name app node:20-alpine node -e ${shellWord(program)}`);
    cluster.runFor(10.1 * SECOND_US);
    const copy = cluster.clone();
    const logs = [cluster, copy].map((each) => run(each, 'sleep 3; docker logs app').stdout);
    expect(logs[1]).toBe(logs[0]);
    expect(new Set(logs[0]!.trim().split('\n'))).toEqual(new Set(['ok', 'TimeoutError']));
    expect(copy.traceHash()).toBe(cluster.traceHash());
  },
);
