import { expect, test } from 'vitest';
import { LAB_INDEX, LAB_PATHS } from '../../../labs/built-in/catalog-index.ts';
import type { LabRecord } from '../../lab-state/lab-records.ts';
import {
  challengeAfter,
  chapterAfter,
  courseAfter,
  formatMinutes,
  leftLab,
  nextLab,
} from './next-lab.ts';

const record = (touched: number, change: Partial<LabRecord> = {}): LabRecord => ({
  step: 1,
  title: '',
  steps: 4,
  isDone: false,
  touched,
  ...change,
});
const done = (touched: number) => record(touched, { isDone: true, step: 4 });

test('a new user starts with containers, then follows the paths', () => {
  expect(leftLab({})).toBeUndefined();
  expect(nextLab({})?.id).toBe('01-first-container');
  const [containers, swarm] = LAB_PATHS.map(({ labs }) => labs.map(({ id }) => id));
  expect(nextLab({ '01-first-container': done(1) })?.id).toBe(containers![1]);
  // Follows the path of the last completed lab, whatever else is unstarted.
  expect(nextLab({ '01-first-container': done(1), '01-swarm': done(2) })?.id).toBe(swarm![1]);
  const path = Object.fromEntries(containers!.map((id, i) => [id, done(i)]));
  expect(nextLab(path)?.id).toBe('01-swarm');
  const all = Object.fromEntries(LAB_INDEX.map(({ id }, i) => [id, done(i)]));
  expect(nextLab(all)).toBeUndefined();
});

test('finds the lab in progress, and ignores labs that no longer exist', () => {
  const records = { '01-swarm': record(5), '02-images': record(9), 'no-such-lab': record(99) };
  expect(leftLab(records)?.id).toBe('02-images');
  // A completed lab stays done when it is restarted.
  expect(leftLab({ '01-swarm': record(5, { isDone: true }) })).toBeUndefined();
});

test('the store lab offers its challenge until that is done', () => {
  expect(challengeAfter('replicate-it-yourself', {})?.id).toBe('diverging-replicas');
  expect(
    challengeAfter('replicate-it-yourself', { 'diverging-replicas': done(1) }),
  ).toBeUndefined();
});

test('the first lab offers the course until that is begun', () => {
  expect(courseAfter('01-first-container', {})?.id).toBe('ship-run');
  expect(courseAfter('01-first-container', { 'ship-run': record(1) })).toBeUndefined();
  expect(courseAfter('01-swarm', {})).toBeUndefined();
});

test('each chapter of the course leads to the next, and the last to its challenge', () => {
  const ids = LAB_PATHS.find(({ id }) => id === 'ship')!.labs.map(({ id }) => id);
  expect(ids.map((id) => chapterAfter(id)?.id)).toEqual([...ids.slice(1), undefined]);
  expect(chapterAfter('01-first-container')).toBeUndefined();
});

test('formats long durations in hours', () => {
  expect([45, 60, 125].map(formatMinutes)).toEqual(['45 min', '1 h', '2 h 5 min']);
});
