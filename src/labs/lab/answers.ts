/** Answer checking for lab questions. */
import type { LabQuestion } from './lab';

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
  return right.includes(given) || right.includes(withoutLabel(given, question));
}

/** The question's known mistakes that match a typed answer. */
export const mistakesIn = (question: LabQuestion, typed: string) =>
  (question.mistakes ?? []).filter(({ text }) =>
    isRightAnswer({ ...question, answers: [text] }, typed),
  );

/** A number may come with a word from the question that says what it counts: "PID 7" or "3 replicas". */
function withoutLabel(given: string, { ask }: LabQuestion): string {
  const [, before, number, after] = /^(?:([a-z]{3,}):? )?(\d+)(?: ([a-z]{3,}))?$/.exec(given) ?? [];
  const asked = ask.toLowerCase().split(/[^a-z]+/);
  const isLabel = (word?: string) => word === undefined || (word !== 'not' && asked.includes(word));
  return number !== undefined && isLabel(before) && isLabel(after) ? number : given;
}

/** True if all correct choices are picked, and no others. */
export function areRightChoices({ choices }: LabQuestion, picked: ReadonlySet<number>): boolean {
  return choices.every(({ isRight }, i) => isRight === picked.has(i));
}
