/** The editor's two places: beside the terminals, or in a column above them for a file that doesn't fit there. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import type { Size } from '../../kit/use-size.ts';
import { hasTouch } from '../bars.ts';
import { frontTerminal } from '../terminal-session.ts';
import { followKeyboard, mayTakeKeyboard } from './editor-focus.ts';
import { useEditor } from './editor-store.ts';

const EditorPane = lazyPart(() => import('./EditorPane.tsx').then((m) => m.EditorPane));

const LINE_PX = 19.5;
/** The editor's tabs, status line and padding, and a line for a build's summary. */
const BARS_PX = 88;
/** Half of a narrower window holds too little of a line. */
const LEAST_WIDTH_PX = 900;

/** The editor moves with this element, so it keeps its cursor and its undo history. */
const holder = Object.assign(document.createElement('div'), { className: 'editor-holder' });

/** `beside` is the size of the terminals' pane. */
export function useIsEditorAbove(beside: Size): boolean {
  const fitting = beside.width < LEAST_WIDTH_PX ? 0 : (beside.height - BARS_PX) / LINE_PX;
  return useEditor(({ shown, lines }) => shown && lines > fitting);
}

/** Closing the editor would otherwise leave the keyboard with nothing. */
function backToTerminal(): void {
  const isLost = document.activeElement === document.body && document.hasFocus();
  if (isLost && !hasTouch()) frontTerminal().terminal.focus();
}

export function Editor() {
  useEffect(() => backToTerminal, []);
  useEffect(followKeyboard, []);
  return createPortal(
    <Boundary name={t`The editor`}>
      <EditorPane />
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
  return <div ref={place} className={className} />;
}

export const EditorColumn = () => <Place className="editor-column" />;
export const EditorBeside = () => <Place className="editor-beside" />;
