import { expect, test } from 'vitest';
import { Runtime } from '../../../lib/base/index.ts';
import { WallClock } from '../wall-clock.ts';
import { Disk, STORED_BYTES_MAX } from './disk.ts';
import { MemoryFileSystem } from './memory.ts';

test("a disk is full at the page's memory limit, regardless of its nominal size", () => {
  const disk = new Disk(40e9);
  const clock = new WallClock(new Runtime(1, 'node1'), 0);
  const fs = new MemoryFileSystem({ type: 'ext4', dev: 1, clock, disk });
  const file = fs.create(fs.root, 'f', { type: 'file', mode: 0o644, uid: 0, gid: 0 });
  const block = new Uint8Array(2 ** 26);
  const blocks = STORED_BYTES_MAX / block.length;
  for (let i = 0; i < blocks; i++) fs.write(file, i * block.length, block);
  expect(() => fs.write(file, STORED_BYTES_MAX, block)).toThrow('ENOSPC');
  expect(fs.stat(file).size).toBe(STORED_BYTES_MAX);
  fs.unlink(fs.root, 'f');
  expect([disk.usedBytes, disk.storedBytes]).toEqual([0, 0]);
});

test('preinstalled files take disk space at once, and keep the time of their installation', () => {
  const disk = new Disk(40e9);
  const runtime = new Runtime(1, 'node1');
  const fs = new MemoryFileSystem({ type: 'ext4', dev: 1, clock: new WallClock(runtime, 0), disk });
  const dir = fs.create(fs.root, 'bin', { type: 'dir', mode: 0o755, uid: 0, gid: 0 });
  const files = Object.freeze([{ name: 'ls', mode: 0o755, data: new Uint8Array(7) }]);
  fs.preinstall(dir, files);
  expect(disk.usedBytes).toBe(7);
  runtime.now = 5000;
  expect(() => fs.rmdir(fs.root, 'bin')).toThrow('ENOTEMPTY');
  expect(() => fs.preinstall(dir, files)).toThrow('EEXIST');
  expect(fs.stat(fs.lookup(dir, 'ls')!)).toMatchObject({ size: 7, mode: 0o755, mtimeUs: 0 });
  fs.unlink(dir, 'ls');
  expect(disk.usedBytes).toBe(0);
});

test('a preinstalled file keeps its inode and place when the directory is listed later', () => {
  const clock = new WallClock(new Runtime(1, 'node1'), 0);
  const fs = new MemoryFileSystem({ type: 'ext4', dev: 1, clock });
  const data = new Uint8Array(1);
  fs.preinstall(fs.root, Object.freeze(['cat', 'ls'].map((name) => ({ name, mode: 0o755, data }))));
  const ls = fs.lookup(fs.root, 'ls');
  expect(fs.lookup(fs.root, 'rm')).toBeUndefined();
  expect(fs.entries(fs.root).map(({ name }) => name)).toEqual(['cat', 'ls']);
  expect(fs.lookup(fs.root, 'ls')).toBe(ls);
});
