/** Tests for the options file of a site's snapshots. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OPTIONS_FILE, snapshotArguments } from './own-files.ts';

function folderWith(options?: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'site-snapshots-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'my shop'));
  if (options !== undefined) writeFileSync(join(folder, OPTIONS_FILE), options);
  return folder;
}

test('paths are relative to the file, which may come from Windows', () => {
  const folder = folderWith(
    '\uFEFF# Week 1\r\n--repo ann/shop=my shop\r\n\r\n--image ann/web:1=my shop/web\r\n',
  );
  expect(snapshotArguments(folder)).toEqual([
    `--repo=ann/shop=${join(folder, 'my shop')}`,
    `--image=ann/web:1=${join(folder, 'my shop/web')}`,
  ]);
});

test('a site needs no snapshots', () => {
  expect(snapshotArguments(join(folderWith(), 'missing'))).toEqual([]);
});

test.each([
  ['\n--course a=my shop', 'options.txt:2: expected --repo'],
  ['--image my shop', 'options.txt:1: expected --repo'],
  ['--repo ann/shop=my shop 2', 'line for the folder my shop'],
  [undefined, 'line for the folder my shop'],
])('the options %j are refused', (options, message) => {
  expect(() => snapshotArguments(folderWith(options))).toThrow(message);
});
