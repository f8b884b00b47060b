import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtInFiles } from '../../labs/built-in/library.ts';
import { LAB_CATALOG } from '../../labs/index.ts';
import { builtInFolders, labFilesIn } from './content.ts';

function contentWith(...paths: string[]): string {
  const content = mkdtempSync(join(tmpdir(), 'drydock-content-'));
  onTestFinished(() => rmSync(content, { recursive: true }));
  for (const path of paths) {
    mkdirSync(dirname(join(content, path)), { recursive: true });
    writeFileSync(join(content, path), '');
  }
  return content;
}

test('each lab is in the folder of its path', () => {
  const paths = [...builtInFolders().values()].map((folder) => basename(dirname(folder)));
  expect(paths.map((name) => name.replace(/^\d+-/, ''))).toEqual(
    LAB_CATALOG.map(({ path }) => path),
  );
});

test('numbers order the labs without changing IDs, and dot files are skipped', () => {
  const strays = ['.', '1-a', '1-a/01-new', '1-a/02-moved'].map((path) => `${path}/.DS_Store`);
  const folders = builtInFolders(
    contentWith('1-a/07-volumes/lab.md', '1-a/01-new/lab.md', ...strays),
  );
  expect([...folders.keys()]).toEqual(['new', '04-volumes']);
  expect([...labFilesIn(folders.get('new')!).keys()]).toEqual(['lab.md']);
});

test("a lab's listing and translations are not among its files", () => {
  const folder = contentWith('lab.md', 'listing.yml', 'es.po', 'app/listing.yml');
  expect([...labFilesIn(folder).keys()]).toEqual(['app/listing.yml', 'lab.md']);
});

test('the page and the commands read the same files', async () => {
  for (const [id, folder] of builtInFolders())
    expect(await builtInFiles(id), id).toEqual(labFilesIn(folder));
});

test.each([
  ['01-loose', 'must be named'],
  ['2-b/01-new', 'another lab has the ID "new"'],
])('the folder %s is refused', (folder, error) => {
  expect(() => builtInFolders(contentWith('1-a/01-new/lab.md', `${folder}/lab.md`))).toThrow(error);
});
