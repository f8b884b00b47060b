/** The Raft view: the page's managers on the Raft board. */
import { useMemo } from 'react';
import { rich } from '../../kit/language.ts';
import { useModel, useCluster, useNodeNames } from '../../state/cluster-store.ts';
import { useIsLate } from '../../state/pace.ts';
import { RaftBoard } from '../board/RaftBoard.tsx';
import { useFaults } from '../faults/use-faults.ts';
import { useLinkMarks } from '../protocol/LinkMarks.tsx';
import { useMessages } from '../protocol/live-board.ts';
import { ProtocolTools, ProtocolView } from '../protocol/ProtocolView.tsx';
import { partitionsOf, summarize } from './model.ts';
import { boardOf } from './raft-board.ts';

/** Undefined without a swarm. */
export function useRaftBoard() {
  const managers = useModel((model) => model.managers);
  const swarms = useModel((model) => model.swarms);
  const network = useModel((model) => model.network);
  const partitions = useMemo(() => partitionsOf({ managers, swarms }), [managers, swarms]);
  const faults = useFaults();
  const names = useNodeNames();
  const messages = useMessages('raft');
  const isLate = useIsLate();
  if (partitions.length === 0) return undefined;
  return {
    ...boardOf(partitions, { network, faults }, names),
    messages,
    isLate,
    caption: summarize(partitions),
  };
}

export function RaftView() {
  const board = useRaftBoard();
  const isViolated = useCluster((s) => Object.keys(s.broken).length > 0);
  const { marks, others } = useLinkMarks(board?.sides);
  if (!board) return <NoSwarm />;
  return (
    <ProtocolView protocol="raft">
      <RaftBoard board={{ ...board, marks }}>
        {others}
        <ProtocolTools protocol="raft" isViolated={isViolated} />
      </RaftBoard>
    </ProtocolView>
  );
}

function NoSwarm() {
  return (
    <div className="lens-empty">
      <p>{rich`There is no swarm yet. Run ${<code>docker swarm init --advertise-addr eth0</code>} on node1 to create the first manager and see its Raft log.`}</p>
    </div>
  );
}
