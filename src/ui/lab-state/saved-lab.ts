/**
 * The lab state that is saved with a run. It may come from a link or an earlier release, so reading it
 * validates every field, and finds its steps again in a lab that has since been edited.
 */
import * as z from 'zod/mini';
import { english } from '../../i18n/index.ts';
import {
  cardsReached,
  goToStep,
  inSequel,
  outlineOf,
  renumberStep,
  type GivenAnswer,
  type Lab,
  type LabOutline,
  type LabProgress,
} from '../../labs/index.ts';
import { TERMS_FILE } from '../../labs/variants/terms.ts';
import { currentStep, RELEASED_STEPS } from '../../labs/progress/released-steps.ts';

/** A fault that a lab has scheduled. `at` is in virtual microseconds. */
export interface DueFault {
  readonly at: number;
  readonly line: string;
}

/** The point in the run at which a step started, after its setup. */
export interface StepStart {
  readonly at: number;
  /** The ID of the last input before the step, or 0. */
  readonly input: number;
  readonly due: readonly DueFault[];
}

/** A drill that is happening to the learner's own cluster, on a branch. */
export interface Happening {
  /** The point that going back returns to. */
  readonly start: StepStart;
  /** A digest of each file as the drill left it, by path. Missing while the drill plays. */
  readonly digests?: Readonly<Record<string, string>> | undefined;
  /** The text of the files that the drill itself changed. */
  readonly texts: Readonly<Record<string, string>>;
}

/** A learner's work in a lab. Steps are counted from 0. */
export interface LabWork {
  /** False while the page only offers its default lab, which the user may be ignoring. */
  readonly isStarted: boolean;
  /** The step on the screen. */
  readonly progress: LabProgress;
  /** The other steps that have been on the screen. */
  readonly visited: Readonly<Record<number, LabProgress>>;
  /** The step that the cluster is at. After Back, it is later than the step on the screen. */
  readonly reached: number;
  /** Whether a command was entered or a file written in that step. */
  readonly isTouched: boolean;
  /** Whether the learner has asked for a hint anywhere in the lab. */
  readonly isHinted: boolean;
  /** Whether a failure demo has replaced the lab's cluster, so that the run isn't the lab's. */
  readonly isDetached: boolean;
  /** The steps that the learner completed. */
  readonly done: readonly number[];
  /** The steps whose solution the guide played. */
  readonly assisted: readonly number[];
  /** The steps whose setup has run, and -1 for the lab's own setup. */
  readonly prepared: readonly number[];
  readonly due: readonly DueFault[];
  readonly starts: Readonly<Record<number, StepStart>>;
  readonly happening?: Happening | undefined;
}

export type LabFileList = readonly (readonly [path: string, text: string])[];

export interface SavedLab extends LabWork {
  /** The version of the built-in labs' step numbers. If absent, steps are renumbered and lose their results. */
  readonly edition: number;
  readonly id: string;
  /** Each step's ID and the positions of its questions, which match the saved numbers to an edited lab. */
  readonly outline: LabOutline;
  readonly variation: number | undefined;
  /** The title of an external lab, for the list of runs. */
  readonly title: string | undefined;
  /** The files of an external lab. */
  readonly files: LabFileList | undefined;
  /** Whether the last setup didn't finish. */
  readonly isSetupIncomplete: boolean;
}

const count = z.int().check(z.nonnegative());
const flag = z.catch(z.boolean(), false);
const listOf = <T extends z.ZodMiniType>(item: T) => z.catch(z.array(item), []);
const byIndex = <T extends z.ZodMiniType>(item: T) =>
  z.catch(z.record(z.string().check(z.regex(/^\d{1,6}$/)), item), {});
const optional = <T extends z.ZodMiniType>(item: T) => z.catch(z.optional(item), undefined);

const FAULTS = listOf(z.object({ at: z.number(), line: z.string() }));
const NODE = z.string().check(z.regex(/^node[1-9]\d{0,3}$/));
const ANSWER = z.union([z.string(), z.array(count)]);
const PROGRESS = z.object({
  step: z.catch(count, 0),
  results: listOf(
    z.object({ done: flag, begun: flag, at: optional(count), stamp: optional(z.string()) }),
  ),
  printed: z.catch(z.record(z.string(), z.string()), {}),
  answered: listOf(count),
  given: byIndex(ANSWER),
  first: byIndex(z.object({ answer: ANSWER, isRight: flag })),
  runs: byIndex(
    z.object({
      node: z.string(),
      at: z.number(),
      output: z.string(),
      lacksFiles: z.optional(z.boolean()),
      basis: optional(z.enum(['effect', 'signs'])),
      isRetry: z.optional(z.boolean()),
    }),
  ),
  outcomes: byIndex(z.optional(z.enum(['unmet', 'known']))),
  isDifferent: optional(z.boolean()),
  choice: optional(z.object({ meant: NODE, chosen: NODE, isLasting: flag })),
  cards: optional(z.object({ open: count })),
  found: optional(z.record(z.string(), z.array(z.string()))),
  finished: flag,
});
const START = z.object({ at: count, input: count, due: FAULTS });
const TEXTS = z.record(z.string(), z.string());
const FILES = z.object({ files: z.array(z.tuple([z.string(), z.string()])) });
const SAVED = z.object({
  edition: optional(count),
  id: z.catch(z.string(), ''),
  outline: optional(z.array(z.tuple([z.string()], count)).check(z.minLength(1))),
  isStarted: z.catch(z.boolean(), true),
  progress: z.catch(PROGRESS, PROGRESS.parse({})),
  visited: byIndex(PROGRESS),
  reached: z.catch(count, 0),
  isTouched: z.catch(z.boolean(), true),
  isHinted: flag,
  isDetached: flag,
  done: optional(z.array(count)),
  assisted: listOf(count),
  prepared: optional(z.array(z.int())),
  due: FAULTS,
  starts: byIndex(START),
  happening: optional(z.object({ start: START, digests: z.optional(TEXTS), texts: TEXTS })),
  isSetupIncomplete: flag,
});
type Saved = z.infer<typeof SAVED>;

const stepsBefore = (step: number) => Array.from({ length: step }, (_, i) => i);

/** The text of the external lab in a saved lab state, if it has one. Throws if the text is damaged. */
export function filesIn(saved: unknown): ReadonlyMap<string, string> | undefined {
  if (!(saved as Partial<SavedLab>).files) return undefined;
  const { data } = FILES.safeParse(saved);
  if (!data) throw new Error(english`its text in the saved run is damaged`);
  return new Map(data.files);
}

/** Returns the saved work that fits `lab`. Anything invalid is left out. */
export function readSavedLab(
  value: unknown,
  lab: Lab,
  isExternal: boolean,
): LabWork & { readonly preparation: Error | undefined } {
  const parsed = SAVED.safeParse(value).data ?? SAVED.parse({});
  const released = isExternal ? undefined : RELEASED_STEPS.get(lab.id);
  const outline = parsed.outline ?? released ?? outlineOf(lab);
  const numbered = parsed.edition ? parsed : fromFirstEdition(parsed, lab, outline, isExternal);
  const saved = afterEdits(numbered, outline, lab);
  const { length } = lab.steps;
  const steps = (list: readonly number[] = []) => [...new Set(list)].filter((i) => i < length);
  const progress = fitted(saved.progress, lab);
  const reached = Math.max(progress.step, Math.min(saved.reached, length));
  const visited = Object.values(saved.visited).filter(({ step }) => step <= reached);
  const { isStarted, isTouched, isHinted, isDetached, due, starts, happening } = saved;
  return {
    ...(happening && { happening }),
    isStarted,
    isTouched,
    isHinted,
    isDetached,
    due,
    starts,
    progress,
    reached,
    visited: Object.fromEntries(
      visited.map((each) => [each.step, fitted(each, lab, each.step < reached)]),
    ),
    done: steps(saved.done),
    assisted: steps(saved.assisted),
    prepared: steps(saved.prepared ?? [-1, progress.step]),
    preparation: saved.isSetupIncomplete ? new Error(english`it didn’t finish.`) : undefined,
  };
}

/** Moves saved work from the steps and questions of one outline to those of today's lab. */
function afterEdits(saved: Saved, before: LabOutline, lab: Lab): Saved {
  const now = outlineOf(lab);
  const oldIds = before.map(([id]) => id);
  const ids = now.map(([id]) => id);
  const successor = (old: number) => currentStep(lab.id, ids, oldIds[old] ?? '');
  /** A step's index today, or nothing if it was removed. -1 is the lab's own setup. */
  const moved = (old: number): number[] => {
    const id = oldIds[old];
    if (id === undefined) return [old < 0 ? old : ids.length];
    if (ids[old] !== id && ids.includes(id)) return [ids.indexOf(id)];
    // A replacement has other goals and questions, so it inherits no work.
    if (!ids.includes(id) && successor(old) >= 0) return [];
    // A new ID in the place of a missing one is a reworded title.
    return ids[old] === id || (old < ids.length && !oldIds.includes(ids[old]!)) ? [old] : [];
  };
  const firstFrom = (old: number) =>
    moved(old).length === 0 && successor(old) >= 0
      ? successor(old)
      : (stepsBefore(before.length).slice(old).flatMap(moved)[0] ?? ids.length);
  const movedProgress = (progress: Saved['progress']) => {
    const [step] = moved(progress.step);
    if (step === undefined) return undefined;
    const [, ...asked] = before[progress.step] ?? [''];
    const [, ...asks] = now[step] ?? [''];
    if (asked.length !== asks.length || asked.join() === asks.join()) return { ...progress, step };
    const question = (old: number) => asks.filter((_, i) => asked[i] === old);
    return {
      ...progress,
      step,
      answered: progress.answered.flatMap(question),
      given: rekeyed(progress.given, question),
      first: rekeyed(progress.first, question),
      outcomes: rekeyed(progress.outcomes, question),
      found: progress.found && rekeyed(progress.found, question),
      runs: {},
      cards: undefined,
    };
  };
  const progress =
    movedProgress(saved.progress) ?? PROGRESS.parse({ step: firstFrom(saved.progress.step) });
  const visited = Object.values(saved.visited).flatMap((each) => movedProgress(each) ?? []);
  const reached = Math.max(progress.step, firstFrom(saved.reached));
  // The cluster is past these steps, so going back to one must not run its setup.
  const passed = oldIds.slice(0, Math.max(saved.reached, saved.progress.step) + 1);
  const inserted = stepsBefore(reached).filter((i) => !passed.includes(ids[i]!));
  return {
    ...saved,
    progress,
    reached,
    visited: Object.fromEntries(visited.map((each) => [each.step, each])),
    done: saved.done?.flatMap(moved),
    assisted: saved.assisted.flatMap(moved),
    prepared: saved.prepared && [...saved.prepared.flatMap(moved), ...inserted],
    starts: rekeyed(saved.starts, moved),
  };
}

function rekeyed<T>(values: Record<string, T>, keysOf: (old: number) => number[]) {
  return Object.fromEntries(
    Object.entries(values).flatMap(([old, value]) =>
      keysOf(Number(old)).map((key) => [key, value] as const),
    ),
  );
}

/** Results and answers are stored by position, so they are dropped if the step no longer matches them. */
function fitted(saved: Saved['progress'], lab: Lab, isPast = false): LabProgress {
  const fresh = goToStep(lab, saved.step);
  const step = lab.steps[saved.step];
  if (!step) return fresh;
  const fits = (index: number, answer: GivenAnswer = []) => {
    const part = step.parts[index];
    if (!part || !('question' in part)) return part?.kind === 'open';
    const { choices } = part.question;
    return typeof answer === 'string' ? choices.length === 0 : answer.every((i) => choices[i]);
  };
  const answered = saved.answered.filter((i) => fits(i, saved.given[i]));
  const given = Object.entries(saved.given).filter(([i]) => answered.includes(Number(i)));
  const first = Object.entries(saved.first).filter(([i, { answer }]) => fits(Number(i), answer));
  // A solved step stays solved when its goals are edited, because the cluster has moved on.
  const isSolved = isPast && saved.results.length > 0 && saved.results.every(({ done }) => done);
  const edited = isSolved ? step.checks.map(() => ({ done: true, begun: true })) : fresh.results;
  const progress = {
    ...saved,
    results: step.checks.length === saved.results.length ? saved.results : edited,
    answered,
    finished: false,
    given: Object.fromEntries(given),
    first: Object.fromEntries(first),
  };
  return { ...progress, cards: saved.cards ?? cardsReached(step, progress) };
}

function fromFirstEdition(saved: Saved, lab: Lab, outline: LabOutline, isExternal: boolean): Saved {
  const { step: oldStep, finished, printed } = saved.progress;
  const sequel = isExternal ? undefined : inSequel(saved.id, oldStep, finished);
  const offset = oldStep - (sequel?.step ?? oldStep);
  const shifted = (steps: readonly number[]) => steps.map((i) => i - offset).filter((i) => i >= 0);
  const renumbered = isExternal ? undefined : lab.renumbered;
  const { length } = outline;
  const newStep = (old: number) => Math.min(length, renumberStep(old, renumbered, length));
  const step = newStep(oldStep - offset);
  // A step that was split covers every new step up to the next old one.
  const covering = (i: number) =>
    renumbered
      ? Math.max(
          0,
          renumbered.findLastIndex((first) => first - 1 <= i),
        )
      : i;
  // The earliest releases stored neither list.
  const done = saved.done && shifted(saved.done);
  const ran = shifted(saved.prepared ?? [oldStep]).map(newStep);
  // The step started at an unknown time, so it must not be recorded as starting now.
  const hasNoSetup = lab.steps.find(({ id }) => id === outline[step]?.[0])?.setup.length === 0;
  return {
    ...saved,
    progress: renumbered ? PROGRESS.parse({ step, printed }) : { ...saved.progress, step },
    done: stepsBefore(step).filter((i) => done?.includes(covering(i)) ?? true),
    prepared: [-1, ...stepsBefore(hasNoSetup ? step + 1 : step), ...ran],
  };
}

/**
 * The lab state for a link or file: null for free play, and otherwise without the terminal output, which would
 * make the link much longer.
 */
export function labToShare(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const { isStarted, files, progress, visited } = value as Partial<SavedLab>;
  if (isStarted === false) return null;
  const silent = (each: LabProgress | undefined) => ({
    ...each,
    printed: undefined,
    runs: undefined,
  });
  return {
    ...value,
    // A hosted lab's ID is its URL, which may be private.
    // Whoever opens the link isn't the student whose assignment it was.
    ...(files && { id: '', files: files.filter(([path]) => path !== TERMS_FILE) }),
    progress: silent(progress),
    visited: visited && Object.fromEntries(Object.entries(visited).map(([i, p]) => [i, silent(p)])),
  };
}
