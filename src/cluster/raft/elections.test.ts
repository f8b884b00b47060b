/** Terms, votes, timers and leadership transfers, as in etcd-io/raft `raft.go` 3.6. */
import { describe, expect, test } from 'vitest';
import type { Raft } from './raft.ts';
import {
  ack,
  elect,
  entriesOf,
  follower,
  leader,
  member,
  propose,
  receive,
  sent,
  snapshotAt,
  tick,
} from './testdata/members.ts';

/** The distinct timeouts of many elections, in ascending order. */
function timeouts(raft: Raft, restart: () => void): number[] {
  const drawn = Array.from({ length: 100 }, () => (restart(), raft.electionTimeout));
  return [...new Set(drawn)].sort((a, b) => a - b);
}

describe('the election timeout', () => {
  test.each([
    [{}, [4, 5, 6, 7]],
    [{ timeoutSpread: 2 }, [4, 5]],
  ])('with %j is drawn again for each term from %j', (setup, ticks) => {
    const raft = member({ electionTicks: 4, ...setup });
    expect(timeouts(raft, () => raft.campaign())).toEqual(ticks);
  });

  test('can be changed while the member runs', () => {
    const raft = member();
    expect(timeouts(raft, () => raft.setElectionTicks(3))).toEqual([3, 4, 5]);
    expect(raft).toMatchObject({ id: 'a', electionTicks: 3 });
  });

  test('starts an election on its last tick, with the end of the log', () => {
    const raft = member({ fixedTimeout: 12, term: 3, log: [1, 3], voters: ['c', 'a', 'b'] });
    expect(tick(raft, 11)).toEqual([]);
    const request = { type: 'vote', term: 4, index: 2, logTerm: 3, context: '' };
    expect(tick(raft, 1)).toMatchObject(['b', 'c'].map((to) => ({ ...request, to })));
  });

  test.each([
    ['append', 0],
    ['heartbeat', 0],
    ['snapshot', 0],
    ['vote', 0],
    ['pre-vote', 5],
  ] as const)('has run for 5 ticks, and after a %s for %i', (type, elapsed) => {
    const raft = member();
    tick(raft, 5);
    receive(raft, type, 'b');
    expect(raft.electionElapsed).toBe(elapsed);
  });
});

describe('a member does not campaign', () => {
  test('as a leader or as a learner', () => {
    for (const raft of [leader(), member({ voters: ['b'], learners: ['a'] })]) {
      raft.campaign();
      expect(sent(raft)).toEqual([]);
    }
  });

  test('before it has saved a snapshot', () => {
    const raft = follower();
    receive(raft, 'snapshot', 'b', { snapshot: snapshotAt(5, 1) });
    expect(tick(raft, 30)).toEqual([]);
    expect(raft.electionElapsed).toBe(30);
  });

  test.each([
    ['membership', 'follower'],
    ['normal', 'candidate'],
  ] as const)('only if an unapplied entry changes the members: %s', (kind, role) => {
    const raft = member({ log: [1] });
    const entries = entriesOf([1], 2).map((entry) => ({ ...entry, kind }));
    receive(raft, 'append', 'b', { index: 1, logTerm: 1, entries, commit: 2 });
    raft.campaign();
    expect(raft.role).toBe(role);
  });
});

describe('a newer term', () => {
  test.each([
    ['append', {}, 'follower', 5, 'c'],
    ['heartbeat', {}, 'follower', 5, 'c'],
    ['snapshot', {}, 'follower', 5, 'c'],
    ['vote', {}, 'follower', 5, ''],
    ['append-response', {}, 'follower', 5, ''],
    ['pre-vote-response', { reject: true }, 'follower', 5, ''],
    ['pre-vote-response', {}, 'leader', 2, 'a'],
    ['pre-vote', {}, 'leader', 2, 'a'],
  ] as const)('in a %s %j makes a leader a %s of term %i', (type, fields, role, term, led) => {
    const raft = leader();
    receive(raft, type, 'c', { term: 5, ...fields });
    expect(raft).toMatchObject({ role, term, leader: led });
  });

  test.each([
    { type: 'vote', checkQuorum: true, ticks: 9, context: '', answers: 0 },
    { type: 'pre-vote', checkQuorum: true, ticks: 9, context: '', answers: 0 },
    { type: 'vote', checkQuorum: true, ticks: 10, context: '', answers: 1 },
    { type: 'vote', checkQuorum: true, ticks: 0, context: 'transfer', answers: 1 },
    { type: 'vote', checkQuorum: false, ticks: 0, context: '', answers: 1 },
    { type: 'heartbeat', checkQuorum: true, ticks: 0, context: '', answers: 1 },
  ] as const)("is ignored only in a vote request during the leader's lease: %j", (row) => {
    const raft = follower({ checkQuorum: row.checkQuorum, fixedTimeout: 15 });
    tick(raft, row.ticks);
    expect(receive(raft, row.type, 'c', { term: 2, context: row.context })).toHaveLength(
      row.answers,
    );
  });
});

test.each([
  ['heartbeat', {}, []],
  ['heartbeat', { checkQuorum: true }, [{ type: 'append-response', term: 5 }]],
  ['append', { preVote: true }, [{ type: 'append-response', term: 5 }]],
  ['vote', { checkQuorum: true }, []],
  ['pre-vote', {}, [{ type: 'pre-vote-response', term: 5, reject: true }]],
] as const)('a %s of an older term, with %j, is answered with %j', (type, setup, answers) => {
  const raft = member({ term: 5, ...setup });
  expect(receive(raft, type, 'b', { term: 4 })).toMatchObject(answers);
  expect(raft.leader).toBe('');
});

describe('a vote', () => {
  test('goes to one candidate per term, who may ask again', () => {
    const raft = member();
    const answers = ['b', 'c', 'b'].flatMap((from) => receive(raft, 'vote', from));
    expect(answers.map(({ reject }) => reject)).toEqual([false, true, false]);
  });

  test.each([
    ['vote', 1, true],
    ['pre-vote', 1, true],
    ['pre-vote', 2, false],
  ] as const)("in a %s for term %i is refused under term 1's leader: %s", (type, term, reject) => {
    const raft = follower();
    expect(receive(raft, type, 'c', { term })).toMatchObject([
      { type: `${type}-response`, term, reject },
    ]);
    expect(raft).toMatchObject({ term: 1, votedFor: '' });
  });

  test('counts once, and only in the round that asked for it', () => {
    const raft = follower({ preVote: true, voters: ['a', 'b', 'c', 'd', 'e'] });
    raft.campaign();
    receive(raft, 'pre-vote-response', 'b', { term: 2 });
    receive(raft, 'pre-vote-response', 'b', { reject: true });
    receive(raft, 'vote-response', 'c');
    expect(raft).toMatchObject({ role: 'pre-candidate', term: 1, leader: '' });
    receive(raft, 'pre-vote-response', 'c', { term: 2 });
    expect(raft.role).toBe('candidate');
    for (const from of ['d', 'e']) receive(raft, 'pre-vote-response', from);
    expect(raft).toMatchObject({ role: 'candidate', term: 2, votedFor: 'a' });
  });
});

test.each(['append', 'heartbeat', 'snapshot'] as const)(
  'a candidate follows the sender of a %s of its own term, and answers it',
  (type) => {
    const raft = member();
    tick(raft, raft.electionTimeout);
    expect(receive(raft, type, 'b')).toHaveLength(1);
    expect(raft).toMatchObject({ role: 'follower', leader: 'b', term: 2, votedFor: 'a' });
  },
);

describe('a leader', () => {
  test('sends heartbeats at their interval, and a follower sends none', () => {
    const raft = leader({ heartbeatTicks: 3 });
    expect([2, 1, 2, 1].map((ticks) => tick(raft, ticks).length)).toEqual([0, 2, 0, 2]);
    const other = follower();
    other.heartbeat();
    expect(sent(other)).toEqual([]);
  });

  test.each([
    ['b', 'heartbeat-response', 'leader'],
    ['b', 'append-response', 'leader'],
    ['learner', 'heartbeat-response', 'follower'],
  ] as const)("that hears only %s's %s in a timeout ends as a %s", (from, type, role) => {
    const raft = leader({ checkQuorum: true, learners: ['learner'] });
    tick(raft, 10);
    receive(raft, type, from);
    tick(raft, 9);
    expect(raft.role).toBe('leader');
    expect(tick(raft, 1).length > 0).toBe(role === 'leader');
    expect(raft.role).toBe(role);
  });

  test('counts no follower as active before it has answered', () => {
    const raft = elect(member({ checkQuorum: true }));
    tick(raft, 10);
    expect(raft.role).toBe('follower');
  });
});

describe('a leadership transfer', () => {
  function transferring(): Raft {
    const raft = leader({ learners: ['learner'] });
    raft.transferLeadership('b');
    sent(raft);
    return raft;
  }

  test('starts once its target has the whole log', () => {
    const raft = leader();
    propose(raft);
    propose(raft);
    expect(receive(raft, 'transfer-leader', 'b')).toMatchObject([{ type: 'append', to: 'b' }]);
    const starts = (from: string, index: number) =>
      ack(raft, from, index).some(({ type }) => type === 'timeout-now');
    expect([starts('c', 3), starts('b', 2), starts('b', 3)]).toEqual([false, false, true]);
  });

  test.each([
    ['b', 'b', 0],
    ['learner', 'b', 0],
    ['unknown', 'b', 0],
    ['a', '', 0],
    ['c', 'c', 1],
  ])('to b, and then to %s, goes to "%s"', (to, transferee, messages) => {
    const raft = transferring();
    raft.transferLeadership(to);
    expect([raft.leadTransferee, sent(raft).length]).toEqual([transferee, messages]);
  });

  test('blocks proposals', () => {
    const raft = transferring();
    expect(raft.propose('normal', 'x', 1)).toBe(false);
    expect(raft.proposeAll([{ data: 'x', bytes: 1 }])).toBe(false);
  });

  test.each([
    ['b', ''],
    ['c', 'b'],
  ])('to b, when %s is removed, goes to "%s"', (id, transferee) => {
    const raft = transferring();
    raft.applyConfChange({ op: 'remove', id, context: undefined });
    expect(raft.leadTransferee).toBe(transferee);
  });

  test('is passed on to the leader, if one is known', () => {
    const raft = follower();
    raft.transferLeadership('c');
    const request = { type: 'transfer-leader', from: 'c', to: 'b', term: 1 };
    expect([...sent(raft), ...receive(raft, 'transfer-leader', 'c')]).toMatchObject([
      request,
      request,
    ]);
    const alone = member();
    alone.transferLeadership('c');
    expect(receive(alone, 'transfer-leader', 'c')).toEqual([]);
  });

  test("skips the pre-vote, and overrides the voters' lease", () => {
    const request = { type: 'vote', term: 2, context: 'transfer' };
    expect(receive(follower({ preVote: true }), 'timeout-now', 'b')).toMatchObject([
      request,
      request,
    ]);
  });
});
