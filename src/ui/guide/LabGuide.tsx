/** A lab in the guide, one step at a time. */
import { useEffect, useRef, type ReactNode } from 'react';
import { t, translated } from '../../i18n';
import { revealedParts, type Lab, labText } from '../../labs';
import { moveFocus } from '../kit/controls/arrow-keys';
import { lazyPart } from '../errors/lazy-part';
import { currentMode } from '../state/cluster';
import { Announcer } from './Announcer';
import { useDirectedScreen } from './direct-screen';
import { beginLab, loadText } from './lab-loading';
import { DRAFT, FIRST, isAssigned, useLab } from '../lesson/lab-store';
import { moveStep } from './move-step';
import { recordAttempt } from './practice/record-attempt';
import { useSpotlight } from './spotlight';
import { StepActions } from './StepActions';
import { StepHelp, StepText } from './StepText';
import { useCardInView } from './use-card-in-view';
import { usePinnedAction } from './use-pinned-action';
import { useUnread } from './use-unread';

const Finished = lazyPart(() => import('./Finished').then((m) => m.Finished));
const Elsewhere = lazyPart(() => import('./workshop/Elsewhere').then((m) => m.Elsewhere));
const Lacks = lazyPart(() => import('./workshop/Lacks').then((m) => m.Lacks));
const Preparation = lazyPart(() => import('./Preparation').then((m) => m.Preparation));
const CleanStart = lazyPart(() => import('./CleanStart').then((m) => m.CleanStart));
const RealLimit = lazyPart(() => import('./RealLimit').then((m) => m.RealLimit));

useLab.subscribe(recordAttempt);

export function LabGuide({ adviser }: { readonly adviser: ReactNode }) {
  const lab = useLab((s) => s.lab);
  const progress = useLab((s) => s.progress);
  const preparation = useLab((s) => s.preparation);
  const isForeign = useLab((s) => s.isForeign);
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (body.current) body.current.scrollTop = 0;
  }, [lab, progress.step]);
  const step = lab.steps[progress.step];
  useDirectedScreen(lab, step);
  useSpotlight(body);
  useCardInView(body);
  const covered = usePinnedAction(body);
  const shown = step ? revealedParts(step, progress) : 0;
  // A verdict adds text, and pushes down whatever follows it.
  const verdicts = Object.values(progress.outcomes ?? {}).filter((each) => each === 'known').length;
  const text = `${lab.id} ${step?.title} ${shown} ${verdicts}`;
  const [textEnd, isTextUnread] = useUnread(body, text);
  const setup = preparation !== undefined && <Preparation />;
  return (
    <>
      {isForeign && <ForeignNote isDraft={lab.id === DRAFT} />}
      <Announcer body={body} />
      <Steps lab={lab} current={progress.step} />
      <div className="guide-body" ref={body} tabIndex={0} role="region" aria-label={t`Step`}>
        {currentMode() === 'real' && <RealLimit />}
        {currentMode() === 'real' ? <CleanStart>{setup}</CleanStart> : setup}
        {isForeign && lab.id !== DRAFT && !lab.source && progress.step === 0 && step && (
          <Lacks lab={lab} />
        )}
        {step && (
          <StepText key={`${lab.id} ${progress.step}`} lab={lab} step={step} progress={progress} />
        )}
        <div ref={textEnd} />
        {step && <StepHelp lab={lab} step={step} progress={progress} />}
        {!step && (lab.steps.length > 0 ? <Finished lab={lab} /> : <NoText />)}
      </div>
      {adviser}
      <StepActions body={body} hasMore={step !== undefined && isTextUnread} covered={covered} />
    </>
  );
}

export function ForeignNote({ isDraft }: { readonly isDraft: boolean }) {
  const isInAssignment = useLab(isAssigned);
  if (isInAssignment) return null;
  if (isDraft) return <p className="guide-foreign">{t`Preview of your lab.`}</p>;
  return (
    <p className="guide-foreign">
      {t`External lab, shown without images or links to other sites.`}{' '}
      <button type="button" onClick={() => beginLab(FIRST)}>{t`Leave this lab`}</button>
    </p>
  );
}

/** The step indicator: one button per step. */
export function Steps({ lab, current }: { readonly lab: Lab; readonly current: number }) {
  const { done, assisted, visited, reached } = useLab();
  const { length } = lab.steps;
  const stateOf = (i: number) =>
    i === current ? 'now' : done.includes(i) ? 'done' : i < reached ? 'skipped' : 'later';
  const isSolved = (i: number) =>
    assisted.includes(i) && visited[i]?.results.every((result) => result.done);
  const tooltipOf = (title: string, i: number) => {
    if (stateOf(i) !== 'skipped') return title;
    return isSolved(i) ? t`${title} (solved for you)` : t`${title} (skipped)`;
  };
  return (
    <ol
      className="guide-progress"
      onKeyDown={(event) => moveFocus(event)}
      aria-label={current < length ? t`Step ${current + 1} of ${length}` : t`All steps`}
    >
      {lab.steps.map((s, i) => (
        <li key={s.title}>
          <button
            type="button"
            title={tooltipOf(labText(s.title), i)}
            aria-label={t`Step ${i + 1}: ${labText(s.title)}`}
            aria-current={i === current ? 'step' : undefined}
            tabIndex={i === Math.min(current, length - 1) ? 0 : -1}
            data-state={stateOf(i)}
            onClick={() => moveStep(i)}
          />
        </li>
      ))}
    </ol>
  );
}

/** Shown while the lab's text loads, or if it fails to load. */
function NoText() {
  const { trouble, isForeign } = useLab();
  if (isForeign) return <Elsewhere />;
  if (trouble === '') return null;
  return (
    <div role="alert">
      <p>{t`This lab failed to load: ${translated(trouble)}.`}</p>
      <button
        type="button"
        className="guide-again"
        onClick={() => void loadText()}
      >{t`Try again`}</button>
    </div>
  );
}
