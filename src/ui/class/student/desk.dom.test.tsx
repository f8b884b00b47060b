/** A student's dialog: opening an assignment, handing it in, and joining a class. */
import { act, render, waitFor } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import {
  answer,
  click,
  dialog,
  downloaded,
  enter,
  expectAlert,
  expectText,
  FakeSocket,
  fetched,
  field,
  fill,
  textsOf,
  upload,
  valueOf,
} from '../../../testing/dom.ts';
import { studentCopy, type Assignment, type Part } from '../../../labs/class/index.ts';
import { REFUSED } from '../../../labs/class/protocol.ts';
import { assignmentOf } from '../../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../../testing/class/small-lab.ts';
import { examOf, SMALL_EXAM } from '../../../testing/class/small-exam.ts';
import { readGolden } from '../../../testing/compatibility/golden.ts';
import { endLoading, noteRunLoaded } from '../../lab-state/lab-store.ts';
import { host, startSession } from '../../state/cluster.ts';
import { setDesk, usePage } from '../../state/page-store.ts';
import { Desk } from './Desk.tsx';
import { noteRevision, useDesk } from './desk-store.ts';
import { leaveClass, useLive } from './live.ts';
import { changeWork, forgetAssignment, keptAssignments } from './records.ts';
import { hasUnsavedWork } from './work-file.ts';

const golden = (file: string) => readGolden('5835c5859', 'class', file);

beforeAll(async () => {
  // Taking work from a file waits for the cluster, and for the page's lab.
  await startSession({ nodes: 1, seed: 1, kind: 'inline' });
  endLoading();
  noteRunLoaded();
});
afterAll(() => host().stop());
afterEach(async () => {
  leaveClass();
  useDesk.setState(useDesk.getInitialState());
  for (const { id } of keptAssignments()) await forgetAssignment(id);
});

async function openAssignment(text = golden('assignment.json')): Promise<void> {
  setDesk('open');
  render(<Desk />);
  await dialog('Assignments');
  await upload('Open an assignment file', 'assignment.json', text);
}

test('a damaged assignment is refused', async () => {
  await openAssignment(golden('assignment.json').slice(0, 300));
  await expectAlert('This assignment can’t be opened');
});

test('an assignment asks for a valid name, and remembers it', async () => {
  await openAssignment();
  await dialog('Homework 3');
  await enter('Your name', 'Ann\u0007');
  expect((await field('Your name')).validationMessage).toContain('without control characters');
  await enter('Your name', ' Ann ');
  await expectText(/Working as Ann\..*0 of 5 steps.*0 of 1 step/);
  await click('Change name');
  await enter('Your name', 'Bo');
  await expectText('This browser has the work of Ann. Is Bo another student?');
  await expectText('it counts only after your teacher confirms');
  await click('No, correct my name');
  await click('Other assignments');
  await click(/^Open ?Homework 3/);
  await expectText('Working as Bo.');
});

test('a closed assignment keeps its button, and its place for a reload', async () => {
  await openAssignment();
  await dialog('Homework 3');
  expect(history.state).toMatchObject({ desk: { id: 'jzh25wm4n8qt', isOpen: true } });
  await click('Close');
  expect(usePage.getState()).toMatchObject({ desk: 'closed', deskButton: 'open' });
  expect(history.state).toMatchObject({ desk: { id: 'jzh25wm4n8qt', isOpen: false } });
});

test('a student continues only from their own file, and hands it in again', async () => {
  await openAssignment();
  await enter('Your name', 'Student One');
  await upload('Continue from a file', 'two.json', golden('submissions/two.json'));
  await expectAlert('it has the work of Student Two, and you’re working as Student One');
  await upload('Continue from a file', 'one.json', golden('submissions/one.json'));
  await expectText(/5 of 5 steps.*Your work from the file is now in this browser/);
  const work = String(await downloaded('Hand in'));
  expect(JSON.parse(work)).toMatchObject({ assignment: 'jzh25wm4n8qt', name: 'Student One' });
  await expectText(/Send this file to your teacher\.$/);
  await upload('Continue from a file', 'again.json', work);
  await expectText('Nothing changed');
});

test('the dialog says while there is work that no saved file has', async () => {
  const warning = 'Your latest work is only in this browser';
  await openAssignment();
  await enter('Your name', 'Student One');
  await upload('Continue from a file', 'one.json', golden('submissions/one.json'));
  await expectText('5 of 5 steps');
  expect(await hasUnsavedWork()).toBe(false);
  const [{ terms }] = useDesk.getState().parts as [Part];
  const written = { text: 'Because.', at: 1 };
  changeWork(terms, (work) => ({
    ...work!,
    steps: { ...work!.steps, 0: { ...work!.steps[0]!, written } },
  }));
  act(noteRevision);
  await expectText(warning);
  await downloaded('Hand in');
  await waitFor(() => expect(document.body.textContent).not.toContain(warning));
});

test('a corrected name keeps varied work, also in another browser, but another name doesn’t', async () => {
  const rename = async (name: string) => {
    await click('Change name');
    await enter('Your name', name);
  };
  await openAssignment();
  await enter('Your name', 'Student One');
  await upload('Continue from a file', 'one.json', golden('submissions/one.json'));
  await expectText('5 of 5 steps');
  await rename('Student Two');
  await expectText('starts them over');
  await click('Cancel');
  await rename('Student Oné');
  await click('No, correct my name');
  await expectText(/Working as Student Oné.*5 of 5 steps/);
  const work = String(await downloaded('Hand in'));
  expect(JSON.parse(work)).toMatchObject({ name: 'Student Oné', startedAs: 'Student One' });

  await forgetAssignment('jzh25wm4n8qt');
  await click('Other assignments');
  await upload('Open an assignment file', 'assignment.json', golden('assignment.json'));
  await enter('Your name', 'Student Oné');
  await upload('Continue from a file', 'one.json', work);
  await expectText(/5 of 5 steps.*Your work from the file is now in this browser/);
});

async function join(): Promise<FakeSocket> {
  setDesk('join');
  render(<Desk />);
  await dialog('Join the class');
  await fill('Your name', 'Ann');
  await enter('Join code', 'ABC-DEF');
  await expectText('Joining…');
  expect(FakeSocket.latest.sent).toMatchObject([{ type: 'join', code: 'ABC-DEF', name: 'Ann' }]);
  return FakeSocket.latest;
}

test.each([
  [REFUSED, 'Wrong code.'],
  [1006, 'The connection to the class was lost.'],
])('a connection that closes with %i is explained', async (code, message) => {
  (await join()).onclose!({ code, reason: 'Wrong code.' });
  await expectAlert(message);
});

async function joinWith(earlier: Assignment[]): Promise<FakeSocket> {
  const server = await join();
  const assignment = studentCopy(examOf(SMALL_EXAM, [0, 1]));
  server.receive({ type: 'welcome', token: 'seat', name: 'Ann', seen: 0, assignment, earlier });
  await expectText('Working as Ann');
  return server;
}

test('removing an earlier assignment keeps the seat, and the current one warns that it doesn’t', async () => {
  fetched.mockImplementation(async () => new Response(''));
  const reload = vi.spyOn(location, 'reload').mockReturnValue();
  await joinWith([assignmentOf([[['lab.md', SMALL_LAB]]])]);
  await click('Remove from this browser');
  expect(await answer('Cancel')).toContain('You also leave the class');
  await click('Other assignments');
  await click(/^Open ?Homework/);
  await click('Remove from this browser');
  await answer('Delete my work');
  await waitFor(() => expect(reload).toHaveBeenCalled());
  expect(keptAssignments().map(({ title }) => title)).toEqual(['Midterm']);
  expect([useLive.getState().state, localStorage.getItem('drydock.class')]).toEqual([
    'present',
    '0 seat',
  ]);
});

test('in a class, Hand in says whether the teacher’s computer has the work', async () => {
  fetched.mockImplementation(async () => new Response(''));
  await joinWith([]);
  await downloaded('Hand in');
  await expectText('Your teacher’s computer has your work.');
  const posts = fetched.mock.calls.filter(([, request]) => request?.method === 'POST');
  expect(posts.map(([url]) => url)).toEqual([expect.stringMatching(/\?handed-in$/)]);
  fetched.mockRejectedValue(new Error('offline'));
  await downloaded('Hand in');
  await expectText('Send this file to your teacher.');
});

test('a student in a class gets its exam and the teacher’s messages, and can leave', async () => {
  const server = await join();
  const assignment = studentCopy(examOf(SMALL_EXAM, [0, 1]));
  server.receive({ type: 'welcome', token: 'seat', name: 'Ann', seen: 0, assignment, earlier: [] });
  await dialog('Midterm');
  await expectText(/Working as Ann.*only if your answer is right\. Hints are off\./);
  server.receive({ type: 'notice', notice: { id: 1, text: 'Five more minutes' } });
  await expectAlert('Your teacher: Five more minutes');
  server.receive({ type: 'ask' });
  await click('Decline');
  expect(server.sent).toContainEqual({ type: 'decline' });
  expect(textsOf('alert').join()).not.toContain('asks to show');
  await click('Leave the class');
  await answer('Leave');
  await dialog('Join the class');
  expect(document.body.textContent).not.toContain('Five more minutes');
  expect(await valueOf('Your name')).toBe('');
});
