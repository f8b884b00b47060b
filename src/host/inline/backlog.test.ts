/** The backlog of listening sockets, and the memory that an overloaded server takes. */
import { expect, test } from 'vitest';
import { sumOfCounts } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { InlineCluster } from './inline-cluster.ts';

function serve(command: string): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 2, hub: 'real' });
  const { stderr, exitCode } = cluster.exec(
    'node1',
    `docker run -d --name web -p 80:80 ${command} && sleep 2`,
  );
  expect(exitCode, stderr).toBe(0);
  return cluster;
}

const sockets = (cluster: InlineCluster, flags: string) =>
  cluster.exec('node1', `nsenter -n -t $(docker inspect -f '{{.State.Pid}}' web) ss -H ${flags}`)
    .stdout;
const queueOf = (cluster: InlineCluster) =>
  /LISTEN +(\d+) +(\d+)/.exec(sockets(cluster, '-ltn'))!.slice(1).map(Number);

test.each(sample(['node1', 'node2'], 2))(
  'a client on %s repeats a SYN that a full backlog drops',
  (node) => {
    const cluster = serve('--sysctl net.core.somaxconn=2 nginx');
    const curl = (flags: string) => `curl -so /dev/null -w '%{http_code} ' ${flags} node1`;
    cluster.exec('node1', 'docker pause web');
    const four = cluster.exec(node, `for i in 1 2 3 4; do ${curl('-m 1')}; echo $?; done`);
    expect(four.stdout).toBe('000 28\n'.repeat(4));
    expect(queueOf(cluster)).toEqual([3, 2]);
    cluster.startExec('node1', 'sleep 4; docker unpause web');
    const start = cluster.now;
    expect(cluster.exec(node, curl('')).stdout).toBe('200 ');
    expect((cluster.now - start) / SECOND_US).toBeCloseTo(7, 0);
  },
);

test('clients that give up leave no more than the backlog behind', { tags: ['slow'] }, () => {
  const cluster = serve('--sysctl net.core.somaxconn=20 nginx');
  cluster.exec('node1', 'docker pause web; chaos traffic 80 20 timeout=100ms retries=1 on node1');
  const sizeAfter = (seconds: number) => {
    cluster.runFor(seconds * SECOND_US);
    return countObjects(cluster.machine('node1'));
  };
  // The lists of recent connections and of held packets are full by then.
  const before = sizeAfter(60);
  const after = sizeAfter(30);
  expect(after - before).toBeLessThan(100);
  expect(queueOf(cluster)).toEqual([21, 20]);
  expect(sumOfCounts(cluster.requests()!.failed)).toBeGreaterThan(1790);
  expect(cluster.chaos('traffic').text).toContain('backlog of 20 waiting connections is full');
});

test('a Node server survives answering clients that have left', { tags: ['slow'] }, () => {
  const server = 'http.createServer((_, s) => setTimeout(() => s.end("late"), 300)).listen(80)';
  const cluster = serve(`node:alpine node -e '${server}'`);
  cluster.exec('node1', 'chaos traffic 80 5 timeout=100ms on node1; sleep 2');
  expect(cluster.exec('node1', 'curl -s localhost').stdout).toBe('late');
});

function countObjects(root: object): number {
  const seen = new Set<unknown>([root]);
  for (const each of seen) {
    if (ArrayBuffer.isView(each)) continue;
    const inside =
      each instanceof Map || each instanceof Set ? each.values() : Object.values(each!);
    for (const value of inside) if (value && typeof value === 'object') seen.add(value);
  }
  return seen.size;
}

test("httpd's own load generator gets through a small backlog", { tags: ['slow'] }, () => {
  const cluster = serve('python:alpine python -m http.server 80');
  const ab = cluster.exec('node1', 'docker run --link web httpd:alpine ab -n 40 -c 20 http://web/');
  expect(ab.stdout).toMatch(/Complete requests: +40\nFailed requests: +0/);
});

const PYTHON = 'import socket, time; s = socket.socket(); s.bind(("", 80));';
const NGINX = 'echo "server { listen 80 backlog=7; }" > /etc/nginx/conf.d/default.conf';

test.each([
  ['nginx', 511],
  [`nginx sh -c '${NGINX}; exec nginx -g "daemon off;"'`, 7],
  ['httpd', 511],
  [`httpd sh -c 'echo ListenBacklog 7 >> conf/httpd.conf; exec httpd-foreground'`, 7],
  ['redis --tcp-backlog 7', 7],
  ['python:alpine python -m http.server 80', 5],
  [`python:alpine python -c '${PYTHON} s.listen(); time.sleep(99)'`, 128],
  [`python:alpine python -c '${PYTHON} s.listen(99999); time.sleep(99)'`, 4096],
  [`node:alpine node -e 'http.createServer().listen(80)'`, 511],
  [`node:alpine node -e 'http.createServer().listen(80, "::", 7)'`, 7],
  [`node:alpine node -e 'net.createServer().listen({ port: 80, backlog: 7 })'`, 7],
  [`ruby ruby -e 'require "socket"; TCPServer.new(80).listen(7); sleep 99'`, 7],
])('%s has a backlog of %d', { tags: ['slow'] }, (command, limit) => {
  expect(queueOf(serve(command))).toEqual([0, limit]);
});
