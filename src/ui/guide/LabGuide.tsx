/** A lab in the guide, one step at a time. */
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { t, translated } from '../../i18n/index.ts';
import { isDocument, openCard } from '../../labs/index.ts';
import type { ClusterModel } from '../../model/index.ts';
import { lazyPart } from '../errors/lazy-part.tsx';
import { currentMode } from '../state/cluster.ts';
import { currentModel } from '../state/cluster-store.ts';
import { Announcer } from './steps/Announcer.tsx';
import { useDirectedScreen } from './screen/direct-screen.ts';
import { ForeignNote } from './setup/ForeignNote.tsx';
import { loadText } from './setup/lab-loading.ts';
import { DRAFT, useLab, type LabState } from '../lab-state/lab-store.ts';
import { recordAttempt } from './practice/record-attempt.ts';
import { useSpotlight } from './screen/spotlight.ts';
import { StepActions } from './steps/StepActions.tsx';
import { Steps } from './steps/Steps.tsx';
import { StepHelp, StepText } from './steps/StepText.tsx';
import { useCardInView } from './steps/use-card-in-view.ts';

const Finished = lazyPart(() => import('./progress/Finished.tsx').then((m) => m.Finished));
const Elsewhere = lazyPart(() => import('./lab-editor/Elsewhere.tsx').then((m) => m.Elsewhere));
const Lacks = lazyPart(() => import('./lab-editor/Lacks.tsx').then((m) => m.Lacks));
const Preparation = lazyPart(() => import('./setup/Preparation.tsx').then((m) => m.Preparation));
const CleanStart = lazyPart(() => import('./real-mode/CleanStart.tsx').then((m) => m.CleanStart));
const RealLimit = lazyPart(() => import('./real-mode/RealLimit.tsx').then((m) => m.RealLimit));

const LessonDocument = lazyPart(() =>
  import('./document/LessonDocument.tsx').then((m) => m.LessonDocument),
);

useLab.subscribe(recordAttempt);

const showsDocument = ({ lab, progress }: LabState) =>
  progress.step < lab.steps.length && lab.id !== DRAFT && isDocument(lab);

export function LabGuide({ adviser }: { readonly adviser: ReactNode }) {
  const Guide = useLab(showsDocument) ? LessonDocument : StepByStep;
  return <Guide adviser={adviser} />;
}

function StepByStep({ adviser }: { readonly adviser: ReactNode }) {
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
  const built = useBuilt();
  useCardInView(body);
  // What followed from another setting comes before the text about the lab's own run.
  const isAdviserFirst =
    progress.isDifferent && !progress.isOffTrack && step && openCard(step, progress) > 0;
  // A chapter's commands need the files that the learner has yet to choose.
  const awaitsFiles = preparation === 'asks' && lab.chapter !== undefined;
  const setup = preparation !== undefined && <Preparation />;
  return (
    <>
      {isForeign && <ForeignNote />}
      <Announcer body={body} />
      <Steps lab={lab} current={progress.step} />
      <div className="guide-body" ref={body} tabIndex={0} role="region" aria-label={t`Step`}>
        {currentMode() === 'real' && <RealLimit />}
        {currentMode() === 'real' ? <CleanStart>{setup}</CleanStart> : setup}
        {isForeign && lab.id !== DRAFT && !lab.source && progress.step === 0 && step && (
          <Lacks lab={lab} />
        )}
        {step && !awaitsFiles && (
          <StepText
            key={`${lab.id} ${progress.step}`}
            lab={lab}
            step={step}
            progress={progress}
            adviser={isAdviserFirst && adviser}
          />
        )}
        {step && !isAdviserFirst && adviser}
        {step && <StepHelp lab={lab} step={step} progress={progress} />}
        {!step && (lab.steps.length > 0 ? <Finished lab={lab} built={built} /> : <NoText />)}
        {!step && adviser}
      </div>
      <StepActions />
    </>
  );
}

/** The cluster after the last step that left a container running, because many labs end by cleaning up. */
function useBuilt(): ClusterModel | undefined {
  const [built, setBuilt] = useState<ClusterModel>();
  useEffect(
    () =>
      useLab.subscribe(({ lab, reached }, before) => {
        if (lab !== before.lab || reached < before.reached) return setBuilt(undefined);
        if (reached === before.reached) return;
        const containers = currentModel().detailed.flatMap(
          ({ engine }) => engine?.containers ?? [],
        );
        if (containers.some(({ state }) => state === 'running')) setBuilt(currentModel());
      }),
    [],
  );
  return built;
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
