/** The way back from a slip. If it would discard later work too, it names that work and asks first. */
import { useState } from 'react';
import { t } from '../../../i18n';
import { useHelp } from '../../lab-state/allowed-help';
import { isBusy, useLab } from '../../lab-state/lab-store';
import { host } from '../../state/cluster';
import { frontTerminal } from '../../terminal/terminal-session';
import { hasTouch } from '../../terminal/bars';

const MAX_NAMED = 5;

/** The question takes the place of the button that had the focus. */
const focus = (button: HTMLElement | null) => button?.focus();

export function useCanUndo(): boolean {
  const isAtWork = useLab((s) => s.isStarted && s.progress.step === s.reached && !isBusy(s));
  return useHelp('undo') && isAtWork && host().can.rewind;
}

export function useUndo() {
  const [asked, setAsked] = useState<{ readonly id: number; readonly later: string[] }>();
  const undo = async (id: number) => {
    const { laterWork, undoCommand } = await import('./undo');
    const later = await laterWork(id);
    const isAgreed = later.every((work) => asked?.id === id && asked.later.includes(work));
    setAsked(isAgreed ? undefined : { id, later });
    if (!isAgreed) return;
    // The button is about to disappear.
    document.querySelector<HTMLElement>('.guide-body')?.focus();
    await undoCommand(id);
    if (!hasTouch()) frontTerminal().terminal.focus();
  };
  const question = asked && (
    <div className="undo-question" role="alert">
      <p>{t`Undo also discards your later work:`}</p>
      <ul>
        {asked.later.slice(0, MAX_NAMED).map((work) => (
          <li key={work}>
            <code>{work}</code>
          </li>
        ))}
        {asked.later.length > MAX_NAMED && <li>…</li>}
      </ul>
      <button
        type="button"
        ref={focus}
        onClick={() => void undo(asked.id)}
      >{t`Undo anyway`}</button>
      <button type="button" onClick={() => setAsked(undefined)}>{t`Cancel`}</button>
    </div>
  );
  return { undo, question };
}
