import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { labFolders, unpackTexts } from './unpack.ts';

/** Long enough for git to store the second version as a delta. */
const LONG = Array.from({ length: 400 }, (_, i) => `line ${i} of a text that stays\n`).join('');

test('labs in a zip file', () => {
  const files = {
    'course/one/index.json': '{"details":{}}',
    'course/one/a.md': 'A',
    'course/b.png': '\0',
  };
  const zip = zipSync(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])),
  );
  const texts = unpackTexts('course.ZIP', zip);
  expect([...texts.keys()]).toEqual(['course/one/index.json', 'course/one/a.md']);
  expect([...labFolders(texts)]).toEqual([
    [
      'course/one/',
      new Map([
        ['index.json', '{"details":{}}'],
        ['a.md', 'A'],
      ]),
    ],
  ]);
});

test('a zip file from Windows PowerShell has backslashes and UTF-16', () => {
  const zip = zipSync({
    'course\\one\\': new Uint8Array(),
    'course\\one\\Index.json': strToU8('{"details":{},}'),
    './course/one/steps\\a.md': Buffer.from('\ufeffGrüße', 'utf16le'),
  });
  expect(labFolders(unpackTexts('a.zip', zip)).get('course/one/')).toEqual(
    new Map([
      ['Index.json', '{"details":{},}'],
      ['steps/a.md', 'Grüße'],
    ]),
  );
});

test('labs in a git bundle with deltas', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-bundle-'));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args], {
      cwd: folder.path,
    });
  git('init', '-q');
  mkdirSync(join(folder.path, 'deep'));
  for (const text of [LONG, `${LONG}more\n`, `first\n${LONG}`]) {
    writeFileSync(join(folder.path, 'deep/lab.md'), text);
    writeFileSync(join(folder.path, 'empty'), '');
    git('add', '.');
    git('commit', '-qm', 'a');
  }
  git('gc', '-q');
  git('bundle', 'create', '-q', 'x.bundle', 'HEAD');
  const texts = unpackTexts('x.bundle', readFileSync(join(folder.path, 'x.bundle')));
  expect([...texts]).toEqual([
    ['deep/lab.md', `first\n${LONG}`],
    ['empty', ''],
  ]);
  expect(() => unpackTexts('x.bundle', strToU8('nothing'))).toThrow('not a git bundle');
});
