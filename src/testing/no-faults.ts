/**
 * For every unit test: a fault of our own that was contained still fails the test, unless it was planted there
 * and taken by `takeFaults`.
 */
import { afterEach, expect } from 'vitest';
import { takeFaults } from '../lib/base';
import { rehearseReplays } from '../linux/kernel';

rehearseReplays();

afterEach(() => {
  expect(takeFaults().faults.map(({ where, stack }) => `${where}: ${stack}`)).toEqual([]);
});
