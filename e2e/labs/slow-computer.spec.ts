/**
 * Browser test on a computer that is six times slower. Chromium throttles only the page's thread and not its
 * workers, so the simulator runs inline.
 */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { drop } from '../helpers/folder-drop.ts';
import { Learner } from '../helpers/learner.ts';
import { openPage, prompt } from '../helpers/terminal.ts';

const WARNINGS = /doesn’t have everything|timed out|too long|hasn’t responded|couldn’t be checked/;
const LAB = `---
nodes: 1
---
~~~setup
docker swarm init
docker service create -q --name web -p 80:80 nginx
~~~
## Compare
~~~whatif
Nothing | Removed
chaos traffic 80 5
change node1$ docker service rm web
wait 10s
~~~
`;

/** Opens the slowed page, and collects the warnings that it shows at any time. */
async function openSlowly(page: Page, query: string): Promise<string[]> {
  const warnings: string[] = [];
  await page.exposeFunction('warn', (text: string) => warnings.push(text));
  await page.addInitScript(`new MutationObserver(() => {
    for (const { textContent } of document.querySelectorAll('[role=alert], [role=note], [role=status]'))
      if (${WARNINGS}.test(textContent)) warn(textContent);
  }).observe(document, { subtree: true, childList: true, characterData: true })`);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
  await openPage(page, `./?host=inline&${query}`);
  await prompt(page, 120_000);
  return warnings;
}

test('the first lab finishes on a slow computer, without a warning', async ({ page }) => {
  test.setTimeout(600_000);
  const lab = ownLab('01-first-container');
  const warnings = await openSlowly(page, `lab=${lab.id}`);
  const learner = new Learner(page, 'clicking');
  for (const step of lab.steps) await learner.doStep(step);
  await expect(page.locator('.guide-body h1')).toHaveText('Lab finished');
  expect(warnings).toEqual([]);
});

test('a what-if has the same result on a slow computer', async ({ page, context }) => {
  const warnings = await openSlowly(page, 'nodes=1');
  await drop(page, 'mine', { 'mine.md': LAB }, 'mine.md');
  await expect(page.getByRole('button', { name: 'Compare both' })).toBeVisible({
    timeout: 120_000,
  });
  await page.locator('.guide-next[aria-disabled="false"]').waitFor({ timeout: 120_000 });
  await page.getByRole('button', { name: 'Compare both' }).click();
  const sides = page.locator('.what-if-sides');
  await expect(sides).toContainText(/[1-9]\d* failed/, { timeout: 120_000 });
  await page.getByRole('button', { name: 'Copy a link' }).click();
  const fast = await context.newPage();
  await fast.goto(await page.getByLabel('Link to this what-if').inputValue());
  await expect(fast.locator('.what-if-sides')).toHaveText((await sides.textContent())!);
  expect(warnings).toEqual([]);
});
