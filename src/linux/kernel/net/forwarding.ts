/** The checks that a node repeats for the later segments of a connection that it forwards or balances. */
import { SECOND_US } from '../../../lib/base/index.ts';
import { recordStop } from './failures.ts';
import { isForwarded, type PathHost } from './path.ts';
import type { Track } from './track.ts';

export function isStillForwarded(on: PathHost, { packet }: Track, toServer: boolean): boolean {
  const { forwarded, balanced } = packet;
  if (forwarded && !isForwarded(on, on.host, toServer ? forwarded.in : forwarded.out, packet))
    return false;
  const balancer = balanced && !toServer && on.namespaceOf(balanced.namespace);
  return !balancer || isForwarded(on, balancer, 'eth0', packet);
}

/** IPVS forgets a connection whose destination was removed (`expire_nodest_conn`). */
export function hasLostDestination(on: PathHost, track: Track): boolean {
  const chosen = track.packet.balanced;
  if (!chosen) return false;
  const service = on.namespaceOf(chosen.namespace)?.ipvs.get(chosen.mark);
  return !service?.destinations.some((one) => one.address === chosen.address);
}

/** Whether IPVS has forgotten the connection because it was idle. If not, restarts the timeout. */
export function hasTimedOut(on: PathHost, track: Track, reports: boolean): boolean {
  const { balanced, protocol } = track.packet;
  if (!balanced || protocol !== 'tcp') return false;
  const { runtime } = on;
  const seconds = on.namespaceOf(balanced.namespace)?.ipvsTimeouts[0] ?? Infinity;
  const isExpired = runtime.now - track.activeAt > seconds * SECOND_US;
  if (!isExpired) track.activeAt = runtime.now;
  else if (reports && track.activeAt >= 0) {
    track.activeAt = -Infinity;
    on.hop(track.flow, { step: 'dropped', by: 'ipvs', seconds });
    recordStop(runtime, track.packet, { why: 'dropped', drop: { by: 'ipvs', seconds } });
  }
  return isExpired;
}
