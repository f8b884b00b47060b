/** Journeys on a phone, in another language and from a single file. */
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { expectActionInView } from '../helpers/action.ts';
import { start, test } from '../helpers/journey.ts';
import { choose, expectFirstStep } from '../helpers/language-steps.ts';
import { type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a lab is read, translated and played', async ({ page }) => {
    await start(page, '/?lab=01-first-container');

    await test.step('a phone shows the first command, and the text above it can be read', async () => {
      const command = page.locator('.guide-body .command');
      await expectActionInView(command);
      await expect(page.locator('.guide-body h1')).toBeInViewport();
      const text = (await page.locator('.step-card > .prose').last().boundingBox())!;
      expect(text.y + text.height).toBeLessThanOrEqual((await command.boundingBox())!.y);
    });

    await test.step('the lab goes on in Spanish', async () => {
      await choose(page, 'es');
      await expectFirstStep(page, 'es', '01-first-container');
      await page.locator('.command-run:enabled').tap();
      await expect(page.locator('[data-object="container:web"]')).toBeInViewport();
      await expectActionInView(page.locator('.guide-next[data-skip="false"]'));
    });
  });
});

test('the single-file page runs from the disk', async ({ page }) => {
  const file = test.info().outputPath('drydock.html');
  execFileSync(process.execPath, ['src/bin/command.js', 'site', '--single', file]);
  await start(page, `${pathToFileURL(file).href}?nodes=1`);
  await type(page, 'node1', 'docker swarm init', 'join-token manager');
  await openView(page, 'Raft');
  await expect(page.getByText('1 manager, majority 1')).toBeVisible();
});
