/** The choices of a question. Picking one doesn't submit it, so the arrow keys can move through them. */
import { Check, X } from 'lucide-react';
import { useId } from 'react';
import { t } from '../../../i18n/index.ts';
import type { GivenAnswer, LabQuestion } from '../../../labs/index.ts';
import { Prose } from '../text/Prose.tsx';

interface Props {
  readonly question: LabQuestion;
  readonly answer: GivenAnswer;
  /** Marks the picked choices that are wrong. */
  readonly hasVerdict: boolean;
  /** Also marks the right choices. */
  readonly isSolved: boolean;
  readonly change: (answer: GivenAnswer) => void;
}

export function Choices({
  question: { choices, sealed },
  answer,
  hasVerdict,
  isSolved,
  change,
}: Props) {
  const name = useId();
  const picked = typeof answer === 'string' ? [] : answer;
  const isSingle = sealed === 'one' || choices.filter(({ isRight }) => isRight).length === 1;
  const toggled = (i: number) =>
    picked.includes(i) ? picked.filter((other) => other !== i) : [...picked, i];
  return choices.map(({ text, isRight }, i) => {
    const isPicked = picked.includes(i);
    const mark = isRight ? isSolved && 'right' : hasVerdict && isPicked && 'wrong';
    return (
      <label key={i} className="question-choice" data-mark={mark || undefined}>
        <input
          type={isSingle ? 'radio' : 'checkbox'}
          name={name}
          checked={isPicked}
          onChange={() => change(isSingle ? [i] : toggled(i))}
        />
        {mark && (isRight ? <Check size={18} aria-hidden /> : <X size={18} aria-hidden />)}
        <Prose markdown={text} />
        {mark && <span className="visually-hidden">{isRight ? t`Correct.` : t`Wrong.`}</span>}
        {mark && isPicked && <small>{t`your answer`}</small>}
      </label>
    );
  });
}
