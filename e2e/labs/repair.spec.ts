/** Browser tests of a step's assumptions: the notice, the withheld verdict, and each kind of repair. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { openPage, prompt, type } from '../helpers/terminal';
import { skipPreloading } from '../helpers/preloading';

test.beforeEach(skipPreloading);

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

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const notice = (page: Page) => page.getByRole('note', { name: 'Problem with this step' });

async function repair(page: Page, ...texts: string[]): Promise<void> {
  for (const text of texts) await expect(notice(page)).toContainText(text);
  await expect(button(page, 'Repair')).toBeInViewport();
  await button(page, 'Repair').click();
  await expect(notice(page)).toBeHidden();
  await expect(button(page, 'More help')).toBeEnabled();
  await expect(notice(page).or(page.locator('.step-status'))).toBeHidden();
}

test('the guide names each slip, withholds the verdict, and repairs it', async ({ page }) => {
  const run = (command: string, output: string) => type(page, 'node1', command, output);
  await page.setViewportSize({ width: 1366, height: 657 });
  await page.route(
    ({ pathname }) => pathname === '/slips.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await openPage(page, '/?nodes=1&lab=./slips.md');
  await prompt(page);

  await run('docker run -d --name web nginx; echo one', '\none\n');
  await run('docker run -d --name web -p 8080:80 nginx', 'Conflict');
  await expect(page.locator('.adviser')).toContainText('docker rm -f web && docker run');
  await page.locator('.adviser .command-run').click();
  await button(page, 'Next step').click();

  await page.getByRole('radio', { name: 'No', exact: true }).check();
  await button(page, 'Confirm prediction').click();
  await run('docker stop web', '\nweb\n');
  await expect(notice(page)).toBeVisible();
  await run('curl localhost:80', 'curl: (7)');
  await accessible(page);
  await repair(page, 'container web is running on node1, but it has exited', 'docker start web');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'run');
  await run('curl localhost:80', 'curl: (7)');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'right');
  await button(page, 'Next step').click();

  await run('docker exec web touch /note; echo three', '\nthree\n');
  await expect(button(page, 'Next step')).toBeVisible();
  await run('docker exec web rm /note; echo four', '\nfour\n');
  await button(page, 'Next step').click();
  await repair(page, 'web has the note', 'Repeats the earlier steps');
  await expect(page.locator('.guide-progress [data-state="done"]')).toHaveCount(3);

  await run('docker rm -f web', '\nweb\n');
  await repair(page, 'assumes that container web exists', 'Rewinds');
  await run('docker exec web ls -1 /note', '\n/note\n');
});
