/** One open file in the editor, with its status and actions. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { currentMode, host } from '../../state/cluster.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { canType } from '../../state/page-keys.ts';
import { BuildLimits } from './BuildLimits.tsx';
import { closeSafely } from './close-file.ts';
import { fileLanguage, makeEditor, type CodeEditor } from './code-mirror.ts';
import { mayTakeKeyboard } from './editor-focus.ts';
import {
  draftKey,
  isDockerfile,
  isYaml,
  noteLines,
  useEditor,
  type OpenFile,
} from './editor-store.ts';
import { FileSession, hasConflict, isUnsaved, type FileState } from './file-session.ts';
import { NEW_MODE } from './machine-files.ts';
import { usePreview } from './preview-store.ts';
import { useStepFile } from './step-file.ts';

const BuildPreview = lazyPart(() => import('./BuildPreview.tsx').then((m) => m.BuildPreview));
const FileMistakes = lazyPart(() => import('./FileMistakes.tsx').then((m) => m.FileMistakes));

/** Copying a larger cluster after each pause in typing would slow it down. */
const MAX_PREVIEW_NODES = 50;

interface Props {
  readonly file: OpenFile;
  readonly front: boolean;
}

export function FileEditor({ file, front }: Props) {
  const [session] = useState(() => new FileSession(file));
  const state = useStore(session.state);
  // A file in the background is read again when it comes to the front.
  useEffect(() => (front ? session.follow() : undefined), [session, front]);
  // A file in the background needs no CodeMirror until it has been seen.
  const [wasSeen, setSeen] = useState(front);
  if (front && !wasSeen) setSeen(true);
  const { place, editor } = useCodeEditor(session, file.path, wasSeen && state.text !== undefined);
  const requests = useEditor((s) => s.opened);
  useEffect(() => {
    if (front && mayTakeKeyboard()) editor?.focus();
  }, [front, editor, requests]);
  useDirections(file, editor);
  const lines = linesOf(state);
  const isMeasured = useEditor((s) => s.lines > 0);
  useEffect(() => (front ? noteLines(lines) : undefined), [front, lines, isMeasured]);
  const isSmall = useModel(({ nodes }) => nodes.length <= MAX_PREVIEW_NODES);
  const mayExplain = usePreview(({ help }) => help !== 'none');
  const hasPreview =
    isDockerfile(file.path) && isSmall && currentMode() !== 'real' && !host().isOlder;
  const { text = '', disk } = state;
  const isReady = useCluster(({ ready }) => ready);
  const opened = isReady && front && editor && !disk?.readOnly && { ...file, editor, text };
  return (
    <div className="editor-file" hidden={!front}>
      <div className="editor-text" ref={place} />
      <BuildLimits {...file} text={disk?.text} />
      <footer>
        {hasPreview && opened && (
          <Boundary name={t`The editor`} isHidden>
            <BuildPreview {...opened} mode={disk?.mode ?? NEW_MODE} tell={session.tell} />
          </Boundary>
        )}
        {mayExplain && isYaml(file.path) && opened && (
          <Boundary name={t`The editor`} isHidden>
            <FileMistakes {...opened} />
          </Boundary>
        )}
        <Actions file={file} session={session} />
      </footer>
    </div>
  );
}

/** The state of the step's file, or nothing for another file. */
function useAsStepFile(own: OpenFile) {
  const state = useStepFile();
  return state.file && draftKey(state.file) === draftKey(own) ? state : {};
}

function useDirections(own: OpenFile, editor: CodeEditor | undefined): void {
  const { file, error } = useAsStepFile(own);
  // The editor can scroll only once it has its place.
  const isPlaced = useEditor((s) => s.lines > 0);
  useEffect(() => editor?.showBlock(file?.at ?? ''), [editor, file, isPlaced]);
  useEffect(() => {
    if (!editor || !error) return undefined;
    editor.setErrors([error]);
    editor.goTo(error.line, { takesKeyboard: mayTakeKeyboard() || !canType() });
    return () => editor.setErrors([]);
  }, [editor, error]);
}

function Actions({ file, session }: { readonly file: OpenFile; readonly session: FileSession }) {
  const state = useStore(session.state);
  const { note } = useAsStepFile(file);
  const unsaved = isUnsaved(state);
  return (
    <>
      <span className="editor-status" role="status" data-conflict={hasConflict(state)}>
        {statusOf(state, file)}
      </span>
      {note && <em role="status">{note}</em>}
      {hasConflict(state) ? (
        <>
          <button
            type="button"
            data-due
            onClick={() => void session.choose('editor')}
          >{t`Keep mine`}</button>
          <button
            type="button"
            data-due
            onClick={() => void session.choose('node')}
          >{t`Use the node’s`}</button>
        </>
      ) : (
        <button
          type="button"
          className="editor-save"
          hidden={!unsaved && !state.disk?.isNew}
          onClick={() => void session.save()}
          data-due={unsaved}
        >
          {t`Save`} <kbd>Ctrl S</kbd>
        </button>
      )}
      {unsaved && (
        <button
          type="button"
          onClick={() => void closeSafely(file)}
        >{t`Close without saving`}</button>
      )}
    </>
  );
}

/** The lines that a file needs room for. A new one is about to be written. */
function linesOf({ text, disk, problem }: FileState): number {
  if (disk?.isNew) return Infinity;
  if (text === undefined) return problem === undefined ? 0 : 1;
  return text.trimEnd().split('\n').length;
}

const isReadOnly = (state: FileState) => state.disk?.readOnly !== undefined && !isUnsaved(state);

function statusOf(state: FileState, { node, path }: OpenFile): string {
  const { note, problem, disk } = state;
  if (note !== undefined || problem !== undefined) return note ?? problem!;
  if (hasConflict(state))
    return t`This file has changed on ${node} too. Choose a version. The other one is saved beside it.`;
  if (disk?.isNew) return t`New file. Save to create it.`;
  return disk?.readOnly ?? (disk?.isCrlf ? t`${path}, with Windows line endings (CRLF)` : '');
}

/** CodeMirror, in step with the session once that has a text. */
function useCodeEditor(session: FileSession, path: string, hasText: boolean) {
  const place = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<CodeEditor>();
  useEffect(() => {
    if (!hasText) return undefined;
    let shown = session.state.getState().text ?? '';
    const handlers = {
      changed: (text: string) => session.edit((shown = text)),
      save: () => void session.save(),
    };
    const made = makeEditor(place.current!, path, shown, handlers, fileLanguage(path));
    const show = (state: FileState) => {
      if (state.text !== shown) made.setText((shown = state.text ?? ''));
      made.setReadOnly(isReadOnly(state));
    };
    show(session.state.getState());
    const stop = session.state.subscribe(show);
    setEditor(made);
    return () => {
      stop();
      made.destroy();
    };
  }, [session, path, hasText]);
  return { place, editor };
}
