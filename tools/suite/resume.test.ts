import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runShards } from './resume.ts';

const folder = mkdtempSync(join(tmpdir(), 'drydock-resume-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function play({
  failing = '',
  interrupted = '',
  resumes = false,
  checkout = 'one',
  maxFailures = Infinity,
}) {
  const ran: string[] = [];
  const limits: number[] = [];
  const lines: string[] = [];
  const shards = ['a', 'b', 'c'].map((name) => ({
    name,
    run(limit: number) {
      limits.push(limit);
      if (name === interrupted) throw new Error('interrupted');
      ran.push(name);
      return Promise.resolve({
        passed: 2,
        failed: failing.includes(name) ? [name] : [],
        flaky: [],
        times: {},
      });
    },
  }));
  const record = join(folder, 'passed.json');
  const print = (line: string) => void lines.push(line);
  const options = { record, checkout, resumes, maxFailures, print };
  return { ...(await runShards(shards, options)), ran, limits, lines };
}

test('one run names every failure, and a resumed run repeats only the failed shards', async () => {
  expect(await play({ failing: 'ac' })).toMatchObject({ failed: ['a', 'c'] });
  expect(await play({ resumes: true })).toMatchObject({ ran: ['a', 'c'], passed: 6, failed: [] });
});

test('the failures of all shards count toward the early stop', async () => {
  const { ran, limits, lines } = await play({ failing: 'abc', maxFailures: 2 });
  expect({ ran, limits }).toEqual({ ran: ['a', 'b'], limits: [2, 1] });
  expect(lines.at(-1)).toContain('--keep-going');
});

test('an interrupted run goes on where it stopped, whatever passed in the run before it', async () => {
  await play({});
  await expect(play({ interrupted: 'b' })).rejects.toThrow('interrupted');
  expect((await play({ resumes: true })).ran).toEqual(['b', 'c']);
});

test('the report names the shards that passed with other files', async () => {
  await play({ failing: 'b' });
  const { lines } = await play({ resumes: true, checkout: 'two' });
  expect(lines.at(-1)).toMatch(/changed since these passed: a, c$/);
});
