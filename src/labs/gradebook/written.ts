/** An assignment's open questions, and the students' written answers. */
import { memoized, oncePer } from '../../lib/base/index.ts';
import type { Assignment, Cell } from '../class/index.ts';
import { passageText } from '../format/passage-text.ts';
import { LAB_FILE } from '../format/problems.ts';
import { parseLab } from '../format/read-lab.ts';
import { openQuestionIn, type OpenQuestion } from '../lab/lab.ts';
import type { Grade } from './corrections.ts';

export interface OpenStep {
  /** The index among the graded steps. */
  readonly step: number;
  readonly title: string;
  /** The question as the teacher wrote it, in one of its lab's variations. */
  readonly questionIn: (variation?: number) => OpenQuestion | undefined;
}

const VARIATIONS_KEPT = 32;

export const openStepsOf = oncePer(({ labs }: Assignment): OpenStep[] =>
  labs
    .flatMap(({ files, counted }) => {
      const own = new Map(files);
      const stepsIn = memoized(
        VARIATIONS_KEPT,
        (variation: number) => parseLab('', own.get(LAB_FILE) ?? '', own, variation).steps,
      );
      return counted.map((at) => ({
        title: stepsIn(1)[at]!.title,
        questionIn: (variation = 1) => openQuestionIn(stepsIn(variation)[at]),
      }));
    })
    .flatMap((each, step) => (each.questionIn() ? { ...each, step } : [])),
);

/** A question or a sample answer as plain text, with a line for each paragraph and list item. */
export const paragraphsIn = (markdown: string, passage = (text: string) => text): string =>
  markdown
    .split(/\n\s*\n|\n(?=\s*(?:[-*+]|\d+\.) )/)
    .map((text) => passageText(passage(text)))
    .filter(Boolean)
    .join('\n');

/** Gives each written answer that has points the state that they stand for. */
export const withVerdicts = (
  cells: readonly Cell[],
  { earned }: Grade,
  stepPoints: readonly number[],
): Cell[] =>
  cells.map((cell, i) => {
    const points = earned[i];
    if (!cell.written || points === undefined) return cell;
    const lower = points === 0 ? 'failed' : 'partial';
    return { ...cell, state: points === stepPoints[i] ? 'passed' : lower };
  });

export const awaitsPoints = ({ state }: Cell): boolean => state === 'written';

/** The comment on a row, followed by those on its written answers. */
export const allComments = (assignment: Assignment, { correction }: Grade): string =>
  [
    correction?.comment,
    ...(correction?.comments ?? []).map((text, i) => {
      const open = text && openStepsOf(assignment).find(({ step }) => step === i);
      return open && `${open.title}: ${text}`;
    }),
  ]
    .filter(Boolean)
    .join('\n');
