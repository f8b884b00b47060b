/** All answers to one open question on one screen, each with its points and comment. */
import { memo, useEffect, useRef, type KeyboardEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { numberedTitle, type Column } from '../../../labs/class/index.ts';
import * as gradebook from '../../../labs/gradebook/index.ts';
import type { BookPage, BookRow, OpenStep } from '../../../labs/gradebook/index.ts';
import { groupBy } from '../../../model/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { useLanguage } from '../../kit/language.ts';
import { useGradeWords } from '../grid/grade-words.ts';
import { book } from './book-store.ts';
import { Button, Field, PointsField } from './controls.tsx';
import './written-answers.css';

interface Props {
  readonly page: BookPage;
  readonly columns: readonly Column[];
  readonly open: OpenStep;
}

interface ScreenProps extends Props {
  /** Shows another question, or without one the grid. */
  readonly onShow: (step: number | undefined) => void;
}

const POINTS = '[data-points] input';

/** The button that opens the screen, at the first question with answers to grade. */
export function WrittenButton({ page, onShow }: Pick<ScreenProps, 'page' | 'onShow'>) {
  const steps = gradebook.openStepsOf(page.assignment).map(({ step }) => step);
  const waiting = steps.flatMap((step) =>
    page.rows.flatMap(({ cells }) => (gradebook.awaitsPoints(cells[step]!) ? step : [])),
  );
  if (steps.length === 0 || page.rows.length === 0) return null;
  return waiting.length > 0 ? (
    <Button isPrimary onClick={() => onShow(waiting[0])}>
      {t`Grade written answers (${waiting.length})`}
    </Button>
  ) : (
    <Button onClick={() => onShow(steps[0])}>{t`Review written answers`}</Button>
  );
}

export function WrittenAnswers({ onShow, ...props }: ScreenProps) {
  const { page, open } = props;
  const { step } = open;
  const screen = useRef<HTMLElement>(null);
  const answered = page.rows.filter(({ cells }) => cells[step]!.written);
  const silent = page.rows.filter(
    ({ cells, earned }) => !cells[step]!.written && earned[step] === 0,
  );
  const variations = groupBy(answered, ({ cells }) => cells[step]!.written!.variation);
  useEffect(() => {
    const find = (selector: string) => screen.current!.querySelector<HTMLElement>(selector);
    enter(find(`[data-waits='true'] ${POINTS}`) ?? find(POINTS) ?? find('button'));
  }, []);
  return (
    <section className="written-screen" aria-label={t`Written answers`} ref={screen}>
      <Header {...props} answered={answered} onShow={onShow} />
      <div className="written-list" onKeyDown={moveOnEnter}>
        {[...variations].map(([variation, rows]) => (
          <div key={variation} className="written-group">
            <Asked {...props} variation={variation} hasSample />
            <ul>
              {rows.map((row) => (
                <Line key={row.id} page={page} row={row} step={step} />
              ))}
            </ul>
          </div>
        ))}
        {answered.length === 0 && <Asked {...props} variation={1} hasSample />}
        {silent.length > 0 && (
          <p>{t`No answer, so 0 points: ${silent.map(({ name }) => name).join(', ')}`}</p>
        )}
      </div>
    </section>
  );
}

function Header(props: ScreenProps & { readonly answered: readonly BookRow[] }) {
  const { page, columns, open, answered, onShow } = props;
  const words = useGradeWords(columns);
  const steps = gradebook.openStepsOf(page.assignment);
  const graded = answered.filter(({ cells }) => !gradebook.awaitsPoints(cells[open.step]!));
  const next = steps[steps.indexOf(open) + 1];
  return (
    <header className="class-row">
      <h1>{numberedTitle(columns, open.step, words)}</h1>
      <span role="status">{t`Graded: ${graded.length} of ${answered.length}`}</span>
      <small>{t`Enter saves, and goes to the next answer. Shift+Enter goes back.`}</small>
      {steps.length > 1 && (
        <Button onClick={() => onShow((next ?? steps[0]!).step)}>{t`Next question`}</Button>
      )}
      <Button onClick={() => onShow(undefined)}>{t`Back to the grades`}</Button>
    </header>
  );
}

function enter(field: HTMLElement | null | undefined): void {
  field?.focus({ preventScroll: true });
  if (field instanceof HTMLInputElement) field.select();
  field?.closest('li')?.scrollIntoView({ block: 'nearest' });
}

function moveOnEnter({ key, shiftKey, target, currentTarget, nativeEvent }: KeyboardEvent): void {
  if (key !== 'Enter' || nativeEvent.isComposing || !(target instanceof HTMLInputElement)) return;
  const fields = [...currentTarget.querySelectorAll<HTMLElement>(POINTS)];
  const own = fields.indexOf(target.closest('li')!.querySelector(POINTS)!);
  const onward = currentTarget.parentElement!.querySelector<HTMLElement>('header button');
  // The field has just tried to save, and shows the outcome once React has drawn it.
  queueMicrotask(() => {
    if (target.getAttribute('aria-invalid') !== 'true')
      enter(shiftKey ? fields[own - 1] : (fields[own + 1] ?? onward));
  });
  // A button that gets the focus must not get the rest of this keystroke.
  nativeEvent.preventDefault();
}

function Asked(props: Props & { readonly variation: number; readonly hasSample?: true }) {
  const { columns, open, variation, hasSample } = props;
  const words = useGradeWords(columns);
  const { markdown = '', sample = '' } = open.questionIn(variation) ?? {};
  const textOf = (text: string) =>
    gradebook.paragraphsIn(text, (each) => words.passage(columns[open.step]!, each));
  return (
    <div className="written-asked">
      <p>
        <CodeText text={textOf(markdown)} />
      </p>
      {hasSample && sample !== '' && (
        <>
          <h2>{t`Sample answer`}</h2>
          <p>
            <CodeText text={textOf(sample)} />
          </p>
        </>
      )}
    </div>
  );
}

interface RowProps {
  readonly page: BookPage;
  readonly row: BookRow;
  readonly step: number;
}

/** Rows are derived again after every change, so a line is compared by what it shows and saves. */
const factsOf = ({ page, row, step }: RowProps) =>
  JSON.stringify([row.name, row.cells[step], row.earned[step], row.correction, page.stepPoints]);

const Line = memo(
  function Line(props: RowProps) {
    useLanguage();
    const { row, step } = props;
    return (
      <li data-waits={gradebook.awaitsPoints(row.cells[step]!)}>
        <bdi translate="no">{row.name}</bdi>
        <Answer {...props} />
        <div role="group" aria-label={row.name}>
          <Points {...props} />
          <StepComment {...props} />
        </div>
      </li>
    );
  },
  (before, now) => factsOf(before) === factsOf(now),
);

function Answer({ row, step }: RowProps) {
  const changed = row.outdated.find((each) => each.step === step);
  return (
    <div className="written-text">
      <blockquote dir="auto" translate="no">
        {row.cells[step]!.written!.text}
      </blockquote>
      {changed && (
        <small>{t`This is a new answer. Points for the earlier one: ${gradebook.pointsText(changed.corrected)}`}</small>
      )}
    </div>
  );
}

function Points({ page, row, step }: RowProps) {
  const max = page.stepPoints[step]!;
  return (
    <PointsField
      label={t`Points (0 to ${max})`}
      value={row.earned[step]}
      fallback={undefined}
      max={max}
      onSave={(points) => gradebook.correct(book, page, row, step, points)}
    />
  );
}

function StepComment({ page, row, step }: RowProps) {
  return (
    <Field
      label={t`Comment on this answer`}
      value={row.correction?.comments[step] ?? ''}
      onSave={(text) => gradebook.comment(book, page, row, text, step)}
    />
  );
}

/** One student's answer, for that student's panel. */
export function StudentWritten({ columns, ...props }: RowProps & Pick<Props, 'columns'>) {
  const { page, row, step } = props;
  const { written } = row.cells[step]!;
  const open = gradebook.openStepsOf(page.assignment).find((each) => each.step === step);
  if (!written || !open) return null;
  return (
    <div className="book-question" key={`${row.id} ${step}`}>
      <Asked page={page} columns={columns} open={open} variation={written.variation} />
      <Answer {...props} />
      <StepComment {...props} />
    </div>
  );
}
