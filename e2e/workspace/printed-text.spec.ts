/** Browser tests for links and selections in terminal output. */
import { expect, test } from '@playwright/test';
import { openPage, type } from '../helpers/terminal.ts';

test('a URL in a terminal opens inside the cluster', async ({ page, context }) => {
  await openPage(page);
  await type(page, 'node2', 'docker run -d -p 8080:80 nginx', /[0-9a-f]{64}/);
  await type(page, 'node2', 'echo http://localhost:8080/', /\nhttp:\/\/localhost:8080\//);
  const follow = async (text: RegExp) => {
    const line = page.locator('.terminal-screen .xterm-rows > div', { hasText: text });
    const box = (await line.boundingBox())!;
    await page.mouse.move(box.x + 40, box.y + box.height / 2, { steps: 3 });
    await page.mouse.click(box.x + 40, box.y + box.height / 2);
  };
  const address = page.getByRole('textbox', { name: 'Address' });
  await follow(/^http:/);
  await expect(address).toHaveValue('http://localhost:8080/');
  await expect(page.locator('.web-bar')).toContainText('on node2');
  await expect(
    page.frameLocator('.web iframe').getByText('Welcome to nginx!').first(),
  ).toBeVisible();
  // The page's keyboard shortcuts also work inside the frame.
  await page.frameLocator('.web iframe').locator('h1').click();
  await page.keyboard.press('Control+Shift+K');
  const commands = page.getByRole('combobox', { name: 'Search' });
  await expect(commands).toBeFocused();
  await page.keyboard.type('raft');
  await expect(commands).toHaveValue('raft');
  await page.keyboard.press('Escape');
  // A hyperlink whose URL isn't in its text also opens inside the cluster, even if it points to the real
  // internet.
  const link = "printf '\\033]8;;https://shop.example/\\033\\\\sale-today\\033]8;;\\033\\\\\\n'";
  await type(page, 'node2', link, /\nsale-today\n/);
  await follow(/^sale-today/);
  await expect(address).toHaveValue('https://shop.example/');
  await expect(page.locator('.web-error')).toContainText('ERR_NAME_NOT_RESOLVED');
  expect(context.pages()).toHaveLength(1);
});

test('a selection is copied even without a secure context', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read']);
  // Remove `navigator.clipboard`, as on a page served over plain HTTP. The test keeps a reference so that it
  // can still read the clipboard.
  await page.addInitScript(() => {
    const { clipboard } = navigator;
    Object.assign(window, { look: () => clipboard.readText() });
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
  });
  await openPage(page);
  await type(page, 'node1', 'echo one-word', /\none-word\n/);
  const word = page.locator('.terminal-screen .xterm-rows > div', { hasText: /^one-word/ });
  const box = (await word.boundingBox())!;
  await page.mouse.dblclick(box.x + 20, box.y + box.height / 2);
  await page.keyboard.press('Control+Shift+c');
  const look = () => page.evaluate(() => (window as unknown as { look(): Promise<string> }).look());
  await expect.poll(look).toBe('one-word');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await expect(page.getByText('Copied.')).toBeVisible();
  expect(await look()).toMatch(/^http.*#run=/);
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  // The word is still selected, so a right click copies it. A second right click tries to paste.
  await page.locator('.terminal-screen').click({ button: 'right' });
  await expect.poll(look).toBe('one-word');
  await page.locator('.terminal-screen').click({ button: 'right' });
  await expect(page.getByRole('alert')).toContainText('Press Ctrl V to paste');
});
