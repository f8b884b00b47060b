/** The contract between Raft and its caller, as in etcd-io/raft `rawnode.go`. */
import { describe, expect, test } from 'vitest';
import { message, type MessageType, type RaftMessage } from './message.ts';
import { RaftNode, type Ready } from './node.ts';
import { EMPTY_SNAPSHOT } from './raft.ts';
import { argumentsOf, entriesOf, snapshotAt, type Setup } from './testdata/members.ts';

const nodeOf = (setup: Setup = {}) => new RaftNode(...argumentsOf(setup));

function fromB(node: RaftNode, type: MessageType, fields: Partial<RaftMessage> = {}): void {
  node.step({ ...message(type, 'b', 'a', node.core.term), ...fields });
}

function work(node: RaftNode): Ready[] {
  const batches: Ready[] = [];
  while (node.hasReady()) {
    batches.push(node.ready());
    node.advance();
    if (batches.length > 10) throw new Error('the member never runs out of work');
  }
  return batches;
}

/** The leader of a and b, with its empty entry committed and applied. */
function leading(): RaftNode {
  const node = nodeOf({ voters: ['a', 'b'] });
  node.campaign();
  fromB(node, 'vote-response');
  fromB(node, 'append-response', { index: 1 });
  work(node);
  return node;
}

test('a member without a history knows no members, and has nothing to do', () => {
  const node = nodeOf({ snapshot: EMPTY_SNAPSHOT });
  node.advance();
  expect([node.core.progress.size, node.hasReady()]).toEqual([0, false]);
  node.setMembership({ voters: ['a'], learners: [] });
  node.setElectionTicks(1);
  node.tick();
  expect(node.core.role).toBe('leader');
});

test('an entry is saved in one batch, and applied in a later one', () => {
  const node = nodeOf({ voters: ['a'] });
  node.campaign();
  work(node);
  expect(node.proposeAll([{ data: 'x', bytes: 1 }])).toBe(true);
  expect(work(node)).toMatchObject([
    { hardState: undefined, entries: [{ data: 'x' }], committed: [] },
    { hardState: { commit: 2 }, entries: [], committed: [{ data: 'x' }] },
  ]);
});

test('a restart applies the committed entries again', () => {
  expect(work(nodeOf({ log: [1, 1, 1], commit: 2 }))).toMatchObject([
    { hardState: undefined, entries: [], committed: entriesOf([1, 1]) },
  ]);
});

test.each([
  ['heartbeat-response', { term: 2 }, { term: 2, votedFor: '', commit: 0 }],
  ['vote', { index: 1, logTerm: 1 }, { term: 1, votedFor: 'b', commit: 0 }],
  ['heartbeat', { commit: 1 }, { term: 1, votedFor: '', commit: 1 }],
] as const)('a %s with %j is saved as %j', (type, fields, hardState) => {
  const node = nodeOf({ log: [1] });
  fromB(node, type, fields);
  expect(work(node)).toMatchObject([{ hardState }]);
});

describe('while a batch is being saved', () => {
  test('the next one waits, and loses no message', () => {
    const node = nodeOf();
    fromB(node, 'heartbeat');
    const first = node.ready();
    fromB(node, 'heartbeat');
    expect([first.messages.length, node.hasReady()]).toEqual([1, false]);
    node.advance();
    expect(work(node)).toMatchObject([{ messages: [{ type: 'heartbeat-response' }] }]);
  });

  test('entries that a new leader replaces are saved again', () => {
    const node = nodeOf();
    fromB(node, 'append', { entries: entriesOf([1, 1]) });
    node.ready();
    fromB(node, 'append', { term: 2, entries: entriesOf([2, 2]) });
    node.advance();
    expect(work(node)).toMatchObject([{ entries: entriesOf([2, 2]) }]);
  });

  test('a newer snapshot is saved next, before the entries that follow it', () => {
    const node = nodeOf();
    fromB(node, 'snapshot', { snapshot: snapshotAt(5, 1) });
    node.ready();
    fromB(node, 'snapshot', { snapshot: snapshotAt(8, 1) });
    fromB(node, 'append', { index: 8, logTerm: 1, entries: entriesOf([1], 9), commit: 9 });
    node.advance();
    expect(work(node)).toMatchObject([
      { snapshot: { index: 8 }, entries: [{ index: 9 }], committed: [] },
      { snapshot: undefined, committed: [{ index: 9 }] },
    ]);
  });
});

test('a read is handed over once', () => {
  const node = leading();
  expect(node.readIndex('r')).toBe(true);
  work(node);
  fromB(node, 'heartbeat-response', { context: 'r' });
  expect(work(node)).toMatchObject([{ readStates: [{ context: 'r', index: 1 }] }]);
});

test('a snapshot covers what was applied, and the log keeps some entries for slow members', () => {
  const node = nodeOf({ term: 3, log: [1, 1, 2, 3], commit: 3, learners: ['l'] });
  work(node);
  const membership = { voters: ['a', 'b', 'c'], learners: ['l'] };
  expect(node.compact('state', 2)).toEqual({ index: 3, term: 2, membership, data: 'state' });
  expect(node.core.log.firstIndex).toBe(2);
});

test("the transport's reports reach the leader", () => {
  const node = leading();
  const progress = node.core.progress.get('b');
  node.heartbeat();
  expect(work(node)).toMatchObject([{ messages: [{ type: 'heartbeat' }] }]);
  node.reportUnreachable('b');
  expect(progress?.state).toBe('probe');
  progress?.becomeSnapshot(1);
  node.reportSnapshot('b', true);
  expect(progress?.state).toBe('probe');
});
