/**
 * Classification of LAN messages, such as heartbeats, that the page shows differently from other messages on
 * the same channel.
 */
import type { Channel, MessageContent, MessageKind } from '../../api/index.ts';
import { describeRaft, type RaftMessage } from '../../cluster/raft/index.ts'; // deferred
import { isHeartbeat } from '../../cluster/swarm/index.ts';
import type { RaftWire } from './consensus/index.ts';

export function kindOf(channel: Channel, payload: unknown): MessageKind | undefined {
  if (channel === 'dispatcher') return isHeartbeat(payload) ? 'heartbeat' : undefined;
  if (channel !== 'raft') return undefined;
  const wire = payload as RaftWire;
  if (wire.kind === 'raft') return raftKind(wire.message);
  return wire.kind === 'health' || wire.kind === 'healthy' ? 'health-check' : undefined;
}

export function raftContentOf(payload: unknown): MessageContent | undefined {
  const wire = payload as RaftWire;
  return wire.kind === 'raft' ? describeRaft(wire.message) : undefined;
}

function raftKind({ type, reject }: RaftMessage): MessageKind | undefined {
  switch (type) {
    case 'vote':
    case 'heartbeat':
      return type;
    case 'vote-response':
      return reject ? 'vote-refused' : 'vote-granted';
    case 'heartbeat-response':
      return 'heartbeat-answer';
    default:
      return reject ? 'refusal' : undefined;
  }
}
