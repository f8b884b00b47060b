/** Autosave tests: the page resumes its run no matter how the tab was closed. */
import { expect, test, type Page } from '@playwright/test';
import { confirmation, confirmWith } from '../helpers/confirm.ts';
import { accessible } from '../helpers/accessible.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { front, openPage, prompt, shows, type } from '../helpers/terminal.ts';
import { openView } from '../helpers/views.ts';
import { chooseFromMenu, openTool } from '../helpers/menu.ts';

test.beforeEach(skipPreloading);

declare const reloadAtEnd: () => void;

interface TabState {
  readonly drydock?: { readonly id: string };
}

/** Returns this tab's run (its simulation session), once the browser has saved it. */
async function keptRun(page: Page): Promise<string> {
  const id = () => page.evaluate(() => (history.state as TabState | null)?.drydock?.id ?? '');
  await expect.poll(id).not.toBe('');
  return id();
}

test('a reload, a second tab and a new tab each resume the right run', async ({
  page,
  context,
}) => {
  await openPage(page);
  await type(page, 'node1', 'docker swarm init', /join-token manager/);
  await type(page, 'node2', 'echo precious > work; cat work', '\nprecious\n');
  await openView(page, 'Raft');
  const first = await keptRun(page);
  await page.reload();
  await shows(page, '\nprecious\n');
  await expect(page.getByRole('tab', { name: 'Raft' })).toHaveAttribute('aria-selected', 'true');
  await type(page, 'node1', 'docker node ls', /Leader/);
  expect(await keptRun(page)).toBe(first);

  // A second open tab gets its own nodes, and so does a tab that asks for a specific configuration.
  const beside = await context.newPage();
  await openPage(beside, '/');
  await type(beside, 'node1', 'docker node ls; echo mine > work', 'not a swarm manager');
  const second = await keptRun(beside);
  expect(second).not.toBe(first);
  await type(page, 'node1', 'cat work', 'No such file');

  // A new tab restores the most recently closed run.
  await page.close();
  await beside.close();
  const later = await context.newPage();
  await openPage(later, '/');
  await shows(later, 'echo mine > work');
  expect(await keptRun(later)).toBe(second);
  await later.getByRole('button', { name: 'Start a new run' }).click();
  await shows(later, /^\[node1\] ~ # ?$/);

  await chooseFromMenu(later, 'My runs');
  await accessible(later);
  const runs = later.getByRole('dialog', { name: 'My runs' });
  await runs.getByRole('button', { name: 'Rename docker swarm init' }).click();
  await runs.getByRole('textbox').fill('Monday');
  await runs.getByRole('textbox').press('Enter');
  const file = later.waitForEvent('download');
  await runs.getByRole('button', { name: 'Export Monday' }).click();
  const saved = await (await file).path();
  await runs.getByRole('button', { name: 'Delete Monday' }).click();
  await expect(confirmation(later)).toContainText('Delete “Monday”?');
  await confirmWith(later, 'Delete run');
  await expect(runs.getByRole('listitem')).toHaveCount(1);
  await runs.locator('input[type="file"]').setInputFiles(saved);
  await expect(runs.getByRole('listitem')).toHaveCount(2);
  await runs.locator('.runs-name').first().click();
  await front(later, 'node2');
  await shows(later, '\nprecious\n');
});

test('a pasted link opens, and a cluster that died leaves its run saved', async ({
  page,
  context,
}) => {
  await openPage(page);
  await type(page, 'node1', 'echo precious > work; cat work', '\nprecious\n');
  await keptRun(page);
  await openTool(page, 'Share');
  const link = page.getByLabel('Link to this run');
  await expect(link).toHaveValue(/#run=/);
  const address = await link.inputValue();

  const other = await context.newPage();
  await openPage(other, '/?nodes=2');
  await prompt(other);
  const loaded = other.waitForEvent('load');
  await other.evaluate((to) => location.assign(to), `/?nodes=2${new URL(address).hash}`);
  await loaded;
  await shows(other, '\nprecious\n');

  // A run that is dropped onto the page doesn't overwrite another one in the run store.
  await type(other, 'node1', 'echo theirs', '\ntheirs\n');
  const theirs = await keptRun(other);
  const data = await other.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'run.txt', { type: 'text/plain' }));
    return transfer;
  }, address);
  await other.dispatchEvent('body', 'drop', { dataTransfer: data });
  await expect.poll(() => keptRun(other)).not.toBe(theirs);
  await chooseFromMenu(other, 'My runs');
  await expect(other.getByRole('dialog', { name: 'My runs' }).getByRole('listitem')).toHaveCount(3);
  await other.close();

  // Simulates a discarded tab: the process is gone, but its history entry remains.
  const session = await context.newCDPSession(page);
  const gone = page.waitForEvent('crash');
  void session.send('Page.crash').catch(() => undefined);
  await gone;
  const again = await context.newPage();
  await openPage(again, '/');
  await shows(again, '\nprecious\n');
});

test('without storage, the page warns once and everything else works', async ({ page }) => {
  await page.addInitScript(() => {
    indexedDB.open = () => {
      throw new DOMException('no', 'SecurityError');
    };
  });
  await openPage(page);
  await type(page, 'node1', 'echo precious > work; cat work', '\nprecious\n');
  await expect(page.getByText('blocks storage for this page')).toBeVisible();
  await page.getByRole('button', { name: 'Dismiss this notice' }).click();
  await type(page, 'node1', 'cat work', '\nprecious\n');
  await expect(page.getByText('blocks storage for this page')).toBeHidden();
});

test('full browser storage is reported until space is freed, and a killed worker loses nothing', async ({
  page,
  context,
}) => {
  await page.clock.install();
  await openPage(page);
  await prompt(page);
  const session = await context.newCDPSession(page);
  const { origin } = new URL(page.url());
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  await type(page, 'node1', 'echo precious > work; cat work', '\nprecious\n');
  await page.clock.fastForward(3000);
  await expect(page.getByText('storage is full')).toBeVisible();
  await session.send('Storage.overrideQuotaForOrigin', { origin });
  await page.clock.fastForward(3000);
  await type(page, 'node1', 'echo there', '\nthere\n');
  await keptRun(page);
  await expect(page.getByText('storage is full')).toBeHidden();

  const killed = page.workers().map((worker) => worker.evaluate(() => close()));
  await Promise.allSettled(killed);
  await page.clock.fastForward(60_000);
  await page.clock.runFor(60_000);
  await page.getByRole('button', { name: 'Reload and restore the cluster' }).click();
  await type(page, 'node1', 'cat work', '\nprecious\n');
});

test("closed or failing storage loses nothing and isn't reported as full", async ({ page }) => {
  interface Faults {
    connection?: IDBDatabase;
    isBroken?: boolean;
    persistCalls?: number;
  }
  await page.addInitScript(() => {
    const faults = window as Faults;
    IDBDatabase.prototype.transaction = new Proxy(
      Reflect.get(IDBDatabase.prototype, 'transaction'),
      {
        apply(original, connection: IDBDatabase, args) {
          faults.connection = connection;
          if (faults.isBroken) throw new DOMException('Connection lost', 'UnknownError');
          return Reflect.apply(original, connection, args) as IDBTransaction;
        },
      },
    );
    navigator.storage.persisted = () => Promise.resolve(false);
    navigator.storage.persist = () => {
      faults.persistCalls = (faults.persistCalls ?? 0) + 1;
      return Promise.resolve(false);
    };
    // Remove the copy in localStorage, so that the run can be restored only from IndexedDB, as when the
    // operating system kills a tab.
    for (const key of Object.keys(localStorage))
      if (key.startsWith('drydock.unwritten')) localStorage.removeItem(key);
  });
  await openPage(page, '/?nodes=1');
  await type(page, 'node1', 'echo one >> work; wc -w work', '1 work');
  await expect.poll(() => page.evaluate(() => (window as Faults).persistCalls)).toBe(1);

  await page.evaluate(() => (window as Faults).connection!.close());
  await type(page, 'node1', 'echo two >> work; wc -w work', '2 work');
  await chooseFromMenu(page, 'My runs');
  await expect(page.getByRole('dialog', { name: 'My runs' })).toContainText('Open now');
  await expect(page.getByRole('note')).toContainText('may delete your runs');
  await page.keyboard.press('Escape');
  await expect(page.locator('.run-line')).toBeHidden();

  await page.evaluate(() => ((window as Faults).isBroken = true));
  await type(page, 'node1', 'echo three >> work; wc -w work', '3 work');
  await expect(page.locator('.run-line')).toContainText('storage isn’t working');
  await page.evaluate(() => ((window as Faults).isBroken = false));
  await expect(page.locator('.run-line')).toBeHidden();
  await page.reload();
  await type(page, 'node1', 'xargs < work', '\none two three\n');
});

test('the simulation pauses after an hour of inactivity', async ({ page }) => {
  await page.clock.install();
  await openPage(page);
  await prompt(page);
  await page.clock.fastForward('00:59:00');
  await expect(page.getByText('Paused after an hour')).toBeHidden();
  await page.clock.fastForward('00:02:00');
  await expect(page.getByText('Paused after an hour of inactivity')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Resume time' })).toBeVisible();
  await page.getByRole('button', { name: 'Keep it running' }).click();
  await expect(page.getByRole('button', { name: 'Pause time' })).toBeVisible();
  await page.clock.fastForward('02:00:00');
  await expect(page.getByRole('button', { name: 'Pause time' })).toBeVisible();
});

test("a reload right after a command's output keeps that command, even the first one", async ({
  page,
}) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  for (const [line, answer] of [
    ['echo one >> work; wc -w work', '1 work'],
    ['echo two >> work; wc -w work', '2 work'],
  ] as const) {
    // Hold a transaction open, so that the page's database writes are too slow to finish, however long the
    // test's own steps take.
    await page.evaluate(async () => {
      const opening = indexedDB.open('drydock');
      await new Promise((resolve) => opening.addEventListener('success', resolve));
      const runs = opening.result.transaction('runs', 'readwrite').objectStore('runs');
      const hold = () => runs.count().addEventListener('success', hold);
      hold();
    });
    await type(page, 'node1', line, answer);
    await page.reload();
    await shows(page, answer);
  }
  await type(page, 'node1', 'xargs < work', '\none two\n');
});

test('a reload keeps the last Return and the last save, and leaves the keyboard alone', async ({
  page,
}) => {
  /** Reloads in the task of that key, before the cluster can answer. */
  const reloadAfter = async (key: string) => {
    await page.evaluate(() => addEventListener('keydown', reloadAtEnd, true));
    await Promise.all([page.waitForEvent('load'), page.keyboard.press(key)]);
  };
  await page.addInitScript(
    `reloadAtEnd = ({ key }) => key === 'Control' || setTimeout(() => location.reload())`,
  );
  await openPage(page, '/?nodes=1');
  // Saving starts a moment after the first prompt.
  await type(page, 'node1', 'touch work');
  await keptRun(page);
  await prompt(page);
  for (const count of [1, 2]) {
    await page.keyboard.insertText('echo one >> work; wc -w work');
    await reloadAfter('Enter');
    await shows(page, new RegExp(`\\n${count} work\\n.* # ?$`));
  }
  await type(page, 'node1', 'edit work');
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.insertText('two ');
  await reloadAfter('Control+s');
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await page.keyboard.type('wc -w');
  await expect(page.locator('.cm-content')).toHaveText('two oneone');
  await page.keyboard.type(' work');
  await shows(page, /# wc -w work$/);
});

test('the open run keeps the name that this tab or another one gives it', async ({
  page,
  context,
}) => {
  await openPage(page, '/?nodes=1');
  await type(page, 'node1', 'echo one > a; cat a', '\none\n');
  await keptRun(page);
  const beside = await context.newPage();
  await openPage(beside, '/?nodes=1&seed=2');
  for (const [tab, name] of [
    [page, 'Monday'],
    [beside, 'Tuesday'],
  ] as const) {
    await chooseFromMenu(tab, 'My runs');
    const runs = tab.getByRole('dialog', { name: 'My runs' });
    await runs.getByRole('button', { name: /^Rename / }).click();
    await runs.getByRole('textbox').fill(name);
    await runs.getByRole('textbox').press('Enter');
    await expect(runs).toContainText(name);
    await runs.getByRole('button', { name: 'Close' }).click();
    await type(page, 'node1', `echo ${name.toLowerCase()}`, `\n${name.toLowerCase()}\n`);
    await page.reload();
    await shows(page, `\n${name.toLowerCase()}\n`);
    await chooseFromMenu(page, 'My runs');
    await expect(page.getByRole('dialog', { name: 'My runs' })).toContainText(name);
    await page.keyboard.press('Escape');
  }
});

test("a run's saved time is never before its saved inputs", async ({ page }) => {
  interface Notes {
    leads?: number[];
  }
  await page.addInitScript(() => {
    const put = Reflect.get(IDBObjectStore.prototype, 'put');
    const leads: number[] = ((window as Notes).leads = []);
    let newest = 0;
    IDBObjectStore.prototype.put = function (value, key) {
      if (this.name === 'pieces') newest = value.inputs.at(-1)?.at ?? newest;
      if (this.name === 'runs' && newest > 0) leads.push(value.at - newest);
      return put.call(this, value, key);
    };
  });
  await openPage(page);
  await type(page, 'node1', 'echo precious > work; cat work', '\nprecious\n');
  // Some of these keys reach the cluster between the page's last update and a write.
  await page.keyboard.type(`echo ${'x'.repeat(100)}`, { delay: 30 });
  const leads = await page.evaluate(() => (window as Notes).leads!);
  expect(leads.length).toBeGreaterThan(0);
  expect(leads.filter((lead) => lead < 0)).toEqual([]);
});
