/** Flags shared by `swarm init`, `update` and `ca`, and their effect on the swarm spec. */
import type { SwarmSpec } from '../../../../api/index.ts';
import type { FlagSet } from '../../flags.ts';

type ExternalCa = NonNullable<SwarmSpec['CAConfig']['ExternalCAs']>[number];

/** The spec of a new swarm. The daemon fills in omitted fields. */
export function emptySpec(): SwarmSpec {
  return {
    Labels: null,
    Orchestration: {},
    Raft: { ElectionTick: 0, HeartbeatTick: 0 },
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: false },
  } as unknown as SwarmSpec;
}

/** Applies the flags given on the command line. */
export function applySwarmFlags(spec: SwarmSpec, flags: FlagSet, caCert = ''): void {
  if (flags.changed('task-history-limit'))
    spec.Orchestration.TaskHistoryRetentionLimit = flags.number('task-history-limit');
  if (flags.changed('dispatcher-heartbeat'))
    spec.Dispatcher.HeartbeatPeriod = flags.number('dispatcher-heartbeat');
  if (flags.changed('snapshot-interval'))
    spec.Raft.SnapshotInterval = flags.number('snapshot-interval');
  if (flags.changed('max-snapshots')) spec.Raft.KeepOldSnapshots = flags.number('max-snapshots');
  if (flags.changed('autolock')) spec.EncryptionConfig.AutoLockManagers = flags.bool('autolock');
  applyCaFlags(spec, flags, caCert);
}

/** Applies `--cert-expiry` and `--external-ca`. Each external CA gets `caCert` as its root certificate. */
export function applyCaFlags(spec: SwarmSpec, flags: FlagSet, caCert: string): void {
  if (flags.changed('cert-expiry')) spec.CAConfig.NodeCertExpiry = flags.number('cert-expiry');
  if (flags.changed('external-ca'))
    spec.CAConfig.ExternalCAs = flags.list<ExternalCa>('external-ca').map((ca) => {
      const { Protocol, URL, Options } = ca;
      const more = Object.keys(Options ?? {}).length > 0 ? { Options } : {};
      return { Protocol, URL, ...more, CACert: caCert } as ExternalCa;
    });
}

/**
 * Query parameters for `POST /swarm/update`. By default, neither the join tokens nor the unlock key are
 * rotated.
 */
export const updateQuery = (version: number, rotate: Readonly<Record<string, boolean>> = {}) => ({
  version,
  rotateWorkerToken: false,
  rotateManagerToken: false,
  rotateManagerUnlockKey: false,
  ...rotate,
});
