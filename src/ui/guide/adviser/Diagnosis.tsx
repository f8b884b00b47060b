/** The adviser's message about a command, with its one action. */
import { CircleCheck } from 'lucide-react';
import { useState, type MouseEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { adviceTexts, causeText, trialText } from '../../../labs/advice/index.ts';
import { isLoss, harmTexts, type Fix } from '../../../model/why/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { interrupt } from '../../lab-state/run-command.ts';
import { askWhy } from '../../lab-state/why-store.ts';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { LossWarning } from '../why/LossWarning.tsx';
import { OfferedFix } from '../why/OfferedFix.tsx';
import { useCanUndo } from '../undo/use-undo.ts';
import type { Spoken } from './advice-store.ts';
import { UndoButton } from './UndoButton.tsx';

interface Props {
  readonly spoken: Spoken;
  /** In a lab, the message is one sentence of cause, and the fix waits for a click. */
  readonly isBrief: boolean;
  readonly offersUndo?: boolean;
}

export function Diagnosis({ spoken, isBrief, offersUndo }: Props) {
  const { advice, fix, isUrgent, isTried, undoes } = spoken;
  const canUndo = useCanUndo() && offersUndo && !isUrgent;
  const mayAsk = useHelp('diagnosis');
  const [isAsked, setAsked] = useState(false);
  const isOpen = isAsked || isUrgent || !isBrief;
  const [text = '', title] = isOpen ? adviceTexts(advice).toReversed() : [causeText(advice)];
  const { command, interrupts } = advice.kind === 'tip' ? advice.remark : {};
  const correction = isTried ? undefined : command;
  const showFix = ({ currentTarget }: MouseEvent) => {
    // The button is about to disappear.
    currentTarget.closest<HTMLElement>('.adviser')!.focus({ preventScroll: true });
    setAsked(true);
  };
  return (
    <>
      {title && !isBrief && (
        <h2>
          <CodeText text={title} />
        </h2>
      )}
      <p>
        <CodeText text={text} />
      </p>
      {isOpen && correction && <CommandBlock command={correction} />}
      {interrupts !== undefined && (
        <button
          type="button"
          className="adviser-action"
          translate="no"
          onClick={() => interrupt(interrupts)}
        >
          Ctrl C <span className="visually-hidden">{interrupts}</span>
        </button>
      )}
      {isOpen && <FixToRun fix={fix} />}
      {isAsked && typeof fix === 'object' && !isOneLine(fix) && <OfferedFix fix={fix} />}
      <div className="adviser-choices">
        {canUndo && undoes !== undefined && <UndoButton id={undoes} isMain={false} />}
        {!isOpen && (correction || typeof fix === 'object') && (
          <button type="button" className="adviser-link" onClick={showFix}>{t`Show a fix`}</button>
        )}
        {advice.kind === 'finding' && mayAsk && (
          <button
            type="button"
            className="adviser-why"
            onClick={() => askWhy(advice.chain.subject)}
          >
            {isBrief ? t`Why?` : t`Why, step by step`}
          </button>
        )}
      </div>
    </>
  );
}

/** A fix that edits a file or needs several nodes takes more than one click. */
const isOneLine = ({ edits, commands }: Fix) =>
  edits.length === 0 && new Set(commands.map(({ node }) => node)).size === 1;

function FixToRun({ fix }: Pick<Spoken, 'fix'>) {
  if (fix === 'trying') return <small>{t`Trying a fix on a copy of the cluster…`}</small>;
  if (!fix || !isOneLine(fix)) return null;
  const { node } = fix.commands[0]!;
  const text = fix.commands.map(({ command }) => command).join(' && ');
  return (
    <div className="adviser-fix" data-warns={!('costs' in fix) || fix.costs.length > 0}>
      <LossWarning fix={fix} />
      <CommandBlock command={{ node, text }} takesOver />
      {'costs' in fix ? (
        <small>
          <CircleCheck size={14} aria-hidden /> {trialText(fix)}{' '}
          <CodeText text={harmTexts(fix.costs.filter((each) => !isLoss(each))).join(' ')} />
        </small>
      ) : (
        <small>{t`Untried: this cluster can't be copied. Check what the change stops or deletes before you make it.`}</small>
      )}
    </div>
  );
}
