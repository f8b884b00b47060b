/** The entry point for comparing the learner's commands with the lab's. The view loads only when it opens. */
import { MAX_FORK_NODES } from '../../../host';
import { currentMode, host } from '../../state/cluster';
import { currentModel } from '../../state/cluster-store';
import type { Runs } from './play-runs';

export const canCompareRuns = (): boolean =>
  currentMode() === 'simulated' && !host().isOlder && currentModel().nodes.length <= MAX_FORK_NODES;

/** Resolves when the view has opened. */
export async function compareRuns(runs: Runs): Promise<void> {
  (await import('./open')).openRuns(runs);
}
