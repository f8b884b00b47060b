/** The entry point for comparing the learner's commands with the lab's. The view loads only when it opens. */
import { MAX_FORK_NODES } from '../../../host/index.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import type { Runs } from './play-runs.ts';

export const canCompareRuns = (): boolean =>
  currentMode() === 'simulated' && !host().isOlder && currentModel().nodes.length <= MAX_FORK_NODES;

/** Resolves when the view has opened. */
export async function compareRuns(runs: Runs): Promise<void> {
  (await import('./open.tsx')).openRuns(runs);
}
