/** Records of a manager's votes and of its part in clients' writes, for stories. */
import type { ProtocolRecord, ProtocolStep, VoteRefusal } from '../../../api/index.ts';
import type { Entry, RaftMessage, RaftNode, Ready } from '../../../cluster/raft/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import { commandOf } from './entries.ts';
import { lanAddressOf, type Peers } from './peers.ts';

type Core = RaftNode['core'];

export function recordStep(runtime: Runtime, step: ProtocolStep, cause?: number): void {
  const record: ProtocolRecord = { kind: 'protocol', step };
  runtime.report(record, cause);
}

/** Call this after the state machine has taken the vote request. */
export function recordVote(runtime: Runtime, core: Core, request: RaftMessage, peers: Peers): void {
  const vote = {
    peer: lanAddressOf(peers.get(request.from)?.member.address ?? ''),
    term: request.term,
  };
  const reason = refusalOf(core, request);
  recordStep(
    runtime,
    reason ? { kind: 'vote-refused', ...vote, reason } : { kind: 'vote-granted', ...vote },
  );
}

function refusalOf(
  core: Core,
  { term, from, index, logTerm }: RaftMessage,
): VoteRefusal | undefined {
  // Only a leader's lease keeps a member from adopting a higher term.
  if (term !== core.term) return term < core.term ? 'older-term' : 'has-leader';
  if (core.votedFor !== '' && core.votedFor !== from) return 'already-voted';
  if (core.votedFor === '' && core.leader !== '') return 'has-leader';
  return core.log.isUpToDate(index, logTerm) ? undefined : 'older-log';
}

/** Call this once the entries are on disk. */
export function recordWrites(runtime: Runtime, { role }: Core, ready: Ready): void {
  const record = (kind: `entry-${'appended' | 'stored' | 'committed'}`, entry: Entry) => {
    const { change, cause } = commandOf(entry) ?? {};
    if (change && 'isByClient' in change) recordStep(runtime, { kind, index: entry.index }, cause);
  };
  for (const entry of ready.entries)
    record(role === 'leader' ? 'entry-appended' : 'entry-stored', entry);
  if (role === 'leader') for (const entry of ready.committed) record('entry-committed', entry);
}
