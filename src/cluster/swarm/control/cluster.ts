/**
 * Control API methods for the swarm itself (swarmkit `manager/controlapi/cluster.go`, moby
 * `daemon/cluster/swarm.go`).
 */
import { wordTable } from '../../../lib/base/index.ts';
import { invalidValue, type SwarmSpec } from '../../../api/index.ts';
import {
  checkSigner,
  makeRoot,
  newJoinToken,
  newUnlockKey,
  readableUnlockKey,
  type Signer,
} from '../ca/index.ts';
import {
  rpcInvalid,
  type StoredCluster,
  type StoredRootCa,
  type WriteView,
} from '../store/index.ts';
import { clusterAnswer, swarmAnswer } from './answers.ts';
import {
  ControlWrite,
  write,
  type ControlContext,
  type ControlMethod,
  type WriteResult,
} from './context.ts';

const HOUR_NS = 3_600_000_000_000;

const inspect: ControlMethod = (context, _params: unknown, responder) => {
  const [cluster] = context.manager.store.all('cluster');
  if (!cluster) return responder.fail(invalidValue(500, 'no swarm found'));
  responder.answer(swarmAnswer(cluster));
};

/** Handles the query that `docker info` sends to the leader. */
const info: ControlMethod = (context, _params: unknown, responder) => {
  const [cluster] = context.manager.store.all('cluster');
  const nodes = context.manager.store.all('node');
  const members = context.consensus.members();
  const managers = nodes.filter((node) => members.some((member) => member.nodeId === node.ID));
  responder.answer({
    nodes: nodes.length,
    managers: managers.length,
    cluster: cluster && clusterAnswer(cluster),
  });
};

const unlockKey: ControlMethod = (context, _params: unknown, responder) => {
  const [cluster] = context.manager.store.all('cluster');
  responder.answer({ UnlockKey: readableUnlockKey(cluster?.UnlockKey ?? '') });
};

interface UpdateParams {
  readonly version: number;
  readonly spec: SwarmSpec;
  readonly rotateWorkerToken: boolean;
  readonly rotateManagerToken: boolean;
  readonly rotateManagerUnlockKey: boolean;
}

const ERR_EXPIRY = rpcInvalid('minimum certificate expiry time is: 1h0m0s');

function isTooShort(expiryNs: number | undefined): boolean {
  return expiryNs !== undefined && expiryNs !== 0 && expiryNs < HOUR_NS;
}

const update: ControlMethod = (context, params: UpdateParams, responder) => {
  if (isTooShort(params.spec.CAConfig.NodeCertExpiry)) return responder.fail(ERR_EXPIRY);
  if ((params.spec.Dispatcher.HeartbeatPeriod ?? 0) < 0)
    return responder.fail(rpcInvalid('heartbeat time period cannot be a negative duration'));
  write(context, responder, 'swarm updated', changeCluster, params);
};

function changeCluster(tx: WriteView, params: UpdateParams, context: ControlContext): WriteResult {
  const [old] = tx.all('cluster');
  if (!old) return { failure: rpcInvalid('cluster not found', 'NotFound') };
  const random = context.manager.runtime.random('cluster');
  let { RootCA, UnlockKey } = old;
  const { Worker, Manager } = RootCA.JoinTokens;
  const asked = wantedRoot(params.spec, RootCA, context);
  if (typeof asked === 'string') return { failure: rpcInvalid(asked) };
  if (asked) {
    RootCA = {
      ...RootCA,
      RootRotation: asked,
      LastForcedRotation: params.spec.CAConfig.ForceRotate ?? 0,
    };
  } else {
    const hash = RootCA.CACertHash;
    const JoinTokens = {
      Worker: params.rotateWorkerToken ? newJoinToken(random, hash) : Worker,
      Manager: params.rotateManagerToken ? newJoinToken(random, hash) : Manager,
    };
    RootCA = { ...RootCA, JoinTokens };
  }
  const isLocked = params.spec.EncryptionConfig.AutoLockManagers;
  if (!isLocked) UnlockKey = '';
  else if (UnlockKey === '' || params.rotateManagerUnlockKey) UnlockKey = newUnlockKey(random);
  // Drop the signing CA's key and certificate from the spec: the key must not be readable, and the
  // certificate is stored with the root CA.
  const { SigningCACert: _cert, SigningCAKey: _key, ...CAConfig } = params.spec.CAConfig;
  const cluster: StoredCluster = {
    ...old,
    Version: { Index: params.version },
    Spec: { ...params.spec, CAConfig },
    RootCA,
    UnlockKey,
  };
  const failure = tx.update('cluster', cluster);
  return failure ? { failure } : { value: null };
}

/**
 * Returns a new root CA if the swarm spec requests one (`manager/controlapi/ca_rotation.go`
 * validateCAConfig).
 */
function wantedRoot(
  { CAConfig }: SwarmSpec,
  root: StoredRootCa,
  { manager }: ControlContext,
): Signer | string | undefined {
  const { SigningCACert: CACert = '', SigningCAKey: CAKey = '', ForceRotate = 0 } = CAConfig;
  if (CACert !== '') {
    const wrong = checkSigner(CACert, CAKey);
    if (wrong !== undefined) return wrong;
    const present = root.RootRotation ?? root;
    return present.CACert.trim() === CACert.trim() ? undefined : { CACert, CAKey };
  }
  if (ForceRotate <= root.LastForcedRotation) return undefined;
  return makeRoot(manager.runtime.random('cluster'), manager.clock.localUs());
}

/** After `swarm init`, merges the request's settings over the defaults (moby `initClusterSpec`). */
const initSpec: ControlMethod = (context, spec: Partial<SwarmSpec>, responder) => {
  if (isTooShort(spec.CAConfig?.NodeCertExpiry)) return responder.fail(ERR_EXPIRY);
  // The daemon applies these itself, as the last step of `swarm init`.
  context.manager.store.update(
    new ControlWrite('swarm settings', changeInitSpec, spec, context, responder, false),
  );
};

function changeInitSpec(
  tx: WriteView,
  spec: Partial<SwarmSpec>,
  context: ControlContext,
): WriteResult {
  const [cluster] = tx.all('cluster');
  if (!cluster) return { failure: rpcInvalid('cluster not found', 'NotFound') };
  const { Spec } = cluster;
  const merged: SwarmSpec = {
    ...Spec,
    Labels: spec.Labels ?? Spec.Labels,
    Orchestration: given(Spec.Orchestration, spec.Orchestration),
    Raft: given(Spec.Raft, spec.Raft),
    Dispatcher: given(Spec.Dispatcher, spec.Dispatcher),
    CAConfig: given(Spec.CAConfig, spec.CAConfig),
    TaskDefaults: given(Spec.TaskDefaults, spec.TaskDefaults),
    EncryptionConfig: given(Spec.EncryptionConfig, spec.EncryptionConfig),
  };
  const isLocked = merged.EncryptionConfig.AutoLockManagers;
  const random = context.manager.runtime.random('cluster');
  const UnlockKey = isLocked && cluster.UnlockKey === '' ? newUnlockKey(random) : cluster.UnlockKey;
  const failure = tx.update('cluster', { ...cluster, Spec: merged, UnlockKey });
  return failure ? { failure } : { value: null };
}

/** Fields that are present and nonzero override the defaults. */
function given<T extends object>(defaults: T, asked: Partial<T> | undefined): T {
  const out = { ...defaults } as Record<string, unknown>;
  for (const [key, value] of Object.entries(asked ?? {}))
    if (value !== undefined && value !== null && value !== 0 && value !== '') out[key] = value;
  return out as T;
}

export const CLUSTER_METHODS: Readonly<Record<string, ControlMethod>> = wordTable({
  'swarm.inspect': inspect,
  'swarm.info': info,
  'swarm.unlockkey': unlockKey,
  'swarm.update': update,
  'swarm.init-spec': initSpec,
});
