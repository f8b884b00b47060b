/** CodeMirror setup: the page's colors, the languages of labs and web projects, and Ctrl-S to save. */
import { t, onLanguageChange } from '../../../i18n/index.ts';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import {
  HighlightStyle,
  StreamLanguage,
  bracketMatching,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from '@codemirror/language';
import { dockerFile } from '@codemirror/legacy-modes/mode/dockerfile';
import { nginx } from '@codemirror/legacy-modes/mode/nginx';
import { python } from '@codemirror/legacy-modes/mode/python';
import { shell } from '@codemirror/legacy-modes/mode/shell';
import { yaml } from '@codemirror/legacy-modes/mode/yaml';
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import {
  EditorView,
  ViewPlugin,
  drawSelection,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { LineMark } from '../../../model/build-preview/index.ts';
import { blockAt, blockMark } from './block-mark.ts';
import { errorMarks, showErrors, type LineError } from './line-errors.ts';
import { lineMarks, setLineMarks } from './line-marks.ts';
import { yamlIndent } from './yaml-indent.ts';

export interface EditorHandlers {
  /** The text changed. */
  changed(text: string): void;
  /** The cursor moved without a change to the text. */
  moved?(): void;
  save(): void;
}

export interface CodeEditor {
  readonly text: string;
  /** The cursor's line, starting at 1. */
  readonly line: number;
  setText(text: string): void;
  setReadOnly(isReadOnly: boolean): void;
  append(text: string): void;
  setMarks(marks: readonly LineMark[]): void;
  setErrors(errors: readonly LineError[]): void;
  /** Tints the block whose first line starts with a text, and scrolls to it. '' tints nothing. */
  showBlock(start: string): void;
  /** Moves the cursor to a line, starting at 1. */
  goTo(line: number, options?: { readonly takesKeyboard: boolean }): void;
  focus(): void;
  destroy(): void;
}

/** Uses the page's CSS variables, so it follows the theme. */
// untranslated: CSS
const THEME = EditorView.theme({
  '&': { height: '100%', fontSize: '13px', backgroundColor: 'transparent', color: 'var(--ink)' },
  '.cm-scroller': {
    fontFamily: 'var(--font-code)',
    lineHeight: '19px',
    fontVariantLigatures: 'none',
  },
  '&.cm-focused': { outline: 'none' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--ink-faint)', border: '0' },
  '.cm-activeLine': { backgroundColor: 'color-mix(in srgb, var(--line) 35%, transparent)' },
  '.cm-cursor': { borderLeftColor: 'var(--accent)', borderLeftWidth: '2px' },
  '.cm-content': { caretColor: 'var(--accent)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground':
    { backgroundColor: 'color-mix(in srgb, var(--service-0) 28%, transparent)' },
  '.cm-matchingBracket': { outline: '1px solid var(--line-strong)' },
});

// untranslated: CSS
const COLOURS = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.tagName], color: 'var(--accent)' },
  { tag: [tags.string, tags.special(tags.string)], color: 'var(--teal)' },
  { tag: [tags.comment], color: 'var(--ink-faint)', fontStyle: 'italic' },
  { tag: [tags.number, tags.bool, tags.atom], color: 'var(--violet)' },
  { tag: [tags.meta, tags.propertyName], color: 'var(--indigo)' },
  {
    tag: [tags.function(tags.variableName), tags.typeName, tags.className],
    color: 'var(--indigo)',
  },
  { tag: tags.definition(tags.variableName), color: 'var(--indigo)' },
  { tag: tags.heading, fontWeight: '700' },
  { tag: tags.invalid, textDecoration: 'underline wavy var(--vermilion)' },
]);

export function makeEditor(
  place: HTMLElement,
  path: string,
  text: string,
  handlers: EditorHandlers,
  language: Extension,
): CodeEditor {
  const readOnly = new Compartment();
  const block = new Compartment();
  const view = new EditorView({
    parent: place,
    state: EditorState.create({
      doc: text,
      extensions: [extensionsFor(path, handlers), language, readOnly.of([]), block.of([])],
    }),
  });
  // An update makes the editor read its accessible name again.
  const stopFollowing = onLanguageChange(() => view.dispatch({}));
  return {
    get text() {
      return view.state.doc.toString();
    },
    get line() {
      return view.state.doc.lineAt(view.state.selection.main.head).number;
    },
    setText: (next) => view.dispatch({ changes: changeTo(view.state.doc.toString(), next) }),
    setReadOnly: (isReadOnly) => {
      if (isReadOnly === view.state.readOnly) return;
      view.dispatch({ effects: readOnly.reconfigure(EditorState.readOnly.of(isReadOnly)) });
    },
    append: (more) => {
      const end = view.state.doc.length;
      view.dispatch({
        changes: { from: end, insert: more },
        selection: { anchor: end + more.length },
        scrollIntoView: true,
      });
    },
    setMarks: (marks) => view.dispatch({ effects: setLineMarks.of(marks) }),
    setErrors: (errors) => showErrors(view, errors),
    showBlock: (start) => {
      view.dispatch({ effects: block.reconfigure(blockMark(start)) });
      const [first] = blockAt(view.state.doc, start);
      if (!first) return;
      const effects = EditorView.scrollIntoView(first.from, { y: 'start', yMargin: 40 });
      view.dispatch({ selection: { anchor: first.from }, effects });
    },
    goTo: (line, { takesKeyboard } = { takesKeyboard: true }) => {
      const { doc } = view.state;
      const { from } = doc.line(Math.min(Math.max(line, 1), doc.lines));
      view.dispatch({ selection: { anchor: from }, scrollIntoView: true });
      if (takesKeyboard) view.focus();
    },
    focus: () => view.focus(),
    destroy() {
      stopFollowing();
      view.destroy();
    },
  };
}

/** Replaces only the part that differs, so that the cursor and the scroll position stay. */
function changeTo(text: string, next: string) {
  const shorter = Math.min(text.length, next.length);
  let from = 0;
  while (from < shorter && text[from] === next[from]) from++;
  let end = 0;
  while (end < shorter - from && text.at(-1 - end) === next.at(-1 - end)) end++;
  return { from, to: text.length - end, insert: next.slice(from, next.length - end) };
}

/** The setup for a node's file. Stray carriage returns stay and are shown, but pasting adds none. */
export const fileLanguage = (path: string): Extension => [
  EditorState.lineSeparator.of('\n'),
  EditorView.clipboardInputFilter.of((text) => text.replace(/\r\n?/g, '\n')),
  highlightSpecialChars(),
  languageOf(path),
];

function extensionsFor(path: string, handlers: EditorHandlers): Extension[] {
  const save = { key: 'Mod-s', preventDefault: true, run: () => (handlers.save(), true) };
  return [
    lineNumbers(),
    history(),
    drawSelection(),
    highlightActiveLine(),
    indentOnInput(),
    bracketMatching(),
    indentUnit.of(path.endsWith('.py') ? '    ' : '  '),
    keymap.of([save, ...defaultKeymap, ...historyKeymap, indentWithTab]),
    EditorView.contentAttributes.of(() => ({ 'aria-label': t`Text of ${path}` })),
    // The page copies a dropped file to the node. The editor would also insert its text, with its secrets.
    EditorView.domEventHandlers({ drop: ({ dataTransfer }) => !!dataTransfer?.files.length }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) handlers.changed(update.state.doc.toString());
      else if (update.selectionSet) handlers.moved?.();
    }),
    THEME,
    syntaxHighlighting(COLOURS),
  ];
}

function languageOf(path: string): Extension[] {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (/^Dockerfile|\.dockerfile$/i.test(name))
    return [StreamLanguage.define(dockerFile), lineMarks, errorMarks, EditorView.lineWrapping];
  if (name.endsWith('.py')) return [StreamLanguage.define(python), errorMarks];
  if (/\.(sh|bash)$|^\.(bashrc|profile)$/.test(name)) return [StreamLanguage.define(shell)];
  if (/\.ya?ml$/.test(name)) return [StreamLanguage.define(yaml), yamlIndent, errorMarks];
  if (/\.conf(\.template)?$/.test(name)) return [StreamLanguage.define(nginx)];
  const load = PARSERS.find(([pattern]) => pattern.test(name))?.[1];
  return load ? [onceLoaded(() => load(name)), errorMarks] : [];
}

/** These parsers are large, so each loads with its first file. */
const PARSERS: readonly (readonly [RegExp, (name: string) => Promise<Extension>])[] = [
  [
    /\.[cm]?[jt]sx?$/,
    async (name) =>
      (await import('@codemirror/lang-javascript')).javascript({
        typescript: /tsx?$/.test(name),
        // In a .ts file, `<T>` is a type.
        jsx: !name.endsWith('ts'),
      }),
  ],
  [/\.json$/, async () => (await import('@codemirror/lang-json')).json()],
  [/\.html?$/, async () => (await import('@codemirror/lang-html')).html()],
  [/\.css$/, async () => (await import('@codemirror/lang-css')).css()],
  [
    /\.sql$/,
    () =>
      import('@codemirror/lang-sql').then(({ sql, PostgreSQL }) => sql({ dialect: PostgreSQL })),
  ],
];

function onceLoaded(load: () => Promise<Extension>): Extension {
  const place = new Compartment();
  const loader = ViewPlugin.define((view) => {
    load().then(
      (language) => view.dispatch({ effects: place.reconfigure(language) }),
      // Without a connection, the text stays plain.
      () => undefined,
    );
    return {};
  });
  return [place.of([]), loader];
}
