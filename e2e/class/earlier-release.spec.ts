/** A browser test of what a teacher stored with an earlier release. */
import { expect } from '@playwright/test';
import { button } from '../helpers/class-steps.ts';
import { restoreStorage } from '../helpers/golden.ts';
import { expectGrades } from '../helpers/gradebook-steps.ts';
import { test } from '../helpers/journey.ts';

test.use({ viewport: { width: 1366, height: 657 } });

test('a teacher returns to an earlier release’s gradebook and course', async ({ page }) => {
  await test.step('the teacher’s storage has the grades, and its term keeps its labs', async () => {
    await restoreStorage(page, '490d5d50', 'storage-teacher.json');
    await page.goto('/?teach');
    await page.getByText('Grade', { exact: true }).click();
    await page.getByRole('button', { name: 'Student Two' }).click();
    const panel = page.getByRole('complementary', { name: 'Student' });
    await expect(panel).toContainText('The teacher withdrew “The image”');
    await expect(panel.getByLabel('Comment')).toHaveValue('=1+1 <b>x</b>, "half" for step 3');
    await panel.getByRole('button', { name: 'Close' }).click();
    await expectGrades(page, ['Student One|9|9', 'Student Two|4|4']);

    await page.goto('/?course');
    await page.locator('[href*=orchestration]', { hasText: 'Teach this course' }).click();
    await expect(page.getByLabel('Link for your students')).toHaveValue(/term=Spring\+2027$/);
  });

  await test.step('a week is assigned by a short link', async () => {
    await page.getByRole('link', { name: /^Week 1:/ }).click();
    await button(page, 'Assign or grade').click();
    await expect(button(page, 'Download file')).toBeVisible();
    for (const name of ['Correct a lab', 'Reuse in a new term', 'Make another assignment'])
      await expect(button(page, name)).toBeInViewport({ ratio: 1 });
    await page.goto(await page.getByLabel('Link for your students').inputValue());
    await page.getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toContainText(/Ann.*0 of \d+ steps/);
  });
});
