/**
 * Tests for a student's work on real engines: exporting and importing it, and coming back to a page that was left
 * or has stalled.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { MAX_HELD_UPDATES } from '../../src/host/updates/update-gate.ts';
import { openPage, type } from '../helpers/terminal.ts';
import { joinLink } from './address.ts';

test('an image of 70 MB is saved with the files, and dropped onto the page', async ({ page }) => {
  await openPage(page, `${joinLink()}&nodes=2`);
  await type(page, 'node2', 'echo of a pupil >work');
  const fill = 'docker run --name big busybox dd if=/dev/urandom of=/big bs=1M count=70';
  const save = 'docker commit big big; docker save -o big.tar big; docker rm big; docker rmi big';
  await type(page, 'node1', `${fill}; ${save}`, /Deleted: /);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.keyboard.insertText('Save my files');
  await page.getByRole('option', { name: /^Save my files/ }).click();
  const files = unzipSync(readFileSync(await (await saved).path()));
  const fileOf = (name: string) => Buffer.from(files[name]!);
  expect(fileOf('node2/work').toString()).toBe('of a pupil\n');

  const archive = test.info().outputPath('big.tar');
  writeFileSync(archive, fileOf('node1/big.tar'));
  // A page can get files from disk only through a file input.
  await page.evaluate(() => {
    const field = Object.assign(document.createElement('input'), { type: 'file', id: 'given' });
    field.onchange = () => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(field.files![0]!);
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
    };
    document.body.append(field);
  });
  await page.locator('#given').setInputFiles(archive);
  await expect(page.getByText('node1: Loaded image: big:latest')).toBeVisible();
  await type(page, 'node1', 'docker run --rm big wc -c /big', '73400320 /big');
});

test('the Back button returns to the same cluster', async ({ page }) => {
  await openPage(page, `${joinLink()}&nodes=1`);
  await type(page, 'node1', 'echo here >mark; echo $((6 * 7))th', '42th');
  await page.goto('/healthz');
  await page.goBack();
  await type(page, 'node1', 'cat mark', /\nhere\n/);
});

test('a page that stops drawing gets no backlog, and then catches up', async ({ page }) => {
  const DRAWN = JSON.stringify({ batch: [{ kind: 'drawn' }] });
  let isStalled = false;
  let acknowledge: (() => void) | undefined;
  /** The number of updates in each message since the page stalled. */
  const updates: number[] = [];
  await page.routeWebSocket('**/cluster', (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((text) => {
      if (isStalled && text === DRAWN) acknowledge = () => server.send(text);
      else server.send(text);
    });
    server.onMessage((text) => {
      const count = String(text).split('{"kind":"update",').length - 1;
      if (acknowledge && count > 0) updates.push(count);
      socket.send(text);
    });
  });
  await openPage(page, `${joinLink()}&nodes=1`);
  const story = page.getByRole('region', { name: 'What happened' });
  await type(page, 'node1', 'docker run -d --name early busybox sleep 1d');
  await expect(story).toContainText('early starts');

  isStalled = true;
  await expect.poll(() => acknowledge).toBeDefined();
  const run = 'docker run -d --name late busybox sleep 1d; sleep 3; echo $((6 * 7))th';
  await type(page, 'node1', run, '42th');
  expect(updates).toEqual([]);
  await expect(story).toContainText('early starts');

  isStalled = false;
  acknowledge!();
  await expect(story).toContainText('late starts');
  expect(updates[0]).toBeGreaterThan(1);
  expect(updates[0]).toBeLessThanOrEqual(MAX_HELD_UPDATES);
});
