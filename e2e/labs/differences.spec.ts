/** Browser tests of a run that differs from the lab's: what the guide says, and what it no longer claims. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { skipPreloading } from '../helpers/preloading';
import { enter, front, openPage, prompt, shows, speed, type } from '../helpers/terminal';

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(skipPreloading);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('another setting is named once, and both runs can be compared', async ({ page }) => {
  const [step, adviser] = [page.locator('.guide-body'), page.locator('.adviser')];
  await openPage(page, '/?lab=01-swarm-at-work&step=5');
  await page.getByRole('radio', { name: 'It stops all five' }).check({ timeout: 120_000 });
  await expect(page.locator('.step-status')).toBeHidden();
  await button(page, 'Confirm prediction').click();
  await speed(page, '10×');
  const update = 'docker service update --image nginx:1.29 --update-parallelism 5 nginx1';
  await type(page, 'node1', update, 'converged');
  await expect(adviser.locator('[data-difference="--update-parallelism"]')).toContainText(
    '5, not 1',
  );
  await expect(adviser).toContainText(/requests fail.*Your prediction isn’t graded/);
  await expect(step).toContainText(/With the lab’s command.*one by one/s);
  await expect(step.locator('.question')).toHaveAttribute('data-verdict', 'different');
  await accessible(page);

  await button(page, 'Compare both runs').click();
  await expect(page.locator('.what-if-sides')).toContainText(/Your run.*The lab’s run/s);
  await page.keyboard.press('Escape');
  await button(page, 'Next step').click();
  await expect(step).toContainText('Your run: --update-parallelism 5');
  await expect(adviser).toHaveCount(0);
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
  let release!: () => void;
  const typed = new Promise<void>((resolve) => (release = resolve));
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
  await button(page, 'Rewind').click();
  await expect(page.locator('.xterm-rows')).toHaveText('[node1] ~ #');
});
