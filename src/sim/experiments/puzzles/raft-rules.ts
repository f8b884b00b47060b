/**
 * The wrapper that switches off one rule of Raft. It changes a node's input or public fields, so the `Raft` class
 * that Swarm runs has no switches. Each function also reports what the node did.
 */
import {
  committedIndex,
  EMPTY_SNAPSHOT,
  NOBODY,
  Raft,
  type Entry,
  type HardState,
  type RaftMessage,
} from '../../../cluster/raft/index.ts';
import { deepFreeze, RandomStream } from '../../../lib/base/index.ts';
import { nodeNames } from './moves.ts';
import type { PuzzleEntry, PuzzleEvent, RaftRule } from './game-data.ts';

export const MANAGERS = nodeNames(3);

const SNAPSHOT = deepFreeze({ ...EMPTY_SNAPSHOT, membership: { voters: MANAGERS, learners: [] } });
const SETTINGS = {
  electionTicks: 1,
  heartbeatTicks: 1,
  fixedTimeout: 1,
  random: new RandomStream(0, 'unused'),
  preVote: false,
  // With CheckQuorum, voters would ignore every candidate, because their clocks stand still.
  checkQuorum: false,
  // One entry per append. Figure 8 needs an old entry to travel without the new leader's empty entry.
  maxBytesPerAppend: -1,
  maxInflight: 1,
  forwardProposals: false,
  stepDownOnRemoval: false,
};
/** The entries that were on disk before the puzzle started. */
const SAVED_ENTRIES = 1;

type Off = RaftRule | undefined;

export function boot(id: string, hardState: HardState, entries: readonly Entry[]): Raft {
  return new Raft(Object.freeze({ ...SETTINGS, id }), { hardState, snapshot: SNAPSHOT, entries });
}

export const entriesOf = ({ log }: Raft) => log.range(0, log.lastIndex);

export function describeEntry({ index, term, data }: Entry): PuzzleEntry {
  return { index, term, write: data as string | undefined };
}

export function restart(raft: Raft, off: Off): [Raft, PuzzleEvent[]] {
  const { id: node, term } = raft;
  const all = entriesOf(raft);
  const entries = off === 'saved-log' ? all.slice(0, SAVED_ENTRIES) : all;
  const votedFor = off === 'saved-vote' ? NOBODY : raft.votedFor;
  const commit = Math.min(raft.log.committed, entries.length);
  const events = all.slice(SAVED_ENTRIES).map((entry): PuzzleEvent => ({
    kind: entries.includes(entry) ? 'kept-entry' : 'lost-entry',
    node,
    entry: describeEntry(entry),
  }));
  if (votedFor !== raft.votedFor) events.push({ kind: 'lost-vote', node, peer: raft.votedFor });
  return [boot(node, { term, votedFor, commit }, entries), events];
}

export function write(raft: Raft, off: Off, text: string): PuzzleEvent[] {
  const { id: node, log } = raft;
  raft.propose('normal', text, text.length);
  const entry = describeEntry(log.at(log.lastIndex)!);
  const events: PuzzleEvent[] = [{ kind: 'appended', node, entry }];
  if (off === 'majority') log.commitTo(entry.index);
  else events.push({ kind: 'no-majority', node, entry });
  return events;
}

export function receive(raft: Raft, off: Off, message: RaftMessage): PuzzleEvent[] {
  const { type, term } = message;
  if (type === 'vote-response') return countVote(raft, off, message);
  if (type.endsWith('-response')) return countReplicas(raft, off, message);
  if (term >= raft.term) return type === 'vote' ? vote(raft, off, message) : follow(raft, message);
  if (off === 'leader-term' && message.entries.length > 0 && raft.role !== 'leader')
    return followOldLeader(raft, message);
  raft.step(message);
  return [{ kind: 'old-request', node: raft.id, term, current: raft.term }];
}

function vote(raft: Raft, off: Off, request: RaftMessage): PuzzleEvent[] {
  const { id: node, leader } = raft;
  const peer = request.from;
  const isSameTerm = request.term === raft.term;
  const votedFor = isSameTerm ? raft.votedFor : NOBODY;
  const seen = off === 'log-check' ? { ...request, logTerm: Infinity } : request;
  const isUpToDate = raft.log.isUpToDate(seen.index, seen.logTerm);
  if (off === 'one-vote' && isUpToDate) raft.votedFor = peer;
  raft.step(seen);
  if (!raft.messages[0]!.reject) return [{ kind: votedFor ? 'voted-again' : 'voted', node, peer }];
  if (!isUpToDate) return [{ kind: 'log-behind', node, peer }];
  if (votedFor) return [{ kind: 'vote-taken', node, peer, votedFor }];
  return [{ kind: 'has-leader', node, peer: leader }];
}

function countVote(raft: Raft, off: Off, answer: RaftMessage): PuzzleEvent[] {
  const { id: node, term: current } = raft;
  const { term } = answer;
  const isLate = term < current && raft.role === 'candidate' && !answer.reject;
  const counts = isLate && off === 'vote-term';
  raft.step(counts ? { ...answer, term: current } : answer);
  return isLate ? [{ kind: counts ? 'old-vote-counted' : 'old-vote', node, term, current }] : [];
}

function countReplicas(raft: Raft, off: Off, answer: RaftMessage): PuzzleEvent[] {
  const { id: node, log, voters, progress } = raft;
  raft.step(answer);
  const index = committedIndex(voters, (id) => progress.get(id)!.match);
  if (raft.role !== 'leader' || index <= log.committed) return [];
  if (off !== 'own-term')
    return [{ kind: 'earlier-term', node, entry: describeEntry(log.at(index)!) }];
  log.commitTo(index);
  return [];
}

function follow(raft: Raft, request: RaftMessage): PuzzleEvent[] {
  const { id: node, log } = raft;
  const { committed } = log;
  raft.step(request);
  if (raft.messages[0]!.reject) return [{ kind: 'mismatch', node, index: request.index }];
  const events = request.entries.map((entry): PuzzleEvent => ({
    kind: 'stored',
    node,
    entry: describeEntry(entry),
  }));
  if (log.committed > committed) events.push({ kind: 'learned', node, index: log.committed });
  return events.length > 0 ? events : [{ kind: 'followed', node, peer: request.from }];
}

function followOldLeader(raft: Raft, request: RaftMessage): PuzzleEvent[] {
  if (request.index < raft.log.committed)
    return [{ kind: 'kept-committed', node: raft.id, index: request.index + 1 }];
  const events = follow(raft, { ...request, term: raft.term });
  raft.messages = raft.messages.map((reply) => ({ ...reply, term: request.term }));
  return events;
}
