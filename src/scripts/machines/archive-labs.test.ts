import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { filesDigest } from '../../labs/class';
import { archiveFile, LAB_RELEASES, unpackArchive } from '../../labs/released/releases';
import { writeAtomically } from '../generate/write';
import { archiveLabs } from './archive-labs';

const read = (folder: string, name: string) =>
  unpackArchive(readFileSync(join(folder, archiveFile(name))));

test.each(LAB_RELEASES)('the archive of $name has the labs that are listed', ({ name, labs }) => {
  const archive = read('src/labs/released', name);
  for (const { id, digest } of labs) expect(filesDigest(archive.labs[id]!.files), id).toBe(digest);
});

test('a release is archived with its translations, if a lab has changed', () => {
  const root = mkdtempSync(join(tmpdir(), 'drydock-release-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string) =>
    writeAtomically(join(root, 'src/labs/content/1-containers/01-volumes', file), text);
  const { files } = read('src/labs/released', LAB_RELEASES.at(-1)!.name).labs['04-volumes']!;
  for (const [file, text] of files) write(file, text);
  write('es.po', 'Spanish');
  expect(archiveLabs(root, 'next', root)).toBe(false);
  write('site/index.html', 'New');
  expect(archiveLabs(root, 'next', root)).toBe(true);
  expect(read(root, 'next').labs).toEqual({
    '04-volumes': {
      files: [...files, ['site/index.html', 'New']],
      translations: [['es.po', 'Spanish']],
    },
  });
  expect(JSON.parse(readFileSync(join(root, 'releases.json'), 'utf8'))).toMatchObject([
    ...LAB_RELEASES,
    { name: 'next', labs: [{ id: '04-volumes' }] },
  ]);
});
