/**
 * A student's work on one lab in several runs, one for each tab. A goal is confirmed in the run that reached it.
 * Answers and hints belong to the student, and so count in every run.
 */
import type { Part } from './assignment.ts';
import { reportedCells, type Cell, type Verdict } from './sheet.ts';
import { withRejected, type StepWork, type WorkByStep } from './work.ts';

interface Run {
  readonly steps: WorkByStep;
}

/** The runs of a stored or submitted lab. The first one is the one to continue. */
export function runsIn<T extends Run>(
  work: (T & { readonly others?: readonly T[] | undefined }) | null | undefined,
): T[] {
  return work ? [work, ...(work.others ?? [])] : [];
}

const mapSteps = (steps: WorkByStep, change: (work: StepWork, step: number) => StepWork) =>
  Object.fromEntries(Object.entries(steps).map(([i, work]) => [i, change(work, Number(i))]));

const workOn = (runs: readonly Run[], step: number) =>
  runs.flatMap(({ steps }) => steps[step] ?? []);

/** Adds the other runs' hints and rejected answers, and takes the latest written answer. */
export const withSharedNotes = (steps: WorkByStep, runs: readonly Run[]): WorkByStep =>
  mapSteps(steps, (own, step) =>
    workOn(runs, step).reduce(
      (work, { hints, rejected, written }) => ({
        ...work,
        hints: Math.max(work.hints, hints),
        rejected: withRejected(work.rejected, rejected),
        written: written && written.at > (work.written?.at ?? -1) ? written : work.written,
      }),
      own,
    ),
  );

/** One run's steps with the answers of all `runs`. In an exam, a question has one answer, the same in each run. */
export const withShared = (steps: WorkByStep, runs: readonly Run[], isExam = false): WorkByStep =>
  mapSteps(withSharedNotes(steps, runs), (work, step) => {
    const others = workOn(runs, step);
    const answers: StepWork['answers'] = {};
    for (const each of isExam ? [...others, work] : [work, ...others])
      for (const [part, answer] of Object.entries(each.answers)) {
        const isBetter =
          !isExam && answers[part]?.given === undefined && answer.given !== undefined;
        if (!answers[part] || isBetter) answers[part] = answer;
      }
    return { ...work, answers };
  });

/** Leaves out what this run has answered since `before`, if another run had answered it already. */
export const withoutRepeats = (
  steps: WorkByStep,
  before: WorkByStep,
  others: readonly Run[],
): WorkByStep =>
  mapSteps(steps, (work, step) => {
    const isGiven = (part: string) => (each: StepWork | undefined) =>
      each?.answers[part]?.given !== undefined;
    const answers = Object.entries(work.answers).filter(
      ([part]) => isGiven(part)(before[step]) || !workOn(others, step).some(isGiven(part)),
    );
    return { ...work, answers: Object.fromEntries(answers) };
  });

/** Everything in a run that can change a grade, as numbers that grow with the work. */
function measuresOf({ steps }: Run): Map<string, number> {
  const faultAt = Math.min(...Object.values(steps).map((work) => work.faultAt ?? Infinity));
  const measures = new Map<string, number>();
  for (const [step, work] of Object.entries(steps)) {
    const goals = work.passedAt.filter((at) => at !== null && at <= faultAt).length;
    measures.set(`${step}.goals`, goals && 2 * goals - Number(work.isAssisted));
    measures.set(`${step}.hints`, work.hints);
    measures.set(`${step}.rejected`, Object.values(work.rejected ?? {}).flat().length);
    measures.set(`${step}.written`, work.written?.at ?? 0);
    for (const [part, { given }] of Object.entries(work.answers))
      measures.set(`${step}.${part}`, given === undefined ? 1 : 2);
  }
  return measures;
}

/** Whether this run has any work that the others lack. */
export function addsWork(run: Run, others: readonly Run[]): boolean {
  const known = others.map(measuresOf);
  return [...measuresOf(run)].some(
    ([name, value]) => value > Math.max(0, ...known.map((each) => each.get(name) ?? 0)),
  );
}

/** The number of passed checks and answered questions, which tells how far the work has got. */
export const passesIn = (work: Run | undefined): number =>
  Object.values(work?.steps ?? {}).flatMap(({ passedAt, answers, written }) => [
    ...passedAt.filter((at) => at !== null),
    ...Object.values(answers),
    ...(written?.text ? [written] : []),
  ]).length;

/** How far one of these runs has got. The others' answers count for it too. */
export const passesAmong = ({ steps }: Run, runs: readonly Run[]): number =>
  passesIn({ steps: withShared(steps, runs) });

/** The runs that the work consists of, the furthest first. Among equals, the earlier one stays. */
export function neededRuns<T extends Run>(runs: readonly T[]): T[] {
  const needed: T[] = [];
  for (const run of runs.toSorted((a, b) => passesAmong(b, runs) - passesAmong(a, runs)))
    if (needed.length === 0 || addsWork(run, needed)) needed.push(run);
  return needed;
}

/** A step that no replay has reached may yet pass. */
const RANKS: Readonly<Record<Verdict['state'], number>> = {
  none: 0,
  failed: 1,
  working: 2,
  unconfirmed: 3,
  assisted: 4,
  ungraded: 5,
  written: 6,
  partial: 7,
  passed: 8,
};

/** The teacher may accept an answer later, so the rest of the step decides between equals. */
const isBetter = (a: Cell, b: Cell) =>
  (RANKS[a.state] - RANKS[b.state] ||
    RANKS[a.quiz?.rest.state ?? 'none'] - RANKS[b.quiz?.rest.state ?? 'none']) > 0;

/** Each step's best result, given the cells of each run. */
export const bestCells = ([first = [], ...others]: readonly (readonly Cell[])[]): Cell[] =>
  first.map((own, step) =>
    others.reduce((best, cells, i) => {
      const cell = cells[step]!;
      const seconds = Math.max(best.seconds, cell.seconds);
      return { ...(isBetter(cell, best) ? { ...cell, run: i + 1 } : best), seconds };
    }, own),
  );

/** Like `reportedCells`, for work in any number of runs. */
export const cellsOfRuns = (
  part: Pick<Part, 'lab' | 'counted'>,
  runs: readonly Run[],
  current = -1,
): Cell[] =>
  bestCells(
    (runs.length > 0 ? runs : [{ steps: {} }]).map(({ steps }) =>
      reportedCells(part, withShared(steps, runs, part.lab.isExam), current),
    ),
  );
