/** The editor's tree and the search for files, on a simulated node. */
import { render, screen, waitFor } from '@testing-library/react';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import {
  answer,
  click,
  dialog,
  downloaded,
  enter,
  expectAlert,
  expectText,
  textsOf,
  user,
} from '../../../testing/dom.ts';
import { StandIns } from '../../../labs/folders/index.ts';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { downloadFrom } from '../editor/downloads.ts';
import { keepDraft, openFile, useEditor } from '../editor/editor-store.ts';
import { EditorPane } from '../editor/EditorPane.tsx';
import { projectAround } from '../editor/project.ts';
import { filesOf } from './listing.ts';

const EMPTY = useEditor.getState();
const NAME = /^Name or path/;
const row = (name: string) => screen.findByRole('treeitem', { name });
const expectRows = (names: string) =>
  waitFor(() => expect(textsOf('treeitem').join(' ')).toBe(names));

async function run(command: string): Promise<string> {
  const { stdout } = await simulated().exec({ node: 'node1', command });
  await syncState();
  return stdout;
}

async function open(path: string): Promise<void> {
  openFile('node1', `/root/${path}`);
  render(<EditorPane hasRoom />);
  await waitFor(() => expect(document.querySelector('.cm-content')).not.toBeNull());
}

async function choose(name: string, action: string | RegExp): Promise<void> {
  await user.pointer({ keys: '[MouseRight]', target: await row(name) });
  await click(action, 'menuitem');
}

beforeAll(() => startSession({ nodes: 1, seed: 1, kind: 'inline', paused: true }));
beforeEach(async () => {
  useEditor.setState(EMPTY, true);
  // Without a layout, no row would be in view.
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(500);
  await run(String.raw`rm -rf shop; mkdir -p shop/web/src shop/web/dist; cd shop; printf '.env\ndist/\n' >.gitignore
    touch .env compose.yaml web/Dockerfile web/src/a.js web/dist/b.js`);
});
afterAll(() => simulated().stop());

test('a project is the nearest folder with Git or Compose, else with a Dockerfile, else the own', async () => {
  await run(
    'mkdir -p git/.git git/a/b built/src alone; touch git/a/Dockerfile built/Dockerfile alone/x',
  );
  const folders = ['/shop/web/src', '/git/a/b', '/built/src', '/alone', ''];
  const found = await Promise.all(
    folders.map((folder) => projectAround('node1', `/root${folder}`)),
  );
  expect(found.map(({ path, isSingle }) => [path, isSingle])).toEqual([
    ['/root/shop', false],
    ['/root/git', false],
    ['/root/built', false],
    ['/root/alone', true],
    ['/root', true],
  ]);
});

test('the tree shows the file, dims what is ignored, and follows the terminal', async () => {
  await open('shop/web/src/a.js');
  await expectRows('web dist src a.js Dockerfile .env .gitignore compose.yaml');
  expect(
    [...document.querySelectorAll('[data-ignored="true"]')].map((it) => it.textContent),
  ).toEqual(['dist', '.env']);
  await run('cd shop; mv web/src/a.js web/z.js; rm .env; sleep 1');
  await expectRows('web dist src Dockerfile z.js .gitignore compose.yaml');
});

test('looking adds nothing to the run, and a folded tree reads no folder', async () => {
  const before = await host().saveRun();
  await open('shop/compose.yaml');
  await click('web', 'treeitem');
  await click('Go up to /root');
  await row('shop');
  expect(await filesOf({ node: 'node1', path: '/root/shop' })).toEqual(
    ['.env', '.gitignore', 'compose.yaml', 'web/Dockerfile', 'web/src/a.js'].map(
      (it) => `/root/shop/${it}`,
    ),
  );
  expect(await host().saveRun()).toBe(before);

  await click('File tree');
  const look = vi.spyOn(host(), 'look');
  await run('echo services: >shop/compose.yaml; sleep 1');
  await expectText('services:');
  const read = look.mock.calls
    .map(([, request]) => JSON.stringify(request))
    .filter((it) => it.includes('/xray/files'));
  expect(read.filter((it) => !it.includes('compose.yaml'))).toEqual([]);
});

test('the keyboard renames a folder, whose open file keeps its unsaved text', async () => {
  keepDraft({ node: 'node1', path: '/root/shop/web/src/a.js' }, 'mine', '');
  await open('shop/web/src/a.js');
  (await row('a.js')).focus();
  await user.keyboard('{ArrowLeft}');
  await waitFor(async () => expect(document.activeElement).toBe(await row('src')));
  await user.keyboard('{F2}');
  await dialog('Rename src');
  await enter(NAME, 'Dockerfile');
  await expectAlert('/root/shop/web/Dockerfile already exists.');
  await enter(NAME, "it's here");
  await row("it's here");
  expect(await run('ls shop/web/it*')).toBe('a.js\n');
  expect(useEditor.getState().drafts).toEqual({ "node1 /root/shop/web/it's here/a.js": 'mine' });
});

test('a file is created, opened by its path, and deleted once that is confirmed', async () => {
  await open('shop/compose.yaml');
  await choose('web', 'New file');
  await enter(NAME, 'lib/new.js');
  await screen.findByRole('tab', { name: /^new.js/, selected: true });
  await choose('lib', /^Delete/);
  expect(await answer('Cancel')).toContain('/root/shop/web/lib and everything in it');
  expect(await run('ls shop/web/lib')).toBe('new.js\n');
  await choose('lib', /^Delete/);
  await answer('Delete folder');
  await waitFor(() => expect(textsOf('tab').join().trim()).toBe('compose.yaml'));
  expect(await run('ls shop/web')).not.toContain('lib');

  await click('Folder actions');
  await click('Open a file or folder', 'menuitem');
  await enter(NAME, '/etc');
  await row('hosts');
});

test('a folder that is opened like a file becomes the tree', async () => {
  openFile('node1', '/root/shop/web/dist/../src/.');
  render(<EditorPane />);
  await expectRows('a.js');
  expect(textsOf('tab')).toEqual([]);
});

test('downloads are unchanged and whole, and name their files with stand-ins', async () => {
  const standIn = new StandIns().of('hunter2', 'DB_PASSWORD');
  await run(`mkdir -p all/empty; cd all; echo DB_PASSWORD=${standIn} >.env; ln -s .. up`);
  await run(String.raw`head -c 5000000 /dev/zero >all/large; printf 'caf\351' >all/e`);
  await open('all/e');
  await user.pointer({ keys: '[MouseRight]', target: await row('e') });
  expect((await downloaded('Download', 'menuitem')).toString('latin1')).toBe('café');
  await click('Folder actions');
  const files = unzipSync(await downloaded('Download', 'menuitem'));
  expect(Object.keys(files).sort().join(' ')).toBe(
    'all/ all/.env all/e all/empty/ all/large all/up',
  );
  expect([files['all/large']!.length, strFromU8(files['all/up']!)]).toEqual([5_000_000, '..']);
  await expectText(/stand-ins instead of your secrets.*: all\/\.env\./);
  expect(await downloadFrom({ node: 'node1', path: '/gone' })).toMatch(/node1 has no \/gone/);
});
