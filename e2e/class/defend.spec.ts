/** Grades that a teacher can explain: answers, rulings, terms, and what Hand in promises. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { button, run, shot } from '../helpers/class-steps.ts';
import { addFiles, expectGrades } from '../helpers/gradebook-steps.ts';
import { openPage } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const golden = (name: string) => readFileSync(`e2e/golden/7b020bd7/class/${name}`, 'utf8');

test.use({ viewport: { width: 1366, height: 657 } });

test('a teacher sees the answers, accepts a spelling, and gives half a point', async ({ page }) => {
  const enter = async (name: string, text: string) => {
    await page.getByRole('textbox', { name }).fill(text);
    await page.keyboard.press('Enter');
  };
  await openPage(page, './?teach');
  await addFiles(page, {
    'exam.json': golden('exam/teacher.json'),
    'one.json': golden('exam/submissions/one.json'),
    'two.json': golden('exam/submissions/two.json'),
  });
  const steps = page.getByLabel('Steps and points');
  await expect(steps).toContainText(/Key: 2377.*2377\/tcp1 student · wrong/, { timeout: 60_000 });
  await expect(page.locator('td[data-look="ungraded"]')).toHaveCount(0);
  await expect(page.getByRole('note')).toContainText('may delete your gradebook');
  await steps.getByRole('button', { name: 'Accept : 2377/tcp' }).click();
  await shot(page, 'tally');
  await accessible(page, 'all');

  await page.getByRole('button', { name: 'Student Two' }).click();
  const panel = page.getByRole('complementary', { name: 'Student' });
  await expect(panel).toContainText(/quorum\?Key: Two(One|Three)wrong/);
  await enter('Corrected points', '0,5');
  await shot(page, 'answer');
  const opened = page.context().waitForEvent('page');
  await button(page, 'Open this run at the step’s end').click();
  await expect((await opened).locator('.guide-body')).toContainText('How many of five managers');
  await (await opened).close();
  await panel.getByRole('button', { name: 'Close' }).click();
  await enter('Quorum', '10');
  await expectGrades(page, ['Student One|13|13', 'Student Two|8|8']);
});

test('the term is remembered, and other work can be accepted', async ({ page }) => {
  const teach = async () => {
    await page.goto('/?course');
    await page.getByRole('link', { name: 'Teach this course' }).first().click();
  };
  const grade = () => button(page, 'Assign or grade').first().click();
  await teach();
  await grade();
  await addFiles(page, { 'one.json': golden('week1/no-prediction.json') });
  await expect(page.getByLabel('Refused files')).toContainText('another term');
  await shot(page, 'refused');
  await button(page, 'Accept for this assignment').click();
  await expectGrades(page, ['Student One|1|1']);

  await teach();
  await page.getByLabel('Term').fill('Fall 2027');
  await button(page, 'Set the term').click();
  await expect(page.getByLabel('Link for your students')).toHaveValue(/Fall/);
  await teach();
  await expect(page.getByLabel('Term')).toHaveValue('Fall 2027');
  await grade();
  await button(page, 'Make another assignment').click();
  await expect(page.getByLabel('Term')).toHaveValue('Fall 2027');
  await shot(page, 'assign');
  await page.getByRole('tab', { name: 'Grade' }).click();
  await expectGrades(page, []);
  await expect(page.getByText('Left out, because no term is set: Week 1')).toBeVisible();
  await shot(page, 'omitted');
  await button(page, 'Move to “Fall 2027”').click();
  await expect(page.locator('.book-table tbody')).toContainText('Student One');
});

test('an exam gives no diagnosis, and Hand in says what won’t count', async ({ page }) => {
  await openPage(
    page,
    golden('exam/student.link.txt')
      .trim()
      .replace(/^[^#]*/, './'),
  );
  await page.getByLabel('Your name').fill('Student One');
  await button(page, 'Continue').click();
  await button(page, 'Start Midterm').click();
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible({
    timeout: 60_000,
  });
  await run(page, 'docker service create -d --name shop-wzx -p 27180:80 nginx');
  // The failures can be played between two looks from outside the page.
  await page.evaluate(`window.reasons = new Set();
      new MutationObserver(() => reasons.add(document.querySelector('.check em')?.textContent))
        .observe(document, { childList: true, characterData: true, subtree: true })`);
  await button(page, 'Next step').click({ timeout: 60_000 });
  const goal = page.locator('.check');
  // A goal says nothing until the learner has tried something.
  await run(page, 'docker service update -d --env-add A=1 shop-wzx');
  await expect.poll(() => page.evaluate('[...reasons].join()')).toContain('playing the failures');
  await expect(goal.locator('em')).toHaveCount(0, { timeout: 60_000 });
  await run(page, 'chaos crash node3; chaos mend; docker service scale -d shop-wzx=3');
  await button(page, 'Next step').click({ timeout: 90_000 });
  await button(page, 'Assignment').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('1 of 4 steps');
  await expect(dialog.locator('dl > div')).toHaveText([
    /Survive.*after a fault that no task asked for/,
    /Quorum.*A question is unanswered/,
    /Not started.*Ports/,
  ]);
  await shot(page, 'shortfalls');
  await accessible(page);
});
