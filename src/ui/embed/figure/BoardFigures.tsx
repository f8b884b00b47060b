/** The Raft and gossip boards in a figure. Nothing on them can be clicked. */
import type { Board, BoardNode } from '../../views/board/board.ts';
import { GossipBoard } from '../../views/board/GossipBoard.tsx';
import { RaftBoard } from '../../views/board/RaftBoard.tsx';
import { useGossipBoard } from '../../views/gossip/GossipView.tsx';
import { useRaftBoard } from '../../views/raft/RaftView.tsx';
import type { ViewProps } from './Picture.tsx';

function plain<Node extends BoardNode>(board: Board<Node>): Board<Node> {
  return {
    ...board,
    nodes: board.nodes.map((node) => ({
      ...node,
      menu: undefined,
      notes: [],
      timer: node.timer && { elapsed: node.timer.elapsed },
    })),
    messages: board.messages.map((message) => ({ ...message, label: '' })),
  };
}

export function RaftFigure({ details }: ViewProps) {
  const board = useRaftBoard();
  if (!board) return null;
  const hasLogs = details.includes('logs');
  const nodes = board.nodes.map((node) => ({
    ...node,
    term: hasLogs ? node.term : 0,
    log: node.log.map((entry) => ({ ...entry, open: undefined })),
  }));
  return <RaftBoard board={plain({ ...board, nodes, hidesTable: !hasLogs })} />;
}

export function GossipFigure() {
  const board = useGossipBoard();
  if (!board) return null;
  // A ring around a node would look like an election timer.
  const nodes = board.nodes.map((node) => ({ ...node, timer: undefined }));
  return <GossipBoard board={plain({ ...board, nodes })} />;
}
