/** A CodeMirror extension that tints the function that a lab's step is about. */
import type { Extension, Line, Text } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

const MARK = Decoration.line({ class: 'editor-block' });

const indentOf = ({ text }: Line) => text.search(/\S/);

/** The first line that starts with a text, the lines that are indented below it, and their closing bracket. */
export function blockAt(doc: Text, start: string): Line[] {
  if (start === '') return [];
  const lines = Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1));
  const first = lines.find(({ text }) => text.trimStart().startsWith(start));
  if (!first) return [];
  const rest = lines.slice(first.number);
  const next = rest.find((line) => indentOf(line) >= 0 && indentOf(line) <= indentOf(first));
  const end = !next ? lines.length : next.number - (/^\s*[)}]/.test(next.text) ? 0 : 1);
  const block = lines.slice(first.number - 1, end);
  return block.slice(0, block.findLastIndex((line) => indentOf(line) >= 0) + 1);
}

export const blockMark = (start: string): Extension =>
  EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(blockAt(doc, start).map(({ from }) => MARK.range(from))),
  );
