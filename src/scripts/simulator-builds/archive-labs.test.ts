import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { replaceFileSync } from '../../host/node/write-file';
import { filesDigest } from '../../labs/class';
import {
  archiveFile,
  LAB_RELEASES,
  unpackArchive,
  type LabRelease,
} from '../../labs/released/releases';
import { draftLabs, releaseLabs } from './archive-labs';

const read = (folder: string, name: string) =>
  unpackArchive(readFileSync(join(folder, archiveFile(name))));

test.each(LAB_RELEASES)('the archive of $name has the labs that are listed', ({ name, labs }) => {
  const archive = read('src/labs/released', name);
  for (const { id, digest } of labs) expect(filesDigest(archive.labs[id]!.files), id).toBe(digest);
});

test('changed labs are archived with their translations, and replaced until their release', () => {
  const root = mkdtempSync(join(tmpdir(), 'drydock-release-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string) =>
    replaceFileSync(join(root, 'src/labs/content/1-containers/01-volumes', file), text);
  const { files } = read('src/labs/released', LAB_RELEASES.at(-1)!.name).labs['04-volumes']!;
  for (const [file, text] of files) write(file, text);
  write('es.po', 'Spanish');
  expect(draftLabs(root, 'next', root)).toBe(false);
  write('site/index.html', 'New');
  expect(draftLabs(root, 'next', root)).toBe(true);
  expect(read(root, 'next').labs).toEqual({
    '04-volumes': {
      files: [...files, ['site/index.html', 'New']],
      translations: [['es.po', 'Spanish']],
    },
  });
  const listed = () =>
    JSON.parse(readFileSync(join(root, 'releases.json'), 'utf8')) as LabRelease[];
  write('site/index.html', 'Newer');
  expect(releaseLabs(root, root, listed())).toBe(false);
  expect(draftLabs(root, 'next', root, listed())).toBe(true);
  expect(releaseLabs(root, root, listed())).toBe(true);
  write('site/index.html', 'Too late');
  expect(() => draftLabs(root, 'next', root, listed())).toThrow('Raise the version');
  expect(read(root, 'next').labs['04-volumes']!.files.at(-1)![1]).toBe('Newer');
  expect(listed()).toMatchObject([...LAB_RELEASES, { name: 'next', labs: [{ id: '04-volumes' }] }]);
});
