import { expect, test } from 'vitest';
import { closeFile, keepDraft, openFile, restoreEditor, useEditor } from './editor-store.ts';

const empty = useEditor.getState();

test('restores the editor, including unsaved text', () => {
  openFile('node1', '/a');
  openFile('node2', '/b');
  const [a, b] = useEditor.getState().files;
  keepDraft(a!, 'half a');
  const stored = structuredClone(useEditor.getState());
  useEditor.setState(empty, true);
  restoreEditor(stored);
  const { files, active, shown, drafts } = useEditor.getState();
  expect({ files, shown, drafts }).toEqual({
    files: [a, b],
    shown: true,
    drafts: { 'node1 /a': 'half a' },
  });
  expect(active).toBe(files[1]);
  closeFile(files[0]!);
  expect(useEditor.getState().drafts).toEqual({});
});

test('ignores an invalid saved state', () => {
  useEditor.setState(empty, true);
  for (const stored of [undefined, null, 7, {}, { files: [{ node: 1 }] }, { files: 'all' }])
    restoreEditor(stored);
  expect(useEditor.getState()).toEqual(empty);
});
