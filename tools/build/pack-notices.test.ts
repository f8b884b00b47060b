import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BUILD_NAMES } from '../../src/host/node/releases.ts';
import { listsOfRelease } from '../simulator-builds/packing.ts';
import { LIST, PACKS, heldPacks, packagesIn } from '../packs/paths.ts';
import { packNotices } from './pack-notices.ts';

const text = packNotices().join('\n');

test('the list names every package of every pack that the site ships', () => {
  const lists = [readFileSync(LIST, 'utf8'), ...BUILD_NAMES.flatMap(listsOfRelease)];
  const packages = lists.flatMap(packagesIn);
  const shipped = readdirSync(PACKS).filter((file) => !/^(cpython-|\.)/.test(file));
  expect(packages.map(({ pack }) => `${pack}.pack`)).toEqual(expect.arrayContaining(shipped));
  const npm = packages.filter(({ name }) => name !== 'cpython');
  expect(npm.filter(({ name, version }) => !text.includes(`\n${name} ${version} (`))).toEqual([]);
  expect(text).toContain('\nbusboy 1.6.0 (MIT)\n');
  expect(text).not.toMatch(/\((undefined|\[object Object\])?\)$/m);
});

test("it names CPython's files, with their license", () => {
  expect(text).toMatch(/^CPython 3\.\d+\.\d+ \(PSF-2\.0\)\n\n\S+\.py\n/);
  expect(text).toContain('PYTHON SOFTWARE FOUNDATION LICENSE VERSION 2');
});

test('the single file lists only the packs that it contains', () => {
  const held = packNotices(heldPacks()).join('\n');
  expect(held).toMatch(/^CPython[^]*\nexpress 4\./);
  expect(held).not.toContain('\nmongoose ');
});
