/** The gossip state of the page's cluster. */
import { useEffect, useMemo } from 'react';
import { create } from 'zustand';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { followLoss, type Loss } from './loss.ts';
import { gossipOf, type Model } from './model.ts';
import { loggedOutages } from '../spread/outages.ts';
import { useViewers } from './use-viewers.ts';

/** The latest loss of a node. It outlives the view, so that it is still there after a visit to another. */
export const useLoss = create<{ readonly loss?: Loss | undefined }>(() => ({}));

/** Undefined until the nodes have answered. */
export function useGossip(): Model | undefined {
  const nodes = useModel((model) => model.nodes);
  const network = useModel((model) => model.network);
  const records = useModel((model) => model.records);
  const viewers = useViewers();
  useEffect(() => {
    if (!viewers?.length) return;
    const { model, clock } = useCluster.getState();
    const { commands } = useCommands.getState();
    const view = { ...model, now: clock.now, viewers, commands, outages: loggedOutages() };
    useLoss.setState(({ loss }) => ({ loss: followLoss(loss, view) }));
  }, [viewers]);
  return useMemo(
    () => viewers && gossipOf({ nodes, network, records }, viewers),
    [nodes, network, records, viewers],
  );
}
