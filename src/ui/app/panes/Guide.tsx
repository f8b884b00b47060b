/** The guide beside the canvas. It shows a lab or the failure scenarios. */
import { localized, t } from '../../../i18n';
import type { LabStep } from '../../../labs';
import { AdviserPlace } from '../../guide/adviser/AdviserPlace';
import { Tabs } from '../../kit/controls/Tabs';
import { lazyPart } from '../../errors/lazy-part';
import { useIsPhone } from '../../kit/use-is-phone';
import { host } from '../../state/cluster';
import { afterFirstPrompt } from '../../state/first-prompt';
import { setGuide, usePage } from '../../state/page-store';
import { useOffer } from '../../state/screen-store';
import '../../guide/guide.css';
import { hasNoLab, isAssigned, useLab } from '../../lesson/lab-store';

const Failures = lazyPart(() => import('../../demos/list/Failures').then((m) => m.Failures));
const LabGuide = lazyPart(() =>
  afterFirstPrompt(() => import('../../guide/LabGuide').then((m) => m.LabGuide)),
);
const AssignmentBar = lazyPart(() =>
  import('../../class/student/AssignmentBar').then((m) => m.AssignmentBar),
);
const FreePlay = lazyPart(() => import('../../guide/FreePlay').then((m) => m.FreePlay));
const Visit = lazyPart(() => import('../../guide/Visit').then((m) => m.Visit));
// Preload it: it is needed as soon as the lab's text arrives.
void LabGuide.fetch();

const KINDS = localized(
  () =>
    [
      { id: 'lab', label: t`Lab` },
      { id: 'failures', label: t`Failures` },
    ] as const,
);

const isOnlyQuestions = ({ parts, checks }: LabStep) =>
  checks.length === 0 &&
  parts.some(({ kind }) => kind === 'question') &&
  parts.every(({ kind }) => kind === 'question' || kind === 'prose');

export function Guide() {
  const open = usePage((s) => s.guideOpen);
  const shown = usePage((s) => s.guide);
  const phone = useIsPhone();
  const isInFront = usePage((s) => s.card === 'guide');
  const isFreePlay = useOffer() === undefined;
  const isQuiz = useLab(({ lab }) => lab.steps.length > 0 && lab.steps.every(isOnlyQuestions));
  const hasLab = !useLab(hasNoLab) && shown === 'lab';
  const isInAssignment = useLab(isAssigned);
  // On a phone the guide can't be collapsed.
  if (!open && !phone) return null;
  if (!host().can.own) return <Visit />;
  const adviser = (!phone || isInFront) && <AdviserPlace />;
  return (
    <aside
      className="guide"
      aria-label={t`Guide`}
      data-guide={shown}
      data-quiz={isQuiz && shown === 'lab'}
    >
      {isFreePlay && (
        <Tabs
          className="guide-tabs"
          label={t`Guide sections`}
          tabs={KINDS}
          selected={shown}
          onSelect={setGuide}
        />
      )}
      {shown === 'lab' && isInAssignment && <AssignmentBar />}
      {!hasLab && (shown === 'lab' ? <FreePlay /> : <Failures />)}
      {hasLab ? <LabGuide adviser={adviser} /> : adviser}
    </aside>
  );
}
