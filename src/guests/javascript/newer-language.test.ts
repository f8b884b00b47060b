/** Tests the built-ins of Node.js 22 and later against the Node.js that runs the tests. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Bench } from '../../linux/kernel/harness.ts';
import { node } from './node.ts';

const FILE = join(import.meta.dirname, 'testdata/newer-language.cjs');

test('groupBy, the methods of sets and iterators, and withResolvers match the real ones', () => {
  const bench = new Bench({ node });
  bench.put('/main.js', readFileSync(FILE, 'utf8'));
  bench.start('node', ['/main.js'], { env: { NODE_VERSION: '26.7.0' } });
  bench.run();
  expect(bench.recorder.text).toBe(
    execFileSync(process.execPath, [FILE], { encoding: 'utf8', env: {} }),
  );
});
