/** Downloads and grade sheets in the layouts of Moodle and Canvas, and a gradebook of any size. */
import { strToU8, zipSync } from 'fflate';
import { NO_CELL, type Assignment } from '../../labs/class/index.ts';
import { Gradebook } from '../../labs/gradebook/index.ts';

/** A class list, as "First Last". IDs follow from the positions in it. */
type Roster = readonly string[];
type Uploads = Readonly<Record<string, string | Uint8Array>>;

/** Moodle numbers the participants of each assignment separately. */
const participant = (week: number, student: number) => 1000 * week + student;
const sortable = (name: string) => name.replace(/(.*) (.*)/, '$2, $1');
const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;
const csv = (lines: readonly string[]) => Buffer.from(`\ufeff${lines.join('\n')}\n`);

export function zipOf(uploads: Uploads, pathOf = (name: string) => name): Buffer {
  const entries = Object.entries(uploads).map(
    ([name, content]) =>
      [pathOf(name), typeof content === 'string' ? strToU8(content) : content] as const,
  );
  return Buffer.from(zipSync(Object.fromEntries(entries)));
}

export const moodleZip = (roster: Roster, week: number, uploads: Uploads): Buffer =>
  zipOf(
    uploads,
    (name) => `${name}_${participant(week, roster.indexOf(name))}_assignsubmission_file/work.json`,
  );

export const canvasZip = (roster: Roster, uploads: Uploads): Buffer =>
  zipOf(uploads, (name) => {
    const slug = sortable(name)
      .toLowerCase()
      .replace(/[^\p{L}\d]/gu, '');
    return `${slug}_${500 + roster.indexOf(name)}_9001_work.json`;
  });

/** The maximum grade is 100. */
export const moodleWorksheet = (roster: Roster, week: number): Buffer =>
  csv([
    'Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"',
    ...roster.map(
      (name, i) =>
        `"Participant ${participant(week, i)}",${quoted(name)},s${i}@example.org,Submitted,,100.00,Yes,-,-,`,
    ),
  ]);

/** Each assignment is worth 10 points, and its heading is "TITLE (71)", "TITLE (72)" and so on. */
export const canvasSheet = (roster: Roster, titles: readonly string[]): Buffer =>
  csv([
    `Student,ID,SIS Login ID,Section,${titles.map((title, i) => quoted(`${title} (${71 + i})`)).join(',')},Current Score`,
    `    Points Possible,,,,${'10.00,'.repeat(titles.length)}(read only)`,
    ...roster.map(
      (name, i) => `${quoted(sortable(name))},${500 + i},s${i},A,${','.repeat(titles.length)}`,
    ),
  ]);

/** A gradebook with invented results, in which every tenth step failed. */
export function largeGradebook(assignment: Assignment, students: number, weeks: number): Gradebook {
  const book = new Gradebook();
  const error = {
    command: 'docker logs wb',
    message: 'Error response from daemon: No such container: wb',
    at: 1,
  };
  for (let week = 1; week <= weeks; week++) {
    const of = book.addAssignment({
      ...assignment,
      id: `homework${week}`,
      title: `Week ${week}`,
    }).id;
    for (let i = 0; i < students; i++) {
      const name = `Student ${i + 1}`;
      const number = String(participant(week, i));
      const id = number.padStart(64, '0');
      const submission = { name, checksum: id, handedIn: new Date(0).toISOString() };
      const file = `week.zip/${name}_${number}_assignsubmission_file/work.json`;
      book.put({
        kind: 'upload',
        of,
        id,
        file,
        submission,
        uploader: { lms: 'moodle', id: number, name },
      });
      const cells = book.pointsOf(assignment).map((_, step) => {
        const cell = {
          ...NO_CELL,
          state: 'passed',
          seconds: 20 + i,
          at: 60_000_000 * step,
        } as const;
        return (i + week + step) % 10 === 0 ? ({ ...cell, state: 'failed', error } as const) : cell;
      });
      book.addResult(of, book.rulesOf(of), {
        id,
        cells,
        notes: [],
        signatures: [number],
        missingBuilds: [],
        isOutOfTime: false,
      });
    }
  }
  return book;
}
