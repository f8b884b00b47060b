import { expect, test } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { proposeChecks, type ClusterSnapshot } from './proposals.ts';

const ANONYMOUS = 'a'.repeat(64);

function host(containers: object[], networks: string[], volumes: string[]): ClusterSnapshot {
  const screen = { containers, images: [], networks: networks.map((Name) => ({ Name })) };
  const screens = { node1: screen as unknown as NodeScreen };
  return { screens, printed: {}, volumes: { node1: volumes } };
}

const db = (network: string) => ({
  Names: ['/db'],
  State: 'running',
  Status: 'Up',
  Labels: {},
  Ports: [],
  NetworkSettings: { Networks: { [network]: {} } },
  Mounts: [
    { Type: 'volume', Name: 'data', Destination: '/data' },
    { Type: 'volume', Name: ANONYMOUS, Destination: '/cache' },
    { Type: 'bind', Source: '/root/site', Destination: '/site' },
  ],
});

const running = host([db('back')], ['bridge', 'back'], ['data', ANONYMOUS]);

test('new volumes, mounts and networks are suggested as checks', () => {
  expect(proposeChecks(host([], ['bridge'], []), running)).toEqual([
    'container db is running on node1',
    'container db mounts volume data at /data on node1',
    'container db mounts /root/site at /site on node1',
    'container db is in network back on node1',
    'network back exists on node1',
    'volume data exists on node1',
  ]);
});

test('so are removed ones, but nothing that is unchanged or unknown', () => {
  expect(proposeChecks(running, host([db('bridge')], ['bridge'], []))).toEqual([
    'container db is not in network back on node1',
    'network back is gone from node1',
    'volume data is gone from node1',
  ]);
  expect(proposeChecks(running, running)).toEqual([]);
  expect(proposeChecks({ ...running, volumes: {} }, running)).toEqual([]);
});
