/** A student's work on each step. The page records it, and the grader confirms it by replaying the run. */
import * as z from 'zod/mini';
import { ANSWER_MAX, plainAnswer } from '../lab/answers.ts';
import type { GivenAnswer, LabProgress } from '../progress/progress.ts';

const count = z.int().check(z.nonnegative());
const text = (max: number) => z.string().check(z.maxLength(max));
const ANSWER = z.union([text(ANSWER_MAX), z.readonly(z.array(count))]);
const REJECTED_MAX = 100;
export const TEXT_MAX = 160;
export const shortened = (long: string): string =>
  long.length > TEXT_MAX ? `${long.slice(0, TEXT_MAX - 1)}…` : long;

/** An error that a command printed. Like every `at` here, the time is in virtual microseconds. */
export const STEP_ERROR = z.object({ command: text(TEXT_MAX), message: text(TEXT_MAX), at: count });
export type StepError = z.infer<typeof STEP_ERROR>;

/** The answer to an open question. `at` and `since` are the Unix times of its last and first edit, in ms. */
const WRITTEN = z.object({ text: text(ANSWER_MAX), at: count, since: z.optional(count) });

export const STEP_WORK = z.object({
  startedAt: count,
  /** The times at which the student came back to the step. */
  returnedAt: z.optional(z.array(count)),
  /** In an exam, the time of the step's first fault that no task asked for. The grader finds it again. */
  faultAt: z.optional(count),
  /** For each check, when it passed. */
  passedAt: z.array(z.nullable(count)),
  /**
   * The student's answers, keyed by the question's index among the step's parts. `given` is the answer that was
   * accepted, and `at` is the time when it was given.
   */
  answers: z.record(z.string(), z.object({ first: ANSWER, given: z.optional(ANSWER), at: count })),
  /** The different answers that the page judged wrong, in order, keyed like `answers`. Older work has none. */
  rejected: z.optional(z.record(z.string(), z.array(ANSWER).check(z.maxLength(REJECTED_MAX)))),
  /** It doesn't depend on the cluster, so no reset or rewind changes it. */
  written: z.optional(WRITTEN),
  hints: count,
  isAssisted: z.boolean(),
  /** Wall-clock seconds until the step was done. */
  seconds: count,
  error: z.optional(STEP_ERROR),
  /** A description of the step's first failing check: its goal and what is still missing. */
  failing: z.optional(text(TEXT_MAX)),
});
export type StepWork = z.infer<typeof STEP_WORK>;

/** The answer to a step's open question; '' if there is none. */
export const writtenIn = (work: StepWork | undefined): string => work?.written?.text.trim() ?? '';

/** A student's work on a lab, keyed by step index. Steps that the student never opened have no entry. */
export const LAB_WORK = z.record(z.string(), STEP_WORK);
export type WorkByStep = Readonly<Record<number, StepWork>>;

/** The parts of the guide's state from which a student's work is recorded. */
export interface GuideState {
  readonly lab?: { readonly isExam?: boolean };
  readonly progress: LabProgress;
  readonly visited: Readonly<Record<number, LabProgress>>;
  readonly assisted: readonly number[];
}

/**
 * Updates a student's recorded work from the guide's state at virtual time `now`. Resetting a step doesn't
 * clear its hints, time or rejected answers. In an exam, it doesn't clear answers or assistance either.
 */
export function recordWork(before: WorkByStep, guide: GuideState, now: number): WorkByStep {
  const open = { ...guide.visited, [guide.progress.step]: guide.progress };
  const isExam = guide.lab?.isExam === true;
  const work: Record<number, StepWork> = {};
  for (const [step, old] of Object.entries(before))
    work[Number(step)] = {
      ...old,
      passedAt: [],
      answers: isExam ? old.answers : {},
      startedAt: now,
      returnedAt: undefined,
    };
  for (const { step, results, first = {}, given = {}, rejected, finished } of Object.values(open)) {
    if (finished) continue;
    const old: StepWork = before[step] ?? { ...NO_WORK, startedAt: now };
    const answers = Object.entries(first).map(([part, { answer }]) => {
      const known = old.answers[part];
      const accepted = given[Number(part)];
      const at = known?.given !== undefined && accepted !== undefined ? known.at : now;
      return [part, { first: known?.first ?? answer, given: accepted, at }] as const;
    });
    const isNew = old.passedAt.length !== results.length;
    const isAssisted = guide.assisted.includes(step) || (isExam && old.isAssisted);
    work[step] = {
      ...old,
      startedAt: isNew ? now : Math.min(old.startedAt, now),
      // A return at this very instant is replaced below.
      returnedAt: old.returnedAt?.filter((at) => at < now),
      passedAt: results.map(({ done, at }, i) => (done ? (at ?? old.passedAt[i] ?? now) : null)),
      answers: { ...Object.fromEntries(answers), ...(isExam && old.answers) },
      rejected: withRejected(old.rejected, rejected),
      // A student who resets a step that the guide solved has still seen its solution.
      hints: old.hints + Number(old.isAssisted && !isAssisted),
      isAssisted,
    };
  }
  const { step, finished } = guide.progress;
  const opened = Object.fromEntries(Object.entries(work).filter(([index]) => index in open));
  return finished || stepAt(opened, now) === step ? work : withReturn(work, step, now);
}

/** Adds answers that were judged wrong to the known ones. */
export function withRejected(known: StepWork['rejected'], latest: LabProgress['rejected']) {
  if (!latest) return known;
  const all = { ...known };
  for (const [part, answers] of Object.entries(latest))
    all[part] = distinctAnswers([...(all[part] ?? []), ...answers]).slice(0, REJECTED_MAX);
  return all;
}

const plainForm = (answer: GivenAnswer) =>
  typeof answer === 'string' ? plainAnswer(answer) : answer.toSorted((a, b) => a - b).join();

export const isSameAnswer = (a: GivenAnswer, b: GivenAnswer | undefined): boolean =>
  b !== undefined && plainForm(a) === plainForm(b);

function distinctAnswers(answers: readonly GivenAnswer[]): GivenAnswer[] {
  const forms = answers.map(plainForm);
  return answers.filter((_, i) => forms.indexOf(forms[i]!) === i);
}

/** The different answers to the question at this index among the step's parts, in order. */
export function attemptsAt({ answers, rejected }: StepWork, part: number): GivenAnswer[] {
  const { first, given } = answers[part] ?? {};
  const later = [...(rejected?.[part] ?? []), ...(given === undefined ? [] : [given])];
  // After a reset, `first` is only the first answer since then.
  const isListed = first === undefined || later.some((each) => isSameAnswer(each, first));
  return distinctAnswers(isListed ? later : [first, ...later]);
}

const withReturn = (steps: WorkByStep, step: number, at: number): WorkByStep => ({
  ...steps,
  [step]: { ...steps[step]!, returnedAt: [...(steps[step]!.returnedAt ?? []), at] },
});

const NO_WORK = {
  passedAt: [],
  answers: {},
  rejected: {},
  hints: 0,
  isAssisted: false,
  seconds: 0,
};

/** The step that the student had open at this time; -1 if none. */
export function stepAt(steps: WorkByStep, at: number): number {
  const all = Object.entries(steps);
  const entered = [
    ...all.map(([step, { startedAt }]) => ({ step, time: startedAt })),
    ...all.flatMap(([step, { returnedAt = [] }]) => returnedAt.map((time) => ({ step, time }))),
  ].filter(({ time }) => time <= at);
  return Number(entered.sort((a, b) => a.time - b.time).at(-1)?.step ?? -1);
}

/**
 * Earlier releases recorded no returns. If an error or a goal shows that the student was back in a step, this
 * assumes a return right after the last sign of work on another one. Returns the same object if there is
 * nothing to add.
 */
export function withLikelyReturns(steps: WorkByStep): WorkByStep {
  if (Object.values(steps).some(({ returnedAt }) => returnedAt)) return steps;
  const signs = Object.entries(steps).flatMap(([step, { startedAt, passedAt, answers, error }]) =>
    [startedAt, ...passedAt, ...Object.values(answers).map(({ at }) => at), error?.at].flatMap(
      (at) => (typeof at === 'number' && at >= startedAt ? { step: Number(step), at } : []),
    ),
  );
  signs.sort((a, b) => a.at - b.at);
  return signs.reduce((known, { step, at }, i) => {
    const last = signs[i - 1]?.at ?? at;
    const isBack = last < at && ![at - 1, at].some((time) => stepAt(known, time) === step);
    return isBack ? withReturn(known, step, last + 1) : known;
  }, steps);
}
