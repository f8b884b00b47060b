/** A gradebook with real uploads and invented results, and short views of it. */
import { Intake, NO_CELL, writeSubmission } from '../../labs/class/index.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { Gradebook } from '../../labs/gradebook/index.ts';
import { assignmentOf } from './scripted-student.ts';
import { SMALL_LAB } from './small-lab.ts';

export const WEEK1 = { ...assignmentOf([[['lab.md', SMALL_LAB]]]), title: 'Week 1' };
export const WEEK2 = { ...WEEK1, id: 'homework2', title: 'Week 2' };
export const ROSTER = ['Ana Núñez', 'Bo Li', 'Cy Fox', 'Di Ray'];

/** A submission whose hand-in time, in milliseconds, says how many steps `bookOf` passes. */
export const work = (name: string, passed: number, assignment = WEEK1) =>
  writeSubmission(assignment, name, [], new Date(passed));

/** Files the uploads, and invents their results. grade.test.ts has real replays. */
export async function bookOf(files: Record<string, string | Uint8Array>, book = new Gradebook()) {
  const intake = new Intake();
  for (const [name, content] of Object.entries(files))
    await intake.add({ name, size: content.length, read: async () => Buffer.from(content) });
  const assignments = [WEEK1, WEEK2].map((each) => book.addAssignment(each));
  const { accepted, refused, misfiled } = gradebook.fileUploads(book, intake, assignments);
  for (const { submission } of accepted) {
    const { checksum: id, handedIn } = submission;
    const assignment = assignments.find((each) => book.accepts(each.id, submission.assignment))!.id;
    const cells = [0, 1, 2].map((i) =>
      i < Date.parse(handedIn) ? ({ ...NO_CELL, state: 'passed' } as const) : NO_CELL,
    );
    book.addResult(assignment, book.rulesOf(assignment), {
      id,
      cells,
      notes: [],
      signatures: [],
      missingBuilds: [],
      isOutOfTime: false,
    });
  }
  return Object.assign(book, { refused, misfiled });
}

export const pagesOf = (book: Gradebook) => gradebook.pagesOf(book, '');
export const rowsOf = (book: Gradebook, page = 0) =>
  pagesOf(book)[page]!.rows.map(({ name, points, notes }) => [name, points, ...notes]);
export const studentsOf = (book: Gradebook) => gradebook.studentsOf(book, pagesOf(book));
export const tableOf = (book: Gradebook) =>
  studentsOf(book).map(({ name, points }) => [name, ...points].join('|'));

/** `max` is the teacher's answer if the sheet gives no maximum for the first week. */
export function filled(book: Gradebook, content: string | Uint8Array, max?: number) {
  const sheet = gradebook.readLmsSheet(Buffer.from(content));
  const pages = pagesOf(book);
  const maximums = new Map(max === undefined ? [] : [[WEEK1.id, max]]);
  const placement = gradebook.placementIn(sheet, pages);
  const { text, findings } = gradebook.fillSheet(sheet, pages, placement, maximums);
  const lines = text.slice(1, -2).split('\r\n');
  return {
    lines,
    found: findings.map((each) => ('name' in each ? `${each.kind} ${each.name}` : each.kind)),
  };
}
