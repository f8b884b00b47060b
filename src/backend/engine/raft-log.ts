/**
 * Raft state parsed from an engine's log. The Engine API reports the leader and reachability, but terms,
 * votes and elections appear only in the log (lines from etcd's raft and swarmkit's `raft.node`).
 */
import type { RaftRole } from '../../api/index.ts';

export interface RaftState {
  readonly raftId: string;
  readonly role: RaftRole;
  readonly term: number;
  /** The Raft ID of the member that this engine voted for in this term; '' if it hasn't voted. */
  readonly votedFor: string;
  /** The Raft ID of the leader that this engine knows; '' if it knows none. */
  readonly leader: string;
}

type Change = (state: RaftState, words: readonly string[]) => RaftState;

const NEW: RaftState = { raftId: '', role: 'follower', term: 0, votedFor: '', leader: '' };

const LINES: readonly (readonly [RegExp, Change])[] = [
  [
    /^newRaft (\w+) .*term: (\d+)/,
    (_, [id, term]) => ({ ...NEW, raftId: id!, term: Number(term) }),
  ],
  [
    /^(\w+) became (follower|pre-candidate|candidate|leader) at term (\d+)/,
    (state, [id, role, at]) => {
      const term = Number(at);
      const fresh = term === state.term ? state : { ...state, votedFor: '', leader: '' };
      const votes = role === 'candidate' ? { votedFor: id!, leader: '' } : {};
      const leads = role === 'leader' ? { leader: id! } : {};
      return { ...fresh, ...votes, ...leads, raftId: id!, term, role: role as RaftRole };
    },
  ],
  [
    /^(\w+) \[.*\] cast MsgVote for (\w+) .* at term (\d+)/,
    (state, [, votedFor, term]) => ({ ...state, votedFor: votedFor!, term: Number(term) }),
  ],
  [
    /^raft\.node: \w+ (?:elected leader|changed leader from \w+ to) (\w+) at term (\d+)/,
    (state, [leader, term]) => ({ ...state, leader: leader!, term: Number(term) }),
  ],
  [/^raft\.node: \w+ lost leader/, (state) => ({ ...state, leader: '' })],
];

/** Applies one log line to the state. Returns the same object if the line is irrelevant. */
export function readRaftLine(state: RaftState | undefined, line: string): RaftState | undefined {
  const message = /msg="((?:[^"\\]|\\.)*)"/.exec(line)?.[1];
  if (message === undefined) return state;
  for (const [pattern, change] of LINES) {
    const match = pattern.exec(message);
    if (match) return change(state ?? NEW, match.slice(1));
  }
  return state;
}
