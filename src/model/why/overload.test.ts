/** Explanations of overload, and of outages that look like it. */
import { IS_GATE } from '../../testing/sample.ts';
import { whyCases, type WhyCase } from '../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const shop = (flags: string) => `docker run -d --name shop -p 80:80 ${flags} lab/shop; sleep 2`;
const service = (flags: string) =>
  `docker service create -q --name shop -p 80:80 ${flags} lab/shop`;
const traffic = (words: string, seconds = 9) => `chaos traffic 80 ${words}; sleep ${seconds}`;
const CHECK = '--health-interval 2s --health-retries 2';
const GET = 'wget -qO- 127.0.0.1/health';
const SLOW = '-e COST_MS=200';
const SLEEPER = `import http.server, time
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        time.sleep(0.3)
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(('', 80), Handler).serve_forever()
`;

const MAIN: WhyCase[] = [
  {
    name: 'a service at its CPU limit',
    run: [INIT, service('--limit-cpu 0.1'), traffic('3')],
    rule: 'CPU limit reached',
    kinds: ['traffic-failed', 'overloaded', 'cpu-quota-reached'],
    says: 'It gets 3 requests per second',
    cures: 'docker service scale -d shop=2',
  },
  {
    name: 'a health check that kills a busy task',
    run: [
      INIT,
      service(`--limit-cpu 0.1 --health-cmd "${GET}" --health-timeout 1s ${CHECK}`),
      traffic('4', 16),
    ],
    ask: 'service:shop',
    rule: 'CPU limit reached',
    kinds: ['killed-unhealthy', 'probe-queued', 'overloaded', 'cpu-quota-reached'],
  },
];

const FURTHER: WhyCase[] = [
  {
    name: 'an overload that has ended',
    run: [shop('--cpus 0.1'), traffic('4'), 'chaos traffic stop; sleep 30'],
    rule: 'CPU limit reached',
    kinds: ['traffic-failed', 'overloaded', 'cpu-quota-reached'],
  },
  {
    name: 'a queue without failures',
    run: [shop('--cpus 0.1'), traffic('3 timeout=1m')],
    ask: 'container:shop',
    rule: 'CPU limit reached',
    via: ['more requests than answers'],
    kinds: ['overloaded', 'cpu-quota-reached'],
    cures: 'docker update --cpus 0.2 shop',
  },
  {
    name: 'a replica that has no place',
    run: [
      INIT,
      service('-d --limit-cpu 0.1 --replicas 2 --replicas-max-per-node 1'),
      'sleep 9',
      traffic('3 timeout=1m'),
    ],
    ask: 'service:shop',
    rule: 'overload with tasks missing',
    kinds: ['overloaded', 'cpu-quota-reached', 'service-short'],
  },
  {
    name: 'a single thread',
    run: [shop(SLOW), traffic('8')],
    rule: 'CPU limit reached',
    kinds: ['overloaded', 'single-thread'],
    never: /docker (update|service)/,
  },
  {
    name: 'a cpuset that another container shares',
    run: [
      shop(`--cpuset-cpus 0 ${SLOW}`),
      'docker run -d --name hog --cpuset-cpus 0 progrium/stress --cpu 1',
      traffic('4'),
    ],
    rule: 'neighbor takes the CPUs',
    kinds: ['overloaded', 'cpuset-full', 'noisy-neighbor'],
    cures: 'docker update --cpuset-cpus 0-1 shop',
  },
  {
    name: 'a full node gets no more replicas',
    run: [INIT, service(`--replicas 3 ${SLOW}`), traffic('16')],
    rule: 'CPU limit reached',
    kinds: ['overloaded', 'node-cpus-full'],
    says: '3 tasks of `shop`',
    never: /scale/,
  },
  {
    name: 'a noisy neighbor',
    run: [shop(`-c 256 ${SLOW}`), 'docker run -d --name hog progrium/stress --cpu 4', traffic('4')],
    rule: 'neighbor takes the CPUs',
    kinds: ['overloaded', 'few-cpu-shares', 'noisy-neighbor'],
    cures: 'docker update --cpus 0.25 hog',
  },
  {
    name: 'retries keep an overload going',
    run: [
      shop('--cpus 0.2 -e BACKLOG=50'),
      traffic('12 timeout=1s retries=3', 6),
      'chaos traffic rate 3; sleep 15',
    ],
    rule: 'retries add to the load',
    kinds: ['overloaded', 'cpu-quota-reached', 'clients-retry'],
    cures: 'chaos traffic stop',
  },
  {
    name: 'a server that waits instead of computing',
    files: { 'app.py': SLEEPER },
    run: [
      'docker run -d -p 80:80 -v /root:/r python:alpine python /r/app.py; sleep 2',
      traffic('8'),
    ],
    rule: 'queue without a limit',
    kinds: ['overloaded', 'too-few-workers'],
  },
  {
    name: 'a server that waits, behind a proxy',
    files: { 'app.py': SLEEPER, 'site.conf': 'server { location / { proxy_pass http://app; } }' },
    run: [
      'docker network create net; docker run -d --name app --network net -v /root:/r python:alpine python /r/app.py',
      'docker run -d -p 80:80 --network net -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx; sleep 2',
      traffic('8'),
    ],
    rule: 'queue without a limit',
    kinds: ['overloaded', 'too-few-workers'],
    says: '`app` has CPU time to spare',
  },
  {
    name: 'an overloaded server behind a proxy',
    files: { 'site.conf': 'server { location / { proxy_pass http://shop; } }' },
    run: [
      'docker network create net; docker run -d --name shop --network net --cpus 0.1 lab/shop',
      'docker run -d -p 80:80 --network net -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx; sleep 2',
      traffic('4'),
    ],
    rule: 'CPU limit reached',
    kinds: ['traffic-failed', 'overloaded', 'cpu-quota-reached'],
    says: '`shop` is running, but overloaded',
  },
  {
    name: "a user's own request",
    run: [shop('--cpus 0.1 -e BACKLOG=99'), traffic('4'), 'curl -m 1 localhost'],
    ask: 'last',
    rule: 'CPU limit reached',
    kinds: ['request-failed', 'overloaded', 'cpu-quota-reached'],
  },
  {
    name: 'a check with a timeout of its own',
    run: [shop(`--cpus 0.1 --health-cmd "wget -T 1 -qO- 127.0.0.1" ${CHECK}`), traffic('4', 14)],
    ask: 'container:shop',
    rule: 'CPU limit reached',
    via: ['health check in the queue'],
    kinds: ['unhealthy', 'probe-queued', 'overloaded', 'cpu-quota-reached'],
    cures: '--cpus',
  },
  {
    name: 'decoy: a broken check of a busy container',
    run: [shop(`--cpus 0.1 --health-cmd "curl localhost" ${CHECK}`), traffic('4')],
    ask: 'container:shop',
    rule: 'program not in the image',
    kinds: ['unhealthy', 'not-installed'],
  },
  {
    name: 'decoy: a hung server with a full backlog',
    run: [shop('-e BACKLOG=2'), 'chaos hang shop on node1', traffic('4')],
    rule: 'server made to hang',
    via: ['traffic request failed'],
    kinds: ['traffic-failed', 'target-hung'],
  },
  {
    name: 'decoy: a paused server with a full backlog',
    run: [shop('-e BACKLOG=2'), 'docker pause shop', traffic('4')],
    rule: 'server is paused',
    via: ['listen queue full'],
    kinds: ['traffic-failed', 'backlog-full', 'target-paused'],
    cures: 'docker unpause shop',
  },
  {
    name: 'decoy: a server that keeps up',
    run: [shop('--cpus 0.25'), traffic('4')],
    ask: 'container:shop',
    kinds: [],
    verdict: 'no-failure',
  },
];

whyCases(IS_GATE ? MAIN : [...MAIN, ...FURTHER]);
