/** A lab step: its text, commands, files and questions, its goals, and its hints. */
import { useLanguage } from '../../kit/language.ts';
import { Fragment, useMemo, type ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  cardsOf,
  experimentStep,
  isExperimentOnly,
  isOver,
  lastShownCard,
  openCard,
  revealedParts,
  unansweredIn,
  isChallenge,
  isIncident,
  type Lab,
  type LabProgress,
  type LabStep,
  labText,
  langOf,
} from '../../../labs/index.ts';
import { untoldSettings } from '../../../labs/guide/index.ts';
import { Picture } from '../challenge/Picture.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { currentAction } from './current-action.ts';
import { drawnOrder, goalsPlace } from './drawn-order.ts';
import { Earlier } from '../solutions/Earlier.tsx';
import { explainWords } from '../text/explain.ts';
import { FileBlock } from '../text/FileBlock.tsx';
import { useIsTried, useShownGoals } from '../checks/goal-store.ts';
import { useGuide } from '../checks/guide-store.ts';
import { HeldNote } from './HeldNote.tsx';
import { Hints } from './Hints.tsx';
import { htmlOf, ProseHtml } from '../text/Prose.tsx';
import { Question } from '../questions/Question.tsx';
import { RealScripts } from '../real-mode/RealScripts.tsx';
import { StepGoals } from '../checks/StepGoals.tsx';
import { DRAFT, urlOption, useLab } from '../../lab-state/lab-store.ts';
import { WhatIfButton } from '../text/WhatIfButton.tsx';

const ExperimentCard = lazyPart(() =>
  import('../text/ExperimentCard.tsx').then((m) => m.ExperimentCard),
);
const IncidentLine = lazyPart(() =>
  import('../incident/IncidentLine.tsx').then((m) => m.IncidentLine),
);
const PlacementNote = lazyPart(() =>
  import('../practice/PlacementNote.tsx').then((m) => m.PlacementNote),
);
const QuietDifference = lazyPart(() =>
  import('../checks/QuietDifference.tsx').then((m) => m.QuietDifference),
);
const GoneNote = lazyPart(() => import('../checks/QuietDifference.tsx').then((m) => m.GoneNote));
const WrittenAnswer = lazyPart(() =>
  import('../questions/WrittenAnswer.tsx').then((m) => m.WrittenAnswer),
);
const TakeHome = lazyPart(() => import('../project/TakeHome.tsx').then((m) => m.TakeHome));
const Score = lazyPart(() => import('../challenge/Score.tsx').then((m) => m.Score));

const LessonParts = lazyPart(() =>
  import('../document/LessonParts.tsx').then((m) => m.LessonParts),
);
const LessonIntro = lazyPart(() =>
  import('../document/LessonParts.tsx').then((m) => m.LessonIntro),
);

interface Props {
  readonly lab: Lab;
  readonly step: LabStep;
  readonly progress: LabProgress;
}

export function StepText({
  lab,
  step,
  progress,
  adviser,
}: Props & { readonly adviser?: ReactNode }) {
  const [intro, ...texts] = useTexts(step === lab.steps[0] ? lab.intro : '', step);
  // A teacher's introduction may have instructions for the whole step.
  const isForeign = useLab((s) => s.isForeign);
  // Authors see the whole text, spoilers included.
  const isDraft = lab.id === DRAFT;
  const cards = isDraft ? [[...step.parts.keys()]] : cardsOf(step);
  const open = isDraft ? 0 : openCard(step, progress);
  const last = isDraft ? 0 : lastShownCard(step, progress);
  const shown = isDraft ? Infinity : revealedParts(step, progress);
  const action = isDraft ? undefined : currentAction(step, progress);
  const isAnswered = unansweredIn(step, cards[last]!, progress) === undefined;
  const isTried = useIsTried(open);
  const goals = step.checks.length > 0 && (
    <StepGoals step={step} progress={progress} isTried={isTried} />
  );
  const { owners, shown: shownGoals } = useShownGoals();
  // The goals stand under the last task that has one. Those of earlier cards come before the open card's text.
  const goalsAt = goalsPlace(step, Math.max(...owners.filter((_, i) => shownGoals[i])), shown);
  const areGoalsEarlier = goalsAt < (cards[open]![0] ?? Infinity);
  const labRuns = useLabRuns(progress, open).filter((card) => card <= last);
  // The difference comes before the text that it contradicts.
  const differenceAt = labRuns.find((card) => card >= open) ?? labRuns.at(-1);
  const draw = (i: number) => (
    <Fragment key={i}>
      {i < shown && <Part step={step} at={i} html={texts[i]!} isAction={i === action} />}
      {i === goalsAt && !areGoalsEarlier && goals}
    </Fragment>
  );
  return (
    <>
      <LabNotes lab={lab} step={step} />
      {intro !== '' && (open === 0 || isForeign) && <Intro html={intro!} />}
      <h1 lang={langOf(step.title)}>{labText(step.title)}</h1>
      <div className="step-cards">
        {cards.slice(0, last + 1).map((card, index) => (
          <div key={index} className="step-card" data-age={Math.max(0, open - index)}>
            {index === open && adviser}
            {index === open && areGoalsEarlier && goals}
            {index === differenceAt && <OtherSettings />}
            {labRuns.includes(index) && (
              <h2 className="guide-lab-run">{t`With the lab’s command`}</h2>
            )}
            <CardParts step={step} card={card} shown={shown} draw={draw} />
          </div>
        ))}
        {!isDraft && isAnswered && (
          <HeldNote
            isTried={isTried}
            hasOpenGoal={shownGoals.some((isShown, i) => isShown && !progress.results[i]?.done)}
            isLast={last === cards.length - 1}
            parts={cards[open]!.map((i) => step.parts[i]!)}
          />
        )}
        {differenceAt === undefined && <OtherSettings />}
      </div>
    </>
  );
}

const useIsLesson = () => useLab((s) => s.lab.source !== undefined);

function Intro({ html }: { readonly html: string }) {
  const isLesson = useIsLesson();
  return (
    <div className="guide-intro">{isLesson ? <LessonIntro /> : <ProseHtml html={html} />}</div>
  );
}

interface CardProps {
  readonly step: LabStep;
  readonly card: readonly number[];
  readonly shown: number;
  readonly draw: (at: number) => ReactNode;
}

/** An imported lesson draws its own prose, whose boxes can reach around other parts. */
function CardParts({ step, card, shown, draw }: CardProps) {
  const isTaskFirst = useLab((s) => isChallenge(s.lab));
  if (!useIsLesson()) return drawnOrder(step, card, { isTaskFirst }).map(draw);
  const to = Math.min(shown, (card.at(-1) ?? -1) + 1);
  return <LessonParts parts={step.parts} from={card[0]} to={to} draw={draw} />;
}

function LabNotes({ lab, step }: Omit<Props, 'progress'>) {
  return (
    <>
      <Earlier />
      {step === lab.steps[0] && lab.steps.every(({ title }) => langOf(title)) && (
        <p className="guide-earlier" role="note">{t`This lab is in English.`}</p>
      )}
      {isIncident(lab) && <IncidentLine />}
      {urlOption('placement') !== null && <PlacementNote id={lab.id} />}
    </>
  );
}

const useIsFurthest = () => useLab(({ progress, reached }) => progress.step === reached);

/** The cards whose text is about the lab's run, and not about the learner's. */
function useLabRuns({ isDifferent }: LabProgress, open: number): number[] {
  const departed = useGuide((state) => state.departure?.cards);
  const cards = (useIsFurthest() && departed) || [];
  return [...new Set(isDifferent && open > 0 ? [...cards, open] : cards)].sort((a, b) => a - b);
}

/** Once a setting has a consequence, the adviser tells it instead. */
function OtherSettings() {
  const isFurthest = useIsFurthest();
  const guide = useGuide();
  const differences = isFurthest && !guide.consequence ? untoldSettings(guide) : [];
  const gone = (isFurthest && guide.departure?.gone) || [];
  return (
    <>
      {differences.length > 0 && <QuietDifference differences={differences} />}
      {gone.length > 0 && <GoneNote ids={gone} />}
    </>
  );
}

interface PartProps {
  readonly step: LabStep;
  readonly at: number;
  readonly html: string;
  readonly isAction: boolean;
}

function Part({ step, at, html, isAction }: PartProps) {
  const isGoal = useLab((s) => isChallenge(s.lab));
  const part = step.parts[at]!;
  const isLesson = useIsLesson();
  if (part.kind === 'prose') return !isLesson && <ProseHtml html={html} />;
  if (part.kind === 'command') return <CommandBlock command={part.command} isAction={isAction} />;
  if (part.kind === 'file') return <FileBlock file={part.file} isAction={isAction} />;
  if (part.kind === 'picture')
    return <Picture rows={part.rows} caption={isGoal ? t`Your goal` : undefined} />;
  if (part.kind === 'open') return <WrittenAnswer at={at} question={part} />;
  if (part.kind === 'whatif') return <WhatIfButton text={part.text} />;
  if (part.kind === 'question' && part.question.puzzle)
    return (
      <p>
        {t`Puzzle`} <code>{part.question.puzzle}</code>
      </p>
    );
  if (part.kind !== 'task')
    return <Question step={step} at={at} question={part.question} isAction={isAction} />;
  return (
    <div className="guide-task" data-action={isAction}>
      <h2>{t`Your turn`}</h2>
      <ProseHtml html={html} />
    </div>
  );
}

/** The HTML of each part, or '' for parts that aren't prose. */
function useTexts(intro: string, { parts }: LabStep): readonly string[] {
  const isForeign = useLab((s) => s.isForeign);
  const isExam = useLab((s) => s.lab.isExam);
  const format = useLab((s) => s.lab.format);
  const language = useLanguage();
  return useMemo(() => {
    const texts = parts.map((part) =>
      'markdown' in part && part.kind !== 'open' ? part.markdown : '',
    );
    const html = [intro, ...texts].map((text) => htmlOf(text, { isForeign, format }));
    return isExam ? html : explainWords(html, language);
  }, [intro, parts, isForeign, format, isExam, language]);
}

export function StepHelp({ lab, step, progress }: Props) {
  return (
    <>
      <RealScripts step={step} />
      {step.show?.download && <TakeHome path={step.show.download} />}
      <Hints step={step} key={step.title} />
      {step === experimentStep(lab) && isOver(step, progress) && (
        <ExperimentCard lab={lab} isStep={isExperimentOnly(lab, step)} />
      )}
      {lab.path === 'challenges' && step === lab.steps.at(-1) && (
        <Score lab={lab} progress={progress} />
      )}
    </>
  );
}
