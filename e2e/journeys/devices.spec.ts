/** Journeys on a phone, in another language and without a network. */
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { expectActionInView } from '../helpers/action.ts';
import { liveFigure, pictureOf } from '../helpers/article.ts';
import { start, test } from '../helpers/journey.ts';
import { choose, expectFirstStep } from '../helpers/language-steps.ts';
import { findsSection, openTeachersGuide } from '../helpers/manual.ts';
import { skipPreloading } from '../helpers/preloading.ts';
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

test.describe('after one visit', () => {
  test.use({ serviceWorkers: 'allow', preloads: true });

  test('the page and the manual work offline, under a strict policy', async ({
    page,
    context,
    site,
  }) => {
    site.policy = "default-src 'self'";
    await start(page, `${site.address}?nodes=1`);
    await page.waitForFunction(
      () => navigator.serviceWorker.controller?.state === 'activated',
      undefined,
      { timeout: 90_000 },
    );
    expect(site.violations).toEqual([]);
    await site.close();
    await skipPreloading({ context });

    await test.step('the simulator and a view load from the cache', async () => {
      await page.reload();
      await type(page, 'node1', 'docker swarm init', 'join-token manager');
      await openView(page, 'Raft');
      await expect(page.getByText('1 manager, majority 1')).toBeVisible();
    });

    await test.step('a figure of the article comes alive', async () => {
      const article = await context.newPage();
      await article.goto(`${site.address}how-it-works.html`);
      const figure = await liveFigure(article, 'two-pids');
      await expect(pictureOf(figure).getByRole('img')).toHaveAccessibleName(/PID 1 in the cont/);
      await article.close();
    });

    await test.step('Help opens the teacher’s guide', async () => {
      const guide = await openTeachersGuide(page);
      await findsSection(guide);
      await guide.goto(`${site.address}manual/`);
      await expect(guide).toHaveTitle('Drydock manual');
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
