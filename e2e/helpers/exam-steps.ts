/** Steps for browser tests of the exam in `SMALL_EXAM`. */
import { expect, type Page } from '@playwright/test';
import { SMALL_EXAM } from '../../src/testing/class/small-exam.ts';
import { button, downloaded, run, shot } from './class-steps.ts';

/** Fills in the form for a new assignment. Returns the students' link and the teacher's copy. */
export async function makeExam(teacher: Page) {
  const file = { name: 'midterm.md', mimeType: 'text/markdown', buffer: Buffer.from(SMALL_EXAM) };
  await teacher.getByLabel('Add your own lab').setInputFiles(file);
  await teacher.getByLabel('Make this an exam').check();
  await expect(teacher.getByLabel('Serve a page')).toBeChecked();
  await shot(teacher, 'exam-form');
  await button(teacher, 'Make the assignment').click();
  const link = await teacher.getByLabel('Link for your students').inputValue();
  return { link, key: await downloaded(teacher, 'Download the teacher’s copy') };
}

/** Starts the lab from the assignment's dialog, and returns this student's container name and port. */
export async function startExam(page: Page) {
  await button(page, 'Start Midterm').click();
  await expect(page.locator('.guide h1')).toHaveText('Serve a page');
  const [, name, port] = /as (\S+), .* (\d+),/.exec(await page.locator('.guide-task').innerText())!;
  return { name: name!, port: port! };
}

/** Solves the first step, and opens the second. */
export async function servePage(page: Page, { name, port }: { name: string; port: string }) {
  await run(
    page,
    `docker run -d --name ${name} -p ${port}:80 nginx:1.28; sleep 2; curl localhost:${port}`,
  );
  await button(page, 'Next step').click();
}

export async function answerExam(page: Page, isRight: boolean): Promise<void> {
  await page.getByText(isRight ? 'Into the writable layer' : 'Into the image').click();
  await button(page, 'Submit final answer').click();
  await expect(page.locator('.question-status')).toHaveText('Your answer is recorded.');
}
