import { expect, test } from 'vitest';
import { describeRaft } from './describe.ts';
import { message } from './message.ts';
import { entriesOf, snapshotAt } from './testdata/members.ts';

test.each([
  ['vote', { index: 7, logTerm: 2 }, { kind: 'vote', lastIndex: 7, lastTerm: 2 }],
  ['vote-response', {}, { kind: 'vote-granted' }],
  ['vote-response', { reject: true }, { kind: 'vote-refused' }],
  ['append', { index: 7, entries: entriesOf([3, 3], 8) }, { kind: 'append', first: 8, last: 9 }],
  ['append', { index: 7, commit: 7 }, { kind: 'commit', index: 7 }],
  ['append', { index: 7, commit: 6 }, { kind: 'log-check', index: 7 }],
  ['append', {}, { kind: 'log-check', index: 0 }],
  ['append-response', { index: 7 }, { kind: 'stored', index: 7 }],
  ['append-response', { reject: true }, { kind: 'mismatch', index: 0 }],
  ['append-response', {}, { kind: 'newer-term' }],
  ['heartbeat', { commit: 7 }, { kind: 'heartbeat', commit: 7 }],
  ['heartbeat-response', {}, { kind: 'heartbeat-answer' }],
  ['snapshot', { snapshot: snapshotAt(7, 2) }, { kind: 'snapshot', index: 7 }],
  ['timeout-now', {}, { kind: 'timeout-now' }],
  ['pre-vote', {}, undefined],
] as const)('a %s with %j is shown as %j', (type, fields, shown) => {
  const described = describeRaft({ ...message(type, 'a', 'b', 3), ...fields });
  expect(described).toEqual(shown && { ...shown, term: 3 });
});
