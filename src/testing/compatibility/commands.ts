/** Helpers that run a `drydock` command in the test's own process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { reserveStdout } from '../../bin/labs/print.ts';

export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-golden-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Runs a command, which must end with `exitCode`, and returns its output. */
export async function outputOf(command: () => Promise<void>, exitCode = 0): Promise<string> {
  // An earlier test of this worker may have run a command with --json.
  reserveStdout(false);
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const errors = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  try {
    await command();
    const output = log.mock.calls.join('\n');
    expect(process.exitCode ?? 0, `${output}\n${errors.mock.calls.join('\n')}`).toBe(exitCode);
    return output;
  } finally {
    process.exitCode = undefined;
    for (const spy of [log, errors]) spy.mockRestore();
  }
}
