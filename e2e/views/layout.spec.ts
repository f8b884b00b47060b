/**
 * Every view fits at three window sizes, for clusters of different sizes and a large Compose project.
 * `DRYDOCK_SHOTS=FOLDER` also saves a screenshot of each in both themes, and `DRYDOCK_VIEWS=Raft,Gossip`
 * selects views.
 */
import { test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { SIZES, expectToFit } from '../helpers/layout';
import { chooseFromMenu } from '../helpers/menu';
import { SCENES } from '../helpers/scenes';
import { VIEWS, openView, showPicture } from '../helpers/views';
import { inGateIf } from '../helpers/gate';

const { DRYDOCK_SHOTS: folder, DRYDOCK_VIEWS: wanted } = process.env;
const views = VIEWS.filter((view) => wanted?.includes(view) ?? true);

async function saveScreenshots(page: Page, name: string): Promise<void> {
  for (const theme of ['dark', 'light']) {
    if ((await page.locator('html').getAttribute('data-theme')) !== theme) {
      await chooseFromMenu(page, `Switch to ${theme} theme`);
    }
    await page.screenshot({ path: `${folder}/${name}-${theme}.png`, animations: 'disabled' });
  }
}

/** The gate checks each view on a laptop, with a cluster that gives it something to show. */
const isInGate = (scene: string, size: (typeof SIZES)[number], view: string) =>
  size === SIZES[0] && scene === (view === 'Compose' ? 'compose' : 'swarm-3');

const TESTS = Object.entries(SCENES).flatMap(([scene, prepare]) =>
  [true, false].map((inGate) => ({ scene, prepare, inGate })),
);

for (const { scene, prepare, inGate } of TESTS) {
  const layouts = SIZES.map((size) => ({
    size,
    shown: views.filter((view) => isInGate(scene, size, view) === inGate),
  })).filter(({ shown }) => shown.length > 0);
  if (layouts.length === 0) continue;
  test(
    `every view fits${inGate ? ' a laptop' : ''}: ${scene}`,
    inGateIf(inGate),
    async ({ page }) => {
      test.slow();
      await prepare(page);
      for (const { size, shown } of layouts) {
        await page.setViewportSize(size);
        await showPicture(page);
        for (const view of shown) {
          await openView(page, view);
          // A view loads its code and its data after it opens.
          await page.waitForTimeout(500);
          await expectToFit(page, `${view} at ${size.width}x${size.height}`);
          if (folder) await saveScreenshots(page, `${scene}-${view}-${size.width}`);
          await accessible(page, 'all');
        }
      }
    },
  );
}
