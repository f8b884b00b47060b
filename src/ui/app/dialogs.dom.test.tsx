/** The page's menu, and the dialogs that need no running cluster. */
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import type { ReactNode } from 'react';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import {
  answer,
  button,
  click,
  dialog,
  downloaded,
  enter,
  expectAlert,
  expectText,
  fill,
  textsOf,
  upload,
  user,
  valueOf,
  visited,
} from '../../testing/dom.ts';
import { parseRun } from '../../host/index.ts';
import { readGolden } from '../../testing/compatibility/golden.ts';
import { Catalog } from '../catalog/Catalog.tsx';
import { forgetLabs, noteLab, readRecords } from '../lab-state/lab-records.ts';
import { startSession } from '../state/cluster.ts';
import { useCluster } from '../state/cluster-store.ts';
import { usePage } from '../state/page-store.ts';
import { isAllowed, withProgress } from '../state/registry/dialogs.tsx';
import { readRun } from '../state/run/read-run.ts';
import type { SharedRun } from '../state/run/run-link.ts';
import { SizesDialog } from '../views/large/Sizes.tsx';
import { Starting } from '../views/large/Starting.tsx';
import { TopBar } from './bar/TopBar.tsx';
import { Help } from './help/Help.tsx';
import { RunList } from './RunList.tsx';
import { Palette } from './search/Palette.tsx';
import { Header } from './welcome/Header.tsx';

/** The page without its workspace, whose terminals and pictures need a browser. */
function Page() {
  const page = usePage();
  return (
    <>
      <TopBar phone={false} />
      {page.paletteOpen && <Palette />}
      {page.helpOpen && <Help />}
      {page.runsOpen && <RunList />}
      {page.catalogOpen && <Catalog />}
      {page.sizesOpen && <SizesDialog />}
    </>
  );
}

async function openFromMenu(item: string): Promise<void> {
  render(<Page />);
  await click('Menu');
  await click(item, 'menuitem');
}

beforeAll(() => void startSession({ nodes: 3, seed: 1, kind: 'worker' }));
beforeEach(() => usePage.setState(usePage.getInitialState()));

test('the keyboard opens Help from the menu, and Escape returns the focus', async () => {
  render(<Page />);
  await click('Menu');
  await user.keyboard('{End}{Enter}');
  expect(await dialog('Help')).toBe(document.activeElement);
  await expectText(/Legend.*Find in the terminal.*chaos help.*Drydock \d+\.\d+/);
  await user.keyboard('{Escape}');
  expect(textsOf('dialog')).toEqual([]);
  expect(await button('Menu')).toBe(document.activeElement);
});

test('the menu switches the theme, and the browser remembers it', async () => {
  const theme = usePage.getState().theme === 'dark' ? 'light' : 'dark';
  await openFromMenu(`Switch to ${theme} theme`);
  expect(document.documentElement.dataset['theme']).toBe(theme);
  expect(localStorage.getItem('drydock.theme')).toBe(theme);
});

async function search(text: string): Promise<void> {
  await dialog('Search');
  await user.clear(await screen.findByRole('combobox'));
  await user.paste(text);
}

test('the palette finds faults and actions, and Enter runs the first', async () => {
  render(<Page />);
  await click('Search');
  await search('xqzzy');
  await expectText('No results.');
  await search('crash node2');
  expect(textsOf('option')[0]).toContain('chaos crash node2');
  await search('shortcuts');
  await user.keyboard('{Enter}');
  expect([await dialog('Help')]).toEqual(screen.getAllByRole('dialog'));
});

test('on the first page, the palette leads to a lab', async () => {
  render(<Palette isHome />);
  await search('bind mounts');
  await user.keyboard('{Enter}');
  expect(visited).toHaveBeenCalledWith('?lab=04-volumes');
});

function headerLinks(page: ReactNode) {
  const header = render(page).container.querySelector<HTMLElement>('.site-header')!;
  const links = [...header.querySelectorAll('a')].map((link) => link.getAttribute('href'));
  const current = header.querySelector('[aria-current]')?.textContent;
  cleanup();
  return { links, current };
}

test('the labs page has the header of the first page, with its link to the demos', () => {
  const { links } = headerLinks(<Header />);
  expect(links).toContain('?demos');
  const withoutOwn = links.map((link) => (link === '?#labs' ? null : link));
  expect(headerLinks(<Catalog />)).toEqual({ links: withoutOwn, current: 'Labs' });
  expect(headerLinks(<Header current="demos" />)).toEqual({ links, current: 'Failure demos' });
});

test('the catalog corrects a search, and Escape clears it before it closes', async () => {
  await openFromMenu('All labs');
  await dialog('Labs');
  await expectText('Start here');
  await user.paste('quorom');
  await expectText('labs match “quorum”');
  await user.paste(' penguin');
  await expectText('No labs match');
  await click('quorum');
  expect(document.querySelector('h2 [href="?lab=03-quorum"]')).not.toBeNull();
  await enter('Search labs', 'https://school.example/week1.md');
  expect(visited).toHaveBeenCalledWith(expect.stringMatching(/lab=https.*week1\.md/));
  await user.keyboard('{Escape}');
  expect(await valueOf('Search labs')).toBe('');
  await click(/Know Docker, new to Swarm/, 'tab');
  expect(document.querySelector('h3 [href="?lab=91-swarm-review"]')).not.toBeNull();
  await user.keyboard('{Escape}');
  expect(textsOf('dialog')).toEqual([]);
});

test('the catalog imports, exports and resets progress', async () => {
  await openFromMenu('All labs');
  await upload('Import progress', 'other.json', '[]');
  await expectAlert('other.json was not imported');
  await upload('Import progress', 'progress.json', readGolden('samples', 'lab-progress.json'));
  await expectText(/Continue where you left off.*Imported the progress/s);
  const { labs } = JSON.parse(String(await downloaded('Export progress'))) as { labs: object };
  await click('Reset progress');
  expect(Object.keys(readRecords())).toEqual(Object.keys(labs));
  await answer('Reset');
  await expectText(/Start here.*Your progress was reset/s);
  expect(readRecords()).toEqual({});
});

test('the catalog follows the progress that another tab makes', async () => {
  await openFromMenu('All labs');
  await expectText('Start here');
  noteLab('01-first-container', { step: 2, steps: 5 });
  dispatchEvent(new StorageEvent('storage', { key: 'drydock.labs' }));
  await expectText(/Continue where you left off.*Step 3 of 5/s);
  forgetLabs();
});

test('a run is imported, renamed, exported and deleted', async () => {
  const link = readGolden('5835c5859', '01-swarm-recovery/link.txt');
  const runIn = (text: string) => parseRun((readRun(text) as SharedRun).run)!;
  await openFromMenu('My runs');
  await dialog('My runs');
  await expectText('No saved runs yet.');
  await upload('Import', 'notes.txt', 'Buy milk');
  await expectAlert(/\brun\b/);
  await upload('Import', 'first.txt', link);
  await click('Rename first');
  await fill('Name of first', 'Discarded');
  await user.keyboard('{Escape}');
  await click('Rename first');
  await enter('Name of first', 'Recovery');
  expect(runIn(String(await downloaded('Export Recovery'))).inputs).toEqual(runIn(link).inputs);
  await click('Delete Recovery');
  expect(await answer('Delete run')).toContain('Delete “Recovery”?');
  await expectText('No saved runs yet.');
});

test('a large cluster is offered only in the sizes that fit the device', async () => {
  await openFromMenu('Start a large cluster');
  const links = (await dialog('Start a large cluster')).querySelectorAll('a[href]');
  expect(Array.from(links, (link) => link.getAttribute('href'))).toEqual(
    [100, 300, 1000].map((nodes) => `?managers=3&nodes=${nodes}`),
  );
  await expectText(/2,?000 nodes too large for this device/);
  await click('Close');
  expect(textsOf('dialog')).toEqual([]);
});

test('a cluster’s start shows its progress', async () => {
  render(<Starting />);
  await dialog('Starting 3 nodes…');
  await expectText('The nodes are booting.');
  useCluster.setState({ forming: { done: 2, total: 3 } });
  await expectText('joining the swarm: 66%');
  useCluster.setState({ forming: undefined });
});

test.each([
  ['Enter', false, () => user.keyboard('{Enter}')],
  ['Escape', false, () => user.keyboard('{Escape}')],
  ['Allow', true, () => click('Allow')],
])('a download asks only once, and %s means %s', async (subject, answer, respond) => {
  const ask = () =>
    isAllowed(subject, () => ({ title: 'Download packages', question: '', detail: '' }));
  const first = ask();
  await dialog('Download packages');
  await respond();
  expect([await first, await ask(), textsOf('dialog')]).toEqual([answer, answer, []]);
});

test('a download shows its progress, and can be canceled', async () => {
  void withProgress(
    () => 'Downloading',
    (watcher) => {
      watcher.progress(1, 4);
      return new Promise((resolve) => watcher.signal.addEventListener('abort', resolve));
    },
  );
  await expectText('Files: 1 of 4');
  await click('Cancel');
  await waitFor(() => expect(textsOf('dialog')).toEqual([]));
});
