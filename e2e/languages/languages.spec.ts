/** Choosing, loading and switching languages. Texts are looked up in the PO files, so a correction breaks no test. */
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { embed } from '../helpers/cluster.ts';
import {
  button,
  choose,
  expectFirstStep,
  expectLanguage,
  saved,
  say,
  TRANSLATIONS,
  type Place,
} from '../helpers/language-steps.ts';
import { Site } from '../helpers/site.ts';
import { openPage, prompt, shows, type } from '../helpers/terminal.ts';

/** Types half of a command in one language, and the rest in another. */
async function typeAcrossSwitch(page: Page, place: Place, language: string): Promise<void> {
  const screen = place.locator('.terminal-screen');
  await expect(screen).toContainText('[node1] ~ #');
  await screen.click();
  await page.keyboard.insertText('docker volume create ');
  await choose(place, language);
  await screen.click();
  await page.keyboard.insertText('data && echo kept$?');
  await page.keyboard.press('Enter');
  await expect(screen).toContainText('kept0');
}

/** Returns a function that asks the page's own worker for its trace hash or its clock, as Comlink would. */
async function tapCluster(page: Page) {
  await page.addInitScript(() => {
    // oxlint-disable-next-line typescript/unbound-method -- The proxy passes `this` on.
    MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
      apply(post, control: MessagePort, words: { type?: string }[]) {
        if (words[0]?.type === 'APPLY' && !('control' in window))
          Object.assign(window, { control });
        Reflect.apply(post, control, words);
      },
    });
  });
  return (method: 'traceHash' | 'clock') =>
    page.evaluate((id) => {
      const control = Reflect.get(window, 'control') as MessagePort;
      control.postMessage({ id, type: 'APPLY', path: [id], argumentList: [] }, []);
      return new Promise((resolve) =>
        control.addEventListener(
          'message',
          ({ data }: MessageEvent<{ id: string; value: unknown }>) => {
            if (data.id === id) resolve(data.value);
          },
        ),
      );
    }, method);
}

test('a switch keeps the run, whose link has the same trace hash in another language', async ({
  page,
  browser,
}) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  const ask = await tapCluster(page);
  await openPage(page, '/?nodes=1&lang=en');
  await prompt(page);
  expect(requests.filter((url) => TRANSLATIONS.test(url))).toEqual([]);
  await typeAcrossSwitch(page, page, 'es');
  await button(page, 'es', 'Pause time').click();
  await button(page, 'es', 'Share').click();
  const link = page.getByLabel(say('es', 'Link to this run'), { exact: true });
  await expect(link).toHaveValue(/#run=/);
  const address = new URL(await link.inputValue());
  address.searchParams.set('at', String(((await ask('clock')) as { now: number }).now));
  const hash = await ask('traceHash');
  expect(hash).toMatch(/^\w{8,}$/);

  const reader = await browser.newPage({ locale: 'zh-Hans' });
  const askReader = await tapCluster(reader);
  await openPage(reader, address.href);
  await expectLanguage(reader, 'zh-CN');
  await shows(reader, 'kept0');
  await expect.poll(() => askReader('traceHash')).toBe(hash);
  await reader.close();
});

test('an unknown language and a failed download are reported, and a choice is remembered', async ({
  page,
}) => {
  await page.goto('/?teach&lang=tlh');
  await expect(page.getByRole('alert')).toContainText('Drydock has no language “tlh”.');
  await page.route(TRANSLATIONS, (route) => route.abort());
  await page.goto('/?teach&lang=PT_br');
  await expect(page.getByRole('alert')).toContainText('The translation couldn’t be downloaded');
  await expectLanguage(page, 'en');
  await page.unroute(TRANSLATIONS);
  await button(page, 'en', 'Try again').click();
  await expectLanguage(page, 'pt-BR');
  await expect(page).toHaveTitle(`${say('pt-BR', 'Teach')} · Drydock`);
  await page.goto('/?course');
  await expectLanguage(page, 'pt-BR');
});

test.describe('in a Spanish browser', () => {
  test.use({ locale: 'es-MX' });

  test('an embed is English until its author or reader asks otherwise', async ({ page }) => {
    const { cluster, view } = await embed(page, { nodes: '1' });
    await expectLanguage(view, 'en');
    await typeAcrossSwitch(page, view, 'pt-BR');
    await page
      .locator('drydock-cluster')
      .evaluate((element) => element.setAttribute('lang', 'auto'));
    await expectLanguage(view, 'es');
    expect((await cluster.run('node1', 'docker volume ls -q')).stdout).toBe('data\n');
    expect(await page.evaluate(() => localStorage.getItem('drydock.language'))).toBeNull();
  });

  test('an assignment of an earlier release stays English', async ({ page }) => {
    const { hash } = new URL(readFileSync('e2e/golden/7d17cb3f/class/assignment.link.txt', 'utf8'));
    await openPage(page, `/${hash}`);
    await page.getByLabel('Your name').fill('Ana');
    await button(page, 'en', 'Continue').click();
    await page.locator('.class-list button').click();
    await expect(button(page, 'en', 'Assignment')).toBeVisible();
    await type(page, 'node1', 'docker volume create data && echo kept$?', 'kept0');
    await page.waitForFunction(() => localStorage.getItem('drydock.last-run'));
    await page.reload();
    await expect(button(page, 'en', 'Assignment')).toBeVisible();
    await expectLanguage(page, 'en');
  });

  test('work from a SCORM package gets its grade in another language', async ({
    page,
    browser,
  }) => {
    const site = new Site();
    await site.open();
    const teacher = await browser.newPage({ locale: 'en' });
    await teacher.goto(`${site.address}?teach`);
    const lab =
      '---\ntitle: Data\nnodes: 1\n---\n\n## Volume\n\n```run\ndocker volume create data\n```\n\n```check\nvolume data exists on node1\n```\n';
    await teacher
      .getByLabel('Add your own lab')
      .setInputFiles({ name: 'lab.md', mimeType: '', buffer: Buffer.from(lab) });
    await expect(teacher.getByRole('group', { name: 'Data', exact: true })).toBeVisible();
    await teacher.getByLabel('Title').fill('A draft');
    await choose(teacher, 'zh-CN');
    await button(teacher, 'zh-CN', 'Make the assignment').click();
    const zip = await saved(teacher, teacher, 'zh-CN', 'Download SCORM package');
    for (const [path, content] of Object.entries(unzipSync(zip)))
      site.put(`course/${path}`, content);

    await page.goto(`${site.address}../course/index.html`);
    await expect(page).toHaveTitle('A draft');
    const frame = page.frameLocator('iframe');
    await frame.getByLabel(say('es', 'Your name')).fill('Ana');
    await button(frame, 'es', 'Continue').click();
    await frame.locator('.class-list button').click();
    await expect(button(frame, 'es', 'Assignment')).toBeVisible();
    await expectLanguage(frame, 'es');
    await typeAcrossSwitch(page, frame, 'pt-BR');
    await button(frame, 'pt-BR', 'Assignment').click();
    const buffer = await saved(page, frame, 'pt-BR', 'Hand in');

    await teacher.getByRole('tab').last().click();
    await teacher
      .getByLabel(say('zh-CN', 'Add files'))
      .setInputFiles({ name: 'ana.json', mimeType: '', buffer });
    await expect(teacher.getByRole('row', { name: 'Ana' })).toContainText('1/1');

    await page.frames()[1]!.evaluate(() => location.assign('?demos'));
    await expect(frame.getByRole('link')).toHaveText(say('pt-BR', 'Back to the assignment'));
    await teacher.close();
    await site.close();
  });
});

test.describe('offline', () => {
  test.use({ serviceWorkers: 'allow', locale: 'pt-PT' });

  test('only the languages in use are cached', async ({ page }) => {
    const site = new Site();
    await site.open();
    await openPage(page, `${site.address}?nodes=1`);
    const files = readFileSync('dist/sw.js', 'utf8').match(/assets\/lang\.[^"]+/g)!;
    const cached = () =>
      page.evaluate(async (all) => {
        const found = await Promise.all(all.map((file) => caches.match(file)));
        return all.filter((_, i) => found[i]);
      }, files);
    await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
    await expect.poll(cached).toEqual(files.filter((file) => /\.(all|pt-BR)\./.test(file)));
    await choose(page, 'es');
    await expect.poll(cached).toEqual(files.filter((file) => /\.(all|es|pt-BR)\./.test(file)));
    await site.close();
    await page.goto(`${site.address}?lab=02-images-in-layers`);
    await expectLanguage(page, 'es');
    await expectFirstStep(page, 'es', '02-images-in-layers');
    await page.goto(`${site.address}?demos`);
    await choose(page, 'pt-BR');
    await page.goto(`${site.address}?demos&lang=zh-CN`);
    await expect(page.getByRole('alert')).toContainText('The translation couldn’t be downloaded');
  });
});
