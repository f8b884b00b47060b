/** Journeys through labs: the catalog, the guide, the adviser and Markdown lessons. */
import { expect, type Page } from '@playwright/test';
import { confirmation, confirmWith } from '../helpers/confirm.ts';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { arriveAt, expectFewControls } from '../helpers/calm.ts';
import { button, shot } from '../helpers/class-steps.ts';
import { start, test } from '../helpers/journey.ts';
import { expectFirstStep } from '../helpers/language-steps.ts';
import { chooseTool } from '../helpers/menu.ts';
import { onScreen } from '../helpers/on-screen.ts';
import { ROLLING_UPDATE, updateAllAtOnce } from '../helpers/other-outcome.ts';
import { enter, openPage, prompt, shows, type } from '../helpers/terminal.ts';

const block = (kind: string, ...lines: string[]) => `~~~${kind}\n${lines.join('\n')}\n~~~`;

const LAB = [
  '---\nformat: 2\ntitle: Slips\nnodes: 1\n---',
  '## Start',
  block('run', 'docker run -d --name web -p 8080:80 nginx'),
  block('check', 'container web publishes port 8080 on node1'),
  '## Request',
  block('predict', 'Does `web` answer on port 80?', '- [ ] Yes', '- [x] No'),
  block('run', 'curl localhost:80'),
  '## Write',
  // The guide can't tell where a relative path leads, so only the assumption knows of this file.
  block('run', 'docker exec web touch note'),
  block('check node1 The note exists', 'docker exec web test -e /note'),
  '## Read',
  block('assume node1 web has the note', 'docker exec web test -e /note'),
  block('run', 'docker exec web ls -1 /note'),
  block('check', 'node1 ran "docker exec"'),
].join('\n');

const notice = (page: Page) => page.getByRole('note', { name: 'Problem with this step' });

async function recover(page: Page, action: string, text: string, answer?: () => Promise<void>) {
  await expect(notice(page)).toContainText(text);
  await expect(button(page, action)).toBeInViewport();
  await button(page, action).click({ clickCount: answer ? 2 : 1 });
  await answer?.();
  await expect(notice(page)).toBeHidden();
  await expect(button(page, 'More help')).toBeEnabled();
  await expect(notice(page).or(page.locator('.step-status'))).toBeHidden();
  await expect(page.locator('.step-note')).toContainText('Your old run is kept in My runs.');
}

const LESSON = `# Worksheet 3

## Find the address

Start the site, and ask Docker for the container's address.

~~~console
$ docker run -d --name site nginx
$ docker inspect site -f '{{.NetworkSettings.IPAddress}}'
~~~

## Get the app

~~~console
$ git clone https://github.com/teacher/shop
$ cd shop
~~~
`;

test('the guide names each slip, withholds the verdict, and undoes or repairs it', async ({
  page,
}) => {
  const run = (command: string, output: string) => type(page, 'node1', command, output);
  await page.setViewportSize({ width: 1366, height: 657 });
  await page.route(
    ({ pathname }) => pathname === '/slips.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await start(page, '/?nodes=1&lab=./slips.md');

  await run('docker run -d --name web nginx; echo one', '\none\n');
  await run('docker run -d --name web -p 8080:80 nginx', 'Conflict');
  await expect(page.locator('.adviser')).toContainText('already existed');
  await expect(page.locator('.adviser')).toHaveAttribute('data-side');
  await page.getByRole('button', { name: 'Show a fix' }).click();
  await expect(page.locator('.adviser')).toContainText('docker rm -f web && docker run');
  await page.locator('.adviser .command-run').click();
  await button(page, 'Next step').click();

  await page.getByRole('radio', { name: 'No', exact: true }).check();
  await button(page, 'Confirm prediction').click();
  await run('docker stop web', '\nweb\n');
  await expect(notice(page)).toBeVisible();
  await run('curl localhost:80', 'curl: (7)');
  await accessible(page);
  await expect(page.getByText('Does web answer on port 80?')).toBeVisible();
  await recover(page, 'Undo that command', 'docker stop web stopped web');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'run');
  await run('curl localhost:80', 'curl: (7)');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'right');
  await button(page, 'Next step').click();

  await run('docker exec web touch /note; echo three', '\nthree\n');
  await expect(button(page, 'Next step')).toBeVisible();
  await run('docker exec web rm /note; echo four', '\nfour\n');
  await button(page, 'Next step').click();
  await expect(notice(page)).toContainText('Repeats the earlier steps');
  await recover(page, 'Repair', 'web has the note', async () => {
    await expect(confirmation(page)).toContainText('won’t have your own files');
    await accessible(page);
    await confirmWith(page, 'Use new nodes');
  });
  await expect(page.locator('.guide-progress [data-state="done"]')).toHaveCount(3);

  await run('docker rm -f web', '\nweb\n');
  await run('docker volume create later', '\nlater\n');
  await recover(page, 'Undo that command', 'forced Docker to remove', async () => {
    await expect(confirmation(page)).toContainText('docker volume create later');
    await confirmWith(page, 'Undo anyway');
  });
  await run('docker exec web ls -1 /note', '\n/note\n');
});

test('a lab can be written, recorded and verified in the page', async ({ page }) => {
  await start(page, '/?nodes=1');
  await page.keyboard.press('Control+Shift+K');
  await page.keyboard.type('Write a lab');
  // Press Enter right away, even though the command palette's list may still be loading.
  await page.keyboard.press('Enter');
  const workshop = page.getByRole('region', { name: 'Write a lab' });
  const text = workshop.locator('.cm-content');
  await expect(text).toBeFocused();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText('---\nmachines: 1\n---\n## One\n```chekc\n```\n');
  await expect(workshop).toContainText('Line 5 unknown block type "chekc"; did you mean "check"?');
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText('## One\n```check\n');
  await page.keyboard.type('volume ex');
  await workshop.getByRole('option', { name: 'volume data exists on node1' }).click();
  await page.keyboard.type('logs');
  await expect(text).toContainText('volume logs exists on node1');
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText('---\ntitle: Recorded\nmachines: 1\n---\n');
  await workshop.getByRole('button', { name: 'Record what I do' }).click();
  await type(
    page,
    'node1',
    'clear; docker run -d --name web -p 8080:80 -v data:/data nginx:alpine',
    /\n[0-9a-f]{64}/,
  );
  await expect(page.getByRole('region', { name: 'Step' })).toContainText(
    'docker run -d --name web',
  );
  await workshop.getByRole('button', { name: 'Finish step' }).click();
  await expect(text).toContainText('container web is running on node1');
  await expect(text).toContainText('container web publishes port 8080 on node1');
  await expect(text).toContainText('container web mounts volume data at /data on node1');
  await expect(text).toContainText('volume data exists on node1');
  await chooseTool(page, 'New terminal on node1');
  await prompt(page);
  await enter(page, 'docker rm -f web');
  await shows(page, /\nweb\n/);
  await workshop.getByRole('button', { name: 'Stop recording' }).press('Enter');
  await expect(text).toContainText('run node1:2');
  await expect(text).toContainText('container web is gone from node1');
  // The guide shows the step that the editor's cursor is in.
  await expect(page.getByRole('heading', { name: 'Step 2' })).toBeVisible();
  await text.press('Control+Home');
  await expect(page.getByRole('heading', { name: 'Step 1' })).toBeVisible();
  await workshop.getByRole('button', { name: 'Verify' }).click();
  await expect(workshop).toContainText('Verified: the lab can be solved');
});

test('goals fill in, the run judges a click, and a slider changes an experiment', async ({
  page,
}) => {
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ path: 'e2e/golden/samples/picture-lab.md' }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md');
  const next = page.locator('.guide-next', { hasText: /Next|Finish/ });
  await expect(page.getByRole('img', { name: 'Your goal: container web' })).toBeVisible();
  await expect(page.getByRole('img', { name: 'Your goal: port 8080' })).toBeVisible();
  await prompt(page);
  await enter(page, 'docker run -d --name web -p 8080:80 nginx:alpine');
  await expect(page.locator('[data-goal]')).toHaveCount(0);
  await next.click();

  const web = page.locator('[data-object="container:web"]');
  const node = page.locator('[data-object="node:node1"]');
  await expect(web).toHaveAttribute('data-pick', 'open');
  await web.click();
  await page.getByRole('radio', { name: 'web', checked: true }).press('ArrowLeft');
  await expect(node).toHaveAttribute('data-pick', 'picked');
  await web.press('Enter');
  await accessible(page);
  await page.getByRole('button', { name: 'Confirm prediction' }).press('Enter');
  await enter(page, 'curl localhost:80');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'wrong');
  await expect(node).toHaveAttribute('data-pick', 'right');
  await next.click();

  await page.getByRole('button', { name: 'Run the experiment' }).click();
  const outcome = page.locator('.what-if-caption');
  await expect(outcome).toContainText('declared node3 dead: 2 without the change, 0 with it');
  await expect(page.locator('.what-if .board-beliefs')).toHaveCount(2);
  await shot(page, 'gossip-experiment');
  // With motion, the sides are drawn from their first frames on.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.getByRole('slider', { name: 'seconds' }).press('End');
  await expect(outcome).toContainText('2 without the change, 2 with it');
});

test('a lesson is tried on a copy, and an outdated one opens on an older Docker', async ({
  page,
  context,
  baseURL,
}) => {
  const outside: string[] = [];
  await context.route(
    ({ origin }) => origin !== baseURL,
    (route) => {
      outside.push(route.request().url());
      return route.abort();
    },
  );
  await page.route(
    ({ pathname }) => pathname === '/week3.md',
    (route) => route.fulfill({ body: LESSON }),
  );
  await openPage(page, '/?lab=week3.md');
  const step = page.getByRole('region', { name: 'Lesson' }).locator('section[data-step="0"]');
  await expect(step.locator('.lesson-verdict')).toHaveText(['Works', 'Fails on Docker 29']);
  await expect(page.getByText('Of 4 commands, 1 works here.')).toBeVisible();
  await page.getByRole('button', { name: 'Which?' }).click();
  await expect(page.getByRole('dialog', { name: 'Commands in this lesson' })).toContainText(
    /Can't tell.*GitHub.*Needs an earlier command/,
  );
  await page.keyboard.press('Escape');

  // The learner's own cluster is untouched, so it still has to pull the image.
  await step.getByRole('button', { name: /^Run/ }).first().click();
  await shows(page, /Downloaded newer image[^]*[0-9a-f]{64}/);
  const card = page.getByRole('note', { name: 'About this lesson' });
  await expect(card).toContainText('This lesson is out of date');
  await card.getByRole('button', { name: /^Run/ }).click();
  await shows(page, '172.17.0.2');
  await card.getByRole('button', { name: 'Open this lesson on Docker 28' }).click();
  await expect(step.locator('.lesson-verdict')).toHaveText(['Works', 'Works']);
  expect(outside).toEqual([]);
});

test('a lab is found in the catalog, and notices another setting', async ({ page }) => {
  await openPage(page, '/?nodes=1#labs');
  await test.step('the first screen has at most 150 words, with and without progress', async () => {
    const catalog = page.getByRole('dialog', { name: 'Labs' });
    const expectFewWords = async (card: string) => {
      await expect(catalog.getByRole('link', { name: card })).toBeVisible();
      for (const tab of await catalog.getByRole('tab').all()) {
        await tab.click();
        await catalog.evaluate((dialog) => dialog.scrollTo(0, 0));
        const { words, controls } = await onScreen(page);
        expect(words.join(' ')).toContain(card);
        expect(words.length, words.join(' ')).toBeLessThanOrEqual(150);
        expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(24);
      }
    };
    const viewport = page.viewportSize()!;
    await page.setViewportSize({ width: 1366, height: 657 });
    await expectFewWords('Start here');
    await catalog
      .getByLabel('Import progress')
      .setInputFiles('src/ui/guide/progress/testdata/progress-v1.json');
    await expectFewWords('Continue');
    await catalog.getByRole('button', { name: 'Reset progress' }).click();
    await confirmWith(page, 'Reset');
    await catalog.getByRole('tab', { name: 'New to Docker' }).click();
    await page.setViewportSize(viewport);
  });
  await page
    .getByRole('dialog', { name: 'Labs' })
    .getByRole('link', { name: ownLab('01-first-container').title, exact: true })
    .first()
    .click();
  await expectFirstStep(page, 'en', '01-first-container');

  await test.step('a harmless setting gets one quiet line, above the lab’s conclusion', async () => {
    const step = page.locator('.guide-body');
    await type(page, 'node1', 'docker run -d --name web --cap-drop NET_RAW nginx');
    await expect(step.locator('[data-difference="--cap-drop"]')).toContainText('NET_RAW');
    await expect(step.locator('.guide-difference + .guide-lab-run')).toBeVisible();
    await expect(step).toContainText('last line is the container');
    await expect(page.locator('.adviser')).toHaveCount(0);

    await type(page, 'node1', 'docker stop web');
    await expect(page.locator('.check')).toHaveAttribute('data-state', 'open');
    await expect(page.locator('.check')).toContainText('it has exited');
  });
});

test('a setting with a consequence is explained, compared and undone', async ({ page }) => {
  const step = page.locator('.guide-body');
  const adviser = page.locator('.adviser');
  await openPage(page, ROLLING_UPDATE);
  await updateAllAtOnce(page);
  await expect(adviser).toContainText(/\d+ requests failed.*--update-parallelism.*5, not 1/);
  await expect(step.locator('.question')).toHaveAttribute('data-verdict', 'different');
  await expect(step.getByText('The other four replicas')).toBeVisible();
  await expect(step).toContainText(/With the lab’s command.*one by one/s);

  await button(page, 'Compare both runs').click();
  await expect(page.getByRole('dialog')).toContainText(/Your run.*The lab’s run/s);
  await page.keyboard.press('Escape');
  await button(page, 'Undo that command').click();
  await expect(step).not.toContainText('With the lab’s command');
  await expect(adviser).toHaveCount(0);
});

test('three Swarm steps have at most 16 controls', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await start(page, '/?lab=capacity');
  for (const [i, { title }] of ownLab('capacity').steps.slice(0, 3).entries()) {
    if (i > 0) await page.locator('.guide-next').click();
    await arriveAt(page, title);
    await expectFewControls(page, title);
  }
  await expect(page.locator('.load-chart strong')).toHaveText('over 2 s');
});
