/** Puzzles as players and teachers use them. `DRYDOCK_SHOTS=FOLDER` saves screenshots. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { debriefText, errorText, puzzleWords } from '../../src/model/puzzles/index.ts';
import { debrief, puzzleNamed, PUZZLES } from '../../src/sim/experiments/puzzles/index.ts';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { accessible } from '../helpers/accessible.ts';
import { button, downloaded, gridOf, handIn, newPage, run, shot } from '../helpers/class-steps.ts';
import { chooseFromMenu, openTool } from '../helpers/menu.ts';
import { Site } from '../helpers/site.ts';
import { openPage } from '../helpers/terminal.ts';
import { win } from '../helpers/puzzle-steps.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const VOTE = puzzleNamed('double-vote')!;
const verdict = debriefText(debrief(VOTE, VOTE.solution)!);
const movesOn = (page: Page | FrameLocator) => page.locator('.puzzle-moves li');

test('every puzzle is won by clicking, and marked as solved', async ({ page }) => {
  await page.goto('/?puzzles');
  await page.locator('.puzzle-list a').first().click();
  for (const { name, solution, off } of PUZZLES) {
    if (solution) await win(page, name);
    expect(new URL(page.url()).searchParams.get('moves') ?? '').toBe(solution);
    await shot(page, name);
    if (off) await button(page, 'Replay').click();
    await button(page, 'Next').click();
  }
  await page.reload();
  await expect(page.getByRole('link', { name: 'Solved in' })).toHaveCount(PUZZLES.length - 1);
  await accessible(page, 'all');
  await shot(page, 'list');
  await openTool(page, 'Search');
  await page.keyboard.type('figure 8');
  await page.getByRole('group', { name: 'Puzzles' }).getByRole('option').first().click();
  await expect(page).toHaveURL(/puzzle=figure-8/);
  await page.goto('/?#labs');
  await page.getByRole('tab', { name: 'Here for Raft and gossip' }).click();
  await page.getByRole('link', { name: 'Vote twice Solved in 4 moves' }).hover();
  await shot(page, 'catalog');
});

test('a puzzle is won and debriefed by keyboard', async ({ page }) => {
  const press = async (target: Locator) => {
    for (let i = 0; i < 60 && !(await target.evaluate((each) => each.matches(':focus'))); i++)
      await page.keyboard.press('Tab');
    await expect(target).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('.puzzle :focus')).toHaveCount(1);
  };
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/?puzzle=double-vote');
  await press(button(page, 'Hint'));
  await press(page.locator('[data-hinted=true]'));
  await accessible(page, 'all');
  await shot(page, 'keyboard');
  await press(button(page, 'Undo'));
  await win(page, VOTE.name, press);
  await press(button(page, 'Replay with the rule on'));
  await expect(page.getByText(verdict)).toBeInViewport();
  await expect(page.locator('[data-role=leader]')).toHaveCount(1);
  await expect(page.locator('.puzzle-outcome a')).toHaveAttribute(
    'href',
    puzzleWords(VOTE).bug!.url,
  );
  await accessible(page, 'all');
  await shot(page, 'debrief');
  await press(button(page, 'Next'));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test('puzzles are won by touch', async ({ page }) => {
    for (const [name, colorScheme] of [
      ['figure-8', 'dark'],
      ['tcp-fallback', 'light'],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.goto(`/?puzzle=${name}`);
      await expect(button(page, 'Hint')).toBeInViewport();
      await shot(page, `phone-${name}`);
      await win(page, name, (target) => target.tap());
      await expect(button(page, 'Replay with the rule on')).toBeInViewport();
      await shot(page, `phone-${name}-won`);
    }
  });
});

test('links open solutions, and say what is wrong with them', async ({ page }) => {
  await page.goto(`/?puzzle=double-vote&moves=${VOTE.solution}`);
  await expect(page.getByText('Solved in 4 moves')).toBeVisible();
  for (const [kind, move] of [
    ['damaged', '%E0%'],
    ['illegal', 'w3'],
  ] as const) {
    await page.goto(`/?puzzle=double-vote&moves=t2-${move}`);
    await expect(page.getByRole('alert')).toHaveText(errorText({ kind, number: 2 }));
    await expect(movesOn(page)).toHaveCount(1);
  }
  await page.route('**/hints-*.js', (route) => route.abort(), { times: 1 });
  await button(page, 'Hint').click();
  await expect(page.getByText('The hint couldn’t be loaded')).toBeVisible();
  await button(page, 'Hint').click();
  await expect(page.locator('[data-hinted=true]')).toBeVisible();
  await page.goto('/?puzzle=nope');
  await expect(page.getByRole('alert')).toHaveText('There is no puzzle named “nope”.');
  await expect(page.getByRole('link', { name: 'Solved in' })).toHaveCount(0);
});

for (const isExam of [false, true])
  test(`puzzles are assigned and graded as ${isExam ? 'an exam' : 'homework'}`, async ({
    page: teacher,
    browser,
  }, info) => {
    await teacher.goto('/?teach');
    await teacher.getByLabel('Search labs').fill('puzzles');
    await button(teacher, 'Add Fool the failure detector').click();
    await teacher.getByLabel('Make this an exam').setChecked(isExam);
    await button(teacher, 'Make the assignment').click();
    const ann = await newPage(
      browser,
      await teacher.getByLabel('Link for your students').inputValue(),
    );
    await ann.getByLabel('Your name').fill('Ann');
    await ann.keyboard.press('Enter');
    await button(ann, 'Start Fool the failure detector').click();
    if (!isExam) {
      await button(ann, 'Hint').click();
      await expect(ann.locator('[data-hinted=true]')).toBeVisible();
    }
    await win(ann, 'ping-only');
    await expect(button(ann, /^(Hint|Replay with the rule on)$/)).toHaveCount(isExam ? 0 : 2);
    await shot(ann, `assigned-${isExam}`);
    if (!isExam) await button(ann, 'Replay').click();
    await button(ann, 'Next').click();
    await button(ann, 'Skip').click();
    await win(ann, 'tcp-fallback');
    const [assignment, submission, csv] = ['a.json', 'ann.json', 'grades.csv'].map((name) =>
      info.outputPath(name),
    ) as [string, string, string];
    writeFileSync(submission, await handIn(ann));
    writeFileSync(
      assignment,
      await downloaded(teacher, isExam ? 'Download the teacher’s copy' : 'Download file'),
    );
    await ann.context().close();
    await teacher.getByRole('tab', { name: 'Grade' }).click();
    await teacher.getByLabel('Add files').setInputFiles(submission);
    await expect
      .poll(async () => (await gridOf(teacher)).join())
      .toMatch(/^Ann: passed failed passed none/);
    if (isExam) return;
    execFileSync('node', ['src/bin/command.js', 'grade', assignment, submission, '--csv', csv]);
    expect(readFileSync(csv, 'utf8')).toMatch(
      /"Ann",2,5,\d+,1,0,"","passed","not passed","passed"/,
    );
  });

test('a lab has a puzzle between two commands, also on the stage', async ({ page, baseURL }) => {
  await page.route(
    (url) => url.pathname === '/votes.md',
    (route) => route.fulfill({ path: 'e2e/golden/samples/puzzle-lab.md' }),
  );
  await openPage(page, `/?lab=${baseURL}/votes.md&nodes=1`);
  await run(page, 'docker version');
  await button(page, 'Next step').click();
  await expect(page.locator('.puzzle .prose')).toHaveText('Think of a tie.');
  await win(page, VOTE.name);
  await expect(page.locator('.puzzle .prose')).toContainText('Any two majorities overlap.');
  await button(page, 'Replay').click();
  await button(page, 'Next').click();
  await run(page, 'docker swarm init');
  await expect(page.locator('.xterm-rows')).toContainText('docker swarm join');
  await button(page, 'Back').click();
  await expect(movesOn(page)).toHaveCount(4);
  await page.reload();
  await expect(movesOn(page)).toHaveCount(4);
  await chooseFromMenu(page, 'Present on the stage');
  await page.locator('.stage-lab').click();
  await page.keyboard.press('PageDown');
  await button(page, 'Undo').click();
  await expect(movesOn(page)).toHaveCount(3);
  await shot(page, 'lab-stage');
});

test('a puzzle is embedded in a page and in a talk', async ({ page }) => {
  const site = new Site();
  await site.open();
  try {
    const html = `<!doctype html><script src="${site.address}embed.js"></script>
      <drydock-cluster puzzle="double-vote" moves="t3" style="width: 800px"></drydock-cluster>`;
    await page.goto(site.put('puzzle.html', html));
    const element = page.locator('drydock-cluster');
    const frame = page.frameLocator('iframe');
    expect(await element.evaluate((each: DrydockCluster) => each.link())).toMatch(/vote&moves=t3$/);
    await element.evaluate((each: DrydockCluster) => each.reset());
    await win(frame, VOTE.name);
    await shot(page, 'embed');
    expect(await page.evaluate(() => localStorage.length)).toBe(0);
    const talk = '---\nformat: 2\n---\n\n```cluster puzzle=double-vote\n```\n\n---\n\n# The end';
    await page.goto(`${site.address}stage.html?talk=${site.put('puzzle.md', talk)}`);
    await win(frame, VOTE.name);
    await shot(page, 'talk');
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('heading', { name: 'The end' })).toBeVisible();
  } finally {
    await site.close();
  }
});

test('a remote presents a puzzle and its debrief', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('/?puzzle=double-vote&moves=t2-t3-dv21t2');
  await button(page, 'Present').click();
  await page.keyboard.press('PageUp');
  for (const count of [3, 4]) {
    await page.keyboard.press('PageDown');
    await expect(page.locator('[data-hinted=true]')).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(movesOn(page)).toHaveCount(count);
  }
  for (let shown = 0; shown <= 4; shown++) await page.keyboard.press('PageDown');
  await expect(page.getByText(puzzleWords(VOTE).lesson)).toBeInViewport();
  await shot(page, 'stage');
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/\?puzzle=old-leader&stage=$/);
  await page.keyboard.press('Escape');
  await expect(button(page, 'Present')).toBeVisible();
});
