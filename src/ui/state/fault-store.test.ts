import { beforeEach, expect, test } from 'vitest';
import { closeFaults, faultText, noteFaults, noteViewFault, useFaults } from './fault-store.ts';

const fault = (at: number, where: string, message = 'too deep') => ({
  at,
  node: 'node2',
  cause: 0,
  record: {
    kind: 'fault',
    scope: where === 'node2' ? 'machine' : 'program',
    where,
    message,
  } as const,
});
const told = () => {
  const { faults, closed } = useFaults.getState();
  return faults.filter((each) => !closed.has(each)).map(faultText);
};

beforeEach(() => useFaults.setState({ faults: [], closed: new Set() }));

test('a repeated fault is reported once', () => {
  noteFaults([fault(5, 'mysql')]);
  noteFaults([fault(8, 'mysql'), fault(9, 'node2')]);
  expect(told()).toEqual([
    'mysql on node2 stopped because of a bug in Drydock',
    'node2 crashed because of a bug in Drydock',
  ]);
});

test('a dismissed fault stays dismissed, and a new one is reported', () => {
  noteFaults([fault(5, 'mysql')]);
  closeFaults();
  noteFaults([fault(6, 'mysql')]);
  expect(told()).toEqual([]);
  noteFaults([fault(7, 'redis', 'no such list')]);
  expect(told()).toHaveLength(1);
});

test('a fault that a view reports itself appears only in the bug report', () => {
  const shown = noteViewFault('The Raft view', new Error('no such column'), true);
  expect(told()).toEqual([]);
  expect(useFaults.getState().faults).toEqual([shown]);
});
