import { expect, test } from 'vitest';
import { readGolden } from '../../testing/compatibility/golden.ts';
import { partsOf, readAssignment } from './assignment.ts';
import { trailOf } from './trail.ts';

const [PART] = partsOf(readAssignment(readGolden('written-1', 'student.json')), '');
const WORK = { startedAt: 0, passedAt: [], answers: {}, hints: 0, isAssisted: false, seconds: 0 };

test('an edited answer continues the earlier one, even in work without commands', () => {
  const trail = (text: string, at: number, since: number) =>
    trailOf(PART!, { 1: { ...WORK, written: { text, at, since } } }, { inputs: [] }, -1);
  expect(trail('First.', 5, 1)).toHaveLength(1);
  expect(trail('Second.', 9, 1)).toEqual(trail('First.', 5, 1));
  expect(trail('First.', 5, 2)).not.toEqual(trail('First.', 5, 1));
});
