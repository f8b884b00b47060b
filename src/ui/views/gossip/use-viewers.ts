/** The member lists of all nodes, read again whenever the cluster advances. */
import { use, useEffect, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { jsonRequest, type GossipXray } from '../../../api';
import { decodeUtf8 } from '../../../lib/base';
import { currentMode, host } from '../../state/cluster';
import { ClusterSource, currentModel } from '../../state/cluster-store';
import { useTopic } from '../../state/use-topic';
import { followCluster } from '../follow-cluster';
import { viewerOf, type Viewer } from './members';

const MIN_INTERVAL_MS = 200;
/** The cost of reading timings grows with the square of the cluster size, so only this many nodes are asked. */
const MAX_DETAILED = 25;

/** Unlike a component's state, a store renders in the same pass as the cluster's update. */
function makeStore() {
  const shown = createStore<readonly Viewer[] | undefined>(() => undefined);
  return { shown, setShown: (viewers?: readonly Viewer[]) => shown.setState(viewers, true) };
}

/** Undefined until the nodes have answered. Nodes that are off or not in a swarm are left out. */
export function useViewers(): readonly Viewer[] | undefined {
  const [{ shown, setShown }] = useState(makeStore);
  useTopic('gossip');
  const cluster = use(ClusterSource);
  useEffect(() => {
    let latest = shown.getState();
    const show = () => setShown(latest);
    const take = (viewers: readonly Viewer[]) => {
      // A running simulator's next update redraws the board anyway, so the lists wait for it.
      const canWait = latest && !cluster.getState().clock.paused && currentMode() !== 'real';
      latest = viewers;
      if (!canWait) show();
    };
    const stops = [
      followCluster(cluster, readViewers, take, MIN_INTERVAL_MS),
      cluster.subscribe(show),
    ];
    return () => stops.forEach((stop) => stop());
  }, [cluster, shown, setShown]);
  return useStore(shown);
}

async function readViewers(): Promise<Viewer[]> {
  const { nodes } = currentModel();
  const detailed = currentMode() === 'real' ? 0 : MAX_DETAILED;
  const viewers = await Promise.all(
    nodes.map(async (node, i) => {
      const source =
        i < detailed ? await readXray(node.name) : node.gossip && { members: node.gossip };
      return source ? [viewerOf(node, source)] : [];
    }),
  );
  return viewers.flat();
}

async function readXray(name: string): Promise<GossipXray | undefined> {
  const { status, body } = await host().look(name, jsonRequest('GET', '/xray/gossip'));
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as GossipXray) : undefined;
}
