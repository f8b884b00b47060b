/** Languages outside the main page: startup errors, talks, the stage, a site's labs, classes and real mode. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type WebSocketRoute } from '@playwright/test';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { staticTexts } from '../../src/ui/kit/translation/static-texts.ts';
import { siteLabFiles } from '../../tools/build/site-lab-files.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { classTest as test, gridOf, shot } from '../helpers/class-steps.ts';
import {
  button,
  choose,
  expectLanguage,
  saved,
  say,
  TRANSLATIONS,
} from '../helpers/language-steps.ts';
import { mockBackend } from '../helpers/mock-backend.ts';
import { openPage } from '../helpers/terminal.ts';

const LAB =
  '---\ntitle: Data\nnodes: 1\n---\n\n## Volume\n\n```task\nCreate it.\n```\n\n```solution\nnode1$ docker volume create data\n```\n\n```check\nvolume data exists on node1\n```\n';

test.use({ locale: 'es-MX' });

test('startup errors and an embed’s placeholder need no catalog', async ({ page }) => {
  await page.goto(`${pathToFileURL('dist/index.html').href}?lang=zh`);
  await expect(page.getByRole('alert').locator('[lang=zh-CN] code').first()).toHaveText(
    'npm start',
  );
  await shot(page, 'boot');
  await page.route('**/assets/**', (route) => route.abort());
  await page.goto('/');
  await expect(button(page, 'es', 'Try again')).toBeVisible();

  await page.addScriptTag({ url: 'embed.js' });
  await page.evaluate(() => document.body.append(document.createElement('drydock-cluster')));
  const cluster = page.locator('drydock-cluster');
  const placeholder = 'A Docker Swarm starts here.';
  await expect(cluster.locator('p')).toHaveText(placeholder);
  await cluster.evaluate((element) => element.setAttribute('lang', 'auto'));
  await expect(cluster.locator('p')).toHaveText(say('es', placeholder));
});

test('an old browser gets its message in the page, a talk and an embed', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(URL, 'canParse'));
  const message = say('es', staticTexts(([text]) => text!).tooOld);
  for (const address of ['/stage.html', '/']) {
    await page.goto(address);
    await expect(page.getByRole('alert')).toContainText(message);
    await expect(page.getByRole('alert')).toBeInViewport();
  }
  await page.addScriptTag({ url: 'embed.js' });
  const refusal = await page.evaluate(() => {
    document.body.innerHTML = `<drydock-cluster lang="es"></drydock-cluster>`;
    return (document.body.firstChild as unknown as DrydockCluster).state().catch(String);
  });
  expect(refusal).toContain('too old');
  await expect(page.locator('iframe')).toHaveCSS('opacity', '1');
  await expect(page.frameLocator('iframe').getByRole('alert')).toContainText(message);
  await expect(page.frameLocator('iframe').getByRole('alert')).toBeInViewport();
  expect(page.workers()).toEqual([]);
});

test('a site’s list has the translated titles of its labs', async ({ page }, info) => {
  mkdirSync(info.outputPath('labs/data'), { recursive: true });
  writeFileSync(info.outputPath('labs/data/lab.md'), LAB);
  writeFileSync(info.outputPath('labs/data/es.po'), 'msgid "Data"\nmsgstr "Datos"\n');
  for (const [name, content] of siteLabFiles(info.outputPath('labs')))
    await page.route(`**/site-labs/${name}`, (route) =>
      route.fulfill({ body: Buffer.from(content) }),
    );
  await openPage(page, '/?nodes=1#labs');
  const list = page.getByRole('region', { name: say('es', 'Labs from this site') });
  await expect(list.getByRole('link')).toHaveText('Datos');
  await shot(page, 'site-labs');
});

test('a talk reports a failed download, and its clusters follow its menu', async ({ page }) => {
  await page.route(TRANSLATIONS, (route) => route.abort());
  await page.goto('/stage.html?lang=es');
  await expect(page.getByRole('alert')).toContainText('The translation couldn’t be downloaded');
  await page.unroute(TRANSLATIONS);
  await page.getByRole('combobox').selectOption('es');
  await expect(page.getByText(say('es', 'Translated by a model'))).toBeVisible();
  await shot(page, 'talk-welcome');
  await button(page, 'es', 'Show this example').click();
  await page.keyboard.press('PageDown');
  await expectLanguage(page.frameLocator('iframe'), 'es');
  await expect(page.locator('select')).toBeHidden();
  await page.keyboard.press('?');
  await page.getByRole('combobox').selectOption('zh-CN');
  await expectLanguage(page.frameLocator('iframe'), 'zh-CN');
  await expect(page).toHaveURL(/\?lang=zh-CN#2$/);
  await shot(page, 'talk');
});

test('a running show follows a switch, and exports its picture', async ({ page }) => {
  await page.route(
    ({ pathname }) => pathname === '/lab.md',
    (route) => route.fulfill({ body: LAB }),
  );
  await openPage(page, '/?nodes=1&lab=./lab.md&stage');
  await page.locator('.stage-lab', { hasText: 'Data' }).click();
  await expect(page.locator('.stage-title')).toBeVisible();
  for (const key of ['PageDown', 'PageDown', '?']) await page.keyboard.press(key);
  await expect(page.locator('.stage-keys')).toContainText(say('es', 'PageDown → Space'));
  await shot(page, 'stage-keys');
  await page.keyboard.press('Escape');
  await expect(page.locator('.stage-caption')).toContainText(say('es', 'Solution'));
  await choose(page, 'zh-CN');
  await expect(page.locator('.stage-caption')).toContainText(say('zh-CN', 'Solution'));
  await button(page, 'zh-CN', 'Share this moment as a link or video').click();
  const image = await saved(page, page, 'zh-CN', 'Export image');
  expect(image.toString('latin1', 1, 4)).toBe('PNG');
});

test('real mode translates each notice, but not a teacher’s words', async ({ page }) => {
  let socket: WebSocketRoute | undefined;
  await mockBackend(page, 1, (next) => (socket = next));
  await openPage(page, '/?nodes=1');
  await expect(page.locator('.terminal-screen')).toContainText('[node1]');
  const warning = 'This cluster shuts down in {minutes} min.';
  const filled = (text: string) => `Take a break.\n${text.replace('{minutes}', '4')}`;
  socket!.send(JSON.stringify({ batch: [{ kind: 'notice', text: filled(warning) }] }));
  await expect(page.locator('.app-notice')).toContainText(filled(say('es', warning)));
  await shot(page, 'real');
});

test('right to left, the page is mirrored but the terminal isn’t', async ({ page }) => {
  await openPage(page, '/?lab=01-first-container&lang=en');
  await page.evaluate(() => (document.dir = 'rtl'));
  const terminal = page.locator('.xterm');
  await expect(terminal).toHaveCSS('direction', 'ltr');
  const guide = await page.locator('.guide').boundingBox();
  expect(guide!.x).toBeGreaterThan((await terminal.boundingBox())!.x);
});

test('a teacher follows a student who uses another language', async ({ page, browser, server }) => {
  const { port, code, link } = await server.start('teacher.test');
  const teacher = await browser.newPage({ locale: 'zh-CN' });
  await teacher.goto(link);
  const lab = { name: 'web.md', mimeType: '', buffer: Buffer.from(SMALL_LAB) };
  await teacher.getByLabel(say('zh-CN', 'Add your own lab')).setInputFiles(lab);
  await expect(teacher.getByRole('group', { name: 'A web server', exact: true })).toBeVisible();
  await button(teacher, 'zh-CN', 'Make the assignment').click();
  await button(teacher, 'zh-CN', 'Start in this class').click();

  await openPage(page, `http://teacher.test:${port}/join?lang=pt-BR`);
  await page.getByLabel(say('pt-BR', 'Your name')).fill('Ana');
  await page.getByLabel(say('pt-BR', 'Join code')).fill(code);
  await button(page, 'pt-BR', 'Join').click();
  await page.locator('.class-list button').click();
  await page.locator('.command-run:enabled').click();
  await page.locator('.guide-next.primary').click();
  await button(page, 'pt-BR', 'Raise hand').click();
  await expect.poll(() => gridOf(teacher)).toEqual(['Ana: passed working none']);
  await teacher.getByRole('button', { name: 'Ana', exact: true }).click();
  await button(teacher, 'zh-CN', 'Ask to show this cluster').click();
  await expect(button(page, 'pt-BR', 'Allow')).toBeVisible();
  await button(teacher, 'zh-CN', 'Send a fault to everyone').click();
  await teacher.getByRole('menuitem', { name: 'node1' }).first().click();
  await expect(page.locator('.app-corner')).toContainText(/chaos \w+ node1/);
  await expect(page.locator('.app')).not.toContainText(/\p{sc=Han}/u);
  await shot(teacher, 'teacher');
  await shot(page, 'student');
  await teacher.close();
});
