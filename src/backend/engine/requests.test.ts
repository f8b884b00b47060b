import { expect, it } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { RequestFinder } from './requests.ts';

const WEB = {
  Id: 'c0ffee',
  Names: ['/web'],
  Labels: {},
  Ports: [{ PrivatePort: 80, PublicPort: 8080, Type: 'tcp' }],
  NetworkSettings: { Networks: { bridge: { IPAddress: '172.17.0.2', Gateway: '172.17.0.1' } } },
};
const TASK = {
  Id: 'beef',
  Names: ['/nginx1.1'],
  Ports: [],
  State: 'running',
  Labels: { 'com.docker.swarm.service.name': 'nginx1' },
  NetworkSettings: { Networks: { ingress: { IPAddress: '10.0.0.7' } } },
};
const screens = [
  { name: 'node1', address: '192.168.0.11', containers: [WEB] },
  { name: 'node2', address: '192.168.0.12', containers: [TASK] },
] as unknown as NodeScreen[];

/** Formats a conntrack line as Linux 6.1 does. */
const line = (state: string, there: string, back: string) =>
  `ipv4     2 tcp      6 119 ${state} ${there} ${back} mark=0 zone=0 use=2\n`;
const FROM_NODE2 = line(
  'TIME_WAIT',
  'src=192.168.0.12 dst=192.168.0.11 sport=56462 dport=8080',
  'src=172.17.0.2 dst=192.168.0.12 sport=80 dport=56462 [ASSURED]',
);
const PROXIED =
  line(
    'TIME_WAIT',
    'src=127.0.0.1 dst=127.0.0.1 sport=38848 dport=8080',
    'src=127.0.0.1 dst=127.0.0.1 sport=8080 dport=38848 [ASSURED]',
  ) +
  line(
    'TIME_WAIT',
    'src=172.17.0.1 dst=172.17.0.2 sport=48350 dport=80',
    'src=172.17.0.2 dst=172.17.0.1 sport=80 dport=48350 [ASSURED]',
  );
const LOST = line(
  'SYN_SENT',
  'src=192.168.0.12 dst=192.168.0.11 sport=4000 dport=8080 [UNREPLIED]',
  'src=192.168.0.11 dst=192.168.0.12 sport=8080 dport=4000',
);

/**
 * Returns the steps of each request's network path, as found in successive snapshots of the conntrack tables
 * of node1 and node2.
 */
function told(...looks: readonly (readonly [string, string, string?])[]): string[] {
  const finder = new RequestFinder();
  return looks.flatMap(([one, two, ingress = '']) => {
    const tables = new Map([
      ['node1', { own: one, ingress }],
      ['node2', { own: two, ingress: '' }],
    ]);
    return finder.find(tables, screens).map(({ node, record }) => `${node} ${record.step}`);
  });
}

it('follows a request from another node to the container', () => {
  const way = ['node2 connect', 'node1 published-port', 'node1 accept', 'node2 answer'];
  expect(told(['', ''], [FROM_NODE2, ''], [FROM_NODE2, ''])).toEqual(way);
  expect(told([FROM_NODE2, ''], [FROM_NODE2, ''])).toEqual([]);
});

it("merges docker-proxy's two connections into one request", () => {
  const way = ['node1 connect', 'node1 published-port', 'node1 accept', 'node1 answer'];
  expect(told(['', ''], [PROXIED, ''])).toEqual(way);
});

it("doesn't take docker-proxy's handshake for the container's answer", () => {
  const toProxy = (state: string) => `${PROXIED.split('\n')[0]!.replace('TIME_WAIT', state)}\n`;
  const way = ['node1 connect', 'node1 published-port', 'node1 bridge', 'node1 refused'];
  expect(told(['', ''], [toProxy('CLOSE'), ''])).toEqual(way);
  expect(told(['', ''], [toProxy('ESTABLISHED'), ''])).toEqual([]);
});

it('reports an unanswered request once it is clear that no reply is coming', () => {
  const silent = ['node2 connect', 'node2 timeout'];
  expect(told(['', ''], ['', LOST])).toEqual([]);
  expect(told(['', ''], ['', LOST], ['', LOST], ['', LOST])).toEqual(silent);
});

it('follows a request through the routing mesh to a task on another node', () => {
  const own = line(
    'TIME_WAIT',
    'src=127.0.0.1 dst=127.0.0.1 sport=40000 dport=80',
    'src=172.18.0.2 dst=172.18.0.1 sport=80 dport=50000 [ASSURED]',
  );
  const led = line(
    'TIME_WAIT',
    'src=172.18.0.1 dst=172.18.0.2 sport=50000 dport=80',
    'src=10.0.0.7 dst=10.0.0.2 sport=80 dport=50000 [ASSURED]',
  );
  const way = ['node1 connect', 'node1 ingress-sandbox', 'node1 ipvs', 'node2 accept'];
  expect(told(['', ''], [own, '', led])).toEqual([...way, 'node1 answer']);
  // If the ingress sandbox can't be inspected, the traced path ends there.
  const seen = ['node1 connect', 'node1 ingress-sandbox', 'node1 answer'];
  expect(told(['', ''], [own, ''])).toEqual(seen);
});
