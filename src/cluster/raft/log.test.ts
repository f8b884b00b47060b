/** The Raft log's rules, as in etcd-io/raft `log.go`. */
import { describe, expect, test } from 'vitest';
import { RaftLog } from './log.ts';
import type { Entry } from './message.ts';
import { EMPTY_SNAPSHOT } from './raft.ts';
import { entriesOf, snapshotAt } from './testdata/members.ts';

const logOf = (terms: number[], commit = 0) =>
  new RaftLog(EMPTY_SNAPSHOT, entriesOf(terms), commit);
/** Entries 4 to 6, with terms 3, 3 and 5, after a snapshot of term 2. */
const compacted = () => new RaftLog(snapshotAt(3, 2), entriesOf([1, 2, 2, 3, 3, 5]), 0);
const termsOf = (log: RaftLog) => log.range(log.firstIndex - 1, log.lastIndex).map((e) => e.term);
const indexes = (entries: readonly Entry[]) => entries.map(({ index }) => index);

describe('a log', () => {
  test('starts after its snapshot, which counts as committed and applied', () => {
    const log = compacted();
    expect(log).toMatchObject({ firstIndex: 4, lastIndex: 6, committed: 3, applied: 3, stable: 6 });
    expect([2, 3, 4, 6, 7].map((index) => log.term(index))).toEqual([
      undefined,
      2,
      3,
      5,
      undefined,
    ]);
    expect([3, 4, 6, 7].map((index) => log.at(index)?.index)).toEqual([undefined, 4, 6, undefined]);
  });

  test('never replaces a committed entry', () => {
    const log = logOf([1, 1, 1], 2);
    expect(() => log.append(entriesOf([2], 2))).toThrow();
    expect(termsOf(log)).toEqual([1, 1, 1]);
  });

  test('never has a gap', () => {
    expect(() => compacted().append(entriesOf([5], 8))).toThrow();
  });

  test('never commits an entry that it lacks, and never takes a commit back', () => {
    expect(() => logOf([1], 2)).toThrow();
    const log = logOf([1, 1, 1], 2);
    expect(() => log.commitTo(4)).toThrow();
    log.commitTo(1);
    expect(log.committed).toBe(2);
  });

  test.each([
    { from: 4, maxBytes: 0, returned: [4] },
    { from: 4, maxBytes: 2, returned: [4, 5] },
    { from: 5, maxBytes: 9, returned: [5, 6] },
    { from: 7, maxBytes: 9, returned: [] },
  ])('fits $returned from $from into $maxBytes bytes', ({ from, maxBytes, returned }) => {
    expect(indexes(compacted().from(from, maxBytes))).toEqual(returned);
  });

  test('has a range that starts after its first index, and ends with its last', () => {
    expect(indexes(compacted().range(3, 5))).toEqual([4, 5]);
    expect(compacted().range(3, 2)).toEqual([]);
  });

  test('returns a new slice for replaced entries, and the cached one for unchanged entries', () => {
    const log = logOf([1, 1, 1]);
    const before = log.range(0, 3);
    expect(log.from(1, 100)).toBe(before);
    log.append(entriesOf([2, 2], 2));
    expect(termsOf(log)).toEqual([1, 2, 2]);
    expect(before.map(({ term }) => term)).toEqual([1, 1, 1]);
    expect(indexes(log.range(1, 3))).toEqual([2, 3]);
  });

  test('counts no entry as durable because another one follows it', () => {
    const log = logOf([1]);
    for (const index of [2, 3]) log.append(entriesOf([1], index));
    expect(log.stable).toBe(1);
  });

  test('is unchanged by an append of nothing', () => {
    const log = compacted();
    log.append([]);
    expect(termsOf(log)).toEqual([3, 3, 5]);
  });
});

test.each([
  // Name, the preceding index and term, the new terms; then the log, its stable and commit index.
  ['extends the log', 6, 5, [5, 6], [3, 3, 5, 5, 6], 6, 8],
  ['keeps the entries after those that it repeats', 3, 2, [3], [3, 3, 5], 6, 4],
  ['replaces a conflict, which must be saved again', 4, 3, [3, 6], [3, 3, 6], 5, 6],
  ['drops everything after a conflict', 3, 2, [4], [4], 3, 4],
  ['is refused if the preceding term differs', 6, 4, [6], [3, 3, 5], 6, 3],
  ['is refused if the preceding entry is missing', 7, 5, [6], [3, 3, 5], 6, 3],
])('an append %s', (_, index, term, added, terms, stable, committed) => {
  const log = compacted();
  log.maybeAppend(index, term, 99, entriesOf(added, index + 1));
  expect([termsOf(log), log.stable, log.committed]).toEqual([terms, stable, committed]);
});

test.each([
  [1, 6, true],
  [6, 5, true],
  [5, 5, false],
  [9, 4, false],
])('a log that ends at %i in term %i is as new as one at 6 in term 5: %s', (index, term, is) => {
  expect(compacted().isUpToDate(index, term)).toBe(is);
});

test.each([
  [6, 5, { index: 6, term: 5 }],
  [6, 4, { index: 5, term: 3 }],
  [6, 2, { index: 3, term: 2 }],
  // An unknown term may match.
  [6, 1, { index: 2, term: 0 }],
  [9, 1, { index: 9, term: 0 }],
  [0, 5, { index: 0, term: 0 }],
])('logs that differ at index %i, term %i may match at %j', (index, term, found) => {
  expect(compacted().findConflictByTerm(index, term)).toEqual(found);
});

describe('a snapshot', () => {
  test("from the leader replaces the whole log, and isn't applied yet", () => {
    const log = compacted();
    log.restore(snapshotAt(9, 7));
    expect(log).toMatchObject({ firstIndex: 10, lastIndex: 9, lastTerm: 7 });
    expect(log).toMatchObject({ committed: 9, stable: 9, applied: 3 });
  });

  test.each([
    { index: 5, upTo: 5, firstIndex: 6, terms: [5], kept: 5 },
    { index: 5, upTo: 4, firstIndex: 5, terms: [3, 5], kept: 5 },
    { index: 5, upTo: 1, firstIndex: 4, terms: [3, 3, 5], kept: 5 },
    { index: 4, upTo: 6, firstIndex: 5, terms: [3, 5], kept: 4 },
    { index: 2, upTo: 2, firstIndex: 4, terms: [3, 3, 5], kept: 3 },
  ])('at $index, compacted to $upTo, keeps the entries from $firstIndex', (row) => {
    const log = compacted();
    log.applied = 5;
    log.compact(snapshotAt(row.index, 3), row.upTo);
    expect([log.firstIndex, termsOf(log)]).toEqual([row.firstIndex, row.terms]);
    expect(log.snapshot.index).toBe(row.kept);
  });

  test('never covers an entry that was not applied', () => {
    expect(() => compacted().compact(snapshotAt(4, 3), 4)).toThrow();
  });
});
