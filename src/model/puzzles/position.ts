/** A puzzle's position with the labels that the Raft and gossip drawings show. */
import { t, formatNumber } from '../../i18n/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type {
  GossipPuzzleNode,
  Position,
  PuzzleBelief,
  PuzzleMessage,
  RaftPuzzleNode,
} from '../../sim/experiments/puzzles/index.ts';
import { messageWords } from '../messages/words.ts';

const secondsOf = (us: number) => formatNumber(us / SECOND_US);

function raftNode({ votedFor, log, ...node }: RaftPuzzleNode) {
  return {
    ...node,
    notes: votedFor && votedFor !== node.name ? [t`voted for ${votedFor}`] : undefined,
    log: log.map(({ write, ...entry }) => ({
      ...entry,
      names: [write ?? t`new leader`],
      isWrite: write !== undefined,
    })),
  };
}

function beliefWords({ state, incarnation, remainingUs }: PuzzleBelief) {
  if (remainingUs === undefined)
    return incarnation > 1 ? { state, detail: t`incarnation ${incarnation}` } : { state };
  const seconds = secondsOf(remainingUs);
  return { state, detail: t`dead in ${seconds} s` };
}

function gossipNode(node: GossipPuzzleNode) {
  const beliefs = Object.entries(node.beliefs).map(
    ([name, belief]) => [name, beliefWords(belief)] as const,
  );
  return { ...node, beliefs: Object.fromEntries(beliefs) };
}

/** A message from an earlier term of its sender names that term, which tells it apart from a newer one. */
function labelOf(
  label: string,
  { from, content, isHeld }: PuzzleMessage,
  position: Position,
): string {
  if (isHeld) return t`${label} (held)`;
  if (position.protocol !== 'raft' || !('term' in content)) return label;
  const { term } = content;
  return position.nodes.some((node) => node.name === from && node.term > term)
    ? t`${label} (term ${term})`
    : label;
}

export function positionWords(position: Position) {
  const messages = position.messages.map((message) => {
    const { id, from, to, content } = message;
    const { label, detail } = messageWords(content, message);
    return {
      id,
      from,
      to,
      label: labelOf(label, message, position),
      detail,
      fate: 'waiting' as const,
    };
  });
  if (position.protocol === 'raft')
    return { protocol: position.protocol, nodes: position.nodes.map(raftNode), messages };
  const drops = position.dropsLeft;
  const seconds = secondsOf(position.remainingUs);
  const caption = t`Drops left: ${drops}. Time left: ${seconds} s.`;
  return { protocol: position.protocol, caption, nodes: position.nodes.map(gossipNode), messages };
}
