/** The adviser's message about a command, with its one action. */
import { CircleCheck } from 'lucide-react';
import { t } from '../../../i18n';
import { adviceTexts, trialText } from '../../../labs/advice';
import { isLoss, harmTexts } from '../../../model/why';
import { CodeText } from '../../kit/CodeText';
import { useHelp } from '../../lesson/allowed-help';
import { interrupt } from '../../lesson/run-command';
import { askWhy } from '../../lesson/why-store';
import { CommandBlock } from '../CommandBlock';
import { LossWarning } from '../why/LossWarning';
import type { Spoken } from './advice-store';

interface Props {
  readonly spoken: Spoken;
  /** Set below a difference, which already names what a tip about the step's command would. */
  readonly isBrief?: boolean;
}

export function Diagnosis({ spoken: { advice, fix }, isBrief }: Props) {
  const mayAsk = useHelp('diagnosis');
  const [text = '', title] = adviceTexts(advice).toReversed();
  const { command, interrupts } = advice.kind === 'tip' ? advice.remark : {};
  if (isBrief && advice.kind === 'tip' && advice.remark.tip.kind.startsWith('step-'))
    return <FixToRun fix={fix} />;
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
      {command && <CommandBlock command={command} />}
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
      <FixToRun fix={fix} />
      {advice.kind === 'finding' && mayAsk && (
        <button
          type="button"
          className="adviser-why"
          onClick={() => askWhy(advice.chain.subject)}
        >{t`Why, step by step`}</button>
      )}
    </>
  );
}

/** A fix that edits a file or needs several nodes takes more than one click, so only the explanation shows it. */
function FixToRun({ fix }: Pick<Spoken, 'fix'>) {
  if (fix === 'trying') return <small>{t`Trying a fix on a copy of the cluster…`}</small>;
  const node = fix?.commands[0]?.node;
  if (!fix || !node || fix.edits.length > 0 || fix.commands.some((each) => each.node !== node))
    return null;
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
