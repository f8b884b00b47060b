/** Rewinding to the start of a lab step. Unlike a seek, it discards the later inputs, so they don't replay. */
import { onTodaysMachines, serialiseRun, type RunPart } from '../../host';
import { isWork } from '../runs/is-work';
import { host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { replaceBranch } from '../state/seek';
import type { StepStart } from './saved-lab';

type Run = RunPart['run'];

const currentRun = async (): Promise<Run> => (await host().saveRest(0, 0)).run;

/** The number of inputs before `start`; undefined if the run has since branched off before it. */
function inputsBefore({ at, input }: StepStart, { inputs, until }: Run): number | undefined {
  const count = inputs.findIndex(({ id }) => id === input) + 1;
  const isInRun = input === 0 || (count > 0 && inputs[count - 1]!.at <= at);
  return isInRun && at <= Math.max(until, useCluster.getState().knownUntil ?? 0)
    ? count
    : undefined;
}

/** Whether anything has been done to the cluster since `start`, including a seek to an earlier time. */
export async function hasChangedSince(start: StepStart): Promise<boolean> {
  const run = await currentRun();
  const isInPast = useCluster.getState().knownUntil !== undefined;
  return isInPast || run.inputs.slice(inputsBefore(start, run)).some(isWork);
}

/** Leaves the cluster paused at `start`. Resolves to false if `start` is no longer part of the run. */
export async function rewindTo(start: StepStart): Promise<boolean> {
  const run = await currentRun();
  const count = inputsBefore(start, run);
  if (count === undefined) return false;
  const { at } = start;
  const inputs = [...run.inputs.slice(0, count), ...lastResizes(run.inputs.slice(count), at)];
  const marks = (run.marks ?? []).filter(([time]) => time <= at);
  await replaceBranch(serialiseRun({ ...run, inputs, marks, until: at }), at);
  return true;
}

/** The panes keep their size, so the shells must too. */
function lastResizes(inputs: Run['inputs'], at: number): Run['inputs'] {
  const byTerminal = new Map<string, Run['inputs'][number]>();
  for (const { id, action } of inputs) {
    if (action.kind === 'input' && action.input.kind === 'terminal-resize')
      byTerminal.set(action.input.terminal, { id, at, action });
  }
  return [...byTerminal.values()].sort((a, b) => a.id - b.id);
}

/** Leaves the cluster paused at time 0, with at least `nodes` new nodes. */
export async function rewindToBoot(nodes: number): Promise<void> {
  const { version, scenario: before } = await currentRun();
  // A swarm keeps its size, which may be all that the device can hold.
  const scenario = before.managers ? before : { ...before, nodes: Math.max(nodes, before.nodes) };
  await replaceBranch(
    onTodaysMachines(serialiseRun({ version, scenario, inputs: [], until: 0 })),
    0,
  );
}
