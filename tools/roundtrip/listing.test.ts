import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { differences, listArchive } from './listing.ts';

function archiveOf(text: string): Buffer {
  using dir = mkdtempDisposableSync(join(tmpdir(), 'drydock-listing-'));
  mkdirSync(join(dir.path, 'folder'), { mode: 0o755 });
  writeFileSync(join(dir.path, 'folder/file'), text, { mode: 0o640 });
  symlinkSync('file', join(dir.path, 'folder/link'));
  const owner = ['--owner=7', '--group=8', '--sort=name'];
  return spawnSync('tar', ['-C', dir.path, ...owner, '-cf', '-', 'folder']).stdout;
}

describe('archive listings', () => {
  it('include type, mode, owner, size, link and digest', () => {
    const lines = listArchive(archiveOf('hello'), false);
    expect([...lines.keys()]).toEqual(['folder', 'folder/file', 'folder/link']);
    expect(lines.get('folder/file')).toBe('file 640 7:8 5 2cf24dba5fb0a30e');
    expect(lines.get('folder/link')).toMatch(/^symlink 777 7:8 0 -> file$/);
  });

  it('show differences', () => {
    const one = listArchive(archiveOf('a'), false);
    const other = listArchive(archiveOf('b'), false);
    expect(differences(one, one)).toEqual([]);
    expect(differences(one, other)).toHaveLength(1);
  });
});
