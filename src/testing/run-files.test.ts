/**
 * Tests that saved run files open in the encodings that Windows tools write: UTF-8 or UTF-16, with BOM and CRLF.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, expect, test } from 'vitest';
import { readRun } from '../ui/state/run/read-run.ts';
import type { SharedRun } from '../ui/state/run/run-link.ts';
import { findLabs } from '../bin/labs/find.ts';
import { readServeOptions } from '../bin/serve/options.ts';

const GOLDEN = join(import.meta.dirname, '../../e2e/golden/332bc3f9/own-lab/folder');
const link = readFileSync(join(GOLDEN, 'start.txt'), 'utf8').trim();
const json = (readRun(link) as SharedRun).run.replace('"data":"', '"data":"Grüße 投票');
const folder = mkdtempSync(join(tmpdir(), 'drydock-run-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-16LE', (text: string) => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', (text: string) => Buffer.from(text, 'utf16le').swap16()],
])('a run opens as %s with a BOM and CRLF', (name, encode) => {
  expect(json).toContain('投票');
  for (const text of [link, json]) {
    const { run } = readRun(text) as SharedRun;
    const files = { 'lab.md': Buffer.from('## Step\n'), 'start.txt': encode(`\ufeff${text}\r\n`) };
    const lab = join(folder, name);
    mkdirSync(lab, { recursive: true });
    for (const [file, bytes] of Object.entries(files)) writeFileSync(join(lab, file), bytes);
    writeFileSync(`${lab}.zip`, zipSync(files));

    // `startSwarm({ run })` passes its saved run file to the `--run` flag.
    expect(readServeOptions(['--run', join(lab, 'start.txt')]).run).toBe(run);
    for (const path of [lab, `${lab}.zip`])
      expect(readRun(findLabs(path)[0]!.beside.get('start.txt')!)).toHaveProperty('run', run);
  }
});
