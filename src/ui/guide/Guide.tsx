/**
 * What leads through the page, beside the canvas: ready-made failures, or a lab, one step at a time, with
 * each command one click to run and checks that look at the cluster.
 */
import { ChevronDown, ChevronLeft, ChevronRight, Waypoints } from 'lucide-react';
import { useEffect, useRef, type RefObject } from 'react';
import { RemarkNote } from '../remarks/place';
import { lazyPart } from '../faults/lazy-part';
import { useIsPhone } from '../phone/use-is-phone';
import { currentMode, host } from '../state/cluster';
import { setGuide, setMap, usePage } from '../state/page-store';
import './guide.css';
import { DRAFT, FIRST, beginLab, loadText, moveStep, nextLabStep, useLab } from './lab-store';
import { useMoreBelow } from './use-more-below';
import { stepDone, type Lab } from '../../labs';

const Failures = lazyPart(() => import('../failures/Failures').then((m) => m.Failures));
const Finished = lazyPart(() => import('./Finished').then((m) => m.Finished));
const Elsewhere = lazyPart(() => import('../workshop/Elsewhere').then((m) => m.Elsewhere));
const Lacks = lazyPart(() => import('../workshop/Lacks').then((m) => m.Lacks));
const Preparation = lazyPart(() => import('./Preparation').then((m) => m.Preparation));
const RealLimit = lazyPart(() => import('./RealLimit').then((m) => m.RealLimit));
const StepText = lazyPart(() => import('./StepText').then((m) => m.StepText));
const Visit = lazyPart(() => import('./Visit').then((m) => m.Visit));
// It is needed as soon as the lab's text is there, which is on its way too.
void StepText.fetch();

const KINDS = [
  ['lab', 'Lab'],
  ['failures', 'Failures'],
] as const;

export function Guide() {
  const open = usePage((s) => s.guideOpen);
  const shown = usePage((s) => s.guide);
  const phone = useIsPhone();
  // On a phone it is a card of its own, with no button to unfold it.
  if (!open && !phone) return null;
  if (!host().can.own) return <Visit />;
  return (
    <aside className="guide" aria-label="Guide" data-guide={shown}>
      <div className="guide-tabs" role="tablist" aria-label="What the guide shows">
        {KINDS.map(([kind, label]) => (
          <button
            key={kind}
            type="button"
            role="tab"
            aria-selected={kind === shown}
            onClick={() => setGuide(kind)}
          >
            {label}
          </button>
        ))}
      </div>
      {shown === 'lab' ? <LabGuide /> : <Failures />}
      {!phone && <RemarkNote />}
    </aside>
  );
}

function LabGuide() {
  const lab = useLab((s) => s.lab);
  const progress = useLab((s) => s.progress);
  const preparation = useLab((s) => s.preparation);
  const isForeign = useLab((s) => s.isForeign);
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (body.current) body.current.scrollTop = 0;
  }, [lab, progress.step]);
  const step = lab.steps[progress.step];
  const [end, hasMore] = useMoreBelow(body);
  return (
    <>
      <p className="guide-kind">
        <button
          type="button"
          className="guide-lab"
          aria-haspopup="dialog"
          title="Map of the labs"
          onClick={() => setMap(true)}
        >
          <Waypoints size={14} aria-hidden /> <span>{lab.title}</span>
        </button>{' '}
        {lab.minutes > 0 && `· ${lab.minutes} minutes`}
      </p>
      {isForeign && (
        <p className="guide-foreign">
          {lab.id === DRAFT ? 'The lab that you write.' : "Somebody else's lab, shown as text."}{' '}
          {lab.id !== DRAFT && (
            <button type="button" onClick={() => beginLab(FIRST)}>
              Leave it
            </button>
          )}
        </p>
      )}
      <Steps lab={lab} current={progress.step} />
      <div className="guide-body" ref={body} tabIndex={0} role="region" aria-label="Step">
        {currentMode() === 'real' && <RealLimit />}
        {preparation !== undefined && <Preparation />}
        {isForeign && lab.id !== DRAFT && progress.step === 0 && step && <Lacks lab={lab} />}
        {step && <StepText lab={lab} progress={progress} />}
        {!step && (lab.steps.length > 0 ? <Finished ending={lab.ending} /> : <NoText />)}
        <div ref={end} />
      </div>
      <Moves body={body} hasMore={hasMore} />
    </>
  );
}

interface MovesProps {
  readonly body: RefObject<HTMLElement | null>;
  readonly hasMore: boolean;
}

function Moves({ body, hasMore }: MovesProps) {
  const progress = useLab((s) => s.progress);
  const step = useLab((s) => s.lab.steps[s.progress.step]);
  const isAsked = step && !stepDone(step, progress) && progress.results.every(({ done }) => done);
  return (
    <nav className="guide-moves" aria-label="Steps">
      <button
        type="button"
        onClick={() => moveStep(progress.step - 1)}
        disabled={progress.step === 0}
      >
        <ChevronLeft size={14} aria-hidden /> Back
      </button>
      {hasMore && !isAsked && (
        <button type="button" className="guide-open" onClick={() => readOn(body.current)}>
          Read on <ChevronDown size={14} aria-hidden />
        </button>
      )}
      {isAsked && (
        <button type="button" className="guide-open" onClick={() => showQuestion(body.current)}>
          To the question
        </button>
      )}
      {step && (
        <button
          type="button"
          className="guide-next"
          data-ready={stepDone(step, progress)}
          onClick={nextLabStep}
        >
          {stepDone(step, progress) ? 'Next step' : 'Skip this step'}{' '}
          <ChevronRight size={14} aria-hidden />
        </button>
      )}
    </nav>
  );
}

/** Not a whole page: the last lines stay in sight. */
function readOn(body: HTMLElement | null): void {
  body?.scrollBy({ top: 0.75 * body.clientHeight });
  // The button goes at the end, and would take the focus along.
  body?.focus();
}

/** It may have been scrolled out of sight, while all else is done. */
function showQuestion(body: HTMLElement | null): void {
  const field = body?.querySelector<HTMLElement>('.question input:enabled');
  field?.closest('.question')?.scrollIntoView({ block: 'nearest' });
  field?.focus();
}

/** One mark a step; each leads to its step. */
function Steps({ lab, current }: { readonly lab: Lab; readonly current: number }) {
  const done = useLab((s) => s.done);
  const { length } = lab.steps;
  const stateOf = (i: number) =>
    i === current ? 'now' : done.includes(i) ? 'done' : i < current ? 'skipped' : 'later';
  return (
    <ol
      className="guide-progress"
      aria-label={current < length ? `Step ${current + 1} of ${length}` : 'All steps'}
    >
      {lab.steps.map((s, i) => (
        <li key={s.title}>
          <button
            type="button"
            title={stateOf(i) === 'skipped' ? `${s.title} (skipped)` : s.title}
            aria-label={`Step ${i + 1}: ${s.title}`}
            aria-current={i === current ? 'step' : undefined}
            data-state={stateOf(i)}
            onClick={() => moveStep(i)}
          />
        </li>
      ))}
    </ol>
  );
}

/** For the moment until it comes; longer only where something is wrong. */
function NoText() {
  const { trouble, isForeign } = useLab();
  if (isForeign) return <Elsewhere />;
  if (trouble === '') return null;
  return (
    <div role="alert">
      <p>The text of this lab did not come: {trouble}.</p>
      <button type="button" className="guide-again" onClick={() => void loadText()}>
        Try again
      </button>
    </div>
  );
}
