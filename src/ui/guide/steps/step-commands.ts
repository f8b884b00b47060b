/** The commands that the learner has typed or clicked in the current attempt at a step. */
import type { CommandTrace } from '../../../api/index.ts';
import { isByLearner } from '../../../labs/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { useCommands } from '../../state/command-store.ts';

/** The start times of earlier commands, by ID. After a rewind, a new command may get the ID of an old one. */
let earlier = new Map<number, number>();

export function forgetStepCommands(): void {
  const { traces = [] } = useCommands.getState();
  earlier = new Map(traces.map(({ id, events }) => [id, events[0]!.at]));
}

/** Undefined if the cluster reports no commands. */
export function stepCommands(): CommandTrace[] | undefined {
  const { lab, starts, progress } = useLab.getState();
  // A reload replays the commands of all steps. In the first step, typing may start before the lab has loaded.
  const start = progress.step > 0 || lab.run !== undefined ? starts[progress.step] : undefined;
  return useCommands.getState().traces?.filter((trace) => {
    const { id, at } = commandFacts(trace);
    return (
      isByLearner(commandFacts(trace)) &&
      earlier.get(id) !== at &&
      (!start || id > start.input || at > start.at)
    );
  });
}
