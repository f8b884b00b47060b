/** A browser test of the page after one visit to a site that has a strict Content-Security-Policy. */
import { expect } from '@playwright/test';
import { liveFigure, pictureOf } from '../helpers/article.ts';
import { start, test } from '../helpers/journey.ts';
import { findsSection, openTeachersGuide } from '../helpers/manual.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';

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
