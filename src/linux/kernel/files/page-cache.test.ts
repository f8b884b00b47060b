import { beforeEach, expect, it } from 'vitest';
import { Runtime, SECOND_US, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { WallClock } from '../wall-clock.ts';
import { MemoryFileSystem } from './memory.ts';
import { PageCache } from './page-cache.ts';

let runtime: Runtime;
let fs: MemoryFileSystem;
let cache: PageCache;

beforeEach(() => {
  runtime = new Runtime(1, 'node1');
  fs = new MemoryFileSystem({ type: 'ext4', dev: 1, clock: new WallClock(runtime, 0) });
  cache = new PageCache(runtime);
});

const find = (name: string) => fs.lookup(fs.root, name);

const ACTIONS: Record<string, (name: string, other: string) => void> = {
  append(name, text) {
    const file = find(name) ?? fs.create(fs.root, name, { type: 'file', mode: 0, uid: 0, gid: 0 });
    cache.noteWrite(file, { describe: () => name }, true);
    fs.write(file, fs.stat(file).size, encodeUtf8(text));
  },
  sync: (name) => cache.sync(find(name)),
  rename(from, name) {
    const moved = find(from)!;
    const replaced = find(name);
    fs.rename(fs.root, from, fs.root, name);
    cache.noteRename(moved, replaced, { dir: fs.root, name }, () => name);
  },
  remove: (name) => fs.unlink(fs.root, name),
  sleep: (seconds) => (runtime.now += Number(seconds) * SECOND_US),
};

it.each([
  ['append a 1', 'a=', 'a'],
  ['append a 1, sync a, append a 2, append b 3, sync b', 'a=1 b=3', 'a'],
  ['append a 1, sleep 20, append a 2, sleep 15', 'a=1', 'a'],
  ['append a 1, sleep 30', 'a=1', ''],
  ['append a 1, remove a', '', ''],
  ['append a 1, sync a, append new 2, sync new, rename new a', 'a=2', ''],
  ['append a 1, sync a, append new 2, rename new a, sync a', 'a=2', ''],
  ['append a 1, sync a, append new 2, rename new a, append new 3, rename new a', 'a=1', 'a'],
  ['append new 1, rename new a, sleep 20, append new 2, rename new a, sleep 15', 'a=1', 'a'],
  ['append new 1, rename new a', '', 'a'],
  ['append a 1, sync a, append a 2, rename a old', 'old=1', 'old'],
])('after "%s", a power cut leaves "%s"', (actions, left, lost) => {
  for (const [verb = '', name = '', other = ''] of actions.split(', ').map((a) => a.split(' ')))
    ACTIONS[verb]!(name, other);
  cache.sweep();
  expect(
    cache
      .files()
      .map(({ path }) => path)
      .join(' '),
  ).toBe(lost);
  cache.lose();
  const files = fs.entries(fs.root).map(({ name }) => {
    return `${name}=${decodeUtf8(fs.read(find(name)!, 0, 9))}`;
  });
  expect(files.join(' ')).toBe(left);
});
