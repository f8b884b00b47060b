import { expect, test } from 'vitest';
import type { HopStep } from '../../../api';
import { flowsOf, formatTime, lostOnTheWayTo, stretchesOf, targetOf } from './flows';

function hop(at: number, node: string, step: HopStep) {
  return { at, node, cause: 7, record: { kind: 'hop', flow: 'node1/1', ...step } as const };
}

const SERVED = { in: 'web.1', to: '10.0.0.7', port: 80 };
const TIMEOUT = { in: 'node1', to: '127.0.0.1', port: 80 };
const WAY = [
  hop(0, 'node1', { step: 'connect', in: 'node1', program: 'curl', to: '127.0.0.1', port: 80 }),
  hop(20, 'node1', { step: 'ipvs', service: 'web', to: '10.0.0.7', of: 5 }),
  hop(30, 'node1', { step: 'vxlan', vni: 4096, via: '192.168.0.13', to: '10.0.0.7' }),
  hop(400, 'node3', { step: 'accept', ...SERVED, from: '10.0.0.2', container: 'abc' }),
  hop(900, 'node1', { step: 'answer', in: 'node1', to: '127.0.0.1', port: 80 }),
];

test('hops become a way from machine to machine', () => {
  const flow = flowsOf(WAY)[0]!;
  expect(flow.outcome).toBe('answered');
  expect(targetOf(flow)).toBe('127.0.0.1:80');
  expect(stretchesOf(flow).map((s) => [s.node, s.hops.length, s.container])).toEqual([
    ['node1', 3, ''],
    ['node3', 1, 'abc'],
  ]);
});

test('a request without an answer was lost on its way to the next node', () => {
  const lost = [...WAY.slice(0, 3), hop(3_000_000, 'node1', { ...TIMEOUT, step: 'timeout' })];
  expect(lostOnTheWayTo(flowsOf(lost)[0]!)).toBe('192.168.0.13');
  const local = [WAY[0]!, hop(3_000_000, 'node1', { ...TIMEOUT, step: 'timeout' })];
  expect(lostOnTheWayTo(flowsOf(local)[0]!)).toBe('127.0.0.1');
  expect(lostOnTheWayTo(flowsOf(WAY)[0]!)).toBe('');
});

test('times have units', () => {
  expect([20, 1900, 3_000_000].map(formatTime)).toEqual(['20 µs', '1.9 ms', '3.0 s']);
});
