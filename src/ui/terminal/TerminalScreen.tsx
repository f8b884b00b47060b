/** Mounts a terminal while it is visible. The terminal itself outlives this component. */
import { useEffect, useRef } from 'react';
import { t, translated } from '../../i18n/index.ts';
import { CrashNote } from '../errors/Crash.tsx';
import { observeSize } from '../kit/use-size.ts';
import { usePage } from '../state/page-store.ts';
import { hasTouch } from './bars.ts';
import { useInputGate } from './input-gate.ts';
import { startBefore, terminalOf } from './terminal-session.ts';

interface Props {
  readonly node: string;
  readonly slot: number;
}

export function TerminalScreen({ node, slot }: Props) {
  const place = useRef<HTMLDivElement>(null);
  const waitsFor = useInputGate(({ reason, held }) => (held.length > 0 ? reason : ''));
  useEffect(() => {
    const element = place.current!;
    const session = terminalOf(node, usePage.getState().theme, slot);
    startBefore({ node, slot });
    session.attach(element);
    // Leave focus on the tabs while the user moves through them, and on Stop while the guide switches terminals.
    const tabbing = document.activeElement?.matches('.terminal-tab, .step-actions *') === true;
    // In an iframe, don't take focus from the host page.
    const isHere = parent === window || document.hasFocus();
    // On a touch screen, focus would bring up the keyboard over half the page.
    if (!hasTouch() && !tabbing && isHere) session.terminal.focus();
    const stopObserving = observeSize(element, () => session.resize());
    return () => {
      stopObserving();
      session.terminal.element?.remove();
    };
  }, [node, slot]);
  const inputLabel = t`Terminal input`;
  // xterm labels its input in English.
  useEffect(() => {
    place.current!.querySelector('textarea')?.setAttribute('aria-label', inputLabel);
  }, [node, slot, inputLabel]);
  return (
    <div className="terminal-place">
      <CrashNote node={node} />
      <div
        className="terminal-screen"
        translate="no"
        ref={place}
        role="tabpanel"
        aria-label={slot === 0 ? t`${node}, terminal` : t`${node}, terminal ${slot + 1}`}
        onContextMenu={(event) => {
          event.preventDefault();
          void terminalOf(node, usePage.getState().theme, slot).copyOrPaste();
        }}
      />
      {waitsFor !== '' && (
        <p className="terminal-held" role="status">
          {translated(waitsFor)} {t`Your input will be sent afterward.`}
        </p>
      )}
    </div>
  );
}
