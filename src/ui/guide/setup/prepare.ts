/**
 * Lab setup: writes files, runs commands at full speed and schedules faults. In real mode the guide asks first.
 */
import { translated } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { failureText, playAction } from '../../../host/run/play-script.ts';
import { isProjectFile, type LabAct } from '../../../labs/index.ts';
import { readFile } from '../../terminal/editor/machine-files.ts';
import type { ProjectFile } from '../project/project-files.ts';
import { host, hostStarted, simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { readRun } from '../../state/run/read-run.ts';
import {
  currentLab,
  endSetup,
  isCatchingUp,
  scheduleFault,
  useLab,
} from '../../lab-state/lab-store.ts';
import { injectFaults, markStart } from '../steps/step-clock.ts';
import { awaitOwnWork } from '../solutions/own-work.ts';
import { fastForward, resumeClock } from '../solutions/pace.ts';
import { labDriver, type Pace } from '../solutions/perform.ts';
import { writeLabFile } from '../../lab-state/run-command.ts';

/** Runs a setup, and reports its end or its first error in the lab's state. `run` is a saved run to start from. */
export async function prepare(
  acts: readonly LabAct[],
  run: string | undefined,
  carried: readonly ProjectFile[] = [],
): Promise<void> {
  const lab = currentLab();
  let preparation: Error | undefined;
  try {
    await hostStarted();
    while (!useCluster.getState().ready) await sleep(50);
    await awaitOwnWork();
    if (run !== undefined) await loadRun(run);
    for (const { path, data, mode } of carried)
      await host().writeFile('node1', `${lab.project}/${path}`, data, mode);
    const isReplaced = (act: LabAct) => lab.setup.includes(act) && isProjectFile(lab, act);
    await runActs(carried.length > 0 ? acts.filter((act) => !isReplaced(act)) : acts);
    await markStart();
  } catch (error) {
    preparation = error as Error;
  }
  if (!isCatchingUp(useLab.getState())) await resumeClock();
  if (currentLab() === lab) endSetup(preparation);
}

async function loadRun(text: string): Promise<void> {
  const shared = readRun(text);
  if (typeof shared === 'string') throw new Error(shared);
  await host().loadRun(shared.run);
}

async function runActs(acts: readonly LabAct[]): Promise<void> {
  const { pacing } = host().can;
  // While the simulator is paused, a command runs at full speed.
  const pace = await fastForward();
  const now = async () => (pacing ? await simulated().clock() : useCluster.getState().clock).now;
  for (const act of acts) {
    if (act.kind === 'file') await addFile(act);
    else if (act.kind === 'script') await runScript(act, pace);
    else {
      const fault = { at: (await now()) + act.after * SECOND_US, line: act.line };
      scheduleFault(fault);
    }
  }
  // Faults without a delay are part of the setup, so input must wait for them too.
  await injectFaults(await now());
  if (pacing) await simulated().runTo((await now()) + SECOND_US / 4);
  await syncState();
}

/** A setup adds files to a project, but never overwrites the learner's. */
async function addFile(act: LabAct & { kind: 'file' }): Promise<void> {
  const { node, path } = act.file;
  if (isProjectFile(currentLab(), act) && !(await readFile(node, path)).isNew) return;
  await writeLabFile(act.file);
}

async function runScript(act: LabAct & { kind: 'script' }, pace: Pace): Promise<void> {
  const driver = labDriver(pace);
  // The page may not have heard of a new node yet.
  if (!driver.nodes().includes(act.node)) await syncState();
  const failure = await playAction(act, driver);
  if (!failure) return;
  const output = failure.kind === 'exec' ? failure.answer.text!.slice(-200) : '';
  throw new Error(`${translated(failureText(failure))}. ${output}`.trim());
}
