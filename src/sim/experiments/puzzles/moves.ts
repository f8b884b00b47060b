/**
 * Moves and their text. An ID is a letter for the move, then a node's number or a message's ID. For example,
 * `t2` times out node2, and `dv23t4` delivers the vote request from node2 to node3 in term 4. A message's ID
 * comes from its content, so the same move can be replayed with a rule switched on.
 */
import type { Move, PuzzleMessage } from './game-data.ts';

const NODE_LETTERS = { timeout: 't', write: 'w', heartbeat: 'h', restart: 'r', crash: 'c' };
const MESSAGE_LETTERS = { deliver: 'd', drop: 'x', hold: 'k' };

export const MOVE_SYNTAX = /^(?:z|[twhrc]\d|[dxk][a-z]{1,2}\d\d(?:t\d{1,3})?)$/;
export const WAIT: Move = { id: 'z', kind: 'wait' };

export const nodeNames = (count: number) => Array.from({ length: count }, (_, i) => `node${i + 1}`);
export const numberOf = (node: string) => Number(node.at(-1));

export function nodeMove(kind: keyof typeof NODE_LETTERS, node: string): Move {
  return { id: NODE_LETTERS[kind] + numberOf(node), kind, node };
}

export function messageMove(kind: keyof typeof MESSAGE_LETTERS, message: PuzzleMessage): Move {
  return { id: MESSAGE_LETTERS[kind] + message.id, kind, message };
}
