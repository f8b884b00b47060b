/** Browser test for the verdicts on a Markdown lesson's commands. */
import { expect, test } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading';
import { openPage, shows, type } from '../helpers/terminal';

test.beforeEach(skipPreloading);

const LESSON = `# Worksheet 3

## Find the address

Start the site, and ask Docker for the container's address.

~~~console
$ docker run -d --name site nginx
$ docker inspect site -f '{{.NetworkSettings.IPAddress}}'
~~~

## Get the app

~~~console
$ git clone https://github.com/teacher/shop
$ cd shop
~~~
`;

test('a lesson is tried on a copy, and an outdated one opens on an older Docker', async ({
  page,
  context,
  baseURL,
}) => {
  const outside: string[] = [];
  await context.route(
    ({ origin }) => origin !== baseURL,
    (route) => {
      outside.push(route.request().url());
      return route.abort();
    },
  );
  await page.route(
    ({ pathname }) => pathname === '/week3.md',
    (route) => route.fulfill({ body: LESSON }),
  );
  await openPage(page, '/?lab=week3.md');
  const step = page.getByRole('region', { name: 'Step' });
  await expect(step.locator('.lesson-verdict')).toHaveText(['Works', 'Fails on Docker 29']);
  await expect(page.getByText('Of 4 commands, 1 works here.')).toBeVisible();
  await page.getByRole('button', { name: 'Which?' }).click();
  await expect(page.getByRole('dialog')).toContainText(
    /Can't tell.*GitHub.*Needs an earlier command/,
  );
  await page.keyboard.press('Escape');

  // The learner's own cluster is untouched, so it still has to pull the image.
  await step.getByRole('button', { name: /^Run/ }).first().click();
  await shows(page, /Downloaded newer image[^]*[0-9a-f]{64}/);
  const card = page.getByRole('note', { name: 'About this lesson' });
  await expect(card).toContainText('This lesson is out of date');
  await card.getByRole('button', { name: /^Run/ }).click();
  await shows(page, '172.17.0.2');
  await card.getByRole('button', { name: 'Open this lesson on Docker 28' }).click();
  await expect(step.locator('.lesson-verdict')).toHaveText(['Works', 'Works']);
  expect(outside).toEqual([]);
});

test('allowing placeholders updates the verdicts', async ({ page }) => {
  const body = '# Shop\n\n    docker pull teacher/shop\n    docker tag teacher/shop shop';
  await page.route(
    ({ pathname }) => pathname === '/shop.md',
    (route) => route.fulfill({ body }),
  );
  await openPage(page, '/?lab=shop.md');
  const verdict = page.locator('.lesson-verdict').nth(1);
  await expect(verdict).toHaveText('Needs an earlier command');
  await type(page, 'node1', 'chaos placeholder on');
  await expect(verdict).toHaveText('Works');
});
