/**
 * Browser tests for failure demos: on the stage, as what-ifs, and written by a teacher.
 * `DRYDOCK_SHOTS=FOLDER` saves a screenshot of each beat.
 */
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { DEMOS } from '../../src/sim/loop/demos/catalog.ts';
import { accessible } from '../helpers/accessible.ts';
import { drop } from '../helpers/folder-drop.ts';
import { layoutProblems } from '../helpers/layout.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';

const MAX_WORDS = 40;
/** The minimum font size, as a fraction of the screen's width: 28 px at 1920x1080. */
const MIN_TYPE = 28 / 1920;
const PROJECTORS = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
] as const;

const caption = (page: Page) => page.locator('.stage-beat');
const started = (page: Page) =>
  expect(page.getByText('Press → to start')).toBeVisible({ timeout: 120_000 });

async function expectToBeReadable(page: Page, where: string): Promise<void> {
  const text = await page.locator('.stage').evaluate((stage) => {
    const texts = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
    const all: string[] = [];
    while (texts.nextNode()) all.push(texts.currentNode.textContent!);
    return all.join(' ');
  });
  // Count a time skip label such as "+14s" as one word, although it is rendered as three text nodes.
  const words = text.replace(/\+ (\d+) s/, '+$1s').match(/\S*\w\S*/g)!;
  expect.soft(words.length, `${where}: ${words.join(' ')}`).toBeLessThanOrEqual(MAX_WORDS);
  const minPx = MIN_TYPE * page.viewportSize()!.width;
  const problems = await layoutProblems(page, '.stage', { minPx, hasObjects: false });
  expect.soft(problems, where).toEqual([]);
}

for (const { name, beats } of DEMOS) {
  test(`${name} can be read from the last row`, async ({ page }) => {
    const folder = process.env['DRYDOCK_SHOTS'];
    await page.goto(`./?stage=${name}`);
    await started(page);
    // The gallery's still images come from the same deterministic run, so their captions must match the live
    // demo's.
    const file = new URL(`../../src/ui/demos/gallery/stills/${name}.json`, import.meta.url);
    const stills = JSON.parse(readFileSync(file, 'utf8')) as { text: string }[];
    expect(stills).toHaveLength(beats.length);
    for (const [i, { text }] of stills.entries()) {
      await page.keyboard.press('PageDown');
      await expect(caption(page)).toHaveText(text);
      for (const size of i % 2 === 0 ? PROJECTORS : PROJECTORS.toReversed()) {
        await page.setViewportSize(size);
        await expect(page.locator('.stage')).toHaveCSS('--zoom', String(size.width / 1200));
        await expectToBeReadable(page, `${name}, beat ${i + 1}, ${size.width} px`);
        if (folder && size.width === 1920)
          await page.screenshot({ path: `${folder}/${name}-${i + 1}.png` });
      }
    }
  });
}

const WITH_WHAT_IF = DEMOS.filter(({ whatIf }) => whatIf !== '');
for (const { name } of WITH_WHAT_IF) {
  test(`the what-if of ${name} can be read from the last row`, async ({ page }) => {
    await page.goto(`./?demos=${name}&whatif`);
    const sides = page.locator('.what-if section');
    await expect(sides.locator('.scene-picture')).toHaveCount(2, { timeout: 120_000 });
    for (const size of PROJECTORS) {
      await page.setViewportSize(size);
      const options = { minPx: MIN_TYPE * size.width, hasObjects: false };
      await expect.poll(() => layoutProblems(page, '.what-if', options)).toEqual([]);
    }
    for (const text of await sides.allInnerTexts())
      expect(text.match(/\S*\w\S*/g)!.length, text).toBeLessThanOrEqual(MAX_WORDS);
  });
}

const OWN_DEMO = `---
type: demo
title: My <b>demo</b>
managers: 1
---
## Nobody leads.
~~~play
wait no manager leads
~~~
## node1 crashes.
~~~play
chaos crash node1
~~~
Say that it is **off**.
`;

test("a teacher's demo is dropped, presented with notes, and exported", async ({
  page,
  context,
}) => {
  await openPage(page, './?nodes=1');
  await prompt(page);
  await drop(page, 'mine', { 'mine.md': OWN_DEMO }, 'mine.md');
  await started(page);
  await expect(page.getByRole('heading', { level: 2 })).toHaveText('My <b>demo</b>');
  const opened = context.waitForEvent('page');
  await page.keyboard.press('n');
  const notes = await opened;
  await expect(notes.getByText('Next: Nobody leads.')).toBeVisible();
  await notes.keyboard.press('PageDown');
  await expect(caption(page)).toContainText('"no manager leads" didn\'t come true');
  await notes.keyboard.press('PageDown');
  await expect(caption(page)).toHaveText('node1 crashes.');
  await expect(page.locator('[data-object="node:node1"]')).toHaveAttribute('data-power', 'off');
  await expect(notes.locator('strong')).toHaveText('off');
  await notes.close();
  await accessible(page);
  // A reload returns to the same beat, every time.
  for (let i = 0; i < 2; i++) {
    await page.reload();
    await expect(caption(page)).toHaveText('node1 crashes.');
  }

  const save = async (button: string) => {
    await page.getByRole('button', { name: 'Share this moment' }).click();
    const saved = page.waitForEvent('download', { timeout: 120_000 });
    await page.getByRole('button', { name: button }).click();
    return {
      name: (await saved).suggestedFilename(),
      bytes: readFileSync(await (await saved).path()),
    };
  };
  const image = await save('Export image');
  expect([image.bytes.toString('latin1', 1, 4), image.bytes.readUInt32BE(16)]).toEqual([
    'PNG',
    1920,
  ]);
  const video = await save('Export the whole demo');
  expect(video.name).toMatch(/\.(mp4|webm)$/);
  expect(video.bytes.length).toBeGreaterThan(10_000);
  await expect(caption(page)).toHaveText('node1 crashes.');

  // The address contains the demo, so it can be shared.
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(caption(other)).toHaveText('node1 crashes.', { timeout: 120_000 });
});

test('on the stage, a demo ends with the question of its what-if', async ({ page }) => {
  await page.goto('./?stage=container-killed');
  await started(page);
  for (let i = 0; i < 6; i++) await page.keyboard.press('PageDown');
  await expect(caption(page)).toContainText('instead of repairing them');
  const question = page.getByRole('heading', { name: 'What if the service had only one replica?' });
  await page.keyboard.press('PageDown');
  await expect(question).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(question).toBeHidden();
  await expect(caption(page)).toContainText('instead of repairing them');
  for (let i = 0; i < 2; i++) await page.keyboard.press('PageDown');
  await expect(page.getByText('only other replicas can answer')).toBeVisible();
});

test("a demo's what-if is dragged, repeated with other seeds, and shared", async ({ page }) => {
  await page.setViewportSize(PROJECTORS[0]);
  await page.goto('./?demos=leader-crash');
  await page.locator('.explainer-picture').click({ clickCount: 6 });
  await page.getByRole('button', { name: /^What if the managers/ }).click();
  const outage = async (title: string) =>
    parseInt(
      await page
        .getByRole('region', { name: title })
        .getByText('without a working leader')
        .innerText(),
    );
  const usual = await outage('10s timeout');
  const short = await outage('3s timeout');
  expect(short).toBeLessThan(usual);
  const left = async (part: string) =>
    (await page.locator(`.what-if ${part}`).first().boundingBox())?.x;
  expect(await left('.board-lines')).toBe(await left('.board-ring'));
  const options = { minPx: 28, hasObjects: false };
  expect(await layoutProblems(page, '.what-if', options)).toEqual([]);
  await accessible(page, 'all');
  await page.getByRole('slider', { name: 'timeout' }).fill('25');
  expect(await outage('25s timeout')).toBeGreaterThanOrEqual(24);
  await page.getByRole('button', { name: 'Repeat 12 times' }).click();
  await expect(page.getByRole('region', { name: '25s timeout' })).toContainText(
    /\(([2-9]|1\d) of 12/,
  );
  await page.getByRole('button', { name: 'Copy a link' }).click();
  await page.goto(await page.getByLabel('Link to this what-if').inputValue());
  expect(await outage('10s timeout')).toBe(usual);
  await expect(page.getByRole('slider', { name: 'timeout' })).toHaveValue('25');
  await expect(page.locator('.what-if-caption')).toContainText(
    `The leader loses power.Seconds without a leader: ${usual} without the change`,
  );
});

test("a lab's what-if forks the learner's cluster, and its link opens at that moment", async ({
  page,
  context,
}) => {
  await openPage(page, './?nodes=1');
  await prompt(page);
  const setup = 'docker swarm init\ndocker service create -q --name web -p 80:80 nginx';
  const whatIf =
    'Nothing | Removed\nchaos traffic 80 5\nchange node1$ docker service rm web\nwait 10s';
  const lab = `---\nnodes: 1\n---\n~~~setup\n${setup}\n~~~\n## Compare\n~~~whatif\n${whatIf}\n~~~\n`;
  await drop(page, 'mine', { 'mine.md': lab }, 'mine.md');
  await expect(page.getByRole('button', { name: 'Compare both' })).toBeVisible();
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible();
  await page.getByRole('button', { name: 'Compare both' }).click();
  await expect(page.getByRole('region', { name: 'Nothing' })).toContainText(
    /\d\d answered0 failed/,
  );
  const removed = page.getByRole('region', { name: 'Removed' });
  await expect(removed).toContainText(/[1-9]\d* failed/);
  await page.getByRole('button', { name: 'Copy a link' }).click();
  const other = await context.newPage();
  await other.goto(await page.getByLabel('Link to this what-if').inputValue());
  await expect(other.getByRole('region', { name: 'Removed' })).toHaveText(
    (await removed.textContent())!,
  );
  await page.keyboard.press('Escape');
  await type(page, 'node1', 'docker service ls', /web +replicated +1\/1/);

  // A rehearsal leaves a saved run, whose notice must stay off the stage.
  await other.close();
  await page.reload();
  await expect(page.getByText('Restored your run')).toBeVisible();
  await page.goto(page.url().replace('?', '?stage&'));
  await expect(page.locator('.stage [data-object="task:web.1"]').first()).toBeAttached();
  await expect(page.locator('.run-line')).toHaveCount(0);
  await page.keyboard.press('w');
  await page.getByRole('radio', { name: 'Scale web' }).check();
  await accessible(page);
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(page.getByRole('region', { name: 'web scaled to 3' })).toContainText('web 3/3');
});

test('the speaker notes answer a beat’s question', async ({ page, context }) => {
  await page.goto('./?stage=two-leaders');
  await started(page);
  const opened = context.waitForEvent('page');
  await page.keyboard.press('n');
  const notes = (await opened).getByRole('main');
  for (const text of ['Three managers', 'cuts off', 'accepts a write', 'What will']) {
    await page.keyboard.press('PageDown');
    await expect(caption(page)).toContainText(text);
  }
  await expect(notes).toContainText('The leaders are in different terms');
  await expect(notes).not.toContainText('check node2');
});
