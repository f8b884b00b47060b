/** Feedback pages: one self-contained HTML file for each student. A page never names another student. */
import { language, t, translated } from '../../i18n/index.ts';
import { savedText } from '../../model/why/saved.ts';
import {
  assignedColumns,
  fileName,
  numberedTitle,
  SAVED_WORDS,
  STATE_LABELS,
  type Assignment,
  type Column,
  type GradeWords,
} from '../class/index.ts';
import { escapeHtml } from '../format/markdown-html.ts';
import { answersIn, verdictText } from './answer-words.ts';
import { sumOf } from './points.ts';
import type { BookPage, BookRow } from './rows.ts';
import type { Student } from './students.ts';
import { flagText, pointsText } from './words.ts';
import { openStepsOf, paragraphsIn } from './written.ts';

// untranslated: CSS
const STYLE = `
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
body { max-inline-size: 52rem; margin: 2rem auto; padding-inline: 1rem; }
table { inline-size: 100%; border-collapse: collapse; }
th, td {
  padding: 0.4rem;
  border-block-end: 1px solid #8886;
  text-align: start;
  vertical-align: top;
}
td:last-child { white-space: nowrap; }
td p, pre { margin-block: 0.3rem 0; font-size: 0.875rem; }
pre, blockquote { white-space: pre-wrap; overflow-wrap: anywhere; }
blockquote { margin-inline: 0; padding-inline-start: 1rem; border-inline-start: 3px solid #888; }`;

/** An element with text, or nothing if there is no text. */
const tag = (name: string, text: string | false | undefined) =>
  text ? `<${name}>${escapeHtml(text)}</${name}>` : '';

/** Returns the pages by file name. */
export function feedbackPages(
  pages: readonly BookPage[],
  students: readonly Student[],
  words = SAVED_WORDS,
): Map<string, string> {
  const columns = pages.map(({ assignment }) => assignedColumns(assignment));
  // An assignment that nobody has handed in may not be due yet.
  const graded = pages.filter(({ rows }) => rows.length > 0);
  const possible = sumOf(graded.map((page) => page.possible));
  const taken = new Map<string, number>();
  const files = students.map(({ name, rows, total }) => {
    const html = [
      `<!doctype html><html lang="${language()}"><meta charset="utf-8"><meta name="viewport" content="width=device-width">`,
      tag('title', t`Feedback for ${name}`),
      `<style>${STYLE}</style>`,
      tag('h1', t`Feedback for ${name}`),
      tag('p', total !== undefined && t`Total points: ${total} of ${possible}`),
      ...pages.map((page, i) =>
        graded.includes(page)
          ? tag('h2', page.assignment.title) + section(page, columns[i]!, rows[i]!, words)
          : '',
      ),
    ];
    // Namesakes must not overwrite each other, even where file names ignore case.
    const key = fileName([name], '').toLowerCase();
    const count = taken.set(key, (taken.get(key) ?? 0) + 1).get(key)!;
    return [
      fileName([name, 'feedback', count > 1 ? String(count) : ''], 'html'),
      html.join('\n'),
    ] as const;
  });
  return new Map(files);
}

function section(
  { assignment, stepPoints, possible }: BookPage,
  columns: readonly Column[],
  [row, other]: readonly BookRow[],
  words: GradeWords,
): string {
  if (!row) return tag('p', t`No submission is recorded.`);
  if (other) return tag('p', t`Several submissions have this name, so there is no grade yet.`);
  const { points, cells, earned, correction, result, flags } = row;
  const steps = cells.map((cell, i) => {
    const { state, error, cause, failing } = cell;
    // The key isn't shown, because an exam may be used again.
    const answers = answersIn(assignment, i, cell, (text) => words.passage(columns[i]!, text));
    const isCorrected = typeof correction?.points[i] === 'number' && !cell.written;
    const details = [
      ...writtenAnswer(assignment, row, i, (text) => words.passage(columns[i]!, text)),
      tag('p', isCorrected && t`Your teacher set the points for this step.`),
      tag('p', failing && words.failing(columns[i]!, failing, row)),
      ...answers.map(({ ask, text, answer }) =>
        tag('p', t`${ask} Your answer: ${text} (${verdictText(answer)})`),
      ),
      tag('pre', error && `$ ${error.command}\n${error.message}`),
      tag('p', cause && t`Cause: ${savedText(cause)}`),
    ];
    const score = tag('td', `${pointsText(earned[i])} / ${pointsText(stepPoints[i])}`);
    return `<tr>${tag('td', numberedTitle(columns, i, words))}<td>${escapeHtml(STATE_LABELS[state])}${details.join('')}</td>${score}</tr>`;
  });
  const own = flags
    .filter(({ kind }) => kind === 'refused' || kind === 'no-submission')
    .map(flagText);
  const headings = [t`Step`, t`Result`, t`Points`].map((text) => tag('th', text));
  return [
    tag(
      'p',
      points === undefined ? t`There is no grade yet.` : t`Points: ${points} of ${possible}`,
    ),
    tag('p', correction?.total !== undefined && t`Your teacher set this total.`),
    tag('blockquote', correction?.comment),
    ...[...(result?.notes ?? []), ...own].map((note) => tag('p', translated(note))),
    `<table><tr>${headings.join('')}</tr>${steps.join('\n')}</table>`,
  ].join('\n');
}

/** The sample answer isn't shown, like a key. */
function writtenAnswer(
  assignment: Assignment,
  { cells, correction }: BookRow,
  step: number,
  passage: (text: string) => string,
): string[] {
  const { written } = cells[step]!;
  if (!written) return [];
  const open = openStepsOf(assignment).find((each) => each.step === step);
  const comment = correction?.comments[step];
  return [
    tag('p', paragraphsIn(open?.questionIn(written.variation)?.markdown ?? '', passage)),
    tag('blockquote', written.text),
    tag('p', comment && t`Your teacher’s comment: ${comment}`),
  ];
}
