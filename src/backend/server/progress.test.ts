/** Tests for a student's progress record. */
import { expect, it } from 'vitest';
import { REPORT_LIMITS } from '../../labs/class/lab-report.ts';
import { NO_CELL, type Cell } from '../../labs/class/sheet.ts';
import { ownLab, ownLabIds } from '../../testing/own-labs.ts';
import { Progress } from './progress.ts';

it('keeps finished steps when the page reloads, but not for another lab', () => {
  const progress = new Progress();
  const take = (lab: string, ...states: Cell['state'][]) => {
    progress.take({ lab, cells: states.map((state) => ({ ...NO_CELL, state })) });
    return progress.report!.cells.map(({ state }) => state);
  };
  take('a', 'passed', 'assisted', 'working');
  expect(take('a', 'working', 'none', 'none')).toEqual(['working', 'assisted', 'none']);
  expect(take('a', 'failed', 'none', 'working')).toEqual(['passed', 'assisted', 'working']);
  expect(take('b', 'none', 'none')).toEqual(['none', 'none']);
});

it('admits 20 reports in 10 seconds', () => {
  const progress = new Progress();
  const admitted = Array.from({ length: 30 }, (_, i) => progress.admit(50_000 + i));
  expect(admitted.filter(Boolean)).toHaveLength(20);
  expect(progress.admit(60_000)).toBe(true);
});

it('allows enough steps for every built-in lab', () => {
  const longest = Math.max(...ownLabIds().map((id) => ownLab(id).steps.length));
  expect(longest).toBeLessThanOrEqual(REPORT_LIMITS.steps);
});
