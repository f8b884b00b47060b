/** Descriptions of Raft messages for display. Their type is `MessageContent` in api/. */
import type { RaftMessage } from './message.ts';

/** Undefined for pre-votes, reads and forwarded requests, which Swarm doesn't use. */
export function describeRaft(message: RaftMessage) {
  const { type, term, index, commit, entries, reject } = message;
  switch (type) {
    case 'vote':
      return { kind: type, term, lastIndex: index, lastTerm: message.logTerm } as const;
    case 'vote-response':
      return { kind: reject ? 'vote-refused' : 'vote-granted', term } as const;
    case 'append':
      if (entries.length > 0)
        return { kind: type, term, first: index + 1, last: index + entries.length } as const;
      return { kind: index > 0 && commit >= index ? 'commit' : 'log-check', term, index } as const;
    case 'append-response':
      if (index === 0 && !reject) return { kind: 'newer-term', term } as const;
      return { kind: reject ? 'mismatch' : 'stored', term, index } as const;
    case 'heartbeat':
      return { kind: type, term, commit } as const;
    case 'heartbeat-response':
      return { kind: 'heartbeat-answer', term } as const;
    case 'snapshot':
      return { kind: type, term, index: message.snapshot!.index } as const;
    case 'timeout-now':
      return { kind: type, term } as const;
    default:
      return undefined;
  }
}
