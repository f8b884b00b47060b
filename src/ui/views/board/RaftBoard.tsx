/** The drawing of Raft: the managers with their messages, and their logs. */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { majorityOf } from '../../../model/index.ts';
import { roleWord, stateWord } from '../words/terms.ts';
import type { Board, RaftNode } from './board.ts';
import { Frame, type Table } from './Frame.tsx';
import { LogTable } from './LogTable.tsx';
import { ROLES } from './words.ts';

/** A slide leaves out what the crown already says. */
function briefRole({ role }: RaftNode): string {
  if (role === 'off' || role === 'frozen') return stateWord(role);
  return role === 'worker' || role === 'candidate' ? roleWord(role) : '';
}

const votesOf = (granted: number | undefined, needed: number) =>
  granted ? [t`${granted} of ${needed} votes`] : [];

interface Props {
  readonly board: Board<RaftNode>;
  readonly children?: ReactNode;
}

export function RaftBoard({ board, children }: Props) {
  const { nodes, still } = board;
  const faces = nodes.map((node) => ({
    ...node,
    notes: node.notes?.length || still ? node.notes : votesOf(node.votes, majorityOf(nodes.length)),
    word: still ? briefRole(node) : ROLES[node.role],
    small: node.term > 0 ? [t`term ${node.term}`, `t${node.term}`] : [],
  }));
  const managers = nodes.filter(({ isLogUnknown }) => !isLogUnknown);
  const table: Table = {
    rows: managers.length,
    head: still ? 1.7 : 3.1,
    width: still ? 23.5 : 50,
    draw: (width, rowHeight) => (
      <LogTable board={board} nodes={managers} width={width} rowHeight={rowHeight} />
    ),
  };
  return (
    <Frame
      kind="raft"
      board={board}
      faces={faces}
      table={board.hidesTable || managers.length === 0 ? undefined : table}
    >
      {children}
    </Frame>
  );
}
