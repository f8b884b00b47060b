/** Labs and demos in other languages. `DRYDOCK_SHOTS=FOLDER` saves a screenshot of each step and beat. */
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { LANGUAGES } from '../../src/i18n/index.ts';
import { ownLabFolder } from '../../src/testing/own-labs.ts';
import { parseLab } from '../../src/labs/format/read-lab.ts';
import type { LabStep } from '../../src/labs/lab/lab.ts';
import { demoOverlayOf, overlayOf } from '../../src/labs/translation/overlay.ts';
import { button, downloaded, shot } from '../helpers/class-steps.ts';
import { layoutProblems } from '../helpers/layout.ts';
import { Site } from '../helpers/site.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';
import { LANGUAGE_MENU } from '../helpers/menu.ts';
import { setScreen } from '../helpers/screen.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const FOLDER = ownLabFolder('01-first-container');
const LAB = parseLab('01-first-container', read(`${FOLDER}/lab.md`));
const OWN = 'e2e/golden/samples/translated-lab';
const SCREENS = [
  { width: 1366, height: 657 },
  { width: 390, height: 844 },
];

async function choose(page: Page, name: string): Promise<void> {
  await page.locator(LANGUAGE_MENU).click();
  await page.getByRole('menuitemradio', { name }).click();
}

/** A phone shows one pane at a time. */
async function showPane(page: Page, pane: 'guide' | 'terminal'): Promise<void> {
  if (page.viewportSize()!.width > 390) return;
  await page
    .locator('.cards-nav button')
    .nth(pane === 'guide' ? 0 : 2)
    .click();
}

/** Answers the step's questions, runs its commands, and types the solution of its task. */
async function playStep(page: Page, { parts, solution }: LabStep): Promise<void> {
  let commands = 0;
  for (const part of parts) {
    if (part.kind === 'command') {
      await page.locator('.command-run').nth(commands++).click();
      await showPane(page, 'guide');
    } else if ('question' in part) {
      const [typed] = part.question.answers;
      const right = part.question.choices.findIndex(({ isRight }) => isRight);
      const choices = page.locator('.question-choice');
      if (typed) await page.locator('.question input[type="text"]').fill(typed);
      else await (right < 0 ? choices.filter({ hasText: 'shop' }) : choices.nth(right)).click();
      await page.locator('.question [type="submit"]').click();
    } else if (part.kind === 'task') {
      await expect(page.locator('.guide-task')).toBeVisible();
      await showPane(page, 'terminal');
      await page.locator('.terminal-screen').click();
      await prompt(page);
      const lines = solution.flatMap((line) => (line.kind === 'command' ? line.command.text : []));
      await enter(page, lines.slice(commands).join('; '));
      await showPane(page, 'guide');
    }
  }
  await expect(page.locator('.check:not([data-state="done"])')).toHaveCount(0);
  await expect(page.locator('.question:not([data-verdict="right"])')).toHaveCount(0);
}

const PLAYS = Object.keys(LANGUAGES).flatMap((language) =>
  SCREENS.map((screen) => ({ language, screen })),
);

for (const { language, screen } of PLAYS) {
  const name = `${language}-${screen.width}`;

  test(`the first lab in ${name}`, async ({ page }) => {
    const overlay = overlayOf(read(`${FOLDER}/${language}.po`));
    expect(LAB.steps.some(({ title }) => overlay(title))).toBe(true);
    await setScreen(page, screen);
    await openPage(page, `./?lab=${LAB.id}&lang=${language}`);
    for (const [i, step] of LAB.steps.entries()) {
      await expect(page.locator('.guide-body h1')).toHaveText(overlay(step.title) ?? step.title);
      for (const { goal = '' } of step.checks)
        await expect(page.locator('.guide-checks')).toContainText(overlay(goal) ?? goal);
      await playStep(page, step);
      await shot(page, `${name}-lab-${i + 1}`);
      expect
        .soft(await layoutProblems(page, '.step-actions nav', { hasObjects: false }))
        .toEqual([]);
      await page.locator('.guide-next').click();
    }
    await expect(page.locator('.guide-body')).toContainText(overlay(LAB.ending) ?? LAB.ending);
    await shot(page, `${name}-lab-9`);
  });

  test(`a demo in ${name}`, async ({ page }) => {
    const overlay = demoOverlayOf(read(`src/i18n/locales/${language}/demos.po`));
    const stills = JSON.parse(read('src/ui/demos/gallery/stills/leader-crash.json')) as {
      text: string;
    }[];
    await setScreen(page, screen);
    await page.goto(`./?stage=leader-crash&lang=${language}`);
    await expect(page.locator('.stage-title')).toContainText('→', { timeout: 120_000 });
    await expect(page.locator('.stage-title h2')).toHaveText(overlay('Leader crash')!);
    for (const [i, { text }] of stills.entries()) {
      await page.keyboard.press('PageDown');
      await expect(page.locator('.stage-beat')).toHaveText(overlay(text) ?? text);
      await shot(page, `${name}-demo-${i + 1}`);
      expect.soft(await layoutProblems(page, '.stage', { hasObjects: false }), text).toEqual([]);
    }
  });
}

test("a teacher's hosted lab fetches a translation only when it's chosen", async ({ page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  for (const file of ['lab.md', 'es.po'])
    await page.route(`/own/${file}`, (route) => route.fulfill({ body: read(`${OWN}/${file}`) }));
  await page.goto('./?nodes=1&lab=own/lab.md');
  const guide = page.locator('.guide-body');
  await guide.locator('.question-choice').last().click();
  expect(fetched.join('\n')).not.toMatch(/\.po$|assets\/lang\./m);
  await choose(page, 'Español');
  await expect(guide).toContainText('Inicia shop en el puerto 8080.');
  await expect(guide).toContainText('This sentence is new.');
  await expect(guide.getByLabel('Ninguna')).toBeChecked();
  await expect(page.locator('.check')).toContainText('El servidor está en ejecución');
  await shot(page, 'own-lab-es');
  await choose(page, 'English');
  await expect(guide.locator('h1')).toHaveText('Start the server');
});

test('a built-in lab without a translation says that it is in English', async ({ page }) => {
  await page.goto('./?lab=11-port-taken&lang=es');
  await expect(page.locator('.guide-body')).toContainText('inglés');
  await expect(page.locator('.guide-body h1')).toHaveAttribute('lang', 'en');
  await expect(page.locator('.guide-body .prose p').first()).toHaveAttribute('lang', 'en');
  await shot(page, 'english-lab-es');
});

for (const kind of ['assignment', 'exam'])
  test(`the SCORM package of an ${kind} has its built-in lab's translation`, async ({ page }) => {
    const overlay = overlayOf(read(`${FOLDER}/es.po`));
    const site = new Site();
    await site.open();
    try {
      await page.goto(`${site.address}?teach`);
      await page.getByLabel(`Add ${LAB.title}`).click();
      await expect(page.getByRole('group', { name: LAB.title })).toBeVisible();
      await page.getByLabel('Make this an exam').setChecked(kind === 'exam');
      await button(page, 'Make the assignment').click();
      const files = Object.entries(unzipSync(await downloaded(page, 'Download SCORM package')));
      // The build escapes accents and backticks.
      const [hint] = /[\w ,]{25,}/.exec(overlay(LAB.steps[0]!.hints[0]!)!)!;
      expect(files.some(([, bytes]) => strFromU8(bytes).includes(hint))).toBe(kind !== 'exam');
      for (const [path, bytes] of files) site.put(`course/${path}`, bytes);
      await page.goto(`${site.address}../course/index.html?lang=es`);
      const sco = page.frameLocator('iframe');
      await sco.locator('.class-dialog').getByRole('textbox').fill('Ana');
      await page.keyboard.press('Enter');
      await sco.locator('.class-list button').click();
      await expect(sco.locator('.guide-body h1')).toHaveText(overlay(LAB.steps[0]!.title)!);
    } finally {
      await site.close();
    }
  });
