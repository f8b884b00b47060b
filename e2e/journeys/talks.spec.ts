/** Journeys through demos, the stage, slides, the article and embedded clusters. */
import { expect } from '@playwright/test';
import { DEMOS } from '../../src/sim/loop/demos/catalog.ts';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { accessible } from '../helpers/accessible.ts';
import { liveFigure, pictureOf } from '../helpers/article.ts';
import { test } from '../helpers/journey.ts';
import { layoutProblems } from '../helpers/layout.ts';
import { shows } from '../helpers/terminal.ts';
import { setScreen } from '../helpers/screen.ts';

const TALK = `# One machine

---

## It works

\`\`\`cluster containers terminal nodes=1
docker run -d --name web nginx
> Another one
docker run -d --name db redis
\`\`\`
`;

test('a demo is read in the gallery and presented', async ({ page }) => {
  await test.step('the gallery works on a phone, without a cluster', async () => {
    await setScreen(page, { width: 390, height: 844 });
    await page.goto('./?demos');
    await expect(page.locator('.gallery li')).toHaveCount(DEMOS.length);
    const easy = page.locator('.gallery-easy').getByRole('link', { name: 'Watch' });
    await expect(easy).toContainText(['Killed container', 'Worker crash', 'Bad update']);
    await expect(easy.first()).toBeInViewport({ ratio: 1 });
    const thumbnail = page.locator('.gallery li .scene-picture').first();
    const before = await thumbnail.innerHTML();
    await page.getByRole('button', { name: 'Play the pictures' }).click();
    await expect.poll(() => thumbnail.innerHTML()).not.toBe(before);
    await page.getByRole('navigation', { name: 'Subjects' }).getByText('Load').click();
    await expect(page.getByRole('heading', { name: 'Too few replicas' })).toBeInViewport();
    await page.getByRole('link', { name: /^Network partition/ }).click();
    for (let i = 0; i < 4; i++) await page.locator('.explainer-picture').click();
    await expect(page.getByRole('heading', { level: 2 })).toContainText('Two leaders at once');
    await expect(page.locator('[data-role="leader"]')).toHaveCount(2);
    expect(await layoutProblems(page, '.gallery', { minPx: 12, hasObjects: false })).toEqual([]);
    await accessible(page, 'all');
    expect(page.workers()).toEqual([]);
  });

  await test.step('a demo ends with a question, and its comparison with a reason', async () => {
    await page.goto('./?demos=container-killed');
    await page.locator('.explainer-picture').click({ clickCount: 5 });
    await expect(page.getByRole('link', { name: 'Next demo: Worker crash' })).toBeVisible();
    await page.getByRole('button', { name: 'What if the service had only one replica?' }).click();
    await expect(page.getByRole('dialog').getByRole('heading', { level: 1 })).toContainText(
      'only one',
    );
    await expect(page.getByText('Until then, only other replicas can answer')).toBeVisible();
  });

  await test.step('the stage plays its beats', async () => {
    await setScreen(page, { width: 1280, height: 720 });
    await page.goto('/?stage=two-leaders');
    await expect(page.getByText('Press → to start')).toBeVisible();
    for (const text of ['Three managers', 'cuts off', 'accepts a write']) {
      await page.keyboard.press('PageDown');
      await expect(page.locator('.stage-beat')).toContainText(text);
    }
  });
});

test('a talk steps through its moments and back', async ({ page }) => {
  await page.route('**/talk.md', (route) =>
    route.fulfill({ body: TALK, contentType: 'text/markdown' }),
  );
  await page.goto('/stage.html?talk=talk.md');
  await expect(page.getByRole('heading', { name: 'One machine' })).toBeVisible();
  await page.keyboard.press('PageDown');
  const cluster = page.locator('drydock-cluster');
  const names = async () => {
    const command = "docker ps --format '{{.Names}}'";
    const run = (element: DrydockCluster, line: string) => element.run('node1', line);
    return (await cluster.evaluate(run, command)).stdout.trim().split('\n');
  };
  await expect.poll(names).toEqual(['web']);
  await expect(cluster).toHaveAttribute('engine', '28');
  // The presenter's remote also works while the terminal has focus.
  await cluster.locator('iframe').contentFrame().locator('.terminal-screen').click();
  await page.keyboard.press('PageDown');
  await expect(page.getByText('Another one')).toBeVisible();
  await expect.poll(names).toEqual(['db', 'web']);
  await expect(page).toHaveURL(/#2\.1$/);
  await accessible(page);
  await page.keyboard.press('PageUp');
  await expect(page.getByText('Another one')).toBeHidden();
  await expect.poll(names).toEqual(['web']);
  // A link can point to a step of the presentation. Opening it plays everything up to and including that
  // step.
  await page.goto('about:blank');
  await page.goto('/stage.html?talk=talk.md#2.1');
  await expect(page.getByText('Another one')).toBeVisible();
  await expect.poll(names).toEqual(['db', 'web']);
});

test('the article is read, played with and taken over', async ({ page, context }) => {
  await page.goto('./how-it-works.html');
  const height = () => page.evaluate(() => document.body.scrollHeight);
  await page.evaluate(() => document.fonts.ready);
  const before = await height();
  const figure = await liveFigure(page, 'quorum');
  const picture = pictureOf(figure);

  await test.step('a slider starts the figure again, and shows its command', async () => {
    await figure.getByRole('slider', { name: 'Managers' }).fill('1');
    await expect(figure.locator('code').first()).toHaveText('docker node promote node{1..2}');
    await expect(picture.getByText('2 of 2: quorum')).toBeVisible();
  });

  await test.step('a click powers a node off, and Docker refuses the change', async () => {
    await picture.getByRole('button', { name: 'Power off node2' }).press('Enter');
    await expect(figure.getByText('chaos crash node2')).toBeVisible();
    await figure.getByRole('button', { name: 'Make a change' }).press('Enter');
    await expect(figure.locator('samp')).toContainText(/leader|deadline/i);
    expect(await height()).toBe(before);
  });

  await test.step('the playground opens that run at a prompt, and typing resumes it', async () => {
    await context.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
    const opened = context.waitForEvent('page');
    await figure.getByRole('button', { name: 'Take over' }).click();
    const playground = await opened;
    await expect(playground.getByText('1 of 2: no quorum')).toBeVisible();
    await shows(playground, /^Paused\. Type a command to resume\.\n\[node1\] ~ #$/);
    await playground.keyboard.type('cat /etc/hostname\n');
    await shows(playground, /^\[node1\] ~ # cat \/etc\/hostname\nnode1$/m);
  });
});
