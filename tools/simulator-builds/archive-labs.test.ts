import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readLabArchive } from '../../src/bin/labs/built-in.ts';
import { Archives } from '../../src/host/node/archives.ts';
import { LABS_FILE } from '../../src/host/node/releases.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { filesDigest } from '../../src/labs/class/index.ts';
import {
  LAB_RELEASES,
  type LabArchive,
  type LabRelease,
} from '../../src/labs/released/releases.ts';
import { draftLabs, releaseLabs } from './archive-labs.ts';
import { writeArchive, writeJson } from './write-archive.ts';

test.each(LAB_RELEASES)('the archive of $name has the labs that are listed', ({ name, labs }) => {
  const archive = readLabArchive(name);
  for (const { id, digest } of labs) expect(filesDigest(archive.labs[id]!.files), id).toBe(digest);
});

test('changed labs are archived with their translations, and replaced until their release', () => {
  const root = mkdtempSync(join(tmpdir(), 'drydock-release-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string) =>
    replaceFileSync(join(root, 'src/labs/content/1-containers/01-volumes', file), text);
  const read = () =>
    (JSON.parse(String(new Archives(root, 'labs').file('next', LABS_FILE))) as LabArchive).labs;
  const listed = () => JSON.parse(readFileSync(join(root, 'labs.json'), 'utf8')) as LabRelease[];
  const last = LAB_RELEASES.findLast(({ isDraft }) => !isDraft)!;
  const { files } = readLabArchive(last.name).labs['04-volumes']!;
  const released = new Map([[LABS_FILE, Buffer.from(JSON.stringify(files))]]);
  writeArchive(new Archives(root, 'labs'), last.name, undefined, released);
  writeJson(join(root, 'labs.json'), [last]);

  for (const [file, text] of files) write(file, text);
  write('es.po', 'Spanish');
  expect(draftLabs(root, 'next', root)).toBe(false);
  write('site/index.html', 'New');
  expect(draftLabs(root, 'next', root)).toBe(true);
  expect(read()).toEqual({
    '04-volumes': {
      files: [...files, ['site/index.html', 'New']],
      translations: [['es.po', 'Spanish']],
    },
  });
  const { path } = listed().at(-1)!;
  write('site/index.html', 'Newer');
  expect(releaseLabs(root, 'next', root)).toBe(false);
  expect(draftLabs(root, 'next', root)).toBe(true);
  expect(listed().at(-1)!.path).not.toBe(path);
  expect(releaseLabs(root, 'other', root)).toBe(false);
  expect(releaseLabs(root, 'next', root)).toBe(true);
  write('site/index.html', 'Too late');
  expect(() => draftLabs(root, 'next', root)).toThrow('Raise the version');
  expect(read()['04-volumes']!.files.at(-1)![1]).toBe('Newer');
  expect(listed()).toMatchObject([last, { name: 'next', labs: [{ id: '04-volumes' }] }]);
  // Drafts leave nothing behind, and the texts of the release before aren't stored again.
  expect(readdirSync(join(root, 'labs'))).toHaveLength(4);
  expect(statSync(join(root, 'labs/next.zst')).size).toBeLessThan(200);
});
