/** Workers that die or are busy, while their container keeps running. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const files = {
  'api/app.py': `import os, time
from flask import Flask
app = Flask(__name__)
@app.get('/')
def index(): return 'ok'
@app.get('/export')
def export():
    rows = []
    while True: rows.append(bytearray(8_000_000))
@app.get('/sleep/<int:seconds>')
def sleep(seconds):
    time.sleep(seconds)
    return 'ok'
@app.get('/crash')
def crash(): os.kill(os.getpid(), 11)
`,
  'api/Dockerfile': `FROM python:3.12-alpine
RUN pip install flask gunicorn
COPY app.py .
CMD ["gunicorn", "-b", "0.0.0.0:8000", "app:app"]
`,
};
const BUILD = 'docker build -qt api api';
const CONTAINER = [BUILD, 'docker run -d --name api -m 100m -p 80:8000 api; sleep 3'];
const service = (flags: string) => [
  BUILD,
  'docker swarm init --advertise-addr eth0',
  `docker service create -d --name api -p 80:8000 ${flags} api; sleep 12`,
];
const CHECK = '--health-cmd "wget -qO- 127.0.0.1:8000" --health-interval 4s --health-timeout 2s';
const get = (path: string) => `curl -sS 127.0.0.1${path}`;

sampledWhyCases(8, [
  {
    name: 'a worker that the kernel killed',
    files,
    run: [...CONTAINER, get('/export'), 'sleep 2'],
    ask: 'container:api',
    rule: 'killed for lack of memory',
    via: ['process died in a container'],
    kinds: ['process-replaced', 'memory-limit'],
  },
  {
    name: 'the request of a worker that the kernel killed',
    files,
    run: [...CONTAINER, `${get('/export')}; sleep 2`],
    rule: 'killed for lack of memory',
    kinds: ['request-failed', 'process-replaced', 'memory-limit'],
  },
  {
    name: 'the request of a worker that timed out',
    files,
    run: [...CONTAINER, `${get('/sleep/45')}; sleep 2`],
    rule: 'worker timed out',
    kinds: ['request-failed', 'process-replaced', 'worker-timeout'],
    says: '`--timeout` of 30 s',
  },
  {
    name: "the request of a task's worker that crashed",
    files,
    run: [...service(''), `${get('/crash')}; sleep 2`],
    rule: 'process died in a container',
    kinds: ['request-failed', 'process-replaced'],
    says: 'SIGSEGV',
  },
  {
    name: 'a service whose worker the kernel killed',
    files,
    run: [...service('--limit-memory 100m'), `${get('/export')}; sleep 2`],
    ask: 'service:api',
    rule: 'killed for lack of memory',
    kinds: ['process-replaced', 'memory-limit'],
  },
  {
    name: 'decoy: workers that a reload replaced',
    files,
    run: [...CONTAINER, get('/'), 'docker exec api kill -HUP 1; sleep 3'],
    ask: 'container:api',
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'a check that waits for the only worker, and is refused after SIGTERM',
    files,
    run: [...service(CHECK), `${get('/sleep/25')}; sleep 15`],
    ask: 'service:api',
    rule: 'health check behind a request',
    kinds: ['killed-unhealthy', 'probe-timeout', 'workers-busy'],
    says: 'The only worker',
  },
  {
    name: 'a check that gives up by itself, and is refused after SIGTERM',
    files,
    run: [...service(CHECK.replace('-qO-', '-T 1 -qO-')), `${get('/sleep/25')}; sleep 15`],
    ask: 'service:api',
    rule: 'health check behind a request',
    kinds: ['killed-unhealthy', 'workers-busy'],
  },
]);
