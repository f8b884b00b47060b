/** Drops of projects and loose files, on a simulated node. */
import { act, render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { answer, button, click, expectText, valueOf } from '../../../testing/dom.ts';
import { entriesOf } from '../../../testing/dropped-entries.ts';
import { decodeUtf8, SECOND_US } from '../../../lib/base/index.ts';
import { reportOf } from '../../errors/report.ts';
import { Share } from '../../sharing/Share.tsx';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { setShare } from '../../state/page-store.ts';
import { additionsText } from '../../state/run/private-additions.ts';
import { inputsSoFar, seekTo } from '../../state/seek.ts';
import { setDrop } from './drop-store.ts';
import { DropTarget } from './DropTarget.tsx';
import { takeDrop } from './take-drop.ts';

let terminal: ReturnType<ReturnType<typeof host>['openTerminal']>;

async function drop(files: Record<string, string>, expected: string): Promise<void> {
  const entries = entriesOf(files);
  const { name } = entries[0]!;
  act(() => setDrop({ kind: 'none' }));
  void takeDrop(new File([files[name] ?? ''], name), entries, terminal.id);
  await expectText(expected);
}

async function run(command: string): Promise<string> {
  const { stdout, stderr, exitCode } = await simulated().exec({ node: 'node1', command });
  return exitCode === 0 ? stdout : stderr;
}

async function type(line: string): Promise<void> {
  terminal.write(`${line}\r`);
  await simulated().runTo((await simulated().clock()).now + SECOND_US);
}

async function writtenInRun(): Promise<string> {
  const { run: saved } = await host().saveRest(0, 0);
  const inputs = saved.inputs.flatMap(({ action }) =>
    action.kind === 'input' ? action.input : [],
  );
  return inputs.map((input) => (input.kind === 'write-file' ? decodeUtf8(input.data) : '')).join();
}

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline', paused: true });
  terminal = host().openTerminal('node1', 80, 24, { data: () => {}, closed: () => {} });
  await type('');
  await syncState();
});
beforeEach(() => void render(<DropTarget />));
afterAll(() => host().stop());

const stack = (service: string, rest = '') => `services:\n  app: {${service}}\n${rest}`;

const boxes = (checked: boolean) =>
  screen.queryAllByRole('checkbox', { checked }).map((box) => box.parentElement!.textContent);

async function add(...names: string[]): Promise<void> {
  for (const name of names) await click(name, 'checkbox');
  await click(/^Add selected/);
}

async function sharedAdditions(): Promise<string | undefined> {
  const { unmount } = render(<Share />);
  await waitFor(async () => expect(await valueOf('Link to this run')).toContain('#run='));
  const names = screen.queryByRole('note')?.querySelector('pre')?.textContent;
  unmount();
  return names;
}

test('a project with a .env starts, and gets only the private data that the user adds', async () => {
  const files = {
    'env/.gitignore': '.env\nnotes.txt',
    'env/.env': 'DB_PASSWORD=hunter2\nAPI_KEY=hunter5\n',
    'env/compose.yaml': stack('image: alpine, command: "echo ${DB_PASSWORD:?}"'),
    'env/id_rsa': 'hunter3',
    'env/notes.txt': 'hunter4',
  };
  await drop(files, '3 files in /root/env');
  expect(boxes(false)).toEqual(['DB_PASSWORD .env', 'API_KEY .env', 'id_rsa', 'notes.txt']);
  expect((await button('Add selected (0)')).disabled).toBe(true);
  expect(await run('cd env; docker compose run app')).toBe('drydock-stand-in-db-password\n');
  expect((await writtenInRun()) + document.body.textContent).not.toContain('hunter');
  expect(await sharedAdditions()).toBeUndefined();
  expect(await reportOf([])).toContain('#run=');

  await add('DB_PASSWORD .env', 'id_rsa');
  await expectText('added or updated 2 files');
  expect(boxes(false)).toEqual(['API_KEY .env', 'notes.txt']);
  expect((await writtenInRun()).match(/hunter\d/g)?.sort()).toEqual(['hunter2', 'hunter3']);
  expect(await sharedAdditions()).toBe('/root/env/.env: DB_PASSWORD\n/root/env/id_rsa');
  expect((await inputsSoFar()).files.join()).not.toContain('drydock-added');
  expect(await reportOf([])).toMatch(/Run: left out, because it contains private files/);

  await add('API_KEY .env');
  await expectText('added or updated 1 file');
  await drop(files, '3 files in /root/env');
  expect(await run('cd env; cat .env id_rsa')).toBe(`${files['env/.env']}hunter3`);
});

test('one click adds the ignored files that a project needs, but no unchecked one', async () => {
  const files = {
    'web/.gitignore': 'dist/\naws/\nlogs/',
    'web/Dockerfile': 'FROM alpine\nCOPY dist /www\nCMD cat /www/a',
    'web/compose.yaml': stack('build: ., volumes: ["./aws:/root/.aws:ro"]'),
    'web/aws/credentials': 'opensesame',
    'web/dist/a': 'built',
    'web/logs/a': '',
  };
  await drop(files, '3 files');
  expect([boxes(true), boxes(false)]).toEqual([['aws/', 'dist/'], ['logs/']]);
  await click('aws/', 'checkbox');
  // Share hides the notice while it is open.
  for (const isOpen of [true, false]) act(() => setShare(isOpen));
  await add();
  await expectText('added or updated 1 file');
  expect(boxes(true)).toEqual([]);
  expect(await run('docker run $(docker build -q web)')).toBe('built');
  expect(await writtenInRun()).not.toContain('opensesame');
});

test('a run names its additions after a reload, but not on a branch before them', async () => {
  await drop({ id_ed25519: 'key' }, 'no files were copied');
  const { now } = await simulated().clock();
  await type('');
  await add('id_ed25519');
  await expectText('added or updated 1 file');
  await type('rm id_ed25519 /run/.drydock-added');
  const saved = await host().saveRun();
  await seekTo(now);
  await run('true');
  expect((await sharedAdditions()) ?? '').not.toContain('id_ed25519');
  await host().loadRun(saved);
  expect(await sharedAdditions()).toContain('/root/id_ed25519');
  expect(additionsText(saved)).toMatch(/^It contains private files.*\/root\/id_ed25519/);
});

test('adding keeps the edits that were made on the node since the drop', async () => {
  const env = 'A_TOKEN=first-1\r\nPORT=80\r\nB_TOKEN=second-2\r\n';
  await drop({ 'edit/.env': env, 'edit/app.py': 'theirs' }, '2 files');
  await run(
    'cd edit; printf mine > app.py; sed -i "s/=80/=81/; s/B_TOKEN=[a-z-]*/B_TOKEN=b/" .env',
  );
  await add('A_TOKEN .env');
  await expectText('added or updated 1 file');
  const edited = 'A_TOKEN=first-1\r\nPORT=81\r\nB_TOKEN=b\r\nmine';
  expect(await run('cd edit; cat .env app.py')).toBe(edited);

  await add('B_TOKEN .env');
  await answer('Keep the changes, and copy the rest');
  await expectText('added or updated 0 files');
  expect(boxes(false)).toEqual(['B_TOKEN .env']);
  expect(await run('cd edit; cat .env app.py')).toBe(edited);
  expect(await sharedAdditions()).not.toContain('B_TOKEN');
  await drop({ 'edit/.env': env }, 'your changes to these files:.env');
  await answer('Cancel');
});

test('an addition that fails keeps the list', async () => {
  await drop({ 'clash/.gitignore': 'a', 'clash/a': '' }, '1 file');
  await run('mkdir clash/a');
  await add('a');
  await expectText('Nothing was added: /root/clash/a is a folder on node1.');
  expect(boxes(true)).toEqual(['a']);
});

test('a project with a Compose secret starts, also if the secret is dropped later', async () => {
  const compose = stack(
    'image: alpine, secrets: [pw], command: cat /run/secrets/pw',
    'secrets: {pw: {file: pw.txt}}',
  );
  await drop(
    { 'db/.gitignore': '*.txt', 'db/compose.yaml': compose, 'db/pw.txt': 'swordfish\n' },
    '3 files',
  );
  expect(await run('cd db; docker compose run app')).toBe('drydock-stand-in-pw-txt\n');
  await type('cd ~/db');
  await drop({ 'pw.txt': 'swordfish2' }, 'copied to /root/db/pw.txt');
  expect(await writtenInRun()).not.toContain('swordfish');
});

test("loose files go to the terminal's folder, and a folder goes home", async () => {
  await type('mkdir ~/shop; cd ~/shop');
  await drop({ 'app.py': '' }, 'copied to /root/shop/app.py');
  await drop({ Dockerfile: '', 'b.py': '' }, '2 files in /root/shop');
  await drop({ 'other/a': '' }, '1 file in /root/other');
  await type('cd /tmp');
  await drop({ 'app.py': '' }, 'copied to /root/app.py');
  for (const name of ['compose.yaml', '.env'])
    await drop({ [name]: '' }, `to /root/project/${name}`);
});

test('a drop asks before it replaces a file that was changed here', async () => {
  const version = (text: string) => ({ 'again/a': text, 'again/b': text });
  await drop(version('1'), '2 files');
  await drop(version('2'), '2 files');
  await run('printf mine > again/a');
  await drop(version('3'), 'on node1?You would lose your changes to these files:aCancel');
  await answer('Cancel');
  expect(await run('cat again/*')).toBe('mine2');
  await drop(version('3'), 'changes on node1');
  await answer('Keep the changes, and copy the rest');
  await expectText('1 file in /root/again');
  expect(await run('cat again/*')).toBe('mine3');
  await drop(version('4'), 'changes on node1');
  await answer('Replace with the dropped files');
  await expectText('2 files in /root/again');
  expect(await run('cat again/*')).toBe('44');
});

test("a drop reports the files that the node didn't get", async () => {
  await run('mkdir -p blocked/folder; touch blocked/file');
  await drop(
    { 'blocked/a': '', 'blocked/folder': '' },
    'nothing was changed: /root/blocked/folder is a folder',
  );
  await drop({ 'blocked/a': '', 'blocked/file/b': '' }, 'node1 got only 1 of 2 files');
  await host().chaos('crash node1');
  await syncState();
  await drop({ 'off/a': '' }, 'nothing was changed: node1 is powered off');
});
