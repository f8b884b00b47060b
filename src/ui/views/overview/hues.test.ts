import { expect, test } from 'vitest';
import { huesOf } from './hues';

test('a service keeps its hue when another is removed, and across a rewind', () => {
  const [web, gpu] = huesOf(['web', 'gpu']);
  expect(web).not.toBe(gpu);
  expect(huesOf(['gpu'])).toEqual([gpu]);
  expect(huesOf(['gpu', 'db'])).toEqual([gpu, web]);
  expect(huesOf([])).toEqual([]);
  expect(huesOf(['web', 'gpu'])).toEqual([web, gpu]);
});

test('hues repeat only when all eight are in use', () => {
  const hues = huesOf('abcdefghi'.split(''));
  expect(new Set(hues.slice(0, 8)).size).toBe(8);
  expect(hues[8]).toBe(hues[0]);
});
