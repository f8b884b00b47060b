/**
 * Browser tests for standard terminal behavior: unclipped rows, ^C that copies or interrupts, and keys that
 * belong to the shell.
 */
import { expect, test, type Page } from '@playwright/test';
import type { FromCluster } from '../../src/host/protocol/messages.ts';
import { accessible } from '../helpers/accessible.ts';
import { enter, openPage, prompt, rows, shows } from '../helpers/terminal.ts';
import { chooseTool } from '../helpers/menu.ts';

declare global {
  interface Window {
    /** Lines that the cluster has sent to terminals since the last ^C. */
    lines: number;
  }
}

/** The window widths and heights to test. At 200% zoom the page gets half of each. */
const WINDOWS = [
  [1440, 900],
  [1366, 768],
  [1024, 768],
  [390, 844],
] as const;

/** Measures how far the last row and a full line overflow the terminal's container, or the window. */
const overhang = (page: Page) =>
  page.evaluate(() => {
    const screen = document.querySelector('.terminal-screen')!;
    const place = screen.getBoundingClientRect();
    const lines = [...screen.querySelectorAll('.xterm-rows > div')];
    const line = lines.find(({ textContent }) => /^0+$/.test(textContent));
    // The line may be missing for a moment, because the terminal is redrawn when its container is resized.
    if (!line) return Infinity;
    const text = document.createRange();
    text.selectNodeContents(line);
    const full = text.getBoundingClientRect();
    return Math.max(
      lines.at(-1)!.getBoundingClientRect().bottom - place.bottom,
      full.right - place.right,
      place.left - full.left,
      place.bottom - innerHeight,
      // On a laptop, half of the scrollbar is outside the window on purpose.
      full.right - innerWidth,
      document.documentElement.scrollWidth - innerWidth,
    );
  });

test('the last row and column are fully visible at every size and zoom level', async ({ page }) => {
  await openPage(page);
  await prompt(page);
  const device = await page.context().newCDPSession(page);
  for (const [fullWidth, fullHeight] of WINDOWS)
    for (const zoom of [1, 2]) {
      const width = fullWidth / zoom;
      const height = fullHeight / zoom;
      const metrics = { width, height, deviceScaleFactor: zoom, mobile: false };
      await device.send('Emulation.setDeviceMetricsOverride', metrics);
      const name = `${fullWidth}x${fullHeight} at ${zoom}00 %`;
      const isPhone = fullWidth === 390;
      await device.send('Emulation.setTouchEmulationEnabled', { enabled: isPhone });
      for (const button of ['Share', 'Menu', ...(isPhone ? ['Guide', 'Terminal'] : [])])
        await expect(page.getByRole('button', { name: button, exact: true })).toBeInViewport({
          ratio: 0.9,
        });
      if (isPhone) await page.getByRole('button', { name: 'Terminal', exact: true }).click();
      await page.locator('.terminal-screen').click();
      await enter(page, 'clear; seq 50; printf %0400d\\\\n 0');
      await expect.poll(() => rows(page), name).toMatch(/\n0+\n\[node1\] ~ # ?$/);
      await expect.poll(() => overhang(page), name).toBeLessThanOrEqual(0);
      await page.screenshot({ path: `test-results/terminal-${width}x${height}.png` });
    }
});

test('^C copies the selection, or else interrupts within two frames of output; ^K erases', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript(() => {
    const Channel = MessageChannel;
    Object.assign(window, { lines: 0 });
    window.MessageChannel = class extends Channel {
      constructor() {
        super();
        this.port1.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
          for (const message of Array.isArray(data) ? (data as FromCluster[]) : [])
            if (message.kind === 'terminal') window.lines += message.data.split('\n').length - 1;
        });
      }
    };
    addEventListener('keydown', ({ key }) => key === 'c' && (window.lines = 0), true);
  });
  await openPage(page);
  await prompt(page);
  await enter(page, 'echo one-word; sleep 1000');
  await shows(page, /\none-word$/);
  const word = page.locator('.terminal-screen .xterm-rows > div', { hasText: /^one-word/ });
  await word.dblclick({ position: { x: 20, y: 8 }, force: true });
  await page.keyboard.press('Control+c');
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('one-word');
  expect(await rows(page)).toMatch(/\none-word$/);
  await page.keyboard.press('Control+c');
  await prompt(page);
  expect(await rows(page)).toMatch(/\none-word\n\^C\n/);
  await page.keyboard.type('echo kept erased');
  for (const _letter of ' erased') await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Control+k');
  await page.keyboard.press('Enter');
  await shows(page, /# echo kept\nkept\n/);
  await enter(page, 'yes');
  await page.waitForFunction(() => window.lines > 200_000);
  await page.keyboard.press('Control+c');
  await prompt(page);
  // Expect less than two frames of output after Ctrl-C. A simulated terminal prints 2 MB/s and each line is
  // three bytes, so a frame has 11,000 lines.
  const late = await page.evaluate(() => window.lines);
  expect(late).toBeGreaterThan(0);
  expect(late).toBeLessThan(22_000);
});

test('the command palette gets the first keystroke, wherever the focus is', async ({ page }) => {
  const { promise: wanted, resolve: bring } = Promise.withResolvers<void>();
  await page.route(/\/PaletteList-.*\.js$/, async (route) => {
    await wanted;
    await route.continue();
  });
  await openPage(page);
  await prompt(page);
  // The command palette's code hasn't loaded yet, but the typed characters aren't lost.
  await page.keyboard.press('Control+Shift+K');
  await page.keyboard.type('swit');
  await expect(page.getByRole('textbox', { name: 'Search' })).toHaveValue('swit');
  bring();
  const field = page.getByRole('combobox', { name: 'Search' });
  await expect(field).toHaveValue('swit');
  await page.keyboard.type('ch to');
  await expect(field).toHaveValue('switch to');
  await page.keyboard.press('Escape');
  await enter(page, 'edit notes');
  await shows(page, /\[node1\] ~ # edit notes\n/);
  const file = page.locator('.editor-file:not([hidden]) .cm-content');
  await expect(file).toBeFocused();
  await page.keyboard.type('kept');
  await page.keyboard.press('Control+Shift+K');
  await page.keyboard.type('pause');
  await expect(field).toHaveValue('pause');
  await page.keyboard.press('Escape');
  await expect(file).toBeFocused();
  await expect(file).toHaveText('kept');
});

test('shells can be split side by side, maximized and closed', async ({ page }) => {
  await openPage(page);
  await prompt(page);
  const screens = page.locator('.terminal-screen');
  const shown = () => screens.evaluateAll((all) => all.map((each) => each.ariaLabel));
  await chooseTool(page, 'New terminal on node1');
  await expect.poll(shown).toEqual(['node1, terminal 2']);
  await enter(page, 'tty');
  await shows(page, /\n\/dev\/pts\/1\n/);
  // A shell that was opened only to fill the new pane is closed when another one replaces it.
  await chooseTool(page, 'Split the terminal');
  await expect.poll(shown).toEqual(['node1, terminal 2', 'node1, terminal 3']);
  await page.getByRole('tab', { name: /^node2/ }).click();
  await expect.poll(shown).toEqual(['node1, terminal 2', 'node2, terminal']);
  await expect(page.getByRole('tab', { name: /^node1:\d/ })).toHaveCount(1);
  await enter(page, 'hostname');
  await shows(page, /\nnode2\n/);
  await accessible(page);
  const height = async () => (await screens.first().boundingBox())!.height;
  const width = async () => (await screens.last().boundingBox())!.width;
  for (const [line, size] of [
    ['Height of the terminals', height],
    ['Width of node1:2', width],
  ] as const) {
    const before = await size();
    const separator = page.getByRole('separator', { name: line });
    await separator.dblclick({ force: true });
    await expect.poll(size).toBeGreaterThan(before * 1.4);
    await separator.dblclick({ force: true });
    await expect.poll(size).toBe(before);
  }
  await page.getByRole('button', { name: 'Close node1:2' }).click();
  await expect.poll(shown).toEqual(['node2, terminal']);
  await page.getByRole('tab', { name: /^node1/ }).click();
  await enter(page, 'ps -e | grep -c bash');
  await shows(page, /\n1\n/);
});
