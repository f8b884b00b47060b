/** The screen for work on a project: the tree, the editor, one pane, the timeline and the notes. */
import { expect, test, type Page } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading.ts';
import { run } from '../helpers/scenes.ts';
import { enter, openPage, shows } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);
test.use({ viewport: { width: 1366, height: 657 } });

const boxOf = async (page: Page, selector: string) => (await page.locator(selector).boundingBox())!;
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const toTerminal = (page: Page) => page.locator('.xterm-helper-textarea').focus();

const COMPOSE = [
  'services:',
  '  web: { image: nginx:alpine, ports: [8080:80], depends_on: [db] }',
  '  db: { image: redis:7-alpine }',
].join(String.raw`\n`);

test('one pane is next to the editor, which keeps 16 lines above 10 rows', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await run(
    page,
    `mkdir shop; (cd shop; touch a; printf '${COMPOSE}\\n' >compose.yaml; seq -f '# %g' 4 30 >>compose.yaml; docker compose up -d)`,
  );
  await enter(page, 'edit shop/compose.yaml');
  await expect(page.getByRole('treeitem', { name: 'compose.yaml', selected: true })).toBeVisible();
  await expect(page.locator('.xterm-rows > div')).toHaveCount(10);
  await expect(page.getByText('# 16', { exact: true })).toBeInViewport({ ratio: 1 });
  const web = page.locator('[data-object="container:shop-web-1"]');
  await expect(web).toContainText(/web.*running/);
  await expect
    .poll(async () => (await boxOf(page, '[data-object="container:shop-db-1"]')).y)
    .toBeGreaterThan((await web.boundingBox())!.y + 40);
  const pane = await boxOf(page, '.canvas-row');

  await tab(page, 'Browser').click();
  await expect(page.frameLocator('.web iframe').getByRole('heading')).toHaveText(
    'Welcome to nginx!',
  );
  expect(await boxOf(page, '.web')).toEqual(pane);
  await expect(web).toBeHidden();
  await tab(page, 'Overview').click();
  await web.click();
  await expect(page.locator('.inspector')).toBeVisible();
  expect(await boxOf(page, '.inspector')).toEqual(pane);
  await tab(page, 'Overview').click();
  await expect(page.locator('.inspector')).toBeHidden();

  await page.locator('.cm-content').focus();
  await page.keyboard.press('Shift+F6');
  await expect(page.getByRole('treeitem', { name: 'compose.yaml' })).toBeFocused();
  await toTerminal(page);
  await enter(page, 'seq 99 | less');
  await expect.poll(() => page.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(20);
});

test('one note shows at a time, off the editor and off wide output', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await run(page, 'seq 30 >a');
  await enter(page, 'edit a');
  await expect(page.locator('.cm-content')).toBeFocused();
  await toTerminal(page);
  await enter(page, 'for i in $(seq 12); do seq -s " " 62; done');
  await shows(page, / 62\n.*# ?$/);
  await page.waitForTimeout(1500);
  await page.reload();
  await shows(page, / 62\n.*# ?$/);
  const notes = page.locator('.corner-note, .adviser');
  await expect(notes).toContainText(['Restored your run']);
  await expect(notes).toHaveCount(1);
  await expect(async () => {
    const note = await boxOf(page, '.corner-note');
    const editor = await boxOf(page, '.editor');
    expect(note.x).toBeGreaterThanOrEqual(editor.x + editor.width);
    expect(note.y + note.height).toBeLessThanOrEqual((await boxOf(page, '.timeline')).y);
  }).toPass();
  await toTerminal(page);
  await enter(page, 'dokcer ps');
  await expect(notes).toContainText(['docker ps']);
  await expect(notes).toHaveCount(1);
});
