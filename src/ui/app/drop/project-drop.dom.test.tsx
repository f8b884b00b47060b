/** Drops of projects and loose files, on a simulated node. */
import { act, render } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { click, expectText } from '../../../testing/dom';
import { entriesOf } from '../../../testing/dropped-entries';
import { decodeUtf8, SECOND_US } from '../../../lib/base';
import { host, simulated, startSession } from '../../state/cluster';
import { syncState } from '../../state/cluster-waits';
import { inputsSoFar } from '../../state/seek';
import { setDrop } from './drop-store';
import { DropTarget } from './DropTarget';
import { takeDrop } from './take-drop';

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

test('a project with a .env starts, and one click adds the real files', async () => {
  const files = {
    'env/.gitignore': '.env\nnotes.txt',
    'env/.env': 'DB_PASSWORD=hunter2',
    'env/compose.yaml': stack('image: alpine, command: "echo ${DB_PASSWORD:?}"'),
    'env/id_rsa': 'hunter3',
    'env/notes.txt': 'hunter4',
  };
  await drop(files, '3 files in /root/env');
  for (const name of ['secrets in .env.', 'keys are left out: id_rsa.', 'left out: notes.txt.'])
    await expectText(name);
  expect(await run('cd env; docker compose run app')).toBe('drydock-stand-in-db-password\n');
  expect(await writtenInRun()).not.toContain('hunter');
  expect((await inputsSoFar()).files).toContain('node1:/root/env/.env');

  await click('Add the real files');
  await expectText('added 3 real files');
  await drop(files, '3 files in /root/env');
  expect(await run('cd env; cat .env id_rsa notes.txt')).toBe('DB_PASSWORD=hunter2hunter3hunter4');
});

test('a project that copies an ignored dist/ starts', async () => {
  const Dockerfile = 'FROM alpine\nCOPY dist /www\nCMD cat /www/a';
  await drop(
    { 'web/.gitignore': 'dist/', 'web/Dockerfile': Dockerfile, 'web/dist/a': 'built' },
    '3 files',
  );
  expect(await run('docker run $(docker build -q web)')).toBe('built');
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
  await drop(version('3'), 'This file was changed on node1: a');
  await click('Close');
  expect(await run('cat again/*')).toBe('mine2');
  await drop(version('3'), 'changed on node1');
  await click('Keep the changes, and copy the rest');
  await expectText('1 file in /root/again');
  expect(await run('cat again/*')).toBe('mine3');
  await drop(version('4'), 'changed on node1');
  await click('Replace with the dropped files');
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
