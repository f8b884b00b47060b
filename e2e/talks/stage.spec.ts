/** Browser tests for the contents of slides, and for demos on the main page's stage. */
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test('a slide shows a table, a diagram and a link to a lab', async ({ page }) => {
  const table = '| Managers | Quorum |\n|---|--:|\n| <b>3</b> | 2 |';
  const picture = '```picture caption="A shop"\nweb -sql-> db (gone): <i>data</i>\n```';
  const body = `---\nformat: 2\n---\n## One\n\n${table}\n\n${picture}\n\n[A lab](?lab=04-volumes)`;
  await page.route('**/talk.md', (route) => route.fulfill({ body, contentType: 'text/markdown' }));
  await page.goto('/stage.html?talk=talk.md');
  await expect(page.getByRole('cell')).toHaveText(['<b>3</b>', '2']);
  const diagram = page.getByRole('figure', { name: 'A shop' });
  await expect(diagram.locator('.diagram-box b')).toHaveText(['web', 'db']);
  await expect(diagram.getByRole('listitem')).toHaveText('<i>data</i>');
  await expect(page.getByRole('link', { name: 'A lab' })).toHaveAttribute(
    'href',
    './?lab=04-volumes',
  );
  await accessible(page);
});

test('a talk lists the problems in its file', async ({ page }) => {
  const body = '---\nmarp: true\n---\n# One\n<!-- a note -->\n\n---\n\n```cluster <b>\n';
  await page.route('**/talk.md', (route) => route.fulfill({ body, contentType: 'text/markdown' }));
  await page.goto('/stage.html?talk=talk.md');
  await expect(page.locator('section').first()).toHaveText('One');
  await expect(page.getByText('Error, line 9: this block is not closed')).toBeVisible();
  await accessible(page);
  await page.getByText('1 error and 1 note in this talk').press('Space');
  await expect(page.getByText('Error, line 9')).toBeHidden();
  await expect(page).toHaveURL(/#1$/);
});

const caption = (page: Page) => page.locator('.stage-caption');

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('a moment of a failure can be shared as a link and as a video', async ({ page, context }) => {
  test.setTimeout(480_000);
  const words = 'Who <b>leads</b> now?';
  await page.goto('./?nodes=3&stage=leader-crash');
  await expect(page.getByText('Press → to start')).toBeVisible({ timeout: 120_000 });
  await press(page, ...Array<string>(5).fill('PageDown'));
  await expect(caption(page)).toContainText(/node[23] times out/);
  await expect(page.locator('.stage-skipped')).toHaveText(/\+\d+s/);
  const picture = (await page.locator('.scene-picture').textContent())!;
  await accessible(page);
  await press(page, 's');
  await page.getByLabel('Caption').fill(words);
  await expect(page.getByLabel('Link to this run')).toHaveValue(/#run=/);
  const link = await page.getByLabel('Link to this run').inputValue();

  const saved = page.waitForEvent('download', { timeout: 120_000 });
  await page.getByRole('button', { name: 'Export video' }).click();
  const film = readFileSync(await (await saved).path()).toString('base64');
  const { width, change } = await page.evaluate(watch, film);
  expect(width).toBe(1280);
  expect(change).toBeGreaterThan(1000);
  await expect(caption(page)).toContainText(/node[23] times out/);
  await page.close();

  const other = await context.newPage();
  await other.goto(link);
  await expect(caption(other)).toHaveText(words, { timeout: 120_000 });
  await expect(other.locator('.scene-picture')).toHaveText(picture);
});

/**
 * Opens a video in the page. Returns its width and the number of color values that differ between its first
 * and last frame.
 */
async function watch(film: string): Promise<{ width: number; change: number }> {
  const video = document.createElement('video');
  video.src = URL.createObjectURL(await (await fetch(`data:;base64,${film}`)).blob());
  video.muted = true;
  await new Promise((resolve) => video.requestVideoFrameCallback(resolve));
  const picture = () => {
    const context = new OffscreenCanvas(320, 200).getContext('2d')!;
    context.drawImage(video, 0, 0, 320, 200);
    return context.getImageData(0, 0, 320, 200).data;
  };
  const first = picture();
  // Seek instead of playing, because a busy computer drops frames and can end on an early one.
  video.currentTime = video.duration;
  await Promise.all([
    new Promise((resolve) => (video.onseeked = resolve)),
    new Promise((resolve) => video.requestVideoFrameCallback(resolve)),
  ]);
  const change = picture().filter((value, i) => Math.abs(value - first[i]!) > 24).length;
  return { width: video.videoWidth, change };
}

test("W opens a demo's own what-if while the demo is being prepared", async ({ page }) => {
  // A press from outside the page could come after the preparation.
  await page.addInitScript(() =>
    new MutationObserver((_, observer) => {
      if (!document.querySelector('.stage-title')?.textContent.includes('Preparing')) return;
      observer.disconnect();
      dispatchEvent(new KeyboardEvent('keydown', { key: 'w' }));
    }).observe(document, { childList: true, subtree: true }),
  );
  await page.goto('./?stage=bad-update');
  await page.locator('.what-if-sides[data-started="true"]').waitFor();
  await page.keyboard.press('Escape');
  await expect(page.locator('.what-if')).toBeHidden();
  await expect(page.getByText('Press → to start.')).toBeVisible();
});
