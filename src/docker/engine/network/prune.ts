/** `POST /networks/prune` (moby `daemon/prune.go` localNetworksPrune). */
import { type Filters, filterLabels, hasFilter, type Labels } from '../../../api/index.ts';
import { untilFilter } from '../system/time-filter.ts';
import { parseRfc3339 } from '../../../lib/go-compat/index.ts';
import { type BridgeMaker, unmakeNetwork } from './bridges.ts';
import { isPredefined } from './endpoint-rules.ts';
import type { NetworkDisk } from './network-disk.ts';
import type { NetworkRecord } from './records.ts';

export interface PruneHost extends BridgeMaker {
  readonly networks: Map<string, NetworkRecord>;
  readonly disk: NetworkDisk;
  /** Returns the current time in Unix microseconds. */
  readonly clock: { now(): number };
  event(action: string, network: NetworkRecord): void;
  prunedEvent(): void;
}

/** Removes local networks without endpoints and returns their names. */
export function pruneNetworks(on: PruneHost, filters: Filters): string[] {
  const removed: string[] = [];
  for (const network of Array.from(on.networks.values())) {
    if (isPredefined(network.name) || network.scope === 'swarm' || network.configOnly) continue;
    if (network.name === 'docker_gwbridge' || network.endpoints.size > 0) continue;
    if (!isChosen(network.labels, network.created, filters, on.clock.now())) continue;
    removeNetwork(on, network);
    removed.push(network.name);
  }
  on.prunedEvent();
  return removed;
}

/**
 * Whether a network matches the prune filters. `created` is in Unix microseconds, or a timestamp string for a
 * swarm network.
 */
export function isChosen(
  labels: Labels | null,
  created: number | string,
  filters: Filters,
  nowUs: number,
): boolean {
  if (!filterLabels(filters, 'label', labels)) return false;
  if (hasFilter(filters, 'label!') && filterLabels(filters, 'label!', labels)) return false;
  const limit = untilFilter(filters, nowUs);
  if (typeof limit !== 'number') return true;
  const at = typeof created === 'number' ? created : parseRfc3339(created);
  return at !== undefined && at <= limit;
}

export function removeNetwork(on: PruneHost, network: NetworkRecord): void {
  unmakeNetwork(on, network);
  on.networks.delete(network.id);
  on.disk.networks.delete(network.id);
  on.event('destroy', network);
}
