/** A second try at the predictions that the learner got wrong. It changes no grade. */
import { useState, type FormEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { isRightGiven, labText, type GivenAnswer, type Lab } from '../../../labs/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { Choices } from '../questions/Choices.tsx';
import { Prose } from '../text/Prose.tsx';
import { Feedback, TypedAnswer } from '../questions/Question.tsx';
import { missedPredictions, type Missed } from './missed.ts';
import './practice.css';

export function AskAgain({ lab }: { readonly lab: Lab }) {
  const visited = useLab((s) => s.visited);
  const [at, setAt] = useState(0);
  const missed = missedPredictions(lab, Object.values(visited));
  if (!missed[at]) return null;
  return (
    <section className="ask-again" aria-label={t`Predictions to try again`}>
      <h2>{t`Predictions to try again`}</h2>
      <SecondTry
        key={at}
        {...missed[at]}
        isFocused={at > 0}
        next={at + 1 < missed.length ? () => setAt(at + 1) : undefined}
      />
    </section>
  );
}

interface Props extends Missed {
  readonly isFocused: boolean;
  readonly next: (() => void) | undefined;
}

const focusField = (form: HTMLFormElement | null) => form?.querySelector('input')?.focus();

function SecondTry({ step, question, commands, isFocused, next }: Props) {
  const hasChoices = question.choices.length > 0;
  const [answer, setAnswer] = useState<GivenAnswer>(hasChoices ? [] : '');
  const [verdict, setVerdict] = useState<'right' | 'wrong'>();
  const isRight = verdict === 'right';
  const change = (changed: GivenAnswer) => {
    setAnswer(changed);
    setVerdict(undefined);
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isRight) next?.();
    else setVerdict(isRightGiven(question, answer) ? 'right' : 'wrong');
  };
  return (
    <form
      className="question"
      data-verdict={verdict ?? 'open'}
      ref={isFocused ? focusField : undefined}
      onSubmit={submit}
    >
      <fieldset disabled={isRight}>
        <legend>
          <span className="question-kind">{labText(step.title)}</span>
          <Prose markdown={question.ask} />
          {commands.length > 0 && <pre translate="no">{commands.join('\n')}</pre>}
        </legend>
        {hasChoices ? (
          <Choices
            question={question}
            answer={answer}
            hasVerdict={verdict !== undefined}
            isSolved={isRight}
            change={change}
          />
        ) : (
          <TypedAnswer answer={answer} change={change} />
        )}
      </fieldset>
      <div className="question-status" role="status">
        {verdict && (
          <>
            <p>{isRight ? t`Correct.` : t`Not quite. Try again.`}</p>
            {/* A typed answer can't be found by elimination, so a wrong one gets the explanation too. */}
            <Feedback
              question={question}
              answer={answer}
              isAnswered={isRight || !hasChoices}
              isWrong={!isRight}
            />
          </>
        )}
      </div>
      {(!isRight || next) && (
        <button type="submit" disabled={answer.length === 0}>
          {isRight ? t`Next question` : t`Check answer`}
        </button>
      )}
    </form>
  );
}
