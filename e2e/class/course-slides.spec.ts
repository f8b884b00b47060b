/**
 * The slides of the built-in courses, on a projector and on a laptop. With `DRYDOCK_SHOTS=FOLDER`, every live slide
 * is also played, and every slide is saved as a picture.
 */
import { globSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { isCluster, readTalk, type Piece } from '../../src/ui/embed/talk/read-talk.ts';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { shot } from '../helpers/class-steps.ts';

const SCREENS = [
  { width: 1366, height: 657, leastFont: 17 },
  { width: 1920, height: 1080, leastFont: 28 },
];
const IS_PLAYED = process.env['DRYDOCK_SHOTS'] !== undefined;
const DECKS = globSync('**/*slides.md', { cwd: 'src/labs/courses' }).sort();

/** What is wrong with the layout of the slide that is shown. */
const faultsOf = (page: Page, leastFont: number) =>
  page.locator('section[data-place=here]').evaluate((slide, least) => {
    const footer = document.querySelector('.deck footer')!.getBoundingClientRect();
    const parts = slide.querySelectorAll<HTMLElement>('*:not(.diagram-arrow i)');
    return [slide, ...parts].flatMap((part) => {
      const { top, right, bottom } = part.getBoundingClientRect();
      const isText = part.children.length === 0 && part.textContent !== '';
      const faults = {
        'leaves the slide':
          part !== slide && (top < 0 || right > innerWidth || bottom > footer.top),
        overflows: part.clientWidth > 0 && part.scrollWidth > part.clientWidth + 8,
        'is too small': isText && Number.parseFloat(getComputedStyle(part).fontSize) < least,
      };
      const name = `${part.tagName} "${part.textContent.slice(0, 30)}"`;
      return Object.entries(faults).flatMap(([fault, has]) => (has ? `${name} ${fault}` : []));
    });
  }, leastFont);

/** Resolves when the slide's clusters have finished their last moment. */
async function play(page: Page, pieces: readonly Piece[]): Promise<void> {
  for (const [i, { attributes, moments }] of pieces.filter(isCluster).entries()) {
    const cluster = page.locator('section[data-place=here] drydock-cluster').nth(i);
    await cluster.evaluate((element: DrydockCluster) => element.link());
    if ('puzzle' in attributes) continue;
    const script = [...moments.map(({ commands }) => commands), 'wait 3'].join('\n');
    await cluster.evaluate(async (element: DrydockCluster, commands) => {
      await element.resume(20);
      await element.play(commands);
      await element.pause();
    }, script);
  }
}

for (const deck of DECKS)
  test(`every slide of ${deck} fits the screen`, async ({ page, request }) => {
    const { slides } = readTalk(await (await request.get(`/courses/${deck}`)).text());
    if (!IS_PLAYED) await page.route(/embed=1/, (route) => route.abort());
    await page.goto(`/stage.html?talk=courses/${deck}`);
    await expect(page.locator('.deck section')).toHaveCount(slides.length);
    await expect(page.locator('.talk-problems li')).toHaveCount(0);
    for (const { leastFont, ...size } of SCREENS) {
      await page.setViewportSize(size);
      for (const [i, pieces] of slides.entries()) {
        await page.evaluate(async (number) => {
          history.replaceState(null, '', `#${number}`);
          dispatchEvent(new Event('hashchange'));
          await document.fonts.ready;
        }, i + 1);
        expect.soft(await faultsOf(page, leastFont), `slide ${i + 1}, ${size.width}`).toEqual([]);
        if (!IS_PLAYED || size.width < 1920) continue;
        await play(page, pieces);
        await shot(page, `${deck.replace('slides.md', '').replaceAll('/', '-')}${i + 1}`);
      }
    }
  });
