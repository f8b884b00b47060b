import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { applyUpdate, useCluster } from './cluster-store.ts';

test('a return to the past is no deed of a manager', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.exec('node1', 'docker swarm init');
  const leading = cluster.screen('node1');
  const show = (now: number, role: 'follower' | 'leader') =>
    applyUpdate({
      links: [],
      flights: [],
      xray: [],
      inputs: [],
      knownUntil: undefined,
      clock: { now, speed: 1, paused: false },
      nodes: [{ name: 'node1', power: 'on', frozen: false, faults: [] } as never],
      screens: { node1: { ...leading, raft: { ...leading.raft!, role } } },
      traffic: { raft: 0, gossip: 0, dispatcher: 0, control: 0, request: 0 },
    });
  const story = () => useCluster.getState().story.map(({ fact }) => fact.kind);
  show(10, 'follower');
  show(20, 'leader');
  show(10, 'follower');
  expect(story()).toEqual(['wins']);
  show(20, 'leader');
  show(30, 'follower');
  expect(story()).toEqual(['wins', 'wins', 'steps-down']);
});
