/** Browser tests for runs that were saved with an earlier release. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { readRun } from '../../src/ui/state/run/read-run.ts';
import { addressOf, type SharedRun } from '../../src/ui/state/run/run-link.ts';
import { front, openPage, prompt, rows, shows, type } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const FOLDER = 'e2e/golden/752ef0b';
const RUNS = readdirSync(FOLDER).filter((name) => !name.includes('.'));
const PAST = `${FOLDER}/07-back-in-time`;

const linkIn = (folder: string) => readFileSync(`${folder}/link.txt`, 'utf8').trim();
const hashOf = (link: string) => link.slice(link.indexOf('#'));

/** Ignore whitespace: rows wrap at the terminal's edge, and the shell pads them. */
const letters = (text: string) => text.replace(/\s/g, '');

/** The last lines that a terminal showed, without colors. */
function lastLines(folder: string, node: string): string {
  const text = readFileSync(`${folder}/${node}.1.screen`, 'utf8');
  const lines = text.replace(/\x1b\[[?\d;]*[a-zA-Z]/g, '').split('\n');
  return letters(
    lines
      .filter((line) => line.trim())
      .slice(-4)
      .join(''),
  );
}

for (const name of RUNS)
  test(`an old link shows the same output as before: ${name}`, async ({ page }) => {
    const folder = `${FOLDER}/${name}`;
    await openPage(page, `/${hashOf(linkIn(folder))}`);
    const older = page.getByRole('button', { name: 'Earlier simulator version' });
    await expect(older).toBeVisible({ timeout: 180_000 });
    const { state } = JSON.parse(readFileSync(`${folder}/expected.json`, 'utf8')) as {
      readonly state: Readonly<Record<string, unknown>>;
    };
    // Removed nodes no longer have a terminal.
    for (const node of Object.keys(state)) {
      if (!existsSync(`${folder}/${node}.1.screen`)) continue;
      await front(page, node);
      expect(letters(await rows(page))).toContain(lastLines(folder, node));
    }
  });

test('an old run can be opened with the current simulator build', async ({ page }) => {
  await openPage(page, `/${hashOf(linkIn(PAST))}`);
  const older = page.getByRole('button', { name: 'Earlier simulator version' });
  await older.click({ timeout: 90_000 });
  const about = page.getByRole('region', { name: 'Simulator version of this run' });
  await expect(about).toContainText('the simulator version it was saved with');
  await accessible(page);
  await about.getByRole('button', { name: 'Replay on the current version' }).click();
  await expect(about).toBeHidden();
  // Wait for the replay to finish. Keys typed before then would go to the earlier simulator build.
  await expect(page.locator('.rewind')).toHaveAttribute('aria-busy', 'false');
  await type(page, 'node1', 'docker service ls --format "{{.Name}}"', /\nblue\n/);
  await expect(older).toBeHidden();
});

test('a run whose simulator build is missing explains what to do', async ({ page }) => {
  const { run, lines } = readRun(linkIn(PAST)) as SharedRun;
  const other = { run: run.replace('{', '{"machines":"ab12",'), lines };
  await openPage(page, addressOf('/', other));
  const about = page.getByRole('region', { name: 'Simulator version of this run' });
  await expect(about).toContainText('needs a simulator version that isn’t available here (ab12)');
  await prompt(page);
  await about.getByRole('button', { name: 'Replay on the current version' }).click();
  await shows(page, 'docker service create -d --name blue httpd');
});
