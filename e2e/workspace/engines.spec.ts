/** The page starts with Docker 29, but a user's lab gets it only by asking. */
import { test } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const PROBE = 'echo $(docker info -f {{.ServerVersion}}) $(date +%F)';

test("the page and users' labs start with their own engines", async ({ page }) => {
  let setting = '';
  await page.route(
    ({ pathname }) => pathname.endsWith('.md'),
    (route) => route.fulfill({ body: `---\nnodes: 1\n${setting}\n---\n## One\nRead this.` }),
  );
  await openPage(page, '/?nodes=1');
  await type(page, 'node1', PROBE, '29.7.2 2026-08-22');

  await openPage(page, '/?nodes=1&lab=./old.md');
  await type(page, 'node1', PROBE, '28.5.2 2026-01-15');

  setting = 'engine: 29';
  await page.goto('/?nodes=1&lab=./new.md');
  await page.getByRole('heading', { name: 'One' }).waitFor();
  await type(page, 'node1', PROBE, '29.7.2 2026-08-22');
});
