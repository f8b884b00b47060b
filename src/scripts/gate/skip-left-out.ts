/** A setup file that skips the tests that the gate leaves to `--all`. */
import { readFileSync } from 'node:fs';
import { beforeEach } from 'vitest';

const list = readFileSync(process.env['DRYDOCK_LEFT_OUT']!, 'utf8');
const leftOut = JSON.parse(list) as Readonly<Record<string, readonly string[]>>;

beforeEach(({ task, skip }) => {
  if (leftOut[task.file.name]?.includes(task.fullTestName)) skip();
});
