import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseRun } from '../../../sim/loop/index.ts';
import { readRun } from './read-run.ts';
import { addressOf, type SharedRun } from './run-link.ts';

const saved = new URL('../../../../e2e/golden/752ef0b/', import.meta.url);
const link = readFileSync(new URL('07-back-in-time/link.txt', saved), 'utf8').trim();

test('reads a run from a link, a message with a link, or JSON', () => {
  const shared = readRun(link) as SharedRun;
  expect(parseRun(shared.run)?.inputs.length).toBeGreaterThan(10);
  expect(readRun(`Look at this: ${link}\nWhy?`)).toEqual(shared);
  expect(readRun(`${shared.run}\n`)).toEqual({ run: shared.run, lines: [] });
});

test('repairs a link that an email client has wrapped', () => {
  const shared = readRun(link);
  for (const end of ['\n', '\r\n', '=\r\n', '\n> ']) {
    const broken = link.replace(/.{76}/g, (line) => line + end);
    expect(readRun(`Hello,\r\n${broken}\r\nThanks\r\nfor all`), end).toEqual(shared);
  }
  const wrapped = `https://mail.example/?url=${encodeURIComponent(link)}&data=05`;
  expect(readRun(wrapped)).toEqual(shared);
});

test(
  'a file with two drops of 25 MB, as 332bc3f9 wrote it, opens',
  { tags: ['slow'], timeout: 60_000 },
  () => {
    const shared = readRun(
      readFileSync(new URL('testdata/two-drops.txt', import.meta.url), 'utf8'),
    );
    expect((shared as SharedRun).run?.length).toBeGreaterThan(64_000_000);
  },
);

test('commands from an abandoned branch are not attached to other inputs', () => {
  const { run, lines } = readRun(link) as SharedRun;
  const left = [...lines, [99_999, 'docker ps'] as const];
  expect(readRun(addressOf('http://x/', { run, lines: left }))).toEqual({ run, lines });
});

test('each kind of damage has its own error message', () => {
  const begin = link.indexOf('#run=') + 5;
  const step = Math.ceil((link.length - begin) / 50);
  for (let end = begin; end < link.length - 4; end += step)
    expect(readRun(link.slice(0, end)), `${end}`).toContain('cut off');
  const middle = begin + Math.floor((link.length - begin) / 3);
  expect(readRun(`${link.slice(0, middle)}AAAAAAAA${link.slice(middle + 8)}`)).toContain('changed');

  const { run } = readRun(link) as SharedRun;
  const later = run.replace('"version":1', '"version":2');
  expect(readRun(addressOf('http://x/', { run: later, lines: [] }))).toContain('newer Drydock');
  expect(readRun(later)).toContain('newer Drydock');
  for (const text of ['', 'Dear all,', '{}', '[1]', 'null', '{"name":"web","version":"2.0"}'])
    expect(readRun(text), text).toContain('No run found');
});

test('rejects simulator build names that are not plain names', () => {
  const { run } = readRun(link) as SharedRun;
  const named = (machines: unknown) => parseRun(JSON.stringify({ ...JSON.parse(run), machines }));
  expect(named('752ef0b')?.machines).toBe('752ef0b');
  for (const name of ['', '..', 'a/b', 7, 'a'.repeat(41)]) expect(named(name)).toBeUndefined();
});
