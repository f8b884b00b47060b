import { expect, test } from 'vitest';
import type { HopStep } from '../../../api/index.ts';
import type { NodeFacts } from '../../../model/index.ts';
import { flowsOf, formatTime, lostOnTheWayTo, targetOf } from './flows.ts';
import { pathOf } from './path.ts';
import { verdictOf } from './words.ts';

function hop(at: number, node: string, step: HopStep) {
  return { at, node, cause: 7, record: { kind: 'hop', flow: 'node1/1', ...step } as const };
}

const ID = 'abcdef0123456789';
const TASK = { id: ID, name: 'web.1', taskId: 'x' };
const NODES = [
  { name: 'node1', address: '192.168.0.11' },
  { name: 'node3', address: '192.168.0.13', engine: { containers: [TASK] } },
] as unknown as NodeFacts[];
const HEALTHY = { nodes: [], cuts: [] };
const SERVED = { in: 'web.1', to: '10.0.0.7', port: 80 };
const TIMEOUT = { in: 'node1', to: '127.0.0.1', port: 80 };
const HOPS = [
  hop(0, 'node1', { step: 'connect', in: 'node1', program: 'curl', to: '127.0.0.1', port: 80 }),
  hop(20, 'node1', { step: 'ipvs', service: 'web', to: '10.0.0.7', of: 5 }),
  hop(30, 'node1', { step: 'vxlan', vni: 4096, via: '192.168.0.13', to: '10.0.0.7' }),
  hop(400, 'node3', { step: 'accept', ...SERVED, from: '10.0.0.2', container: ID }),
  hop(900, 'node1', { step: 'answer', in: 'node1', to: '127.0.0.1', port: 80 }),
];

test('groups hops into a path from node to node', () => {
  const flow = flowsOf(HOPS)[0]!;
  expect(flow.outcome).toBe('answered');
  expect(targetOf(flow)).toBe('127.0.0.1:80');
  const request = pathOf(flow, NODES);
  expect(request).toMatchObject({ nodes: ['node1', 'node3'], from: undefined, failure: undefined });
  expect(request.to).toEqual({ node: 'node3', id: ID, name: 'web.1', isTask: true });
  expect(verdictOf(request, HEALTHY).title).toBe('Answered by web.1 on node3');
});

test('finds the address that a timed-out request was last sent to', () => {
  const lost = [...HOPS.slice(0, 3), hop(3_000_000, 'node1', { ...TIMEOUT, step: 'timeout' })];
  expect(lostOnTheWayTo(flowsOf(lost)[0]!)).toBe('192.168.0.13');
  const local = [HOPS[0]!, hop(3_000_000, 'node1', { ...TIMEOUT, step: 'timeout' })];
  expect(lostOnTheWayTo(flowsOf(local)[0]!)).toBe('127.0.0.1');
  expect(lostOnTheWayTo(flowsOf(HOPS)[0]!)).toBe('');
});

test('formats times with units', () => {
  expect([20, 1900, 3_000_000].map(formatTime)).toEqual(['20 µs', '1.9 ms', '3.0 s']);
});

test('names the failing hop and the reason', () => {
  const explain = (hops: typeof HOPS, faults: Parameters<typeof verdictOf>[1] = HEALTHY) => {
    const request = pathOf(flowsOf(hops)[0]!, NODES);
    const { title, reason } = verdictOf(request, faults);
    return `${request.failure?.hop} ${title}: ${reason}`;
  };
  const lost = [...HOPS.slice(0, 3), hop(3_000_000, 'node1', { ...TIMEOUT, step: 'timeout' })];
  expect(explain(lost, { nodes: [], cuts: [{ from: 'node1', to: 'node3' }] })).toBe(
    '3 Timed out: node1 sent the request to node3, but that link was cut.',
  );
  const bridge = { bridge: 'br0', to: '10.0.0.7', into: 'web.1', container: ID };
  const refusal = hop(500, 'node3', { step: 'refused', why: 'no-listener', ...SERVED });
  expect(
    explain([...HOPS.slice(0, 3), hop(400, 'node3', { step: 'bridge', ...bridge }), refusal]),
  ).toBe(
    '4 Connection refused: The request reached web.1 on node3, but nothing is listening on port 80.',
  );
  const lookup = { in: 'node1', server: '127.0.0.11', name: 'db', addresses: undefined };
  expect(explain([hop(0, 'node1', { step: 'dns', ...lookup })])).toBe(
    "0 Name not found: The DNS server at 127.0.0.11 doesn't know db.",
  );
});

test('explains a drop, unless a retransmission got through', () => {
  const verdict = (events: typeof HOPS) => verdictOf(pathOf(flowsOf(events)[0]!, NODES), HEALTHY);
  const drop = hop(200, 'node3', {
    step: 'dropped',
    by: 'iptables',
    traffic: '4789/udp',
    rule: '-P INPUT DROP',
  });
  expect(verdict([...HOPS.slice(0, 3), drop])).toEqual({
    title: 'Dropped',
    reason: 'On node3, iptables blocks 4789/udp (-P INPUT DROP).',
  });
  expect(verdict([...HOPS, drop]).title).toBe('Answered by web.1 on node3');
  const large = hop(800, 'node3', { step: 'dropped', by: 'mtu', bytes: 1500, mtu: 1400 });
  expect(verdict([...HOPS, large]).reason).toContain('exceeds the MTU of 1400');
});
