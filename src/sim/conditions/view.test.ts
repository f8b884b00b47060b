import { expect, test } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { clusterOf, leaderOf, type LabView } from './view.ts';

const manager = (role: 'leader' | 'follower', term: number, power = 'on') =>
  ({ power, raft: { role, term }, cluster: { nodes: [] } }) as unknown as NodeScreen;

test('of two leaders, the one with the newer term counts', () => {
  const screens = { old: manager('leader', 2), next: manager('leader', 3) };
  expect(leaderOf(screens)).toBe(screens.next);
  expect(clusterOf({ screens } as unknown as LabView)).toBe(screens.next.cluster);
});

test("a powered-off node is not a leader, and a manager's last known state is still shown", () => {
  const screens = { dead: manager('leader', 2, 'off'), left: manager('follower', 2) };
  expect(leaderOf(screens)).toBeUndefined();
  expect(clusterOf({ screens } as unknown as LabView)).toBe(screens.left.cluster);
});
