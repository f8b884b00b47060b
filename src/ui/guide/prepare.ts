/** Lab setup: writes files, runs commands at full speed and schedules faults. In real mode the guide asks first. */
import { SECOND_US } from '../../lib/base';
import { scriptCommand, type LabAct } from '../../labs';
import { host, hostStarted, simulated } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { fillTokens } from '../state/session';
import { readRun } from '../share/read-run';
import type { DueFault } from './due-faults';
import { tryScript } from './hidden-shell';
import { writeLabFile } from './run-command';

/** The setup timeout. It may wait for elections and pulls, which real nodes do in real time. */
const SETUP_US = 300_000_000;

async function machinesReady(): Promise<void> {
  await hostStarted();
  while (!useCluster.getState().ready) await new Promise((resolve) => setTimeout(resolve, 50));
}

/** Replays a saved run. Rejects if it is invalid. */
async function beginWithRun(text: string): Promise<void> {
  const shared = readRun(text);
  if (typeof shared === 'string') throw new Error(shared);
  await host().loadRun(shared.run);
  host().resume();
}

/** Resolves to the scheduled faults, or rejects with the first error. */
export async function prepare(
  acts: readonly LabAct[],
  run: string | undefined,
): Promise<readonly DueFault[]> {
  await machinesReady();
  if (run !== undefined) await beginWithRun(run);
  const due: DueFault[] = [];
  const { now, paused } = useCluster.getState().clock;
  const isSimulated = host().can.pacing;
  // While the cluster is paused, a command runs at full speed.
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
      `the script on ${node} ${exitCode === undefined ? 'timed out' : `exited with code ${exitCode}`}. ${stdout.slice(-200)}`.trim(),
    );
}
