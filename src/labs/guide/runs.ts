/** The results of a step's lines, in the form that its cards and predictions read. */
import { areMet, commandsAfter, hasFinished, openPredictions } from '../progress/progress.ts';
import type { CommandRun, LabProgress } from '../progress/progress.ts';
import type { Judgment } from './judge.ts';
import type { GuideState, Results, Seen } from './observation.ts';

/** Tells the cards which commands the learner has run in their own way. */
export function withRuns(state: GuideState, { progress, lines }: Seen, results: Results) {
  const runs: Record<number, CommandRun> = { ...progress.runs };
  let lacksFiles = false;
  for (const [i, { line, part, effect }] of lines.entries()) {
    const result = results[i];
    const run = runs[part];
    lacksFiles ||= line.kind === 'write' && !result;
    if (part < 0 || line.kind === 'write' || (run && !hasFinished(run))) continue;
    const node = line.kind === 'command' ? line.command.node : 'node1';
    // A different change is an experiment only if it reaches the goals.
    const counts = result?.kind !== 'different' || areMet(progress, effect.goals ?? []);
    // The printed command has only one right output, but another route is as good as its goals.
    const isSolved = !run?.output && areMet(progress);
    const basis = result?.kind !== 'assumed' || isSolved ? 'effect' : 'signs';
    if (lacksFiles) {
      if (run && !run.basis && run.at >= state.openedAt! && !run.lacksFiles)
        runs[part] = { ...run, lacksFiles };
    } else if (result && result.rule !== 'printed command' && counts) {
      const isKept =
        run &&
        (run.lacksFiles ? result.at <= run.at : run.basis === 'effect' || run.basis === basis);
      if (!isKept)
        runs[part] = {
          node,
          at: result.at,
          output: basis === 'signs' ? (run?.output ?? '') : '',
          basis,
        };
    }
  }
  const isSame = lines.every(({ part }) => runs[part] === progress.runs?.[part]);
  return isSame ? progress : { ...progress, runs };
}

/** A verdict waits for the changes above its test, and for the goals that they reach. */
export function withGrounds(
  { lab, step, progress, lines }: Seen,
  { results, mixedUp }: Judgment,
): LabProgress {
  const early = openPredictions(step, progress).filter((at) => {
    const tests = commandsAfter(step, at);
    // A prediction about an exercise is settled when the exercise is.
    const isExercise =
      (lab.format ?? 1) > 1 && !lab.isExam && step.parts.some(({ kind }) => kind === 'task');
    if (tests.length === 0) return isExercise && !areMet(progress);
    const [first, last] = [tests[0], tests.at(-1)].map((test) =>
      lines.findIndex(({ part }) => part === test),
    );
    const testedAt = results[last!]?.at ?? Infinity;
    return lines.slice(0, last! + 1).some(({ effect, isShown, part }, i) => {
      if (!effect.isChange) return false;
      if (mixedUp.includes(i)) return true;
      const result = results[i];
      const isAboveTest = i < first!;
      if (isAboveTest && !areMet(progress, effect.goals ?? [])) return true;
      // An exercise has only its goals, and the test's printed command is judged by its output.
      if (!isShown || (i === last && !progress.runs?.[part]?.basis)) return false;
      if (!result || (result.kind === 'assumed' && effect.changes)) return true;
      return isAboveTest && result.at > testedAt;
    });
  });
  return early.join() === (progress.early ?? []).join() ? progress : { ...progress, early };
}
