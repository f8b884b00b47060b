import { randomBytes } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { DEFAULT_SCENARIO, type SavedRun } from '../../sim/loop/index.ts';
import { assignmentAt } from '../../bin/class/command.ts';
import { assignmentHash, readAssignment } from '../../labs/class/index.ts';
import { readGolden } from '../../testing/compatibility/golden.ts';
import { filesOfLink, linkOf } from '../guide/lab-editor/lab-files.ts';
import {
  packText,
  unpackText,
  JSON_MAX_BYTES,
  LINK_TOO_LONG,
  OLD_LINK_MAX_LENGTH,
  RUN_TOO_LARGE,
} from '../../labs/files/index.ts';
import { readRun, readRunFile } from '../state/run/read-run.ts';
import { RUN_JOBS } from '../state/run/run-jobs.ts';
import { addressOf, linkTo, runFrom } from '../state/run/run-link.ts';
import { writeRun } from '../state/run/write-run.ts';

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

/** Its link is too long for Firefox, but not for Chromium. */
const noise = randomBytes(790_000);

test('no link to a run is made that Firefox would not open, but an earlier one opens', () => {
  const shared = { run: writeRun(runWith(noise)), lines: [] };
  expect(() => linkTo('http://x/', shared)).toThrow(LINK_TOO_LONG);
  expect(RUN_JOBS.link(runWith(noise), { page: 'http://x/', lines: [], lab: null })).toBe('');
  const earlier = addressOf('http://x/', shared);
  expect(earlier.length).toBeGreaterThan(2 ** 20);
  expect(readRun(earlier)).toHaveProperty('run.length', shared.run.length);
  expect(runFrom(new URL(earlier).hash)).toHaveProperty('run.length', shared.run.length);
});

test('the same holds for a lab and an assignment', async () => {
  const notes = ['notes.txt', noise.toString('base64')] as [string, string];
  expect(() => linkOf(new Map([notes]))).toThrow('up to 1 million characters');
  expect(filesOfLink(`#lab=${packText(JSON.stringify([notes]))}`).has('notes.txt')).toBe(true);

  const small = readAssignment(readGolden('1cfe2aefe', 'class/student.json'));
  const labs = small.labs.map((lab) => ({ ...lab, files: [...lab.files, notes] }));
  expect(assignmentHash({ ...small, labs })).toBeUndefined();
  const earlier = assignmentHash({ ...small, labs }, OLD_LINK_MAX_LENGTH)!;
  expect((await assignmentAt(`http://x/${earlier}`)).title).toBe(small.title);
});

test('a run that lost a file in storage is not written', () => {
  expect(() => writeRun(runWith(undefined as never))).toThrow('missing or invalid input');
});
