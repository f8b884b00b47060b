/**
 * A question or a prediction. The learner chooses an answer and confirms it. A question is checked at once, and
 * can be tried again. A prediction is final, and gets its verdict once the cluster has shown the outcome.
 */
import { useEffect, useRef, useState, type FormEvent } from 'react';
import { rich } from '../../kit/language.ts';
import { localized, t, language } from '../../../i18n/index.ts';
import {
  ANSWER_MAX,
  isRightGiven,
  isTried,
  mistakesIn,
  predictionState,
  type GivenAnswer,
  type LabQuestion,
  type LabStep,
  type PredictionState,
} from '../../../labs/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { mayRun } from '../real-mode/allowed-scripts.ts';
import { Choices } from './Choices.tsx';
import { tryScript } from '../checks/hidden-shell.ts';
import { settled } from '../checks/lab-checks.ts';
import { answerQuestion, useLab } from '../../lab-state/lab-store.ts';
import { Prose } from '../text/Prose.tsx';
import './question.css';
import { scrollWithin } from '../steps/scroll-within.ts';

// It needs the catalog's index, which is too large to load with every lab.
const ReviewLink = lazyPart(() => import('./ReviewLink.tsx').then((m) => m.ReviewLink));
const PictureAnswer = lazyPart(() => import('./PictureAnswer.tsx').then((m) => m.PictureAnswer));

interface Props {
  readonly step: LabStep;
  /** The question's index among the step's parts. */
  readonly at: number;
  readonly question: LabQuestion;
}

type State = PredictionState | 'checking' | 'unchecked' | 'recorded';

const PREDICTION_STATUS: Partial<Record<State, string>> = localized(() => ({
  run: t`Now run the next command to find out.`,
  later: t`You’ll find out when you complete this step.`,
  waiting: t`Waiting for the result…`,
  'off-track': t`The command didn’t run as this step intends, so there’s no verdict yet. Check the earlier commands, and run it again. If that doesn’t help, reset the step.`,
  early: t`There’s no verdict until you’ve done the work above. Then run the command again.`,
  different: t`Your run went another way. Here’s what happens in the lab’s.`,
  unfounded: t`There’s no verdict yet, because the cluster isn’t in the state that this prediction assumes.`,
  unjudged: t`The cluster hasn’t reported the answer, so there’s no verdict.`,
  right: t`Your prediction was right.`,
  wrong: t`Surprise: it isn’t what you predicted.`,
}));
const QUESTION_STATUS: Partial<Record<State, string>> = localized(() => ({
  checking: t`Checking…`,
  unchecked: t`Your answer couldn’t be checked in time. Check it again.`,
  recorded: t`Your answer is recorded.`,
  right: t`Correct.`,
  wrong: t`Not quite. Try again.`,
}));

export function Question({ step, at, question, isAction }: Props & { readonly isAction: boolean }) {
  const isPrediction = step.parts[at]!.kind === 'prediction';
  const progress = useLab((s) => s.progress);
  const isAnswered = progress.answered.includes(at);
  const [draft, setDraft] = useState<GivenAnswer>(question.choices.length > 0 ? [] : '');
  const [attempt, setAttempt] = useState<State>('open');
  const predicted = usePrediction(step, at);
  const state = predicted || (isAnswered ? (question.sealed ? 'recorded' : 'right') : attempt);
  const answer = progress.given?.[at] ?? draft;
  const hasVerdict = state === 'right' || state === 'wrong';
  const [form, status] = useScrollToVerdict(hasVerdict || state === 'off-track');
  const change = (next: GivenAnswer) => {
    setDraft(next);
    setAttempt('open');
  };
  const confirm = async (click?: FormEvent) => {
    click?.preventDefault();
    setAttempt('checking');
    const isRight = await judge(question, draft);
    // Running the question's command takes time, and the learner may have moved on.
    if (!form.current) return;
    if (isRight === undefined && !isPrediction) return setAttempt('unchecked');
    setAttempt(isRight || isPrediction ? 'open' : 'wrong');
    // The fields are about to be disabled, which would drop the focus.
    if (click && (isRight || isPrediction)) status.current!.focus({ preventScroll: true });
    answerQuestion(at, { answer: draft, isRight: isRight === true });
  };
  // Running the command confirms the answer that was selected before.
  useOnRise(isPrediction && !question.sealed && isTried(step, progress, at), () => {
    if (!isAnswered && draft.length > 0) void confirm();
  });
  return (
    <form
      className="question"
      data-verdict={state}
      data-action={isAction}
      ref={form}
      onSubmit={(event) => void confirm(event)}
    >
      <fieldset disabled={isAnswered}>
        <Ask markdown={question.ask} isPrediction={isPrediction} />
        <Answer
          question={question}
          at={at}
          answer={answer}
          hasVerdict={hasVerdict}
          change={change}
        />
        <DigitsNote question={question} />
      </fieldset>
      <div className="question-status" role="status" tabIndex={-1} ref={status}>
        {state !== 'open' && <p>{(isPrediction ? PREDICTION_STATUS : QUESTION_STATUS)[state]}</p>}
        {state === 'different' && <LabAnswer question={question} />}
        {(hasVerdict || state === 'unjudged') && (
          <Feedback
            question={question}
            answer={answer}
            isAnswered={isAnswered}
            isWrong={state === 'wrong'}
          />
        )}
      </div>
      {!isAnswered && (
        <Submit isReady={draft.length > 0}>
          {isPrediction ? t`Confirm prediction` : submitLabel(question)}
        </Submit>
      )}
    </form>
  );
}

function Submit({ isReady, children }: { readonly isReady: boolean; readonly children: string }) {
  return (
    <button type="submit" disabled={!isReady} ref={isReady ? reveal : undefined}>
      {children}
    </button>
  );
}

/** Below a long list of choices, the button may be out of view. */
function reveal(button: HTMLElement | null): void {
  if (button) scrollWithin(button, button.closest('.guide-body')!);
}

/** Answers are checked against the English lab, which accepts "two" and "2 tasks", but not their translations. */
function DigitsNote({ question: { answers } }: Pick<Props, 'question'>) {
  const needsDigits = language() !== 'en' && answers.some((answer) => /^\d+$/.test(answer));
  return needsDigits && <p className="question-note">{t`Type only the number, in digits.`}</p>;
}

const submitLabel = ({ sealed }: LabQuestion) =>
  sealed ? t`Submit final answer` : t`Check answer`;

/** Brings a new verdict into view, since the learner may have scrolled on to the command. */
function useScrollToVerdict(hasVerdict: boolean) {
  const form = useRef<HTMLFormElement>(null);
  const status = useRef<HTMLDivElement>(null);
  useOnRise(hasVerdict, () => {
    const pane = form.current!.closest('.guide-body')!;
    for (const part of [form, status]) scrollWithin(part.current!, pane);
  });
  return [form, status] as const;
}

/** Calls `react` when a condition turns true, but not if it was true from the start. */
function useOnRise(isTrue: boolean, react: () => void): void {
  const wasTrue = useRef(isTrue);
  useEffect(() => {
    if (isTrue && !wasTrue.current) react();
    wasTrue.current = isTrue;
  });
}

/** Resolves to undefined if the question's command ran out of wall time. */
async function judge(question: LabQuestion, answer: GivenAnswer): Promise<boolean | undefined> {
  const { asks } = question;
  // An exam accepts any answer, and leaves the verdict to the grader.
  if (question.sealed || isRightGiven(question, answer)) return true;
  if (!asks || !mayRun(asks, useLab.getState().isForeign)) return false;
  const { stdout, isCutShort } = await tryScript(asks);
  return isRightGiven(question, answer, stdout) || (isCutShort ? undefined : false);
}

interface AnswerProps {
  readonly answer: GivenAnswer;
  readonly change: (answer: GivenAnswer) => void;
}

function Ask({
  markdown,
  isPrediction,
}: {
  readonly markdown: string;
  readonly isPrediction: boolean;
}) {
  return (
    <legend>
      {isPrediction && <span className="question-kind">{t`Predict`}</span>}
      <Prose markdown={markdown} />
    </legend>
  );
}

function Answer(props: AnswerProps & Omit<Props, 'step'> & { readonly hasVerdict: boolean }) {
  const { question, at, answer, hasVerdict, change } = props;
  const isAnswered = useLab((s) => s.progress.answered.includes(at));
  const right = useLab((s) => (hasVerdict ? s.progress.found?.[at] : undefined));
  if (question.choices.length > 0)
    return <Choices {...props} isSolved={isAnswered && hasVerdict} />;
  if (!question.click) return <TypedAnswer answer={answer} change={change} />;
  return (
    <PictureAnswer
      target={question.click}
      answer={String(answer)}
      isAnswered={isAnswered}
      right={right}
      change={change}
    />
  );
}

export function TypedAnswer({ answer, change }: AnswerProps) {
  return (
    <input
      type="text"
      aria-label={t`Your answer`}
      value={typeof answer === 'string' ? answer : ''}
      maxLength={ANSWER_MAX}
      autoComplete="off"
      spellCheck={false}
      onChange={(event) => change(event.target.value)}
    />
  );
}

interface FeedbackProps {
  readonly question: LabQuestion;
  readonly answer: GivenAnswer;
  /** False while the learner can try again, when the explanation would give the answer away. */
  readonly isAnswered: boolean;
  readonly isWrong: boolean;
}

export function Feedback({ question, answer, isAnswered, isWrong }: FeedbackProps) {
  const { choices, answers, after, see } = question;
  const picked =
    typeof answer === 'string'
      ? mistakesIn(question, answer)
      : choices.filter((_, i) => answer.includes(i));
  return (
    <>
      {picked.map(
        ({ text, why, isRight }) =>
          why && isRight !== isWrong && <Prose key={text} markdown={why} />,
      )}
      {isAnswered && isWrong && answers.length > 0 && (
        <p className="question-note">{rich`The answer is ${<code>{answers[0]}</code>}.`}</p>
      )}
      {isAnswered && after !== '' && <Prose markdown={after} />}
      {isWrong && see && <ReviewLink {...see} />}
    </>
  );
}

/** The lab's answer and its explanation, without a verdict on the learner's. */
function LabAnswer({ question: { choices, answers, after } }: Pick<Props, 'question'>) {
  const right = choices.filter(({ isRight }) => isRight).flatMap(({ text, why }) => [text, why]);
  return [...right, answers[0], after].map((text) => text && <Prose key={text} markdown={text} />);
}

/** A command's trace arrives after its output. Until then, even the right command seems to be off track. */
const TRACE_LAG_MS = 1000;

/** The state of a prediction, or false for another kind of question. */
function usePrediction(step: Props['step'], at: number) {
  const progress = useLab((s) => s.progress);
  const isPrediction = step.parts[at]!.kind === 'prediction';
  const state = useCluster((s) => isPrediction && predictionState(step, progress, at, s.clock.now));
  const [isJudged, setJudged] = useState(state === 'off-track');
  if (isJudged && state !== 'off-track') setJudged(false);
  useEffect(() => {
    if (state !== 'off-track') return undefined;
    let isCurrent = true;
    // On a slow computer, the trace or the guide's reading of it takes longer still.
    const judge = async () => {
      await syncState();
      await settled();
      if (isCurrent) setJudged(true);
    };
    const timer = setTimeout(() => void judge(), TRACE_LAG_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [state]);
  return state === 'off-track' && !isJudged ? 'waiting' : state;
}
