/** The load balancer of `chaos traffic`, for simulated and real clusters alike. */
import { MILLISECOND_US, SECOND_US } from '../../../lib/base';
import type { ClientSettings } from './retries';

/**
 * The maximum requests per second. Every request is simulated packet by packet, so more would slow the simulation
 * down.
 */
export const MAX_RATE = 100;
export const CHECK_EVERY_US = 2 * SECOND_US;
/**
 * How long a node counts as healthy after a successful health check. A node that misses two checks in a row
 * gets no more requests.
 */
const HEALTHY_FOR_US = 2 * CHECK_EVERY_US + 100 * MILLISECOND_US;

export interface TrafficPlan extends ClientSettings {
  readonly port: number;
  readonly rate: number;
  readonly path: string;
  /**
   * The nodes that requests are sent to, round-robin, even if they are down. If the list is empty, the load
   * balancer chooses the nodes.
   */
  readonly nodes: readonly string[];
}

/**
 * The nodes that the clients send requests to. `passedAt` is when each node last passed a health check. If no
 * node is healthy, requests are sent anyway, so that the traffic statistics show why they fail.
 */
export function entryNodes<Node extends { readonly config: { readonly name: string } }>(
  plan: TrafficPlan,
  nodes: readonly Node[],
  passedAt: ReadonlyMap<Node, number>,
  now: number,
): readonly Node[] {
  if (plan.nodes.length > 0) return nodes.filter(({ config }) => plan.nodes.includes(config.name));
  const known = nodes.filter((node) => passedAt.has(node));
  const healthy = known.filter((node) => now - passedAt.get(node)! < HEALTHY_FOR_US);
  return [healthy, known].find((list) => list.length > 0) ?? nodes;
}
