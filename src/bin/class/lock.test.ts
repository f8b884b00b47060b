import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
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

it('refuses a second class while the first is busy, but not once it is killed', async () => {
  const folder = scratchFolder();
  const program = `
    const { lockFile } = await import('./src/bin/class/lock.ts');
    await lockFile(process.argv[1]);
    console.log('locked');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;
  const node = ['--input-type=module', '-e'];
  const first = spawn(process.execPath, [...node, program, join(folder, 'class.json')]);
  onTestFinished(() => void first.kill('SIGKILL'));
  await once(first.stdout, 'data');
  utimesSync(join(folder, '.class.json.lock'), 0, 0);
  await expect(ClassStore.open(folder)).rejects.toThrow(
    `Another class server (process ${first.pid}`,
  );
  first.kill('SIGKILL');
  await once(first, 'exit');
  await (await ClassStore.open(folder)).save();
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
  expect(readdirSync(folder)).toEqual(['book.jsonl']);
});

it.each([
  [
    'a process whose ID was reused',
    `process ${process.pid} on ${hostname()}, port 65531`,
    Date.now(),
  ],
  ['another computer that stopped refreshing it', 'process 1 on elsewhere, port 1', 0],
  ['a process that was killed before it wrote its name', '', 0],
])('takes over the lock of %s', async (_, holder, refreshed) => {
  const folder = scratchFolder();
  writeFileSync(join(folder, '.book.lock'), holder);
  utimesSync(join(folder, '.book.lock'), new Date(refreshed), new Date(refreshed));
  (await lockFile(join(folder, 'book'), refuse)).release();
  expect(readdirSync(folder)).toEqual([]);
});

it('stops writing when another computer has taken the lock', async () => {
  const folder = scratchFolder();
  const { book, release } = await openBook(join(folder, 'book'));
  writeFileSync(join(folder, '.book.lock'), 'process 1 on elsewhere, port 1');
  expect(() => book.changeSettings('week1', { term: 'Spring' })).toThrow('was lost');
  release();
  expect(readdirSync(folder)).toContain('.book.lock');
});
