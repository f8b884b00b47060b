/** The accounts of requests whose time is easy to give to the wrong service. */
import { expect, test } from 'vitest';
import type { InlineCluster } from '../../host/inline/index.ts';
import { CHAIN, appAfter, node, python, saidAbout, type App } from '../../testing/cause-apps.ts';
import { sample } from '../../testing/sample.ts';
import { sourceOf } from '../../testing/why-cases.ts';
import { modelOf } from '../cluster/model.ts';
import { explain, linkText } from '../why/index.ts';
import { CallRecords } from './index.ts';

const SLOW = { tags: ['slow'], timeout: 60_000 };

/** An API with threads, or with one worker, in front of Redis. */
const api = (handler: string, { threads = true, setup = '' } = {}): App => ({
  name: handler,
  services: {
    api: python(`import http.server as h, queue, socket, time
connect = lambda: socket.create_connection(("redis", 6379))
def count(db): db.sendall(b"*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\nn\\r\\n"); assert db.recv(99)
${setup}
class Page(h.BaseHTTPRequestHandler):
  def do_GET(self):
    ${handler.replaceAll('\n', '\n    ')}
    self.send_response(200); self.end_headers()
h.${threads ? 'Threading' : ''}HTTPServer(("", 80), Page).serve_forever()`),
    redis: 'redis:alpine',
  },
});

const ONE_WORKER = api('with connect() as db: count(db)', { threads: false });
const POOL = api('db = pool.get(); count(db); pool.put(db)', {
  setup: 'pool = queue.Queue(); pool.put(connect())',
});
const MANY_CALLS = api('with connect() as db: [count(db) for _ in range(20)]');
const RETRIES = api(
  'while True:\n  try: count(connect()); break\n  except OSError: time.sleep(0.5)',
);
const SLOW_WORKER = api('count(connect()); time.sleep(0.3)', { threads: false });
const SLOW_THREADS = api('count(connect()); time.sleep(1)');
const BUG = api('count(connect()); return self.send_error(500)');
const INLINE = 'db.sendall(b"INCR n\\r\\n"); db.recv(99)';
const UNKNOWN = api(`with connect() as db: ${INLINE}`);
const UNKNOWN_POOL = api(`db = pool.get(); ${INLINE}; pool.put(db)`, {
  setup: 'pool = queue.Queue(); pool.put(connect())',
});
const UNANSWERED = api('with connect() as db: db.sendall(b"INCR"); time.sleep(1)');
const LINK = /^The link between node1 and node2/;
const ON_LINK = /on the link between/;

const CASES: readonly (readonly [string, App, (string | number)[], RegExp, RegExp])[] = [
  [
    'a queue behind a slow database',
    ONE_WORKER,
    ['delay redis 300ms', 8],
    /^redis is slow.* api waits/,
    /from redis\.1\. The requests ahead of it at api\.1/,
  ],
  [
    'a queue behind a hung database',
    ONE_WORKER,
    ['hang redis', 8],
    /^redis doesn't answer/,
    /redis\.1, which was hung/,
  ],
  [
    'a queue behind its own delay',
    ONE_WORKER,
    ['delay api 300ms', 8],
    /^api is slow/,
    /packets from api\.1/,
  ],
  [
    'a full backlog of a hung server',
    ONE_WORKER,
    ['hang api', 8],
    /^api doesn't answer/,
    /api\.1, which was hung/,
  ],
  [
    'a full pool',
    POOL,
    ['delay redis 400ms', 8],
    /^redis is slow/,
    /from redis\.1\. api\.1 may have/,
  ],
  [
    'a pool that never gets an answer',
    POOL,
    ['hang redis', 5],
    /^redis doesn't answer/,
    /redis\.1, which was hung/,
  ],
  ['a delayed pool', POOL, ['delay api 400ms', 8], /^api is slow/, /packets from api\.1/],
  [
    'many short calls',
    MANY_CALLS,
    ['delay redis 20ms', 3],
    /^redis is slow/,
    /^For 420 ms.* from redis\.1/,
  ],
  [
    'pauses between tries',
    RETRIES,
    ['kill redis', 4],
    /^The name redis doesn't/,
    /to redis failed/,
  ],
  ['too few workers', SLOW_WORKER, [8], /^api is overloaded/, /in the queue of api\.1/],
  ['slow threads are no overload', SLOW_THREADS, [2], /^api is slow to answer\.$/, /api\.1 itself/],
  ['an error of its own', BUG, [1], /^api answers with errors/, /^The error started in api\.1/],
  [
    'a caller that is delayed',
    CHAIN,
    ['delay api 300ms', 5],
    /^api is slow/,
    /^For 1\.8 s.* from api/,
  ],
  [
    'the larger of two delays',
    CHAIN,
    ['delay api 20ms', 'delay redis 300ms', 5],
    /^redis is slow/,
    /from redis/,
  ],
  [
    'a delayed call in an unknown protocol',
    UNKNOWN,
    ['delay redis 400ms', 3],
    /^redis is slow/,
    /packets from redis\.1/,
  ],
  [
    'a hung call in an unknown protocol',
    UNKNOWN,
    ['hang redis', 4],
    /^redis doesn't answer/,
    /redis\.1, which was hung/,
  ],
  [
    'a full pool in an unknown protocol',
    UNKNOWN_POOL,
    ['delay redis 400ms', 8],
    /^redis is slow/,
    /from redis\.1/,
  ],
  ['data that may need no answer', UNANSWERED, [2], /^api is slow/, /it waited for api\.1\.$/],
  ['a slow link', CHAIN, ['delay node1 node2 200ms', 5], LINK, ON_LINK],
  ['a cut link', CHAIN, ['cut node1 node2', 3], LINK, ON_LINK],
  ['a lossy link', CHAIN, ['loss node1 node2 30%', 4], LINK, ON_LINK],
  ['a fault that has ended', CHAIN, ['delay api 600ms', 5, 'mend', 3], /^$/, /^No call was slow/],
];

test.each(sample(CASES, CASES.length))(
  '%s',
  { timeout: 60_000 },
  (_, app, steps, headline, sentence) => {
    const said = saidAbout(appAfter(app, steps));
    expect(said.headline).toMatch(headline);
    const noticed = said.requests.findLast(({ waterfall }) => waterfall.account.isNoticed);
    expect((noticed ?? said.requests.at(-1)!).sentence).toMatch(sentence);
    for (const { rows, account } of said.requests.map(({ waterfall }) => waterfall)) {
      const total = account.parts.reduce((sum, { us }) => sum + us, 0);
      expect(total).toBe(rows[0].endedAt! - rows[0].startedAt);
    }
  },
);

test('a chain of 60 calls is whole, and has no cause', SLOW, () => {
  const hop = (next: string) =>
    node(`require("http").createServer(({ url }, response) => {
  const left = Number(url.slice(1)), answer = () => setTimeout(() => response.end(), 6);
  left ? fetch("http://${next}/" + (left - 1)).then(answer) : answer();
}).listen(80)`);
  const ring = { name: 'ring', services: { a: hop('b'), b: hop('c'), c: hop('d'), d: hop('a') } };
  const said = saidAbout(appAfter(ring, ['traffic stop', 2, 'traffic send node1 80 GET /59', 2]));
  const { waterfall, sentence } = said.requests.at(-1)!;
  expect(waterfall.rows.at(-1)!.depth).toBe(59);
  expect(sentence).toBe('No single service took much of that time.');
  expect(said).toMatchObject({
    borders: [],
    headline: expect.stringContaining('no single service'),
  });
});

test('Why? explains the request that it is asked about', SLOW, async () => {
  const cluster = appAfter({ name: 'replicas', services: { api: '--replicas 2 nginx:alpine' } }, [
    'hang api',
    4,
  ]);
  const replicas = new Set<string>();
  for (const { waterfall } of saidAbout(cluster).requests) {
    const { links } = await explain(sourceOf(cluster), {
      type: 'request',
      name: waterfall.rows[0].id,
    });
    const { name } = waterfall.account.cause!;
    expect(
      links
        .map(linkText)
        .join(' ')
        .match(/api\.\d/g),
    ).toContain(name);
    replicas.add(name);
  }
  expect(replicas.size).toBe(2);
});

/** The records as the simulator builds of 1.5.0 keep them. */
function olderCalls(cluster: InlineCluster, id = ''): CallRecords {
  const added = new Set(['holds', 'linkHolds', 'pause', 'readAt', 'isBusy', 'stop']);
  const report = cluster.report({ withCalls: true, followed: [id] });
  const text = JSON.stringify(report, (key, value: unknown) =>
    added.has(key) ? undefined : value,
  );
  return new CallRecords(JSON.parse(text) as typeof report, modelOf(report));
}

test.each([
  [ONE_WORKER, 'delay redis 300ms', /^redis is slow to answer\. api waits for redis\.$/],
  [CHAIN, 'delay api 300ms', /^Calls are held up on the network\./],
  [SLOW_WORKER, 'list', /^api (is slow|doesn't answer)/],
])('older records say only what they know: %$', SLOW, (app, command, headline) => {
  expect(saidAbout(appAfter(app, [command, 5]), olderCalls).headline).toMatch(headline);
});
