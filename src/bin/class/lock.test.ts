import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { scratchFolder } from '../../testing/compatibility/commands.ts';
import { openBook, readBook } from './book-on-disk.ts';
import { lockFile } from './lock.ts';
import { ClassStore } from './store.ts';

const refuse = (holder: string) => {
  throw new Error(holder);
};

/** Node's arguments for a program that locks `path`, or prints the holder and exits. */
const locking = (path: string, rest = '') => [
  '--expose-gc',
  '--input-type=module',
  '-e',
  `const { lockFile } = await import('./src/bin/class/lock.ts');
  await lockFile(process.argv[1], (holder) => { console.log(holder); process.exit(); });
  ${rest}`,
  path,
];

it('refuses a second class while the first is suspended, but not once it is killed', async () => {
  const folder = scratchFolder();
  const rest = `
    await new Promise(setImmediate);
    gc();
    await new Promise(setImmediate);
    console.log('locked');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;
  const first = spawn(process.execPath, locking(join(folder, 'class.json'), rest));
  onTestFinished(() => void first.kill('SIGKILL'));
  await once(first.stdout, 'data');
  if (process.platform !== 'win32') first.kill('SIGSTOP');
  await expect(ClassStore.open(folder)).rejects.toThrow(
    `Another class server (process ${first.pid} on ${hostname()}) is using`,
  );
  first.kill('SIGKILL');
  await once(first, 'exit');
  const store = await ClassStore.open(folder);
  await store.save();
  store.close();
  expect(readdirSync(folder).sort()).toEqual(['.class.json.lock.db', '.gitignore', 'class.json']);
});

it('holds against this process, and then still against another, without a warning', async () => {
  const path = join(scratchFolder(), 'book');
  const holder = `process ${process.pid} on ${hostname()}`;
  const earlier = await lockFile(path, refuse);
  earlier.release();
  const lock = await lockFile(path, refuse);
  earlier.release();
  await expect(lockFile(path, refuse)).rejects.toThrow(holder);
  const other = spawnSync(process.execPath, locking(path), { encoding: 'utf8' });
  lock.release();
  expect(other).toMatchObject({ stdout: `${holder}\n`, stderr: '' });
});

it('makes a second writer of a gradebook wait, and keeps the records of both', async () => {
  const folder = scratchFolder();
  const path = join(folder, 'book.jsonl');
  const told = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => told.mockRestore());
  const first = await openBook(path);
  const waiting = openBook(path);
  await expect.poll(() => told.mock.calls.join()).toMatch('Waiting for another command');
  first.book.changeSettings('week1', { term: 'Spring' });
  first.release();
  const second = await waiting;
  second.book.changeSettings('week2', { term: 'Fall' });
  second.release();
  expect(['week1', 'week2'].map((id) => readBook(path).termOf(id))).toEqual(['Spring', 'Fall']);
  expect(readdirSync(folder).sort()).toEqual(['.book.jsonl.lock.db', 'book.jsonl']);
});

it.each([
  ['1.5.0 on this computer', '.book.lock', `process ${process.pid} on ${hostname()}, port 65531`],
  ['1.5.0 on another computer', '.book.lock', 'process 1 on elsewhere, port 1'],
  ['a process whose ID was reused', '.book.lock.txt', `process ${process.ppid} on ${hostname()}`],
  ['another computer', '.book.lock.txt', 'process 1 on elsewhere'],
])("isn't blocked by what %s left", async (_, name, text) => {
  const folder = scratchFolder();
  writeFileSync(join(folder, name), text);
  const lock = await lockFile(join(folder, 'book'), refuse);
  expect(() => lock.check()).not.toThrow();
  lock.release();
});

it.each([
  ['is missing', undefined, 'unknown process'],
  ['is empty', '', 'unknown process'],
  ["is a killed process's", `process ${2 ** 30} on ${hostname()}`, 'unknown process'],
  ["is another computer's", `process ${2 ** 30} on pc2`, `process ${2 ** 30} on pc2`],
])('stays locked, and names no wrong holder, if the note %s', async (_, text, holder) => {
  const folder = scratchFolder();
  const note = join(folder, '.class.json.lock.txt');
  const store = await ClassStore.open(folder);
  if (text === undefined) rmSync(note);
  else writeFileSync(note, text);
  await expect(ClassStore.open(folder)).rejects.toThrow(`Another class server (${holder}) is`);
  store.close();
});

it("names the cause if it can't lock", async () => {
  await expect(openBook(join(scratchFolder(), 'missing/book'))).rejects.toThrow(
    /^Can't write .*missing.*: ENOENT: no such file or directory$/,
  );
});

it("stops writing when a computer that can't see the lock has taken it too", async () => {
  const folder = scratchFolder();
  const note = join(folder, '.book.lock.txt');
  const { book, release } = await openBook(join(folder, 'book'));
  writeFileSync(note, 'process 1 on elsewhere');
  expect(() => book.changeSettings('week1', { term: 'Spring' })).toThrow('was lost');
  release();
  expect(readFileSync(note, 'utf8')).toBe('process 1 on elsewhere');
});
