/**
 * Tests for the worked examples in docs/examples: each one passes, and fails once the bug it guards against
 * is injected.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { USER_ENV } from '../helpers/program.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

/**
 * Each entry has a snippet of the example, a mistake someone could have written there, and the resulting test
 * output.
 */
const EXAMPLES = [
  ['lost-leader', 'managers[tries % managers.length]', 'managers[0]', 'no manager could deploy'],
  [
    'rolling-update',
    'start-first --update-parallelism 1',
    'stop-first --update-parallelism 0',
    "+   '000'",
  ],
  ['swarm-backup', ' --force-new-cluster', '', 'already part of a swarm'],
] as const;

const run = promisify(execFile);

async function play(file: string): Promise<string> {
  const { stdout } = await run(process.execPath, ['--test-reporter=tap', file], {
    env: USER_ENV,
  }).catch((error: unknown) => error as { readonly stdout: string });
  return stdout;
}

for (const [name, right, wrong, said] of EXAMPLES) {
  const file = resolve(`docs/examples/${name}.test.mjs`);
  test(`${name} passes`, async () => {
    expect(await play(file)).toContain('# fail 0');
  });
  test(`${name} catches the bug that it guards against`, async () => {
    const text = readFileSync(file, 'utf8');
    expect(text).toContain(right);
    // The file must be inside the package, so that importing the package by name resolves.
    const planted = resolve(`.cache/planted-${name}.test.mjs`);
    mkdirSync(dirname(planted), { recursive: true });
    writeFileSync(planted, text.replace(right, wrong));
    const told = await play(planted);
    rmSync(planted);
    expect(told).toContain('# fail 1');
    expect(told).toContain(said);
  });
}
