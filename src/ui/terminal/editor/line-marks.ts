/** A CodeMirror extension that shows notes beside and below lines. They move with the text until replaced. */
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import type { LineMark } from '../../../model/build-preview/index.ts';

class Warning extends WidgetType {
  private readonly text: string;

  constructor(text: string) {
    super();
    this.text = text;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.className = 'editor-warning';
    element.append(this.text);
    return element;
  }
}

/** A verdict is an attribute that CSS draws, so the cursor and the clipboard never meet it. */
function decorationOf(doc: Text, { line, kind, text }: LineMark) {
  const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  return kind === 'warning'
    ? Decoration.widget({ widget: new Warning(text), block: true, side: 1 }).range(to)
    : Decoration.line({ attributes: { 'data-build': kind, 'data-note': text } }).range(from);
}

export const setLineMarks = StateEffect.define<readonly LineMark[]>();

export const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, { effects, changes, newDoc }) {
    const marks = effects.find((effect) => effect.is(setLineMarks))?.value;
    if (!marks) return shown.map(changes);
    return Decoration.set(
      marks.map((mark) => decorationOf(newDoc, mark)),
      true,
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});
