/**
 * The guide beside the canvas. It shows the failure scenarios, or a lab one step at a time, with runnable commands
 * and live checks.
 */
import { Waypoints } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { RemarkNote } from '../remarks/place';
import { Tabs } from '../controls/Tabs';
import { lazyPart } from '../faults/lazy-part';
import { useIsPhone } from '../phone/use-is-phone';
import { currentMode, host } from '../state/cluster';
import { setGuide, setCatalog, usePage } from '../state/page-store';
import './guide.css';
import { DRAFT, FIRST, beginLab, loadText, moveStep, useLab } from './lab-store';
import { StepActions } from './StepActions';
import { useMoreBelow } from './use-more-below';
import type { Lab } from '../../labs';

const Failures = lazyPart(() => import('../failures/Failures').then((m) => m.Failures));
const Finished = lazyPart(() => import('./Finished').then((m) => m.Finished));
const Elsewhere = lazyPart(() => import('../workshop/Elsewhere').then((m) => m.Elsewhere));
const Lacks = lazyPart(() => import('../workshop/Lacks').then((m) => m.Lacks));
const Preparation = lazyPart(() => import('./Preparation').then((m) => m.Preparation));
const RealLimit = lazyPart(() => import('./RealLimit').then((m) => m.RealLimit));
const StepText = lazyPart(() => import('./StepText').then((m) => m.StepText));
const Visit = lazyPart(() => import('./Visit').then((m) => m.Visit));
// Preload it: it is needed as soon as the lab's text arrives.
void StepText.fetch();

const KINDS = [
  { id: 'lab', label: 'Lab' },
  { id: 'failures', label: 'Failures' },
] as const;

export function Guide() {
  const open = usePage((s) => s.guideOpen);
  const shown = usePage((s) => s.guide);
  const phone = useIsPhone();
  // On a phone the guide is a separate tab and can't be collapsed.
  if (!open && !phone) return null;
  if (!host().can.own) return <Visit />;
  return (
    <aside className="guide" aria-label="Guide" data-guide={shown}>
      <Tabs
        className="guide-tabs"
        label="Guide sections"
        tabs={KINDS}
        selected={shown}
        onSelect={setGuide}
      />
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
          onClick={() => setCatalog(true)}
        >
          <Waypoints size={14} aria-hidden /> <span>{lab.title}</span>
        </button>{' '}
        {lab.minutes > 0 && `· ${lab.minutes} minutes`}
      </p>
      {isForeign && (
        <p className="guide-foreign">
          {lab.id === DRAFT
            ? 'Preview of your lab.'
            : 'External lab, shown without images or links.'}{' '}
          {lab.id !== DRAFT && (
            <button type="button" onClick={() => beginLab(FIRST)}>
              Leave this lab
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
      <StepActions body={body} hasMore={hasMore} />
    </>
  );
}

/** The step indicator: one button per step. */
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

/** Shown while the lab's text loads, or if it fails to load. */
function NoText() {
  const { trouble, isForeign } = useLab();
  if (isForeign) return <Elsewhere />;
  if (trouble === '') return null;
  return (
    <div role="alert">
      <p>This lab failed to load: {trouble}.</p>
      <button type="button" className="guide-again" onClick={() => void loadText()}>
        Try again
      </button>
    </div>
  );
}
