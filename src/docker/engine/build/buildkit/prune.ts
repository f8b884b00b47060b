/** `docker builder prune` and the cache's part of `docker system df` (moby/buildkit `cache/manager.go`). */
import {
  isApiError,
  isFilters,
  queryFilters,
  queryBool,
  type ApiCall,
} from '../../../../api/index.ts';
import type { EngineCore } from '../../core.ts';
import { formatTime } from '../../../../lib/go-compat/index.ts';
import { chainsOf } from '../../images/store.ts';
import { chainOf, type CacheRecord } from './build-cache.ts';
import {
  readPruneRule,
  type CacheUsage,
  type PruneRule,
  type SpaceLimits,
} from './prune-filters.ts';

function isShared(core: EngineCore, record: CacheRecord): boolean {
  if (record.kind !== 'regular') return false;
  // A step's files become a layer only when they are exported in an image. If any step in this cache record
  // was never exported, no image can share the record.
  const layers = record.layers.flatMap(({ layer }) => layer ?? []);
  if (layers.length < record.layers.length) return false;
  const chain = chainOf(layers);
  for (const image of core.disk.images.images.values())
    if (chainsOf(image).includes(chain)) return true;
  return false;
}

export function cacheUsage(core: EngineCore): CacheUsage[] {
  return [...core.disk.buildCache.records.values()].map((record) => usageOf(core, record));
}

function usageOf(core: EngineCore, record: CacheRecord): CacheUsage {
  return {
    ID: record.id,
    Parent: record.parent,
    Type: record.kind,
    Description: record.description,
    InUse: false,
    Shared: isShared(core, record),
    Size: core.disk.buildCache.sizeOf(record),
    CreatedAt: formatTime(record.createdAt),
    LastUsedAt: record.lastUsedAt === undefined ? null : formatTime(record.lastUsedAt),
    UsageCount: record.usageCount,
  };
}

/**
 * Returns the number of cache bytes to keep, or undefined if no limit is set. The result is never less than
 * `limits.reserved`, even if that exceeds the other limits.
 */
function bytesToKeep(total: number, free: number, limits: SpaceLimits): number | undefined {
  const { reserved, maxUsed, minFree } = limits;
  if (reserved + maxUsed + minFree === 0) return undefined;
  const fitsDisk = minFree === 0 ? Infinity : total - Math.max(0, minFree - free);
  const most = Math.min(maxUsed === 0 ? Infinity : maxUsed, fitsDisk);
  return Math.max(reserved, most === Infinity ? 0 : most);
}

export function pruneCache(core: EngineCore, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 400, message: filters.message });
  const rule = readPruneRule(filters, core.unixUs);
  if (isApiError(rule)) return call.fail(rule);
  const bytes = (name: string) => Number(call.query.get(name) ?? '0') || 0;
  const limits = {
    reserved: bytes('reserved-space') || bytes('keep-storage'),
    maxUsed: bytes('max-used-space'),
    minFree: bytes('min-free-space'),
  };
  const { deleted, reclaimed } = pruneRecords(core, rule, queryBool(call, 'all'), limits);
  const CachesDeleted = deleted.length === 0 ? null : deleted.map(({ ID }) => ID);
  call.json(200, { CachesDeleted, SpaceReclaimed: reclaimed });
}

/**
 * Prunes build cache records. Without `all`, records shared with an image are kept. A parent record is
 * removed once nothing depends on it.
 */
export function pruneRecords(
  core: EngineCore,
  rule: PruneRule,
  all: boolean,
  limits: SpaceLimits,
): { readonly deleted: readonly CacheUsage[]; readonly reclaimed: number } {
  const { buildCache } = core.disk;
  if (all) buildCache.taken.clear();
  const deleted: CacheUsage[] = [];
  let reclaimed = 0;
  let total = [...buildCache.records.values()].reduce((sum, r) => sum + buildCache.sizeOf(r), 0);
  const kept = bytesToKeep(total, core.kernel.disk.freeBytes, limits);
  for (let again = true; again;) {
    again = false;
    for (const record of Array.from(buildCache.records.values())) {
      const parents = new Set([...buildCache.records.values()].map(({ parent }) => parent));
      const shared = isShared(core, record);
      if (parents.has(record.id) || (shared && !all)) continue;
      if (rule.before !== undefined && (record.lastUsedAt ?? record.createdAt) > rule.before)
        continue;
      const usage = usageOf(core, record);
      if (!rule.matches(usage)) continue;
      if (kept !== undefined && total <= kept) break;
      // Removing a record that is shared with an image frees no space.
      if (!shared) reclaimed += usage.Size;
      total -= usage.Size;
      buildCache.remove(record);
      deleted.push(usage);
      again = true;
    }
  }
  buildCache.prunePulled();
  core.events.publish('builder', 'prune', '', { reclaimed: String(reclaimed) });
  return { deleted, reclaimed };
}
