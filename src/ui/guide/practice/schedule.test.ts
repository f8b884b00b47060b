import { expect, test } from 'vitest';
import { LAB_INDEX, labCard } from '../../../labs/built-in/catalog-index.ts';
import type { LabRecord, LabRecords, PracticeRecord } from '../../lab-state/lab-records.ts';
import { dueTasks, taskAfter } from './choose.ts';
import { PLACEMENT } from './links.ts';
import { afterAttempt, dayOf, dueDay } from './schedule.ts';

const day = (number: number, hour = 12) => new Date(2027, 0, 1 + number, hour).getTime();
const DONE: LabRecord = { step: 1, title: '', steps: 1, isDone: true, touched: day(0) };
const tried = (at: number, level: number): LabRecord => ({
  ...DONE,
  practice: { at, level, variation: 1, isUnaided: level > 0 },
});
const dueOn = (records: LabRecords, now: number) => dueTasks(records, now).map(({ id }) => id);

test('the gap grows while a due task is solved unaided, and help resets it', () => {
  let record: PracticeRecord | undefined;
  let today = 0;
  const gaps = [true, true, true, true, false, true].map((isUnaided, i) => {
    record = afterAttempt(record, { at: day(today), variation: i + 1, isUnaided });
    const gap = dueDay(record) - dayOf(record.at);
    today += gap;
    return gap;
  });
  expect(gaps).toEqual([7, 30, 90, 90, 1, 7]);
});

test('repeating a task at once moves it no further', () => {
  const failed = tried(day(0), 0).practice!;
  const again = { at: day(0, 13), isUnaided: true };
  expect(afterAttempt(failed, { ...again, variation: 1 })).toBe(failed);
  expect(afterAttempt(failed, { ...again, variation: 2 })).toMatchObject({ ...again, level: 0 });
});

test("a finished lab's skills are due two days later, and a failed task the next morning", () => {
  const records = { '04-volumes': DONE, '04-networks': { ...DONE, isDone: false } };
  expect(dueOn(records, day(1, 23))).toEqual([]);
  expect(dueOn(records, day(2, 0))).toEqual(['keep-data-in-a-volume', 'mount-a-directory']);
  expect(dueOn({ 'drain-a-node': tried(day(0, 23), 0) }, day(1, 6))).toEqual(['drain-a-node']);
});

test('a day has five tasks, and a failed one comes before the backlog', () => {
  const labs = Object.fromEntries(LAB_INDEX.map(({ id }) => [id, DONE]));
  const records = { ...labs, 'recover-quorum': tried(day(99), 0) };
  expect(dueOn(records, day(100))).toHaveLength(5);
  expect(dueOn(records, day(100))[0]).toBe('recover-quorum');
  expect(dueOn(records, day(99))).toHaveLength(4);
});

test.each([null, 'x', { level: 9 }, { at: 9e15, level: 0, variation: 1, isUnaided: true }])(
  'the corrupt record %j counts as none',
  (practice) => {
    const records = { '01-first-container': DONE, 'publish-a-port': { ...DONE, practice } };
    expect(dueOn(records as LabRecords, day(2))).toEqual(['publish-a-port']);
  },
);

test('every lesson and project ends with a task, and prefers one that is still open', () => {
  const taught = LAB_INDEX.filter(({ kind }) => kind === 'lesson' || kind === 'project');
  expect(taught.filter(({ id }) => !taskAfter(id, {}))).toEqual([]);
  const records = { 'keep-data-in-a-volume': tried(day(0), 1) };
  expect(taskAfter('04-volumes', records)?.id).toBe('mount-a-directory');
});

test('the placement round follows the teaching order', () => {
  const places = PLACEMENT.map((id) => LAB_INDEX.indexOf(labCard(labCard(id)!.requires[0]!)!));
  expect(places[0]).toBe(0);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});
