/** Answer checking for lab questions. */
import type { LabQuestion } from './lab.ts';
import { meansSame } from './answer-meaning.ts';

/** The length limit of a typed answer. */
export const ANSWER_MAX = 2000;

/** Normalizes a typed answer. Case, whitespace and a trailing period are ignored. */
export function plainAnswer(text: string): string {
  return text.trim().toLowerCase().replace(/\s+/g, ' ').replace(/\.$/, '');
}

/** Whether a typed answer is correct. `told` is the output of the question's command, if it has one. */
export function isRightAnswer(question: LabQuestion, typed: string, told?: string): boolean {
  const given = plainAnswer(typed);
  if (given === '') return false;
  const right = told === undefined ? question.answers : [...question.answers, plainAnswer(told)];
  const readings = [given, given.replace(/\bnode[ -](?=\d+\b)/g, 'node')];
  return right.some((answer) =>
    readings.some((text) => text === answer || meansSame(text, answer, question.ask)),
  );
}

/** The question's known mistakes that match a typed answer. */
export const mistakesIn = (question: LabQuestion, typed: string) =>
  (question.mistakes ?? []).filter(({ text }) =>
    isRightAnswer({ ...question, answers: [text] }, typed),
  );

/** True if all correct choices are picked, and no others. */
export function areRightChoices({ choices }: LabQuestion, picked: ReadonlySet<number>): boolean {
  return choices.every(({ isRight }, i) => isRight === picked.has(i));
}
