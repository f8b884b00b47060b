/** Faults in an exam. A crash can move tasks or stop a container, and so meet a goal without the work. */
import type { CommandTrace } from '../../api/index.ts';
import { commandFacts } from '../../model/index.ts';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';
import { textOf, type Lab, type LabStep } from '../lab/lab.ts';
import { squeeze } from '../progress/progress.ts';
import { stepAt, type WorkByStep } from './work.ts';

/** The times of the `chaos` actions that weren't the lab's own, whether typed or not. Traffic isn't a fault. */
export function addedFaults(lab: Lab, traces: readonly CommandTrace[]): number[] {
  const scripted = [lab, ...lab.steps].flatMap(({ setup }) =>
    setup.flatMap((act) => (act.kind === 'chaos' ? squeeze(act.line) : [])),
  );
  return traces.map(commandFacts).flatMap(({ faults, isTyped, lines }) =>
    faults.flatMap(({ verb, args, at }) => {
      const isSetup = lines.length > 0 || scripted.includes(squeeze(verb + args.join('')));
      return verb === 'traffic' || (!isTyped && isSetup) ? [] : at;
    }),
  );
}

/** Whether injecting or repairing a fault is part of the step's work. */
const asksForFault = ({ solution }: LabStep): boolean =>
  solution
    .flatMap((line) => commandsOfScript(textOf(line)))
    .some(({ words }) => words[0] === 'chaos' && words[1] !== 'traffic');

/** The steps that call for a fault. The lab must have its solutions. */
export const faultStepsOf = ({ steps }: Lab): number[] =>
  steps.flatMap((step, i) => (asksForFault(step) ? i : []));

/** The times among `faults` at which the open step didn't call for one. */
export const unaskedFaults = (
  faults: readonly number[],
  steps: WorkByStep,
  faultSteps: readonly number[],
): number[] => faults.filter((at) => !faultSteps.includes(stepAt(steps, at)));

/**
 * Notes each step's first unasked fault in the student's work. `knownFrom` is the time of the oldest command that
 * the page still has, so a note from before it stays.
 */
export function withFaults(
  steps: WorkByStep,
  faults: readonly number[],
  knownFrom: number,
): WorkByStep {
  const noted = Object.entries(steps).map(([step, work]) => {
    const isOld = (work.faultAt ?? Infinity) < knownFrom;
    const faultAt = isOld ? work.faultAt : faults.find((at) => stepAt(steps, at) === Number(step));
    return [step, { ...work, faultAt }] as const;
  });
  return Object.fromEntries(noted);
}
