/**
 * The ways back from a slip. If one takes other work with it, it names that work, says where it stays, and asks
 * first.
 */
import { t } from '../../../i18n/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';
import { hasTouch } from '../../terminal/bars.ts';
import { resetStep } from '../solutions/catch-up.ts';
import { whereRunStays } from './left-run.tsx';

export function useCanUndo(): boolean {
  const isAtWork = useLab((s) => s.isStarted && s.progress.step === s.reached && !isBusy(s));
  return useHelp('undo') && isAtWork && host().can.rewind;
}

export async function askAndUndo(id: number): Promise<void> {
  const { laterWork, undoCommand } = await import('./undo.ts');
  const items = await laterWork(id);
  const loss = {
    question: t`Undo your later work too?`,
    loss: `${whereRunStays()} ${t`You continue without this work:`}`,
    items,
    action: t`Undo anyway`,
  };
  if (items.length > 0 && !(await confirmLoss(loss))) return;
  // The button is about to disappear.
  document.querySelector<HTMLElement>('.guide-body')?.focus();
  await undoCommand(id);
  if (!hasTouch()) frontTerminal().terminal.focus();
}

export async function askAndReset(): Promise<void> {
  const { progress, reached, starts } = useLab.getState();
  const { laterWork } = await import('./undo.ts');
  const items = await laterWork(starts[progress.step]?.input ?? 0);
  const losses = [
    progress.step < reached && t`Resetting this step also undoes the steps after it.`,
    items.length > 0 && t`You continue without this work:`,
  ].filter(Boolean);
  const loss = {
    question: t`Reset the step?`,
    loss: [whereRunStays(), ...losses].join(' '),
    items,
    action: t`Reset to here`,
  };
  if (losses.length === 0 || (await confirmLoss(loss))) await resetStep();
}
