/** The Grade tab in a live class, whose server has copies of the students' work. */
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { answer, click, expectText, FakeSocket, fetched } from '../../../testing/dom.ts';
import {
  BOOK_PATH,
  COPIES_PATH,
  EXAM_SETTINGS,
  writeSubmission,
  type Assignment,
} from '../../../labs/class/index.ts';
import { pagesOf } from '../../../labs/gradebook/index.ts';
import { SMALL_EXAM } from '../../../testing/class/small-exam.ts';
import { connectClass } from '../teacher/class-store.ts';
import { setAssignment } from '../teacher/teach-store.ts';
import { openGradebook } from './add-files.ts';
import { book } from './book-store.ts';
import { Grade } from './Grade.tsx';

const HOMEWORK: Assignment = {
  drydock: 'assignment',
  version: 1,
  id: 'homework1',
  title: 'Homework',
  allowsHints: true,
  allowsSolutions: false,
  labs: [{ files: [['lab.md', SMALL_EXAM]], counted: [0, 1] }],
};

/** The time of each student's copy on the server. */
const copies = new Map<string, number>();
/** The same for a copy that was handed in before it. */
const handedIn = new Map<string, number>();

let folder = () => Response.json({ version: '1', isWhole: false, records: [], removed: [] });

async function serve(url: string, request?: RequestInit): Promise<Response> {
  expect(request?.headers).toEqual({ authorization: 'Bearer secret' });
  if (url === BOOK_PATH) return folder();
  const [id, name] = url.slice(COPIES_PATH.length).split('/');
  if (name)
    return Response.json(
      [handedIn.get(name) ?? [], copies.get(name)!]
        .flat()
        .map((at) => writeSubmission({ ...HOMEWORK, id: id! }, name, [null], new Date(at))),
    );
  return Response.json(
    [...copies].map(([seat, at]) => ({ seat, name: seat, version: String(at) })),
  );
}

function tellOf(assignment: Assignment, ...earlier: Assignment[]): void {
  const students = ['Ann', 'Ben', 'Cy'].map((name) => ({ id: name, name, isOnline: true }));
  FakeSocket.latest.receive({ type: 'class', assignment, earlier, students });
}

async function openGrade(): Promise<void> {
  cleanup();
  render(<Grade />);
  await expectText(/Collect (class|newer) work/);
  await expectText('No work in the class yet: Cy');
}

/** The name and time of the submission that counts in each row. */
const counted = () =>
  pagesOf(book, '')
    .find(({ assignment }) => assignment.id === HOMEWORK.id)!
    .rows.map(({ name, upload }) => `${name} ${Date.parse(upload.submission!.handedIn)}`);

const expectWork = (...rows: string[]) => waitFor(() => expect(counted()).toEqual(rows));

beforeAll(openGradebook);

test('Grade collects the current assignment’s work, and asks before it changes an earlier one', async () => {
  fetched.mockImplementation(serve);
  history.replaceState(null, '', '?teach#secret');
  connectClass();
  tellOf(HOMEWORK);
  copies.set('Ann', 1).set('Ben', 1);
  await openGrade();
  await expectWork('Ann 1', 'Ben 1');

  await click(/^Ben/);
  await click('Remove this row');
  await answer('Remove row');
  copies.set('Ann', 2);
  await openGrade();
  await expectWork('Ann 2');
  expect(screen.getAllByRole('rowheader')).toHaveLength(1);

  tellOf({ ...HOMEWORK, id: 'homework2' }, HOMEWORK);
  setAssignment(HOMEWORK);
  copies.set('Ann', 3);
  await openGrade();
  await expectWork('Ann 2');
  await click('Collect newer work (1)');
  await expectWork('Ann 3', 'Ben 1');

  // Ben hands in, and then starts over.
  handedIn.set('Ben', 4);
  copies.set('Ben', 5);
  await click('Collect class work');
  await waitFor(() => expect(counted().toSorted()).toEqual(['Ann 3', 'Ben 4', 'Ben 5']));
  handedIn.clear();
});

test('an export names the students whose newer work on an exam isn’t collected', async () => {
  fetched.mockImplementation(serve);
  tellOf({ ...HOMEWORK, ...EXAM_SETTINGS, id: 'midterm12', title: 'Midterm' });
  copies.clear();
  copies.set('Ann', 1);
  cleanup();
  render(<Grade />);
  await expectText('1 submission');
  copies.set('Ann', 2).set('Ben', 2);
  await openGrade();
  await click('Export CSV');
  await expectText('The export lacks newer work on “Midterm” by Ann, Ben.');
  await click('Collect newer work (2)');
  await expectText('2 submissions');
  expect(document.body.textContent).not.toContain('lacks newer work');
});

test('Grade says while the class’s folder can’t be written', async () => {
  fetched.mockImplementation(serve);
  const working = folder;
  folder = () => new Response('Can’t write gradebook.jsonl: ENOSPC', { status: 503 });
  await openGrade();
  await expectText(/can’t be saved in the class’s folder.*ENOSPC/);
  folder = working;
  await openGrade();
  expect(document.body.textContent).not.toContain('ENOSPC');
});
