/** Students' answers in a form that is the same for the whole class: without shuffled choices or varied names. */
import * as z from 'zod/mini';
import { plainAnswer } from '../lab/answers.ts';
import { LAB_FILE } from '../format/problems.ts';
import { parseLab } from '../format/read-lab.ts';
import type { LabQuestion, LabStep } from '../lab/lab.ts';
import type { GivenAnswer } from '../progress/progress.ts';
import type { Assignment, Part } from './assignment.ts';
import { choiceOrder, variationFor } from './exam-paper.ts';
import { substitutionsOf, type FileList, type Variation } from '../variants/substitutions.ts';

const count = z.int().check(z.nonnegative());

/** The fields that are equal for all students who gave the same answer. */
export const CLASS_ANSWER = z.object({
  /** The index among the step's questions. */
  question: count,
  /** The first of the lab's variations that has this question. */
  variation: count,
  /** The plain typed text, or the indexes of the choices in the lab's own order. */
  value: z.union([z.string(), z.readonly(z.array(count))]),
  /** The verdict of the lab's key. */
  isRight: z.boolean(),
});
export type ClassAnswer = z.infer<typeof CLASS_ANSWER>;

export const STUDENT_ANSWER = z.extend(CLASS_ANSWER, {
  /** A typed answer as the student wrote it, and its key in the student's variant. */
  typed: z.optional(z.string()),
  key: z.optional(z.string()),
  /** Whether the teacher reversed the verdict. This is derived, not saved. */
  isOverruled: z.optional(z.boolean()),
});
export type StudentAnswer = z.infer<typeof STUDENT_ANSWER>;

/** An answer as the replay judged it. `output` is what the question's command printed. */
export interface JudgedAnswer {
  readonly question: number;
  readonly given: GivenAnswer;
  readonly isRight: boolean;
  readonly output: string | undefined;
}

/** A step's questions and puzzles, without its predictions. */
export const questionsOf = ({ parts }: LabStep): LabQuestion[] =>
  parts.flatMap((part) => (part.kind === 'question' ? part.question : []));

const parsed = new WeakMap<FileList, Map<number, LabQuestion[][]>>();

/** The questions of each step, as the teacher wrote them. */
export function writtenQuestions(written: FileList, variation: number): LabQuestion[][] {
  const known = parsed.get(written) ?? new Map<number, LabQuestion[][]>();
  if (!known.has(variation)) {
    const files = new Map(written);
    const { steps } = parseLab('', files.get(LAB_FILE) ?? '', files, variation);
    parsed.set(written, known.set(variation, steps.map(questionsOf)));
  }
  return known.get(variation)!;
}

/** Returns a function that restates the answers in one student's lab. */
export function restating({ exam, labs }: Assignment, { lab, terms: { part, variant } }: Part) {
  const { files, varies } = labs[part]!;
  const own = exam ? variationFor(files, variant) : 1;
  return (step: number, { question, given, isRight, output }: JudgedAnswer): StudentAnswer => {
    const textIn = (number: number) => {
      const { ask, choices, answers, asks } = writtenQuestions(files, number)[step]![question]!;
      return JSON.stringify([ask, choices, answers, asks]);
    };
    let variation = 1;
    while (textIn(variation) !== textIn(own)) variation++;
    const { choices, answers } = questionsOf(lab.steps[step]!)[question]!;
    if (typeof given === 'string') {
      const value = varies ? unvaried(plainAnswer(given), varies, variant) : plainAnswer(given);
      const key = [...answers, ...(output === undefined ? [] : [output.trim()])].join(' | ');
      return { question, variation, value, isRight, typed: given, key };
    }
    const number = lab.steps.slice(0, step).flatMap(questionsOf).length + question + 1;
    const order = choiceOrder(choices.length, number, exam ? variant : '');
    const value = order.filter((_, i) => given.includes(i)).sort((a, b) => a - b);
    return { question, variation, value, isRight };
  };
}

/** Puts the lab's own names, ports and nodes in place of the student's. */
function unvaried(text: string, varies: Variation, variant: string): string {
  const { rename, renumber } = substitutionsOf(varies, variant);
  const nodes = varies.nodes.flatMap((node) => [`node${node}`, `192.168.0.${10 + node}`]);
  const words = [...varies.names, ...varies.ports.map(String), ...nodes];
  const originals = new Map(words.map((word) => [renumber(rename(word)), word]));
  return text.replace(/\d+(\.\d+){3}|[\w-]+/g, (word) => originals.get(word) ?? word);
}
