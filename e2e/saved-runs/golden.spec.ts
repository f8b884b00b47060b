/**
 * Compatibility tests: data that users stored with earlier releases still opens in the current page. The README
 * of each folder in `golden/` describes its files.
 */
import { expect, test, type Page } from '@playwright/test';
import * as grading from '../../src/labs/class/index.ts';
import {
  expectedOf,
  goldenPath,
  readGolden,
  runsOf,
} from '../../src/testing/compatibility/golden.ts';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { replacementOf } from '../helpers/first-edition.ts';
import { openLink, openStorage } from '../helpers/golden.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { front, openPage, prompt, shows, type } from '../helpers/terminal.ts';
import { chooseFromMenu } from '../helpers/menu.ts';

test.beforeEach(skipPreloading);

const REPLAY = { timeout: 180_000 };

async function openTalk(page: Page, release: string, place = ''): Promise<void> {
  await page.route('**/talk.md', (route) =>
    route.fulfill({ path: goldenPath(release, 'talk.md') }),
  );
  await page.goto('about:blank');
  await page.goto(`/stage.html?talk=talk.md${place}`);
}

const talkState = (page: Page) =>
  page
    .locator('drydock-cluster')
    .first()
    .evaluate((element: DrydockCluster) => element.state());

for (const release of ['332bc3f9', '7d17cb3f']) {
  test.describe(release, () => {
    // A moment opens on the stage, and has a test of its own.
    const runs = runsOf(release).filter((name) => !expectedOf(release, name).moment);
    for (const name of runs)
      test(`a link shows the same output as before: ${name}`, async ({ page }) => {
        await openLink(page, release, `${name}/link.txt`);
        await expect(page.getByRole('button', { name: 'Earlier simulator version' })).toBeVisible(
          REPLAY,
        );
        for (const [node, lines] of Object.entries(expectedOf(release, name).shows)) {
          await front(page, node);
          await shows(page, lines.at(-1)!);
        }
        await expect(page.getByText('differs from the saved run')).toHaveCount(0);
      });

    test('an exported run is imported', async ({ page }) => {
      await openPage(page, '/?nodes=1');
      await prompt(page);
      await chooseFromMenu(page, 'My runs');
      await page
        .getByLabel('Import', { exact: true })
        .setInputFiles(goldenPath(release, 'browser/my-runs-export.txt'));
      await page.getByRole('button', { name: 'my-runs-export', exact: true }).click();
      await shows(page, '5040 notes/big.txt');
    });
  });
}

test.describe('332bc3f9', () => {
  const release = '332bc3f9';

  test('browser storage resumes its lab and lists its run', async ({ page }) => {
    await openStorage(page, release);
    // The run was left in the second step, "What runs now".
    const name = replacementOf('01-first-container', 1);
    await expect(page.getByRole('heading', { name })).toBeVisible(REPLAY);
    await shows(page, '5040 notes/big.txt');
    await chooseFromMenu(page, 'My runs');
    await expect(page.getByRole('dialog', { name: 'My runs' })).toContainText('Monday <b>Zoë</b>');
  });

  test('a moment plays on the stage', async ({ page }) => {
    const { caption } = expectedOf(release, '06-moment-with-caption').moment!;
    await openLink(page, release, '06-moment-with-caption/link.txt');
    await expect(page.locator('.stage-caption')).toHaveText(caption, REPLAY);
    await expect(page.getByRole('region', { name: 'Raft' })).toBeVisible();
    await expect(page.locator('.stage-time')).toContainText('Paused 01:11', REPLAY);
    await shows(page, 'node2 Leader');
  });

  test('a link opens its lab', async ({ page }) => {
    await openLink(page, release, 'own-lab/link.txt');
    await expect(page.locator('.bar-lab')).toHaveText('Every feature: Grüße & <b>more</b>');
    await expect(page.getByRole('heading', { name: 'A container' })).toBeVisible();
    await type(page, 'node3', 'hostname', '\nnode3\n');
  });

  test('a talk shows its three slides and its moments', async ({ page }) => {
    await openTalk(page, release);
    await expect(page.getByRole('heading', { name: 'Golden talk: Grüße & more' })).toBeVisible();
    await openTalk(page, release, '#2.1');
    const state = async () => {
      const { leader, nodes } = await talkState(page);
      return `${leader} leads, node1 is ${nodes[0]?.isOn ? 'on' : 'off'}`;
    };
    await expect.poll(state, REPLAY).toMatch(/^node[23] leads, node1 is off$/);
    await openTalk(page, release, '#3');
    await expect(page.getByRole('heading', { name: 'One terminal' })).toBeVisible();
  });
});

test.describe('7d17cb3f', () => {
  const release = '7d17cb3f';
  const { lab } = expectedOf(release, '02-lab-with-answers');
  const stepTitle = (page: Page) => page.getByRole('heading', { name: lab!.title });

  async function expectSavedLab(page: Page): Promise<void> {
    await expect(stepTitle(page)).toBeVisible(REPLAY);
    await shows(page, '5040 notes/big.txt');
    const question = page.locator('.question');
    await expect(question).toHaveAttribute('data-verdict', 'right');
    await expect(question.locator('[type="radio"]').nth(lab!.given[3]![0]!)).toBeChecked();
  }

  test('a link opens its lab with its answers, and without the goals that were removed', async ({
    page,
  }) => {
    await openLink(page, release, '02-lab-with-answers/link.txt');
    await expectSavedLab(page);
    await expect(page.locator('.check')).toHaveCount(0);
    const marks = page.locator('.guide-progress i');
    for (const step of lab!.done)
      await expect(marks.nth(step)).toHaveAttribute('data-state', 'done');
    for (const step of lab!.assisted)
      await expect(marks.nth(step)).toHaveAttribute('title', /\(solved for you\)$/);
  });

  test('browser storage resumes its lab and lists its run', async ({ page }) => {
    await openStorage(page, release);
    await expectSavedLab(page);
    await chooseFromMenu(page, 'My runs');
    await expect(page.getByRole('dialog', { name: 'My runs' }).getByRole('listitem')).toHaveCount(
      1,
    );
  });

  test('a progress file is imported', async ({ page }) => {
    await openPage(page, '/?nodes=1#labs');
    const catalog = page.getByRole('dialog', { name: 'Labs' });
    const file = goldenPath(release, 'browser/lab-progress.json');
    await catalog.getByLabel('Import progress').setInputFiles(file);
    await expect(catalog.getByRole('link', { name: 'Continue where you left off' })).toContainText(
      /Volumes.*\b5 of /,
    );
  });

  test('a talk shows its two slides, without front matter and comments', async ({ page }) => {
    await openTalk(page, release);
    await expect(page.getByRole('heading', { name: 'Front matter, comments' })).toBeVisible();
    await expect(page.getByText('1 / 2')).toBeVisible();
    await expect(page.getByText(/title:|A speaker note|in this talk/)).toHaveCount(0);
    await openTalk(page, release, '#2');
    await expect(page.getByText('One node, two replicas')).toBeVisible();
    await expect
      .poll(() => talkState(page), REPLAY)
      .toMatchObject({ nodes: [{ name: 'node1' }], services: [{ name: 'web', running: 2 }] });
  });

  test('a demo link plays on the stage', async ({ page }) => {
    await openLink(page, release, 'class/demo.link.txt');
    await expect(page.getByText('Press → to start')).toBeVisible(REPLAY);
    await expect(page.getByRole('heading', { name: 'Drain or pull the plug?' })).toBeVisible();
    for (const [, beat] of readGolden(release, 'class/drain-demo.md').matchAll(/^## (.*)/gm)) {
      await page.keyboard.press('PageDown');
      await expect(page.locator('.stage-beat')).toHaveText(beat!);
    }
    // A demo runs on the current simulator, which may change the counts.
    await expect(page.locator('.scene-picture')).toContainText(
      /shop 3\/3.*1\d\d answered1\d failed/,
      REPLAY,
    );
  });

  test('an assignment link gives a student their variant', async ({ page }) => {
    await openLink(page, release, 'class/assignment.link.txt');
    await page.getByLabel('Your name').fill('Ana Núñez');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: /^Start Week 5/ }).click();
    await expect(page.locator('.guide-body')).toContainText(/shop-1nk.*port 18980/, REPLAY);
  });

  test('a what-if link gives the same counts', async ({ page }) => {
    await openLink(page, release, 'class/whatif.link.txt');
    const sides = page.locator('.what-if section');
    const asBefore = '13 answered5 failed';
    const unharmed = '18 answered0 failed';
    await expect(sides).toContainText([asBefore, asBefore], REPLAY);
    await expect(page.locator('.what-if footer')).toContainText('9s');
    await page.getByRole('slider', { name: 'n', exact: true }).fill('3');
    await expect(sides).toContainText([asBefore, unharmed], REPLAY);
  });
});

test('a student’s records of 7d17cb3f are copied before an LMS clears localStorage', async ({
  page,
}) => {
  const read = (file: string) => readGolden('7d17cb3f', 'class', file);
  const assignment = grading.readAssignment(read('assignment.json'));
  const submission = grading.readSubmission(read('submissions/offline.json'));
  const { steps } = grading.partsIn(submission)[0]!;
  const variant = grading.variantOf(assignment, submission.name);
  await page.goto('/notices.txt');
  await page.evaluate((records) => void Object.assign(localStorage, records), {
    [`drydock.assignment.${assignment.id}`]: read('assignment.json'),
    [`drydock.name.${assignment.id}`]: submission.name,
    [`drydock.work.${assignment.id}.${variant}.0`]: JSON.stringify({ steps }),
  });
  for (const visit of ['first', 'second']) {
    await openPage(page, `/?nodes=1${new URL(read('assignment.link.txt')).hash}`);
    await expect(page.getByRole('dialog'), `${visit} visit`).toContainText(
      /Ana Núñez.*5 of 5 steps/,
    );
    await page.goto('/notices.txt');
    await page.evaluate(() => localStorage.clear());
  }
});
