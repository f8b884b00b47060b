/** The editor's two places: above the terminals, or beside them on a phone, on the stage and in embeds. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { hasTouch } from '../bars.ts';
import { frontTerminal } from '../terminal-session.ts';
import { followKeyboard, mayTakeKeyboard } from './editor-focus.ts';
import { useEditor } from './editor-store.ts';

const EditorPane = lazyPart(() => import('./EditorPane.tsx').then((m) => m.EditorPane));

/** The editor moves with this element, so it keeps its cursor and its undo history. */
const holder = Object.assign(document.createElement('div'), { className: 'editor-holder' });

/** A file of at most this many lines leaves the picture more of the width. */
const SHORT_FILE = 12;

/** Whether the editor is open, and knows what it shows. */
export const useIsEditing = (): boolean => useEditor(({ shown, lines }) => shown && lines > 0);

/** Closing the editor would otherwise leave the keyboard with nothing. */
function backToTerminal(): void {
  const isLost = document.activeElement === document.body && document.hasFocus();
  if (isLost && !hasTouch()) frontTerminal().terminal.focus();
}

/** `hasRoom`: it is wide enough to open a project's tree unasked. */
export function Editor({ hasRoom = false }: { readonly hasRoom?: boolean }) {
  useEffect(() => backToTerminal, []);
  useEffect(followKeyboard, []);
  return createPortal(
    <Boundary name={t`The editor`}>
      <EditorPane hasRoom={hasRoom} />
    </Boundary>,
    holder,
  );
}

function Place({ className }: { readonly className: string }) {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    place.current!.append(holder);
    if (mayTakeKeyboard())
      holder.querySelector<HTMLElement>('.editor-file:not([hidden]) .cm-content')?.focus();
  }, []);
  const isShort = useEditor((s) => s.lines <= SHORT_FILE);
  return <div ref={place} className={className} data-short={isShort} />;
}

export const EditorColumn = () => <Place className="editor-column" />;
export const EditorBeside = () => <Place className="editor-beside" />;
