/** Browser tests of how real mode shows the labs that real nodes can't finish. */
import { expect, test } from '@playwright/test';
import { mockBackend } from '../helpers/mock-backend.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test.use({ viewport: { width: 1366, height: 657 } });

test("real mode's catalog marks the labs that need the simulator", async ({ page }) => {
  await mockBackend(page, 1);
  await page.goto('/?nodes=1#labs');
  const card = (title: string) =>
    page.locator('.lab-card', { has: page.getByRole('heading', { name: title }) });
  await expect(card('Docker Compose: define')).toContainText('May need the simulator');
  await expect(card('Container isolation')).not.toContainText('simulator');
  await page.getByRole('searchbox', { name: 'Search labs' }).fill('linuxkit');
  await expect(page.locator('.lab-card').first()).toContainText('Simulator only');
});
