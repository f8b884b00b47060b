/**
 * Setup for every unit test: an internal simulator error fails the test even if the simulator caught it,
 * unless the test injected the error and consumed it with `takeFaults`.
 */
import { afterEach, expect } from 'vitest';
import { provideLabArchives } from '../labs/released/download.ts';
import { takeFaults } from '../lib/base/index.ts';
import { rehearseReplays } from '../linux/kernel/index.ts';

rehearseReplays();
provideLabArchives(async (path) =>
  String((await import('../host/node/releases.ts')).releasedFile(path)),
);
// Node 26 has Web Storage, and warns when the page's code reads it. Tests that need it bring their own.
for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name);

afterEach(() => {
  expect(takeFaults().faults.map(({ where, stack }) => `${where}: ${stack}`)).toEqual([]);
});
