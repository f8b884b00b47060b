/**
 * Plays the whole course "Ship it" with one folder: a flaw in each chapter, a reload, and a night's break.
 * `DRYDOCK_SHOTS=FOLDER` also saves screenshots.
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { hasDrills, type LabStep } from '../../src/labs/lab/lab.ts';
import { ownLab, ownLabIds } from '../../src/testing/own-labs.ts';
import { test } from '../helpers/journey.ts';
import { enter, openPage, rows, shows } from '../helpers/terminal.ts';

const CHAPTERS = ownLabIds()
  .map(ownLab)
  .filter(({ chapter }) => chapter);
/** What the first drill to fail says about the solutions of the steps before it. */
const FLAWS: Readonly<Record<string, RegExp>> = {
  'ship-image': /installed all packages again/,
  'ship-database': /first command failed/,
  'ship-develop': /still had version 2/,
  'ship-front-end': /another IP address.*502/,
  'ship-swarm': /had 1 link before the crash/,
  'ship-release': /During the update, \d+ of \d+ requests failed/,
};
const LONG = { timeout: 240_000 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function shoot(page: Page, name: string): Promise<void> {
  const folder = process.env['DRYDOCK_SHOTS'];
  if (folder) await page.screenshot({ path: `${folder}/${name}.png` });
}

async function run(page: Page, text: string): Promise<string> {
  await page.locator('.terminal-screen .xterm-helper-textarea').first().focus();
  await enter(page, 'clear');
  await shows(page, /^.*# ?$/);
  for (const line of text.split('\n')) await enter(page, line);
  await shows(page, /\n.*# ?$/);
  return rows(page);
}

async function solve(page: Page, { parts, solution }: LabStep): Promise<void> {
  const answer = async (kind: string) => {
    const part = parts.find((each) => each.kind === kind);
    if (!part || !('question' in part)) return;
    const right = part.question.choices.findIndex(({ isRight }) => isRight);
    await page.locator('.guide-body').getByRole('radio').nth(right).click();
    await page.getByRole('button', { name: /^(Check answer|Confirm prediction)/ }).click();
  };
  for (const [i, line] of solution.entries()) {
    if (line.kind === 'pause') await page.waitForTimeout(line.seconds * 1000);
    if (line.kind === 'command') await run(page, line.command.text);
    if (i === 0) await answer('prediction');
  }
  await answer('question');
}

async function runDrills(page: Page): Promise<void> {
  await button(page, 'Run the drills').click();
  await button(page, 'Cancel').waitFor();
  await button(page, 'Run the drills').waitFor(LONG);
}

async function investigate(page: Page, id: string): Promise<void> {
  const card = page.locator('.drill-card');
  await runDrills(page);
  await expect(card).toContainText(FLAWS[id]!);
  await shoot(page, `${id}-failed`);
  await card.getByRole('button', { name: 'Why?' }).click();
  await expect(card.locator('.drill-why p').first()).toBeVisible();
  await shoot(page, `${id}-why`);
  await button(page, 'Let it happen here').click();
  await button(page, 'Go back').waitFor(LONG);
  await shoot(page, `${id}-happened`);
  if (id === 'ship-image') {
    await run(page, "sed -i '1i // Mine' ~/board/api/src/version.js");
    // The way back must outlast a reload, once the run has been saved.
    await page.waitForTimeout(3000);
    await page.reload();
    await button(page, 'Go back').click(LONG);
    await shoot(page, `${id}-edits`);
    await button(page, 'Keep my edits').click();
  } else await button(page, 'Go back').click();
  await expect(button(page, 'Run the drills')).toHaveAttribute('aria-disabled', 'false', LONG);
  const text = await run(page, 'cat ~/board/api/src/version.js');
  expect(text).toMatch(/^\/\/ Mine\nexport const version = '\d';\n\[node1]/m);
}

async function playStep(page: Page, id: string, step: LabStep): Promise<void> {
  await expect(page.locator('.guide-body h1')).toHaveText(step.title, LONG);
  await page.locator('.guide-next[aria-disabled="false"]').waitFor(LONG);
  await shoot(page, `${id}-${step.id}`);
  if (step === CHAPTERS.find((lab) => lab.id === id)!.steps.find(hasDrills))
    await investigate(page, id);
  await solve(page, step);
  if (hasDrills(step)) {
    await runDrills(page);
    await expect(page.locator('.drills li:not([data-state="passed"])')).toHaveCount(0);
    await run(page, 'date >> ~/board/notes.txt');
    await expect(page.locator('.drills')).toContainText('Your files have changed');
    await shoot(page, `${id}-stale`);
  }
  if (step.show?.download) {
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      button(page, 'Download board').click(),
    ]);
    const names = Object.keys(unzipSync(readFileSync(await saved.path())));
    expect(names).toEqual(expect.arrayContaining(['board/README.md', 'board/notes.txt']));
    expect(names.join()).not.toContain('node_modules');
  }
  await page.locator('.guide-next[data-skip="false"]').click(LONG);
}

test.use({ viewport: { width: 1366, height: 657 } });

test('a learner takes one folder through the whole course', async ({ context }) => {
  test.setTimeout(3_600_000);
  let page = await context.newPage();
  await openPage(page, `/?lab=${CHAPTERS[0]!.id}`);
  for (const { id, steps, chapter } of CHAPTERS) {
    if (chapter! > 1) {
      await page.close();
      page = await context.newPage();
      await openPage(page, `/?lab=${id}`);
      await button(page, 'Use my files').waitFor();
      await shoot(page, `${id}-start`);
      await button(page, 'Use my files').click();
    }
    for (const step of steps)
      await test.step(`${id}: ${step.title}`, () => playStep(page, id, step));
    await expect(page.locator('.guide-body h1')).toHaveText('Lab finished');
  }
});
