/**
 * Compatibility tests: data that users stored with the page as of commit 332bc3f9 still opens in the current
 * page. `golden/332bc3f9/README.md` describes the files.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import type { DrydockCluster } from '../src/ui/embed/embed-api';
import { replacementOf } from './first-edition';
import { openPage, prompt, shows, type } from './terminal';
import { FULL_ONLY } from './thirds';
import { chooseFromMenu } from './menu';

const GOLDEN = join(import.meta.dirname, 'golden/332bc3f9');
const read = (file: string) => readFileSync(join(GOLDEN, file), 'utf8');
const fragmentOf = (file: string) =>
  read(file)
    .replace(/^[^#]*/, '')
    .trim();
const REPLAY = { timeout: 180_000 };

interface Stored {
  readonly localStorage: Record<string, string>;
  readonly indexedDB: {
    readonly name: string;
    readonly version: number;
    readonly stores: Record<
      string,
      { keyPath: string | null; records: { key: IDBValidKey; value: unknown }[] }
    >;
  };
}

/** Restores the saved localStorage and IndexedDB contents. Runs in the browser. */
async function restore(json: string): Promise<void> {
  const stored = JSON.parse(json, (_key, value: { $bytes?: string } | null) =>
    value?.$bytes === undefined
      ? value
      : Uint8Array.from(atob(value.$bytes), (c) => c.charCodeAt(0)),
  ) as Stored;
  for (const [key, value] of Object.entries(stored.localStorage)) localStorage.setItem(key, value);
  const opening = indexedDB.open(stored.indexedDB.name, stored.indexedDB.version);
  opening.onupgradeneeded = () => {
    for (const [name, { keyPath, records }] of Object.entries(stored.indexedDB.stores)) {
      const store = opening.result.createObjectStore(name, { keyPath });
      for (const { key, value } of records) store.put(value, keyPath === null ? key : undefined);
    }
  };
  await new Promise((resolve, reject) =>
    Object.assign(opening, { onsuccess: resolve, onerror: reject }),
  );
  opening.result.close();
}

test.describe('332bc3f9', FULL_ONLY, () => {
  test('browser storage resumes its lab and lists its run', async ({ page }) => {
    await page.goto('/notices.txt');
    await page.evaluate(restore, read('browser/storage.json'));
    await openPage(page, '/');
    // The run was left in the second step, "What runs now".
    const name = replacementOf('01-first-container', 1);
    await expect(page.getByRole('heading', { name })).toBeVisible(REPLAY);
    await shows(page, '5040 notes/big.txt');
    await chooseFromMenu(page, 'My runs');
    await expect(page.getByRole('dialog', { name: 'My runs' })).toContainText('Monday <b>Zoë</b>');
  });

  test('an exported run is imported', async ({ page }) => {
    await openPage(page, '/?nodes=1');
    await prompt(page);
    await chooseFromMenu(page, 'My runs');
    await page
      .getByLabel('Import', { exact: true })
      .setInputFiles(join(GOLDEN, 'browser/my-runs-export.txt'));
    await page.getByRole('button', { name: 'my-runs-export', exact: true }).click();
    await shows(page, '5040 notes/big.txt');
  });

  test('a run that used npm install gets the packs of its release', async ({ page }) => {
    await openPage(page, `/${fragmentOf('03-npm-express/link.txt')}`);
    await expect(page.getByRole('button', { name: 'Earlier simulator version' })).toBeVisible(
      REPLAY,
    );
    await shows(page, '{"sum":42}');
    await expect(page.getByText('differs from the saved run')).toHaveCount(0);
  });

  test('a moment plays on the stage', async ({ page }) => {
    const { moment } = JSON.parse(read('06-moment-with-caption/expected.json')) as {
      readonly moment: { readonly caption: string };
    };
    await openPage(page, `/${fragmentOf('06-moment-with-caption/link.txt')}`);
    await expect(page.locator('.stage-caption')).toHaveText(moment.caption, REPLAY);
    await expect(page.getByRole('region', { name: 'Raft' })).toBeVisible();
    await expect(page.locator('.stage-time')).toContainText('Paused 01:11', REPLAY);
    await shows(page, 'node2 Leader');
  });

  test('a link opens its lab', async ({ page }) => {
    await openPage(page, `/${fragmentOf('own-lab/link.txt')}`);
    await expect(page.locator('.bar-lab')).toHaveText('Every feature: Grüße & <b>more</b>');
    await expect(page.getByRole('heading', { name: 'A container' })).toBeVisible();
    await type(page, 'node3', 'hostname', '\nnode3\n');
  });

  test('a talk shows its three slides and its moments', async ({ page }) => {
    await page.route('**/talk.md', (route) =>
      route.fulfill({ body: read('talk.md'), contentType: 'text/markdown; charset=utf-8' }),
    );
    const open = async (place: string) => {
      await page.goto('about:blank');
      await page.goto(`/stage.html?talk=talk.md${place}`);
    };
    await open('');
    await expect(page.getByRole('heading', { name: 'Golden talk: Grüße & more' })).toBeVisible();
    await open('#2.1');
    const state = async () => {
      const cluster = page.locator('drydock-cluster').first();
      const { leader, nodes } = await cluster.evaluate((element: DrydockCluster) =>
        element.state(),
      );
      return `${leader} leads, node1 is ${nodes[0]?.isOn ? 'on' : 'off'}`;
    };
    await expect.poll(state, REPLAY).toMatch(/^node[23] leads, node1 is off$/);
    await open('#3');
    await expect(page.getByRole('heading', { name: 'One terminal' })).toBeVisible();
  });
});
