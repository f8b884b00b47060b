/** Two tabs of one student. Neither takes a lock, or looks at the other's changes before it saves. */
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { afterEach, expect, test } from 'vitest';
import { recordWork, withShared, type Assignment } from '../../../labs/class/index.ts';
import { goToStep, noteAnswer, type LabProgress } from '../../../labs/progress/progress.ts';
import { assignmentOf } from '../../../testing/class/scripted-student.ts';
import { examOf, SMALL_EXAM } from '../../../testing/class/small-exam.ts';
import { SMALL_LAB } from '../../../testing/class/small-lab.ts';
import { readGolden } from '../../../testing/compatibility/golden.ts';
import { refreshRecords, write } from './record-storage.ts';
import {
  forgetAssignment,
  keptCells,
  keptRuns,
  ownAssignment,
  WORK,
  type RunWork,
} from './records.ts';
import { TabWork } from './tab-work.ts';

const HOMEWORK = assignmentOf([[['lab.md', SMALL_LAB]]]);
const EXAM = examOf(SMALL_EXAM, [0, 1]);
const partOf = (assignment: Assignment) => ownAssignment(assignment, 'Ann').parts[0]!;
const states = () => keptCells(partOf(HOMEWORK)).map(({ state }) => state);
const runIds = () => keptRuns(partOf(HOMEWORK).terms).map(({ run }) => run);

afterEach(() => Promise.all([HOMEWORK, EXAM].map(({ id }) => forgetAssignment(id))));

let now = 0;

/** A tab with its own guide. `from` is the tab whose run it has copied or reloaded. */
function openTab(run: string, from?: { seen: Record<number, LabProgress> }, assignment = HOMEWORK) {
  const { lab, terms } = partOf(assignment);
  const work = new TabWork(terms, run);
  const seen = { ...from?.seen };
  const change = (step: number, edit: (progress: LabProgress) => LabProgress) => {
    const progress = (seen[step] = edit(seen[step] ?? goToStep(lab, step)));
    work.steps = recordWork(work.steps, { lab, progress, visited: seen, assisted: [] }, ++now);
    work.save(run);
  };
  change(0, (progress) => progress);
  return {
    work,
    seen,
    reset: (step: number) => change(step, () => goToStep(lab, step)),
    pass: (step: number) =>
      change(step, (each) => ({
        ...each,
        results: each.results.map(() => ({ done: true, begun: true })),
      })),
    answer(step: number, choice: number, isRight = true) {
      const part = lab.steps[step]!.parts.findIndex(({ kind }) => kind === 'question');
      change(step, (each) =>
        noteAnswer(lab.steps[step]!, each, part, { answer: [choice], isRight }),
      );
    },
  };
}

test('steps that passed in different tabs all count', () => {
  const first = openTab('a');
  first.pass(0);
  const second = openTab('b', first);
  second.pass(1);
  expect(first.work.isBehind).toBe(true);
  expect(runIds()).toEqual(['b']);
  first.pass(2);
  first.answer(2, 1);
  expect(states()).toEqual(['passed', 'passed', 'passed']);
  expect(runIds()).toEqual(['a', 'b']);
  first.pass(1);
  expect(runIds()).toEqual(['a']);
});

test('a goal in one tab and an answer in the other complete a step, and a wrong try is kept', () => {
  const first = openTab('a');
  const second = openTab('b');
  second.answer(2, 0, false);
  first.pass(2);
  second.answer(2, 1);
  expect(keptCells(partOf(HOMEWORK))[2]).toMatchObject({ state: 'passed', misses: 1 });
});

test('without locks, two tabs can have one run, and still lose nothing', () => {
  const first = openTab('a');
  first.pass(0);
  openTab('a', first).pass(1);
  first.pass(2);
  first.answer(2, 1);
  expect(states()).toEqual(['passed', 'passed', 'passed']);
});

test('a reset still takes a step back after a reload, or in a copy of the run', () => {
  for (const run of ['a', 'copy']) {
    const first = openTab('a');
    first.pass(0);
    openTab(run, first).reset(0);
    expect(states()[0]).toBe('failed');
  }
});

test('a reloaded tab keeps the times of its own run', () => {
  const first = openTab('a');
  const second = openTab('b');
  first.pass(0);
  second.pass(0);
  expect(runIds()).toEqual(['b']);
  expect(openTab('a', first).work.steps[0]!.passedAt).toEqual(first.work.steps[0]!.passedAt);
});

test('in an exam, the first answer counts, whichever tab gave it', () => {
  const first = openTab('a', undefined, EXAM);
  const second = openTab('b', undefined, EXAM);
  second.answer(1, 0);
  first.answer(1, 1);
  first.pass(0);
  first.reset(1);
  openTab('a', first, EXAM).answer(1, 1);
  const runs = keptRuns(partOf(EXAM).terms);
  const answers = runs.flatMap(({ steps }) =>
    Object.values(withShared(steps, runs, true)[1]!.answers),
  );
  expect(answers.map((answer) => answer.first)).toEqual([[0], [0]]);
});

test('in an exam, runs that claim different answers are all graded with one', () => {
  const { steps } = openTab('a', undefined, EXAM).work;
  const runs = [0, 1].map((choice) => ({
    steps: { 1: { ...steps[0]!, answers: { 1: { first: [choice], at: 1 } } } },
  }));
  expect(withShared(runs[1]!.steps, runs, true)[1]!.answers).toEqual(runs[0]!.steps[1].answers);
});

test('the written answer that was edited last counts', () => {
  const first = openTab('a');
  const second = openTab('b');
  second.work.steps = { 0: { ...second.work.steps[0]!, written: { text: 'Because', at: 5 } } };
  second.work.save('b');
  first.pass(0);
  expect(keptRuns(first.work.terms)).toMatchObject([
    { steps: { 0: { written: { text: 'Because' } } } },
  ]);
});

test.each(['7b020bd7', '490d5d50'])('the work that %s stored continues whole', async (release) => {
  const { localStorage: stored } = JSON.parse(readGolden(release, 'browser', 'storage.json')) as {
    localStorage: Record<string, string>;
  };
  const records = Object.entries(stored).filter(([key]) => key.startsWith(WORK));
  expect(records).not.toEqual([]);
  for (const [key, text] of records) {
    const [id = '', variant = '', part] = key.slice(WORK.length).split('.');
    const terms = { ...partOf(HOMEWORK).terms, id, variant, part: Number(part) };
    const { run, steps } = JSON.parse(text) as RunWork;
    await write(key, text);
    new TabWork(terms, run).save(run);
    expect(keptRuns(terms)).toEqual([{ tab: expect.any(String) as string, run, steps }]);
  }
});

test('an open tab doesn’t bring back work that the student has removed', async () => {
  const first = openTab('a');
  await forgetAssignment(HOMEWORK.id);
  first.pass(0);
  expect(runIds()).toEqual([]);
});

test('without localStorage, a change applies to what the database has', async () => {
  const key = `drydock.work.${HOMEWORK.id}..0`;
  const first = openTab('a');
  await refreshRecords();
  const base = await openDB('drydock-student');
  const steps = { 1: { ...first.work.steps[0]!, passedAt: [1] } };
  await base.put('records', { key, text: JSON.stringify({ tab: 'other', run: 'b', steps }) });
  base.close();
  first.pass(0);
  await refreshRecords();
  expect(states()).toEqual(['passed', 'passed', 'none']);
});
