/** Browser tests for the terminal on a tablet. */
import { expect, test } from '@playwright/test';
import { enter, openPage, prompt, rows, shows, type } from '../helpers/terminal.ts';

test.use({ hasTouch: true, viewport: { width: 1180, height: 820 } });

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }),
  );
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await page.locator('.xterm-screen').tap();
});

test("Ctrl-C interrupts with the key code that an iPad's Safari reports", async ({ page }) => {
  await type(page, 'node1', 'echo $((6 * 7)); sleep 900', /^42$/m);
  const device = await page.context().newCDPSession(page);
  const key = { modifiers: 2, key: 'c', code: 'KeyC', windowsVirtualKeyCode: 13 };
  for (const kind of ['rawKeyDown', 'keyUp'] as const)
    await device.send('Input.dispatchKeyEvent', { type: kind, ...key });
  await shows(page, '^C');
  await prompt(page);
});

test('on-screen keys complete, interrupt and recall a command', async ({ page }) => {
  const tap = (name: string) =>
    page.getByRole('toolbar', { name: 'Keys' }).getByRole('button', { name }).tap();
  await page.keyboard.insertText('echo $((6 * 7)); slee');
  await tap('Tab');
  await enter(page, '900');
  await shows(page, /^42$/m);
  await tap('Ctrl');
  await tap('Control C');
  await prompt(page);
  await tap('Up');
  await shows(page, /\^C\n.*sleep 900$/);
});

test('a swipe scrolls the terminal', async ({ page }) => {
  await type(page, 'node1', 'seq 300', /^300\n.*[#$]$/m);
  const topRow = async () => Number.parseInt(await rows(page), 10);
  const first = await topRow();
  const row = (await page.locator('.xterm-rows > div').nth(1).boundingBox())!;
  const device = await page.context().newCDPSession(page);
  const touch = (kind: 'touchStart' | 'touchMove', rowsDown: number) =>
    device.send('Input.dispatchTouchEvent', {
      type: kind,
      // Touch the printed digits, because their DOM elements are replaced as the terminal scrolls.
      touchPoints: [{ x: row.x + 5, y: row.y + 5 + rowsDown * row.height }],
    });
  await touch('touchStart', 0);
  for (const [rowsDown, scrolled] of [
    [3.5, 3],
    [6.5, 6],
    [1.5, 2],
  ] as const) {
    await touch('touchMove', rowsDown);
    await expect.poll(topRow).toBe(first - scrolled);
  }
});
