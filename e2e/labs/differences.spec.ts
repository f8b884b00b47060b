/** Browser tests of a run that differs from the lab's: what the guide says, and how it is undone. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { confirmWith } from '../helpers/confirm.ts';
import { chooseHelp, chooseStep } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, front, openPage, prompt, shows, type } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(skipPreloading);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a harmless setting costs no verdict and no explanation', async ({ page }) => {
  const step = page.locator('.guide-body');
  await openPage(page, '/?lab=01-first-container');
  await type(page, 'node1', 'docker run -d --name web nginx:alpine');
  await expect(step.locator('[data-difference="image"]')).toContainText('nginx:alpine');
  await accessible(page);
  await button(page, 'Next step').click();
  await expect(page.locator('[data-difference]')).toHaveCount(0);
  await chooseStep(page, 7);
  await page.getByRole('radio', { name: 'nginx sends its welcome page' }).check();
  await button(page, 'Confirm prediction').click();
  await type(page, 'node1', 'curl localhost');
  await expect(step.getByText('Surprise')).toBeVisible();
  await expect(step.getByText('two different ports')).toBeVisible();
  await expect(page.locator('.adviser, .guide-lab-run, [data-difference]')).toHaveCount(0);
});

/** Delays the page's questions about the run, as a busy worker would. Runs in the page. */
function delayQuestions(): void {
  for (const { prototype } of [Worker, MessagePort]) {
    const post = Reflect.get(prototype, 'postMessage') as (...args: unknown[]) => void;
    prototype.postMessage = function (message: { path?: string[] } | null, ...rest: unknown[]) {
      const send = () => post.call(this, message, ...rest);
      if (['clock', 'saveRest'].includes(message?.path?.at(-1) ?? '')) setTimeout(send, 500);
      else send();
    };
  }
}

test('a rewind undoes a command that was typed while the lab loaded', async ({ page }) => {
  const { promise: typed, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/assets/lab-*.js', async (route) => {
    const response = await route.fetch();
    if ((await response.text()).includes('## Run a container')) await typed;
    await route.fulfill({ response });
  });
  await page.addInitScript(delayQuestions);
  await openPage(page, '/?lab=01-first-container');
  await front(page, 'node1');
  await prompt(page);
  await enter(page, 'docker run -d --name web --cap-drop NET_RAW nginx');
  release();
  await shows(page, 'Downloaded newer image');
  await button(page, 'Hint').click();
  await chooseHelp(page, 'Reset the step');
  await confirmWith(page, 'Reset to here');
  await expect(page.locator('.xterm-rows')).toHaveText('[node1] ~ #');
});

test('a goal drops its observation as soon as the node is Down', async ({ page }) => {
  await openPage(page, '/?lab=08-two-copies&step=Power%20off%20its%20node');
  await page.getByRole('radio', { name: 'About 20 seconds' }).check({ timeout: 90_000 });
  await expect(page.locator('.step-status')).toBeHidden();
  await button(page, 'Confirm prediction').click();
  await type(page, 'node1', 'chaos crash node4');
  const goals = page.locator('.check');
  await expect(goals.last()).toContainText('no node that ran a task');
  await expect(goals.first()).toHaveAttribute('data-state', 'done', { timeout: 60_000 });
  await expect(goals.last()).not.toContainText('no node that ran a task', { timeout: 4000 });
});
