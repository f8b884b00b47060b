/** The teacher's forms: assignments, exams, corrections, a course's term and the live class. */
import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { strToU8, zipSync } from 'fflate';
import { beforeEach, expect, test } from 'vitest';
import {
  answer,
  click,
  downloaded,
  enter,
  expectAlert,
  expectText,
  FakeSocket,
  field,
  fill,
  textsOf,
  upload,
  user,
  valueOf,
  visited,
} from '../../../testing/dom.ts';
import {
  NO_CELL,
  readAssignment,
  type Assignment,
  type Cell,
  type LiveStudent,
  type ToTeacher,
} from '../../../labs/class/index.ts';
import { labCard } from '../../../labs/built-in/catalog-index.ts';
import type { Course } from '../../../labs/format/course.ts';
import { NEWEST_LABS } from '../../../labs/released/index.ts';
import { SMALL_EXAM } from '../../../testing/class/small-exam.ts';
import { linkOf } from '../../guide/lab-editor/lab-files.ts';
import { TeacherOverview } from '../course/Plans.tsx';
import { rememberedTerm } from '../term.ts';
import { Assign } from './Assign.tsx';
import { openAssign } from './assign-address.ts';
import { connectClass, useClass } from './class-store.ts';
import { labsAmong } from './dropped-labs.ts';
import { Live } from './Live.tsx';
import { setAssignment } from './teach-store.ts';

const HOMEWORK: Assignment = {
  drydock: 'assignment',
  version: 1,
  id: 'homework1',
  title: 'Homework',
  allowsHints: true,
  allowsSolutions: false,
  labs: [{ files: [['lab.md', SMALL_EXAM]], counted: [0, 1] }],
};
const LINK = 'Link for your students';
const savedAssignment = async () => readAssignment(String(await downloaded('Download file')));

beforeEach(() => {
  localStorage.clear();
  setAssignment(undefined);
  openAssign();
  useClass.setState(useClass.getInitialState());
});

/** A search keeps the list of labs short, and so the test quick. */
async function openForm(search = 'penguin'): Promise<void> {
  render(<Assign />);
  await fill('Search labs', search);
}

test('an assignment has the chosen title, term, steps and help', async () => {
  await openForm();
  await upload('Add your own lab', 'midterm.md', SMALL_EXAM);
  await fill('Title', ' Week 1 ');
  await fill('Term', 'Fall 2027');
  for (const name of ['Files', 'Allow hints', /Do it for me/]) await click(name, 'checkbox');
  await click('Make the assignment');
  await expectText('Hints are off. “Do it for me” is allowed.');
  const made = await savedAssignment();
  expect(made).toMatchObject({
    title: 'Week 1',
    term: 'Fall 2027',
    allowsHints: false,
    allowsWhy: true,
    allowsSolutions: true,
    labs: [{ counted: [0] }],
  });
  await click('Copy link');
  expect(readAssignment(await navigator.clipboard.readText())).toEqual(made);
  await click('Make another assignment');
  expect(await valueOf('Term')).toBe('Fall 2027');
});

/** Opens the page again, with only what the browser has stored. */
function reload(address = '?teach'): void {
  cleanup();
  history.replaceState(null, '', address);
  openAssign();
  render(<Assign />);
}

test('a lab has its summary and a link, and the draft outlasts the page', async () => {
  setAssignment(HOMEWORK);
  render(<Assign />);
  await click('Make another assignment');
  await fill('Search labs', 'your first container');
  const link = screen.getByText('Your first container');
  expect(link.getAttribute('href')).toBe('?lab=01-first-container');
  expect(link.parentElement!.textContent).toContain(labCard('01-first-container')!.summary);
  await click('Add Your first container');
  await upload('Add your own lab', 'midterm.md', SMALL_EXAM);
  await click('Files', 'checkbox');
  await click('Allow hints', 'checkbox');
  await fill('Title', 'Week 2');
  reload('?teach#current');
  fireEvent.click(screen.getByText('Continue your draft'));
  await fill('Search labs', 'penguin');
  await click('Make the assignment');
  expect(await savedAssignment()).toMatchObject({
    title: 'Week 2',
    allowsHints: false,
    labs: [{}, { counted: [0] }],
  });
  reload();
  await expectText('Make another assignment');
});

test('a lab from the editor replaces its earlier version in the draft', async () => {
  const fromEditor = (text: string) =>
    reload(`?teach=assign${linkOf(new Map([['lab.md', text]]))}`);
  fromEditor(SMALL_EXAM);
  await screen.findByText('Files');
  fromEditor(SMALL_EXAM.replace('## Files', '## Folders'));
  await screen.findByText('Folders');
  expect([screen.queryByText('Files'), location.hash]).toEqual([null, '']);
  expect(screen.getByText('Write a lab').getAttribute('href')).toBe('?write&nodes=1');
});

const drop = (...files: File[]) => fireEvent.drop(window, { dataTransfer: { files, items: [] } });

test('a lab that is dropped on Assign is added, and anything else is graded', async () => {
  setAssignment(HOMEWORK);
  render(<Assign />);
  drop(new File([SMALL_EXAM], 'midterm.md'));
  await screen.findByLabelText('Remove Midterm');
  expect(useClass.getState().tab).toBe('assign');
  drop(new File(['name,grade'], 'grades.csv'));
  await waitFor(() => expect(useClass.getState().tab).toBe('grade'));
});

test('folders and zip files have labs, unless they hold students’ work', async () => {
  const pathsIn = async (...files: File[]) => (await labsAmong(files)).map(([path]) => path);
  const zip = (texts: Record<string, string>) => {
    const entries = Object.entries(texts).map(
      ([path, text]) => [path, [...strToU8(text)]] as const,
    );
    const files = Object.fromEntries(
      entries.map(([path, bytes]) => [path, Uint8Array.from(bytes)]),
    );
    return new File([Uint8Array.from(zipSync(files))], 'all.zip');
  };
  const folder = [
    new File([SMALL_EXAM], 'week1/lab.md'),
    new File(['FROM alpine'], 'week1/Dockerfile'),
  ];
  expect(await pathsIn(...folder)).toEqual(['week1/']);
  expect(await pathsIn(zip({ 'a/lab.md': SMALL_EXAM }))).toEqual(['all.zip/a/']);
  const work = { 'notes.md': SMALL_EXAM, 'al.json': '{"drydock": "submission"}' };
  expect(await pathsIn(zip(work))).toEqual([]);
});

test('the form refuses an empty assignment, and a lab without goals', async () => {
  await openForm();
  await expectText('No lab matches.');
  await upload('Add your own lab', 'midterm.md', SMALL_EXAM);
  await click('Remove Midterm');
  await click('Make the assignment');
  await expectAlert(/add 1 to \d+ labs/);
  await upload('Add your own lab', 'text.md', '---\nformat: 2\ntitle: Text\n---\n## Read\n\nText.');
  await expectAlert('“Text” has no check or question to grade');
});

test('a built-in lab gets a short link, unless its text is included', async () => {
  await openForm('publish a port');
  await user.selectOptions(await field('Learning path'), 'Practice tasks');
  await click('Add Publish a port');
  await screen.findByRole('group', { name: 'Publish a port' });
  await click('Make the assignment');
  const short = await valueOf(LINK);
  await click(/Include the labs’ text/, 'checkbox');
  const whole = await valueOf(LINK);
  expect(short.length).toBeLessThan(whole.length / 2);
  expect(readAssignment(whole).title).toBe('Publish a port');
});

test('an exam warns of public solutions, and only its teacher’s copy has the key', async () => {
  await openForm('vote twice');
  await click('Add Vote twice');
  await click('Make this an exam', 'checkbox');
  await expectText('Anyone can look up the solutions');
  expect(screen.queryByLabelText('Allow hints')).toBeNull();
  await click('Remove Vote twice');
  // Without commands, there are no variants to try on a cluster.
  await upload('Add your own lab', 'quiz.md', SMALL_EXAM.replace(/## Serve.*(?=## Files)/s, ''));
  await field('Files');
  await click('Make the assignment');
  expect(String(await downloaded('Download the teacher’s copy'))).toMatch(/\[x\].*classified/s);
  const copy = await savedAssignment();
  expect(copy.exam).toBe('student');
  expect(JSON.stringify(copy)).not.toMatch(/classified|\[x\]/);
  expect(readAssignment(await valueOf(LINK))).toEqual(copy);
});

test('a correction keeps the assignment’s ID, and a new term gets another', async () => {
  setAssignment(HOMEWORK);
  render(<Assign />);
  await click('Correct a lab');
  await fill('Text of the lab', SMALL_EXAM.replace(/## Files.*/s, ''));
  await click('Save the correction');
  await expectAlert('step');
  await fill('Text of the lab', SMALL_EXAM.replace('[x]', '[ ]').replace('[ ]', '[x]'));
  await click('Save the correction');
  await expectText(/The lab is corrected.*Answers that were right before still count/);
  const { id, labs } = await savedAssignment();
  expect([id, labs[0]!.files[0]![1]]).toEqual([
    HOMEWORK.id,
    expect.stringContaining('[x] Into the image'),
  ]);

  await click('Reuse in a new term');
  await enter('Name of the new term', 'Fall 2028');
  await expectText('This is the new term’s assignment.');
  const next = await savedAssignment();
  expect(next.term).toBe('Fall 2028');
  expect(next.id).not.toBe(id);
});

test('a course hides its link until a changed term is set', async () => {
  const course: Partial<Course> = { id: 'ops', title: 'Ops', term: 'Spring', weeks: [], plan: [] };
  render(<TeacherOverview course={course as Course} />);
  expect(await valueOf(LINK)).toMatch(/\?course=ops&term=Spring$/);
  await expectText('This link works only on your computer');
  expect(screen.getByText(/^Start over/).getAttribute('href')).toContain(`release=${NEWEST_LABS}`);
  await fill('Term', 'Fall');
  expect(screen.queryByLabelText(LINK)).toBeNull();
  await click('Set the term');
  expect(visited).toHaveBeenCalledWith('?course=ops&term=Fall&release=auto&plan');
  expect(rememberedTerm()).toBe('Fall');
});

const ANN: LiveStudent = { id: 'ann', name: 'Ann', isOnline: true, status: undefined };

function openClass(students = [ANN]): FakeSocket {
  history.replaceState(null, '', '?teach#secret');
  connectClass();
  FakeSocket.latest.receive({
    type: 'class',
    code: 'ABC-DEF',
    address: 'http://class.test/join',
    otherAddresses: [],
    formerAddress: undefined,
    assignment: HOMEWORK,
    earlier: [],
    students,
  } satisfies ToTeacher);
  render(<Live live={useClass.getState().live!} />);
  return FakeSocket.latest;
}

test('the teacher sends a message, a fault, a hint and a request', async () => {
  const server = openClass();
  expect([server.url, location.hash]).toEqual([expect.stringMatching(/\?secret$/), '']);
  await click('Message everyone');
  await enter('Message to everyone', 'Five more minutes');
  await click('Send a fault to everyone');
  await click('Crash node1', 'menuitem');
  expect(textsOf('status')).toEqual(expect.arrayContaining(['Sent.']));
  await click(/Ann/);
  await enter('Hint for Ann', 'Check the port');
  await click('Ask to show this cluster');
  await expectText('Waiting for Ann to agree…');
  expect(server.sent).toEqual([
    { type: 'message', text: 'Five more minutes' },
    { type: 'fault', text: 'crash node1' },
    { type: 'message', text: 'Check the port', to: 'ann' },
    { type: 'ask', id: 'ann' },
  ]);
  server.receive({ type: 'run', id: 'ann' });
  await expectText('Ann didn’t share the cluster.');
});

test('a double click doesn’t remove a student, and the question names the work', async () => {
  const server = openClass();
  await click(/Ann/);
  await user.dblClick(await screen.findByRole('button', { name: 'Remove from the class' }));
  expect(server.sent).toEqual([]);
  expect(await answer('Remove and delete work')).toContain('all their work on this computer');
  expect(server.sent).toEqual([{ type: 'remove', id: 'ann' }]);
});

test('a fault reports whom it reached, and why not the others', async () => {
  const names = ['Ann', 'Ben', 'Cy', 'Di', 'Ed'];
  const server = openClass(
    names.map((name) => ({ ...ANN, id: name, name, isOnline: name !== 'Ed' })),
  );
  server.receive({ type: 'fault', text: 'crash node2', students: names });
  const answer = (id: string, kind: string, error?: string) =>
    server.receive({ type: 'outcome', id, outcome: { kind, error } });
  answer('Ann', 'applied');
  // Her second tab.
  answer('Ann', 'no-lab');
  answer('Ben', 'failed', 'no such node');
  answer('Cy', 'no-lab');
  await expectText(
    '“chaos crash node2” applied to 1 of 5 students. Failed for Ben: “no such node” · No lab is open: Cy · No answer yet: Di · Offline: Ed',
  );
});

test('each name has the student’s step, and says who is stuck', async () => {
  const passed: Cell = { ...NO_CELL, state: 'passed' };
  const stuck: Cell = { ...NO_CELL, state: 'working', seconds: 360 };
  const student = (name: string, cells: Cell[], current?: number): LiveStudent => ({
    id: name,
    name,
    isOnline: name !== 'Cy',
    status: { assignment: HOMEWORK.id, cells, current, hasHandUp: false, nodes: [] },
  });
  openClass([
    student('Ann', [passed, stuck]),
    student('Ben', [passed, passed], 0),
    student('Cy', [stuck]),
  ]);
  expect(textsOf('rowheader')).toEqual([
    'Ann 2. Files stuck 6 min 1/2',
    expect.stringMatching(/^Ben 1\. Serve.* 2\/2$/),
    expect.not.stringContaining('stuck'),
  ]);
  await user.click(within(screen.getByText(/^Stuck:/)).getByRole('button'));
  expect(await valueOf('Step')).toBe('1');
});

test('a message stays in its field while the server is away', async () => {
  openClass().close();
  await click('Message everyone');
  await enter('Message to everyone', 'Hello');
  await waitFor(() => expect(useClass.getState().trouble).toContain('Nothing was sent.'));
  expect(await valueOf('Message to everyone')).toBe('Hello');
});
