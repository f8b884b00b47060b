/**
 * Tests that the backend survives internal errors. Uncaught errors are raised in a child process, so that
 * they don't reach the test runner.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it, vi } from 'vitest';
import { takeFaults } from '../lib/base/index.ts';
import { Audit } from './server/audit.ts';

const faults = fileURLToPath(new URL('faults.ts', import.meta.url));
const SCRIPT = `
  import { logUncaughtErrors } from ${JSON.stringify(faults)};
  logUncaughtErrors();
  let turns = 0;
  const go = () => {
    if (++turns > 3) return console.log('alive');
    setImmediate(go);
    if (turns === 1) void Promise.reject(new Error('nobody waits'));
    else throw new Error('nobody catches');
  };
  go();
`;

it('logs uncaught errors once and keeps running', () => {
  const program = ['--input-type=module', '-e', SCRIPT];
  const { stdout, stderr, status } = spawnSync(process.execPath, program, { encoding: 'utf8' });
  expect([stdout, status]).toEqual(['alive\n', 0]);
  expect(stderr.match(/^unexpected: .*/gm)).toEqual([
    'unexpected: nobody waits',
    'unexpected: nobody catches',
  ]);
});

it("keeps working when its audit log can't be written", () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const audit = new Audit(`${faults}.no-folder/audit.log`);
  audit.note('a1', 'begin');
  audit.note('a1', 'end');
  expect(log).toHaveBeenCalledTimes(1);
  expect(takeFaults().faults.map(({ where }) => where)).toEqual(['audit log', 'audit log']);
  log.mockRestore();
});
