/** Keyboard routing on the stage. A remote's keys work wherever the focus is. */
import { useEffect } from 'react';
import { runShortcut } from '../../kit/controls/action.ts';
import { setCatalog, usePage } from '../../state/page-store.ts';
import { shortcutActions, stopTyping } from './actions.ts';
import { turnWhatIf } from '../../views/what-if/remote.ts';
import { endVideo, isAtQuestion, showPanel, useStage } from '../../lab-state/stage-store.ts';

const REMOTE = ['PageDown', 'PageUp', 'F5'];
/** The steps through the list. Next selects an entry, so back has to cycle through them. */
const LIST_STEPS = new Map(
  Object.entries({
    ArrowDown: 1,
    ArrowUp: -1,
    ArrowLeft: -1,
    PageUp: -1,
    ArrowRight: 0,
    PageDown: 0,
  }),
);

export function useStageKeys(): void {
  useEffect(() => {
    // Before a terminal can take them.
    addEventListener('keydown', routeKey, true);
    return () => removeEventListener('keydown', routeKey, true);
  }, []);
}

export function routeKey(event: KeyboardEvent): void {
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  const { isRecordingVideo, isTyping, panel } = useStage.getState();
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (isRecordingVideo) return void (key === 'Escape' && endVideo());
  const { shareOpen, paletteOpen, catalogOpen, helpOpen, runsOpen } = usePage.getState();
  // The list leads to the catalog, so a remote must be able to return.
  if (catalogOpen && isBack(key, event.target)) return setCatalog(false);
  if (shareOpen || paletteOpen || catalogOpen || helpOpen || runsOpen) return;
  if (document.querySelector('.what-if')) {
    // A demo's what-if is its end, so next goes on to the list.
    if (turnWhatIf(event) > 0 && isAtQuestion()) showPanel('programme');
    return;
  }
  if (isTyping && (key === 'F6' || REMOTE.includes(key))) stopTyping();
  if (panel === 'programme' && walkList(key)) return event.preventDefault();
  if (!REMOTE.includes(key) && isTaken(key, event.target)) return;
  runShortcut(shortcutActions(), event);
}

/** Returns whether the list has used the key. */
function walkList(key: string): boolean {
  const step = LIST_STEPS.get(key);
  if (step === undefined) return false;
  const all = [...document.querySelectorAll<HTMLElement>('.stage-programme button')];
  const at = Math.max(0, all.indexOf(document.activeElement as HTMLElement));
  if (step === 0) all[at]?.click();
  else all.at((at + step) % all.length)?.focus();
  return true;
}

function isBack(key: string, target: EventTarget | null): boolean {
  const isEditing = target instanceof HTMLInputElement && target.value !== '';
  return key === 'PageUp' || (key === 'ArrowLeft' && !isEditing);
}

function isTaken(key: string, target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest('input, textarea, select, [contenteditable], [role=menu]')) return true;
  return (key === 'Enter' || key === ' ') && target.matches('button, a');
}
