/**
 * What a lab does to the machines before the learner begins: files, commands at full speed, faults at their
 * times. On real machines it asks first.
 */
import { SECOND_US } from '../../lib/base';
import { scriptCommand, type LabAct } from '../../labs';
import { host, hostStarted, simulated } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { fillTokens } from '../state/session';
import { readRun } from '../share/read-run';
import type { DueFault } from './due-faults';
import { tryScript } from './hidden-shell';
import { writeLabFile } from './run-command';

/** A start state may wait for elections and pulls, which real machines do in real time. */
const SETUP_US = 300_000_000;

async function machinesReady(): Promise<void> {
  await hostStarted();
  while (!useCluster.getState().ready) await new Promise((resolve) => setTimeout(resolve, 50));
}

/** Begins at the end of a saved run. Rejects with what is wrong with it. */
async function beginWithRun(text: string): Promise<void> {
  const shared = readRun(text);
  if (typeof shared === 'string') throw new Error(shared);
  await host().loadRun(shared.run);
  host().resume();
}

/** Rejects with the first thing that went wrong. Answers the faults that are still to come. */
export async function prepare(
  acts: readonly LabAct[],
  run: string | undefined,
): Promise<readonly DueFault[]> {
  await machinesReady();
  if (run !== undefined) await beginWithRun(run);
  const due: DueFault[] = [];
  const { now, paused } = useCluster.getState().clock;
  const isSimulated = host().can.pacing;
  // While time stands, a command runs at full speed.
  if (isSimulated) host().pause();
  try {
    for (const act of acts) {
      if (act.kind === 'file') await writeLabFile(act.file);
      else if (act.kind === 'chaos') due.push({ at: now + act.after * SECOND_US, line: act.line });
      else await runSetup(act, isSimulated);
    }
  } finally {
    if (isSimulated && !paused) host().resume();
  }
  return due;
}

async function runSetup(
  { node, text }: LabAct & { kind: 'script' },
  isSimulated: boolean,
): Promise<void> {
  const filled = await fillTokens(text);
  const command = scriptCommand(filled);
  const { exitCode, stdout } = isSimulated
    ? await simulated().exec({ node, command })
    : await tryScript({ node, text: filled }, SETUP_US);
  if (exitCode !== 0)
    throw new Error(
      `on ${node} it ended with ${exitCode ?? 'no end'} ${stdout.slice(-200)}`.trim(),
    );
}
