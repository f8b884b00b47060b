/** The guide beside the canvas. It shows a lab or the failure scenarios. */
import { X } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import type { LabStep } from '../../../labs/index.ts';
import { AdviserPlace } from '../../guide/adviser/AdviserPlace.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { setGuide, usePage } from '../../state/page-store.ts';
import '../../guide/guide.css';
import { hasNoLab, isAssigned, useLab, type LabState } from '../../lab-state/lab-store.ts';

const Failures = lazyPart(() => import('../../demos/list/Failures.tsx').then((m) => m.Failures));
const LabGuide = lazyPart(() =>
  afterFirstPrompt(() => import('../../guide/LabGuide.tsx').then((m) => m.LabGuide)),
);
export const AssignmentBar = lazyPart(() =>
  import('../../class/student/AssignmentBar.tsx').then((m) => m.AssignmentBar),
);
const FreePlay = lazyPart(() => import('../../guide/FreePlay.tsx').then((m) => m.FreePlay));
const Visit = lazyPart(() => import('../../guide/real-mode/Visit.tsx').then((m) => m.Visit));
// Preload it: it is needed as soon as the lab's text arrives.
void LabGuide.fetch();

const isOnlyQuestions = ({ parts, checks }: LabStep) =>
  checks.length === 0 &&
  parts.some(({ kind }) => kind === 'question') &&
  parts.every(({ kind }) => kind === 'question' || kind === 'prose');

/** A quiz may end with tasks, which need the room for the picture and the terminal. */
const isInQuiz = ({ lab: { steps }, progress }: LabState) =>
  steps.length > 0 &&
  steps.slice(0, progress.step + 1).every(isOnlyQuestions) &&
  steps.every(({ parts }) => parts.every(({ kind }) => kind !== 'command'));

/** Free play has no guide, unless the user opens the failure demos. */
export function useHasGuide(): boolean {
  const hasLab = useLab((s) => s.isStarted || s.lab.steps.length > 0);
  const isVisit = useCluster(() => !host().can.own);
  return usePage((s) => s.guide === 'failures') || hasLab || isVisit;
}

export function Guide() {
  const shown = usePage((s) => s.guide);
  const phone = useIsPhone();
  const isInFront = usePage((s) => s.card === 'guide');
  const isQuiz = useLab(isInQuiz);
  const hasLab = !useLab(hasNoLab) && shown === 'lab';
  const isInAssignment = useLab(isAssigned);
  if (!host().can.own) return <Visit />;
  const adviser = (!phone || isInFront) && <AdviserPlace />;
  return (
    <aside
      className="guide"
      aria-label={t`Guide`}
      data-guide={shown}
      data-quiz={isQuiz && shown === 'lab'}
    >
      {shown === 'failures' && (
        <button
          type="button"
          className="guide-close"
          aria-label={t`Close the failure demos`}
          onClick={() => setGuide('lab')}
        >
          <X size={16} aria-hidden />
        </button>
      )}
      {shown === 'lab' && isInAssignment && <AssignmentBar />}
      {!hasLab && (shown === 'lab' ? <FreePlay /> : <Failures />)}
      {hasLab ? <LabGuide adviser={adviser} /> : adviser}
    </aside>
  );
}
