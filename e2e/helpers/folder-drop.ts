/** Test helpers that drag and drop a folder onto the page. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';

/**
 * Creates the folder on the local disk and drops it into the browser. Files are keyed by their path in the
 * folder.
 */
export async function dropFolder(
  page: Page,
  name: string,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  await drop(page, name, files);
  const count = Object.keys(files).length;
  const told = `node1: ${count} file${count === 1 ? '' : 's'} in /root/${name}`;
  await expect(page.getByText(told)).toBeVisible();
}

/** If `file` is given, only that file of the folder is dropped. */
export async function drop(
  page: Page,
  name: string,
  files: Readonly<Record<string, string | Uint8Array>>,
  file = '',
): Promise<void> {
  const outer = mkdtempSync(join(tmpdir(), 'drydock-drop-'));
  const folder = join(outer, name);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const client = await page.context().newCDPSession(page);
  const data = { items: [], files: [join(folder, file)], dragOperationsMask: 1 };
  const send = (type: 'dragEnter' | 'dragOver' | 'drop') =>
    client.send('Input.dispatchDragEvent', { type, x: 600, y: 300, data });
  // Like a real pointer, keep moving until the page has reacted.
  await expect(async () => {
    await send('dragEnter');
    await send('dragOver');
    await expect(page.locator('.drop-over')).toBeVisible({ timeout: 1000 });
  }).toPass({ timeout: 30_000 });
  await send('dragOver');
  await send('drop');
  // Clean up at exit: the browser reads the folder only when the page asks for it, which may be much later.
  process.once('exit', () => rmSync(outer, { recursive: true }));
}
