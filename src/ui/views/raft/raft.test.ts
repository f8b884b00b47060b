import { describe, expect, test } from 'vitest';
import type { NodeScreen, RaftLogEntry, RaftScreen } from '../../../api/index.ts';
import type { LinkState, NodeState } from '../../../host/index.ts';
import { modelOf } from '../../../model/index.ts';
import { divergesAt } from './logs.ts';
import { partitionsOf, summarize } from './model.ts';

const entry = (summary: string, index = 1, term = 1): RaftLogEntry => ({
  index,
  term,
  summary,
  kind: 'command',
  cause: 1,
});

function raftOf(fields: Partial<RaftScreen>, names: readonly string[] = []): RaftScreen {
  const members = names.map((name) => ({ name, raftId: name }));
  const lastIndex = fields.log?.at(-1)?.index ?? 0;
  const defaults = { role: 'follower', term: 1, commit: 0, log: [], progress: [] };
  return { ...defaults, members, lastIndex, ...fields } as unknown as RaftScreen;
}

test('logs diverge at the first index whose terms differ', () => {
  const log = Array.from({ length: 30 }, (_, at) =>
    entry(at === 14 ? 'service web updated' : 'tasks', at + 1, at < 9 ? 1 : 2),
  );
  const majority = raftOf({ log });
  const minority = raftOf({ log: [...log.slice(0, 9), entry('tasks', 10, 1)] });
  expect(divergesAt(minority, majority)).toBe(10);
});

describe('partitions', () => {
  const ALL = ['a', 'b', 'c'];
  function partitions(rafts: Record<string, Partial<RaftScreen>>, cuts: string[], off = '') {
    const reportWith = (unpowered: string) => ({
      nodes: ALL.map(
        (name) =>
          ({
            name,
            power: name === unpowered ? 'off' : 'on',
            address: '',
            frozen: false,
            faults: [],
          }) as NodeState,
      ),
      links: cuts.map(([from, to]) => ({ from, to, cut: true }) as LinkState),
      screens: Object.fromEntries(
        ALL.map((name) => [
          name,
          { name, power: 'on', raft: raftOf({ raftId: name, ...rafts[name] }, ALL) } as NodeScreen,
        ]),
      ),
    });
    return partitionsOf(modelOf(reportWith(off), modelOf(reportWith(''))));
  }
  const counts = (...args: Parameters<typeof partitions>) =>
    partitions(...args).map((each) => `${each.reachable} of ${each.total}`);

  test('a manager that the leader has removed is left out, but one that a stale leader lacks is not', () => {
    const alone = { role: 'leader', members: raftOf({}, ['a']).members } as const;
    const shown = (commit: number) =>
      partitions({ a: { ...alone, commit }, b: { commit: 5 }, c: { commit: 5 } }, [], 'c').flatMap(
        ({ members }) => members.map(({ name }) => name),
      );
    expect([shown(9), shown(2)]).toEqual([['a'], ALL]);
  });

  test('only one of two leaders has a quorum', () => {
    const rafts = { a: { role: 'leader' }, c: { role: 'leader', term: 2 } } as const;
    expect(counts(rafts, ['ab', 'ac'])).toEqual(['1 of 3', '2 of 3']);
    expect(summarize(partitions(rafts, ['ab', 'ac']))).toBe(
      'Two leaders at once, but only c can commit.',
    );
  });

  test('a manager that is off keeps its place, but neither counts nor connects others', () => {
    expect(counts({}, [], 'a')).toEqual(['2 of 3']);
    expect(counts({}, ['bc'], 'a')).toEqual(['1 of 3', '1 of 3']);
  });

  test('real managers that list no members still count', () => {
    const unknown = { members: [] };
    expect(counts({ a: unknown, b: unknown, c: unknown }, [], 'a')).toEqual(['2 of 3']);
  });
});
