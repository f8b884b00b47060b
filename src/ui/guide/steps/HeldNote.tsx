/** The note that says what a step's open card is waiting for. */
import type { MouseEvent } from 'react';
import { foldScript, word } from '../../../lib/base/index.ts';
import { t } from '../../../i18n/index.ts';
import {
  cardNote,
  heldCommand,
  nextCard,
  type CardNote,
  type LabPart,
} from '../../../labs/index.ts';
import { NOTE_WORDS } from '../../../labs/guide/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { isBusy, recordProgress, useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { useCommands } from '../../state/command-store.ts';
import { askAndReset } from '../undo/use-undo.ts';
import { lookSoon } from '../checks/lab-checks.ts';
import { stepCommands } from './step-commands.ts';
import './step-card.css';

const onOneLine = (text: string) => foldScript(text).replace(/\{\w+-token\}/g, '…');

/** After some slips, neither waiting nor another try ends these. */
const MAY_LAST: readonly CardNote[] = ['pending', 'unjudged', 'failed', 'succeeded'];

export function readAhead(): void {
  recordProgress(nextCard(useLab.getState().progress));
  lookSoon();
}

interface HeldProps {
  readonly parts: readonly LabPart[];
  readonly isLast: boolean;
  readonly isTried: boolean;
  /** Whether a goal that isn't met is on the screen. */
  readonly hasOpenGoal: boolean;
}

/** The way on is always open, because the guide can't recognize every way to get a result. */
export function HeldNote({ parts, isLast, isTried, hasOpenGoal }: HeldProps) {
  const lab = useLab((s) => s.lab);
  const progress = useLab((s) => s.progress);
  const hold = useCommands(() => cardNote(lab, progress, stepCommands()?.map(commandFacts)));
  const command = heldCommand(lab, progress);
  const isOneOfMany = parts.filter(({ kind }) => kind === 'command').length > 1;
  const canReset = useLab((s) => s.progress.step === s.reached && !isBusy(s)) && host().can.rewind;
  if (hold === 'unanswered' || (isLast && hold !== 'unwritten')) return null;
  // Until a command has failed to open the next card, the Run button says it all. After that, a goal does.
  if (hold === 'running' || (hold === 'untried' && (!isTried || isOneOfMany || hasOpenGoal)))
    return null;
  const leave = ({ currentTarget }: MouseEvent, act: () => unknown) => {
    currentTarget.closest<HTMLElement>('.guide-body')?.focus({ preventScroll: true });
    act();
  };
  return (
    <p className="guide-held" data-hold={hold}>
      <span className="guide-held-advice" aria-live="polite">
        {command && isOneOfMany && <code>{onOneLine(command.text)}</code>}
        {word(NOTE_WORDS, { kind: hold })}
      </span>{' '}
      {!isLast && (
        <button type="button" onClick={(event) => leave(event, readAhead)}>{t`Read ahead`}</button>
      )}
      {canReset && MAY_LAST.includes(hold) && (
        <button
          type="button"
          className={isLast ? undefined : 'guide-held-advice'}
          onClick={(event) => leave(event, askAndReset)}
        >{t`Reset the step`}</button>
      )}
    </p>
  );
}
