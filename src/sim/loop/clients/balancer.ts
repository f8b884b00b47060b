/** The load balancer of `chaos traffic`, for simulated and real clusters alike. */
import { BALANCER_MISSES, type InFlightReport } from '../../../api/index.ts';
import { MILLISECOND_US, SECOND_US } from '../../../lib/base/index.ts';
import type { ClientSettings } from './retries.ts';

/**
 * The maximum requests per second. Every request is simulated packet by packet, so more would slow the simulation
 * down.
 */
export const MAX_RATE = 100;
export const CHECK_EVERY_US = 2 * SECOND_US;
const CHECK_TIMEOUT_US = 100 * MILLISECOND_US;

/** The checks in a row that a node has missed since it passed one. */
const missesSince = (passedAt: number, now: number) =>
  Math.max(0, Math.floor((now - passedAt - CHECK_TIMEOUT_US) / CHECK_EVERY_US));

interface Named {
  readonly config: { readonly name: string };
}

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
export function entryNodes<Node extends Named>(
  plan: TrafficPlan,
  nodes: readonly Node[],
  passedAt: ReadonlyMap<Node, number>,
  now: number,
): readonly Node[] {
  if (plan.nodes.length > 0) return nodes.filter(({ config }) => plan.nodes.includes(config.name));
  const known = nodes.filter((node) => passedAt.has(node));
  const healthy = known.filter((node) => missesSince(passedAt.get(node)!, now) < BALANCER_MISSES);
  return [healthy, known].find((list) => list.length > 0) ?? nodes;
}

/** The load balancer's state, for the picture. Traffic that has stopped has none. */
export function balancerOf(
  { rate, nodes: pinned }: TrafficPlan,
  passedAt: ReadonlyMap<Named, number>,
  now: number,
): Pick<InFlightReport, 'misses' | 'pinned'> {
  if (rate === 0 || pinned.length > 0) return { misses: {}, pinned: rate === 0 ? [] : pinned };
  const misses = [...passedAt].map(
    ([{ config }, at]) => [config.name, missesSince(at, now)] as const,
  );
  const used = misses.filter(([, count]) => count < BALANCER_MISSES);
  return { misses: Object.fromEntries(used), pinned };
}
