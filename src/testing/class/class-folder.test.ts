/** The gradebook in a live class's folder, with the page's own side of the exchange. */
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openBook, readBook } from '../../bin/class/book-on-disk.ts';
import { runGrades } from '../../bin/class/grades.ts';
import { startClass } from '../../bin/class/server.ts';
import { ClassStore } from '../../bin/class/store.ts';
import { BOOK_PATH, NO_CELL, readSubmission, writeSubmission } from '../../labs/class/index.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { FolderCopy } from '../../ui/class/gradebook/folder-copy.ts';
import { outputOf, scratchFolder } from '../compatibility/commands.ts';
import { goldenPath } from '../compatibility/golden.ts';
import { pagesOf, tableOf, WEEK1 } from './invented-book.ts';

let folder: string;
let store: ClassStore;
let server: Awaited<ReturnType<typeof startClass>>;
const file = () => join(folder, 'gradebook.jsonl');
const onDisk = () => tableOf(readBook(file()));

async function start(): Promise<void> {
  store = new ClassStore(folder);
  server = await startClass(store, { host: '127.0.0.1', port: 0 });
}

beforeEach(async () => {
  folder = scratchFolder();
  await start();
  store.state.students = ['Ann', 'Bo'].map((name) => ({ id: name, name, token: `${name}Token` }));
  await server.classroom.assign(WEEK1);
});
afterEach(() => server.close());

const post = (body: string, token = store.state.secret) =>
  fetch(new URL(BOOK_PATH, server.teacherLink), {
    method: 'POST',
    body,
    headers: { authorization: `Bearer ${token}` },
  });

async function send(message: gradebook.ToFolder) {
  const response = await post(JSON.stringify(message));
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as gradebook.FromFolder;
}

class Browser {
  readonly book = new gradebook.Gradebook();
  private readonly texts = new Map<string, string>();
  private copy = this.reload();

  reload(): FolderCopy {
    const { book, texts } = this;
    const stored = (key: string) => texts.get(key) ?? null;
    const copy = new FolderCopy(book, { stored, store: (...all) => texts.set(...all) }, send);
    book.onChange = (...change) => copy.note(change);
    return (this.copy = copy);
  }

  async exchange(): Promise<string[]> {
    const { assignment, students } = store.state;
    await this.copy.exchange({ assignments: new Set(assignment && [assignment.id]), students });
    return this.book.latest ? tableOf(this.book) : [];
  }

  grade(name: string, seat?: string, assignment = WEEK1): void {
    const { book } = this;
    const { id: of } = book.addAssignment(assignment);
    const text = writeSubmission(assignment, name, [], new Date(seat ? 2 : 1));
    const submission = readSubmission(text);
    gradebook.fileUploads(book, { accepted: [{ file: 'work', submission, seat }] }, [assignment]);
    const cells = [NO_CELL, NO_CELL, NO_CELL];
    const rest = { trail: name, signatures: [], notes: [], missingBuilds: [], isOutOfTime: false };
    book.addResult(of, book.rulesOf(of), { id: submission.checksum, cells, ...rest });
  }

  row(name: string) {
    return pagesOf(this.book)[0]!.rows.find((each) => each.name === name)!;
  }

  correct(name: string, step: number, points: number): void {
    gradebook.correct(this.book, pagesOf(this.book)[0]!, this.row(name), step, points);
  }
}

async function twoBrowsers() {
  const one = new Browser();
  const two = new Browser();
  one.grade('Ann', 'Ann');
  one.grade('Bo', 'Bo');
  await one.exchange();
  await two.exchange();
  return [one, two] as const;
}

test('two browsers merge value by value, and an empty one gets everything after a restart', async () => {
  const [one, two] = await twoBrowsers();
  await server.close();
  one.correct('Ann', 0, 1);
  two.correct('Ann', 1, 0.5);
  gradebook.rename(two.book, two.row('Bo'), 'Bo Li');
  await expect(one.exchange()).rejects.toThrow('fetch failed');
  await start();
  await one.exchange();
  const all = ['Ann|1.5', 'Bo Li|0'];
  for (const each of [two, one, new Browser()]) expect(await each.exchange()).toEqual(all);
  expect(await outputOf(() => runGrades([file()]))).toMatch(/^Ann +1\.5 /m);
  if (process.platform !== 'win32') expect(statSync(file()).mode & 0o777).toBe(0o600);
});

test('a removal outlasts a reload and a restart, and a backup undoes it', async () => {
  const [one, two] = await twoBrowsers();
  one.correct('Bo', 0, 1);
  const backup = one.book.records;
  await one.exchange();
  await server.close();
  gradebook.removeRows(one.book, WEEK1.id, [one.row('Bo')]);
  await start();
  one.reload();
  expect(await one.exchange()).toEqual(['Ann|0']);
  expect(readFileSync(file(), 'utf8')).not.toContain('"Bo"');
  await server.close();
  await start();
  expect(await two.exchange()).toEqual(['Ann|0']);
  one.book.merge(backup);
  for (const each of [one, two]) expect(await each.exchange()).toEqual(['Ann|0', 'Bo|1']);
  two.book.removeAssignment(WEEK1.id);
  for (const each of [two, one]) expect(await each.exchange()).toEqual([]);
  expect(readBook(file()).records).toEqual([]);
});

test('the folder has nothing of another class, a removed student or a removed assignment', async () => {
  const [one] = await twoBrowsers();
  one.grade('Ann');
  one.grade('Zoe', 'seatInAnotherClass');
  one.grade('Zoe');
  one.correct('Zoe', 0, 1);
  gradebook.rename(one.book, one.row('Zoe'), 'Zoe Fox');
  one.grade('Yan', undefined, { ...WEEK1, id: 'otherclass12', title: 'Zoology' });
  await one.exchange();
  await send({ since: '', records: one.book.records, edits: {} });
  expect(readFileSync(file(), 'utf8')).not.toMatch(/Zoe|Yan|Zoology/);
  await server.classroom.fromTeacher({ type: 'remove', id: 'Ann' });
  expect(onDisk()).toEqual(['Bo|0']);
  await one.exchange();
  expect(onDisk()).toEqual(['Bo|0']);
  await server.classroom.fromTeacher({ type: 'withdraw', id: WEEK1.id });
  await one.exchange();
  expect(readBook(file()).records).toEqual([]);
  expect(pagesOf(one.book)[0]!.rows.map(({ name }) => name)).toEqual(['Ann', 'Bo', 'Zoe Fox']);
});

test('only the teacher’s secret reads or writes it, and only valid records', async () => {
  await twoBrowsers();
  const empty = { since: '', records: [], edits: {} };
  for (const token of ['', 'AnnToken', store.state.code])
    expect((await post(JSON.stringify(empty), token)).status).toBe(403);
  for (const body of ['{', JSON.stringify({ ...empty, records: [{ kind: 'points' }] })])
    expect((await post(body)).status).toBe(400);
  expect(onDisk()).toEqual(['Ann|0', 'Bo|0']);
});

test('a file that is damaged, in use or unwritable is named and left alone, until it is fixed', async () => {
  const [one] = await twoBrowsers();
  one.correct('Ann', 0, 1);
  const command = await openBook(file());
  command.book.changeSettings(WEEK1.id, { points: { 0: 4 } });
  await expect(one.exchange()).rejects.toThrow('Another command');
  command.release();
  expect(await one.exchange()).toEqual(['Ann|4', 'Bo|0']);
  one.correct('Bo', 0, 2);
  writeFileSync(file(), 'notes');
  await expect(one.exchange()).rejects.toThrow('gradebook.jsonl: This file isn’t');
  expect(readFileSync(file(), 'utf8')).toBe('notes');
  rmSync(file());
  mkdirSync(file());
  await expect(one.exchange()).rejects.toThrow('gradebook.jsonl');
  rmSync(file(), { recursive: true });
  await one.exchange();
  expect(onDisk()).toEqual(['Ann|4', 'Bo|2']);
});

test('a change past the size limit is refused whole', { tags: ['slow'] }, async () => {
  const [one] = await twoBrowsers();
  const before = readFileSync(file(), 'utf8');
  const text = 'x'.repeat(gradebook.BOOK_MAX_BYTES);
  gradebook.comment(one.book, pagesOf(one.book)[0]!, one.row('Ann'), text);
  await expect(store.book.exchange('', one.book.records, {})).rejects.toThrow('up to 100 MB');
  expect(readFileSync(file(), 'utf8')).toBe(before);
});

test('a folder’s gradebook opens, with its removals and its open question', async () => {
  writeFileSync(file(), readFileSync(goldenPath('samples', 'gradebook-class-folder.jsonl')));
  expect(await new Browser().exchange()).toEqual(['Ann|2', 'Cy|', 'Ed|0']);
  expect((await send({ since: '', records: [], edits: {} })).removed).toHaveLength(2);
  expect(await outputOf(() => runGrades([file()]), 1)).toMatch(/^Cy +- /m);
});
