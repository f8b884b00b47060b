import { expect, test } from 'vitest';
import {
  addShell,
  areShells,
  closeShell,
  firstShells,
  frontShell,
  shellsOn,
  showShell,
} from './shells.ts';

const names = ({ panes }: ReturnType<typeof firstShells>) =>
  panes.map(({ node, slot }) => `${node}.${slot}`);

test('shells are added, split, shown and closed in any order', () => {
  let shells = addShell(firstShells('node1'), true);
  shells = addShell(shells, true);
  expect(names(shells)).toEqual(['node1.0', 'node1.1', 'node1.2']);
  shells = showShell(shells, { node: 'node2', slot: 0 });
  expect(names(shells)).toEqual(['node1.0', 'node1.1', 'node2.0']);
  shells = showShell(shells, { node: 'node1', slot: 0 });
  shells = closeShell(shells, { node: 'node1', slot: 1 });
  expect([names(shells), shells.front]).toEqual([['node1.0', 'node2.0'], 0]);
  // The number of the closed one is free again.
  shells = addShell(shells, false);
  expect(names(shells)).toEqual(['node1.1', 'node2.0']);
  shells = closeShell(closeShell(shells, frontShell(shells)), { node: 'node2', slot: 0 });
  expect(names(shells)).toEqual(['node2.0']);
});

test('a stored layout is validated', () => {
  const shells = addShell(firstShells('node1'), true);
  expect(areShells(JSON.parse(JSON.stringify(shells)))).toBe(true);
  const odd = [
    undefined,
    null,
    'a',
    {},
    { ...shells, front: 2 },
    { ...shells, more: [{ node: 1 }] },
  ];
  for (const value of [...odd, { ...shells, panes: [], front: 0 }])
    expect(areShells(value)).toBe(false);
});

test('removing a node closes its shells', () => {
  const shells = addShell(
    showShell(addShell(firstShells('node1'), true), { node: 'node2', slot: 0 }),
    true,
  );
  expect(names(shellsOn(shells, ['node1']))).toEqual(['node1.0']);
  const left = shellsOn(shells, ['node3']);
  expect([names(left), left.more, left.front]).toEqual([['node3.0'], [], 0]);
  expect(shellsOn(shells, ['node1', 'node2'])).toBe(shells);
});
