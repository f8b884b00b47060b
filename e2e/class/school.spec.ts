/**
 * Browser tests for conditions at schools: a strict Content-Security-Policy, and students who use a keyboard and a
 * screen reader. All run over plain HTTP, where browsers withhold WebCrypto, the clipboard and more.
 */
import { readFileSync } from 'node:fs';
import { test as base, expect, type Locator, type Page } from '@playwright/test';
import { goalOf } from '../../src/labs/translation/check-words.ts';
import type { LabQuestion } from '../../src/labs/lab/lab.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { ownLab } from '../../src/testing/own-labs.ts';
import { accessible } from '../helpers/accessible.ts';
import { Site } from '../helpers/site.ts';
import { fillEditor, openPage, prompt, shows, type } from '../helpers/terminal.ts';

const HOST = 'school.test';
const insecure = (url: string) => url.replace('127.0.0.1', HOST);

const test = base.extend({
  launchOptions: async ({ launchOptions }, use) => {
    const args = [...(launchOptions.args ?? []), `--host-resolver-rules=MAP ${HOST} 127.0.0.1`];
    await use({ ...launchOptions, args });
  },
});

let site: Site;
test.beforeEach(async () => {
  site = new Site();
  await site.open();
});
test.afterEach(() => site.close());

test("the page and an embed work under default-src 'self'", async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  site.policy = "default-src 'self'";
  await openPage(page, insecure(`${site.address}?nodes=1`));
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');

  await type(page, 'node1', String.raw`printf '\e[38;2;1;2;99m%s\n\e[0m' blue; edit index.html`);
  const rows = page.locator('.xterm-rows');
  await expect(rows).toHaveCSS('font-family', /JetBrains Mono/);
  await expect(rows.getByText('blue', { exact: true }).last()).toHaveCSS('color', 'rgb(1, 2, 99)');
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex');
  await fillEditor(
    page,
    '<style>a { color: rgb(1, 2, 3) }</style><a href="gone" style="top: 7px">Go</a><script>1</script>',
  );
  const run = 'docker run -d -p 8080:80 -v /root:/usr/share/nginx/html nginx; chmod 755 /root';
  await type(
    page,
    'node1',
    `${run}; until curl -s localhost:8080; do sleep 1; done`,
    'href="gone"',
  );
  await page.getByRole('button', { name: ':8080', exact: true }).click();
  const web = page.frameLocator('.web iframe');
  await expect(web.getByRole('link')).toHaveCSS('color', 'rgb(1, 2, 3)');
  await expect(web.getByRole('link')).toHaveCSS('top', '7px');
  await expect(page.locator('.web')).toContainText('blocks some of the page’s scripts');
  await web.getByRole('link').click();
  await expect(web.getByRole('heading')).toHaveText('404 Not Found');

  const course = `<!doctype html><script src="drydock/embed.js"></script>
    <drydock-cluster view="terminal" nodes="1" height="300"></drydock-cluster>`;
  await page.goto(insecure(site.put('course.html', course)));
  await expect(page.locator('drydock-cluster')).toHaveCSS('height', '300px');
  await expect(page.frameLocator('iframe').locator('.xterm-rows')).toContainText('[node1] ~ #');

  await expectNoViolation(page);
  expect(errors).toEqual([]);
});

test("an assignment is made, handed in and graded under default-src 'self'", async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const download = async (button: string | RegExp) => {
    const [file] = await Promise.all([page.waitForEvent('download'), click(button)]);
    const buffer = readFileSync(await file.path());
    return { name: file.suggestedFilename(), mimeType: 'application/octet-stream', buffer };
  };
  site.policy = "default-src 'self'";
  await openPage(page, insecure(`${site.address}?teach`));
  const lab = { name: 'web.md', mimeType: 'text/markdown', buffer: Buffer.from(SMALL_LAB) };
  await page.getByLabel('Add your own lab').setInputFiles(lab);
  await page.getByLabel('Give each student different').check();
  await click('Make the assignment');
  expect((await download(/SCORM/)).name).toMatch(/\.zip$/);

  await openPage(page, await page.getByLabel('Link for your students').inputValue());
  await page.getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
  await click('Start A web server');
  await page.locator('.command-run:enabled').click();
  await click('Next step');
  await click('Assignment');
  const submission = await download('Hand in');

  await openPage(page, insecure(`${site.address}?teach`));
  await page.getByRole('tab', { name: 'Grade' }).click();
  await page.getByLabel('Add files').setInputFiles(submission);
  await expect(page.locator('.class-grid td[data-look="passed"]')).toHaveCount(1);
  expect((await download('Export CSV')).buffer.toString()).toMatch(/Ann"?,1,3,/);
  await expectNoViolation(page);
  expect(errors).toEqual([]);
});

async function expectNoViolation(page: Page): Promise<void> {
  // Violate the Content-Security-Policy once on purpose, to show that violation reports do arrive.
  await page.evaluate(() => document.body.setAttribute('style', 'top: 0'));
  const deliberate = { 'document-uri': page.url(), 'effective-directive': 'style-src-attr' };
  await expect.poll(() => site.violations).toMatchObject([{ 'csp-report': deliberate }]);
}

test('a sandboxed iframe names the permission that it lacks', async ({ page }) => {
  const frame = '<iframe sandbox="allow-scripts" src="drydock/?embed=1"></iframe>';
  await page.goto(insecure(site.put('sandbox.html', frame)));
  await expect(page.frameLocator('iframe').getByRole('alert')).toContainText('allow-same-origin');
});

/** Presses a key until the target has the focus. */
async function reach(target: Locator, key: string): Promise<void> {
  for (let presses = 0; presses < 30; presses++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await target.page().keyboard.press(key);
  }
  await expect(target).toBeFocused();
}

/** Records the text that is added to live regions, which is what a screen reader speaks. */
async function listen(page: Page) {
  const spoken = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const LIVE = '[aria-live="polite"], [aria-live="assertive"], [role="status"], [role="alert"]';
    new MutationObserver((changes) => {
      for (const { type: kind, target, addedNodes } of changes) {
        const parent = target instanceof Element ? target : target.parentElement;
        if (!parent?.closest(LIVE)?.checkVisibility() || parent.closest('[aria-hidden="true"]'))
          continue;
        for (const node of kind === 'childList' ? addedNodes : [target])
          texts.push(node.textContent ?? '');
      }
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return texts;
  });
  return {
    forget: () => spoken.evaluate((texts) => void texts.splice(0)),
    hears: (text: string) =>
      expect.poll(() => spoken.evaluate((texts) => texts.join('\n'))).toContain(text),
  };
}

async function answer(page: Page, { answers, choices, click }: LabQuestion): Promise<void> {
  const inputs = page.locator('.question input:enabled');
  await expect(inputs.first()).toBeVisible();
  await reach(inputs.first(), 'Tab');
  if (answers.length > 0) await page.keyboard.type(answers[0]!);
  else {
    const right = click
      ? page.getByRole('radio', { name: 'shop' })
      : inputs.nth(choices.findIndex(({ isRight }) => isRight));
    await reach(right, 'ArrowDown');
    await page.keyboard.press('Space');
  }
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('.question-status').last()).toBeFocused();
}

test('a whole lab can be done with a keyboard and a screen reader', async ({ page }) => {
  const { id, steps } = ownLab('01-first-container');
  const { keyboard } = page;
  const text = page.getByRole('region', { name: 'Step', exact: true });
  await openPage(page, insecure(`${site.address}?lab=${id}`));
  await prompt(page);
  await expect(page.getByRole('complementary')).toContainText('type “screen reader”');
  await keyboard.press('Control+Shift+K');
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused();
  await keyboard.type('screen reader');
  await expect(page.getByRole('option', { selected: true })).toContainText('Turn on screen reader');
  await keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  const { hears, forget } = await listen(page);
  await reach(text, 'F6');

  for (const [i, { parts, solution, checks }] of steps.entries()) {
    const prediction = parts.find((part) => part.kind === 'prediction');
    const tested = prediction && parts[parts.indexOf(prediction) + 1];
    await reach(page.getByRole('textbox', { name: 'Terminal input' }), 'F6');
    for (const line of solution) {
      if (line.kind === 'pause') await page.waitForTimeout(line.seconds * 1000);
      if (line.kind !== 'command') continue;
      if (tested?.kind === 'command' && tested.command.text === line.command.text) {
        await reach(text, 'Shift+F6');
        await answer(page, prediction!.question);
        await reach(page.getByRole('textbox', { name: 'Terminal input' }), 'F6');
      }
      await keyboard.type(line.command.text);
      await shows(page, new RegExp(`${RegExp.escape(line.command.text.slice(-4))}$`));
      await keyboard.press('Enter');
      await prompt(page);
    }
    for (const { question } of parts.filter((part) => part.kind === 'question')) {
      await reach(text, 'Shift+F6');
      await answer(page, question);
      await reach(page.getByRole('textbox', { name: 'Terminal input' }), 'F6');
    }
    if (i === 0) await hears('Unable to find image');
    for (const check of checks) await hears(`Goal reached: ${goalOf(check)}.`);
    if (prediction) await hears('Your prediction was right.');
    await hears('Step complete.');
    await forget();
    await reach(text, 'Shift+F6');
    await reach(page.getByRole('button', { name: 'Next step' }), 'Tab');
    await keyboard.press('Enter');
    const next = steps[i + 1];
    await hears(next ? `Step ${i + 2} of ${steps.length}: ${next.title}.` : 'the end of the lab');
    await expect(text).toBeFocused();
  }
  await expect(text.getByRole('heading', { level: 1 })).toHaveText('Lab finished');
  await expect(text).not.toContainText('You skipped');
  await accessible(page);
});
