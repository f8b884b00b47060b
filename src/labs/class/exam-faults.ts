/** Faults in an exam. A crash can move tasks or stop a container, and so meet a goal without the work. */
import type { CommandTrace } from '../../api';
import { commandFacts } from '../../model';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands';
import { textOf, type Lab, type LabStep } from '../lab';
import { squeeze } from '../progress';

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
export const asksForFault = ({ solution }: LabStep): boolean =>
  solution
    .flatMap((line) => commandsOfScript(textOf(line)))
    .some(({ words }) => words[0] === 'chaos' && words[1] !== 'traffic');
