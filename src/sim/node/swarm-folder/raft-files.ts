/**
 * A manager's Raft log as files (swarmkit `manager/state/raft/storage`, `walwrap.go`). Differs: the log is always
 * one segment, which includes the snapshot in place of the entries before it.
 */
import type { SwarmFileFault } from '../../../api/index.ts';
import { LOCATES_WAL_DAMAGE, valueIn, type Release } from '../../../api/versions/index.ts';
import type { Entry, HardState, Snapshot } from '../../../cluster/raft/index.ts';
import {
  authoritiesOf,
  clusterIdOf,
  raftKeyOf,
  type NodeIdentity,
} from '../../../cluster/swarm/index.ts';
import type { StoredLog } from '../consensus/index.ts';
import { packRecords, readRecords, unpackRecords, type Damage } from './records.ts';

export const WAL_NAME = '0000000000000000-0000000000000000.wal';
export const RAFT_FAILED = "manager stopped: can't initialize raft node: ";
const NO_KEY = 'no decryption key for record encrypted with SECRETBOX_SALSA20_POLY1305';

/** The credentials that a Raft file was written under. */
export interface Seal {
  readonly raftKey: string;
  readonly nodeId: string;
  readonly clusterId: string;
  readonly authorities: readonly string[];
}

interface WalHead {
  readonly seal: Seal;
  readonly raftId: string;
  readonly hardState: HardState;
  readonly snapshot: Snapshot;
}

export const sealOf = (identity: NodeIdentity): Seal => ({
  raftKey: raftKeyOf(identity),
  nodeId: identity.nodeId,
  clusterId: clusterIdOf(identity),
  authorities: authoritiesOf(identity),
});

export function walBytes(seal: Seal, { raftId, hardState, snapshot, entries }: StoredLog) {
  const head: WalHead = { seal, raftId, hardState, snapshot };
  return packRecords([head, ...entries.map(withoutLabel)]);
}

/** The labels of the page's Raft view must not add to the size of a backup. */
function withoutLabel(entry: Entry): Entry {
  if (!entry.data) return entry;
  const { change: _, ...data } = entry.data as { readonly change?: unknown };
  return { ...entry, data };
}

export const snapshotName = ({ term, index }: Snapshot): string =>
  `${[term, index].map((each) => each.toString(16).padStart(16, '0')).join('-')}.snap`;

export const snapshotBytes = ({ raftKey }: Seal, { index }: Snapshot): Uint8Array =>
  packRecords([{ raftKey, index }]);

const damageText = ({ at, expected, computed }: Damage) =>
  `: expected: ${expected.toString(16)} computed: ${computed.toString(16)}: in file '${WAL_NAME}' at position: ${at}`;

/** Loads the log. Damaged snapshots are skipped, as in etcd. */
export function readRaftFiles(
  wal: Uint8Array,
  snapshots: readonly Uint8Array[],
  raftKey: string,
  release: Release,
): { readonly seal: Seal; readonly log: StoredLog } | SwarmFileFault {
  const newest = snapshots.flatMap((bytes) => unpackRecords(bytes) ?? []).at(-1) as
    | { readonly raftKey?: string; readonly index?: number }
    | undefined;
  const refuse = (file: 'wal' | 'snapshots', problem: 'damaged' | 'mismatched', text: string) =>
    ({ file, problem, effect: 'error', error: RAFT_FAILED + text }) as const;
  if (newest && newest.raftKey !== raftKey) return refuse('snapshots', 'mismatched', NO_KEY);
  const records = readRecords(wal);
  if (!Array.isArray(records)) {
    const details = valueIn(release, LOCATES_WAL_DAMAGE) ? damageText(records) : '';
    return refuse('wal', 'damaged', `irreparable WAL error: walpb: crc mismatch${details}`);
  }
  const [head, ...entries] = records as [Partial<WalHead> | undefined, ...Entry[]];
  if (!head?.seal)
    return { file: 'wal', problem: 'damaged', effect: 'panic', error: 'cannot use none as id' };
  const { seal, raftId, hardState, snapshot } = head as WalHead;
  if (seal.raftKey !== raftKey)
    return refuse('wal', 'mismatched', `failed to decrypt WAL: ${NO_KEY}`);
  const commit = Math.min(hardState.commit, entries.at(-1)?.index ?? snapshot.index);
  const { index = 0 } = newest ?? {};
  if (index > commit) {
    const error = `${raftId} state.commit ${commit} is out of range [${index}, ${index}]`;
    return { file: 'wal', problem: 'behind', effect: 'panic', error };
  }
  return { seal, log: { raftId, hardState: { ...hardState, commit }, snapshot, entries } };
}
