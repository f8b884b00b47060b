/** Appends, flow control, snapshots and membership changes, as in etcd-io/raft `raft.go` 3.6. */
import { describe, expect, test } from 'vitest';
import type { ConfChange, RaftMessage } from './message.ts';
import type { Raft } from './raft.ts';
import {
  ack,
  elect,
  entriesOf,
  follower,
  leader,
  member,
  persist,
  propose,
  receive,
  sent,
  snapshotAt,
  tick,
} from './testdata/members.ts';

/** The indexes of the entries in each message to b. */
const toB = (messages: readonly RaftMessage[]) =>
  messages.filter(({ to }) => to === 'b').map(({ entries }) => entries.map(({ index }) => index));

describe('a proposal', () => {
  test.each([true, false])('is forwarded only with forwardProposals: %s', (forwardProposals) => {
    const raft = follower({ forwardProposals });
    const forwarded = forwardProposals ? [{ type: 'propose', to: 'b' }] : [];
    expect(raft.propose('normal', 'x', 1)).toBe(forwardProposals);
    expect(sent(raft)).toMatchObject(forwarded);
    expect(receive(raft, 'propose', 'c', { term: 0 })).toMatchObject(forwarded);
    expect(receive(raft, 'read-index', 'c', { term: 0 })).toHaveLength(1);
  });

  test('of several commands takes one append, and needs a leader', () => {
    const commands = ['x', 'y'].map((data) => ({ data, bytes: 1 }));
    const raft = leader();
    expect(raft.proposeAll(commands)).toBe(true);
    expect(toB(sent(raft))).toEqual([[2, 3]]);
    expect(raft.log.at(3)).toMatchObject({ kind: 'normal', data: 'y', term: 2 });
    expect(follower().proposeAll(commands)).toBe(false);
  });

  test("counts the leader's own copy only once that is on its disk", () => {
    const raft = leader();
    propose(raft);
    ack(raft, 'b', 2);
    expect(raft.log.committed).toBe(1);
    expect(persist(raft)).toMatchObject([
      { to: 'b', commit: 2 },
      { to: 'c', commit: 2 },
    ]);
  });
});

describe('a follower', () => {
  test.each([
    ['below its commit index', { index: 1, logTerm: 9 }, { index: 2, reject: false }],
    ['at its commit index', { index: 2, logTerm: 1, entries: entriesOf([5], 3) }, { index: 3 }],
    ['beyond its log', { index: 9, logTerm: 5 }, { reject: true, rejectHint: 4, logTerm: 4 }],
    ['of an older term', { index: 4, logTerm: 3 }, { reject: true, rejectHint: 2, logTerm: 1 }],
  ])('answers an append after an entry %s', (_, append, answer) => {
    const raft = member({ term: 5, log: [1, 1, 4, 4], commit: 2 });
    expect(receive(raft, 'append', 'b', append)).toMatchObject([answer]);
  });

  test.each([
    { index: 2, term: 1, committed: 2, firstIndex: 1, lastIndex: 4 },
    { index: 1, term: 9, committed: 2, firstIndex: 1, lastIndex: 4 },
    { index: 3, term: 4, committed: 3, firstIndex: 1, lastIndex: 4 },
    { index: 3, term: 5, committed: 3, firstIndex: 4, lastIndex: 3 },
  ])('drops its log only for a snapshot that it lacks: %j', ({ index, term, ...log }) => {
    const raft = member({ term: 5, log: [1, 1, 4, 4], commit: 2 });
    const snapshot = snapshotAt(index, term, ['a', 'b']);
    expect(receive(raft, 'snapshot', 'b', { snapshot })).toMatchObject([{ index: log.committed }]);
    expect(raft.log).toMatchObject(log);
    expect(raft.voters.has('c')).toBe(log.firstIndex === 1);
  });
});

describe('a leader', () => {
  test("skips a whole term of its own log after a rejection, and ignores the rejection's copy", () => {
    const raft = elect(member({ term: 5, log: [1, 1, 5, 5, 5] }));
    const rejection = { reject: true, index: 5, rejectHint: 4, logTerm: 3 };
    expect(toB(receive(raft, 'append-response', 'b', rejection))).toEqual([[3, 4, 5, 6]]);
    expect(receive(raft, 'append-response', 'b', rejection)).toEqual([]);
  });

  test('takes a hint without a term as it is', () => {
    const raft = elect(member({ log: [1, 1, 1] }));
    const rejection = { reject: true, index: 3, rejectHint: 1 };
    expect(toB(receive(raft, 'append-response', 'b', rejection))).toEqual([[2, 3, 4]]);
  });

  test('sends one probe per heartbeat until the logs match, and then all the rest', () => {
    const raft = elect(member({ maxBytesPerAppend: 1 }));
    expect([1, 2, 3].flatMap(() => propose(raft))).toEqual([]);
    expect(toB(receive(raft, 'heartbeat-response', 'b'))).toEqual([[1, 2]]);
    expect(toB(ack(raft, 'b', 2))).toEqual([[3], [4]]);
  });

  test('with a full window sends no entries until an ack frees a place', () => {
    const raft = leader({ maxInflight: 2 });
    expect(toB([1, 2, 3, 4].flatMap(() => propose(raft)))).toEqual([[2], [3]]);
    expect(toB(receive(raft, 'heartbeat-response', 'b'))).toEqual([[]]);
    expect(toB(ack(raft, 'b', 2))).toEqual([[4, 5]]);
  });

  test.each([
    [
      'a rejection',
      (raft: Raft) => receive(raft, 'append-response', 'b', { reject: true, index: 2 }),
    ],
    ['a lost message', (raft: Raft) => raft.reportUnreachable('b')],
  ])('stops pipelining after %s', (_, happen) => {
    const raft = leader();
    propose(raft);
    happen(raft);
    expect(raft.progress.get('b')).toMatchObject({ state: 'probe', next: 2 });
  });

  test('resumes pipelining when a follower that lacks nothing answers a probe', () => {
    const raft = leader();
    expect(receive(raft, 'heartbeat-response', 'b')).toEqual([]);
    raft.reportUnreachable('b');
    expect(toB(receive(raft, 'heartbeat-response', 'b'))).toEqual([[]]);
    ack(raft, 'b', 0);
    expect(raft.progress.get('b')?.state).toBe('probe');
    ack(raft, 'b', 1);
    expect(raft.progress.get('b')?.state).toBe('replicate');
  });

  test('never announces a commit beyond what a follower has', () => {
    const raft = elect(member());
    ack(raft, 'b', 1);
    expect(tick(raft, 1)).toMatchObject([
      { type: 'heartbeat', to: 'b', commit: 1 },
      { type: 'heartbeat', to: 'c', commit: 0 },
    ]);
  });

  test('tells a late follower of the commit once, unless its probe already did', () => {
    const raft = elect(member({ voters: ['a', 'b', 'c', 'd', 'e'] }));
    for (const from of ['d', 'e']) ack(raft, from, 1);
    expect(ack(raft, 'b', 1)).toMatchObject([{ to: 'b', commit: 1, entries: [] }]);
    expect(ack(raft, 'b', 1)).toEqual([]);
    expect(receive(raft, 'heartbeat-response', 'c')).toMatchObject([{ commit: 1 }]);
    expect(ack(raft, 'c', 1)).toEqual([]);
  });

  test('repeats a commit after a heartbeat that announced an older one', () => {
    const raft = leader();
    propose(raft);
    persist(raft);
    ack(raft, 'c', 2);
    tick(raft, 1);
    expect(ack(raft, 'b', 2)).toMatchObject([{ to: 'b', commit: 2 }]);
  });

  test('ignores strangers, and votes that come late', () => {
    const raft = leader();
    raft.reportUnreachable('stranger');
    raft.reportSnapshot('stranger', true);
    expect([...ack(raft, 'stranger', 1), ...receive(raft, 'vote-response', 'b')]).toEqual([]);
  });
});

describe('a follower that needs compacted entries', () => {
  /** The leader has a snapshot at 10, and has kept the entries from 9 to 11. */
  function sendingSnapshot() {
    const raft = elect(member({ snapshot: snapshotAt(8, 1), log: [1, 1], commit: 10 }));
    raft.log.applied = 10;
    raft.log.compact(snapshotAt(10, 1), 8);
    const messages = receive(raft, 'append-response', 'b', { reject: true, index: 10 });
    return { raft, messages, progress: raft.progress.get('b') };
  }

  test('gets the snapshot, and nothing more in the meantime', () => {
    const { raft, messages } = sendingSnapshot();
    expect(messages).toMatchObject([{ type: 'snapshot', snapshot: { index: 10 } }]);
    raft.reportUnreachable('b');
    expect(toB([...propose(raft), ...receive(raft, 'heartbeat-response', 'b')])).toEqual([]);
  });

  test.each([
    [true, 11],
    [false, 1],
  ])('after a transfer that succeeded (%s) waits at entry %i', (ok, next) => {
    const { raft, progress } = sendingSnapshot();
    raft.reportSnapshot('b', ok);
    expect(progress).toMatchObject({ state: 'probe', next, isPaused: true });
  });

  test.each([
    [7, []],
    [8, [[9, 10, 11]]],
    [10, [[11]]],
  ])('and acknowledges entry %i then gets %j', (index, appends) => {
    const { raft, progress } = sendingSnapshot();
    expect(toB(ack(raft, 'b', index))).toEqual(appends);
    expect(progress?.state).toBe(index < 8 ? 'snapshot' : 'replicate');
  });

  test('gets no snapshot while it is silent', () => {
    const raft = elect(member({ log: [1], commit: 1 }));
    ack(raft, 'c', 2);
    raft.log.applied = 2;
    raft.log.compact(snapshotAt(2, 2), 2);
    raft.progress.get('b')?.becomeProbe();
    expect(toB(propose(raft))).toEqual([]);
    expect(receive(raft, 'heartbeat-response', 'b')).toMatchObject([{ type: 'snapshot' }]);
  });

  test('is the only one that a snapshot report affects', () => {
    const raft = leader();
    raft.reportSnapshot('b', false);
    expect(toB(propose(raft))).toEqual([[2]]);
  });
});

describe('a membership change', () => {
  function apply(raft: Raft, op: ConfChange['op'], id: string): RaftMessage[] {
    raft.applyConfChange({ op, id, context: undefined });
    return sent(raft);
  }

  test.each([
    ['add', 'b', ['a', 'b', 'c'], ['l']],
    ['add', 'l', ['a', 'c', 'l'], []],
    ['add-learner', 'c', ['a'], ['c', 'l']],
    ['remove', 'c', ['a'], ['l']],
    ['remove', 'l', ['a', 'c'], []],
    ['update', 'c', ['a', 'c'], ['l']],
  ] as const)('%s %s leaves voters %j and learners %j', (op, id, voters, learners) => {
    const raft = follower({ voters: ['a', 'c'], learners: ['l'] });
    expect(apply(raft, op, id)).toEqual([]);
    expect([[...raft.voters], [...raft.learners]]).toEqual([voters, learners]);
    expect([...raft.progress].map(([each, { isLearner }]) => [each, isLearner])).toEqual([
      ...voters.map((voter) => [voter, false]),
      ...learners.map((learner) => [learner, true]),
    ]);
  });

  test('becomes an empty entry while an earlier one may be unapplied', () => {
    const raft = elect(member({ log: [1] }));
    const kindAfter = (applied: number) => {
      raft.log.applied = applied;
      expect(raft.propose('membership', 'change', 1)).toBe(true);
      return raft.log.at(raft.log.lastIndex)?.kind;
    };
    expect([0, 1, 3, 4].map(kindAfter)).toEqual(['normal', 'membership', 'normal', 'membership']);
  });

  test("sends a new member the leader's last entry at once, and counts it as active", () => {
    const raft = leader({ voters: ['a'], log: [1, 1], checkQuorum: true });
    expect(toB(apply(raft, 'add', 'b'))).toEqual([[3]]);
    tick(raft, 10);
    expect(raft.role).toBe('leader');
  });

  test('keeps pipelining to a learner that it promotes', () => {
    const raft = leader({ voters: ['a'], learners: ['b'] });
    expect(apply(raft, 'add', 'b')).toEqual([]);
    expect(toB([...propose(raft), ...propose(raft)])).toEqual([[2], [3]]);
  });

  test.each([
    ['c', false, 'leader', 2],
    ['c', true, 'leader', 2],
    ['a', false, 'leader', 1],
    ['a', true, 'follower', 1],
  ])('that removes %s (step down: %s) leaves a %s at commit %i', (id, steps, role, committed) => {
    const raft = leader({ voters: ['a', 'b', 'c', 'd'], stepDownOnRemoval: steps });
    propose(raft);
    if (id === 'a') ack(raft, 'd', 2);
    else persist(raft);
    ack(raft, 'b', 2);
    apply(raft, 'remove', id);
    expect([raft.role, raft.log.committed]).toEqual([role, committed]);
  });

  test('that removes the leader ends its proposals', () => {
    const raft = leader();
    apply(raft, 'remove', 'a');
    expect(raft.propose('normal', 'x', 1)).toBe(false);
    expect(raft.proposeAll([{ data: 'x', bytes: 1 }])).toBe(false);
    expect(persist(raft)).toEqual([]);
  });
});
