/** A read-only view of a manager's Raft state for the page. */
import type { TimerDescription } from '../../../lib/base/index.ts';
import type { RaftLogEntry, RaftScreen } from '../../../api/index.ts';
import type { Entry, RaftNode } from '../../../cluster/raft/index.ts';
import type { ConsensusMemberState } from '../../../cluster/swarm/index.ts';
import { describeEntry } from './entries.ts';

const LOG_LINES = 50;

/** Each entry's line, and the node names in it. An unchanged line keeps its identity, so comparisons skip it. */
const described = new WeakMap<Entry, { line: RaftLogEntry; names: [id: string, name: string][] }>();

function lineOf(entry: Entry, nameOf: (nodeId: string) => string): RaftLogEntry {
  const known = described.get(entry);
  if (known?.names.every(([id, name]) => nameOf(id) === name)) return known.line;
  const names: [string, string][] = [];
  const line = describeEntry(entry, (id) => {
    names.push([id, nameOf(id)]);
    return nameOf(id);
  });
  described.set(entry, { line, names });
  return line;
}

export function raftScreen(
  node: RaftNode,
  raftId: string,
  leaderSince: number,
  members: readonly ConsensusMemberState[],
  nameOf: (nodeId: string) => string,
): RaftScreen {
  const { core } = node;
  const { log } = core;
  const lines: RaftLogEntry[] = [];
  const from = Math.max(log.firstIndex, log.lastIndex - LOG_LINES + 1);
  for (let index = from; index <= log.lastIndex; index++) {
    const entry = log.at(index);
    if (entry) lines.push(lineOf(entry, nameOf));
  }
  return {
    raftId,
    role: core.role,
    term: core.term,
    votedFor: core.votedFor,
    leader: core.leader,
    leaderSince,
    commit: log.committed,
    applied: log.applied,
    lastIndex: log.lastIndex,
    firstIndex: log.firstIndex,
    log: lines,
    members: members.map((member) => ({
      raftId: member.raftId,
      nodeId: member.nodeId,
      name: nameOf(member.nodeId),
      address: member.address,
      reachable: member.reachable,
    })),
    electionElapsed: core.electionElapsed,
    electionTimeout: core.electionTimeout,
    electionTicks: core.electionTicks,
    progress:
      core.role === 'leader'
        ? [...core.progress].map(([id, progress]) => ({
            raftId: id,
            match: progress.match,
            next: progress.next,
            state: progress.state,
            active: id === raftId || progress.recentActive,
          }))
        : [],
    votes:
      core.role === 'candidate' || core.role === 'pre-candidate'
        ? [...core.votes].map(([id, granted]) => ({ raftId: id, granted }))
        : [],
  };
}

/** The election timeout, as the wait around the next tick. A leader has none. */
export function electionTimer({ core }: RaftNode, tickUs: number): TimerDescription | undefined {
  const { role, promotable, electionElapsed, electionTimeout } = core;
  if (role === 'leader' || !promotable) return undefined;
  const afterUs = Math.max(0, electionTimeout - electionElapsed - 1) * tickUs;
  return { kind: 'election', about: '', beforeUs: electionElapsed * tickUs, afterUs };
}
