/** Browser tests for the labs that a site's owner adds to the `site-labs` folder. */
import { expect, test } from '@playwright/test';
import { siteLabFiles } from '../../tools/build/site-lab-files.ts';
import { accessible } from '../helpers/accessible.ts';
import { openPage, prompt } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test("a site's own labs are listed, found, opened and assigned", async ({ page }) => {
  const files = siteLabFiles('e2e/golden/332bc3f9/own-lab');
  await page.route('**/site-labs/*', (route) => {
    const content = files.get(new URL(route.request().url()).pathname.split('/').at(-1)!);
    return content === undefined ? route.abort() : route.fulfill({ body: Buffer.from(content) });
  });
  await openPage(page, '/?nodes=1#labs');
  const section = page.getByRole('region', { name: 'Golden course' });
  await expect(section.getByRole('link')).toHaveText([/^Every feature/, /^A folder with a start/]);
  await accessible(page);
  await page.getByRole('searchbox', { name: 'Search labs' }).fill('one FILE');
  await section.getByRole('link').click();
  await expect(page).toHaveURL(/\?lab=site-labs%2Fevery-feature\.md/);
  await expect(page.getByRole('button', { name: /^Step 1 of / })).toBeVisible();
  await prompt(page);

  await page.goto('/?teach');
  await page.getByRole('button', { name: 'Add A folder with a start' }).click();
  await expect(page.getByRole('checkbox', { name: 'Serve the page' })).toBeChecked();
});
