/** The gate has a test from every file of browser tests, so that no feature is left to `--all`. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../../src/scripts/install.mjs';
import { tool } from '../../src/testing/tools';
import { ALL_ONLY } from '../helpers/gate';

/** These files repeat, under strain, what other files test. */
const STRESS_TESTS = ['labs/slow-computer', 'views/big-image', 'workspace/memory'];

function listedFiles(...flags: readonly string[]): string[] {
  const list = execFileSync(process.execPath, tool('playwright', 'test', '--list', ...flags), {
    cwd: root,
    encoding: 'utf8',
  });
  return [...new Set(list.replaceAll('\\', '/').match(/[\w/-]+(?=\.spec\.ts:)/g))];
}

test('only the files of stress tests are wholly outside the gate', () => {
  const gate = listedFiles('--grep-invert', ALL_ONLY.tag);
  expect(listedFiles().filter((file) => !gate.includes(file))).toEqual(STRESS_TESTS);
});
