/** Benchmark of a large gradebook: opening it in the page, and the work around the replays as a class grows. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Intake, type Assignment } from '../../src/labs/class/index.ts';
import { fileUploads, Gradebook, pagesOf, writeGradebook } from '../../src/labs/gradebook/index.ts';
import { largeGradebook, moodleZip } from '../../src/testing/class/lms-files.ts';
import { handIn } from '../../src/testing/class/scripted-student.ts';
import { servePage, withProfile } from './browser.ts';
import { effort, spread, type Row } from './row.ts';

export async function measureGradebook(assignment: Assignment, folder: string): Promise<Row[]> {
  const students = effort(300, 5);
  const weeks = effort(12);
  const file = join(folder, 'gradebook.jsonl');
  writeFileSync(file, writeGradebook(largeGradebook(assignment, students, weeks).records));
  const { address, close } = await servePage();
  const [fromFile, ...fromBrowser] = await withProfile(async (context) => {
    const page = await context.newPage();
    const visit = async () => {
      await page.goto(`${address}?teach`);
      await page.getByRole('tab', { name: 'Grade' }).click();
    };
    /** The page's clock, once the whole table is painted. */
    const shown = async () => {
      await page.waitForFunction(
        `document.querySelectorAll('.book-table tbody tr').length === ${students}`,
      );
      return page.evaluate<number>(
        'new Promise((done) => requestAnimationFrame(() => done(performance.now())))',
      );
    };
    await visit();
    await page.evaluate(
      `addEventListener('change', () => (window.chosenAt = performance.now()), true)`,
    );
    await page.getByLabel('Add files').setInputFiles(file);
    const times = [(await shown()) - (await page.evaluate<number>('chosenAt'))];
    await page.locator('[data-saved="true"]').waitFor({ state: 'attached' });
    for (let round = 0; round < effort(3); round++) {
      await visit();
      if (weeks === 1) await page.getByText('All assignments').click();
      times.push(await shown());
    }
    return times.map(Math.round);
  }).finally(() => void close());
  const what = `opening a gradebook of ${students} students and ${weeks} assignments`;
  const growth: number[] = [];
  for (let round = 0; round < effort(7); round++)
    growth.push(
      (await filingMs(assignment, 6 * students)) / (await filingMs(assignment, students)),
    );
  return [
    { what: `${what}, from a file`, value: `${fromFile} ms`, aim: 'under 2 s' },
    {
      what: 'the same, from the browser, with loading the page',
      value: spread(fromBrowser, ' ms'),
      aim: 'under 2 s',
    },
    {
      what: 'unpacking, filing and comparing 6 times as many uploads',
      value: spread(growth, '×'),
      aim: 'about 6×',
    },
  ];
}

async function filingMs(assignment: Assignment, students: number): Promise<number> {
  const roster = Array.from({ length: students }, (_, i) => `Student ${i}`);
  const zip = moodleZip(
    roster,
    1,
    Object.fromEntries(roster.map((name) => [name, handIn(assignment, name, [])])),
  );
  const book = new Gradebook();
  const intake = new Intake();
  book.addAssignment(assignment);
  const start = performance.now();
  await intake.add({ name: 'week.zip', size: zip.length, read: async () => zip });
  fileUploads(book, intake, [assignment]);
  pagesOf(book, '');
  return performance.now() - start;
}
