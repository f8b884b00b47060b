import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { CompactPacks } from '../../src/host/node/compact-packs.ts';
import { gzipPack, packDigest } from '../../src/host/node/pack-archives.ts';
import { scratchFolder } from '../../src/testing/compatibility/commands.ts';
import { writeCompactPacks } from './write-compact-packs.ts';

async function compacted(titles: readonly string[], gzip = gzipPack) {
  const top = scratchFolder();
  const folder = join(top, 'compact');
  const files = titles.map((title) => {
    const bytes = gzip(Buffer.from(`the files of ${title}\n`.repeat(500)));
    const file = join(top, `${title}-${packDigest(bytes)}.pack`);
    writeFileSync(file, bytes);
    return file;
  });
  await writeCompactPacks(files, folder);
  return { folder, files, names: files.map((file) => basename(file, '.pack')) };
}

test('the versions of a package share an archive, and come back byte for byte', async () => {
  const { folder, files, names } = await compacted(['a', 'a-4', 'a-b', 'c-1', 'c-2']);
  expect(readdirSync(folder)).toEqual(['a-b.zst', 'a.zst', 'c.zst', 'index.json']);
  const wanted = files.map((file) => new Uint8Array(readFileSync(file)));
  const first = new CompactPacks(folder);
  const second = new CompactPacks(folder);
  expect(first.names()).toEqual(names);
  expect(names.map((name) => first.readSync(name))).toEqual(wanted);
  const twice = await Promise.all([...names, ...names].map((name) => second.read(name)));
  expect(twice).toEqual([...wanted, ...wanted]);
  expect([first.readSync('a'), await first.read('a')]).toEqual([undefined, undefined]);
});

test("a pack that can't be restored fails the packaging", async () => {
  await expect(compacted(['a'], (tar) => gzipSync(tar))).rejects.toThrow(
    "doesn't match its digest",
  );
});

test.each([
  ['a.zst', 'changed', (file: string) => writeFileSync(file, readFileSync(file).with(20, 0))],
  ['a.zst', 'empty', (file: string) => writeFileSync(file, '')],
  ['a.zst', 'missing', (file: string) => rmSync(file)],
  ['index.json', 'cut short', (file: string) => writeFileSync(file, '{')],
])('%s is named while it is %s', async (archive, _how, damage) => {
  const { folder, names } = await compacted(['a']);
  const file = join(folder, archive);
  const whole = readFileSync(file);
  damage(file);
  const packs = new CompactPacks(folder);
  expect(() => packs.readSync(names[0]!)).toThrow(`${file} is damaged`);
  await expect(packs.read(names[0]!)).rejects.toThrow(`${file} is damaged`);
  writeFileSync(file, whole);
  expect(await packs.read(names[0]!)).toBeDefined();
});
