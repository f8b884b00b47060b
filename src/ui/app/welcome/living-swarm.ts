/** The first page's cluster. Until it has formed its swarm, the page draws a still of the same run. */
import { createStore } from 'zustand';
import { isRunningNode, type ClusterModel } from '../../../model/index.ts';
import { hostStarted, optionsFromAddress, simulated, startSession } from '../../state/cluster.ts';
import { useCluster, type ClusterState } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import STILL from './still.json?raw';
import { CLUSTER, setUpSwarm } from './swarm-setup.ts';

export const still = createStore<ClusterState>(() => ({
  ...useCluster.getInitialState(),
  clock: { now: 0, speed: 1, paused: true },
  model: JSON.parse(STILL) as ClusterModel,
}));

/** The node whose terminal free play starts in. The visitor may have crashed the first one. */
export function nodeToPlayOn(): string | undefined {
  return useCluster.getState().model.nodes.find(isRunningNode)?.name;
}

/** Resolves when the page's store has caught up with the still. Rejects if the setup fails. */
export async function startSwarm(): Promise<void> {
  // Neither a backend nor the last visit's lab decides what this cluster is.
  void startSession({ ...optionsFromAddress('?host=simulated&lab='), ...CLUSTER });
  await hostStarted();
  try {
    await setUpSwarm(simulated());
    await syncState();
  } finally {
    simulated().resume();
  }
}
