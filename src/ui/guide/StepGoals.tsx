/** The goals under a card's task. What a check observed appears after an attempt, and only while it is current. */
import { t } from '../../i18n';
import { NOT_YET, type LabProgress, type LabStep } from '../../labs';
import { plainReason } from '../../labs/guide';
import { goalOf } from '../../labs/translation/check-words';
import { useCommands } from '../state/command-store';
import { CheckLine } from './CheckLine';
import { useScriptStamp, useShownGoals, workStamp } from './goal-store';

interface Props {
  readonly step: LabStep;
  readonly progress: LabProgress;
  /** Whether the learner has run a command since the card opened. */
  readonly isTried: boolean;
}

export function StepGoals({ step, progress, isTried }: Props) {
  const { owners, shown } = useShownGoals();
  const areScriptsCurrent = useCommands(workStamp) === useScriptStamp();
  return (
    <ul className="guide-checks" aria-label={t`Goals of this step`} hidden={!shown.includes(true)}>
      {step.checks.map((check, i) => {
        const result = progress.results[i] ?? NOT_YET;
        const isDue = isTried && owners[i]! <= (progress.cards?.heldAt ?? Infinity);
        const isTold = check.script ? isDue && areScriptsCurrent : isDue || result.begun;
        return (
          <CheckLine
            key={i}
            goal={goalOf(check)}
            result={result}
            reason={isTold ? plainReason(check, result) : undefined}
            isHidden={!shown[i]}
          />
        );
      })}
    </ul>
  );
}
