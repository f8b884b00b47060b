/**
 * Every view fits at three window sizes, for clusters of different sizes and a large Compose project.
 * `DRYDOCK_SHOTS=FOLDER` also saves a screenshot of each in both themes, and `DRYDOCK_VIEWS=Raft,Gossip`
 * selects views.
 */
import { test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { SIZES, expectToFit } from '../helpers/layout.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { SCENES } from '../helpers/scenes.ts';
import { VIEWS, openView, showPicture } from '../helpers/views.ts';
import { setScreen } from '../helpers/screen.ts';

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

for (const [scene, prepare] of Object.entries(SCENES)) {
  test(`every view fits: ${scene}`, async ({ page }) => {
    test.slow();
    await prepare(page);
    for (const size of SIZES) {
      await setScreen(page, size);
      await showPicture(page);
      for (const view of views) {
        await openView(page, view);
        // A view loads its code and its data after it opens.
        await page.waitForTimeout(500);
        await expectToFit(page, `${view} at ${size.width}x${size.height}`);
        if (folder) await saveScreenshots(page, `${scene}-${view}-${size.width}`);
        await accessible(page, 'all');
      }
    }
  });
}
