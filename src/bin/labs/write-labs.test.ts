import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findLabs } from './find.ts';
import { writeLabs } from './write-labs.ts';

let root: string;
const lesson = (title: string) => `# ${title}\n\n## Start\n\n~~~sh\ndocker ps\n~~~\n`;
const read = (path: string) => readFileSync(join(root, path), 'utf8');

function write(from: string, to: string): void {
  const labs = findLabs(join(root, from));
  writeLabs(join(root, to), labs, labs);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'drydock-write-'));
  for (const name of ['one', 'two']) {
    mkdirSync(join(root, name));
    writeFileSync(join(root, name, 'index.md'), lesson(name));
  }
});

afterEach(() => rmSync(root, { recursive: true }));

test("a converted lab doesn't replace its lesson", () => {
  expect(() => write('one', 'one')).toThrow('would overwrite');
  expect(read('one/index.md')).toBe(lesson('one'));
});

test('lessons with the same name each get a file', () => {
  write('.', 'out');
  expect(read('out/catalogue.md')).toContain('- [one](index.md)\n- [two](index-2.md)');
  expect(read('out/index.md')).toContain('title: one');
  expect(read('out/index-2.md')).toContain('title: two');
});

test('writing again changes nothing, and refuses to undo an edit', () => {
  write('one', 'out');
  writeFileSync(join(root, 'out/index.md'), read('out/index.md').replaceAll('\n', '\r\n'));
  write('one', 'out');
  writeFileSync(join(root, 'out/index.md'), 'edited');
  expect(() => write('one', 'out')).toThrow(/differ:\n.*index\.md\nNothing/);
  expect(readdirSync(join(root, 'out')).sort()).toEqual(['catalogue.md', 'index.md']);
  expect(read('out/index.md')).toBe('edited');
});

test('labs that need no conversion can be written in place', () => {
  write('one', 'out');
  expect(() => write('out', 'out')).not.toThrow();
});
