/** The rules of overlayfs that its recordings don't show: times, disk space, inode numbers and open files. */
import { describe, expect, test } from 'vitest';
import { Runtime, decodeUtf8, encodeUtf8, sizeStub } from '../../../lib/base/index.ts';
import { attempt, Disk, SysError, WallClock, type Inode } from '../../../linux/kernel/index.ts';
import { LayerBuilder, type LayerNode } from '../../content/layer.ts';
import { UnionFs } from './union-fs.ts';
import type { UnionInode } from './union-inode.ts';

const OWNER = { mode: 0o644, uid: 0, gid: 0 };
const DISK_BYTES = 10_000;
const IMAGE_US = 5;
const STUB = sizeStub(1000);

const IMAGE = new LayerBuilder(IMAGE_US)
  .file('/etc/app/config', 'hello')
  .dir('/etc/empty')
  .file('/top', 'top')
  .file('/big', STUB)
  .symlink('/link', 'café')
  .build();

function mount(layers: readonly LayerNode[] = [IMAGE]) {
  const runtime = new Runtime(1, 'test');
  const clock = new WallClock(runtime, 100);
  const disk = new Disk(DISK_BYTES);
  const fs = new UnionFs(1, layers, clock, disk);
  const at = (path: string): Inode =>
    path
      .split('/')
      .reduce<Inode>((dir, name) => fs.lookup(dir, name) ?? expect.fail(path), fs.root);
  const make = (name: string, type: 'file' | 'dir' = 'file', dir: Inode = fs.root) =>
    fs.create(dir, name, { type, ...OWNER });
  return { runtime, clock, disk, fs, at, make };
}
type Mounted = ReturnType<typeof mount>;

function errnoOf(work: () => void): string | undefined {
  const result = attempt(work);
  return result instanceof SysError ? result.errno : undefined;
}

describe('copy-up', () => {
  test('copies the parents first, and only once', () => {
    const { fs, at, disk } = mount();
    const copied: unknown[] = [];
    fs.watcher = { copiedUp: (_fs, path, type, bytes) => copied.push([path, type, bytes]) };
    fs.openInode(at('top'), false);
    for (const path of ['etc/app/config', 'etc/app/config', 'big']) fs.openInode(at(path), true);
    expect(copied).toEqual([
      ['/etc', 'dir', 0],
      ['/etc/app', 'dir', 0],
      ['/etc/app/config', 'file', 5],
      ['/big', 'file', STUB.length + 1000],
    ]);
    expect(disk.takeWork()).toBeGreaterThan(0);
  });

  test('skips the data of a file that is opened with O_TRUNC', () => {
    const { fs, at, disk } = mount();
    fs.openInode(at('top'), true, true);
    expect([fs.stat(at('top')).size, disk.usedBytes]).toEqual([0, 0]);
  });

  test('fails on a full disk, and leaves the file as it was', () => {
    const { fs, at, disk } = mount();
    disk.full = true;
    expect(errnoOf(() => fs.openInode(at('top'), true))).toBe('ENOSPC');
    expect(fs.upperBytes()).toBe(0);
  });

  test("keeps a file's inode number, unless it breaks a hard link", () => {
    const linked = { type: 'file', ...OWNER, mtimeUs: 0, nlink: 2 } as const;
    const children = new Map(['a', 'b'].map((name) => [name, linked]));
    const { fs, at, make } = mount([{ ...IMAGE, children }, IMAGE]);
    make('new');
    const numbers = () => ['a', 'b', 'top', 'etc', 'new'].map((path) => fs.stat(at(path)).ino);
    const before = numbers();
    expect(before[0]).toBe(before[1]);
    for (const path of ['a', 'top', 'etc']) fs.setAttributes(at(path), { mode: 0o700 });
    make('newer');
    const after = numbers();
    expect(after.slice(1)).toEqual(before.slice(1));
    const all = [...after, ...[fs.root, at('newer'), at('link')].map((each) => fs.stat(each).ino)];
    expect(new Set(all).size).toBe(8);
    expect(Math.min(...all)).toBeGreaterThan(0);
  });
});

describe('stat', () => {
  test.each([
    ['etc', { type: 'dir', size: 4096, nlink: 4 }],
    ['etc/app', { nlink: 2 }],
    ['link', { type: 'symlink', size: 5 }],
    ['top', { size: 3, atimeUs: IMAGE_US, ctimeUs: IMAGE_US }],
    ['big', { size: STUB.length, omittedBytes: 1000 }],
  ])("of the image's %s has %j", (path, stat) => {
    const { fs, at } = mount();
    expect(fs.stat(at(path))).toMatchObject(stat);
  });

  test('counts one link for a merged directory, because its subdirectories are unknown', () => {
    const { fs, at, make } = mount();
    make('new', 'dir', at('etc'));
    expect([fs.stat(at('etc')).nlink, fs.stat(at('etc/new')).nlink]).toEqual([1, 2]);
  });

  test.each<[string, (mounted: Mounted, file: Inode) => void, number, number]>([
    ['write', ({ fs }, file) => fs.write(file, 0, encodeUtf8('x')), 107, 107],
    ['truncate', ({ fs }, file) => fs.truncate(file, 1), 107, 107],
    ['fallocate', ({ fs }, file) => fs.allocate(file, 9), 107, 107],
    ['chmod', ({ fs }, file) => fs.setAttributes(file, { mode: 0o600 }), 100, 107],
    ['link', ({ fs }, file) => fs.link(file, fs.root, 'other'), 100, 107],
    ['rename', ({ fs }) => fs.rename(fs.root, 'new', fs.root, 'other'), 100, 107],
  ])('shows when %s changed a file', (_, change, mtimeUs, ctimeUs) => {
    const mounted = mount();
    const file = mounted.make('new');
    mounted.runtime.now = 7;
    change(mounted, file);
    expect(mounted.fs.stat(file)).toMatchObject({ atimeUs: 100, mtimeUs, ctimeUs });
  });
});

test.each([
  [1, 3, 'ell'],
  [3, 9, 'lo'],
  [9, 1, ''],
])('a read of "hello" in the image at %i, of %i bytes, returns "%s"', (offset, max, text) => {
  const { fs, at } = mount();
  expect(decodeUtf8(fs.read(at('etc/app/config'), offset, max))).toBe(text);
});

test('access checks see the owner and mode that were set last', () => {
  const { fs, at } = mount();
  const changed = { mode: 0o600, uid: 7, gid: 8 };
  fs.setAttributes(at('top'), changed);
  expect(fs.permissions(at('top'))).toEqual({ type: 'file', ...changed });
});

test.each([
  ['file', 0o644],
  ['dir', 0o2644],
] as const)('a new %s in a setgid directory inherits its group', (type, mode) => {
  const { fs, at, make } = mount();
  fs.setAttributes(at('etc'), { mode: 0o2775, gid: 50 });
  expect(fs.stat(make('new', type, at('etc')))).toMatchObject({ type, mode, gid: 50 });
});

test('the root is its own parent, and a moved directory has a new one', () => {
  const { fs, at, make } = mount();
  const dir = make('dir', 'dir');
  fs.rename(fs.root, 'dir', at('etc'), 'moved');
  expect(fs.parentOf(fs.root)).toBe(fs.root);
  expect(fs.parentOf(dir)).toBe(at('etc'));
  expect([fs.type, fs.pathOf(dir)]).toEqual(['overlay', '/etc/moved']);
});

// The kernel's path walk catches some of these first, so the recordings never bring them here.
test.each<[string, string, (mounted: Mounted) => void]>([
  ['creating a name of the image', 'EEXIST', ({ make }) => make('top')],
  ['linking to a name of the image', 'EEXIST', ({ fs, at }) => fs.link(at('big'), fs.root, 'top')],
  ['linking a directory', 'EPERM', ({ fs, at }) => fs.link(at('etc'), fs.root, 'new')],
  ['unlinking a missing name', 'ENOENT', ({ fs }) => fs.unlink(fs.root, 'none')],
  ['unlinking a directory', 'EISDIR', ({ fs }) => fs.unlink(fs.root, 'etc')],
  ['removing a missing directory', 'ENOENT', ({ fs }) => fs.rmdir(fs.root, 'none')],
  ['removing a file as a directory', 'ENOTDIR', ({ fs }) => fs.rmdir(fs.root, 'top')],
  ['renaming a missing name', 'ENOENT', ({ fs }) => fs.rename(fs.root, 'none', fs.root, 'new')],
  [
    'moving a directory into itself',
    'EINVAL',
    ({ fs, at }) => fs.rename(fs.root, 'etc', at('etc/app'), 'x'),
  ],
  [
    'moving a file over its ancestor',
    'ENOTEMPTY',
    ({ fs, at }) => fs.rename(at('etc/app'), 'config', fs.root, 'etc'),
  ],
])('%s fails with %s', (_, errno, work) => {
  expect(errnoOf(() => work(mount()))).toBe(errno);
});

describe('after its removal', () => {
  test.each(['empty', 'new'])('the directory %s takes no new entries', (name) => {
    const { fs, at, make } = mount();
    make('new', 'dir', at('etc'));
    const dir = at(`etc/${name}`);
    fs.rmdir(at('etc'), name);
    const attempts = [
      () => make('x', 'file', dir),
      () => fs.link(at('top'), dir, 'x'),
      () => fs.rename(fs.root, 'top', dir, 'x'),
    ];
    expect(attempts.map(errnoOf)).toEqual(['ENOENT', 'ENOENT', 'ENOENT']);
  });

  test.each([
    ['etc/app', 'config', 'unlink'],
    ['etc', 'empty', 'rmdir'],
  ] as const)("the image's %s/%s is a whiteout, which blocks its copy-up", (dir, name, remove) => {
    const { fs, at } = mount();
    const open = at(`${dir}/${name}`);
    fs[remove](at(dir), name);
    const whiteout = (at(dir) as UnionInode).upper?.children?.get(name);
    expect(whiteout).toMatchObject({ type: 'char', rdev: 0, mode: 0 });
    expect(errnoOf(() => fs.setAttributes(open, { mode: 0o700 }))).toBe('EEXIST');
  });

  test("an open file can be written, but can't get a name again", () => {
    const { fs, make, disk } = mount();
    const file = make('new');
    fs.unlink(fs.root, 'new');
    fs.write(file, 0, encodeUtf8('data'));
    expect([fs.stat(file).size, disk.usedBytes]).toEqual([4, 0]);
    expect(errnoOf(() => fs.link(file, fs.root, 'again'))).toBe('ENOENT');
  });
});

describe('the writable layer', () => {
  /** A mount with 4 bytes of data and 96 preallocated bytes in the file "new". */
  function written() {
    const mounted = mount();
    const file = mounted.make('new');
    mounted.fs.write(file, 0, encodeUtf8('data'));
    mounted.fs.allocate(file, 100);
    return { ...mounted, file };
  }
  const space = ({ usedBytes, storedBytes }: Disk) => [usedBytes, storedBytes];

  test("takes the node's disk space until a file's last name is gone", () => {
    const { fs, file, disk } = written();
    expect(fs.usage()).toEqual({ totalBytes: DISK_BYTES, freeBytes: DISK_BYTES - 100 });
    expect([fs.upperBytes(), fs.upperBlocks()]).toEqual([100, 2 * 4096]);
    fs.link(file, fs.root, 'other');
    fs.unlink(fs.root, 'new');
    expect(space(disk)).toEqual([100, 4]);
    fs.unlink(fs.root, 'other');
    expect(space(disk)).toEqual([0, 0]);
  });

  test("counts a new or copied symbolic link with its target's length", () => {
    const { fs, at } = mount([new LayerBuilder(IMAGE_US).symlink('/old', 'abc').build()]);
    fs.create(fs.root, 'new', { type: 'symlink', target: 'defg', ...OWNER });
    fs.setAttributes(at('old'), { uid: 1 });
    expect(fs.upperBytes()).toBe(7);
  });

  test('frees its space when it is released', () => {
    const { fs, file, disk } = written();
    fs.release();
    fs.write(file, 0, encodeUtf8('more data'));
    expect(space(disk)).toEqual([0, 0]);
  });

  test('moves to the disk and the clock of a rebooted node', () => {
    const { fs, disk, runtime, make } = written();
    const rebooted = new Disk(DISK_BYTES);
    fs.rebind(new WallClock(runtime, 900), rebooted, undefined);
    expect([space(disk), space(rebooted)]).toEqual([
      [0, 0],
      [100, 4],
    ]);
    expect(fs.stat(make('later')).mtimeUs).toBe(900);
  });
});

test.each(['write', 'truncate'])(
  'a %s wakes who watched the file before or after copy-up',
  (how) => {
    const { fs, at } = mount();
    const woken: string[] = [];
    fs.watch(at('top')).add({ wakeUp: () => woken.push('before') });
    fs.openInode(at('top'), true);
    fs.watch(at('top')).add({ wakeUp: () => woken.push('after') });
    if (how === 'write') fs.write(at('top'), 0, encodeUtf8('x'));
    else fs.truncate(at('top'), 0);
    expect(woken.sort()).toEqual(['after', 'before']);
  },
);
