/** The Gossip view: the page's nodes on the gossip board. */
import { rich } from '../../kit/language.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useIsLarge, useModel, useCluster } from '../../state/cluster-store.ts';
import { useIsLate } from '../../state/pace.ts';
import { GossipBoard } from '../board/GossipBoard.tsx';
import { useFaults } from '../faults/use-faults.ts';
import { faultyLinks } from '../protocol/link-faults.ts';
import { useLinkMarks } from '../protocol/LinkMarks.tsx';
import { useMessages } from '../protocol/live-board.ts';
import { ProtocolTools, ProtocolView } from '../protocol/ProtocolView.tsx';
import { captionOf } from './caption.ts';
import { nodesOf } from './gossip-board.ts';
import { useGossip } from './use-gossip.ts';

const LargeGossip = lazyPart(() => import('../large/LargeGossip.tsx').then((m) => m.LargeGossip));

export function GossipView() {
  return useIsLarge() ? <LargeGossip /> : <SmallGossip />;
}

/** Null until the nodes have answered, and undefined without a swarm. */
export function useGossipBoard() {
  const model = useGossip();
  const network = useModel((cluster) => cluster.network);
  const { now, paused } = useCluster((s) => s.clock);
  const messages = useMessages('gossip');
  const faults = useFaults();
  const isLate = useIsLate();
  if (!model) return null;
  if (model.nodes.length === 0) return undefined;
  const sides = model.partitions.map((names, at) => ({
    names: at === 0 ? [...names, ...model.deleted] : names,
  }));
  return {
    caption: captionOf(model, now, paused),
    nodes: nodesOf(model, now),
    messages,
    isLate,
    sides,
    links: faultyLinks(network, faults, sides),
    hidesTable: model.nodes.length + model.deleted.length === 1,
  };
}

function SmallGossip() {
  const board = useGossipBoard();
  const { marks, others } = useLinkMarks(board?.sides);
  if (board === null) return null;
  if (!board)
    return (
      <div className="lens-empty">
        <p>{rich`Nodes gossip once they are in a swarm. Run ${<code>docker swarm init --advertise-addr eth0</code>} on node1, then join the other nodes.`}</p>
      </div>
    );
  return (
    <ProtocolView protocol="gossip">
      <GossipBoard board={{ ...board, marks }}>
        {others}
        <ProtocolTools protocol="gossip" />
      </GossipBoard>
    </ProtocolView>
  );
}
