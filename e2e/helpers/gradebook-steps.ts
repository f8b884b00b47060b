/** A teacher's steps in the gradebook. src/testing/class/lms-files.ts makes the LMS's files. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import Papa from 'papaparse';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

export async function savedBy(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, button)]);
  return readFileSync(await download.path());
}

export async function addFiles(
  page: Page,
  files: Readonly<Record<string, string | Uint8Array>>,
): Promise<void> {
  await page.getByRole('tab', { name: 'Grade' }).click();
  const payloads = Object.entries(files).map(([name, content]) => ({
    name,
    mimeType: '',
    buffer: Buffer.from(content),
  }));
  await page.getByLabel('Add files').setInputFiles(payloads);
}

/** Waits for the term's table. A row is "Name|3|no grade||TOTAL", with the assignments by week and title. */
export async function expectGrades(
  page: Page,
  rows: readonly string[],
  timeout = 90_000,
): Promise<void> {
  const table = async () => {
    // Files that are still being read can switch to their assignment.
    await click(page, 'All assignments');
    return page
      .locator('.book-table tbody tr')
      .evaluateAll((lines) =>
        lines.map((line) => [...line.children].map((cell) => cell.textContent).join('|')),
      );
  };
  await expect.poll(table, { timeout }).toEqual(rows);
}

/** Shows an assignment's grades. The Assign tab then shows it too. */
export async function selectAssignment(page: Page, title: string): Promise<void> {
  await page.getByRole('tab', { name: 'Grade' }).click();
  await page.getByLabel('Assignment', { exact: true }).selectOption({ label: title });
}

/** Returns the rows of the filled-in sheet, with its header. */
export async function filledSheet(page: Page, sheet: Uint8Array): Promise<string[][]> {
  await addFiles(page, { 'sheet.csv': sheet });
  const text = (await savedBy(page, 'Download the filled-in sheet')).toString().trim();
  await click(page, 'Close');
  return Papa.parse(text, { delimiter: ',', newline: '\r\n', preview: 0 }).data;
}

/** Corrects the first lab of the selected assignment. */
export async function correctLab(page: Page, typo: string, correction: string): Promise<void> {
  await page.getByRole('tab', { name: 'Assign' }).click();
  await click(page, 'Correct a lab');
  const text = page.getByLabel('Text of the lab');
  await text.fill((await text.inputValue()).replace(typo, correction));
  await click(page, 'Save the correction');
  await expect(page.getByText('The lab is corrected.')).toBeVisible();
}
