/** Notices for swarm settings whose effect isn't simulated. */
import { english } from '../../../lib/base/index.ts';
import { NOTICES, type SwarmSpec } from '../../../api/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';

const DEFAULT_SNAPSHOT_INTERVAL = 10_000;

export function noticeSwarmSpec(
  runtime: Runtime,
  { Raft, CAConfig, TaskDefaults }: Partial<SwarmSpec>,
): void {
  if (Raft?.KeepOldSnapshots) runtime.notice('--max-snapshots', NOTICES.snapshots);
  if (Raft?.SnapshotInterval && Raft.SnapshotInterval !== DEFAULT_SNAPSHOT_INTERVAL)
    runtime.notice('--snapshot-interval', NOTICES.snapshots);
  if (CAConfig?.ExternalCAs?.length) runtime.notice('--external-ca', NOTICES.externalCa);
  if (TaskDefaults?.LogDriver?.Name)
    runtime.notice('TaskDefaults.LogDriver', english`Tasks use their node's default log driver.`);
}
