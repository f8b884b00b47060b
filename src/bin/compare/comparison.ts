/** Plays a run on the simulator and on another cluster, and labels the result of each command. */
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import { inlineMachines } from '../labs/inline-machines.ts';
import { labelOf, obstacleIn, type Label } from './judge.ts';
import { play, type PlayOptions } from './play.ts';
import type { Result } from './shell.ts';
import { stepsOf, type Step } from './steps.ts';

export interface Row {
  readonly command: string;
  readonly label: Label;
  readonly simulated: Result;
  readonly real: Result;
}

export interface Comparison {
  readonly rows: readonly Row[];
  readonly unplayed: readonly { readonly command: string; readonly reason: string }[];
}

/** The pauses of the extra simulated plays, which show what chance can change. Each also has its own seed. */
const OTHER_DELAYS_US = [0, 0, SECOND_US / 2, SECOND_US, 2 * SECOND_US, 5 * SECOND_US];

export const nodesOf = ({ scenario, inputs }: SavedRun): number =>
  scenario.nodes + inputs.filter(({ action }) => action.kind === 'add-node').length;

export async function compare(
  run: SavedRun,
  engineVersion: string,
  playReal: (steps: readonly Step[], options: PlayOptions) => Promise<Map<number, Result>>,
  onCommand?: (command: string) => void,
): Promise<Comparison> {
  const steps = stepsOf(run);
  const simulate = async (seed: number, delayUs: number) => {
    const scenario = { ...run.scenario, seed, nodes: nodesOf(run), engineVersion };
    return play(steps, inlineMachines(new InlineCluster(scenario)), { delayUs });
  };
  const simulated = await simulate(run.scenario.seed, 0);
  let obstacle: { readonly index: number; readonly reason: string } | undefined;
  const real = await playReal(steps, {
    onResult(index, result) {
      const reason = obstacleIn(simulated.get(index)!, result);
      if (reason) obstacle ??= { index, reason };
      else onCommand?.(commandOf(steps[index]!));
      return obstacle !== undefined;
    },
  });
  const others: Map<number, Result>[] = [];
  const rows: Row[] = [];
  const unplayed: Comparison['unplayed'][number][] = [];
  for (const [index, step] of steps.entries()) {
    const command = commandOf(step);
    const ours = simulated.get(index);
    const theirs = real.get(index);
    if (step.kind === 'unplayable') unplayed.push({ command, reason: "it isn't a command" });
    else if (!ours) continue;
    else if (!theirs || index === obstacle?.index)
      unplayed.push({ command, reason: theirs ? obstacle!.reason : 'it comes after that' });
    else {
      const label = () =>
        labelOf(
          step,
          ours,
          theirs,
          others.map((each) => each.get(index)!),
        );
      while (label() === 'unexplained' && others.length < OTHER_DELAYS_US.length)
        others.push(
          await simulate(run.scenario.seed + others.length + 1, OTHER_DELAYS_US[others.length]!),
        );
      rows.push({ command, label: label(), simulated: ours, real: theirs });
    }
  }
  return { rows, unplayed };
}

function commandOf({ kind, node, text }: Step): string {
  if (kind === 'fault') return `chaos ${text}`;
  if (kind === 'script') return `${node}: a script without a terminal`;
  return kind === 'unplayable' ? `${node}: ${text}` : `${node}$ ${text}`;
}
