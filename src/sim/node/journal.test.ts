import { expect, test } from 'vitest';
import type { MachineConfig } from '../../api/index.ts';
import { Runtime } from '../../lib/base/index.ts';
import { WallClock } from '../../linux/kernel/wall-clock.ts';
import { Disk } from './disk.ts';
import { Journal } from './journal.ts';

test.each([
  ['a node', false, 1000],
  ['a worker in a large swarm', true, 40],
])('the journal of %s keeps only the newest entries', (_name, awaitsBaseline, count) => {
  const disk = new Disk({ awaitsBaseline } as MachineConfig);
  const journal = new Journal(new WallClock(new Runtime(1, 'node1'), 0), disk);
  for (let i = 1; i <= 1500; i++) journal.log('info', `line ${i}`);
  expect(journal.after(0)).toHaveLength(count);
  expect(journal.after(1499)).toMatchObject([{ text: 'line 1500' }]);
});
