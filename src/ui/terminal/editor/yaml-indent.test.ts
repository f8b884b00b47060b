import { insertNewlineAndIndent } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { yamlIndent } from './yaml-indent.ts';

test.each([
  ['services:', 2],
  ['  api:  # the backend', 4],
  ['    command: |', 6],
  ['    image: nginx:1.28', 4],
  ['      - "80:80"', 6],
  ['      - target: 80', 8],
  ['  # see also:', 2],
])('Enter after %j indents by %i', (doc, indent) => {
  let state = EditorState.create({
    doc,
    selection: { anchor: doc.length },
    extensions: yamlIndent,
  });
  insertNewlineAndIndent({ state, dispatch: (change) => (state = change.state) });
  expect(state.doc.line(2).text).toBe(' '.repeat(indent));
});
