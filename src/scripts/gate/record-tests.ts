/**
 * A setup file that records the cost of each unit test, and the functions that it executes (mark-functions.ts).
 */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach } from 'vitest';

const MAX_FUNCTIONS = 200_000;

const ran = ((globalThis as { $ran?: Uint8Array }).$ran ??= new Uint8Array(MAX_FUNCTIONS));
const output = join(process.env['DRYDOCK_RECORDING']!, `${process.pid}.jsonl`);

/** CPU time plus waiting time. Unlike the clock, it hardly depends on what else the computer does. */
function spentMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + performance.eventLoopUtilization().idle;
}

let startMs = spentMs();

/** Without a test's name, the entry is for the work that the file's tests share. */
function record(file: string, test?: string): void {
  const ms = spentMs() - startMs;
  const functions: number[] = [];
  for (let at = ran.indexOf(1); at >= 0; at = ran.indexOf(1, at + 1)) functions.push(at);
  ran.fill(0);
  appendFileSync(output, `${JSON.stringify({ file, test, ms, functions })}\n`);
  startMs = spentMs();
}

beforeEach(({ task }) => record(task.file.name));
afterEach(({ task }) => record(task.file.name, task.fullTestName));
