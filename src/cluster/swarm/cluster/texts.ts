/** The daemon's refusals about its swarm membership (moby `daemon/cluster/errors.go`, `swarm.go`). */
import { REFUSALS, apiRefusal, type ApiRefusal, type SwarmRefusal } from '../../../api/index.ts';
import { rpcError, rpcRefusal, type RpcError } from '../store/index.ts';

const unavailable = (refusal: SwarmRefusal) => apiRefusal(503, refusal);

export const NO_LIVE_RESTORE = REFUSALS['live-restore'];
export const ERR_LIVE_RESTORE = apiRefusal(500, { rule: 'live-restore' });
export const ERR_NO_SWARM = unavailable({ rule: 'no-swarm' });
export const ERR_SWARM_EXISTS = unavailable({ rule: 'already-in-swarm' });
export const ERR_NOT_MANAGER_OUTSIDE = unavailable({ rule: 'not-in-swarm' });
export const ERR_NOT_MANAGER_WORKER = unavailable({ rule: 'not-a-manager' });
export const ERR_MANAGER_PREPARED = unavailable({ rule: 'manager-not-ready' });
export const ERR_LOCKED = unavailable({ rule: 'locked' });
export const ERR_LOCKED_LEAVE = unavailable({ rule: 'leave-locked' });
export const ERR_JOIN_TIMEOUT = unavailable({ rule: 'join-timeout' });
export const ERR_NOT_LOCKED = apiRefusal(409, { rule: 'not-locked' });
export const ERR_INVALID_KEY = apiRefusal(401, { rule: 'key-wrong' });
export const ERR_INVALID_TOKEN = apiRefusal(500, { rule: 'token-malformed' });

/** The error for a swarm that has lost its quorum (`errLostQuorum` in swarmkit's `raft.go`). */
export const ERR_NO_LEADER = rpcRefusal('Unknown', { rule: 'no-leader' });
/**
 * Returned by a manager that gets a request for the leader but isn't the leader. The caller tries another
 * manager.
 */
export const ERR_NOT_LEADER: RpcError = rpcError('Unavailable', 'raft: not the leader');

/** The reason a manager can't simply leave (`Leave`, with the rules in `utils.go`). */
export function leaveRefusal(active: boolean, reachable: number, unreachable: number): ApiRefusal {
  if (!active)
    return unavailable({
      rule: 'leave-as-manager',
      risk: 'Doing so may lose the consensus of your cluster. ',
    });
  if (reachable === 1 && unreachable === 0) return unavailable({ rule: 'leave-last-manager' });
  if (reachable - 2 > unreachable) return leaveUnknown();
  const left = String(reachable - 1);
  const total = String(reachable + unreachable);
  return unavailable({ rule: 'leave-breaks-quorum', left, total });
}

/** The error for `docker swarm leave` on a manager when no risk to the quorum is known. */
export function leaveUnknown(): ApiRefusal {
  return unavailable({ rule: 'leave-as-manager', risk: '' });
}
