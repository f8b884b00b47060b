import { gzipSync, strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { bzip2, xz } from '../../../lib/base/index.ts';
import { writeTar } from '../../../lib/go-compat/index.ts';
import { packedLabs } from '../../guide/lab-editor/packed-labs.ts';
import { kindOf } from './file-kind.ts';

type Files = Readonly<Record<string, string>>;

const META = { type: 'file', mode: 0o644, uid: 0, gid: 0, mtimeSeconds: 0 } as const;
const tar = (files: Files) =>
  writeTar(Object.entries(files).map(([name, text]) => ({ ...META, name, data: strToU8(text) })));
const zip = (files: Files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));

const IMAGE = tar({ 'a/layer.tar': '', 'manifest.json': '[{}]' });
const PACKAGE = tar({ 'package/package.json': '{}', 'package/manifest.json': '[]' });

test.each([
  ['image', 'web.tar', IMAGE],
  ['image', 'web', IMAGE],
  ['image', 'web.tgz', gzipSync(IMAGE)],
  ['image', 'web.tar.xz', xz(IMAGE)],
  ['image', 'oci.tar', tar({ './oci-layout': '{}', './index.json': '{}' })],
  ['image', 'cut.tgz', gzipSync(IMAGE).subarray(0, 40)],
  ['other', 'lib-1.0.0.tgz', gzipSync(PACKAGE)],
  ['other', 'lib-1.0.tar.bz2', bzip2(PACKAGE)],
  ['other', 'site.tar', tar({ 'manifest.json': ' {"name": "app"}' })],
  ['other', 'dump.sql.gz', gzipSync(strToU8('select 1;'))],
  ['other', 'lib-1.0-py3-none-any.whl', zip({ 'lib.py': '' })],
  ['other', 'requirements.txt', 'flask\n'],
  ['other', 'vercel.json', '{"version": 2}'],
  ['other', 'empty', ''],
  ['run', 'run.txt', 'See http://x/#run=abc'],
  ['run', 'RUN.TXT', Buffer.from('\ufeffhttp://x/#run=abc', 'utf16le')],
  ['run', 'run.json', '{"version":1,"scenario":{"epochUs":0}}'],
  ['progress', 'mine.json', '{"format": "drydock-lab-progress"}'],
])('%s: %s', async (kind, name, content) => {
  expect(await kindOf(new File([content as BlobPart], name), 1 << 20)).toBe(kind);
});

test('a zip file is a lab only if it holds one', () => {
  const labsIn = (files: Files) => packedLabs('a.zip', zip(files)).map(([path]) => path);
  const library = { 'index.js': '', 'CHANGELOG.md': '# Changes\n\n## 1.0\n\n```sh\nnpm i\n```\n' };
  const lesson = '# Lesson\n\n## Look\n\n```run node1\ndocker ps\n```\n';
  expect(labsIn(library)).toEqual([]);
  expect(labsIn({ ...library, 'lesson.md': lesson })).toEqual(['lesson.md']);
  expect(labsIn({ ...library, 'course/lab.md': 'broken' })).toEqual(['course/']);
  expect(labsIn({ 'reading.md': '## Read\n\nText.\n' })).toEqual(['reading.md']);
  expect(packedLabs('a.bundle', strToU8('something else'))).toEqual([]);
});
