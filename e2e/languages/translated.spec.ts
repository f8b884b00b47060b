/** Browser test of the page under an imitation of Chrome's translator, which here "translates" into capitals. */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { openPage, shows } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

/** Like Chrome, merges adjacent text, and replaces it with `<font><font>TEXT</font></font>`. Runs in the page. */
function translateForever(): void {
  const fontWith = (content: Node | string) => {
    const font = document.createElement('font');
    font.append(content);
    return font;
  };
  setInterval(() => {
    for (const element of document.querySelectorAll<HTMLElement>('body *:not(font, svg *)')) {
      if (!element.translate || element.matches('script, noscript, adopted-style')) continue;
      const texts = () => [...element.childNodes].filter((node) => node instanceof Text);
      if (texts().length > 1) element.normalize();
      for (const text of texts())
        if (text.data.trim()) text.replaceWith(fontWith(fontWith(text.data.toUpperCase())));
    }
  }, 100);
}

test('a translated lab stays up to date, and keeps its commands and names', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  await page.addInitScript(translateForever);
  const { id, steps } = ownLab('01-first-container');
  await openPage(page, `/?lab=${id}`);
  const soon = expect.configure({ soft: true, timeout: 10_000 });
  const last = steps.findIndex((step) => step.id === 'read-the-logs');
  for (const { id: step, title } of steps.slice(0, last)) {
    await expect(page.locator('.guide-body h1')).toHaveText(title.toUpperCase());
    if (step === 'send-a-request')
      await soon(page.locator('.check')).toHaveText([/^YOU SENT A REQUEST TO PORT 80.*NOT YET$/]);
    await page.locator('.guide-next[aria-disabled="false"]').dispatchEvent('click');
  }
  await expect(page.locator('.guide-body h1')).toHaveText(steps[last]!.title.toUpperCase());
  await shows(page, 'docker run');

  for (const name of ['shop', 'site']) {
    const card = page.locator(`[data-object="container:${name}"]`);
    await soon(card.locator('strong')).toHaveText(name);
    await soon(card.locator('.host-state')).toContainText('RUNNING');
  }
  await page.locator('.question-choice', { hasText: 'shop' }).click();
  await page.locator('.question [type="submit"]').click();
  await soon(page.locator('.command code').first()).toHaveText('curl localhost:9090');
  for (const hasText of ['curl localhost:9090', 'docker logs shop'])
    await page.locator('.command', { hasText }).locator('.command-run:enabled').click();
  await soon(page.locator('.question code')).toContainText(['HTTP/1.1']);
  await soon(page.locator('.terminal-tab')).toContainText('node1');
  await soon(page.getByText('because of a bug in Drydock')).toHaveCount(0);
  expect(errors).toEqual([]);
});
