/**
 * A member that has lost entries which it had acknowledged, as after a restore from an older copy. The Raft state
 * machine itself tolerates this, for the experiments that erase disks.
 */
import type { RaftMessage, RaftNode } from '../../../cluster/raft/index.ts';

type Core = RaftNode['core'];

/** The panic of etcd's `commitTo`. A heartbeat commits only entries that the member has acknowledged. */
export function lostEntriesPanic({ term, log }: Core, message: RaftMessage): string | undefined {
  if (message.type !== 'heartbeat' || message.term < term || message.commit <= log.lastIndex)
    return undefined;
  return (
    `tocommit(${message.commit}) is out of range [lastIndex(${log.lastIndex})]. ` +
    'Was the raft log corrupted, truncated, or lost?'
  );
}

/** The leader never goes back before an acknowledged entry, so it would repeat this append without pause. */
export const rejectsAcknowledged = ({ term, progress }: Core, message: RaftMessage): boolean =>
  message.type === 'append-response' &&
  message.reject &&
  message.term === term &&
  message.index <= (progress.get(message.from)?.match ?? -1);
