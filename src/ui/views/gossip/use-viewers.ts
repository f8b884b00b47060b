/** The member lists of all nodes, read again whenever the cluster advances. */
import type { GossipXray } from '../../../api/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';
import { useTopic } from '../../state/use-topic.ts';
import { viewerOf, type Viewer } from './members.ts';

/** The cost of reading timings grows with the square of the cluster size, so only this many nodes are asked. */
const MAX_DETAILED = 25;

/** Undefined until the nodes have answered. Nodes that are off or not in a swarm are left out. */
export function useViewers(): readonly Viewer[] | undefined {
  useTopic('gossip');
  return useReading('gossip', readViewers, { everyMs: 200, isVolatile: true });
}

async function readViewers(): Promise<Viewer[]> {
  const { nodes } = currentModel();
  const detailed = currentMode() === 'real' ? 0 : MAX_DETAILED;
  const viewers = await Promise.all(
    nodes.map(async (node, i) => {
      const source =
        i < detailed
          ? await readJson<GossipXray>(node.name, '/xray/gossip')
          : node.gossip && { members: node.gossip };
      return source ? [viewerOf(node, source)] : [];
    }),
  );
  return viewers.flat();
}
