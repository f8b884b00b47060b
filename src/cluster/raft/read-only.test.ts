/** Linearizable reads, as in section 8 of the Raft paper and etcd-io/raft's `ReadOnlySafe`. */
import { expect, test } from 'vitest';
import type { Raft } from './raft.ts';
import {
  ack,
  elect,
  follower,
  leader,
  member,
  persist,
  propose,
  receive,
  sent,
  tick,
} from './testdata/members.ts';

const confirm = (raft: Raft, from: string, context: string) =>
  receive(raft, 'heartbeat-response', from, { context });

test('a read waits until a majority of the voters has confirmed the leader', () => {
  const raft = leader({ voters: ['a', 'b', 'c', 'd'], learners: ['learner'] });
  expect(raft.readIndex('r')).toBe(true);
  expect(sent(raft)).toMatchObject(new Array(4).fill({ type: 'heartbeat', context: 'r' }));
  for (const from of ['b', 'b', 'learner']) confirm(raft, from, 'r');
  confirm(raft, 'c', 'unknown');
  raft.readIndex('r');
  expect(raft.readStates).toEqual([]);
  confirm(raft, 'c', 'r');
  expect(raft.readStates).toEqual([{ context: 'r', index: 1 }]);
  confirm(raft, 'd', 'r');
  expect(raft.readStates).toHaveLength(1);
});

test('one confirmation releases all earlier reads, each at the commit index of its request', () => {
  const raft = leader();
  raft.readIndex('first');
  propose(raft);
  persist(raft);
  ack(raft, 'b', 2);
  raft.readIndex('second');
  raft.readIndex('third');
  confirm(raft, 'b', 'second');
  expect(raft.readStates).toEqual([
    { context: 'first', index: 1 },
    { context: 'second', index: 2 },
  ]);
});

test('heartbeats repeat the latest read until it is confirmed, after which its name is free', () => {
  const raft = leader({ voters: ['a', 'b'] });
  for (const context of ['first', 'second']) raft.readIndex(context);
  sent(raft);
  expect(tick(raft, 1)).toMatchObject([{ context: 'second' }]);
  confirm(raft, 'b', 'second');
  expect(tick(raft, 1)).toMatchObject([{ context: '' }]);
  raft.readIndex('first');
  confirm(raft, 'b', 'first');
  expect(raft.readStates).toHaveLength(3);
});

test('a new leader postpones reads until it has committed an entry of its term', () => {
  const raft = elect(member({ log: [1], commit: 1 }));
  raft.readIndex('r');
  expect(sent(raft)).toEqual([]);
  ack(raft, 'b', 2);
  confirm(raft, 'b', 'r');
  propose(raft);
  persist(raft);
  expect(ack(raft, 'b', 3).filter(({ type }) => type === 'heartbeat')).toEqual([]);
  expect(raft.readStates).toEqual([{ context: 'r', index: 2 }]);
});

test('a read from an earlier term is never answered, because its index may be stale', () => {
  const raft = leader();
  raft.readIndex('r');
  receive(raft, 'heartbeat', 'b', { term: 3 });
  confirm(elect(raft), 'b', 'r');
  expect(raft.readStates).toEqual([]);
});

test('the only voter answers at once, even before its first commit', () => {
  const raft = member({ voters: ['a'], log: [1], commit: 1 });
  raft.campaign();
  raft.readIndex('r');
  expect(raft.readStates).toEqual([{ context: 'r', index: 1 }]);
});

test('a follower reads through the leader, and needs one', () => {
  const asker = follower();
  expect(asker.readIndex('r')).toBe(true);
  expect(sent(asker)).toMatchObject([{ type: 'read-index', to: 'b', context: 'r' }]);
  expect(receive(asker, 'heartbeat', 'b', { context: 'r' })).toMatchObject([{ context: 'r' }]);
  receive(asker, 'read-index-response', 'b', { context: 'r', index: 7 });
  expect(asker.readStates).toEqual([{ context: 'r', index: 7 }]);
  expect(member().readIndex('r')).toBe(false);
});

test("a leader sends a follower's read back to it", () => {
  const raft = leader();
  receive(raft, 'read-index', 'c', { term: 0, context: 'r' });
  expect(confirm(raft, 'b', 'r')).toMatchObject([
    { type: 'read-index-response', to: 'c', context: 'r', index: 1 },
  ]);
  expect(raft.readStates).toEqual([]);
});
