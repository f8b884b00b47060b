/** Benchmark of build previews in the page: from the last key to the marks, including the editor's pause. */
import type { Page } from '@playwright/test';
import {
  EXPRESS,
  FLASK,
  writeProject,
  type ProjectFiles,
} from '../../src/testing/preview-projects.ts';
import { servePage, withProfile } from './browser.ts';
import { effort, spread, type Measurement, type Row } from './row.ts';

async function timeEdits(page: Page, address: string, files: ProjectFiles): Promise<number[]> {
  const shown = (isBusy: boolean) =>
    page.waitForFunction(`!!document.querySelector('.editor-preview[aria-busy=${isBusy}]')`);
  await page.goto(`${address}?nodes=1&seed=1`);
  await page.locator('.terminal-screen').first().click();
  await page.keyboard.type(`${writeProject(files)} && docker build -t app . && edit Dockerfile\n`);
  await page.locator('[data-build=cached]').first().waitFor({ timeout: 120_000 });
  const times: number[] = [];
  for (let round = 0; round < effort(7); round++) {
    await page.keyboard.press('Control+a');
    const start = performance.now();
    await page.keyboard.insertText(files.Dockerfile.replace('COPY', `ENV ROUND=${round}\nCOPY`));
    await shown(true);
    await shown(false);
    times.push(performance.now() - start);
    await page.locator('[data-build=rebuilt]', { hasText: 'install' }).waitFor();
  }
  return times;
}

export const measurePreview: Measurement = async () => {
  const { address, close } = await servePage();
  try {
    const rows: Row[] = [];
    for (const [name, files] of Object.entries({ Flask: FLASK, Express: EXPRESS })) {
      const times = await withProfile(async (context) =>
        timeEdits(await context.newPage(), address, files),
      );
      const what = `a build preview that installs ${name} again`;
      rows.push({ what, value: spread(times, ' ms'), aim: 'under 1,500 ms' });
    }
    return rows;
  } finally {
    await close();
  }
};
