/** The model of an imported lesson as a document: its pages, boxes and pictures (docs/reference/lab-syntax.md). */
import type { Lab, LabStep, LessonHeading, LessonPage } from './lab.ts';

export const BOX_KINDS = ['note', 'tip', 'warning', 'details', 'tab'] as const;
export type BoxKind = (typeof BOX_KINDS)[number];

/** The HTML that a lesson's prose may have. These tags load and run nothing, and lose their attributes. */
// untranslated: HTML
export const KEPT_TAGS =
  'kbd sup sub b i em strong code mark del br table thead tbody tr th td ul ol li'.split(' ');

export const IMAGE_DATA = /^data:image\/(?:png|jpeg|gif|webp|avif|svg\+xml);base64,[\w+/=]+$/;

/** An inclusive range of lines, counted from 1. */
export type LineRange = readonly [from: number, to: number];

/** The highlighted lines of a code block, from an attribute such as `hl_lines="1 3-5"`. */
export function highlightsOf(info: string): LineRange[] {
  const list = /\bhl_lines="([^"]*)"/.exec(info)?.[1] ?? '';
  return Array.from(list.matchAll(/(\d+)(?:-(\d+))?/g), ([, from, to = from]) => [
    Number(from),
    Number(to),
  ]);
}

/** A page with the indexes of its first step, and of the step after its last. */
export interface PageOfSteps extends LessonPage {
  readonly start: number;
  readonly end: number;
}

/** A lesson without page blocks is one page. */
export function pagesOfLesson({ steps, title, source = '' }: Lab): PageOfSteps[] {
  const starts = steps.flatMap(({ page }, i) => (page || i === 0 ? i : []));
  return starts.map((start, i) => ({
    ...(steps[start]!.page ?? { file: source, title, chapters: [] }),
    start,
    end: starts[i + 1] ?? steps.length,
  }));
}

/** A heading without text of its own shares a step with the next one. */
export const stepTitleOf = (headings: readonly LessonHeading[]): string =>
  headings
    .slice(-2)
    .map(({ text }) => text)
    .join(': ');

/** A title that was reworded after the import replaces the lesson's headings. */
export const headingsOf = ({ title, headings = [] }: LabStep): readonly LessonHeading[] =>
  stepTitleOf(headings) === title
    ? headings
    : [{ level: headings.at(-1)?.level ?? 2, text: title }];

/** The first step of the page whose address opened the course. */
export const openingStep = ({ source, steps }: Lab): number =>
  Math.max(
    0,
    steps.findIndex(({ page }) => page && page.file === source),
  );

/** Whether a lab is a lesson that is only read and tried. Checks, questions and setups need one step at a time. */
export const isDocument = ({ source, steps }: Lab): boolean =>
  source !== undefined &&
  steps.every(
    ({ checks, hints, setup, parts, show }) =>
      checks.length + hints.length + setup.length === 0 &&
      !show &&
      parts.every(({ kind }) => kind === 'prose' || kind === 'command' || kind === 'file'),
  );
