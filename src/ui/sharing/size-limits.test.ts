import { randomBytes } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { DEFAULT_SCENARIO, type SavedRun } from '../../sim/loop';
import { linkOf } from '../guide/lab-editor/lab-files';
import {
  packText,
  unpackText,
  JSON_MAX_BYTES,
  LINK_TOO_LONG,
  RUN_TOO_LARGE,
} from '../../labs/files';
import { readRun, readRunFile } from '../state/run/read-run';
import { addressOf, linkTo } from '../state/run/run-link';
import { writeRun } from '../state/run/write-run';

function runWith(data: Uint8Array, path = '/root/größe'): SavedRun {
  const input = { kind: 'write-file', path, data, mode: 0o644 } as const;
  const inputs = [{ id: 1, at: 0, action: { kind: 'input', node: 'node1', input } } as const];
  return { version: 1, scenario: DEFAULT_SCENARIO, inputs, until: 1 };
}

test('packing and unpacking have the same limit, in bytes', () => {
  const text = 'ü'.repeat(5000);
  expect(unpackText(packText(text, 10_000), 10_000)).toEqual({ text });
  expect(() => packText(text, 9999)).toThrow(RUN_TOO_LARGE);
  expect(unpackText(packText(text), 9999)).toBe('too large');
});

test('writers and readers name the limit', { tags: ['slow'] }, async () => {
  expect(RUN_TOO_LARGE).toContain('256 MB');
  expect(() => writeRun(runWith(new Uint8Array(193_000_000)))).toThrow(RUN_TOO_LARGE);
  expect(await readRunFile({ size: 600_000_000 } as Blob)).toBe(RUN_TOO_LARGE);
  const bomb = deflateRawSync(new Uint8Array(JSON_MAX_BYTES + 1), { level: 1 });
  expect(readRun(`#run=${bomb.toString('base64url')}`)).toBe(RUN_TOO_LARGE);
});

test('no link is made that a browser would not open, but its file opens', () => {
  const noise = randomBytes(1_600_000);
  const shared = { run: writeRun(runWith(noise)), lines: [] };
  expect(() => linkTo('http://x/', shared)).toThrow(LINK_TOO_LONG);
  expect(readRun(addressOf('http://x/', shared))).toHaveProperty('run.length', shared.run.length);
  expect(() => linkOf(new Map([['lab.md', noise.toString('base64')]]))).toThrow(
    'too large for a link',
  );
});

test('a run that lost a file in storage is not written', () => {
  expect(() => writeRun(runWith(undefined as never))).toThrow('missing or invalid input');
});
