/** The questions that keep students from a total: who handed in a file, and whether a correction still applies. */
import type { ReactNode } from 'react';
import { dateLocale, t } from '../../../i18n/index.ts';
import { STATE_LABELS } from '../../../labs/class/index.ts';
import {
  answerAuthor,
  answerNamesakes,
  correct,
  pointsText,
} from '../../../labs/gradebook/index.ts';
import type { BookPage, BookRow, Outdated } from '../../../labs/gradebook/index.ts';
import { book } from './book-store.ts';
import { Button } from './controls.tsx';
import { useIsReplaying } from './replays.ts';

interface Props {
  readonly page: BookPage;
  readonly row: BookRow;
}

export function Questions({ pages }: { readonly pages: readonly BookPage[] }) {
  // A replay may yet show that one submission continues the other.
  const isReplaying = useIsReplaying();
  const questions = pages.flatMap((page) =>
    page.rows.flatMap((row) => {
      const key = `${page.assignment.id} ${row.id}`;
      const changed = row.outdated.map((each) => (
        <Changed key={`${key} ${each.step}`} page={page} row={row} outdated={each} />
      ));
      if (row.otherAuthor !== undefined)
        return [<Renamed key={key} page={page} row={row} />, ...changed];
      return row.asksAbout === undefined || isReplaying
        ? changed
        : [<Namesakes key={key} page={page} row={row} />, ...changed];
    }),
  );
  if (questions.length === 0) return null;
  return (
    <section className="book-notice" aria-label={t`Decide what counts`}>
      <h2>{t`Decide what counts`}</h2>
      {questions}
    </section>
  );
}

function Question({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  return (
    <div role="group" aria-label={text}>
      <p>{text}</p>
      <div className="class-row">{children}</div>
    </div>
  );
}

const timeOf = ({ upload }: BookRow) => new Date(upload.submission!.handedIn);

function Namesakes({ page: { assignment, possible, rows }, row }: Props) {
  const { id, title } = assignment;
  const { name } = row;
  const pair = [row, rows.find((each) => each.id === row.asksAbout)!];
  const [earlier, later] = pair.sort((a, b) => +timeOf(a) - +timeOf(b)) as [BookRow, BookRow];
  const about = (own: BookRow) => {
    const time = timeOf(own).toLocaleString(dateLocale(), {
      dateStyle: 'medium',
      timeStyle: 'short',
    });
    return `${pointsText(own.points)}/${pointsText(possible)}, ${time}`;
  };
  return (
    <Question
      text={t`${name} (${title}): two submissions have this name, and the later one doesn’t continue the earlier one. Is it the same student?`}
    >
      <Button
        onClick={() => answerNamesakes(book, id, [later, earlier], true)}
      >{t`Yes, count the later one (${about(later)})`}</Button>
      <Button
        onClick={() => answerNamesakes(book, id, [earlier, later], true)}
      >{t`Yes, count the earlier one (${about(earlier)})`}</Button>
      <Button
        onClick={() => answerNamesakes(book, id, [earlier, later], false)}
      >{t`No, two students`}</Button>
    </Question>
  );
}

function Renamed({ page, row }: Props) {
  const { title } = page.assignment;
  const { name, otherAuthor: author, uploader } = row;
  const deny = () => {
    answerAuthor(book, row, false);
    if (uploader) correct(book, page, row, undefined, 0);
  };
  return (
    <Question
      text={t`${name} (${title}): the work was started under the name “${author}”. Is it the same student?`}
    >
      <Button onClick={() => answerAuthor(book, row, true)}>{t`Yes, count it for ${name}`}</Button>
      <Button onClick={deny}>
        {uploader ? t`No, give 0 points` : t`No, count it for ${author}`}
      </Button>
    </Question>
  );
}

function Changed({ page, row, outdated }: Props & { readonly outdated: Outdated }) {
  const { step, corrected, earned } = outdated;
  const { title } = page.assignment;
  const { name } = row;
  const number = (step ?? 0) + 1;
  const result = STATE_LABELS[row.cells[step ?? 0]!.state];
  const comment = row.correction?.comment;
  // A new written answer is graded on its own screen.
  if (step !== undefined && row.cells[step]!.written)
    return (
      <p>{t`${name} (${title}): the written answer in graded step ${number} has changed, so it needs points again.`}</p>
    );
  return (
    <Question
      text={
        step === undefined
          ? t`${name} (${title}): the results have changed since you corrected the total.`
          : t`${name} (${title}): since you corrected graded step ${number}, its result has changed to “${result}”.`
      }
    >
      <Button
        onClick={() => correct(book, page, row, step, undefined)}
      >{t`Use the new result (${pointsText(earned)})`}</Button>
      <Button
        onClick={() => correct(book, page, row, step, corrected)}
      >{t`Keep my correction (${pointsText(corrected)})`}</Button>
      {comment && <span>{t`Your comment stays: “${comment}”`}</span>}
    </Question>
  );
}
