/** Checks that a lab's steps are calm on arrival, and those of a beginner's lab also after a slip. */
import { expect, test, type Page } from '@playwright/test';
import type { Lab } from '../../src/labs/index.ts';
import { labAddress, ownLab } from '../../src/testing/own-labs.ts';
import { onScreen } from './on-screen.ts';
import { enter, openPage, prompt, shows } from './terminal.ts';

const MAX_WORDS = 120;
const MAX_CONTROLS = 16;
const HTML = '/usr/share/nginx/html';

/** A likely slip for each step. */
const SLIPS = {
  '01-first-container': [
    'docker run -d --name web ngnix',
    'docker run -d --name site -p 80:8080 nginx',
    `docker exec site echo Hello > ${HTML}/index.html`,
    'docker kill sit',
    'docker run -d --name site nginx',
    'dokcer ps',
    'curl locahost:80',
    'docker rm wbe',
    'docker stop nginx',
    'docker run -d --name shop -p 8080:80 nginx',
    'curl localhost:9009',
    'docker rm shop',
  ],
  '01-environment': [
    'exprot COLOR=red',
    'docker run -d --name hello -p 8080:80 greeter -e AUDIENCE=Docker',
    'docker run -d --name shop -p 9090:80 --env-file shop.env greeter',
    'sed -i s/Welcome/Goodbye/ shop.evn',
    'docker run -d --name shop -p 9090:80 --env-file shop.env greeter',
  ],
  '04-volumes': [
    'docker run -d --name web nginx:1.28',
    'docker run -d --name web -p 80:80 nginx:1.29',
    `docker rm -f web; docker run -d --name web -p 80:80 -v /pages:${HTML} nginx:1.28`,
    'docker rm web',
    'docker volume inspect page',
    'docker run -d --name store redis:7-alpin',
    'docker volume rm pages',
    `docker run -d --name preview -p 80:80 -v /root/site:${HTML} nginx:1.29`,
    'cd site; sed -i s/Monday/Sunday/ site/index.html',
  ],
};

/** The slips without a known cause, each with the error that the terminal prints. The adviser adds nothing. */
const UNEXPLAINED: Readonly<Record<string, string>> = {
  'curl locahost:80': 'Could not resolve host',
  'sed -i s/Welcome/Goodbye/ shop.evn': 'No such file',
  'cd site; sed -i s/Monday/Sunday/ site/index.html': 'No such file',
};

async function expectAnswer(page: Page, slip: string): Promise<void> {
  const advice = page.locator('.adviser[aria-busy="false"] p').first();
  const error = UNEXPLAINED[slip];
  if (!error) return expect(advice).toBeInViewport();
  await shows(page, new RegExp(`${error}.*\\n.* # ?$`));
  await expect(advice).toBeHidden();
}

async function expectCalm(page: Page, place: string): Promise<void> {
  await expect(page.locator('.host-browser > p:empty')).toHaveCount(0);
  const { words, controls } = await onScreen(page, '.xterm');
  const folder = process.env['DRYDOCK_SHOTS'];
  if (folder) await page.screenshot({ path: `${folder}/${place}.png` });
  expect.soft(words.length, `${place}: ${words.join(' ')}`).toBeLessThanOrEqual(MAX_WORDS);
  expect.soft(controls.length, `${place}: ${controls.join()}`).toBeLessThanOrEqual(MAX_CONTROLS);
}

export async function expectCalmSteps(page: Page, id: keyof typeof SLIPS): Promise<void> {
  const { steps } = ownLab(id);
  expect(SLIPS[id]).toHaveLength(steps.length);
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page, `/?lab=${id}`);
  const next = page.locator('.guide-next[aria-disabled="false"]');
  for (const [i, { title }] of steps.entries())
    await test.step(title, async () => {
      await expect(page.locator('.guide-body h1')).toHaveText(title);
      await next.waitFor();
      await prompt(page);
      await expectCalm(page, `${id} ${i + 1} on arrival`);
      await expect(page.locator('.step-cards')).toBeInViewport({ ratio: 1 });
      await page.locator('.xterm-helper-textarea').focus();
      await enter(page, SLIPS[id][i]!);
      await expectAnswer(page, SLIPS[id][i]!);
      await expectCalm(page, `${id} ${i + 1} after a slip`);
      await next.click();
    });
  await expect(page.getByText('What you built')).toBeInViewport();
  for (const end of [page.locator('.guide-onward').first(), page.locator('.guide-onward').last()])
    await expect(end).toBeInViewport({ ratio: 1 });
}

const UNCOUNTED = [
  // The picture's objects. On a board, those include timers, messages and beliefs.
  '[data-picture] :is([data-object], .board-fire, .board-message, .board-belief)',
  // Glossary terms.
  'dfn',
  '.terminals',
  // The tree counts as one control: the button that folds it.
  '.file-tree',
  '.step-card :is(.command, .lab-file, .question)',
].join();

/** Waits until the lab has prepared the step and its picture is drawn. */
export async function arriveAt(page: Page, title: string): Promise<void> {
  const patience = { timeout: 120_000 };
  await expect(page.locator('.guide-body h1')).toHaveText(title, patience);
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible(patience);
  await expect(page.locator('[data-picture] > *').first()).not.toBeEmpty();
}

export async function expectFewControls(page: Page, place: string): Promise<void> {
  const { controls } = await onScreen(page, UNCOUNTED);
  const folder = process.env['DRYDOCK_SHOTS'];
  if (folder) await page.screenshot({ path: `${folder}/${place}.png` });
  expect
    .soft(controls.length, `${place}: ${controls.join(' | ')}`)
    .toBeLessThanOrEqual(MAX_CONTROLS);
}

/** Skips through a lab, which solves each step, and counts the controls on arrival. */
export async function expectCalmArrivals(page: Page, lab: Lab): Promise<void> {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page, labAddress(lab));
  for (const [i, { title }] of lab.steps.entries()) {
    if (i > 0) await page.locator('.guide-next').click();
    await arriveAt(page, title);
    // A view's parts load when it opens.
    await page.waitForTimeout(500);
    await expectFewControls(page, `${lab.id}-${i + 1}`);
  }
}
