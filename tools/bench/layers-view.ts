/** Benchmark of the Layers view with a large dropped image: the time to draw it, and to respond to a click. */
import type { Locator } from '@playwright/test';
import { dropBigImage } from './big-image.ts';
import { servePage, withProfile } from './browser.ts';
import { effort, spread, type Measurement } from './row.ts';

const LAYERS = 30;
const FILES = effort(50_000, 3000);

/** Milliseconds from a click until the next frame has been painted. */
const timeClick = (button: Locator) =>
  button.evaluate(async (element: HTMLElement) => {
    const start = performance.now();
    element.click();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    return performance.now() - start;
  });

export const measureLayersView: Measurement = async () => {
  const server = await servePage();
  try {
    return await withProfile(async (context) => {
      const page = await context.newPage();
      await page.goto(`${server.address}?nodes=1`);
      await page.locator('[data-object="node:node1"]').waitFor();
      await dropBigImage(page, LAYERS, FILES);
      const start = performance.now();
      const folder = page.locator('.layers-row .layers-file');
      const listed = page.locator('.layers-list .layers-file');
      await folder.first().waitFor({ timeout: 120_000 });
      const seconds = (performance.now() - start) / 1000;
      const clicks: number[] = [];
      for (const button of [folder, listed, listed, page.getByText('Show all layers')])
        clicks.push(await timeClick(button.first()));
      const what = `Layers view, ${LAYERS} layers and ${FILES.toLocaleString('en')} files`;
      return [
        { what: `${what}: from drop to picture`, value: `${seconds.toFixed(1)} s`, aim: '' },
        { what: `${what}: a click`, value: spread(clicks, ' ms'), aim: '100 ms' },
      ];
    });
  } finally {
    await server.close();
  }
};
