/**
 * Handlers that change this node's swarm membership: init, join, leave and unlock (moby
 * `daemon/cluster/swarm.go`).
 */
import {
  apiRefusal,
  invalidValue,
  type ApiRefusal,
  recordEvidence,
  type JoinRefusal,
  isApiRefusal,
  queryBool,
  route,
  type NodeAvailability,
  type Router,
  type SwarmSpec,
} from '../../../api/index.ts';
import { SECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import { parseJoinToken, parseUnlockKey } from '../ca/index.ts';
import { type SwarmCall, AnswerReply, answerEmpty, readBody } from '../control/index.ts';
import { INIT_REQUEST, JOIN_REQUEST, UNLOCK_REQUEST } from '../control/index.ts'; // deferred
import { ERR_TOKEN } from '../ca/index.ts';
import { toApiError, type Failure, type RpcReply } from '../rpc/index.ts';
import { newId } from '../store/index.ts';
import { checkListening, isIpv4, resolveAddresses, resolveDataPath } from './addresses.ts';
import type { NewClusterSettings } from './become-leader.ts';
import type { NodeIdentity, OwnAddresses } from './identity.ts';
import { unlockWith } from './identity-files.ts'; // deferred
import { NodeLife, type ReadyWaiter } from './node-life.ts'; // deferred
import { checkPools } from './pools.ts';
import type { LocalNode } from './local-node.ts';
import * as texts from './texts.ts';
import { noticeSwarmSpec } from '../control/notices.ts';

interface InitBody {
  readonly ListenAddr?: string;
  readonly AdvertiseAddr?: string;
  readonly DataPathAddr?: string;
  readonly DataPathPort?: number;
  readonly ForceNewCluster?: boolean;
  readonly Spec?: Partial<SwarmSpec>;
  readonly AutoLockManagers?: boolean;
  readonly Availability?: string;
  readonly DefaultAddrPool?: readonly string[];
  readonly SubnetSize?: number;
}

/**
 * How long `swarm leave` waits before responding if the node has task containers, which models the time that
 * the agent takes to shut them down.
 */
const LEAVE_US = SECOND_US;

const AS_FOUNDER = { joinAddress: '', isDetected: false };
const DEFAULT_POOL = '10.0.0.0/8';
const DEFAULT_SUBNET_SIZE = 24;
const DEFAULT_DATA_PATH_PORT = 4789;

function refuse(owner: LocalNode, call: SwarmCall, why: JoinRefusal, error: ApiRefusal): void {
  recordEvidence(owner.parts.runtime, { kind: 'join-failed', why, remote: '' });
  call.fail(error);
}

function initSwarm(owner: LocalNode, call: SwarmCall): void {
  const body = readBody<InitBody>(call, INIT_REQUEST);
  if (!body) return;
  const force = body.ForceNewCluster ?? false;
  if (owner.life && !force) return call.fail(texts.ERR_SWARM_EXISTS);
  // Only a running manager can force a new cluster. A manager that couldn't start because its certificate has
  // expired gets the same error as a worker.
  if (owner.life && !owner.life.manager) return call.fail(texts.ERR_NOT_MANAGER_WORKER);
  if (owner.parts.host.hasLiveRestore)
    return refuse(owner, call, 'live-restore', texts.ERR_LIVE_RESTORE);
  const listenAddr = body.ListenAddr ?? '';
  if (listenAddr === '') return call.fail(emptyListenAddress());
  if (!['', 'default'].includes(body.Spec?.Name ?? ''))
    return call.fail(invalidValue(400, 'swarm spec must be named "default"'));
  const addresses = resolveAddresses(
    listenAddr,
    body.AdvertiseAddr || (owner.parts.host.defaultAdvertise ?? ''),
    owner.parts.host.interfaces(),
  );
  if (isApiRefusal(addresses)) return call.fail(addresses);
  const dataPath = resolveDataPath(body.DataPathAddr ?? '', owner.parts.host.interfaces());
  if (isApiRefusal(dataPath)) return call.fail(dataPath);
  const availability = readAvailability(body.Availability);
  if (isApiRefusal(availability)) return call.fail(availability);
  const settings = clusterSettings(body);
  if (isApiRefusal(settings)) return call.fail(settings);
  const { listen, advertise } = addresses;
  const own = { listenAddress: listen, advertiseAddress: advertise, ...dataPath, ...AS_FOUNDER };
  if (force && canForce(owner)) return forceNewCluster(owner, call, own);
  if (owner.life) return call.fail(texts.ERR_SWARM_EXISTS);
  // A failed `init --force-new-cluster` with autolock on leaves encrypted state on disk. The next init fails
  // too, but erases that state.
  if ((owner.parts.disk.identity?.unlockKey ?? '') !== '') {
    owner.leave();
    return call.fail(texts.ERR_LOCKED);
  }
  const notListening = checkListening(listen, owner.parts.host);
  if (notListening) return call.fail(notListening);
  const woken = wakeDormant(owner, own, force);
  if (woken) return woken.waitReady(new ForceWaiter(call, woken));
  const nodeId = newId(owner.parts.runtime.random('ids'));
  const identity: NodeIdentity = {
    nodeId,
    role: 'manager',
    ...own,
    availability,
    remotes: [{ nodeId, address: advertise }],
    root: { CACert: '', CACertHash: '', IssuerSubject: '', IssuerPublicKey: '' },
    unlockKey: '',
  };
  const life = new NodeLife(owner.parts);
  owner.life = life;
  const spec = initSpec(body);
  noticeSwarmSpec(owner.parts.runtime, spec);
  life.initialise(identity, settings);
  life.waitReady(new InitWaiter(owner, call, life, spec));
}

/** Resumes the swarm whose certificates are still in the folder, because only `docker-state.json` was lost. */
function wakeDormant(owner: LocalNode, own: OwnAddresses, force: boolean): NodeLife | undefined {
  const { disk } = owner.parts;
  const { dormant } = disk;
  disk.dormant = disk.fault = undefined;
  if (!dormant) return undefined;
  const remotes = own.joinAddress ? [{ nodeId: '', address: own.joinAddress }] : dormant.remotes;
  disk.identity = { ...dormant, ...own, remotes };
  owner.life = new NodeLife(owner.parts);
  owner.life.resume(disk.identity, force);
  return owner.life;
}

function initSpec(body: InitBody): Partial<SwarmSpec> {
  const { Spec = {} } = body;
  if (!body.AutoLockManagers) return Spec;
  return { ...Spec, EncryptionConfig: { AutoLockManagers: true } };
}

function emptyListenAddress(): ApiRefusal {
  return invalidValue(400, 'invalid ListenAddr "": invalid empty address');
}

function readAvailability(sent: string | undefined): NodeAvailability | ApiRefusal {
  const text = (sent ?? '').toLowerCase();
  if (text === '') return 'active';
  if (text === 'active' || text === 'pause' || text === 'drain') return text;
  return invalidValue(500, `invalid Availability: ${JSON.stringify(sent)}`);
}

function clusterSettings(body: InitBody): NewClusterSettings | ApiRefusal {
  const pools = body.DefaultAddrPool ?? [];
  const subnetSize = body.SubnetSize || DEFAULT_SUBNET_SIZE;
  const problem = checkPools(pools, body.SubnetSize ?? 0);
  if (problem !== undefined) return invalidValue(500, problem);
  const port = body.DataPathPort || DEFAULT_DATA_PATH_PORT;
  if (port < 1024 || port > 49_151) {
    const message = `Datapath port number is not in valid range (1024-49151) : ${port}`;
    return invalidValue(500, message);
  }
  return {
    // An empty list is stored as it is. The allocator then uses the default pool, which isn't reported.
    defaultAddrPool: body.DefaultAddrPool ?? [DEFAULT_POOL],
    subnetSize,
    dataPathPort: port,
  };
}

/**
 * True if this node is a manager with a Raft log on disk, even if the manager is not running or has lost
 * quorum.
 */
function canForce(owner: LocalNode): boolean {
  const { disk, consensus } = owner.parts;
  return disk.identity?.role === 'manager' && consensus.hasState();
}

function forceNewCluster(owner: LocalNode, call: SwarmCall, own: OwnAddresses): void {
  const identity = owner.parts.disk.identity!;
  owner.life?.stop();
  // A forced init restarts the node from disk without the unlock key, so it fails if autolock is on.
  if (identity.unlockKey !== '') {
    owner.life = undefined;
    return call.fail(texts.ERR_LOCKED);
  }
  Object.assign(identity, own);
  identity.remotes = [{ nodeId: identity.nodeId, address: own.advertiseAddress }];
  const life = new NodeLife(owner.parts);
  owner.life = life;
  life.resume(identity, true);
  life.waitReady(new ForceWaiter(call, life));
}

class ForceWaiter implements ReadyWaiter {
  private readonly call: SwarmCall;
  private readonly life: NodeLife;

  constructor(call: SwarmCall, life: NodeLife) {
    this.call = call;
    this.life = life;
  }
  ready(): void {
    this.call.json(200, this.life.nodeId);
  }
  failed(error: Failure): void {
    this.call.fail(toApiError(error));
  }
}

/** Once the node is up, merges the request's spec over the defaults and responds with the node's ID. */
class InitWaiter implements ReadyWaiter, RpcReply {
  private readonly owner: LocalNode;
  private readonly call: SwarmCall;
  private readonly life: NodeLife;
  private readonly spec: Partial<SwarmSpec>;
  private isReady = false;
  constructor(owner: LocalNode, call: SwarmCall, life: NodeLife, spec: Partial<SwarmSpec>) {
    this.owner = owner;
    this.call = call;
    this.life = life;
    this.spec = spec;
  }
  ready(): void {
    this.isReady = true;
    this.owner.controlCall({ method: 'swarm.init-spec', params: this.spec }, this);
  }
  answered(): void {
    this.call.json(200, this.life.nodeId);
  }
  /**
   * Reports that `swarm init` failed. If only the cluster settings were rejected, the node stays in its new
   * swarm.
   */
  failed(error: Failure): void {
    const refused = toApiError(error);
    const blame = this.isReady ? 'error updating cluster settings: ' : '';
    this.call.fail({ ...refused, message: blame + refused.message });
  }
}

interface JoinBody {
  readonly ListenAddr?: string;
  readonly AdvertiseAddr?: string;
  readonly DataPathAddr?: string;
  readonly RemoteAddrs?: readonly string[];
  readonly JoinToken?: string;
  readonly Availability?: string;
}

function joinSwarm(owner: LocalNode, call: SwarmCall): void {
  const body = readBody<JoinBody>(call, JOIN_REQUEST);
  if (!body) return;
  if (owner.life) return call.fail(texts.ERR_SWARM_EXISTS);
  if (owner.parts.host.hasLiveRestore)
    return refuse(owner, call, 'live-restore', texts.ERR_LIVE_RESTORE);
  const listenAddr = body.ListenAddr ?? '';
  if (listenAddr === '') return call.fail(emptyListenAddress());
  if ((body.RemoteAddrs ?? []).length === 0)
    return call.fail(invalidValue(400, 'at least 1 RemoteAddr is required to join'));
  const interfaces = owner.parts.host.interfaces();
  const advertised = resolveAddresses(
    listenAddr,
    body.AdvertiseAddr || (owner.parts.host.defaultAdvertise ?? ''),
    interfaces,
  );
  // If the advertise address is invalid, Docker uses the address from which it reaches the manager.
  const addresses = isApiRefusal(advertised)
    ? resolveAddresses(listenAddr, '', interfaces.filter(({ name }) => name !== 'lo').slice(0, 1))
    : advertised;
  if (isApiRefusal(addresses)) return call.fail(addresses);
  const availability = readAvailability(body.Availability);
  if (isApiRefusal(availability)) return call.fail(availability);
  const remotes = remoteAddresses(owner, body.RemoteAddrs ?? []);
  if (isApiRefusal(remotes)) return call.fail(remotes);
  // Differs: if both are wrong, dockerd reports this address instead of the manager's.
  const dataPath = resolveDataPath(body.DataPathAddr ?? '', interfaces);
  if (isApiRefusal(dataPath)) return call.fail(dataPath);
  const token = body.JoinToken ?? '';
  if (token !== '' && parseJoinToken(token) === undefined)
    return refuse(owner, call, 'token', texts.ERR_INVALID_TOKEN);
  if (token === '') return refuse(owner, call, 'token', toApiError(ERR_TOKEN));
  const own = {
    listenAddress: addresses.listen,
    advertiseAddress: addresses.advertise,
    ...dataPath,
    joinAddress: remotes[0]!,
    isDetected: !body.AdvertiseAddr && !owner.parts.host.defaultAdvertise,
  };
  const woken = wakeDormant(owner, own, false);
  const life = (owner.life = woken ?? new NodeLife(owner.parts));
  if (!woken) life.join({ remotes, token, own, availability });
  life.waitReady(new JoinWaiter(owner, call, life));
}

/**
 * Resolves the manager addresses given to `swarm join` to IP:PORT. The errors mention a local IP address because
 * real Docker hits them while dialing a manager to find out which local address to use.
 */
function remoteAddresses(owner: LocalNode, given: readonly string[]): string[] | ApiRefusal {
  const addresses: string[] = [];
  for (const remote of given) {
    const [, host = remote, port = '2377'] = /^(.*):([^:]*)$/.exec(remote) ?? [];
    if (!/^\d+$/.test(port)) {
      const message = `could not find local IP address: dial udp: address udp/${port}: unknown port`;
      return invalidValue(500, message);
    }
    const found = isIpv4(host) ? { address: host } : owner.parts.host.resolveName(host);
    if ('reason' in found)
      return apiRefusal(500, { rule: 'remote-unresolved', reason: found.reason });
    addresses.push(`${found.address}:${port}`);
  }
  return addresses;
}

class JoinWaiter implements ReadyWaiter {
  private readonly owner: LocalNode;
  private readonly call: SwarmCall;
  private readonly life: NodeLife;

  constructor(owner: LocalNode, call: SwarmCall, life: NodeLife) {
    this.owner = owner;
    this.call = call;
    this.life = life;
  }
  ready(): void {
    this.call.empty(200);
  }
  failed(error: Failure): void {
    // After a timeout, the join continues in the background. After a rejection, it is undone completely.
    if (error !== texts.ERR_JOIN_TIMEOUT && this.owner.life === this.life) {
      if (this.life.nodeId !== '') this.owner.leave();
      else this.life.stop();
      this.owner.life = undefined;
    }
    this.call.fail(toApiError(error));
  }
}

function unlockSwarm(owner: LocalNode, call: SwarmCall): void {
  const body = readBody<{ readonly UnlockKey?: string }>(call, UNLOCK_REQUEST);
  if (!body) return;
  const { life } = owner;
  if (!life) return call.fail(texts.ERR_NOT_MANAGER_OUTSIDE);
  if (life.status !== 'locked') return call.fail(texts.ERR_NOT_LOCKED);
  const key = parseUnlockKey(body.UnlockKey ?? '');
  if (key === undefined) return call.fail(apiRefusal(400, { rule: 'key-malformed' }));
  if (!unlockWith(life.identity, key)) return call.fail(texts.ERR_INVALID_KEY);
  life.restart();
  life.waitReady(new UnlockWaiter(call));
}

class UnlockWaiter implements ReadyWaiter {
  private readonly call: SwarmCall;

  constructor(call: SwarmCall) {
    this.call = call;
  }
  ready(): void {
    this.call.empty(200);
  }
  failed(error: Failure): void {
    // A timeout counts as success: the daemon stops waiting, and the node keeps starting in the background.
    if (error === texts.ERR_JOIN_TIMEOUT) this.call.empty(200);
    else this.call.fail(toApiError(error));
  }
}

function leaveSwarm(owner: LocalNode, call: SwarmCall): void {
  const { life } = owner;
  const force = queryBool(call, 'force');
  if (!life) return call.fail(texts.ERR_NO_SWARM);
  if (life.status === 'locked' && !force) return call.fail(texts.ERR_LOCKED_LEAVE);
  const { manager } = life;
  if (manager && !force) {
    if (!life.isManager) return call.fail(texts.leaveRefusal(false, 0, 0));
    // Ask the leader for the node list, to work out whether leaving would break the quorum. Without a leader,
    // only the generic warning is given.
    const reply = new LeaveReply(call);
    owner.controlCall({ method: 'node.list', params: NO_FILTERS }, reply);
    return;
  }
  const { runtime, executor } = owner.parts;
  // If the node has task containers, delay the response by the time that the agent needs to shut them down.
  const waitUs = executor.adopt().length > 0 ? LEAVE_US : 0;
  owner.leave();
  runtime.setTimer(waitUs, new LeftReply(call), 'left', undefined);
}

const NO_FILTERS = Object.freeze({
  names: [],
  ids: [],
  labels: [],
  nodeLabels: [],
  roles: [],
  memberships: [],
});

class LeftReply implements Wakeable {
  private readonly call: SwarmCall;

  constructor(call: SwarmCall) {
    this.call = call;
  }
  wake(): void {
    new AnswerReply(this.call, answerEmpty).answered(null);
  }
}

class LeaveReply implements RpcReply {
  private readonly call: SwarmCall;

  constructor(call: SwarmCall) {
    this.call = call;
  }
  answered(value: unknown): void {
    let reachable = 0;
    let unreachable = 0;
    for (const node of value as readonly { ManagerStatus?: { Reachability: string } }[]) {
      if (node.ManagerStatus?.Reachability === 'reachable') reachable++;
      else if (node.ManagerStatus) unreachable++;
    }
    this.call.fail(texts.leaveRefusal(true, reachable, unreachable));
  }
  failed(): void {
    this.call.fail(texts.leaveUnknown());
  }
}

export const LOCAL_ROUTES: Router<LocalNode> = [
  route('POST /swarm/init', initSwarm),
  route('POST /swarm/join', joinSwarm),
  route('POST /swarm/leave', leaveSwarm),
  route('POST /swarm/unlock', unlockSwarm),
];
