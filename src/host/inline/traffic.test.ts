/** Tests of the `chaos traffic` load generator against simulated clusters. */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { sumOfCounts } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { parseCondition } from '../../sim/conditions/index.ts';
import { InlineCluster } from './inline-cluster.ts';

const SLOW_START = `--args "sh -c 'sleep 3; exec nginx -g \\"daemon off;\\"'"`;
const HEALTH_CHECK =
  '--health-cmd "test -s /var/run/nginx.pid" --health-interval 1s --health-start-period 10s';

/**
 * A three-node swarm with one task of a service on each node, published on port 80. Tests run on clones of
 * it.
 */
let swarm: InlineCluster;

function run(cluster: InlineCluster, command: string, node = 'node1'): string {
  const { stdout, stderr, exitCode } = cluster.exec(node, command);
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

function withTraffic(line: string, seconds: number, cluster = swarm.clone()): InlineCluster {
  expect(cluster.chaos(`traffic ${line}`).exitCode).toBe(0);
  cluster.runFor(seconds * SECOND_US);
  return cluster;
}

const failures = (cluster: InlineCluster) =>
  cluster.requests()!.seconds.flatMap(({ firstFailure }) => firstFailure ?? []);
const whys = (cluster: InlineCluster) => failures(cluster).map(({ why }) => why);

beforeAll(() => {
  swarm = new InlineCluster({ seed: 1, nodes: 3, hub: 'real' });
  run(swarm, 'docker swarm init');
  const token = run(swarm, 'docker swarm join-token -q worker').trim();
  for (const node of ['node2', 'node3'])
    run(swarm, `docker swarm join --token ${token} 192.168.0.11:2377`, node);
  run(swarm, 'docker service create --name web --replicas 3 -p 80:80 nginx:1.24');
}, 60_000);

test(
  'a request stays within its budget of steps, outputs and messages between nodes',
  { tags: ['slow'] },
  () => {
    const cluster = withTraffic('80 100', 1);
    const spies = cluster.nodes.map((node) => vi.spyOn(cluster.machine(node), 'step'));
    const answered = sumOfCounts(cluster.requests()!.answered);
    const messages = cluster.messagesSent();
    cluster.runFor(3 * SECOND_US);
    const requests = sumOfCounts(cluster.requests()!.answered) - answered;
    const steps = spies.flatMap(({ mock }) => mock.results);
    expect(requests).toBe(300);
    expect(steps.length / requests).toBeLessThan(24);
    expect(steps.flatMap(({ value }) => value as unknown[]).length / requests).toBeLessThan(10);
    expect((cluster.messagesSent() - messages) / requests).toBeLessThan(3);
  },
);

test('requests reach the tasks through the routing mesh, and close their connections', () => {
  const cluster = withTraffic('80 10', 3);
  expect(run(cluster, 'chaos traffic stop')).toMatch(/^traffic to port 80 is stopped\nanswered: /);
  cluster.runFor(SECOND_US);
  const { answered, failed, rate, seconds, recent = [] } = cluster.requests()!;
  const log = run(cluster, 'docker service logs web 2>&1');
  const logged = log.split('\n').filter((line) => line.includes('chaos-traffic'));
  expect({ answered, failed, rate }).toEqual({
    answered: { 'nginx:1.24': logged.length },
    failed: {},
    rate: 0,
  });
  expect(new Set(logged.map((line) => line.slice(0, 5))).size).toBe(3);
  expect(seconds[1]!.answered).toEqual({ 'nginx:1.24': 10 });
  const reached = new Set(recent.map(({ container }) => container));
  expect(reached).toEqual(new Set(['web.1', 'web.2', 'web.3']));
  expect(recent.some(({ entry, node }) => entry !== node)).toBe(true);
  expect(run(cluster, 'docker exec $(docker ps -q) cat /proc/net/tcp').trim()).not.toMatch(/ 01 /);
  expect(cluster.takeXray().filter(({ record }) => record.kind === 'hop')).toEqual([]);
  cluster.chaos('traffic reset');
  expect(cluster.requests()).toBeUndefined();
});

describe('a rolling update to a version that starts slowly', () => {
  const update = (flags: string) => {
    const cluster = withTraffic('80 5', 2);
    run(cluster, `docker service update --image nginx:1.25 ${SLOW_START} ${flags} web`);
    expect(Object.keys(cluster.requests()!.answered)).toEqual(['nginx:1.24', 'nginx:1.25']);
    return cluster;
  };

  test('fails requests at each new task without a health check', { tags: ['slow'] }, () => {
    const cluster = update('');
    const refused = failures(cluster).filter(({ reason }) => reason === 'refused');
    expect(new Set(refused.map(({ where }) => where))).toEqual(
      new Set(['web.1', 'web.2', 'web.3']),
    );
    expect(refused[0]!.why).toMatch(/^web\.\d on node\d got .* not listening on port 80\.$/);
  });

  test('fails none with a health check', { tags: ['slow'] }, () => {
    expect(whys(update(HEALTH_CHECK))).toEqual([]);
  });
});

describe('a crashed node', () => {
  test(
    'fails requests until the load balancer and the routing mesh have dropped it',
    { tags: ['slow'] },
    () => {
      const cluster = withTraffic('80 10', 2);
      cluster.chaos('crash node3');
      cluster.runFor(30 * SECOND_US);
      expect(Object.keys(cluster.requests()!.failed)).toEqual(['timeout']);
      expect(whys(cluster)).toContain('The request went to node3, which is down.');
      expect(whys(cluster).join()).toMatch(/sent the request to a task on node3, but no response/);
      cluster.chaos('traffic reset');
      cluster.runFor(3 * SECOND_US);
      expect(cluster.requests()).toMatchObject({ answered: { 'nginx:1.24': 30 } });
      expect(cluster.requests()!.failed).toEqual({});
    },
  );

  test('fails every request of clients that know only its address', () => {
    const cluster = swarm.clone();
    cluster.chaos('crash node3');
    const { answered, failed } = withTraffic('80 2 on node3', 10, cluster).requests()!;
    // The requests of the last two seconds haven't timed out yet.
    expect({ answered, failed }).toEqual({ answered: {}, failed: { timeout: 16 } });
  });
});

test('a frozen node times out, and a port that nobody publishes is refused', () => {
  const frozen = swarm.clone();
  frozen.chaos('freeze node2');
  expect(whys(withTraffic('80 1 on node2', 3, frozen))).toEqual(['node2 did not respond.']);
  expect(whys(withTraffic('81 1', 1))).toEqual([
    'Port 81 is closed on node1: no running container or task publishes it.',
  ]);
});

test('the load balancer finds the node of a container, and 5xx responses fail', () => {
  const cluster = swarm.clone();
  const config = 'server { location / { return 200; } location /bad { return 503; } }';
  cluster.writeFile('node2', '/root/site.conf', config);
  const mount = '-v /root/site.conf:/etc/nginx/conf.d/default.conf';
  run(cluster, `docker run -d --name site -p 8080:80 ${mount} nginx:1.24; sleep 1`, 'node2');
  expect(withTraffic('8080 5', 2, cluster).requests()!.answered).toEqual({ 'nginx:1.24': 10 });
  const { text } = withTraffic('8080 5 /bad', 1, cluster).chaos('traffic');
  expect(text.replace(/[\d.]+[mu]s/g, 'TIME')).toBe(
    [
      'sending 5 requests per second to /bad on port 8080 through a load balancer',
      'answered: 10',
      '  nginx:1.24: 10',
      'failed: 5',
      '  5xx: 5',
      'recent failure: site on node2 responded with HTTP status 503.',
      'time to answer: median TIME, 95th percentile TIME\n',
    ].join('\n'),
  );
});

test(
  'a clone, a replay and single steps give the same run, also on slow and lossy links',
  { tags: ['slow'] },
  () => {
    const cluster = swarm.clone();
    cluster.chaos('delay all 20ms');
    cluster.chaos('loss all 10%');
    withTraffic('80 20', 1, cluster);
    const clone = cluster.clone();
    const stepped = cluster.clone();
    const end = cluster.now + 3 * SECOND_US;
    for (let step = 0; step < 500; step++) stepped.stepEvent();
    for (const each of [cluster, clone, stepped]) each.runTo(end);
    expect(sumOfCounts(cluster.requests()!.answered)).toBeGreaterThan(50);
    for (const other of [clone, stepped, InlineCluster.replay(cluster.save(), {})]) {
      expect(other.traceHash()).toBe(cluster.traceHash());
      expect(other.requests()).toEqual(cluster.requests());
    }
  },
);

describe.each([
  ['PORT RATE', (port: number, settings: string) => `${port} 10 ${settings}`],
  ['add', (port: number, settings: string) => `add web port=${port} rate=10 ${settings}`],
])('chaos traffic %s', (_, line) => {
  const holds = (cluster: InlineCluster, sentence: string) =>
    parseCondition(sentence)!({ screens: {}, printed: {}, requests: cluster.requests() }).done;

  test('retries after a doubling backoff, and counts each request once', () => {
    const cluster = withTraffic(line(81, 'retries=2 backoff=1s'), 2.9);
    expect(cluster.requests()!.failed).toEqual({});
    cluster.runFor(2.1 * SECOND_US);
    expect(sumOfCounts(cluster.requests()!.failed)).toBeCloseTo(20, -0.5);
    expect(cluster.requests()!.seconds.at(-2)!.attempts).toBeCloseTo(30, -0.5);
    expect(holds(cluster, 'the last 10 requests needed at least 30 attempts')).toBe(true);
    expect(holds(cluster, 'the last 10 requests needed at least 31 attempts')).toBe(false);
    expect(holds(cluster, '100% of the last 10 requests failed')).toBe(true);
    expect(holds(cluster, '1% of the last 50 requests failed')).toBe(false);
    expect(cluster.chaos('traffic stop').text).toMatch(/^attempts: \d+$/m);
    cluster.runFor(0.1 * SECOND_US);
    const { attempts } = cluster.requests()!;
    cluster.runFor(3 * SECOND_US);
    expect(cluster.requests()!.attempts).toBe(attempts);
    expect(sumOfCounts(cluster.requests()!.failed)).toBeCloseTo(50, -0.5);
  });

  test('measures the time to answer from the first attempt', () => {
    const cluster = swarm.clone();
    run(cluster, 'docker pause $(docker ps -q)', 'node2');
    withTraffic(line(80, 'timeout=250ms retries=10'), 4, cluster);
    const { time, failed, seconds } = cluster.requests()!;
    expect(failed).toEqual({});
    expect(time!.p95Us).toBeGreaterThanOrEqual(250_000);
    expect(seconds[1]!.timeoutUs).toBe(250_000);
    expect(holds(cluster, '100% of the last 20 requests were answered within 3 seconds')).toBe(
      true,
    );
    expect(holds(cluster, '95% of the last 20 requests were answered within 0.2 seconds')).toBe(
      false,
    );
    expect(holds(cluster, '10% of the last 20 requests were not answered within 0.2 seconds')).toBe(
      true,
    );
  });

  test('keeps its counts and settings when the rate changes', () => {
    const cluster = withTraffic('rate 20', 2, withTraffic(line(80, 'retries=1'), 2));
    const { rate, retries, answered, targets } = cluster.requests()!;
    expect({ rate, retries }).toEqual({ rate: 20, retries: 1 });
    expect(sumOfCounts(targets?.[0]!.answered ?? answered)).toBeCloseTo(60, -0.8);
    expect(holds(cluster, 'the clients send at least 20 requests per second')).toBe(true);
    expect(cluster.chaos('traffic rate 5 shop').text).toContain('no such target: shop');
    cluster.chaos('traffic stop');
    const resumed = withTraffic('rate 5', 2, cluster).requests()!;
    expect(sumOfCounts(resumed.answered)).toBeCloseTo(70, -0.8);
  });
});

test('only the most recent seconds are kept, but the totals cover all', () => {
  const cluster = withTraffic('80 1', 400, new InlineCluster({ nodes: 1 }));
  expect(cluster.requests()!.failed).toEqual({ refused: 400 });
  expect(cluster.requests()!.seconds).toHaveLength(300);
});

test.each([
  ['80 101', 'RATE (requests per second) must be a whole number from 1 to 100, not "101"'],
  ['80 0', 'from 1 to 100, not "0"'],
  ['http 10', 'PORT must be a whole number from 1 to 65535, not "http"'],
  ['80', 'RATE'],
  ['80 10 on node9', 'node9'],
  ['80 10 timeout=2m', 'invalid timeout "2m"; use a value such as 5s (at most 1m)'],
  ['80 10 timeout=0s', 'invalid timeout "0s"'],
  ['80 10 on node1 retries=11', 'invalid retries "11"; use a value such as 3 (at most 10)'],
  ['add a port=80 retries=-1', 'invalid retries "-1"'],
  ['add a port=80 backoff=61s', 'invalid backoff "61s"; use a value such as 500ms (at most 1m)'],
  ['80 10 retry=1', 'unknown setting "retry"; use timeout, retries, backoff'],
  ['rate 101', 'from 1 to 100, not "101"'],
  ['rate 5', 'no traffic'],
  ['stop now', '"now"'],
])('"chaos traffic %s" is refused', (line, message) => {
  const { text, exitCode } = swarm.chaos(`traffic ${line}`);
  expect(text).toContain(message);
  expect(exitCode).not.toBe(0);
  expect(swarm.requests()).toBeUndefined();
});
