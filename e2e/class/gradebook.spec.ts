/** The gradebook in the teacher's page. `DRYDOCK_SHOTS=FOLDER` saves screenshots. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { confirmWith } from '../helpers/confirm.ts';
import { canvasSheet, moodleWorksheet, moodleZip } from '../../src/testing/class/lms-files.ts';
import { accessible } from '../helpers/accessible.ts';
import {
  addFiles,
  correctLab,
  expectGrades,
  filledSheet,
  savedBy,
  selectAssignment,
} from '../helpers/gradebook-steps.ts';
import { openPage } from '../helpers/terminal.ts';

const golden = (name: string) => readFileSync(`e2e/golden/7d17cb3f/class/${name}`, 'utf8');
const ROSTER = ['Aaron Copy', 'Ana Núñez', 'Dee Stuck', 'Fay Cut', 'Gil Absent'];

test.use({ viewport: { width: 1366, height: 657 } });

test('grading resumes, and ends in corrected grades, sheets and feedback', async ({ page }) => {
  test.setTimeout(180_000);
  const click = (name: string | RegExp) => page.getByRole('button', { name }).click();
  const set = async (label: string, text: string) => {
    await page.getByRole('textbox', { name: label }).fill(text);
    await page.keyboard.press('Enter');
  };
  const shot = async (name: string) => {
    const folder = process.env['DRYDOCK_SHOTS'];
    if (folder) await page.screenshot({ path: `${folder}/${name}.png` });
  };
  const { title } = JSON.parse(golden('assignment.json')) as { title: string };
  const ana = golden('submissions/offline.json');
  const zip = moodleZip(ROSTER, 1, {
    'Aaron Copy': ana,
    'Ana Núñez': ana,
    'Dee Stuck': golden('submissions/stuck.json'),
    'Fay Cut': ana.slice(0, 300),
  });

  await openPage(page, './?teach');
  // Workers that never answer keep the first visit from finishing.
  await page.evaluate(() => (Worker.prototype.postMessage = () => undefined));
  await addFiles(page, { 'week.zip': zip, 'assignment.json': golden('assignment.json') });
  await expect(page.getByText('Replaying 1 of 2…')).toBeVisible();
  await expect(page.getByLabel('Refused files')).toContainText('work.json: truncated');
  await shot('replaying');
  await expect(page.locator('[data-saved="true"]')).toBeAttached();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByRole('tab', { name: 'Grade' }).click();
  await expectGrades(page, [
    'Aaron Copy|5|5',
    'Ana Núñez|5|5',
    'Dee Stuck|0|0',
    'Fay Cut|no grade|–',
  ]);

  await selectAssignment(page, title);
  await expect(page.getByRole('region', { name: 'Notes' })).toContainText(
    'Ana Núñez: Same file as Aaron Copy.',
  );
  await expect(page.getByLabel('Steps and points')).toContainText(/\d of 3 (was|were) stuck/);
  await set('Open the shop', '4');
  await shot('assignment');
  await click(/Dee Stuck/);
  await set('Corrected points', '9');
  await expect(page.getByRole('alert')).toContainText('4');
  await set('Corrected points', '2');
  await set('Comment for the student', 'Use <your> name.');
  await shot('student');
  await accessible(page, 'all');
  await click(/Fay Cut/);
  await set('Corrected total', '6');
  await correctLab(page, '## Think', '## Reflect');

  const worksheet = await filledSheet(page, moodleWorksheet(ROSTER, 1));
  expect(worksheet.map((row) => row[4])).toEqual(['Grade', '100', '100', '25', '75', '']);
  await addFiles(page, { 'canvas.csv': canvasSheet(ROSTER.slice(1), [title]) });
  await expect(page.getByText('no row of the sheet matches Aaron Copy')).toBeVisible();
  await shot('sheet');

  const saved = await savedBy(page, 'Save gradebook');
  await selectAssignment(page, title);
  await click('Remove assignment');
  await confirmWith(page, 'Delete the grades');
  await expect(page.getByText('or a saved gradebook')).toBeVisible();
  await addFiles(page, { 'gradebook.jsonl': saved });
  await expectGrades(page, ['Aaron Copy|8|8', 'Ana Núñez|8|8', 'Dee Stuck|2|2', 'Fay Cut|6|6']);
  await shot('term');
  await accessible(page, 'all');
  const feedback = unzipSync(await savedBy(page, 'Download feedback'));
  expect(strFromU8(feedback['Dee-Stuck_feedback.html']!)).toMatch(
    /Use &lt;your&gt; name.*Reflect/s,
  );

  await page.getByRole('tab', { name: 'Assign' }).click();
  await click('Reuse in a new term');
  await set('Name of the new term', 'Fall 2027');
  await addFiles(page, { 'old.json': ana });
  await expect(page.getByLabel('Refused files')).toContainText('another term');
  await expectGrades(page, []);
});

test("grades quote a teacher's lab in the reader's language", async ({ page }) => {
  const assignment = JSON.parse(golden('assignment.json')) as { labs: { files: string[][] }[] };
  assignment.labs[0]!.files.push(['es.po', 'msgid "Open the shop"\nmsgstr "Abre la tienda"\n']);
  await openPage(page, './?teach');
  await addFiles(page, {
    'assignment.json': JSON.stringify(assignment),
    'stuck.json': golden('submissions/stuck.json'),
  });
  await expect(page.getByLabel('Steps and points')).toContainText('was stuck', { timeout: 60_000 });
  await page.locator('.class-grid tbody button').first().click();
  await page.locator('.language > button').click();
  await page.getByRole('menuitemradio', { name: 'Español' }).click();
  const quoted = /Abre la tienda.*servicio shop-\w+ /s;
  await expect(page.getByRole('complementary', { name: 'Estudiante' })).toContainText(quoted);
  await page.getByRole('button', { name: 'Todas las actividades' }).click();
  const [feedback] = Object.values(unzipSync(await savedBy(page, 'Descargar comentarios')));
  expect(strFromU8(feedback!)).toMatch(quoted);
});
