/**
 * The labs that Drydock carries, done in the page from their first step to their end. `DRYDOCK_SHARE=all` plays
 * them all; otherwise it is the first one.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from '@playwright/test';
import { parseLab } from '../src/labs/format/read-lab';
import type { Lab } from '../src/labs/lab';
import { SEQUELS } from '../src/labs/sequels';
import { Learner, type Hands } from './learner';
import { openPage, type } from './terminal';

const CONTENT = join(import.meta.dirname, '../src/labs/content');
const FIRST = '01-first-container';
/** These by both hands. Challenges have no commands to click. */
const TYPED = [FIRST, '01-process', '01-swarm', '02-images', '05-compose'];

function labIn(id: string): Lab {
  const folder = join(CONTENT, id);
  const files = new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => [relative(folder, path), readFileSync(path, 'utf8')]),
  );
  return parseLab(id, files.get('lab.md')!, files);
}

function handsFor({ id, path }: Lab): Hands[] {
  if (path === 'challenges') return ['typing'];
  return TYPED.includes(id) ? ['clicking', 'typing'] : ['clicking'];
}

const plays =
  process.env['DRYDOCK_SHARE'] === 'all'
    ? readdirSync(CONTENT)
        .map(labIn)
        .flatMap((lab) => handsFor(lab).map((hands) => [lab, hands] as const))
    : [[labIn(FIRST), 'clicking'] as const];

// A school's laptop.
test.use({ viewport: { width: 1024, height: 768 } });

for (const [lab, hands] of plays) {
  test(`${lab.id} by ${hands}`, async ({ page }) => {
    test.setTimeout(600_000);
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    const learner = new Learner(page, hands);
    await learner.open(lab);
    for (const step of lab.steps) await test.step(step.title, () => learner.doStep(step));
    await expect(page.getByRole('heading', { name: 'That was the lab' })).toBeVisible();
    // A sequel is played by itself too, on machines that its setup has prepared.
    const sequel = hands === 'typing' ? SEQUELS.get(lab.id) : undefined;
    if (sequel) {
      await page.locator('.guide-on').click();
      for (const step of labIn(sequel.id).steps)
        await test.step(step.title, () => learner.doStep(step));
      await expect(page).toHaveURL(new RegExp(`lab=${sequel.id}$`));
    }
    expect(errors).toEqual([]);
  });
}

test('a run that was kept in the second half of a long lab goes on in its sequel', async ({
  page,
}) => {
  test.skip(process.env['DRYDOCK_SHARE'] !== 'all', 'unit tests hold the steps to their places');
  await openPage(page, './?lab=02-images');
  await type(page, 'node1', 'touch kept; ls', /\nkept\n/);
  // As a release left it in which the lab had ten steps.
  await page.addInitScript(() => {
    const left = sessionStorage.getItem('drydock.left') ?? '';
    const old = '"progress":{"step":6,"results":[{"done":false}]';
    sessionStorage.setItem(
      'drydock.left',
      left.replace(/"progress":\{"step":0,"results":\[.*?\]/, old),
    );
  });
  await page.reload();
  await expect(page.getByRole('heading', { name: 'What an image remembers' })).toBeVisible();
  await expect(page.locator('.guide-lab')).toHaveText('Each layer only once');
  // Its machines are the kept ones, and are not prepared again.
  await type(page, 'node1', 'ls', /# ls\nkept\n/);
});

test('who goes on to a sequel finds the machines as they were left', async ({ page }) => {
  test.skip(process.env['DRYDOCK_SHARE'] !== 'all', 'it belongs to the labs that are typed');
  await openPage(page, './?lab=02-images');
  await type(page, 'node1', 'touch kept; ls', /\nkept\n/);
  for (let step = 0; step < 4; step++) await page.locator('.guide-next').click();
  await page.locator('.guide-on').click();
  await expect(page.getByRole('heading', { name: 'Put it on the Hub' })).toBeVisible();
  await expect(page.locator('.guide-earlier')).toHaveCount(0);
  await type(page, 'node1', 'ls', /# ls\nkept\n/);
  await expect(page).toHaveURL(/lab=02-images-in-layers$/);
});
