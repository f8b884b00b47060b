/** The guide's footer: the buttons that move through a step and between steps. */
import { Ellipsis } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import {
  cardsOf,
  isExperimentOnly,
  isPractice,
  lastShownCard,
  stepDone,
  unansweredIn,
  type LabStep,
} from '../../../labs/index.ts';
import { isOwnChange } from '../../../labs/guide/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { applicable } from '../../kit/controls/action.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { currentMode, host } from '../../state/cluster.ts';
import { useCommands } from '../../state/command-store.ts';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { useIsPlain } from '../../state/screen-store.ts';
import { useSeek } from '../../state/seek.ts';
import { solveStep, stopCatchingUp } from '../solutions/catch-up.ts';
import { CatchUpStatus } from '../solutions/CatchUpStatus.tsx';
import { showHint, useShownHints } from './Hints.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useAstray } from '../../lab-state/astray-store.ts';
import {
  DRAFT,
  isAssigned,
  isBusy,
  isCatchingUp,
  needsSolution,
  useLab,
} from '../../lab-state/lab-store.ts';
import { moveStep } from './move-step.ts';
import { readAhead } from './HeldNote.tsx';
import { stepCommands } from './step-commands.ts';
import { LeftRun } from '../undo/left-run.tsx';
import { askAndReset, askAndUndo, useCanUndo } from '../undo/use-undo.ts';
import './step-actions.css';

const EarlierBuild = lazyPart(() =>
  import('../setup/EarlierBuild.tsx').then((m) => m.EarlierBuild),
);
const VerdictCount = lazyPart(() =>
  afterFirstPrompt(() => import('../verdicts/VerdictCount.tsx').then((m) => m.VerdictCount)),
);

interface Props {
  /** In a document, the steps at which the pages before and after this one start. */
  readonly pages?: { readonly back: number; readonly next: number };
}

export function StepActions({ pages }: Props) {
  const state = useLab();
  const { lab, progress, reached, catchUp } = state;
  const isOlder = useSeek((s) => s.isOlder);
  const step = lab.steps[progress.step];
  const { back, next } = pages ?? { back: progress.step - 1, next: progress.step + 1 };
  const isWaiting = isBusy(state) || state.happening !== undefined;
  const isPlaying = isCatchingUp(state);
  const isUnsolved = needsSolution(state);
  const isPast = progress.step < reached;
  // In an assignment, a step that was jumped over still counts.
  const isDue = !isPast || isAssigned(state);
  const isOpen = step && !isUnsolved && isDue && !stepDone(step, progress);
  const hasCards = step && lastShownCard(step, progress) < cardsOf(step).length - 1;
  const isReady = !isUnsolved && (!isOpen || state.assisted.includes(progress.step));
  const mayDiagnose = useHelp('diagnosis');
  // The verdicts are about today's simulator, and a draft changes with every keystroke.
  const hasVerdicts =
    lab.source && !lab.run && lab.id !== DRAFT && currentMode() === 'simulated' && !isOlder;
  return (
    <div className="step-actions">
      {isOlder && !catchUp && <EarlierBuild />}
      {catchUp && <CatchUpStatus status={catchUp} />}
      <LeftRun />
      {hasVerdicts && mayDiagnose && <VerdictCount lab={lab} />}
      <nav aria-label={t`Steps`}>
        <Action isOff={isWaiting || back < 0} run={() => moveStep(back)}>{t`Back`}</Action>
        {step && step.hints.length > 0 && (
          <button
            type="button"
            className="guide-hint"
            onClick={() => showHint(step, step.hints.length)}
          >{t`Hint`}</button>
        )}
        {step && <MoreHelp step={step} />}
        {isPlaying && <button type="button" onClick={stopCatchingUp}>{t`Stop`}</button>}
        {step && (
          <Action
            className={
              isReady && !hasCards && !isExperimentOnly(lab, step)
                ? 'guide-next primary'
                : 'guide-next'
            }
            isSkip={!isReady}
            isOff={isWaiting}
            title={isUnsolved ? t`Run this step’s solution and go to the next step` : undefined}
            // The second click of a double click would skip the step that has just appeared.
            run={({ detail }) => detail > 1 || moveStep(next)}
          >
            {isReady ? t`Next` : t`Skip`}
            <span className="visually-hidden">
              {' '}
              {pages && inContext('after Next')`page`}
              {!pages && (isReady ? inContext('after Next')`step` : t`this step`)}
            </span>
          </Action>
        )}
      </nav>
    </div>
  );
}

function MoreHelp({ step }: { readonly step: LabStep }) {
  const canUndo = useCanUndo();
  const change = useCommands(
    () => stepCommands()?.findLast((trace) => isOwnChange(commandFacts(trace), step))?.id,
  );
  const state = useLab();
  const hasSolution = step.solution.length > 0;
  const hasWork = hasSolution || step.checks.length > 0 || state.lab.isExam === true;
  const cards = cardsOf(step);
  const card = lastShownCard(step, state.progress);
  const isHeld =
    card < cards.length - 1 && unansweredIn(step, cards[card]!, state.progress) === undefined;
  // A plain screen offers one kind of help at a time, but the way back is there as soon as it is needed.
  const isHinted = useShownHints((s) => s.step === step);
  const isAstray = useAstray((id) => id !== undefined);
  const waitsForHint = useIsPlain() && step.hints.length > 0 && !isHinted && !isAstray;
  const items = applicable([
    { label: t`Read ahead`, applies: () => isHeld, run: readAhead },
    {
      label: t`Undo the last change`,
      applies: () => canUndo && change !== undefined,
      run: () => void askAndUndo(change!),
    },
    {
      label: t`Reset the step`,
      applies: () => hasWork && host().can.rewind,
      run: () => void askAndReset(),
    },
    {
      label: t`Do it for me`,
      applies: () => hasSolution && needsSolution(state) && !isPractice(state.lab),
      run: () => void solveStep(),
    },
  ]);
  if (items.length === 0 || waitsForHint || state.happening) return null;
  const label = t`More help`;
  return (
    <MenuButton label={label} title={label} items={items} aria-disabled={isBusy(state)}>
      <Ellipsis size={16} aria-hidden />
    </MenuButton>
  );
}

interface ActionProps {
  readonly isOff: boolean;
  readonly isSkip?: boolean;
  readonly run: (click: MouseEvent) => unknown;
  readonly title?: string | undefined;
  readonly className?: string;
  readonly children: ReactNode;
}

/** Not `disabled`, which would drop the keyboard focus each time the guide is busy. */
function Action({ isOff, isSkip, run, ...rest }: ActionProps) {
  return (
    <button
      type="button"
      aria-disabled={isOff}
      data-skip={isSkip}
      onClick={(click) => isOff || run(click)}
      {...rest}
    />
  );
}
