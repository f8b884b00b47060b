/** Tests for the table that Compose 5 redraws. */
import { expect, test } from 'vitest';
import { MONOCHROME } from './colors.ts';
import { done } from './event.ts';
import { ResourceTable } from './resource-table.ts';

test('a frame replaces the last one, but not the output of a build', () => {
  const table = new ResourceTable(MONOCHROME);
  table.add(done('Image redis', 'Pulled'), 0);
  const goesUp = () => table.draw('up', 0, 80, 24).includes('\x1b[2A');
  expect([goesUp(), goesUp()]).toEqual([false, true]);
  table.startBelow();
  expect([goesUp(), goesUp()]).toEqual([false, true]);
});
