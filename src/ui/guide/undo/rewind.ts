/**
 * Rewinding to the start of a lab step, or to before a command. Unlike a seek, it discards the later inputs,
 * so they don't replay.
 */
import { versionNamed } from '../../../api/versions/index.ts';
import { onCurrentBuild, serializeRun, startingWith, type RunPart } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import type { CommandFacts } from '../../../model/index.ts';
import { keepAndChangeRun } from '../../state/run/change-run.ts';
import { isWork } from '../../state/run/is-work.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { knowLines } from '../../state/command-store.ts';
import { replaceBranch } from '../../state/branches.ts';
import { isAdditionsRecord } from '../../state/run/private-additions.ts';
import type { StepStart } from '../../lab-state/saved-lab.ts';
import { noteLeftRun } from './left-run.tsx';

type Run = RunPart['run'];
type Scenario = Run['scenario'];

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
  await cutRun(run, count, start.at);
  return true;
}

/** Keeps the first `count` inputs, except those in `dropped`. */
function cutRun(run: Run, count: number, at: number, dropped: Run['inputs'] = []): Promise<void> {
  if (run.inputs.slice(count).some(isWork)) noteLeftRun();
  const kept = run.inputs.slice(0, count).filter((input) => !dropped.includes(input));
  const inputs = [...kept, ...lastResizes(run.inputs.slice(count), at)];
  // A mark is a hash of the run so far, which no longer holds after a dropped input.
  const marks = (run.marks ?? []).filter(
    ([time]) => time <= at && time < (dropped[0]?.at ?? Infinity),
  );
  return replaceBranch(serializeRun({ ...run, inputs, marks, until: at }), at);
}

const terminalOf = ({ action }: Run['inputs'][number]) =>
  action.kind === 'input' && action.input.kind === 'terminal-data'
    ? `${action.node} ${action.input.terminal}`
    : undefined;

/**
 * Leaves the cluster paused just before a command, with an empty prompt, and resolves to that time. The inputs up
 * to the ID `floor` stay. Undefined if the command is no longer part of the run.
 */
export async function rewindBefore(id: number, commands: readonly CommandFacts[], floor: number) {
  const run = await currentRun();
  const count = run.inputs.findIndex((input) => input.id === id);
  const entered = run.inputs[count];
  if (!entered) return undefined;
  const terminal = terminalOf(entered);
  const keys = run.inputs.slice(0, count).filter((key) => terminal && terminalOf(key) === terminal);
  // The keys that were typed while the previous command ran were meant for it.
  const previous = commands.findLast((command) => keys.some((key) => key.id === command.id));
  const typed = keys.filter(
    (key) => key.id > Math.max(floor, previous?.id ?? 0) && key.at > (previous?.endedAt ?? -1),
  );
  // At the command's own instant, the page would still list it.
  const at = Math.max(entered.at - 1, run.inputs[count - 1]?.at ?? 0);
  await cutRun(run, count, at, typed);
  return at;
}

/** The paths of the files that were saved after the input with this ID. */
export async function filesSavedAfter(id: number): Promise<string[]> {
  const { inputs } = await currentRun();
  return inputs.flatMap(({ id: own, action }) =>
    own > id &&
    action.kind === 'input' &&
    action.input.kind === 'write-file' &&
    !isAdditionsRecord(action.input.path)
      ? action.input.path
      : [],
  );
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

/** Leaves the cluster paused at time 0, with new nodes for the lab, on the current simulator build. */
export async function rewindToBoot(lab: Lab): Promise<void> {
  const { version, scenario: before, inputs } = await currentRun();
  if (inputs.some(isWork)) noteLeftRun();
  const { isOlder } = host();
  const scenario = isOlder ? fittedTo(lab, before) : grownFor(lab, before);
  const run = onCurrentBuild(serializeRun({ version, scenario, inputs: [], until: 0 }));
  if (!isOlder) return replaceBranch(run, 0);
  // Only its own build can repeat the old run, so it stays in My runs.
  await keepAndChangeRun(() => {
    knowLines([]);
    return replaceBranch(run, 0);
  });
}

/** A swarm keeps its size, which may be all that the device can hold. */
const grownFor = ({ nodes }: Lab, before: Scenario): Scenario =>
  before.managers ? before : { ...before, nodes: Math.max(nodes, before.nodes) };

/** The cluster that the lab asks for now, which may differ from the one of an earlier release. */
function fittedTo(lab: Lab, { managers: hadManagers, ...before }: Scenario): Scenario {
  const { managers, seed, containerStartUs } = lab;
  return {
    ...before,
    ...(managers && { managers }),
    ...(containerStartUs && { containerStartUs }),
    seed,
    nodes: managers && hadManagers ? Math.max(managers, before.nodes) : lab.nodes,
    ...(lab.engine !== undefined && startingWith(versionNamed(lab.engine))),
  };
}
