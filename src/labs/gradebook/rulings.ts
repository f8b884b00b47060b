/**
 * The class's answers to each question, and the teacher's rulings on them. A ruling applies to the whole class.
 */
import { groupBy } from '../../model/index.ts';
import { NO_ANSWER, writtenQuestions, WRONG_ANSWER } from '../class/index.ts';
import type { Assignment, Cell, ClassAnswer, Row, StudentAnswer, Verdict } from '../class/index.ts';
import type { LabQuestion } from '../lab/lab.ts';
import type { Gradebook } from './book.ts';
import { answerKey, rulingId, type Ruling } from './records.ts';

/** Whether an answer counts as right, after the teacher's ruling. */
export const counts = ({ isRight, isOverruled = false }: StudentAnswer): boolean =>
  isRight !== isOverruled;

/** Whether the student may have tried again after a wrong answer, in a release that didn't record that. */
export const lacksAttempts = ({ exam }: Assignment, { quiz }: Cell): boolean =>
  !exam && !!quiz && !quiz.hasAllAttempts && quiz.answers.some(({ isRight }) => !isRight);

/** Applies the rulings on one step to a student's result. */
export function ruled(cell: Cell, rulings: readonly Ruling[]): Cell {
  const { quiz } = cell;
  if (!quiz || rulings.length === 0 || cell.state === 'ungraded') return cell;
  const keys = new Set(rulings.map(answerKey));
  const answers = quiz.answers.map((each) => ({ ...each, isOverruled: keys.has(answerKey(each)) }));
  if (!answers.some(({ isOverruled }) => isOverruled)) return cell;
  const firsts = answers.filter(({ question }, i) => question !== answers[i - 1]?.question);
  const right = new Set(answers.filter(counts).map(({ question }) => question)).size;
  const isMet = quiz.rest.state === 'passed' || quiz.rest.state === 'assisted';
  const { state, failing }: Verdict =
    isMet && right < quiz.questions
      ? { state: 'failed', failing: right < firsts.length ? WRONG_ANSWER : NO_ANSWER }
      : quiz.rest;
  const misses = firsts.filter((each) => !counts(each)).length;
  return { ...cell, state, failing, misses, quiz: { ...quiz, answers } };
}

/** Makes an answer count, or not, for everyone who gave it. */
export function rule(book: Gradebook, of: string, answer: Ruling, shouldCount: boolean): void {
  const { step, question, variation, value, isRight } = answer;
  const ruling = { step, question, variation, value, isRight };
  const isUndone = shouldCount === isRight;
  book.putSetting({ kind: 'ruling', of, id: rulingId(ruling), ruling, isUndone });
}

/** The questions of a graded step, as the teacher wrote them. */
export function questionsAt({ labs }: Assignment, step: number, variation = 1): LabQuestion[] {
  const steps = labs.flatMap(({ files, counted }) => counted.map((index) => ({ files, index })));
  const { files, index } = steps[step]!;
  return writtenQuestions(files, variation)[index]!;
}

/** An answer with the students who gave it. */
interface Tallied extends Ruling, Pick<StudentAnswer, 'isOverruled'> {
  readonly names: string[];
}

interface Tally {
  readonly question: LabQuestion;
  /** The most common answer comes first. */
  readonly answers: readonly Tallied[];
}

/** One tally for each question of a graded step that somebody answered, and for each of its variations. */
export function talliesOf(assignment: Assignment, rows: readonly Row[], step: number): Tally[] {
  const all = new Map<string, Tallied>();
  for (const { name, cells } of rows) {
    // Two attempts can be one answer once the student's own names and ports are replaced.
    const own = new Map(cells[step]?.quiz?.answers.map((answer) => [answerKey(answer), answer]));
    for (const [key, answer] of own) {
      if (!all.has(key)) all.set(key, { ...answer, step, names: [] });
      all.get(key)!.names.push(name);
    }
  }
  const sorted = [...all.values()].sort(
    (a, b) =>
      a.question - b.question || a.variation - b.variation || b.names.length - a.names.length,
  );
  const asked = groupBy(sorted, ({ question, variation }) => `${question} ${variation}`);
  return [...asked.values()].flatMap((answers) => {
    const question = questionFor(assignment, step, answers[0]!);
    return question ? { question, answers } : [];
  });
}

/** Undefined if a correction has removed the answer's variation. */
export function questionFor(assignment: Assignment, step: number, answer: ClassAnswer) {
  try {
    return questionsAt(assignment, step, answer.variation)[answer.question];
  } catch {
    return undefined;
  }
}
