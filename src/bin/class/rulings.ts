/** The answers in the report of `drydock grade`, and the flags that rule on them. */
import * as gradebook from '../../labs/gradebook/index.ts';
import { plainAnswer } from '../../labs/lab/answers.ts';
import { UsageError } from './command.ts';

/** The lines about one graded step. */
export const tallyLines = ({ assignment, rows }: gradebook.BookPage, step: number): string[] =>
  gradebook.talliesOf(assignment, rows, step).flatMap(({ question, answers }) => [
    `Question ${answers[0]!.question + 1}: ${gradebook.askText(question)}`,
    `  Key: ${gradebook.keyText(question)}`,
    ...answers.map((answer) => {
      const text = gradebook.valueText(question, answer.value);
      return `  ${answer.names.length} answered "${text}": ${gradebook.verdictText(answer)}`;
    }),
  ]);

/** Applies a flag such as `4=2377/tcp`, or `4.2=Two` for the second question of step 4. */
export function applyRuling(
  book: gradebook.Gradebook,
  { assignment, rows }: gradebook.BookPage,
  flag: string,
  shouldCount: boolean,
): void {
  const [, step, number, text] = /^(\d+)(?:\.(\d+))?=(.+)$/s.exec(flag) ?? [];
  if (text === undefined) throw new UsageError(`invalid answer "${flag}": expected STEP=ANSWER`);
  const found = gradebook
    .talliesOf(assignment, rows, Number(step) - 1)
    .flatMap(({ question, answers }) =>
      answers.filter(
        ({ value }) => plainAnswer(gradebook.valueText(question, value)) === plainAnswer(text),
      ),
    )
    .filter(({ question }) => number === undefined || question === Number(number) - 1);
  if (found.length === 0) {
    const cells = rows.flatMap((row) => row.cells[Number(step) - 1] ?? []);
    throw new Error(
      cells.some((cell) => gradebook.lacksAttempts(assignment, cell))
        ? `No recorded answer in step ${step} is "${text}". Some work is from an earlier release, which didn't record every attempt.`
        : `Nobody answered "${text}" in step ${step}.`,
    );
  }
  if (found.some(({ question }) => question !== found[0]!.question))
    throw new Error(
      `Several questions of step ${step} got this answer. Name one, as in ${step}.1=${text}.`,
    );
  // Another variation's key may be this variation's wrong answer.
  if (found.some(({ variation }) => variation !== found[0]!.variation))
    throw new Error(
      `Several variations of step ${step} got this answer. Rule on it in the teacher's page.`,
    );
  for (const answer of found) gradebook.rule(book, assignment.id, answer, shouldCount);
}
