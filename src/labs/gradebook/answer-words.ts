/** Questions, answers and keys as plain text. `passage` translates what the lab's author wrote. */
import { t } from '../../i18n/index.ts';
import type { Assignment, Cell, StudentAnswer } from '../class/index.ts';
import { passageText } from '../format/passage-text.ts';
import type { LabQuestion } from '../lab/lab.ts';
import { counts, questionFor } from './rulings.ts';

type Passage = (text: string) => string;
const asWritten: Passage = (text) => text;

export const askText = ({ ask }: LabQuestion, passage = asWritten): string =>
  passageText(
    ask
      .split(/\n{2,}/)
      .map(passage)
      .join(' '),
  );

export function valueText(
  { choices }: LabQuestion,
  value: StudentAnswer['value'],
  passage = asWritten,
): string {
  if (typeof value === 'string') return value;
  return value.map((i) => passageText(passage(choices[i]?.text ?? ''))).join(' + ');
}

export function keyText(question: LabQuestion, passage = asWritten): string {
  const { choices, answers, asks } = question;
  const right = choices.flatMap(({ isRight }, i) => (isRight ? i : []));
  if (right.length > 0) return valueText(question, right, passage);
  return [...answers, ...(asks ? [t`the output of ${asks.text}`] : [])].join(' | ');
}

export function verdictText(answer: StudentAnswer): string {
  if (answer.isOverruled)
    return counts(answer) ? t`accepted by the teacher` : t`withdrawn by the teacher`;
  return answer.isRight ? t`right` : t`wrong`;
}

/** One student's answers in a graded step. */
export function answersIn(assignment: Assignment, step: number, cell: Cell, passage = asWritten) {
  return (cell.quiz?.answers ?? []).flatMap((answer) => {
    const question = questionFor(assignment, step, answer);
    if (!question) return [];
    return {
      answer,
      ask: askText(question, passage),
      text: answer.typed ?? valueText(question, answer.value, passage),
      key: answer.key || keyText(question, passage),
    };
  });
}
