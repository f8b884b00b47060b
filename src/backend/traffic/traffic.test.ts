/** Tests for `chaos traffic` on real nodes, with a server on the loopback interface as the only node. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { afterAll, expect, it, vi } from 'vitest';
import { sumOfCounts, type NodeScreen } from '../../api/index.ts';
import { Chaos, Deliveries, Network } from '../../sim/loop/index.ts';
import { sample } from '../../testing/sample.ts';
import { atRate } from './at-rate.ts';
import { Servers, routesIn, type FinishedRequest } from './servers.ts';
import { RealTraffic, relativeTo } from './traffic.ts';

const RESPONSES: Readonly<Record<string, string>> = {
  '/%c3%a4': 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok',
  '/nc': 'HTTP/1.0 404 Not Found\n\nno',
  '/5xx': 'HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n',
  '/reset': 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok',
  '/invalid': '-ERR unknown command\r\n',
};

async function listen() {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (request) => {
      const response = RESPONSES[request.toString().split(' ')[1]!];
      if (response !== undefined) socket.end(response);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

const { server, port } = await listen();
afterAll(() => void server.close());

function clusterAt(PublicPort: number) {
  const web = {
    Id: 'c0ffee',
    Names: ['/web'],
    Image: 'nginx:1.25',
    State: 'running',
    Labels: {},
    Ports: [{ PublicPort, PrivatePort: 80, Type: 'tcp' }],
  };
  const config = { name: 'node1', address: '127.0.0.1' };
  const nodes = [{ config, power: 'on', frozen: false } as const];
  const traffic = new RealTraffic({
    nodes,
    screens: () => [{ name: 'node1', containers: [web] } as unknown as NodeScreen],
    connections: () => Promise.resolve(new Map()),
    scriptCommand: (script) => [process.execPath, '-e', script],
  });
  const chaos = new Chaos(new Network(0), new Deliveries(), nodes, traffic);
  const seen = (['engine', 'swarm'] as const).map((part) => ({ part, screens: [] }));
  return { traffic, run: (words: string) => chaos.apply(`traffic ${words}`, 0, { seen }).text };
}

/** Sends traffic until the first results are counted. */
async function send(path: string, to = port) {
  const { traffic, run } = clusterAt(to);
  run(`${to} 5 ${path}`);
  await vi.waitUntil(() => traffic.report()!.seconds.length > 0, 20_000).finally(() => run('stop'));
  return { report: traffic.report()!, status: run('status') };
}

it.concurrent.each(sample(['/ä', '/nc'], 2))('counts responses to %s by image', async (path) => {
  const { report, status } = await send(path);
  expect(report.failed).toEqual({});
  expect(status).toContain(`nginx:1.25: ${sumOfCounts(report.answered)}`);
  expect(relativeTo(report, (report.seconds[0]!.second - 7) * 1_000_000).seconds[0]!.second).toBe(
    7,
  );
});

it.concurrent.each([
  ['5xx', 'web on node1 responded with HTTP status 503.'],
  ['reset', 'web on node1 closed the connection without a complete response.'],
  ['invalid', 'web on node1 sent a response that is not HTTP.'],
  ['timeout', 'web on node1 accepted the connection, but no response arrived.'],
])('explains a failure: %s', { tags: ['slow'] }, async (reason, why) => {
  const { report } = await send(`/${reason}`);
  expect(report.seconds[0]!.firstFailure).toMatchObject({ reason, why, where: 'web' });
});

it.concurrent('reports waiting requests, and then their failures', { tags: ['slow'] }, async () => {
  const { traffic, run } = clusterAt(port);
  const origin = Date.now() * 1000;
  run(`${port} 5 /timeout timeout=1s`);
  const [waiting] = await vi.waitUntil(() => {
    const groups = traffic.inFlight(origin)!.waiting;
    return groups.length > 0 && groups;
  }, 20_000);
  await vi.waitUntil(() => traffic.report()!.streaks!.length, 20_000).finally(() => run('stop'));
  const { sentAt, deadline, spot } = waiting!.oldest[0]!;
  expect([deadline! - sentAt, spot]).toEqual([1_000_000, { node: 'node1' }]);
  const { streaks = [], failed } = relativeTo(traffic.report()!, origin);
  expect(streaks.reduce((sum, { count }) => sum + count, 0)).toBe(failed.timeout);
  expect(streaks[0]!.last.at).toBeLessThan(60_000_000);
});

it.concurrent('measures the time to answer', { tags: ['slow'] }, async () => {
  const { report, status } = await send('/nc');
  expect(report.time!.medianUs).toBeGreaterThan(0);
  expect(status).toContain('time to answer: median ');
});

it.concurrent(
  'retries after its timeout, and counts each request once',
  { tags: ['slow'] },
  async () => {
    const { traffic, run } = clusterAt(port);
    run(`${port} 2 /timeout timeout=100ms retries=2 backoff=10ms`);
    expect(run('rate 5')).toMatch(/^sending 5 .* \(timeout=100ms retries=2 backoff=10ms\)/);
    await vi
      .waitUntil(() => traffic.report()!.latest!.length > 0, 20_000)
      .finally(() => run('stop'));
    const { latest = [], failed } = traffic.report()!;
    expect(latest[0]).toEqual({ attempts: 3 });
    expect(failed).toEqual({ timeout: latest.length });
  },
);

it('explains a refused connection', { tags: ['slow'] }, async () => {
  const closed = await listen();
  await once(closed.server.close(), 'close');
  const { status } = await send('/', closed.port);
  expect(status).toContain('web on node1 got the request, but was not listening on port 80.');
});

it('rejects a high rate, and any target that is not a node of the cluster', () => {
  const { traffic, run } = clusterAt(port);
  expect(run(`${port} 21`)).toContain('must be a whole number from 1 to 20');
  expect(run(`${port} 5 on node2`)).toMatch(/^chaos: .*node2/);
  expect(traffic.report()).toBeUndefined();
});

it('keeps the rate on a busy host, without a flood after a long stall', ({ onTestFinished }) => {
  let now = 0;
  let sent = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.useFakeTimers({ toFake: ['setInterval'] });
  onTestFinished(() => {
    vi.useRealTimers();
    clock.mockRestore();
  });
  atRate(10, () => sent++);
  const tickAfter = (ms: number) => {
    now += ms;
    vi.advanceTimersToNextTimer();
  };
  for (let i = 0; i < 100; i++) tickAfter(250);
  expect(sent).toBe(250);
  tickAfter(3_600_000);
  expect(sent).toBe(300);
});

it('finds the task that the routing mesh picked', () => {
  const task = (slot: number, Image: string) => ({
    Id: `id${slot}`,
    Names: [`/web.${slot}.${'x'.repeat(25)}`],
    Image,
    State: 'running',
    Labels: { 'com.docker.swarm.service.id': 'web' },
    Ports: [],
    NetworkSettings: { Networks: { ingress: { IPAddress: `10.0.0.${slot}` } } },
  });
  const Ports = [{ Protocol: 'tcp', PublishedPort: 80, TargetPort: 80, PublishMode: 'ingress' }];
  const cluster = { services: [{ ID: 'web', Endpoint: { Ports } }] };
  const screens = [
    { name: 'node1', cluster, containers: [task(1, 'shop:v1')] },
    { name: 'node2', containers: [task(2, 'shop:v2@sha256:abc')] },
  ] as unknown as NodeScreen[];
  const line = (to: string, back: string) =>
    `ipv4 2 tcp 6 9 TIME_WAIT src=192.168.0.100 dst=${to} sport=4000 dport=80 ${back}\n`;
  const own = line('192.168.0.11', 'src=172.18.0.2 dst=192.168.0.100 sport=80 dport=4000');
  const ingress = line('172.18.0.2', 'src=10.0.0.2 dst=10.0.0.9 sport=80 dport=4000');
  const routes = routesIn(new Map([['node1', { own, ingress }]]), 80);
  const servers = new Servers(80);
  servers.update(screens, 1);
  const request = { entry: 'node1', isEntryDown: false, finishedAt: 1, localPort: 4000 };
  const outcome = (more: Partial<FinishedRequest>) =>
    servers.follow({ ...request, isConnected: true, ...more }, routes).outcome;
  const { path } = servers.follow({ ...request, isConnected: true }, routes);
  expect(path).toMatchObject({ entry: 'node1', node: 'node2', container: 'web.2' });
  expect(outcome({})).toBe('shop:v2');
  expect(outcome({ localPort: 4001 })).toBe('unknown image');
  expect(outcome({ reason: '5xx', status: 500 })).toMatchObject({ where: 'web.2' });
  const left = { name: 'node3', containers: [], info: { Swarm: { LocalNodeState: 'inactive' } } };
  servers.update([...screens, left as unknown as NodeScreen], 1);
  const refused = { reason: 'refused', isConnected: false } as const;
  expect(outcome({ ...refused, entry: 'node3' })).toMatchObject({
    why: "node3 isn't in the swarm, so the routing mesh doesn't publish port 80 there.",
  });
  expect(outcome({ ...refused, entry: 'node2' })).toMatchObject({
    why: 'The request entered the routing mesh on node2, but no task accepted it.',
  });
  // The routing mesh keeps sending requests to a task for a while after the task's node has crashed.
  servers.update(screens.slice(0, 1), 2);
  expect(outcome({ reason: 'timeout', isConnected: false })).toMatchObject({
    why: 'The routing mesh on node1 sent the request to a task on node2, but no response arrived.',
  });
});
