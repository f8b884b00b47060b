/** The goals under a card's task. What a check observed appears after an attempt, and only while it is current. */
import { t } from '../../../i18n/index.ts';
import { NOT_YET, type LabProgress, type LabStep } from '../../../labs/index.ts';
import { plainReason } from '../../../labs/guide/index.ts';
import { goalOf } from '../../../labs/translation/check-words.ts';
import { isEqual } from '../../../model/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useCommands } from '../../state/command-store.ts';
import { CheckLine } from './CheckLine.tsx';
import { useScriptStamp, useShownGoals, workStamp } from './goal-store.ts';

const BreakIt = lazyPart(() => import('../break-it/BreakIt.tsx').then((m) => m.BreakIt));
const Drills = lazyPart(() => import('../drills/Drills.tsx').then((m) => m.Drills));

interface Props {
  readonly step: LabStep;
  readonly progress: LabProgress;
  /** Whether the learner has run a command since the card opened. */
  readonly isTried: boolean;
}

export function StepGoals({ step, progress, isTried }: Props) {
  const { owners, shown } = useShownGoals();
  const areScriptsCurrent = useCommands(workStamp) === useScriptStamp();
  // Writing a file or changing the directory only prepares for a goal about the cluster.
  const isPreparing = useCommands(({ commands }) => {
    const facts = commands.at(-1)?.facts;
    return facts && facts.docker.length + facts.requests.length + facts.faults.length === 0;
  });
  const results = step.checks.map((_, i) => progress.results[i] ?? NOT_YET);
  const reasons = step.checks.map((check, i) => {
    const reason = shown[i] ? plainReason(check, results[i]!) : undefined;
    const isDue =
      isTried &&
      owners[i]! <= (progress.cards?.heldAt ?? Infinity) &&
      (!isPreparing || reason?.kind === 'script-said');
    const isTold = check.script ? isDue && areScriptsCurrent : isDue || results[i]!.begun;
    return isTold ? reason : undefined;
  });
  const mayBreak = useHelp('observation');
  const storesOf = (isDone: boolean) =>
    step.checks.flatMap(({ store }, i) =>
      store && shown[i] && results[i]?.done === isDone ? store : [],
    );
  const stores = [...storesOf(false), ...storesOf(true)];
  const isMet = step.checks.every(
    ({ store }, i) => !store || !shown[i] || (results[i]!.done && !results[i]!.hasLapsed),
  );
  const breakIt = mayBreak && stores.length > 0 && (
    <BreakIt step={step} goals={stores} isMet={isMet} />
  );
  // A goal that expects a failure is the button's result. Any other is what the button tests.
  const isButtonFirst = step.checks.some(({ store }) => store?.expectsFailure);
  return (
    <>
      {isButtonFirst && breakIt}
      <ul
        className="guide-checks"
        aria-label={t`Goals of this step`}
        hidden={!step.checks.some(({ drill }, i) => shown[i] && !drill)}
      >
        {step.checks.map(
          (check, i) =>
            !check.drill && (
              <CheckLine
                key={i}
                goal={goalOf(check)}
                result={results[i]!}
                reason={isEqual(reasons[i], reasons[i - 1]) ? undefined : reasons[i]}
                isHidden={!shown[i]}
              />
            ),
        )}
      </ul>
      {!isButtonFirst && breakIt}
      {step.checks.some(({ drill }, i) => drill && shown[i]) && (
        <Drills step={step} progress={progress} />
      )}
    </>
  );
}
