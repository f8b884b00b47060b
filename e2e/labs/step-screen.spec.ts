/** Browser tests for what a lab step does to the screen, and for its predictions and questions. */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { chooseFromMenu, chooseStep } from '../helpers/menu.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';

const TAUGHT_IN = ownLab('01-first-container').steps[1]!.title;
const LAB = `---
nodes: 1
---
## Stop a container
~~~show
highlight: container:web
~~~
Look at \`web\` and \`nothing\`.
~~~predict
What does the command print?
- [ ] An ID
  - Only docker run prints an ID.
- [ ] Nothing
- [x] The name
expect: container web is exited on node1
> It prints what you gave it.
~~~
~~~run
docker stop -t 0 web
~~~
Held back.

## Look at its layers
~~~show
view: Layers
split: terminal
highlight: image:alpine
~~~
~~~question
Where does a container write?
- [ ] To the image
  - An image is read-only.
- [x] To its own layer
see: 01-first-container # ${TAUGHT_IN}
~~~
`;

async function openLab(page: Page, body = LAB): Promise<void> {
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ body }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md');
  await prompt(page);
}

const START = 'docker run -d --name web alpine sleep infinity';

test('a prediction works by keyboard, and is judged only by a command that ran as intended', async ({
  page,
}) => {
  await openLab(page);
  const step = page.locator('.guide-body');
  const status = step.locator('.question-status');
  await page.getByLabel('An ID').focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  await expect(page.getByLabel('An ID')).toBeChecked();
  await expect(step).not.toContainText('Held back');
  await page.keyboard.press('Enter');
  await expect(status).toBeFocused();
  await expect(step).not.toContainText('Held back');
  await step.locator('.command-run').click();
  await expect(status).toContainText('didn’t run as this step intends');
  await expect(step).not.toContainText('Held back');
  await enter(page, START);
  await expect(page.locator('[data-object="container:web"]')).toContainText('running');
  await prompt(page);
  await step.locator('.command-run').click();
  const expectVerdict = async () => {
    await expect(step).toContainText('Held back');
    await expect(status).toContainText(
      /Surprise.*Only docker run prints an ID.*It prints what you gave it/s,
    );
    await expect(step.locator('[data-mark="right"]')).toContainText('The name');
    await expect(step.locator('[data-mark="wrong"]')).toContainText('your answer');
  };
  await expectVerdict();
  await accessible(page, 'all');
  await page.reload();
  await expectVerdict();
});

test('a step directs the screen, and the lab offers only what it needs', async ({ page }) => {
  await openLab(page);
  const tabs = page.locator('.bar-views [role="tab"]');
  const selected = page.locator('.bar-views [aria-selected="true"]');
  await expect(page.locator('.guide-body h1')).toHaveText('Stop a container');
  await expect(tabs).toHaveCount(0);
  await expect(page.locator('.clock, .rewind, .room-tools')).toHaveCount(0);
  const linked = page.locator('.guide [data-linked]');
  await expect(linked).toHaveCount(0);
  await enter(page, `${START}; docker run -d --name other busybox sleep infinity`);
  await expect(page.locator('[data-object="container:other"]')).toBeVisible();
  await expect(page.locator('[data-highlighted]')).toHaveAttribute('data-object', 'container:web');
  await expect(linked).toHaveText(['web']);
  await linked.focus();
  await expect(page.locator('[data-pointed]')).toHaveCSS('outline-width', '4px');

  const terminalHeight = async () => (await page.locator('.app-terminals').boundingBox())!.height;
  const before = await terminalHeight();
  await chooseStep(page, 2);
  await expect(selected).toHaveText('Layers');
  await expect(tabs).toHaveText(['Overview', 'Layers']);
  await expect(page.locator('[data-highlighted]')).toHaveAttribute(
    'data-object',
    'image:alpine:latest',
  );
  await expect.poll(terminalHeight).toBeGreaterThan(before);
  await page.getByLabel('To the image').check();
  await page.getByRole('button', { name: 'Check answer' }).click();
  await expect(page.locator('.question-status')).toContainText('An image is read-only.');
  const review = new URLSearchParams({ lab: '01-first-container', step: TAUGHT_IN });
  await expect(page.locator('.question a[target="_blank"]')).toHaveAttribute('href', `?${review}`);

  await chooseFromMenu(page, 'Show all views and controls');
  await tabs.filter({ hasText: 'Gossip' }).click();
  await page.reload();
  await expect(page.locator('.question')).toBeVisible();
  await expect(selected).toHaveText('Gossip');
  await expect(tabs).toHaveCount(4);
  await expect(page.locator('.clock')).toBeVisible();
});
