/**
 * A step's questions with their keys and answers. Accepting or withdrawing an answer applies to the whole class.
 */
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Cell, Column, StudentAnswer } from '../../../labs/class/index.ts';
import * as gradebook from '../../../labs/gradebook/index.ts';
import { groupBy } from '../../../model/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { rich } from '../../kit/language.ts';
import { useGradeWords } from '../grid/grade-words.ts';
import { studentCount } from '../grid/words.ts';
import { book } from './book-store.ts';

interface Props {
  readonly page: gradebook.BookPage;
  readonly columns: readonly Column[];
  /** The index of the step's column. */
  readonly step: number;
}

/** The tally of the whole class. */
export function ClassAnswers({
  page: { assignment, rows },
  step,
  passage,
}: Omit<Props, 'columns'> & { readonly passage: (text: string) => string }) {
  return gradebook.talliesOf(assignment, rows, step).map(({ question, answers }, i) => (
    <Question
      key={i}
      ask={gradebook.askText(question, passage)}
      answerKey={gradebook.keyText(question, passage)}
    >
      {answers.map((answer) => (
        <Answer
          key={`${answer.isRight} ${String(answer.value)}`}
          of={assignment.id}
          step={step}
          answer={answer}
          text={gradebook.valueText(question, answer.value, passage)}
          names={answer.names}
        />
      ))}
    </Question>
  ));
}

/** One student's answers. */
export function StudentAnswers({
  page: { assignment },
  columns,
  step,
  cell,
}: Props & { readonly cell: Cell }) {
  const words = useGradeWords(columns);
  const given = gradebook.answersIn(assignment, step, cell, (text) =>
    words.passage(columns[step]!, text),
  );
  return [...groupBy(given, ({ answer }) => answer.question)].map(([number, own]) => (
    <Question key={number} ask={own[0]!.ask} answerKey={own[0]!.key}>
      {own.map(({ answer, text }, i) => (
        <Answer key={i} of={assignment.id} step={step} answer={answer} text={text} />
      ))}
    </Question>
  ));
}

interface QuestionProps {
  readonly ask: string;
  readonly answerKey: string;
  readonly children: ReactNode;
}

function Question({ ask, answerKey, children }: QuestionProps) {
  return (
    <div className="book-question">
      <p>
        <CodeText text={ask} />
      </p>
      <small>{rich`Key: ${(
        <bdi>
          <CodeText text={answerKey} />
        </bdi>
      )}`}</small>
      <ul>{children}</ul>
    </div>
  );
}

interface AnswerProps {
  readonly of: string;
  readonly step: number;
  readonly answer: StudentAnswer;
  readonly text: string;
  /** In a tally, the students who gave this answer. */
  readonly names?: readonly string[];
}

function Answer({ of, step, answer, text, names }: AnswerProps) {
  const counts = gradebook.counts(answer);
  const Icon = counts ? Check : X;
  const action = answer.isOverruled ? t`Undo` : counts ? t`Withdraw` : t`Accept`;
  const effect = counts
    ? t`Count “${text}” as wrong for the whole class`
    : t`Count “${text}” as right for the whole class`;
  return (
    <li data-counts={counts}>
      <Icon size={14} aria-hidden />
      <span>
        {typeof answer.value === 'string' ? (
          <bdi translate="no">{text}</bdi>
        ) : (
          <CodeText text={text} />
        )}
        <small title={names?.join(', ')}>
          {names && `${studentCount(names.length)} · `}
          {gradebook.verdictText(answer)}
        </small>
      </span>
      <button
        type="button"
        className="class-link"
        title={effect}
        onClick={() => gradebook.rule(book, of, { ...answer, step }, !counts)}
      >
        {names || answer.isOverruled ? action : counts ? t`Withdraw for all` : t`Accept for all`}
        <span className="visually-hidden">: {text}</span>
      </button>
    </li>
  );
}
