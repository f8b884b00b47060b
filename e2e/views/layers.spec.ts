/** Browser tests of the Layers view: touching files, and builds, pushes and pulls in the picture. */
import { expect, test, type Page } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { expectToFit, SIZES } from '../helpers/layout.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, rows, shows, speed, type } from '../helpers/terminal.ts';
import { openView, showPicture } from '../helpers/views.ts';
import { setScreen } from '../helpers/screen.ts';

test.use({ viewport: SIZES[0] });
test.beforeEach(skipPreloading);
test.beforeEach(async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await speed(page, '10×');
  await openView(page, 'Layers');
});

const run = (page: Page, line: string) => type(page, 'node1', `${line} && echo ok$?`, 'ok0');
const build = (page: Page, tag: string, ...lines: string[]) =>
  run(page, `printf '${lines.join('\\n')}' > Dockerfile; docker build -t ${tag} .`);
const object = (page: Page, name: string) => page.locator(`.layers [data-object="${name}"]`);
const button = (page: Page, name: string) =>
  page.locator('.layers').getByRole('button', { name, exact: true });
const wire = (page: Page) => page.locator('.layers-wires > path');
const caption = (page: Page) => page.locator('.layers-caption');

async function act(page: Page, action: string, path?: string): Promise<void> {
  await prompt(page);
  if (path) {
    await page.getByLabel('File to read').fill(path);
    await page.keyboard.press('Enter');
  }
  await button(page, action).click();
}

async function expectReadable(page: Page, what: string): Promise<void> {
  await expectToFit(page, what, '.layers');
  await accessible(page);
}

async function switchToPhone(page: Page): Promise<void> {
  await setScreen(page, SIZES[2]);
  await showPicture(page);
}

test('files can be read, changed and deleted by mouse and keyboard', async ({ page }) => {
  const fill = (path: string, bytes: number) => `RUN head -c ${bytes} /dev/zero > ${path}`;
  await build(page, 'shop', 'FROM alpine', fill('/junk', 2e6), 'RUN rm /junk', fill('/db', 9e6));
  await expect(object(page, 'layer:2')).toContainText('2 MB wasted');
  const original = object(page, 'file:layer4:/db');
  await original.click();
  await expect(page.getByText('Changes need a running container.')).toBeVisible();
  await run(page, 'docker run -dit --name one -v data:/data shop; docker run -dit --name two shop');
  await act(page, 'Read');
  await shows(page, '0000040');
  await expect(wire(page)).toHaveAttribute('data-kind', 'read');

  await act(page, 'Append');
  await shows(page, "docker exec one sh -c 'echo >> /db'");
  await expect(caption(page)).toContainText('copied up the whole file: 9 MB');
  await expect(caption(page)).toContainText('two: read from layer 4');
  await expect(wire(page)).toHaveAttribute('data-kind', 'changed');
  const widthOf = async (name: string) => (await object(page, name).boundingBox())!.width;
  expect(await widthOf('file:one:/db')).toBeCloseTo(await widthOf('file:layer4:/db'), 0);
  await expectReadable(page, 'copy-up');

  await object(page, 'volume:data').click();
  await expect(wire(page)).toHaveAttribute('data-kind', 'mount');
  await act(page, 'Append');
  await expect(object(page, 'volume:data')).toContainText('1 B');
  await expect(object(page, 'container:one')).not.toContainText('/data');
  await object(page, 'file:layer1:/etc').click();
  await expect(page.locator('.layers-list')).toContainText('passwd');
  await expectReadable(page, 'volume');
  await button(page, 'Close').click();

  await object(page, 'container:two').click();
  await original.press('Enter');
  await expect(button(page, 'Read')).toBeFocused();
  await expect(button(page, 'Delete')).toBeEnabled();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(object(page, 'file:two:/db')).toContainText('whiteout');
  await expect(wire(page)).toHaveAttribute('data-kind', 'whiteout');
  await page.keyboard.press('Escape');
  await expect(original).toBeFocused();

  await act(page, 'chmod', '/etc/issue');
  await expect(object(page, 'file:two:/etc/issue')).toContainText('a whole copy');
  await act(page, 'Edit', '/etc/motd');
  await page.getByLabel('Contents of /etc/motd').fill("it's $new!\n");
  await button(page, 'Save').click();
  await button(page, 'Open file').click();
  await expect(page.locator('.file-pane [data-kind="in"]')).toHaveText("+ it's $new!");
  await act(page, 'Delete', '/bin/sh');
  await expect(object(page, 'file:two:/bin/sh')).toBeVisible();
  await act(page, 'Append');
  await expect(page.locator('.layers').getByRole('alert')).toContainText('two has no shell');

  await switchToPhone(page);
  await object(page, 'file:layer2:/junk').click();
  await expect(caption(page)).toContainText('Hidden by a higher layer');
  await expectReadable(page, 'files on a phone');
});

test('builds, pushes and pulls play in the picture, and images can be compared', async ({
  page,
}) => {
  const verdicts = page.locator('.layers-row > em');
  const stage = ['FROM alpine AS make', 'COPY page /', 'RUN cp /page /out'];
  const final = ['FROM alpine', 'WORKDIR /app', 'COPY --from=make /out .', 'CMD ["sh"]'];
  await run(page, 'echo one > page; docker login -u alice -p secret');
  await build(page, 'alice/app:1', ...stage, ...final);
  await run(page, 'docker push alice/app:1; echo two > page; docker build -t alice/app:2 .');
  await expect(page.locator('[data-stage="0"] em')).toContainText(['rebuilt', 'first miss']);
  await expect(object(page, 'layer:2')).toContainText(/WORKDIR.*cached/);
  await expect(wire(page)).toHaveAttribute('data-kind', 'stage');
  await expectReadable(page, 'stages');

  await run(page, 'docker push alice/app:2');
  await expect(verdicts).toHaveText(['sent', 'already there', 'already there']);
  await run(page, 'docker rmi alice/app:2; docker builder prune -af; docker pull -q alice/app:2');
  await expect(verdicts).toHaveText(['downloaded', 'already there', 'already there']);

  await page.getByLabel('Compare with').selectOption({ label: 'alice/app:1' });
  await expect(object(page, 'layer:3')).toHaveCount(2);
  await expect(object(page, 'layer:1')).toHaveCount(1);
  await expectReadable(page, 'comparison');
  await button(page, 'Show 1 file that differs').click();
  await page.locator('.layers-list .layers-file').click();
  await button(page, 'Open file').click();
  await expect(page.locator('.file-pane pre span')).toHaveText(['- one', '+ two']);

  await type(page, 'node1', "printf 'FROM alpine\\nRUN false' | docker build -");
  await expect(page.locator('[data-verdict="failed"]')).toContainText('RUN false');
  await expect(caption(page)).toContainText('The build failed.');

  await switchToPhone(page);
  await page.getByLabel('Image', { exact: true }).selectOption({ label: 'alice/app:2' });
  await expect(object(page, 'layer:3')).toHaveCount(2);
  await expectReadable(page, 'comparison on a phone');
});

test('a double click on an action runs its command once', async ({ page }) => {
  await run(page, 'docker run -dit --name one alpine');
  await act(page, 'Read', '/etc/passwd');
  await shows(page, 'nobody');
  await run(page, 'true');
  await button(page, 'Delete').dblclick();
  await shows(page, /rm .*passwd\n.*#$/);
  await page.waitForTimeout(1500);
  expect((await rows(page)).match(/docker exec/g)).toHaveLength(1);
});
