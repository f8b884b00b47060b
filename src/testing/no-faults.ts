/**
 * Setup for every unit test: a contained internal error still fails the test, unless the test injected it and
 * consumed it with `takeFaults`.
 */
import { afterEach, expect } from 'vitest';
import { takeFaults } from '../lib/base';
import { rehearseReplays } from '../linux/kernel';

rehearseReplays();

afterEach(() => {
  expect(takeFaults().faults.map(({ where, stack }) => `${where}: ${stack}`)).toEqual([]);
});
