/** The replay of an incident's cause. */
import { createHost } from '../../../host/create.ts';
import { scriptCommand, type LabScript } from '../../../labs/index.ts';
import { explain, sourceOn } from '../../../model/why/index.ts';
import { closeWhy, showChain, useWhy } from '../../lab-state/why-store.ts';
import { onBranch } from '../../state/branches.ts';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { seekTo } from '../../state/seek.ts';
import { showTokens } from '../../state/session.ts';

// The way back from a branch ends the replay, as "Back to now" does.
onBranch({ entered: () => useWhy.getState().question?.chain && closeWhy() });

/** Rewinds to `at` and explains the symptom. A second cluster provokes it, so that the run doesn't branch. */
export async function replayCause(at: number, { node, text }: LabScript): Promise<void> {
  const copy = createHost('worker', { seed: 1, nodes: 1, hub: 'real', paused: true });
  try {
    const [run] = await Promise.all([host().saveRun(), copy.start()]);
    await Promise.all([copy.loadRun(run, at), seekTo(at)]);
    const command = scriptCommand(await showTokens(text, currentModel().leader ?? node));
    await copy.exec({ node, command });
    showChain(await explain(await sourceOn(copy)));
  } finally {
    copy.kill();
  }
}
