/** The editor, on a simulated node. */
import { EditorView } from '@codemirror/view';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { answer, click, expectText } from '../../../testing/dom.ts';
import { simulated, startSession } from '../../state/cluster.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { followSeeks, seekTo, seekToPresent } from '../../state/seek.ts';
import { hideEditor, openFile, restoreEditor, useEditor } from './editor-store.ts';
import { EditorPane } from './EditorPane.tsx';
import { Editor, EditorBeside } from './EditorPlace.tsx';

const EMPTY = useEditor.getState();
const view = () => EditorView.findFromDOM(document.querySelector('.cm-editor')!)!;
const expectShown = (text: string) => waitFor(() => expect(view().state.doc.toString()).toBe(text));
const append = (insert: string) =>
  view().dispatch({ changes: { from: view().state.doc.length, insert } });

async function run(command: string): Promise<string> {
  const { stdout } = await simulated().exec({ node: 'node1', command });
  await syncState();
  return stdout;
}

async function inject(line: string): Promise<void> {
  await simulated().chaos(line);
  await syncState();
}

async function open(name: string, text: string): Promise<void> {
  openFile('node1', `/root/${name}`);
  render(<EditorPane />);
  await expectShown(text);
}

/** As a reload does, with only what a run stores. */
function reload(): void {
  const stored = structuredClone(useEditor.getState());
  cleanup();
  useEditor.setState(EMPTY, true);
  restoreEditor(stored);
  render(<EditorPane />);
}

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline', paused: true });
  followSeeks();
});
beforeEach(() => useEditor.setState(EMPTY, true));
afterAll(() => simulated().stop());

test('an unchanged editor follows its file, also through a rewind', async () => {
  await run('echo one >a; sleep 1');
  const { now } = await simulated().clock();
  await open('a', 'one\n');
  await run('sleep 1; sed -i s/one/two/ a');
  await expectShown('two\n');
  await seekTo(now);
  await expectShown('one\n');
  await seekToPresent();
  await expectShown('two\n');
});

test('a reopened file doesn’t show its earlier text', async () => {
  await run('echo one >again');
  await open('again', 'one\n');
  cleanup();
  hideEditor();
  await run('echo two >again');
  openFile('node1', '/root/again');
  render(<EditorPane />);
  expect(document.body.textContent).not.toContain('one');
  await expectShown('two\n');
});

test('saving keeps the latest mode, the owner and the line endings', async () => {
  await run(String.raw`printf 'one\r\n' >b`);
  await open('b', 'one\n');
  append('two\n');
  await run('chown 1000:1001 b; chmod 750 b');
  await click(/^Save/);
  await expectText('Saved /root/b on node1.');
  expect(await run('stat -c "%a %u:%g" b; cat b')).toBe('750 1000:1001\none\r\ntwo\r\n');
});

test.each([
  ['Keep mine', 'c', 'one\nmine\n', 'theirs\n'],
  ['Use the node’s', 'd', 'theirs\n', 'one\nmine\n'],
])('if both have changed, "%s" keeps the other version', async (choice, name, kept, other) => {
  await run(`echo one >${name}; echo old >${name}.bak`);
  await open(name, 'one\n');
  append('mine\n');
  await run(`echo theirs >${name}`);
  reload();
  await click(choice);
  await expectText(`The other version is in /root/${name}.2.bak.`);
  await expectShown(kept);
  expect(await run(`cat ${name} ${name}.2.bak ${name}.bak`)).toBe(`${kept}${other}old\n`);
  expect(useEditor.getState().drafts).toEqual({});
});

test.each([
  ['crash', 'start', 'powered off'],
  ['freeze', 'thaw', 'frozen'],
])('after %s, the draft stays until the node can take it', async (fault, repair, state) => {
  await run(`echo one >${fault}; sync`);
  await open(fault, 'one\n');
  await inject(`${fault} node1`);
  append('two\n');
  await click(/^Save/);
  await expectText(`Not saved: node1 is ${state}`);
  reload();
  await expectShown('one\ntwo\n');
  await inject(`${repair} node1`);
  expect(await run(`cat ${fault}`)).toBe('one\n');
  await click(/^Save/);
  await expectText('Saved /root/');
  expect(await run(`cat ${fault}`)).toBe('one\ntwo\n');
});

test('unsaved text is discarded only once that is confirmed', async () => {
  await run('echo one >kept');
  await open('kept', 'one\n');
  append('two\n');
  await click('Close without saving');
  await answer('Cancel');
  expect(Object.values(useEditor.getState().drafts)).toContain('one\ntwo\n');
  await click('Close without saving');
  await answer('Discard changes');
  expect(Object.values(useEditor.getState().drafts)).not.toContain('one\ntwo\n');
});

const FILE = { node: 'node1', path: '/root/late' };

test.each([
  ['was opened', true, () => openFile(FILE.node, FILE.path), false],
  ['was opened before more typing elsewhere', false, () => openFile(FILE.node, FILE.path), true],
  ['was restored', false, () => restoreEditor({ files: [FILE], active: FILE, shown: true }), false],
])('a late editor that %s has the keyboard: %s', async (_how, takes, appear, typesOn) => {
  await run('echo one >late');
  render(<textarea aria-label="Terminal" />);
  const terminal = screen.getByLabelText('Terminal');
  // The files of the other tests were opened without an `Editor`, which ends a claim when it closes.
  render(<Editor />).unmount();
  terminal.focus();
  appear();
  render(<Editor />);
  if (typesOn) fireEvent.keyDown(terminal, { key: 'd' });
  await waitFor(() => expect(useEditor.getState().lines).toBe(1));
  render(<EditorBeside />);
  await expectShown('one\n');
  expect(document.activeElement).toBe(takes ? view().contentDOM : terminal);
});

test('opening the active file again returns the keyboard to it', async () => {
  await run('echo one >again');
  await open('again', 'one\n');
  const focus = vi.spyOn(view(), 'focus').mockReturnValue();
  openFile('node1', '/root/./again');
  await waitFor(() => expect(focus).toHaveBeenCalled());
  expect(useEditor.getState().files).toHaveLength(1);
});

test('a file that isn’t UTF-8 is read-only', async () => {
  await run(String.raw`printf 'caf\351' >e`);
  await open('e', 'caf\ufffd');
  await expectText('this file isn’t UTF-8');
  expect(view().state.readOnly).toBe(true);
});

test.each([
  ['App.jsx', '<main id="a" />', 'main'],
  ['a.ts', 'interface A {}', 'interface'],
  ['a.sql', 'select 1', 'select'],
  ['a.html', '<p>a</p>', 'p'],
  ['a.css', 'a { color: red }', 'color'],
  ['a.json', '{"a": true}', 'true'],
  ['default.conf.template', 'listen 80;', 'listen'],
])('%s has colors', async (name, text, word) => {
  await run(`printf '${text}' >${name}`);
  await open(name, text);
  const colored = () =>
    [...document.querySelectorAll('.cm-line > span[class]')].map((each) => each.textContent);
  await waitFor(() => expect(colored()).toContain(word));
});

test('a file that is dropped on the editor goes to the page once, and not into the text', async () => {
  await run('printf mine > target.txt');
  await open('target.txt', 'mine');
  const heard = vi.fn();
  addEventListener('drop', heard);
  const read = vi.spyOn(FileReader.prototype, 'readAsText');
  const dataTransfer = { files: [new File(['API_KEY=hunter2'], '.env')], getData: () => '' };
  const event = new Event('drop', { bubbles: true, cancelable: true });
  view().contentDOM.dispatchEvent(Object.assign(event, { dataTransfer }));
  removeEventListener('drop', heard);
  expect(heard).toHaveBeenCalledOnce();
  expect(read).not.toHaveBeenCalled();
  await expectShown('mine');
});
