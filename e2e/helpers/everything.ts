/** Test helpers that exercise every lazy-loaded part of the page. */
import { expect, type Page } from '@playwright/test';
import about from '../../package.json' with { type: 'json' };
import { type } from './terminal.ts';
import { VIEWS, openView } from './views.ts';
import { chooseFromMenu, chooseTool, openTool } from './menu.ts';

/** Opens every lazy-loaded part of the page. */
export async function pressEverything(page: Page): Promise<void> {
  await type(page, 'node1', 'docker swarm init', 'join-token manager');
  for (const view of [...VIEWS.slice(1), VIEWS[0]]) {
    await openView(page, view);
    await expect(page.getByRole('tabpanel', { name: view })).not.toBeEmpty();
    if (view !== 'Raft') continue;
    await openView(page, 'Election experiment');
    await expect(page.locator('.elections')).toContainText('ms');
  }
  await openTool(page, 'Share');
  await expect(page.getByLabel('Link to this run')).toHaveValue(/#run=/);
  await page.keyboard.press('Escape');
  await chooseFromMenu(page, 'Help');
  await expect(page.getByRole('heading', { name: 'Inject faults' })).toBeVisible();
  await expect(page.getByRole('heading', { name: `Drydock ${about.version}` })).toBeVisible();
  const opening = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'Third-party licenses' }).click();
  const notices = await opening;
  await expect(notices.locator('body')).toContainText(
    /isn't affiliated with.*react-dom.*CPython 3.*\sexpress 4\./s,
  );
  await notices.close();
  await page.keyboard.press('Escape');
  await openTool(page, 'Search');
  await expect(page.getByRole('option', { name: /crash/i }).first()).toBeVisible();
  await page.keyboard.press('Escape');
  await chooseFromMenu(page, 'Failure demos');
  await expect(page.getByText('Figure 8').first()).toBeVisible();
  await chooseTool(page, 'Edit a file');
  await expect(page.locator('.editor')).toBeVisible();
  await chooseTool(page, 'Hide the editor');
  await chooseFromMenu(page, 'My runs');
  await expect(page.getByRole('dialog', { name: 'My runs' })).toContainText(
    'saved automatically in this browser',
  );
  await page.keyboard.press('Escape');
  const wait = 'until curl -s localhost:8080 | grep title; do sleep 1; done';
  await type(page, 'node1', `docker run -d -p 8080:80 nginx; ${wait}`, 'Welcome to nginx!');
  await page.getByRole('button', { name: ':8080', exact: true }).click();
  await expect(page.frameLocator('.web iframe').getByRole('heading')).toHaveText(
    'Welcome to nginx!',
  );
  await addMachine(page);
  await expect(page.locator('.boundary')).toHaveCount(0);
}

/** Adds a node. It runs in its own worker, so the worker script is requested again. */
export async function addMachine(page: Page): Promise<void> {
  const count = await page.locator('.machine').count();
  await page.getByRole('button', { name: 'Add node', exact: true }).click();
  await type(page, `node${count + 1}`, 'hostname', `\nnode${count + 1}\n`);
}
